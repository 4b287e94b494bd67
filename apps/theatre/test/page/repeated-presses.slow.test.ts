import { LockstepClient } from "@lockstep/theatre/client";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import type { Locator, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { hasBrowser, PageInBrowser } from "../../../framework/web/test/browser.ts";

/** Ways to press a button again without meaning to. */
const SLIPS: Readonly<Record<string, (button: Locator, page: Page) => Promise<void>>> = {
  "a double click": (button) => button.dblclick({ delay: 60 }),
  "a double tap, which counts no clicks": (button) =>
    button.evaluate((element: { click(): void }) => [1, 2].forEach(() => element.click())),
  async "a held Enter key"(button, { keyboard }) {
    await button.focus();
    for (let repeat = 0; repeat < 4; repeat++) {
      await keyboard.down("Enter");
      await new Promise((resolve) => setTimeout(resolve, repeat === 0 ? 900 : 30));
    }
    await keyboard.up("Enter");
  },
};

describe.skipIf(!hasBrowser)("a button that is pressed again by mistake", () => {
  let theatre: PageInBrowser;
  let client: LockstepClient;
  beforeAll(async () => {
    theatre = await PageInBrowser.start("apps/theatre/dist/main.js");
    client = new LockstepClient({ urls: [theatre.url], key: "dev" });
  });
  afterAll(async () => {
    client.close();
    await theatre.close();
    await stopProcesses();
  });

  test.each(Object.entries(SLIPS))("leaves the question open after %s", async (_, slip) => {
    const page = await theatre.open("theatre");
    await page.getByText("Date and sale").click();
    await slip(page.getByRole("button", { name: "Cancel the show" }), page);
    await page.getByRole("button", { name: "Refund all tickets?", disabled: false }).waitFor();
    const { shows } = await client.query("ticketing.shows", {});
    expect(shows.map(({ phase }) => phase)).not.toContain("cancelled");
  });
});
