import type { ActivationPolicy } from "@lockstep/cluster/members/activation";
import type { ArchivePolicy } from "@lockstep/cluster/log/disk/archive";
import type { SnapshotPolicy } from "@lockstep/cluster/snapshots/snapshot-policy";
import type { ClusterMember } from "@lockstep/cluster/node/start-node";
import type { BuiltInOptions } from "./built-in-options.ts";
import type { GatewaysOption } from "./gateways.ts";
import type { LinkOption } from "./links.ts";

/** Options of a node's start. A feature adds the members of its own options by declaration merging. */
export interface NodeOptions extends BuiltInOptions, GatewaysOption {
  readonly node: number;
  /** 1 for a cluster of one node, `--nodes 1`. */
  readonly nodes?: number | undefined;
  readonly cluster: number;
  readonly data: string;
  readonly host: string;
  readonly port: number;
  readonly clientPort: number;
  /** Undefined for a single node that is a cluster by itself. */
  readonly members?: readonly ClusterMember[] | undefined;
  /** Token that lets members with empty directories found the cluster (cluster/members/bootstrap.ts). */
  readonly init?: number | undefined;
  /** Time after which a start ignores `--init`, in seconds since 1970. */
  readonly initUntil?: number | undefined;
  /** For tests on a busy machine; undefined for the default. */
  readonly electionTimeoutMs?: number | undefined;
  /** Directory with the secrets that all nodes share, copied from there at each start. */
  readonly secrets?: string | undefined;
  /**
   * Directory with certificate.pem, key.pem and authority.pem: members use TLS and authenticate each other by
   * certificate.
   */
  readonly peerTls?: string | undefined;
  /** Addresses of the clusters whose services the application calls. */
  readonly link?: readonly LinkOption[] | undefined;
  /** Passes writes on to the leader instead of redirecting clients. */
  readonly forward?: boolean | undefined;
  /** Condition for activating a higher version of the services; undefined for the cluster's default. */
  readonly activate?: ActivationPolicy | undefined;
  /** Keeps a history of events for later queries. */
  readonly history?: boolean | undefined;
  /** Size limit of the history: `500M`, `20G`, `10%`; undefined for all space above the reserve. */
  readonly historySize?: string | undefined;
  /** Address of the nodes' pages that people type, such as `https://tickets.example`. */
  readonly publicUrl?: string | undefined;
  readonly production: boolean;
  readonly logLevel: string;
  /** File for the node's log lines; undefined for the standard output. */
  readonly logFile?: string | undefined;
  /** Disk space to keep free: `10%`, `500M`, `2G` (cluster/log/disk/disk-space.ts); undefined for the default. */
  readonly diskReserve?: string | undefined;
  /** Size of a log segment; undefined for the log's own default. */
  readonly segmentMib?: number | undefined;
  /** Policy for keeping segments that were trimmed from the log. */
  readonly archive?: ArchivePolicy | undefined;
  /** Thresholds for taking snapshots (cluster/snapshots/snapshot-policy.ts); undefined for the defaults. */
  readonly snapshotCommands?: number | undefined;
  readonly snapshotBytes?: number | undefined;
  readonly snapshotMinutes?: number | undefined;
  readonly snapshotBy?: SnapshotPolicy["by"] | undefined;
  /** Requests per second that the gateway answers for one key; undefined for the gateway's default. */
  readonly rateLimit?: number | undefined;
  /** Proxies whose `X-Forwarded-For` names the client. */
  readonly trustProxy?: readonly string[] | undefined;
  /** Time for which a stopping node serves on while `/readyz` answers 503. */
  readonly drainSeconds?: number | undefined;
  /** Sites, beside the nodes' own, whose pages may call the gateway. */
  readonly allowOrigin?: readonly string[] | undefined;
}

/** Request of the command line: one node in this process, or a process for each node of a local cluster. */
export type ParsedOptions =
  | { readonly kind: "node"; readonly options: NodeOptions }
  | { readonly kind: "local cluster"; readonly options: LocalClusterOptions };

export interface LocalClusterOptions extends Partial<NodeOptions> {
  readonly data: string;
  readonly demo: boolean;
  readonly production: boolean;
  readonly members: readonly ClusterMember[];
  /** Arguments for every node, beside its number and its members. */
  readonly nodeArguments: readonly string[];
}
