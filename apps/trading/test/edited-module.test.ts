import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { EditedModule } from "../core/comparison/edited-module.ts";
import { Probes } from "../core/comparison/probes.ts";
import { statementsOf } from "../core/comparison/statements.ts";
import { isAccepted, unverifiedLines } from "../core/comparison/unverified-lines.ts";

const RULES = `const RATE = 4; // In ‰.
function feeOf(lots) {
  let fee = lots > 900 ? 0 : lots * RATE;
  if (lots > 500) {
    fee--;
  }
  fee = Math.ceil(fee);
  return fee;
}`;
const REMOVED = "a statement, condition, call or number was removed or replaced here";
const NEW_NUMBER = "has a new number, but the core is unchanged";

/** Edits the rules, and runs them on orders of 1, 5 and 9 lots. */
function doubtsAfter(from: string, to: string, isCoreChanged = true): string[] {
  const module = new EditedModule("rules.ts", RULES.replace(from, to), statementsOf(RULES));
  const seen = new Set<string>();
  const $probes = new Probes((outcome) => seen.add(outcome));
  const feesOf = (code: string): unknown =>
    runInNewContext(`${code};[1, 5, 9].map(feeOf).join()`, { $probes });
  expect(feesOf(module.instrumented())).toBe(feesOf(module.code));
  return module.doubts(seen, isCoreChanged).map(({ reason }) => reason);
}

test.each([
  ["if (lots > 99) fee /= 2;", "did not run"],
  ["if (lots < 99) fee += 0;", "`lots < 99` was never false"],
  ["fee = lots > 99 ? 0 : fee;", "`lots > 99` was never true"],
  ["lots > 99 && fee--;", "`lots > 99` was never true"],
  ["if (lots === 77 || lots > 5) fee--;", "`lots === 77` was never true"],
  ["fee *= Number(lots !== 77);", "`lots !== 77` was never false"],
  ["fee = Math.min(fee, 99);", "`Math.min` never chose `99`"],
  ["fee = Math.max(4, fee);", "`Math.max` never chose `4`"],
  ["fee = { 77: 0 }[lots] ?? fee;", "has a branch that cannot be measured"],
  ["[].forEach(() => fee--);", "was not called"],
])("a rule that never took effect is reported: %s", (rule, reason) => {
  expect(doubtsAfter("return", `${rule} return`)).toContain(reason);
});

test.each([
  "if (lots > 5) fee /= 2; else if (lots > 1) fee--; else fee++;",
  "fee = lots > 1 && lots < 9 ? 0 : fee;",
  "fee = Math.min(fee, 30);",
  "next: for (let n = 0; n < 2; n++) { if ([n].some((m) => m > 0)) continue next; fee++; }",
])("a rule whose branches have all run is verified, if the core has changed with it: %s", (rule) => {
  expect(doubtsAfter("return", `${rule} return`)).toEqual([]);
  expect(doubtsAfter("return", `${rule} return`, false)).toContain(NEW_NUMBER);
});

test.each([
  ["a changed constant", "RATE = 4", "RATE = 3"],
  ["a changed threshold", "lots > 500", "lots > 5"],
  ["a changed comparison", "lots > 500", "lots >= 500"],
  ["a deleted statement", "fee--;", ""],
  ["a deleted check", "lots > 900 ? 0 : ", ""],
  ["a deleted call", "Math.ceil", ""],
  ["a statement that left its branch", "fee--;\n  }", "} fee--;"],
  ["another order", "fee = Math.ceil(fee);\n  return fee;", "return fee; fee = Math.ceil(fee);"],
])("%s is reported, whatever has run", (_, from, to) => {
  expect(doubtsAfter(from, to)).toContain(REMOVED);
});

test("a changed arm needs both outcomes of its unchanged condition", () => {
  expect(doubtsAfter("? 0", "? 0 + lots")).toEqual(["`lots > 900` was never true"]);
});

test("a rule without any branch is reported by its number", () => {
  expect(doubtsAfter("return fee", "return fee % 1e9", false)).toEqual([NEW_NUMBER]);
});

test("a refactoring that has run is verified, beside branches that have not", () => {
  expect(doubtsAfter("return fee", "// The sum.\nconst total = fee;\nreturn total", false)).toEqual([]);
});

test("all of a new file must run, and an import may not lead elsewhere", () => {
  const reasonsOf = (before: string, after: string): string[] =>
    new EditedModule("rules.ts", after, statementsOf(before))
      .doubts(new Set(), true)
      .map(({ reason }) => reason);
  expect(reasonsOf("", "export function f() { g(); }")).toEqual(["was not called", "did not run"]);
  expect(reasonsOf("", "limits.max = 1;")).toEqual([expect.stringContaining("at startup")]);
  expect(reasonsOf("", 'import { f } from "library";')).toEqual([expect.stringContaining("at startup")]);
  expect(reasonsOf('import { f } from "./a.js";', 'import { f, g } from "./a.js";')).toEqual([]);
  expect(reasonsOf('import { f } from "./a.js";', 'import { f } from "./b.js";')).toEqual([REMOVED]);
});

test("a change of the core alone is reported", () => {
  const core = new EditedModule("domain/exchange/core/core-code.ts", 'const coreCode = "";', []);
  expect(unverifiedLines([core], new Set())).toEqual([expect.stringContaining("only the core has changed")]);
});

test("a line is accepted by its folder, file or number, but not by a part of them", () => {
  const accepting = ["domain", "domain/", "domain/fees.ts", "domain/fees.ts:12"];
  const places = [...accepting, "", "dom", "domain/fees.ts:1"];
  expect(places.filter((place) => isAccepted("domain/fees.ts:12: did not run", [place]))).toEqual(accepting);
});
