import type { HistorySource } from "@lockstep/cluster/backup/backup-source";
import type { RequiredBatch } from "@lockstep/cluster/node/node-state";
import type { RunningNode } from "@lockstep/cluster/node/start-node";
import type { SharedLog } from "@lockstep/cluster/shared-log/shared-log";
import type { ClusterPort } from "@lockstep/domain/contract/cluster-port";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import type { FastifyInstance } from "fastify";

/** A feature's part in one node, in the order of the node's life. */
export interface NodeHooks {
  /** Takes the place of the log on the nodes' disks. */
  readonly sharedLog?: SharedLog | undefined;
  /** A batch that is known to be committed. A leader that lacks it takes no commands. */
  readonly requiredBatch?: RequiredBatch | undefined;
  /** True if the cluster is known to have a log already: this node then bootstraps none, even with `--init`. */
  readonly clusterExists?: boolean | undefined;
  /** Fills a directory like a node's, with a copy of the history, its snapshot and the log since. @returns false without any */
  fetchHistory?(directory: string): Promise<boolean>;
  /** The node runs. A single node opens its HTTP port only when the returned promise has resolved. */
  onStarted?(node: RunningNode, port: ClusterPort, history?: HistorySource): Promise<void> | void;
  /** Adds routes, and decorations for the application's plugins. */
  addRoutes?(app: FastifyInstance, node: RunningNode): PromiseLike<unknown>;
  /** Take the place of the application's plugins. */
  readonly plugins?: readonly GatewayPlugin[];
  /** The HTTP port is open, and every `onStarted` has settled. */
  onReady?(node: RunningNode): void;
  /** Returns what a person should do first at a node without a development key, for the terminal. @param url of its gateway */
  firstStep?(url: string): Promise<string | undefined>;
  /** The node begins to stop, and still serves clients. */
  onStopping?(): void;
  /** The gateway is closed. The node waits two seconds at most. */
  stop?(): Promise<unknown> | undefined;
  /** The node has stopped. */
  close?(): Promise<void> | undefined;
}
