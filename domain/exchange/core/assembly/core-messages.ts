// Generated from the contract "exchange" by `npm run generate`. Do not edit.
import { publish, reply } from "./output";

export enum Side {
  Buy = 0,
  Sell = 1,
}

export enum OrderType {
  Limit = 0,
  Market = 1,
}

export enum TimeInForce {
  GoodTillCancelled = 0,
  ImmediateOrCancel = 1,
  FillOrKill = 2,
  GoodTillDate = 3,
}

export enum SelfTradePrevention {
  None = 0,
  CancelNewest = 1,
  CancelOldest = 2,
  CancelBoth = 3,
  Decrement = 4,
}

export enum Trigger {
  Stop = 0,
  TakeProfit = 1,
}

export enum Validity {
  Day = 0,
  Opening = 1,
  Closing = 2,
}

export enum CancelCondition {
  New = 0,
  PartlyFilled = 1,
}

export enum OrderStatus {
  Open = 0,
  PartlyFilled = 1,
  Filled = 2,
  Cancelled = 3,
  Expired = 4,
  Waiting = 5,
}

export enum CancelReason {
  Requested = 0,
  Operator = 1,
  ImmediateOrCancel = 2,
  FillOrKill = 3,
  NoLiquidity = 4,
  SelfTrade = 5,
  Amended = 6,
  MatchLimit = 7,
  Refused = 8,
  NotRenewed = 9,
  Replaced = 10,
  Disconnected = 12,
  Linked = 11,
}

export enum Liquidity {
  Maker = 0,
  Taker = 1,
}

/** Places an order. Repeating it with the same client order id and content returns the first result. */
@unmanaged
export class PlaceOrder {
  /** True if a message is this command without fields of later versions, from a caller with one of its roles. */
  static isAt(message: usize, roles: i32): bool {
    const isThis = load<i32>(message) == 131109 && load<u16>(message, 4) == 2;
    return isThis && (roles & 7) != 0;
  }
  /** The same for a message with fields of later versions, which this class does not read. */
  static isLongerAt(message: usize, roles: i32): bool {
    const isThis = load<u16>(message, 2) == 2 && load<u16>(message, 4) == 2;
    return isThis && load<u16>(message) > 37 && (roles & 7) != 0;
  }
  /** the account */
  get accountId(): i32 {
    return i32.load(changetype<usize>(this), 8);
  }
  /** the market */
  get marketId(): i32 {
    return i32.load(changetype<usize>(this), 12);
  }
  /** buy or sell */
  get side(): i32 {
    return i32.load8_u(changetype<usize>(this), 16);
  }
  /** limit or market */
  get type(): i32 {
    return i32.load8_u(changetype<usize>(this), 17);
  }
  /** time in force; market orders are immediate-or-cancel (IOC) or fill-or-kill (FOK) */
  get timeInForce(): i32 {
    return i32.load8_u(changetype<usize>(this), 18);
  }
  /** self-trade prevention mode */
  get selfTradePrevention(): i32 {
    return i32.load8_u(changetype<usize>(this), 19);
  }
  /** true to reject the order if it would trade immediately */
  get postOnly(): i32 {
    return i32.load8_u(changetype<usize>(this), 20);
  }
  /** client's id of the order, unique in the account, not 0 */
  get clientOrderId(): i64 {
    return i64.load(changetype<usize>(this), 21);
  }
  get hasClientOrderId(): bool {
    return i64.load(changetype<usize>(this), 21) != -1;
  }
  /** limit price; absent for market orders (ticks) */
  get priceTicks(): i32 {
    return i32.load(changetype<usize>(this), 29);
  }
  get hasPriceTicks(): bool {
    return i32.load(changetype<usize>(this), 29) != -1;
  }
  /** quantity (lots) */
  get quantityLots(): i32 {
    return i32.load(changetype<usize>(this), 33);
  }
  /** expiry of a good-till-date order, or of a market order with a trigger (microseconds since 1970) */
  get expiresAtUs(): i64 {
    return i64.load(changetype<usize>(this), 37);
  }
  get hasExpiresAtUs(): bool {
    return i64.load(changetype<usize>(this), 37) != -1;
  }
}

