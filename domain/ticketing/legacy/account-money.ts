// Versions 1 and 2 kept no charges of a ticket, so refunds, exchanges and resales went through its holder's account.
import { AccountsRejection, EXTERNAL_ACCOUNT } from "../../accounts/accounts.ts";
import type { Context } from "../../contract/context.ts";
import { invariant } from "../../contract/values/invariant.ts";
import { exchangedDifferences, type WantedPlaces } from "../after-sale/exchanged-price.ts";
import type { SelectedTickets } from "../after-sale/ticket-selection.ts";
import type { Show } from "../halls/show.ts";
import type { Office } from "../office/office.ts";
import type { OfficeChange } from "../office/office-change.ts";
import type { OfficeEvents } from "../office/office-events.ts";
import { encoders, RefundWay, RejectionCode } from "../ticketing-messages.ts";
import type { RefundTerms } from "../tickets/ticket-refunds.ts";

/** Pays a refund. Money of resold tickets goes through the account of the last holder. */
export function refundThroughHolder(
  office: Pick<Office, "accounts" | "shows" | "tickets" | "payments" | "ticketCosts" | "change">,
  ticketIds: readonly number[],
  { keptAmount, isFeeRefunded }: RefundTerms,
): number {
  const { tickets, accounts, change, shows, ticketCosts } = office;
  const [first] = ticketIds;
  const { payeeAccountId, feeAccountId, assetId } = shows.get(tickets.showOf(first))!.terms;
  const accountId = tickets.accountOf(first);
  const isPaidOutside = change.refundMethod !== RefundWay.Account;
  change.refundShares.length = 0;
  change.paidFee = 0;
  change.paidAmount = 0;
  for (const ticketId of ticketIds) {
    const page = tickets.pageOf(ticketId);
    const at = tickets.rowOf(ticketId);
    const refundable = page.price[at] - (isFeeRefunded ? 0 : page.fee[at]);
    const { amount, shares } = ticketCosts.refundOf(ticketId, refundable, keptAmount);
    change.refunded.push({ ticketId, amount, paymentId: page.paymentId[at] });
    if (!isPaidOutside) change.refundShares.push(...shares);
    if (isFeeRefunded) change.paidFee += page.fee[at];
    change.paidAmount += amount;
  }
  change.isPaidOutside = isPaidOutside;
  const to = isPaidOutside ? EXTERNAL_ACCOUNT : accountId;
  const price = change.paidAmount - change.paidFee;
  const code = price === 0 ? 0 : accounts.transfer(payeeAccountId, to, assetId, price);
  if (code === AccountsRejection.InsufficientFunds) {
    return change.refuse(RejectionCode.RefundNotCovered, accounts.freeOf(payeeAccountId, assetId));
  }
  if (code !== 0) return change.refuse(code);
  const charged = change.paidFee === 0 ? 0 : accounts.transfer(feeAccountId, to, assetId, change.paidFee);
  if (charged !== 0) {
    if (price > 0) accounts.transfer(to, payeeAccountId, assetId, price);
    return change.refuse(RejectionCode.RefundNotCovered, accounts.freeOf(feeAccountId, assetId));
  }
  for (const { accountId: earlierId, amount } of change.refundShares) {
    invariant(accounts.transfer(accountId, earlierId, assetId, amount) === 0); // The holder has just received the money.
  }
  addCardRefunds(office);
  return 0;
}

/** Publishes the money of such a refund. */
export function publishRefundThroughHolder(
  events: OfficeEvents,
  change: OfficeChange,
  holderId: number,
  context: Context,
): void {
  events.payment(holderId, true, context);
  for (const { accountId, amount } of change.refundShares) {
    events.paid(accountId, holderId, amount, true, context);
  }
  for (const due of change.refundsDue) new encoders.RefundDue().publish(context).set(due);
}

/** Adds the refunds that payment services have to pay. */
function addCardRefunds(office: Pick<Office, "change" | "payments">): void {
  const { change, payments } = office;
  const amounts = new Map<number, number>();
  for (const { paymentId, amount } of change.refunded) {
    if (paymentId !== 0) amounts.set(paymentId, (amounts.get(paymentId) ?? 0) + amount);
  }
  change.refundsDue = [...amounts].map(([paymentId, amount]) => {
    return payments.giveBack(paymentId, amount, payments.get(paymentId)!.reference);
  });
}

/**
 * Pays or refunds the difference between the old and the new prices. If the office exchanges tickets that
 * were paid at the window, the money changes hands there. Fees stay.
 */
export function settleExchange(
  office: Pick<Office, "accounts" | "tickets" | "change" | "checks">,
  selected: SelectedTickets,
  wanted: WantedPlaces,
  context: Context,
): number {
  const { ticketIds, accountId, show: from } = selected;
  const { accounts, change, checks, tickets } = office;
  const { payeeAccountId, assetId } = from.terms;
  const differences = exchangedDifferences(office, selected, wanted, context);
  if (differences === undefined) return change.refusedCode;
  const difference = differences.reduce((sum, one) => sum + one, 0);
  change.paidAmount = difference;
  change.paidFee = 0;
  change.isPaidOutside =
    checks.isForVenue &&
    [RefundWay.Cash, RefundWay.Terminal].some((way) => {
      return ticketIds.every((id) => tickets.refundMethodOf(id) === way);
    });
  if (difference === 0) return 0;
  const holder = change.isPaidOutside ? EXTERNAL_ACCOUNT : accountId;
  if (difference > 0) {
    const code = accounts.transfer(holder, payeeAccountId, assetId, difference);
    return code === 0 ? 0 : change.refuse(code, accounts.freeOf(holder, assetId));
  }
  const code = accounts.transfer(payeeAccountId, holder, assetId, -difference);
  return code === 0
    ? 0
    : change.refuse(RejectionCode.RefundNotCovered, accounts.freeOf(payeeAccountId, assetId));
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
  const code = accounts.transfer(accountId, tickets.accountOf(ticketId), assetId, price);
  if (code !== 0) {
    hooks.drop();
    if (code === AccountsRejection.InsufficientFunds) {
      context.reject(code, accounts.freeOf(accountId, assetId));
    } else context.reject(code);
    return false;
  }
  hooks.keep(context);
  new encoders.TicketsMoved().reply(context).set({ accountId, ticketCount: 1, amount: price });
  events.paidBetween(accountId, tickets.accountOf(ticketId), price, show, context);
  tickets.notePaidByAccount(ticketId);
  return true;
}
