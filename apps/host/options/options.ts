import { parseDiskReserve } from "@lockstep/cluster/log/disk/disk-space";
import type { ActivationPolicy } from "@lockstep/cluster/members/activation";
import type { ArchivePolicy } from "@lockstep/cluster/log/disk/archive";
import { DEFAULT_SNAPSHOT_POLICY, type SnapshotPolicy } from "@lockstep/cluster/snapshots/snapshot-policy";
import type { ClusterMember } from "@lockstep/cluster/node/start-node";
import { Command, InvalidArgumentError, Option } from "commander";
import { type Application, dataDirectoryOf, hasKeys } from "../application.ts";
import { DRAIN_SECONDS_MAX, type DrainOption } from "./drain.ts";
import { defaultGateways, GATEWAYS_MAX, type GatewaysOption } from "./gateways.ts";
import { fromHome } from "./home-path.ts";
import { type LinkOption, parseLink } from "./links.ts";
import { parseMailServer } from "./mail-server.ts";
import { DEFAULT_PORTS, hostAndPort, localMembers, parseMembers } from "./members.ts";
import { refuseMissingValues } from "./missing-values.ts";
import { parseOrigins } from "./origins.ts";
import { parsePaymentService } from "./payment-service.ts";
import { parseProxies } from "./proxies.ts";
import { parseIssuer } from "../sign-in/provider-options.ts";
import { parseLogAddress } from "../jetstream/log-address.ts";
import { parseStreamAddress } from "../publish/stream-address.ts";

