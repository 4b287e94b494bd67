/*
 * Invariant: an erasure by order destroys a key only if it erases every order and contact that has it. It takes the chosen
 * orders' data out of the state and the history in any case, and replies which keys it has kept, and for whom.
 *
 * Invariant: every route goes through `planOf` and `carryOut`. Unless the request says so, it takes no order's buyer or bank account while money
 * is still to pay for it, in either direction, and no paid invoice's recipient before its retention period has ended.
 *
 * Invariant: an invoice that has lost its recipient is not open, so no money can make it a paid one.
 */
import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import { lookupNumberOf, tokenOfKey } from "../../contract/values/personal.ts";
import type { Office } from "../office/office.ts";
import type { Order } from "../orders/order-book.ts";
import { isOpen } from "../payments/payment-book.ts";
import { type Decoder, encoders, type Message, PaymentWay, RejectionCode } from "../ticketing-messages.ts";
import { GUARDED_ERASURES } from "../ticketing-versions.ts";
import { erasedMax, keyRowsMax, listedContactsMax } from "./erasure-part.ts";
import { contactOf, type KeyPair, pairsIn } from "./order-keys.ts";
import type { RetainedInvoice } from "./retained-invoices.ts";

export interface Erasure {
  readonly orderIds: readonly number[];
  readonly accountIds: readonly number[];
  /** Keys of earlier releases that no archived order shares. */
  readonly earlierKeys?: readonly number[];
  /**
   * A name or address that goes for everybody who has it. An order that had it only before a correction may be somebody
   * else's, and loses nothing else.
   */
  readonly value?: string;
  readonly erasesUnsettled?: boolean | undefined;
  readonly erasesInvoices?: boolean | undefined;
}

/** A key, with its other owners. */
type PlannedKey = Message<"ErasureDetails">["keys"][number] & { readonly others: number[] };

export interface Plan {
  readonly orderIds: readonly number[];
  readonly accountIds: readonly number[];
  readonly keys: readonly PlannedKey[];
  /** Lookup key of the erased value, if it has one. */
  readonly lookupNumber: number | undefined;
  readonly unsettledOrderId: number | undefined;
  readonly keptInvoices: readonly RetainedInvoice[];
  readonly erasedInvoices: readonly RetainedInvoice[];
  /** For the reply. */
  readonly invoiceCounts: Pick<Message<"ErasureDetails">, "erasedInvoiceCount" | "cancelledInvoiceCount">;
}

/** An anonymous or archived order has no entry, but may have answers or a bank account in memory. */
const NO_ENTRY = { accountId: 0, name: "", mail: "", language: "", paymentId: 0, showIds: [] };

/** Erases guests. Cold path. */
export class ErasureHandlers {
  constructor(
    private readonly office: Pick<
      Office,
      | "holds"
      | "tickets"
      | "contacts"
      | "orders"
      | "orderKeys"
      | "keyLinks"
      | "retainedInvoices"
      | "payments"
      | "emails"
      | "events"
      | "placement"
      | "customFieldHandlers"
      | "owedMoneyHandlers"
      | "invoiceHandlers"
      | "ledger"
      | "ledgerBook"
      | "answers"
    >,
  ) {}

  onEraseOrders(command: Decoder<"EraseOrders">, context: Context): void {
    const chosen = command.toObject();
    const unknown = chosen.orders.find(({ orderId }) => orderId === 0 || orderId > this.office.orders.lastId);
    if (unknown !== undefined) return context.reject(RejectionCode.UnknownOrder, unknown.orderId);
    const plan = this.planOf(erasureOf(chosen), context);
    const rejection = this.check(plan, chosen);
    if (rejection) return reject(rejection, context);
    this.answer(plan, context); // It names the contacts, so it comes first.
    this.carryOut(plan, context);
  }

  onErasurePlan(query: Decoder<"ErasurePlan">, context: Context): void {
    this.answer(this.planOf(erasureOf(query.toObject()), context), context);
  }

  /** Completes an erasure that has kept an invoice. */
  onRetentionEnds({ key: orderId }: Decoder<"RetentionEnds">, context: Context): void {
    const erasure = { orderIds: [orderId], accountIds: [], earlierKeys: this.keysOf(orderId) };
    this.erase({ ...erasure, erasesUnsettled: true }, context);
  }

  onGuestRecords({ guest }: Decoder<"GuestRecords">, context: Context): void {
    const keyNumber = lookupNumberOf(guest) || undefined;
    const owners = keyNumber === undefined ? [] : this.ownersOf(keyNumber);
    const orderIds = owners.filter((owner) => owner > 0).reverse();
    new encoders.GuestRecordList().reply(context).set({
      keyNumber,
      orders: orderIds.slice(0, erasedMax).map((orderId) => ({ orderId })),
      contacts: this.contactsOf(owners.filter((owner) => owner < 0).map(contactOf)),
    });
  }

