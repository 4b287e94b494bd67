import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import { MarketPhase } from "@lockstep/domain/exchange/exchange-messages";
import { ruleFields } from "@lockstep/domain/exchange/markets/market-rules";
import { decimalAmount } from "@lockstep/host/node/notation/amounts";
import type { Conversion, DerivedField, Unit, UnitList } from "@lockstep/host/node/notation/unit";
import { assetOf, moneyText } from "@lockstep/host/node/notation/asset-unit";
import { findById } from "@lockstep/gateway/client/units/names";
import type { Fields } from "@lockstep/gateway/http/field-forms";
import { andThen } from "@lockstep/gateway/requests/awaitable";
import type { RejectedRequest } from "@lockstep/gateway/requests/rejection-texts";
import { orderNumberOf } from "../adapters/order-numbers.ts";
import { Market, type MarketTerms } from "../client/market.ts";
import { marketsOf } from "../client/market-lists.ts";
import type { Markets } from "../client/markets.ts";
import type { exchange, exchangeHistory } from "../client/trading-api.ts";
import { clientOrderIdsOf } from "./client-order-ids.ts";
import { ReferenceData } from "./reference-data.ts";

const symbol: Conversion<Market> = {
  example: "BTC-USD",
  // A symbol may pass to a new market at any time: the id must be that of the market whose ticks and lots were used.
  read: (text, { thing: market, list }) => (market ?? list.named(text)).marketId,
  write: (id, { list }) => list.withId(id)?.symbol,
};

const price: Conversion<Market> = {
  example: "64500.00",
  read: (text, { thing: market }) => market?.ticks(text),
  write: (ticks, { thing: market }) => market?.price(ticks),
};

const quantity: Conversion<Market> = {
  example: "0.25",
  read: (text, { thing: market }) => market?.lots(text),
  write: (lots, { thing: market }) => market?.quantity(lots),
};

const STEPS: readonly DerivedField<Market>[] = [
  {
    name: "priceStep",
    field: "tickSize",
    doc: "step of prices: one tick, as the price of one unit of the base asset",
    example: "0.10",
    write: (market) => market.price(1),
  },
  {
    name: "quantityStep",
    field: "lotSize",
    doc: "step of quantities: one lot, in the base asset",
    example: "0.01",
    write: (market) => market.quantity(1),
  },
];

/** Symbols in place of market ids, and decimal prices and quantities in place of ticks and lots. */
export const marketUnit: Unit<Market> = {
  name: "market",
  listedBy: "exchange.markets",
  // Before version 4, `change-market` can change ticks and lots.
  changedBy: ["exchange.create-market", "exchange.delist-market", "exchange.change-market"],
  addedBy: { channel: "exchange.markets", event: "market-added" },
  formOf(field, definition) {
    if (field === "marketId") return ["market", symbol];
    if (field === "tickSize") {
      const [name, conversion] = decimalAmount<Market>(field, definition, (market) => market?.quote);
      return [
        name,
        { ...conversion, doc: "value of one tick for one lot, which is not the step of prices (priceStep)" },
      ];
    }
    switch (definition.unit) {
      case "ticks":
        return [field.replace(/Ticks$/, ""), price];
      case "lots":
        return [field.replace(/Lots$/, ""), quantity];
      case "minor units of the base asset":
        return decimalAmount<Market>(field, definition, (market) => market?.base);
      case "minor units of the quote asset":
        return decimalAmount<Market>(field, definition, (market) => market?.quote);
      default:
        return undefined;
    }
  },
  derivedOf: (fields) =>
    ["marketId", "symbol", "tickSize", "lotSize"].every((name) => name in fields) ? STEPS : [],
  open(cluster) {
    const data = new ReferenceData(cluster);
    return {
      named: (name, consistency) => data.currentMarket(name, consistency),
      list: () => andThen(data.cachedMarkets(), (markets) => new MarketList(markets)),
      catchUp: (consistency) => data.catchUp(consistency),
      withoutHistory: {
        named: (name, consistency) => data.listedMarket(name, consistency),
        list: () => andThen(data.listedMarkets(), (markets) => new MarketList(markets)),
      },
    };
  },
  // The contract requires a quantity also of an order by amount.
  defaultsOf: (entry, fields) =>
    "quantityLots" in entry.fields && fields["quoteAmountDecimal"] !== undefined
      ? { quantityLots: 0 }
      : undefined,
  // No order can be amended to nothing, and the exchange looks for the order before it checks that.
  placeholdersOf: ({ service, name }) =>
    service === "exchange" && name === "amend-order" ? { quantityLots: 0 } : undefined,
  textIdsOf: clientOrderIdsOf,
  numberOfClientId: orderNumberOf,
  exactTextsOf: tradedTerms,
  wording,
};

class MarketList implements UnitList<Market> {
  constructor(private readonly markets: Markets) {}

  idOf({ marketId }: Market): number {
    return marketId;
  }

