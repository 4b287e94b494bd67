import { type exchange, type Market, readAmount, UnitError, writeAmount } from "@lockstep/trading/client";
import type { CustomValues } from "@lockstep/domain/contract/contract";
import { withoutTrailingZeros } from "@lockstep/domain/contract/values/text";
import { ANONYMOUS } from "@lockstep/gateway/requests/gateway-cluster";
import { commissionOf } from "../account/account.ts";
import type { Exchange } from "../exchange.ts";
import { BinanceError, filterFailure, illegal, missingBoth } from "../requests/binance-error.ts";
import type { BinanceRequest } from "../requests/binance-request.ts";
import type { Parameters } from "../requests/parameters.ts";
import { amountNote } from "./client-order-ids.ts";
import { openFormerId } from "./order-queries.ts";
import {
  clientOrderIdOf,
  NOT_WORKING,
  type OrderAt,
  type OrderBody,
  orderBody,
  SELF_TRADE_MODES,
  SIDES,
  TIMES_IN_FORCE,
} from "./order-form.ts";
import { toBotOrderId } from "./order-ids.ts";
import { ORDER_LISTS } from "@lockstep/domain/exchange/exchange-versions";

/** Prices have 31 bits. */
export const PRICE_TICKS_MAX: number = 2 ** 31 - 2;

type Kind = Required<Pick<exchange.PlaceOrder, "type" | "postOnly">> & Pick<exchange.PlaceOrder, "trigger">;
type Usual = "type" | "timeInForce" | "selfTradePrevention" | "postOnly";

export type OrderTypeName =
  | "LIMIT"
  | "LIMIT_MAKER"
  | "MARKET"
  | "STOP_LOSS"
  | "STOP_LOSS_LIMIT"
  | "TAKE_PROFIT"
  | "TAKE_PROFIT_LIMIT";

/** Binance's order types in terms of the exchange. */
const KINDS: Readonly<Record<OrderTypeName, Kind>> = {
  LIMIT: { type: "limit", postOnly: false },
  LIMIT_MAKER: { type: "limit", postOnly: true },
  MARKET: { type: "market", postOnly: false },
  STOP_LOSS: { type: "market", postOnly: false, trigger: "stop" },
  STOP_LOSS_LIMIT: { type: "limit", postOnly: false, trigger: "stop" },
  TAKE_PROFIT: { type: "market", postOnly: false, trigger: "takeProfit" },
  TAKE_PROFIT_LIMIT: { type: "limit", postOnly: false, trigger: "takeProfit" },
};
export const ORDER_TYPE_NAMES: readonly string[] = Object.keys(KINDS);

const INVALID_SIDE = new BinanceError(-1117, "Invalid side.");
const INVALID_TYPE = new BinanceError(-1116, "Invalid orderType.");
const INVALID_TIME_IN_FORCE = new BinanceError(-1115, "Invalid timeInForce.");

const OTHER_SELF_TRADE_MODE = new BinanceError(
  -1013,
  "This symbol does not allow the specified self-trade prevention mode.",
);

/** Levels of detail of an answer. */
const RESPONSES = { ACK: "ACK", RESULT: "RESULT", FULL: "FULL" } as const;

export interface NewOrder {
  readonly market: Market;
  readonly symbol: string;
  /**
   * Terms with the exchange's defaults filled in, because answers repeat them. The account is 0 until the order is
   * sent.
   */
  readonly terms: exchange.PlaceOrder & Required<Pick<exchange.PlaceOrder, Usual>>;
  readonly response: keyof typeof RESPONSES;
}

/** `POST order` */
export async function placeOrder(request: BinanceRequest): Promise<object> {
  const order = await readNewOrder(request);
  request.parameters.end();
  return sendOrder(request, order);
}

/** `POST order/test`: validates an order without placing it. */
export async function testOrder(request: BinanceRequest): Promise<object> {
  const { parameters } = request;
  const { market } = await readNewOrder(request);
  const wantsRates = parameters.choice("computeCommissionRates", { TRUE: true, FALSE: false }) ?? false;
  parameters.end();
  if (!wantsRates) return {};
  const { standardCommission, taxCommission, specialCommission, discount } = commissionOf(market);
  return {
    standardCommissionForOrder: standardCommission,
    specialCommissionForOrder: specialCommission,
    taxCommissionForOrder: taxCommission,
    discount,
  };
}

/**
 * @param parameters of the order, if the request has several orders
 * @param type if the request has none, because it never differs
 * @throws BinanceError that names the mistake, before anything is sent
 */
