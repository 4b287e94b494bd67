import { type exchange, type Market, readAmount } from "@lockstep/trading/client";
import { CLIENT_ID, storedIdOf } from "@lockstep/trading/adapters/order-numbers";
import { readTime, writeTime } from "../codec/fix-time.ts";
import type { Field, Fields } from "../codec/message.ts";
import { wholeIn } from "../codec/wire.ts";
import { Tag } from "../dictionary/fields.ts";
import { OrdType } from "../dictionary/values.ts";
import { decodeCustomFields, encodeCustomFields } from "./custom-fields.ts";

/** Refusal of an order before it reaches the exchange. */
export class OrderRefusal extends Error {
  /** Value of OrdRejReason. */
  readonly reason: number;

  constructor(reason: number, text: string) {
    super(text);
    this.reason = reason;
  }
}

/** Values of OrdRejReason. */
export const UNKNOWN_ORDER = 5;
export const DUPLICATE = 6;
export const UNSUPPORTED = 11;
const WRONG_QUANTITY = 13;

const GOOD_TILL_CANCEL = "1";
const GOOD_TILL_DATE = "6";

export type Terms = Omit<exchange.PlaceOrder, "accountId">;
/** Names an order by the exchange's id or by the client's. */
export type OrderReference = Pick<exchange.CancelOrder, "orderId" | "clientOrderId">;
export type Changes = Omit<exchange.AmendOrder, "accountId" | keyof OrderReference>;
type Writable<Given> = { -readonly [Name in keyof Given]: Given[Name] };
type Kind = Required<Pick<Terms, "type">> & Pick<Terms, "trigger">;

const SELF_TRADE_PREVENTION = [
  "none",
  "cancelNewest",
  "cancelOldest",
  "cancelBoth",
  "decrement",
] as const satisfies readonly exchange.SelfTradePrevention[];
const SIDES: Readonly<Record<string, exchange.Side>> = { 1: "buy", 2: "sell" };
/** Sides of the book by TriggerPriceType; the last trade has none. */
const TRIGGER_SIDES: Readonly<Record<string, exchange.Side>> = { 1: "sell", 3: "buy" };
export const LAST_TRADE = "2";
const VALIDITY: Readonly<Record<string, exchange.Validity>> = { 0: "day", 2: "opening", 7: "closing" };
const TIMES_IN_FORCE: Readonly<Record<string, exchange.TimeInForce>> = {
  1: "goodTillCancelled",
  3: "immediateOrCancel",
  4: "fillOrKill",
  6: "goodTillDate",
};

/**
 * Reads the terms of a new order.
 *
 * @throws OrderRefusal, or UnitError for a price or quantity that the market does not have
 */
export function readTerms(message: Fields, market: Market): Terms {
  // Member by member: merging objects takes longer than all the rest. Hot path.
  const side = readSide(message);
  const { type, trigger } = readKind(message);
  const { clientOrderId, clientOrderName } = readId(message.get(Tag.ClOrdID)!);
  const terms: Writable<Terms> = { marketId: market.marketId, side, type, clientOrderId, quantityLots: 0 };
  put(terms, "trigger", trigger);
  put(terms, "clientOrderName", clientOrderName);
  readChanges(message, market, terms);
  if (terms.type === "limit" && terms.priceTicks === undefined) throw missing("Price");
  const isTrailing = terms.trailingTicks !== undefined;
  if (message.get(Tag.OrdType) === OrdType.Pegged && !isTrailing) throw missing("PegOffsetValue");
  if (terms.trigger !== undefined && !isTrailing && terms.triggerPriceTicks === undefined) {
    throw missing("StopPx");
  }
  if (terms.trailsFromPriceTicks !== undefined && !isTrailing) {
    throw new OrderRefusal(UNSUPPORTED, "TrailsFromPx needs PegOffsetValue");
  }
  readLifetime(message, terms);
  const prevention = message.get(Tag.SelfTradePrevention);
  const amount = message.get(Tag.CashOrderQty);
  if (amount !== undefined) terms.quoteAmount = readAmount(market.quote, amount);
  put(terms, "visibleLots", readLots(message, Tag.MaxFloor, market));
  put(terms, "triggerSide", TRIGGER_SIDES[message.get(Tag.TriggerPriceType) ?? LAST_TRADE]);
  put(terms, "customFields", readCustomFields(message));
  const instructions = message.get(Tag.ExecInst);
  if (instructions !== undefined) readInstructions(instructions, terms);
  if (prevention !== undefined) terms.selfTradePrevention = SELF_TRADE_PREVENTION[wholeIn(prevention)]!;
  return terms;
}

