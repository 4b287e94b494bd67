import { readFile } from "node:fs/promises";
import { Signer } from "@lockstep/gateway/client/requests/credentials";
import { command, DEVELOPMENT_KEY, query, request } from "@lockstep/test-kit/processes/node-request";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import type { Locator, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { violations } from "../../../framework/web/test/accessibility.ts";
import { hasBrowser, PageInBrowser } from "../../../framework/web/test/browser.ts";
import { openAs } from "./staff-screens.ts";

describe.skipIf(!hasBrowser)("a conference on the staff's screens", () => {
  let theatre: PageInBrowser;
  let page: Page;
  let code = "";
  beforeAll(async () => {
    theatre = await PageInBrowser.start("apps/theatre/dist/main.js", [
      "--no-demo",
      "--site",
      makeDirectory(),
    ]);
  });
  afterAll(async () => {
    await theatre.close();
    await stopProcesses();
  });

  type Scope = Page | Locator;
  const press = (name: string, within: Scope = page): Promise<void> =>
    within.getByRole("button", { name, exact: true }).click();
  const reads = (text: string | RegExp): Promise<void> => page.getByText(text).first().waitFor();
  const group = (name: string): Locator => page.getByRole("group", { name, exact: true });
  const unfold = (title: string): Promise<void> => page.locator("summary", { hasText: title }).click();
  async function fill(texts: Readonly<Record<string, string>>, within: Scope = page): Promise<void> {
    for (const [label, text] of Object.entries(texts)) await within.getByLabel(label).fill(text);
  }
  async function select(name: string, option: string, within: Scope = page): Promise<void> {
    const list = within.getByRole("combobox", { name });
    await list.selectOption({
      label: (await list.locator("option", { hasText: option }).first().textContent())!,
    });
  }
  async function open(screen: string): Promise<void> {
    // Far from the venue, whose clock counts.
    page = await theatre.open(screen, { address: `${theatre.url}/staff/`, timezoneId: "Pacific/Kiritimati" });
    page.setDefaultTimeout(30_000);
    await page.evaluate("print = () => undefined"); // There is no printer.
  }
  async function expectAccessible(name: string): Promise<void> {
    expect(await violations(page), name).toEqual([]);
  }
  async function scan(verdict: string): Promise<void> {
    await page.getByRole("textbox", { name: "Code" }).fill(code);
    await press("Check ticket");
    await page
      .getByRole("list", { name: "Scans" })
      .getByRole("listitem")
      .first()
      .getByText(verdict)
      .waitFor();
  }

  test("an operator sets it up from the template, and adds a lunch with its own tax and a question", async () => {
    await open("theatre");
    await page.getByRole("radio", { name: "New event" }).click();
    const inHours = (hours: number): string =>
      Temporal.Now.plainDateTimeISO().add({ hours }).toString({ smallestUnit: "minute" });
    await fill({
      "Name of the event": "NodeConf",
      "Doors open, first day": inHours(-1),
      "Doors close, last day": inHours(29),
      "Places per day": "100",
      "Pass price": "199,50",
      "Workshop price": "50",
      "Places in the workshop": "2",
      "T-shirt price": "20",
      "Tax rate": "19",
    });
    await press("Announce the event");
    await reads("“T-shirts of each size” must be a whole number");
    await fill({ "T-shirts of each size": "5" });
    await expectAccessible("template");
    await press("Announce the event");
    await reads("NodeConf is announced");

    await unfold("Quotas");
    await press("Add a quota");
    await fill({ Name: "Lunches", Capacity: "100" }, page.getByRole("form", { name: "Terms of the quota" }));
    await press("Save the quota");
    await reads("The quota Lunches is saved.");
    await unfold("Quotas");
    await unfold("Products");
    await press("Add a product");
    const form = page.getByRole("form", { name: "Terms of the product" });
    await fill({ Name: "Lunch", Price: "10,70", "Own tax rate": "7" }, form);
    await press("Save the product");
    await reads("Choose a quota from which the product takes its places.");
    await group("Takes a place from each of").getByLabel("Lunches").check();
    await group("Is an add-on to").getByLabel("Pass").check();
    await form.getByLabel("Required: comes with").check();
    await expectAccessible("product");
    await press("Add a question");
    await select("Asks for", "a choice");
    await form.getByRole("textbox", { name: "Question" }).fill("=Diet, if any");
    await fill({ Choices: "vegan\nanything" }, form);
    await expectAccessible("question");
    await press("Save the product");
    await reads("10.70 EUR · 7 % tax · required add-on · Lunches");
    await expectAccessible("products");
  });

  test("the counter sells passes with add-ons and answers, and prints them", async () => {
    await open("office");
    await press("Add Pass");
    await fill({ Tickets: "3" }, group("Pass"));
    await select("Workshop", "1");
    await select("T-shirt", "M (");
    await expectAccessible("counter");
    await press("Hold 3 tickets");
    await reads("Too few places are left for “Workshop”.");
    await fill({ Tickets: "1" }, group("Pass"));
    await press("Hold 1 ticket");
    await press("Change the products…");
    await fill({ Tickets: "2" }, group("Pass"));
    await press("Save the products");
    await unfold("Attendees’ answers");
    await fill({ Name: "Ann Lee", Company: "=1+1" }, group("Pass, ticket 1"));
    await select("Diet", "vegan", group("Lunch, for ticket 1"));
    await expectAccessible("payment");
    await press("Save the answers");
    await page.getByRole("textbox", { name: "Guest" }).fill("Acme");
    await press("Take 560.40 EUR in cash");
    await reads("Sold for 560.40 EUR: 2 × Pass; 2 × Workshop; 2 × T-shirt, M; 2 × Lunch.");
    await press("Print the 8 tickets");
    const printed = page.locator(".ticket-sheet section");
    await printed.first().waitFor({ state: "attached" });
    const texts = await printed.allTextContents();
    expect(texts[0]).toMatch(/Pass199\.50 EUR.*\(19 %\) includedAnn Lee/);
    expect(texts[4]).toMatch(/Lunch10\.70 EUR · tax 0\.70 EUR \(7 %\).*an add-on to ticket 1/);
    code = (await printed.first().locator("code").textContent())!;
    await page
      .getByRole("region", { name: "Takings" })
      .getByRole("row", { name: /Pass 2 399\.00 EUR/ })
      .waitFor();
    await expectAccessible("sold");
  });

  test("a clerk names an attendee, changes a size, and refunds a pass with its add-ons", async () => {
    await open("orders/1");
    const tick = (ticketId: number): Promise<void> =>
      page
        .getByRole("row")
        .filter({ has: page.getByRole("cell", { name: `${ticketId}`, exact: true }) })
        .getByRole("checkbox")
        .check();
    await reads("Name: Ann Lee · Company: =1+1");
    await tick(2);
    await press("Edit answers…");
    await fill({ Name: "Ben Ode" }, group("Pass, ticket 2"));
    await expectAccessible("order");
    await press("Save the answers");
    await reads("The answers of 1 ticket are saved.");
    await reads("Name: Ben Ode");
    await tick(4);
    await press("Exchange…");
    await select("Option", "XL");
    await press("Exchange");
    await press("Exchange now?");
    await reads("1 ticket exchanged.");
    await tick(2);
    await press("Refund…");
    await reads("The guest gets 280.20 EUR back (cash).");
    await expectAccessible("refund");
    await press("Refund 4 tickets");
    await press("Refund, and put back on sale?");
    await reads("Refunded 280.20 EUR in cash");
  });

  test("one code opens the main door, the workshop and the desk for shirts, also without network", async () => {
    await open("door");
    await reads("Ready to scan offline");
    await scan("Welcome: Ann Lee, Pass, ticket 1");
    await reads("With Workshop · T-shirt, XL · Lunch");
    await fill({ Guest: "lee" }, page.getByRole("form", { name: "Guest list" }));
    await press("Find guest");
    await page.getByRole("button", { name: "Admit Ann Lee, Pass" }).waitFor();
    await expectAccessible("door");
    await select("Entrance", "T-shirts");
    await scan("Welcome: Ann Lee, T-shirt, XL, ticket 4");
    await page.context().setOffline(true);
    await scan("Refused");
    await select("Entrance", "Workshop");
    await scan("Welcome: Workshop, ticket 3");
    await select("Entrance", "Main door");
    await scan("Refused");
    await page.context().setOffline(false);
    await reads("1 offline scan synced.");
    await select("Entrance", "Workshop");
    await scan("Refused");
    expect(await page.getByText("Conflict").count()).toBe(0);
  });

  test("an operator exports the attendees, whose text stays text, and prints badges", async () => {
    await open("theatre");
    await unfold("Attendees");
    const download = page.waitForEvent("download");
    await press("Download attendees (CSV)");
    const lines = (await readFile(await (await download).path(), "utf8")).split("\r\n");
    expect(lines[0]).toMatch(/,Name,Company,"'=Diet, if any"$/);
    expect(lines[1]).toMatch(/^1,1,Pass,,"Workshop \+ T-shirt, XL \+ Lunch",[^,]+,Acme,,Ann Lee,'=1\+1,$/);
    expect(lines[4]).toMatch(/^5,1,Lunch,1,.*,vegan$/);
    await press("Print badges");
    await page.locator(".badge img").waitFor({ state: "attached" });
    expect(await page.locator(".badge").allTextContents()).toEqual(["NodeConfAnn Lee=1+1Pass · ticket 1"]);
  });

  test("the counter writes an invoice for products, and Accounting lists it", async () => {
    await open("office");
    await press("Add Pass");
    await press("Hold 1 ticket");
    await page.getByRole("link", { name: "Create an invoice for these tickets" }).click();
    await reads("1 × Pass; 1 × Lunch: 210.20 EUR");
    const until = Temporal.Now.plainDateISO().add({ days: 1 }).toString();
    await fill({ "Hold the tickets until": until, "Name and address": "Acme\n1 Main Street" });
    await press("Create invoice");
    await reads("Lunch");
    await page.getByRole("link", { name: "Accounting", exact: true }).first().click();
    await reads("Acme");
    await expectAccessible("accounting");
  });

  test("a reservation keeps its products, and a clerk changes them", async () => {
    await open("office");
    await press("Add Pass");
    await press("Hold 1 ticket");
    await page.getByRole("textbox", { name: "Guest" }).fill("Cat");
    await press("Reserve, to pay later");
    await page.getByRole("link", { name: /^Open order/ }).click();
    await press("Change the reservation…");
    await select("T-shirt", "S (");
    await press("Save the products");
    await reads("The reservation is changed.");
    await reads("230.20 EUR");
    await unfold("Attendees’ answers");
    await fill({ Name: "Cat Ito" }, group("Pass, ticket 1"));
    await press("Save the answers");
    await page.getByRole("button", { name: "Save the answers" }).waitFor({ state: "detached" });
    await expectAccessible("reservation");
  });

  test("sold products keep their quotas, and their tax is corrected by product", async () => {
    await open("theatre");
    await unfold("Quotas");
    await press("Edit the quota Lunches");
    await fill({ Capacity: "1" });
    await press("Save the quota");
    await reads("The capacity cannot be below the 3 held and sold places.");
    await unfold("Products");
    await press("Edit the product T-shirt");
    await fill({ "Own tax rate": "5,5" });
    await press("Save the product");
    await reads("correct the rate under “Tax”");
    await unfold("Products");
    await unfold("Tax");
    await select("For", "T-shirt");
    await fill({ "Tax rate": "5,5" });
    await press("Correct tax rate");
    await press("Correct the receipts of sold tickets too?");
    await reads("The tax is now 5.5 %. 1 sold ticket has corrected receipts.");
    await unfold("Limits");
    await fill({ "Ticket limit": "50", "Days to pay": "14" });
    await press("Save limits");
    await reads("The limits of NodeConf are saved.");
    const stored = await query(theatre.url, "ticketing/show?showId=1");
    expect(stored.body).toMatchObject({ accountSeatsMax: 50, payLaterUs: 14 * 86_400_000_000 });
  });

  test("a museum's day has time slots, which another date repeats", async () => {
    await open("theatre");
    await page.getByRole("radio", { name: "New event" }).click();
    await page.getByRole("radio", { name: "Timed entry" }).click();
    const day = (days: number): string => Temporal.Now.plainDateISO().add({ days }).toString();
    await fill({
      "Name of the event": "Museum",
      "First slot begins": `${day(3)}T10:00`,
      "Last slot ends": `${day(3)}T18:00`,
      "Minutes per slot": "15",
      "Places per slot": "20",
      "Admission price": "12",
    });
    await press("Announce the event");
    await reads("Museum is announced");
    await unfold("More dates");
    await fill({ "Date 1": `${day(4)}T10:00` });
    await press("Announce this date");
    await reads("Museum has one more date.");
    for (const summary of await page.locator("main details:not([open]) summary").elementHandles()) {
      await summary.click();
    }
    await reads("12.00 EUR · one of 32 quotas");
    await expectAccessible("museum");
    await open("office/3");
    await press("Add Admission");
    await select("Option", "17:45");
    await press("Hold 1 ticket");
    await press("Take 12.00 EUR in cash");
    await reads("Sold for 12.00 EUR: 1 × Admission, 17:45.");
  });

  test("a show in a hall asks questions for its seats, and sells a product beside them", async () => {
    await open("theatre");
    await page.getByRole("radio", { name: "Halls" }).click();
    await fill({ "Hall name": "Studio" });
    await press("Create hall");
    await page.getByRole("radio", { name: "New show" }).click();
    const begins = Temporal.Now.plainDateISO().add({ days: 9 }).toString();
    await fill({
      "Name of the show": "Hamlet",
      Begins: `${begins}T19:30`,
      "category 1": "40",
      "category 2": "40",
    });
    await press("Announce the show");
    await reads("Hamlet is announced");
    await unfold("Quotas");
    await press("Add a quota");
    await fill({ Name: "Garage", Capacity: "9" }, page.getByRole("form", { name: "Terms of the quota" }));
    await press("Save the quota");
    await unfold("Products");
    await press("Edit the product Full price");
    await press("Add a question");
    await select("Asks for", "name");
    await page.getByRole("textbox", { name: "Question" }).fill("Visitor");
    await press("Save the product");
    await reads("The product Full price is saved.");
    await press("Add a product");
    await fill({ Name: "Parking", Price: "5" }, page.getByRole("form", { name: "Terms of the product" }));
    await group("Takes a place from each of").getByLabel("Garage").check();
    await press("Save the product");
    await reads("The product Parking is saved.");
    await page.getByRole("link", { name: "Box office", exact: true }).click();
    await press("Add Parking");
    await expectAccessible("hall");
    await press("Hold 1 ticket");
    await press("Take 5.00 EUR in cash");
    await press("Find 2 seats");
    await unfold("Attendees’ answers");
    await fill({ Visitor: "Dee" }, group("Full price, ticket 2"));
    await press("Save the answers");
    await press("Take 80.00 EUR in cash");
    await page.getByRole("radio", { name: "Tickets" }).click();
    await reads("Dee");
    await page.getByRole("cell", { name: "Parking", exact: true }).waitFor();
  });

  test("an organiser prints the badges of its own event, and gets no codes or attendees of another", async () => {
    page = await openAs(theatre, "organiser", { screen: "theatre" });
    await reads("This event is not yours.");
    await page.getByRole("radio", { name: "New event" }).click();
    await page.getByRole("radio", { name: "Festival" }).click();
    const day = Temporal.Now.plainDateISO().add({ days: 20 }).toString();
    await fill({
      "Name of the event": "Open Air",
      "Doors open, first day": `${day}T14:00`,
      "Doors close, last day": `${day}T23:00`,
      "Places per day": "9",
      "Pass price": "0",
    });
    await press("Announce the event");
    await reads("Open Air is announced");
    const lines = [{ productNumber: 9 }];
    const { body } = await command(theatre.url, "ticketing/hold-products", {
      showId: 5,
      accountId: 1,
      lines,
    });
    await command(theatre.url, "ticketing/sell-hold", { holdId: body["holdId"], guestName: "" });
    await page.evaluate("print = () => undefined");
    await unfold("Attendees");
    await press("Print badges");
    await page.locator(".badge img").waitFor({ state: "attached" });

    // It may scan every show's tickets as an usher, too.
    await command(theatre.url, "access/create-principal", {
      principalId: 900,
      name: "Rival",
      roles: ["organiser", "usher"],
    });
    const issued = await request(`${theatre.url}/v1/keys`, {
      method: "POST",
      headers: { "x-lockstep-key": DEVELOPMENT_KEY, "content-type": "application/json" },
      body: JSON.stringify({ principalId: 900 }),
    });
    const signer = new Signer({ key: String(issued.body["keyId"]), secret: String(issued.body["secret"]) });
    for (const path of ["/staff/shows/5/attendees", "/staff/shows/5/codes"]) {
      const { timestamp, signature } = await signer.sign({ method: "GET", path, body: new Uint8Array() });
      const headers = {
        "x-lockstep-key": signer.key,
        "x-lockstep-timestamp": timestamp!,
        "x-lockstep-signature": signature!,
      };
      expect((await fetch(theatre.url + path, { headers })).status).toBe(403);
    }
  });
});
