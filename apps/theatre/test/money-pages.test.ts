import { createHmac } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { LockstepClient } from "../client/index.ts";
import { type ApplicationNode } from "@lockstep/host/application-node";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import type { LightMyRequestResponse } from "fastify";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { application } from "../application.ts";
import { referenceOf } from "@lockstep/host/features/bank/transfer-reference";
import { DEVELOPMENT_KEY, startNodeInProcess } from "../../framework/host/test/node-in-process.ts";

const venue = 2;
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** Time for a node to start, with its demo, on a busy machine. */
const START_MS_MAX = 300_000;
const POLLING = { timeout: 60_000, interval: 50 };

let node: ApplicationNode;
let client: LockstepClient;
/** Account of another customer: the developer is a clerk only for others. */
let accountId: number;
beforeAll(async () => {
  const site = makeDirectory();
  writeFileSync(
    join(site, "site.json"),
    JSON.stringify({ name: "Old Town Theatre", timeZone: "Asia/Tokyo" }),
  );
  writeFileSync(join(site, "invoice.txt"), "Account DE02 1203 0000 0000 2020 51");
  node = await startNodeInProcess(application, { site });
  client = new LockstepClient({ urls: node.url, key: DEVELOPMENT_KEY });
  ({ accountId } = await client.command("accounts.open-account", { ownerPrincipalId: 2 }));
}, START_MS_MAX);
afterAll(async () => {
  client.close();
  await node.stop();
});

const open = (url: string, headers: object = {}): Promise<LightMyRequestResponse> =>
  node.gateway.app.inject({ url, headers: { "x-lockstep-key": DEVELOPMENT_KEY, ...headers } });

/** Sends a form of a page, with a file or without. */
async function submit(
  url: string,
  fields: Readonly<Record<string, string | Blob>> = {},
  accept = "text/html",
): Promise<LightMyRequestResponse> {
  const form = new FormData();
  for (const [name, value] of Object.entries(fields)) form.set(name, value);
  const encoded = new Response(form);
  const payload = Buffer.from(await encoded.arrayBuffer());
  const headers = { "x-lockstep-key": DEVELOPMENT_KEY, "content-type": encoded.headers.get("content-type")! };
  return node.gateway.app.inject({ method: "POST", url, headers: { ...headers, accept }, payload });
}

async function hold(seatCount: number): Promise<string> {
  const wish = { showId: 1, accountId, seatCount, attributesAllowed: [], together: "row" } as const;
  return (await client.command("ticketing.hold-best-available", wish)).holdId;
}

/** Writes an invoice on the page. */
async function invoice(): Promise<{ readonly paymentId: string; readonly amount: number }> {
  const until = new Date(Date.now() + 2 * DAY_MS).toISOString().slice(0, 10);
  const recipient = "Riverside School\r\nMill Lane 4";
  const answer = await submit("/staff/money/invoices", { hold: await hold(2), until, recipient });
  const paymentId = String(answer.headers.location).replace("/staff/money/invoices/", "");
  return client.query("ticketing.invoice", { paymentId });
}

test("a clerk uploads the bank's file, which pays invoices and lists other transfers by cause", async () => {
  const [{ paymentId, amount }, other] = [await invoice(), await invoice()];
  const printed = (await open(`/staff/money/invoices/${paymentId}`)).body;
  expect(printed).toContain("Riverside School\nMill Lane 4");
  expect(printed).toContain(referenceOf(paymentId));
  expect(printed).toContain("Account DE02 1203 0000 0000 2020 51");
  const written = (amount / 100).toFixed(2).replace(".", ",");
  const file = [
    "Buchungstag;Name;Verwendungszweck;Betrag;Währung",
    `04.01.2027;School;${referenceOf(paymentId)};${written};USD`,
    `04.01.2027;School;${referenceOf(other.paymentId)};1,00;USD`,
    "04.01.2027;Friend;A gift;50,00;USD",
  ].join("\r\n");
  const upload = (): Promise<LightMyRequestResponse> =>
    submit("/staff/money/bank", { file: new Blob([file]) });
  const results = async (): Promise<string[]> =>
    Array.from(
      (await upload()).body.matchAll(
        /"Result">(?:<div[^>]*>)?\s*(paid|already booked|different amount|no reference)/g,
      ),
      ([, cell]) => cell!,
    );
  expect(await results()).toEqual(["paid", "different amount", "no reference"]);
  expect(await results()).toEqual(["already booked", "different amount", "no reference"]);
  const answer = await submit("/staff/money/bank", { file: new Blob([file]) }, "application/json");
  expect(answer.json()).toMatchObject({
    transfers: [{ result: "known" }, { result: "wrongAmount" }, { result: "noReference" }],
  });
  expect(await client.query("ticketing.payment", { paymentId })).toMatchObject({ status: "bought" });
  const page = (await open("/staff/money")).body;
  expect(page).not.toContain(referenceOf(paymentId));
  expect(page).toContain(referenceOf(other.paymentId));

  // Only a clerk who has seen the warning books a statement of another account.
  await client.command("ticketing.set-bank-account", { iban: "DE02120300000000202051", holder: "Theatre" });
  const foreign = `Auftragskonto;Buchungstag;Verwendungszweck;Betrag;Währung
DE89370400440532013000;05.01.2027;${referenceOf(other.paymentId)};${(other.amount / 100).toFixed(2)};USD`;
  const statusOf = async (): Promise<string> =>
    (await client.query("ticketing.payment", { paymentId: other.paymentId })).status;
  const refusal = await submit("/staff/money/bank", { file: new Blob([foreign]) }, "application/json");
  expect([refusal.statusCode, refusal.body]).toEqual([400, expect.stringContaining("not the account")]);
  expect(await statusOf()).not.toBe("bought");
  await submit("/staff/money/bank", { statement: Buffer.from(foreign).toString("base64") });
  expect(await statusOf()).toBe("bought");
});

