import { existsSync, mkdtempSync } from "node:fs";
import { join } from "node:path";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { type NodeProgram, nodeProgram } from "@lockstep/test-kit/processes/node-program";
import { until } from "@lockstep/test-kit/until";
import { READY } from "./server-ready.ts";
import { PROJECT, type Workplace } from "../workplace.ts";

/** Limit that no load test reaches, in requests a second. */
const RATE_LIMIT = 1_000_000_000;
const CATCH_UP_SECONDS_MAX = 1_800;

/** Folder of the application under load: the demo, or what a fork has kept. All of them have accounts. */
export const APPLICATION: string =
  ["apps/exchange", "apps/trading", "apps/theatre"].find((folder) => existsSync(join(PROJECT, folder))) ??
  "apps/framework/testing";

/** Program of real nodes with their gateways. */
export const exchangeNode: NodeProgram = nodeProgram(
  `${APPLICATION}/dist/main.js`,
  "--rate-limit",
  `${RATE_LIMIT}`,
);

/** Makes the same program of another build. @param build path of its compiled checkout */
export function exchangeNodeOf(build: string): NodeProgram {
  return { ...exchangeNode, script: join(build, `${APPLICATION}/dist/main.js`) };
}

/** Program of nodes without a history. */
export const historyOffNode: NodeProgram = { ...exchangeNode, args: [...exchangeNode.args, "--no-history"] };

/** Program of nodes with the example extensions. */
export const extendedNode: NodeProgram = {
  ...exchangeNode,
  script: "apps/trading/dist/extensions/main.js",
};

const EXTENSIONS = ["daily-limit", "maker-rebates", "strategy-id"] as const;

/** Removes all other extensions from a cluster of `extendedNode`. */
export async function keepExtension(
  cluster: ClusterProcesses,
  kept: (typeof EXTENSIONS)[number],
): Promise<void> {
  for (const service of EXTENSIONS.filter((name) => name !== kept)) {
    await cluster.ask(await cluster.leader(), { ask: "removeService", service });
  }
}

/** Makes the program of a node that takes a snapshot after every so many commands, and logs its work. */
export function snapshotNode(commands: number): NodeProgram {
  const policy = ["--snapshot-commands", `${commands}`, "--snapshot-bytes", "0", "--snapshot-minutes", "0"];
  const args = exchangeNode.args.map((arg) => (arg === "error" ? "info" : arg));
  return { ...exchangeNode, args: [...args, ...policy] };
}

/**
 * Makes the program of nodes whose log is on NATS servers: a new log at every run.
 *
 * @param address `nats://host:4222`
 */
export function sharedLogNode(address: string): NodeProgram {
  return { ...exchangeNode, args: [...exchangeNode.args, "--log", `${address}/load-${Date.now()}`] };
}

/** Program of nodes whose service does nothing. */
export const echoNode: NodeProgram = {
  script: "loadtest/dist/trading/baselines/baseline-node.js",
  args: [],
  ready: READY,
};

/** Program of nodes whose log `bareExchange` replays. */
export const bareExchangeNode: NodeProgram = { ...echoNode, args: ["--exchange"] };

/** Starts all nodes with empty logs, on free ports, and waits for a leader. */
export async function startCluster(
  workplace: Workplace,
  nodes: number,
  nodeFlags: readonly string[] = [],
  program: NodeProgram = exchangeNode,
): Promise<ClusterProcesses> {
  const cluster = await ClusterProcesses.start(nodes, {
    data: mkdtempSync(join(workplace.directory, "cluster-")),
    program,
    isAsDeployed: true,
    nodeFlags: new Map(Array.from({ length: nodes }, (_, at) => [at + 1, nodeFlags])),
    processOptions: () => ({
      workingDirectory: workplace.directory, // The runtime writes its profiles there.
    }),
  });
  workplace.clusters.push(cluster);
  return cluster;
}

/** Waits until a reader of node 1's log has reached what is committed now. */
export async function untilCaughtUp(
  cluster: ClusterProcesses,
  reader: "backup" | "history" | "publishing",
): Promise<void> {
  const target = await cluster.commitPosition();
  const isThere = async (): Promise<boolean> => {
    const status = await cluster.status(1);
    return status !== undefined && (status[reader]?.position ?? 0) >= target;
  };
  await until(isThere, `${reader} at position ${target}`, CATCH_UP_SECONDS_MAX);
}
