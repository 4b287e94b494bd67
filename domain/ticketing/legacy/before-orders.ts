// Before version 4 there were no orders: the window noted names by hold, and emails went to the contact of an account.
import type { Context } from "../../contract/context.ts";
import type { Office } from "../office/office.ts";
import { ORDERS } from "../ticketing-versions.ts";

/** Accounts of one address whose tickets are sent again: each browser of a guest has one. */
const accountsOfEmailMax = 5;

/** Notes the name by which the window finds the tickets of a sold hold. @param name may be empty */
export function nameGuest(
  office: Pick<Office, "holds" | "guests" | "events">,
  slot: number,
  name: string,
  context: Context,
): void {
  if (name === "" || context.version >= ORDERS) return;
  const { guests, holds, events } = office;
  guests.set(holds.id[slot], name);
  events.guest(holds.accountId[slot], holds.id[slot], name, context);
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
  const holdId = tickets.holdOf(ticketId);
  if (!guests.delete(holdId)) return;
  events.guest(tickets.accountOf(ticketId), holdId, "", context);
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
  office: Pick<Office, "tickets" | "change" | "emailHandlers">,
  context: Context,
): void {
  const { change, tickets, emailHandlers } = office;
  if (change.isPaidOutside || change.paidAmount === 0) return;
  const accountId = tickets.accountOf(change.refunded[0].ticketId);
  emailHandlers.note("money-back", accountId, change.show.terms.id, context, { amount: change.paidAmount });
}
