import { readFileSync } from "node:fs";
import { accounts, defineApplication, defineFeature, type Feature, Role, webhooks, access } from "lockstep";
import { type ScenarioOf, testKit } from "lockstep/testing";
import { expect, expectTypeOf, test } from "vitest";
import { application } from "../../extensions/application.ts";

const operator = { principalId: 1, roles: Role.Operator };
const scenario = testKit(application);
const named = { name: "typed", description: "", module: import.meta.url };

type CommandOf<Play> =
  ScenarioOf<Play> extends { when(caller: never, name: infer Name, ...fields: never): unknown }
    ? Name
    : never;

test("scenarios know the messages of the product, its history and its extensions", () =>
  scenario(({ given, answer }) => {
    expectTypeOf(given(operator, "OpenAccount", { ownerPrincipalId: 1 }).accountId).toBeNumber();
    given(operator, "SetDailyLimit", { limit: 5 });
    const { fills } = answer(operator, "Fills", { accountId: 1 });
    expectTypeOf(fills.at(0)?.customFields?.strategyId).toEqualTypeOf<number | undefined>();
    // @ts-expect-error: no such command
    expect(() => given(operator, "SetLimit", { limit: 5 })).toThrow("SetLimit");
    // @ts-expect-error: the limit is a number
    expect(() => given(operator, "SetDailyLimit", { limit: "5" })).toThrow("limit");
  }));

test("only a feature whose messages are unknown makes scenarios untyped", () => {
  const routes = defineFeature({ name: "routes" });
  const typed = testKit(defineApplication({ ...named, features: [accounts, access, webhooks, routes] }));
  expectTypeOf<"Deposit" | "RegisterWebhook">().toExtend<CommandOf<typeof typed>>();
  expectTypeOf<"Anything">().not.toExtend<CommandOf<typeof typed>>();
  const untyped = testKit(defineApplication({ ...named, features: [accounts, routes as Feature] }));
  expectTypeOf<"Anything">().toExtend<CommandOf<typeof untyped>>();
});

test.each(["daily-limit", "application"])("the declarations of %s import no path into dist", (name) => {
  const declarations = readFileSync(`apps/trading/dist/extensions/${name}.d.ts`, "utf8");
  expect(declarations).not.toContain("/dist/");
});
