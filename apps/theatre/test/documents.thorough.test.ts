import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Activation } from "@lockstep/cluster/members/activation";
import { Role } from "@lockstep/domain/contract/context";
import type { ApplicationNode } from "@lockstep/host/application-node";
import type { NodeOptions } from "@lockstep/host/node/options/options";
import { lockstep, makeDirectory } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, type MockInstance, test, vi } from "vitest";
import { DEVELOPMENT_KEY, startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { application } from "../application.ts";
import { documentsOf } from "../books/documents.ts";
import { type Office, officeFor } from "../site/office.ts";
import { announceSeason, openVenue } from "../testing/season.ts";

const POLLING = { timeout: 50_000, interval: 50 };
const DAY_MS = 86_400_000;

let node: ApplicationNode;
let office: Office;
afterEach(async () => {
  await node.stop();
  vi.restoreAllMocks();
});

async function start(options: Partial<NodeOptions>): Promise<void> {
  node = await startNodeInProcess(application, { demo: false, ...options });
  office = officeFor(node.gateway.app.cluster, { principalId: 1, roles: Role.Operator });
}

/** Lets a new log begin with no higher version. */
function capVersions(highest: number): MockInstance {
  const steps = Object.getOwnPropertyDescriptor(Activation.prototype, "initialSteps")!;
  return vi.spyOn(Activation.prototype, "initialSteps", "get").mockImplementation(function (
    this: Activation,
  ) {
    return (steps.get!.call(this) as Activation["initialSteps"])
      .map((step) => ({ ...step, version: Math.min(highest, step.version) }))
      .filter(({ from, version }) => from < version);
  });
}

function folder(settings: object, terms: string): string {
  const site = makeDirectory();
  writeFileSync(join(site, "site.json"), JSON.stringify(settings));
  writeFileSync(join(site, "invoice.txt"), terms);
  return site;
}

/** The history's thread has a low priority, so its queries may time out on a busy machine. */
const open = (path: string): Promise<string> =>
  vi.waitFor(async () => {
    const { statusCode, body } = await node.gateway.app.inject({
      url: `/staff/money${path}`,
      headers: { "x-lockstep-key": DEVELOPMENT_KEY },
    });
    expect(statusCode, body).toBeLessThan(500);
    return body;
  }, POLLING);
const printed = async (path: string): Promise<string[]> =>
  (await open(path)).match(/<article[^]*?<\/article>/g) ?? [];

async function invoice(
  accountId: number,
  recipient: string,
): Promise<{ paymentId: string; orderId?: string; amount: number }> {
  const { holdId } = await office.command("ticketing.hold-best-available", {
    showId: 1,
    accountId,
    seatCount: 2,
    together: "row",
  });
  return office.command("ticketing.write-invoice", {
    holdId,
    payBy: (Date.now() + DAY_MS) * 1_000,
    recipient,
  });
}

async function payAndReturn({ orderId = "", amount }: Awaited<ReturnType<typeof invoice>>): Promise<void> {
  await office.command("ticketing.pay-order", { orderId, way: "cash", amount });
  const { tickets } = await office.query("ticketing.order", { orderId });
  await office.command("ticketing.return-tickets", { tickets: [{ ticketId: tickets[0]!.ticketId }] });
}

test("ten years on, after a restore and with other settings, each document prints as it was issued", async () => {
  const [data, site] = [
    makeDirectory(),
    folder({ name: "Old Town Theatre", timeZone: "UTC" }, "Tax number 17"),
  ];
  // @before ticketing 6
  const inVersion5 = capVersions(5);
  await start({ data, site });
  const venue = await openVenue(office);
  // @before ticketing 6
  inVersion5.mockRestore();
  const { payeeAccountId } = venue;
  await announceSeason(office, venue, { showCount: 1 });
  await office.command("ticketing.set-bank-account", { iban: "DE89370400440532013000", holder: "Old Town" });
  await payAndReturn(await invoice(payeeAccountId, "Early School"));
  const carried = await printed("/invoices/1");
  const books = `?account=${payeeAccountId}&month=${new Date().toISOString().slice(0, 7)}`;
  expect(carried).toHaveLength(2);
  // @before ticketing 6
  expect(await documentsOf(office, { paymentId: "1" })).toEqual([]);
  // @before ticketing 6
  expect(await printed(`/documents${books}`)).toEqual([expect.stringContaining("Early School")]);
  await node.stop();

  await start({ data, site, activate: "auto" });
  await expect.poll(() => documentsOf(office, { paymentId: "1" }), POLLING).toHaveLength(2);
  const paid = await invoice(payeeAccountId, "Riverside School");
  const [unpaid] = await printed("/invoices/2");
  await payAndReturn(paid);
  await office.command("ticketing.cancel-order", {
    orderId: (await invoice(payeeAccountId, "Erased Choir")).orderId!,
  });
  const issued = await printed(`/documents${books}`);
  expect(issued).toHaveLength(6);
  expect(issued.slice(0, 3)).toEqual([...carried, unpaid]);
  expect(unpaid).toMatch(/Old Town Theatre[^]*Play 1[^]*DE89[^]*Tax number 17/);

  await office.command("ticketing.set-bank-account", { iban: "DE02120300000000202051", holder: "New Stage" });
  await office.command("ticketing.set-site-text", { topic: "address", text: "New Street 1" });
  await office.command("ticketing.change-show", { showId: 1, startsAt: (Date.now() + 99 * DAY_MS) * 1_000 });
  await office.command("ticketing.forget-guest", { name: "Erased Choir" });
  await expect
    .poll(async () => (await documentsOf(office, { paymentId: "3" }))[1]!.letterhead, POLLING)
    .not.toBe("");
  await expect.poll(() => open("/invoices/3"), POLLING).not.toContain("Erased Choir");
  await node.stop();

  const [backup, restored] = [makeDirectory(), join(makeDirectory(), "data")];
  await lockstep("backup", "--data", data, "--into", backup);
  const { stdout, stderr } = await lockstep("--app", "theatre", "restore", backup, "--into", restored);
  expect(stdout, stderr).toContain("--cluster");
  const { now } = Date;
  vi.spyOn(Date, "now").mockImplementation(() => now() + 3_653 * DAY_MS);
  const later = folder({ name: "New Stage", timeZone: "Pacific/Auckland", language: "de" }, "Tax number 99");
  await start({ data: restored, site: later, cluster: Number(/--cluster (\d+)/.exec(stdout)![1]) });
  await vi.waitFor(
    () =>
      expect(office.query("ticketing.invoice", { paymentId: "2" })).rejects.toMatchObject({
        code: "UNKNOWN_PAYMENT",
      }),
    POLLING,
  );

  const expected = issued.map((each) => each.replace("Erased Choir", ""));
  expect(await printed(`/documents${books}`)).toEqual(expected);
  expect((await Promise.all([1, 2, 3].map((id) => printed(`/invoices/${id}`)))).flat()).toEqual(expected);
  expect(await printed(`/documents?order=${paid.orderId!}`)).toEqual(expected.slice(2, 4));
  expect(await open("/invoices/2")).toContain("This invoice is paid.");
  expect((await open(`/month${books}`)).match(/^credit note,.*/gm)).toEqual(
    [/1-C1,.*Play 1.*-30\.00/, /2-C1,.*-30\.00.*Riverside School/, /3-C1,[^.]*$/].map(
      (row) => expect.stringMatching(row) as unknown,
    ),
  );
});

// @before ticketing 9
test("invoices that version 8 has archived keep their recipients through an erasure, unless they were cancelled", async () => {
  const data = makeDirectory();
  const inVersion8 = capVersions(8);
  await start({ data });
  const venue = await openVenue(office);
  inVersion8.mockRestore();
  await announceSeason(office, venue, { showCount: 1 });
  const { orderId = "", amount } = await invoice(venue.payeeAccountId, "Riverside School");
  await office.command("ticketing.pay-order", { orderId, way: "cash", amount });
  await office.command("ticketing.cancel-order", {
    orderId: (await invoice(venue.payeeAccountId, "Choir")).orderId!,
  });
  await node.stop();

  const { now } = Date;
  vi.spyOn(Date, "now").mockImplementation(() => now() + 400 * DAY_MS);
  await start({ data });
  await vi.waitFor(
    () =>
      expect(office.query("ticketing.invoice", { paymentId: "1" })).rejects.toMatchObject({
        code: "UNKNOWN_PAYMENT",
      }),
    POLLING,
  );
  const orders = [{ orderId: "1" }, { orderId: "2" }];
  expect((await office.query("ticketing.erasure-plan", { orders })).keptInvoices).toEqual([]);
  await node.stop();
  await start({ data, activate: "auto" });
  await expect
    .poll(async () => (await office.query("ticketing.erasure-plan", { orders })).keptInvoices, POLLING)
    .toMatchObject([{ invoiceNumber: 1 }]);
  for (const name of ["Riverside School", "Choir"]) await office.command("ticketing.forget-guest", { name });
  await expect.poll(() => open("/invoices/2"), POLLING).not.toContain("Choir");
  expect(await open("/invoices/1")).toContain("Riverside School");
});

test("a node without history prints the documents that are in memory", async () => {
  await start({ history: false });
  const venue = await openVenue(office);
  await announceSeason(office, venue, { showCount: 1 });
  await payAndReturn(await invoice(venue.payeeAccountId, "School"));
  expect(await printed("/invoices/1")).toEqual([
    expect.stringContaining("Invoice 1"),
    expect.stringContaining("1-C1"),
  ]);
});
