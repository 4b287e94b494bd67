import type { Context } from "../../contract/context.ts";
import type { Decoder, Message } from "../exchange-messages.ts";
import type { OrderCause } from "../extensions/exchange-hooks.ts";
import { PLAIN_ORDER_BYTES } from "../output/message-layout.ts";
import type { BracketExits } from "./brackets.ts";
import { terms } from "./order-terms.ts";

/** A request for a new order, from whichever command. */
export interface OrderRequest extends Readonly<Message<"PlaceOrder">> {
  readonly cause: OrderCause;
  /** True if the message has room for terms. The order then gets a record of them, even if all are absent. */
  readonly hasTerms: boolean;
  readonly customFields: string;
  /** Legs to place with the order, if it is the entry of a bracket. */
  readonly exits?: BracketExits | undefined;
}

export function readRequest(message: Decoder<"PlaceOrder">, context: Pick<Context, "version">): OrderRequest {
  if (message.view.getUint16(message.offset, true) > PLAIN_ORDER_BYTES) {
    return requestOf("place", message.toObject(), context);
  }
  // The core reads no further than these fields of version 1, so neither do the classes.
  return {
    cause: "place",
    hasTerms: false,
    accountId: message.accountId,
    marketId: message.marketId,
    side: message.side,
    type: message.type,
    timeInForce: message.timeInForce,
    selfTradePrevention: message.selfTradePrevention,
    postOnly: message.postOnly,
    clientOrderId: message.hasClientOrderId ? message.clientOrderId : undefined,
    priceTicks: message.hasPriceTicks ? message.priceTicks : undefined,
    quantityLots: message.quantityLots,
    expiresAtUs: message.hasExpiresAtUs ? message.expiresAtUs : undefined,
    customFields: "",
  };
}

export function requestOf(
  cause: OrderCause,
  order: Message<"PlaceOrder">,
  { version }: Pick<Context, "version">,
): OrderRequest {
  const request = { cause, hasTerms: true, ...order, customFields: order.customFields ?? "" };
  // A message may be longer than its version says. Members that do not know a term yet ignore those bytes.
  for (const { name, since } of terms.added)
    if (since > version) Object.assign(request, { [name]: undefined });
  return request;
}
