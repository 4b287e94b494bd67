import type { Context } from "../../contract/context.ts";
import type { PrincipalRoles } from "../../contract/principal-roles.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import { InnerOrders } from "../commands/inner-orders.ts";
import type { Cancellations } from "../commands/cancellations.ts";
import type { OrderEntry } from "../commands/order-entry.ts";
import {
  CancelReason,
  type Decoder,
  encoders,
  type Message,
  OrderStatus,
  OrderType,
  RejectionCode,
  SelfTradePrevention,
  TimeInForce,
} from "../exchange-messages.ts";
import { ALGO_RULES, KNOWN_PARENTS } from "../exchange-versions.ts";
import { limitTerms } from "../extensions/hook-subjects.ts";
import { checkLimitOrder, checkQuantity } from "../trading/order-rules.ts";
import type { Trading } from "../trading/trading.ts";
import { ALGO_ORDERS_OF_ACCOUNT_MAX, algoOrderCommands } from "./algo-order-messages.ts";
import type { AlgoOrder } from "./algo-orders.ts";
import { requestOf } from "../orders/order-request.ts";
import type { PlacedReply } from "../output/order-answers.ts";

const TWAP_PARTS_MAX = 1_000;
const LADDER_PARTS_MAX = 100;
/** Largest child order of a TWAP that is behind its schedule, in regular ones. */
const CATCH_UP_FACTOR = 2;
const DURATION_US_MAX = 30 * 86_400_000_000;

/**
 * Divides algo orders into child orders. Each child order is an order of the account, for which all rules of the
 * market hold. Timers in the log place the child orders of a TWAP, also when the client is gone. Cold.
 */
export class AlgoOrderCommands {
  private readonly children: InnerOrders;

  constructor(
    private readonly trading: Trading,
    entry: OrderEntry,
    private readonly cancellations: Cancellations,
    private readonly principals: PrincipalRoles,
  ) {
    this.children = new InnerOrders(entry);
  }

  onPlaceTwap(command: Decoder<"PlaceTwap">, context: Context): void {
    const { priceTicks = 0, ...terms } = command.toObject();
    const { durationUs, partCount } = terms;
    const invalid = this.checkParent(command, TWAP_PARTS_MAX, context);
    if (invalid !== undefined) return reject(invalid, context);
    if (command.hasPriceTicks && priceTicks === 0) return context.reject(RejectionCode.BadPrice, 0);
    const shortestUs = partCount * this.trading.limits.childIntervalUsMin;
    if (durationUs < shortestUs) return context.reject(RejectionCode.BadDuration, shortestUs);
    if (durationUs > DURATION_US_MAX) return context.reject(RejectionCode.BadDuration, DURATION_US_MAX);
    const customFields = this.trading.hooks.admitFields(command.customFields, context);
    if (customFields instanceof Rejection) return reject(customFields, context);
    const order = newOrder({ ...terms, priceTicks, toPriceTicks: 0, customFields }, context);
    if (context.version >= ALGO_RULES) {
      const tooLarge = this.checkTwap(order);
      if (tooLarge !== undefined) return reject(tooLarge, context);
      const principalIds = new Set([context.principalId, this.trading.accounts.ownerOf(order.accountId)]);
      order.principalIds = [...principalIds].filter((principalId) => this.mayTrade(principalId));
    }
    const rejection = this.placeChild(order, context);
    if (rejection !== undefined) return reject(rejection, context);
    this.begin(order, context);
  }

  onPartDue({ key: workedOrderId }: Decoder<"PartDue">, context: Context): void {
    const { algoOrders } = this.trading;
    const order = algoOrders.get(workedOrderId)!;
    if (context.version >= ALGO_RULES && !this.isAuthorised(order)) {
      order.rejection = RejectionCode.Forbidden;
      return algoOrders.end(order, context);
    }
    order.rejection = this.placeChild(order, context)?.code ?? 0;
    const isDelisted = order.rejection === RejectionCode.UnknownMarket;
    if (isDelisted) algoOrders.end(order, context);
    else algoOrders.goOn(order, context);
  }

  onPlaceLadder(command: Decoder<"PlaceLadder">, context: Context): void {
    const customFields =
      this.checkParent(command, LADDER_PARTS_MAX, context) ??
      this.trading.hooks.admitFields(command.customFields, context);
    if (customFields instanceof Rejection) return reject(customFields, context);
    const order = newOrder({ ...command.toObject(), durationUs: 0, customFields }, context);
    const rejection = this.checkLadder(order, context) ?? this.placeSteps(order, context);
    if (rejection !== undefined && order.placedCount === 0) return reject(rejection, context);
    order.rejection = rejection?.code ?? 0;
    order.isCancelled = order.rejection !== 0;
    if (order.isCancelled) this.cancelOrders(order, context);
    this.begin(order, context);
  }

