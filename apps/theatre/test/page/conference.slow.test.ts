import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { DEVELOPMENT_KEY, historyCaughtUp, request } from "@lockstep/test-kit/processes/node-request";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import type { Locator, Page } from "playwright-core";
import { renderSVG } from "uqr";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { hasBrowser, sharedBrowser } from "../../../framework/web/test/browser.ts";
import { application } from "../../application.ts";

const POLLING = { timeout: 60_000, interval: 50 };
/** Its clocks never change, so every wall-clock time exists once. */
const TIME_ZONE = "Asia/Tokyo";
const FIRST_DAY = Temporal.Now.plainDateISO(TIME_ZONE).add({ days: 30 });
const SECOND_DAY = FIRST_DAY.add({ days: 1 });
const PEOPLE = ["Ada", "Bo", "Cy", "Dee", "Eli", "Fay", "Gus", "Hal", "Ivy", "Jo"];

type Scope = Page | Locator;
const press = (within: Scope, name: string): Promise<void> =>
  within.getByRole("button", { name, exact: true }).click();
const reads = (page: Page, text: string | RegExp): Promise<void> => page.getByText(text).first().waitFor();
const go = (page: Page, name: string): Promise<void> =>
  page.getByRole("link", { name, exact: true }).first().click();
const unfold = (page: Page, title: string): Promise<void> =>
  page.locator("summary", { hasText: title }).click();
const wordsOf = async (part: Locator): Promise<string> => (await part.innerText()).replaceAll(/\s+/g, " ");
const inHours = (hours: number): string =>
  Temporal.Now.plainDateTimeISO(TIME_ZONE).add({ hours }).toString({ smallestUnit: "minute" });

async function fill(within: Scope, texts: Readonly<Record<string, string>>): Promise<void> {
  for (const [label, text] of Object.entries(texts)) await within.getByLabel(label).fill(text);
}

async function select(within: Scope, name: string, option: string | RegExp): Promise<void> {
  const list = within.getByRole("combobox", { name });
  await list.selectOption(await list.locator("option", { hasText: option }).first().getAttribute("value"));
}

