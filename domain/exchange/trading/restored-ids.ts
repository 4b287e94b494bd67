import type { Context } from "../../contract/context.ts";
import { number, StoredEntity } from "../../contract/services/state/stored-entity.ts";
import { partOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import { skippedIds } from "../../contract/values/restored-ids.ts";
import type { Trading } from "./trading.ts";

/** Trade ids jump by multiples of this, because waiting orders remember only the low 32 bits of one. */
const TRADE_BLOCK = 2 ** 32;
const TRADE_BLOCKS_MAX = 2 ** 21;

/** Moves the ids of orders and trades beyond those that the cluster gave out after its backup. */
export function skipLostIds({ balances, markets, orders }: Trading, context: Context): void {
  orders.pool.skipGenerations((unusedCount) => skippedIds(context, unusedCount));
  const unusedBlocks = TRADE_BLOCKS_MAX - markets.skippedTradeIds / TRADE_BLOCK;
  const count = skippedIds(context, unusedBlocks) * TRADE_BLOCK;
  markets.skippedTradeIds += count;
  for (const market of markets.all()) market.tradeId += count;
  balances.begin();
}

/** Ids that restores have skipped. Only snapshots of restored clusters have them, whatever their version. */
export const restorePart: StatePart<Trading> = partOf(
  new StoredEntity("restore", { firstGeneration: number, skippedTradeIds: number }),
  ({ markets: { skippedTradeIds }, orders }: Trading) =>
    skippedTradeIds === 0 ? [] : [{ firstGeneration: orders.pool.firstGeneration, skippedTradeIds }],
  ({ markets, orders }, { firstGeneration, skippedTradeIds }) => {
    orders.pool.firstGeneration = firstGeneration;
    markets.skippedTradeIds = skippedTradeIds;
  },
);
