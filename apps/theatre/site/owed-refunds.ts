import type { Order } from "./guest-orders.ts";
import type { Language } from "./language.ts";
import type { Site } from "./site.ts";

/** Money that the venue owes an order, and that no payment service returns by itself. */
export interface OwedRefund {
  readonly order: Order;
  /** Sentences that say how the guest gets it. */
  readonly notes: readonly string[];
  readonly needsAccount: boolean;
}

export async function owedRefundOf(site: Site, language: Language, order: Order): Promise<OwedRefund> {
  const { owedTransferAmount, owedCashAmount, assetId, iban } = order;
  if (assetId === undefined) return { order, notes: [], needsAccount: false };
  const asset = await site.programme.asset(assetId);
  const transfer = { amount: language.money(owedTransferAmount, asset), digits: iban.slice(-4) };
  const notes = [
    owedTransferAmount > 0 && language.say(iban === "" ? "refundNeedsAccount" : "refundByTransfer", transfer),
    owedCashAmount > 0 &&
      language.say("refundAtBoxOffice", { amount: language.money(owedCashAmount, asset) }),
  ];
  return {
    order,
    notes: notes.filter((note) => note !== false),
    needsAccount: owedTransferAmount > 0 && iban === "",
  };
}