export interface NodeOptions extends GatewaysOption, DrainOption {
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
  /** NATS servers that keep the log (jetstream/log-address.ts); undefined if the nodes keep it. */
  readonly log?: string | undefined;
  /** Directory of the public site, for an application that has one. */
  readonly site?: string | undefined;
  /** Server for the site's mails (options/mail-server.ts); undefined to keep them in the outbox. */
  readonly mail?: string | undefined;
  /** File with the password for that server. */
  readonly mailPasswordFile?: string | undefined;
  /** Sender of the mails; undefined for the user of the server. */
  readonly mailFrom?: string | undefined;
  /** Service that takes card payments (options/payment-service.ts); undefined for none. */
  readonly payments?: string | undefined;
  /** File with the secret key for that service. */
  readonly paymentsKeyFile?: string | undefined;
  /** File with the secrets that sign the service's notices, one a line. */
  readonly paymentsWebhookFile?: string | undefined;
  /** Address of the nodes' pages that people type, such as `https://tickets.example`. */
  readonly publicUrl?: string | undefined;
  /** Issuer of the house's OpenID Connect provider, where people sign in. */
  readonly openid?: string | undefined;
  /** Name of this client at the provider. */
  readonly openidClient?: string | undefined;
  /** File with the client's secret. */
  readonly openidSecretFile?: string | undefined;
  /** Stream of a NATS server that receives all events. */
  readonly publish?: string | undefined;
  /** Port for FIX clients; undefined for none. */
  readonly fixPort?: number | undefined;
  /** Directory with certificate.pem and key.pem for that port; undefined for connections without TLS. */
  readonly fixTls?: string | undefined;
  readonly demo: boolean;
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

export interface LocalClusterOptions {
  readonly members: readonly ClusterMember[];
  readonly data: string;
  readonly demo: boolean;
  readonly production: boolean;
  /** Payment service of the nodes; undefined for none. */
  readonly payments?: string | undefined;
  /** Directory of the public site; undefined for none. */
  readonly site?: string | undefined;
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

const CLUSTER_ID_MAX = 2 ** 53 - 1;
const INIT_TOKEN_MAX = 2 ** 53 - 1;
const RATE_LIMIT_MAX = 1_000_000_000;
const LOCAL_HOST = "127.0.0.1";
/** Options that define the nodes; a local cluster gives each node its own values. */
const LAUNCHER_OPTIONS: readonly string[] = [
  "--nodes",
  "--node",
  "--members",
  "--port",
  "--client-port",
  "--peer-port",
  "--init",
  "--log-file",
];

/** @throws the errors of commander, which also prints the usage */
export function parseOptions(application: Application, argv: readonly string[]): ParsedOptions {
  const program = new Command(application.name)
    .description(
      `${application.description} Starts a cluster of three nodes on this machine, or a single node.`,
    )
    .addOption(
      new Option("--nodes <count>", "number of nodes to start on this machine; default 3").argParser(
        clusterSize,
      ),
    )
    .option(
      "--node <id>",
      "start only the node with this number, from 1; without --nodes or --members it is a cluster by itself",
      integer(1, 65_535),
    )
    .option(
      "--members <list>",
      "addresses of all nodes: 1=host,2=host,3=host; with ports, host:gateway:client:peer",
      members,
    )
    .option(
      "--cluster <id>",
      "number of the cluster; nodes with different numbers never join each other",
      integer(1, CLUSTER_ID_MAX),
      1,
    )
    .option(
      "--data <directory>",
      "directory for the nodes' logs, each in a folder of its own",
      fromHome,
      dataDirectoryOf(application),
    )
    .option(
      "--host <address>",
      `address to listen on; default ${LOCAL_HOST}, or this node's address in --members`,
    )
    .option(
      "--port <port>",
      `node 1's port for HTTP and WebSocket; default ${DEFAULT_PORTS.gateway}`,
      integer(0, 65_535),
    )
    .option(
      "--client-port <port>",
      `node 1's port for the native protocol; default ${DEFAULT_PORTS.client}`,
      integer(0, 65_535),
    )
    .option(
      "--peer-port <port>",
      `node 1's port for the other nodes; default ${DEFAULT_PORTS.peer}`,
      integer(1, 65_535),
    )
    .option(
      "--init <token>",
      "found a new cluster if all members are empty and have the same token; lockstep init prints one",
      integer(1, INIT_TOKEN_MAX),
    )
    .option(
      "--secrets <directory>",
      "directory to copy client-secret and api-keys.secret from at each start, such as a container's mount",
      fromHome,
    )
    .option(
      "--peer-tls <directory>",
      "directory with certificate.pem, key.pem and authority.pem: members connect by TLS and check each other's certificate",
      fromHome,
    )
    .option(
      "--disk-reserve <size>",
      "refuse commands when less disk space is free: 10%, 500M or 2G; default a tenth of the disk, 2 GiB at most",
      diskReserve,
    )
    .addOption(
      new Option(
        "--link <where>",
        "another cluster whose services this one calls: its application, nodes and secret file, NAME=host:port,host:port@FILE",
      )
        .argParser(link)
        .hideHelp(application.calls === undefined),
    )
    .option("--forward", "pass writes on to the leader instead of redirecting")
    .addOption(
      new Option(
        "--activate <when>",
        "activate a higher version of the services when an operator asks (default), or automatically when all voters support it",
      ).choices(["asked", "auto"]),
    )
    .addOption(
      new Option("--no-demo", "start a new log without demo data").hideHelp(application.demo === undefined),
    )
    .addOption(
      new Option(
        "--no-history",
        "keep no history: this node answers no queries for past trades and statements",
      ).hideHelp(application.projections === undefined),
    )
    .addOption(
      new Option(
        "--history-size <size>",
        "size limit of the history, such as 20G, or 10% of the disk; its oldest rows are removed first",
      )
        .argParser(diskReserve)
        .hideHelp(application.projections === undefined),
    )
    .option(
      "--log <url>",
      "keep the log on NATS servers with JetStream, instead of on a majority of the nodes: nats://host:4222",
      (text) => parsed((each) => (parseLogAddress(each, application.name), each), text),
    )
    .addOption(
      new Option(
        "--site <directory>",
        "serve the public site of a theatre, with the settings, texts and pictures of this directory",
      )
        .argParser(fromHome)
        .hideHelp(application.site === undefined),
    )
    .addOption(
      new Option(
        "--mail <url>",
        "server that sends mails: smtp://user@mail.example:587, or smtps://; without one, the outbox at /staff/mails keeps them",
      )
        .argParser((text) => parsed((each) => (parseMailServer(each), each), text))
        .hideHelp(application.mailer === undefined),
    )
    .addOption(
      new Option(
        "--mail-password-file <path>",
        "file with the password for the mail server; or set LOCKSTEP_MAIL_PASSWORD",
      )
        .argParser(fromHome)
        .hideHelp(application.site === undefined),
    )
    .addOption(
      new Option(
        "--mail-from <address>",
        "mail address that guests see as the sender; default: the user of the mail server",
      ).hideHelp(application.site === undefined),
    )
    .addOption(
      new Option(
        "--payments <service>",
        "service that takes card payments for tickets: stripe; its guests come back to --public-url",
      )
        .argParser((text) => parsed((each) => (parsePaymentService(each), each), text))
        .hideHelp(application.site === undefined),
    )
    .addOption(
      new Option(
        "--payments-key-file <path>",
        "file with the secret key for the payment service; or set LOCKSTEP_PAYMENTS_KEY",
      )
        .argParser(fromHome)
        .hideHelp(application.site === undefined),
    )
    .addOption(
      new Option(
        "--payments-webhook-file <path>",
        "file with the signing secrets of the payment service's webhook, one a line; or set LOCKSTEP_PAYMENTS_WEBHOOK",
      )
        .argParser(fromHome)
        .hideHelp(application.site === undefined),
    )
    .addOption(
      new Option(
        "--public-url <url>",
        "address of the pages that people type, such as https://tickets.example: for links in emails, cookies and sign-in; implies --production",
      )
        .implies({ production: true })
        .argParser((text) => parsed((each) => parseOrigins(each)[0], text))
        .hideHelp(!hasKeys(application)),
    )
    .addOption(
      new Option(
        "--openid <issuer>",
        "OpenID Connect provider at which people sign in: https://login.example",
      )
        .argParser((text) => parsed(parseIssuer, text))
        .hideHelp(!hasKeys(application)),
    )
    .addOption(
      new Option("--openid-client <id>", "name of this client at the provider").hideHelp(
        !hasKeys(application),
      ),
    )
    .addOption(
      new Option(
        "--openid-secret-file <path>",
        "file with the secret of this client; or set LOCKSTEP_OPENID_SECRET",
      )
        .argParser(fromHome)
        .hideHelp(!hasKeys(application)),
    )
    .option(
      "--publish <url>",
      "publish all events to a JetStream stream, each once: nats://host:4222/lockstep",
      (text) => parsed((each) => (parseStreamAddress(each), each), text),
    )
    .addOption(
      new Option("--fix-port <port>", "node 1's port for FIX 4.4 clients; by default there is none")
        .argParser(integer(0, 65_535))
        .hideHelp(application.servesFix !== true),
    )
    .addOption(
      new Option(
        "--fix-tls <directory>",
        "directory with certificate.pem and key.pem: FIX clients connect by TLS",
      )
        .argParser(fromHome)
        .hideHelp(application.servesFix !== true),
    )
    .option("--production", "accept only API keys, not the development key", false)
    .addOption(
      new Option("--log-level <level>", "least severe log lines to write")
        .choices(["fatal", "error", "warn", "info", "debug", "trace", "silent"])
        .default("info"),
    )
    .option(
      "--log-file <path>",
      "write the node's log lines to this file, not to the terminal; after a rotation, SIGHUP or SIGUSR1 opens the file again",
      fromHome,
    )
    .addOption(
      new Option(
        "--archive <policy>",
        "keep all log segments that no snapshot needs any more, or none; default: as many as the disk has room for",
      ).choices(["keep", "none"]),
    )
    .option(
      "--archive-gib <size>",
      "size limit of those segments, in GiB; the oldest are removed first; 0 for no limit",
      integer(0, 1_048_576),
    )
    .option(
      "--segment-mib <size>",
      "size of a log segment, in MiB; default 256; the log is trimmed by whole segments",
      integer(1, 4_096),
    )
    .option(
      "--snapshot-commands <count>",
      `commands between two snapshots; 0 disables this trigger; default ${DEFAULT_SNAPSHOT_POLICY.commands}`,
      integer(0, Number.MAX_SAFE_INTEGER),
    )
    .option(
      "--snapshot-bytes <count>",
      `bytes of log between two snapshots; 0 disables this trigger; default ${DEFAULT_SNAPSHOT_POLICY.bytes}`,
      integer(0, Number.MAX_SAFE_INTEGER),
    )
    .option(
      "--snapshot-minutes <count>",
      `minutes between two snapshots; 0 disables this trigger; default ${DEFAULT_SNAPSHOT_POLICY.minutes}`,
      integer(0, 525_600),
    )
    .addOption(
      new Option(
        "--snapshot-by <nodes>",
        "nodes that take snapshots: all (default), or followers, where the leader takes only one in four",
      ).choices(["all", "followers"]),
    )
    .option(
      "--gateways <count>",
      "processes that answer HTTP and WebSockets in front of a node; 0 for none, the default up to four processors",
      integer(0, GATEWAYS_MAX),
    )
    .option(
      "--drain-seconds <seconds>",
      "time for which a stopping node serves on while /readyz answers 503; by default 7 for a member with --trust-proxy, else 0",
      integer(0, DRAIN_SECONDS_MAX),
    )
    .option(
      "--rate-limit <requests>",
      "HTTP requests per second that one key may send",
      integer(1, RATE_LIMIT_MAX),
    )
    .option(
      "--trust-proxy <list>",
      "proxies whose X-Forwarded-For names the client: addresses, networks, or loopback; clients behind other proxies share one limit",
      proxies,
    )
    .option(
      "--allow-origin <list>",
      "sites whose pages may call the nodes from a browser: https://shop.example,http://localhost:5173",
      origins,
    )
    .allowExcessArguments(false)
    .showHelpAfterError("--help lists all options"); // The whole help would push the error message off the screen.
  refuseMissingValues(program);
  const nodeArguments = wordsForNodes(program);
  program.parse(argv);
  const raw = program.opts<RawOptions>();
  const refuse = (text: string): never => program.error(`error: ${text}`);
  if (raw.site !== undefined && application.site === undefined) {
    refuse(`${application.name} has no public site: omit --site`);
  }
  if (raw.mail !== undefined && application.mailer === undefined) {
    refuse(`${application.name} sends no mails: omit --mail`);
  }
  if (raw.payments !== undefined && application.site === undefined) {
    refuse(`${application.name} sells nothing: omit --payments`);
  }
  if (raw.payments !== undefined && raw.publicUrl === undefined) {
    refuse("--payments needs --public-url, the address to which guests come back after the payment");
  }
  if (raw.fixPort !== undefined && application.servesFix !== true) {
    refuse(`${application.name} has no FIX gateway: omit --fix-port`);
  }
  if ((raw.openid === undefined) !== (raw.openidClient === undefined)) {
    refuse(
      "--openid and --openid-client belong together: the provider, and the name that it has for this client",
    );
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
    if (raw.log !== undefined) refuse("--log needs two nodes or more: one writes, and another can take over");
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
    const { data, demo, production, payments, site } = raw;
    const options = { members: all, data, demo, production, payments, site, nodeArguments };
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
      node: own.nodeId,
      members: all,
      gateways: raw.gateways ?? defaultGateways(all, own.nodeId),
      host: raw.host ?? client.host,
      port: Number(new URL(own.gatewayUrl!).port || 80),
      clientPort: client.port,
      fixPort: raw.fixPort && raw.fixPort + nodesBefore(own, all),
      archive: archivePolicyOf(raw),
    },
  };
}

/** Counts the members with lower numbers on the same machine: each has a port of its own. */
function nodesBefore(own: ClusterMember, all: readonly ClusterMember[]): number {
  const hostOf = ({ clientAddress }: ClusterMember): string => hostAndPort(clientAddress).host;
  return all.filter((other) => other.nodeId < own.nodeId && hostOf(other) === hostOf(own)).length;
}

/** Collects, during parsing, the options to pass on to every node of a local cluster. */
function wordsForNodes(program: Command): readonly string[] {
  const words: string[] = [];
  for (const { long } of program.options) {
    if (long === undefined || LAUNCHER_OPTIONS.includes(long)) continue;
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

const members = (text: string): ClusterMember[] => parsed(parseMembers, text);
const proxies = (text: string): string[] => parsed(parseProxies, text);
const origins = (text: string): string[] => parsed(parseOrigins, text);
const link = (text: string, before: readonly LinkOption[] = []): LinkOption[] => [
  ...before,
  parsed(parseLink, text),
];

function parsed<Value>(parse: (text: string) => Value, text: string): Value {
  try {
    return parse(text);
  } catch (error) {
    throw new InvalidArgumentError((error as Error).message);
  }
}

function diskReserve(text: string): string {
  if (parseDiskReserve(text) !== undefined) return text;
  throw new InvalidArgumentError("it takes a share such as 10%, or a size such as 500M or 2G");
}

function clusterSize(text: string): number {
  if (text !== "1" && text !== "3" && text !== "5") {
    throw new InvalidArgumentError("it takes 1, 3 or 5: an even number of nodes survives no more failures");
  }
  return Number(text);
}

function integer(least: number, most: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (!Number.isSafeInteger(value) || value < least || value > most || text.trim() === "") {
      throw new InvalidArgumentError(`it takes an integer from ${least} to ${most}`);
    }
    return value;
  };
}
