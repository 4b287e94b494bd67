// Copies the results of rules into an `OfficeChange`, and back.
import type { PendingHold } from "../holds/hold-checks.ts";
import type { HoldResult } from "../holds/hold-lifecycle.ts";
import type { ChangedPlaces } from "../holds/places.ts";
import type { BoxOffice } from "../office/box-office.ts";
import { Rejection } from "../../contract/rejection.ts";
import type { Repayment } from "../payments/ticket-money.ts";
import { RefundWay } from "../ticketing-messages.ts";
import type { RefundResult } from "../tickets/ticket-refunds.ts";
import type { Purchase } from "../tickets/till.ts";
import type { OfficeChange } from "./office-change.ts";
import type { HasChange } from "./wrapping.ts";
import { Hold } from "../holds/hold.ts";

/** @returns 0, or the rejection code, as do the other `note…` functions */
export function noteCheck({ change }: HasChange, refusal: Rejection | undefined): number {
  return refusal ? change.refuse(refusal.code, refusal.value) : 0;
}

export function noteHold({ change }: HasChange, result: PendingHold | HoldResult | Rejection): number {
  if (result instanceof Rejection) return noteCheck({ change }, result);
  change.slot = result.hold.slot;
  change.show = result.show;
  if ("changed" in result) setPlaces(change, result.changed);
  return 0;
}

export function notePurchase({ change }: HasChange, purchase: Purchase | Rejection): number {
  if (purchase instanceof Rejection) return noteCheck({ change }, purchase);
  change.orderId = purchase.orderId;
  change.paidAmount = purchase.amount;
  change.paidFee = purchase.fee;
  change.isPaidOutside = purchase.isOutside;
  return noteHold({ change }, purchase);
}

export function noteRepayment({ change }: HasChange, repayment: Repayment | Rejection): number {
  if (repayment instanceof Rejection) return noteCheck({ change }, repayment);
  change.paidBack = repayment.charges;
  change.paidFee = repayment.fee;
  change.refundsDue = repayment.refundsDue;
  return 0;
}

export function noteRefund(
  { change, tickets }: HasChange & Pick<BoxOffice, "tickets">,
  refund: RefundResult | Rejection,
): number {
  if (refund instanceof Rejection) return noteCheck({ change }, refund);
  change.show = refund.show;
  change.paidAmount = refund.amount;
  change.refundMethod = refund.method;
  change.isPaidOutside = tickets.known(refund.tickets[0].ticketId).refundMethod !== RefundWay.Account;
  change.refunded.splice(0, Infinity, ...refund.tickets);
  change.refundShares.splice(0, Infinity, ...(refund.shares ?? []));
  setPlaces(change, refund.freed);
  return noteRepayment({ change }, refund.repayment);
}

export function placesIn({ area, seats, count }: OfficeChange): ChangedPlaces {
  return { area, seats: seats.slice(0, count) };
}

export function repaymentIn({ paidBack, paidFee, refundsDue }: OfficeChange): Repayment {
  return { charges: paidBack, fee: paidFee, refundsDue };
}

export function purchaseIn({ change, holds }: HasChange & Pick<BoxOffice, "holds">): Purchase {
  const { slot, show, orderId, paidBy } = change;
  return {
    hold: new Hold(holds, slot),
    show,
    changed: placesIn(change),
    holdId: holds.id[slot],
    accountId: holds.accountId[slot],
    orderId,
    firstTicketId: holds.firstTicketId[slot],
    ticketCount: holds.count[slot],
    amount: change.paidAmount,
    fee: change.paidFee,
    isOutside: change.isPaidOutside,
    ...(paidBy && { charges: paidBy }),
  };
}

export function refundIn({ change, tickets }: HasChange & Pick<BoxOffice, "tickets">): RefundResult {
  return {
    show: change.show,
    accountId: tickets.known(change.refunded[0].ticketId).accountId,
    freed: placesIn(change),
    tickets: change.refunded,
    amount: change.paidAmount,
    method: change.refundMethod,
    repayment: repaymentIn(change),
    shares: change.refundShares,
  };
}

function setPlaces(change: OfficeChange, { area, seats }: ChangedPlaces): void {
  change.area = area;
  change.seats.set(seats);
  change.count = seats.length;
}
