import { amountForm } from "@lockstep/host/node/forms/amounts";
import type { Conversion, Unit } from "@lockstep/host/node/forms/units";
import { Market } from "../client/market.ts";
import type { exchangeHistory } from "../client/trading-api.ts";
import { ReferenceData } from "./reference-data.ts";

const symbol: Conversion<Market> = {
  example: "BTC-USD",
  // A symbol may pass to a new market at any time: the id must be that of the market whose ticks and lots were used.
  read: (name, { thing, list }) => (thing ?? list.named(name)).marketId,
  write: (id, { list }) => list.withId(id)?.symbol,
};

const price: Conversion<Market> = {
  example: "64500.00",
  read: (text, { thing }) => thing?.ticks(text),
  write: (ticks, { thing }) => thing?.price(ticks),
};

const quantity: Conversion<Market> = {
  example: "0.25",
  read: (text, { thing }) => thing?.lots(text),
  write: (lots, { thing }) => thing?.quantity(lots),
};

/** Symbols in place of market ids, and decimal prices and quantities in place of ticks and lots. */
export const marketUnit: Unit<Market> = {
  name: "market",
  listedBy: "exchange.markets",
  formOf(field, definition) {
    if (field === "marketId") return ["market", symbol];
    switch (definition.unit) {
      case "ticks":
        return [field.replace(/Ticks$/, ""), price];
      case "lots":
        return [field.replace(/Lots$/, ""), quantity];
      case "minor units of the base asset":
        return amountForm<Market>(field, definition, (market) => market?.base);
      case "minor units of the quote asset":
        return amountForm<Market>(field, definition, (market) => market?.quote);
      default:
        return undefined;
    }
  },
  open(cluster) {
    const data = new ReferenceData(cluster);
    return {
      named: (name) => data.market(name),
      async list() {
        const markets = await data.markets();
        return {
          idOf: ({ marketId }) => marketId,
          withId: (id) => markets.all.find(({ marketId }) => marketId === id),
          named: (name) => markets.market(name),
        };
      },
    };
  },
  // The contract requires a quantity also of an order by amount.
  defaultsOf: (entry, fields) =>
    "quantityLots" in entry.fields && fields["quoteAmountDecimal"] !== undefined
      ? { quantityLots: 0 }
      : undefined,
  exactTextsOf: tradedTerms,
};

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
