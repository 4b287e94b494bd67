import type { House } from "../site/house.ts";
import type { TicketsOfEvening } from "../site/guest-tickets.ts";
import type { Language } from "../site/language.ts";
import type { Site } from "../site/site.ts";
import { type CalendarEntry, calendarFile } from "./calendar-entry.ts";
import { type Letterhead, type PrintedTicket, ticketDocument } from "./ticket-document.ts";

/** Makes the PDF with a guest's tickets. */
export function printTickets(
  site: Site,
  language: Language,
  evenings: readonly TicketsOfEvening[],
): Promise<Buffer> {
  return ticketDocument(
    letterheadOf(site, language),
    evenings.flatMap((one) => printedOf(language, one)),
  );
}

/** Makes the file with a guest's tickets for Apple Wallet; undefined if the house has no certificate for it. */
export async function passesOf(
  site: Site,
  language: Language,
  evenings: readonly TicketsOfEvening[],
): Promise<Buffer | undefined> {
  const { passSigner } = site.house;
  if (passSigner === undefined) return undefined;
  const { walletPasses } = await import("./wallet-passes.ts");
  const tickets = evenings.flatMap((one) => printedOf(language, one));
  return walletPasses(passSigner, letterheadOf(site, language), tickets);
}

/** Makes the calendar file of shows. A show without a date has no entry; `undefined` if none has one. */
export function calendarOf(
  { house, mailer, nowUs }: Site,
  evenings: readonly Pick<TicketsOfEvening, "evening">[],
  url: string,
): string | undefined {
  const entries = evenings.flatMap(({ evening: { show, hall, timeZone } }): CalendarEntry[] => {
    const { showId, name, startsAt, phase } = show;
    if (startsAt === undefined) return [];
    const place = [hall.name, house.name, house.address].filter(Boolean).join(", ");
    return [{ showId, name, place, startsAt, timeZone, isCancelled: phase === "cancelled", url }];
  });
  return entries.length === 0
    ? undefined
    : calendarFile(entries, { name: house.name, email: mailer.from }, nowUs / 1_000);
}

function letterheadOf({ house }: Site, language: Language): Letterhead {
  const { printedLogo, printedFont: font } = house;
  return { ...house, logo: printedLogo?.path, font, terms: inLanguage(house.terms, language, house) };
}

/** Returns a setting's text in a language, or else in that of the house. */
function inLanguage(text: House["terms"], { code }: Language, { language }: House): string | undefined {
  return typeof text === "object" ? (text[code] ?? text[language]) : text;
}

function printedOf(language: Language, { evening, tickets }: TicketsOfEvening): PrintedTicket[] {
  const { show, hall, asset, timeZone } = evening;
  const { startsAt, taxPpm = 0 } = show;
  return tickets.map(({ ticketId, place, price, feeAmount, taxAmount, kind, code }) => {
    const fee = language.say("feeIncluded", { amount: language.money(feeAmount, asset) });
    const tax = language.say("ticketTaxValue", {
      amount: language.money(taxAmount, asset),
      rate: language.percent(taxPpm),
    });
    return {
      show: show.name,
      when: startsAt === undefined ? language.say("withoutDate") : language.moment(startsAt, timeZone),
      startsAt,
      hall: hall.name,
      place,
      facts: [
        [language.say("ticketPrice"), language.money(price, asset)],
        [language.say("ticketKind"), kind === "" ? language.say("normalPrice") : kind],
        ...(feeAmount > 0 ? [[language.say("serviceFee"), fee] as const] : []),
        ...(taxPpm > 0 && price > 0 ? [[language.say("ticketTax"), tax] as const] : []),
      ],
      code,
      ticketId,
    };
  });
}
