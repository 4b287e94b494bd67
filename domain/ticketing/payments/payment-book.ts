import type { StateReader, StateWriter } from "../../contract/context.ts";
import {
  flag,
  key,
  list,
  number,
  numbers,
  oneOf,
  since,
  type StateOf,
  StoredEntity,
  type StoredIn,
  text,
  type Unchanged,
} from "../../contract/services/state/stored-entity.ts";
import { PARTITION_IDS } from "../../partitions/partition-numbers.ts";
import { PaymentStatus } from "../ticketing-messages.ts";
import type { Arrears } from "./late-reversals.ts";
import { PastCharges, type PastEntry } from "./past-charges.ts";
import { Reversals } from "./reversals.ts";
import { NumberSeries } from "../books/number-series.ts";
import {
  ALLOCATION_DISCOUNTS,
  BOOKS,
  CHECKED_REFUNDS,
  COUNTER_TERMS,
  ORDER_LEDGER,
  ORDERS,
  PRODUCTS,
  REFUND_EFFECTS,
  REFUND_METHODS,
} from "../ticketing-versions.ts";
import { lineFields } from "../products/product.ts";

/** Tickets of one product on an invoice. */
const partFields = {
  productName: text,
  beginsAt: number,
  placeCount: number,
  amount: number,
  feeAmount: number,
  taxPpm: number,
  taxAmount: number,
};

/** Terms of a hold when its payment was requested. A late payment buys the same places on these terms. */
const placesFields = {
  holdId: number,
  showId: number,
  amount: number,
  area: number,
  placeCount: number,
  priceList: number,
  discountPpm: number,
  discountedCount: number,
  discountedSeats: since(ALLOCATION_DISCOUNTS, numbers("discountedSeat"), []),
  seats: numbers("seat"),
  priceTypes: numbers("priceType"),
  /** Booking fees in the amount. Only an invoice notes them and the tax; other payments have 0. */
  feeAmount: since(BOOKS, number, 0),
  taxPpm: since(BOOKS, number, 0),
  /** Tax in the amount: the sum of that of each ticket. */
  taxAmount: since(BOOKS, number, 0),
  /** First hold of the subscription; 0 without one. */
  subscriptionId: since(ORDERS, number, 0),
  isFeeWaived: since(COUNTER_TERMS, flag, false),
  lines: since(PRODUCTS, list("lineCount", lineFields), []),
  /** The same amounts by product, on an invoice for a show with products. */
  parts: since(PRODUCTS, list("partCount", partFields), []),
};
export type PaidPlaces = Unchanged<StateOf<typeof placesFields>>;

/** Terms of a payment that holds nothing, before its show and amount are known. */
export const noPlaces: PaidPlaces = {
  holdId: 0,
  showId: 0,
  amount: 0,
  area: -1,
  placeCount: 0,
  priceList: 0,
  discountPpm: 0,
  discountedCount: 0,
  discountedSeats: [],
  seats: [],
  priceTypes: [],
  feeAmount: 0,
  taxPpm: 0,
  taxAmount: 0,
  subscriptionId: 0,
  isFeeWaived: false,
  lines: [],
  parts: [],
};

const creditFields = {
  noteNumber: number,
  issuedAt: number,
  isReplacement: flag,
  showId: number,
  placeCount: number,
  amount: number,
  feeAmount: number,
  taxPpm: number,
  taxAmount: number,
  productName: since(PRODUCTS, text, ""),
  /** Date of the product; 0 for that of the show. */
  beginsAt: since(PRODUCTS, number, 0),
};

export type CreditLine = Omit<StateOf<typeof creditFields>, "noteNumber" | "issuedAt" | "isReplacement"> & {
  readonly isReplacement?: boolean;
};
export type OrderCredit = CreditLine & { readonly orderId: number };

/** Lists the lines of an invoice: one for each hold, or for each of its products. */
export function invoiceLinesOf({
  places,
}: Pick<Payment, "places">): (CreditLine & { readonly holdId: number })[] {
  return places.flatMap((each) =>
    each.parts.length === 0
      ? { ...each, productName: "", beginsAt: 0 }
      : each.parts.map((part) => ({ ...each, ...part })),
  );
}

