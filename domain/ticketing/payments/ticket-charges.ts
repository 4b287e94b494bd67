import {
  key,
  list,
  number,
  oneOf,
  since,
  type StateOf,
  StoredEntity,
  text,
} from "../../contract/services/state/stored-entity.ts";
import { mapPartOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import type { BoxOffice } from "../office/box-office.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { LedgerState, PaymentWay, RefundWay } from "../ticketing-messages.ts";
import { ORDERS, PAYMENT_LEDGER, REFUND_METHODS } from "../ticketing-versions.ts";
import { isReversed, type LedgerPayment } from "../ledger/ledger-payment.ts";
import type { NewPayment, Share } from "../ledger/ledger-book.ts";
import type { Show } from "../halls/show.ts";

export const chargeFields = {
  /** Payment method by which the customer paid, and by which a refund goes back. */
  way: oneOf<RefundWay>(),
  /** Account of the customer that paid. */
  accountId: number,
  /** Payment through a payment service, with the reference of its charge; 0 and empty for other payment methods. */
  paymentId: number,
  reference: text,
  /** Amount in minor units. */
  amount: number,
  /** Order that paid; 0 before version 4. */
  orderId: since(ORDERS, number, 0),
};
/** Amount that a customer paid for a ticket with one payment method. */
export interface Charge extends Readonly<StateOf<typeof chargeFields>> {
  /** Its payment in the ledger; absent until that is entered. */
  readonly ledgerId?: number;
  /** True if that payment was reversed, so that nothing goes back. */
  readonly isUnpaid?: boolean;
}

/** Where money is booked. */
export type Booking = Pick<LedgerPayment, "showId" | "payeeAccountId" | "assetId">;

export const bookingOf = ({ terms: { id: showId, payeeAccountId, assetId } }: Show): Booking => ({
  showId,
  payeeAccountId,
  assetId,
});

/** Describes a part of a payment. */
export function chargeOf(payment: LedgerPayment, amount: number): Charge {
  const { ledgerId, method, accountId, paymentId, reference, orderId } = payment;
  return {
    way: refundWayOf(method),
    accountId,
    paymentId,
    reference,
    amount,
    orderId,
    ledgerId,
    isUnpaid: isReversed(payment),
  };
}

function refundWayOf(method: PaymentWay): RefundWay {
  if (method === PaymentWay.Transfer) return RefundWay.Card;
  return method === PaymentWay.Prepaid ? RefundWay.Account : (method as number as RefundWay);
}

/** A transfer is a claim until the bank shows it, whoever reports it. */
export function newPayment(
  { orderId, accountId, paymentId, reference, amount }: Charge,
  method: PaymentWay,
  { showId, payeeAccountId, assetId }: Booking,
): NewPayment {
  const state = method === PaymentWay.Transfer ? LedgerState.Unconfirmed : LedgerState.Confirmed;
  return { orderId, accountId, paymentId, reference, amount, method, state, showId, payeeAccountId, assetId };
}

/** Leaves out the charges whose payment was reversed. */
export const paidAmong = (charges: readonly Charge[]): Charge[] =>
  charges.filter(({ isUnpaid }) => isUnpaid !== true);

const PREPAID = "prepaid ";

/** Makes the reference of a charge that an extension's account has paid for the customer. */
export const prepaidReference = (accountId: number): string => `${PREPAID}${accountId}`;

export function isPrepaid({ way, reference }: Charge): boolean {
  return way === RefundWay.Account && reference.startsWith(PREPAID);
}

export function payingAccountOf(charge: Charge): number {
  return isPrepaid(charge) ? Number(charge.reference.slice(PREPAID.length)) : charge.accountId;
}

/**
 * Charges of tickets, the earliest first. They add up to the price of the ticket. Each exchange for a dearer
 * place and each resale adds one, so that every holder gets its money back by the method of its payment.
 */
export class TicketCharges {
  /** Tickets with more than the charge in their columns, unless the ledger has their shares; it has none before version 6. */
  readonly byTicket: Map<number, readonly Charge[]> = new Map();

  constructor(
    private readonly office: Pick<
      BoxOffice,
      "tickets" | "payments" | "ticketCosts" | "ledgerBook" | "shows" | "refundAccounts"
    >,
  ) {}

  of(ticketId: number): readonly Charge[] {
    return this.enteredOf(ticketId) ?? this.fromColumns(ticketId);
  }

  /** @returns undefined if the ticket's columns have its one payment */
  enteredOf(ticketId: number): readonly Charge[] | undefined {
    const { ledgerBook } = this.office;
    const shares = ledgerBook.shares.get(ticketId);
    if (shares === undefined) return this.byTicket.get(ticketId);
    return shares.map(({ ledgerId, amount }) => chargeOf(ledgerBook.get(ledgerId)!, amount));
  }

  /** Lists what the venue has of a ticket, also of one that was refunded before version 6. */
  keptOf(ticketId: number): Charge[] {
    return divide(this.of(ticketId), this.office.tickets.known(ticketId).retainedAmount).taken;
  }

  methodOf(charge: Charge): PaymentWay {
    const { ledgerBook, payments } = this.office;
    if (charge.ledgerId !== undefined) return ledgerBook.get(charge.ledgerId)!.method;
    if (isPrepaid(charge)) return PaymentWay.Prepaid;
    const isTransfer = charge.way === RefundWay.Card && payments.isInvoice(charge.paymentId);
    return isTransfer ? PaymentWay.Transfer : (charge.way as number as PaymentWay);
  }

  /** Finds the payment that other tickets of the same sale have entered. */
  paymentFor(charge: Charge, assetId: number): LedgerPayment | undefined {
    const method = this.methodOf(charge);
    return this.office.ledgerBook.of(charge.orderId).find((each) => {
      const isAlike =
        each.method === method &&
        each.paymentId === charge.paymentId &&
        each.accountId === charge.accountId &&
        each.assetId === assetId;
      if (!isAlike || (each.receivedAt !== 0 && method !== PaymentWay.Card)) return false;
      return method === PaymentWay.Transfer || each.reference === charge.reference;
    });
  }

  /** Adds the money of a charge to the ledger, unless it is there. The caller then gives it to a ticket or a refund. */
  enter(charge: Charge, booking: Booking): Share {
    const { ledgerBook, refundAccounts } = this.office;
    const { ledgerId, amount, orderId } = charge;
    if (ledgerId !== undefined) return { ledgerId, amount };
    const known = this.paymentFor(charge, booking.assetId);
    const payment =
      known === undefined
        ? ledgerBook.add({
            ...newPayment(charge, this.methodOf(charge), booking),
            ...refundAccounts.take(orderId),
          })
        : ledgerBook.increase(known, "amount", amount);
    return { ledgerId: payment.ledgerId, amount };
  }

  /** @param version may be left out for a ticket that is in the ledger already */
  set(ticketId: number, charges: readonly Charge[], version: number = 0): void {
    const { ledgerBook, shows, tickets } = this.office;
    if (version < PAYMENT_LEDGER && !ledgerBook.shares.has(ticketId)) {
      return void this.byTicket.set(ticketId, charges);
    }
    const booking = bookingOf(shows.get(tickets.showOf(ticketId))!);
    ledgerBook.setShares(
      ticketId,
      charges.filter(({ amount }) => amount > 0).map((charge) => this.enter(charge, booking)),
    );
  }

  /** Leaves a refunded ticket the charges that `refundOf` has not given back. */
  keepAfterRefund(ticketId: number, keptFee: number, keptAmount: number, version: number): void {
    if (version < PAYMENT_LEDGER) return;
    const { taken, rest } = divide(this.of(ticketId), keptFee);
    this.set(ticketId, [...taken, ...divide(rest.toReversed(), keptAmount).taken.toReversed()], version);
  }

  forget(ticketId: number): void {
    this.byTicket.delete(ticketId);
    this.office.ledgerBook.closeTicket(ticketId);
  }

  /** True if a part of the price was paid in cash or at the card terminal. */
  isPaidAtWindow(ticketId: number): boolean {
    return paidAmong(this.of(ticketId)).some(
      ({ way, amount }) => amount > 0 && (way === RefundWay.Cash || way === RefundWay.Terminal),
    );
  }

  /** True if a customer's own account has paid a part of the price. */
  isPaidFromAccount(ticketId: number): boolean {
    return this.of(ticketId).some((charge) => charge.way === RefundWay.Account && !isPrepaid(charge));
  }

  /** Stores the charges of a ticket before its holder or its show changes. */
  keep(ticketId: number, version?: number): void {
    this.set(ticketId, this.of(ticketId), version);
  }

  add(ticketId: number, charge: Charge): void {
    this.set(ticketId, [...this.of(ticketId), charge]);
  }

  /** Takes an amount off the latest charges. @returns the parts taken off */
  take(ticketId: number, amount: number): Charge[] {
    const { taken, rest } = divide(this.of(ticketId).toReversed(), amount);
    this.set(ticketId, rest.toReversed());
    return taken;
  }

  /**
   * Divides the refund of a ticket among its charges. The first customer bears a fee that is not refunded, and
   * the latest one the amount that the payee keeps.
   */
  refundOf(ticketId: number, keptFee: number, keptAmount: number): Charge[] {
    const { rest } = divide(this.of(ticketId), keptFee);
    return divide(rest.toReversed(), keptAmount).rest;
  }

  private fromColumns(ticketId: number): Charge[] {
    const { tickets, payments, ticketCosts } = this.office;
    const { refundMethod: way, paymentId, accountId, orderId, price } = tickets.known(ticketId);
    const reference = payments.get(paymentId)?.reference ?? "";
    const charge = { way, accountId, paymentId, reference, amount: price, orderId };
    // @before ticketing 3
    if (way === RefundWay.Account && ticketCosts.byTicket.has(ticketId)) {
      const cost = ticketCosts.byTicket.get(ticketId)!;
      const losses = cost.losses.map((loss) => ({ ...charge, ...loss }));
      const own = { ...charge, amount: Math.min(cost.paidAmount, charge.amount) };
      return divide([own, ...losses.toReversed()], charge.amount).taken.toReversed();
    }
    return [charge];
  }
}

/** Divides charges, in their order, into an amount and the rest. */
export function divide<Paid extends Charge>(
  charges: readonly Paid[],
  amount: number,
): { readonly taken: Paid[]; readonly rest: Paid[] } {
  const taken: Paid[] = [];
  const rest: Paid[] = [];
  let left = amount;
  for (const charge of charges) {
    const part = Math.min(left, charge.amount);
    left -= part;
    if (part > 0) taken.push({ ...charge, amount: part });
    if (part < charge.amount) rest.push({ ...charge, amount: charge.amount - part });
  }
  return { taken, rest };
}

/**
 * Books the differences in price of exchanged tickets. Money of tickets that became cheaper pays first for
 * those that became dearer.
 *
 * @param charges charges of each ticket
 * @param source payment method by which the customer pays what is missing
 */
export function rebook(
  charges: readonly (readonly Charge[])[],
  differences: readonly number[],
  source: Charge,
): { readonly booked: readonly (readonly Charge[])[]; readonly paidBack: readonly Charge[] } {
  let free: Charge[] = [];
  const kept = charges.map((ofTicket, nth) => {
    const { taken, rest } = divide(ofTicket.toReversed(), Math.max(0, -differences[nth]));
    free.push(...taken);
    return rest.toReversed();
  });
  const booked = kept.map((ofTicket, nth) => {
    const { taken, rest } = divide(free, Math.max(0, differences[nth]));
    free = rest;
    const missing = Math.max(0, differences[nth]) - sumOf(taken);
    return [...ofTicket, ...taken, ...(missing === 0 ? [] : [{ ...source, amount: missing }])];
  });
  return { booked, paidBack: free };
}

export function sumOf(charges: readonly Charge[]): number {
  return charges.reduce((sum, { amount }) => sum + amount, 0);
}

export const chargesPart: StatePart<TicketingState> = mapPartOf(
  new StoredEntity("ticketCharges", { ticketId: key, charges: list("chargeCount", chargeFields) }),
  ({ office }) => office.charges.byTicket,
  (ticketId, charges) => ({ ticketId, charges }),
  ({ office }, { ticketId, charges }) => office.charges.byTicket.set(ticketId, charges),
  { since: REFUND_METHODS },
);
