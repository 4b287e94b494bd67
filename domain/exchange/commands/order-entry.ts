import { AMOUNT_MAX, type Accounts } from "../../accounts/accounts.ts";
import type { Context } from "../../contract/context.ts";
import { type Decoder, OrderStatus, OrderType, RejectionCode } from "../exchange-messages.ts";
import { ORDER_TIMES, STANDING_PRICE } from "../exchange-versions.ts";
import { invariant } from "../../contract/values/invariant.ts";
import type { OrderCause } from "../extensions/exchange-hooks.ts";
import { enteringTerms, type IncomingTerms, waitingTerms } from "../extensions/hook-subjects.ts";
import type { OrderHooks } from "../extensions/order-hooks.ts";
import { laterTriggerPriceOf } from "../trading/conditional-rules.ts";
import type { Market } from "../markets/market.ts";
import type { Markets } from "../markets/markets.ts";
import type { Matching } from "../trading/matching.ts";
import { LAYOUT } from "../output/message-layout.ts";
import { OrderAnswers } from "../output/order-answers.ts";
import { BUY } from "../markets/order-book.ts";
import { conditionsHash, customTextOf, readConditions } from "../orders/order-conditions.ts";
import type { OrderEvents } from "../output/order-events.ts";
import type { OrderExecution } from "../trading/order-execution.ts";
import { ASKED_MASK, hasTerms, isExpiryMoved, orderFlags, withStatus } from "../orders/order-flags.ts";
import type { OrderFields } from "../orders/order-fields.ts";
import { OrderAdmission } from "./order-admission.ts";
import { OrderLinks } from "./order-links.ts";
import type { OrderPool } from "../orders/order-pool.ts";
import type { OrderRules } from "../trading/order-rules.ts";
import type { Orders } from "../orders/orders.ts";
import type { Settlement } from "../trading/settlement.ts";
import type { Trading } from "../trading/trading.ts";
import { triggersOf } from "../markets/triggers.ts";

// V8 folds a module's own constants into its code, but loads exported and imported ones each time.
const amountMax: number = AMOUNT_MAX;
const buy: number = BUY;
const marketType: number = OrderType.Market;
const plainBlockLength = LAYOUT.placeOrderBlock1;
const { Cancelled, Filled, Waiting } = OrderStatus;

/** Orders that are placed with another one and wait for it: all of them, or none. */
export interface OrdersBehind {
  /** @returns false if one of the orders is rejected; then none is placed */
  allow(message: Decoder<"PlaceOrder">, lots: number, market: Market, context: Context): boolean;
  /** Lists the orders for extensions. @param lots of the first order */
  termsOf(message: Decoder<"PlaceOrder">, lots: number, market: Market): readonly IncomingTerms[];
  /** Places the orders behind the first one, which has an id and has not traded yet. */
  place(slot: number, market: Market, context: Context): void;
}

/** Parts of a request that a plain order lacks. */
interface Further {
  readonly cause: OrderCause;
  /** Checked text; empty for none. */
  readonly customFields: string;
  readonly behind?: OrdersBehind | undefined;
}

/** Places orders: it checks every rule, holds the amount, then enters the book. Hot path. */
export class OrderEntry {
  private readonly accounts: Accounts;
  private readonly markets: Markets;
  private readonly orders: Orders;
  private readonly pool: OrderPool;
  private readonly rules: OrderRules;
  private readonly settlement: Settlement;
  private readonly events: OrderEvents;
  private readonly matching: Matching;
  private readonly execution: OrderExecution;
  private readonly answers: OrderAnswers;
  private readonly admission: OrderAdmission;
  private readonly links: OrderLinks;
  private readonly hooks: OrderHooks;

  constructor(private readonly trading: Trading) {
    this.accounts = trading.accounts;
    this.markets = trading.markets;
    this.orders = trading.orders;
    this.pool = trading.orders.pool;
    this.rules = trading.rules;
    this.settlement = trading.settlement;
    this.events = trading.events;
    this.matching = trading.matching;
    this.execution = trading.execution;
    this.answers = new OrderAnswers(trading.orders.pool, trading.trades);
    this.links = new OrderLinks(trading);
    this.hooks = trading.hooks;
    this.admission = new OrderAdmission(trading);
  }

