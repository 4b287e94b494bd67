import { inLanguage } from "../site/venue.ts";
import { isPriceType } from "@lockstep/domain/ticketing/products/product";
import {
  type GuestTicket,
  type TicketsOfPerformance,
  ticketTitle,
  withAddOns,
} from "../site/guest-tickets.ts";
import { openingTexts, spanOf } from "../site/products/catalogue.ts";
import { type Performance, whenOf } from "../site/programme.ts";
import type { Language, Texts } from "../site/language.ts";
import type { Site } from "../site/site.ts";
import { type CalendarEntry, calendarFile } from "./calendar-entry.ts";
import type { Letterhead, PrintedTicket } from "./ticket-document.ts";
import { Bills } from "../books/bills.ts";
import type { Order } from "../site/guest-orders.ts";

const THREAD = new URL("document-thread.ts", import.meta.url);
/** Most passes that Apple allows in a bundle. */
export const PASSES_MAX = 10;
/** Room for opening times and add-ons above the code of a printed ticket: lines, and characters in one. */
const [LISTED_LINES_MAX, FACT_LINE_LENGTH] = [8, 44];

/** Makes the PDF with a guest's tickets, in a worker thread. */
export async function printTickets(
  site: Site,
  language: Language,
  performances: readonly TicketsOfPerformance[],
): Promise<Buffer> {
  const tickets = performances.flatMap((one) => printedOf(site, language, one));
  const input = { venue: letterheadOf(site, language), tickets };
  return Buffer.from(await site.workers.run<Uint8Array>(THREAD, "renderPdf", input));
}

/**
 * Makes a file with a guest's tickets for Apple Wallet, in a worker thread.
 *
 * @param bundle number of the file, from 1
 * @returns undefined if the venue has no certificate, or the guest has fewer tickets
 */
export async function passesOf(
  site: Site,
  language: Language,
  performances: readonly TicketsOfPerformance[],
  bundle: number = 1,
): Promise<Buffer | undefined> {
  const { passSigner: signer } = site.venue;
  const all = performances.flatMap((one) => printedOf(site, language, one)).filter(({ code }) => code !== "");
  const tickets = all.filter((_, nth) => Math.floor(nth / PASSES_MAX) + 1 === bundle);
  if (signer === undefined || tickets.length === 0) return undefined;
  const input = { signer, venue: letterheadOf(site, language), tickets };
  return Buffer.from(await site.workers.run<Uint8Array>(THREAD, "renderPasses", input));
}

/**
 * Makes the calendar file of shows. An entry lasts as long as the guest's tickets admit, if they have opening times.
 *
 * @returns undefined if no show has a date
 */
export function calendarOf(
  { venue, mailer, nowUs }: Site,
  language: Language,
  performances: readonly TicketsOfPerformance[],
  url: string,
): string | undefined {
  const entries = performances.flatMap(
    ({ performance: { show, hall, timeZone }, tickets }): CalendarEntry[] => {
      const { showId, name, phase } = show;
      const all = withAddOns(tickets);
      const hasTimes = tickets.some(({ openings }) => openings.length > 0);
      const span = hasTimes ? spanOf(all.flatMap(({ openings }) => openings)) : undefined;
      const hasSeats = tickets.some(({ productNumber }) => isPriceType(productNumber));
      const startsAt = Math.min(
        span?.opensAt ?? Infinity,
        span && !hasSeats ? Infinity : (show.startsAt ?? Infinity),
      );
      if (startsAt === Infinity) return [];
      const place = [hall.name, venue.name, venue.address].filter(Boolean).join(", ");
      const description = all
        .filter(({ productNumber }) => !isPriceType(productNumber))
        .map((ticket) =>
          [ticketTitle(language, ticket), ...openingTexts(language, timeZone, ticket.openings)].join(" · "),
        )
        .join("\n");
      const endsAt = hasSeats ? undefined : span?.closesAt; // Nobody knows when a performance ends.
      return [
        { showId, name, place, startsAt, endsAt, description, isCancelled: phase === "cancelled", url },
      ];
    },
  );
  return entries.length === 0
    ? undefined
    : calendarFile(entries, { name: venue.name, email: mailer.from }, nowUs / 1_000);
}

/** Makes the PDF with an order's latest invoice and its credit notes; undefined if it has none. */
export async function printInvoice(
  site: Site,
  language: Language,
  order: Order,
): Promise<Buffer | undefined> {
  const paymentId = order.invoiceNumber === undefined ? order.invoicePaymentId : order.paymentId;
  if (paymentId === undefined) return undefined;
  const invoice = await site.staff.query("ticketing.invoice", { paymentId });
  const bills = await new Bills(site.staff, site.venue, language).ofInvoice(invoice);
  return Buffer.from(
    await site.workers.run<Uint8Array>(THREAD, "renderBills", { venue: letterheadOf(site, language), bills }),
  );
}

