import type { Context } from "../../contract/context.ts";
import type { RefundShare } from "../legacy/ticket-costs.ts";
import { type Charge, sumOf } from "../payments/ticket-charges.ts";
import { noSlot } from "../holds/hold-table.ts";
import type { DueRefund } from "../payments/payment-book.ts";
import type { Show } from "../halls/show.ts";
import { seatsPerHoldMax } from "../ticketing-limits.ts";
import { RefundWay } from "../ticketing-messages.ts";

/** Marks a missing section: the hold has seats, or the request names no section. */
export const noSection = -1;

export interface RefundedTicket {
  readonly ticketId: number;
  readonly amount: number;
  /** External payment of the refund; 0 without one. */
  readonly paymentId: number;
  /** Parts of the amount, the earliest first; absent before version 3. */
  readonly charges?: readonly Charge[];
}

/**
 * Result of the last command of the box office, for its reply and events, or the reason of its rejection. All
 * commands share one object, so that a hot one allocates nothing.
 */
export class OfficeChange {
  /** Code of the last rejection. */
  refusedCode = 0;
  /** Value of the last rejection; undefined if the code has none. */
  refusedValue: number | undefined = undefined;
  /** Show of the last accepted command. */
  show!: Show;
  /** Slot of the hold of the last command. */
  slot: number = noSlot;
  /** Seats that changed last, in ascending order, in `seats[0..count)`. */
  readonly seats: Int32Array = new Int32Array(2 * seatsPerHoldMax);
  count = 0;
  /** Index of the general-admission area that changed last, or `noSection`. */
  area: number = noSection;
  /** Order of the last purchase; 0 before version 4. */
  orderId = 0;
  /** Amount of the last purchase or refund, in minor units. */
  paidAmount = 0;
  /** Booking fee in the amount. */
  paidFee = 0;
  /** True if the money came from outside or went there, through a payment service or as cash. */
  isPaidOutside = false;
  /** Tickets of the last refund, with their prices. */
  readonly refunded: RefundedTicket[] = [];
  refundMethod: RefundWay = RefundWay.Account;
  /** Charges of a purchase of which a part was prepaid. */
  paidBy: readonly Charge[] | undefined = undefined;
  /** Parts of the refund for earlier holders, before version 3. */
  readonly refundShares: RefundShare[] = [];
  /** Amounts that customers got back, since version 3. */
  paidBack: readonly Charge[] = [];
  /** Refunds that payment services have to pay for the tickets. */
  refundsDue: readonly DueRefund[] = [];

  /** Notes a rejection. @returns the code */
  refuse(code: number, value?: number): number {
    this.refusedCode = code;
    this.refusedValue = value;
    return code;
  }

  /** Rejects the command, with the value of the last rejection, unless the code is 0. */
  isRefused(code: number, context: Context): boolean {
    if (code !== 0) context.reject(code, this.refusedValue);
    return code !== 0;
  }
}

/** Calculates the part of the last refund that the window pays in cash; undefined if that is all or nothing. */
export function cashIn({ paidBack, paidAmount }: OfficeChange): number | undefined {
  const amount = sumOf(paidBack.filter(({ way }) => way === RefundWay.Cash));
  return amount === 0 || amount === paidAmount ? undefined : amount;
}
