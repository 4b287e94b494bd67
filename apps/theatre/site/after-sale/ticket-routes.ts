import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { isPriceType } from "@lockstep/domain/ticketing/products/product";
import { RejectedError } from "@lockstep/gateway/problem";
import {
  type GuestTicket,
  isOwnTicket,
  purchasesOf,
  type TicketsOfPerformance,
  withAddOns,
} from "../guest-tickets.ts";
import { noticeFromQuery } from "../query-notice.ts";
import { pageIn } from "../pages/listings.ts";
import type { Performance } from "../programme.ts";
import { FORM, PAGE } from "../route-options.ts";
import type { Site } from "../site.ts";
import { changePage, exchangePage, giftLinkPage, returnPage } from "./change-page.ts";
import { type Gifts, revisionOf } from "./gifts.ts";
import {
  isChangeable,
  obstacleToExchange,
  obstacleToLeaving,
  obstacleToReturn,
  refundFor,
  returnableUntil,
  returnFee,
  startOf,
  takeBack,
} from "./returns.ts";
import { sayingOf } from "../refusals.ts";
import { allOffers } from "../../client/whole-lists.ts";

const DATES_A_PAGE = 20;

interface TicketRoute {
  readonly Params: { readonly showId: string };
  readonly Querystring: {
    readonly said?: string;
    readonly page?: string;
    readonly ticket?: string | readonly string[];
  };
  readonly Body: URLSearchParams;
}

/** Tickets that a guest has chosen, all of one show. */
interface Choice {
  readonly held: TicketsOfPerformance;
  /** With the add-ons of each, which are returned and transferred along. */
  readonly tickets: readonly GuestTicket[];
  /** The same without these add-ons. */
  readonly picked: readonly GuestTicket[];
  /** Of the picked ones. */
  readonly ticketIds: readonly string[];
}

