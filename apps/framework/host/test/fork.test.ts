import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Role } from "@lockstep/domain/contract/context";
import { bool, since, u32, whenAbsent } from "@lockstep/domain/contract/fields";
import { defineFork, type ForkDefinition } from "@lockstep/domain/contract/services/forks/fork";
import { Random } from "@lockstep/test-kit/drawing/random";
import { testKit } from "@lockstep/test-kit/test-kit";
import { describe, expect, test } from "vitest";
import { type Application, fingerprintsOf } from "../application.ts";
import { defineApplication } from "../feature.ts";
import { checkContracts } from "../node/versions/contract-editions.ts";
import { application, shop, shopFork } from "./forked-shop.ts";

const scenario = testKit(application as Application);
const operator = { name: "the operator", principalId: 1, roles: Role.Operator };
const gift = JSON.stringify({ isGift: true });

function forkedWith(definition: Partial<ForkDefinition>, product = shopFork.product): Application {
  const fork = defineFork(product, { name: "shop-fork", doc: "A fork.", version: 1, ...definition });
  return defineApplication({ ...application, features: [{ ...shop, fork }] });
}

describe("a fork's service", () => {
  test("does not exist while the fork has no version", () => {
    expect(fingerprintsOf(forkedWith({ version: 0 })).map(({ schemaId }) => schemaId)).toEqual([5]);
  });

  test("is listed once in an application that is made from another's features", () => {
    const again = defineApplication({ ...application, features: application.features! });
    expect(again.features!.map(({ name }) => name)).toEqual(["shop", "shop-fork"]);
  });

  test("leaves the product's fingerprint alone, and keeps its own when the product gains a rejection", () => {
    const [product, own] = fingerprintsOf(forkedWith({ rejections: { Mine: { code: 10, doc: "Mine." } } }));
    expect(product).toEqual(fingerprintsOf(forkedWith({ version: 0 }))[0]);
    const rejections = { ...shopFork.product.rejections, Later: { code: 12, doc: "Later." } };
    const later = forkedWith(
      { rejections: { Mine: { code: 10, doc: "Mine." } } },
      { ...shopFork.product, rejections },
    );
    expect(fingerprintsOf(later)[1]).toEqual(own);
  });

  test("rejects with its own reasons in the product's commands, and with the product's in its own", () =>
    scenario(({ given, when }) => {
      given(operator, "Buy", { itemCount: 40 });
      when(operator, "Donate").expectRejection("SoldOut");
      given(operator, "Limit", { itemCount: 2 });
      when(operator, "Buy", { itemCount: 3 }).expectRejection("TooMany", 2);
      when(operator, "Buy", { itemCount: 1, customFields: '{"isGift":3}' }).expectRejection(
        "ShopForkBadField",
      );
    }));

  test("cannot be removed", () =>
    scenario(({ remove }) => expect(() => remove("shop-fork")).toThrow("not an active extension")));

  test.each([1, 2, 3, 4, 5, 6, 7, 8])("and the product each follow their own version, with seed %i", (seed) =>
    scenario(
      ({ activate, answer, when }) => {
        const random = new Random(seed);
        const active = { shop: 2, "shop-fork": 0 };
        const newest = { shop: 3, "shop-fork": 2 };
        for (let step = 0; step < 16; step++) {
          const name = random.pick(["shop", "shop-fork"] as const);
          if (active[name] < newest[name] && random.chance(0.4)) activate(++active[name], name);
          const price = (active.shop === 3 ? 12 : 10) - (active["shop-fork"] === 2 ? 1 : 0);
          const bought = when(operator, "Buy", { itemCount: 1, customFields: gift });
          if (active["shop-fork"] === 0) {
            bought.expectRejection("Undeclared");
            when(operator, "Buy", { itemCount: 1 }).expect("Bought", { price });
            continue;
          }
          bought.expect("Bought", { price }).expect("Wrapped", { itemCount: 1 });
          expect(answer(operator, "Price")).toMatchObject({ value: price });
          if (active["shop-fork"] === 2) when(operator, "Donate").expect("Sold", { price });
        }
      },
      { versions: { shop: 2, "shop-fork": 0 }, variants: "all" },
    ),
  );
});

describe("a fork's declaration", () => {
  const field = since(1, bool("Wrap it"));

  test.each<[string, Partial<ForkDefinition>, string]>([
    ["a rule above its version", { rules: { mine: 2 } }, "rules.mine"],
    ["a rule without a version", { version: 0, rules: { mine: 1 } }, "rules.mine"],
    [
      "a command without a version",
      { version: 0, commands: { Mine: { id: 1, doc: "", roles: 0, fields: {}, reply: [] } } },
      "version",
    ],
    ["a field without since", { customFields: { mine: bool("Mine") } }, "customFields.mine"],
    [
      "a default, which past orders would get",
      { customFields: { mine: whenAbsent(true, field) } },
      "no default",
    ],
    ["a code beyond its range", { rejections: { Mine: { code: 100, doc: "Mine." } } }, "below 100"],
  ])("may not have %s", (_, definition, message) => {
    expect(() => forkedWith(definition)).toThrow(message);
  });

  const first = { rules: { mine: 1 }, customFields: { isGift: field } };
  function startAfterFirst(definition: Partial<ForkDefinition>): void {
    const directory = mkdtempSync(join(tmpdir(), "fork-"));
    checkContracts(directory, forkedWith(first));
    checkContracts(directory, forkedWith({ ...first, ...definition }));
  }

  test.each<[string, Partial<ForkDefinition>]>([
    ["other is new", { rules: { mine: 1, other: 1 } }],
    ["other is new", { version: 2, rules: { mine: 1, other: 1 } }],
    ["mine.since was 1 and is 2", { version: 2, rules: { mine: 2 } }],
    ["size is new", { customFields: { isGift: field, size: since(1, u32("Size")) } }],
    ["isGift.kind", { customFields: { isGift: since(1, u32("Gift")) } }],
    ["isGift is gone", { customFields: {} }],
  ])("may not change a version that has run: %s", (message, definition) => {
    expect(() => startAfterFirst(definition)).toThrow(message);
  });

  test("may add a rule and a field under its next version", () => {
    const customFields = { isGift: field, size: since(2, u32("Size")) };
    expect(() => startAfterFirst({ version: 2, rules: { mine: 1, other: 2 }, customFields })).not.toThrow();
  });
});
