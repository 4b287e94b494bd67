import { Role } from "../../contract/context.ts";
import {
  CancelCondition,
  IfCancelFails,
  MarketPhase,
  type Message,
  OrderType,
  SelfTradePrevention,
  Side,
  TimeInForce,
  Trigger,
  Validity,
} from "../exchange-messages.ts";
import { plainMarket } from "./exchange-scenario.ts";
import type { NaiveExchange } from "./naive-exchange/naive-exchange.ts";
import type { NaiveOrder } from "./naive-exchange/naive-order.ts";

export const OPERATOR = 99;

/** Traders: the first one receives the fees and trades, too; the last one is poor. */
export const TRADERS: readonly { accountId: number; shares: number; money: number }[] = [
  { accountId: 1, shares: 2_000, money: 400_000 },
  { accountId: 2, shares: 3_000, money: 900_000 },
  { accountId: 3, shares: 3_000, money: 900_000 },
  { accountId: 4, shares: 3_000, money: 900_000 },
  { accountId: 5, shares: 40, money: 3_000 },
];

export function ownerOf(accountId: number): number {
  return 10 + accountId;
}

/** Market with trading hours. */
const HOURS_MARKET = 4;

/**
 * Markets with fees that are seldom whole numbers, with a band and narrow bounds, with amounts that leave the
 * range, with trading hours, and with a band that opens auctions.
 */
export const oracleMarkets: readonly Message<"CreateMarket">[] = [
  {
    ...plainMarket,
    symbol: "FEES",
    lotSize: 2,
    tickSize: 3,
    openOrdersMax: 4,
    makerFeePpm: 1_250,
    takerFeePpm: 2_500,
    maximumQuantityLots: 1_000,
  },
  {
    ...plainMarket,
    symbol: "BAND",
    referencePriceTicks: 100,
    priceBandPpm: 30_000,
    minimumQuantityLots: 2,
    maximumQuantityLots: 30,
    minimumNotional: 400,
    maximumNotional: 2_500,
    takerFeePpm: 100_000,
    makerFeePpm: 333,
  },
  {
    ...plainMarket,
    symbol: "WIDE",
    lotSize: 2 ** 23,
    maximumQuantityLots: 2 ** 31 - 1,
  },
  { ...plainMarket, symbol: "HOURS" },
  {
    ...plainMarket,
    symbol: "LEAPS",
    referencePriceTicks: 100,
    priceBandPpm: 20_000,
    interruptionUs: 60,
    maximumPositionLots: 3_040,
    showsOrders: true,
    unfilledOrdersMax: 3,
  },
];

/** Random numbers that follow from a seed. */
export class Draw {
  private state: number;

  constructor(seed: number) {
    this.state = seed ^ 0x5bd1_e995;
  }

  /** An integer from 0 to bound - 1. */
  below(bound: number): number {
    this.state = (this.state + 0x9e37_79b9) | 0;
    let mixed = Math.imul(this.state ^ (this.state >>> 16), 0x21f0_aaad);
    mixed = Math.imul(mixed ^ (mixed >>> 15), 0x735a_2d97);
    return ((mixed ^ (mixed >>> 15)) >>> 0) % bound;
  }

  of<T>(choices: readonly T[]): T {
    return choices[this.below(choices.length)]!;
  }

  /** True once in `n`. */
  once(n: number): boolean {
    return this.below(n) === 0;
  }
}

export interface DrawnCommand {
  name: string;
  fields: Record<string, unknown>;
  principalId: number;
  roles: number;
}

/** Draws a command, which is valid more often than not. Order ids are the naive exchange's serial numbers. */
export function drawCommand(draw: Draw, naive: NaiveExchange, now: number): DrawnCommand {
  const command = inVersion7(draw, naive, drawSensible(draw, naive, now));
  if (draw.once(70)) command.principalId = ownerOf(7);
  if (draw.once(90)) command.roles = Role.Viewer;
  if ("accountId" in command.fields && draw.once(90)) {
    command.fields["accountId"] = draw.of([0, 6, 4_000_000_000]);
  }
  return command;
}

/**
 * Draws a command for one busy market, in which orders wait for prices and for other orders, phases change,
 * and trades are busted.
 */
export function drawBusyCommand(draw: Draw, naive: NaiveExchange, now: number): DrawnCommand {
  return inVersion7(draw, naive, drawBusy(draw, naive, now));
}

