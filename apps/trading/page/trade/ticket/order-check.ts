import type { PriceLevel } from "../../../client/index.ts";
import type { Market } from "../../markets.ts";
import { type DraftField, type DraftValues, fieldsOf } from "./order-draft.ts";

/** Present prices of the market. */
export interface Prices {
  /** Levels on the side that the order would meet, best first. */
  readonly levels: readonly PriceLevel[];
  /** Price of the last trade; 0 before the first. */
  readonly lastTicks: number;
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

const NAMES: Readonly<Record<DraftField, string>> = {
  price: "The price",
  quantity: "The quantity",
  amount: "The amount",
  trigger: "The trigger price",
  distance: "The distance",
  trailsFrom: "The first price",
  visible: "The part that is shown",
  takeProfit: "The profit's price",
  stopLoss: "The loss's price",
};

/** Reads the order form and checks it against the market's terms, before the order is sent. */
export function checkOrder(draft: DraftValues, market: Market, prices: Prices): CheckedOrder {
  const { texts } = draft;
  const values: Partial<Record<DraftField, number>> = {};
  const complaints: Partial<Record<DraftField, string>> = {};
  const fields = fieldsOf(draft);
  for (const field of fields) {
    const text = texts[field] ?? "";
    if (text.trim() === "") continue;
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
  field === "visible" || field === "trailsFrom" || (field === "price" && type === "stop");

function read(field: DraftField, text: string, { units }: Market): number {
  if (field === "quantity" || field === "visible") return units.lotsOf(text);
  return field === "amount" ? units.minorUnitsOf(text) : units.ticksOf(text);
}

function notionalOf(
  { type }: DraftValues,
  { quantity, amount, price, trigger }: CheckedOrder["values"],
  market: Market,
  { levels, lastTicks }: Prices,
): number | undefined {
  if (amount !== undefined) return amount;
  if (quantity === undefined) return undefined;
  if (type === "market") return notionalInBook(market, levels, quantity);
  const ticks = price ?? (type === "stop" ? (trigger ?? lastTicks) : undefined);
  return ticks && market.units.notional(ticks, quantity);
}

/** Adds up the cost level by level; a part that exceeds the book counts as nothing. */
function notionalInBook({ units }: Market, levels: readonly PriceLevel[], quantityLots: number): number {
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
  { lastTicks }: Prices,
  notional: number | undefined,
): Partial<Record<DraftField, string>> {
  const { quantity, visible, trigger, price } = values;
  const size = values.amount === undefined ? "quantity" : "amount";
  const problems: Partial<Record<DraftField, string | undefined>> = {
    [size]:
      (quantity === undefined ? undefined : quantityOutside(market, quantity)) ??
      (notional === undefined ? undefined : notionalOutside(market, notional, draft)),
    visible:
      visible === undefined || visible <= (quantity ?? visible) ? undefined : "is more than the quantity",
    trigger:
      trigger === undefined || lastTicks === 0
        ? undefined
        : triggerReached(draft, trigger, lastTicks, market),
    ...(price === undefined || !draft.isBracket ? {} : wrongSides(draft, values, price)),
  };
  return Object.fromEntries(Object.entries(problems).filter(([, text]) => text !== undefined));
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
    price: `lies ${where} the trigger: the order would rest in the book then, and not ${verb} at once`,
  };
}

function quantityOutside(market: Market, lots: number): string | undefined {
  const { minimumQuantityLots: least, maximumQuantityLots: most, units } = market;
  if (lots < least) return `is at least ${units.quantityText(least)} ${units.base}`;
  return lots > most ? `is at most ${units.quantityText(most)} ${units.base}` : undefined;
}

function notionalOutside(market: Market, notional: number, { type }: DraftValues): string | undefined {
  const { minimumNotional: least, maximumNotional: most, units } = market;
  if (type !== "market" && notional < least) {
    return `is too small: the order must come to ${units.amountText(least)} ${units.quote}`;
  }
  return notional > most
    ? `is too large: an order comes to at most ${units.amountText(most)} ${units.quote}`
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
  return `has to be ${waitsForRise ? "above" : "below"} the last price, ${units.priceText(lastTicks)}`;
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
    ...(higher === undefined || higher > price ? {} : { [above]: "has to be above the price" }),
    ...(lower === undefined || lower < price ? {} : { [below]: "has to be below the price" }),
  };
}
