import type { Context } from "../../contract/context.ts";
import { OrderStatus } from "../exchange-messages.ts";
import { feeOf, isRoundedUp } from "../orders/fees.ts";
import type { Market } from "../markets/market.ts";
import { LAYOUT } from "./message-layout.ts";
import { firstStatusOf, hasTerms, withFirstStatus } from "../orders/order-flags.ts";
import type { OrderFields } from "../orders/order-fields.ts";
import { FILL_BYTES, FILLS_MAX } from "./order-fills.ts";
import type { OrderPool } from "../orders/order-pool.ts";
import type { RecentTrades } from "./recent-trades.ts";
import { FILLS_IN_ANSWERS } from "../exchange-versions.ts";

// V8 folds a module's own constants into its code, but loads exported and imported ones each time.
const schema = LAYOUT.schema;
const placedHeader = LAYOUT.orderPlaced;
const placedHeader1 = LAYOUT.orderPlaced1;
const schema2 = LAYOUT.schema2;
const twoTo16 = 65_536;
const twoTo48 = 281_474_976_710_656;
const twoTo32 = 4_294_967_296;
const absent = -1; // All bits.
const most = 65_535;
const fillBytes: number = FILL_BYTES;
const fillsMax: number = FILLS_MAX;
const { Cancelled, Waiting } = OrderStatus;

const NO_TRADES = { age: 0, count: 0 };

/** Writes the replies to placed orders, first and repeated ones. Hot path. */
export class OrderAnswers {
  constructor(
    private readonly pool: OrderPool,
    private readonly trades: RecentTrades,
  ) {}

  /** Replies, and remembers the reply for a client that repeats its command. */
  first(slot: number, status: OrderStatus, market: Market, context: Context): void {
    const pool = this.pool;
    pool.setFlags(slot, withFirstStatus(pool.flags(slot), status));
    pool.noteAnswer(slot);
    if (hasTerms(pool.flags(slot))) pool.setFirstRemaining(slot, pool.openLots(slot));
    const count = status === Waiting ? 0 : this.trades.ofOrder;
    this.write(pool, slot, pool.fee(slot), count, count, market, context);
  }

  /**
   * Repeats the first reply, without its trades if they are no longer remembered.
   * @param ratePpm rate of the fee that was charged then; undefined if an extension sets the fees
   */
  again(
    pool: OrderFields,
    slot: number,
    ratePpm: number | undefined,
    market: Market | undefined,
    context: Context,
  ): void {
    const lots = context.version >= FILLS_IN_ANSWERS && market !== undefined ? pool.firstExecuted(slot) : 0;
    const { age, count } = lots === 0 ? NO_TRADES : this.trades.firstOf(pool.idOf(slot), lots);
    const isAsThen = pool.firstExecuted(slot) === pool.executed(slot);
    let fee = 0;
    if (isAsThen) fee = pool.fee(slot);
    else if (ratePpm !== undefined) fee = feeOf(pool.firstNotional(slot), ratePpm, isRoundedUp(pool, slot));
    else for (let nth = 0; nth < count; nth++) fee += Math.max(0, this.trades.at(age - nth).takerFee);
    this.write(pool, slot, fee, age, count, market, context);
  }

  /**
   * @param fee fee until the first reply, in minor units of the quote asset
   * @param age age of the first trade to list
   */
  private write(
    pool: OrderFields,
    slot: number,
    fee: number,
    age: number,
    count: number,
    market: Market | undefined,
    context: Context,
  ): void {
    const output = context.replies;
    const isLong = context.version >= FILLS_IN_ANSWERS;
    const listed = count < fillsMax ? count : fillsMax;
    const at = output.claim(isLong ? 56 + listed * fillBytes : 41) >> 2;
    const { words } = output;
    const clientOrderId = pool.clientOrderId(slot);
    const notional = pool.firstNotional(slot);
    words[at] = isLong ? placedHeader : placedHeader1;
    words[at + 1] = isLong ? schema2 : schema;
    words[at + 2] = pool.idLow(slot); // orderId
    words[at + 3] = pool.idHigh(slot);
    if (clientOrderId === 0) {
      words[at + 4] = absent; // clientOrderId
      words[at + 5] = absent;
    } else {
      words[at + 4] = clientOrderId; // clientOrderId
      words[at + 5] = clientOrderId / twoTo32;
    }
    words[at + 6] = notional; // quoteAmount
    words[at + 7] = notional / twoTo32;
    words[at + 8] = pool.firstExecuted(slot); // executedLots
    words[at + 9] = pool.firstRemaining(slot); // remainingLots
    const status = firstStatusOf(pool.flags(slot));
    words[at + 10] = status; // status
    if (!isLong) return;
    const reason = status === Cancelled ? (pool.closeReason(slot) - 1) & 0xff : 0xff; // All bits: absent.
    words[at + 10] = status | (reason << 8) | (fee << 16); // status, reason, feeAmount
    words[at + 11] = fee / twoTo16;
    words[at + 12] = (fee / twoTo48) | (Math.min(most, count - listed) << 16); // furtherFillCount
    words[at + 13] = fillBytes | (listed << 16); // fills
    if (listed > 0) this.trades.write(words, at + 14, age, listed, market!);
  }
}