/** @throws OrderRefusal */
export function readCustomFields(message: Fields): Terms["customFields"] {
  const value = message.get(Tag.CustomFields);
  if (value === undefined) return undefined;
  const values = decodeCustomFields(value);
  if (values !== undefined) return values;
  throw new OrderRefusal(UNSUPPORTED, 'CustomFields takes a JSON object in UTF-8, such as {"strategyId":7}');
}

function readInstructions(instructions: string, terms: Writable<Terms>): void {
  if (instructions.includes("a") && terms.trailingTicks === undefined) {
    throw new OrderRefusal(UNSUPPORTED, "ExecInst a, a trailing stop, needs PegOffsetValue");
  }
  if (instructions.includes("6")) terms.postOnly = true;
}

/** Reads TimeInForce. A market order never rests, so only one that waits for a trigger or an auction has a lifetime. */
function readLifetime(message: Fields, terms: Writable<Terms>): void {
  const value = message.get(Tag.TimeInForce);
  if (value === undefined) return;
  const [timeInForce, validFor] = [TIMES_IN_FORCE[value], VALIDITY[value]];
  if ((timeInForce ?? validFor) === undefined) {
    throw new OrderRefusal(UNSUPPORTED, `TimeInForce ${value} is not supported`);
  }
  if (timeInForce === "goodTillDate" && terms.expiresAtUs === undefined) {
    throw new OrderRefusal(UNSUPPORTED, "TimeInForce 6 needs ExpireTime or ExpireDate");
  }
  checkExpiryApplies(message);
  const isAtOnce = terms.type === "market" && terms.trigger === undefined;
  if (timeInForce !== undefined && (terms.type === "limit" || timeInForce === "fillOrKill")) {
    terms.timeInForce = timeInForce;
  }
  if (!isAtOnce || validFor !== "day") put(terms, "validFor", validFor);
  if (isAtOnce && terms.expiresAtUs !== undefined) delete terms.expiresAtUs;
}

/**
 * @param reported ExpireTime of an open order, which a replacement may repeat: a Day order's reports have one
 * @throws OrderRefusal for an expiry that the order's TimeInForce would outlast
 */
export function checkExpiryApplies(message: Fields, reported?: string): void {
  const time = message.get(Tag.ExpireTime);
  const date = message.get(Tag.ExpireDate);
  if (time === undefined && date === undefined) return;
  const lifetime = TIMES_IN_FORCE[message.get(Tag.TimeInForce) ?? GOOD_TILL_DATE];
  if (lifetime === "goodTillDate") return;
  const isImmediate = lifetime === "immediateOrCancel" || lifetime === "fillOrKill";
  if (isImmediate && readKind(message).trigger === undefined) return;
  if (date === undefined && reported !== undefined && readTime(time!) === readTime(reported)) return;
  const name = date === undefined ? "ExpireTime" : "ExpireDate";
  throw new OrderRefusal(UNSUPPORTED, `${name} (${Tag[name]}) needs TimeInForce 6`);
}

/** Currency is that of the price or, as in foreign exchange, that of OrderQty. @throws OrderRefusal for any other */
export function checkCurrencies(message: Fields, { base, quote }: Market): void {
  const currency = message.get(Tag.Currency) ?? quote.code;
  if (currency !== quote.code && (currency !== base.code || message.get(Tag.CashOrderQty) !== undefined)) {
    throw new OrderRefusal(UNSUPPORTED, `Currency (15) of this market is ${quote.code}`);
  }
  if ((message.get(Tag.SettlCurrency) ?? quote.code) !== quote.code) {
    throw new OrderRefusal(UNSUPPORTED, `SettlCurrency (120) of this market is ${quote.code}`);
  }
}

/** @returns milliseconds since 1970; an ExpireDate ends at midnight UTC, and of two expiries the earlier counts */
function readExpiry(message: Fields): number | undefined {
  if ((message.get(Tag.TimeInForce) ?? GOOD_TILL_DATE) !== GOOD_TILL_DATE) return undefined;
  const [time, date] = [message.get(Tag.ExpireTime), message.get(Tag.ExpireDate)];
  const timeMs = time === undefined ? undefined : readTime(time);
  if (date === undefined) return timeMs;
  const lastMs = readTime(`${date}-23:59:59.999`);
  if (lastMs === undefined) throw new OrderRefusal(UNSUPPORTED, `ExpireDate ${date} is no date`);
  return Math.min(lastMs + 1, timeMs ?? Infinity);
}

/**
 * Reads the terms that a replacement may change.
 *
 * @param changes object that takes them
 * @throws OrderRefusal, UnitError
 */
