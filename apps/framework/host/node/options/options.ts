import { parseDiskReserve } from "@lockstep/cluster/log/disk/disk-space";
import type { ActivationPolicy } from "@lockstep/cluster/members/activation";
import type { ArchivePolicy } from "@lockstep/cluster/log/disk/archive";
import type { SnapshotPolicy } from "@lockstep/cluster/snapshots/snapshot-policy";
import type { ClusterMember } from "@lockstep/cluster/node/start-node";
import { Command } from "commander";
import type { Application } from "../../application.ts";
import type { BuiltInOptions } from "../../node-features.ts";
import type { DrainOption } from "./drain.ts";
import { defaultGateways, type GatewaysOption } from "./gateways.ts";
import type { LinkOption } from "./links.ts";
import { DEFAULT_PORTS, hostAndPort, localMembers } from "./members.ts";
import { refuseMissingValues } from "./missing-values.ts";
import { commanderOption, memberOf, type NodeOption } from "./node-option.ts";
import { LOCAL_HOST, optionTableOf } from "./option-table.ts";
import { RELEASE } from "../release.ts";

/** Options of a node's start. A feature adds the members of its own options by declaration merging. */
export interface NodeOptions extends BuiltInOptions, GatewaysOption, DrainOption {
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

interface RawOptions extends Omit<
  NodeOptions,
  "node" | "members" | "host" | "port" | "clientPort" | "archive"
> {
  readonly archive?: "keep" | "none";
  readonly archiveGib?: number;
  readonly node?: number;
  readonly nodes?: number;
  readonly members?: readonly ClusterMember[];
  readonly host?: string;
  readonly port?: number;
  readonly clientPort?: number;
  readonly peerPort?: number;
}

/** @throws the errors of commander, which also prints the usage */
export function parseOptions(application: Application, argv: readonly string[]): ParsedOptions {
  const program = new Command(application.name)
    .description(
      `${application.description} Starts a cluster of three nodes on this machine, or a single node.`,
    )
    .allowExcessArguments(false)
    .showHelpAfterError("--help lists all options"); // The whole help would push the error message off the screen.
  const table = optionTableOf(application);
  for (const row of table) program.addOption(commanderOption(row));
  // An application may have an option of that name.
  if (!program.options.some(({ long }) => long === "--version")) {
    program.version(RELEASE, "--version", "print Lockstep's version");
  }
  refuseMissingValues(program);
  const nodeArguments = wordsForNodes(program, table);
  program.parse(argv);
  const raw = program.opts<RawOptions>();
  const refuse = (text: string): never => program.error(`error: ${text}`);
  const given = raw as Partial<NodeOptions>;
  for (const row of table) {
    const problem = given[memberOf(row)] === undefined ? undefined : row.check?.(given);
    if (problem !== undefined) refuse(problem);
  }
  if (raw.members !== undefined && raw.nodes !== undefined) {
    refuse("--members names the nodes: omit --nodes");
  }
  if (raw.members !== undefined && raw.node === undefined) {
    refuse("name the member that runs here, such as --node 1");
  }

  const portOption = (["port", "clientPort", "peerPort"] as const).find((name) => raw[name] !== undefined);
  if (raw.members !== undefined && portOption !== undefined) {
    refuse(
      "--members has the ports of all nodes, 1=host:8080:9001:9101: omit --port, --client-port and --peer-port",
    );
  }

  if (raw.archive === "none" && raw.archiveGib !== undefined) {
    refuse("--archive none keeps no segments: omit --archive-gib");
  }

  const host = raw.host ?? LOCAL_HOST;
  const ports = {
    gateway: raw.port ?? DEFAULT_PORTS.gateway,
    client: raw.clientPort ?? DEFAULT_PORTS.client,
    peer: raw.peerPort ?? DEFAULT_PORTS.peer,
  };
  const count = raw.nodes ?? (raw.node === undefined ? 3 : 1);
  if (raw.members === undefined && count === 1) {
    const { node = 1 } = raw;
    const own = { node, host, port: ports.gateway, clientPort: ports.client, archive: archivePolicyOf(raw) };
    const { gateways = defaultGateways(undefined, node) } = raw;
    return { kind: "node", options: { ...raw, ...own, gateways } };
  }
  if (ports.gateway === 0 || ports.client === 0) {
    refuse("the nodes must know each other's ports: port 0 is for one node");
  }
  const all = raw.members ?? localMembers(count, host, ports);
  if (raw.node === undefined) {
    if (raw.logFile !== undefined) {
      refuse(`each node writes ${raw.data}/node-N/node.log: --log-file is for one node, with --node`);
    }
    const options = { ...raw, members: all, archive: archivePolicyOf(raw), nodeArguments };
    return { kind: "local cluster", options };
  }
  const own = all.find(({ nodeId }) => nodeId === raw.node);
  if (own === undefined) {
    return refuse(
      `node ${raw.node} is not one of the members: ${all.map(({ nodeId }) => nodeId).join(", ")}`,
    );
  }
  const client = hostAndPort(own.clientAddress);
  return {
    kind: "node",
    options: {
      ...raw,
      ...ownPorts(table, given, nodesBefore(own, all)),
      node: own.nodeId,
      members: all,
      init: Date.now() / 1_000 > (raw.initUntil ?? Infinity) ? undefined : raw.init,
      gateways: raw.gateways ?? defaultGateways(all, own.nodeId),
      host: raw.host ?? client.host,
      port: Number(new URL(own.gatewayUrl!).port || 80),
      clientPort: client.port,
      archive: archivePolicyOf(raw),
    },
  };
}

/** Returns a node's own values of the options that name a port of node 1. Port 0 stays, and is any free port. */
function ownPorts(table: readonly NodeOption[], given: Partial<NodeOptions>, offset: number): object {
  const members = table.filter(({ isPort }) => isPort === true).map(memberOf);
  return Object.fromEntries(members.map((name) => [name, given[name] && Number(given[name]) + offset]));
}

/** Counts the members with lower numbers on the same machine: each has a port of its own. */
function nodesBefore(own: ClusterMember, all: readonly ClusterMember[]): number {
  const hostOf = ({ clientAddress }: ClusterMember): string => hostAndPort(clientAddress).host;
  return all.filter((other) => other.nodeId < own.nodeId && hostOf(other) === hostOf(own)).length;
}

/** Collects, during parsing, the options to pass on to every node of a local cluster. */
function wordsForNodes(program: Command, table: readonly NodeOption[]): readonly string[] {
  const words: string[] = [];
  for (const { flags, isOfLauncher = false } of table) {
    if (isOfLauncher) continue;
    const [long] = flags.split(" ");
    program.on(`option:${long.slice(2)}`, (value?: string) => {
      words.push(long, ...(value === undefined ? [] : [value]));
    });
  }
  return words;
}

function archivePolicyOf({ archive, archiveGib, diskReserve: reserve }: RawOptions): ArchivePolicy {
  if (archive === "none" || archiveGib === 0) return archive ?? "keep";
  if (archive === "keep" && archiveGib === undefined) return archive;
  return {
    bytesMax: archiveGib === undefined ? undefined : archiveGib * 2 ** 30,
    reserve: reserve === undefined ? undefined : parseDiskReserve(reserve),
  };
}
