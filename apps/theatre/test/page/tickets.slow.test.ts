import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { request } from "@lockstep/test-kit/processes/node-request";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { violations } from "../../../web/test/accessibility.ts";
import { PageInBrowser, hasBrowser } from "../../../web/test/browser.ts";

const SHOW_ID = 88;
const SHOW = "A show with a queue";

describe.skipIf(!hasBrowser)("tickets in a browser", () => {
  let theatre: PageInBrowser;
  const ask = (path: string, body?: object): ReturnType<typeof request> => {
    const headers = { "x-lockstep-key": "dev", "content-type": "application/json" };
    const sent = body === undefined ? {} : { method: "POST", body: JSON.stringify(body) };
    return request(`${theatre.url}/v1/ticketing/${path}`, { headers, ...sent });
  };
  beforeAll(async () => {
    theatre = await PageInBrowser.start("apps/theatre/dist/main.js", ["--nodes", "1"]);
    const {
      freeCount: _f,
      heldCount: _h,
      soldCount: _s,
      phase: _p,
      ...terms
    } = (await ask("show?showId=1")).body;
    await ask("create-show", { ...terms, showId: SHOW_ID, name: SHOW });
    const drawAt = (Date.now() + 10_000) * 1_000; // The queue has to be open before that.
    await ask("open-queue", { showId: SHOW_ID, drawAt, admissionsPerSecond: 10, admissionUs: 600_000_000 });
    const prices = [...(terms["prices"] as object[]), { category: 1, price: 3_250, priceName: "child" }];
    await ask("change-prices", { showId: SHOW_ID, prices });
  });
  afterAll(async () => {
    await theatre.close();
    await stopProcesses();
  });

  test("queue, hold, pay, show the code, come in, and be refused the second time", async () => {
    const page = await theatre.open("box-office", { hoursAhead: -5 }); // Deadlines follow the cluster's clock.
    await page.getByLabel("Show", { exact: true }).selectOption(SHOW);
    await page.getByRole("button", { name: "Join the queue" }).click();
    await page.getByText("It is your turn").waitFor();
    const room = page.getByRole("region", { name: "Waiting room" });
    expect(await violations(page)).toEqual([]);
    expect(await room.locator(".countdown").innerText()).toMatch(/^(10:00|[1-9]:\d\d)$/);
    await page.getByRole("radio", { name: "1", exact: true }).click();
    await page.getByRole("button", { name: "Best seat" }).click();
    await page.getByRole("button", { name: "Pay 65.00 USD from your balance" }).click();
    await page.getByText("The ticket is yours.").waitFor();
    const ticket = page.getByRole("region", { name: "Your tickets" }).getByRole("listitem").first();
    await ticket.getByRole("button", { name: "Show code" }).click();
    await ticket.getByRole("img", { name: /^Code of ticket/ }).waitFor();
    const code = await ticket.locator("code").innerText();

    await page.getByRole("link", { name: "Door" }).click();
    await page.locator(".tickets-screen form input").first().waitFor(); // Earlier keys would be lost.
    const scans = page.getByRole("list", { name: "Scans" }).getByRole("listitem");
    for (const [text, answer] of [
      [code, /^Welcome: /],
      [code, /^Refused: The ticket was already checked in at /],
      ["no code", "Refused: this is not a ticket code."],
    ] as const) {
      await page.keyboard.type(text); // A hand scanner types wherever the focus is.
      await page.keyboard.press("Enter");
      await scans.first().filter({ hasText: answer }).waitFor();
    }
    expect(await scans.count()).toBe(3);
  });

  test("seats of a sold-out show are waited for, and held when they are returned", async () => {
    const plan = "Floor\nA: 1-2";
    await ask("build-chart", { chartId: 90, name: "Studio", plan });
    const show = { showId: 90, chartId: 90, assetId: 1, payeeAccountId: 3, name: "Chamber play" };
    await ask("create-show", { ...show, prices: [{ category: 1, price: 3_000 }] });
    const { holdId } = (await ask("hold-seats", { showId: 90, accountId: 3, seatNames: "A1, A2" })).body;
    const { firstTicketId: ticketId } = (await ask("sell-hold", { holdId })).body;
    const page = await theatre.open("box-office", { viewport: { width: 390, height: 844 } });
    await page.getByLabel("Show", { exact: true }).selectOption("Chamber play");
    await page.getByRole("button", { name: "Best 2 together" }).click();
    await page.getByRole("button", { name: "Wait for 2 seats" }).click();
    await page.getByText("you are number 1").waitFor();
    expect(await violations(page)).toEqual([]);
    await ask("refund-tickets", { ticketId, ticketCount: 2 });
    await page.getByRole("button", { name: "Pay 60.00 USD from your balance" }).waitFor();
    await page.getByRole("button", { name: "Release" }).click();
  });

  test("a clerk sells for cash, and refunds a ticket", async () => {
    const page = await theatre.open("office");
    await page.getByRole("region", { name: "Counter" }).getByLabel("Show").selectOption(SHOW);
    await page.getByRole("button", { name: "Find 2 seats" }).click();
    await page.getByLabel("Guest", { exact: true }).fill("Ada");
    await page
      .getByLabel(/^Price type for Stalls/)
      .last()
      .selectOption("child");
    await page.getByRole("button", { name: "Take 97.50 USD in cash" }).click();
    await page.getByText(/^Sold for 97\.50 USD: Stalls [A-M] \d+, Stalls [A-M] \d+\.$/).waitFor();
    await page.evaluate("print = () => undefined"); // There is no printer.
    await page.getByRole("button", { name: "Print the 2 tickets" }).click();
    await page.locator(".ticket-sheet img").nth(1).waitFor({ state: "attached" });
    const printed = await page.locator(".ticket-sheet section").first().textContent();
    expect(printed).toMatch(/^A show with a queue.* at 19:30Lockstep TheatreStalls .*Ada/);
    const row = page.getByRole("row").filter({ hasText: "Ada" }).last();
    await row.getByRole("button", { name: "Refund", exact: true }).click();
    await row.getByRole("button", { name: "Refund it?" }).click();
    await page.getByText(/ was refunded: 65\.00 USD in cash, from the drawer\.$/).waitFor();
    expect(await page.getByRole("row").filter({ hasText: "refunded" }).count()).toBe(1);
  });

  test("another show is announced with prices of its own, and its takings are counted", async () => {
    const page = await theatre.open("theatre");
    await page.getByRole("radio", { name: "New show" }).click();
    const form = page.getByRole("form", { name: "New show" });
    await form.getByLabel("Name of the show").fill("Late & <i>loud</i>");
    await form.getByLabel("Hall").selectOption("Lockstep Theatre");
    await form.getByLabel("Begins").fill(`${new Date().getFullYear() + 1}-12-01T19:30`);
    for (const category of [2, 3, 4]) {
      await form.getByLabel(`Full price for category ${category}`).fill("40");
    }
    await form.getByLabel("Full price for category 1").fill("70.5051");
    await form.getByRole("button", { name: "Announce the show" }).click();
    await form.getByText("The full price for category 1 must be a multiple of 0.01").waitFor();
    await form.getByLabel("Full price for category 1").fill("70,5");
    await form.getByRole("button", { name: "Announce the show" }).click();
    await page.getByText("Late & <i>loud</i> is announced for").waitFor();
    await page.getByRole("link", { name: "Office", exact: true }).click();
    const takings = page.getByRole("region", { name: "Takings" });
    await takings.getByRole("cell", { name: "70.50 USD" }).waitFor();
    expect(await violations(page)).toEqual([]);
    await page.getByRole("button", { name: "Find 2 seats" }).click();
    await page.getByRole("button", { name: "Take 141.00 USD in cash" }).click();
    await takings.getByText("141.00 USD in cash · 0.00 USD by card").waitFor();
    const rows = await takings.getByRole("row").allInnerTexts();
    expect(rows[1]).toMatch(/70\.50 USD\s+2\s+141\.00 USD/);
    expect(rows.at(-1)).toMatch(/478 free\s+2\s+141\.00 USD/);
    await page.getByRole("link", { name: "Theatre" }).click();
    await page.getByText("Date and sale").click();
    await page.getByRole("button", { name: "Cancel the show" }).click();
    await page.getByRole("button", { name: "Refund all tickets?" }).click();
    await page
      .getByText(
        "Late & <i>loud</i> is cancelled. Refunds go to the original payment method. Cash is refunded at the box office.",
      )
      .waitFor();
    await page.getByRole("link", { name: "Office", exact: true }).click();
    await takings.getByText("2 to refund at the box office: 141.00 USD").waitFor();
  });
});
