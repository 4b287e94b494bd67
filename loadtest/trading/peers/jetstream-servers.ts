import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { freePorts } from "@lockstep/cluster/transport/free-ports";
import type { Server, Workplace } from "../../workplace.ts";
import { words } from "./peer.ts";

/** Time at which the servers sync their files; by default, every two minutes. */
export type JetStreamSync = "always" | "now and then";

export interface JetStreamServers {
  readonly servers: readonly Server[];
  /** Addresses of the servers, `host:port`. */
  readonly addresses: readonly string[];
}

/** Starts three NATS servers in a cluster. */
export async function startJetStream(workplace: Workplace, sync: JetStreamSync): Promise<JetStreamServers> {
  const ports = await freePorts(6);
  const routes = [3, 4, 5].map((n) => `nats://127.0.0.1:${ports[n]}`).join(",");
  const servers = await Promise.all(
    [0, 1, 2].map((n) =>
      workplace.start({
        script: "nats-server",
        program: "nats-server",
        args: words(
          `--name n${n} --addr 127.0.0.1 --port ${ports[n]}`,
          `--cluster_name load --cluster nats://127.0.0.1:${ports[n + 3]} --routes ${routes}`,
          `--config ${writeConfiguration(join(workplace.directory, `nats-${n}`), sync)}`,
        ),
        ready: /Server is ready/,
      }),
    ),
  );
  return { servers, addresses: [0, 1, 2].map((n) => `127.0.0.1:${ports[n]}`) };
}

/** Writes the configuration of the store, for which the command line has no option. @returns the file's path */
function writeConfiguration(directory: string, sync: JetStreamSync): string {
  const path = `${directory}.conf`;
  const always = sync === "always" ? ", sync_interval: always" : "";
  writeFileSync(path, `jetstream { store_dir: ${JSON.stringify(directory)}${always} }\n`);
  return path;
}
