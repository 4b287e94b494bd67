import { invariant } from "../contract/values/invariant.ts";
import type { ArrayCopier, StateReader, StateWriter } from "../contract/context.ts";
import {
  flag,
  key,
  number,
  oneOf,
  since,
  storedAs,
  StoredEntity,
  type StoredField,
  type StateOf,
  text,
} from "../contract/services/state/stored-entity.ts";
import { partOf, StoredState } from "../contract/services/state/stored-state.ts";
import { bracketFields } from "./orders/brackets.ts";
import {
  EXACT_BRACKET_LEGS,
  EXTENSIONS,
  KEPT_PROTECTION,
  STANDING_PRICE,
  WIDER_STATE,
  ALGO_ORDERS,
} from "./exchange-versions.ts";
import type { Market } from "./markets/market.ts";
import { ruleFields, rulesFrom } from "./markets/market-rules.ts";
import { triggersOf } from "./markets/triggers.ts";
import type { OrdersCopy } from "./orders/orders.ts";
import { restorePart } from "./trading/restored-ids.ts";
import type { Trading } from "./trading/trading.ts";
import { MarketPhase } from "./exchange-messages.ts";
import { type RecentTradesCopy, tradeFields } from "./output/recent-trades.ts";
import { readOrders, writeOrderById, writeOrders } from "./stored-orders.ts";
import { storedAlgoOrders } from "./algo-orders/algo-orders.ts";

/** Number that may be absent: 0 in snapshots then, else one more than its value. */
const maybe: StoredField<number | undefined> = {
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
};
const marketNames = Object.keys(marketFields) as (keyof typeof marketFields)[];

/** Functions for parts that the copy of the orders already includes. */
const WITH_ORDERS = { copy: (): undefined => undefined, adopt: (): void => undefined };

/**
 * State of the exchange in snapshots. The order books follow from the orders. Snapshots list the orders by
 * sequence, which is the priority of open ones, so that reading them in turn rebuilds every price level, list
 * and ring. Free ids are listed in the order of their next use, because that order decides the ids of later
 * orders.
 */
