import { WithdrawalStatus } from "@lockstep/domain/accounts/accounts-messages";
import { StatementReason } from "@lockstep/domain/accounts/statement/statement-messages";
import { test } from "vitest";
import { ALICE, inExchange, MONEY, operator } from "./extensions/extended-exchange.ts";

test("a statement names each deposit and payout as the bank does, and tells a bounce from a deposit", () =>
  inExchange([], ({ given, effect, ask }) => {
    const own = { accountId: ALICE, assetId: MONEY };
    given(operator, "CreditDeposit", { ...own, amount: 50, reference: "bank/1" });
    given(operator, "RequestWithdrawal", { ...own, amount: 20, destination: "home" });
    effect("PayWithdrawal").succeed({ reference: "bank/2" });
    given(operator, "ResolveWithdrawal", { withdrawalId: 1, status: WithdrawalStatus.Returned, note: "" });
    ask(operator, "Statement", own).expect("StatementPage", {
      changes: [
        { reason: StatementReason.WithdrawalReturned, change: 20, withdrawalId: 1 },
        { reason: StatementReason.Withdrawal, change: -20, withdrawalId: 1, reference: "bank/2" },
        { reason: StatementReason.Deposit, change: 50, reference: "bank/1" },
        { reference: "" },
      ],
    });
  }));
