import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import { type Decoder, encoders, type Message, RejectionCode } from "../ticketing-messages.ts";
import type { Buyer, Order } from "../orders/order-book.ts";
import type { Plan } from "./erasure-handlers.ts";
import { erasedMax } from "./erasure-part.ts";
import { contactOf, pairsIn } from "./order-keys.ts";
import type { Office } from "../office/office.ts";

/** An address that still led to a kept invoice could be confirmed by guessing it, so the reply has to name the other ways. */
const KEPT_INVOICE_ADVICE =
  "An erased address no longer finds a kept invoice. To erase one, send erase-orders with its order, or forget-guest with its recipient's name, and set erasesInvoices.";

/** Keeps the names and email addresses that customers give with a purchase. Cold path. */
export class ContactHandlers {
  private readonly stored = new encoders.ContactStored();
  private readonly forgotten = new encoders.CustomerForgotten();
  private readonly details = new encoders.ContactDetails();

  constructor(
    protected readonly office: Pick<
      Office,
      | "tickets"
      | "guests"
      | "contacts"
      | "permissions"
      | "events"
      | "customFieldHandlers"
      | "orders"
      | "placement"
      | "keyLinks"
      | "orderKeys"
      | "erasureHandlers"
    >,
  ) {}

  onStoreContact(command: Decoder<"StoreContact">, context: Context): void {
    const { permissions, contacts, placement, events } = this.office;
    const { accountId, ...contact } = command.toObject();
    const code = permissions.mayRead(accountId, context);
    if (code !== 0) return context.reject(code, accountId);
    if (contact.name === "" && contact.mail === "") return this.eraseAccount(accountId, context);
    const former = contacts.byAccount.get(accountId);
    this.noteKeys(accountId, contact, context);
    const forgotten = contacts.store(accountId, contact, context.now);
    this.stored.reply(context).accountId = accountId;
    events.guest(accountId, undefined, contact.name, context);
    if (former === undefined) placement.introduce(accountId, contact, context);
    this.dropContacts(forgotten, context);
  }

  onForgetCustomer(command: Decoder<"ForgetCustomer">, context: Context): void {
    const { orders, contacts, erasureHandlers } = this.office;
    const { mail, ...terms } = command.toObject();
    const [orderIds, accountIds] = [orders.withAddress(mail), contacts.accountsOf(mail)];
    const all = new Set([...accountIds, ...orderIds.map((orderId) => orders.get(orderId)!.accountId)]);
    const plan = erasureHandlers.erase({ ...terms, orderIds, accountIds, value: mail }, context);
    if (plan instanceof Rejection) return reject(plan, context);
    this.forgotten.reply(context).set({ accountCount: all.size, ...this.outcomeOf(plan) });
  }

  onForgetGuest(command: Decoder<"ForgetGuest">, context: Context): void {
    const { erasureHandlers } = this.office;
    const { name, erasesNamesakes = false, ...terms } = command.toObject();
    const named = this.ordersNamed(name);
    const orderIds = named.map(({ orderId }) => orderId);
    const count = new Set([...orderIds, ...erasureHandlers.ordersWith(name)]).size;
    if (count > 1 && !erasesNamesakes) return context.reject(RejectionCode.NameIsShared, count);
    const plan = erasureHandlers.erase({ ...terms, orderIds, accountIds: [], value: name }, context);
    if (plan instanceof Rejection) return reject(plan, context);
    new encoders.GuestForgotten().reply(context).set({ saleCount: named.length, ...this.outcomeOf(plan) });
  }

  onContact({ accountId }: Decoder<"Contact">, context: Context): void {
    const { permissions, contacts } = this.office;
    const code = permissions.mayRead(accountId, context);
    if (code !== 0) return context.reject(code, accountId);
    const { name = "", mail = "" } = contacts.byAccount.get(accountId) ?? {};
    this.details.reply(context).set({ accountId, name, mail });
  }

  private outcomeOf(plan: Plan): Omit<Message<"GuestForgotten">, "saleCount"> {
    const { orderIds, keptInvoices, invoiceCounts } = plan;
    const archived = orderIds.filter((orderId) => this.office.orders.get(orderId) === undefined);
    const needsAdvice = keptInvoices.length > 0 || invoiceCounts.erasedInvoiceCount === 0;
    return {
      ...keptBy(plan),
      ...invoiceCounts,
      archivedOrderCount: archived.length || undefined,
      advice: needsAdvice ? KEPT_INVOICE_ADVICE : undefined,
      keptInvoices: keptInvoices.slice(0, erasedMax),
    };
  }

  /** A customer cannot override anything, so the unsettled orders stay, and the rest goes. */
  private eraseAccount(accountId: number, context: Context): void {
    const { orders, erasureHandlers } = this.office;
    const all = orders.ofAccount(accountId).map(({ orderId }) => orderId);
    const orderIds = all.filter((orderId) => !erasureHandlers.isUnsettled(orderId, context));
    const plan = erasureHandlers.erase({ orderIds, accountIds: [accountId] }, context);
    if (plan instanceof Rejection) return reject(plan, context);
    const keptOrderCount = all.length - orderIds.length || undefined;
    this.stored.reply(context).set({ accountId, keptOrderCount, ...keptBy(plan) });
  }

  /** Finds a name in the orders without a contact. */
  protected ordersNamed(name: string): Order[] {
    const { orders, contacts } = this.office;
    return orders.withName(name).filter(({ accountId }) => !contacts.byAccount.has(accountId));
  }

  /** Follows up on contacts that have expired. Their orders have copies of their own. */
  protected dropContacts(accountIds: readonly number[], context: Context): void {
    for (const accountId of accountIds) {
      this.office.events.guest(accountId, undefined, "", context);
      this.office.customFieldHandlers.forgetAccount(accountId, context);
    }
  }

  protected noteKeys(accountId: number, { name, mail }: Buyer, _context: Context): void {
    this.office.orderKeys.note(contactOf(accountId), pairsIn(name, mail));
  }
}

const keptBy = ({ keptInvoices }: Plan): { readonly keptInvoiceCount: number | undefined } => ({
  keptInvoiceCount: keptInvoices.length || undefined,
});
