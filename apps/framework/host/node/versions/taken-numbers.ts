/*
 * The versions, messages and rejections of a product are numbered by Lockstep's releases. A fork that adds its own there shares
 * them with a later release, so a node refuses such a build, and data that such a build has written.
 */
import type { Contract, Fields } from "@lockstep/domain/contract/contract";
import { messagesOf } from "@lockstep/domain/contract/define-contract";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { AnyFork } from "@lockstep/domain/contract/services/forks/fork";
import { isOfPackage } from "./package-contracts.ts";

interface OwnNumbers {
  readonly versions: readonly number[];
  /** Highest version in builds that did not note `newestVersionOf` with their data. */
  readonly unnotedVersion: number;
  readonly counts: Counts;
}

type Counts = Readonly<Record<"messages" | "fields" | "enum values" | "rejections", number>>;

/** What Lockstep itself has numbered, by product. A change of Lockstep updates this table; a fork never does. */
const OWN_NUMBERS: Readonly<Record<string, OwnNumbers>> = {
  exchange: {
    versions: [1, 2, 3, 4, 5, 7, 9],
    unnotedVersion: 7,
    counts: { messages: 108, fields: 819, "enum values": 52, rejections: 59 },
  },
  ticketing: {
    versions: [1, 2, 3, 4, 5, 6, 7, 8, 9],
    unnotedVersion: 6,
    counts: { messages: 327, fields: 1_748, "enum values": 124, rejections: 151 },
  },
};

const GUIDE = "CHANGELOG.md#a-fork-that-has-taken-one-of-locksteps-numbers";

/** A product's contract as it was when an earlier build started. */
interface Edition {
  readonly serviceVersion?: number | undefined;
  readonly lockstepVersion?: number | undefined;
}

export function isProduct(contract: Contract): boolean {
  return isOfPackage(contract) && contract.name in OWN_NUMBERS;
}

/** Returns the newest version that Lockstep itself has given the product of a fork. */
export function newestVersionOf({ product }: AnyFork): number {
  return OWN_NUMBERS[product.name]!.versions.at(-1)!;
}

/** @throws CodedError NUMBER_TAKEN if the product's contract has numbers that are not Lockstep's */
export function checkOwnNumbers({ product, takenVersions }: AnyFork): void {
  const { name, version } = product;
  const { versions, counts } = OWN_NUMBERS[name]!;
  if (takenVersions.length > 0) return checkRenumbered(product, versions, takenVersions);
  const newest = versions.at(-1)!;
  const found = Object.entries(countsOf(product)).flatMap(([kind, count]) => {
    const own = counts[kind as keyof Counts];
    return count > own ? `${count} ${kind}, where Lockstep's has ${own}` : [];
  });
  if (version > newest) found.unshift(`version ${version}, where Lockstep's has ${newest}`);
  if (found.length === 0) return;
  throw new CodedError(
    "NUMBER_TAKEN",
    `the contract ${name} has ${found.join("; ")}. Lockstep's releases use the same numbers, and their rules would apply to ` +
      `your past. Move your changes to domain/${name}/fork/fork.ts, which has a version and ids of its own. If you have data ` +
      `that ran them, list the versions that you gave them there as takenVersions instead. See ${GUIDE}. ` +
      "(To change Lockstep itself, update OWN_NUMBERS in apps/framework/host/node/versions/taken-numbers.ts.)",
  );
}

/**
 * Finds a version that was the fork's own when its data was written, and that a release now has too.
 *
 * @param editions those of the product in a data directory
 * @param activeVersion highest version of the product that a log there has activated
 * @returns undefined if there is no such version
 */
export function takenInData(
  { product, takenVersions }: AnyFork,
  editions: readonly Edition[],
  activeVersion: number,
): number | undefined {
  const { versions, unnotedVersion } = OWN_NUMBERS[product.name]!;
  const wasTaken = (version: number): boolean =>
    editions.some(
      ({ lockstepVersion = unnotedVersion, serviceVersion = 0 }) =>
        lockstepVersion < version && version <= serviceVersion,
    );
  return versions.find((each) => each <= activeVersion && wasTaken(each) && !takenVersions.includes(each));
}

/** Says what a fork does whose data has run a version of its own under a number of Lockstep's. */
export function remedyFor(name: string, version: number): string {
  return (
    `If version ${version} of ${name} was your fork's own, Lockstep's rules of that number must not apply to its past: add ` +
    `takenVersions: [${version}] to domain/${name}/fork/fork.ts, and give Lockstep's version the next number. See ${GUIDE}`
  );
}

/** In a fork that keeps the numbers that it has taken, each of Lockstep's versions moves up to the next free one. */
function checkRenumbered(
  { name, version }: Contract,
  versions: readonly number[],
  taken: readonly number[],
): void {
  const moves: string[] = [];
  let last = 0;
  for (const own of versions) {
    last = Math.max(own, last + 1);
    while (taken.includes(last)) last++;
    if (last !== own) moves.push(`${own} to ${last}`);
  }
  const expected = Math.max(last, ...taken);
  if (version === expected) return;
  const remedy =
    version < expected && moves.length > 0
      ? `Renumber Lockstep's version ${moves.join(", ")} in domain/${name}/${name}-versions.ts`
      : `Put new changes into domain/${name}/fork/fork.ts, and list exactly the versions that you have used`;
  throw new CodedError(
    "NUMBER_TAKEN",
    `the contract ${name} has version ${version}, and must have ${expected}, because the fork has taken ${taken.join(", ")}. ${remedy}. See ${GUIDE}`,
  );
}

function countsOf(contract: Contract): Counts {
  const { effects = {}, enums, rejections, sets, timers } = contract;
  const messages = [
    ...messagesOf(contract).map(([, , message]) => message),
    ...Object.values(timers),
    ...Object.values(effects),
  ];
  const fieldsIn = (fields: Fields): number =>
    Object.values(fields).reduce(
      (sum, field) => sum + 1 + (field.kind === "group" ? fieldsIn(field.fields) : 0),
      0,
    );
  const values = [
    ...Object.values(enums).map((each) => each.values),
    ...Object.values(sets).map((each) => each.bits),
  ];
  return {
    messages: messages.length,
    fields: messages.reduce((sum, { fields }) => sum + fieldsIn(fields), 0),
    "enum values": values.flatMap((each) => Object.keys(each)).length,
    rejections: Object.keys(rejections).length,
  };
}
