import type { Level } from "../market/market-feed.ts";
import { readCount } from "@lockstep/web/page/controls/typed-number.ts";
import type { Market } from "../../markets.ts";
import { CHILD_COUNT_MAX, childOrdersOf } from "./child-orders.ts";
import { type DraftField, type DraftValues, fieldsOf, isAlgo } from "./order-draft.ts";

/** Present prices of the market. */
export interface Prices {
  /** Levels on the side that the order would meet, best first. */
  readonly levels: readonly Level[];
  /** Price of the last trade; 0 before the first. */
  readonly lastTicks: number;
  /** Best price on the order's own side of the book. */
  readonly ownSideTicks?: number | undefined;
}

export interface CheckedOrder {
  /** Values in ticks, lots or minor units, without missing and wrong ones. */
  readonly values: Readonly<Partial<Record<DraftField, number>>>;
  /** Complaints by field. An empty field has none. An order that is only doubtful can still be sent. */
  readonly complaints: Readonly<Partial<Record<DraftField, string>>>;
  /** Cost or proceeds of the order at its price, in minor units; for a market order, at the book's present prices. */
  readonly notional: number | undefined;
  readonly feeMost: number | undefined;
  readonly isComplete: boolean;
}

export const NAMES: Readonly<Record<DraftField, string>> = {
  price: "The price",
  quantity: "The quantity",
  amount: "The amount",
  trigger: "The trigger price",
  distance: "The trailing distance",
  trailsFrom: "The activation price",
  visible: "The visible size",
  takeProfit: "The take-profit price",
  stopLoss: "The stop-loss price",
  childCount: "The number of orders",
  minutes: "The duration",
  limit: "The limit price",
  startPrice: "The start price",
  endPrice: "The end price",
};

/** Texts that stand for an empty field. */
export const DEFAULTS: DraftValues["texts"] = { childCount: "10", minutes: "60" };

/** Longest TWAP that the exchange accepts: 30 days. */
const MINUTES_MAX = 43_200;

/** Reads the order form and checks it against the market's terms, before the order is sent. */
export function checkOrder(draft: DraftValues, market: Market, prices: Prices): CheckedOrder {
  const { texts } = draft;
  const values: Partial<Record<DraftField, number>> = {};
  const complaints: Partial<Record<DraftField, string>> = {};
  const fields = fieldsOf(draft);
  for (const field of fields) {
    const text = texts[field]?.trim() || DEFAULTS[field];
    if (text === undefined) continue;
    try {
      values[field] = read(field, text, market);
    } catch (error) {
      complaints[field] = (error as Error).message;
    }
  }
  const notional = notionalOf(draft, values, market, prices);
  const found = { ...problemsOf(draft, values, market, prices, notional), ...complaints };
  const shown = { ...doubtsOf(draft, values), ...found };
  const isMissing = (field: DraftField): boolean => values[field] === undefined && !isOptional(field, draft);
  return {
    values,
    complaints: Object.fromEntries(
      Object.entries(shown).map(([field, text]) => [field, `${NAMES[field as DraftField]} ${text}.`]),
    ),
    notional,
    feeMost: notional === undefined ? undefined : Math.ceil((notional * feePpmOf(market)) / 1_000_000),
    isComplete: Object.keys(found).length === 0 && !fields.some(isMissing),
  };
}

const feePpmOf = ({ takerFeePpm, makerFeePpm }: Market): number => Math.max(takerFeePpm, makerFeePpm);

/** True for a field that may be empty: a waiting order without a price becomes a market order. */
const isOptional = (field: DraftField, { type }: DraftValues): boolean =>
  field === "visible" ||
  field === "trailsFrom" ||
  field === "limit" ||
  (field === "price" && type === "stop");

function read(field: DraftField, text: string, { units }: Market): number {
  if (field === "quantity" || field === "visible") return units.lotsOf(text);
  if (field === "childCount" || field === "minutes") return readCount(text);
  return field === "amount" ? units.minorUnitsOf(text) : units.ticksOf(text);
}

function notionalOf(
  { type }: DraftValues,
  values: CheckedOrder["values"],
  market: Market,
  { levels, lastTicks }: Prices,
): number | undefined {
  const { quantity, amount, price, trigger } = values;
  if (isAlgo(type)) {
    // The book refills between the children of a TWAP, so each is estimated at the best price.
    const bestTicks = levels[0]?.priceTicks ?? lastTicks;
    return childOrdersOf(type, values).reduce(
      (sum, { lots, priceTicks = bestTicks }) => sum + market.units.notional(priceTicks, lots),
      0,
    );
  }
  if (amount !== undefined) return amount;
  if (quantity === undefined) return undefined;
  if (type === "market") return notionalInBook(market, levels, quantity);
  const ticks = price ?? (type === "stop" ? (trigger ?? lastTicks) : undefined);
  return ticks && market.units.notional(ticks, quantity);
}

