import type { FastifyInstance } from "fastify";
import { Bills } from "../books/bills.ts";
import { html } from "@lockstep/host/pages/html";
import { PAGE } from "./route-options.ts";
import type { Site } from "./site.ts";

const RECEIPTS_A_PAGE = 20;

/** Numbered receipts of a guest, the newest first. A node without history has none. */
export function receiptRoutes(app: FastifyInstance, site: Site): void {
  const { history: hasHistory = true } = app.nodeOptions;
  app.get<{ Querystring: { cursor?: string } }>("/receipts", PAGE, async (request, reply) => {
    const { venue, language } = site.visit(request);
    const guest = hasHistory ? await site.guests.find(request) : undefined;
    const { cursor } = request.query;
    const page = await guest?.office.query("ticketing.customer-receipts", {
      accountId: guest.accountId,
      pageSize: RECEIPTS_A_PAGE,
      ...(cursor !== undefined && { cursor }),
    });
    const bills = await new Bills(site.staff, venue, language).receipts(page?.receipts ?? []);
    const body =
      bills.length === 0
        ? html`<p>${language.say("noReceipts")}</p>`
        : html`<button class="quiet" data-prints hidden>${language.say("print")}</button> ${bills}
            ${page?.cursor !== undefined && html`<p><a href="/receipts?cursor=${page.cursor}">${language.say("olderReceipts")}</a></p>`}`;
    return site.send(request, reply, { title: language.say("receipts"), body });
  });
}