/** Payment through a payment service, for one or more holds. */
const storedPayments = new StoredEntity("payment", {
  paymentId: key,
  accountId: number,
  assetId: number,
  amount: number,
  status: oneOf<PaymentStatus>(),
  /** First ticket of the payment; 0 without tickets. */
  firstTicketId: number,
  /** Reference of the charge at the payment service; empty until it is known. */
  reference: text,
  /** Token of the customer's card at the payment service; empty without one. */
  cardToken: text,
  places: list("holdCount", placesFields),
  /** Tickets whose exchange the payment is for; their new places are the only entry of `places`. */
  exchangedIds: since(REFUND_METHODS, numbers("exchangedTicket"), []),
  /** Offered ticket that the payment is for; 0 for none. */
  offeredId: since(REFUND_METHODS, number, 0),
  /** Number of the invoice that a school or group pays by bank transfer; 0 for a payment by card. */
  invoiceNumber: since(BOOKS, number, 0),
  /** Account among whose invoices the number counts. */
  payeeAccountId: since(BOOKS, number, 0),
  /** Date of the invoice in microseconds since 1970. */
  writtenAt: since(BOOKS, number, 0),
  /** Name and address on the invoice. */
  recipient: since(BOOKS, text, ""),
  /** Refunds that failed after the payment service had accepted them. A repeated notice reopens none again. */
  reopenedIds: since(BOOKS, numbers("reopenedRefund"), []),
  /** Order that the payment is for; 0 if it was requested before version 4 and has bought nothing. */
  orderId: since(ORDERS, number, 0),
  /** Further charges with their refunds. A repeated report refunds none again. */
  secondCharges: since(CHECKED_REFUNDS, list("secondChargeCount", { reference: text, refundId: number }), []),
  /** Lines of the credit notes of an invoice. */
  credits: since(ORDER_LEDGER, list("creditCount", creditFields), []),
});
export type Payment = Unchanged<StoredIn<typeof storedPayments>>;

/** True while the outcome of the payment is unknown. */
export function isOpen({ status }: Payment): boolean {
  return status === PaymentStatus.Requested || status === PaymentStatus.Authorised;
}

export function isCardPayment({ invoiceNumber }: Pick<Payment, "invoiceNumber">): boolean {
  return invoiceNumber === 0;
}

/** True if this charge has bought the payment's tickets, or was refunded. */
export function isSettledBy(payment: Payment, reference: string): boolean {
  if (!isCaptured(payment)) return false;
  return payment.reference === reference || payment.secondCharges.some((one) => one.reference === reference);
}

export function isCaptured({ status }: Payment): boolean {
  return status === PaymentStatus.Bought || status === PaymentStatus.Refunded;
}

/** Refund to a card or a bank account. */
const storedRefunds = new StoredEntity("refund", {
  refundId: key,
  paymentId: number,
  amount: number,
  reference: text,
  /** True if the office pays it, and no payment service. */
  isForOffice: since(BOOKS, flag, false),
  /** True if the payment service could not pay it. */
  isRefused: since(BOOKS, flag, false),
  /** True if the payment service may have paid it. */
  isUnknown: since(REFUND_EFFECTS, flag, false),
  /** Effect that pays it; 0 for none. */
  effectId: since(REFUND_EFFECTS, number, 0),
  /** Order that gets the money. */
  orderId: since(ORDERS, number, 0),
  /** Show whose tickets are refunded; 0 if it is unknown, or the refund is for several. */
  showId: since(ORDERS, number, 0),
  /** File of transfers that has it; 0 for none. */
  fileId: since(ORDER_LEDGER, number, 0),
});
export type DueRefund = Readonly<StoredIn<typeof storedRefunds>>;

/** The reason of a refund; not noted before version 4. */
export type RefundSubject = Pick<DueRefund, "orderId" | "showId">;
const noSubject: RefundSubject = { orderId: 0, showId: 0 };

/** What a refund needs to know of its payment. */
export type RefundedPayment = Pick<
  Payment,
  "paymentId" | "accountId" | "orderId" | "assetId" | "payeeAccountId" | "invoiceNumber"
> & { readonly places: readonly Pick<PaidPlaces, "showId">[] };

/** Returns the subject of a refund that no ticket has caused. */
export function subjectOf({ orderId, places }: RefundedPayment): RefundSubject {
  return { orderId, showId: orderId !== 0 && places.length === 1 ? places[0].showId : 0 };
}
const noEffect = { isUnknown: false, effectId: 0, fileId: 0 };

const storedBook = new StoredEntity("paymentBook", { lastPaymentId: number, lastRefundId: number });

export interface PaymentsCopy {
  readonly lastPaymentId: number;
  readonly lastRefundId: number;
  readonly open: readonly Payment[];
  /** Payments as JSON, one text each. */
  readonly settled: readonly string[];
  readonly refunds: readonly DueRefund[];
}