/** Places an order. Repeating it with the same client order id and content returns the first result. */
@unmanaged
export class PlaceOrderLater {
  /** True if a message is this command without fields of later versions, from a caller with one of its roles. */
  static isAt(message: usize, roles: i32): bool {
    const isThis = load<i32>(message) == 131253 && load<u16>(message, 4) == 2;
    return isThis && (roles & 7) != 0;
  }
  /** The same for a message with fields of later versions, which this class does not read. */
  static isLongerAt(message: usize, roles: i32): bool {
    const isThis = load<u16>(message, 2) == 2 && load<u16>(message, 4) == 2;
    return isThis && load<u16>(message) > 181 && (roles & 7) != 0;
  }
  /** the account */
  get accountId(): i32 {
    return i32.load(changetype<usize>(this), 8);
  }
  /** the market */
  get marketId(): i32 {
    return i32.load(changetype<usize>(this), 12);
  }
  /** buy or sell */
  get side(): i32 {
    return i32.load8_u(changetype<usize>(this), 16);
  }
  /** limit or market */
  get type(): i32 {
    return i32.load8_u(changetype<usize>(this), 17);
  }
  /** time in force; market orders are immediate-or-cancel (IOC) or fill-or-kill (FOK) */
  get timeInForce(): i32 {
    return i32.load8_u(changetype<usize>(this), 18);
  }
  /** self-trade prevention mode */
  get selfTradePrevention(): i32 {
    return i32.load8_u(changetype<usize>(this), 19);
  }
  /** true to reject the order if it would trade immediately */
  get postOnly(): i32 {
    return i32.load8_u(changetype<usize>(this), 20);
  }
  /** client's id of the order, unique in the account, not 0 */
  get clientOrderId(): i64 {
    return i64.load(changetype<usize>(this), 21);
  }
  get hasClientOrderId(): bool {
    return i64.load(changetype<usize>(this), 21) != -1;
  }
  /** limit price; absent for market orders (ticks) */
  get priceTicks(): i32 {
    return i32.load(changetype<usize>(this), 29);
  }
  get hasPriceTicks(): bool {
    return i32.load(changetype<usize>(this), 29) != -1;
  }
  /** quantity (lots) */
  get quantityLots(): i32 {
    return i32.load(changetype<usize>(this), 33);
  }
  /** expiry of a good-till-date order, or of a market order with a trigger (microseconds since 1970) */
  get expiresAtUs(): i64 {
    return i64.load(changetype<usize>(this), 37);
  }
  get hasExpiresAtUs(): bool {
    return i64.load(changetype<usize>(this), 37) != -1;
  }
  /** kind of price movement that the order waits for; absent: it does not wait */
  get trigger(): i32 {
    return i32.load8_u(changetype<usize>(this), 45);
  }
  get hasTrigger(): bool {
    return load<u16>(changetype<usize>(this)) >= 38 && i32.load8_u(changetype<usize>(this), 45) != 255;
  }
  /** last price that triggers the order (ticks) */
  get triggerPriceTicks(): i32 {
    return i32.load(changetype<usize>(this), 46);
  }
  get hasTriggerPriceTicks(): bool {
    return load<u16>(changetype<usize>(this)) >= 42 && i32.load(changetype<usize>(this), 46) != -1;
  }
  /** distance at which the trigger price trails the last price; it never moves back (ticks) */
  get trailingTicks(): i32 {
    return i32.load(changetype<usize>(this), 50);
  }
  get hasTrailingTicks(): bool {
    return load<u16>(changetype<usize>(this)) >= 46 && i32.load(changetype<usize>(this), 50) != -1;
  }
  /** visible quantity of an iceberg order; each refill joins the back of the queue at its price; absent: all (lots) */
  get visibleLots(): i32 {
    return i32.load(changetype<usize>(this), 54);
  }
  get hasVisibleLots(): bool {
    return load<u16>(changetype<usize>(this)) >= 50 && i32.load(changetype<usize>(this), 54) != -1;
  }
  /** part of the day in which the order is valid; absent: all */
  get validFor(): i32 {
    return i32.load8_u(changetype<usize>(this), 58);
  }
  get hasValidFor(): bool {
    return load<u16>(changetype<usize>(this)) >= 51 && i32.load8_u(changetype<usize>(this), 58) != 255;
  }
  /** quote amount of a market order, instead of a quantity (which is then 0): the amount to spend, fee included, or to sell for (minor units of the quote asset) */
  get quoteAmount(): i64 {
    return i64.load(changetype<usize>(this), 59);
  }
  get hasQuoteAmount(): bool {
    return load<u16>(changetype<usize>(this)) >= 59 && i64.load(changetype<usize>(this), 59) != -1;
  }
  /** open order of the account in this market; when either order trades, the other is cancelled (one-cancels-the-other, OCO) */
  get insteadOfOrderId(): i64 {
    return i64.load(changetype<usize>(this), 67);
  }
  get hasInsteadOfOrderId(): bool {
    return load<u16>(changetype<usize>(this)) >= 67 && i64.load(changetype<usize>(this), 67) != -1;
  }
  /** open order of the account in this market; the new order waits until that one is filled, and is cancelled if that one closes unfilled (one-triggers-the-other, OTO) */
  get afterOrderId(): i64 {
    return i64.load(changetype<usize>(this), 75);
  }
  get hasAfterOrderId(): bool {
    return load<u16>(changetype<usize>(this)) >= 75 && i64.load(changetype<usize>(this), 75) != -1;
  }
  /** client's name for the order, besides its id; the account's owner sees both */
  get clientOrderNameAt(): usize {
    return changetype<usize>(this) + 83;
  }
  get hasClientOrderName(): bool {
    return load<u16>(changetype<usize>(this)) >= 111 && i32.load8_u(changetype<usize>(this), 83) != 0;
  }
  /** client's note on the order; the account's owner sees it */
  get clientOrderNoteAt(): usize {
    return changetype<usize>(this) + 119;
  }
  get hasClientOrderNote(): bool {
    return load<u16>(changetype<usize>(this)) >= 175 && i32.load8_u(changetype<usize>(this), 119) != 0;
  }
  /** true to accept the client order id of a closed order; absent: an id stays taken for ten minutes after its order has closed */
  get reusesClientOrderId(): i32 {
    return i32.load8_u(changetype<usize>(this), 183);
  }
  get hasReusesClientOrderId(): bool {
    return load<u16>(changetype<usize>(this)) >= 176 && i32.load8_u(changetype<usize>(this), 183) != 255;
  }
  /** activation price of a trailing order: a sell waits for a rise to it, a buy for a fall; absent: it trails immediately (ticks) */
  get trailsFromPriceTicks(): i32 {
    return i32.load(changetype<usize>(this), 184);
  }
  get hasTrailsFromPriceTicks(): bool {
    return load<u16>(changetype<usize>(this)) >= 180 && i32.load(changetype<usize>(this), 184) != -1;
  }
  /** side of the book whose best price triggers the order: buy for the best bid, sell for the best offer; absent: the last trade's price does */
  get triggerSide(): i32 {
    return i32.load8_u(changetype<usize>(this), 188);
  }
  get hasTriggerSide(): bool {
    return load<u16>(changetype<usize>(this)) >= 181 && i32.load8_u(changetype<usize>(this), 188) != 255;
  }
  get customFieldsLength(): i32 {
    const at = changetype<usize>(this);
    return load<u16>(at, 6) < 4 ? 0 : load<i32>(at + load<u16>(at), 8);
  }
}

/** Cancels the open quantity of an order. Give exactly one of its two ids. */
@unmanaged
export class CancelOrder {
  /** True if a message is this command without fields of later versions, from a caller with one of its roles. */
  static isAt(message: usize, roles: i32): bool {
    const isThis = load<i32>(message) == 196628 && load<u16>(message, 4) == 2;
    return isThis && (roles & 7) != 0;
  }
  /** The same for a message with fields of later versions, which this class does not read. */
  static isLongerAt(message: usize, roles: i32): bool {
    const isThis = load<u16>(message, 2) == 3 && load<u16>(message, 4) == 2;
    return isThis && load<u16>(message) > 20 && (roles & 7) != 0;
  }
  /** the account */
  get accountId(): i32 {
    return i32.load(changetype<usize>(this), 8);
  }
  /** exchange's id of the order */
  get orderId(): i64 {
    return i64.load(changetype<usize>(this), 12);
  }
  get hasOrderId(): bool {
    return i64.load(changetype<usize>(this), 12) != -1;
  }
  /** client's id of the order, unique in the account, not 0 */
  get clientOrderId(): i64 {
    return i64.load(changetype<usize>(this), 20);
  }
  get hasClientOrderId(): bool {
    return i64.load(changetype<usize>(this), 20) != -1;
  }
}