  onCancelWorkedOrder({ accountId, workedOrderId }: Decoder<"CancelWorkedOrder">, context: Context): void {
    const { accounts, algoOrders } = this.trading;
    const refusal = accounts.authorize(accountId, context.principalId, context.roles);
    if (refusal !== 0) return context.reject(refusal, accountId);
    const order = algoOrders.get(workedOrderId);
    if (order?.accountId !== accountId) {
      return context.reject(RejectionCode.UnknownWorkedOrder, workedOrderId);
    }
    if (algoOrders.stateOf(order).isOver) return context.reject(RejectionCode.WorkedOrderOver, workedOrderId);
    this.cancelOrders(order, context);
    algoOrders.end(order, context);
    this.reply(order, context);
  }

  onWorkedOrders({ accountId }: Decoder<"WorkedOrders">, context: Context): void {
    const { accounts, algoOrders } = this.trading;
    const refusal = accounts.authorize(accountId, context.principalId, context.roles);
    if (refusal !== 0) return context.reject(refusal, accountId);
    const orders = algoOrders.of(accountId).toReversed();
    new encoders.WorkedOrderList()
      .reply(context)
      .set({ accountId, orders: orders.map((order) => algoOrders.stateOf(order)) });
  }

  onParentOrder({ accountId, orderId }: Decoder<"ParentOrder">, context: Context): void {
    const { accounts, algoOrders } = this.trading;
    const refusal = accounts.authorize(accountId, context.principalId, context.roles);
    if (refusal !== 0) return context.reject(refusal, accountId);
    const parent = algoOrders.of(accountId).find(({ orderIds }) => orderIds.includes(orderId));
    if (parent === undefined) return context.reject(RejectionCode.UnknownWorkedOrder, orderId);
    this.reply(parent, context);
  }

  /** Checks what all algo orders have in common, and makes room for one. */
  private checkParent(
    { accountId, partCount, quantityLots }: Decoder<"PlaceTwap"> | Decoder<"PlaceLadder">,
    partsMax: number,
    context: Context,
  ): Rejection | undefined {
    const { algoOrders, rules } = this.trading;
    const forbidden = rules.checkCaller(accountId, context);
    if (forbidden !== undefined) return forbidden;
    const countMax = Math.min(partsMax, quantityLots);
    if (partCount < 2 || partCount > countMax) return new Rejection(RejectionCode.BadParts, countMax);
    if (algoOrders.makeRoom(accountId)) return undefined;
    const ownMax = algoOrders.of(accountId).length >= ALGO_ORDERS_OF_ACCOUNT_MAX;
    return new Rejection(
      RejectionCode.TooManyWorkedOrders,
      ownMax ? ALGO_ORDERS_OF_ACCOUNT_MAX : algoOrders.max,
    );
  }

  /** Checks the limits that the first child order does not show: those of the largest regular one, and of the whole. */
  private checkTwap(order: AlgoOrder): Rejection | undefined {
    const market = this.trading.findMarket(order.marketId);
    if (market instanceof Rejection) return market;
    return (
      checkQuantity(sliceOf(order), market) ??
      this.trading.rules.checkPosition(order, order.quantityLots, market)
    );
  }

  private isAuthorised({ accountId, principalIds }: AlgoOrder): boolean {
    // An order of version 3 knows no sender.
    const responsible = principalIds.length > 0 ? principalIds : [this.trading.accounts.ownerOf(accountId)];
    return responsible.every((principalId) => this.mayTrade(principalId));
  }

  private mayTrade(principalId: number): boolean {
    return this.principals.has(principalId, algoOrderCommands.PlaceTwap.roles);
  }

  /** Checks that the account can pay for all orders of a ladder together, before the first one is placed. */
  private checkLadder(order: AlgoOrder, context: Context): Rejection | undefined {
    const { hooks, rules, settlement } = this.trading;
    const { accountId, partCount, quantityLots, side } = order;
    const market = this.trading.findMarket(order.marketId);
    if (market instanceof Rejection) return market;
    market.followTrades(context.now);
    const children = stepsOf(order).map(({ lots, priceTicks }) =>
      limitTerms(accountId, side, priceTicks, lots, market),
    );
    let need = 0;
    for (const { notional, priceTicks, quantityLots: lots } of children) {
      const rejection = checkQuantity(lots, market) ?? checkLimitOrder(priceTicks, lots, market);
      if (rejection !== undefined) return rejection;
      need += settlement.needOf(accountId, market, side, notional, lots, context);
    }
    const free = settlement.freeFor(order, market);
    return (
      rules.checkOpenOrders(accountId, TimeInForce.GoodTillCancelled, market, partCount) ??
      (context.version >= ALGO_RULES ? rules.checkPosition(order, quantityLots, market) : undefined) ??
      (need > free ? new Rejection(RejectionCode.InsufficientFunds, free) : undefined) ??
      hooks.rehearse("algo", [], children, market, order.customFields ?? "", context)
    );
  }