/** Payments through payment services, and the refunds that these have to pay. */
export class PaymentBook {
  lastPaymentId = 0;
  lastRefundId = 0;
  readonly receiptNumbers: NumberSeries = new NumberSeries();
  readonly invoiceNumbers: NumberSeries = new NumberSeries();
  /** Empty while each payment in the ledger has its refunds. `DueRefunds` reads both. */
  readonly refunds: Map<number, DueRefund> = new Map();
  readonly reversals: Reversals = new Reversals();
  readonly past: PastCharges = new PastCharges();
  arrears: Arrears[] = [];
  /** Pending payments, by id in ascending order. */
  readonly open: Map<number, Payment> = new Map();
  private readonly openOfHold = new Map<number, number>();
  /**
   * Payments with an outcome, as JSON. A snapshot copies texts in a third of the time that the same number of
   * objects takes.
   */
  private readonly settled = new Map<number, string>();
  private readonly settledOfShow = new Map<number, Set<number>>();

  get(paymentId: number): Payment | undefined {
    const text = this.settled.get(paymentId);
    return text === undefined ? this.open.get(paymentId) : (JSON.parse(text) as Payment);
  }

  /** True if the id was given out before the last restore, in the backup or in the lost time. */
  isBeforeRestore(paymentId: number): boolean {
    return paymentId % PARTITION_IDS < this.receiptNumbers.skippedThrough;
  }

  /**
   * Finds the payment of a charge. After a restore, an operator books charges of the lost time on new payments, while
   * the payment service goes on naming the old ones. Only those need a search.
   */
  ofCharge(paymentId: number, reference: string): Payment | undefined {
    const named = this.get(paymentId);
    if (!this.isBeforeRestore(paymentId) || reference === "") return named;
    if (named !== undefined && isSettledBy(named, reference)) return named;
    const quoted = JSON.stringify(reference);
    let firstId = Infinity; // A snapshot changes the order of the map.
    for (const [id, json] of this.settled) {
      const mayHaveIt = id > paymentId && id < firstId && json.includes(quoted);
      if (mayHaveIt && isSettledBy(this.get(id)!, reference)) firstId = id;
    }
    return this.get(firstId) ?? named;
  }

  /** Finds a charge whose payment has left memory. */
  pastCharge(paymentId: number, reference: string): PastEntry | undefined {
    return this.past.find(paymentId, reference, this.isBeforeRestore(paymentId));
  }

  add(payment: Omit<Payment, "paymentId">): Payment {
    return this.note({ ...payment, paymentId: ++this.lastPaymentId });
  }

  change(payment: Payment, changes: Partial<Payment>): Payment {
    return this.note({ ...payment, ...changes });
  }

  /** True if the money of a payment came by bank transfer. */
  isInvoice(paymentId: number): boolean {
    return paymentId !== 0 && (this.get(paymentId)?.invoiceNumber ?? 0) > 0;
  }

  /** Iterates over the invoices in memory. */
  *invoices(): Generator<Payment> {
    for (const payment of this.open.values()) if (payment.invoiceNumber > 0) yield payment;
    for (const json of this.settled.values()) {
      if (!json.includes('"recipient":""')) yield JSON.parse(json) as Payment;
    }
  }

  /** Finds the pending payment of a hold, or undefined. */
  underWayFor(holdId: number): number | undefined {
    return this.openOfHold.get(holdId);
  }

  /** Finds the pending payment of an account for a ticket, or undefined. */
  underWayForTicket(ticketId: number, accountId: number): number | undefined {
    const payments = [...this.open.values()];
    return payments.find((payment) => {
      const isFor = payment.offeredId === ticketId || payment.exchangedIds.includes(ticketId);
      return isFor && payment.accountId === accountId;
    })?.paymentId;
  }

  /** True if a payment service has reserved the money for a hold. */
  isAuthorised(holdId: number): boolean {
    const paymentId = this.underWayFor(holdId);
    return paymentId !== undefined && this.open.get(paymentId)!.status === PaymentStatus.Authorised;
  }

  /** Adds a refund, before version 6. @param reference of the charge that is refunded */
  giveBack(
    paymentId: number,
    amount: number,
    reference: string,
    subject: RefundSubject = noSubject,
  ): DueRefund {
    const isForOffice = this.isInvoice(paymentId);
    const refundId = ++this.lastRefundId;
    const due = {
      refundId,
      paymentId,
      amount,
      reference,
      isForOffice,
      isRefused: false,
      ...noEffect,
      ...subject,
    };
    this.refunds.set(due.refundId, due);
    return due;
  }

