// The daily report, and how staff and providers complete it. books.ts has the method.
import type { FundingMovement } from "@lockstep/domain/accounts/accounts-hooks";
import { changeDay } from "@lockstep/domain/bank/comparison";
import { OPENING_DAY } from "@lockstep/domain/bank/days";
import { Target } from "@lockstep/domain/bank/journal-fields";
import { ascii, group, optional, personal, u32, whenAbsent } from "@lockstep/host/index";
import { journalOf } from "./bank-books.ts";
import { addToTotals, book, close, compare, entryIdIn } from "./books.ts";
import { dayOf, isBookable, isDay } from "./days.ts";
import { writeOff } from "./debts.ts";
import { assetOf, BY_STAFF, type Changing, command, query, record } from "./handlers.ts";
import { assetId, Cause, day, differenceFields, differenceId, note, signedMoney } from "./model.ts";
import { settle } from "./standing.ts";
import { BANK_JOURNAL } from "./versions.ts";

const LISTED_MAX = 100;
/** Beyond this number of open differences, operators' movements count in the ledger's gap instead. */
const DIRECT_MAX = 10_000;
const reportDay = optional(
  ascii(10, "day of the report, such as 2027-01-31; absent for the UTC day of the last command"),
);

export const reconciliationCommands = {
  ReportBalance: command({
    doc: "Records what the bank or provider held at the end of a day, replacing an earlier figure.",
    fields: { assetId, day, balance: signedMoney("the closing balance") },
    handle({ assetId, day, balance }, context) {
      if (!context.state.methods.has(assetId)) return context.reject("NoFundingMethod");
      if (!isBookable(day, context.now)) return context.reject("BadBookingDay");
      changeDay(context.state, { assetId, day }, () => ({ balance, isInterim: false }));
      record(context, 0, `Reported the ${assetOf(context, assetId)?.code} balance of ${day}`);
    },
  }),

  AcceptDifference: command({
    ...BY_STAFF,
    doc: "Books a difference as the venue's own gain or loss, such as a bank fee. Accepting a debt writes it off.",
    fields: { assetId, day: reportDay, differenceId, note },
    handle({ assetId, differenceId, note, ...given }, context) {
      const { state, now, reject } = context;
      const { day = dayOf(now) } = given;
      if (!state.methods.has(assetId)) return reject("NoFundingMethod");
      if (note.trim() === "") return reject("ReasonNeeded");
      const entryId = entryIdIn(differenceId) ?? 0;
      const entry = state.journal.get(entryId);
      if (entry?.assetId === assetId) {
        record(context, 0, `Accepted ${differenceId}`, note);
        return journalOf(context).assign(entryId, [
          { target: Target.Own, targetId: 0, amount: entry.openAmount },
        ]);
      }
      // The id of a gap has its amount, so staff accept only what they have seen.
      const stored = state.differences.get(differenceId);
      const difference =
        stored ??
        compare(context, assetId, day).differences.find((each) => each.differenceId === differenceId);
      if (difference?.assetId !== assetId) return reject("UnknownDifference");
      const { cause, accountId } = difference;
      if (cause === Cause.HeldDeposit) return reject("DepositStillHeld");
      record(
        context,
        state.customers.has(accountId) ? accountId : 0,
        `${cause === Cause.Debt ? "Wrote off" : "Accepted"} ${differenceId}`,
        note,
      );
      if (stored === undefined && cause === Cause.Debt) {
        return writeOff(context, { accountId, differenceId }, note);
      }
      if (stored !== undefined) close(context, differenceId);
      else addToTotals(context, cause === Cause.LedgerGap ? { ...difference, day: OPENING_DAY } : difference);
      if (cause === Cause.Debt) settle(context, accountId);
    },
  }),
};

export const reconciliationQueries = {
  Reconciliation: query({
    doc: "Compares what account holders were owed at the end of a day with what the bank or provider held, and lists each open difference.",
    fields: { assetId, day: reportDay, offset: whenAbsent(0, u32("differences to skip")) },
    reply: {
      assetId,
      day,
      owedAmount: signedMoney("sum of all accounts"),
      bankAmount: signedMoney("the last reported balance, plus later entries"),
      acceptedAmount: signedMoney("the venue's own money there: the sum of the accepted differences"),
      differenceAmount: signedMoney("bank less owed less accepted: the sum of the open differences"),
      balanceDay: ascii(10, "day of that balance; empty if none was reported"),
      differenceCount: u32("number of open differences"),
      differences: group(LISTED_MAX, "open differences: the gaps, and then by day", {
        differenceId,
        ...differenceFields,
        text: personal(differenceFields.text, { since: BANK_JOURNAL }),
      }),
    },
    handle({ assetId, offset, ...given }, context) {
      const { day = dayOf(context.now) } = given;
      if (!context.state.methods.has(assetId)) return context.reject("NoFundingMethod");
      if (!isDay(day)) return context.reject("BadBookingDay");
      const { differences, ...sums } = compare(context, assetId, day);
      return {
        assetId,
        day,
        ...sums,
        differenceCount: differences.length,
        differences: differences.slice(offset, offset + LISTED_MAX),
      };
    },
  }),
};

/** Lists money that has entered or left the ledger past this extension. */
export function afterFunding(movement: FundingMovement, context: Changing): void {
  const { state, self, position } = context;
  const { accountId, assetId, change: ledgerAmount, reference: text = "" } = movement;
  const isBooked = movement.changedBy === self || movement.withdrawalId !== undefined;
  if (isBooked || !state.methods.has(assetId) || state.differences.size >= DIRECT_MAX) return;
  book(context, `direct-${position}-${accountId}-${assetId}`, {
    assetId,
    cause: Cause.Direct,
    ledgerAmount,
    accountId,
    text,
  });
}