  /** @returns what it has done. After a `Rejection`, nothing has changed. */
  erase(erasure: Erasure, context: Context): Plan | Rejection {
    const plan = this.planOf(erasure, context);
    const rejection = this.check(plan, erasure);
    if (rejection) return rejection;
    this.carryOut(plan, context);
    return plan;
  }

  /** True if staff still have to refund an order, or its guest has to pay an invoice or a reversed payment. */
  isUnsettled(orderId: number, { version }: Context): boolean {
    if (version < GUARDED_ERASURES) return false;
    const { owedMoneyHandlers, ledger, ledgerBook } = this.office;
    const invoice = ledger.invoiceOf(orderId);
    return (
      owedMoneyHandlers.owedTo(orderId).some(({ way, isRefused }) => way !== PaymentWay.Card || isRefused) ||
      (invoice !== undefined && isOpen(invoice)) ||
      ledgerBook.of(orderId).some((payment) => ledgerBook.balanceOf(payment) < 0)
    );
  }

  /** Lists the orders that have or had an address or name, with the archived ones. */
  ordersWith(value: string): number[] {
    const lookupNumber = lookupNumberOf(value);
    return lookupNumber === undefined
      ? []
      : this.office.orderKeys.ownersOf(lookupNumber).filter((owner) => owner > 0);
  }

  /** Lists the archived orders whose latest buyer has an address or name. */
  archivedWith(value: string): number[] {
    const { orders, orderKeys } = this.office;
    return this.ordersWith(value).filter(
      (orderId) =>
        orders.get(orderId) === undefined && orderKeys.of(orderId).at(-1)![1] === lookupNumberOf(value),
    );
  }

  private check(
    { unsettledOrderId }: Plan,
    { erasesUnsettled }: Pick<Erasure, "erasesUnsettled">,
  ): Rejection | undefined {
    const mayErase = unsettledOrderId === undefined || erasesUnsettled === true;
    return mayErase ? undefined : new Rejection(RejectionCode.OrderUnsettled, unsettledOrderId);
  }

  private planOf(
    { value = "", earlierKeys, erasesInvoices = false, ...chosen }: Erasure,
    context: Context,
  ): Plan {
    const { orderKeys, retainedInvoices, payments } = this.office;
    const orderIds = [...new Set([...chosen.orderIds, ...this.archivedWith(value)])];
    const accountIds = [...new Set([...chosen.accountIds, ...this.copiedBy(orderIds)])];
    const lookupNumber = lookupNumberOf(value);
    const ofValue = new Set(lookupNumber === undefined ? [] : [lookupNumber]);
    for (const owner of lookupNumber === undefined ? [] : orderKeys.ownersOf(lookupNumber)) {
      for (const [own, lookup] of orderKeys.of(owner)) if (lookup === lookupNumber) ofValue.add(own);
    }

    const affected = new Set([
      ...orderIds.flatMap((orderId) => retainedInvoices.ofOrder(orderId)),
      ...(lookupNumber === undefined ? [] : retainedInvoices.withKey(lookupNumber)),
    ]);
    const isKept = (invoice: RetainedInvoice): boolean =>
      invoice.keptUntil > context.now &&
      !(affected.has(invoice) && (erasesInvoices || payments.open.has(invoice.paymentId)));
    const invoices = [...affected].sort((one, other) => one.paymentId - other.paymentId);
    const keptInvoices = invoices.filter(isKept);

    const owners = [...orderIds, ...accountIds.map(contactOf)];
    const ofInvoices = invoices.flatMap(({ keyNumbers }) => keyNumbers);
    const keys = this.keysFor(owners, new Set(earlierKeys), [...ofValue, ...ofInvoices]).map((each) => {
      const needing = retainedInvoices.withKey(each.keyNumber).filter(isKept);
      const isDestroyed = needing.length === 0 && (each.isDestroyed || ofValue.has(each.keyNumber));
      return { ...each, isDestroyed, isOfInvoice: needing.some((one) => affected.has(one)) || undefined };
    });
    const unsettledOrderId = [...orderIds, ...invoices.map(({ orderId }) => orderId)].find((orderId) =>
      this.isUnsettled(orderId, context),
    );
    const erasedInvoices = invoices.filter((each) => !isKept(each));
    const keptKeys = new Set(
      keys.filter(({ isDestroyed }) => !isDestroyed).map(({ keyNumber }) => keyNumber),
    );
    const blanked = erasedInvoices.filter(({ keyNumbers: [own] }) => !keptKeys.has(own));
    const unpaid = erasedInvoices.filter(({ paymentId }) => payments.open.has(paymentId));
    const invoiceCounts = {
      erasedInvoiceCount: blanked.length > 0 || erasesInvoices ? blanked.length : undefined,
      cancelledInvoiceCount: unpaid.length || undefined,
    };
    return {
      orderIds,
      accountIds,
      keys,
      lookupNumber,
      unsettledOrderId,
      keptInvoices,
      erasedInvoices,
      invoiceCounts,
    };
  }

