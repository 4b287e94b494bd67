import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import type { ticketing } from "../../client/index.ts";
import { notice } from "../layout.ts";
import { complaintOf, contactFields, contactIn, isComplete, NO_CONTACT } from "../pages/contact.ts";
import { GUEST_FORM, PAGE } from "../route-options.ts";
import type { Site } from "../site.ts";
import { startOfLines } from "../products/catalogue.ts";
import { giftPage } from "./change-page.ts";
import { type Gift, type Gifts, revisionOf } from "./gifts.ts";
import { unlessRejected } from "../office.ts";
import { sayingOf } from "../refusals.ts";

interface GiftRoute {
  readonly Params: { readonly "*": string };
  readonly Body: URLSearchParams;
}

const ENDED = "/tickets?said=giftEnded";

/** Pages on which people take the tickets that a guest passes on. A key names them all, and is too long for a parameter. */
export function giftRoutes(app: FastifyInstance, site: Site, gifts: Gifts): void {
  const { guests, programme } = site;

  /** Reads the tickets of a link. @returns undefined if the link has ended */
  async function ticketsOf({ tickets, accountId }: Gift): Promise<ticketing.TicketDetails[] | undefined> {
    const found = await Promise.all(
      tickets.map(async ({ ticketId, revision }) => {
        const ticket = await unlessRejected(
          site.staff.query("ticketing.ticket", { ticketId }),
          "UNKNOWN_TICKET",
        );
        const isOpen =
          ticket?.status === "valid" && ticket.accountId === accountId && ticket.enteredAt === undefined;
        return isOpen && revisionOf(ticket) === revision ? ticket : undefined;
      }),
    );
    return found.every((ticket) => ticket !== undefined) ? found : undefined;
  }

  async function sendGift(
    request: FastifyRequest<GiftRoute>,
    reply: FastifyReply,
    contact = NO_CONTACT,
  ): Promise<FastifyReply> {
    const gift = gifts.read(request.params["*"]);
    if (gift === undefined) return reply.callNotFound() as unknown as FastifyReply;
    const tickets = await ticketsOf(gift);
    if (tickets === undefined) return reply.redirect(ENDED, 303);
    const visit = site.visit(request);
    const performance = await programme.performance(gift.showId);
    if (performance.show.phase === "cancelled") return reply.redirect("/tickets?said=cancelledLong", 303);
    const fields = [
      contact !== NO_CONTACT && notice(visit.language.say(complaintOf(contact))),
      contactFields(visit, contact),
    ];
    const count = tickets.filter(({ parentTicketId }) => parentTicketId === undefined).length;
    const lines = tickets.map(({ priceType = 1, sectionNumber }) => ({
      productNumber: priceType,
      sectionNumber,
    }));
    return site.send(
      request,
      reply,
      giftPage(visit, performance, count, startOfLines(performance, lines), fields),
    );
  }

  app.get<GiftRoute>("/gifts/*", PAGE, (request, reply) => sendGift(request, reply));

  app.post<GiftRoute>("/gifts/*", GUEST_FORM, async (request, reply) => {
    const gift = gifts.read(request.params["*"]);
    const contact = contactIn(request.body);
    if (gift === undefined || !isComplete(contact)) return sendGift(request, reply, contact);
    const tickets = await ticketsOf(gift);
    if (tickets === undefined) return reply.redirect(ENDED, 303);
    const guest = await guests.welcome(request, reply);
    await site.introduce(request, guest, contact); // The friend's order takes it.
    try {
      const { orderId } = await guests.officeOf(gift.principalId).command("ticketing.transfer-tickets", {
        toAccountId: guest.accountId,
        tickets: tickets.map(({ ticketId, revision }) => ({
          ticketId,
          ...(revision !== undefined && { revision }),
        })),
      });
      // Since version 4, the new order has an email of its own.
      if (orderId === undefined) {
        await site.staff.command("ticketing.send-tickets-again", { mail: contact.mail });
      }
    } catch (error) {
      const said = sayingOf(site, site.visit(request).language, error);
      return reply.redirect(said === "ticketGone" ? ENDED : `/tickets?said=${said}`, 303); // Another person was first.
    }
    return reply.redirect("/tickets?said=thanks", 303);
  });
}
