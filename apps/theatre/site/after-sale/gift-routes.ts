import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { RejectedError } from "@lockstep/gateway/problem";
import { notice } from "../layout.ts";
import { complaintOf, contactFields, contactIn, isComplete, NO_CONTACT } from "../pages/contact.ts";
import { GUEST_FORM, PAGE } from "../route-options.ts";
import type { Site } from "../site.ts";
import { giftPage } from "./change-page.ts";
import type { Gifts } from "./gifts.ts";

interface GiftRoute {
  readonly Params: { readonly "*": string };
  readonly Body: URLSearchParams;
}

/** Pages on which people take the tickets that a guest passes on. A key names them all, and is too long for a parameter. */
export function giftRoutes(app: FastifyInstance, site: Site, gifts: Gifts): void {
  const { guests, programme } = site;

  async function sendGift(
    request: FastifyRequest<GiftRoute>,
    reply: FastifyReply,
    contact = NO_CONTACT,
  ): Promise<FastifyReply> {
    const gift = gifts.read(request.params["*"]);
    if (gift === undefined) return reply.callNotFound() as unknown as FastifyReply;
    const visit = site.visit(request);
    const performance = await programme.performance(gift.showId);
    const fields = [
      contact !== NO_CONTACT && notice(visit.language.say(complaintOf(contact))),
      contactFields(visit, contact),
    ];
    return site.send(request, reply, giftPage(visit, performance, gift.ticketIds.length, fields));
  }

  app.get<GiftRoute>("/gifts/*", PAGE, (request, reply) => sendGift(request, reply));

  app.post<GiftRoute>("/gifts/*", GUEST_FORM, async (request, reply) => {
    const gift = gifts.read(request.params["*"]);
    const contact = contactIn(request.body);
    if (gift === undefined || !isComplete(contact)) return sendGift(request, reply, contact);
    const guest = await guests.welcome(request, reply);
    await site.introduce(request, guest, contact); // The friend's order takes it.
    try {
      const { orderId } = await guests.officeOf(gift.principalId).command("ticketing.transfer-tickets", {
        toAccountId: guest.accountId,
        tickets: gift.ticketIds.map((ticketId) => ({ ticketId })),
      });
      // Since version 4, the new order has an email of its own.
      if (orderId === undefined) {
        await site.staff.command("ticketing.send-tickets-again", { mail: contact.mail });
      }
    } catch (error) {
      // Another person was first, or the friend has changed the tickets meanwhile.
      if (error instanceof RejectedError) return reply.redirect("/tickets?said=refused", 303);
      throw error;
    }
    return reply.redirect("/tickets?said=thanks", 303);
  });
}
