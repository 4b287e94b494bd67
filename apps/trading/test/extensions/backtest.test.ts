import type { Batch } from "@lockstep/cluster/log/batches/batch";
import type { ReplayLog } from "@lockstep/cluster/state-machine/replay";
import { type Application, versionOf } from "@lockstep/host/application";
import { backtest, type BacktestReport } from "@lockstep/host/tools/backtest/backtest";
import { backtestLines } from "@lockstep/host/tools/backtest/report-text";
import { ascii, defineExtension, table, u32 } from "@lockstep/host/extension";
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
    if (nth % 2 === 1) run.play({ kind: "time", toUs: run.nowUs + 1_000_000 });
  }
  await gateway.close();
  return run;
}

/** @param version of the extension at the start of the past */
function tried(extension: Feature, past: MachineRun, version = 0): BacktestReport {
  const application = applicationWith(extension);
  const machine = newMachine(
    { ...application, activeVersions: { [extension.name]: version } },
    new Vocabulary(application.protocols),
  );
  const batches: readonly Batch[] = past.batches;
  const log: ReplayLog = {
    firstIndex: 1,
    lastIndex: batches.length,
    read: (index, _bytes, visit) => (visit(batches[index - 1]!.bytes, index), index + 1),
  };
  const report = backtest(extension.name, { log, machine });
  expect([machine.stateHash(), machine.outputs.digest]).toEqual([
    past.machine.stateHash(),
    past.machine.outputs.digest,
  ]);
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

test("a backtest counts the commands that an extension would have sent, and leaves the past as it was", async () => {
  const rule = defineExtension(trading, {
    ...named,
    uses: ["accounts.transfer", "exchange.halt-market"],
    afterTrade({ marketId, maker, taker, quoteAssetId: assetId }, { send, commit }) {
      send("accounts.transfer", {
        accountId: maker.accountId,
        toAccountId: taker.accountId,
        assetId,
        amount: 1,
      });
      commit("exchange.halt-market", { marketId });
    },
  });
  expect(backtestLines(tried(rule, await pastOf(usual))).slice(1)).toEqual([
    "  it would have sent accounts.transfer 5 times",
    "  it would have sent exchange.halt-market 5 times",
  ]);
});
