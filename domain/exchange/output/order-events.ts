import type { Context, RecordOutput } from "../../contract/context.ts";
import {
  type CancelReason,
  type Decoder,
  type Encoder,
  encoders,
  type Liquidity,
} from "../exchange-messages.ts";
import { ExtendedEvents } from "../extensions/extended-events.ts";
import type { OrderCustomFields } from "../extensions/order-custom-fields.ts";
import type { Market } from "../markets/market.ts";
import { writeConditions } from "../orders/order-conditions.ts";
import { LAYOUT } from "./message-layout.ts";
import { isPostOnly, selfTradePreventionOf, timeInForceOf, typeOf } from "../orders/order-flags.ts";
import type { OrderPool } from "../orders/order-pool.ts";
import { FILLS_IN_ANSWERS, ORDER_TIMES, WHOLE_ORDER_EVENTS } from "../exchange-versions.ts";

// V8 folds a module's own constants into its code, but loads exported and imported ones each time.
const schema = LAYOUT.schema;
const acceptedHeader = LAYOUT.orderAccepted;
const acceptedHeader1 = LAYOUT.orderAccepted1;
const filledHeader = LAYOUT.orderFilled;
const filledHeader1 = LAYOUT.orderFilled1;
const schema2 = LAYOUT.schema2;
const cancelledHeader = LAYOUT.orderCancelled;
const twoTo16 = 65_536;
const twoTo24 = 16_777_216;
const twoTo32 = 4_294_967_296;
const twoTo48 = 281_474_976_710_656;
const absent = -1; // All bits.

/** Publishes the events of orders, which only their accounts receive. Hot path. */
export class OrderEvents {
  readonly extended: ExtendedEvents;
  private readonly orderExpired = new encoders.OrderExpired();
  private readonly orderAmended = new encoders.OrderAmended();
  private readonly selfTradePrevented = new encoders.SelfTradePrevented();
  private readonly orderWaits = new encoders.OrderWaits();
  private readonly orderTriggered = new encoders.OrderTriggered();

  constructor(
    private readonly pool: OrderPool,
    private readonly customFields: OrderCustomFields,
  ) {
    this.extended = new ExtendedEvents(pool);
  }

  /**
   * Publishes the client's name and note for the order that is accepted next, if the command has them. Cold.
   */
  named(slot: number, message: Decoder<"PlaceOrder">, context: Context): void {
    if (message.hasClientOrderName && message.hasClientOrderId) {
      const { accountId, clientOrderId, clientOrderName: name } = message;
      new encoders.OrderNamed().publish(context).set({ accountId, clientOrderId, name });
    }
    if (message.hasClientOrderNote) {
      const event = new encoders.OrderNoted().publish(context);
      this.name(slot, event);
      event.note = message.clientOrderNote;
    }
  }

  accepted(slot: number, context: Context): void {
    const customFields = this.customFields.textOf(slot);
    if (customFields !== "") return this.extended.accepted(slot, customFields, context);
    const output = context.events;
    const isWhole = context.version >= WHOLE_ORDER_EVENTS;
    const at = this.begin(output, isWhole ? 53 : 43, isWhole ? acceptedHeader : acceptedHeader1, slot);
    const { words } = output;
    const pool = this.pool;
    const flags = pool.flags(slot);
    const price = pool.price(slot);
    words[at + 8] = price === 0 ? absent : price; // priceTicks
    words[at + 9] = pool.quantity(slot); // quantityLots
    words[at + 10] = (flags & 1) | (typeOf(flags) << 8) | (timeInForceOf(flags) << 16); // side, type, timeInForce
    if (!isWhole) return;
    const postOnly = isPostOnly(flags) ? 1 : 0;
    const expiresAt = pool.expiresAt(slot);
    words[at + 1] = schema2;
    words[at + 10] |= selfTradePreventionOf(flags) << 24; // selfTradePrevention
    if (expiresAt === 0) {
      words[at + 11] = postOnly | (absent << 8); // postOnly, expiresAtUs
      words[at + 12] = absent;
      words[at + 13] = 0xff;
    } else {
      words[at + 11] = postOnly | (expiresAt << 8); // postOnly, expiresAtUs
      words[at + 12] = expiresAt / twoTo24;
      words[at + 13] = 0;
    }
  }

