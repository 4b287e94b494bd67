import { type Protocol, protocol } from "@lockstep/domain/contract/protocol";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { exchangeCodecs } from "@lockstep/domain/exchange/exchange-messages";
import { REFERENCE_PRICE_TICKS } from "./market-orders.ts";
import { symbolOf } from "./venue-setup.ts";

export const PLACE_ORDER_URL = "/v1/exchange/place-order";

export const exchangeProtocol: Protocol = protocol(exchangeContract, exchangeCodecs);

/** Forms of a JSON request: with a symbol and decimal strings, as in the README, or with an id, ticks and lots. */
export const FORMS = ["decimals", "integers"] as const;
export type Form = (typeof FORMS)[number];

export const FORM_TEXTS: Readonly<Record<Form, string>> = {
  decimals: "a symbol and decimal strings",
  integers: "a market id, ticks and lots",
};

export type OrderTerms = Readonly<Record<string, string | number>>;

/** Makes the fields of an order that depend on its form. `market` is the index of `marketId` in the venue. */
export function orderTerms(
  form: Form,
  { marketId, market }: { readonly marketId: number; readonly market: number },
  priceTicks: number,
  quantityLots: number,
): OrderTerms {
  if (form === "integers") return { marketId, priceTicks, quantityLots };
  return { market: symbolOf(market), price: decimalPrice(priceTicks), quantity: `${quantityLots}` };
}

/** In the markets of `setUpVenue`, a tick is a cent and a lot is a share. */
export function decimalPrice(priceTicks: number): string {
  return (priceTicks / 100).toFixed(2);
}

/**
 * Makes the body of a request that places an order. All are at one price, buys and sells alike, so that every second
 * one trades and the book stays as small as the number of clients.
 *
 * @param marketId of the venue's first market
 */
export function placeOrderBody(
  accountId: number,
  marketId: number,
  side: "buy" | "sell",
  form: Form,
): string {
  return JSON.stringify({
    accountId,
    side,
    type: "limit",
    timeInForce: "goodTillCancelled",
    selfTradePrevention: "none",
    postOnly: false,
    ...orderTerms(form, { marketId, market: 0 }, REFERENCE_PRICE_TICKS, 10),
  });
}

/** Path of the same order in Binance's form; the exchange finds the account by the key. */
export const BINANCE_ORDER_URL = "/api/v3/order";

export function binanceOrderBody(symbol: string, side: "buy" | "sell"): string {
  return new URLSearchParams({
    symbol: symbol.replace("-", ""),
    side: side.toUpperCase(),
    type: "LIMIT",
    timeInForce: "GTC",
    selfTradePreventionMode: "NONE",
    price: `${REFERENCE_PRICE_TICKS / 100}`,
    quantity: "10",
  }).toString();
}