  /** Lists the contacts that only these orders have copied, and that are therefore their data too. */
  private copiedBy(orderIds: readonly number[]): number[] {
    const chosen = new Set(orderIds);
    return [...new Set(orderIds.flatMap((orderId) => this.keysOf(orderId)))]
      .map((keyNumber) => this.ownersOf(keyNumber).filter((owner) => !chosen.has(owner)))
      .filter((others) => others.every((owner) => owner < 0))
      .flat()
      .map(contactOf)
      .filter((accountId) => this.isContactOf(accountId, orderIds));
  }

  /** True if an order has taken the present contact of an account. Another account may merely have the same address. */
  private isContactOf(accountId: number, orderIds: readonly number[]): boolean {
    const { contacts, orders, orderKeys } = this.office;
    const { name = "", mail = "" } = contacts.byAccount.get(accountId) ?? {};
    return pairsIn(name, mail).some(([own, lookup]) =>
      orderIds.some((orderId) =>
        own === lookup
          ? orders.get(orderId)?.accountId === accountId
          : orderKeys.of(orderId).some(([each]) => each === own),
      ),
    );
  }

  /** Lists the keys of orders and contacts, and further ones, with whoever shares them. */
  keysFor(
    chosen: readonly number[],
    confirmed: ReadonlySet<number>,
    further: readonly number[] = [],
  ): PlannedKey[] {
    const owners = new Set(chosen);
    const keyNumbers = new Set([
      ...[...owners].flatMap((owner) => this.keysOf(owner)),
      ...confirmed,
      ...further,
    ]);
    const pairs = chosen.flatMap((owner) => this.pairsOf(owner));
    const lookups = new Set(pairs.map(([, lookup]) => lookup));
    for (const [own] of pairs) lookups.delete(own);
    return Array.from(keyNumbers, (keyNumber) => {
      const others = this.ownersOf(keyNumber).filter((owner) => !owners.has(owner));
      const isEarlier = this.office.orderKeys.isEarlier(keyNumber);
      const isDestroyed = others.length === 0 && (!isEarlier || confirmed.has(keyNumber));
      return { keyNumber, isLookup: lookups.has(keyNumber), isEarlier, isDestroyed, others };
    });
  }

  private pairsOf(owner: number): KeyPair[] {
    const { orders, contacts, orderKeys } = this.office;
    const { name = "", mail = "" } =
      (owner > 0 ? orders.get(owner) : contacts.byAccount.get(contactOf(owner))) ?? {};
    return [...orderKeys.of(owner), ...pairsIn(name, mail)];
  }

  /** Lists the keys of an order or contact. Earlier versions have noted only the former values of each person. */
  private keysOf(owner: number): number[] {
    const { keyLinks } = this.office;
    const keyNumbers = new Set(this.pairsOf(owner).flat());
    for (const each of keyNumbers) {
      for (const [alias] of pairsIn(...keyLinks.aliasesOf(tokenOfKey(each)))) keyNumbers.add(alias);
    }
    return [...keyNumbers];
  }

  /** Lists the orders and contacts that have a key, but for the archived orders of earlier versions. */
  private ownersOf(keyNumber: number): number[] {
    const { orders, contacts, orderKeys } = this.office;
    const token = tokenOfKey(keyNumber);
    const noted = orderKeys.ownersOf(keyNumber);
    // An order has taken the keys of the contact that it has copied.
    const accountIds = noted.flatMap((owner) => orders.get(owner)?.accountId ?? []);
    const lookups = noted.flatMap((owner) =>
      orderKeys.of(owner).flatMap(([own, lookup]) => (own === keyNumber ? lookup : [])),
    );
    const found = [...new Set([keyNumber, ...lookups])].flatMap((each) =>
      contacts.accountsOf(tokenOfKey(each)),
    );
    const having = [...new Set([...accountIds, ...found])].filter((accountId) => {
      const { name = "", mail = "" } = contacts.byAccount.get(accountId) ?? {};
      return pairsIn(name, mail).flat().includes(keyNumber);
    });
    const owners = [
      ...noted,
      ...orders.withAddress(token),
      ...orders.withName(token).map(({ orderId }) => orderId),
      ...having.map(contactOf),
    ];
    return [...new Set(owners)].sort((one, other) => one - other);
  }

