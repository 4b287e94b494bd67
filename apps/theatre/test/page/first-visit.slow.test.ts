import { join } from "node:path";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { violations } from "../../../framework/web/test/accessibility.ts";
import { hasBrowser, PageInBrowser } from "../../../framework/web/test/browser.ts";

/** `npm run pictures` sets it, and writes the picture of the README. */
const arePicturesWanted = process.env["PICTURES"] !== undefined;
const picture = join(import.meta.dirname, "../../../../docs/theatre/demo-site.png");

describe.skipIf(!hasBrowser)("a visitor of the demo", () => {
  let theatre: PageInBrowser;
  beforeAll(async () => {
    theatre = await PageInBrowser.startCluster("apps/theatre/dist/main.js");
  });
  afterAll(async () => {
    await theatre.close();
    await stopProcesses();
  });

  test("buys a seat as a guest, reads the email, and gets in once", async () => {
    const page = await theatre.open("", { locale: "en-GB" });
    page.context().setDefaultTimeout(90_000);
    const follow = async (name: string): Promise<typeof page> =>
      (await Promise.all([page.waitForEvent("popup"), page.getByRole("link", { name }).click()]))[0];
    const scan = page.getByRole("button", { name: "scan your ticket" });
    await scan.click();
    await page.getByText("There is no ticket to scan yet").waitFor();
    expect(await violations(page)).toEqual([]);

    const site = await follow("buy a seat as a guest");
    await site.getByRole("button", { name: "Find seats" }).click();
    await site.getByLabel("Name", { exact: true }).fill("Ann Lee");
    await site.getByLabel("Email address").fill("ann@example.org");
    await site.getByRole("button", { name: /^Pay / }).click();
    await site.waitForURL(/\/tickets\?said=thanks/);

    const emails = await follow("your email");
    const email = emails.getByRole("link", { name: "Your tickets for A Midsummer Night's Dream" });
    await expect.poll(() => emails.reload().then(() => email.count())).toBe(1);

    const scans = page.getByRole("list", { name: "Scans" });
    await scan.click();
    await scans.getByText(/^Welcome/).waitFor();
    await scan.click();
    await scans.getByText(/already/i).waitFor();
  });

  test("finds a programme with posters", async () => {
    const address = `${theatre.url}/programme`;
    const page = await theatre.open("", {
      address,
      locale: "en-GB",
      viewport: { width: 1_000, height: 860 },
    });
    expect(await page.locator("img.poster").count()).toBe(3);
    expect(await violations(page)).toEqual([]);
    if (arePicturesWanted) await page.screenshot({ path: picture });
  });

  test("kills the leader during a rush, which loses no seat and sells none twice", async () => {
    const page = await theatre.open("office");
    await page.getByText("3 of 3 nodes consistent").waitFor();
    await page.getByRole("button", { name: "kill the leader during a rush" }).click();
    await page.getByText("2 of 3 nodes consistent").waitFor();
    expect(await page.getByText(/through the failover/).innerText()).toContain(
      "140 guests bought 279 seats through the failover · 0 lost · 0 sold twice",
    );
    await page.getByText("3 of 3 nodes consistent").waitFor();
  });
});
