import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Role } from "../../contract/context.ts";
import { Scenario } from "../../contract/test/scenario.ts";
import { loadState, recordState, SteppedCopy } from "../../contract/test/state-record.ts";
import { accountsContract } from "../accounts-contract.ts";
import { accountsCodecs } from "../accounts-messages.ts";
import { createAccounts } from "../accounts-service.ts";
import { MANY_ASSETS } from "../accounts-versions.ts";
import { accountInKey, assetInKey, balanceKey } from "../balances/balance-key.ts";
import { BalanceTable } from "../balances/balance-table.ts";
import { Ledger } from "../ledger.ts";
import { OwedMoney } from "../owed-money.ts";

function opened(
  assets: number,
  accounts: number,
): { scenario: Scenario; ledger: Ledger; restart: () => void } {
  const ledger = new Ledger();
  for (let id = 1; id <= assets; id++) ledger.createAsset({ code: `A${id}`, decimals: 0 });
  for (let id = 1; id <= accounts; id++) ledger.openAccount(id);
  const service = createAccounts(ledger);
  const scenario = new Scenario({ service, contract: accountsContract, codecs: accountsCodecs });
  scenario.as(1, Role.Operator).activate(MANY_ASSETS);
  const restart = (): void =>
    scenario.replace(loadState(createAccounts(new Ledger()), recordState(service, MANY_ASSETS), MANY_ASSETS));
  return { scenario, ledger, restart };
}

test("a ledger has room for 65,000 assets, and a retired one makes room for another", () => {
  const { scenario } = opened(64_999, 1);
  scenario.when("CreateAsset", { code: "LAST", decimals: 0 }).replies("AssetCreated", { assetId: 65_000 });
  scenario.when("CreateAsset", { code: "MORE", decimals: 0 }).isRejected("LedgerFull");
  scenario.when("RetireAsset", { assetId: 7 });
  scenario.when("CreateAsset", { code: "MORE", decimals: 0 }).replies("AssetCreated", { assetId: 65_001 });
  expect(scenario.ask("Assets", { afterId: 5, pageSize: 2 }).reply!["assets"]).toMatchObject([
    { assetId: 6 },
    { assetId: 8 },
  ]);
});

test.each([
  ["Assets", "assets"],
  ["Conservation", "assets"],
  ["Balances", "balances"],
])("%s continues after a full page", (query, list) => {
  const { scenario, ledger } = opened(2_001, 1);
  for (const assetId of ledger.assetIds()) ledger.transfer(0, 1, assetId, 1);
  expect(scenario.ask(query, { accountId: 1 }).reply![list]).toHaveLength(2_000);
  expect(scenario.ask(query, { accountId: 1, afterId: 2_000 }).reply![list]).toMatchObject([
    { assetId: 2_001 },
  ]);
});

test("an asset is retired only when nobody has any, and takes its withdrawal limit with it", () => {
  const { scenario } = opened(2, 1);
  const money = { accountId: 1, assetId: 2, amount: 5 };
  scenario.when("Deposit", money);
  scenario.when("SetWithdrawalLimit", { assetId: 2, amount: 9 });
  scenario.when("RetireAsset", { assetId: 2 }).isRejected("AssetHasHolders", 5);
  scenario.when("Withdraw", money);
  scenario
    .when("RetireAsset", { assetId: 2 })
    .replies("AssetRetired")
    .publishes("AssetRemoved", { code: "A2" });
  scenario.when("Deposit", money).isRejected("UnknownAsset", 2);
  scenario.when("RetireAsset", { assetId: 2 }).isRejected("UnknownAsset", 2);
  scenario.ask("WithdrawalLimits").replies("WithdrawalLimitList", { limits: [] });
});

test("the code of a retired asset is free again, but its id is not, even after a snapshot", () => {
  const { scenario, restart } = opened(3, 1);
  for (const assetId of [1, 3]) scenario.when("RetireAsset", { assetId });
  restart();
  scenario.when("CreateAsset", { code: "A3", decimals: 4 }).replies("AssetCreated", { assetId: 4 });
  scenario.when("CreateAsset", { code: "A2", decimals: 4 }).isRejected("AssetCodeTaken", 2);
});

test("balances and daily limits of assets above 255 stay with their accounts through a snapshot", () => {
  const { scenario, restart } = opened(257, 2);
  const both = [
    { accountId: 1, assetId: 257 },
    { accountId: 2, assetId: 1 },
  ];
  for (const ids of both) {
    scenario.when("SetWithdrawalLimit", { assetId: ids.assetId, amount: 5 });
    scenario.when("Deposit", { ...ids, amount: 20 });
    scenario.when("Withdraw", { ...ids, amount: 4 }).replies("BalanceMoved");
  }
  restart();
  for (const ids of both) {
    scenario.when("Withdraw", { ...ids, amount: 2 }).isRejected("NeedsApproval", 1);
    scenario.when("Withdraw", { ...ids, amount: 1 }).replies("BalanceMoved", { free: 15 });
  }
});