export async function readNewOrder(
  { exchange, parameters: all }: BinanceRequest,
  parameters: Parameters = all,
  type?: OrderTypeName,
): Promise<NewOrder> {
  const symbol = parameters.required("symbol").toUpperCase();
  const market = await exchange.marketNow(symbol);
  parameters.required("side");
  const side = parameters.choice("side", SIDES, INVALID_SIDE)!;
  const kind: Kind = type === undefined ? readKind(parameters) : KINDS[type];
  // Members are assigned, because an object made by spreading is slower in all code that reads it.
  const terms: NewOrder["terms"] = {
    accountId: 0,
    marketId: market.marketId,
    side,
    type: kind.type,
    postOnly: kind.postOnly,
    timeInForce: readTimeInForce(parameters, kind),
    selfTradePrevention:
      parameters.choice("selfTradePreventionMode", SELF_TRADE_MODES, OTHER_SELF_TRADE_MODE) ?? "cancelOldest",
    quantityLots: 0,
  };
  Object.assign(terms, readQuantity(parameters, kind, market));
  if (terms.quoteAmount !== undefined) terms.clientOrderNote = amountNote(terms.quoteAmount);
  if (kind.type === "limit") terms.priceTicks = readTicks(parameters, "price", market);
  if (kind.trigger !== undefined) {
    terms.trigger = kind.trigger;
    Object.assign(terms, await readTrigger(exchange, parameters, market));
  }
  const customFields = parameters.object("customFields");
  if (customFields !== undefined) terms.customFields = customFields as CustomValues;
  const id = parameters.text("newClientOrderId");
  if (id !== undefined) {
    exchange.clientOrderIds.nameOrder(terms, id, parameters.nameOf("newClientOrderId"));
    // A log of version 1 supports neither names nor this field, only numbers.
    // @before exchange 2
    const version = terms.clientOrderName === undefined ? await exchange.probeVersion() : ORDER_LISTS;
    if (version >= ORDER_LISTS) terms.reusesClientOrderId = true;
  }
  const isPlain = kind.trigger === undefined && !kind.postOnly;
  const response = parameters.choice("newOrderRespType", RESPONSES) ?? (isPlain ? "FULL" : "ACK");
  return { market, symbol, terms, response };
}

function readKind(parameters: Parameters): Kind {
  parameters.required("type");
  return parameters.choice("type", KINDS, INVALID_TYPE)!;
}

/** Sends the order, and answers with its immediate executions. */
export async function sendOrder(
  request: BinanceRequest,
  { market, symbol, terms, response }: NewOrder,
  step?: string,
): Promise<object> {
  const { exchange, caller } = request;
  terms.accountId = await request.accountId();
  const ownId = terms.clientOrderName ?? terms.clientOrderId;
  if (ownId?.length === 16) {
    const former = await openFormerId(request, ownId);
    if (former !== undefined) Object.assign(terms, former, { clientOrderName: ownId });
  }
  const key = request.idempotencyKey(step);
  // The time is taken before the command, so that a query for trades since then includes those of this order.
  const transactTime = Math.floor(exchange.nowMs());
  const { body } = await exchange.command(caller, "exchange.place-order", terms, key);
  const { orderId } = body;
  exchange.clientOrderIds.checkNew(terms, orderId);
  const { marketId, accountId, clientOrderNote: note } = terms;
  if (note !== undefined) exchange.clientOrderIds.readNote({ accountId, marketId, orderId, note });
  const clientOrderId = ownId ?? clientOrderIdOf({ orderId });
  if (response === "ACK") {
    return { symbol, orderId: toBotOrderId(orderId), orderListId: -1, clientOrderId, transactTime };
  }
  const result: PlacedOrder = orderBody(placedOrder(terms, body, clientOrderId), market, symbol);
  result.transactTime = transactTime;
  result.workingTime = body.status === "waiting" ? NOT_WORKING : transactTime;
  if (response === "RESULT") return result;
  result.fills = body.fills.map((fill) => fillBody(fill, market));
  return result;
}

interface PlacedOrder extends OrderBody {
  transactTime?: number;
  workingTime?: number;
  fills?: object[];
}

/** Copies member by member: copies of whole objects take a tenth of a request's time. */
function placedOrder(terms: NewOrder["terms"], body: exchange.OrderPlaced, clientOrderId: string): OrderAt {
  const { status, executedLots, quoteAmount } = body;
  const order: Writable<OrderAt> = {
    orderId: body.orderId,
    marketId: terms.marketId,
    clientOrderId,
    status,
    executedLots,
    quoteAmount,
    side: terms.side,
    type: terms.type,
    timeInForce: terms.timeInForce,
    selfTradePrevention: terms.selfTradePrevention,
    postOnly: terms.postOnly,
    // An order by amount has as many lots as it has executed.
    quantityLots: terms.quantityLots === 0 ? executedLots : terms.quantityLots,
    wantedAmount: terms.quoteAmount ?? 0,
  };
  if (terms.priceTicks !== undefined) order.priceTicks = terms.priceTicks;
  if (terms.trigger !== undefined) order.trigger = terms.trigger;
  if (terms.triggerPriceTicks !== undefined) order.triggerPriceTicks = terms.triggerPriceTicks;
  if (terms.visibleLots !== undefined) order.visibleLots = terms.visibleLots;
  if (terms.customFields !== undefined) order.customFields = terms.customFields;
  if (terms.afterOrderId !== undefined) order.isPending = true;
  if (body.reason !== undefined) order.reason = body.reason;
  return order;
}

type Writable<Value> = { -readonly [Name in keyof Value]: Value[Name] };

