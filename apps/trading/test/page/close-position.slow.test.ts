import type { Locator, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { type exchange, LockstepClient } from "@lockstep/trading/client";
import { hasBrowser, PageInBrowser } from "../../../framework/web/test/browser.ts";

/** The developer's account in BTC-USD, which the demo's traders leave alone. */
const own = { accountId: 1, marketId: 2 };
const terms = { ...own, selfTradePrevention: "cancelNewest", postOnly: false } as const;
const atMarket = { ...terms, type: "market", timeInForce: "immediateOrCancel" } as const;
const resting = { ...terms, type: "limit", timeInForce: "goodTillCancelled" } as const;
const legs = { takeProfitPriceTicks: 66_000, stopPriceTicks: 63_000 };

describe.skipIf(!hasBrowser)("closing a position on the Trade screen", () => {
  let application: PageInBrowser;
  let client: LockstepClient;
  beforeAll(async () => {
    application = await PageInBrowser.start("apps/trading/dist/main.js");
    client = new LockstepClient({ urls: [application.url], key: "dev" });
    // Without the demo's own coins, the exit orders hold all that the account has.
    const { baseAssetId: assetId } = await client.query("exchange.market", { marketId: own.marketId });
    await client.command("accounts.withdraw", { accountId: 1, assetId, amount: 10_00_000_000 });
  });
  afterAll(async () => {
    client.close();
    await application.close();
    await stopProcesses();
  });

  const place = (order: exchange.PlaceOrder) => client.command("exchange.place-order", order);
  const openOrders = async () => (await client.query("exchange.open-orders", { accountId: 1 })).orders;

  test("cancels every kind of exit order after one question, and leaves an unfilled bracket alone", async () => {
    await client.command("exchange.place-bracket", { ...atMarket, ...legs, side: "buy", quantityLots: 2 });
    await place({ ...atMarket, side: "buy", quantityLots: 6 });
    const sell = { side: "sell", quantityLots: 1 } as const;
    const { orderId } = await place({ ...resting, ...sell, priceTicks: 67_000 });
    await place({
      ...atMarket,
      ...sell,
      trigger: "stop",
      triggerPriceTicks: 62_000,
      insteadOfOrderId: orderId,
    });
    await place({ ...atMarket, ...sell, trigger: "stop", trailingTicks: 2_000 });
    const split = { ...own, side: "sell", quantityLots: 2, partCount: 2, priceTicks: 68_000 } as const;
    await client.command("exchange.place-ladder", { ...split, toPriceTicks: 69_000 });
    await client.command("exchange.place-twap", { ...split, durationUs: 3_600_000_000 });
    const entry = { ...resting, ...legs, side: "buy", priceTicks: 64_000, quantityLots: 1 } as const;
    await client.command("exchange.place-bracket", entry);
    const before = await openOrders();

    const page = await application.open("trade/BTC-USD");
    const legend = page.getByRole("list", { name: "Legend" });
    await legend.getByText("Entry 65,010.00").waitFor();
    const balance = page.getByRole("region", { name: "Balances" }).getByRole("row", { name: "BTC" });
    expect(await balance.innerText()).toMatch(/^BTC\s+0\.020*\s+0\.060*$/);
    const result = await close(page, "0.08");
    expect(await openOrders()).toEqual(before);
    await confirm(page);
    await result.getByText(/^Sold 0\.08 BTC .* Exit orders cancelled\.$/).waitFor();
    expect(await openOrders()).toEqual(before.slice(-3));
    const { orders } = await client.query("exchange.worked-orders", { accountId: 1 });
    expect(orders.map(({ isOver }) => isOver)).toEqual([true, true]);
    await legend.getByText("Entry").waitFor({ state: "detached" });
    await client.command("exchange.cancel-all-orders", { accountId: 1 });
  });

  test("keeps the stops while the market would reject the order, and cancels the rest of a partly filled entry", async () => {
    // Two lots are left of the best offer.
    await client.command("exchange.place-bracket", {
      ...resting,
      ...legs,
      side: "buy",
      priceTicks: 65_010,
      quantityLots: 5,
    });
    const before = await openOrders();
    const page = await application.open("trade/BTC-USD");
    const result = await close(page, "0.02");
    await client.command("exchange.halt-market", { marketId: own.marketId });
    await confirm(page);
    await result.getByText(/halted/).waitFor();
    expect(await openOrders()).toEqual(before);
    await client.command("exchange.resume-market", { marketId: own.marketId });
    await confirm(page);
    await result.getByText(/^Sold 0\.02 BTC /).waitFor();
    expect(await openOrders()).toEqual([]);
  });

  test("sends nothing if the position changes before the confirmation, and offers its new size", async () => {
    await place({ ...atMarket, side: "buy", quantityLots: 3 });
    await place({ ...atMarket, side: "sell", quantityLots: 1, trigger: "stop", triggerPriceTicks: 62_000 });
    const page = await application.open("trade/BTC-USD");
    const result = await close(page, "0.03");
    await place({ ...atMarket, side: "sell", quantityLots: 1 });
    await confirm(page);
    await result.getByText("Not sent: the position has changed to 0.02 BTC.").waitFor();
    await confirm(page);
    await result.getByText("Closing the position also cancels").waitFor();
    await confirm(page);
    await result.getByText(/^Sold 0\.02 BTC .* Exit orders cancelled\.$/).waitFor();
    expect(await openOrders()).toEqual([]);
  });
});

/** Submits the order that closes the position, up to the question. @returns the form's status line */
async function close(page: Page, quantity: string): Promise<Locator> {
  await page.getByText("in sync", { exact: true }).waitFor();
  await page.getByRole("tab", { name: "Positions" }).click();
  await page.getByRole("button", { name: "Close", exact: true }).click();
  await page.getByRole("button", { name: `Sell ${quantity} BTC at market` }).click();
  const result = page.getByRole("form", { name: "Order" }).getByRole("status");
  await result.getByText("Closing the position also cancels").waitFor();
  return result;
}

async function confirm(page: Page): Promise<void> {
  await page.waitForTimeout(800); // An earlier press would be taken for a slip.
  await page.getByRole("button", { name: /^Sell .* at market$/ }).click();
}