/** Draws orders for a deep book of two accounts, in which own orders and large orders meet all the time. */
export function drawCrowded(draw: Draw, naive: NaiveExchange, now: number): DrawnCommand {
  if (naive.markets[0]!.rules.openOrdersMax < 50) return drawBusyCommand(draw, naive, now);
  const accountId = draw.of([2, 3]);
  const side = draw.of([Side.Buy, Side.Sell]);
  const selfTradePrevention = draw.of(Object.values(SelfTradePrevention));
  const timeInForce = draw.of([TimeInForce.ImmediateOrCancel, TimeInForce.FillOrKill]);
  const resting = {
    type: OrderType.Limit,
    timeInForce: TimeInForce.GoodTillCancelled,
    priceTicks: side === Side.Buy ? 99 - draw.below(2) : 100 + draw.below(2),
    quantityLots: 1 + draw.below(9),
    ...(draw.once(8) && { visibleLots: 1 + draw.below(3) }),
  };
  const taking = draw.of([
    { type: OrderType.Market, timeInForce, quantityLots: 1 + draw.below(25) },
    { type: OrderType.Market, timeInForce, quantityLots: 0, quoteAmount: draw.below(12_000) },
    { type: OrderType.Limit, timeInForce, quantityLots: 1 + draw.below(25), priceTicks: 98 + draw.below(4) },
  ]);
  const fields = { accountId, marketId: 1, side, selfTradePrevention, postOnly: false };
  const terms = draw.once(3) ? taking : resting;
  return {
    name: "PlaceOrder",
    fields: { ...fields, ...terms },
    principalId: ownerOf(accountId),
    roles: Role.Trader,
  };
}

/**
 * Draws orders that sweep several levels, rest, and trade again, while the accounts' rates change. Amounts follow the tick size of
 * the market.
 */
export function drawSweeps(draw: Draw, naive: NaiveExchange, now: number): DrawnCommand {
  const { openOrdersMax, tickSize } = naive.markets[0]!.rules;
  if (openOrdersMax < 50 || draw.once(6)) return drawBusyCommand(draw, naive, now);
  const accountId = draw.of([2, 3, 4]);
  if (draw.once(15)) {
    const fields = { accountId, takerFeePpm: draw.below(2_500) };
    return { name: "SetAccountTerms", fields, principalId: OPERATOR, roles: Role.Operator };
  }
  const side = draw.of([Side.Buy, Side.Sell]);
  const reach = draw.once(3) ? draw.below(4) : -1 - draw.below(3);
  const byLimit = {
    type: OrderType.Limit,
    timeInForce: TimeInForce.GoodTillCancelled,
    priceTicks: side === Side.Buy ? 100 + reach : 100 - reach,
    quantityLots: 1 + draw.below(reach < 0 ? 6 : 40),
    ...(draw.once(25) && { visibleLots: 1 + draw.below(3) }),
  };
  const byAmount = {
    type: OrderType.Market,
    timeInForce: TimeInForce.ImmediateOrCancel,
    quantityLots: 0,
    quoteAmount: draw.below(2_000) * tickSize,
  };
  const selfTradePrevention = draw.once(4) ? SelfTradePrevention.Decrement : SelfTradePrevention.None;
  const fields = { accountId, marketId: 1, side, selfTradePrevention, postOnly: false, clientOrderId: now };
  return {
    name: "PlaceOrder",
    fields: { ...fields, ...(draw.once(10) ? byAmount : byLimit) },
    principalId: ownerOf(accountId),
    roles: Role.Trader,
  };
}

/** Adds names and markets to a command, or repeats an earlier joint one in its place. */
function inVersion7(draw: Draw, naive: NaiveExchange, command: DrawnCommand): DrawnCommand {
  if (naive.version < 7) return command;
  if (naive.jointCommands.length > 0 && draw.once(25)) {
    const { name, fields } = draw.of(naive.jointCommands.slice(-3));
    return { name, fields: { ...fields }, principalId: OPERATOR, roles: Role.Operator };
  }
  const { name, fields } = command;
  const id = fields["clientOrderId"] as number | undefined;
  if (name === "CancelOrder" || name === "AmendOrder") {
    const order = naive.orders.find((one) => one.serial === fields["orderId"] || one.clientOrderId === id);
    if (draw.once(2)) fields["marketId"] = draw.once(8) ? draw.below(4) : (order?.marketId ?? 1);
  } else if (id !== undefined && id % 3 !== 0) {
    fields["clientOrderName"] = draw.once(10) ? "other" : `${id}`.padEnd(id % 37, "x");
  }
  return command;
}

