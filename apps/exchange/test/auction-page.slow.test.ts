import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { hasBrowser, PageInBrowser } from "../../framework/web/test/browser.ts";

const AUCTION = "apps/examples/auction/dist/main.js";

describe.skipIf(!hasBrowser)("the page of an auction", () => {
  let application: PageInBrowser;
  beforeAll(async () => {
    application = await PageInBrowser.start(AUCTION);
  });
  afterAll(async () => {
    await application.close();
    await stopProcesses();
  });

  test("has its name, and takes and shows amounts with a point and dates", async () => {
    const page = await application.open("contract");
    await page.getByRole("banner").getByText("Auction", { exact: true }).waitFor();
    expect(await page.title()).toBe("Commands and events · Auction");
    const form = page.getByRole("form");
    const answer = form.getByRole("status");
    const terms = {
      "Starting price": "12,50",
      Increment: "0.5",
      "Duration seconds": "600",
      "Soft close seconds": "60",
    };
    for (const [label, text] of Object.entries(terms)) await form.getByLabel(label).fill(text);
    await form.getByRole("button", { name: "Open lot" }).click();
    await answer.getByText("Closes at").waitFor();
    expect(await answer.innerText()).toMatch(/^Lot id\s+1\s+Closes at\s+\d+ \w+ \d{4}, \d\d:\d\d:\d\d$/);

    const events = page.getByRole("region", { name: "Events" });
    await events.getByLabel("Lot by lot id").fill("1");
    await events.getByRole("button", { name: "Subscribe" }).click();
    await page.getByRole("button", { name: "Place bid", exact: true }).click();
    await form.getByLabel("Lot id").fill("1");
    await form.getByLabel("Amount").fill("12.500");
    await form.getByRole("button", { name: "Place bid" }).click();
    await form.getByText("can be either").waitFor();
    await form.getByLabel("Amount").fill("13");
    await form.getByRole("button", { name: "Place bid" }).click();
    await events.getByRole("listitem").getByText("13.00").waitFor();
    expect(await answer.innerText()).toMatch(/Amount\s+13\.00\s+Closes at/);
  });
});
