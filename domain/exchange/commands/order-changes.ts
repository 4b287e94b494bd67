import { invariant } from "../../contract/values/invariant.ts";
import { type Context, Role } from "../../contract/context.ts";
import {
  CancelCondition,
  CancelReason,
  type Decoder,
  encoders,
  OrderStatus,
  OrderType,
  RejectionCode,
  TimeInForce,
} from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import { LAYOUT } from "../output/message-layout.ts";
import {
  hasTerms,
  isPostOnly,
  statusOf,
  timeInForceOf,
  typeOf,
  withMovedExpiry,
} from "../orders/order-flags.ts";
import { tellFills } from "../output/order-fills.ts";
import type { OrderPool } from "../orders/order-pool.ts";
import { allowChanges } from "../trading/phase-rules.ts";
import type { Trading } from "../trading/trading.ts";
import {
  MANY_MARKETS,
  CHANGED_TRIGGERS,
  FILLS_IN_ANSWERS,
  PAST_ORDERS_KNOWN,
  SMALLEST_REST_CHECKED,
} from "../exchange-versions.ts";
import { holdFor, passesHooks } from "./further-hold.ts";
import { changeWaiting } from "./waiting-changes.ts";

// V8 folds a module's own constants into its code, but loads exported and imported ones each time.
const schema = LAYOUT.schema;
const confirmedHeader = LAYOUT.cancelConfirmed;

/** Changes resting orders: cancellation, amendment and expiry. Hot path. */
export class OrderChanges {
  private readonly cancelAllConfirmed = new encoders.CancelAllConfirmed();
  private readonly amendConfirmed = new encoders.AmendConfirmed();

  constructor(private readonly trading: Trading) {}

  onCancelOrder(message: Decoder<"CancelOrder">, context: Context): void {
    const slot = this.findOpen(message, context);
    if (slot === 0) return;
    const { pool } = this.trading.orders;
    if (message.hasOnlyWhen && (pool.executed(slot) === 0) !== (message.onlyWhen === CancelCondition.New)) {
      return context.reject(RejectionCode.OtherOrderStatus, pool.executed(slot));
    }
    const market = this.marketOf(slot);
    const reason = this.reasonOf(message.accountId, context);
    const output = context.replies;
    const at = output.claim(24) >> 2;
    const { words } = output;
    words[at] = confirmedHeader;
    words[at + 1] = schema;
    words[at + 2] = pool.idLow(slot); // orderId
    words[at + 3] = pool.idHigh(slot);
    words[at + 4] = pool.openLots(slot); // cancelledLots
    words[at + 5] = pool.executed(slot); // executedLots
    this.trading.cancel(slot, market, reason, context);
    this.trading.finish(market, context);
  }

  /**
   * Cancels the open orders of an account. Not hot: the time grows with their number, which is at most
   * `OPEN_ORDERS_MAX`.
   */
  onCancelAllOrders(message: Decoder<"CancelAllOrders">, context: Context): void {
    const { accounts, markets, algoOrders } = this.trading;
    const { accountId } = message;
    const refusal = accounts.authorize(accountId, context.principalId, context.roles);
    if (refusal !== 0) return context.reject(refusal, accountId);
    if (message.hasMarketId && markets.find(message.marketId) === undefined) {
      return context.reject(RejectionCode.UnknownMarket, message.marketId);
    }
    const marketId = message.hasMarketId ? message.marketId : 0;
    const touched = this.marketsToFinish(accountId, context);
    algoOrders.endAll(accountId, marketId, context);
    const orderCount = this.cancelOf(
      accountId,
      marketId,
      () => true,
      this.reasonOf(accountId, context),
      context,
    );
    this.cancelAllConfirmed.reply(context).set({ accountId, orderCount });
    for (const market of touched) this.trading.finish(market, context);
  }

  /** Suspends an account, and cancels its open orders. Cold. */
  onHaltAccount({ accountId }: Decoder<"HaltAccount">, context: Context): void {
    const { accounts } = this.trading;
    if (!accounts.hasAccount(accountId)) return context.reject(RejectionCode.UnknownAccount, accountId);
    accounts.setSuspended(accountId, true);
    const orderCount = this.endAll(accountId, CancelReason.Operator, context);
    this.cancelAllConfirmed.reply(context).set({ accountId, orderCount });
  }