  /** Places the orders of a ladder, up to the first rejection. */
  private placeSteps(order: AlgoOrder, context: Context): Rejection | undefined {
    for (const { lots, priceTicks } of stepsOf(order)) {
      const placed = this.place(order, lots, priceTicks, TimeInForce.GoodTillCancelled, context);
      if (placed instanceof Rejection) return placed;
      order.placedCount++;
      const isOpen = placed.status === OrderStatus.Open || placed.status === OrderStatus.PartlyFilled;
      if (isOpen || context.version >= KNOWN_PARENTS) order.orderIds.push(placed.orderId);
    }
    return undefined;
  }

  private begin(order: AlgoOrder, context: Context): void {
    const { algoOrders } = this.trading;
    order.workedOrderId = context.nextId();
    algoOrders.add(order);
    algoOrders.goOn(order, context);
    this.reply(order, context);
  }

  /** Places the child order that is due now. The remaining child orders share the remaining quantity, within a bound. */
  private placeChild(order: AlgoOrder, context: Context): Rejection | undefined {
    const { beganAtUs, durationUs, executedLots, partCount, placedCount, priceTicks, quantityLots } = order;
    // While the cluster had no leader, the turns of several child orders may have passed.
    const passed = Math.floor(((context.now - beganAtUs) * partCount) / durationUs);
    const child = Math.min(partCount - 1, Math.max(passed, placedCount));
    const dueLots = Math.floor((quantityLots - executedLots) / (partCount - child));
    order.placedCount = child + 1;
    const place = (lots: number): PlacedReply | Rejection =>
      this.place(order, lots, priceTicks, TimeInForce.ImmediateOrCancel, context);
    const slice = sliceOf(order);
    const hasRules = context.version >= ALGO_RULES;
    const catchesUp = hasRules && dueLots > slice;
    let placed = place(catchesUp ? Math.min(dueLots, CATCH_UP_FACTOR * slice) : dueLots);
    // The larger child may break a limit that a regular one keeps. The TWAP would then never trade again.
    if (placed instanceof Rejection && catchesUp) placed = place(slice);
    if (placed instanceof Rejection) return placed;
    order.executedLots += placed.executedLots;
    if (hasRules) order.orderIds.push(placed.orderId);
    return undefined;
  }

  /**
   * Places one order for the owner of the account.
   * @param priceTicks 0 for a market order
   */
  private place(
    order: AlgoOrder,
    quantityLots: number,
    priceTicks: number,
    timeInForce: TimeInForce,
    context: Context,
  ): PlacedReply | Rejection {
    const { accountId, customFields, marketId, side } = order;
    const message: Message<"PlaceOrder"> = {
      accountId,
      marketId,
      side,
      type: priceTicks === 0 ? OrderType.Market : OrderType.Limit,
      timeInForce,
      selfTradePrevention: SelfTradePrevention.CancelNewest,
      postOnly: false,
      quantityLots,
      customFields,
      ...(priceTicks === 0 ? {} : { priceTicks }),
    };
    const owner = this.trading.accounts.ownerOf(accountId);
    const placed = this.children.submit(requestOf("algo", message, context), context, owner);
    return placed instanceof Rejection ? placed : placed.reply;
  }

  /** Cancels the open orders of a ladder. */
  private cancelOrders({ accountId, durationUs, marketId, orderIds }: AlgoOrder, context: Context): void {
    if (durationUs > 0 || orderIds.length === 0) return;
    const ids = new Set(orderIds);
    this.cancellations.cancelWhere(accountId, ({ id }) => ids.has(id), CancelReason.Requested, context);
    this.trading.finish(this.trading.markets.find(marketId)!, context);
  }

  private reply(order: AlgoOrder, context: Context): void {
    const { accountId } = order;
    const state = this.trading.algoOrders.stateOf(order);
    new encoders.WorkedOrderState().reply(context).set({ accountId, ...state });
  }
}

type Terms = Pick<
  AlgoOrder,
  | "accountId"
  | "marketId"
  | "side"
  | "quantityLots"
  | "partCount"
  | "priceTicks"
  | "toPriceTicks"
  | "durationUs"
  | "customFields"
>;

const newOrder = (terms: Terms, { now }: Context): AlgoOrder => ({
  ...terms,
  workedOrderId: 0,
  placedCount: 0,
  executedLots: 0,
  rejection: 0,
  isCancelled: false,
  beganAtUs: now,
  orderIds: [],
  bustedLots: 0,
  principalIds: [],
});

/** Returns the lots of the largest child order of a TWAP that keeps its schedule. */
const sliceOf = ({ partCount, quantityLots }: AlgoOrder): number => Math.ceil(quantityLots / partCount);

/** Lists the orders of a ladder, whose quantities differ by one lot at most. */
function stepsOf({ partCount, priceTicks, quantityLots, toPriceTicks }: AlgoOrder): {
  readonly lots: number;
  readonly priceTicks: number;
}[] {
  const lotsUpTo = (count: number): number => Math.floor((quantityLots * count) / partCount);
  return Array.from({ length: partCount }, (_, step) => ({
    lots: lotsUpTo(step + 1) - lotsUpTo(step),
    priceTicks: priceTicks + Math.round(((toPriceTicks - priceTicks) * step) / (partCount - 1)),
  }));
}
