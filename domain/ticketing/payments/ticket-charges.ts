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
import { partOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import type { BoxOffice } from "../office/box-office.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { RefundWay } from "../ticketing-messages.ts";
import { ORDERS, REFUND_METHODS } from "../ticketing-versions.ts";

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
export type Charge = Readonly<StateOf<typeof chargeFields>>;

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
  /** Tickets with more than the charge that follows from their columns. */
  readonly byTicket: Map<number, readonly Charge[]> = new Map();

  constructor(private readonly office: Pick<BoxOffice, "tickets" | "payments" | "ticketCosts">) {}

  of(ticketId: number): readonly Charge[] {
    return this.byTicket.get(ticketId) ?? this.fromColumns(ticketId);
  }

  /** True if a part of the price was paid in cash or at the card terminal. */
  isPaidAtWindow(ticketId: number): boolean {
    return this.of(ticketId).some(
      ({ way, amount }) => amount > 0 && (way === RefundWay.Cash || way === RefundWay.Terminal),
    );
  }

  /** Stores the charges of a ticket before its holder or its show changes. */
  keep(ticketId: number): void {
    this.byTicket.set(ticketId, this.of(ticketId));
  }

  add(ticketId: number, charge: Charge): void {
    this.byTicket.set(ticketId, [...this.of(ticketId), charge]);
  }

  /** Takes an amount off the latest charges. @returns the parts taken off */
  take(ticketId: number, amount: number): Charge[] {
    const { taken, rest } = divide(this.of(ticketId).toReversed(), amount);
    this.byTicket.set(ticketId, rest.toReversed());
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
    const page = tickets.pageOf(ticketId);
    const at = tickets.rowOf(ticketId);
    const way = tickets.refundMethodOf(ticketId);
    const paymentId = page.paymentId[at];
    const reference = payments.get(paymentId)?.reference ?? "";
    const [accountId, orderId] = [page.accountId[at], page.orderId[at]];
    const charge = { way, accountId, paymentId, reference, amount: page.price[at], orderId };
    const cost = ticketCosts.byTicket.get(ticketId);
    if (cost === undefined || way !== RefundWay.Account) return [charge];
    // The ticket was resold before version 3.
    const losses = cost.losses.map((loss) => ({ ...charge, ...loss }));
    const own = { ...charge, amount: Math.min(cost.paidAmount, charge.amount) };
    return divide([own, ...losses.toReversed()], charge.amount).taken.toReversed();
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

export const chargesPart: StatePart<TicketingState> = partOf(
  new StoredEntity("ticketCharges", { ticketId: key, charges: list("chargeCount", chargeFields) }),
  ({ office }) => Array.from(office.charges.byTicket, ([ticketId, charges]) => ({ ticketId, charges })),
  ({ office }, { ticketId, charges }) => office.charges.byTicket.set(ticketId, charges),
  { since: REFUND_METHODS },
);
