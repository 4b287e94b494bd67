import { join } from "node:path";
import { Role } from "@lockstep/domain/contract/context";
import type { ApplicationNode } from "@lockstep/host/application-node";
import { EmailOutbox } from "@lockstep/host/features/email/outbox";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { startNodeInProcess, withOutbox } from "../../../framework/host/test/node-in-process.ts";
import { violations } from "../../../framework/web/test/accessibility.ts";
import { hasBrowser, sharedBrowser } from "../../../framework/web/test/browser.ts";
import { type Office, officeFor } from "../../site/office.ts";
import { application } from "../../testing/gift-card-application.ts";
import { announceSeason, openVenue } from "../../testing/season.ts";

const POLLING = { timeout: 60_000, interval: 50 };
const picture = join(import.meta.dirname, "../../../../docs/theatre/counter-1440.png");

describe.skipIf(!hasBrowser)("the counter in production", () => {
  const data = makeDirectory();
  const errors: Error[] = [];
  let node: ApplicationNode;
  let office: Office;
  let page: Page;
  beforeAll(async () => {
    await sharedBrowser();
    node = await startNodeInProcess(withOutbox(application), {
      data,
      site: makeDirectory(),
      demo: false,
      production: true,
    });
    office = officeFor(node.gateway.app.cluster, { principalId: 1, roles: Role.Operator });
    await announceSeason(office, await openVenue(office), { showCount: 1 });
  });
  afterAll(async () => {
    await page.close();
    await node.stop();
    expect(errors).toEqual([]);
  });

  const press = (name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click();
  const reads = (text: string | RegExp): Promise<void> => page.getByText(text).first().waitFor();
  async function enter(label: string | RegExp, text: string): Promise<void> {
    await page.getByRole("textbox", { name: label }).fill(text);
    await page.keyboard.press("Enter");
  }
  function emailed(address: string, pattern: RegExp): Promise<string> {
    const outbox = new EmailOutbox(join(data, "outbox"));
    const texts = (): string[] =>
      outbox
        .names()
        .map((name) => outbox.read(name)!)
        .filter(({ to }) => (typeof to === "string" ? to : to.address) === address)
        .map(({ text }) => text);
    return vi.waitUntil(() => pattern.exec(texts().join("\n"))?.[0], POLLING);
  }
  async function signIn(name: string, role: "operator" | "clerk"): Promise<void> {
    const mail = `${role}@example.org`;
    await office.command("access.add-user", { name, mail, roles: [role] });
    page = await (await sharedBrowser()).newPage({ viewport: { width: 1_440, height: 900 } });
    page.setDefaultTimeout(POLLING.timeout);
    page.on("pageerror", (error) => errors.push(error));
    await page.goto(`${node.url}/staff/#sign-in`);
    await enter(/email/i, mail);
    await enter(/code/i, await emailed(mail, /\w{4}-\w{4}/));
    await page.getByRole("button", { name }).waitFor();
  }
  /** @returns its code */
  async function sellCard(value: string): Promise<string> {
    await press(`Sell ${value} EUR`);
    await press(`Take ${value} EUR in cash`);
    const code = await page
      .getByRole("region", { name: "Gift cards sold" })
      .getByText(/^\w{4}(-\w{4}){3}$/)
      .innerText();
    await page.getByRole("combobox", { name: "Event" }).selectOption("1");
    return code;
  }

  test("an operator puts gift cards on sale", async () => {
    await signIn("Olga", "operator");
    await page.getByRole("link", { name: "Theatre", exact: true }).click();
    await page.getByRole("radio", { name: "Settings" }).click();
    await enter("Values", "ten");
    await reads("Separate values with semicolons");
    await enter("Values", "50; 12,50");
    await reads("They are on sale as the products of “Gift card”");
    expect(await office.query("ticketing.products", { showId: 2 })).toMatchObject({
      products: [{ price: 12_50 }, { price: 50_00 }],
    });
    await page.close();
  });

  test("a clerk sells a card, takes it with cash, and looks it up", async () => {
    await signIn("Carl", "clerk");
    await page.locator("summary", { hasText: "Gift cards" }).click();
    const code = await sellCard("50.00");
    await enter("Card to look up", code);
    await reads("This gift card has 50.00 EUR.");
    await press("Find 2 seats");
    await enter("Gift card code", "wrong");
    await reads("This gift card code is not valid.");
    expect(await page.getByRole("button", { name: /in cash$/ }).isDisabled()).toBe(true);
    await enter("Gift card code", code);
    await page.getByRole("row", { name: "Left to pay 10.00 EUR" }).waitFor();
    expect(await violations(page)).toEqual([]);
    if (process.env["PICTURES"] !== undefined) await page.screenshot({ path: picture });
    await press("Take 10.00 EUR in cash");
    await reads("The gift card has paid 50.00 EUR.");
    await enter("Card to look up", code);
    await reads("This gift card has 0.00 EUR.");
  });

  test("a telephone reservation is paid with two gift cards, and the rest at the terminal", async () => {
    const [first, second] = [await sellCard("12.50"), await sellCard("12.50")];
    await press("Find 2 seats");
    await enter("Gift card code", first);
    await reads("Left to pay");
    await press("Reserve, to pay later");
    await reads("Enter the guest’s name");
    await page.getByLabel("Guest", { exact: true }).fill("Ann Lee");
    await page.getByLabel("Email", { exact: true }).fill("ann@example.org");
    await press("Reserve, to pay later");
    await reads("47.50 EUR is due.");
    expect(await emailed("ann@example.org", /Please pay \S+/)).toBe("Please pay €47.50");
    await page.getByRole("link", { name: /^Open order/ }).click();
    await enter("Gift card code", second);
    await reads(/^This gift card has/); // Enter takes no money.
    await press("Redeem gift card");
    await reads("35.00 EUR is still due.");
    await press("Record card payment");
    await press("Received 35.00 EUR?");
    await reads("The tickets are issued.");
  });
});
