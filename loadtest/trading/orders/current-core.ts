import { fingerprints } from "@lockstep/trading/core/fingerprints";
import { editedFiles } from "@lockstep/trading/core/mirrored-code";

/** Values of `LOCKSTEP_CORE` that ask for the classes. */
const WITHOUT_CORE = ["none", "javascript"];

/**
 * A node with an outdated core runs without it, and its warning is lost in a load test: the figures would be those of a
 * program that does not ship.
 *
 * @throws RangeError if the core is outdated, unless it is switched off on purpose
 */
export function refuseOutdatedCore(
  core: string = process.env["LOCKSTEP_CORE"] ?? "",
  edited: readonly string[] = editedFiles(fingerprints),
): void {
  if (edited.length === 0 || WITHOUT_CORE.includes(core)) return;
  throw new RangeError(
    `CORE_OUTDATED: The nodes would run without their compiled core, because of changes in ${edited.join(", ")}. ` +
      "Run `npm run generate` first, or set LOCKSTEP_CORE=none to measure the TypeScript classes.",
  );
}
