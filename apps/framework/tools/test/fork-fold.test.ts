import { expect, test } from "vitest";
import { fold } from "../fork/fold/fold.ts";

const SHOP = {
  name: "shop",
  folder: "shop",
  versions: "shop/shop-versions.ts",
  contract: "shop/contract.ts",
  legacyUser: "shop/office.ts",
  oldest: 2,
};
const IMPORT = 'import { FEES, LATER } from "./shop-versions.ts";\n';

/** Folds a service of version 3 that begins with version 2. @returns its files, without layout */
function folded(files: Record<string, string>): Record<string, string> {
  const texts = new Map([
    [SHOP.versions, "/** Sales cost a fee. */\nexport const FEES = 2;\nexport const LATER = 3;\n"],
    [SHOP.contract, `${IMPORT}export const contract = {\n  version: LATER,\n  fee: { since: FEES },\n};\n`],
    ...Object.entries(files).map(([name, text]) => [`shop/${name}`, text] as const),
  ]);
  const { sources, deleted } = fold(texts, new Map(), [SHOP]);
  const left = [...new Map([...texts, ...sources])].filter(([path]) => !deleted.includes(path));
  return Object.fromEntries(left.map(([path, text]) => [path.slice(5), text.replaceAll(/\s+/g, " ").trim()]));
}

const foldedBody = (body: string): string | undefined =>
  /run\(\) \{ ?(.*?) ?\}$/.exec(
    folded({ "rule.ts": `${IMPORT}export function run() {\n${body}\n}` })["rule.ts"],
  )?.[1];

test("the contract gets the oldest version and keeps its layout, and only later constants stay", () => {
  const files = folded({});
  expect(files["contract.ts"]).toContain("version: LATER, oldestVersion: 2, fee: { since: 2 }");
  expect(files["shop-versions.ts"]).toBe("export const LATER = 3;");
});

test.each([
  ["if (version < FEES) return old();\nreturn now();", "return now();"],
  ["if (version >= FEES) return now();\nreturn old();", "return now();"],
  ["if (version < FEES) old();\nelse if (a) now();", "if (a) now();"],
  [
    "const hasFee = version >= FEES;\nreturn hasFee && a ? { hasFee } : b;",
    "return a ? { hasFee: true } : b;",
  ],
  ["return charge() || version >= FEES;", "return charge() || true;"],
  ["const fee = charge();\nif (version < FEES) old(fee);", "charge();"],
  ["function old() { old(); }\nif (version < FEES) old();\nnow();", "now();"],
  ["return version >= FEES && version < LATER;", "return version < LATER;"],
  ["if (version === FEES) activate();", "if (version === 2) activate();"],
  ["// @before shop 2\nold();\n// @before shop 3\nlater();", "// @before shop 3 later();"],
  ["// The fee; 0 before version 2. Since version 2, it is kept.\nnow();", "// The fee. It is kept. now();"],
  ["while (version < FEES && a) old();\nnow();", "now();"],
  ["try {\nnow();\n} catch (error) {\nif (version < FEES) return;\nthrow error;\n}", "now();"],
  ['field("price; absent before version 2");', 'field("price");'],
  ['field("price; absent before version 3");', 'field("price; absent before version 3");'],
  ["// It is 0 before version 3.\nnow();", "// It is 0 before version 3. now();"],
])("%j becomes %j", (body, expected) => {
  expect(foldedBody(body)).toBe(expected);
});

test.each([
  ["FEES", "new Till()", false],
  ["LATER", "new VersionedTill()", true],
])("a subclass for the versions before %s leaves %s", (constant, made, isKept) => {
  const files = folded({
    "till.ts": "export class Till {\n  sell(context: Context): void {\n    charge(context);\n  }\n}",
    "office.ts":
      'import type { Till } from "./till.ts";\nimport { VersionedTill } from "./legacy/till.ts";\nexport const till: Till = new VersionedTill();',
    "legacy/free.ts": "export function sellFree(): void {}",
    "legacy/till.ts": `import { ${constant} } from "../shop-versions.ts";
import { Till } from "../till.ts";
import { sellFree } from "./free.ts";
export class VersionedTill extends Till {
  override sell(context: Context): void {
    if (context.version >= ${constant}) return super.sell(context);
    sellFree();
  }
}`,
  });
  expect(files["office.ts"]).toContain(made);
  expect(["legacy/till.ts" in files, "legacy/free.ts" in files]).toEqual([isKept, isKept]);
});

test.each([
  ["FEES", false],
  ["LATER", true],
])("the rules that a declaration adds for the versions before %s stay: %s", (constant, isKept) => {
  const files = folded({
    "added.ts": `import type * as all from "./legacy/legacy.ts";
export let legacy: typeof all;
export function addLegacy(rules: typeof all): void { legacy = rules; }`,
    "office.ts": `import { addLegacy } from "./added.ts";
import * as legacy from "./legacy/legacy.ts";
addLegacy(legacy);
export const office = {};`,
    "sale.ts": `${IMPORT}import { legacy } from "./added.ts";
export const sell = () => (version < ${constant} ? legacy.sellFree() : charge());`,
    "legacy/legacy.ts": "export function sellFree(): void {}",
  });
  expect([
    "added.ts" in files,
    "legacy/legacy.ts" in files,
    files["office.ts"].includes("addLegacy"),
  ]).toEqual([isKept, isKept, isKept]);
});

test("a parameter that only gave the version goes with its arguments", () => {
  const files = folded({
    "fees.ts": `${IMPORT}export function feeOf(price: number, { version }: Context): number {\n  return version < FEES ? 0 : price;\n}`,
    "sale.ts": 'import { feeOf } from "./fees.ts";\nexport const fee = feeOf(1, context);',
  });
  expect(files["fees.ts"]).toMatch(/feeOf\(price: number,?\)/);
  expect(files["sale.ts"]).toMatch(/feeOf\(1,?\)/);
});
