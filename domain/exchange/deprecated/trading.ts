import type { Accounts } from "../../accounts/accounts.ts";
import type { Context } from "../../contract/context.ts";
import { Extensions } from "../../contract/services/extensions/extensions.ts";
import type { CancelReason, OrderStatus } from "../exchange-messages.ts";
import { Exchange as PresentExchange } from "../exchange-service.ts";
import { OrderHooks } from "../extensions/order-hooks.ts";
import * as auctions from "../markets/auction-price.ts";
import type { Market } from "../markets/market.ts";
import type { AccountTerms } from "../orders/account-terms.ts";
import type { Bracket, LegIds } from "../orders/brackets.ts";
import { Order } from "../orders/order.ts";
import type { OrderPool } from "../orders/order-pool.ts";
import { BracketLegs as PresentLegs } from "../trading/bracket-legs.ts";
import { placeLegs } from "../trading/leg-placement.ts";
import { Matching as PresentMatching, type Taker } from "../trading/matching.ts";
import { OrderExecution as PresentExecution } from "../trading/order-execution.ts";
import { OrderLifecycle } from "../trading/order-lifecycle.ts";
import { SelfTrades } from "../trading/self-trades.ts";
import { type Match, Settlement as PresentSettlement } from "../trading/settlement.ts";
import { Trading as Parts } from "../trading/trading.ts";
import { wrapOrders } from "./orders.ts";
import { wrapData, wrapEvents, wrapTrades } from "./output.ts";
import { wrapRules } from "./rules.ts";
import { acceptSlots, extend, releasedClass } from "./wrapping.ts";

export const NOT_ENDED = -1;
export const MAKER_FEE = 1;
export const TAKER_FEE = 2;

export const findAuctionPrice: (market: Market, pool?: OrderPool) => auctions.AuctionPrice =
  auctions.findAuctionPrice;

/** Released signatures, with which no fee tier counts. */
interface SettlementWithoutContext {
  settle(maker: Order, taker: Order, price: number, quantity: number, market: Market): Match;
  needOf(accountId: number, market: Market, side: number, notional: number, quantity: number): number;
  needFor(order: Order, market: Market, lots: number, price?: number): number;
  trim(order: Order, market: Market): void;
}

function wrapSettlement(settlement: PresentSettlement, _accounts: Accounts, pool: OrderPool) {
  const lastFill = new Float64Array(3);
  const needFor = settlement.needFor.bind(settlement);
  settlement.needFor = (order, market, lots, price: number | undefined, to) =>
    needFor(order, market, lots, price ?? order.costPrice, to);
  const released = settlement as PresentSettlement & SettlementWithoutContext;
  return extend(acceptSlots(released, pool, { needFor: 1, trim: 1, release: 1, keep: 1 }), {
    lastFill,
    assetOf: (slot: number, market: Market): number => market.assetPaidBy(pool.side(slot)),
    hold: (slot: number, market: Market, amount: number): number =>
      settlement.cover(new Order(pool, slot), market, pool.held(slot) + amount)?.code ?? 0,
    fill(market: Market, maker: number, taker: number, price: number, quantity: number): void {
      const match = settlement.settle(
        new Order(pool, maker),
        new Order(pool, taker),
        price,
        quantity,
        market,
        undefined,
      );
      lastFill.set([match.notional, match.makerFee, match.takerFee]);
    },
  });
}

function wrapMatching(matching: PresentMatching) {
  const { lifecycle, orders, trades } = matching["trading"];
  const at = (slot: number): Order => new Order(orders.pool, slot);
  const match = matching.match.bind(matching);
  return extend(acceptSlots(matching, orders.pool, { cross: 2 }), {
    trades,
    match: ((taker: Order | number, ...rest: [Market, number, Context]) =>
      typeof taker === "number" ? (match(at(taker), ...rest) ?? NOT_ENDED) : match(taker, ...rest)) as (
      taker: number,
      market: Market,
      limit: number,
      to: Context,
    ) => CancelReason | typeof NOT_ENDED,
    canFill: (slot: number, market: Market, limit: number): boolean =>
      matching.wouldFill(at(slot), at(slot).remaining, market, limit),
    canFillLots: (
      accountId: number,
      side: number,
      lots: number,
      mode: number,
      market: Market,
      limit: number,
    ): boolean =>
      matching.wouldFill({ accountId, side, selfTradePrevention: mode } as Taker, lots, market, limit),
    rest: (slot: number, market: Market, to: Context): void => lifecycle.rest(at(slot), market, to),
    open: (slot: number, to: Context): void => lifecycle["list"](at(slot), to),
    scheduleExpiry: (slot: number, to: Context): void =>
      lifecycle.scheduleExpiry(at(slot), at(slot).expiresAt, to),
    putOffExpiry: (slot: number, to: Context): void => lifecycle.scheduleExpiry(at(slot), to.now + 1, to),
    withdraw: (slot: number, market: Market, to: Context): void => lifecycle.withdraw(at(slot), market, to),
    close: (slot: number, market: Market, status: OrderStatus, to: Context): void =>
      lifecycle.close(at(slot), market, status, to),
    cancel: (slot: number, market: Market, reason: CancelReason, to: Context): void =>
      lifecycle.cancel(at(slot), market, reason, to),
    forgetOpen: (slot: number, market: Market, to: Context): void =>
      lifecycle["unlist"](at(slot), market, to),
    forgetExpiry: (slot: number, to: Context): void => lifecycle.cancelExpiry(at(slot), to),
  });
}

