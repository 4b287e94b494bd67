import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { expect, onTestFinished, test } from "vitest";
import { hasBrowser, PageInBrowser } from "../../../framework/web/test/browser.ts";

test.skipIf(!hasBrowser)(
  "the order form sends a custom field, and shows a rejection; an added panel and a generated form change the limit",
  async () => {
    const exchange = await PageInBrowser.start("apps/trading/dist/extensions/main.js");
    onTestFinished(async () => {
      await exchange.close();
      await stopProcesses();
    });
    const page = await exchange.open("trade/BTC-USD");
    const form = page.getByRole("form", { name: "Order", exact: true });
    await form.getByLabel("Strategy").fill("7");
    await form.getByLabel("Quantity").fill("0.05");
    await form.getByRole("button", { name: "Buy 0.05 BTC at" }).click();
    await form.getByText(/^Bought 0\.05 BTC/).waitFor();
    await form.getByLabel("Quantity").fill("2");
    await form.getByRole("button", { name: "Buy 2.00 BTC at" }).click();
    await form.getByText("The order exceeds the account's daily limit;").waitFor();

    await page.getByRole("tab", { name: "Fills" }).click();
    await page.getByRole("button", { name: "Download" }).click();
    const saved = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save CSV" }).click();
    const table = Buffer.concat(await (await (await saved).createReadStream()).toArray()).toString();
    const [columns, fill] = table.split("\r\n").map((line) => line.split(","));
    expect(fill[columns.indexOf("customFields.strategyId")]).toBe("7");

    const panel = page.getByRole("group", { name: "Daily limit" });
    expect(await panel.count()).toBe(0);
    await page.getByRole("link", { name: "Markets" }).click();
    await panel.getByLabel("Limit per account").fill("many");
    await panel.getByRole("button", { name: "Save" }).click();
    await panel.locator(".complaint").waitFor();
    await panel.getByLabel("Limit per account").fill("500.00");
    await page.keyboard.press("Enter");
    await panel.getByText("Save: done.").waitFor();

    await page.setViewportSize({ width: 390, height: 844 });
    for (const _ of ["collapse", "expand"]) await panel.getByText("Daily limit").click(); // The navigation must not cover it.

    await page.getByRole("link", { name: "Extensions" }).click();
    const generated = page.getByRole("form", { name: "Set daily limit" });
    await generated.getByLabel("Limit").fill("70000");
    await generated.getByRole("button").click();
    await generated.getByText("Done.").waitFor();
    expect(await page.getByRole("button", { name: "Place order" }).count()).toBe(0);
  },
);