/** Cancels the open quantity of an order. Give exactly one of its two ids. */
@unmanaged
export class CancelOrderLater {
  /** True if a message is this command without fields of later versions, from a caller with one of its roles. */
  static isAt(message: usize, roles: i32): bool {
    const isThis = load<i32>(message) == 196633 && load<u16>(message, 4) == 2;
    return isThis && (roles & 7) != 0;
  }
  /** The same for a message with fields of later versions, which this class does not read. */
  static isLongerAt(message: usize, roles: i32): bool {
    const isThis = load<u16>(message, 2) == 3 && load<u16>(message, 4) == 2;
    return isThis && load<u16>(message) > 25 && (roles & 7) != 0;
  }
  /** the account */
  get accountId(): i32 {
    return i32.load(changetype<usize>(this), 8);
  }
  /** exchange's id of the order */
  get orderId(): i64 {
    return i64.load(changetype<usize>(this), 12);
  }
  get hasOrderId(): bool {
    return i64.load(changetype<usize>(this), 12) != -1;
  }
  /** client's id of the order, unique in the account, not 0 */
  get clientOrderId(): i64 {
    return i64.load(changetype<usize>(this), 20);
  }
  get hasClientOrderId(): bool {
    return i64.load(changetype<usize>(this), 20) != -1;
  }
  /** condition for the cancellation; absent for none */
  get onlyWhen(): i32 {
    return i32.load8_u(changetype<usize>(this), 28);
  }
  get hasOnlyWhen(): bool {
    return load<u16>(changetype<usize>(this)) >= 21 && i32.load8_u(changetype<usize>(this), 28) != 255;
  }
  /** market of the order; the command is rejected if the order is in another one */
  get marketId(): i32 {
    return i32.load(changetype<usize>(this), 29);
  }
  get hasMarketId(): bool {
    return load<u16>(changetype<usize>(this)) >= 25 && i32.load(changetype<usize>(this), 29) != -1;
  }
}

/** Amends the price and quantity of an open order. Reducing the quantity at the same price keeps its priority. */
@unmanaged
export class AmendOrder {
  /** True if a message is this command without fields of later versions, from a caller with one of its roles. */
  static isAt(message: usize, roles: i32): bool {
    const isThis = load<i32>(message) == 327708 && load<u16>(message, 4) == 2;
    return isThis && (roles & 7) != 0;
  }
  /** The same for a message with fields of later versions, which this class does not read. */
  static isLongerAt(message: usize, roles: i32): bool {
    const isThis = load<u16>(message, 2) == 5 && load<u16>(message, 4) == 2;
    return isThis && load<u16>(message) > 28 && (roles & 7) != 0;
  }
  /** the account */
  get accountId(): i32 {
    return i32.load(changetype<usize>(this), 8);
  }
  /** exchange's id of the order */
  get orderId(): i64 {
    return i64.load(changetype<usize>(this), 12);
  }
  get hasOrderId(): bool {
    return i64.load(changetype<usize>(this), 12) != -1;
  }
  /** client's id of the order, unique in the account, not 0 */
  get clientOrderId(): i64 {
    return i64.load(changetype<usize>(this), 20);
  }
  get hasClientOrderId(): bool {
    return i64.load(changetype<usize>(this), 20) != -1;
  }
  /** new limit price; absent to keep it (ticks) */
  get priceTicks(): i32 {
    return i32.load(changetype<usize>(this), 28);
  }
  get hasPriceTicks(): bool {
    return i32.load(changetype<usize>(this), 28) != -1;
  }
  /** new total quantity, including the executed part (lots) */
  get quantityLots(): i32 {
    return i32.load(changetype<usize>(this), 32);
  }
}

/** Amends the price and quantity of an open order. Reducing the quantity at the same price keeps its priority. */
@unmanaged
export class AmendOrderLater {
  /** True if a message is this command without fields of later versions, from a caller with one of its roles. */
  static isAt(message: usize, roles: i32): bool {
    const isThis = load<i32>(message) == 327732 && load<u16>(message, 4) == 2;
    return isThis && (roles & 7) != 0;
  }
  /** The same for a message with fields of later versions, which this class does not read. */
  static isLongerAt(message: usize, roles: i32): bool {
    const isThis = load<u16>(message, 2) == 5 && load<u16>(message, 4) == 2;
    return isThis && load<u16>(message) > 52 && (roles & 7) != 0;
  }
  /** the account */
  get accountId(): i32 {
    return i32.load(changetype<usize>(this), 8);
  }
  /** exchange's id of the order */
  get orderId(): i64 {
    return i64.load(changetype<usize>(this), 12);
  }
  get hasOrderId(): bool {
    return i64.load(changetype<usize>(this), 12) != -1;
  }
  /** client's id of the order, unique in the account, not 0 */
  get clientOrderId(): i64 {
    return i64.load(changetype<usize>(this), 20);
  }
  get hasClientOrderId(): bool {
    return i64.load(changetype<usize>(this), 20) != -1;
  }
  /** new limit price; absent to keep it (ticks) */
  get priceTicks(): i32 {
    return i32.load(changetype<usize>(this), 28);
  }
  get hasPriceTicks(): bool {
    return i32.load(changetype<usize>(this), 28) != -1;
  }
  /** new total quantity, including the executed part (lots) */
  get quantityLots(): i32 {
    return i32.load(changetype<usize>(this), 32);
  }
  /** new expiry of a good-till-date order; absent to keep it (microseconds since 1970) */
  get expiresAtUs(): i64 {
    return i64.load(changetype<usize>(this), 36);
  }
  get hasExpiresAtUs(): bool {
    return load<u16>(changetype<usize>(this)) >= 36 && i64.load(changetype<usize>(this), 36) != -1;
  }
  /** new trigger price of an untriggered order; absent to keep it (ticks) */
  get triggerPriceTicks(): i32 {
    return i32.load(changetype<usize>(this), 44);
  }
  get hasTriggerPriceTicks(): bool {
    return load<u16>(changetype<usize>(this)) >= 40 && i32.load(changetype<usize>(this), 44) != -1;
  }
  /** new distance of a trailing order to the best price since its placement; absent to keep it (ticks) */
  get trailingTicks(): i32 {
    return i32.load(changetype<usize>(this), 48);
  }
  get hasTrailingTicks(): bool {
    return load<u16>(changetype<usize>(this)) >= 44 && i32.load(changetype<usize>(this), 48) != -1;
  }
  /** new activation price of a trailing order that is not active yet; absent to keep it (ticks) */
  get trailsFromPriceTicks(): i32 {
    return i32.load(changetype<usize>(this), 52);
  }
  get hasTrailsFromPriceTicks(): bool {
    return load<u16>(changetype<usize>(this)) >= 48 && i32.load(changetype<usize>(this), 52) != -1;
  }
  /** market of the order; the command is rejected if the order is in another one */
  get marketId(): i32 {
    return i32.load(changetype<usize>(this), 56);
  }
  get hasMarketId(): bool {
    return load<u16>(changetype<usize>(this)) >= 52 && i32.load(changetype<usize>(this), 56) != -1;
  }
}

