import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { Skips } from "@lockstep/cluster/state-machine/tables/skips";
import { newMachine as emptyMachine, type PastLog } from "@lockstep/cluster/time-travel/past";
import { replayableOf } from "@lockstep/host/node/versions/service-versions";
import { type Application, versionOf } from "@lockstep/host/application";
import { backtest, type BacktestReport } from "@lockstep/host/tools/backtest/backtest";
import { backtestLines } from "@lockstep/host/tools/backtest/report-text";
import { ascii, defineExtension, table, u32, u53 } from "@lockstep/host/extension";
import { defineApplication, type Feature } from "@lockstep/host/features";
import { Vocabulary } from "@lockstep/test-kit/drawing/vocabulary";
import { type MachineRun, newMachine } from "@lockstep/test-kit/machine/machine-run";
import { beforeAll, expect, test } from "vitest";
import { application as usual } from "../../application.ts";
import { dailyLimit } from "../../extensions/daily-limit.ts";
import { makerRebates } from "../../extensions/maker-rebates.ts";
import { trading } from "../../feature.ts";
import { OPERATOR, startExchangeInMemory } from "../exchange-in-memory.ts";

const named = { name: "rule", doc: "For tests.", module: import.meta.url };
const applicationWith = (extension: Feature): Application =>
  defineApplication({ ...usual, features: [...usual.features!, extension] });

/** Trades 30,000.00 USD five times, a second apart, and goes on after a rejection. */
async function pastOf(
  application: Application & { activeVersions?: Record<string, number> },
  afterTwoTrades?: (run: MachineRun) => void,
): Promise<MachineRun> {
  const { gateway, run } = await startExchangeInMemory(versionOf(usual), [], application);
  for (let nth = 0; nth < 10; nth++) {
    const order = { accountId: 2 + (nth % 2), marketId: 1, side: nth % 2 === 0 ? "sell" : "buy" };
    const sent = gateway.app.cluster.send(OPERATOR, "exchange.place-order", {
      ...order,
      priceTicks: 30_000,
      quantityLots: 100,
    });
    await Promise.allSettled([sent]);
    if (nth === 3) afterTwoTrades?.(run);
    if (nth % 2 === 1) run.play({ kind: "time", toUs: run.nowUs + 1_000_000 });
  }
  await gateway.close();
  return run;
}

/** @param version of the extension at the start of the past */
function tried(extension: Feature, past: MachineRun, version = 0, isFromStart = false): BacktestReport {
  const application = applicationWith(extension);
  const { batches } = past;
  const log: PastLog = {
    firstIndex: 1,
    lastIndex: batches.length,
    hashAt: (index) => batches[index - 1]!.hash,
    read: (index, _bytes, visit) => (visit(batches[index - 1]!.bytes, index), index + 1),
  };
  const snapshots = { list: [], nameOf: () => "", load() {}, reject() {} };
  const opened = {
    name: "memory",
    clusterId: past.machine.clusterId,
    log,
    snapshots,
    skips: [],
    close: async () => {},
  };
  const tested = { ...application, activeVersions: { [extension.name]: version } };
  const start = newMachine(tested, new Vocabulary(application.protocols));
  const machines: StateMachine[] = [];
  let recorded: string[] = [];
  const report = backtest(extension.name, {
    past: opened,
    application: replayableOf(application, opened),
    protocols: application.protocols,
    isFromStart,
    begin(replayable) {
      const machine = emptyMachine(opened, replayable, new Skips());
      machine.version = start.version;
      for (const [schemaId, active] of start.services.versions) machine.services.setVersion(schemaId, active);
      machines.push(machine);
      return machine;
    },
    onBatch(index) {
      if (index === batches.length) recorded = [machines[0]!.stateHash(), machines[0]!.outputs.digest];
    },
  });
  expect(recorded).toEqual([past.machine.stateHash(), past.machine.outputs.digest]);
  return report;
}

