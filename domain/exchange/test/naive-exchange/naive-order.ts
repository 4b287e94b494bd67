import {
  MarketPhase,
  OrderType,
  type SelfTradePrevention,
  Side,
  TimeInForce,
  Trigger,
  Validity,
} from "../../exchange-messages.ts";

export interface NaiveOrder {
  serial: number;
  accountId: number;
  marketId: number;
  side: Side;
  type: OrderType;
  timeInForce: TimeInForce;
  prevention: SelfTradePrevention;
  postOnly: boolean;
  price: number;
  quantity: number;
  /** Quantity at its placement. */
  firstQuantity: number;
  executed: number;
  remaining: number;
  clientOrderId: number;
  expiresAt: number;
  isExpiryMoved: boolean;
  priority: number;
  /** True if the order is in the book. It is neither open nor closed while it is being matched. */
  open: boolean;
  closed: boolean;
  closedAt: number;
  /** True if its page of prices is charged to this order. */
  holdsPage: boolean;
  held: number;
  /** Exact fee and charged fee, in millionths of a minor unit. */
  exactFee: bigint;
  charged: bigint;
  notional: number;
  /** Trigger of the order, also after its wait; `trailing` is 0 if the price does not move. */
  trigger: Trigger | undefined;
  triggerPrice: number;
  trailing: number;
  waiting: boolean;
  due: boolean;
  /** Number of the market's last trade when the order began to wait for its trigger. */
  waitsFrom: number;
  /** Alternative of the order, and the order that must be filled first. */
  partner: NaiveOrder | undefined;
  parent: NaiveOrder | undefined;
  /** Executed lots of the order that this one was to wait for, if that one was already closed. */
  bought: number;
  /** Part of the day in which the order is valid. */
  validFor: Validity | undefined;
  /** Time of the next check whether the order expires. */
  endsAt: number;
  /** Lots that the book shows at a time, 0 for all; and the lots that are in the book now. */
  visible: number;
  shown: number;
  /** True if the order is a side of its account's quote. */
  isQuote: boolean;
  /** Bracket of which the order is the entry or a bracket leg. */
  bracket: NaiveBracket | undefined;
  isBracketLeg: boolean;
  /** True for a stop that found too few buyers, and waits for the next trade. */
  waitsAgain: boolean;
  /** JSON with the fields of a fork; empty for none. */
  customFields: string;
  asked: string;
  first: object | undefined;
}

/** Fields of an order before it is matched. */
export const UNTOUCHED = {
  executed: 0,
  closed: false,
  holdsPage: false,
  held: 0,
  exactFee: 0n,
  charged: 0n,
  notional: 0,
  due: false,
  partner: undefined,
  bought: 0,
  shown: 0,
  isQuote: false,
};

/** An entry and its bracket legs in pairs of a take-profit order and a stop, the last pair at the end. */
export interface NaiveBracket {
  entry: NaiveOrder;
  covers: NaiveOrder[];
  profitPrice: number;
  stopPrice: number;
  /** Lots without those of busted trades. */
  bought: number;
  sold: number;
  /** True if the client has ended the protection. */
  isEnded: boolean;
}

export function leftOf({ bought, sold }: NaiveBracket): number {
  return Math.max(0, bought - sold);
}

/** Repeats the rule of markets/shown-book.ts. */
export function isShown(_order: NaiveOrder): boolean {
  return true;
}

export function isResting({ timeInForce }: NaiveOrder): boolean {
  return timeInForce === TimeInForce.GoodTillCancelled || timeInForce === TimeInForce.GoodTillDate;
}

export function isTrailing({ trailing, due, parent }: NaiveOrder): boolean {
  return trailing > 0 && !due && parent === undefined;
}

export function waitsForPrice({ due, parent, trigger }: NaiveOrder): boolean {
  return !due && parent === undefined && trigger !== undefined;
}

export function risesFor({ side, trigger }: NaiveOrder): boolean {
  return (side === Side.Buy) === (trigger === Trigger.Stop);
}

/**
 * Order in which waiting orders are cancelled: due, trailing, behind others, for the closing auction, for a
 * rise, for a fall.
 */
export function placeOfWaiting(order: NaiveOrder): number {
  if (order.parent !== undefined) return 2;
  if (order.due) return 0;
  if (order.trailing > 0) return 1;
  if (order.validFor === Validity.Closing) return 3;
  return risesFor(order) ? 4 : 5;
}

/** True if a triggered order enters now; otherwise it waits for the next phase. */
export function comesIn(order: NaiveOrder, phase: MarketPhase, version: number): boolean {
  const { Closed, Halted, LimitOnly, Open } = MarketPhase;
  if (phase === Open) return true;
  if (version < 3 || phase === Closed || phase === Halted) return false;
  return phase === LimitOnly ? order.type === OrderType.Limit : isResting(order);
}

export function crosses(takerSide: Side, limit: number, price: number): boolean {
  return takerSide === Side.Buy ? price <= limit : price >= limit;
}

export function bind(order: NaiveOrder, partner: NaiveOrder | undefined): void {
  if (partner === undefined) return;
  order.partner = partner;
  partner.partner = order;
}

export function moveExpiry(order: NaiveOrder, expiresAt: number): void {
  if (expiresAt === order.expiresAt) return;
  order.expiresAt = expiresAt;
  // A repeated command matches with the first expiry or with any other.
  order.isExpiryMoved = true;
}

/** True if a command repeats the first one. The expiry is not compared after an amendment. */
export function isSame(order: NaiveOrder, asked: string): boolean {
  if (!order.isExpiryMoved) return order.asked === asked;
  const withoutExpiry = (text: string): string => text.replace(/\["expiresAtUs",\d+\],?/, "");
  return withoutExpiry(order.asked) === withoutExpiry(asked);
}

/** Charges a fee, so that all fees of an order together are its exact fee, rounded up. */
export function charge(order: NaiveOrder, notional: bigint, ratePpm: number): bigint {
  order.exactFee += notional * BigInt(ratePpm);
  const rounded = (order.exactFee + 999_999n) / 1_000_000n;
  const fee = rounded - order.charged;
  order.charged = rounded;
  return fee;
}
