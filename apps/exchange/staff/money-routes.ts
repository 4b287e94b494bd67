import type { FastifyReply, FastifyRequest } from "fastify";
import { Role } from "@lockstep/domain/contract/context";
import { refuseOtherSites } from "@lockstep/gateway/access/session-cookie";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { Problem } from "@lockstep/gateway/problem";
import { TextFileError } from "@lockstep/host/files/text-file";
import type {} from "@lockstep/host/node-plugin"; // app.nodeOptions
import { allPages } from "../books/all-pages.ts";
import { Bills, type Issuer } from "../books/bills.ts";
import { BankFileError } from "../payments/bank/bank-entry.ts";
import { readBankFile } from "../payments/bank/bank-file.ts";
import { type MatchedTransfer, matchTransfers } from "../payments/bank/match-transfers.ts";
import { readHouse } from "../site/house.ts";
import { type Html, html } from "../site/html.ts";
import { Language } from "../site/language.ts";
import { type Office, officeFor } from "../site/office.ts";
import { HouseClock } from "./house-clock.ts";
import { moneyFacts } from "./money-facts.ts";
import { booksForm, moneyPage } from "./money-page.ts";
import { monthFile } from "./month-file.ts";
import { explainErrors, sendPage, staffOnly } from "./staff-pages.ts";

const FILE_BYTES_MAX = 20_000_000;
const OFFICE = Role.Operator | Role.Clerk;

interface MoneyRoute {
  readonly Querystring: Partial<
    Readonly<Record<"day" | "hold" | "account" | "month" | "time" | "number", string>>
  >;
  readonly Params: { readonly id: string };
  readonly Body: FormData;
}

