import type { FastifyInstance } from "fastify";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import type {} from "@lockstep/host/node/node-plugin"; // app.secretFor
import { provideEmailEffects } from "../emails/email-effects.ts";
import { sendUntilVersion4 } from "../legacy/mail-sender.ts";
import { giftRoutes } from "./after-sale/gift-routes.ts";
import { Gifts } from "./after-sale/gifts.ts";
import { ticketSwapRoutes } from "./after-sale/ticket-swap-routes.ts";
import { ticketRoutes } from "./after-sale/ticket-routes.ts";
import { AttendeeLinks } from "./attendees/attendee-links.ts";
import { attendeeRoutes } from "./attendees/attendee-routes.ts";
import { cartRoutes } from "./cart-routes.ts";
import { contentRoutes, pictureRoutes } from "./content-routes.ts";
import { answerErrorsWithPages } from "./error-pages.ts";
import { LiveVenue } from "./live-venue.ts";
import { offerRoutes } from "./other-ways/offers.ts";
import { subscriptionRoutes } from "./other-ways/subscriptions.ts";
import { waitingListRoutes } from "./other-ways/waiting-list.ts";
import { productRoutes } from "./products/product-routes.ts";
import { programmeRoutes } from "./programme-routes.ts";
import { receiptRoutes } from "./receipt-routes.ts";
import { showRoutes } from "./show-routes.ts";
import { Site } from "./site.ts";
import { orderRoutes } from "./order-routes.ts";
import { paymentRoutes } from "./payment-routes.ts";

/**
 * Public site of a theatre at `/`: its programme, a page for each show, and tickets for guests without an API key.
 *
 * @param folder settings, texts and pictures of the venue
 * @throws CodedError SITE_FOLDER
 */
export function theatreSite(folder: string): GatewayPlugin {
  return async (app) => {
    const venue = LiveVenue.of(app.cluster, folder, app.publicUrl, app.brand);
    for (const problem of venue.folder.problems) app.log.warn(problem);
    if (!venue.folder.hasSettings) {
      app.log.warn(
        `${folder} has no site.json: the default settings apply. If it is a volume, check that it is mounted`,
      );
    }
    if (app.nodeOptions.production && app.nodeOptions.mail === undefined) {
      app.log.warn("guests get no emails: they wait until the nodes start with --mail");
    }
    await serveSite(app, venue, folder);
  };
}

/** Adds the pages of a venue's site, and sends its emails. @param folder undefined for a venue without files */
export async function serveSite(app: FastifyInstance, venue: LiveVenue, folder?: string): Promise<void> {
  const site = new Site(app, venue);
  provideEmailEffects(
    app,
    site,
    // @before ticketing 4
    sendUntilVersion4(app, site),
  );
  await app.register(contentRoutes(site, folder));
  await app.register(publicPages(site));
}

function publicPages(site: Site): GatewayPlugin {
  return async (app) => {
    app.removeAllContentTypeParsers(); // Handlers read forms only.
    app.addHook("preValidation", async (request) => {
      request.body ??= new URLSearchParams();
      await site.liveVenue.refresh();
      if ("addsEntry" in request.routeOptions.config) await site.limits.countEntry(request);
    });
    app.addContentTypeParser(
      "application/x-www-form-urlencoded",
      { parseAs: "string" },
      (_request, body, done) => done(null, new URLSearchParams(body as string)),
    );
    answerErrorsWithPages(app, site);
    programmeRoutes(app, site);
    pictureRoutes(app, site);
    showRoutes(app, site);
    productRoutes(app, site);
    cartRoutes(app, site);
    paymentRoutes(app, site);
    orderRoutes(app, site);
    receiptRoutes(app, site);
    const gifts = new Gifts(app.secretFor("gifts of tickets"));
    ticketRoutes(app, site, gifts);
    ticketSwapRoutes(app, site);
    giftRoutes(app, site, gifts);
    attendeeRoutes(app, site, new AttendeeLinks(site, app.secretFor("links for attendees")));
    offerRoutes(app, site);
    waitingListRoutes(app, site);
    subscriptionRoutes(app, site);
  };
}
