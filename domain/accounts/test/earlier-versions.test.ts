// What no recorded log shows: a log of version 3 cannot fill the tables of version 4.
import { expect, test } from "vitest";
import { accountsContract } from "../accounts-contract.ts";
import { accountsCodecs, accountsService } from "../accounts-messages.ts";
import { AccountsOffice } from "../accounts-service.ts";
import { FUNDING } from "../accounts-versions.ts";
import { Ledger } from "../ledger.ts";
import { Role } from "../../contract/context.ts";
import { Scenario } from "../../contract/test/scenario.ts";
import { recordState } from "../../contract/test/state-record.ts";

// @before accounts 4
test("a snapshot of version 3 has no table of deposit references", () => {
  const ledger = new Ledger();
  const deposit = {
    assetId: ledger.createAsset({ code: "EUR", decimals: 2 }),
    accountId: ledger.openAccount(7),
  };
  const office = new AccountsOffice(ledger);
  const scenario = new Scenario({
    service: accountsService(office),
    contract: accountsContract,
    codecs: accountsCodecs,
  });
  scenario.activate(FUNDING);
  scenario.as(1, Role.Operator).when("CreditDeposit", { ...deposit, amount: 5, reference: "bank/1" });
  expect(JSON.stringify(recordState(office, FUNDING))).toContain("bank/1");
  expect(JSON.stringify(recordState(office, FUNDING - 1))).not.toContain("bank/1");
});
