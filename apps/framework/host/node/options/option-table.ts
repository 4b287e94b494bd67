import { DEFAULT_SNAPSHOT_POLICY } from "@lockstep/cluster/snapshots/snapshot-policy";
import type { Application } from "../../application.ts";
import { dataDirectoryOf } from "../application-folder.ts";
import { builtInFeaturesOf } from "../../node-features.ts";
import { DRAIN_SECONDS_MAX } from "./drain.ts";
import { GATEWAYS_MAX } from "./gateways.ts";
import { fromHome } from "./home-path.ts";
import { type LinkOption, parseLink } from "./links.ts";
import { DEFAULT_PORTS, parseMembers } from "./members.ts";
import { diskSize, integer, type NodeOption } from "./node-option.ts";
import { parseOrigins } from "./origins.ts";
import { parseProxies } from "./proxies.ts";

export const LOCAL_HOST = "127.0.0.1";
const RATE_LIMIT_MAX = 1_000_000_000;

/** Lists the options of an application's nodes in the order of `--help`: the host's, and those of its features. */
export function optionTableOf(application: Application): NodeOption[] {
  return [
    {
      flags: "--nodes <count>",
      help: "number of nodes to start on this machine; default 3",
      parse: clusterSize,
      isOfLauncher: true,
    },
    {
      flags: "--node <id>",
      help: "start only the node with this id, from 1; without --nodes or --members it forms a single-node cluster",
      parse: integer(1, 65_535),
      isOfLauncher: true,
    },
    {
      flags: "--members <list>",
      help: "addresses of all nodes: 1=host,2=host,3=host; with ports, host:gateway:client:peer",
      parse: parseMembers,
      isOfLauncher: true,
    },
    {
      flags: "--cluster <id>",
      help: "cluster id; nodes with different cluster ids never join each other",
      parse: integer(1, Number.MAX_SAFE_INTEGER),
      default: 1,
    },
    {
      flags: "--data <directory>",
      help: "directory for the nodes' data, one folder per node",
      parse: fromHome,
      default: dataDirectoryOf(application),
    },
    {
      flags: "--host <address>",
      help: `address to listen on; default ${LOCAL_HOST}, or this node's address in --members`,
    },
    {
      flags: "--port <port>",
      help: `node 1's port for HTTP and WebSocket; default ${DEFAULT_PORTS.gateway}`,
      parse: integer(0, 65_535),
      isOfLauncher: true,
    },
    {
      flags: "--client-port <port>",
      help: `node 1's port for the native protocol; default ${DEFAULT_PORTS.client}`,
      parse: integer(0, 65_535),
      isOfLauncher: true,
    },
    {
      flags: "--peer-port <port>",
      help: `node 1's port for traffic between nodes; default ${DEFAULT_PORTS.peer}`,
      parse: integer(1, 65_535),
      isOfLauncher: true,
    },
    {
      flags: "--init <token>",
      help: "bootstrap a new cluster if all members are empty and have the same token; lockstep init prints one",
      parse: integer(1, Number.MAX_SAFE_INTEGER),
      isOfLauncher: true,
    },
    {
      flags: "--init-until <seconds>",
      help: "ignore --init at starts after this Unix time, so that lost disks never bootstrap a second cluster",
      parse: integer(0, 2 ** 32),
      check: ({ init, members }) =>
        init === undefined || members === undefined ? "--init-until needs --init and --members" : undefined,
      isOfLauncher: true,
    },
    {
      flags: "--election-timeout-ms <time>",
      help: "for tests on a busy machine: time without a leader's message before an election; default 500",
      parse: integer(500, 60_000),
      isHidden: true,
    },
    {
      flags: "--secrets <directory>",
      help: "directory to copy client-secret and api-keys.secret from at each start, such as a container's mount",
      parse: fromHome,
    },
    {
      flags: "--peer-tls <directory>",
      help: "directory with certificate.pem, key.pem and authority.pem: members prove these instead of client-secret",
      parse: fromHome,
    },
    {
      flags: "--disk-reserve <size>",
      help: "reject commands when free disk space falls below this: 10%, 500M or 2G; default 10% of the disk, at most 2 GiB",
      parse: diskSize,
    },
    {
      flags: "--link <where>",
      help: "another cluster whose services this one calls: its application, nodes and secret file, NAME=host:port,host:port@FILE",
      parse: (text, before: readonly LinkOption[] | undefined) => [...(before ?? []), parseLink(text)],
      isHidden: application.calls === undefined,
    },
    { flags: "--forward", help: "forward writes to the leader instead of redirecting" },
    {
      flags: "--activate <when>",
      help: "when to activate a higher service version: on an operator's request (default), or automatically once all voters support it",
      choices: ["asked", "auto"],
    },
    ...builtInFeaturesOf(application).flatMap(({ options = [] }) => options),
    ...(application.options ?? []),
    {
      flags: "--production",
      help: "accept only API keys, not the development key",
      default: false,
      shared: "value",
    },
    {
      flags: "--log-level <level>",
      help: "minimum level of log lines",
      choices: ["fatal", "error", "warn", "info", "debug", "trace", "silent"],
      default: "info",
    },
    {
      flags: "--log-file <path>",
      help: "write the node's log lines to this file instead of the terminal; SIGHUP or SIGUSR1 reopens it after rotation",
      parse: fromHome,
      isOfLauncher: true,
    },
    {
      flags: "--archive <policy>",
      help: "keep all trimmed log segments (default), or none",
      choices: ["keep", "none"],
    },
    {
      flags: "--archive-gib <size>",
      help: "size limit of the archive, in GiB; the oldest segments are removed first; 0 for no limit",
      parse: integer(0, 1_048_576),
    },
    {
      flags: "--segment-mib <size>",
      help: "size of a log segment, in MiB; default 256; the log is trimmed by whole segments",
      parse: integer(1, 4_096),
    },
    {
      flags: "--snapshot-commands <count>",
      help: `commands between two snapshots; 0 disables this trigger; default ${DEFAULT_SNAPSHOT_POLICY.commands}`,
      parse: integer(0, Number.MAX_SAFE_INTEGER),
    },
    {
      flags: "--snapshot-bytes <count>",
      help: `bytes of log between two snapshots; 0 disables this trigger; default ${DEFAULT_SNAPSHOT_POLICY.bytes}`,
      parse: integer(0, Number.MAX_SAFE_INTEGER),
    },
    {
      flags: "--snapshot-minutes <count>",
      help: `minutes between two snapshots; 0 disables this trigger; default ${DEFAULT_SNAPSHOT_POLICY.minutes}`,
      parse: integer(0, 525_600),
    },
    {
      flags: "--snapshot-by <nodes>",
      help: "nodes that take snapshots: all (default), or followers, where the leader takes only one in four",
      choices: ["all", "followers"],
    },
    {
      flags: "--gateways <count>",
      help: "gateway processes that serve HTTP and WebSockets in front of a node; 0 for none, the default on up to four CPUs",
      parse: integer(0, GATEWAYS_MAX),
    },
    {
      flags: "--drain-seconds <seconds>",
      help: "how long a stopping node keeps serving while /readyz returns 503; default 7 for a member with --trust-proxy, otherwise 0",
      parse: integer(0, DRAIN_SECONDS_MAX),
    },
    {
      flags: "--rate-limit <requests>",
      help: "HTTP requests per second that one key may send",
      parse: integer(1, RATE_LIMIT_MAX),
    },
    {
      flags: "--trust-proxy <list>",
      help: "proxies whose X-Forwarded-For header is trusted: addresses, networks, or loopback; clients behind other proxies share one limit",
      parse: parseProxies,
    },
    {
      flags: "--allow-origin <list>",
      help: "origins allowed to call the nodes from a browser (CORS): https://shop.example,http://localhost:5173",
      parse: parseOrigins,
    },
  ];
}

function clusterSize(text: string): number {
  if (text !== "1" && text !== "3" && text !== "5") {
    throw new RangeError("it takes 1, 3 or 5: an even number of nodes adds no fault tolerance");
  }
  return Number(text);
}