export function readChanges(
  message: Fields,
  market: Market,
  changes: Writable<Changes> = { quantityLots: 0 },
): Changes {
  if ((message.get(Tag.OrderQty) === undefined) === (message.get(Tag.CashOrderQty) === undefined)) {
    throw new OrderRefusal(UNSUPPORTED, "an order has either OrderQty or CashOrderQty");
  }
  checkCurrencies(message, market);
  changes.quantityLots = readLots(message, Tag.OrderQty, market) ?? 0;
  if (hasPrice(message, Tag.Price)) changes.priceTicks = readTicks(message, Tag.Price, market)!;
  if (hasPrice(message, Tag.StopPx)) changes.triggerPriceTicks = readTicks(message, Tag.StopPx, market)!;
  put(changes, "trailsFromPriceTicks", readTicks(message, Tag.TrailsFromPx, market));
  const [distance, expiryMs] = [message.get(Tag.PegOffsetValue), readExpiry(message)];
  // Below the price for a sell, which some clients write as a negative distance.
  if (distance !== undefined) changes.trailingTicks = market.ticks(distance.replace("-", ""));
  if (expiryMs !== undefined) changes.expiresAtUs = expiryMs * 1_000;
  return changes;
}

/** @throws OrderRefusal */
export function readSide(message: Fields): exchange.Side {
  const side = SIDES[message.get(Tag.Side)!];
  if (side === undefined) throw new OrderRefusal(UNSUPPORTED, "Side takes 1 (buy) or 2 (sell)");
  return side;
}

/** True if an order has a price. Order systems fill those that its OrdType lacks with 0. */
function hasPrice(message: Fields, tag: number): boolean {
  const text = message.get(tag);
  if (text === undefined || text[0]! > "0" || Number(text) !== 0) return text !== undefined;
  const type = message.get(Tag.OrdType);
  return type === OrdType.StopLimit || type === (tag === Tag.Price ? OrdType.Limit : OrdType.Stop);
}

/** @throws UnitError */
export function readTicks(message: Fields, tag: number, market: Market): number | undefined {
  const text = message.get(tag);
  return text === undefined ? undefined : market.ticks(text);
}

/** @throws OrderRefusal */
export function readLots(message: Fields, tag: number, market: Market): number | undefined {
  const text = message.get(tag);
  try {
    return text === undefined ? undefined : market.lots(text);
  } catch (error) {
    throw new OrderRefusal(WRONG_QUANTITY, (error as Error).message);
  }
}

/** Returns the fields by which the exchange knows a client's id. @throws OrderRefusal */
export function readId(text: string): { readonly clientOrderId: string; readonly clientOrderName?: string } {
  if (CLIENT_ID.test(text)) return storedIdOf(text);
  throw new OrderRefusal(UNSUPPORTED, "ClOrdID takes 1 to 36 printable characters without spaces");
}

/** State or event with some terms of an order, in the exchange's form. */
export type KnownTerms = Partial<
  Pick<
    exchange.OrderState,
    | "side"
    | "type"
    | "timeInForce"
    | "postOnly"
    | "priceTicks"
    | "expiresAtUs"
    | "trigger"
    | "triggerPriceTicks"
    | "trailingTicks"
    | "visibleLots"
    | "validFor"
    | "trailsFromPriceTicks"
    | "triggerSide"
    | "selfTradePrevention"
    | "customFields"
  >
>;

/** Writes the terms of an order as the fields of its reports. @param givenTimeInForce as the client has sent it */
export function termFields(terms: KnownTerms, market: Market, givenTimeInForce?: string): Field[] {
  const { side, priceTicks, triggerPriceTicks, trailingTicks, visibleLots, expiresAtUs } = terms;
  const { postOnly, selfTradePrevention, trailsFromPriceTicks, triggerSide } = terms;
  const fields: Field[] = [
    [Tag.Side, side === "sell" ? "2" : "1"],
    [Tag.OrdType, typeOf(terms)],
    [Tag.TimeInForce, givenTimeInForce ?? timeInForceOf(terms)],
  ];
  if (priceTicks) fields.push([Tag.Price, market.price(priceTicks)]);
  if (triggerPriceTicks) fields.push([Tag.StopPx, market.price(triggerPriceTicks)]);
  if (trailingTicks) fields.push([Tag.PegOffsetValue, market.price(trailingTicks)]);
  if (trailsFromPriceTicks) fields.push([Tag.TrailsFromPx, market.price(trailsFromPriceTicks)]);
  if (triggerSide) fields.push([Tag.TriggerPriceType, triggerSide === "buy" ? "3" : "1"]);
  if (expiresAtUs) fields.push([Tag.ExpireTime, writeTime(expiresAtUs / 1_000)]);
  if (trailingTicks) fields.push([Tag.ExecInst, postOnly ? "6 a" : "a"]);
  else if (postOnly) fields.push([Tag.ExecInst, "6"]);
  if (visibleLots) fields.push([Tag.MaxFloor, market.quantity(visibleLots)]);
  if (selfTradePrevention) {
    fields.push([Tag.SelfTradePrevention, String(SELF_TRADE_PREVENTION.indexOf(selfTradePrevention))]);
  }
  if (terms.customFields) fields.push([Tag.CustomFields, encodeCustomFields(terms.customFields)]);
  return fields;
}

