/*
 * Up to version 8, each command erased in its own way, and none kept what a debt or an invoice needs. An empty contact destroyed
 * no key.
 */
import type { Context } from "../../contract/context.ts";
import { lookupNumberOf, personOf } from "../../contract/values/personal.ts";
import { ContactHandlers } from "../customers/contact-handlers.ts";
import { contactOf } from "../customers/order-keys.ts";
import type { Order } from "../orders/order-book.ts";
import { type Decoder, encoders } from "../ticketing-messages.ts";
import { GUARDED_ERASURES } from "../ticketing-versions.ts";
import { forgetGuest } from "./before-orders.ts";

export class SeparateErasures extends ContactHandlers {
  override onStoreContact(command: Decoder<"StoreContact">, context: Context): void {
    if (context.version >= GUARDED_ERASURES) return super.onStoreContact(command, context);
    const { accountId, ...contact } = command.toObject();
    const { permissions, contacts, orders, placement, events, customFieldHandlers } = this.office;
    const isErasure =
      contact.name === "" && contact.mail === "" && permissions.mayRead(accountId, context) === 0;
    if (!isErasure) return super.onStoreContact(command, context);
    this.noteKeys(accountId, contact, context);
    const forgotten = contacts.store(accountId, contact, context.now);
    new encoders.ContactStored().reply(context).accountId = accountId;
    events.guest(accountId, undefined, "", context);
    customFieldHandlers.forgetAccount(accountId, context);
    placement.erase(orders.ofAccount(accountId), context);
    this.dropContacts(forgotten, context);
  }

  override onForgetCustomer(command: Decoder<"ForgetCustomer">, context: Context): void {
    if (context.version >= GUARDED_ERASURES) return super.onForgetCustomer(command, context);
    const { orders, erasureHandlers } = this.office;
    const { mail } = command;
    const accountIds = this.forgetContacts(mail, context);
    const theirs = orders.withAddress(mail).map((orderId) => orders.get(orderId)!);
    erasureHandlers.eraseBuyers(theirs, context);
    const all = new Set([...accountIds, ...theirs.map(({ accountId }) => accountId)]);
    this.destroyKeys(mail, theirs, accountIds, context);
    new encoders.CustomerForgotten().reply(context).set({ accountCount: all.size, keptInvoices: [] });
  }

  override onForgetGuest(command: Decoder<"ForgetGuest">, context: Context): void {
    if (context.version >= GUARDED_ERASURES) return super.onForgetGuest(command, context);
    const { name } = command;
    const named = this.ordersNamed(name);
    // The sales from before there were orders.
    const sales = [...this.office.guests].filter(([, guest]) => personOf(guest) === personOf(name));
    const holdIds = new Set(sales.map(([holdId]) => holdId));
    new encoders.GuestForgotten()
      .reply(context)
      .set({ saleCount: holdIds.size + named.length, keptInvoices: [] });
    this.office.erasureHandlers.eraseBuyers(named, context);
    this.destroyKeys(name, named, [], context);
    for (const { id, holdId } of this.office.tickets.all()) {
      if (holdIds.size === 0) break;
      if (holdIds.delete(holdId)) forgetGuest(this.office, id, context);
    }
  }

  /** @returns the accounts with that contact */
  // @before ticketing 9
  protected forgetContacts(mail: string, context: Context): number[] {
    const accountIds = this.office.contacts.accountsOf(mail);
    for (const accountId of accountIds) this.office.erasureHandlers.eraseContact(accountId, context);
    return accountIds;
  }

  /** Destroys the keys of an erased guest, also if nothing of them is in memory. */
  // @before ticketing 9
  protected destroyKeys(
    value: string,
    orders: readonly Order[],
    accountIds: readonly number[],
    context: Context,
  ): void {
    const { orderKeys, erasureHandlers } = this.office;
    const lookupNumber = lookupNumberOf(value);
    if (lookupNumber === undefined) return;
    const orderIds = [...orders.map(({ orderId }) => orderId), ...erasureHandlers.archivedWith(value)];
    const erased = [...orderIds, ...accountIds.map(contactOf)];
    const keys = erasureHandlers.keysFor(erased, new Set());
    for (const owner of orderKeys.ownersOf(lookupNumber)) {
      const pairs = orderKeys.of(owner);
      for (const [own, lookup] of pairs) if (lookup === lookupNumber) erasureHandlers.destroy(own, context);
      orderKeys.set(owner, pairs.filter(([, lookup]) => lookup !== lookupNumber).flat());
    }
    erasureHandlers.destroy(lookupNumber, context);
    for (const { keyNumber, isDestroyed } of keys) {
      if (isDestroyed) erasureHandlers.destroy(keyNumber, context);
    }
    for (const owner of erased) orderKeys.set(owner, []);
  }
}