  /**
   * Cancels the open orders of an account for a reason outside of the account.
   * @param keepsProtection true to keep those that protect a position
   * @returns the number of cancelled orders
   */
  endAll(accountId: number, reason: CancelReason, context: Context, keepsProtection = false): number {
    const { orders, algoOrders } = this.trading;
    const touched = this.marketsToFinish(accountId, context);
    algoOrders.endAll(accountId, 0, context);
    const { pool } = orders;
    const protects = (slot: number): boolean => hasTerms(pool.flags(slot)) && pool.terms.protects(slot);
    const isMeant = (slot: number): boolean => !keepsProtection || !protects(slot);
    const count = this.cancelOf(accountId, 0, isMeant, reason, context);
    for (const market of touched) this.trading.finish(market, context);
    return count;
  }

  private marketsToFinish(accountId: number, { version }: Context): Market[] {
    return version < MANY_MARKETS ? this.trading.markets.all() : this.trading.marketsOf(accountId);
  }

  /**
   * Cancels open orders of an account, the oldest first. The caller publishes the changes of best bids and
   * offers.
   * @param marketId 0 for all markets
   * @returns the number of cancelled orders
   */
  cancelOf(
    accountId: number,
    marketId: number,
    isMeant: (slot: number) => boolean,
    reason: CancelReason,
    context: Context,
  ): number {
    const { orders } = this.trading;
    const { pool } = orders;
    let count = 0;
    for (let slot = orders.firstOpenOf(accountId); slot !== 0;) {
      const next = pool.accountNext(slot);
      if ((marketId === 0 || pool.market(slot) === marketId) && isMeant(slot)) {
        this.trading.cancel(slot, this.marketOf(slot), reason, context);
        count++;
      }
      slot = next;
    }
    return count;
  }

  onAmendOrder(message: Decoder<"AmendOrder">, context: Context): void {
    const slot = this.findOpen(message, context);
    if (slot === 0) return;
    const pool = this.trading.orders.pool;
    const market = this.marketOf(slot);
    if (!market.isPlain && !allowChanges(market, context)) return;
    market.followTrades(context.now);
    if (hasTerms(pool.flags(slot))) {
      if (mayChangeTrigger(pool, slot, context)) return this.changeWaiting(slot, message, market, context);
      if (cannotBeAmended(pool, slot)) {
        return context.reject(RejectionCode.CannotBeAmended, pool.idOf(slot));
      }
    }
    if (message.hasTriggerPriceTicks || message.hasTrailingTicks || message.hasTrailsFromPriceTicks) {
      return context.reject(RejectionCode.BadTerms);
    }
    const quantity = message.quantityLots;
    const price = message.hasPriceTicks ? message.priceTicks : pool.price(slot);
    if (!this.trading.rules.allowQuantity(quantity, market, context)) return;
    const expiresAt = this.expiryFor(slot, message, context);
    if (expiresAt < 0) return;
    if (quantity <= pool.executed(slot)) this.cancelRest(slot, market, context);
    else if (price === pool.price(slot) && quantity <= pool.quantity(slot)) {
      if (!this.reduce(slot, quantity, expiresAt, market, context)) return;
    } else if (!this.replace(slot, price, quantity, expiresAt, market, context)) return;
    this.trading.finish(market, context);
  }

  onOrderExpires({ key: orderId }: Decoder<"OrderExpires">, context: Context): void {
    const { orders, events, matching, data } = this.trading;
    const slot = orders.pool.find(orderId);
    invariant(slot !== 0);
    const market = this.marketOf(slot);
    // Orders for the part of the day that ends with an auction take part in the whole auction.
    if (market.auctionPrice !== 0) return matching.putOffExpiry(slot, context);
    const price = orders.pool.price(slot);
    const side = orders.pool.side(slot);
    const isWaiting = isInNoBook(orders.pool.flags(slot));
    matching.withdraw(slot, market, context);
    events.expired(slot, context);
    matching.close(slot, market, OrderStatus.Expired, context);
    if (!isWaiting) data.levelChanged(market, side, price, context);
    this.trading.finish(market, context);
  }

  /**
   * Finds the order that a message names, open or remembered, if the caller may act for its account.
   * @param past code of the rejection of an order that is closed and forgotten
   * @returns its slot, negative for a closed order; 0 if the message is rejected
   */
  find(
    message: Decoder<"CancelOrder"> | Decoder<"AmendOrder"> | Decoder<"Order">,
    context: Context,
    past: number = RejectionCode.UnknownOrder,
  ): number {
    const { accounts, orders } = this.trading;
    const { accountId } = message;
    const refusal = accounts.authorize(accountId, context.principalId, context.roles);
    if (refusal !== 0) {
      context.reject(refusal, accountId);
      return 0;
    }
    const orderId = message.hasOrderId ? message.orderId : 0;
    const clientOrderId = message.hasClientOrderId ? message.clientOrderId : 0;
    if ((orderId === 0) === (clientOrderId === 0)) {
      context.reject(RejectionCode.BadOrderReference);
      return 0;
    }
    const slot =
      orderId === 0
        ? orders.findByClientOrderId(accountId, clientOrderId, context)
        : orders.find(accountId, orderId);
    if (slot !== 0) return slot;
    const isPast = orderId !== 0 && orders.pool.isPast(orderId);
    context.reject(isPast ? past : RejectionCode.UnknownOrder, orderId === 0 ? clientOrderId : orderId);
    return slot;
  }

