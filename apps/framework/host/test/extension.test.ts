import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { AccountsHooks } from "@lockstep/domain/accounts/accounts-hooks";
import { contractShape } from "@lockstep/domain/contract/wire/schema/contract-shape";
import { type ScenarioOptions, testKit } from "@lockstep/test-kit/test-kit";
import { describe, expect, test } from "vitest";
import { defineExtension, Role, table, u8, u32, u53 } from "../extension.ts";
import { accounts, defineApplication, type Feature } from "../features.ts";

const bank = {
  ...accounts,
  extensible: { services: ["accounts"], hooks: ["beforeWithdrawal"] },
} as Feature<AccountsHooks>;
const operator = { principalId: 1, roles: Role.Operator };
const of = (amount: number): object => ({ accountId: 1, assetId: 1, amount });
const named = (name: string) => ({ name, doc: "For tests.", module: import.meta.url });

const cap = defineExtension(bank, {
  ...named("cap"),
  state: { withdrawn: table(u32("the account"), { amount: u53("sum of today") }) },
  events: { Counted: { fields: { amount: u53("sum of today") } } },
  timers: { DayEnds: { handle: ({ key }, { state }) => void state.withdrawn.delete(key) } },
  queries: {
    Withdrawn: {
      reply: { amount: u53("sum of today") },
      handle: (_, { state }) => ({ amount: state.withdrawn.get(1)?.amount ?? 0 }),
    },
  },
  rejections: { OverTheCap: "at most 100 a day" },
  beforeWithdrawal({ accountId, amount }, { state, now, publish, schedule, reject }) {
    const row = state.withdrawn.get(accountId) ?? state.withdrawn.set(accountId, {});
    row.amount += amount;
    publish("Counted", row);
    schedule("DayEnds", now + 86_400_000_000, accountId);
    if (row.amount > 100) return reject("OverTheCap", 100);
  },
});

const applicationWith = (...features: Feature[]) =>
  defineApplication({
    name: "bank",
    description: "",
    module: import.meta.url,
    features: [bank, ...features],
  });

type Scenario = Parameters<Parameters<ReturnType<typeof testKit>>[0]>[0];

/** Plays a scenario in a bank whose account 1 has 1,000. */
function inBank(
  features: Feature[],
  body: (scenario: Scenario) => void,
  options: ScenarioOptions = {},
): void {
  testKit(applicationWith(...features))((scenario) => {
    scenario.given(operator, "CreateAsset", { code: "EUR", decimals: 2 });
    scenario.given(operator, "OpenAccount", { ownerPrincipalId: 1 });
    scenario.given(operator, "Deposit", of(1_000));
    body(scenario);
  }, options);
}

test("a hook keeps state, publishes events, sets timers and rejects", () =>
  inBank([cap], ({ when, after, ask }) => {
    when(operator, "Withdraw", of(60)).expectEvents(["Counted", { amount: 60 }], "BalanceChanged");
    when(operator, "Withdraw", of(60)).expectRejection("OverTheCap", 100);
    ask(operator, "Withdrawn").expect("WithdrawnReply", { amount: 60 });
    after("24h");
    when(operator, "Withdraw", of(100)).expect("Counted", { amount: 100 });
  }));

test("a rejection by a later extension takes back the changes of an earlier one", () => {
  const never = defineExtension(bank, {
    ...named("never"),
    rejections: { Never: "nothing leaves" },
    // The rejection counts although the hook does not return it.
    beforeWithdrawal: (_, { reject }) => void reject("Never"),
  });
  inBank([cap, never], ({ when, ask }) => {
    when(operator, "Withdraw", of(60)).expectRejection("Never");
    ask(operator, "Withdrawn").expect("WithdrawnReply", { amount: 0 });
  });
});

describe("a hook that fails rejects the command and leaves no change", () => {
  // oxlint-disable-next-line typescript/no-explicit-any -- Each case does something that the types forbid.
  const faults: Record<string, (context: any) => unknown> = {
    "an exception": () => JSON.parse("{"),
    "a value beyond its field": ({ state }) => void (state.count = 256),
    "a bad key": ({ state }) => void state.rows.set(-1, {}),
    "a bad event": ({ publish }) => publish("Seen", { count: -1 }),
    "an unknown event": ({ publish }) => publish("Other"),
    "a time that is no number": ({ schedule }) => schedule("Later", Number.NaN, 1),
    "an unknown rejection": ({ reject }) => reject("Other"),
    "a rejection's value that is no integer": ({ reject }) => reject("No", 0.5),
    "an answer": () => false,
    "a promise": () => Promise.reject(new Error("later")),
    "too many events": ({ publish }) =>
      Array.from({ length: 20_000 }).forEach(() => publish("Seen", { count: 1 })),
  };
  test.each(Object.keys(faults))("%s", (fault) => {
    const faulty = defineExtension(bank, {
      ...named("faulty"),
      state: { count: u8("calls"), rows: table(u8("key"), { count: u8("calls") }) },
      events: { Seen: { fields: { count: u8("calls") } } },
      timers: { Later: { handle: () => undefined } },
      rejections: { No: "no" },
      beforeWithdrawal(_, context) {
        context.state.count++;
        context.publish("Seen", { count: 1 });
        return faults[fault]!(context) as undefined;
      },
    });
    const play = (scenario: Scenario): void => {
      const before = scenario.state;
      scenario.when(operator, "Withdraw", of(1)).expectRejection("FaultyFailed");
      expect(scenario.state).toBe(before);
    };
    inBank([cap, faulty], play, { survivesExceptions: true, variants: "none" });
    expect(() => inBank([cap, faulty], play)).toThrow(/Withdraw .* failed/);
  });
});

