import { expect, test } from "vitest";
import { AccountsOffice } from "../accounts-service.ts";
import { accountsContract } from "../accounts-contract.ts";
import { accountsCodecs, accountsService } from "../accounts-messages.ts";
import { EXTERNAL_ACCOUNT } from "../accounts.ts";
import { Ledger } from "../ledger.ts";
import { Role } from "../../contract/context.ts";
import { type Outcome, Scenario, START_US } from "../../contract/test/scenario.ts";
import { loadState, recordState } from "../../contract/test/state-record.ts";

const DAY_US = 86_400_000_000;
const [ANN, BEN] = [1, 2];

/** Builds a scenario in which two accounts have 1,000 each, and at most 100 may leave one in a day. */
function given() {
  const ledger = new Ledger();
  const assetId = ledger.createAsset({ code: "EUR", decimals: 2 });
  const [accountId, otherAccountId] = [ledger.openAccount(7), ledger.openAccount(8)];
  for (const each of [accountId, otherAccountId]) ledger.transfer(EXTERNAL_ACCOUNT, each, assetId, 1_000);
  const office = new AccountsOffice(ledger);
  const service = accountsService(office);
  const scenario = new Scenario({ service, contract: accountsContract, codecs: accountsCodecs });
  scenario.activate(3);
  scenario.as(ANN, Role.Operator);
  scenario.when("SetWithdrawalLimit", { assetId, amount: 100 }).replies("WithdrawalLimitSet");
  const by = (principalId: number, name: string, amount: number, from = accountId): Outcome =>
    scenario.as(principalId, Role.Operator).when(name, { accountId: from, assetId, amount });
  return { scenario, office, assetId, otherAccountId, by };
}

test("an account has a limit for each day of UTC, which a refused withdrawal does not use up", () => {
  const { scenario, by, otherAccountId } = given();
  by(ANN, "Withdraw", 60).replies("BalanceMoved", { free: 940 });
  by(ANN, "Withdraw", 41).isRejected("NeedsApproval", 40);
  by(ANN, "Withdraw", 100, otherAccountId).replies("BalanceMoved");
  by(ANN, "Withdraw", 40).replies("BalanceMoved", { free: 900 });
  by(ANN, "Withdraw", 1).isRejected("NeedsApproval", 0);
  scenario.at(Math.ceil(START_US / DAY_US) * DAY_US);
  by(ANN, "Withdraw", 100).replies("BalanceMoved", { free: 800 });
});

test("another person approves one withdrawal beyond the limit", () => {
  const { by } = given();
  by(ANN, "ApproveWithdrawal", 500).replies("WithdrawalApproved");
  by(ANN, "Withdraw", 500).isRejected("NeedsApproval", 100);
  by(BEN, "Withdraw", 501).isRejected("NeedsApproval", 100);
  by(BEN, "Withdraw", 500).replies("BalanceMoved", { free: 500 });
  by(BEN, "Withdraw", 500).isRejected("NeedsApproval", 100);
  by(BEN, "Withdraw", 100).replies("BalanceMoved", { free: 400 });
});

test("an approval ends with its day", () => {
  const { scenario, by } = given();
  by(ANN, "ApproveWithdrawal", 500);
  scenario.at(Math.ceil(START_US / DAY_US) * DAY_US);
  by(BEN, "Withdraw", 500).isRejected("NeedsApproval", 100);
});

test("an asset without a limit can be withdrawn at once", () => {
  const { scenario, by, assetId } = given();
  scenario.ask("WithdrawalLimits").replies("WithdrawalLimitList", { limits: [{ assetId, amount: 100 }] });
  scenario.when("SetWithdrawalLimit", { assetId }).replies("WithdrawalLimitSet");
  scenario.ask("WithdrawalLimits").replies("WithdrawalLimitList", { limits: [] });
  by(ANN, "Withdraw", 1_000).replies("BalanceMoved", { free: 0 });
});

test("snapshots have limits, withdrawals of the day and approvals", () => {
  const { office, by } = given();
  by(ANN, "Withdraw", 60);
  by(ANN, "ApproveWithdrawal", 500);
  const state = recordState(office);
  expect(state.map(({ kind }) => kind)).toEqual(expect.arrayContaining(["withdrawalLimit", "withdrawals"]));
  expect(recordState(loadState(new AccountsOffice(new Ledger()), state))).toEqual(state);
});