  private findOpen(message: Decoder<"CancelOrder"> | Decoder<"AmendOrder">, context: Context): number {
    // An order id proves that the order was open once, even if the exchange has forgotten the rest.
    const past = context.version < PAST_ORDERS_KNOWN ? RejectionCode.UnknownOrder : RejectionCode.OrderClosed;
    const slot = this.find(message, context, past);
    if (slot >= 0) return slot;
    context.reject(RejectionCode.OrderClosed, this.trading.orders.closed.records.idOf(-slot));
    return 0;
  }

  private marketOf(slot: number): Market {
    const { markets, orders } = this.trading;
    const market = markets.find(orders.pool.market(slot));
    invariant(market !== undefined);
    return market;
  }

  private reasonOf(accountId: number, context: Context): CancelReason {
    if (this.trading.accounts.ownerOf(accountId) === context.principalId) return CancelReason.Requested;
    return (context.roles & Role.Operator) !== 0 ? CancelReason.Operator : CancelReason.Requested;
  }

  private changeWaiting(
    slot: number,
    message: Decoder<"AmendOrder">,
    market: Market,
    context: Context,
  ): void {
    const { events } = this.trading;
    const expiresAt = this.expiryFor(slot, message, context);
    if (expiresAt < 0 || !changeWaiting(this.trading, slot, message, market, context)) return;
    this.changeExpiry(slot, expiresAt, context);
    events.amended(slot, true, context);
    events.waits(slot, context);
    this.confirm(slot, OrderStatus.Waiting, true, context);
  }

  /** Cancels the rest of an order that was amended to no more than its executed quantity. */
  private cancelRest(slot: number, market: Market, context: Context): void {
    const { pool } = this.trading.orders;
    const price = pool.price(slot);
    const side = pool.side(slot);
    this.trading.matching.withdraw(slot, market, context);
    this.trading.events.cancelled(slot, CancelReason.Amended, context);
    pool.setQuantity(slot, pool.executed(slot));
    pool.setRemaining(slot, 0);
    this.confirm(slot, OrderStatus.Cancelled, false, context);
    this.trading.matching.close(slot, market, OrderStatus.Cancelled, context);
    this.trading.data.levelChanged(market, side, price, context);
  }

  /**
   * Amends an order that keeps its priority: a smaller quantity at the same price, another expiry, or no
   * change.
   * @returns false if the amendment is rejected
   */
  private reduce(
    slot: number,
    quantity: number,
    expiresAt: number,
    market: Market,
    context: Context,
  ): boolean {
    const { settlement, events, data } = this.trading;
    const pool = this.trading.orders.pool;
    const less = pool.quantity(slot) - quantity;
    if (less > 0 && context.version >= SMALLEST_REST_CHECKED) {
      const { minimumNotional } = market.rules;
      if (market.notionalOf(pool.price(slot), quantity) < minimumNotional) {
        context.reject(RejectionCode.BadNotional, minimumNotional);
        return false;
      }
    }
    if (less > 0) {
      market.book.reduce(slot, less);
      pool.setQuantity(slot, quantity);
      settlement.trim(slot, market);
    }
    this.changeExpiry(slot, expiresAt, context);
    events.amended(slot, true, context);
    this.confirm(slot, statusOf(pool.flags(slot)) as OrderStatus, true, context);
    if (less > 0) {
      data.orderChanged(market, pool, slot, pool.remaining(slot), false, context);
      data.levelChanged(market, pool.side(slot), pool.price(slot), context);
    }
    return true;
  }