/** first 1,000 trades of the immediate execution; a repeated command returns them while the exchange remembers them */
@unmanaged
export class OrderPlacedFills {
  /** number of the trade in its market, from 1 */
  set tradeId(value: i64) {
    i64.store(changetype<usize>(this), value, 0);
  }
  /** price (ticks) */
  set priceTicks(value: i32) {
    i32.store(changetype<usize>(this), value, 8);
  }
  /** quantity (lots) */
  set quantityLots(value: i32) {
    i32.store(changetype<usize>(this), value, 12);
  }
  /** price times quantity (minor units of the quote asset) */
  set quoteAmount(value: i64) {
    i64.store(changetype<usize>(this), value, 16);
  }
  /** fee charged (minor units of the quote asset) */
  set feeAmount(value: i64) {
    i64.store(changetype<usize>(this), value, 24);
  }
}

/** Result of the order's immediate execution. */
@unmanaged
export class OrderPlaced {
  static reply(count: i32): OrderPlaced {
    const at = reply(56 + 32 * count);
    store<i32>(at, 2687020);
    store<i32>(at, 131074, 4);
    i64.store(at, -1, 16);
    i32.store8(at, -1, 41);
    store<i32>(at, 32 | (count << 16), 52);
    return changetype<OrderPlaced>(at);
  }
  /** exchange's id of the order */
  set orderId(value: i64) {
    i64.store(changetype<usize>(this), value, 8);
  }
  /** client's id of the order, unique in the account, not 0 */
  set clientOrderId(value: i64) {
    i64.store(changetype<usize>(this), value, 16);
  }
  /** price times quantity (minor units of the quote asset) */
  set quoteAmount(value: i64) {
    i64.store(changetype<usize>(this), value, 24);
  }
  /** executed quantity (lots) */
  set executedLots(value: i32) {
    i32.store(changetype<usize>(this), value, 32);
  }
  /** open quantity (lots) */
  set remainingLots(value: i32) {
    i32.store(changetype<usize>(this), value, 36);
  }
  /** status after matching */
  set status(value: i32) {
    i32.store8(changetype<usize>(this), value, 40);
  }
  /** reason for an immediate cancellation; absent if there was none */
  set reason(value: i32) {
    i32.store8(changetype<usize>(this), value, 41);
  }
  /** fee charged (minor units of the quote asset) */
  set feeAmount(value: i64) {
    i64.store(changetype<usize>(this), value, 42);
  }
  /** number of trades that are not listed in the fills */
  set furtherFillCount(value: i32) {
    i32.store16(changetype<usize>(this), value, 50);
  }
  fillsAt(place: i32): OrderPlacedFills {
    return changetype<OrderPlacedFills>(changetype<usize>(this) + 56 + 32 * place);
  }
}

/** first 1,000 trades of the immediate execution; a repeated command returns them while the exchange remembers them */
@unmanaged
export class OrderPlacedLaterFills {
  /** number of the trade in its market, from 1 */
  set tradeId(value: i64) {
    i64.store(changetype<usize>(this), value, 0);
  }
  /** price (ticks) */
  set priceTicks(value: i32) {
    i32.store(changetype<usize>(this), value, 8);
  }
  /** quantity (lots) */
  set quantityLots(value: i32) {
    i32.store(changetype<usize>(this), value, 12);
  }
  /** price times quantity (minor units of the quote asset) */
  set quoteAmount(value: i64) {
    i64.store(changetype<usize>(this), value, 16);
  }
  /** fee charged (minor units of the quote asset) */
  set feeAmount(value: i64) {
    i64.store(changetype<usize>(this), value, 24);
  }
}

/** Result of the order's immediate execution. */
@unmanaged
export class OrderPlacedLater {
  static reply(count: i32, textBytes: i32): OrderPlacedLater {
    const at = reply(60 + 32 * count + textBytes);
    store<i32>(at, 2687020);
    store<i32>(at, 458754, 4);
    i64.store(at, -1, 16);
    i32.store8(at, -1, 41);
    store<i32>(at, 32 | (count << 16), 52);
    store<i32>(at + 60 + 32 * count - 4, textBytes);
    return changetype<OrderPlacedLater>(at);
  }
  lastText(count: i32): usize {
    return changetype<usize>(this) + 60 + 32 * count;
  }
  /** exchange's id of the order */
  set orderId(value: i64) {
    i64.store(changetype<usize>(this), value, 8);
  }
  /** client's id of the order, unique in the account, not 0 */
  set clientOrderId(value: i64) {
    i64.store(changetype<usize>(this), value, 16);
  }
  /** price times quantity (minor units of the quote asset) */
  set quoteAmount(value: i64) {
    i64.store(changetype<usize>(this), value, 24);
  }
  /** executed quantity (lots) */
  set executedLots(value: i32) {
    i32.store(changetype<usize>(this), value, 32);
  }
  /** open quantity (lots) */
  set remainingLots(value: i32) {
    i32.store(changetype<usize>(this), value, 36);
  }
  /** status after matching */
  set status(value: i32) {
    i32.store8(changetype<usize>(this), value, 40);
  }
  /** reason for an immediate cancellation; absent if there was none */
  set reason(value: i32) {
    i32.store8(changetype<usize>(this), value, 41);
  }
  /** fee charged (minor units of the quote asset) */
  set feeAmount(value: i64) {
    i64.store(changetype<usize>(this), value, 42);
  }
  /** number of trades that are not listed in the fills */
  set furtherFillCount(value: i32) {
    i32.store16(changetype<usize>(this), value, 50);
  }
  fillsAt(place: i32): OrderPlacedLaterFills {
    return changetype<OrderPlacedLaterFills>(changetype<usize>(this) + 56 + 32 * place);
  }
}

