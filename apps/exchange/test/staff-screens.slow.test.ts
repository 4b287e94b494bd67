import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { expectScreens, openAs, walkScreens } from "../../theatre/test/page/staff-screens.ts";
import { hasBrowser, PageInBrowser } from "../../framework/web/test/browser.ts";

describe.skipIf(!hasBrowser)("the staff's page of a theatre that shares its nodes with an exchange", () => {
  let both: PageInBrowser;
  beforeAll(async () => {
    both = await PageInBrowser.start("apps/exchange/dist/main.js", ["--site", makeDirectory()]);
  });
  afterAll(async () => {
    await both.close();
    await stopProcesses();
  });

  test.each([
    ["usher", ["Door"], "Door"],
    ["clerk", ["Box office", "Ticket orders", "Accounting", "Door"], "Box office"],
    ["organiser", ["Box office", "Accounting", "Door", "Theatre"], "Theatre"],
  ])("shows nothing of trading to the role %s, even at its address", async (role, screens, home) => {
    const page = await openAs(both, role, { screen: "trade" });
    await expect.poll(() => page.title()).toBe(`${home} · Theatre`);
    await walkScreens(page, screens);
  });

  test("shows nothing of trading to an usher's key without an account, whose roles it cannot ask for", async () => {
    const page = await openAs(both, "usher", { screen: "time-machine", hasAccount: false });
    await expect.poll(() => page.title()).toMatch(/^Box office · /);
    await expectScreens(page, ["Box office", "Ticket orders", "Accounting", "Door", "Theatre"]);
  });

  test.each([true, false])("shows both products to an operator (with an account: %s)", async (hasAccount) => {
    const page = await openAs(both, "operator", { screen: "markets", hasAccount });
    await page.getByRole("region", { name: "New market" }).waitFor();
    await expectScreens(page, [
      "Trade",
      "Time machine",
      "Markets",
      "Wallet",
      "Customer funds",
      "Cluster",
      "Effects",
      "Keys",
    ]);
    const products = page.getByRole("navigation", { name: "Products" }).getByRole("link");
    expect(await products.allInnerTexts()).toEqual(["Tickets", "Exchange"]);
  });

  test("shows a past hall to an operator, beside the order books", async () => {
    const page = await both.open("time-machine", { address: `${both.url}/staff/` });
    const state = page.getByRole("region", { name: "State at this position" });
    await state.getByLabel("View", { exact: true }).selectOption("Hall of A Midsummer Night's Dream");
    await state.locator(".plan-scroll").waitFor();
    await state.getByLabel("View", { exact: true }).selectOption("Quotas of Stagecraft Conference");
    await state.getByRole("group", { name: "Places by quota" }).waitFor();
    await state.getByLabel("View", { exact: true }).selectOption("BTC-USD order book");
    await state.getByRole("list", { name: "Offers" }).waitFor();
    expect(await state.locator(".plan-scroll").count()).toBe(0);
  });
});
