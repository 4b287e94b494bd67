import { PARTITIONS_MAX } from "@lockstep/domain/partitions/partition-numbers";
import { type LinkOption, parseLink } from "@lockstep/host/node/options/links";
import { fromHome } from "@lockstep/host/node/options/home-path";
import { DEFAULT_PORTS, type FirstPorts } from "@lockstep/host/node/options/members";
import { refuseMissingValues } from "@lockstep/host/node/options/missing-values";
import { parseOrigins } from "@lockstep/host/node/options/origins";
import { Command, InvalidArgumentError, Option } from "commander";
import { RELEASE } from "@lockstep/host/node/release";

/** Options for all partitions on this machine, or for a gateway to partitions that run elsewhere. */
export interface PartitionsOptions {
  readonly partitions: number;
  /** Number of nodes in each partition. */
  readonly nodes: string;
  /** Addresses of partitions that run elsewhere. */
  readonly link: readonly LinkOption[];
  readonly data: string;
  /** Directory with the secrets of all partitions, and so of their gateway. */
  readonly secrets?: string | undefined;
  readonly host: string;
  readonly ports: FirstPorts;
  readonly production: boolean;
  readonly demo: boolean;
  readonly logLevel: string;
  /** Sites, beside the gateway's own, whose pages may call it. */
  readonly allowOrigin: readonly string[];
  /** Arguments for every node. */
  readonly nodeArguments: readonly string[];
}

interface RawOptions extends Omit<PartitionsOptions, "ports" | "nodeArguments"> {
  readonly port: number;
  readonly clientPort: number;
  readonly peerPort: number;
}

/** @throws the errors of commander, which also prints the usage */
export function parsePartitionsOptions(argv: readonly string[]): PartitionsOptions {
  const program = new Command("exchange")
    .description(
      "Starts the exchange and ticket office with several logs and one gateway in front of them. All other options are passed on to the nodes.",
    )
    .version(RELEASE, "--version", "print Lockstep's version")
    .requiredOption(
      "--partitions <count>",
      `number of partitions, 1 to ${PARTITIONS_MAX}; each has its own log and a share of the markets and shows`,
      integer(1, PARTITIONS_MAX),
    )
    .addOption(
      new Option("--nodes <count>", "number of nodes in each partition")
        .choices(["1", "3", "5"])
        .default("1"),
    )
    .option(
      "--link <where>",
      "address of a partition that runs elsewhere, once for each: partition-1=host:port,host:port@FILE, where FILE is its client-secret",
      (text, before: readonly LinkOption[]) => [...before, link(text)],
      [],
    )
    .option(
      "--data <directory>",
      "directory for the partitions' data, one folder per partition",
      fromHome,
      "data",
    )
    .option(
      "--secrets <directory>",
      "directory to copy client-secret and api-keys.secret from at each start",
      fromHome,
    )
    .option("--host <address>", "address to listen on", "127.0.0.1")
    .option(
      "--port <port>",
      "the gateway's port for HTTP and WebSocket; partitions use the ports 10 higher, 20 higher …",
      integer(1, 65_000),
      DEFAULT_PORTS.gateway,
    )
    .option(
      "--client-port <port>",
      "port for the native protocol; partitions use the ports 10 higher …",
      integer(1, 65_000),
      DEFAULT_PORTS.client,
    )
    .option(
      "--peer-port <port>",
      "port between nodes; partitions use the ports 10 higher …",
      integer(1, 65_000),
      DEFAULT_PORTS.peer,
    )
    .option("--production", "accept only API keys, not the development key", false)
    .option("--no-demo", "start new logs without demo data")
    .option(
      "--allow-origin <list>",
      "origins allowed to call the gateway from a browser (CORS): https://shop.example",
      origins,
      [],
    )
    .option("--log-level <level>", "minimum level of log lines", "info")
    .allowUnknownOption()
    .allowExcessArguments();
  refuseMissingValues(program);
  program.parse(argv);
  const { port: gateway, clientPort: client, peerPort: peer, ...raw } = program.opts<RawOptions>();
  const { link: links, partitions } = raw;
  const isEach = links.every(({ name }, at) => name === `partition-${at + 1}`);
  if (links.length > 0 && (links.length !== partitions || !isEach)) {
    program.error(`error: ${partitions} partitions need ${partitions} times --link, from partition-1 on`);
  }
  const hasLog = program.args.some((argument) => /^--log(=|$)/.test(argument));
  if (hasLog && links.length === 0 && raw.nodes === "1") {
    program.error(
      "error: --log needs partitions of several nodes: one writes, and another can take over; add --nodes 3",
    );
  }
  return { ...raw, ports: { gateway, client, peer }, nodeArguments: program.args };
}

const link = (text: string): LinkOption => parsed(parseLink, text);
const origins = (text: string): string[] => parsed(parseOrigins, text);

function parsed<Value>(parse: (text: string) => Value, text: string): Value {
  try {
    return parse(text);
  } catch (error) {
    throw new InvalidArgumentError((error as Error).message);
  }
}

function integer(least: number, most: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (/^\d+$/.test(text) && value >= least && value <= most) return value;
    throw new InvalidArgumentError(`it takes an integer from ${least} to ${most}`);
  };
}
