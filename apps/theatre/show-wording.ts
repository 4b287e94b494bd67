import type { RejectedRequest } from "@lockstep/gateway/requests/rejection-texts";
import { assetOf, moneyText } from "@lockstep/host/node/notation/asset-unit";
import type { WordingUnit } from "@lockstep/host/node/notation/unit";
import type { ticketing } from "./client/index.ts";

/** Writes the box office's rejections with the names of shows and seats, the show's currency and the hall's time. */
export const showWording: WordingUnit = {
  wording(term, rejected) {
    const { entry, value, lookUp } = rejected;
    if (entry.service !== "ticketing") return undefined;
    switch (term) {
      case "show":
        return showOf(rejected)?.name || undefined;
      case "showName":
        return datedName(rejected, lookUp("ticketing.show", { showId: value }));
      case "ticketShow":
        // Exchanges and series reject with the show that was asked for, which is not the ticket's.
        if (entry.name !== "check-in") return undefined;
        return datedName(rejected, lookUp("ticketing.show", { showId: value })) ?? `show ${value}`;
      case "amount":
        return moneyText(assetOf(rejected, (showOf(rejected) ?? paymentOf(rejected))?.assetId), value);
      case "seatName":
        return seatName(rejected);
      case "time":
        return hallTime(chartOf(rejected, showOf(rejected)), value);
      default:
        return undefined;
    }
  },
};

/** Finds the show that the request names, or that of its hold or ticket. */
function showOf({ fields, lookUp, lookUpOwn }: RejectedRequest): ticketing.ShowDetails | undefined {
  const first = (list: string): object | undefined => (fields[list] as object[] | undefined)?.[0];
  const named = { ...first("holds"), ...first("tickets"), ...fields } as Readonly<Record<string, unknown>>;
  const { holdId, ticketId } = named;
  let showId = Number(named["showId"] ?? 0);
  if (showId === 0 && (holdId ?? ticketId) !== undefined) {
    const [path, asked] =
      holdId === undefined ? ["ticketing.ticket", { ticketId }] : ["ticketing.hold", { holdId }];
    showId = lookUpOwn<{ showId: number }>(path, asked)?.showId ?? 0;
  }
  return showId === 0 ? undefined : lookUp("ticketing.show", { showId });
}

function paymentOf({ fields: { paymentId }, lookUpOwn }: RejectedRequest): { assetId: number } | undefined {
  return paymentId === undefined ? undefined : lookUpOwn("ticketing.payment", { paymentId });
}

function chartOf(
  { lookUp }: RejectedRequest,
  show: ticketing.ShowDetails | undefined,
): ticketing.ChartDetails | undefined {
  return show && lookUp("ticketing.chart", { chartId: show.chartId });
}

/** Tells performances of one production apart. */
function datedName(rejected: RejectedRequest, show: ticketing.ShowDetails | undefined): string | undefined {
  if (!show?.name) return undefined;
  const start = show.startsAt ? hallTime(chartOf(rejected, show), show.startsAt) : undefined;
  return start === undefined ? show.name : `${show.name}, ${start}`;
}

function seatName(rejected: RejectedRequest): string | undefined {
  const { value, lookUp } = rejected;
  const chart = chartOf(rejected, showOf(rejected));
  const at =
    chart?.sections.findIndex(
      ({ firstSeat, seatCount }) => value >= firstSeat && value < firstSeat + seatCount,
    ) ?? -1;
  if (chart === undefined || at < 0) return undefined;
  const asked = { chartId: chart.chartId, sectionNumber: at + 1, fromSeat: value };
  const seat = lookUp<ticketing.SectionSeatList>("ticketing.section-seats", asked)?.seats[0];
  if (seat === undefined) return undefined;
  return [chart.sections[at]!.name, seat.rowName && `Row ${seat.rowName}`, `Seat ${seat.label}`]
    .filter(Boolean)
    .join(", ");
}

function hallTime(chart: ticketing.ChartDetails | undefined, timeUs: number): string | undefined {
  if (chart === undefined) return undefined;
  const timeZone = chart.timeZone || "UTC";
  return `${new Date(timeUs / 1_000).toLocaleString("sv-SE", { timeZone })} ${timeZone}`; // Swedish dates are ISO 8601.
}
