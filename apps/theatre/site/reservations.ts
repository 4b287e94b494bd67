import { referenceOf } from "@lockstep/host/features/bank/transfer-reference";
import type { Order } from "./guest-orders.ts";
import type { Language } from "./language.ts";
import { startOfLines } from "./products/catalogue.ts";
import { ticketCountOf } from "./products/held-lines.ts";
import type { Performance } from "./programme.ts";
import type { Site } from "./site.ts";
import { type TransferDetails, transferDetails } from "../books/transfer-details.ts";

/** The unpaid seats of an order that the guest does not pay for in the cart. */
export interface Reservation {
  readonly order: Order;
  /** Sentence that says how much to pay, how and by when. */
  readonly request: string;
  /** Undefined without an invoice. */
  readonly transfer: TransferDetails | undefined;
  /** True if the guest can pay what is due through the payment service. */
  readonly takesCard?: boolean;
  readonly holds: readonly ReservedHold[];
}

type ReservedHold = Order["holds"][number] & {
  readonly performance: Performance;
  /** Time from which the first of its tickets admits; undefined without a date. */
  readonly startsAt: number | undefined;
  /** Names of the seats, of the general-admission area, or of the products. */
  readonly places: readonly string[];
  /** Voucher that the price has. */
  readonly code: string | undefined;
};

/** Describes the orders that wait for a payment at the box office or by bank transfer. */
export async function reservationsIn(
  site: Site,
  language: Language,
  orders: readonly Order[],
): Promise<Reservation[]> {
  const all = orders.map(async (order): Promise<Reservation[]> => {
    const holds = await reservedHolds(site, language, order);
    if (holds.length === 0) return [];
    const { show, asset, timeZone } = holds[0]!.performance;
    const isInvoiced = order.invoiceNumber !== undefined;
    if (site.takesMoney && !isInvoiced && !order.depositAmount && order.accountId !== show.payeeAccountId) {
      return [];
    }
    const request = language
      .about(holds.map(({ performance }) => performance))
      .say(isInvoiced ? "payByTransfer" : "payAtTheatre", {
        amount: language.money(order.dueAmount, asset),
        time: language.moment(Math.min(...holds.map(({ deadline }) => deadline)), timeZone),
        reference: isInvoiced ? referenceOf(order.paymentId!) : "",
      });
    if (!isInvoiced && site.takesMoney && order.dueAmount > 0) {
      return [
        {
          order,
          request: `${request} ${language.say("orPayOnline")}`,
          holds,
          transfer: undefined,
          takesCard: true,
        },
      ];
    }
    if (!isInvoiced) return [{ order, request, holds, transfer: undefined }];
    const details = transferDetails(site.venue, language, {
      paymentId: order.paymentId!,
      amount: order.dueAmount,
      asset,
    });
    // A venue without an IBAN names its account below its invoices.
    return [
      { order, request, holds, transfer: details ?? { text: site.venue.invoiceTerms, code: undefined } },
    ];
  });
  return (await Promise.all(all)).flat();
}

export function reservedHolds(site: Site, language: Language, { holds }: Order): Promise<ReservedHold[]> {
  return Promise.all(holds.map((hold) => describe(site, language, hold)));
}

async function describe(site: Site, language: Language, hold: Order["holds"][number]): Promise<ReservedHold> {
  const { seats, sectionNumber, code, lines } = await site.staff.query("ticketing.hold", {
    holdId: hold.holdId,
  });
  const performance = await site.programme.performanceWith(hold.showId, lines);
  const startsAt = startOfLines(performance, lines);
  if (lines.length > 0) {
    const byName = [...Map.groupBy(lines, ({ productName }) => productName)];
    const places = byName.map(([name, { length }]) => `${length} × ${name}`);
    return { ...hold, seatCount: ticketCountOf({ ...hold, lines }), performance, startsAt, code, places };
  }
  const area = performance.sections.find(({ number }) => number === sectionNumber);
  const places = await Promise.all(seats.map(({ seat }) => site.programme.placeOf(performance, seat)));
  return {
    ...hold,
    performance,
    startsAt,
    code,
    places: (area === undefined ? places : [area]).map((one) => language.place(one)),
  };
}
