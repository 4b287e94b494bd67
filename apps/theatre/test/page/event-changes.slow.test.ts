import { query } from "@lockstep/test-kit/processes/node-request";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { hasBrowser, PageInBrowser } from "../../../framework/web/test/browser.ts";

describe.skipIf(!hasBrowser)("an organiser's events", () => {
  let theatre: PageInBrowser;
  let page: Page;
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

  async function open(): Promise<void> {
    page = await theatre.open("theatre", { address: `${theatre.url}/staff/` });
    page.setDefaultTimeout(20_000);
  }
  const day = (days: number): string => Temporal.Now.plainDateISO().add({ days }).toString();
  const unfold = (title: string): Promise<void> => page.locator("summary", { hasText: title }).click();
  async function submit(
    texts: Readonly<Record<string, string>>,
    button: string,
    answer: string,
  ): Promise<void> {
    for (const [label, text] of Object.entries(texts)) await page.getByLabel(label).fill(text);
    await page.getByRole("button", { name: button, exact: true }).click();
    await page.getByText(answer).first().waitFor();
  }
  async function announce(name: string, fee?: string): Promise<void> {
    await page.getByRole("radio", { name: "New event" }).click();
    await page.getByRole("radio", { name: "Timed entry" }).click();
    if (fee !== undefined) await unfold("Fee and limits");
    const texts = {
      "Name of the event": name,
      "First slot begins": `${day(3)}T18:00`,
      "Last slot ends": `${day(3)}T19:00`,
      "Minutes per slot": "30",
      "Places per slot": "20",
      "Admission price": "12,50",
      ...(fee !== undefined && { "Booking fee per ticket": fee }),
    };
    await submit(texts, "Announce the event", `${name} is announced`);
  }
  const feeOf = async (showId: number): Promise<unknown> =>
    (await query(theatre.url, `ticketing/show?showId=${showId}`)).body["feeAmount"] ?? 0;
  const slotsOf = async (showId: number): Promise<unknown> =>
    (await query(theatre.url, `ticketing/products?showId=${showId}`)).body["quotas"];

  test("a new event starts without a fee, and gets one later", async () => {
    await open();
    await announce("Gallery", "1,50");
    await announce("Museum");
    expect([await feeOf(1), await feeOf(2)]).toEqual([1_50, 0]);
    await unfold("Booking fee");
    await submit({ "Booking fee per ticket": "0,75" }, "Save fee", "The new fee applies now.");
    expect(await feeOf(2)).toBe(75);
  });

  test("slots are named after their new times on another date, and after a move", async () => {
    await open();
    await announce("Tower");
    await unfold("More dates");
    await submit({ "Date 1": `${day(4)}T10:00` }, "Announce this date", "Tower has one more date.");
    expect(await slotsOf(4)).toMatchObject([{ name: "10:00", capacity: 20 }, { name: "10:30" }]);
    await unfold("Date and sale");
    await page.getByLabel("Begins").fill(`${day(3)}T12:00`);
    await page.getByRole("button", { name: "Save times" }).click();
    await submit({}, "Reschedule, and email all guests?", "Tower now begins");
    expect(await slotsOf(3)).toMatchObject([{ name: "12:00" }, { name: "12:30" }]);
  });
});