  /**
   * Amends an order to another price or a larger quantity. It goes behind all others of its price, and may
   * trade first.
   * @returns false if the amendment is rejected
   */
  private replace(
    slot: number,
    price: number,
    quantity: number,
    expiresAt: number,
    market: Market,
    context: Context,
  ): boolean {
    const { execution, matching, events, data } = this.trading;
    const { pool } = this.trading.orders;
    const side = pool.side(slot);
    const oldPrice = pool.price(slot);
    const remaining = quantity - pool.executed(slot);
    if (!this.mayReplace(slot, price, quantity, market, context)) return false;
    const held = pool.held(slot);
    if (!holdFor(this.trading, slot, price, remaining, market, context)) return false;
    if (!passesHooks(this.trading, slot, price, remaining, held, market, context)) return false;

    matching.withdraw(slot, market, context);
    data.levelChanged(market, side, oldPrice, context);
    if (expiresAt !== pool.expiresAt(slot)) this.moveExpiry(slot, expiresAt);
    pool.setPrice(slot, price);
    pool.setQuantity(slot, quantity);
    pool.setRemaining(slot, remaining);
    events.amended(slot, false, context);
    const status = execution.run(slot, market, price, context);
    this.confirm(slot, status, false, context, market);
    if (status === OrderStatus.Filled || status === OrderStatus.Cancelled) {
      matching.close(slot, market, status, context);
    }
    return true;
  }

  /** @returns microseconds since 1970; 0 for an order without expiry; -1 if the new one is rejected */
  private expiryFor(slot: number, message: Decoder<"AmendOrder">, context: Context): number {
    const { pool } = this.trading.orders;
    if (!message.hasExpiresAtUs) return pool.expiresAt(slot);
    const isDated = timeInForceOf(pool.flags(slot)) === TimeInForce.GoodTillDate;
    if (isDated && message.expiresAtUs > context.now) return message.expiresAtUs;
    context.reject(RejectionCode.BadExpiry, context.now);
    return -1;
  }

  private changeExpiry(slot: number, expiresAt: number, context: Context): void {
    if (expiresAt === this.trading.orders.pool.expiresAt(slot)) return;
    this.moveExpiry(slot, expiresAt);
    this.trading.matching.scheduleExpiry(slot, context);
  }

  private moveExpiry(slot: number, expiresAt: number): void {
    const { pool } = this.trading.orders;
    pool.setExpiresAt(slot, expiresAt);
    pool.setFlags(slot, withMovedExpiry(pool.flags(slot)));
  }

  private mayReplace(
    slot: number,
    price: number,
    quantity: number,
    market: Market,
    context: Context,
  ): boolean {
    const { accounts, rules } = this.trading;
    const pool = this.trading.orders.pool;
    const accountId = pool.account(slot);
    if (accounts.isSuspended(accountId)) {
      context.reject(RejectionCode.AccountSuspended, accountId);
      return false;
    }
    const postOnly = isPostOnly(pool.flags(slot));
    return (
      rules.allowLimitOrder(price, quantity, market, context) &&
      rules.allowPosition(accountId, pool.side(slot), quantity - pool.quantity(slot), market, context) &&
      rules.allowRest(accountId, pool.side(slot), price, postOnly, market, context)
    );
  }

  private confirm(
    slot: number,
    status: OrderStatus,
    keptPriority: boolean,
    context: Context,
    market?: Market,
  ): void {
    const pool = this.trading.orders.pool;
    const reply = this.amendConfirmed.reply(context);
    reply.orderId = this.trading.orders.pool.idOf(slot);
    reply.status = status;
    reply.keptPriority = keptPriority;
    reply.priceTicks = pool.price(slot);
    reply.quantityLots = pool.quantity(slot);
    reply.executedLots = pool.executed(slot);
    reply.remainingLots = pool.remaining(slot);
    if (status === OrderStatus.Waiting && pool.terms.trigger(slot) > 0) {
      reply.triggerPriceTicks = pool.terms.triggerPrice(slot);
    }
    if (context.version < FILLS_IN_ANSWERS) return;
    if (status === OrderStatus.Cancelled) reply.reason = (pool.closeReason(slot) - 1) as CancelReason;
    if (market !== undefined) tellFills(reply, this.trading.trades, market);
  }
}

function isInNoBook(flags: number): boolean {
  return statusOf(flags) === OrderStatus.Waiting;
}

/** True if the order waits for a price or for another order, and has not been triggered yet. */
function mayChangeTrigger(pool: OrderPool, slot: number, { version }: Context): boolean {
  const { terms } = pool;
  const waits = version >= CHANGED_TRIGGERS && isInNoBook(pool.flags(slot)) && !terms.isDue(slot);
  return waits && terms.visible(slot) === 0 && (terms.trigger(slot) > 0 || terms.parent(slot) !== 0);
}

/** True if the order waits for its trigger, hides a part of its quantity, or has no price of its own. */
function cannotBeAmended(pool: OrderPool, slot: number): boolean {
  const flags = pool.flags(slot);
  return isInNoBook(flags) || typeOf(flags) === OrderType.Market || pool.terms.visible(slot) > 0;
}
