import type { FastifyInstance } from "fastify";
import { isPriceType } from "@lockstep/domain/ticketing/products/product";
import type { ticketing } from "../../client/index.ts";
import { type Html, html } from "@lockstep/host/features/pages/html";
import type { Visit } from "../layout.ts";
import { LOCAL, unlessRejected } from "../office.ts";
import { complaintOf, type Contact, contactFields, contactIn, isComplete } from "../pages/contact.ts";
import { answerProved } from "../proved-request.ts";
import type { Performance } from "../programme.ts";
import { GUEST_FORM } from "../route-options.ts";
import type { Site } from "../site.ts";

interface OfferRoute {
  readonly Params: { readonly showId: string };
  readonly Body: URLSearchParams;
}

export type Offer = ticketing.OfferList["offers"][number] & {
  /** Such as `Stalls A 12`, or the name of a product. */
  readonly name: string;
};

/** Lists the tickets for a show that their holders offer. */
export async function namedOffers(
  { programme, staff }: Site,
  { show, sections, products }: Performance,
): Promise<Offer[]> {
  const hasProducts = products.some(({ productNumber }) => !isPriceType(productNumber));
  const named = (await programme.offers(show.showId)).map(async (offer) => {
    const { ticketId, sectionNumber, seat, rowName = "", label = "" } = offer;
    const ticket =
      hasProducts && seat === undefined
        ? await unlessRejected(staff.query("ticketing.ticket", { ticketId }, LOCAL), "UNKNOWN_TICKET")
        : undefined;
    const place = `${sections[sectionNumber - 1]?.name ?? ""} ${rowName} ${label}`.trim();
    return { ...offer, name: ticket?.productName || place };
  });
  return Promise.all(named);
}

/** Form with the tickets that other guests offer. */
export function offersForm(
  visit: Visit,
  { show, asset }: Performance,
  offers: readonly Offer[],
  contact: Contact,
): Html {
  const { language } = visit;
  return html`<form class="cart" method="post" action="/shows/${show.showId}/buy-offer">
    <h2>${language.say("fromGuests")}</h2>
    ${contactFields(visit, contact)}
    ${offers.map(({ ticketId, price, name: place }) => {
      const amount = language.money(price, asset);
      const text = language.say("buyOffer", { place, amount });
      return html`<button class="quiet" name="offer" value="${ticketId}-${price}">${text}</button>`;
    })}
  </form>`;
}

export function offerRoutes(app: FastifyInstance, site: Site): void {
  app.post<OfferRoute>("/shows/:showId/buy-offer", GUEST_FORM, async (request, reply) => {
    const { body: form, params } = request;
    const [ticketId = "", price] = (form.get("offer") ?? "").split("-");
    const contact = contactIn(form);
    const page = `/shows/${params.showId}`;
    if (!isComplete(contact)) return reply.redirect(`${page}?refused=${complaintOf(contact)}`, 303);
    if (!site.takesMoney) return reply.redirect(page, 303);
    if ((await site.programme.performance(Number(params.showId))).isOver) return reply.redirect(page, 303);
    const guest = await site.guests.welcome(request, reply);
    await site.introduce(request, guest, contact);
    const { accountId, office } = guest;
    return answerProved(site, request, reply, guest, {
      async act() {
        const { paymentId } = await office.command("ticketing.buy-offer", {
          ticketId,
          accountId,
          price: Number(price),
        });
        return paymentId === undefined ? "/tickets?said=thanks" : `/payments/${paymentId}`;
      },
      refused: (query) => `${page}?${query.toString()}`,
    });
  });
}