test.each(["text/html", "application/json"])(
  "an upload that is too large is told the limit, as %s",
  async (type) => {
    const { statusCode, body, headers } = await submit(
      "/staff/money/bank",
      { file: new Blob([Buffer.alloc(20_000_001)]) },
      type,
    );
    expect([statusCode, headers["content-type"]]).toEqual([413, expect.stringContaining(type.slice(-4))]);
    expect(body).toContain("the limit of 20 MB");
  },
);

/** Returns the hidden fields of a page's forms, as a browser sends them. */
const hiddenIn = (page: string): Record<string, string> =>
  Object.fromEntries(
    Array.from(page.matchAll(/type="hidden"\s+name="(\w+)"\s+value="([^"]*)"/g), ([, name, value]) => [
      name,
      value!.replaceAll("&#38;", "&"),
    ]),
  );

test("a clerk corrects the columns in a preview, books what it shows, and is not asked again", async () => {
  const [one, other] = [await invoice(), await invoice()];
  const fileFor = ({ paymentId, amount }: typeof one): Blob =>
    new Blob([
      `Data;Tytuł;Kwota;Wn/Ma\n2027-01-05;${referenceOf(paymentId)};${amount / 100};Ma\n2027-01-05;Czynsz;9;Wn`,
    ]);
  const statusOf = async ({ paymentId }: typeof one): Promise<string> =>
    (await client.query("ticketing.invoice", { paymentId })).status;
  const asked = await submit("/staff/money/bank", { file: fileFor(one), step: "preview" });
  expect([asked.statusCode, asked.body.includes("no column with amounts")]).toEqual([400, true]);
  const corrections = { amount: "2", creditMark: "Ma", step: "book" };
  const shown = await submit("/staff/money/bank", { ...hiddenIn(asked.body), ...corrections });
  expect(shown.body).toMatch(/Money out[^<]*<\/td>\s*<td[^>]*>1<\/td>\s*<td[^>]*>9.00/);
  expect(await statusOf(one)).toBe("requested");
  await submit("/staff/money/bank", { ...hiddenIn(shown.body), ...corrections });
  await submit("/staff/money/bank", { file: fileFor(other) });
  expect([await statusOf(one), await statusOf(other)]).toEqual(["bought", "bought"]);
});

