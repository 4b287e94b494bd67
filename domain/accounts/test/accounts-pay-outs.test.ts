import { expect, test } from "vitest";
import { AccountsOffice } from "../accounts-service.ts";
import { accountsContract } from "../accounts-contract.ts";
import { accountsCodecs, accountsService } from "../accounts-messages.ts";
import { EXTERNAL_ACCOUNT } from "../accounts.ts";
import { Ledger } from "../ledger.ts";
import { Role } from "../../contract/context.ts";
import { Scenario } from "../../contract/test/scenario.ts";

test("a clerk pays out what an account got back for tickets, once, and nothing else", () => {
  const ledger = new Ledger();
  const assetId = ledger.createAsset({ code: "EUR", decimals: 2 });
  const accountId = ledger.openAccount(2);
  ledger.transfer(EXTERNAL_ACCOUNT, accountId, assetId, 9_000);
  const service = accountsService(new AccountsOffice(ledger));
  const scenario = new Scenario({ service, contract: accountsContract, codecs: accountsCodecs });
  scenario.activate(3);
  scenario.as(20, Role.Clerk);
  const payOut = (amount: number): unknown => scenario.when("Withdraw", { accountId, assetId, amount }).reply;
  expect(payOut(1)).toMatchObject({ rejection: "NotOwed", value: 0 });
  ledger.owed.add(accountId, assetId, 5_000);
  expect(payOut(5_001)).toMatchObject({ rejection: "NotOwed", value: 5_000 });
  expect(payOut(5_000)).toMatchObject({ free: 4_000 });
  expect(payOut(1)).toMatchObject({ rejection: "NotOwed", value: 0 });
});

// @before accounts 3
test("a clerk pays nothing out before version 3", () => {
  const service = accountsService(new AccountsOffice(new Ledger()));
  const scenario = new Scenario({ service, contract: accountsContract, codecs: accountsCodecs });
  scenario.activate(2);
  scenario.as(20, Role.Clerk);
  const { reply } = scenario.when("Withdraw", { accountId: 1, assetId: 1, amount: 1 });
  expect(reply).toMatchObject({ rejection: "Forbidden" });
});
