// Released exports that report through a shared object.
import type { Context } from "../../contract/context.ts";
import type { RefundShare } from "../legacy/ticket-costs.ts";
import type { Charge } from "../payments/ticket-charges.ts";
import { noSlot } from "../holds/hold-table.ts";
import type { DueRefund } from "../payments/payment-book.ts";
import type { Show } from "../halls/show.ts";
import { seatsPerHoldMax } from "../ticketing-limits.ts";
import { RefundWay } from "../ticketing-messages.ts";
import {
  type NamedPlaces,
  parsePlaces,
  priceExchange,
  type WantedPlaces,
} from "../after-sale/exchanged-price.ts";
import type { SelectedTickets } from "../after-sale/ticket-selection.ts";
import type { Chart } from "../halls/chart.ts";
import type { Office } from "../office/office.ts";
import { checkPurchase } from "../payments/held-together.ts";
import { Rejection } from "../../contract/rejection.ts";
import { noSection } from "../holds/places.ts";
import { parseSeatNames } from "../seating/seat-names.ts";
import { cashPartOf, type RefundedTicket } from "../tickets/ticket-refunds.ts";
import { presentOffice, type ReleasedParts } from "./wrapping.ts";

export { noSection, type RefundedTicket };

/** Result of a command, or the reason of its rejection. The office itself has none: its rules return their results. */
export class OfficeChange {
  refusedCode = 0;
  refusedValue: number | undefined = undefined;
  show!: Show;
  slot: number = noSlot;
  readonly seats: Int32Array = new Int32Array(2 * seatsPerHoldMax);
  count = 0;
  area: number = noSection;
  orderId = 0;
  paidAmount = 0;
  paidFee = 0;
  isPaidOutside = false;
  readonly refunded: RefundedTicket[] = [];
  refundMethod: RefundWay = RefundWay.Account;
  paidBy: readonly Charge[] | undefined = undefined;
  readonly refundShares: RefundShare[] = [];
  paidBack: readonly Charge[] = [];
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

type WithChange<Name extends keyof Office> = ReleasedParts<Pick<Office, Name>> & {
  readonly change?: OfficeChange;
};

export function cashIn({ paidBack, paidAmount }: OfficeChange): number | undefined {
  return cashPartOf(paidBack, paidAmount);
}

/** Appends the named seats to `seats`. @returns 0, or the rejection code */
export function readSeatNames(
  chart: Chart,
  names: string | undefined,
  seats: number[],
  change: OfficeChange,
  version: number,
): number {
  const named = parseSeatNames(chart, names, version);
  seats.push(...(unwrap(named, change) ?? []));
  return named instanceof Rejection ? named.code : 0;
}

export function readPlaces(
  show: Show,
  places: NamedPlaces,
  change: OfficeChange,
  context: Context,
): WantedPlaces | undefined {
  return unwrap(parsePlaces(show, places, context), change);
}

export function exchangedDifferences(
  office: WithChange<"tickets">,
  selected: SelectedTickets,
  wanted: WantedPlaces,
  context: Context,
): number[] | undefined {
  return unwrap(priceExchange(office, selected, wanted, context), office.change)?.differences.slice();
}

/** @returns 0, or the rejection code */
export function checkHolds(
  office: WithChange<"holds" | "checks">,
  holdIds: readonly number[],
  context: Context,
): number {
  const refusal = checkPurchase(presentOffice(office), holdIds, context);
  unwrap(refusal, office.change);
  return refusal?.code ?? 0;
}

/** @returns undefined for a refusal, which it notes in `change` */
function unwrap<Result>(result: Result | Rejection, change: OfficeChange | undefined): Result | undefined {
  if (!(result instanceof Rejection)) return result;
  change?.refuse(result.code, result.value);
  return undefined;
}
