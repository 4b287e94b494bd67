import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import type { Office } from "../office/office.ts";
import { type Charge, divide, rebook } from "../payments/ticket-charges.ts";
import type { PricedExchange } from "./exchanged-price.ts";
import { MATCHING_REPORTS } from "../ticketing-versions.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import { invariant } from "../../contract/values/invariant.ts";

/** The money of an exchange, which has moved. */
export interface ExchangeSettlement {
  readonly paidBack: readonly Charge[];
  /** Publishes its events and receipts, which follow those of the seats. */
  readonly publish: () => void;
}

/**
 * Collects the price difference of an exchange, or pays it back by the methods of the earlier payments.
 *
 * @param source method of an additional payment
 */
export function settleExchange(
  office: Pick<
    Office,
    "accounts" | "tickets" | "charges" | "money" | "events" | "receipts" | "invoiceHandlers"
  >,
  { selected, wanted, differences, difference }: PricedExchange,
  source: Charge,
  context: Context,
): ExchangeSettlement | Rejection {
  const { accounts, tickets, charges, money, events, receipts, invoiceHandlers } = office;
  const { ticketIds, show: from } = selected;
  const before = ticketIds.map((id) => charges.of(id));
  const formerProducts = ticketIds.map((id) => tickets.known(id).choice);
  const products = formerProducts.map((former) => wanted.line ?? former);
  const { booked, paidBack } = rebook(before, differences, { ...source, orderId: 0 });
  const surcharge = { ...source, amount: Math.max(0, difference) };
  // The new show refunds the booking fees if it is cancelled, so they move to it.
  const movesFees = from !== wanted.show && context.version >= MATCHING_REPORTS;
  const [{ feeAccountId: fromId, assetId }, { feeAccountId: toId }] = [from.terms, wanted.show.terms];
  const movedFee =
    movesFees && fromId !== toId ? ticketIds.reduce((sum, id) => sum + tickets.known(id).fee, 0) : 0;
  if (movedFee > 0 && accounts.hold(fromId, assetId, movedFee) !== 0) {
    return new Rejection(RejectionCode.RefundNotCovered, accounts.freeOf(fromId, assetId));
  }
  const isRepaid = difference <= 0 && paidBack.length > 0;
  const repayment =
    money.collect(from, surcharge) ?? (isRepaid ? money.payBack(from, paidBack, 0, context) : undefined);
  if (movedFee > 0 && repayment instanceof Rejection) accounts.release(fromId, assetId, movedFee);
  if (repayment instanceof Rejection) return repayment;
  if (movedFee > 0) invariant(accounts.settle(fromId, toId, assetId, movedFee) === 0);
  // The order of each ticket pays its own part of the difference.
  const after = ticketIds.map((id, nth) =>
    booked[nth].map((charge) => ({ ...charge, orderId: charge.orderId || tickets.known(id).orderId })),
  );
  for (const [nth, id] of ticketIds.entries()) charges.set(id, after[nth], context.version);

  const withoutFees = (all: readonly (readonly Charge[])[]): Charge[][] =>
    ticketIds.map((id, nth) => divide(all[nth], tickets.known(id).fee).rest);
  const feesIn = (all: readonly (readonly Charge[])[]): Charge[] =>
    ticketIds.flatMap((id, nth) => divide(all[nth], tickets.known(id).fee).taken);
  const publish = (): void => {
    events.charged(surcharge, wanted.show, context);
    if (repayment !== undefined) events.paidBack(wanted.show, repayment, context);
    if (
      from === wanted.show &&
      differences.every(
        (one, nth) => one === 0 && products[nth].productNumber === formerProducts[nth].productNumber,
      )
    ) {
      return;
    }
    const credited = receipts.changed(from, withoutFees(before), formerProducts, true, context);
    const charged = receipts.changed(wanted.show, withoutFees(after), products, false, context);
    invoiceHandlers.credit([...credited, ...charged], context);
    if (!movesFees) return;
    events.paidBetween(fromId, toId, movedFee, wanted.show, context);
    receipts.feesMoved(from, feesIn(before), true, context);
    receipts.feesMoved(wanted.show, feesIn(after), false, context);
  };
  return { paidBack, publish };
}
