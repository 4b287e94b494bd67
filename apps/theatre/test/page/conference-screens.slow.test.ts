import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import type { Locator, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { violations } from "../../../framework/web/test/accessibility.ts";
import { hasBrowser, PageInBrowser } from "../../../framework/web/test/browser.ts";

describe.skipIf(!hasBrowser)("a conference on the staff's screens", () => {
  let theatre: PageInBrowser;
  let page: Page;
  let code = "";
  beforeAll(async () => {
    theatre = await PageInBrowser.start("apps/theatre/dist/main.js", ["--no-demo"]);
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
    await list.selectOption(
      (await list.locator("option", { hasText: option }).first().getAttribute("value"))!,
    );
  }
  async function open(screen: string): Promise<void> {
    // Far from the venue, whose clock counts.
    page = await theatre.open(screen, { timezoneId: "Pacific/Kiritimati" });
    page.setDefaultTimeout(30_000);
    await page.evaluate("print = () => undefined"); // There is no printer.
  }
  async function inspect(name: string): Promise<void> {
    await page.screenshot({ path: join("/tmp/staff-shots", `${name}.png`) });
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
    await inspect("template");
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
    await inspect("product");
    await press("Add a question");
    await select("Asks for", "a choice");
    await form.getByRole("textbox", { name: "Question" }).fill("=Diet, if any");
    await fill({ Choices: "vegan\nanything" }, form);
    await inspect("question");
    await press("Save the product");
    await reads("10.70 EUR · 7 % tax · required add-on · Lunches");
    await inspect("products");
  });

  test("the counter sells passes with add-ons and answers, and prints them", async () => {
    await open("office");
    await press("Add Pass");
    await fill({ Tickets: "3" }, group("Pass"));
    await select("Workshop", "1");
    await select("T-shirt", "M (");
    await inspect("counter");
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
    await inspect("payment");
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
    await inspect("sold");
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
    await inspect("order");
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
    await inspect("refund");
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
    await inspect("door");
    await select("Entrance", "T-shirts");
    await scan("Welcome: Ann Lee, T-shirt, XL, ticket 4");
    await page.route("**/v1/ticketing/scan", (route) => route.abort());
    await scan("Refused");
    await select("Entrance", "Workshop");
    await scan("Welcome: Workshop, ticket 3");
    await select("Entrance", "Main door");
    await scan("Refused");
    await page.unrouteAll();
    await reads("1 offline scan synced.");
    await select("Entrance", "Workshop");
    await scan("Refused");
    expect(await page.getByText("Conflict").count()).toBe(0);
  });

  test("the organiser exports the attendees, whose text stays text, and prints badges", async () => {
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
    await page.emulateMedia({ media: "print" });
    await page.screenshot({ path: join("/tmp/staff-shots", `badge.png`) });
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
    await inspect("accounting");
  });
});
