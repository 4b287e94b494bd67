import { VersionUnsupportedError } from "../version-unsupported-error.ts";

/**
 * Stands in states and snapshots in place of the number that counted the versions of all services, since the log has
 * activated a version of a single one. Earlier builds support no such version, and load no state that has it.
 */
export const EACH_ITS_OWN = 65_535;

/** Version of an optional service before the log adds it. */
export const NOT_ADDED = 0;
/** Version of an optional service after the log has removed it. No version is higher, so it never comes back. */
export const REMOVED = 65_534;

/** Versions of a service that a build supports. */
export interface SupportedVersion {
  readonly schemaId: number;
  /** Highest version, from 1. */
  readonly version: number;
  /** Lowest version that the build can run; those below are retired. Default: none is. */
  readonly oldestVersion?: number | undefined;
  /**
   * Highest version of this service in builds whose logs count all services with one number: a higher number there was
   * another service's. Default: `version`; 0 when it is unknown.
   */
  readonly jointVersion?: number | undefined;
}

/** Step of a service to another version, as the log has it. */
export interface VersionStep {
  /** Schema id of the service; 0 for all services together. */
  readonly schemaId: number;
  /** Version before the step; equal to `version` where the log only states it. */
  readonly from: number;
  readonly version: number;
}

/**
 * Returns the version that a service had in earlier builds, whose logs count all services with one number.
 *
 * @param number number that is active in the log
 * @param stated version of the service as a later entry of the log states it; `undefined` without one
 * @throws VersionUnsupportedError
 */
export function versionUnder(
  number: number,
  { version, jointVersion = version }: SupportedVersion,
  stated: number | undefined,
  name: string,
  position: number,
): number {
  const highest = stated ?? jointVersion;
  if (highest === 0 && Math.min(number, version) > 1) {
    throw VersionUnsupportedError.ofUnknown(number, name, version);
  }
  const active = Math.max(1, Math.min(number, highest));
  if (active > version) throw new VersionUnsupportedError(active, version, position, name);
  return active;
}
