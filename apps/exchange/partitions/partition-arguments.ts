import { join } from "node:path";
import { partitionBackup } from "@lockstep/host/features/backup/backup-address";
import { mapPostgresUrl, schemaOf } from "@lockstep/host/features/publish/postgres/postgres-address";
import { linkName } from "./partition-links.ts";

/**
 * Converts the arguments for a node of this partition into those of any application: its data directory and its
 * cluster's number follow from the partition, unless they are given.
 */
export function nodeArguments(given: readonly string[]): string[] {
  const at = given.findIndex((argument) => /^--partition(=|$)/.test(argument));
  if (at < 0) return [...given]; // Another process of its partition starts this node.
  const isOneWord = given[at]!.includes("=");
  const partition = Number(isOneWord ? given[at]!.split("=")[1] : given[at + 1]);
  const others = [withOwnLog, withOwnBackup, withOwnSchema].reduce(
    (words, withOwn) => withOwn(words, partition),
    given.toSpliced(at, isOneWord ? 1 : 2),
  );
  const has = (option: string): boolean => others.some((each) => each === option || each.startsWith(`${option}=`)); // prettier-ignore
  return [
    ...(has("--data") ? [] : ["--data", join("data", linkName(partition))]),
    ...(has("--cluster") ? [] : ["--cluster", `${partition}`]),
    ...others,
  ];
}

/**
 * Adds the partition to the name in `--log`, which all partitions share: `nats://host:4222/test` becomes `test-2` in
 * the second.
 */
function withOwnLog(given: readonly string[], partition: number): string[] {
  const isAddress = (at: number): boolean => given[at - 1] === "--log" || given[at]!.startsWith("--log=");
  const hasName = (argument: string): boolean => /:\/\/[^/]+\/[^/]/.test(argument);
  return given.map((each, at) => (isAddress(at) && hasName(each) ? `${each}-${partition}` : each));
}

/** Gives the partition a folder in `--backup`, which all partitions share. */
function withOwnBackup(given: readonly string[], partition: number): string[] {
  return given.map((each, at) =>
    given[at - 1] === "--backup"
      ? partitionBackup(each, partition)
      : each.replace(/(?<=^--backup=).+/, (url) => partitionBackup(url, partition)),
  );
}

/** Gives the partition a schema in the database of `--publish`: `lockstep_2` for the second. */
function withOwnSchema(given: readonly string[], partition: number): string[] {
  return mapPostgresUrl(given, (url) => url.searchParams.set("schema", `${schemaOf(url)}_${partition}`));
}
