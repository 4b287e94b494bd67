// Before version 4 there were no orders: the window noted names by hold, and emails went to the contact of an account.
import type { Context } from "../../contract/context.ts";
import type { Office } from "../office/office.ts";
import type { RefundResult } from "../tickets/ticket-refunds.ts";
import { RefundWay } from "../ticketing-messages.ts";
import type { Hold } from "../holds/hold.ts";

/** Accounts of one address whose tickets are sent again: each browser of a guest has one. */
const accountsOfEmailMax = 5;

/** Notes the name by which the window finds the tickets of a sold hold. @param name may be empty */
export function nameGuest(
  office: Pick<Office, "guests" | "events">,
  hold: Hold,
  name: string,
  context: Context,
): void {
  if (name === "") return;
  const { guests, events } = office;
  guests.set(hold.id, name);
  events.guest(hold.accountId, hold.id, name, context);
}

/** Deletes the name that the window noted with the sale of a ticket, and the custom fields of that sale, in the history too. */
export function forgetGuest(
  {
    guests,
    tickets,
    events,
    customFieldHandlers,
  }: Pick<Office, "tickets" | "guests" | "events" | "customFieldHandlers">,
  ticketId: number,
  context: Context,
): void {
  const { holdId, accountId } = tickets.known(ticketId);
  if (!guests.delete(holdId)) return;
  events.guest(accountId, holdId, "", context);
  customFieldHandlers.forgetPurchase(holdId, context);
}

export function sendTicketsToContacts(
  office: Pick<Office, "contacts" | "emails" | "emailHandlers">,
  address: string,
  context: Context,
): void {
  const { contacts, emails, emailHandlers } = office;
  const waiting = new Set(
    [...emails.due.values()].filter(({ kind }) => kind === "tickets-again").map(({ accountId }) => accountId),
  );
  for (const accountId of contacts.accountsOf(address).slice(-accountsOfEmailMax)) {
    if (!waiting.has(accountId)) emailHandlers.note("tickets-again", accountId, 0, context, {});
  }
}

export function emailRefundToContact(
  { emailHandlers }: Pick<Office, "emailHandlers">,
  { show, accountId, amount, method, repayment }: RefundResult,
  context: Context,
): void {
  // Of a refund by several methods, the last one decided.
  const way = repayment.charges.at(-1)?.way ?? method;
  if (way !== RefundWay.Account || amount === 0) return;
  emailHandlers.note("money-back", accountId, show.terms.id, context, { amount });
}
