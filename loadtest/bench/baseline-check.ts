/** Noise moves a rate by up to a third, so a baseline that does less may be slower by that much. */
const RATIO_MAX = 1.5;

/**
 * Makes the run fail if a baseline that does less work was slower: it then measures something other than it claims.
 *
 * @param ratios the measured speed divided by that of each such baseline; undefined for one that was skipped
 */
export function checkBaselines(ratios: Readonly<Record<string, number | undefined>>): void {
  for (const [name, ratio = 0] of Object.entries(ratios)) {
    if (ratio <= RATIO_MAX) continue;
    console.error(
      `The baseline "${name}" does less work, but took ${ratio.toFixed(1)} times as long: it is broken, or the machine was busy.`,
    );
    process.exitCode = 1;
  }
}