/** first 1,000 trades of the immediate execution; a repeated command returns them while the exchange remembers them */
@unmanaged
export class AmendConfirmedFills {
  /** number of the trade in its market, from 1 */
  set tradeId(value: i64) {
    i64.store(changetype<usize>(this), value, 0);
  }
  /** price (ticks) */
  set priceTicks(value: i32) {
    i32.store(changetype<usize>(this), value, 8);
  }
  /** quantity (lots) */
  set quantityLots(value: i32) {
    i32.store(changetype<usize>(this), value, 12);
  }
  /** price times quantity (minor units of the quote asset) */
  set quoteAmount(value: i64) {
    i64.store(changetype<usize>(this), value, 16);
  }
  /** fee charged (minor units of the quote asset) */
  set feeAmount(value: i64) {
    i64.store(changetype<usize>(this), value, 24);
  }
}

/** New state of the order. */
@unmanaged
export class AmendConfirmed {
  static reply(count: i32): AmendConfirmed {
    const at = reply(45 + 32 * count);
    store<i32>(at, 2883617);
    store<i32>(at, 196610, 4);
    i32.store8(at, -1, 34);
    i32.store(at, -1, 37);
    store<i32>(at, 32 | (count << 16), 41);
    return changetype<AmendConfirmed>(at);
  }
  /** exchange's id of the order */
  set orderId(value: i64) {
    i64.store(changetype<usize>(this), value, 8);
  }
  /** price (ticks) */
  set priceTicks(value: i32) {
    i32.store(changetype<usize>(this), value, 16);
  }
  /** quantity (lots) */
  set quantityLots(value: i32) {
    i32.store(changetype<usize>(this), value, 20);
  }
  /** executed quantity (lots) */
  set executedLots(value: i32) {
    i32.store(changetype<usize>(this), value, 24);
  }
  /** open quantity (lots) */
  set remainingLots(value: i32) {
    i32.store(changetype<usize>(this), value, 28);
  }
  /** status after matching */
  set status(value: i32) {
    i32.store8(changetype<usize>(this), value, 32);
  }
  /** true if the order kept its priority */
  set keptPriority(value: i32) {
    i32.store8(changetype<usize>(this), value, 33);
  }
  /** reason for the cancellation; absent if there was none */
  set reason(value: i32) {
    i32.store8(changetype<usize>(this), value, 34);
  }
  /** number of trades that are not listed in the fills */
  set furtherFillCount(value: i32) {
    i32.store16(changetype<usize>(this), value, 35);
  }
  /** trigger price of an untriggered order; absent for others (ticks) */
  set triggerPriceTicks(value: i32) {
    i32.store(changetype<usize>(this), value, 37);
  }
  fillsAt(place: i32): AmendConfirmedFills {
    return changetype<AmendConfirmedFills>(changetype<usize>(this) + 45 + 32 * place);
  }
}

/** The price or the quantity of an order has changed. */
@unmanaged
export class OrderAmended {
  static publish(): OrderAmended {
    const at = publish(45);
    store<i32>(at, 4456485);
    store<i32>(at, 65538, 4);
    i64.store(at, -1, 24);
    return changetype<OrderAmended>(at);
  }
  /** the account */
  set accountId(value: i32) {
    i32.store(changetype<usize>(this), value, 8);
  }
  /** the market */
  set marketId(value: i32) {
    i32.store(changetype<usize>(this), value, 12);
  }
  /** exchange's id of the order */
  set orderId(value: i64) {
    i64.store(changetype<usize>(this), value, 16);
  }
  /** client's id of the order, unique in the account, not 0 */
  set clientOrderId(value: i64) {
    i64.store(changetype<usize>(this), value, 24);
  }
  /** price (ticks) */
  set priceTicks(value: i32) {
    i32.store(changetype<usize>(this), value, 32);
  }
  /** quantity (lots) */
  set quantityLots(value: i32) {
    i32.store(changetype<usize>(this), value, 36);
  }
  /** open quantity (lots) */
  set remainingLots(value: i32) {
    i32.store(changetype<usize>(this), value, 40);
  }
  /** true if the order kept its priority */
  set keptPriority(value: i32) {
    i32.store8(changetype<usize>(this), value, 44);
  }
}

/** The price or the quantity of an order has changed. */
@unmanaged
export class OrderAmendedLater {
  static publish(textBytes: i32): OrderAmendedLater {
    const at = publish(51 + textBytes);
    store<i32>(at, 4456487);
    store<i32>(at, 458754, 4);
    i64.store(at, -1, 24);
    i32.store8(at, -1, 45);
    i32.store8(at, -1, 46);
    store<i32>(at + 51 - 4, textBytes);
    return changetype<OrderAmendedLater>(at);
  }
  lastText(): usize {
    return changetype<usize>(this) + 51;
  }
  /** the account */
  set accountId(value: i32) {
    i32.store(changetype<usize>(this), value, 8);
  }
  /** the market */
  set marketId(value: i32) {
    i32.store(changetype<usize>(this), value, 12);
  }
  /** exchange's id of the order */
  set orderId(value: i64) {
    i64.store(changetype<usize>(this), value, 16);
  }
  /** client's id of the order, unique in the account, not 0 */
  set clientOrderId(value: i64) {
    i64.store(changetype<usize>(this), value, 24);
  }
  /** price (ticks) */
  set priceTicks(value: i32) {
    i32.store(changetype<usize>(this), value, 32);
  }
  /** quantity (lots) */
  set quantityLots(value: i32) {
    i32.store(changetype<usize>(this), value, 36);
  }
  /** open quantity (lots) */
  set remainingLots(value: i32) {
    i32.store(changetype<usize>(this), value, 40);
  }
  /** true if the order kept its priority */
  set keptPriority(value: i32) {
    i32.store8(changetype<usize>(this), value, 44);
  }
  /** waiting, if the order is not in the book yet; absent for other orders */
  set status(value: i32) {
    i32.store8(changetype<usize>(this), value, 45);
  }
  /** reason for which a rule has lowered the quantity; absent if the order has the terms that its client or its bracket gave it */
  set reason(value: i32) {
    i32.store8(changetype<usize>(this), value, 46);
  }
}

