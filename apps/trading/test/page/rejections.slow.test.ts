import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { expect, onTestFinished, test } from "vitest";
import { hasBrowser, PageInBrowser } from "../../../framework/web/test/browser.ts";
import { order } from "../demo-order.ts";

test.skipIf(!hasBrowser)(
  "a rejected order is found by its client id, and opens in the time machine",
  async () => {
    const exchange = await PageInBrowser.start("apps/trading/dist/main.js");
    onTestFinished(async () => {
      await exchange.close();
      await stopProcesses();
    });
    for (const clientOrderId of ["<b>bid</b>", "0b0e7f0c-5d0e-4a8e-9f55-6c1f3f1d2a77"]) {
      await fetch(`${exchange.url}/v1/exchange/place-order`, {
        method: "POST",
        headers: { "x-lockstep-key": "dev", "content-type": "application/json" },
        body: JSON.stringify(order({ clientOrderId, postOnly: true, priceTicks: 66_000 })),
      });
    }
    const page = await exchange.open("trade/BTC-USD");
    const rows = page.getByRole("row").filter({ hasText: "POST_ONLY_WOULD_TRADE" });
    const search = async (clientId: string): Promise<void> => {
      await page.getByLabel("Client id").fill(clientId);
      await page.getByLabel("Client id").press("Enter");
    };
    await page.getByRole("tab", { name: "Rejected" }).click();
    await rows.filter({ hasText: "<b>bid</b>" }).getByText("buy 0.03 BTC-USD at 66,000").waitFor();
    await search("never sent");
    await page.getByText("No rejections.").waitFor();

    await page.getByRole("link", { name: "Effects" }).click();
    await page.getByRole("link", { name: "rejections" }).click();
    await page.getByRole("columnheader", { name: "User" }).waitFor();
    await search("<b>bid</b>");
    await expect.poll(() => rows.count()).toBe(1);
    await rows.getByRole("link").click();
    await page.locator(".moment").getByText("<b>bid</b>").first().waitFor();
  },
);
