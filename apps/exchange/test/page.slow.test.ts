import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { command } from "@lockstep/test-kit/processes/node-request";
import { expectScreens } from "../../theatre/test/page/staff-screens.ts";
import { hasBrowser, PageInBrowser } from "../../framework/web/test/browser.ts";

describe.skipIf(!hasBrowser)("the page of the exchange and the ticket office together", () => {
  let both: PageInBrowser;
  beforeAll(async () => {
    both = await PageInBrowser.start("apps/exchange/dist/main.js");
  });
  afterAll(async () => {
    await both.close();
    await stopProcesses();
  });

  test("opens on the trade screen, and has the screens of both, by product", async () => {
    const page = await both.open("");
    await page.waitForURL(/#trade\//);
    await expectScreens(page, [
      "Trade",
      "Time machine",
      "Markets",
      "Wallet",
      "Back office",
      "Office",
      "Orders",
      "Money",
      "Door",
      "Theatre",
      "Cluster",
      "Effects",
    ]);
  });

  test("shows the trader's balance after a purchase of tickets", async () => {
    const page = await both.open("trade");
    const balances = page.getByRole("region", { name: "Balances" });
    await balances.getByText("USD").first().waitFor();
    const before = await balances.innerText();
    const { body } = await command(both.url, "ticketing/hold-best-available", {
      showId: 1,
      accountId: 1,
      seatCount: 2,
      together: "row",
    });
    await command(both.url, "ticketing/buy-hold", { holdId: body["holdId"] });
    await expect.poll(() => balances.innerText()).not.toBe(before);
  });
});
