import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { reachable } from "@lockstep/host/node/options/members";
import type { NodeOptions } from "@lockstep/host/node/options/options";
import { Acceptor } from "./acceptor.ts";
import { setRuntimeFlags } from "./runtime-flags.ts";

/** Serves FIX clients beside a node's gateway, which carries out their requests; if it fails, those of the others do. */
export function fixPlugin(options: NodeOptions): GatewayPlugin {
  const { host, port, fixPort = 0, fixTls: tls, members = [], node } = options;
  const others = members.flatMap(({ nodeId, gatewayUrl }) => (nodeId === node ? [] : (gatewayUrl ?? [])));
  const urls = [`http://${reachable(host)}:${port}`, ...others];
  const { fixPrivateTags: privateTags, fixResetTime: resetTime } = options;
  return async (app) => {
    setRuntimeFlags();
    const acceptor = await Acceptor.open({
      urls,
      openLocalLink: app.openLocalLink,
      host,
      port: fixPort,
      tls,
      privateTags,
      resetTime,
      logger: app.log,
    });
    app.log.info({ port: acceptor.port }, "FIX clients may connect");
    app.addHook("preClose", () => acceptor.close());
  };
}
