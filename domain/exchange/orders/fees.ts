import type { Order } from "./order.ts";

const MILLION = 1_000_000;
const HALF = MILLION / 2;

/** What an order has paid so far: an `Order`, or figures that stand for one. */
export type Charged = Pick<Order, "fee" | "feeResidual" | "placedAt">;

/**
 * Charges an order the fee of a fill. All fees of an order together are its exact fee rounded up, however
 * many fills there were: the surplus of one rounding is taken off the next fee. So many small fills cost as
 * much as one large one, the worst case is known when the order is placed, and cutting an order into pieces
 * never saves a fee. (Orders from before version 2 are rounded half to even, as when their money was
 * held.)
 *
 * All steps are exact for any notional below 2^53.
 *
 * @param notional notional of the fill, in minor units of the quote asset
 * @param ratePpm millionths of the notional, at most a million
 * @returns the fee of this fill in minor units of the quote asset, at most notional + 1
 */
export function chargeOrder(order: Charged, notional: number, ratePpm: number): number {
  if (ratePpm === 0) return 0;
  const millions = Math.floor(notional / MILLION);
  // Millionths below the whole part, with the residual: from -999,999 to a million millions.
  const parts = (notional - millions * MILLION) * ratePpm + order.feeResidual;
  const whole = Math.floor(parts / MILLION);
  let fee = millions * ratePpm + whole;
  let residual = parts - whole * MILLION;
  const isUp = roundsFeesUp(order)
    ? residual > 0
    : residual > HALF || (residual === HALF && (order.fee + fee) % 2 !== 0);
  if (isUp) {
    fee++;
    residual -= MILLION;
  }
  order.fee += fee;
  order.feeResidual = residual;
  return fee;
}

/**
 * Returns the sum of the fees that `chargeOrder` has charged for fills with this notional in total, at one
 * rate.
 */
export function feeOf(notional: number, ratePpm: number, roundedUp: boolean): number {
  const millions = Math.floor(notional / MILLION);
  const parts = (notional - millions * MILLION) * ratePpm;
  const whole = millions * ratePpm + Math.floor(parts / MILLION);
  const residual = parts % MILLION;
  const isUp = roundedUp ? residual > 0 : residual > HALF || (residual === HALF && whole % 2 !== 0);
  return isUp ? whole + 1 : whole;
}

/** True if the fees of an order are rounded up; they are not before version 2, whose orders have no time. */
export function roundsFeesUp({ placedAt }: Pick<Order, "placedAt">): boolean {
  return placedAt !== 0;
}

/**
 * Returns the largest sum of fees that fills with this notional in total can have, whatever was carried over:
 * it includes one rounding up, and the half unit that an earlier fill may have been charged too little.
 */
export function worstFee(notional: number, ratePpm: number): number {
  if (ratePpm === 0) return 0;
  const millions = Math.floor(notional / MILLION);
  return millions * ratePpm + Math.floor(((notional - millions * MILLION) * ratePpm) / MILLION) + 1;
}

/** Returns the largest amount that can be spent if the fee is paid out of the same amount. */
export function withoutFee(amount: number, ratePpm: number): number {
  let spend = Math.floor(amount / (1 + ratePpm / MILLION));
  while (spend > 0 && spend + worstFee(spend, ratePpm) > amount) spend--;
  while (spend + 1 + worstFee(spend + 1, ratePpm) <= amount) spend++;
  return spend;
}