/** The order is cancelled. */
@unmanaged
export class CancelConfirmed {
  static reply(): CancelConfirmed {
    const at = reply(24);
    store<i32>(at, 2752528);
    store<i32>(at, 65538, 4);
    return changetype<CancelConfirmed>(at);
  }
  /** exchange's id of the order */
  set orderId(value: i64) {
    i64.store(changetype<usize>(this), value, 8);
  }
  /** cancelled quantity (lots) */
  set cancelledLots(value: i32) {
    i32.store(changetype<usize>(this), value, 16);
  }
  /** executed quantity (lots) */
  set executedLots(value: i32) {
    i32.store(changetype<usize>(this), value, 20);
  }
}

/** An order was accepted; the events of its immediate execution follow. */
@unmanaged
export class OrderAccepted {
  static publish(): OrderAccepted {
    const at = publish(53);
    store<i32>(at, 4194349);
    store<i32>(at, 131074, 4);
    i64.store(at, -1, 24);
    i32.store(at, -1, 32);
    i64.store(at, -1, 45);
    return changetype<OrderAccepted>(at);
  }
  /** the account */
  set accountId(value: i32) {
    i32.store(changetype<usize>(this), value, 8);
  }
  /** the market */
  set marketId(value: i32) {
    i32.store(changetype<usize>(this), value, 12);
  }
  /** exchange's id of the order */
  set orderId(value: i64) {
    i64.store(changetype<usize>(this), value, 16);
  }
  /** client's id of the order, unique in the account, not 0 */
  set clientOrderId(value: i64) {
    i64.store(changetype<usize>(this), value, 24);
  }
  /** price (ticks) */
  set priceTicks(value: i32) {
    i32.store(changetype<usize>(this), value, 32);
  }
  /** quantity (lots) */
  set quantityLots(value: i32) {
    i32.store(changetype<usize>(this), value, 36);
  }
  /** buy or sell */
  set side(value: i32) {
    i32.store8(changetype<usize>(this), value, 40);
  }
  /** limit or market */
  set type(value: i32) {
    i32.store8(changetype<usize>(this), value, 41);
  }
  /** time in force */
  set timeInForce(value: i32) {
    i32.store8(changetype<usize>(this), value, 42);
  }
  /** self-trade prevention mode */
  set selfTradePrevention(value: i32) {
    i32.store8(changetype<usize>(this), value, 43);
  }
  /** true if the order may only be a maker */
  set postOnly(value: i32) {
    i32.store8(changetype<usize>(this), value, 44);
  }
  /** expiry of the order (microseconds since 1970) */
  set expiresAtUs(value: i64) {
    i64.store(changetype<usize>(this), value, 45);
  }
}

/** An order was accepted; the events of its immediate execution follow. */
@unmanaged
export class OrderAcceptedLater {
  static publish(textBytes: i32): OrderAcceptedLater {
    const at = publish(62 + textBytes);
    store<i32>(at, 4194350);
    store<i32>(at, 458754, 4);
    i64.store(at, -1, 24);
    i32.store(at, -1, 32);
    i64.store(at, -1, 45);
    i32.store8(at, -1, 53);
    store<i32>(at + 62 - 4, textBytes);
    return changetype<OrderAcceptedLater>(at);
  }
  lastText(): usize {
    return changetype<usize>(this) + 62;
  }
  /** the account */
  set accountId(value: i32) {
    i32.store(changetype<usize>(this), value, 8);
  }
  /** the market */
  set marketId(value: i32) {
    i32.store(changetype<usize>(this), value, 12);
  }
  /** exchange's id of the order */
  set orderId(value: i64) {
    i64.store(changetype<usize>(this), value, 16);
  }
  /** client's id of the order, unique in the account, not 0 */
  set clientOrderId(value: i64) {
    i64.store(changetype<usize>(this), value, 24);
  }
  /** price (ticks) */
  set priceTicks(value: i32) {
    i32.store(changetype<usize>(this), value, 32);
  }
  /** quantity (lots) */
  set quantityLots(value: i32) {
    i32.store(changetype<usize>(this), value, 36);
  }
  /** buy or sell */
  set side(value: i32) {
    i32.store8(changetype<usize>(this), value, 40);
  }
  /** limit or market */
  set type(value: i32) {
    i32.store8(changetype<usize>(this), value, 41);
  }
  /** time in force */
  set timeInForce(value: i32) {
    i32.store8(changetype<usize>(this), value, 42);
  }
  /** self-trade prevention mode */
  set selfTradePrevention(value: i32) {
    i32.store8(changetype<usize>(this), value, 43);
  }
  /** true if the order may only be a maker */
  set postOnly(value: i32) {
    i32.store8(changetype<usize>(this), value, 44);
  }
  /** expiry of the order (microseconds since 1970) */
  set expiresAtUs(value: i64) {
    i64.store(changetype<usize>(this), value, 45);
  }
  /** waiting, if the order is not in the book yet; absent for other orders */
  set status(value: i32) {
    i32.store8(changetype<usize>(this), value, 53);
  }
}

