import { isDay } from "@lockstep/domain/bank/days";
import type { FastifyReply, FastifyRequest } from "fastify";
import { Role } from "@lockstep/domain/contract/context";
import { ANONYMOUS, type GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { Problem } from "@lockstep/gateway/problem";
import type {} from "@lockstep/host/node/node-plugin"; // app.nodeOptions
import { allPages } from "../books/all-pages.ts";
import { Bills, type Issuer } from "../books/bills.ts";
import { storedSettings } from "../site/live-venue.ts";
import { servedVenue } from "../site/served-venue.ts";
import { type Html, html } from "@lockstep/host/features/pages/html";
import { hasLedger, type Office, officeFor, unlessRejected } from "../site/office.ts";
import { acceptForms, FORM_ROUTE, once, textOf } from "./staff-forms.ts";
import { VenueClock } from "./venue-clock.ts";
import { CLOSING_PATH, closingPage } from "./closing-page.ts";
import { bookkeeperOf, BOX_OFFICE, mayRead } from "./money-access.ts";
import { moneyFacts, staffName } from "./money-facts.ts";
import { booksForm, moneyPage } from "./money-page.ts";
import { invoiceForm } from "./invoice-form.ts";
import { isAddress } from "../site/pages/contact.ts";
import { monthFile } from "./month-file.ts";
import { explainErrors, sendPage, staffPages } from "@lockstep/host/features/pages/staff-pages";
import { erasureRoute } from "./erasure/erasure-route.ts";
import { refundRoutes } from "./refund-routes.ts";
import { showNames } from "../books/show-names.ts";
import { issuerWithoutSite, languageOf, UNNAMED_ISSUER } from "../books/letterhead.ts";
import { type Document, documentsIn, documentsOf } from "../books/documents.ts";
import { billPage } from "../books/bill-page.ts";
import { archivedInvoices } from "../legacy/archived-invoices.ts";

interface MoneyRoute {
  readonly Querystring: Partial<
    Readonly<Record<"day" | "hold" | "order" | "account" | "month" | "time" | "number", string>>
  >;
  readonly Params: { readonly id: string };
  readonly Body: FormData;
}

/** Pages about the money of the ticket office, for clerks and the accountant. */
export const moneyRoutes: GatewayPlugin = async (app) => {
  const { history: hasHistory = true } = app.nodeOptions;
  const liveVenue = servedVenue(app);
  const venue = liveVenue?.folder;
  const issuer = async (): Promise<Issuer> =>
    liveVenue?.refresh() ?? {
      ...issuerWithoutSite(app.brand),
      ...(await storedSettings(officeFor(app.cluster, ANONYMOUS))),
    };
  const clock = new VenueClock(venue?.timeZone);
  const pageFor = staffPages(app);
  const page = pageFor({ ...BOX_OFFICE, right: "read" });
  const books = pageFor({
    roles: BOX_OFFICE.roles | Role.Organiser,
    refusal: "Only the box office and organisers see the money.",
    right: "read",
  });
  const formFor = (right: "trade" | "moveMoney"): object => ({
    ...pageFor({ ...BOX_OFFICE, right }),
    ...FORM_ROUTE,
  });
  const [form, moneyForm] = [formFor("trade"), formFor("moveMoney")];
  const officeOf = ({ principal }: FastifyRequest): Office => officeFor(app.cluster, principal!);
  const isOffice = ({ principal }: FastifyRequest): boolean =>
    ((principal!.limits ?? principal!).roles & BOX_OFFICE.roles) !== 0;
  /** An organiser has the books of its own accounts only. */
  const booksOf = (request: FastifyRequest): Office =>
    isOffice(request) ? bookkeeperOf(request) : officeOf(request);
  const bills = async (request: FastifyRequest): Promise<Bills> =>
    new Bills(booksOf(request), await issuer(), languageOf(venue ?? UNNAMED_ISSUER));
  const today = (): string => clock.dayOf(Date.now() * 1_000);
  const sendBill = (reply: FastifyReply, bill: Html): FastifyReply =>
    sendPage(
      reply,
      "Box office",
      html`<nav><a href="/staff/money">Accounting</a></nav>
        ${bill}`,
    );
  explainErrors(app, "/staff/money");
  acceptForms(app);

  async function send(request: FastifyRequest<MoneyRoute>, reply: FastifyReply): Promise<FastifyReply> {
    if (!mayRead(request)) {
      return sendPage(reply, "Accounting", html`<p>Done.</p>`);
    }
    const { day = today(), hold: holdId } = request.query;
    if (holdId !== undefined) {
      const terms = {
        holdId,
        clock,
        day: today(),
        hasBankAccount: (await issuer()).bankAccount !== undefined,
      };
      return sendPage(reply, "New invoice", await invoiceForm(officeOf(request), terms));
    }
    const facts = await moneyFacts(officeOf(request), clock, dayIn(day), hasHistory, bookkeeperOf(request));
    const [{ bankAccount }, hasFixedFiles] = await Promise.all([issuer(), hasLedger(officeOf(request))]);
    return sendPage(reply, "Accounting", moneyPage({ ...facts, bankAccount, hasFixedFiles }));
  }

  app.get<MoneyRoute>("/staff/money", books, async (request, reply) => {
    if (isOffice(request)) return send(request, reply);
    // An organiser has the books of its own accounts.
    const { accounts } = await officeOf(request).query("accounts.my-accounts", {});
    return sendPage(
      reply,
      "Books",
      booksForm(
        accounts.map(({ accountId }) => accountId),
        today(),
      ),
    );
  });

  app.get<MoneyRoute>(CLOSING_PATH, page, async (request, reply) => {
    if (!hasHistory) throw new Problem("NOT_FOUND", "This node has no history, which holds the receipts.");
    const { principal, query } = request;
    const closing = { day: dayIn(query.day ?? today()), callerId: principal!.principalId, typed: query };
    return sendPage(reply, "Close the day", await closingPage(bookkeeperOf(request), clock, closing));
  });

  erasureRoute(app, clock);
  refundRoutes(app, async () => (await issuer()).bankAccount, venue?.timeZone);

  // Clerks learn the names of those who have worked on an order, and of no other principal.
  app.get<MoneyRoute>("/staff/orders/:id/clerks", page, async (request) => {
    const { timeline } = await officeOf(request).query("ticketing.order-record", {
      orderId: request.params.id,
    });
    const ids = [...new Set(timeline.flatMap(({ clerkPrincipalId }) => clerkPrincipalId ?? []))];
    return Object.fromEntries(
      await Promise.all(ids.map(async (id) => [id, await staffName(bookkeeperOf(request), id)] as const)),
    );
  });
  app.post<MoneyRoute>("/staff/money/accounts/:id", moneyForm, async (request, reply) => {
    const [assetId, amount] = ["asset", "amount"].map((name) => Number(textOf(request.body, name)));
    const accountId = Number(request.params.id);
    await officeOf(request).command(
      "accounts.withdraw",
      { accountId, assetId: assetId!, amount: amount! },
      once(request),
    );
    return reply.redirect("/staff/money", 303);
  });
  app.post<MoneyRoute>("/staff/money/invoices", form, async (request, reply) => {
    const [holdId, until, recipient] = ["hold", "until", "recipient"].map((name) =>
      textOf(request.body, name),
    );
    const mail = textOf(request.body, "mail");
    if (mail !== "" && !isAddress(mail)) {
      throw new Problem("OUT_OF_RANGE", "Enter an email address such as ann@example.org.");
    }
    // Guests read the deadline by the clock of the hall.
    const day = dayIn(until!);
    const { showId } = await bookkeeperOf(request).query("ticketing.hold", { holdId: holdId! });
    const { timeZone = venue?.timeZone } = (await showNames(bookkeeperOf(request), [showId])).get(showId)!;
    const payBy = new VenueClock(timeZone).day(day).toUs - 1;
    const fields = { holdId: holdId!, payBy, recipient: recipient!.replaceAll("\r", "") };
    const { paymentId, orderId } = await officeOf(request).command(
      "ticketing.write-invoice",
      fields,
      once(request),
    );
    if (mail !== "" && orderId !== undefined) {
      const { name } = await bookkeeperOf(request).query("ticketing.order", { orderId });
      await officeOf(request).command("ticketing.change-order", { orderId, name, mail });
      await officeOf(request).command("ticketing.resend-order", { orderId });
    }
    return reply.redirect(`/staff/money/invoices/${paymentId}`, 303);
  });
  app.post<MoneyRoute>("/staff/money/invoices/:id", form, async (request, reply) => {
    await officeOf(request).command("ticketing.cancel-invoice", { paymentId: request.params.id });
    return reply.redirect("/staff/money", 303);
  });

  app.get<MoneyRoute>("/staff/money/invoices/:id", page, async (request, reply) => {
    const [paymentId, printer] = [request.params.id, await bills(request)];
    const invoice = await unlessRejected(
      officeOf(request).query("ticketing.invoice", { paymentId }),
      "UNKNOWN_PAYMENT",
    );
    const printed = await (invoice === undefined
      ? printer.ofPastInvoice(paymentId)
      : printer.ofInvoice(invoice));
    if (printed.length === 0) throw new Problem("NOT_FOUND", "The books have no such invoice.");
    return sendBill(reply, html`${printed.map(billPage)}`);
  });

  async function documentsFor(request: FastifyRequest<MoneyRoute>): Promise<Document[]> {
    const [office, { order: orderId }] = [booksOf(request), request.query];
    if (orderId !== undefined) return documentsOf(office, { orderId });
    const { accountId, month } = monthIn(request.query);
    const period = { accountId, ...clock.month(month) };
    const issued = await documentsIn(office, period);
    return [
      // @before ticketing 6
      ...(await archivedInvoices(office, period, issued)),
      ...issued,
    ].sort((a, b) => a.issuedAt - b.issuedAt);
  }

  app.get<MoneyRoute>("/staff/money/documents", books, async (request, reply) => {
    const printed = await (await bills(request)).ofDocuments(await documentsFor(request));
    return sendBill(
      reply,
      printed.length === 0
        ? html`<p>No invoices or credit notes were found.</p>`
        : html`${printed.map(billPage)}`,
    );
  });

  app.get<MoneyRoute>("/staff/money/receipts/:id", page, async (request, reply) => {
    const { params, query } = request;
    const fromUs = Number(query.time);
    const moment = { accountId: Number(params.id), fromUs, toUs: fromUs + 1 };
    const pages = await allPages((paging) =>
      bookkeeperOf(request).query("ticketing.receipts", { ...moment, ...paging }),
    );
    const receipt = pages
      .flatMap((each) => each.receipts)
      .find(({ receiptNumber }) => `${receiptNumber}` === query.number);
    if (receipt === undefined) throw new Problem("NOT_FOUND", "The books have no such receipt.");
    return sendBill(reply, html`${await (await bills(request)).receipts([receipt])}`);
  });

  app.get<MoneyRoute>("/staff/money/month", books, async (request, reply) => {
    const { accountId, month } = monthIn(request.query);
    const table = await monthFile(booksOf(request), accountId, month, clock);
    return reply
      .type("text/csv; charset=utf-8")
      .header("content-disposition", `attachment; filename="tickets-${month}.csv"`)
      .header("cache-control", "no-store")
      .send(table);
  });
};

/** @throws Problem OUT_OF_RANGE */
function dayIn(text: string): string {
  if (isDay(text)) return text;
  throw new Problem("OUT_OF_RANGE", "Enter a date such as 2027-03-02.");
}

/** @throws Problem OUT_OF_RANGE */
function monthIn({ account = "", month = "" }: MoneyRoute["Querystring"]): {
  readonly accountId: number;
  readonly month: string;
} {
  if (!/^\d+$/.test(account) || !/^\d{4}-(0[1-9]|1[0-2])$/.test(month)) {
    throw new Problem("OUT_OF_RANGE", "Name an account and a month, such as ?account=3&month=2027-03.");
  }
  return { accountId: Number(account), month };
}