let past: MachineRun;
beforeAll(async () => void (past = await pastOf(usual)));

test("a backtest counts the orders that a rule would have rejected, and leaves the past as it was", () => {
  const report = tried(dailyLimit, past);
  const { firstPosition } = report.changes[0]!;
  expect(firstPosition).toBe(report.lastPosition - 3);
  expect(backtestLines(report)[1]).toBe(
    `  4 of 10 orders would have been rejected (DAILY_LIMIT_EXCEEDED), in 2 accounts; the first is at position ${firstPosition}`,
  );
});

test("it adds up the fees that would have changed", () => {
  expect(tried(makerRebates, past).changes).toMatchObject([
    { hook: "fee", kind: "changed", count: 1, accounts: 1, assetId: 1, wasAmount: 600, wouldAmount: -300 },
  ]);
});

test("the extension's timers fire in it", () => {
  const throttle = defineExtension(trading, {
    ...named,
    state: { recent: table(u32("the account"), {}) },
    timers: { Over: { handle: ({ key }, { state }) => void state.recent.delete(key) } },
    rejections: { TooSoon: "wait" },
    beforeOrder({ accountId }, { state, now, schedule, reject }) {
      if (state.recent.has(accountId)) return reject("TooSoon");
      state.recent.set(accountId, {});
      schedule("Over", now + 1_500_000, accountId);
    },
  });
  expect(tried(throttle, past).changes).toMatchObject([{ code: "TOO_SOON", count: 4 }]);
});

test("it reports exceptions, and orders that lack a required field", () => {
  const faulty = defineExtension(trading, {
    ...named,
    customFields: { desk: ascii(4, "Desk") },
    afterTrade: () => JSON.parse("{") as undefined,
  });
  expect(tried(faulty, past)).toMatchObject({
    changes: [{ code: "BAD_DESK", count: 10 }],
    failures: [{ handler: "afterTrade of rule", count: 5, error: expect.stringContaining("SyntaxError") }],
  });
});

test("an exception that the past has too is not laid on the draft", async () => {
  const rule = defineExtension(trading, {
    ...named,
    version: 2,
    afterTrade: ({ tradeId }, { version }) =>
      version >= 2 || Number(tradeId) <= 3 ? (JSON.parse("{") as undefined) : undefined,
  });
  const tested = { ...applicationWith(rule), activeVersions: { rule: 1 }, survivesExceptions: true };
  const underFirst = await pastOf(tested);
  expect(tried(rule, underFirst, 1).failures).toMatchObject([{ handler: "afterTrade of rule", count: 2 }]);
});

test("a new version is compared with the one that ran", async () => {
  const rule = defineExtension(trading, {
    ...named,
    version: 2,
    rejections: { NoBuying: "only offers" },
    beforeOrder: ({ side }, { version, reject }) =>
      version < 2 && side === "buy" ? reject("NoBuying") : undefined,
  });
  const underFirst = await pastOf({ ...applicationWith(rule), activeVersions: { rule: 1 } });
  expect(tried(rule, underFirst, 1).changes).toMatchObject([
    { kind: "accepted", code: "NO_BUYING", count: 5, accounts: 1 },
  ]);
});

const transfer = (accountId: number, toAccountId: number, amount: number) => ({
  accountId,
  toAccountId,
  assetId: 1,
  amount,
});