/** An order was partially or completely filled. */
@unmanaged
export class OrderFilled {
  static publish(): OrderFilled {
    const at = publish(78);
    store<i32>(at, 4259910);
    store<i32>(at, 131074, 4);
    i64.store(at, -1, 24);
    return changetype<OrderFilled>(at);
  }
  /** the account */
  set accountId(value: i32) {
    i32.store(changetype<usize>(this), value, 8);
  }
  /** the market */
  set marketId(value: i32) {
    i32.store(changetype<usize>(this), value, 12);
  }
  /** exchange's id of the order */
  set orderId(value: i64) {
    i64.store(changetype<usize>(this), value, 16);
  }
  /** client's id of the order, unique in the account, not 0 */
  set clientOrderId(value: i64) {
    i64.store(changetype<usize>(this), value, 24);
  }
  /** number of the trade in its market, from 1 */
  set tradeId(value: i64) {
    i64.store(changetype<usize>(this), value, 32);
  }
  /** price times quantity (minor units of the quote asset) */
  set quoteAmount(value: i64) {
    i64.store(changetype<usize>(this), value, 40);
  }
  /** fee charged (minor units of the quote asset) */
  set feeAmount(value: i64) {
    i64.store(changetype<usize>(this), value, 48);
  }
  /** price (ticks) */
  set priceTicks(value: i32) {
    i32.store(changetype<usize>(this), value, 56);
  }
  /** quantity (lots) */
  set quantityLots(value: i32) {
    i32.store(changetype<usize>(this), value, 60);
  }
  /** open quantity (lots) */
  set remainingLots(value: i32) {
    i32.store(changetype<usize>(this), value, 64);
  }
  /** buy or sell */
  set side(value: i32) {
    i32.store8(changetype<usize>(this), value, 68);
  }
  /** maker or taker */
  set liquidity(value: i32) {
    i32.store8(changetype<usize>(this), value, 69);
  }
  /** cluster time (microseconds since 1970) */
  set timeUs(value: i64) {
    i64.store(changetype<usize>(this), value, 70);
  }
}

/** An order was partially or completely filled. */
@unmanaged
export class OrderFilledLater {
  static publish(textBytes: i32): OrderFilledLater {
    const at = publish(98 + textBytes);
    store<i32>(at, 4259922);
    store<i32>(at, 458754, 4);
    i64.store(at, -1, 24);
    i64.store(at, -1, 78);
    i32.store(at, -1, 86);
    store<i32>(at + 98 - 4, textBytes);
    return changetype<OrderFilledLater>(at);
  }
  lastText(): usize {
    return changetype<usize>(this) + 98;
  }
  /** the account */
  set accountId(value: i32) {
    i32.store(changetype<usize>(this), value, 8);
  }
  /** the market */
  set marketId(value: i32) {
    i32.store(changetype<usize>(this), value, 12);
  }
  /** exchange's id of the order */
  set orderId(value: i64) {
    i64.store(changetype<usize>(this), value, 16);
  }
  /** client's id of the order, unique in the account, not 0 */
  set clientOrderId(value: i64) {
    i64.store(changetype<usize>(this), value, 24);
  }
  /** number of the trade in its market, from 1 */
  set tradeId(value: i64) {
    i64.store(changetype<usize>(this), value, 32);
  }
  /** price times quantity (minor units of the quote asset) */
  set quoteAmount(value: i64) {
    i64.store(changetype<usize>(this), value, 40);
  }
  /** fee charged (minor units of the quote asset) */
  set feeAmount(value: i64) {
    i64.store(changetype<usize>(this), value, 48);
  }
  /** price (ticks) */
  set priceTicks(value: i32) {
    i32.store(changetype<usize>(this), value, 56);
  }
  /** quantity (lots) */
  set quantityLots(value: i32) {
    i32.store(changetype<usize>(this), value, 60);
  }
  /** open quantity (lots) */
  set remainingLots(value: i32) {
    i32.store(changetype<usize>(this), value, 64);
  }
  /** buy or sell */
  set side(value: i32) {
    i32.store8(changetype<usize>(this), value, 68);
  }
  /** maker or taker */
  set liquidity(value: i32) {
    i32.store8(changetype<usize>(this), value, 69);
  }
  /** cluster time (microseconds since 1970) */
  set timeUs(value: i64) {
    i64.store(changetype<usize>(this), value, 70);
  }
  /** rebate that an extension has paid; absent if there was none (minor units of the quote asset) */
  set rebateAmount(value: i64) {
    i64.store(changetype<usize>(this), value, 78);
  }
  /** quantity that the order has executed so far (lots) */
  set executedLots(value: i32) {
    i32.store(changetype<usize>(this), value, 86);
  }
}

/** The open quantity of an order was cancelled. */
@unmanaged
export class OrderCancelled {
  static publish(): OrderCancelled {
    const at = publish(37);
    store<i32>(at, 4325405);
    store<i32>(at, 65538, 4);
    i64.store(at, -1, 24);
    return changetype<OrderCancelled>(at);
  }
  /** the account */
  set accountId(value: i32) {
    i32.store(changetype<usize>(this), value, 8);
  }
  /** the market */
  set marketId(value: i32) {
    i32.store(changetype<usize>(this), value, 12);
  }
  /** exchange's id of the order */
  set orderId(value: i64) {
    i64.store(changetype<usize>(this), value, 16);
  }
  /** client's id of the order, unique in the account, not 0 */
  set clientOrderId(value: i64) {
    i64.store(changetype<usize>(this), value, 24);
  }
  /** cancelled quantity (lots) */
  set cancelledLots(value: i32) {
    i32.store(changetype<usize>(this), value, 32);
  }
  /** reason for the cancellation */
  set reason(value: i32) {
    i32.store8(changetype<usize>(this), value, 36);
  }
}

/** The open quantity of an order was cancelled. */
@unmanaged
export class OrderCancelledLater {
  static publish(textBytes: i32): OrderCancelledLater {
    const at = publish(45 + textBytes);
    store<i32>(at, 4325409);
    store<i32>(at, 458754, 4);
    i64.store(at, -1, 24);
    i32.store(at, -1, 37);
    store<i32>(at + 45 - 4, textBytes);
    return changetype<OrderCancelledLater>(at);
  }
  lastText(): usize {
    return changetype<usize>(this) + 45;
  }
  /** the account */
  set accountId(value: i32) {
    i32.store(changetype<usize>(this), value, 8);
  }
  /** the market */
  set marketId(value: i32) {
    i32.store(changetype<usize>(this), value, 12);
  }
  /** exchange's id of the order */
  set orderId(value: i64) {
    i64.store(changetype<usize>(this), value, 16);
  }
  /** client's id of the order, unique in the account, not 0 */
  set clientOrderId(value: i64) {
    i64.store(changetype<usize>(this), value, 24);
  }
  /** cancelled quantity (lots) */
  set cancelledLots(value: i32) {
    i32.store(changetype<usize>(this), value, 32);
  }
  /** reason for the cancellation */
  set reason(value: i32) {
    i32.store8(changetype<usize>(this), value, 36);
  }
  /** quantity that the order has executed so far (lots) */
  set executedLots(value: i32) {
    i32.store(changetype<usize>(this), value, 37);
  }
}

