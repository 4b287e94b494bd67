import { limitEmails } from "@lockstep/host/features/sign-in/email-limit";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { calendarOf, passesOf, printInvoice, printTickets } from "../documents/printed-tickets.ts";
import { purchasesOf } from "./guest-tickets.ts";
import { isAddress, textOf } from "./pages/contact.ts";
import { ticketsPage } from "./pages/tickets.ts";
import { reservationsIn } from "./reservations.ts";
import { FORM, GUEST_FORM, PAGE } from "./route-options.ts";
import { noticeFromQuery } from "./query-notice.ts";
import type { Site } from "./site.ts";
import { owedRefundOf } from "./owed-refunds.ts";
import type { Order } from "./guest-orders.ts";
import { checkAccount } from "@lockstep/host/features/bank/payee";
import { checkRefundAccount } from "../staff/refund-payees.ts";

/** Emails with tickets that one address gets on request. */
const EMAILS_IN_TEN_MINUTES = 3;

interface OrderRoute {
  readonly Params: { readonly orderId: string };
  readonly Body: URLSearchParams;
}

/** Orders of a guest: their tickets as a page and as files, and the links that open them on another device. */
export function orderRoutes(app: FastifyInstance, site: Site): void {
  const { guests, orderLinks } = site;

  app.get("/tickets", PAGE, async (request, reply) => {
    const purchases = await purchasesOf(site, request);
    const about = purchases.performances.map(({ performance }) => performance);
    const visit = site.visit(request);
    const reservations = await reservationsIn(site, visit.language, purchases.orders);
    const refunds = await Promise.all(
      purchases.orders.map((order) => owedRefundOf(site, visit.language, order)),
    );
    return site.send(
      request,
      reply,
      ticketsPage(visit, purchases, reservations, noticeFromQuery(site, request, about), refunds),
    );
  });

  const ownOrder = async (request: FastifyRequest<OrderRoute>): Promise<Order | undefined> =>
    (await purchasesOf(site, request)).orders.find(({ orderId }) => orderId === request.params.orderId);

  app.get<OrderRoute>("/invoices/:orderId", PAGE, async (request, reply) => {
    const order = await ownOrder(request);
    const file = order && (await printInvoice(site, site.visit(request).language, order));
    if (file === undefined) return reply.redirect("/tickets", 303);
    return reply.type("application/pdf").header("cache-control", "private, no-store").send(file);
  });

  // Guests forward their tickets' links, so only the box office can change an account that is known.
  app.post<OrderRoute>("/refunds/:orderId", FORM, async (request, reply) => {
    const order = await ownOrder(request);
    if (!order?.owedTransferAmount || order.iban) return reply.redirect("/tickets", 303);
    const typed = { iban: textOf(request.body, "iban"), holder: textOf(request.body, "holder") };
    const { code } = await site.programme.asset(order.assetId!);
    const payee = checkRefundAccount(typed, site.venue.bankAccount, code);
    if ("problem" in payee) {
      const said = "problem" in checkAccount(typed) ? "accountMistyped" : "accountUnreachable";
      return reply.redirect(`/tickets?said=${said}`, 303);
    }
    await site.staff.command("ticketing.set-refund-account", {
      orderId: order.orderId,
      iban: payee.iban,
      holder: payee.holder,
    });
    return reply.redirect("/tickets?said=accountSaved", 303);
  });

  const hasEnough = limitEmails(app, EMAILS_IN_TEN_MINUTES, ({ body }) =>
    textOf(body as URLSearchParams, "mail"),
  );
  app.post<{ Body: URLSearchParams }>("/tickets/send", GUEST_FORM, async (request, reply) => {
    const mail = textOf(request.body, "mail");
    if (!(await hasEnough(request)) && isAddress(mail)) {
      await site.limits.countAddress(request);
      await site.staff.command("ticketing.send-tickets-again", { mail });
    }
    return reply.redirect("/tickets?said=ticketsSent", 303);
  });

  /** Link in an email, which opens orders or held seats on any device. */
  app.get<{ Params: { key: string; page: string } }>("/guests/:key/:page", PAGE, async (request, reply) => {
    const { key, page } = request.params;
    const isKnown = (await orderLinks.open(request, reply, key)) || (await guests.open(request, reply, key));
    return reply.redirect(
      isKnown ? (page === "cart" ? "/cart" : "/tickets") : "/tickets?said=linkExpired",
      303,
    );
  });
  app.post("/sign-out", FORM, (request, reply) => {
    guests.leave(request, reply);
    orderLinks.leave(request, reply);
    return reply.redirect(site.venue.home, 303);
  });

  for (const [path, type, write] of [
    ["/tickets.pdf", "application/pdf", printTickets],
    ["/tickets.pkpasses", "application/vnd.apple.pkpasses", passesOf],
  ] as const) {
    app.get<{ Querystring: { bundle?: string } }>(path, PAGE, async (request, reply) => {
      const { performances } = await purchasesOf(site, request);
      const valid = performances.filter(({ tickets }) => tickets.length > 0);
      const { language } = site.visit(request);
      const bundle = Number(request.query.bundle ?? 1);
      const file = valid.length === 0 ? undefined : await write(site, language, valid, bundle);
      if (file === undefined) return reply.redirect("/tickets", 303);
      return reply.type(type).header("cache-control", "private, no-store").send(file);
    });
  }
  app.get("/tickets.ics", PAGE, async (request, reply) => {
    const { performances } = await purchasesOf(site, request);
    const coming = performances.filter(({ performance }) => performance.show.phase !== "cancelled");
    const { language, origin } = site.visit(request);
    const file = calendarOf(site, language, coming, `${origin}/tickets`);
    if (file === undefined) return reply.redirect("/tickets", 303);
    return reply.type("text/calendar; charset=utf-8").header("cache-control", "private, no-store").send(file);
  });
}
