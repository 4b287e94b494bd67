import { OPEN_ORDERS_MAX } from "@lockstep/domain/exchange/markets/market-rules";
import type { Application } from "@lockstep/host/application";
import { defineExtension, optional, utf8 } from "@lockstep/host/extension";
import { defineApplication } from "@lockstep/host/features";
import { application } from "../application.ts";
import { trading } from "../feature.ts";
import { orderNumberOf } from "../adapters/order-numbers.ts";

const notes = defineExtension(trading, {
  name: "notes",
  doc: "For tests.",
  module: import.meta.url,
  customFields: { note: optional(utf8(1_000, "Note")) },
});

/** The exchange with a custom field that is about as long as all may be. */
export const withNotes: Application = defineApplication({
  ...application,
  features: [...application.features!, notes],
});

export const LONGEST_NOTE: string = "é".repeat(500);
export const longestIdOf = (nth: number): string => `${nth}`.padStart(36, "a");

/** Lists BIG-USD in the exchange in memory, where Alice places all the orders that she may have, each a bid of two lots. */
export async function fillAccount(send: (path: string, body: object) => Promise<unknown>): Promise<void> {
  await send("exchange.create-market", {
    symbol: "BIG-USD",
    baseAssetId: 2,
    quoteAssetId: 1,
    feeAccountId: 1,
    lotSize: 1_000,
    tickSize: 1,
    referencePriceTicks: 0,
    priceBandPpm: 0,
    minimumQuantityLots: 1,
    maximumQuantityLots: 100_000,
    minimumNotional: 0,
    maximumNotional: 1e9,
    openOrdersMax: OPEN_ORDERS_MAX,
    makerFeePpm: 0,
    takerFeePpm: 0,
  });
  await send("accounts.deposit", { accountId: 2, assetId: 1, amount: 1e9 });
  const bid = {
    accountId: 2,
    marketId: 2,
    side: "buy",
    quantityLots: 2,
    customFields: { note: LONGEST_NOTE },
  };
  for (let nth = 0; nth < OPEN_ORDERS_MAX; nth++) {
    const [priceTicks, clientOrderName] = [nth + 1, longestIdOf(nth)];
    await send("exchange.place-order", {
      priceTicks,
      clientOrderId: orderNumberOf(clientOrderName),
      clientOrderName,
      ...bid,
    });
    const isPartlyFilled = nth % 2 === 0;
    const sale = { accountId: 3, marketId: 2, side: "sell", priceTicks, quantityLots: 1 };
    if (isPartlyFilled) await send("exchange.place-order", sale);
  }
}
