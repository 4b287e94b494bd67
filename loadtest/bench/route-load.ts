import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import type { NodeProgram } from "@lockstep/test-kit/processes/node-program";
import { measureDiskSync } from "./disk-sync.ts";
import type { Bench, FiguresOf, Report } from "./bench.ts";
import { startCluster } from "./cluster-processes.ts";
import { type HttpMeasurement, type Requests, Target } from "./http-target.ts";
import type { LatencySummary } from "./latency.ts";
import { machineLine } from "./machine.ts";
import { diskLine, httpHeads, httpRow } from "./report.ts";
import { table } from "./table.ts";

/** What autocannon sends, and to which nodes. */
export interface Route {
  readonly node: NodeProgram;
  /** For requests that have no path of their own. */
  readonly path: string;
  /** Creates the state that the requests need. */
  prepare(cluster: ClusterProcesses, connections: number): Promise<Requests>;
}

export interface RouteOptions {
  readonly nodes: number;
  readonly connections: number;
  readonly seconds: number;
  readonly warmupSeconds: number;
  readonly nodeFlags: readonly string[];
}

export interface RouteReport extends Report<RouteOptions> {
  /** Time to write and sync a page, measured alone: every answer waits for that. */
  readonly diskSyncUs: LatencySummary;
  readonly leader: HttpMeasurement;
}

export async function measureRoute(
  route: Route,
  { nodes, connections, seconds, warmupSeconds, nodeFlags }: RouteOptions,
  { workplace, tell }: Bench,
): Promise<FiguresOf<RouteReport>> {
  const diskSyncUs = measureDiskSync(workplace.directory);
  const cluster = await startCluster(workplace, nodes, nodeFlags, route.node);
  const requests = await route.prepare(cluster, connections);
  const leaderId = await cluster.leader();
  const target = new Target(
    route.path,
    cluster.programOf(leaderId).pid,
    cluster.urlOf(leaderId) + route.path,
    requests,
  );
  tell(`warming up for ${warmupSeconds} s, then measuring for ${seconds} s`);
  await target.run(connections, warmupSeconds);
  target.reset();
  await target.run(connections, seconds);
  return { diskSyncUs, leader: target.measurement(connections) };
}

export function routeText({ machine, options, diskSyncUs, leader }: RouteReport): string {
  return [
    `machine    ${machineLine(machine)}`,
    `method     autocannon, ${options.connections} connections without pipelining; latency corrected for coordinated omission`,
    diskLine(diskSyncUs),
    "",
    table(httpHeads, [httpRow("leader", leader, leader.correctedLatencyUs)]),
  ].join("\n");
}
