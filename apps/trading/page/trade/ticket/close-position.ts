import { type exchange, type LockstepClient, LockstepError } from "../../../client/index.ts";
import type { Market } from "../../markets.ts";
import { balances } from "../../own-account.ts";
import { typeText } from "../account/open-orders.tsx";
import { allPositions } from "../account/own-positions.ts";
import type { Prices } from "./order-check.ts";

/** Number of orders that a question names. */
const NAMED_MAX = 4;

/** Orders that are cancelled before a position is closed. */
export interface Exits {
  readonly orderIds: readonly string[];
  readonly algoOrderIds: readonly string[];
  /** Lists them for the trader. */
  readonly text: string;
}

/** True for a market order for a whole position. @param lots of the position, negative if it is short */
export function closes({ side, type, trigger, quantityLots }: exchange.PlaceOrder, lots: number): boolean {
  const isWhole = lots !== 0 && quantityLots === (side === "sell" ? lots : -lots);
  return type === "market" && trigger === undefined && isWhole;
}

/** Asks for the present position in lots, negative if it is short. The page's own copy may lag. */
export async function loadPosition(
  from: LockstepClient,
  { lotSize }: Market,
  { accountId, marketId }: exchange.PlaceOrder,
): Promise<number> {
  const positions = await allPositions(from, accountId);
  return Math.trunc((positions.find((position) => position.marketId === marketId)?.quantity ?? 0) / lotSize);
}

/** Loads the exit orders of the position that an order closes; undefined if there are none. */
export async function loadExits(
  from: LockstepClient,
  market: Market,
  { accountId, marketId, side }: exchange.PlaceOrder,
): Promise<Exits | undefined> {
  const [open, algo] = await Promise.all([
    from.query("exchange.open-orders", { accountId }),
    from.query("exchange.worked-orders", { accountId }),
  ]);
  const orders = exitOrdersOf(
    open.orders.filter((order) => order.marketId === marketId),
    side,
  );
  const algoOrders = algo.orders.filter(
    (order) => order.marketId === marketId && order.side === side && !order.isOver,
  );
  const names = [
    ...algoOrders.map(({ durationUs }) => `${side} ${durationUs === undefined ? "Ladder" : "TWAP"}`),
    ...orders.map((order) => {
      const price = order.priceTicks === undefined ? "" : ` at ${market.units.priceText(order.priceTicks)}`;
      return `${order.side} ${typeText(order, market)}${price}`;
    }),
  ];
  if (names.length === 0) return undefined;
  const more = names.length > NAMED_MAX ? `; and ${names.length - NAMED_MAX} more` : "";
  return {
    orderIds: orders.map(({ orderId }) => orderId),
    algoOrderIds: algoOrders.map(({ workedOrderId }) => workedOrderId),
    text: `${names.slice(0, NAMED_MAX).join("; ")}${more}`,
  };
}

/**
 * Checks that the closing order will fill, before the position loses its protection.
 *
 * @throws Error with the reason for which it would not
 */
export async function checkClosing(
  from: LockstepClient,
  { baseAssetId, quoteAssetId, units }: Market,
  order: exchange.PlaceOrder,
  { levels }: Prices,
  notional: number,
): Promise<void> {
  const { side, quantityLots } = order;
  const lots = levels.reduce((sum, level) => sum + level.quantityLots, 0);
  try {
    await from.query("exchange.check-order", order);
  } catch (error) {
    // Funds that the exit orders hold become available when they are cancelled.
    if (!hasCode(error, "INSUFFICIENT_FUNDS")) throw error;
    const [spentId, need] =
      side === "sell" ? [baseAssetId, quantityLots * units.lotSize] : [quoteAssetId, notional];
    const { free = 0, held = 0 } = balances.peek().find(({ assetId }) => assetId === spentId) ?? {};
    if (free + held < need) throw error;
  }
  if (lots >= quantityLots) return;
  const depth = `${units.quantityText(lots)} ${units.base}`;
  throw new RangeError(`The order book has only ${depth}, too little to close the position.`);
}

/** Cancels the exit orders. Those that have closed meanwhile, for example with their OCO partner, count as cancelled. */
export async function cancelExits(from: LockstepClient, accountId: number, exits: Exits): Promise<void> {
  const cancels = [
    ...exits.algoOrderIds.map((workedOrderId) =>
      from.command("exchange.cancel-worked-order", { accountId, workedOrderId }),
    ),
    ...exits.orderIds.map((orderId) => from.command("exchange.cancel-order", { accountId, orderId })),
  ];
  for (const result of await Promise.allSettled(cancels)) {
    if (result.status === "fulfilled" || hasCode(result.reason, "ORDER_CLOSED", "WORKED_ORDER_OVER")) {
      continue;
    }
    throw result.reason;
  }
}

/** Returns true if the position is still what the order closes: a stop may have filled just before its cancellation. */
export async function isStillOpen(
  from: LockstepClient,
  market: Market,
  order: exchange.PlaceOrder,
): Promise<boolean> {
  const lots = await loadPosition(from, market, order);
  return (order.side === "sell" ? lots : -lots) >= order.quantityLots;
}

const hasCode = (error: unknown, ...codes: string[]): boolean =>
  error instanceof LockstepError && codes.includes(error.code);

type Order = exchange.OpenOrderList["orders"][number];

/**
 * Selects the orders of one market that closing a position cancels: all on the closing side, which would hold its lots or
 * open the opposite position. Orders that wait for an unfilled entry protect a future position, and stay. A partly filled
 * entry goes with its legs, because its rest would fill unprotected.
 *
 * @param side of the order that closes the position
 */
function exitOrdersOf(orders: readonly Order[], side: exchange.Side): Order[] {
  const exits = new Set<Order>();
  for (const order of orders.filter((each) => each.side === side)) {
    // Open orders do not name their links, but a bracket's entry and legs are placed by one command.
    const entry =
      order.status === "waiting"
        ? orders.find((each) => each.side !== side && each.placedAtUs === order.placedAtUs)
        : undefined;
    if (entry?.executedLots === 0) continue;
    if (entry !== undefined) exits.add(entry);
    exits.add(order);
  }
  return [...exits];
}
