import type { FastifyInstance, FastifyRequest } from "fastify";
import {
  type GuestTicket,
  isOwnTicket,
  purchasesOf,
  type TicketsOfPerformance,
  withAddOns,
} from "../guest-tickets.ts";
import { notice } from "../layout.ts";
import { isPriceType } from "@lockstep/domain/ticketing/products/product";
import { isPublic, nameWithOption, productOf, startOfLines } from "../products/catalogue.ts";
import { answerProved } from "../proved-request.ts";
import { refusalQuery } from "../refusals.ts";
import { FORM, PAGE } from "../route-options.ts";
import type { Site } from "../site.ts";
import { confirmPage } from "./ticket-swap-page.ts";
import { obstacleToExchange, obstacleToLeaving, startOf } from "./returns.ts";
import type { Guest } from "../guests.ts";

interface ExchangeRoute {
  readonly Params: { readonly showId: string };
  readonly Querystring: Readonly<Record<string, string | readonly string[]>>;
  readonly Body: URLSearchParams;
}

/** Page with the difference in price of an exchange, and the form that confirms it. */
export function ticketSwapRoutes(app: FastifyInstance, site: Site): void {
  const { guests, programme } = site;

  /** Finds the tickets of a swap, and their holder. @returns the page that refuses, unless the visitor may exchange them all */
  async function ticketsIn(
    request: FastifyRequest<ExchangeRoute>,
    swap: SwapRequest,
  ): Promise<{ readonly guest: Guest; readonly held: readonly GuestTicket[] } | string> {
    const { performances } = await purchasesOf(site, request);
    if (performances.length === 0) return "/tickets";
    const named = ({ performance, tickets }: TicketsOfPerformance): GuestTicket[] =>
      withAddOns(tickets).filter(
        (ticket) => isOwnTicket(performance, ticket) && swap.ticket.includes(ticket.ticketId),
      );
    const held = performances.flatMap(named);
    if (startOf(held) <= site.nowUs) return "/tickets?said=showBegun";
    const { productNumber } = placesOf(swap);
    // With another seat or option, a ticket stays in its group.
    const leaving = (one: TicketsOfPerformance): GuestTicket[] =>
      named(one).filter(
        (ticket) =>
          one.performance.show.showId !== Number(request.params.showId) ||
          (productNumber !== undefined && productNumber !== ticket.productNumber),
      );
    const obstacle =
      held.length === 0 || held.length < new Set(swap.ticket).size
        ? "ticketGone"
        : (obstacleToExchange(held) ??
          performances.map((one) => obstacleToLeaving(one, leaving(one))).find(Boolean));
    return obstacle === undefined
      ? { guest: await guests.ownerOf(held[0]!.accountId), held }
      : `/tickets?said=${obstacle}`;
  }

  app.get<ExchangeRoute>("/shows/:showId/exchange", PAGE, async (request, reply) => {
    const swap = readSwapRequest(new URL(request.url, "http://site").searchParams);
    const found = await ticketsIn(request, swap);
    if (typeof found === "string") return reply.redirect(found, 303);
    const { guest, held } = found;
    const showId = Number(request.params.showId);
    try {
      const price = await guest.office.query("ticketing.exchange-price", { showId, ...placesOf(swap) });
      const performance = await programme.unlockedFor(guest, await programme.performance(showId));
      const visit = site.visit(request, [performance]);
      const { productNumber = held[0]!.productNumber, sectionNumber } = placesOf(swap);
      const product = isPriceType(productNumber) ? undefined : productOf(performance, productNumber);
      // The price is quoted for any product, but the name of one that the guest cannot have is secret.
      if (
        product !== undefined &&
        !isPublic(product) &&
        held.some((each) => each.productNumber !== productNumber)
      ) {
        return await reply.redirect(
          addressOf(showId, swap, new URLSearchParams({ refused: "PRODUCT_NOT_ON_SALE" })),
          303,
        );
      }

      const page = confirmPage(visit, {
        performance,
        startsAt: startOfLines(performance, [{ productNumber, sectionNumber }]),
        old: held.map(({ place }) => visit.language.place(place)),
        places: await Promise.all(
          swap.seat.map(async (seat) =>
            visit.language.place(await programme.placeOf(performance, Number(seat))),
          ),
        ),
        section:
          product === undefined
            ? performance.sections.find(({ number }) => number === sectionNumber)?.name
            : nameWithOption(performance, product, sectionNumber),
        fields: fieldsOf(swap),
        takesMoney: site.takesMoney,
        difference: price.paidAmount - price.refundedAmount,
        said: "changed" in request.query ? notice(visit.language.say("exchangeChanged")) : undefined,
      });
      return await site.send(request, reply, page);
    } catch (error) {
      return reply.redirect(addressOf(showId, swap, refusalQuery(error)), 303);
    }
  });

  app.post<ExchangeRoute>("/shows/:showId/exchange", FORM, async (request, reply) => {
    const swap = readSwapRequest(request.body);
    const found = await ticketsIn(request, swap);
    if (typeof found === "string") return reply.redirect(found, 303);
    const { guest } = found;
    const showId = Number(request.params.showId);
    const difference = Number(request.body.get("difference") ?? Number.NaN);
    const unconfirmed = addressOf(`${showId}/exchange`, swap, new URLSearchParams({ changed: "" }));
    if (!Number.isSafeInteger(difference)) return reply.redirect(unconfirmed, 303);
    if ((await programme.performance(showId)).isOver) return reply.redirect("/tickets?said=saleClosed", 303);
    return answerProved(site, request, reply, guest, {
      async act() {
        const exchange = { showId, difference, ...placesOf(swap) };
        const { paymentId } = await guest.office.command("ticketing.exchange-tickets", exchange);
        return paymentId === undefined ? "/tickets?said=exchanged" : `/payments/${paymentId}`;
      },
      refused: (query) =>
        query.get("refused") === "PRICE_CHANGED" ? unconfirmed : addressOf(showId, swap, query),
    });
  });
}

/** Tickets and new places of an exchange, as the forms name them. */
interface SwapRequest {
  readonly ticket: readonly string[];
  readonly seat: readonly string[];
  readonly section: readonly string[];
  readonly product: readonly string[];
}

function readSwapRequest(form: URLSearchParams): SwapRequest {
  return {
    ticket: form.getAll("ticket"),
    seat: form.getAll("seat"),
    section: form.getAll("section").filter(Boolean),
    product: form.getAll("product"),
  };
}

function fieldsOf(swap: SwapRequest): [name: string, value: string][] {
  const names = ["ticket", "seat", "section", "product"] as const;
  return names.flatMap((name) => swap[name].map((value): [string, string] => [name, value]));
}

function placesOf({ ticket, seat, section: [section], product: [product] }: SwapRequest): {
  readonly tickets: readonly { readonly ticketId: string }[];
  readonly seats: readonly { readonly seat: number }[];
  readonly sectionNumber?: number;
  readonly productNumber?: number;
} {
  return {
    tickets: ticket.map((ticketId) => ({ ticketId })),
    seats: seat.map((each) => ({ seat: Number(each) })),
    ...(section !== undefined && { sectionNumber: Number(section) }),
    ...(product !== undefined && { productNumber: Number(product) }),
  };
}

/** Returns the address of a page of the show that keeps the choice. */
function addressOf(page: string | number, swap: SwapRequest, query: URLSearchParams): string {
  for (const [name, value] of fieldsOf(swap)) query.append(name, value);
  return `/shows/${page}?${query.toString()}`;
}
