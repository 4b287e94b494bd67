import type { Context } from "../../contract/context.ts";
import type { Memory } from "../../contract/memory.ts";
import { exchangeContract } from "../exchange-contract.ts";
import { type Decoder, encoders, type Liquidity, OrderStatus } from "../exchange-messages.ts";
import { OrderCustomFields } from "../extensions/order-custom-fields.ts";
import { replyOrderPlaced } from "../generated/message-writers.ts";
import type { Market } from "../markets/market.ts";
import { Order, RememberedOrder } from "../orders/order.ts";
import type { OrderFields } from "../orders/order-fields.ts";
import type { OrderPool } from "../orders/order-pool.ts";
import { MarketData as PresentData } from "../output/market-data.ts";
import { PLAIN_ORDER_BYTES } from "../output/message-layout.ts";
import { firstReplyTo, repeatedReplyTo } from "../output/order-answers.ts";
import { OrderEvents as PresentEvents } from "../output/order-events.ts";
import { type FillList, listFills } from "../output/order-fills.ts";
import { RecentTrades as PresentTrades } from "../output/recent-trades.ts";
import type { Match } from "../trading/settlement.ts";
import { requestIn } from "./orders.ts";
import { acceptSlots, extend, releasedClass } from "./wrapping.ts";

export const FILL_BYTES = 32;

const header = (name: keyof typeof encoders, blockLength: number): number =>
  blockLength | (encoders[name].templateId << 16);

export const LAYOUT = {
  schema: 2 | (1 << 16),
  schema2: 2 | (2 << 16),
  orderPlaced: header("OrderPlaced", 44),
  orderPlaced1: header("OrderPlaced", 33),
  cancelConfirmed: header("CancelConfirmed", 16),
  orderAccepted: header("OrderAccepted", 45),
  orderAccepted1: header("OrderAccepted", 35),
  orderFilled: header("OrderFilled", 70),
  orderFilled1: header("OrderFilled", 62),
  orderCancelled: header("OrderCancelled", 29),
  tradeExecuted: header("TradeExecuted", 29),
  bookLevelChanged: header("BookLevelChanged", 29),
  topOfBookChanged: header("TopOfBookChanged", 36),
  placeOrderBlock1: PLAIN_ORDER_BYTES,
} as const;

export function wrapData(data: PresentData) {
  return extend(data, {
    orderChanged: (
      market: Market,
      pool: OrderPool,
      slot: number,
      lots: number,
      isLast: boolean,
      to: Context,
    ): void => data["publishOrder"](new Order(pool, slot), lots, isLast, market, to),
    orderGone: (market: Market, pool: OrderPool, slot: number, to: Context): void =>
      data.orderRemoved(new Order(pool, slot), market, to),
  });
}

export function wrapEvents(events: PresentEvents, pool: OrderPool) {
  const counts = { accepted: 1, cancelled: 1, expired: 1, amended: 1, waits: 1, triggered: 1, prevented: 2 };
  return extend(acceptSlots(events, pool, counts), {
    named: (slot: number, message: Decoder<"PlaceOrder">, to: Context): void =>
      events.names(new Order(pool, slot), requestIn(message), to),
    filled(
      slot: number,
      liquidity: Liquidity,
      price: number,
      quantity: number,
      market: Market,
      amounts: Float64Array,
      fee: number,
      to: Context,
    ): void {
      const order = new Order(pool, slot);
      const paid = { notional: amounts[0], makerFee: amounts[fee], takerFee: amounts[fee] };
      events.fill({ maker: order, taker: order, price, quantity, ...paid }, liquidity, market, to);
    },
  });
}

export function wrapTrades(trades: PresentTrades, pool: OrderPool) {
  const remember = trades.remember.bind(trades);
  const counted = extend(trades, { ofOrder: 0 });
  return extend(counted, {
    remember(marketId: number, tradeId: number, match: Match): void {
      counted.ofOrder++;
      remember(marketId, tradeId, match);
    },
    add(
      marketId: number,
      tradeId: number,
      price: number,
      quantity: number,
      maker: number,
      taker: number,
      [notional, makerFee, takerFee]: Float64Array,
    ): void {
      const orders = { maker: new Order(pool, maker), taker: new Order(pool, taker) };
      trades.remember(marketId, tradeId, { ...orders, price, quantity, notional, makerFee, takerFee });
    },
    write(words: Int32Array, begin: number, age: number, count: number, market: Market): void {
      const long = (value: number): number[] => [value, value / 2 ** 32];
      const wordsOf = (fill: Fill): number[] =>
        [
          long(fill.tradeId),
          fill.priceTicks,
          fill.quantityLots,
          long(fill.quoteAmount),
          long(fill.feeAmount),
        ].flat();
      words.set(listFills(trades, age, count, market, exchangeContract).fills.flatMap(wordsOf), begin);
    },
  });
}

export const MarketData = releasedClass(PresentData, (): [] => [], wrapData);
export type MarketData = InstanceType<typeof MarketData>;
export const OrderEvents = releasedClass(
  PresentEvents,
  (_pool: OrderPool, fields?: OrderCustomFields): [OrderCustomFields] => [fields ?? new OrderCustomFields()],
  wrapEvents,
);
export type OrderEvents = InstanceType<typeof OrderEvents>;
export const RecentTrades = releasedClass(
  PresentTrades,
  (_pool: OrderPool, ...given: [max: number, memory?: Memory]) => given,
  wrapTrades,
);
export type RecentTrades = InstanceType<typeof RecentTrades>;

export class OrderAnswers {
  constructor(
    private readonly pool: OrderPool,
    private readonly trades: RecentTrades,
  ) {}

  first(slot: number, status: OrderStatus, market: Market, to: Context): void {
    const tradeCount = status === OrderStatus.Waiting ? 0 : this.trades.ofOrder;
    replyOrderPlaced(
      to,
      firstReplyTo(this.trades, new Order(this.pool, slot), { status, tradeCount }, market, to),
    );
  }

  again(
    pool: OrderFields,
    slot: number,
    ratePpm: number | undefined,
    market: Market | undefined,
    to: Context,
  ): void {
    replyOrderPlaced(to, repeatedReplyTo(this.trades, new RememberedOrder(pool, slot), ratePpm, market, to));
  }
}

type Fill = FillList["fills"][number];

export function fillsOf(trades: RecentTrades, market: Market): Fill[] {
  return [...listFills(trades, trades.ofOrder, trades.ofOrder, market, exchangeContract).fills];
}

export function tellFills(
  reply: { furtherFillCount: number; readonly fills: { add(): Fill } },
  trades: RecentTrades,
  market: Market,
): void {
  const { fills, furtherFillCount } = listFills(
    trades,
    trades.ofOrder,
    trades.ofOrder,
    market,
    exchangeContract,
  );
  reply.furtherFillCount = furtherFillCount;
  for (const fill of fills) Object.assign(reply.fills.add(), fill);
}