test("a clerk assigns a transfer without a reference to two invoices, and can undo that", async () => {
  const invoices = [await invoice(), await invoice()];
  const file = new Blob([
    `Date,Payer,Purpose,Amount\n2027-01-06,<b>School,Tickets,${(invoices[0]!.amount + invoices[1]!.amount) / 100}`,
  ]);
  const { transfers } = (await submit("/staff/money/bank", { file }, "application/json")).json<{
    transfers: { transferId: string }[];
  }>();
  const path = `/staff/money/bank/${transfers[0]!.transferId}`;
  expect((await open("/staff/money/bank")).body).toContain(`action="${path}"`);
  expect((await open(path)).body).toContain("from &#60;b&#62;School");
  for (const { paymentId, amount } of invoices) {
    expect(
      (await submit(path, { payment: paymentId, amount: (amount / 100).toFixed(2).replace(".", ",") }))
        .statusCode,
    ).toBe(303);
    expect(await client.query("ticketing.invoice", { paymentId })).toMatchObject({ status: "bought" });
  }
  expect((await submit(`${path}/undo`)).headers.location).toBe(`${path}?done=undone`);
  expect((await open(path)).body).toMatch(/from &#60;b&#62;School[^]*Undone: /);
  for (const { paymentId, amount } of invoices) {
    expect(await client.query("ticketing.invoice", { paymentId })).toMatchObject({ dueAmount: amount });
    await submit(path, { payment: paymentId, amount: (amount / 100).toFixed(2) });
  }
  expect((await open("/staff/money/bank/17")).statusCode).toBe(404);
});

test("a form that the office refuses leads to a page with the cause", async () => {
  const fields = { hold: "999999", until: "2099-01-01", recipient: "School" };
  const { statusCode, headers, body } = await submit("/staff/money/invoices", fields);
  expect([statusCode >= 400, headers["content-type"]]).toEqual([true, "text/html; charset=utf-8"]);
  expect(body).toMatch(/role="alert">Hold 999999 does not exist/);
});

test("a file that is no statement is refused with its cause", async () => {
  const { statusCode, body } = await submit("/staff/money/bank", { file: new Blob(["Hello"]) });
  expect(statusCode).toBe(400);
  expect(body).toContain("no column with amounts");
});

test("the month has each receipt by the house's clock, and totals by tax rate and way", async () => {
  const { firstTicketId } = await client.command("ticketing.sell-hold", {
    holdId: await hold(1),
    isByCard: false,
  });
  await client.command("ticketing.return-tickets", {
    tickets: [{ ticketId: firstTicketId }],
    keptAmount: 500,
  });
  const issuedAtUs = await vi.waitFor(async () => {
    const { receipts } = await client.query("ticketing.receipts", { accountId: venue });
    return receipts.find(({ way }) => way === "transfer")!.issuedAtUs;
  }, POLLING);
  const inTokyo = new Date(issuedAtUs / 1_000 + 9 * HOUR_MS).toISOString().slice(0, 16).replace("T", " ");
  const month = inTokyo.slice(0, 7);
  const download = (): Promise<LightMyRequestResponse> =>
    open(`/staff/money/month?account=${venue}&month=${month}`);
  await vi.waitFor(async () => expect((await download()).body).toContain(",5.00,,,1,\r\n"), POLLING);
  const { body, headers } = await download();
  expect(headers["content-disposition"]).toContain(`tickets-${month}.csv`);
  const lines = body.trim().split("\r\n");
  expect(lines[0]).toBe(
    "kind,number,date,show,showDate,way,currency,amount,taxRate,tax,kept,taken,givenBack,clerk,recipient",
  );
  const numbers = lines
    .filter((line) => /^(fee |deposit )?receipt,/.test(line))
    .map((line) => Number(line.split(",")[1]));
  expect(numbers).toEqual(numbers.map((_, at) => at + 1));
  expect(lines.find((line) => line.includes("bank transfer"))).toContain(`,${inTokyo},`);
  const [, taken, givenBack] =
    /^total,,,,,cash,USD,5\.00,0 %,0\.00,5\.00,([\d.]+),([\d.]+),,/m.exec(body) ?? [];
  expect(Number(taken) - Number(givenBack)).toBe(5);
  expect(lines.at(-1)).toMatch(/^invoice,6,.*,"Riverside School, Mill Lane 4"$/);
  expect((await open(`/staff/money/month?account=${venue}&month=2027-13`)).statusCode).toBe(400);
});

test("a clerk pays out the money on an account, and it is missing in the drawer", async () => {
  await client.command("accounts.deposit", { accountId, assetId: 1, amount: 20_000 });
  const { firstTicketId } = await client.command("ticketing.buy-hold", { holdId: await hold(1) });
  const { amount } = await client.command("ticketing.return-tickets", {
    tickets: [{ ticketId: firstTicketId }],
  });
  const drawer = async (): Promise<readonly [number, number]> => {
    const { clerks } = await client.query("ticketing.clerk-cash", {});
    const { cashAmount = 0, paidOutAmount = 0 } = clerks.find((each) => each.clerkPrincipalId === 1) ?? {};
    return [cashAmount, paidOutAmount];
  };
  const [cash] = await drawer();
  expect((await open("/staff/money")).body).toContain(`action="/staff/money/accounts/${accountId}"`);
  const paid = await submit(`/staff/money/accounts/${accountId}`, { asset: "1", amount: `${amount}` });
  expect(paid.headers.location).toBe("/staff/money");
  await vi.waitFor(async () => expect(await drawer()).toEqual([cash - amount, amount]), POLLING);
  expect((await open("/staff/money")).body).not.toContain(`action="/staff/money/accounts/${accountId}"`);
});

test("an invoice and its receipts show the same tax, which leaves out the booking fee", async () => {
  const { accountId: payeeAccountId } = await client.command("accounts.open-account", {
    ownerPrincipalId: 1,
  });
  await client.command("ticketing.build-chart", { chartId: 90, name: "Barn", plan: "Floor, 50 places" });
  const show = {
    showId: 90,
    chartId: 90,
    assetId: 1,
    payeeAccountId,
    name: "Faust",
    taxPpm: 70_000,
    feeAmount: 150,
  };
  await client.command("ticketing.create-show", { ...show, prices: [{ category: 1, price: 1_001 }] });
  const places = { showId: 90, accountId, sectionNumber: 1, seatCount: 25 };
  const { holdId } = await client.command("ticketing.hold-places", places);
  const wish = { holdId, payBy: (Date.now() + DAY_MS) * 1_000, recipient: "School" };
  const { paymentId } = await client.command("ticketing.write-invoice", wish);
  const textAt = async (url: string): Promise<string> =>
    (await open(url)).body.replaceAll(/<[^>]*>/g, " ").replaceAll(/\s+/g, " ");
  expect(await textAt(`/staff/money/invoices/${paymentId}`)).toContain(
    "25 tickets for Faust $250.25 Booking fee $37.50 Total $287.75 Net amount, 7% $234.00 Tax, 7% $16.25 Net amount, 0% $37.50 Please transfer",
  );
  await client.command("ticketing.report-payment", { paymentId, outcome: "captured", reference: "entry" });
  expect(await textAt(`/staff/money/invoices/${paymentId}`)).toMatch(
    /This invoice is paid\. .*\$16\.25 Net amount, 0% \$37\.50/,
  );
  const link = new RegExp(`/staff/money/receipts/${payeeAccountId}\\?time=\\d+&number=1`);
  const url = await vi.waitFor(async () => link.exec((await open("/staff/money")).body)![0], POLLING);
  expect(await textAt(url)).toMatch(
    /Receipt 1 .* Bank transfer .* Total \$250\.25 Net amount \$234\.00 Tax, 7% \$16\.25/,
  );
});

test("a guest's name and address are deleted on request, and the tickets stay", async () => {
  await client.command("ticketing.store-contact", { accountId, name: "Ann Lee", mail: "ann@example.org" });
  const post = async (fields: Record<string, string>): Promise<string> =>
    (await submit("/staff/money/forget", { guest: "Ann@example.org", ...fields })).body;
  expect(await post({ step: "search" })).toContain(`Contact of account ${accountId}`);
  expect(await post({ step: "erase", contact: `${accountId}` })).toMatch(/Erased/);
  expect(await client.query("ticketing.contact", { accountId })).toMatchObject({ name: "", mail: "" });
  expect(await post({ step: "search" })).not.toContain("Contact of account");
});

test.each([
  { role: "clerk", principalId: 101, statuses: [200, 200] },
  { role: "organiser", principalId: 102, statuses: [200, 403] },
  { role: "usher", principalId: 103, statuses: [403, 403] },
] as const)(
  "the role $role gets $statuses for the page and for the month of the house",
  async ({ role, principalId, statuses }) => {
    await client.command("access.create-principal", { principalId, name: role, roles: [role] });
    const headers = { "x-lockstep-key": DEVELOPMENT_KEY };
    const made = await node.gateway.app.inject({
      method: "POST",
      url: "/v1/keys",
      headers,
      payload: { principalId },
    });
    const { keyId, secret } = made.json<{ keyId: string; secret: string }>();
    const statusOf = async (url: string): Promise<number> => {
      const time = `${Date.now()}`;
      const signature = createHmac("sha256", secret).update(`${time}\nGET\n${url}\n\n`).digest("hex");
      const signed = {
        "x-lockstep-key": keyId,
        "x-lockstep-timestamp": time,
        "x-lockstep-signature": signature,
      };
      return (await open(url, signed)).statusCode;
    };
    expect([
      await statusOf("/staff/money"),
      await statusOf(`/staff/money/month?account=${venue}&month=2027-01`),
    ]).toEqual(statuses);
  },
);

test("a form of another site changes nothing, and only people with a key see the page", async () => {
  const headers = { "x-lockstep-key": DEVELOPMENT_KEY, "sec-fetch-site": "cross-site" };
  const foreign = await node.gateway.app.inject({ method: "POST", url: "/staff/money/refunds/1", headers });
  expect(foreign.statusCode).toBe(403);
  expect((await open("/staff/money", { "x-lockstep-key": "wrong" })).statusCode).toBe(401);
});
