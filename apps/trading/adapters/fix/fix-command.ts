import { Acceptor, COMP_ID } from "./acceptor.ts";
import { createLogger } from "@lockstep/gateway/logger";
import type { Command } from "commander";
import type { NamedCluster } from "@lockstep/cli/connection/named-cluster";
import { positiveInteger } from "@lockstep/cli/input/positive-integer";
import { commanderOption } from "@lockstep/host/node/options/node-option";
import { PRIVATE_TAGS_HELP, RESET_TIME_HELP } from "./fix-options.ts";
import { readTimeOfDay } from "./session/schedule.ts";
import { setRuntimeFlags } from "./runtime-flags.ts";

interface FixOptions {
  readonly host: string;
  readonly port: number;
  readonly tls?: string;
  readonly compId: string;
  readonly privateTags?: boolean;
  readonly resetTime?: number;
}

/** Adds `lockstep fix`, a gateway for FIX clients in a process of its own. */
export function addCommands(program: Command, cluster: NamedCluster): void {
  program
    .command("fix")
    .description(
      "run a gateway for FIX 4.4 clients in front of the cluster; each client logs on with its own key",
    )
    .option("--port <port>", "port for the clients", positiveInteger, 9878)
    .option("--host <address>", "address to listen on", "127.0.0.1")
    .option("--tls <directory>", "directory with certificate.pem and key.pem: clients connect by TLS")
    .option("--comp-id <name>", "CompID of the gateway, the TargetCompID of its clients", COMP_ID)
    .addOption(commanderOption({ flags: "--reset-time <time>", help: RESET_TIME_HELP, parse: readTimeOfDay }))
    .option("--private-tags", PRIVATE_TAGS_HELP)
    .action(async (options: FixOptions) => {
      const urls = await cluster.gatewayUrls();
      setRuntimeFlags();
      const acceptor = await Acceptor.open({ ...options, urls, logger: createLogger("info") });
      console.log(`FIX clients may connect to ${options.host}:${acceptor.port}. Ctrl-C logs them out.`);
      for (const signal of ["SIGINT", "SIGTERM"] as const) {
        process.once(signal, () => void acceptor.close().then(() => process.exit(0)));
      }
    });
}
