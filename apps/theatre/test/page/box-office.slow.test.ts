import { request } from "@lockstep/test-kit/processes/node-request";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { violations } from "../../../framework/web/test/accessibility.ts";
import { hasBrowser, PageInBrowser, tabTo } from "../../../framework/web/test/browser.ts";

describe.skipIf(!hasBrowser)("the box office, in a browser", () => {
  let theatre: PageInBrowser;
  beforeAll(async () => {
    theatre = await PageInBrowser.start("apps/theatre/dist/main.js");
  });
  afterAll(async () => {
    await theatre.close();
    await stopProcesses();
  });

  test("where the machine's clock is hours off, a key's secret signs in, and a hold counts down by the cluster's", async () => {
    const { body: key } = await request(`${theatre.url}/v1/keys`, {
      method: "POST",
      headers: HEADERS,
      body: JSON.stringify({ principalId: 1 }),
    });
    const page = await theatre.open("office/1", { hoursAhead: 5 });
    await page.getByRole("button", { name: "Account 1" }).click();
    await page.getByRole("button", { name: "Sign out" }).click();
    expect(await violations(page)).toEqual([]);
    await page.getByText("With an API key").click();
    await page.getByLabel("API key").fill(String(key["keyId"]));
    await page.getByLabel("Secret").fill(String(key["secret"]));
    await page.getByRole("button", { name: "Sign in" }).click();
    await page.getByRole("button", { name: "Find 2 seats" }).click();
    await page.getByText("Held for the guest").waitFor();
    await page.reload(); // The tab has stored the key, and the page knows the cluster's time from the start.
    await expect.poll(() => page.locator(".countdown").innerText()).toMatch(/^(?!0:00)[0-5]:\d\d$/);
    await page.getByRole("button", { name: "Release seats" }).click();
    await page.getByText("480 free").waitFor();
  });

  test("the keyboard alone sells two seats for cash", async () => {
    const page = await theatre.open("office/1");
    await tabTo(page, page.getByRole("application", { name: "Seat map" }));
    for (const key of ["f", "1", "Space", "ArrowRight", "Space", "Enter"]) await page.keyboard.press(key);
    await page.getByRole("button", { name: "Take 130.00 USD in cash" }).and(page.locator(":focus")).waitFor();
    await Promise.all([page.keyboard.press("Enter"), page.keyboard.press("Enter")]); // A second press does nothing.
    expect(await page.getByText(/^Sold for/).innerText()).toBe(
      "Sold for 130.00 USD: Stalls F 1, Stalls F 2.",
    );
  });

  test.each([
    ["dark", 1_400],
    ["light", 390],
  ] as const)("axe finds nothing on any screen, %s and %d pixels wide", async (colorScheme, width) => {
    const page = await theatre.open("office", { colorScheme, viewport: { width, height: 880 } });
    for (const [screen, sign] of [
      ["Theatre", "Date and sale"],
      ["Box office", /^Arrow keys move/],
      ["Door", "Check ticket"],
      ["Keys", "Audit trail"],
    ] as const) {
      await page.getByRole("link", { name: screen, exact: true }).click();
      await page.getByText(sign).first().waitFor();
      expect(await violations(page)).toEqual([]);
    }
  });
});

const HEADERS = { "x-lockstep-key": "dev", "content-type": "application/json" };