/** Pages and forms by which guests give back, exchange, pass on and offer their tickets. */
export function ticketRoutes(app: FastifyInstance, site: Site, gifts: Gifts): void {
  const { guests, programme } = site;

  /** Finds the tickets that a request names among those of the guest; all of the show if it names none. */
  async function choiceIn(
    request: FastifyRequest<TicketRoute>,
    named: readonly string[],
  ): Promise<Choice | undefined> {
    const { performances } = await purchasesOf(site, request);
    const found = performances.find(
      ({ performance }) => String(performance.show.showId) === request.params.showId,
    );
    const own = found?.tickets.filter((ticket) => isOwnTicket(found.performance, ticket)) ?? [];
    const isNamed = ({ ticketId }: GuestTicket): boolean => named.length === 0 || named.includes(ticketId);
    const picked = own.flatMap((ticket) => (isNamed(ticket) ? [ticket] : ticket.addOns.filter(isNamed)));
    if (found === undefined || picked.length === 0) return undefined;
    const ticketIds = picked.map(({ ticketId }) => ticketId);
    return { held: { ...found, tickets: own }, tickets: withAddOns(picked), picked, ticketIds };
  }

  app.get<TicketRoute>("/tickets/:showId", PAGE, async (request, reply) => {
    const choice = await choiceIn(request, []);
    if (choice === undefined) return reply.redirect("/tickets", 303);
    const { held, ticketIds } = choice;
    const { showId } = held.performance.show;
    const offers = await allOffers(site.staff, showId);
    const { revision } = await site.staff.query("ticketing.ticket", { ticketId: ticketIds[0]! });
    const visit = site.visit(request, [held.performance]);
    const deadlines = withAddOns(held.tickets).flatMap(
      (ticket) =>
        returnableUntil(site.venue, held.performance, startOf(withAddOns([ticket])), site.nowUs) ?? [],
    );
    const page = changePage(visit, {
      held,
      mayOffer: site.takesMoney,
      mayWithdrawLinks: revision !== undefined,
      said: noticeFromQuery(site, request, [held.performance]),
      returnableUntil: deadlines.length === 0 ? undefined : Math.min(...deadlines),
      isChangeable: isChangeable(held.performance, site.nowUs),
      fee: returnFee(site.venue, held.performance),
      offeredIds: new Set(offers.map(({ ticketId }) => ticketId).filter((id) => ticketIds.includes(id))),
    });
    return site.send(request, reply, page);
  });

  /** Adds a form that changes the chosen tickets. @param act returns the address of the next page */
  const change = (
    name: string,
    act: (choice: Choice, request: FastifyRequest<TicketRoute>) => Promise<string>,
  ): void => {
    app.post<TicketRoute>(`/tickets/:showId/${name}`, FORM, async (request, reply) => {
      const named = request.body.getAll("ticket");
      if (named.length === 0) return reply.redirect(`/tickets/${request.params.showId}?said=noneChosen`, 303);
      const choice = await choiceIn(request, named);
      if (choice === undefined) return reply.redirect("/tickets", 303);
      try {
        return await reply.redirect(await act(choice, request), 303);
      } catch (error) {
        const said = sayingOf(site, site.visit(request).language, error);
        return reply.redirect(`/tickets/${request.params.showId}?said=${said}`, 303);
      }
    });
  };
  const refusal = ({ held }: Choice, said: string): string =>
    `/tickets/${held.performance.show.showId}?said=${said}`;
  const withTickets = (path: string, ticketIds: readonly string[]): string =>
    `${path}?${ticketIds.map((ticketId) => `ticket=${ticketId}`).join("&")}`;
  const obstacleToRefund = ({ held, tickets }: Choice): string | undefined =>
    returnableUntil(site.venue, held.performance, startOf(tickets), site.nowUs) === undefined
      ? "returnsClosed"
      : (obstacleToReturn(site.venue, tickets) ?? obstacleToLeaving(held, tickets));
  change("return", async (choice, { body }) => {
    const { held, tickets, ticketIds } = choice;
    const obstacle = obstacleToRefund(choice);
    if (obstacle !== undefined) return refusal(choice, obstacle);
    const fee = returnFee(site.venue, held.performance);
    const question = withTickets(`/tickets/${held.performance.show.showId}/return`, ticketIds);
    if (!body.has("amount")) return question;
    const amount = await refundFor(site.staff, tickets, fee);
    if (body.get("amount") !== String(amount)) return `${question}&said=amountChanged`;
    await takeBack(site.staff, tickets, fee);
    return "/tickets?said=givenBack";
  });
  change("withdraw-links", async ({ tickets }) => {
    for (const [accountId, own] of Map.groupBy(tickets, (ticket) => ticket.accountId)) {
      const { office } = await guests.ownerOf(accountId);
      await office.command("ticketing.withdraw-transfers", {
        tickets: own.map(({ ticketId }) => ({ ticketId })),
      });
    }
    return "/tickets?said=linksWithdrawn";
  });
  change("offer", async ({ held, tickets }) => {
    if (!site.takesMoney) return `/tickets/${held.performance.show.showId}`;
    if (tickets.some(({ parentTicketId }) => parentTicketId !== undefined)) {
      return `/tickets/${held.performance.show.showId}?said=addOnParted`;
    }
    for (const { ticketId, accountId, price } of tickets) {
      const { office } = await guests.ownerOf(accountId);
      await office.command("ticketing.offer-ticket", { ticketId, price }).catch((error: unknown) => {
        if (!(error instanceof RejectedError) || error.code !== "PRICE_ABOVE_CAP") throw error;
        // The guest bought it from another one for less.
        return office.command("ticketing.offer-ticket", { ticketId, price: Number(error.problem.value) });
      });
    }
    return "/tickets?said=offered";
  });
  change("withdraw", async ({ tickets }) => {
    for (const { ticketId, accountId } of tickets) {
      await (
        await guests.ownerOf(accountId)
      ).office.command("ticketing.offer-ticket", { ticketId, price: 0 });
    }
    return "/tickets?said=withdrawn";
  });
  change("exchange", async ({ held, ticketIds }) =>
    withTickets(`/tickets/${held.performance.show.showId}/exchange`, ticketIds),
  );
  change("gift", async ({ held, ticketIds }) =>
    withTickets(`/tickets/${held.performance.show.showId}/gift`, ticketIds),
  );

  /** Adds a page about the tickets that its address names. */
  const page = (
    name: string,
    obstacleTo: (choice: Choice) => string | undefined,
    answer: (
      choice: Choice,
      request: FastifyRequest<TicketRoute>,
      reply: FastifyReply,
    ) => Promise<FastifyReply>,
  ): void => {
    app.get<TicketRoute>(`/tickets/:showId/${name}`, PAGE, async (request, reply) => {
      const choice = await choiceIn(request, [request.query.ticket ?? []].flat());
      if (choice === undefined) return reply.redirect("/tickets", 303);
      const obstacle = obstacleTo(choice);
      return obstacle === undefined
        ? answer(choice, request, reply)
        : reply.redirect(refusal(choice, obstacle), 303);
    });
  };
  page("return", obstacleToRefund, async ({ held: { performance }, tickets }, request, reply) => {
    const amount = await refundFor(site.staff, tickets, returnFee(site.venue, performance));
    const said = noticeFromQuery(site, request);
    return site.send(request, reply, returnPage(site.visit(request), performance, tickets, amount, said));
  });
  page("gift", obstacleToGift, async ({ held, tickets }, request, reply) => {
    const { principalId, accountId } = await guests.ownerOf(tickets[0]!.accountId);
    const { showId } = held.performance.show;
    const given = await Promise.all(
      tickets.map(async ({ ticketId }) => ({
        ticketId,
        revision: revisionOf(await site.staff.query("ticketing.ticket", { ticketId })),
      })),
    );
    const key = gifts.keyFor({ principalId, accountId, showId, tickets: given });
    const visit = site.visit(request);
    return site.send(request, reply, giftLinkPage(visit, `${visit.origin}/gifts/${key}`));
  });
  page("exchange", obstacleToSwap, async ({ held, tickets, ticketIds }, request, reply) => {
    const page = pageIn(request.query.page);
    const { name, showId: ownId } = held.performance.show;
    const season = await programme.season();
    const areProducts = !isPriceType(tickets[0]!.productNumber);
    const dates = areProducts ? season.datesOf(name) : season.startingWith(name, page * DATES_A_PAGE + 1);
    // Add-ons cannot move to another date.
    if (
      areProducts &&
      (dates.length < 2 || tickets.some(({ parentTicketId }) => parentTicketId !== undefined))
    ) {
      return reply.redirect(withTickets(`/shows/${ownId}`, ticketIds), 303);
    }
    const listings = await programme.listings(dates.slice((page - 1) * DATES_A_PAGE, page * DATES_A_PAGE));
    const onSale = listings.filter(
      ({ showId, phase, freeCount }) =>
        phase === "onSale" && (freeCount >= ticketIds.length || (areProducts && showId === ownId)),
    );
    const performances = await Promise.all(onSale.map(({ showId }) => programme.performance(showId)));
    const entries = performances.filter(
      (performance) =>
        areExchangeable(held.performance, performance) && (areProducts || !performance.isEvent),
    );
    const paged = { entries, page, hasMore: dates.length > page * DATES_A_PAGE };
    return site.send(request, reply, exchangePage(site.visit(request, [held.performance]), paged, ticketIds));
  });
}

const obstacleToOneCommand = ({ tickets }: Choice): "oneOrderOnly" | undefined =>
  tickets.some(({ accountId }) => accountId !== tickets[0]!.accountId) ? "oneOrderOnly" : undefined;

const obstacleToGift = (choice: Choice): string | undefined =>
  choice.picked.some(({ parentTicketId }) => parentTicketId !== undefined)
    ? "addOnParted"
    : obstacleToOneCommand(choice);

function obstacleToSwap(choice: Choice): string | undefined {
  const kinds = choice.picked.map(({ productNumber, parentTicketId }) =>
    isPriceType(productNumber) ? "place" : parentTicketId === undefined ? "product" : "add-on",
  );
  if (new Set(kinds).size > 1) return "exchangeOneKind";
  return obstacleToOneCommand(choice) ?? obstacleToExchange(choice.picked);
}

/** True if tickets for one performance can be exchanged for the other: both have the same payee and currency. */
function areExchangeable({ show: from }: Performance, { show: to }: Performance): boolean {
  return from.payeeAccountId === to.payeeAccountId && from.assetId === to.assetId;
}