test("a halved share shows in the commands, the state and the balances, in the asset's units", async () => {
  const rule = defineExtension(trading, {
    ...named,
    version: 2,
    uses: ["accounts.transfer"],
    state: { referred: table(u32("the account"), { earned: u53("so far") }) },
    afterTrade({ maker, taker }, { send, state, version }) {
      const share = taker.feeAmount / (version >= 2 ? 10 : 5);
      (state.referred.get(taker.accountId) ?? state.referred.set(taker.accountId, {})).earned += share;
      send("accounts.transfer", transfer(taker.accountId, maker.accountId, share));
    },
  });
  const underFirst = await pastOf({ ...applicationWith(rule), activeVersions: { rule: 1 } });
  expect(
    backtestLines(tried(rule, underFirst, 1))
      .slice(1)
      .join("\n"),
  ).toMatchInlineSnapshot(`
    "  what                                              where                    was               would be          difference
      exchange.PlaceOrder: BalanceChanged.amount, free  5 commands, first at 13  3.00 USD          1.50 USD          -1.50 USD
      rule.referred.earned                              1 row                    1,500             750               -750
      balance                                           account 2                1,149,985.00 USD  1,149,977.50 USD  -7.50 USD
      balance                                           account 3                849,910.00 USD    849,917.50 USD    +7.50 USD
      in total: 7.50 USD more in 1 account, and 7.50 USD less in 1 account
      it would have sent accounts.transfer 5 times"
  `);
});

test("a migration runs on the state at the end, with its payments and its failures", async () => {
  const first = {
    ...named,
    uses: ["accounts.transfer"],
    state: { traded: table(u32("the account"), { count: u32("trades") }) },
  } as const;
  const rule = defineExtension(trading, {
    ...first,
    afterTrade({ maker, taker }, { state }) {
      for (const { accountId } of [maker, taker]) state.traded.set(accountId, { count: accountId });
    },
    version: 2,
    migrations: {
      PayBonus: {
        table: "traded",
        handle: ({ key, row: { count } }, { send }) =>
          void send("accounts.transfer", transfer(3, key, 1_001 / (count - 1))),
      },
    },
  });
  const underFirst = await pastOf({ ...applicationWith(rule), activeVersions: { rule: 1 } });
  const { activation, commands } = tried(rule, underFirst, 1);
  expect(commands).toEqual([]);
  expect(activation).toMatchObject({
    sent: { "accounts.transfer": 1 },
    failures: [{ handler: expect.stringContaining("PayBonus"), count: 1 }],
  });
  expect(activation!.balances.map(({ accountId, was, would }) => [accountId, would - was])).toEqual([
    [2, 1_001],
    [3, -1_001],
  ]);
});

test("a migration at the start of the range counts among what the draft would have sent", async () => {
  const rule = defineExtension(trading, {
    ...named,
    version: 3,
    uses: ["accounts.transfer"],
    state: { traded: table(u32("the account"), { count: u32("trades") }) },
    afterTrade: ({ taker }, { state }) => void state.traded.set(taker.accountId, { count: 1 }),
    migrations: {
      PayBonus: {
        table: "traded",
        handle: (_, { send }) => void send("accounts.transfer", transfer(3, 2, 100)),
      },
    },
  });
  const activate = (run: MachineRun): void =>
    void run.play({ kind: "activate", version: 2, service: "rule" });
  const underBoth = await pastOf({ ...applicationWith(rule), activeVersions: { rule: 1 } }, activate);
  expect(tried(rule, underBoth, 1)).toMatchObject({ hasMigrated: true, sent: { "accounts.transfer": 1 } });
});

test("a command that a draft commits takes effect, and the figures end at the first order that it makes fail", () => {
  const rule = defineExtension(trading, {
    ...named,
    uses: ["exchange.halt-market"],
    afterTrade: ({ marketId }, { commit }) => void commit("exchange.halt-market", { marketId }),
  });
  const { sent, commands, balances, lastPosition, shift } = tried(rule, past);
  expect(sent).toEqual({ "exchange.halt-market": 1 });
  const halted = { command: "exchange.PlaceOrder", would: expect.stringContaining("MARKET_HALTED") };
  expect(commands).toContainEqual(
    expect.objectContaining({ ...halted, count: 1, firstPosition: shift!.position }),
  );
  expect(shift).toMatchObject({ position: lastPosition - 7, reversed: [{ ...halted, count: 7 }] });
  // The rejected offer would have held its bitcoin. The four trades after it are not in the figures.
  expect(balances.map(({ part }) => part)).toEqual(["held"]);
});