test("owed money of an asset above 255 is restored from its list", () => {
  const [owed, restored] = [new OwedMoney(), new OwedMoney()];
  owed.add(1, 257, 9);
  for (const { accountId, assetId, amount } of owed.all()) restored.add(accountId, assetId, amount);
  expect([restored.of(1, 257), restored.of(2, 1)]).toEqual([9, 0]);
});

test("the key of a balance holds the highest ids exactly", () => {
  const key = balanceKey(2 ** 26 - 1, 2 ** 27 - 1);
  expect([key, accountInKey(key), assetInKey(key)]).toEqual([
    Number.MAX_SAFE_INTEGER,
    2 ** 26 - 1,
    2 ** 27 - 1,
  ]);
});

test("holders are listed by account, without former ones, in the same pages after a snapshot", () => {
  const { scenario, ledger, restart } = opened(1, 100);
  for (const accountId of [95, 3, 40, 31, 99]) ledger.transfer(0, accountId, 1, 10);
  for (const accountId of [40, 99]) ledger.transfer(accountId, 0, 1, 10);
  ledger.hold(31, 1, 10);
  const pages = (): object[] =>
    [{}, { cursor: 95 }].map(
      (from) => scenario.ask("ListHolders", { assetId: 1, pageSize: 2, ...from }).reply!,
    );
  const before = pages();
  expect(before).toMatchObject([
    {
      cursor: 95,
      holders: [
        { accountId: 3, free: 10 },
        { accountId: 31, free: 0, held: 10 },
      ],
    },
    { holders: [{ accountId: 95 }] },
  ]);
  expect(before[1]).not.toHaveProperty("cursor");
  restart();
  expect(pages()).toEqual(before);
  scenario.as(3, Role.Trader).ask("ListHolders", { assetId: 1 }).isRejected("Forbidden");
});

test("a page of holders covers a bounded range of accounts, and may be empty", () => {
  const { scenario, ledger } = opened(1, 2 ** 18);
  ledger.transfer(0, 2 ** 18, 1, 10);
  scenario.ask("ListHolders", { assetId: 1 }).replies("HolderList", { cursor: 2 ** 18, holders: [] });
  expect(scenario.ask("ListHolders", { assetId: 1, cursor: 2 ** 18 }).reply!["holders"]).toHaveLength(1);
});

test("the table of balances and its indexes agree with a map while it grows and drops zeros", async () => {
  const table = new BalanceTable();
  const amounts = new Map<number, number>();
  const change = fc.tuple(fc.nat(99), fc.integer({ min: 240, max: 270 }), fc.nat(1));
  for (const [accountId, assetId, amount] of await fc.sample(change, { numRuns: 8_000, seed: 1 })) {
    const at = table.open(accountId, assetId);
    table.amounts[at] = amount;
    amounts.set(balanceKey(accountId, assetId), amount);
  }
  const keys = [...amounts.keys()].filter((key) => amounts.get(key) !== 0).sort((one, other) => one - other);
  expect([...table.keys()]).toEqual(keys);
  for (let id = 0; id <= 270; id++) {
    expect(table.assetsOf(id)).toEqual(keys.filter((key) => accountInKey(key) === id).map(assetInKey));
    expect([...table.holdersOf(id, 0, 100)]).toEqual(
      keys.filter((key) => assetInKey(key) === id).map(accountInKey),
    );
  }
});

test.each([1, 10])(
  "a gradual copy has the balances of its first moment, although the table is rebuilt: %i cells a transfer",
  async (cells) => {
    const { ledger } = opened(30, 100);
    const transfers = fc.tuple(fc.integer({ min: 1, max: 100 }), fc.integer({ min: 1, max: 30 }));
    for (let seed = 1; seed <= 10; seed++) {
      const copy = new SteppedCopy(ledger);
      for (const [accountId, assetId] of await fc.sample(fc.noBias(transfers), { numRuns: 200, seed })) {
        ledger.transfer(0, accountId, assetId, 2);
        ledger.hold(accountId, assetId, 1);
        copy.step(24 * cells);
      }
      copy.step(Infinity);
      expect(copy.recordIn(new Ledger())).toEqual(copy.expected);
    }
  },
);
