import { type ChildProcess, spawn } from "node:child_process";
import { closeSync, mkdirSync, openSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { clientSecretPath, openClientSecret } from "@lockstep/cluster/client-protocol/client-secret";
import { StateFile } from "@lockstep/cluster/log/disk/state-file";
import { restoredPositionOf } from "@lockstep/cluster/maintenance/restore-note";
import { type LinkOption, linkText } from "@lockstep/host/node/options/links";
import { localMembers } from "@lockstep/host/node/options/members";
import type { PartitionsOptions } from "./options.ts";
import { linkName } from "./partition-links.ts";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

/** Distance between the ports of one partition and the next. */
const PORTS = 10;
const TAIL_CHARACTERS = 1_500;

export interface LocalPartitions {
  readonly links: readonly LinkOption[];
  /** Rejects when a partition ends without a request to stop. */
  readonly ended: Promise<never>;
  stop(): Promise<void>;
  signal(signal: NodeJS.Signals): void;
}

/** Starts a cluster for each partition on this machine, linked with all others. */
export function startLocalPartitions(options: PartitionsOptions): LocalPartitions {
  const { partitions: count, nodes, host, ports, data } = options;
  const partitions = Array.from({ length: count }, (_, at) => {
    const directory = join(data, linkName(at + 1));
    mkdirSync(directory, { recursive: true });
    openClientSecret(directory); // Its own nodes and all other partitions need the file.
    const own = {
      gateway: ports.gateway + PORTS * (at + 1),
      client: ports.client + PORTS * (at + 1),
      peer: ports.peer + PORTS * (at + 1),
    };
    const endpoints = localMembers(Number(nodes), host, own).map(({ clientAddress }) => clientAddress);
    const link = { name: linkName(at + 1), endpoints, secretPath: clientSecretPath(directory) };
    return { partition: at + 1, directory, own, link };
  });
  const links = partitions.map(({ link }) => link);
  const state = { isStopping: false };
  const started = partitions.map(({ partition, directory, own, link }) => {
    const logPath = join(directory, "start.log");
    const values = {
      partition: String(partition),
      nodes,
      data: directory,
      host,
      port: String(own.gateway),
      "client-port": String(own.client),
      ...(nodes === "1" ? {} : { "peer-port": String(own.peer) }),
      "log-level": options.logLevel,
      ...restoredIdIn(join(directory, "node-1")),
    };
    const child = startCluster(logPath, [
      ...Object.entries(values).map(([name, value]) => `--${name}=${value}`),
      ...links.filter((other) => other !== link).map((other) => `--link=${linkText(other)}`),
      ...(options.production ? ["--production"] : []),
      ...(options.demo ? [] : ["--no-demo"]),
      "--gateways=0", // Clients use the gateway in front of the partitions.
      ...options.nodeArguments,
    ]);
    const ended = new Promise<string>((resolve) => child.once("exit", (code, signal) => resolve(signal ?? `code ${code}`))); // prettier-ignore
    const said: { failed?: string } = {};
    child.on("message", (word) => Object.assign(said, word));
    return { partition, logPath, child, said, ended };
  });
  const signal = (name: NodeJS.Signals): void => started.forEach(({ child }) => child.kill(name));
  process.once("exit", () => signal("SIGTERM"));
  const failures = started.map(async ({ partition, logPath, said, ended }): Promise<never> => {
    const how = await ended;
    if (state.isStopping) return new Promise(() => {});
    throw new CodedError(
      "PARTITION_ENDED",
      `partition ${partition} ended (${how}). Its last output:\n${(said.failed ?? readFileSync(logPath, "utf8")).slice(-TAIL_CHARACTERS)}`,
    );
  });
  const ended = Promise.race(failures);
  ended.catch(() => {}); // The error reaches the callers that await it.
  return {
    links,
    ended,
    signal,
    async stop() {
      state.isStopping = true;
      signal("SIGTERM");
      await Promise.all(started.map((each) => each.ended));
    },
  };
}

/** A restore gives each partition a new cluster id, and one `--cluster` cannot name them all. */
function restoredIdIn(nodeDirectory: string): { cluster?: string } {
  if (restoredPositionOf(nodeDirectory) === undefined) return {};
  return { cluster: String(StateFile.read(join(nodeDirectory, "state")).clusterId) };
}

/** Starts the same program, which ends with this one (`main.ts`). */
function startCluster(logPath: string, args: readonly string[]): ChildProcess {
  const log = openSync(logPath, "w");
  const child = spawn(process.execPath, [...process.execArgv, process.argv[1]!, ...args], {
    stdio: ["ignore", log, log, "ipc"],
  });
  closeSync(log);
  return child;
}