test("an order that a draft places shifts the ids, so the figures end at the next one", () => {
  const rule = defineExtension(trading, {
    ...named,
    uses: ["exchange.place-order"],
    afterTrade({ marketId }, { commit }) {
      commit("exchange.place-order", {
        accountId: 2,
        marketId,
        side: "buy",
        priceTicks: 29_000,
        quantityLots: 9,
      });
    },
  });
  const report = tried(rule, past);
  expect(report).toMatchObject({
    sent: { "exchange.place-order": 1 },
    shift: { position: report.lastPosition - 7, reversed: [] },
  });
  expect(backtestLines(report).at(-1)).toContain("there are no figures: ids may have shifted");
});

test("a draft that only sets another timer is not said to change nothing", () => {
  const rule = defineExtension(trading, {
    ...named,
    timers: { Remind: { handle: () => undefined } },
    afterTrade: ({ taker }, { now, schedule }) => schedule("Remind", now + 1e9, taker.accountId),
  });
  expect(backtestLines(tried(rule, past))[1]).toBe(
    "  these timers, effects or fields would have differed: rule.Remind",
  );
});

test("a draft that changes nothing is said to", () => {
  const rule = defineExtension(trading, { ...named, afterTrade: () => undefined });
  expect(backtestLines(tried(rule, past)).slice(1)).toEqual([
    "  nothing would have changed; it ran afterTrade 5 times",
  ]);
});

test("a migration is tried to its end, over many slices", async () => {
  const rule = defineExtension(trading, {
    ...named,
    version: 2,
    state: { members: table(u32("the member"), { points: u32("so far") }) },
    afterTrade(_, { state }) {
      for (let key = 1; key <= 1_000; key++) state.members.set(key, {});
    },
    migrations: {
      Welcome: { table: "members", handle: ({ key, row }) => void (row.points = key === 900 ? -1 : 2) },
    },
  });
  const underFirst = await pastOf({ ...applicationWith(rule), activeVersions: { rule: 1 } });
  expect(tried(rule, underFirst, 1).activation).toMatchObject({
    fields: [{ path: "rule.members.points", rows: 999, was: 0, would: 1_998 }],
    failures: [{ count: 1, error: expect.stringContaining("row 900") }],
  });
});

test("a draft is compared with the version that it replaces, and not with earlier ones", async () => {
  const rule = defineExtension(trading, {
    ...named,
    version: 3,
    state: { earned: u53("so far") },
    afterTrade: (_, { state, version }) => void (state.earned += [0, 100, 10, 11][version]!),
  });
  const activate = (run: MachineRun): void =>
    void run.play({ kind: "activate", version: 2, service: "rule" });
  const underBoth = await pastOf({ ...applicationWith(rule), activeVersions: { rule: 1 } }, activate);
  expect(tried(rule, underBoth, 1).fields).toEqual([{ path: "rule.earned", rows: 1, was: 230, would: 233 }]);
  expect(tried(rule, underBoth, 1, true).fields).toMatchObject([{ was: 230, would: 55 }]);
});

test("a draft that has not run is not said to change nothing", async () => {
  const rule = defineExtension(trading, {
    ...named,
    version: 3,
    state: { earned: u53("so far") },
    afterTrade: (_, { state, version }) => void (state.earned += version),
  });
  const underFirst = await pastOf({ ...applicationWith(rule), activeVersions: { rule: 1 } });
  underFirst.play({ kind: "activate", version: 2, service: "rule" });
  expect(backtestLines(tried(rule, underFirst, 1))).toEqual([
    `rule, version 3, after position ${underFirst.machine.appliedPosition}, where the log ends:`,
    "  the draft was not tried: none of its commands or hooks ran there",
    "  the draft stands in for the last version only; to try it on the earlier ones too, add --from 1",
  ]);
});
