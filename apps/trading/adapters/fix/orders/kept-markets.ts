import type { LockstepClient, Market } from "@lockstep/trading/client";
import type { FixMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import type { MarketDirectory } from "../markets/market-directory.ts";
import { unlessUnanswered } from "./refusals.ts";
import { ALGO_PREFIX } from "./reported-order.ts";

/** Report of an order from an earlier connection of the session. */
export interface KeptOrderReport {
  readonly report: FixMessage;
  /** True if the session needs the order's state: it is open, or has busted trades. */
  readonly isOpen: boolean;
  /** True if the numbers have begun anew since, or it is only a state. */
  readonly isOfEarlierSeries: boolean;
}

/**
 * Finds the markets of reported orders, by OrderID. A report has only the symbol, which may have passed to a new market
 * with other ticks and lots since.
 *
 * @returns no market for an order whose market is unknown, or of which nothing more will be reported
 */
export async function marketsOfReports(
  client: LockstepClient,
  directory: MarketDirectory,
  kept: readonly KeptOrderReport[],
): Promise<ReadonlyMap<string, Market | undefined>> {
  const lastReports = new Map(kept.map((each) => [each.report.get(Tag.OrderID)!, each]));
  const markets = new Map<string, Market | undefined>();
  for (const [orderId, { report, isOpen }] of lastReports) {
    const candidates = await directory.withSymbol(report.get(Tag.Symbol));
    if (candidates.length <= 1) markets.set(orderId, candidates[0]);
    else if (isOpen || report.get(Tag.ListID) !== undefined || orderId.startsWith(ALGO_PREFIX)) {
      const marketId = await marketIdOf(client, Number(report.get(Tag.Account)), orderId);
      markets.set(
        orderId,
        candidates.find((market) => market.marketId === marketId),
      );
    }
  }
  return markets;
}

async function marketIdOf(
  client: LockstepClient,
  accountId: number,
  orderId: string,
): Promise<number | undefined> {
  if (!orderId.startsWith(ALGO_PREFIX)) {
    return (await client.query("exchange.order", { accountId, orderId }).catch(unlessUnanswered))?.marketId;
  }
  const { orders } = await client.query("exchange.worked-orders", { accountId });
  return orders.find(({ workedOrderId }) => ALGO_PREFIX + workedOrderId === orderId)?.marketId;
}
