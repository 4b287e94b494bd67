import { join } from "node:path";
import { Activation } from "@lockstep/cluster/members/activation";
import { Role } from "@lockstep/domain/contract/context";
import type { ApplicationNode } from "@lockstep/host/application-node";
import { EmailOutbox } from "@lockstep/host/features/email/outbox";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { DEVELOPMENT_KEY, startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { found } from "../../framework/web/test/page-commands.ts";
import { application } from "../application.ts";
import { referenceOf } from "@lockstep/host/features/bank/transfer-reference";
import { type Office, officeFor, unlessInactive } from "../site/office.ts";
import { announceSeason, openVenue, type SeasonVenue } from "../testing/season.ts";
import { SiteVisitor } from "./site-visitor.ts";

// After a rolling upgrade, a venue runs this build with version 3 until an operator activates version 4.

const POLLING = { timeout: 50_000, interval: 50 };
/** Links to other languages, days and months. */
const ENDLESS = /language=|day=|^\/calendar\/./;
const STAFF = { "x-lockstep-key": DEVELOPMENT_KEY };

const [site, data] = [makeDirectory(), makeDirectory()];
let node: ApplicationNode;
let office: Office;
let venue: SeasonVenue;
let guest: SiteVisitor;

// @before ticketing 4
beforeAll(async () => {
  const steps = Object.getOwnPropertyDescriptor(Activation.prototype, "initialSteps")!;
  const beginInVersion3 = vi.spyOn(Activation.prototype, "initialSteps", "get").mockImplementation(function (
    this: Activation,
  ) {
    const highest = steps.get!.call(this) as Activation["initialSteps"];
    return highest
      .map((step) => ({ ...step, version: Math.min(3, step.version) }))
      .filter(({ from, version }) => from < version);
  });
  node = await startNodeInProcess(application, { site, data, demo: false });
  office = officeFor(node.gateway.app.cluster, { principalId: 1, roles: Role.Operator });
  venue = await openVenue(office);
  beginInVersion3.mockRestore();
  await announceSeason(office, venue, { showCount: 2 });
  guest = new SiteVisitor(node);
});
// @before ticketing 4
afterAll(() => node.stop());

/** Opens a page, and all pages that its links reach. @returns the status of each */
async function crawl(visitor: SiteVisitor, start: string, headers = {}): Promise<Map<string, number>> {
  const statuses = new Map([[start, 0]]);
  for (const url of statuses.keys()) {
    const { statusCode, body } = await visitor.open(url, headers);
    statuses.set(url, statusCode);
    for (const link of found(body.replaceAll("&#38;", "&"), /<a\s[^>]*href="(\/[^"#]*)/g)) {
      if (link.startsWith(start) && !statuses.has(link) && !ENDLESS.test(link)) statuses.set(link, 0);
    }
  }
  return statuses;
}
const failuresIn = (statuses: ReadonlyMap<string, number>): unknown[] =>
  [...statuses].filter(([, status]) => status >= 400);

// @before ticketing 4
test("the office has no orders yet", async () => {
  await expect(office.query("ticketing.order", { orderId: "1" })).rejects.toMatchObject({
    code: "UNSUPPORTED",
  });
});

// @before ticketing 4
test("a refund cannot be begun yet, in the way that the payment service's adapter expects", async () => {
  expect(await unlessInactive(office.command("ticketing.begin-refund", { refundId: "1" }))).toBeUndefined();
});

// @before ticketing 4
test("a guest buys tickets, and gets an email whose link opens them", async () => {
  await guest.submit("/shows/1/hold", { count: "2" });
  const cart = (await guest.open("/cart")).body;
  const [hold, total] = [/name="hold" value="(\d+)"/g, /name="total" value="(\d+)"/g].map((field) =>
    found(cart, field),
  );
  const form = { name: "Ann Lee", mail: "ann@example.org", hold: hold!, total: total! };
  const page = await guest.submit("/cart/pay", form);
  expect((await guest.open(page)).statusCode).toBe(200);
  const paymentId = page.replace("/payments/", "");
  await office.command("ticketing.report-payment", { paymentId, outcome: "captured", reference: "card" });

  const outbox = new EmailOutbox(join(data, "outbox"));
  await vi.waitFor(() => expect(outbox.names()).toHaveLength(1), POLLING);
  const phone = new SiteVisitor(node);
  await phone.open(/\/guests\/\S+/.exec(outbox.read(outbox.names()[0]!)!.text)![0]);
  expect((await phone.open("/tickets")).body).toMatch(/Play 1[^]*Ann Lee/);
});

// @before ticketing 4
test("every page that the site links opens", async () => {
  const statuses = await crawl(guest, "/");
  expect([...statuses.keys()]).toEqual(expect.arrayContaining(["/shows/2", "/tickets.pdf", "/receipts"]));
  expect(failuresIn(statuses)).toEqual([]);
});

// @before ticketing 4
test("a bank statement pays an invoice", async () => {
  const { accountId } = await office.command("accounts.open-account", { ownerPrincipalId: 2 });
  const party = { showId: 2, accountId, seatCount: 1, together: "section" } as const;
  const { holdId } = await office.command("ticketing.hold-best-available", party);
  const until = new Date(Date.now() + 2 * 86_400_000).toISOString().slice(0, 10);
  const post = (url: string, fields: Record<string, string>): ReturnType<SiteVisitor["send"]> =>
    guest.send({
      url,
      method: "POST",
      headers: { ...STAFF, "content-type": "application/x-www-form-urlencoded" },
      payload: new URLSearchParams(fields).toString(),
    });
  const { headers } = await post("/staff/money/invoices", { hold: holdId, until, recipient: "School" });
  const paymentId = String(headers.location).replace("/staff/money/invoices/", "");
  const statement = btoa(`Date,Reference,Amount\n2027-01-04,${referenceOf(paymentId)},30.00\n`);
  expect((await post("/staff/money/bank", { statement, step: "preview" })).statusCode).toBe(200);
  expect((await post("/staff/money/bank", { statement })).statusCode).toBe(200);
  expect(await office.query("ticketing.payment", { paymentId })).toMatchObject({ status: "bought" });
});

// @before ticketing 4
test("every page about money opens, and so does the editor of the site", async () => {
  const statuses = await crawl(new SiteVisitor(node), "/staff/money", STAFF);
  expect([...statuses.keys()]).toContain("/staff/money/bank");
  expect(failuresIn(statuses)).toEqual([]);
  expect((await guest.open("/staff/site", STAFF)).statusCode).toBe(200);
});

// @before ticketing 4
test("after the activation the purchase is an order, and the guest's browser still opens it", async () => {
  await node.stop();
  node = await startNodeInProcess(application, { site, data, demo: false, activate: "auto" });
  office = officeFor(node.gateway.app.cluster, { principalId: 1, roles: Role.Operator });
  const orderOfAnn = (): Promise<unknown> => office.query("ticketing.order", { orderId: "1" });
  expect(await vi.waitFor(orderOfAnn, POLLING)).toMatchObject({ name: "Ann Lee", mail: "ann@example.org" });
  guest.moveTo(node);
  expect((await guest.open("/tickets")).body).toMatch(/Play 1[^]*Order 1[^]*Ann Lee/);
  expect(failuresIn(await crawl(guest, "/"))).toEqual([]);
});
