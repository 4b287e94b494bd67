import { type Market, writeAmount } from "@lockstep/trading/client";
import { Role } from "@lockstep/domain/contract/context";
import { wantedSymbols } from "../markets/wanted-symbols.ts";
import type { BinanceRequest } from "../requests/binance-request.ts";
import { orderLimitsOf } from "../requests/usage.ts";
import { isListed } from "../markets/symbols.ts";
import { allBalances } from "@lockstep/gateway/client/units/all-rows";
import { customerOf, rightsOf } from "./wallet.ts";

/** Formats a market's fees with all the members that Binance has for its kinds of fees. */
export function commissionOf({ terms }: Market): Record<string, object> {
  const none = ratesOf(0, 0);
  return {
    standardCommission: ratesOf(terms.makerFeePpm, terms.takerFeePpm),
    specialCommission: none,
    taxCommission: none,
    discount: {
      enabledForAccount: false,
      enabledForSymbol: false,
      discountAsset: null,
      discount: "0.000000",
    },
  };
}

function ratesOf(makerPpm: number, takerPpm: number): object {
  return { maker: rateOf(makerPpm), taker: rateOf(takerPpm), buyer: rateOf(0), seller: rateOf(0) };
}

const rateOf = (ppm: number): string => (ppm / 1_000_000).toFixed(6);

const TRADERS = Role.Trader | Role.MarketMaker | Role.Operator;

/** `GET account` */
export async function account(request: BinanceRequest): Promise<object> {
  const { exchange, parameters, caller } = request;
  const accountId = await request.accountId();
  const omitsZeros = parameters.choice("omitZeroBalances", { TRUE: true, FALSE: false }) ?? false;
  const [{ assets, all }, balances, { suspended }, customer] = await Promise.all([
    exchange.markets(),
    allBalances((page) => exchange.query(caller, "accounts.balances", { accountId, ...page })),
    exchange.query(caller, "accounts.account", { accountId }),
    customerOf(request),
  ]);
  // Fees belong to markets, so an account shows the highest of them.
  const listed = all.filter(isListed);
  const makerPpm = listed.reduce((ppm, { terms }) => Math.max(ppm, terms.makerFeePpm), 0);
  const takerPpm = listed.reduce((ppm, { terms }) => Math.max(ppm, terms.takerFeePpm), 0);
  const byAsset = new Map(balances.map((balance) => [balance.assetId, balance]));
  const { limits } = caller;
  const canTrade = !suspended && ((limits ?? caller).roles & TRADERS) !== 0 && limits?.may("trade") !== false;
  return {
    makerCommission: Math.ceil(makerPpm / 100),
    takerCommission: Math.ceil(takerPpm / 100),
    buyerCommission: 0,
    sellerCommission: 0,
    commissionRates: ratesOf(makerPpm, takerPpm),
    canTrade,
    ...rightsOf(customer),
    brokered: false,
    requireSelfTradePrevention: false,
    preventSor: false,
    updateTime: Math.floor(exchange.nowMs()),
    accountType: "SPOT",
    balances: assets
      .map((asset) => {
        const { free = 0, held = 0 } = byAsset.get(asset.assetId) ?? {};
        const isZero = free === 0 && held === 0;
        return { asset, isZero, free: writeAmount(asset, free), locked: writeAmount(asset, held) };
      })
      .filter(({ isZero }) => !(omitsZeros && isZero))
      .map(({ asset, free, locked }) => ({ asset: asset.code, free, locked })),
    permissions: ["SPOT"],
    uid: accountId,
  };
}

/** `GET account/commission`: the fees of a market. */
export async function commission({ exchange, parameters }: BinanceRequest): Promise<object> {
  const symbol = parameters.required("symbol").toUpperCase();
  return { symbol, ...commissionOf(await exchange.marketOf(symbol)) };
}

/** `GET rateLimit/order`: counts the key's orders at this node, including those that have traded. */
export async function orderLimits({ exchange, caller }: BinanceRequest): Promise<readonly object[]> {
  const count = exchange.usage.ordersIn10s(caller.keyId ?? "");
  return orderLimitsOf((await exchange.markets()).all).map((limit) => ({ ...limit, count }));
}

/** `GET /sapi/v1/asset/tradeFee`: the fees of each market. */
export async function tradeFees(request: BinanceRequest): Promise<readonly object[]> {
  return (await wantedSymbols(request)).map(([symbol, { terms }]) => ({
    symbol,
    makerCommission: rateOf(terms.makerFeePpm),
    takerCommission: rateOf(terms.takerFeePpm),
  }));
}
