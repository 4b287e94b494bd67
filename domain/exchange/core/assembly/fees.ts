// Fees and holds, as `orders/fees.ts` and `Settlement` explain them. All steps are exact for amounts below 2^53.
import { placedAt, pool } from "./memory";
import { Details, Order } from "./order-records";
import { Market } from "./records";
import { makerFeePpm, takerFeePpm } from "./terms";

const MILLION: f64 = 1_000_000;
const HALF: f64 = 500_000;
/** Bound below which the product of an amount and any rate is exact. */
const SMALL: f64 = 8_589_934_592;
export const AMOUNT_MAX: f64 = 9_007_199_254_740_991;

/** Charges an order the fee of a fill. @returns the fee in minor units of the quote asset */
export function chargeFee(details: Details, notional: f64, ratePpm: i32, roundedUp: bool): f64 {
  if (ratePpm == 0) return 0;
  const millions = notional < SMALL ? 0 : wholeMillions(notional);
  const parts = (notional - millions * MILLION) * ratePpm + details.feeResidual;
  const whole = wholeMillions(parts);
  let fee = millions * ratePpm + whole;
  let residual = parts - whole * MILLION;
  const isUp = roundedUp ? residual > 0 : residual > HALF || (residual == HALF && isOdd(details.fee + fee));
  if (isUp) {
    fee += 1;
    residual -= MILLION;
  }
  details.feeResidual = <i32>residual;
  details.fee += fee;
  return fee;
}

/** Returns the fee that `chargeFee` charges for the first fill of an order. */
export function feeOf(notional: f64, ratePpm: i32, roundedUp: bool): f64 {
  if (ratePpm == 0) return 0;
  const millions = notional < SMALL ? 0 : wholeMillions(notional);
  const parts = (notional - millions * MILLION) * ratePpm;
  const whole = wholeMillions(parts);
  const fee = millions * ratePpm + whole;
  const residual = parts - whole * MILLION;
  const isUp = roundedUp ? residual > 0 : residual > HALF || (residual == HALF && isOdd(fee));
  return isUp ? fee + 1 : fee;
}

/** True if the fees of an order are rounded up, as since version 2. */
export function isRoundedUp(order: Order): bool {
  return pool().hasUntimed == 0 || placedAt(order) != 0;
}

/** Largest sum of fees that fills with this notional in total can have. */
function worstFee(notional: f64, ratePpm: i32): f64 {
  if (ratePpm == 0) return 0;
  const millions = notional < SMALL ? 0 : wholeMillions(notional);
  return millions * ratePpm + wholeMillions((notional - millions * MILLION) * ratePpm) + 1;
}

/**
 * Divides by a million and rounds down. A division would take three times as long as the product, which may be one too
 * high or too low.
 */
function wholeMillions(amount: f64): f64 {
  const about = Math.floor(amount * 0.000_001);
  const rest = amount - about * MILLION;
  if (rest < 0) return about - 1;
  return rest < MILLION ? about : about + 1;
}

/** Price times quantity in minor units of the quote asset. */
export function notionalOf(market: Market, price: i32, quantity: i32): f64 {
  const ticks = <f64>price * quantity;
  return ticks > AMOUNT_MAX ? ticks : ticks * market.tickSize;
}

/** Amount that an order must hold for its open lots. */
export function needOf(account: i32, market: Market, isBuy: bool, price: i32, quantity: i32): f64 {
  return needFor(account, market, isBuy, notionalOf(market, price, quantity), quantity);
}

/** Amount that an order must hold for lots with this notional. */
export function needFor(account: i32, market: Market, isBuy: bool, notional: f64, quantity: i32): f64 {
  if (!isBuy) return quantity * market.lotSize;
  return notional + worstFee(notional, max(makerFeePpm(account, market), takerFeePpm(account, market)));
}

function isOdd(amount: f64): bool {
  return (<i64>amount & 1) != 0;
}