function drawBusy(draw: Draw, naive: NaiveExchange, now: number): DrawnCommand {
  const byOperator = { principalId: OPERATOR, roles: Role.Operator };
  const marketId = 1;
  if (naive.markets[0]!.rules.openOrdersMax < 50) {
    return { name: "ChangeMarket", fields: { marketId, openOrdersMax: 50 }, ...byOperator };
  }
  const accountId = draw.of([1, 2, 2, 2, 3, 4]);
  const by = { principalId: ownerOf(accountId), roles: Role.Trader };
  const dice = draw.below(100);
  if (dice < 10) {
    const trades = naive.recentTrades.filter((trade) => !trade.isForgotten);
    const { tradeId = 0 } = (draw.once(2) ? trades.at(-1) : draw.of(trades)) ?? {};
    return { name: "BustTrade", fields: { marketId, tradeId }, ...byOperator };
  }
  if (dice < 18) {
    const isOver = draw.once(2);
    const phase = drawPhase(draw, marketId);
    if (isOver) return { name: "ResumeMarket", fields: { marketId }, ...byOperator };
    return { name: "SetMarketPhase", fields: phase, ...byOperator };
  }
  if (dice < 28) {
    const order = draw.of(naive.orders.filter((one) => one.open));
    const name = draw.of(["CancelOrder", "AmendOrder"]);
    const fields = drawReference(draw, order, accountId);
    if (name === "AmendOrder") Object.assign(fields, drawAmendment(draw, order, now));
    return { name, fields, ...byOperator };
  }
  if (dice < 48) return { ...drawJoint(draw, naive, accountId, now, marketId), ...by };
  if (dice < 56) return drawAlgo(draw, naive, accountId, marketId);
  const order = drawOrder(draw, naive, accountId, now, marketId);
  if (draw.once(2)) return { name: "PlaceOrder", fields: order, ...by };
  const plain = { accountId, marketId, type: OrderType.Limit, timeInForce: TimeInForce.GoodTillCancelled };
  const [side, selfTradePrevention] = [order["side"], order["selfTradePrevention"]];
  const what = { side, selfTradePrevention, priceTicks: 97 + draw.below(7), quantityLots: 1 + draw.below(9) };
  return { name: "PlaceOrder", fields: { ...plain, ...what, postOnly: false }, ...by };
}

function drawSensible(draw: Draw, naive: NaiveExchange, now: number): DrawnCommand {
  const accountId = draw.of([1, 2, 2, 2, 3, 4, 5]); // One account is more frequent, so that it matches its own orders more often.
  const by = { principalId: ownerOf(accountId), roles: Role.Trader };
  const dice = draw.below(100);
  if (dice < 7) {
    return { name: "CreateMarket", fields: drawMarket(draw), principalId: OPERATOR, roles: Role.Operator };
  }
  if (dice < 10) return { ...drawHours(draw, naive, now), principalId: OPERATOR, roles: Role.Operator };
  if (dice < 13) return { ...drawOperation(draw, naive), principalId: OPERATOR, roles: Role.Operator };
  if (dice < 16) return { ...drawJoint(draw, naive, accountId, now), ...by };
  if (dice < 22 && naive.version >= 3) return drawAlgo(draw, naive, accountId);
  if (dice < 76) return { name: "PlaceOrder", fields: drawOrder(draw, naive, accountId, now), ...by };
  if (dice < 78) {
    const fields: Record<string, unknown> = { accountId };
    if (draw.once(2)) fields["marketId"] = draw.of([1, 2, 3, 9]);
    return { name: "CancelAllOrders", fields, ...by };
  }
  const name = dice < 84 ? "CancelOrder" : "AmendOrder";
  const closed = draw.once(6);
  const order = draw.of(naive.orders.filter((one) => one.closed === closed));
  const fields = drawReference(draw, order, accountId);
  if (name === "AmendOrder") Object.assign(fields, drawAmendment(draw, order, now));
  else if (draw.once(6)) fields["onlyWhen"] = draw.of(Object.values(CancelCondition));
  const principalId = order === undefined ? by.principalId : ownerOf(order.accountId);
  if (draw.once(6)) return { name, fields, principalId: OPERATOR, roles: Role.Operator };
  return { name, fields, principalId, roles: Role.MarketMaker };
}

