import { Desk } from "../desk.ts";
import type { Context } from "../../contract/context.ts";
import type { BoxOffice } from "../office/box-office.ts";
import { type Decoder, encoders } from "../ticketing-messages.ts";

/** Keeps the names and mail addresses that customers give with a purchase. Cold path. */
export class ContactDesk extends Desk {
  private readonly stored = new encoders.ContactStored();
  private readonly forgotten = new encoders.CustomerForgotten();
  private readonly details = new encoders.ContactDetails();

  onStoreContact(command: Decoder<"StoreContact">, context: Context): void {
    const { accountId, ...contact } = command.toObject();
    const code = this.office.mayRead(accountId, context);
    if (code !== 0) return context.reject(code, accountId);
    const forgotten = this.office.contacts.store(accountId, contact, context.now);
    this.stored.reply(context).accountId = accountId;
    this.events.guest(accountId, undefined, contact.name, context);
    for (const oldest of forgotten) this.events.guest(oldest, undefined, "", context);
  }

  onForgetCustomer({ mail }: Decoder<"ForgetCustomer">, context: Context): void {
    const { contacts, mails } = this.office;
    const accountIds = contacts.accountsOf(mail);
    for (const accountId of accountIds) {
      contacts.byAccount.delete(accountId);
      mails.languages.delete(accountId);
      this.events.guest(accountId, undefined, "", context);
    }
    this.forgotten.reply(context).accountCount = accountIds.length;
  }

  onForgetGuest({ name }: Decoder<"ForgetGuest">, context: Context): void {
    const { guests, tickets } = this.office;
    const wanted = comparable(name);
    const holdIds = new Set(
      [...guests].filter(([, guest]) => comparable(guest) === wanted).map(([holdId]) => holdId),
    );
    new encoders.GuestForgotten().reply(context).saleCount = holdIds.size;
    for (let id = tickets.next(0); id !== 0 && holdIds.size > 0; id = tickets.next(id)) {
      if (holdIds.delete(tickets.holdOf(id))) forgetGuest(this.office, id, context);
    }
  }

  onContact({ accountId }: Decoder<"Contact">, context: Context): void {
    const code = this.office.mayRead(accountId, context);
    if (code !== 0) return context.reject(code, accountId);
    const { name = "", mail = "" } = this.office.contacts.byAccount.get(accountId) ?? {};
    this.details.reply(context).set({ accountId, name, mail });
  }
}

/** Deletes the name that the window noted with the sale of a ticket, in the history too. */
export function forgetGuest(
  { guests, tickets, events }: BoxOffice,
  ticketId: number,
  context: Context,
): void {
  const holdId = tickets.holdOf(ticketId);
  if (guests.delete(holdId)) events.guest(tickets.accountOf(ticketId), holdId, "", context);
}

const comparable = (name: string): string => name.trim().replaceAll(/\s+/g, " ").toLowerCase();