/** Terms of ordinary orders, by a number that has the values of all. */
const sharedTerms: (readonly Field[] | undefined)[] = [];

/** Writes all terms except Price. Orders share them unless they have further numbers: a session keeps thousands. Hot path. */
export function termsBesidePrice(
  terms: KnownTerms,
  market: Market,
  givenTimeInForce?: string,
): readonly Field[] {
  const { trigger, visibleLots, expiresAtUs, side, type, postOnly, selfTradePrevention } = terms;
  if (trigger !== undefined || visibleLots || expiresAtUs || terms.customFields) {
    return termFields({ ...terms, priceTicks: 0 }, market, givenTimeInForce);
  }
  const prevention =
    selfTradePrevention === undefined ? 0 : 1 + SELF_TRADE_PREVENTION.indexOf(selfTradePrevention);
  const flags = (side === "sell" ? 1 : 0) + (type === "market" ? 2 : 0) + (postOnly ? 4 : 0);
  const key = 64 * wholeIn(givenTimeInForce ?? timeInForceOf(terms)) + 8 * prevention + flags;
  return (sharedTerms[key] ??= termFields({ ...terms, priceTicks: 0 }, market, givenTimeInForce));
}

function timeInForceOf({ type, trigger, timeInForce, validFor, expiresAtUs }: KnownTerms): string {
  // The exchange tells how the market order will trade, and FIX how long it waits for its trigger.
  const waits = trigger !== undefined && type === "market" && timeInForce === "immediateOrCancel";
  if (waits && validFor === undefined) return expiresAtUs ? GOOD_TILL_DATE : GOOD_TILL_CANCEL;
  return TIME_IN_FORCE_VALUES.get(validFor ?? timeInForce) ?? GOOD_TILL_CANCEL;
}

const TIME_IN_FORCE_VALUES: ReadonlyMap<string | undefined, string> = new Map(
  Object.entries({ ...VALIDITY, ...TIMES_IN_FORCE }).map(([value, name]) => [name, value]),
);

function typeOf({ type, trigger, trailingTicks }: KnownTerms): string {
  if (trigger === "takeProfit") return OrdType.MarketIfTouched;
  if (trailingTicks) return OrdType.Pegged;
  if (trigger === "stop") return type === "limit" ? OrdType.StopLimit : OrdType.Stop;
  return type === "market" ? OrdType.Market : OrdType.Limit;
}

function readKind(message: Fields): Kind {
  const type = hasPrice(message, Tag.Price) ? "limit" : "market";
  switch (message.get(Tag.OrdType)) {
    case OrdType.Market:
      if (type === "limit") throw new OrderRefusal(UNSUPPORTED, "a market order has no Price");
      return { type };
    case OrdType.Limit:
      return { type: "limit" };
    case OrdType.Stop:
      if (type === "limit") throw new OrderRefusal(UNSUPPORTED, "a stop order with a Price has OrdType 4");
      return { type, trigger: "stop" };
    case OrdType.StopLimit:
      return { type: "limit", trigger: "stop" };
    case OrdType.MarketIfTouched:
      return { type, trigger: "takeProfit" };
    case OrdType.Pegged:
      if (message.get(Tag.ExecInst)?.includes("a") === true) return { type, trigger: "stop" };
      throw new OrderRefusal(UNSUPPORTED, "OrdType P takes ExecInst a, a trailing stop");
    default:
      throw new OrderRefusal(UNSUPPORTED, `OrdType takes ${Object.values(OrdType).join(", ")}`);
  }
}

const missing = (name: string): OrderRefusal => new OrderRefusal(UNSUPPORTED, `this OrdType needs ${name}`);

/** Sets a member, unless the value is undefined. */
function put<Target, Name extends keyof Target>(
  target: Target,
  name: Name,
  value: Target[Name] | undefined,
): void {
  if (value !== undefined) target[name] = value;
}
