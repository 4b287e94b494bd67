import type { Caller } from "@lockstep/domain/contract/cluster-port";
import type { Service } from "@lockstep/domain/contract/context";
import type { HistoryDefinition } from "@lockstep/cluster/history/history";
import type { Historian } from "../history/historian.ts";
import type { Random } from "../../drawing/random.ts";
import type { SimulatedCluster } from "../world/simulated-cluster.ts";
import type { SimulatedNode } from "../world/simulated-node.ts";

/** A command of a simulated client. */
export interface WorkloadCommand {
  readonly caller: Caller;
  readonly message: Uint8Array;
}

/** Requests of simulated clients for the cluster's services. Each run has its own workload, which may keep state. */
export interface Workload {
  /** Number of builds of the services: each supports the versions up to its number. Default: 1. */
  readonly builds?: number;
  /** Build that the nodes start with. Default: 1. */
  readonly firstBuild?: number;
  /** Creates the services of one machine. @param build the newest by default */
  makeServices(build?: number): readonly Service[];
  /** Commands that are sent one after the other before the trouble begins. */
  readonly setup: readonly WorkloadCommand[];
  /** @param client number of the client, from 0 */
  draw(random: Random, client: number): WorkloadCommand;
  /** Draws a query. */
  ask(random: Random): WorkloadCommand;
  /** History that nodes keep of its events; undefined for none. */
  readonly history?: HistoryDefinition;
  /** Creates a historian for a new run. */
  newHistorian(): Historian;
  /** Gives a node the functions of its effects, before it starts. */
  onNodeStart?(node: SimulatedNode, random: Random): void;
  /** Makes further checks when the cluster is healed and idle. @throws InvariantViolation */
  finish?(cluster: SimulatedCluster, runUntil: (isDone: () => boolean, what: string) => void): void;
  /** Takes the reply to a command, so that later commands may refer to it. */
  onReply?(command: WorkloadCommand, reply: Uint8Array): void;
}