  withId(id: number): Market | undefined {
    return findById(this.markets.all, id, (market) => [market.marketId, market.symbol]);
  }

  named(name: string | number): Market {
    return this.markets.market(name);
  }
}

/** Writes a term of a rejection in the units of the market that the request, or its order, is about. */
function wording(term: string, rejected: RejectedRequest): string | undefined {
  const { entry, value } = rejected;
  if (entry.service !== "exchange") return undefined;
  if (term === "ruleName") return Object.keys(ruleFields)[value];
  if (term === "phaseName") return phaseName(value);
  if (!TERMS.includes(term)) return undefined;
  if (last?.rejected !== rejected) last = subjectOf(rejected);
  if (last === undefined) return undefined;
  const { order, market } = last;
  const { base, quote } = market;
  switch (term) {
    case "market":
      return market.symbol;
    case "price":
      return `${market.price(value)} ${quote.code}`;
    case "quantity":
      return `${market.quantity(value)} ${base.code}`;
    case "notional":
      return moneyText(quote, value);
    case "amount":
      return order.side && moneyText(order.side === "buy" ? quote : base, value);
    default:
      return entry.name === "place-order" || rejected.member !== undefined
        ? costOf(order, market)
        : undefined;
  }
}

/** Order and market that a rejection is about. */
interface Subject {
  readonly rejected: RejectedRequest;
  readonly order: Partial<exchange.PlaceOrder>;
  readonly market: Market;
}

/** The terms of one sentence are written in a row, and share their look-ups. */
let last: Subject | undefined;

function subjectOf(rejected: RejectedRequest): Subject | undefined {
  const { lookUp } = rejected;
  const order = orderOf(rejected) as Partial<exchange.PlaceOrder>;
  if (order.marketId === undefined) return undefined;
  const terms = lookUp<MarketTerms>("exchange.market", { marketId: Number(order.marketId) });
  const [base, quote] = [assetOf(rejected, terms?.baseAssetId), assetOf(rejected, terms?.quoteAssetId)];
  if (terms === undefined || base === undefined || quote === undefined) return undefined;
  return { rejected, order, market: marketsOf([terms], [base, quote])[0] };
}

/** Returns the terms of the rejected order, as far as the request and the exchange's state tell them. */
function orderOf({ entry, fields, member, lookUpOwn }: RejectedRequest): Fields {
  const { accountId, orderId, clientOrderId, marketId } = fields;
  if (entry.name === "amend-order") {
    const order = lookUpOwn<Fields>("exchange.order", { accountId, orderId, clientOrderId });
    return { ...order, marketId: marketId ?? order?.["marketId"] };
  }
  switch (member) {
    case "bidProblem":
      return {
        marketId,
        side: "buy",
        priceTicks: fields["bidPriceTicks"],
        quantityLots: fields["bidQuantityLots"],
      };
    case "offerProblem":
      return { marketId, side: "sell", quantityLots: fields["offerQuantityLots"] };
    case "takeProfitProblem":
    case "stopProblem":
      return { marketId, side: fields["side"] === "buy" ? "sell" : "buy" };
    case "problem": // It is about one child of an algo order, whose quantity is unknown.
      return { marketId, side: fields["side"] };
    default:
      return fields;
  }
}

const TERMS: readonly string[] = ["market", "price", "quantity", "notional", "amount", "cost"];

function phaseName(phase: number): string | undefined {
  const [name] = Object.entries(MarketPhase).find(([, each]) => each === phase) ?? [];
  return name && kebab(name);
}

/** Writes what an order needs. A linked order shares a hold, and only the exchange knows an account's fees. */
function costOf(order: Partial<exchange.PlaceOrder>, { terms, base, quote }: Market): string | undefined {
  const { side, priceTicks = 0, quantityLots = 0, insteadOfOrderId, afterOrderId } = order;
  const cost = quantityLots * (side === "sell" ? terms.lotSize : priceTicks * terms.tickSize);
  if (cost === 0 || !Number.isSafeInteger(cost) || (insteadOfOrderId ?? afterOrderId) !== undefined) {
    return undefined;
  }
  return side === "sell" ? moneyText(base, cost) : `${moneyText(quote, cost)} before fees`;
}

/** Writes the exact price and quantity of a trade from before a change of its market's units. */
function tradedTerms(
  trade: Partial<exchangeHistory.TradeList["trades"][number]>,
  { terms, base, quote }: Market,
): Readonly<Record<string, string | undefined>> | undefined {
  const { tradedTickSize: tickSize, tradedLotSize: lotSize, tradedTickCount, tradedLotCount } = trade;
  if (tickSize === undefined || lotSize === undefined) return undefined;
  const then = new Market({ ...terms, tickSize, lotSize }, base, quote);
  return { priceTicks: then.price(tradedTickCount!), quantityLots: then.quantity(tradedLotCount!) };
}
