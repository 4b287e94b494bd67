import type { Accounts } from "../../accounts/accounts.ts";
import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { Extensions } from "../../contract/services/extensions/extensions.ts";
import { OrderHooks } from "../extensions/order-hooks.ts";
import { fork } from "../fork/fork.ts";
import { ForkHandlers } from "../fork/fork-handlers.ts";
import { AccountTerms } from "../orders/account-terms.ts";
import { BalanceEvents } from "./balance-events.ts";
import { CallAuctions } from "./call-auctions.ts";
import type { Connection } from "../commands/connections.ts";
import type { ExchangeLimits } from "../exchange-limits.ts";
import { type CancelReason, RejectionCode } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import { MarketData } from "../output/market-data.ts";
import { MarketPhases } from "./market-phases.ts";
import { Markets } from "../markets/markets.ts";
import { Matching } from "./matching.ts";
import { OrderEvents } from "../output/order-events.ts";
import { OrderExecution } from "./order-execution.ts";
import { RecentTrades } from "../output/recent-trades.ts";
import { TrailedTriggers } from "../output/trailed-triggers.ts";
import type { OrderRules } from "./order-rules.ts";
import { FailedReplacements } from "../orders/failed-replacements.ts";
import { Orders } from "../orders/orders.ts";
import { Settlement } from "./settlement.ts";
import { TriggeredOrders } from "./triggered-orders.ts";
import { AlgoOrders } from "../algo-orders/algo-orders.ts";
import { invariant } from "../../contract/values/invariant.ts";
import type { Order } from "../orders/order.ts";
import { OrderLifecycle } from "./order-lifecycle.ts";
import { SelfTrades } from "./self-trades.ts";
import * as legacy from "../legacy/legacy.ts";
import { VersionedOrderRules } from "../legacy/old-orders.ts";

/** Parts of the exchange that all code for orders shares. */
export class Trading {
  readonly limits: ExchangeLimits;
  readonly accounts: Accounts;
  readonly markets: Markets;
  readonly terms: AccountTerms;
  readonly trades: RecentTrades;
  /** Connections whose loss cancels the orders of an account, by account. */
  readonly connections: Map<number, Connection> = new Map<number, Connection>();
  readonly orders: Orders;
  readonly failedReplacements: FailedReplacements;
  readonly hooks: OrderHooks;
  readonly algoOrders: AlgoOrders;
  readonly rules: OrderRules;
  readonly settlement: Settlement;
  readonly events: OrderEvents;
  readonly data: MarketData = new MarketData();
  readonly execution: OrderExecution = new OrderExecution(this);
  readonly matching: Matching = new Matching(this);
  readonly selfTrades: SelfTrades = new SelfTrades(this);
  readonly lifecycle: OrderLifecycle = new OrderLifecycle(this);
  readonly phases: MarketPhases = new MarketPhases(this);
  readonly auctions: CallAuctions = new CallAuctions(this);
  readonly balances: BalanceEvents = new BalanceEvents(this);
  readonly trails: TrailedTriggers = new TrailedTriggers(this);
  readonly fork: ForkHandlers = new ForkHandlers(fork.entrance(this));
  /** Code for earlier versions, which only this file imports. */
  readonly legacy: typeof legacy = legacy;
  private readonly triggered = new TriggeredOrders(this);

  constructor(accounts: Accounts, limits: ExchangeLimits, extensions: Extensions = new Extensions()) {
    this.limits = limits;
    this.accounts = accounts;
    this.terms = new AccountTerms();
    this.orders = new Orders(limits);
    this.failedReplacements = new FailedReplacements(limits.rememberedUs);
    const { pool } = this.orders;
    this.hooks = new OrderHooks(extensions, limits.customOrdersMax, pool.customFields);
    extensions.forkHandlers.set("trading", this.fork);
    this.algoOrders = new AlgoOrders(pool, limits.workedOrdersMax);
    this.markets = new Markets(limits, pool);
    accounts.keepAssets?.((assetId) => this.markets.usesAsset(assetId));
    this.trades = new RecentTrades(limits.tradesMax);
    this.rules = new VersionedOrderRules(this.orders, limits, accounts, this.terms, this.markets);
    this.settlement = new Settlement(accounts, this.terms);
    this.events = new OrderEvents(
      this.hooks.customFields,
      // @before exchange 9
      legacy,
    );
  }

  findMarket(marketId: number): Market | Rejection {
    return this.markets.find(marketId) ?? new Rejection(RejectionCode.UnknownMarket, marketId);
  }

  marketOf(order: Order): Market {
    const market = this.markets.find(order.marketId);
    invariant(market !== undefined); // A market is delisted only after its last order.
    return market;
  }

  /** Lists the markets in which an account has open orders, by id. */
  marketsOf(accountId: number): Market[] {
    const markets = new Set(this.orders.openOf(accountId).map((order) => this.marketOf(order)));
    return [...markets].sort((one, other) => one.id - other.id);
  }

  /** Cancels an open order, and publishes the change of its price level. */
  cancel(order: Order, market: Market, reason: CancelReason, context: Context): void {
    this.lifecycle.cancel(order, market, reason, context);
    this.data.publishLevels(market, context);
  }

  /**
   * Ends a command that may have traded, when its order is in the book or closed: handles the effects of the
   * trades.
   */
  finish(market: Market, context: Context, isTimer: boolean = false): void {
    this.data.publishLevels(market, context);
    if (market.triggers?.hasWork === true) this.triggered.run(market, context, isTimer);
    if (market.triggers !== undefined && market.triggers.visitedCount > 0) this.trails.note(market, context);
    this.matching.matchesCount = 0;
    if (this.terms.hasToldBalances) this.balances.tellTraders(market, context);
    if (!market.isPlain) this.auctions.note(market, context);
    this.data.topChanged(market, context);
  }
}