/** Two orders have traded. */
@unmanaged
export class TradeExecuted {
  static publish(): TradeExecuted {
    const at = publish(37);
    store<i32>(at, 3997725);
    store<i32>(at, 65538, 4);
    return changetype<TradeExecuted>(at);
  }
  /** the market */
  set marketId(value: i32) {
    i32.store(changetype<usize>(this), value, 8);
  }
  /** price (ticks) */
  set priceTicks(value: i32) {
    i32.store(changetype<usize>(this), value, 12);
  }
  /** number of the trade in its market, from 1 */
  set tradeId(value: i64) {
    i64.store(changetype<usize>(this), value, 16);
  }
  /** cluster time (microseconds since 1970) */
  set timeUs(value: i64) {
    i64.store(changetype<usize>(this), value, 24);
  }
  /** quantity (lots) */
  set quantityLots(value: i32) {
    i32.store(changetype<usize>(this), value, 32);
  }
  /** side of the incoming order */
  set takerSide(value: i32) {
    i32.store8(changetype<usize>(this), value, 36);
  }
}

/** New state of a price level; a quantity of 0 removes the level. */
@unmanaged
export class BookLevelChanged {
  static publish(): BookLevelChanged {
    const at = publish(37);
    store<i32>(at, 4063261);
    store<i32>(at, 65538, 4);
    return changetype<BookLevelChanged>(at);
  }
  /** the market */
  set marketId(value: i32) {
    i32.store(changetype<usize>(this), value, 8);
  }
  /** price (ticks) */
  set priceTicks(value: i32) {
    i32.store(changetype<usize>(this), value, 12);
  }
  /** number of the last book change in the market, from 1 (changes) */
  set sequence(value: i64) {
    i64.store(changetype<usize>(this), value, 16);
  }
  /** lots of all orders at this price (lots) */
  set quantityLots(value: i64) {
    i64.store(changetype<usize>(this), value, 24);
  }
  /** number of orders at this price */
  set orderCount(value: i32) {
    i32.store(changetype<usize>(this), value, 32);
  }
  /** buy or sell */
  set side(value: i32) {
    i32.store8(changetype<usize>(this), value, 36);
  }
}

/** New best bid and best offer, after the book change with this sequence. */
@unmanaged
export class TopOfBookChanged {
  static publish(): TopOfBookChanged {
    const at = publish(44);
    store<i32>(at, 4128804);
    store<i32>(at, 65538, 4);
    return changetype<TopOfBookChanged>(at);
  }
  /** the market */
  set marketId(value: i32) {
    i32.store(changetype<usize>(this), value, 8);
  }
  /** number of the last book change in the market, from 1 (changes) */
  set sequence(value: i64) {
    i64.store(changetype<usize>(this), value, 12);
  }
  /** best bid; 0 if there is none (ticks) */
  set bidPriceTicks(value: i32) {
    i32.store(changetype<usize>(this), value, 20);
  }
  /** best offer; 0 if there is none (ticks) */
  set offerPriceTicks(value: i32) {
    i32.store(changetype<usize>(this), value, 24);
  }
  /** quantity at the best bid (lots) */
  set bidQuantityLots(value: i64) {
    i64.store(changetype<usize>(this), value, 28);
  }
  /** quantity at the best offer (lots) */
  set offerQuantityLots(value: i64) {
    i64.store(changetype<usize>(this), value, 36);
  }
}

/** Checksum of the book after the change with this sequence, for comparison with a copy. Published with each 4,096th change. */
@unmanaged
export class BookChecked {
  static publish(): BookChecked {
    const at = publish(24);
    store<i32>(at, 7274512);
    store<i32>(at, 131074, 4);
    return changetype<BookChecked>(at);
  }
  /** the market */
  set marketId(value: i32) {
    i32.store(changetype<usize>(this), value, 8);
  }
  /** number of the last book change in the market, from 1 (changes) */
  set sequence(value: i64) {
    i64.store(changetype<usize>(this), value, 12);
  }
  /** CRC-32 of the ten best levels of both sides, as text: bid:lots:offer:lots:bid:lots… */
  set checksum(value: i32) {
    i32.store(changetype<usize>(this), value, 20);
  }
}

/** Client's name for the order with this id; the event of its acceptance follows. */
@unmanaged
export class OrderNamed {
  static publish(): OrderNamed {
    const at = publish(56);
    store<i32>(at, 4849712);
    store<i32>(at, 131074, 4);
    return changetype<OrderNamed>(at);
  }
  /** the account */
  set accountId(value: i32) {
    i32.store(changetype<usize>(this), value, 8);
  }
  /** client's id of the order */
  set clientOrderId(value: i64) {
    i64.store(changetype<usize>(this), value, 12);
  }
  /** client's name for the order */
  get nameAt(): usize {
    return changetype<usize>(this) + 20;
  }
}

/** Client's note on an order; the event of its acceptance follows. */
@unmanaged
export class OrderNoted {
  static publish(): OrderNoted {
    const at = publish(96);
    store<i32>(at, 7405656);
    store<i32>(at, 131074, 4);
    i64.store(at, -1, 24);
    return changetype<OrderNoted>(at);
  }
  /** the account */
  set accountId(value: i32) {
    i32.store(changetype<usize>(this), value, 8);
  }
  /** the market */
  set marketId(value: i32) {
    i32.store(changetype<usize>(this), value, 12);
  }
  /** exchange's id of the order */
  set orderId(value: i64) {
    i64.store(changetype<usize>(this), value, 16);
  }
  /** client's id of the order, unique in the account, not 0 */
  set clientOrderId(value: i64) {
    i64.store(changetype<usize>(this), value, 24);
  }
  /** text as the client has written it */
  get noteAt(): usize {
    return changetype<usize>(this) + 32;
  }
}
