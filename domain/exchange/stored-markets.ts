import {
  flag,
  key,
  number,
  oneOf,
  since,
  type StateOf,
  storedAs,
  StoredEntity,
  type StoredField,
} from "../contract/services/state/stored-entity.ts";
import { partOf, type StatePart } from "../contract/services/state/stored-state.ts";
import { invariant } from "../contract/values/invariant.ts";
import { MarketPhase } from "./exchange-messages.ts";
import { PACED_TRIGGERS, STANDING_PRICE, WIDER_STATE } from "./exchange-versions.ts";
import type { Market } from "./markets/market.ts";
import { type MarketRules, ruleFields, rulesFrom } from "./markets/market-rules.ts";
import type { Trading } from "./trading/trading.ts";

/** Number that may be absent: 0 in snapshots then, else one more than its value. */
export const maybe: StoredField<number | undefined> = {
  write: (writer, name, value = -1) => writer.number(name, value + 1),
  read(reader, name) {
    const stored = reader.number(name);
    return stored === 0 ? undefined : stored - 1;
  },
};
/** Duration that may be absent, which is 0 in snapshots. */
const durationUs: StoredField<number | undefined> = {
  write: (writer, name, value = 0) => writer.number(name, value),
  read: (reader, name) => reader.number(name) || undefined,
};
/** Properties of a market that are state, besides its rules, hours and orders. */
const marketFields = {
  lastPrice: number,
  sequence: storedAs("bookSequence", number),
  tradeId: number,
  // An exchange of version 1 that was never saved has the same middle.
  bandMiddle: since(WIDER_STATE, number, (older) =>
    Number((older["priceBandPpm"] && older["lastPrice"]) || older["referencePriceTicks"]),
  ),
  bandMovesAt: since(WIDER_STATE, number, 0),
  phase: since(WIDER_STATE, oneOf<MarketPhase>(), MarketPhase.Open),
  plannedPhase: since(WIDER_STATE, oneOf<MarketPhase>(), MarketPhase.Open),
  orderedPhase: since(WIDER_STATE, maybe as StoredField<MarketPhase | undefined>, undefined),
  orderedUntilUs: since(WIDER_STATE, number, 0),
  auctionPrice: since(WIDER_STATE, number, 0),
  triggeredAtUs: since(PACED_TRIGGERS, number, 0),
  triggeredWork: since(PACED_TRIGGERS, number, 0),
};
const marketNames = Object.keys(marketFields) as (keyof typeof marketFields)[];

const entityFields = {
  id: key,
  ...ruleFields,
  ...marketFields,
  isCalled: since(WIDER_STATE, flag, false),
  olderPrice: since(STANDING_PRICE, number, 0),
};

/** Market in the form that the pause of a snapshot can afford. Its rules are never changed, only replaced. */
type MarketCopy = readonly [
  id: number,
  rules: MarketRules,
  values: readonly unknown[],
  isCalled: boolean,
  olderPrice: number,
];

function copyMarkets({ markets, trades }: Trading): MarketCopy[] {
  return markets.all().map((market) => {
    const values = marketNames.map((name) => market[name]);
    return [market.id, market.rules, values, market.book.isCalled, trades.olderPriceOf(market.id)];
  });
}

function entityOf([id, rules, values, isCalled, olderPrice]: MarketCopy): StateOf<typeof entityFields> {
  const fields = Object.fromEntries(marketNames.map((name, at) => [name, values[at]]));
  // With a spread first, V8 gives each object a shape of its own: 1,000 markets then take 60 ms instead of 8.
  return { id, ...rules, ...(fields as StateOf<typeof marketFields>), isCalled, olderPrice };
}

const marketsPart = partOf(
  new StoredEntity("market", entityFields),
  (trading: Trading) => copyMarkets(trading).map(entityOf),
  ({ markets, trades }, { id, isCalled, olderPrice, ...stored }) => {
    const market = markets.open(id, rulesFrom(stored));
    market.centreBand(stored.bandMiddle);
    for (const name of marketNames) Object.assign(market, { [name]: stored[name] });
    if (isCalled) market.book.beginCall(); // The phase must be set before the orders are read.
    trades.setOlderPrice(id, olderPrice);
  },
);

/** Markets and their trading hours in snapshots. */
export const marketParts: readonly StatePart<Trading>[] = [
  {
    ...marketsPart,
    copy: (trading, { isEstimate }) => (isEstimate === true ? [] : copyMarkets(trading)),
    adopt: (trading, copied) => marketsPart.adopt(trading, (copied as MarketCopy[]).map(entityOf)),
  },
  partOf(
    // The timer of an open market may be due without having fired.
    new StoredEntity("calendar", { id: key, isOpen: flag }),
    (trading: Trading) =>
      calendarsOf(trading).map(({ id, plannedPhase }) => ({ id, isOpen: plannedPhase === MarketPhase.Open })),
    (trading, { id, isOpen }) => {
      const market = marketOf(trading, id);
      market.hours.hasCalendar = true;
      market.plannedPhase = isOpen ? MarketPhase.Open : MarketPhase.Closed;
      market.phase = market.plannedPhase;
    },
    { until: WIDER_STATE },
  ),
  partOf(
    new StoredEntity("calendar", { id: key }),
    (trading: Trading) => calendarsOf(trading).map(({ id }) => ({ id })),
    (trading, { id }) => void (marketOf(trading, id).hours.hasCalendar = true),
    { since: WIDER_STATE },
  ),
  partOf(
    new StoredEntity("hours", {
      place: key,
      market: number,
      opensAtUs: number,
      closesAtUs: number,
      preOpenUs: since(WIDER_STATE, durationUs, undefined),
      openingAuctionUs: since(WIDER_STATE, durationUs, undefined),
      closingAuctionUs: since(WIDER_STATE, durationUs, undefined),
    }),
    (trading: Trading) =>
      calendarsOf(trading)
        .flatMap(({ id, hours }) => hours.all.map((each) => ({ ...NO_PARTS, ...each, market: id })))
        .map((each, place) => ({ ...each, place })),
    (trading, { place: _place, market, ...hours }) => marketOf(trading, market).hours.add(hours),
  ),
];

const NO_PARTS = { preOpenUs: undefined, openingAuctionUs: undefined, closingAuctionUs: undefined };

function calendarsOf({ markets }: Trading): Market[] {
  return markets.all().filter(({ hours }) => hours.hasCalendar);
}

function marketOf({ markets }: Trading, marketId: number): Market {
  const market = markets.find(marketId);
  invariant(market !== undefined);
  return market;
}