/** Pages about the money of the ticket office, for clerks and the accountant. */
export const moneyRoutes: GatewayPlugin = async (app) => {
  const { site, history: hasHistory = true } = app.nodeOptions;
  const house = site === undefined ? undefined : readHouse(site);
  const timeZone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  const issuer: Issuer = house ?? { name: "", timeZone, invoiceTerms: "" };
  const clock = new HouseClock(issuer.timeZone);
  const page = staffOnly(app, OFFICE, "Only the box office sees the money.");
  const books = staffOnly(app, OFFICE | Role.Organiser, "Only the box office and organisers see the money.");
  const form = { ...page, onRequest: refuseOtherSites, bodyLimit: FILE_BYTES_MAX };
  const operator = officeFor(app.cluster, { principalId: 0, roles: Role.Operator });
  const officeOf = ({ principal }: FastifyRequest): Office => officeFor(app.cluster, principal!);
  const isOffice = ({ principal }: FastifyRequest): boolean => (principal!.roles & OFFICE) !== 0;
  const bills = new Bills(operator, issuer, house?.languages.get(house.language) ?? new Language("en", {}));
  const today = (): string => clock.text(Date.now() * 1_000).slice(0, 10);
  const sendBill = (reply: FastifyReply, bill: Html): FastifyReply =>
    sendPage(
      reply,
      issuer.name || "Box office",
      html`<nav><a href="/staff/money">Money</a></nav>
        ${bill}`,
    );
  explainErrors(app, "/staff/money");

  app.addContentTypeParser<Buffer<ArrayBuffer>>(
    ["application/x-www-form-urlencoded", "multipart/form-data"],
    { parseAs: "buffer" },
    ({ headers }: FastifyRequest, body: Buffer<ArrayBuffer>) =>
      new Response(body, { headers: { "content-type": headers["content-type"]! } }).formData(),
  );

  async function send(
    request: FastifyRequest<MoneyRoute>,
    reply: FastifyReply,
    { said, transfers }: { readonly said?: string; readonly transfers?: readonly MatchedTransfer[] } = {},
  ): Promise<FastifyReply> {
    const { day = today(), hold: holdId = "" } = request.query;
    const facts = await moneyFacts(operator, clock, dayIn(day), hasHistory);
    const body = moneyPage({ ...facts, holdId, transfers, said });
    return sendPage(
      reply,
      "Money",
      html`<nav><a href="/staff/#office">Office</a></nav>
        ${body}`,
    );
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

  app.post<MoneyRoute>("/staff/money/bank", form, async (request, reply) => {
    const file = request.body.get("file");
    try {
      const bytes = file instanceof Blob ? Buffer.from(await file.arrayBuffer()) : Buffer.alloc(0);
      const transfers = await matchTransfers(operator, readBankFile(bytes));
      const isProgram = request.headers.accept === "application/json";
      return isProgram ? await reply.send({ transfers }) : await send(request, reply, { transfers });
    } catch (error) {
      if (!(error instanceof BankFileError || error instanceof TextFileError)) throw error;
      return send(request, reply.code(400), { said: error.message });
    }
  });
  app.post<MoneyRoute>("/staff/money/refunds/:id", form, async (request, reply) => {
    const isByTransfer = textOf(request.body, "way") === "transfer";
    await officeOf(request).command("ticketing.pay-refund", { refundId: request.params.id, isByTransfer });
    return reply.redirect("/staff/money", 303);
  });
  app.post<MoneyRoute>("/staff/money/accounts/:id", form, async (request, reply) => {
    const [assetId, amount] = ["asset", "amount"].map((name) => Number(textOf(request.body, name)));
    const accountId = Number(request.params.id);
    await officeOf(request).command("accounts.withdraw", { accountId, assetId: assetId!, amount: amount! });
    return reply.redirect("/staff/money", 303);
  });
  app.post<MoneyRoute>("/staff/money/invoices", form, async (request, reply) => {
    const [holdId, until, recipient] = ["hold", "until", "recipient"].map((name) =>
      textOf(request.body, name),
    );
    const payBy = clock.day(dayIn(until!)).toUs - 1;
    const wish = { holdId: holdId!, payBy, recipient: recipient!.replaceAll("\r", "") };
    const { paymentId } = await officeOf(request).command("ticketing.write-invoice", wish);
    return reply.redirect(`/staff/money/invoices/${paymentId}`, 303);
  });
  app.post<MoneyRoute>("/staff/money/invoices/:id", form, async (request, reply) => {
    await officeOf(request).command("ticketing.cancel-invoice", { paymentId: request.params.id });
    return reply.redirect("/staff/money", 303);
  });
  app.post<MoneyRoute>("/staff/money/forget", form, async (request, reply) => {
    const [office, guest] = [officeOf(request), textOf(request.body, "guest")];
    const count = guest.includes("@")
      ? (await office.command("ticketing.forget-customer", { mail: guest })).accountCount
      : (await office.command("ticketing.forget-guest", { name: guest })).saleCount;
    const unknown = guest.includes("@")
      ? "No guest has this address."
      : "The window has noted no such name. For a guest of the site, type the mail address.";
    return send(request, reply, { said: count === 0 ? unknown : "The data are deleted." });
  });

  app.get<MoneyRoute>("/staff/money/invoices/:id", page, async (request, reply) => {
    const invoice = await officeOf(request).query("ticketing.invoice", { paymentId: request.params.id });
    return sendBill(reply, await bills.invoice(invoice));
  });

  app.get<MoneyRoute>("/staff/money/receipts/:id", page, async ({ params, query }, reply) => {
    const fromUs = Number(query.time);
    const moment = { accountId: Number(params.id), fromUs, toUs: fromUs + 1 };
    const pages = await allPages((paging) => operator.query("ticketing.receipts", { ...moment, ...paging }));
    const receipt = pages
      .flatMap((each) => each.receipts)
      .find(({ receiptNumber }) => `${receiptNumber}` === query.number);
    if (receipt === undefined) throw new Problem("NOT_FOUND", "The books have no such receipt.");
    return sendBill(reply, html`${await bills.receipts([receipt])}`);
  });

  app.get<MoneyRoute>("/staff/money/month", books, async (request, reply) => {
    const { account = "", month = "" } = request.query;
    if (!/^\d+$/.test(account) || !/^\d{4}-(0[1-9]|1[0-2])$/.test(month)) {
      throw new Problem("OUT_OF_RANGE", "Name an account and a month, such as ?account=3&month=2027-03.");
    }
    const table = await monthFile(
      isOffice(request) ? operator : officeOf(request),
      Number(account),
      month,
      clock,
    );
    return reply
      .type("text/csv; charset=utf-8")
      .header("content-disposition", `attachment; filename="tickets-${month}.csv"`)
      .header("cache-control", "no-store")
      .send(table);
  });
};

function textOf(form: FormData, name: string): string {
  const value = form.get(name);
  return typeof value === "string" ? value.trim() : "";
}

/** @throws Problem OUT_OF_RANGE */
function dayIn(text: string): string {
  if (/^\d{4}-\d\d-\d\d$/.test(text) && !Number.isNaN(Date.parse(text))) return text;
  throw new Problem("OUT_OF_RANGE", "A day has the form 2027-03-02.");
}