function wrapExecution(execution: PresentExecution, pool: OrderPool) {
  return extend(execution, {
    run(slot: number, market: Market, limit: number, to: Context): OrderStatus {
      Object.assign(execution["trading"].trades, { ofOrder: 0 });
      return execution.execute(new Order(pool, slot), market, limit, to).status;
    },
  });
}

function wrapTrading(trading: Parts) {
  const { pool } = trading.orders;
  return extend(acceptSlots(trading, pool, { cancel: 1 }), {
    data: wrapData(trading.data),
    events: wrapEvents(trading.events, pool),
    execution: wrapExecution(trading.execution, pool),
    matching: wrapMatching(trading.matching),
    orders: wrapOrders(trading.orders),
    rules: wrapRules(trading.rules),
    settlement: wrapSettlement(trading.settlement, trading.accounts, pool),
    trades: wrapTrades(trading.trades, pool),
  });
}

/** Assembles those parts of `Trading` that matching uses. */
function matchingParts(
  orders: Parts["orders"],
  settlement: PresentSettlement,
  events: Parts["events"],
  data: Parts["data"],
  terms: AccountTerms,
  trades: Parts["trades"],
  matchesMax: number,
): [Parts] {
  const hooks = new OrderHooks(new Extensions(), 0);
  const parts = { orders, settlement, events, data, terms, trades, hooks, limits: { matchesMax } } as Parts;
  return [Object.assign(parts, { lifecycle: new OrderLifecycle(parts), selfTrades: new SelfTrades(parts) })];
}

function executionParts(
  _pool: OrderPool,
  matching: PresentMatching,
  settlement: PresentSettlement,
  events: Parts["events"],
  interrupt: (market: Market, context: Context) => void,
): [Parts] {
  const parts = Object.create(matching["trading"]) as Parts;
  return [Object.assign(parts, { matching, settlement, events, phases: { interrupt } })];
}

export const Settlement = releasedClass(
  PresentSettlement,
  (accounts: Accounts, _pool: OrderPool, terms: AccountTerms): [Accounts, AccountTerms] => [accounts, terms],
  wrapSettlement,
);
export type Settlement = InstanceType<typeof Settlement>;
export const Matching = releasedClass(PresentMatching, matchingParts, wrapMatching);
export type Matching = InstanceType<typeof Matching>;
export const OrderExecution = releasedClass(PresentExecution, executionParts, wrapExecution);
export type OrderExecution = InstanceType<typeof OrderExecution>;
export const Trading = releasedClass(
  Parts,
  (...given: ConstructorParameters<typeof Parts>) => given,
  wrapTrading,
);
export type Trading = InstanceType<typeof Trading>;

export class Exchange extends PresentExchange {
  declare readonly trading: Trading;

  constructor(...given: ConstructorParameters<typeof PresentExchange>) {
    super(...given);
    wrapTrading(this.trading);
  }
}

export class BracketLegs extends PresentLegs {
  follow(slot: number, change: number, market: Market, to: Context): void {
    const leg = new Order(this["trading"].orders.pool, slot);
    if (!leg.isClosed) this.resize(leg, change, market, to);
  }

  override waitAgain(leg: Order | number, market: Market, to: Context): void {
    super.waitAgain(typeof leg === "number" ? new Order(this["trading"].orders.pool, leg) : leg, market, to);
  }
}

export class LegPlacement {
  constructor(
    private readonly trading: Parts,
    _entry?: unknown,
  ) {}

  place(
    bracket: Bracket,
    lots: number,
    entryId: number | undefined,
    market: Market,
    to: Context,
    ids?: LegIds,
  ): void {
    placeLegs(this.trading, bracket, lots, this.trading.orders.pool.byId(entryId ?? 0), market, to, ids);
  }
}
