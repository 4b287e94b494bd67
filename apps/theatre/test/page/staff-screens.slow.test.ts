import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { violations } from "../../../framework/web/test/accessibility.ts";
import { hasBrowser, PageInBrowser } from "../../../framework/web/test/browser.ts";
import { application } from "../../application.ts";
import { expectNoForeignWords, expectScreens, openAs, walkScreens } from "./staff-screens.ts";

describe.skipIf(!hasBrowser)("the staff of a theatre without an exchange", () => {
  let theatre: PageInBrowser;
  beforeAll(async () => {
    theatre = await PageInBrowser.start("apps/theatre/dist/main.js", ["--site", makeDirectory()]);
  });
  afterAll(async () => {
    await theatre.close();
    await stopProcesses();
  });

  test.each([
    ["usher", ["Door"], "Door"],
    ["clerk", ["Box office", "Ticket orders", "Accounting", "Door"], "Box office"],
    ["organiser", ["Box office", "Accounting", "Door", "Theatre"], "Theatre"],
    [
      "operator",
      ["Box office", "Ticket orders", "Accounting", "Door", "Theatre", "Cluster", "Effects", "Keys"],
      "Box office",
    ],
  ])("read no word of trading as %s on %j, and begin on %s", async (role, screens, home) => {
    const page = await openAs(theatre, role);
    await expect.poll(() => page.title()).toBe(`${home} · ${application.brand?.name ?? "Theatre"}`);
    await walkScreens(page, screens);
    expect(/leader|node/.test(await page.getByRole("banner").innerText())).toBe(role === "operator");
  });

  test.each(["trade", "time-machine", "markets"])("find the box office at #%s", async (screen) => {
    const page = await theatre.open(screen, { address: `${theatre.url}/staff/` });
    await expectScreens(page, [
      "Box office",
      "Ticket orders",
      "Accounting",
      "Door",
      "Theatre",
      "Cluster",
      "Effects",
      "Keys",
    ]);
    expect(await page.title()).toMatch(/^Box office · /);
  });

  test("read no word of trading on the money page", async () => {
    const page = await theatre.open("", { address: `${theatre.url}/staff/money` });
    await page.getByRole("heading", { level: 1 }).waitFor();
    await expectNoForeignWords(page);
  });

  test("make an API key on a screen of its own, which lists that action", async () => {
    const page = await theatre.open("keys", { address: `${theatre.url}/staff/` });
    const keys = page.getByRole("region", { name: "API keys" });
    await keys.getByLabel("Allowed IPs").fill("10.0.0.0/8");
    await keys.getByRole("button", { name: "Create key" }).click();
    await keys.getByText("read, buy and sell · from 10.0.0.0/8").waitFor();
    await page.getByRole("status").getByText("Key created.").waitFor();
    await page.getByRole("region", { name: "Audit trail" }).getByText("10.0.0.0/8").waitFor();
    await expectNoForeignWords(page);
    expect(await violations(page)).toEqual([]);
  });
});
