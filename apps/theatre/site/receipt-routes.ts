import type { FastifyInstance } from "fastify";
import { Bills } from "../books/bills.ts";
import { html } from "@lockstep/host/features/pages/html";
import { PAGE } from "./route-options.ts";
import type { Site } from "./site.ts";
import { purchasesOf } from "./guest-tickets.ts";

const RECEIPTS_A_PAGE = 20;

/** Numbered receipts of a guest, the newest first. A node without history has none. */
export function receiptRoutes(app: FastifyInstance, site: Site): void {
  const { history: hasHistory = true } = app.nodeOptions;
  app.get<{ Querystring: { cursor?: string } }>("/receipts", PAGE, async (request, reply) => {
    const { venue, language } = site.visit(request);
    const { guest, orders = [] } = hasHistory ? await purchasesOf(site, request) : {};
    const { cursor } = request.query;
    // The account also has the receipts of shows that have left memory, and those from before version 4.
    const own = guest?.isFromLink === true ? undefined : guest;
    const page = await own?.office.query("ticketing.customer-receipts", {
      accountId: own.accountId,
      pageSize: RECEIPTS_A_PAGE,
      ...(cursor !== undefined && { cursor }),
    });
    const others = cursor === undefined ? orders.filter(({ accountId }) => accountId !== own?.accountId) : [];
    const ofOrders = await Promise.all(
      others.map(async ({ orderId }) => {
        const { receipts } = await site.staff.query("ticketing.order-record", { orderId });
        return receipts.toReversed().map((receipt) => ({ ...receipt, orderId }));
      }),
    );
    const bills = await new Bills(site.staff, venue, language).receipts([
      ...ofOrders.flat(),
      ...(page?.receipts ?? []),
    ]);
    const body =
      bills.length === 0
        ? html`<p>${language.say("noReceipts")}</p>`
        : html`<button class="quiet" data-prints hidden>${language.say("print")}</button> ${bills}
            ${page?.cursor !== undefined && html`<p><a href="/receipts?cursor=${page.cursor}">${language.say("olderReceipts")}</a></p>`}`;
    return site.send(request, reply, { title: language.say("receipts"), body });
  });
}
