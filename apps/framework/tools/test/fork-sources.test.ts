import { expect, test } from "vitest";
import { optionsOf, planOf } from "../fork/plan.ts";
import { brandNameIn, withBrandName, withoutNames } from "../fork/sources.ts";

test.each([
  ['import { fix } from "a";\nimport "b";\n', 'import "b";\n'],
  ['import { own, fix } from "a";', 'import { own,  } from "a";'],
  ['export type { fix } from "a";\nexport { own } from "b";', 'export { own } from "b";'],
  [
    'f("Größe €", [fix, own, fix(), fix(1), "fix", prefix]);',
    'f("Größe €", [ own,  fix(1), "fix", prefix]);',
  ],
  ["f({ a: fix, fix, fix: own });", "f({   fix: own });"],
])("a name goes from the lists in %j, and stays where it is used otherwise", (source, left) => {
  expect(withoutNames(source, ["fix"])).toBe(left);
});

test("the brand's name is set as text, and its other members stay", () => {
  const source = '// Größe\ndefineApplication({ name: "trading", features: [] });';
  const name = 'A "B" \\ $& `${C}` </script>';
  expect([brandNameIn(source), brandNameIn(withBrandName(source, name))]).toEqual([undefined, name]);
  expect(withBrandName('defineApplication({ brand: { logo: "a.svg", name: "A" } });', "B")).toBe(
    'defineApplication({ brand: { logo: "a.svg", name: "B" } });',
  );
  expect(() => withBrandName('defineApplication({ name: "a", brand });', "B")).toThrow(
    "set brand.name there",
  );
});

test("a product is offered what it has and can do without", () => {
  expect(optionsOf("trading")).toEqual([
    "fix",
    "binance",
    "customers",
    "bank",
    "packaging",
    "release-tests",
    "framework-tests",
  ]);
  expect(optionsOf("theatre")).toEqual(["packaging", "release-tests", "framework-tests"]);
  expect(optionsOf("framework")).toEqual(["bank", "packaging", "release-tests", "framework-tests"]);
  expect(planOf("trading", ["customers", "binance"]).without).toEqual(["binance", "customers", "bank"]);
});

test.each([
  ["trading", "customers", "apps/trading/adapters/binance imports customers: add binance to --without"],
  ["trading", "bank", "apps/trading/adapters/customers imports bank: add customers to --without"],
  ["trading", "fax", "trading cannot leave out fax: --without takes fix, binance,"],
  ["theatre", "bank", "theatre cannot leave out bank: --without takes packaging, release-tests"],
])("keep %s --without %s is refused with the reason", (product, option, message) => {
  expect(() => planOf(product, [option])).toThrow(message);
});
