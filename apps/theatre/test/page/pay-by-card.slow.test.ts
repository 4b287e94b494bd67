import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { request } from "@lockstep/test-kit/processes/node-request";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type ApiKey, demoData } from "../../../host/test/public-node.ts";
import { STRIPE_KEY, TestStripeServer } from "../../testing/providers/stripe-server.ts";
import { hasBrowser, PageInBrowser } from "../../../web/test/browser.ts";
import { application } from "../../application.ts";

const WEBHOOK_SECRET = "whsec_test";

describe.skipIf(!hasBrowser)("the staff's page of a theatre that takes cards", () => {
  let stripe: TestStripeServer;
  let theatre: PageInBrowser;
  let operator: ApiKey;
  beforeAll(async () => {
    stripe = await TestStripeServer.start();
    const secrets = makeDirectory();
    writeFileSync(join(secrets, "key"), STRIPE_KEY);
    writeFileSync(join(secrets, "webhook"), WEBHOOK_SECRET);
    const demo = await demoData(application);
    ({ operator } = demo);
    const options = [
      `--data ${demo.data} --nodes 1 --site ${makeDirectory()} --public-url https://tickets.theatre.example`,
      `--payments stripe@${stripe.url} --payments-key-file ${join(secrets, "key")}`,
      `--payments-webhook-file ${join(secrets, "webhook")}`,
    ];
    theatre = await PageInBrowser.start("apps/theatre/dist/main.js", options.join(" ").split(" "));
  });
  afterAll(async () => {
    await theatre.close();
    stripe.close();
    await stopProcesses();
  });

  async function holdSeat(page: Page): Promise<void> {
    await page.getByRole("radio", { name: "1", exact: true }).click();
    await page.getByRole("button", { name: "Best seat" }).click();
  }

  test("opens on the box office, and pays on the payment service's page or at the terminal", async () => {
    const page = await theatre.open("", { address: `${theatre.url}/staff/` });
    await page.getByText("With an API key").click();
    await page.getByLabel("API key").fill(operator.key);
    await page.getByLabel("Secret").fill(operator.secret);
    await page.getByLabel("Secret").press("Enter");
    await page.context().route("https://checkout.stripe.com/**", (route) => route.fulfill({ body: "Card" }));
    const current = page.getByRole("navigation", { name: "Screens" }).locator("[aria-current]");
    await expect.poll(() => current.innerText(), { timeout: 60_000 }).toBe("Box office");

    await holdSeat(page);
    const opened = page.context().waitForEvent("page");
    await page.getByRole("button", { name: "Pay by card" }).click();
    const url = await page.getByRole("link", { name: "Enter card details" }).getAttribute("href");
    const [session] = stripe.sessions.values();
    expect(url).toBe(session!.url);
    await (await opened).waitForURL(url!);
    const paid = stripe.pay(session!.metadata["payment"]!);
    const { payload, headers } = stripe.noticeOf("checkout.session.completed", paid, WEBHOOK_SECRET);
    await request(`${theatre.url}/webhooks/stripe`, { method: "POST", headers, body: payload });
    await page.getByText("Paid by card: your tickets are below.").waitFor();

    await holdSeat(page);
    await page.getByRole("button", { name: "Paid at card terminal" }).click();
    await page.getByText("The ticket is yours.").waitFor();
    const tickets = page.getByRole("region", { name: "Your tickets" }).getByRole("listitem");
    await expect.poll(() => tickets.count()).toBe(2);
  });
});