  /** Makes a refund due again, which only the office can pay then. @returns undefined if it was reopened before */
  reopen(refundId: number, payment: Payment, amount: number): DueRefund | undefined {
    const { paymentId, reopenedIds, secondCharges } = payment;
    const { reference } = secondCharges.find((one) => one.refundId === refundId) ?? payment;
    if (reopenedIds.includes(refundId)) return undefined;
    this.change(payment, { reopenedIds: [...reopenedIds, refundId] });
    const { orderId, showId } = this.refunds.get(refundId) ?? subjectOf(payment);
    const due = {
      refundId,
      paymentId,
      amount,
      reference,
      isForOffice: true,
      isRefused: true,
      ...noEffect,
      orderId,
      showId,
    };
    this.refunds.set(refundId, due);
    return due;
  }

  /** Returns the show that the books name for a refund. */
  showOf({ showId, paymentId }: DueRefund): number {
    return showId || (this.get(paymentId)?.places[0]?.showId ?? 0);
  }

  /** True if a customer still gets money back for a show. */
  owesFor(showId: number, dues: Iterable<DueRefund> = this.refunds.values()): boolean {
    return [...dues].some((due) => {
      const places = this.get(due.paymentId)?.places ?? [];
      return due.showId === showId || places.some((place) => place.showId === showId);
    });
  }

  /**
   * Forgets payments whose shows have all left memory. Money that still arrives for a pending one is
   * refunded.
   *
   * @param isKept true for one that is needed all the same
   * @returns the forgotten ones
   */
  forgetWithout(
    shows: ReadonlyMap<number, unknown>,
    isKept: (payment: Payment) => boolean = () => false,
  ): Payment[] {
    const forgotten: Payment[] = [];
    for (const [showId, paymentIds] of this.settledOfShow) {
      if (shows.has(showId)) continue;
      for (const paymentId of paymentIds) {
        const payment = this.get(paymentId);
        if (payment !== undefined && isKept(payment)) continue;
        paymentIds.delete(paymentId);
        if (payment?.places.some((place) => shows.has(place.showId)) === true) continue;
        this.settled.delete(paymentId);
        if (payment !== undefined) forgotten.push(payment);
      }
      if (paymentIds.size === 0) this.settledOfShow.delete(showId);
    }
    return forgotten;
  }

  private note(payment: Payment): Payment {
    const { paymentId, places } = payment;
    if (isOpen(payment)) {
      this.open.set(paymentId, payment);
      for (const { holdId } of places) this.openOfHold.set(holdId, paymentId);
      return payment;
    }
    if (this.open.delete(paymentId)) for (const { holdId } of places) this.openOfHold.delete(holdId);
    this.settled.set(paymentId, JSON.stringify(payment));
    for (const { showId } of places) {
      const ofShow = this.settledOfShow.get(showId);
      if (ofShow === undefined) this.settledOfShow.set(showId, new Set([paymentId]));
      else ofShow.add(paymentId);
    }
    return payment;
  }

  takeSnapshot(writer: StateWriter, version: number): void {
    storedBook.write(writer, version, [this]);
    const paymentIds = [...this.open.keys(), ...this.settled.keys()].sort((a, b) => a - b);
    for (const paymentId of paymentIds) storedPayments.write(writer, version, [this.get(paymentId)!]);
    storedRefunds.write(writer, version, this.refunds.values());
  }

  loadSnapshot(reader: StateReader, version: number): void {
    for (const book of storedBook.read(reader, version)) Object.assign(this, book);
    for (const payment of storedPayments.read(reader, version)) this.note(payment);
    for (const refund of storedRefunds.read(reader, version)) this.refunds.set(refund.refundId, refund);
  }

  copyState(): PaymentsCopy {
    const { lastPaymentId, lastRefundId, open, settled, refunds } = this;
    return {
      lastPaymentId,
      lastRefundId,
      open: [...open.values()],
      settled: [...settled.values()],
      refunds: [...refunds.values()],
    };
  }

  /** Takes over copied payments, which can then only be read. */
  adoptState({ lastPaymentId, lastRefundId, open, settled, refunds }: PaymentsCopy): void {
    this.lastPaymentId = lastPaymentId;
    this.lastRefundId = lastRefundId;
    for (const payment of open) this.open.set(payment.paymentId, payment);
    for (const text of settled) this.settled.set((JSON.parse(text) as Payment).paymentId, text);
    for (const refund of refunds) this.refunds.set(refund.refundId, refund);
  }
}
