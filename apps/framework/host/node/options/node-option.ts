import { parseDiskReserve } from "@lockstep/cluster/log/disk/disk-space";
import { InvalidArgumentError, Option } from "commander";
import type { NodeOptions } from "./options.ts";

/** A command line option of nodes. A feature declares the value's type by adding a member to `NodeOptions`. */
export interface NodeOption {
  /** Flags in commander's syntax: `--port <port>`. */
  readonly flags: string;
  readonly help: string;
  /** @throws Error that says what the option takes */
  readonly parse?: (text: string, before: never) => unknown;
  readonly choices?: readonly string[];
  readonly default?: unknown;
  readonly implies?: Partial<NodeOptions>;
  /** True to leave it out of `--help`, for an application that has no use for it. */
  readonly isHidden?: boolean;
  /** True if it defines the nodes: a local cluster gives each node a value of its own. */
  readonly isOfLauncher?: boolean;
  /** True for a port of node 1; the other nodes on the same machine take the following ports. */
  readonly isPort?: boolean;
  /**
   * Makes `lockstep status` warn if nodes differ in the option's value, or, for paths and addresses that may be each
   * machine's own, in its presence.
   */
  readonly shared?: "value" | "presence";
  /** Is called if the option is given. @returns why the command line is refused; undefined if it is right */
  readonly check?: (options: Partial<NodeOptions>) => string | undefined;
}

export function commanderOption(row: NodeOption): Option {
  const option = new Option(row.flags, row.help).hideHelp(row.isHidden === true);
  const { parse } = row;
  if (parse !== undefined) {
    option.argParser((text, before) => {
      try {
        return parse(text, before as never);
      } catch (error) {
        throw new InvalidArgumentError((error as Error).message);
      }
    });
  }
  if (row.choices !== undefined) option.choices(row.choices);
  if (row.default !== undefined) option.default(row.default);
  if (row.implies !== undefined) option.implies(row.implies);
  return option;
}

/** Returns the option's member of `NodeOptions`: `clientPort` for `--client-port`. */
export function memberOf({ flags }: NodeOption): keyof NodeOptions {
  return new Option(flags).attributeName() as keyof NodeOptions;
}

/** Makes a parser that keeps the text as it is, if `parse` accepts it. */
export function checkedBy(parse: (text: string) => unknown): (text: string) => string {
  return (text) => {
    parse(text);
    return text;
  };
}

export function integer(least: number, most: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (!Number.isSafeInteger(value) || value < least || value > most || text.trim() === "") {
      throw new RangeError(`it takes an integer from ${least} to ${most}`);
    }
    return value;
  };
}

export function diskSize(text: string): string {
  if (parseDiskReserve(text) !== undefined) return text;
  throw new RangeError("it takes a share such as 10%, or a size such as 500M or 2G");
}