// Tax is rounded for each ticket:
//   pass      199.50 with 13.05 (7 %)
//   workshop   49.90 with  3.26 (7 %)
//   T-shirt    19.99 with  3.19 (19 %)
describe.skipIf(!hasBrowser)("a company at a conference of two days, on three nodes", () => {
  const errors: Error[] = [];
  const pages: Page[] = [];
  let cluster: ClusterProcesses;
  let [leaderId, siteId, staffId] = [0, 0, 0];
  let operator: Page;
  let company: Page;
  let usher: Page;
  let reference = "";
  /** By the attendee's name. */
  const links = new Map<string, string>();
  const codes = new Map<string, string>();

  beforeAll(async () => {
    await sharedBrowser();
    const site = makeDirectory();
    writeFileSync(join(site, "site.json"), JSON.stringify({ name: "Congress Hall", timeZone: TIME_ZONE }));
    cluster = await ClusterProcesses.start(3, { application, args: ["--site", site] });
    [leaderId, siteId = 0, staffId = 0] = await cluster.leaderAndFollowers();
  });
  afterAll(async () => {
    await Promise.all(pages.map((page) => page.close()));
    await stopProcesses();
    expect(errors).toEqual([]);
  });

  async function open(address: string): Promise<Page> {
    const browser = await sharedBrowser();
    const page = await browser.newPage({ viewport: { width: 1_440, height: 900 }, locale: "en-GB" });
    page.setDefaultTimeout(POLLING.timeout);
    page.on("pageerror", (error) => errors.push(error));
    pages.push(page);
    await page.goto(address);
    return page;
  }
  const ask = async (path: string): Promise<Record<string, unknown>> =>
    (await cluster.query(staffId, path)).body;
  async function beginIn(hours: number): Promise<void> {
    const startsAt = (Date.now() + hours * 3_600_000) * 1_000;
    await cluster.command(staffId, "ticketing/change-show", { showId: 1, startsAt });
  }
  async function openDoor(): Promise<void> {
    usher = await open(`${cluster.urlOf(staffId)}/staff/#door`);
    await reads(usher, "Ready to scan offline");
  }
  /** @returns the verdict. One that the door reaches alone, because the node is slow, lacks the attendee's name. */
  async function scan(name: string, entrance: string): Promise<string> {
    const verdicts = usher.getByRole("list", { name: "Scans" }).getByText(/^(Welcome|Refused):/);
    await select(usher, "Entrance", entrance);
    const count = await verdicts.count();
    await usher.getByRole("textbox", { name: "Code" }).fill(codes.get(name)!);
    await press(usher, "Check ticket");
    await verdicts.nth(count).waitFor();
    return wordsOf(verdicts.first());
  }
  async function expectEntered(enteredCount: number): Promise<void> {
    await expect.poll(() => ask("ticketing/show-report?showId=1"), POLLING).toMatchObject({ enteredCount });
  }

  test("the operator sets it up from the template, with another tax rate for the shirts", async () => {
    operator = await open(`${cluster.urlOf(staffId)}/staff/#theatre`);
    await operator.getByRole("radio", { name: "New event" }).click();
    await unfold(operator, "Fee and limits");
    await fill(operator, {
      "Name of the event": "NodeConf",
      "Doors open, first day": `${FIRST_DAY.toString()}T09:00`,
      "Doors close, last day": `${SECOND_DAY.toString()}T17:00`,
      "Places per day": "100",
      "Pass price": "199,50",
      "Workshop price": "49,90",
      "Places in the workshop": "12",
      "T-shirt price": "19,99",
      "T-shirts of each size": "10",
      "Tax rate": "7",
      "Days to pay": "14",
    });
    await press(operator, "Announce the event");
    await reads(operator, "NodeConf is announced");
    await unfold(operator, "Products");
    await press(operator, "Edit the product T-shirt");
    await fill(operator, { "Own tax rate": "19" });
    await press(operator, "Save the product");
    await reads(operator, "19.99 EUR · 19 % tax");

    await operator.getByRole("radio", { name: "Settings" }).click();
    await fill(operator, { IBAN: "DE89 3704 0044 0532 0130 00", "Account holder": "Congress Hall" });
    await press(operator, "Save the bank account");
    await reads(operator, "name this account");
    expect(await ask("ticketing/products?showId=1")).toMatchObject({
      products: [
        { name: "Pass", price: 199_50, freeCount: 100 },
        { name: "Workshop", price: 49_90, freeCount: 12 },
        { name: "T-shirt", price: 19_99, freeCount: 40 },
      ],
    });
  });

  test("the company orders ten passes with shirts and nine workshops on invoice, and its cart outlives the leader", async () => {
    await cluster.caughtUp(siteId);
    company = await open(`${cluster.urlOf(siteId)}/shows/1`);
    await fill(company, { "Number of “Pass”": "10" });
    await unfold(company, "Extras");
    await company.getByLabel("Workshop").check();
    await select(company, "T-shirt", /^\s*M ·/);
    await press(company, "Add to cart");
    await reads(company, "Held for you until");

    // The browsers stay with the two other nodes, whoever leads by now.
    await cluster.kill(await cluster.makeLeader(leaderId));
    await cluster.leader();
    await company.getByRole("checkbox", { name: "Workshop" }).last().uncheck();
    await press(company, "Update cart");
    await company.getByLabel("Bank transfer, with an invoice").check();
    await company.locator("[name=name]").fill("Petra Office");
    await fill(company, {
      Email: "petra@acme.example",
      "Company or organisation": "Acme Ltd",
      "Billing address": "Mill Lane 4\nLeeds",
    });
    await press(company, "Book and pay €2,644.00 by transfer");
    await reads(company, "We are emailing you the invoice.");
    const words = await wordsOf(company.getByRole("main"));
    expect(words).toMatch(/10 × Pass.* 9 × Workshop.* 10 × T-shirt, M/);
    reference = /Please transfer €2,644\.00 with the reference (.+?)\. /.exec(words)![1]!;
    expect(await ask("ticketing/attendees?showId=1")).toMatchObject({ tickets: [] });
  });

  test("the upload of the bank statement issues the tickets", async () => {
    await go(operator, "Accounting");
    const day = Temporal.Now.plainDateISO(TIME_ZONE).toString();
    const buffer = Buffer.from(
      `Date,Payer,Reference,Amount,Currency\n${day},Acme Ltd,${reference},2644.00,EUR\n`,
    );
    await operator
      .getByLabel("Bank statement")
      .setInputFiles({ name: "statement.csv", mimeType: "text/csv", buffer });
    await press(operator, "Preview");
    await reads(operator, "Nothing is booked yet.");
    await operator.getByRole("button", { name: /^Book/ }).click();
    await expect
      .poll(async () => (await ask("ticketing/attendees?showId=1"))["tickets"], POLLING)
      .toHaveLength(29);
    await cluster.caughtUp(siteId);
    await historyCaughtUp(cluster.urlOf(siteId));
    await company.reload();
    expect(await company.getByRole("img", { name: /Pass/ }).count()).toBe(10);
  });

  test("the company names nine of its people, and the tenth answers through her link", async () => {
    await go(company, "Attendee details");
    for (const [nth, name] of PEOPLE.entries()) {
      const ticket = company.locator("fieldset").nth(nth);
      links.set(name, await ticket.getByLabel("Link for the attendee").inputValue());
      if (name !== "Jo") await fill(ticket, { Name: name, Company: "Acme" });
    }
    await press(company, "Save");
    await reads(company, "Your answers have been saved.");
    const jo = await open(links.get("Jo")!);
    await fill(jo, { Name: "Jo" });
    await press(jo, "Save");
    await reads(jo, "Your answers have been saved.");

    await cluster.caughtUp(staffId);
    const { tickets } = (await ask("ticketing/attendees?showId=1")) as {
      tickets: { attendeeName: string }[];
    };
    expect(tickets.slice(0, 10).map(({ attendeeName }) => attendeeName)).toEqual(PEOPLE);
    const headers = { "x-lockstep-key": DEVELOPMENT_KEY };
    const { body } = await request(`${cluster.urlOf(staffId)}/staff/shows/1/codes`, { headers });
    const signed = body["codes"] as [ticketId: string, code: string][];
    for (const [nth, [, code]] of signed.entries()) codes.set(PEOPLE[nth]!, code);
    // The door gets the code that the attendee's page shows.
    const drawn = await jo.getByRole("img", { name: /Pass/ }).locator("path").getAttribute("d");
    expect(renderSVG(codes.get("Jo")!, { ecc: "M" })).toContain(`d="${drawn}"`);
  });

  test("the company returns one pass, whose workshop and shirt go with it", async () => {
    await go(company, "Your tickets");
    await go(company, "Return, exchange or transfer");
    for (const name of PEOPLE) await company.getByLabel(`Pass · ${name}`).setChecked(name === "Cy");
    await press(company, "Return for a refund");
    await reads(company, "€269.39 will be refunded");
    await press(company, "Yes, return them");
    await reads(company, "Your tickets have been returned.");
    expect(await company.getByRole("img", { name: /Pass/ }).count()).toBe(9);
    await reads(await open(links.get("Cy")!), "This link is no longer valid.");
  });

  test("on the first day, one code opens the main door and the workshop once each, and gets one shirt", async () => {
    await beginIn(-1);
    await openDoor();
    for (const [entrance, welcome] of [
      ["Main door", /^Welcome: (Ada, )?Pass, ticket 1 With Workshop · T-shirt, M$/],
      ["Workshop", /^Welcome: (Ada, )?Workshop, ticket 11$/],
      ["T-shirts", /^Welcome: (Ada, )?T-shirt, M, ticket 12$/],
    ] as const) {
      expect(await scan("Ada", entrance)).toMatch(welcome);
      expect(await scan("Ada", entrance)).toMatch(/^Refused: .* already checked in/);
    }
    expect(await scan("Jo", "Main door")).toMatch(/^Welcome: (Jo, )?Pass, ticket 10 With T-shirt, M$/);
    expect(await scan("Jo", "Workshop")).toBe("Refused: The ticket does not admit here.");
    expect(await scan("Cy", "Main door")).toMatch(/^Refused: .* refunded/);
    await expectEntered(4);
  });

  test("on the second day, the same codes admit all nine, and the workshop has closed", async () => {
    // An event cannot be moved more than a day into the past, so the second day also opens early.
    await beginIn(-23);
    await go(operator, "Theatre");
    await operator.getByRole("radio", { name: "Show", exact: true }).click();
    await unfold(operator, "Quotas");
    const weekday = SECOND_DAY.toLocaleString("en-GB", { weekday: "long" });
    await press(operator, `Edit the quota ${weekday}`);
    await fill(operator, { "Admits from": inHours(-1), "Admits until": inHours(7) });
    await press(operator, "Save the quota");
    await reads(operator, `The quota ${weekday} is saved.`);

    await openDoor();
    for (const name of PEOPLE.filter((each) => each !== "Cy")) {
      expect(await scan(name, "Main door")).toMatch(
        new RegExp(`^Welcome: (${name}, )?Pass, ticket ${PEOPLE.indexOf(name) + 1} `),
      );
    }
    expect(await scan("Ada", "Main door")).toBe("Refused: The ticket was already checked in.");
    expect(await scan("Ada", "T-shirts")).toMatch(/^Refused: .* already checked in/);
    expect(await scan("Bo", "Workshop")).toBe("Refused: The ticket does not admit now.");
    await expectEntered(11);
  });

  test("the invoice and its credit note list each product with its tax", async () => {
    await historyCaughtUp(cluster.urlOf(staffId));
    expect(await ask("ticketing/invoice-documents?orderId=1")).toMatchObject({
      documents: [{ noteNumber: 0 }, { noteNumber: 1 }],
    });
    const document = "ticketing/document?accountId=1&paymentId=1";
    const recipient = "Acme Ltd\nMill Lane 4\nLeeds";
    expect(await ask(`${document}&noteNumber=0`)).toMatchObject({
      recipient,
      dueAmount: 2644_00,
      lines: [
        { productName: "Pass", placeCount: 10, amount: 1995_00, taxPpm: 70_000, taxAmount: 130_50 },
        { productName: "Workshop", placeCount: 9, amount: 449_10, taxPpm: 70_000, taxAmount: 29_34 },
        { productName: "T-shirt, M", placeCount: 10, amount: 199_90, taxPpm: 190_000, taxAmount: 31_90 },
      ].map((line) => ({ ...line, isCredit: false })),
    });
    expect(await ask(`${document}&noteNumber=1`)).toMatchObject({
      recipient,
      lines: [
        { productName: "Pass", placeCount: 1, amount: 199_50, taxPpm: 70_000, taxAmount: 13_05 },
        { productName: "Workshop", placeCount: 1, amount: 49_90, taxPpm: 70_000, taxAmount: 3_26 },
        { productName: "T-shirt, M", placeCount: 1, amount: 19_99, taxPpm: 190_000, taxAmount: 3_19 },
      ].map((line) => ({ ...line, isCredit: true })),
    });
  });

  test("the receipts, the report, the money owed and the payee's balance agree to the cent", async () => {
    expect(await ask("ticketing/receipt-sums?accountId=1")).toMatchObject({
      sums: [
        { taxPpm: 70_000, way: "transfer", takenAmount: 2444_10, returnedAmount: 249_40, taxAmount: 143_53 },
        { taxPpm: 190_000, way: "transfer", takenAmount: 199_90, returnedAmount: 19_99, taxAmount: 28_71 },
      ],
    });
    expect(await ask("ticketing/show-report?showId=1")).toMatchObject({
      payeeAccountId: 1,
      paidAmount: 2374_61,
      taxAmount: 172_24,
      refundedCount: 3,
      sales: [
        { name: "Pass", ticketCount: 9, paidAmount: 1795_50 },
        { name: "Workshop", ticketCount: 8, paidAmount: 399_20 },
        { name: "T-shirt", ticketCount: 9, paidAmount: 179_91 },
      ],
    });
    expect(await ask("accounts/balances?accountId=1")).toMatchObject({
      balances: [{ free: 2374_61, held: 0 }],
    });
    expect(await ask("ticketing/owed-money")).toMatchObject({
      refunds: [{ name: "Acme Ltd", amount: 269_39, way: "transfer" }],
      accounts: [],
    });
    await go(operator, "Accounting");
    await operator
      .getByRole("region", { name: "Refunds to pay" })
      .getByRole("row", { name: /^Acme Ltd .* 269\.39 EUR bank transfer/ })
      .waitFor();
    await reads(operator, "No unpaid invoices.");
  });

  test("the killed node comes back with the same state as the others", async () => {
    await cluster.startNodes(leaderId);
    expect(await cluster.equalDigests()).toHaveLength(3);
  });
});
