import { parseAddress } from "@lockstep/cluster/transport/tcp";
import { applicationNames, dataDirectoryOf } from "@lockstep/host/node/application-folder";
import { fromHome } from "@lockstep/host/node/options/home-path";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { ApplicationBasics } from "../application-outline.ts";
import type { ClusterNames } from "../connection/named-cluster.ts";

/** Adds the options that name a cluster. All commands accept them, before and after the command's name. */
export function addNameOptions(program: Command, application?: ApplicationBasics): Command {
  const option = (flags: string, description: string, variable: string): Option => {
    if (process.env[variable] === "") delete process.env[variable]; // An empty variable counts as unset.
    return new Option(flags, description).env(variable);
  };
  const usual = application === undefined ? "" : ` (default: ${dataDirectoryOf(application)})`;
  return program
    .addOption(
      option("--app <name>", `application of the cluster: ${applicationNames().join(", ")}`, "LOCKSTEP_APP"),
    )
    .addOption(
      option(
        "--data <path>",
        `data directory of a cluster on this machine, or of one of its nodes${usual}`,
        "LOCKSTEP_DATA",
      ).argParser(fromHome),
    )
    .addOption(
      option("--url <urls>", "URLs of the cluster's gateways: http://host:port,…", "LOCKSTEP_URL").argParser(
        urls,
      ),
    )
    .addOption(
      option(
        "--client <addresses>",
        "addresses of the cluster's native ports: host:port,…",
        "LOCKSTEP_CLIENT",
      ).argParser(addresses),
    )
    .addOption(
      option(
        "--key-file <file>",
        "file with API key and secret, as create-key --out writes it",
        "LOCKSTEP_KEY_FILE",
      ).argParser(fromHome),
    )
    .addOption(option("--key <key>", "API key; default: the development key", "LOCKSTEP_KEY"))
    .addOption(option("--secret <secret>", "secret of that key", "LOCKSTEP_SECRET"));
}

/** Returns the cluster names from the command line, then those from the environment. */
export function namesGiven(program: Command): readonly ClusterNames[] {
  const entries = Object.entries(program.opts<ClusterNames>());
  return ["cli", "env"].map((source) =>
    Object.fromEntries(entries.filter(([name]) => program.getOptionValueSource(name) === source)),
  );
}

function urls(text: string): string[] {
  return text.split(",").map(gatewayOrigin);
}

/**
 * @param text `http://host:port`; `http://` may be missing, and the `/v1` of its routes may follow
 * @throws InvalidArgumentError if it is not a gateway's address
 */
export function gatewayOrigin(text: string): string {
  const address = text.trim();
  const url = address.includes("://") ? address : `http://${address}`;
  if (URL.canParse(url) && /^https?:/i.test(url)) {
    const { origin, pathname } = new URL(url);
    if (/^(\/v1)?\/?$/.test(pathname)) return origin;
  }
  throw new InvalidArgumentError(`"${address}" is not a gateway's address: write http://host:port`);
}

/** @throws InvalidArgumentError if it is not `host:port` */
export function nativeAddress(text: string): string {
  try {
    parseAddress(text.trim());
  } catch (error) {
    throw new InvalidArgumentError((error as Error).message);
  }
  return text.trim();
}

function addresses(text: string): string[] {
  return text.split(",").map(nativeAddress);
}
