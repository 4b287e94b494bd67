import { createReadStream } from "node:fs";
import type { FastifyError, FastifyReply } from "fastify";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { toProblem } from "@lockstep/gateway/requests/to-problem";
import type {} from "@lockstep/host/node-plugin"; // app.secretFor
import { provideEmailEffects } from "../emails/email-effects.ts";
import { giftRoutes } from "./after-sale/gift-routes.ts";
import { Gifts } from "./after-sale/gifts.ts";
import { ticketSwapRoutes } from "./after-sale/ticket-swap-routes.ts";
import { ticketRoutes } from "./after-sale/ticket-routes.ts";
import { cartRoutes } from "./cart-routes.ts";
import { type Picture, readVenue } from "./venue.ts";
import { notice } from "./layout.ts";
import { offerRoutes } from "./other-ways/offers.ts";
import { subscriptionRoutes } from "./other-ways/subscriptions.ts";
import { waitingListRoutes } from "./other-ways/waiting-list.ts";
import { programmePage } from "./pages/programme.ts";
import { receiptRoutes } from "./receipt-routes.ts";
import { PAGE } from "./route-options.ts";
import { showRoutes } from "./show-routes.ts";
import { Site } from "./site.ts";

const RETRY_S = 5;

/**
 * Public site of a theatre at `/`: its programme, a page for each show, and tickets for guests without an API key.
 *
 * @param folder settings, texts and pictures of the venue
 * @throws CodedError SITE_FOLDER
 */
export function theatreSite(folder: string): GatewayPlugin {
  return async (app) => {
    const { publicUrl } = app;
    const venue = { ...readVenue(folder), ...(publicUrl !== undefined && { url: publicUrl }) };
    const site = new Site(app, venue);
    provideEmailEffects(app, site);
    if (app.nodeOptions.production && app.nodeOptions.mail === undefined) {
      app.log.warn("guests get no mails and no tickets by mail: without --mail, these stay in the outbox");
    }
    app.removeAllContentTypeParsers(); // Handlers read forms only.
    app.addHook("preValidation", async (request) => void (request.body ??= new URLSearchParams()));
    app.addContentTypeParser(
      "application/x-www-form-urlencoded",
      { parseAs: "string" },
      (_request, body, done) => done(null, new URLSearchParams(body as string)),
    );
    app.setErrorHandler<FastifyError>((error, request, reply) => {
      const { status, code } = toProblem(error, app.log);
      const { language } = site.visit(request);
      const key = code === "UNKNOWN_SHOW" ? "unknownShow" : code === "RATE_LIMITED" ? "tooMany" : "trouble";
      const isGone = status === 404;
      const title = isGone ? language.say("notFound") : venue.name;
      // While the nodes elect a leader, a page that only reads tries again by itself.
      const refreshS = status >= 500 && request.method === "GET" ? RETRY_S : undefined;
      return site.send(request, reply.code(status), { title, refreshS, body: notice(language.say(key)) });
    });

    app.get("/", PAGE, async (request, reply) => {
      const shows = await site.programme.coming();
      const performances = await Promise.all(shows.map(({ showId }) => site.programme.performance(showId)));
      const series = await site.programme.series();
      return site.send(request, reply, programmePage(site.visit(request), performances, series));
    });
    app.get("/logo", PAGE, (_request, reply) => sendPicture(reply, venue.logo));
    app.get<{ Params: { showId: string } }>("/shows/:showId/picture", PAGE, async ({ params }, reply) => {
      const { show } = await site.programme.performance(Number(params.showId));
      return sendPicture(reply, venue.pictureOf(show.name));
    });
    showRoutes(app, site);
    cartRoutes(app, site);
    receiptRoutes(app, site);
    const gifts = new Gifts(app.secretFor("gifts of tickets"));
    ticketRoutes(app, site, gifts);
    ticketSwapRoutes(app, site);
    giftRoutes(app, site, gifts);
    offerRoutes(app, site);
    waitingListRoutes(app, site);
    subscriptionRoutes(app, site);
  };
}

function sendPicture(reply: FastifyReply, picture: Picture | undefined): FastifyReply | void {
  if (picture === undefined) return reply.callNotFound();
  return reply
    .type(picture.type)
    .header("cache-control", "public, max-age=3600")
    .header("content-security-policy", "default-src 'none'; style-src 'unsafe-inline'") // Drawings have styles.
    .send(createReadStream(picture.path));
}
