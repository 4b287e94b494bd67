import type { Accounts } from "../accounts/accounts.ts";
import type { ArrayCopier, Bound, Context, Service, StateReader, StateWriter } from "../contract/context.ts";
import type { Extensions } from "../contract/services/extensions/extensions.ts";
import type { Lifecycle } from "../contract/service.ts";
import { type Decoder, encoders, exchangeService, RejectionCode } from "./exchange-messages.ts";
import { AccountAgreements } from "./commands/account-agreements.ts";
import { Connections } from "./commands/connections.ts";
import { MANY_MARKETS, NAMED_ORDERS, STANDING_PRICE, WHOLE_TERMS } from "./exchange-versions.ts";
import { violations } from "./exchange-invariants.ts";
import { type ExchangeLimits, exchangeLimits, FIRST_MARKETS } from "./exchange-limits.ts";
import { ExchangeQueries } from "./exchange-queries.ts";
import {
  adoptExchange,
  copyExchange,
  type ExchangeCopy,
  readExchange,
  writeExchange,
} from "./exchange-snapshot.ts";
import type { Market } from "./markets/market.ts";
import { mayCollectFees } from "./commands/fee-accounts.ts";
import { MarketCalendar } from "./commands/market-calendar.ts";
import { MarketOperations } from "./commands/market-operations.ts";
import { JointOrders } from "./commands/joint-orders.ts";
import { rulesFrom, wrongRule } from "./markets/market-rules.ts";
import { Cancellations } from "./commands/cancellations.ts";
import { PrincipalRoles } from "../contract/principal-roles.ts";
import { OrderCheck } from "./commands/order-check.ts";
import { OrderEntry } from "./commands/order-entry.ts";
import { OrdersEnd } from "./commands/orders-end.ts";
import { TradeCorrections } from "./commands/trade-corrections.ts";
import type { CallAuctions } from "./trading/call-auctions.ts";
import type { TrailedTriggers } from "./output/trailed-triggers.ts";
import { ReadAhead } from "./read-ahead.ts";
import { skipLostIds } from "./trading/restored-ids.ts";
import { Trading } from "./trading/trading.ts";
import { AlgoOrderCommands } from "./algo-orders/algo-order-commands.ts";
import { Amendments } from "./commands/amendments.ts";

/**
 * Makes the exchange as a service of a cluster.
 *
 * @param accounts accounts from which traders pay
 */
export function createExchange(
  accounts: Accounts,
  extensions?: Extensions,
  principals?: PrincipalRoles,
): Service {
  return exchangeService(new Exchange(accounts, exchangeLimits, extensions, principals));
}

/** Keeps the state of the exchange, and lists the objects that handle its messages. */
export class Exchange implements Lifecycle {
  readonly trading: Trading;
  // prettier-ignore
  readonly handledBy: readonly [
    OrderEntry, Cancellations, JointOrders, AlgoOrderCommands, OrderCheck, OrdersEnd, Connections,
    MarketCalendar, MarketOperations, CallAuctions, TradeCorrections, AccountAgreements, ExchangeQueries, Amendments,
    TrailedTriggers,
  ];
  private readonly reader: ReadAhead;
  private readonly marketCreated = new encoders.MarketCreated();
  private readonly marketAdded = new encoders.MarketAdded();

  constructor(
    accounts: Accounts,
    limits: ExchangeLimits = exchangeLimits,
    extensions?: Extensions,
    principals: PrincipalRoles = new PrincipalRoles(),
  ) {
    this.trading = new Trading(accounts, limits, extensions);
    this.reader = new ReadAhead(this.trading);
    const entry = new OrderEntry(this.trading);
    const cancellations = new Cancellations(this.trading);
    this.handledBy = [
      entry,
      cancellations,
      new JointOrders(this.trading, entry, cancellations),
      new AlgoOrderCommands(this.trading, entry, cancellations, principals),
      new OrderCheck(this.trading),
      new OrdersEnd(this.trading, cancellations),
      new Connections(this.trading, cancellations),
      new MarketCalendar(this.trading.markets, this.trading.phases, limits.hoursMax),
      new MarketOperations(this.trading),
      this.trading.auctions,
      new TradeCorrections(this.trading),
      new AccountAgreements(this.trading),
      new ExchangeQueries(this.trading),
      new Amendments(this.trading),
      this.trading.trails,
    ];
  }

