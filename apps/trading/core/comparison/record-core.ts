import { readCompiled, takeFingerprints } from "../mirrored-code.ts";
import { EditedModule } from "./edited-module.ts";
import { readStatements, writeRecords } from "./records.ts";
import { compare, passesWithCore } from "./test-runs.ts";
import { isAccepted, unverifiedLines } from "./unverified-lines.ts";

/** These must pass too, but what they run does not count: they also send commands that the core declines. */
const OTHER_TESTS = ["core-messages", "core-records", "exchange-oracle", "recorded-logs"];
const CORE_OFF = "CORE_OUTDATED: Nodes run correctly, but without the compiled core";
const GUIDE = "See domain/exchange/core/README.md#edit-the-classes.";

/**
 * Last step of `npm run generate`: records new fingerprints if the core is shown to mirror the edited classes.
 *
 * @param isForced compares even if no code has changed
 * @param accepted reviewed places that the comparison need not reach. It must pass all the same
 * @returns why nothing was recorded, and the remedy; undefined on success
 */
export function recordCore(isForced: boolean, accepted: readonly string[]): string | undefined {
  const fingerprints = takeFingerprints();
  const recorded = readStatements();
  const modules = Object.keys(fingerprints).map(
    (source) => new EditedModule(source, readCompiled(source)!, recorded.get(source) ?? []),
  );
  const changed = modules.filter(({ isChanged }) => isChanged);
  if (isForced || changed.length > 0) {
    const seen = compare(changed);
    if (seen === undefined) return failureText(changed);
    const lines = unverifiedLines(changed, seen);
    const open = lines.filter((line) => !isAccepted(line, accepted));
    if (open.length > 0) return unverifiedText(open);
    if (!passesWithCore(OTHER_TESTS)) return failureText(changed);
    for (const line of lines) console.log(`Accepted ${line}`);
  }
  writeRecords(fingerprints, modules);
  return undefined;
}

function failureText(changed: readonly EditedModule[]): string {
  if (changed.length === 0) {
    return "The test above fails with unchanged code. Run nodes with LOCKSTEP_CORE=none.";
  }
  return `${CORE_OFF}, because the test above fails with the changes in:

  ${changed.map(({ source }) => source).join("\n  ")}

To get the core back, make the same change in domain/exchange/core/assembly and the oracle, then run \`npm run generate\`.
${GUIDE}`;
}

function unverifiedText(lines: readonly string[]): string {
  return `${CORE_OFF}. The comparison has not verified these changes on commands that the core executes:

  ${lines.join("\n  ")}

To get the core back:
- If a line can affect a plain order, amendment or cancel, make the same change in domain/exchange/core/assembly, add a case
  that reaches it to domain/exchange/test/exchange-core.thorough.test.ts, and run \`npm run generate\`.
- If you have checked that the core has the change, or declines every command that it affects, run
  \`npm run record:core -- --accept FILE[:LINE]…\`. Otherwise the core would skip your rule.
${GUIDE}`;
}
