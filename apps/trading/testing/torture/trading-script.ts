import type { ModelChoice } from "@lockstep/test-kit/checkers/history-file";
import { encodeRequest } from "../requests.ts";
import type { Random } from "@lockstep/test-kit/drawing/random";
import {
  decodeExchangeReply,
  OrderType,
  SelfTradePrevention,
  Side,
  TimeInForce,
} from "@lockstep/domain/exchange/exchange-messages";
import type { BookInput, BookOutput } from "../models/order-book-model.ts";
import { ACCOUNT, ownerOf } from "@lockstep/test-kit/torture/load/people";
import { type Request, type Script, unexpected } from "@lockstep/test-kit/torture/load/script";

const TRADERS = ACCOUNT.funded.slice(0, 2);
const marketId = 1;
/** Tick size of the market: minor units of the quote asset. */
export const TICK_SIZE = 1;
const REMEMBERED_ORDERS = 20;
const QUANTITY_MAX = 6;
const PRICE = { min: 98, max: 102 };

type TradingInput = BookInput & { readonly kind: "place" | "cancel" | "top" };

/** Traders in one market: limit orders that rest and match, cancels, and queries of the best prices. */
export class TradingScript implements Script<TradingInput, BookOutput> {
  readonly object: string = `market ${marketId}`;
  readonly model: ModelChoice = { model: "order book", tickSize: TICK_SIZE };
  private readonly orders: { readonly accountId: number; readonly clientOrderId: number }[] = [];
  private lastClientOrderId = 0;

  draw(random: Random): TradingInput {
    const dice = random.below(100);
    if (dice < 15) return { kind: "top", marketId };
    if (dice < 50 && this.orders.length > 0) {
      return { kind: "cancel", marketId, cancel: random.pick(this.orders) };
    }
    const order = { accountId: random.pick(TRADERS), clientOrderId: ++this.lastClientOrderId };
    this.orders.push(order);
    if (this.orders.length > REMEMBERED_ORDERS) this.orders.shift();
    return {
      kind: "place",
      marketId,
      order: {
        ...order,
        marketId,
        side: random.pick([Side.Buy, Side.Sell]),
        type: OrderType.Limit,
        timeInForce: random.pick([TimeInForce.GoodTillCancelled, TimeInForce.ImmediateOrCancel]),
        selfTradePrevention: SelfTradePrevention.None,
        postOnly: false,
        priceTicks: random.between(PRICE.min, PRICE.max),
        quantityLots: random.between(1, QUANTITY_MAX),
      },
    };
  }

  request(input: TradingInput): Request {
    if (input.kind === "top") {
      const message = encodeRequest("TopOfBook", { marketId });
      return { caller: ownerOf(TRADERS[0]!), message, isQuery: true };
    }
    const isOrder = input.kind === "place";
    const { accountId } = isOrder ? input.order : input.cancel;
    const message = isOrder
      ? encodeRequest("PlaceOrder", input.order)
      : encodeRequest("CancelOrder", input.cancel);
    return { caller: ownerOf(accountId), message, isQuery: false };
  }

  read(input: TradingInput, bytes: Uint8Array): BookOutput {
    const reply = decodeExchangeReply(bytes);
    if (reply.template === "TopOfBookState") return { ...reply, kind: "top" };
    if (reply.template === "OrderPlaced") return { ...reply, kind: "placed" };
    if (reply.template === "CancelConfirmed") return { ...reply, kind: "cancelled" };
    if (reply.template === "Rejected" && input.kind === "cancel") return { kind: "not open" };
    throw unexpected(input, reply);
  }
}