  readAhead(view: DataView, offsets: Int32Array, count: number): void {
    this.reader.read(view, offsets, count);
  }

  onCreateMarket(command: Decoder<"CreateMarket">, context: Context): void {
    const { accounts, markets } = this.trading;
    const rules = rulesFrom(command.toObject());
    const wrong = wrongRule(rules);
    if (wrong >= 0) return context.reject(RejectionCode.BadMarket, wrong);
    for (const name of ["baseAssetId", "quoteAssetId"] as const) {
      if (!accounts.hasAsset(rules[name])) return context.reject(RejectionCode.UnknownAsset, rules[name]);
    }
    if (!accounts.hasAccount(rules.feeAccountId)) {
      return context.reject(RejectionCode.UnknownAccount, rules.feeAccountId);
    }
    if (!mayCollectFees(accounts, rules.feeAccountId, context)) {
      return context.reject(RejectionCode.CustomerFeeAccount, rules.feeAccountId);
    }
    const taken = markets.withSymbol(rules.symbol);
    if (taken !== undefined) return context.reject(RejectionCode.SymbolTaken, taken.id);
    if (context.version < MANY_MARKETS && markets.nextId > markets.max) {
      return context.reject(RejectionCode.TooManyMarkets, markets.max);
    }
    const id = markets.freeId();
    if (id === 0 || (markets.count >= FIRST_MARKETS && !this.trading.rules.hasRoomForTimer())) {
      return context.reject(RejectionCode.TooManyMarkets, markets.count);
    }
    const { nextId } = markets;
    const market = markets.open(id, rules);
    this.trading.hooks.extensions.actor?.undos?.push(() => {
      markets.delist(id);
      markets.nextId = nextId;
    });
    this.marketCreated.reply(context).marketId = market.id;
    this.publishMarket(market, context);
  }

  onVersionActivated(context: Context): void {
    const { legacy, orders, trails } = this.trading;
    if (context.version === STANDING_PRICE) legacy.noteOlderPrices(this.trading);
    if (context.version >= NAMED_ORDERS) orders.namedSinceUs ||= context.now;
    // @before exchange 9
    if (context.version === WHOLE_TERMS) trails.noteAll(context);
    if (context.version !== 2) return;
    legacy.noteClosingTimes(this.trading, context.now);
    // This version introduced the event, which the older markets lack.
    for (const market of this.trading.markets.all()) this.publishMarket(market, context);
  }

  onRestored(context: Context): void {
    skipLostIds(this.trading, context);
  }

  onTriggersGoOn(timer: Decoder<"TriggersGoOn">, context: Context): void {
    this.trading.finish(this.trading.markets.find(timer.key)!, context, true);
  }

  /** Lists the broken invariants. Cold. */
  violations(): string[] {
    return violations(this.trading);
  }

  bounds(): readonly Bound[] {
    const { limits, markets, orders, algoOrders, hooks } = this.trading;
    return [
      { name: "markets", count: markets.count, max: limits.marketsMax },
      { name: "open orders", count: orders.pool.used, max: limits.ordersMax },
      { name: "traded orders kept for retries", count: orders.traded.count, max: limits.tradedOrdersMax },
      { name: "open orders that expire", count: orders.datedCount, max: limits.datedOrdersMax },
      {
        name: "open orders with custom fields",
        count: hooks.customFields.byOrderId.size,
        max: limits.customOrdersMax,
      },
      { name: "running algo orders", count: algoOrders.runningCount, max: algoOrders.max },
    ];
  }

  takeSnapshot(writer: StateWriter, version: number): void {
    writeExchange(this.trading, writer, version);
  }

  loadSnapshot(reader: StateReader, version: number): void {
    readExchange(this.trading, reader, version);
    this.trading.balances.begin();
  }

  copyState(copy: ArrayCopier): ExchangeCopy {
    return copyExchange(this.trading, copy);
  }

  adoptState(copied: ExchangeCopy): void {
    adoptExchange(this.trading, copied);
  }

  private publishMarket({ id, rules }: Market, context: Context): void {
    const added = this.marketAdded.publish(context);
    added.marketId = id;
    added.symbol = rules.symbol;
    added.baseAssetId = rules.baseAssetId;
    added.quoteAssetId = rules.quoteAssetId;
    added.feeAccountId = rules.feeAccountId;
    added.lotSize = rules.lotSize;
  }
}
