import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { defineFeature, type Feature } from "@lockstep/host/feature";
import type {} from "@lockstep/host/node/node-plugin"; // app.nodeOptions
import { TRADING_COMMANDS } from "@lockstep/trading/feature";
import { fixOptions } from "./fix-options.ts";

const gateway: GatewayPlugin = async (app) => {
  if (app.nodeOptions.fixPort === undefined) return;
  const { fixPlugin } = await import("./fix-plugin.ts");
  await app.register(fixPlugin(app.nodeOptions));
};

/** A FIX 4.4 gateway in front of the exchange, in each node (`--fix-port`) or in a process of its own. */
export const fix: Feature<unknown, never> = defineFeature({
  name: "fix",
  needs: ["trading", "access"],
  options: fixOptions,
  plugins: async () => [gateway],
  commands: {
    heading: TRADING_COMMANDS,
    modules: [{ names: ["fix"], load: () => import("./fix-command.ts") }],
  },
});
