import { addToTotals, compare, type Comparison } from "../../bank/comparison.ts";
import { dayOf, LAST_DAY, OPENING_DAY } from "../../bank/days.ts";
import { waitingEntries } from "../../bank/journal-queries.ts";
import { isCounted, type Sides } from "../../bank/journal-state.ts";
import type { Context } from "../../contract/context.ts";
import { isPaidOut } from "../ledger/ledger-payment.ts";
import type { Office } from "../office/office.ts";
import { BankCause, type Decoder, encoders, RejectionCode } from "../ticketing-messages.ts";
import { listedCurrenciesMax, listedDifferencesMax } from "./journal-part.ts";

interface Difference extends Sides {
  readonly cause: BankCause;
  readonly heldAmount?: number;
  readonly entryId?: number;
  readonly orderId?: number;
  readonly name?: string;
  readonly purpose?: string;
  readonly recordedAtUs?: number;
}

export function buyerOf({ orders, payments }: Pick<Office, "orders" | "payments">, orderId: number): string {
  const { name = "", paymentId = 0 } = orders.get(orderId) ?? {};
  return name || (payments.get(paymentId)?.recipient ?? "");
}

/** Compares the ledger's transfers with the bank. No difference is stored: each follows from the ledger and the journal. Cold path. */
export class Reconciliation {
  constructor(
    private readonly office: Pick<
      Office,
      "bank" | "orders" | "payments" | "ledgerBook" | "incoming" | "payouts"
    >,
  ) {}

  onBankReconciliation({ skipCount }: Decoder<"BankReconciliation">, context: Context): void {
    const open = this.differences();
    const totals = this.office.bank.days.find("byAsset").map(([, day]) => day);
    const currencies = [...new Set([...totals, ...open].map(({ assetId }) => assetId))]
      .slice(0, listedCurrenciesMax)
      .map((assetId) => ({ assetId, ...this.compare(assetId, open) }));
    const all = [...currencies.flatMap(gapsOf), ...open];
    const differences = all.slice(skipCount, skipCount + listedDifferencesMax).map((each) => ({
      heldAmount: 0,
      entryId: 0,
      orderId: 0,
      name: buyerOf(this.office, each.orderId ?? 0),
      purpose: "",
      ...each,
    }));
    new encoders.BankComparison()
      .reply(context)
      .set({ differenceCount: all.length, currencies, differences });
  }

  onAcceptBankGap({ assetId, cause, amount }: Decoder<"AcceptBankGap">, context: Context): void {
    // The amount is checked, so that a clerk accepts only what they have seen.
    const gap = gapsOf(this.compare(assetId)).find(
      (each) => each.cause === cause && each.bankAmount - each.ledgerAmount === amount,
    );
    if (gap === undefined) return context.reject(RejectionCode.BankGapChanged);
    addToTotals(this.office.bank, gap);
    new encoders.BankBalanceNoted().reply(context).assetId = assetId;
  }

  compare(assetId: number, open: readonly Sides[] = this.differences()): Comparison {
    const { bank, ledgerBook } = this.office;
    const ofAsset = open.filter((each) => each.assetId === assetId);
    return compare(bank, { assetId, day: LAST_DAY }, ofAsset, ledgerBook.transferBalance(assetId));
  }

  private differences(): Difference[] {
    const { bank, incoming, payouts } = this.office;
    const entries = waitingEntries(bank).map(({ entry, ...sides }) => ({
      cause: isCounted(entry) ? BankCause.Unassigned : BankCause.PossibleDuplicate,
      heldAmount: isCounted(entry) ? 0 : entry.amount,
      name: entry.payer,
      purpose: entry.purpose,
      ...sides,
    }));
    const claims = incoming.unconfirmed().map(({ assetId, orderId, amount, receivedAt }) => ({
      cause: BankCause.UnconfirmedPayment,
      assetId,
      orderId,
      day: receivedAt === 0 ? OPENING_DAY : dayOf(receivedAt),
      ...(receivedAt !== 0 && { recordedAtUs: receivedAt }),
      bankAmount: 0,
      ledgerAmount: amount,
    }));
    const refunds = payouts.all().flatMap((payout) => {
      const { assetId, orderId, payoutId, entryId, amount, changedAt } = payout;
      const shown = (bank.hasReturnOf(payoutId) ? amount : 0) - (entryId === 0 ? 0 : amount);
      const ledgerAmount = (isPaidOut(payout) ? -amount : 0) - shown;
      const day = dayOf(changedAt);
      return ledgerAmount === 0
        ? []
        : [
            {
              cause: BankCause.UnconfirmedRefund,
              assetId,
              orderId,
              day,
              recordedAtUs: changedAt,
              bankAmount: 0,
              ledgerAmount,
            },
          ];
    });
    // Most debits are the venue's other business, which must not hide a guest's money.
    const debits = entries.filter(({ bankAmount }) => bankAmount < 0);
    return [...entries.filter(({ bankAmount }) => bankAmount >= 0), ...claims, ...refunds, ...debits];
  }
}

const gapsOf = ({ bankGap, ledgerGap }: Comparison): Difference[] =>
  [
    { ...bankGap, cause: BankCause.BankGap },
    { ...ledgerGap, day: OPENING_DAY, cause: BankCause.LedgerGap },
  ].filter(({ bankAmount, ledgerAmount }) => bankAmount !== ledgerAmount);