test("an extension runs from its activation until its removal, and leaves no state or timer outside of that time", () => {
  let without = "";
  inBank([], (scenario) => {
    for (const amount of [200, 60, 200]) scenario.given(operator, "Withdraw", of(amount));
    without = scenario.state;
  });
  inBank(
    [cap],
    (scenario) => {
      const { when, activate, remove, after } = scenario;
      when(operator, "Withdraw", of(200)).expectEvents("BalanceChanged");
      expect(() => scenario.ask(operator, "Withdrawn").expect("WithdrawnReply")).toThrow(/UNKNOWN_SCHEMA/);
      activate(1, "cap");
      when(operator, "Withdraw", of(200)).expectRejection("OverTheCap");
      when(operator, "Withdraw", of(60)).expect("Counted");
      remove("cap");
      when(operator, "Withdraw", of(200)).expectEvents("BalanceChanged");
      expect(scenario.state).toBe(without);
      after("48h").expectNo();
    },
    { versions: { cap: 0 }, variants: "all" },
  );
});

test("a new hook and a raised version take effect when the log activates them", () => {
  const module = pathToFileURL(join(mkdtempSync(join(tmpdir(), "extension-")), "rule.ts")).href;
  const base = { ...named("rule"), module, rejections: { No: "no" } };
  const released = (extension: Feature): Feature => {
    writeFileSync(extension.numbers!.path, extension.numbers!.text);
    return extension;
  };
  released(defineExtension(bank, base));
  released(defineExtension(bank, { ...base, beforeWithdrawal: () => undefined }));
  const third = defineExtension(bank, {
    ...base,
    version: 3,
    beforeWithdrawal: ({ amount }, { version, reject }) =>
      amount > (version < 3 ? 10 : 5) ? reject("No") : undefined,
  });
  inBank(
    [third],
    ({ when, given, activate }) => {
      given(operator, "Withdraw", of(20));
      activate(2, "rule");
      when(operator, "Withdraw", of(20)).expectRejection("No");
      given(operator, "Withdraw", of(7));
      activate(3, "rule");
      when(operator, "Withdraw", of(7)).expectRejection("No");
    },
    { versions: { rule: 1 } },
  );
});

test("the product's contract knows the rejections of its extensions, and keeps its fingerprint", () => {
  const [extended] = applicationWith(cap).protocols;
  const { code } = extended!.contract.rejections["OverTheCap"]!;
  expect(extended!.rejection(code)).toMatchObject({ label: "OVER_THE_CAP", doc: "at most 100 a day" });
  expect(contractShape(extended!.contract)).toBe(contractShape(accounts.protocols![0]!.contract));
});

test("a misspelt hook, a taken name and a missing product are refused by name", () => {
  expect(() => defineExtension(bank, { ...named("typo"), beforeWithdraw: () => undefined } as never)).toThrow(
    "typo: accounts has no hook beforeWithdraw; its hooks are beforeWithdrawal",
  );
  const twin = defineExtension(bank, { ...named("twin"), rejections: { OverTheCap: "" } });
  expect(() => applicationWith(cap, twin)).toThrow(/twin.OverTheCap.*cap has this one/);
  expect(() => defineApplication({ name: "x", description: "", module: "", features: [cap, bank] })).toThrow(
    "list the feature accounts before cap",
  );
});

describe("effects of an extension", () => {
  const reporting = defineExtension(bank, {
    ...named("reporting"),
    events: { Reported: { fields: { amount: u53("withdrawn") } } },
    effects: {
      Report: {
        fields: { amount: u53("withdrawn") },
        queueMax: 1,
        run: () => expect.unreachable("a test runs no function"),
        handle: ({ fields }, { publish }) => publish("Reported", fields),
      },
    },
    beforeWithdrawal: ({ amount }, { start }) => start("Report", { amount }),
  });

  test("start in a hook, unless the command is rejected, and reject it while their queue is full", () =>
    inBank([reporting, cap], ({ when, effect, effects }) => {
      when(operator, "Withdraw", of(200)).expectRejection("OverTheCap");
      expect(effects("Report")).toEqual([]);
      when(operator, "Withdraw", of(10)).expect("BalanceChanged");
      when(operator, "Withdraw", of(20)).expectRejection("Overloaded", 1).expectNo();
      effect("Report")
        .succeed()
        .expectEvents(["Reported", { amount: 10 }]);
      when(operator, "Withdraw", of(20)).expect("Counted", { amount: 30 });
    }));

  test("end with the removal of the extension", () =>
    inBank([reporting], ({ given, remove, effects }) => {
      given(operator, "Withdraw", of(10));
      remove("reporting");
      expect(effects("Report")).toEqual([]);
    }));
});

test("a hook searches an index, which a later rejection leaves as it was, and publishes private events", () => {
  const recent = defineExtension(bank, {
    ...named("recent"),
    state: { withdrawals: table(u32("a number"), { amount: u53("an amount") }, { byAmount: ["amount"] }) },
    events: {
      Ranked: { private: true, fields: { principalId: u32("the caller"), rank: u32("1 for the largest") } },
    },
    beforeWithdrawal({ amount }, { state: { withdrawals }, principalId, publish }) {
      withdrawals.set(withdrawals.size, { amount });
      publish("Ranked", {
        principalId,
        rank: withdrawals.find("byAmount", { amount: { gte: amount } }).length,
      });
    },
  });
  expect(recent.protocols[0]!.contract.channels).toMatchObject({
    inbox: { key: "principalId", private: true },
  });
  inBank([recent, cap], ({ when }) => {
    when(operator, "Withdraw", of(30)).expect("Ranked", { rank: 1 });
    when(operator, "Withdraw", of(500)).expectRejection("OverTheCap", 100);
    when(operator, "Withdraw", of(20)).expect("Ranked", { rank: 2 });
  });
});
