import type { Context } from "../../contract/context.ts";
import { type Decoder, encoders } from "../ticketing-messages.ts";
import { plainEntriesMax } from "./customers-part.ts";
import type { Office } from "../office/office.ts";
import { hasPlain, isPlain } from "./plain-texts.ts";

/**
 * Replaces plain personal data by tokens. Such data is from before version 4. A handler has no keys, so the leader's host reads the data
 * and sends them back, and the node encrypts them on the way. An entry that was changed or erased meanwhile stays as it is.
 */
export class PlainDataHandlers {
  constructor(
    private readonly office: Pick<
      Office,
      "contacts" | "orders" | "payments" | "events" | "placement" | "retainedInvoices"
    >,
  ) {}

  onPlainData(_query: Decoder<"PlainData">, context: Context): void {
    const { contacts, orders, payments } = this.office;
    const first = <Entry>(entries: IteratorObject<Entry>): Entry[] => entries.take(plainEntriesMax).toArray();
    new encoders.PlainDataList().reply(context).set({
      contacts: first(contacts.plainIds.values()).map((accountId) => ({
        accountId,
        ...contacts.byAccount.get(accountId)!,
      })),
      orders: first(orders.plainIds.values()).map((orderId) => orders.get(orderId)!),
      invoices: first(payments.invoices().filter(({ recipient }) => isPlain(recipient))),
    });
  }

  onEncryptPlainData(command: Decoder<"EncryptPlainData">, context: Context): void {
    const { contacts, orders, payments, events, placement } = this.office;
    const given = command.toObject();
    new encoders.PlainDataEncrypted().reply(context);
    for (const { accountId, name, mail } of given.contacts) {
      const contact = contacts.byAccount.get(accountId);
      if (contact === undefined || !hasPlain(contact)) continue;
      contacts.set(accountId, { ...contact, name, mail });
      events.guest(accountId, undefined, name, context);
    }
    for (const { orderId, ...buyer } of given.orders) {
      const order = orders.get(orderId);
      if (order !== undefined && hasPlain(order)) placement.setBuyer(order, buyer, context);
    }
    for (const { paymentId, recipient } of given.invoices) {
      const invoice = payments.get(paymentId);
      if (invoice === undefined || !isPlain(invoice.recipient)) continue;
      const { payeeAccountId, invoiceNumber } = invoice;
      const encrypted = payments.change(invoice, { recipient });
      if (this.office.retainedInvoices.byId.has(paymentId)) this.office.retainedInvoices.note(encrypted);
      new encoders.RecipientEncrypted().publish(context).set({ payeeAccountId, invoiceNumber, recipient });
    }
  }
}