  private carryOut(plan: Plan, context: Context): void {
    const { orders, tickets, payments, invoiceHandlers, retainedInvoices } = this.office;
    const { orderIds, accountIds, keys, keptInvoices, erasedInvoices } = plan;
    for (const { paymentId } of erasedInvoices) {
      const unpaid = payments.open.get(paymentId);
      if (unpaid !== undefined) invoiceHandlers.cancel(unpaid, context);
    }
    for (const accountId of accountIds) this.eraseContact(accountId, context);
    this.eraseBuyers(
      orderIds.map((orderId) => orders.get(orderId) ?? { orderId, ...NO_ENTRY }),
      context,
    );
    // The history has the buyer of an archived order, perhaps under a key that is kept.
    for (const orderId of orderIds) {
      if (orders.get(orderId) !== undefined || tickets.nextOf("orderId", orderId, 0) !== 0) continue;
      new encoders.OrderChanged().publish(context).set({ orderId, accountId: 0, name: "", mail: "" });
    }
    for (const { keyNumber, isDestroyed } of keys) if (isDestroyed) this.destroy(keyNumber, context);
    this.unlistKeys(plan);
    for (const { paymentId } of erasedInvoices) retainedInvoices.delete(paymentId);
    for (const { orderId, keptUntil } of keptInvoices) {
      new encoders.RetentionEnds().schedule(context, keptUntil, orderId);
    }
  }

  /** An order goes on listing the keys of its kept invoices, so that a later erasure finds them. */
  private unlistKeys({ orderIds, accountIds, lookupNumber, keptInvoices }: Plan): void {
    const { orderKeys } = this.office;
    for (const owner of lookupNumber === undefined ? [] : orderKeys.ownersOf(lookupNumber)) {
      const others = orderKeys.of(owner).filter(([, lookup]) => lookup !== lookupNumber);
      orderKeys.set(owner, others.flat());
    }
    for (const owner of [...orderIds, ...accountIds.map(contactOf)]) orderKeys.set(owner, []);
    for (const { orderId, keyNumbers } of keptInvoices) {
      orderKeys.set(orderId, [...keyNumbers, ...orderKeys.of(orderId).flat()]);
    }
  }

  eraseContact(accountId: number, context: Context): void {
    const { contacts, emails, events, customFieldHandlers, holds, answers } = this.office;
    contacts.delete(accountId);
    emails.languages.delete(accountId);
    events.guest(accountId, undefined, "", context);
    customFieldHandlers.forgetAccount(accountId, context);
    for (const holdId of answers.byHold.keys()) {
      const { accountId: holderId, note } = holds.known(holdId);
      if (holderId === accountId && note.orderId === 0) answers.eraseHold(holdId, context);
    }
  }

  /** Erases the buyers of orders, their attendees, and the custom fields of their purchases. */
  eraseBuyers(orders: readonly Order[], context: Context): void {
    const { holds, tickets, placement, customFieldHandlers, answers } = this.office;
    placement.erase(orders, context);
    for (const { orderId } of orders) {
      for (const { id, holdId } of tickets.of("orderId", orderId)) {
        customFieldHandlers.forgetPurchase(holdId, context);
        answers.eraseTicket(id, context);
      }
      for (const holdId of answers.byHold.keys()) {
        if (holds.known(holdId).note.orderId === orderId) answers.eraseHold(holdId, context);
      }
    }
  }

  destroy(keyNumber: number, context: Context): void {
    context.erase?.(tokenOfKey(keyNumber));
    this.office.keyLinks.takeAliases(tokenOfKey(keyNumber));
  }

  private answer(
    { accountIds, keys, unsettledOrderId, keptInvoices, invoiceCounts }: Plan,
    context: Context,
  ): void {
    const sharers = keys.flatMap(({ keyNumber, others }) =>
      others
        .slice(0, erasedMax)
        .map((owner) =>
          owner > 0 ? { keyNumber, orderId: owner } : { keyNumber, accountId: contactOf(owner) },
        ),
    );
    new encoders.ErasureDetails().reply(context).set({
      unsettledOrderId,
      ...invoiceCounts,
      contacts: this.contactsOf(accountIds),
      keys: keys.slice(0, keyRowsMax),
      sharers: sharers.slice(0, keyRowsMax),
      keptInvoices: keptInvoices.slice(0, erasedMax),
    });
  }

  private contactsOf(accountIds: readonly number[]): Message<"GuestRecordList">["contacts"] {
    return accountIds.slice(0, listedContactsMax).map((accountId) => {
      const { name = "", mail = "" } = this.office.contacts.byAccount.get(accountId) ?? {};
      return { accountId, name, mail };
    });
  }
}

function erasureOf({ orders, contacts, earlierKeys, erasesInvoices }: Message<"ErasurePlan">): Erasure {
  return {
    orderIds: orders.map(({ orderId }) => orderId),
    accountIds: contacts.map(({ accountId }) => accountId),
    earlierKeys: earlierKeys.map(({ keyNumber }) => keyNumber),
    erasesInvoices,
  };
}