function letterheadOf({ venue }: Site, language: Language): Letterhead {
  const { name, address, colour, printedLogo, printedFont: font } = venue;
  return {
    name,
    address,
    colour,
    logo: printedLogo?.content,
    font,
    terms: inLanguage(venue.terms, language, venue),
  };
}

function printedOf(
  { venue }: Site,
  language: Language,
  { performance, tickets }: TicketsOfPerformance,
): PrintedTicket[] {
  const { show, hall, asset, timeZone } = performance;
  return tickets.map((ticket) => {
    const { ticketId, price, feeAmount, code } = ticket;
    if (ticket.isGiftCard === true) {
      return {
        show: `${language.say("wayPrepaid")}, ${language.money(price - feeAmount, asset)}`,
        when: language.say("giftCardUse"),
        startsAt: show.startsAt,
        hall: language.say(code === "" ? "giftCardPending" : "giftCardHint"),
        place: code,
        facts: [],
        code,
        ticketId,
      };
    }
    const span = spanOf(ticket.openings);
    return {
      show: show.name,
      when:
        span === undefined
          ? whenOf(language, performance)
          : language.period(span.opensAt, span.closesAt, timeZone),
      startsAt: span?.opensAt ?? show.startsAt,
      hall: hall.name || venue.name,
      place: ticketTitle(language, ticket),
      facts: factsOf(language, performance, ticket),
      code,
      ticketId,
    };
  });
}

/** Lists the labels and values of a ticket. Its amounts include its add-ons, with the tax of each rate. */
function factsOf(
  language: Language,
  { asset, timeZone }: Performance,
  ticket: GuestTicket,
): PrintedTicket["facts"] {
  const { orderId = "", kind, voucherCode, productNumber, openings, addOns } = ticket;
  const all = withAddOns([ticket]);
  const sumOf = (tickets: readonly GuestTicket[], key: "price" | "feeAmount" | "taxAmount"): string =>
    language.money(
      tickets.reduce((sum, each) => sum + each[key], 0),
      asset,
    );
  const discount = voucherCode ? ` · ${language.say("withCode", { code: voucherCode })}` : "";
  const taxed = all.filter(({ taxPpm, price }) => taxPpm > 0 && price > 0);
  const taxes = [...Map.groupBy(taxed, ({ taxPpm }) => taxPpm)].map(([ppm, own]) =>
    language.say("ticketTaxValue", { amount: sumOf(own, "taxAmount"), rate: language.percent(ppm) }),
  );
  const times = openings.length > 1 ? openingTexts(language, timeZone, openings) : [];
  const hasFee = all.some(({ feeAmount }) => feeAmount > 0);
  const facts: (readonly [keyof Texts, string])[] = [
    ["openingTimes", times.join("\n")],
    ["addOns", addOnText(language, timeZone, addOns, LISTED_LINES_MAX - times.length)],
    ["ticketPrice", `${sumOf(all, "price")}${discount}`],
    ["ticketKind", isPriceType(productNumber) ? kind || language.say("normalPrice") : ""],
    ["serviceFee", hasFee ? language.say("feeIncluded", { amount: sumOf(all, "feeAmount") }) : ""],
    ["ticketTax", taxes.join("\n")],
    ["ticketOrder", orderId],
  ];
  return facts.filter(([, value]) => value !== "").map(([key, value]) => [language.say(key), value]);
}

/** Lists add-ons with their times. Many of them get fewer details, because the code must stay on the page. */
function addOnText(
  language: Language,
  timeZone: string,
  addOns: readonly GuestTicket[],
  linesMax: number,
): string {
  const groups = [...Map.groupBy(addOns, ({ place }) => place.name)].map(([name, own]) => ({
    name: own.length > 1 ? `${own.length} × ${name}` : name,
    times: openingTexts(language, timeZone, own[0]!.openings),
  }));
  const lines = groups.flatMap(({ name, times }) => [name, ...times]);
  const lineCount = lines.reduce((sum, line) => sum + Math.ceil(line.length / FACT_LINE_LENGTH), 0);
  if (lineCount <= linesMax) return lines.join("\n");
  const names = groups.map(({ name }) => name).join("; ");
  const lengthMax = (linesMax - 1) * FACT_LINE_LENGTH;
  return names.length > lengthMax ? `${names.slice(0, lengthMax).toWellFormed()}…` : names;
}