const state = new StoredState<Trading>([
  {
    ...partOf(
      new StoredEntity("exchange", {
        sequence: number,
        unusedSlot: number,
        nextMarketId: since(WIDER_STATE, number, 0),
      }),
      ({ markets, orders: { pool, sequence } }: Trading) => [
        { sequence, unusedSlot: pool.unusedSlot, nextMarketId: markets.nextId },
      ],
      ({ limits, markets, orders }, { sequence, unusedSlot, nextMarketId }) => {
        orders.sequence = sequence;
        // The exchange allocates the memory for all these orders at once.
        invariant(Number.isInteger(unusedSlot) && unusedSlot >= 0 && unusedSlot <= limits.ordersMax + 1);
        orders.pool.restoreUnused(unusedSlot);
        markets.reserve(nextMarketId);
      },
    ),
    copy: ({ markets }) => markets.nextId,
    adopt: ({ markets }, nextId) => markets.reserve(nextId as number),
  },
  restorePart,
  partOf(
    new StoredEntity("market", {
      id: key,
      ...ruleFields,
      ...marketFields,
      isCalled: since(WIDER_STATE, flag, false),
      olderPrice: since(STANDING_PRICE, number, 0),
    }),
    ({ markets, trades }: Trading) =>
      markets.all().map((market) => ({
        // With a spread first, V8 gives each object a shape of its own: 1,000 markets then take 60 ms instead of 8.
        id: market.id,
        ...market.rules,
        ...(Object.fromEntries(marketNames.map((name) => [name, market[name]])) as StateOf<
          typeof marketFields
        >),
        isCalled: market.book.isCalled,
        olderPrice: trades.olderPriceOf(market.id),
      })),
    ({ markets, trades }, { id, isCalled, olderPrice, ...stored }) => {
      const market = markets.open(id, rulesFrom(stored));
      market.centreBand(stored.bandMiddle);
      for (const name of marketNames) Object.assign(market, { [name]: stored[name] });
      if (isCalled) market.book.beginCall(); // The phase must be set before the orders are read.
      trades.setOlderPrice(id, olderPrice);
    },
  ),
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
  {
    write: writeOrders,
    read: readOrders,
    copy: ({ orders }, copy) => orders.copyState(copy),
    adopt: ({ orders }, copied) => orders.adoptState(copied as OrdersCopy),
  },
  {
    ...partOf(
      new StoredEntity("accountTerms", {
        accountId: key,
        groupId: maybe,
        makerFeePpm: maybe,
        takerFeePpm: maybe,
        tellsBalances: maybe,
      }),
      ({ terms }: Trading) =>
        terms.accounts().map((accountId) => {
          const { groupId, makerFeePpm, takerFeePpm, tellsBalances } = terms.of(accountId);
          const tells = tellsBalances === true ? 1 : undefined;
          return { accountId, groupId, makerFeePpm, takerFeePpm, tellsBalances: tells };
        }),
      ({ terms }, { accountId, tellsBalances, ...agreed }) =>
        terms.set(accountId, { ...agreed, tellsBalances: tellsBalances === 1 }),
      { since: WIDER_STATE },
    ),
    copy: ({ terms }, copy) => terms.copyState(copy),
    adopt: ({ terms }, copied) => terms.adoptState(copied as Uint32Array),
  },
  partOf(
    new StoredEntity("connection", {
      accountId: key,
      sessionId: number,
      connectionId: number,
      graceUs: number,
      keepsProtection: since(KEPT_PROTECTION, flag, false),
    }),
    ({ connections }: Trading) => Array.from(connections, ([accountId, each]) => ({ ...each, accountId })),
    ({ connections }, { accountId, ...connection }) => void connections.set(accountId, connection),
    { since: WIDER_STATE },
  ),
  {
    ...partOf(
      new StoredEntity("unfilledOrders", { accountId: key, beganAtUs: number, count: number }),
      ({ orders }: Trading) => orders.unfilled.all(),
      ({ orders }, { accountId, beganAtUs, count }) => orders.unfilled.restore(accountId, beganAtUs, count),
      { since: WIDER_STATE },
    ),
    ...WITH_ORDERS,
  },
  {
    ...partOf(
      new StoredEntity("trade", { age: key, ...tradeFields }),
      ({ trades }: Trading) => trades.all().map((trade, age) => ({ ...trade, age })),
      ({ trades }, trade) => trades.restore(trade),
      { since: WIDER_STATE },
    ),
    copy: ({ trades }, copy) => trades.copyState(copy),
    adopt: ({ trades }, copied) => trades.adoptState(copied as RecentTradesCopy),
  },
  {
    ...partOf(
      new StoredEntity("bracket", { entryId: key, ...bracketFields }),
      ({ orders }: Trading) =>
        orders.pool.brackets.all().map((bracket) => ({ ...bracket, entryId: bracket.orderIds[0] })),
      ({ markets, orders: { pool } }, { entryId: _entryId, ...bracket }) => {
        pool.brackets.add(bracket);
        // A bust reaches a bracket through the triggers of its market, even if none of its orders is open.
        const market = markets.find(bracket.marketId);
        if (market !== undefined) triggersOf(market, pool);
      },
      { since: EXACT_BRACKET_LEGS },
    ),
    ...WITH_ORDERS,
  },
  partOf(
    storedAlgoOrders,
    ({ algoOrders }: Trading) => algoOrders.all(),
    ({ algoOrders }, order) => algoOrders.add(order),
    { since: ALGO_ORDERS },
  ),
  partOf(
    new StoredEntity("workedOrderFields", { workedOrderId: key, customFields: text }),
    ({ algoOrders }: Trading) =>
      algoOrders
        .all()
        .flatMap(({ workedOrderId, customFields }) =>
          customFields ? [{ workedOrderId, customFields }] : [],
        ),
    ({ algoOrders }, { workedOrderId, customFields }) =>
      void (algoOrders.get(workedOrderId)!.customFields = customFields),
    { since: EXTENSIONS },
  ),
  partOf(
    new StoredEntity("orderFields", { orderId: key, customFields: text }),
    ({ hooks }: Trading) =>
      Array.from(hooks.customFields.byOrderId, ([orderId, customFields]) => ({ orderId, customFields })),
    ({ hooks }, { orderId, customFields }) => void hooks.customFields.byOrderId.set(orderId, customFields),
    { since: EXTENSIONS },
  ),
]);

const NO_PARTS = { preOpenUs: undefined, openingAuctionUs: undefined, closingAuctionUs: undefined };

function calendarsOf({ markets }: Trading): Market[] {
  return markets.all().filter(({ hours }) => hours.hasCalendar);
}

function marketOf({ markets }: Trading, marketId: number): Market {
  const market = markets.find(marketId);
  invariant(market !== undefined);
  return market;
}

export function writeExchange(trading: Trading, writer: StateWriter, version: number): void {
  const { only } = writer;
  if (only?.kind === "order") writeOrderById(trading, only.id, writer, version);
  else state.write(trading, writer, version);
}

export function readExchange(trading: Trading, reader: StateReader, version: number): void {
  state.read(trading, reader, version);
  for (const market of trading.markets.all()) market.topMoved(); // The state that was last published.
}

export type ExchangeCopy = readonly unknown[];

export function copyExchange(trading: Trading, copy: ArrayCopier): ExchangeCopy {
  return state.copy(trading, copy);
}

/** Fills an empty exchange for writing only. */
export function adoptExchange(trading: Trading, copied: ExchangeCopy): void {
  state.adopt(trading, copied);
}