/** Draws a TWAP, a ladder, or the cancellation of one. Their ids are the naive exchange's numbers. */
function drawAlgo(
  draw: Draw,
  naive: NaiveExchange,
  accountId: number,
  marketId = draw.of([1, 2, 2, 4, 5, 5, 6, 9]),
): DrawnCommand {
  const byOwnerOf = (id: number): Pick<DrawnCommand, "principalId" | "roles"> =>
    draw.once(5)
      ? { principalId: OPERATOR, roles: Role.Operator }
      : { principalId: ownerOf(id), roles: Role.Trader };
  if (draw.once(4)) {
    const algo = draw.once(4) ? undefined : draw.of(naive.algos);
    const fields = { accountId: algo?.accountId ?? accountId, workedOrderId: algo?.workedOrderId ?? 999_999 };
    return { name: "CancelWorkedOrder", fields, ...byOwnerOf(fields.accountId) };
  }
  const partCount = draw.once(10) ? draw.below(2) : 2 + draw.below(5);
  const quantityLots = partCount * draw.of([1, 4, 5, 9, 20]) + draw.below(3);
  const terms = { accountId, marketId, side: draw.of([Side.Buy, Side.Sell]), quantityLots, partCount };
  const priceTicks = 97 + draw.below(7);
  if (draw.once(3)) {
    return {
      name: "PlaceLadder",
      fields: { ...terms, priceTicks, toPriceTicks: 97 + draw.below(7) },
      ...byOwnerOf(accountId),
    };
  }
  const durationUs = partCount * draw.of([1, 4, 20, 50, 50, 90]) + draw.below(7);
  return {
    name: "PlaceTwap",
    fields: { ...terms, durationUs, ...(draw.once(2) && { priceTicks }) },
    ...byOwnerOf(accountId),
  };
}

/** Draws long trading hours, one after the other, so that the market is open more often than not. */
function drawHours(draw: Draw, naive: NaiveExchange, now: number): Pick<DrawnCommand, "name" | "fields"> {
  const marketId = draw.once(20) ? 9 : HOURS_MARKET;
  const known = naive.markets[HOURS_MARKET - 1]?.hours ?? [];
  if (draw.once(3)) {
    const opensAtUs = known.length > 0 && draw.once(4) ? draw.of(known).opensAtUs : now + 1_000;
    return { name: "CancelTradingHours", fields: { marketId, opensAtUs } };
  }
  const behind = Math.max(now, ...known.map(({ closesAtUs }) => closesAtUs)) + draw.below(30);
  const fields = draw.of([
    { opensAtUs: behind, closesAtUs: behind + 400 + draw.below(300) },
    { opensAtUs: behind, closesAtUs: behind + 400 + draw.below(300) },
    { opensAtUs: now + draw.below(60), closesAtUs: behind + 61 },
    { opensAtUs: now + draw.below(60), closesAtUs: behind + 61 },
    { opensAtUs: behind, closesAtUs: behind - draw.below(3) },
    known.at(-1) ?? { opensAtUs: now - 5, closesAtUs: now },
  ]);
  const parts = { preOpenUs: 30, openingAuctionUs: 60 + draw.below(60), closingAuctionUs: 90 };
  const isKnown = fields === known.at(-1);
  const hours = { marketId, ...fields, ...(isKnown || draw.once(5) ? {} : parts) };
  return { name: "ScheduleTradingHours", fields: hours };
}

const RESUMES = ["ResumeMarket", "ResumeMarket", "ResumeMarket"];