function fillBody(fill: exchange.OrderPlaced["fills"][number], market: Market): object {
  return {
    price: market.price(fill.priceTicks),
    qty: market.quantity(fill.quantityLots),
    commission: writeAmount(market.quote, fill.feeAmount),
    commissionAsset: market.quote.code,
    tradeId: Number(fill.tradeId),
  };
}

function readTimeInForce(parameters: Parameters, { type, postOnly }: Kind): exchange.TimeInForce {
  if (type === "market") return "immediateOrCancel";
  if (postOnly) return "goodTillCancelled";
  parameters.required("timeInForce");
  return parameters.choice("timeInForce", TIMES_IN_FORCE, INVALID_TIME_IN_FORCE)!;
}

/**
 * Reads an order's quantity in lots, with an iceberg's visible part; or, for a market order, an amount to spend or to
 * earn.
 */
function readQuantity(
  parameters: Parameters,
  { type, trigger }: Kind,
  market: Market,
): Pick<exchange.PlaceOrder, "quantityLots" | "visibleLots" | "quoteAmount"> {
  if (type === "market" && trigger === undefined) {
    const amount = parameters.text("quoteOrderQty");
    if (amount !== undefined) {
      const quoteAmount = readUnits("quoteOrderQty", amount, "NOTIONAL", (text) =>
        readAmount(market.quote, text),
      );
      return { quantityLots: 0, quoteAmount };
    }
    if (parameters.text("quantity") === undefined) {
      throw missingBoth(parameters.nameOf("quantity"), parameters.nameOf("quoteOrderQty"));
    }
  }
  const quantityLots = readLots(parameters, "quantity", market);
  const isIceberg = type === "limit" && parameters.text("icebergQty") !== undefined;
  return isIceberg
    ? { quantityLots, visibleLots: readLots(parameters, "icebergQty", market) }
    : { quantityLots };
}

/** Reads the price that triggers the order, or its distance from the last price, in hundredths of a percent. */
async function readTrigger(
  exchange: Exchange,
  parameters: Parameters,
  market: Market,
): Promise<Pick<exchange.PlaceOrder, "triggerPriceTicks" | "trailingTicks">> {
  const delta = parameters.whole("trailingDelta");
  if (delta === undefined) {
    if (parameters.text("stopPrice") === undefined) {
      throw missingBoth(parameters.nameOf("stopPrice"), parameters.nameOf("trailingDelta"));
    }
    return { triggerPriceTicks: readTicks(parameters, "stopPrice", market) };
  }
  if (delta < TRAILING_DELTA_MIN || delta > TRAILING_DELTA_MAX) {
    throw filterFailure("TRAILING_DELTA", `it takes ${TRAILING_DELTA_MIN} to ${TRAILING_DELTA_MAX}`);
  }
  const { marketId } = market;
  const { lastPriceTicks } = await exchange.query(ANONYMOUS, "exchange.market", { marketId });
  return { trailingTicks: Math.max(1, Math.round((lastPriceTicks * delta) / 10_000)) };
}

function readTicks(parameters: Parameters, name: string, market: Market): number {
  const text = parameters.required(name);
  const own = parameters.nameOf(name);
  checkPlaces(own, text, Math.max(market.quote.decimals, placesOf(market.price(1))));
  const ticks = readUnits(own, text, "PRICE_FILTER", (price) => market.ticks(price));
  if (ticks >= 1 && ticks <= PRICE_TICKS_MAX) return ticks;
  throw filterFailure("PRICE_FILTER", `${name} takes ${market.price(1)} to ${market.price(PRICE_TICKS_MAX)}`);
}

export function readLots(parameters: Parameters, name: string, market: Market): number {
  const text = parameters.required(name);
  const own = parameters.nameOf(name);
  checkPlaces(own, text, market.base.decimals);
  const lots = readUnits(own, text, "LOT_SIZE", (quantity) => market.lots(quantity));
  const { minimumQuantityLots: min, maximumQuantityLots: max } = market.terms;
  if (lots >= min && lots <= max) return lots;
  throw filterFailure("LOT_SIZE", `${name} takes ${market.quantity(min)} to ${market.quantity(max)}`);
}

/** Refuses a number with more decimal places than its asset. Zeros at the end do not count. */
function checkPlaces(name: string, text: string, placesMax: number): void {
  if (placesOf(text) > placesMax) {
    throw new BinanceError(-1111, `Parameter '${name}' has too much precision.`);
  }
}

const placesOf = (text: string): number => withoutTrailingZeros(text).split(".")[1]?.length ?? 0;

function readUnits(name: string, text: string, filter: string, read: (text: string) => number): number {
  if (!DECIMAL.test(text)) throw illegal(name, DECIMAL.source);
  try {
    return read(text);
  } catch (error) {
    if (error instanceof UnitError) throw filterFailure(filter, error.message);
    throw error;
  }
}

/** Smallest distance of a trailing order, in hundredths of a percent. */
export const TRAILING_DELTA_MIN = 10;
export const TRAILING_DELTA_MAX = 2_000;

const DECIMAL = /^([0-9]{1,20})(\.[0-9]{1,20})?$/;