  /**
   * @param amounts minor units of the quote asset; the notional comes first
   * @param fee index of the order's fee in `amounts`
   */
  filled(
    slot: number,
    liquidity: Liquidity,
    price: number,
    quantity: number,
    market: Market,
    amounts: Float64Array,
    fee: number,
    context: Context,
  ): void {
    const customFields = this.customFields.textOf(slot);
    if (customFields !== "" || amounts[fee] < 0) {
      const fill = {
        liquidity,
        priceTicks: price,
        quantityLots: quantity,
        tradeId: market.tradeId,
        quoteAmount: amounts[0],
        customFields,
      };
      return this.extended.filled(slot, fill, amounts[fee], context);
    }
    const output = context.events;
    const isTimed = context.version >= ORDER_TIMES;
    const at = this.begin(output, isTimed ? 78 : 70, isTimed ? filledHeader : filledHeader1, slot);
    const { words } = output;
    const pool = this.pool;
    const tradeId = market.tradeId;
    const notional = amounts[0];
    const feeAmount = amounts[fee];
    words[at + 8] = tradeId; // tradeId
    words[at + 9] = tradeId / twoTo32;
    words[at + 10] = notional; // quoteAmount
    words[at + 11] = notional / twoTo32;
    words[at + 12] = feeAmount; // feeAmount
    words[at + 13] = feeAmount / twoTo32;
    words[at + 14] = price; // priceTicks
    words[at + 15] = quantity; // quantityLots
    words[at + 16] = pool.openLots(slot); // remainingLots
    words[at + 17] = pool.side(slot) | (liquidity << 8); // side, liquidity
    if (!isTimed) return;
    const timeUs = context.now;
    words[at + 1] = schema2;
    words[at + 17] |= timeUs << 16; // timeUs
    words[at + 18] = timeUs / twoTo16;
    words[at + 19] = timeUs / twoTo48;
  }

  /** Publishes a cancellation. Call it while the order still has its open quantity. */
  cancelled(slot: number, reason: CancelReason, context: Context): void {
    this.pool.setCloseReason(slot, context.version < FILLS_IN_ANSWERS ? 0 : reason + 1);
    const output = context.events;
    const at = this.begin(output, 37, cancelledHeader, slot);
    const { words } = output;
    words[at + 8] = this.pool.openLots(slot); // cancelledLots
    words[at + 9] = reason; // reason
  }

  /** Publishes an expiry. Call it while the order still has its open quantity. */
  expired(slot: number, context: Context): void {
    const pool = this.pool;
    const event = this.orderExpired.publish(context);
    event.accountId = pool.account(slot);
    event.marketId = pool.market(slot);
    event.orderId = this.pool.idOf(slot);
    const clientOrderId = this.pool.clientOrderId(slot);
    if (clientOrderId !== 0) event.clientOrderId = clientOrderId;
    event.cancelledLots = pool.openLots(slot);
  }

  amended(slot: number, keptPriority: boolean, context: Context): void {
    const pool = this.pool;
    const event = this.orderAmended.publish(context);
    event.accountId = pool.account(slot);
    event.marketId = pool.market(slot);
    event.orderId = this.pool.idOf(slot);
    const clientOrderId = this.pool.clientOrderId(slot);
    if (clientOrderId !== 0) event.clientOrderId = clientOrderId;
    event.keptPriority = keptPriority;
    event.priceTicks = pool.price(slot);
    event.quantityLots = pool.quantity(slot);
    event.remainingLots = pool.remaining(slot);
  }

  /** Publishes, after `accepted`, the conditions for which the order waits. */
  waits(slot: number, context: Context): void {
    const event = this.orderWaits.publish(context);
    this.name(slot, event);
    writeConditions(event, this.pool, slot);
  }

  triggered(slot: number, context: Context): void {
    const event = this.orderTriggered.publish(context);
    this.name(slot, event);
    event.triggerPriceTicks = this.pool.terms.triggerPrice(slot);
  }

  /**
   * Publishes that two orders of one account have matched without a trade, with the open quantities that they
   * will have. Call it before these change.
   */
  prevented(
    taker: number,
    maker: number,
    quantity: number,
    takerRemaining: number,
    makerRemaining: number,
    context: Context,
  ): void {
    const pool = this.pool;
    const event = this.selfTradePrevented.publish(context);
    event.accountId = pool.account(taker);
    event.marketId = pool.market(taker);
    event.orderId = this.pool.idOf(taker);
    event.restingOrderId = this.pool.idOf(maker);
    event.priceTicks = pool.price(maker);
    event.quantityLots = quantity;
    event.restingRemainingLots = makerRemaining;
    event.remainingLots = takerRemaining;
  }

  private name(
    slot: number,
    event: Encoder<"OrderWaits"> | Encoder<"OrderTriggered"> | Encoder<"OrderNoted">,
  ): void {
    const pool = this.pool;
    event.accountId = pool.account(slot);
    event.marketId = pool.market(slot);
    event.orderId = pool.idOf(slot);
    if (pool.clientOrderId(slot) !== 0) event.clientOrderId = pool.clientOrderId(slot);
  }

  /**
   * Writes the header and the first fields of a message about an order.
   * @returns the index of the message in `words`
   */
  private begin(output: RecordOutput, bytes: number, header: number, slot: number): number {
    const at = output.claim(bytes) >> 2;
    const { words } = output;
    const pool = this.pool;
    const clientOrderId = pool.clientOrderId(slot);
    words[at] = header;
    words[at + 1] = schema;
    words[at + 2] = pool.account(slot); // accountId
    words[at + 3] = pool.market(slot); // marketId
    words[at + 4] = pool.idLow(slot); // orderId
    words[at + 5] = pool.idHigh(slot);
    if (clientOrderId === 0) {
      words[at + 6] = absent; // clientOrderId
      words[at + 7] = absent;
    } else {
      words[at + 6] = clientOrderId; // clientOrderId
      words[at + 7] = clientOrderId / twoTo32;
    }
    return at;
  }
}