/** Draws an operator's command for a market. Halted markets resume soon. */
function drawOperation(draw: Draw, naive: NaiveExchange): Pick<DrawnCommand, "name" | "fields"> {
  if (draw.once(5)) return drawCorrection(draw, naive);
  const marketId = draw.once(30) ? 9 : draw.of([1, 1, 2, 3, HOURS_MARKET]);
  if (draw.once(5)) return { name: "SetMarketPhase", fields: drawPhase(draw, marketId) };
  const name = draw.of([
    "HaltMarket",
    ...RESUMES,
    ...RESUMES,
    "ChangeMarket",
    "ChangeMarket",
    "ChangeMarket",
  ]);
  if (name !== "ChangeMarket") {
    if (draw.once(8)) {
      return { name: draw.of(["CancelMarketOrders", "ClearTradingHours"]), fields: { marketId } };
    }
    return { name, fields: { marketId } };
  }
  const changes: Record<string, unknown> = draw.of([
    { referencePriceTicks: 97 + draw.below(6) },
    { referencePriceTicks: 97 + draw.below(6) },
    { makerFeePpm: draw.below(1_500), openOrdersMax: 3 + draw.below(3) },
    { takerFeePpm: draw.of([2_500, 3_000]) },
    { tickSize: draw.of([1, 3]), lotSize: draw.of([1, 2]) },
    { tickSize: draw.of([2, 5]) },
    { lotSize: draw.of([3, 4]) },
    { minimumQuantityLots: 1 + draw.below(2) },
    { feeAccountId: draw.of([1, 2, 77]) },
    { minimumQuantityLots: 0 },
  ]);
  // The wide market has large lots on purpose.
  return {
    name,
    fields: { marketId, ...(marketId === 3 ? { openOrdersMax: 90 + draw.below(20) } : changes) },
  };
}

/** Draws a command for trades, accounts or markets of other commands. */
function drawCorrection(draw: Draw, naive: NaiveExchange): Pick<DrawnCommand, "name" | "fields"> {
  const trade = draw.of(naive.recentTrades);
  if (trade !== undefined && draw.once(2)) {
    const tradeId = trade.tradeId + (draw.once(4) ? 1_000_000 : 0);
    return { name: "BustTrade", fields: { marketId: trade.marketId, tradeId } };
  }
  if (draw.once(4)) return { name: "DelistMarket", fields: { marketId: 6 + draw.below(2) } };
  const terms = draw.of([
    {},
    { groupId: 7, tellsBalances: true },
    { groupId: 7, makerFeePpm: 0, takerFeePpm: 900 },
    { makerFeePpm: 3_000 },
    { takerFeePpm: 100_001 },
  ]);
  return { name: "SetAccountTerms", fields: { accountId: draw.of([2, 3, 4]), ...terms } };
}

/** Draws a command that combines several ones. */
function drawJoint(
  draw: Draw,
  naive: NaiveExchange,
  accountId: number,
  now: number,
  onlyMarketId?: number,
): Pick<DrawnCommand, "name" | "fields"> {
  if (draw.once(2)) {
    const price = 96 + draw.below(8);
    const fields = {
      accountId,
      marketId: onlyMarketId ?? draw.of([1, 1, 2, 5, 9]),
      bidPriceTicks: price,
      bidQuantityLots: draw.below(9),
      offerPriceTicks: price + draw.below(4),
      offerQuantityLots: draw.below(9),
    };
    return { name: "PlaceQuote", fields };
  }
  const order = drawOrder(draw, naive, accountId, now, onlyMarketId);
  if (draw.once(2)) {
    const price = (order["priceTicks"] as number | undefined) || 100;
    const profit = (1 + draw.below(4)) * (order["side"] === Side.Buy ? 1 : -1);
    const loss = (1 + draw.below(4)) * (order["side"] === Side.Buy && !draw.once(9) ? 1 : -1);
    const prices = {
      takeProfitPriceTicks: Math.max(0, price + profit),
      stopPriceTicks: Math.max(0, price - loss),
    };
    return { name: "PlaceBracket", fields: { ...order, ...prices } };
  }
  const own = draw.of(naive.orders.filter((one) => one.accountId === accountId));
  const cancelled = own === undefined ? { cancelClientOrderId: 3 } : { cancelOrderId: own.serial };
  const ifCancelFails = draw.of(Object.values(IfCancelFails));
  return { name: "ReplaceOrder", fields: { ...order, ...cancelled, ifCancelFails } };
}

function drawPhase(draw: Draw, marketId: number): Record<string, unknown> {
  const { Auction, Halted, LimitOnly, PostOnly, PreOpen } = MarketPhase;
  const phase = draw.once(9)
    ? MarketPhase.OpeningAuction
    : draw.of([Auction, Auction, Halted, LimitOnly, PostOnly, PreOpen]);
  return { marketId: marketId === 3 ? 1 : marketId, phase, durationUs: 40 + draw.below(60) };
}

