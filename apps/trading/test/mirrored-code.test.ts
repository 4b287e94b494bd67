import { expect, test } from "vitest";
import { application } from "../application.ts";
import { fingerprints } from "../core/fingerprints.ts";
import {
  type CompiledReader,
  editedFiles,
  editedText,
  readCompiled,
  takeFingerprints,
} from "../core/mirrored-code.ts";
import { isCoreTested } from "../testing/tested-core.ts";
import { readStatements } from "../core/comparison/records.ts";

const present = takeFingerprints();
const FEES = "domain/exchange/orders/fees.ts";

/** Reads a build in which one file is edited. */
function withEdit(file: string, edit: (code: string) => string | undefined): CompiledReader {
  return (source) => (source === file ? edit(readCompiled(source) ?? "") : readCompiled(source));
}

test.runIf(isCoreTested)("the core was compared with the present classes", () => {
  const edited = editedFiles(fingerprints);
  expect(edited, editedText(edited)).toEqual([]);
  expect(Object.keys(fingerprints), "Run `npm run generate`.").toEqual(Object.keys(present));
  expect([...readStatements().keys()], "Run `npm run record:core`.").toEqual(Object.keys(present));
});

test("nodes run with the core exactly if no mirrored file was edited", () => {
  const hasCore = application.services(true).some(({ compiled }) => compiled !== undefined);
  expect(hasCore).toBe(editedFiles(fingerprints).length === 0);
});

test("the mirrored files include the rules, the ledger, their helpers, the contract and the core itself", () => {
  expect(Object.keys(present)).toEqual(
    expect.arrayContaining([
      FEES,
      "apps/trading/feature.ts",
      "domain/accounts/ledger.ts",
      "domain/contract/values/invariant.ts",
      "domain/exchange/core/core-code.ts",
      "domain/exchange/exchange-limits.ts",
      "domain/exchange/exchange-service.ts",
      "domain/exchange/messages/exchange-commands.ts",
      "domain/exchange/trading/settlement.ts",
    ]),
  );
});

test("a statement at the end of any mirrored file is noticed, and so is a missing file", () => {
  for (const [file, print] of Object.entries(present)) {
    const appended = withEdit(file, (code) => `${code}\nrebate();`);
    const deleted = withEdit(file, () => undefined);
    expect(editedFiles({ [file]: print }, appended)).toEqual([file]);
    expect(editedFiles({ [file]: print }, deleted)).toEqual([file]);
  }
});

test("a new file changes the file that imports it, and is recorded with it", () => {
  const importing = withEdit(FEES, (code) => `import { rebate } from "../own/rebate.js";\n${code}`);
  const read: CompiledReader = (source) => importing(source) ?? "export const rebate = 1;";
  expect(editedFiles(present, read)).toEqual([FEES]);
  expect(takeFingerprints(read)).toHaveProperty(["domain/exchange/own/rebate.ts"]);
});

test.each([
  ["f(a, b);", '// It\'s a note.\n/** A "doc". */\nf(\n  a,\n  b, // Last.\n);', false],
  ['f("a b");', 'f("ab");', true],
  ['f("//", 1);', 'f("//", 2);', true],
  ["f(`/*`, 1, `*/`);", "f(`/*`, 2, `*/`);", true],
  ["f(/a\\//, 1);", "f(/a\\//, 2);", true],
])("comments and formatting do not count, but code does: %j, %j", (before, after, isEdited) => {
  const recorded = { [FEES]: takeFingerprints(withEdit(FEES, () => before))[FEES]! };
  expect(editedFiles(recorded, () => after)).toEqual(isEdited ? [FEES] : []);
});