  onPlaceOrder(
    message: Decoder<"PlaceOrder">,
    context: Context,
    behind?: OrdersBehind,
    cause: OrderCause = "place",
  ): void {
    const market = this.marketOfNew(message, context);
    if (market === undefined) return;
    const { accountId } = message;
    const clientOrderId = message.hasClientOrderId ? message.clientOrderId : 0;
    // An order without later terms is as short as in version 1, which had none of them.
    const isPlain = market.isPlain && message.view.getUint16(message.offset, true) <= plainBlockLength;
    if (!isPlain || behind !== undefined || this.hooks.declared.isUsed) {
      // The fields of an algo order were checked once for all its child orders.
      const text = customTextOf(message);
      const customFields = cause === "algo" ? text : this.hooks.admitFields(text, context);
      if (customFields === undefined) return;
      return this.placeFurther(message, market, clientOrderId, context, { cause, customFields, behind });
    }
    market.followTrades(context.now);
    const quantity = message.quantityLots;
    if (!this.rules.allow(message, quantity, market, context)) return;
    if (this.orders.isFull(context)) return context.reject(RejectionCode.BookFull);
    const need = this.hold(accountId, message.side, market, context);
    if (need < 0) return;
    if (
      this.hooks.beforeOrder.isUsed &&
      !this.passesHooks(message, quantity, false, need, market, context, { cause, customFields: "" })
    ) {
      return;
    }
    const { limit } = this.rules;
    const slot = this.enter(message, quantity, market, clientOrderId, need, context);
    this.events.accepted(slot, context);
    this.run(slot, market, limit, context);
  }

  /**
   * Finds the market of an order that its sender may place and has not placed before. Changes nothing.
   * @returns undefined if the order has its answer: a rejection, or the reply to the order that it repeats
   */
  marketOfNew(message: Decoder<"PlaceOrder">, context: Context): Market | undefined {
    const { accountId, marketId } = message;
    const refusal = this.accounts.authorize(accountId, context.principalId, context.roles);
    if (refusal !== 0) context.reject(refusal, accountId);
    else if (message.hasClientOrderId && this.answerKnownId(message, context)) return undefined;
    else if (this.accounts.isSuspended(accountId)) context.reject(RejectionCode.AccountSuspended, accountId);
    else {
      const market = this.markets.find(marketId);
      if (market !== undefined) return market;
      context.reject(RejectionCode.UnknownMarket, marketId);
    }
    return undefined;
  }

  /** Answers an order whose client order id is invalid or taken. @returns false if the id is free */
  private answerKnownId(message: Decoder<"PlaceOrder">, context: Context): boolean {
    const { accountId, clientOrderId } = message;
    const same = clientOrderId === 0 ? 0 : this.orders.findByClientOrderId(accountId, clientOrderId, context);
    if (clientOrderId === 0) context.reject(RejectionCode.BadOrderReference, 0);
    else if (same > 0) this.answerAgain(this.pool, same, message, context);
    else if (same < 0 && !reusesId(message)) {
      this.answerAgain(this.orders.closed.records, -same, message, context);
    } else return false;
    return true;
  }

