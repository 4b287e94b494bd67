// Reads the records that the next commands need, before the core executes them. The processor then waits for many cache
// misses at once, instead of for one after the other. No command is checked yet, so every id may be wrong.
import { isNearOthers, levelAt } from "./book";
import { homeCellOf } from "./client-order-ids";
import { readOldest } from "./closed-orders";
import { CancelOrder, PlaceOrder, Side } from "./core-messages";
import {
  accountAt,
  balanceOf,
  detailsOf,
  hasHadOrders,
  isMarket,
  marketAt,
  orderAt,
  placedAt,
  pool,
  turn,
} from "./memory";
import { hasTerms, isBuy, isDetailed, marketOf, slotIn } from "./orders";
import { Command, Market } from "./records";

const COMMANDS_MAX = 16;

/**
 * Reads ahead for the current command and those behind it with the same flags, whose headers are as long. Without a count it
 * may take the header of the next run for a command, which only wastes reads.
 *
 * @param first address of the current command's message
 * @param count commands that are left in the run
 */
export function readAhead(first: usize, count: i32 = COMMANDS_MAX): void {
  let at = turn().command;
  const flags = changetype<Command>(at).flags;
  const headerBytes = first - <usize>at;
  let words = 0;
  for (let left = min(count, COMMANDS_MAX); left > 0 && <u32>at < <u32>turn().batchEnd; left--) {
    const command = changetype<Command>(at);
    if (command.flags != flags) break;
    const message = <usize>at + headerBytes;
    if (PlaceOrder.isAt(message, command.roles)) words ^= readForPlacing(changetype<PlaceOrder>(message));
    if (CancelOrder.isAt(message, command.roles))
      words ^= readForCancelling(changetype<CancelOrder>(message));
    at += (<i32>command.length) << 3;
  }
  turn().readUntil = at;
  turn().fetched = words; // The compiler would drop a read whose result is not used.
}

/** Reads the balance, the cell of the client order id, the level, and the orders behind which the new one will rest. */
function readForPlacing(message: PlaceOrder): i32 {
  const account = message.accountId;
  if (!isMarket(message.marketId) || !hasHadOrders(account)) return 0;
  const market = marketAt(message.marketId);
  if (market.isPlain == 0) return 0;
  let words = orderAt(accountAt(account).last).next ^ readBalance(account, market, message.side == Side.Buy);
  if (accountAt(account).indexed != 0) words ^= homeCellOf(account, message.clientOrderId).slot;
  if (message.priceTicks <= 0 || !isNearOthers(market, message.priceTicks)) return words;
  return words ^ orderAt(levelAt(market, message.priceTicks).last).next;
}

/** Reads the order, its neighbours, its level and its balance, and the record that will remember it. */
function readForCancelling(message: CancelOrder): i32 {
  const account = message.accountId;
  if (!hasHadOrders(account)) return 0;
  const isIndexed = message.hasClientOrderId && accountAt(account).indexed != 0;
  const slot = isIndexed ? homeCellOf(account, message.clientOrderId).slot : slotIn(message.orderId);
  if (slot >= pool().slots) return 0;
  const order = orderAt(slot);
  if (marketOf(order) == 0) return 0;
  const market = marketAt(marketOf(order));
  if (market.isPlain == 0 || hasTerms(order) || !isNearOthers(market, order.price)) return 0;
  let words = levelAt(market, order.price).first ^ readBalance(account, market, isBuy(order));
  words ^= orderAt(order.next).next ^ orderAt(order.previous).next;
  words ^= orderAt(order.accountNext).next ^ orderAt(order.accountPrevious).next;
  if (isDetailed(order)) words ^= detailsOf(order).executed;
  return order.clientOrderId == 0 ? words : words ^ readOldest(account) ^ (placedAt(order) > 0 ? 1 : 0);
}

function readBalance(account: i32, market: Market, isBuyOrder: bool): i32 {
  return balanceOf(account, isBuyOrder ? market.quoteAsset : market.baseAsset).free > 0 ? 1 : 0;
}
