import { type TicketsOfPerformance, ticketTitle, withAddOns } from "../site/guest-tickets.ts";
import { openingTexts } from "../site/products/catalogue.ts";
import type { Language } from "../site/language.ts";
import { type Performance, whenOf } from "../site/programme.ts";
import type { Reservation } from "../site/reservations.ts";
import type { EmailLine, EmailSection } from "./email-page.ts";

export function showSection(language: Language, performance: Performance, startsAt?: number): EmailSection {
  const { show, hall, isGiftCard, isEvent } = performance;
  return {
    title: show.name,
    facts: [whenOf(language, performance, startsAt), ...(isGiftCard === true || isEvent ? [] : [hall.name])],
    lines: [],
  };
}

/** @param namesOrders true if the tickets belong to several orders */
export function ticketSections(
  language: Language,
  all: readonly TicketsOfPerformance[],
  namesOrders = false,
): EmailSection[] {
  return all.map(({ performance, tickets }) => ({
    ...showSection(language, performance),
    lines: withAddOns(tickets).map((ticket) => {
      const {
        kind,
        price,
        orderId = "",
        isGift,
        isGiftCard,
        code,
        voucherCode,
        parentTicketId,
        openings,
      } = ticket;
      const parts = [
        (isGiftCard === true && code) ||
          `${parentTicketId === undefined ? "" : "+ "}${ticketTitle(language, ticket)}`,
        ...openingTexts(language, performance.timeZone, openings),
        kind,
        voucherCode && language.say("withCode", { code: voucherCode }),
        namesOrders && language.say("order", { number: orderId }),
      ];
      const amount = isGift === true ? language.say("gift") : language.money(price, performance.asset);
      return [parts.filter(Boolean).join(" · "), amount];
    }),
  }));
}

export function reservedSections(
  language: Language,
  { order, request, transfer, holds }: Reservation,
  namesOrders = false,
): EmailSection[] {
  return holds.map(({ performance, startsAt, seatCount: count, amount, places, code }) => {
    const section = showSection(language, performance, startsAt);
    const facts = namesOrders
      ? [language.say("order", { number: order.orderId }), request, ...(transfer?.text.split("\n") ?? [])]
      : [];
    const parts = [
      language.about([performance]).say("pickedSeats", { count }),
      code && language.say("withCode", { code }),
    ];
    const line = [parts.filter(Boolean).join(" · "), language.money(amount, performance.asset)] as const;
    return { ...section, facts: [...section.facts, ...facts, ...places], lines: [line] };
  });
}

/** Sums the prices of tickets; undefined for gifts, and for tickets in several currencies. */
export function totalOf(language: Language, all: readonly TicketsOfPerformance[]): EmailLine | undefined {
  const { asset } = all[0]!.performance;
  const tickets = all.flatMap((one) => withAddOns(one.tickets));
  const isMixed = all.some(({ performance }) => performance.asset.assetId !== asset.assetId);
  if (isMixed || tickets.some(({ isGift }) => isGift)) return undefined;
  return [
    language.say("total"),
    language.money(
      tickets.reduce((sum, { price }) => sum + price, 0),
      asset,
    ),
  ];
}
