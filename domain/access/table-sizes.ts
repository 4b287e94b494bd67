import { MILLION_CUSTOMERS } from "./access-versions.ts";
import { FIRST_SIGNED_UP_ID } from "../contract/values/principal-ids.ts";

/** Sizes of the tables that grow with the customers. */
export const tableSizes = { principalsMax: 1_500_000, apiKeysMax: 2_000_000, identitiesMax: 4_000_000 };

const FORMER = { principalsMax: 100_000, apiKeysMax: 200_000, identitiesMax: 300_000 };

/** Returns the size of a table. Before version 6 it is smaller, unless an application has set it. */
export function sizeIn<Name extends keyof typeof tableSizes>(
  version: number,
  limits: Readonly<Record<Name, number>>,
  name: Name,
): number {
  return version < MILLION_CUSTOMERS && limits[name] === tableSizes[name] ? FORMER[name] : limits[name];
}

/** True if the limits for the public apply to a principal. */
export function isOfPublic(principalId: number, version: number): boolean {
  return version >= MILLION_CUSTOMERS && principalId >= FIRST_SIGNED_UP_ID;
}

/** Returns how full a table may be for those who have signed up: the last tenth is for users that operators add. */
export function publicPartOf(max: number): number {
  return Math.floor((9 * max) / 10);
}