  /** Places an order with later terms, or in a market with additional rules. */
  private placeFurther(
    message: Decoder<"PlaceOrder">,
    market: Market,
    clientOrderId: number,
    context: Context,
    further: Further,
  ): void {
    const { accountId, side } = message;
    const { behind, customFields } = further;
    if (!this.admission.allow(message, market, this.links, context, behind)) return;
    const { endsAt, quantity, waits } = this.admission;
    if (waits) return this.wait(message, market, clientOrderId, context, further);
    this.links.giveWay(market);
    const need = this.hold(accountId, side, market, context);
    if (need < 0 || !this.passesHooks(message, quantity, false, need, market, context, further)) {
      return this.links.takeBack(market);
    }
    const { limit } = this.rules;
    const slot = this.enter(message, quantity, market, clientOrderId, need, context);
    this.hooks.customFields.set(slot, customFields);
    this.orders.unfilled.onPlaced(accountId, market.rules, context.now);
    if (message.view.getUint16(message.offset, true) > plainBlockLength) {
      readConditions(message, 0, endsAt, this.pool, slot);
      if (endsAt > 0 && message.type === marketType) this.pool.setPrice(slot, limit);
      this.links.bind(slot, market);
      this.events.named(slot, message, context);
    }
    this.events.accepted(slot, context);
    behind?.place(slot, market, context);
    this.run(slot, market, limit, context);
  }

  /** Executes an order whose amount is held, and replies. @param limit the worst accepted price, in ticks */
  private run(slot: number, market: Market, limit: number, context: Context): void {
    const status = this.execution.run(slot, market, limit, context);
    this.answers.first(slot, status, market, context);
    if (status === Filled || status === Cancelled) this.matching.close(slot, market, status, context);
    this.trading.finish(market, context);
  }

  /** Accepts an order that waits for its trigger. */
  private wait(
    message: Decoder<"PlaceOrder">,
    market: Market,
    clientOrderId: number,
    context: Context,
    further: Further,
  ): void {
    const { accountId, side } = message;
    const { behind, customFields } = further;
    const { endsAt, triggerPrice } = this.admission;
    // An order that is linked to another one holds its amount when its turn comes.
    const need = this.links.isBound ? 0 : this.hold(accountId, side, market, context);
    if (need < 0 || !this.passesHooks(message, message.quantityLots, true, need, market, context, further)) {
      return;
    }
    const { bought } = this.links; // Orders behind this one overwrite the links.
    const slot = this.enterWaiting(
      message,
      market,
      clientOrderId,
      triggerPrice,
      endsAt,
      need,
      customFields,
      context,
    );
    behind?.place(slot, market, context);
    this.answers.first(slot, Waiting, market, context);
    if (bought === 0) return;
    // The order that this one was to wait for is already closed.
    triggersOf(market, this.pool).comeFor(slot, bought);
    this.trading.finish(market, context);
  }

  /**
   * Places an order that waits for the one that was placed just before. The caller has checked all rules.
   * @returns its slot
   */
  placeBehind(message: Decoder<"PlaceOrder">, market: Market, context: Context): number {
    this.links.find(message, market, true, context);
    const clientOrderId = message.hasClientOrderId ? message.clientOrderId : 0;
    return this.enterWaiting(
      message,
      market,
      clientOrderId,
      laterTriggerPriceOf(message),
      0,
      0,
      customTextOf(message),
      context,
    );
  }

  /** @returns the slot of the waiting order */
  private enterWaiting(
    message: Decoder<"PlaceOrder">,
    market: Market,
    clientOrderId: number,
    triggerPrice: number,
    endsAt: number,
    held: number,
    customFields: string,
    context: Context,
  ): number {
    const { pool } = this;
    const slot = this.enter(message, message.quantityLots, market, clientOrderId, held, context);
    this.hooks.customFields.set(slot, customFields);
    this.orders.unfilled.onPlaced(message.accountId, market.rules, context.now);
    readConditions(message, triggerPrice, endsAt, pool, slot);
    if (context.version >= STANDING_PRICE) pool.terms.set(slot, "waitsFrom", market.tradeId);
    this.links.bind(slot, market);
    this.events.named(slot, message, context);
    this.events.accepted(slot, context);
    this.events.waits(slot, context);
    pool.setFlags(slot, withStatus(pool.flags(slot), Waiting));
    this.matching.open(slot, context);
    triggersOf(market, pool).add(slot);
    return slot;
  }

