// Versions 1 and 2 kept no charges of a ticket, so refunds, exchanges and resales went through its holder's account.
import { AccountsRejection, EXTERNAL_ACCOUNT } from "../../accounts/accounts.ts";
import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { invariant } from "../../contract/values/invariant.ts";
import type { Show } from "../halls/show.ts";
import type { Office } from "../office/office.ts";
import type { OfficeEvents } from "../office/office-events.ts";
import { encoders, RefundWay, RejectionCode } from "../ticketing-messages.ts";
import type { RefundedMoney, RefundedTicket, RefundResult, RefundTerms } from "../tickets/ticket-refunds.ts";
import type { Buyer } from "../office/permissions.ts";
import type { RefundShare } from "./ticket-costs.ts";
import type { DueRefund } from "../payments/payment-book.ts";
import type { PricedExchange } from "../after-sale/exchanged-price.ts";
import type { ExchangeSettlement } from "../after-sale/exchange-settlement.ts";

/** Pays a refund. Money of resold tickets goes through the account of the last holder. */
export function refundThroughHolder(
  office: Pick<Office, "accounts" | "shows" | "tickets" | "payments" | "ticketCosts">,
  ticketIds: readonly number[],
  { keptAmount, isFeeRefunded }: RefundTerms,
): RefundedMoney | Rejection {
  const { tickets, accounts, shows, ticketCosts } = office;
  const { showId, accountId, refundMethod: method } = tickets.known(ticketIds[0]);
  const { payeeAccountId, feeAccountId, assetId } = shows.get(showId)!.terms;
  const isPaidOutside = method !== RefundWay.Account;
  const refunded: RefundedTicket[] = [];
  const allShares: RefundShare[] = [];
  let fee = 0;
  let total = 0;
  for (const ticketId of ticketIds) {
    const ticket = tickets.known(ticketId);
    const refundable = ticket.price - (isFeeRefunded ? 0 : ticket.fee);
    const { amount, shares } = ticketCosts.refundOf(ticketId, refundable, keptAmount);
    refunded.push({ ticketId, amount, paymentId: ticket.paymentId });
    if (!isPaidOutside) allShares.push(...shares);
    if (isFeeRefunded) fee += ticket.fee;
    total += amount;
  }
  const to = isPaidOutside ? EXTERNAL_ACCOUNT : accountId;
  const price = total - fee;
  const code = price === 0 ? 0 : accounts.transfer(payeeAccountId, to, assetId, price);
  if (code === AccountsRejection.InsufficientFunds) {
    return new Rejection(RejectionCode.RefundNotCovered, accounts.freeOf(payeeAccountId, assetId));
  }
  if (code !== 0) return new Rejection(code);
  const charged = fee === 0 ? 0 : accounts.transfer(feeAccountId, to, assetId, fee);
  if (charged !== 0) {
    if (price > 0) accounts.transfer(to, payeeAccountId, assetId, price);
    return new Rejection(RejectionCode.RefundNotCovered, accounts.freeOf(feeAccountId, assetId));
  }
  for (const { accountId: earlierId, amount } of allShares) {
    invariant(accounts.transfer(accountId, earlierId, assetId, amount) === 0); // The holder has just received the money.
  }
  const repayment = { charges: [], fee, refundsDue: addCardRefunds(office, refunded) };
  return { tickets: refunded, amount: total, method, repayment, shares: allShares };
}

/** Publishes the money of such a refund. */
export function publishRefundThroughHolder(
  events: OfficeEvents,
  { show, accountId, amount, method, repayment, shares = [] }: RefundResult,
  context: Context,
): void {
  const flow = { accountId, amount, isRefund: true, isOutside: method !== RefundWay.Account };
  events.payment(show, flow, repayment.fee, context);
  for (const share of shares) events.paid(show, { ...flow, ...share }, accountId, context);
  for (const due of repayment.refundsDue) new encoders.RefundDue().publish(context).set(due);
}

/** Adds the refunds that payment services have to pay. */
function addCardRefunds(
  { payments }: Pick<Office, "payments">,
  refunded: readonly RefundedTicket[],
): DueRefund[] {
  const amounts = new Map<number, number>();
  for (const { paymentId, amount } of refunded) {
    if (paymentId !== 0) amounts.set(paymentId, (amounts.get(paymentId) ?? 0) + amount);
  }
  return [...amounts].map(([paymentId, amount]) => {
    return payments.giveBack(paymentId, amount, payments.get(paymentId)!.reference);
  });
}

/**
 * Pays or refunds the difference between the old and the new prices. If the office exchanges tickets that
 * were paid at the window, the money changes hands there. Fees stay.
 */
export function settleThroughHolder(
  { accounts, tickets, events }: Pick<Office, "accounts" | "tickets" | "events">,
  { selected, wanted, differences, difference }: PricedExchange,
  { accountId, isForVenue }: Buyer,
  context: Context,
): ExchangeSettlement | Rejection {
  const { payeeAccountId, assetId } = selected.show.terms;
  const isOutside =
    isForVenue &&
    [RefundWay.Cash, RefundWay.Terminal].some((way) => {
      return selected.ticketIds.every((id) => tickets.known(id).refundMethod === way);
    });
  const holder = isOutside ? EXTERNAL_ACCOUNT : accountId;
  const [amount, isRefund] = [Math.abs(difference), difference < 0];
  const [from, to] = isRefund ? [payeeAccountId, holder] : [holder, payeeAccountId];
  const code = amount === 0 ? 0 : accounts.transfer(from, to, assetId, amount);
  if (code !== 0) {
    return new Rejection(isRefund ? RejectionCode.RefundNotCovered : code, accounts.freeOf(from, assetId));
  }
  for (const [nth, ticketId] of selected.ticketIds.entries()) {
    // The payment leaves memory together with its show.
    const isChanged = wanted.show !== selected.show || differences[nth] !== 0;
    if (isChanged && !isOutside) tickets.known(ticketId).notePayment(RefundWay.Account, 0);
  }
  return {
    paidBack: [],
    publish: () => events.payment(wanted.show, { accountId, amount, isRefund, isOutside }, 0, context),
  };
}

/** Pays the holder of an offered ticket, and answers the command. @returns false if it is rejected */
export function payResale(
  office: Pick<Office, "accounts" | "tickets" | "events" | "hooks">,
  show: Show,
  { ticketId, accountId, price }: Readonly<Record<"ticketId" | "accountId" | "price", number>>,
  context: Context,
): boolean {
  const { accounts, tickets, events, hooks } = office;
  const { assetId } = show.terms;
  const code = accounts.transfer(accountId, tickets.known(ticketId).accountId, assetId, price);
  if (code !== 0) {
    hooks.drop();
    if (code === AccountsRejection.InsufficientFunds) {
      context.reject(code, accounts.freeOf(accountId, assetId));
    } else context.reject(code);
    return false;
  }
  hooks.keep(context);
  new encoders.TicketsMoved().reply(context).set({ accountId, ticketCount: 1, amount: price });
  events.paidBetween(accountId, tickets.known(ticketId).accountId, price, show, context);
  tickets.known(ticketId).notePayment(RefundWay.Account, 0);
  return true;
}