function drawMarket(draw: Draw): Record<string, unknown> {
  const market: Record<string, unknown> = {
    ...plainMarket,
    symbol: draw.of(["FEES", "NEW", "OTHER"]),
  };
  if (draw.once(2)) return market;
  if (draw.once(3)) return { ...market, ...draw.of([{ baseAssetId: 3 }, { quoteAssetId: 0 }]) };
  const wrong: Record<string, unknown> = draw.of([
    { feeAccountId: 77 },
    { symbol: "" },
    { quoteAssetId: 1 },
    { lotSize: 0 },
    { tickSize: 0 },
    { referencePriceTicks: 2 ** 31 - 1 },
    { priceBandPpm: 1_000_001 },
    { minimumQuantityLots: 0 },
    { minimumQuantityLots: 2_000_000 },
    { maximumNotional: 5, minimumNotional: 6 },
    { openOrdersMax: 10_001 },
    { makerFeePpm: 100_001 },
    { takerFeePpm: 100_001 },
  ]);
  return { ...market, ...wrong };
}

function drawOrder(
  draw: Draw,
  naive: NaiveExchange,
  accountId: number,
  now: number,
  onlyMarketId?: number,
): Record<string, unknown> {
  const remembered = naive.orders.filter((one) => one.accountId === accountId && one.clientOrderId !== 0);
  if (remembered.length > 0 && draw.once(15)) {
    const again = Object.fromEntries(JSON.parse(draw.of(remembered).asked) as [string, unknown][]);
    return draw.once(2) ? again : { ...again, quantityLots: (again["quantityLots"] as number) + 1 };
  }
  const drawn = draw.once(7) ? HOURS_MARKET : draw.of([1, 1, 1, 1, 1, 1, 2, 2, 3, 3, 3, 5]);
  const marketId = onlyMarketId ?? drawn;
  const wide = marketId === 3;
  const type = draw.once(7) ? OrderType.Market : OrderType.Limit;
  const immediate = draw.of([TimeInForce.ImmediateOrCancel, TimeInForce.FillOrKill]);
  const resting = draw.of([
    TimeInForce.GoodTillCancelled,
    TimeInForce.GoodTillCancelled,
    TimeInForce.GoodTillDate,
  ]);
  let timeInForce: TimeInForce = type === OrderType.Market || draw.once(5) ? immediate : resting;
  if (draw.once(60)) timeInForce = draw.of([0, 1, 2, 3] as TimeInForce[]);
  const side = draw.of([Side.Buy, Side.Sell]);
  const order: Record<string, unknown> = {
    accountId,
    marketId: draw.once(40) ? draw.of([0, 7, 4_000_000_000]) : marketId,
    side,
    type,
    timeInForce,
    selfTradePrevention: draw.of(Object.values(SelfTradePrevention)),
    postOnly: draw.once(8),
    quantityLots: drawQuantity(draw, wide),
  };
  if (order["postOnly"] === true && !draw.once(10)) order["timeInForce"] = resting;
  if (type === OrderType.Limit ? !draw.once(120) : draw.once(60)) {
    const eager = timeInForce === immediate && !wide ? (side === Side.Buy ? 4 : -4) : 0;
    order["priceTicks"] = Math.max(0, drawPrice(draw, wide) + eager);
  }
  if (order["timeInForce"] === TimeInForce.GoodTillDate ? !draw.once(30) : draw.once(60)) {
    order["expiresAtUs"] = draw.once(20) ? now : now + 1 + draw.below(300);
  }
  if (marketId === HOURS_MARKET ? draw.once(3) : draw.once(60)) {
    // The time in which orders for the opening auction are taken is short.
    const { phase } = naive.markets[marketId - 1] ?? {};
    const isOpening = phase === MarketPhase.PreOpen || phase === MarketPhase.OpeningAuction;
    const validFor = draw.of(Object.values(Validity));
    order["validFor"] = isOpening && validFor === Validity.Day ? Validity.Opening : validFor;
    if (!draw.once(8)) delete order["expiresAtUs"];
    if (type === OrderType.Limit && !draw.once(8)) order["timeInForce"] = TimeInForce.GoodTillCancelled;
  } else if (!wide) Object.assign(order, drawTerms(draw, naive, order));
  if (draw.once(2)) order["clientOrderId"] = draw.once(60) ? 0 : 1 + draw.below(2 ** 31) * 1_000;
  return order;
}

