import type { Contract } from "@lockstep/domain/contract/contract";

/**
 * Services that come with the package, by schema id, with their versions in the last release whose logs count all
 * services with one number.
 */
const JOINT_VERSIONS: Readonly<Record<number, number>> = {
  1: 2, // accounts
  2: 2, // exchange
  3: 2, // ticketing
  4: 2, // access
  5: 1, // partitions
};

/**
 * True if the service comes with the package, which counts its versions; other services follow their application's
 * version.
 */
export function isOfPackage({ schemaId }: Contract): boolean {
  return schemaId in JOINT_VERSIONS;
}

/** Sorts the application's own services before those of the package. */
export function ownFirst<Item extends { readonly contract: Contract }>(protocols: readonly Item[]): Item[] {
  return protocols.toSorted(
    (one, other) => Number(isOfPackage(one.contract)) - Number(isOfPackage(other.contract)),
  );
}

/** Undefined if the service does not come with the package. */
export function jointVersionOfPackage({ schemaId }: Contract): number | undefined {
  return JOINT_VERSIONS[schemaId];
}