/** Adds up the cost level by level; a part that exceeds the book counts as nothing. */
function notionalInBook({ units }: Market, levels: readonly Level[], quantityLots: number): number {
  let [notional, rest] = [0, quantityLots];
  for (const level of levels) {
    const lots = Math.min(rest, level.quantityLots);
    notional += units.notional(level.priceTicks, lots);
    rest -= lots;
    if (rest === 0) break;
  }
  return notional;
}

/** Lists the reasons for which the exchange would refuse the order, each as the end of a sentence about its field. */
function problemsOf(
  draft: DraftValues,
  values: CheckedOrder["values"],
  market: Market,
  { levels, lastTicks }: Prices,
  notional: number | undefined,
): Partial<Record<DraftField, string>> {
  if (isAlgo(draft.type)) return algoProblemsOf(draft, values, market);
  const { quantity, visible, trigger } = values;
  const price = draft.type === "market" ? levels[0]?.priceTicks : values.price;
  const size = values.amount === undefined ? "quantity" : "amount";
  const problems: Partial<Record<DraftField, string | undefined>> = {
    [size]:
      (quantity === undefined ? undefined : quantityOutside(market, quantity)) ??
      (notional === undefined ? undefined : notionalOutside(market, notional, draft)),
    visible: visible === undefined || visible <= (quantity ?? visible) ? undefined : "exceeds the quantity",
    trigger:
      trigger === undefined || lastTicks === 0
        ? undefined
        : triggerReached(draft, trigger, lastTicks, market),
    ...(price === undefined || !draft.isBracket ? {} : wrongSides(draft, values, price)),
  };
  return Object.fromEntries(Object.entries(problems).filter(([, text]) => text !== undefined));
}

/** The market's size limits apply to each child order, not to the parent. */
function algoProblemsOf(
  draft: DraftValues,
  values: CheckedOrder["values"],
  market: Market,
): Partial<Record<DraftField, string>> {
  const { childCount = 2, minutes, quantity = Infinity } = values;
  const countMax = CHILD_COUNT_MAX[draft.type as keyof typeof CHILD_COUNT_MAX];
  if (childCount < 2 || childCount > countMax) return { childCount: `must be from 2 to ${countMax}` };
  if (childCount > quantity) return { quantity: `is too small to split into ${childCount} orders` };
  if (minutes !== undefined && (minutes * 60 < childCount || minutes > MINUTES_MAX)) {
    return { minutes: "must be at least one second per order, and at most 30 days" };
  }
  for (const { lots, priceTicks } of childOrdersOf(draft.type, values)) {
    const problem =
      quantityOutside(market, lots) ??
      (priceTicks && notionalOutside(market, market.units.notional(priceTicks, lots), draft));
    if (problem) return { quantity: `per order ${problem}` };
  }
  return {};
}

/** Warns of a limit behind the trigger, with which the order would not trade at once. */
function doubtsOf(
  { side, type }: DraftValues,
  { trigger, price }: CheckedOrder["values"],
): Partial<Record<DraftField, string>> {
  if (type !== "stop" || trigger === undefined || price === undefined) return {};
  if (side === "sell" ? price <= trigger : price >= trigger) return {};
  const [where, verb] = side === "sell" ? ["above", "sell"] : ["below", "buy"];
  return {
    price: `is ${where} the trigger price, so the order may not ${verb} when it is triggered`,
  };
}

function quantityOutside(market: Market, lots: number): string | undefined {
  const { minimumQuantityLots: least, maximumQuantityLots: most, units } = market;
  if (lots < least) return `must be at least ${units.quantityText(least)} ${units.base}`;
  return lots > most ? `must be at most ${units.quantityText(most)} ${units.base}` : undefined;
}

function notionalOutside(market: Market, notional: number, { type }: DraftValues): string | undefined {
  const { minimumNotional: least, maximumNotional: most, units } = market;
  if (type !== "market" && notional < least) {
    return `is too small: the minimum order value is ${units.amountText(least)} ${units.quote}`;
  }
  return notional > most
    ? `is too large: the maximum order value is ${units.amountText(most)} ${units.quote}`
    : undefined;
}

/** Finds a trigger price that is reached already; the exchange refuses it. */
function triggerReached(
  { side, waiting }: DraftValues,
  trigger: number,
  lastTicks: number,
  { units }: Market,
): string | undefined {
  const waitsForRise = (side === "buy") === (waiting === "stop");
  if (waitsForRise ? trigger > lastTicks : trigger < lastTicks) return undefined;
  return `must be ${waitsForRise ? "above" : "below"} the last price, ${units.priceText(lastTicks)}`;
}

function wrongSides(
  { side }: DraftValues,
  { takeProfit, stopLoss }: CheckedOrder["values"],
  price: number,
): Partial<Record<DraftField, string>> {
  const [higher, lower] = side === "buy" ? [takeProfit, stopLoss] : [stopLoss, takeProfit];
  const [above, below] =
    side === "buy" ? (["takeProfit", "stopLoss"] as const) : (["stopLoss", "takeProfit"] as const);
  return {
    ...(higher === undefined || higher > price ? {} : { [above]: "must be above the entry price" }),
    ...(lower === undefined || lower < price ? {} : { [below]: "must be below the entry price" }),
  };
}