  /** Asks the extensions, as the last check. @param held amount that is released if they reject the order */
  private passesHooks(
    message: Decoder<"PlaceOrder">,
    quantity: number,
    waits: boolean,
    held: number,
    market: Market,
    context: Context,
    { cause, customFields, behind }: Further,
  ): boolean {
    const { hooks } = this;
    if (!hooks.beforeOrder.isUsed) return true;
    const terms = waits
      ? waitingTerms(message, this.admission.triggerPrice, market)
      : enteringTerms(message, quantity, this.rules.notional);
    const isAllowed =
      hooks.ask(cause, terms, market, customFields, context) &&
      (behind
        ?.termsOf(message, quantity, market)
        .every((leg) => hooks.ask(cause, leg, market, customFields, context)) ??
        true);
    if (isAllowed) hooks.extensions.keep(context);
    else if (held > 0) {
      const assetId = message.side === buy ? market.rules.quoteAssetId : market.rules.baseAssetId;
      invariant(this.accounts.release(message.accountId, assetId, held) === 0);
    }
    return isAllowed;
  }

  /** Takes a slot for an order whose amount is held. */
  private enter(
    message: Decoder<"PlaceOrder">,
    quantity: number,
    market: Market,
    clientOrderId: number,
    held: number,
    context: Context,
  ): number {
    const pool = this.pool;
    const slot = pool.take();
    const price = message.hasPriceTicks ? message.priceTicks : 0;
    const flags = flagsOf(message);
    pool.place(slot, message.accountId, market.id, flags, price, quantity, clientOrderId, held);
    pool.setPlacedAt(slot, context.version < ORDER_TIMES ? 0 : context.now);
    if (message.hasExpiresAtUs) pool.setExpiresAt(slot, message.expiresAtUs);
    if (clientOrderId !== 0) this.orders.noteClientOrderId(slot, message.accountId, clientOrderId);
    return slot;
  }

  /** Holds the amount that the rules have computed. @returns the held amount; -1 if the order is rejected */
  private hold(accountId: number, side: number, market: Market, context: Context): number {
    const need = this.settlement.needOf(accountId, market, side, this.rules.notional, this.rules.lots);
    if (need > amountMax) {
      context.reject(RejectionCode.AmountOutOfRange);
      return -1;
    }
    const assetId = side === buy ? market.rules.quoteAssetId : market.rules.baseAssetId;
    const code = this.accounts.hold(accountId, assetId, need);
    if (code === 0) return need;
    context.reject(code, this.accounts.freeOf(accountId, assetId));
    return -1;
  }

  private answerAgain(
    pool: OrderFields,
    slot: number,
    message: Decoder<"PlaceOrder">,
    context: Context,
  ): void {
    const hash = conditionsHash(message);
    const isClosed = pool !== this.pool;
    const askedHash = isClosed ? this.orders.closed.records.askedHash(slot) : this.pool.terms.askedHash(slot);
    const same =
      (hasTerms(pool.flags(slot)) ? askedHash : 0) === hash &&
      pool.market(slot) === message.marketId &&
      pool.firstPrice(slot) === (message.hasPriceTicks ? message.priceTicks : 0) &&
      (message.hasQuoteAmount || pool.firstQuantity(slot) === message.quantityLots) &&
      (pool.flags(slot) & ASKED_MASK) === flagsOf(message) &&
      (pool.expiresAt(slot) === (message.hasExpiresAtUs ? message.expiresAtUs : 0) ||
        isExpiryMoved(pool.flags(slot)));
    if (!same) return context.reject(RejectionCode.ClientOrderIdTaken, pool.idOf(slot));
    const market = this.markets.find(pool.market(slot));
    const ratePpm = market === undefined ? 0 : this.rules.terms.takerFeePpm(message.accountId, market.rules);
    this.answers.again(pool, slot, this.hooks.fee.isUsed ? undefined : ratePpm, market, context);
  }
}

const reusesId = (message: Decoder<"PlaceOrder">): boolean =>
  message.hasReusesClientOrderId && message.reusesClientOrderId;

function flagsOf(message: Decoder<"PlaceOrder">): number {
  const { side, type, timeInForce, selfTradePrevention, postOnly } = message;
  return orderFlags(side, type, timeInForce, selfTradePrevention, postOnly);
}