/** Draws terms that few orders have. */
function drawTerms(
  draw: Draw,
  naive: NaiveExchange,
  order: Record<string, unknown>,
): Record<string, unknown> {
  const isLimit = order["type"] === OrderType.Limit;
  const terms: Record<string, unknown> = {};
  if (draw.once(4)) {
    terms["trigger"] = draw.of(Object.values(Trigger));
    const last = naive.markets[(order["marketId"] as number) - 1]?.lastPrice ?? 0;
    const rises = (order["side"] === Side.Buy) === (terms["trigger"] === Trigger.Stop);
    const distance = 1 + draw.below(3);
    if (draw.once(3)) terms["trailingTicks"] = distance;
    else if (!draw.once(30)) terms["triggerPriceTicks"] = (last || 100) + (rises ? distance : -distance);
  } else if (isLimit ? draw.once(5) : draw.once(60)) terms["visibleLots"] = draw.below(5);
  const own = naive.orders.filter(
    (one) => one.open && one.accountId === order["accountId"] && one.marketId === order["marketId"],
  );
  if (own.length > 0 && draw.once(6)) terms["insteadOfOrderId"] = draw.of(own).serial;
  if (own.length > 0 && draw.once(8)) terms["afterOrderId"] = draw.of(own).serial;
  const closed = naive.orders.filter(
    (one) => one.closed && one.accountId === order["accountId"] && one.marketId === order["marketId"],
  );
  if (closed.length > 0 && draw.once(12)) terms["afterOrderId"] = draw.of(closed).serial;
  if (isLimit ? draw.once(200) : draw.once(2)) {
    terms["quoteAmount"] = draw.below(6_000);
    if (!draw.once(20)) terms["quantityLots"] = 0;
  }
  return terms;
}

function drawQuantity(draw: Draw, wide: boolean): number {
  if (wide) return draw.of([1, 2, 3, 7, 8, 2 ** 31 - 1, 2 ** 31 - 1, 2 ** 31]);
  if (draw.once(40)) return draw.of([0, 1, 31, 1_001, 4_000_000_000]);
  return 1 + draw.below(draw.once(3) ? 50 : 12);
}

function drawPrice(draw: Draw, wide: boolean): number {
  if (wide) return draw.of([1, 1, 2, 2, 1_024, 2_048, 4_096, 70_000, 2 ** 31 - 2, 2 ** 31 - 1]);
  if (draw.once(150)) return draw.of([0, 2 ** 31 - 1]);
  return (draw.once(20) ? 90 : 96) + draw.below(9);
}

function drawReference(
  draw: Draw,
  order: NaiveOrder | undefined,
  accountId: number,
): Record<string, unknown> {
  if (order === undefined || draw.once(8)) {
    const nothing = [
      {},
      { orderId: 5, clientOrderId: 5 },
      { orderId: 900_719_925_474_099 },
      { clientOrderId: 3 },
      { orderId: 900_719_925_474_098 },
    ];
    return { accountId, ...draw.of(nothing) };
  }
  if (order.clientOrderId !== 0 && draw.once(2)) {
    return { accountId: order.accountId, clientOrderId: order.clientOrderId };
  }
  return { accountId: order.accountId, orderId: order.serial };
}

function drawAmendment(draw: Draw, order: NaiveOrder | undefined, now: number): Record<string, unknown> {
  const amendment: Record<string, unknown> = {};
  const wide = order?.marketId === 3;
  if (order === undefined || draw.once(3)) amendment["quantityLots"] = drawQuantity(draw, wide);
  else if (order.executed > 0 && draw.once(2)) amendment["quantityLots"] = order.executed;
  else amendment["quantityLots"] = Math.max(1, order.quantity - draw.below(3));
  if (draw.once(2)) amendment["priceTicks"] = drawPrice(draw, wide);
  if (order?.expiresAt !== 0 ? draw.once(2) : draw.once(40)) {
    amendment["expiresAtUs"] = draw.once(20) ? now : now + 1 + draw.below(300);
  }
  if (order?.waiting === true ? draw.below(3) > 0 : draw.once(40)) {
    if (order?.isBracketLeg === true && !draw.once(8)) amendment["quantityLots"] = order.quantity;
    const isTrailing = order !== undefined && order.trailing > 0;
    if (isTrailing !== draw.once(10)) amendment["trailingTicks"] = draw.below(6);
    else amendment["triggerPriceTicks"] = drawPrice(draw, wide);
  }
  return amendment;
}
