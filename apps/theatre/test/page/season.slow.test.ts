import { join } from "node:path";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { violations } from "../../../framework/web/test/accessibility.ts";
import { hasBrowser, PageInBrowser } from "../../../framework/web/test/browser.ts";
import { setUpSeason } from "./season.ts";

/** `npm run pictures` sets it, and writes the pictures of the manual. */
const arePicturesWanted = process.env["PICTURES"] !== undefined;
const docs = join(import.meta.dirname, "../../../../docs/theatre");

describe.skipIf(!hasBrowser)("an organiser with an empty folder", () => {
  let theatre: PageInBrowser;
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

  test("sets up a season on the page, and guests find it", async () => {
    await setUpSeason(theatre, async (page, picture) => {
      expect(await violations(page)).toEqual([]);
      if (!arePicturesWanted || picture === undefined) return;
      await page.locator("main").screenshot({ path: join(docs, `theatre-${picture}.png`) });
    });
    const page = await theatre.open("", { locale: "en-GB", viewport: { width: 1_100, height: 700 } });
    const performances = page.getByRole("article").filter({ hasText: "Othello" }).getByRole("listitem");
    expect(await performances.allInnerTexts()).toEqual([
      expect.stringMatching(/2 Jun[^]*19:30[^]*from €15\.00$/),
      expect.stringMatching(/3 Jun[^]*19:30[^]*from €15\.00$/),
      expect.stringMatching(/4 Jun[^]*19:30[^]*from €15\.00$/),
    ]);
  });
});
