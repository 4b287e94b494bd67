import type { Context } from "../../contract/context.ts";
import { AsciiBytes } from "../../contract/values/ascii-bytes.ts";
import type { Decoder, Message } from "../exchange-messages.ts";
import type { OrderCause } from "../extensions/exchange-hooks.ts";
import type { addedTerms } from "../messages/exchange-fields.ts";
import type { BracketExits } from "./brackets.ts";
import type { Replaced } from "./order-fields.ts";
import { terms } from "./order-terms.ts";

/** A request for a new order, from whichever command. */
export interface OrderRequest extends Readonly<Omit<Message<"PlaceOrder">, "clientOrderName">> {
  /** `String(clientOrderName)` is its text. */
  readonly clientOrderName?: string | AsciiBytes | undefined;
  readonly cause: OrderCause;
  /** True if the message has room for terms. The order then gets a record of them, even if all are absent. */
  readonly hasTerms: boolean;
  readonly customFields: string;
  /** Legs to place with the order, if it is the entry of a bracket. */
  readonly exits?: BracketExits | undefined;
  /** Order that the same command has cancelled for this one. */
  readonly replaced?: Replaced | undefined;
  /** True if the order is only checked. Its answer must tell no more than the book shows, so icebergs count without hidden lots. */
  readonly isForecast?: boolean;
}

/** Bytes of the first fields of `PlaceOrder`. A command of this length has no terms. */
const PLAIN_ORDER_BYTES = 37;

/** Every request that it returns has the same properties, so that V8 reads each with one instruction. */
export function readRequest(
  message: Decoder<"PlaceOrder">,
  { version }: Pick<Context, "version">,
): OrderRequest {
  const request = {
    cause: "place",
    hasTerms: message.view.getUint16(message.offset, true) > PLAIN_ORDER_BYTES,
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
    trigger: message.hasTrigger ? message.trigger : undefined,
    triggerPriceTicks: message.hasTriggerPriceTicks ? message.triggerPriceTicks : undefined,
    trailingTicks: message.hasTrailingTicks ? message.trailingTicks : undefined,
    visibleLots: message.hasVisibleLots ? message.visibleLots : undefined,
    validFor: message.hasValidFor ? message.validFor : undefined,
    quoteAmount: message.hasQuoteAmount ? message.quoteAmount : undefined,
    insteadOfOrderId: message.hasInsteadOfOrderId ? message.insteadOfOrderId : undefined,
    afterOrderId: message.hasAfterOrderId ? message.afterOrderId : undefined,
    clientOrderName: message.hasClientOrderName
      ? new AsciiBytes(message.view, message.clientOrderNameOffset, message.clientOrderNameLength)
      : undefined,
    clientOrderNote: message.hasClientOrderNote ? message.clientOrderNote : undefined,
    reusesClientOrderId: message.hasReusesClientOrderId ? message.reusesClientOrderId : undefined,
    trailsFromPriceTicks: message.hasTrailsFromPriceTicks ? message.trailsFromPriceTicks : undefined,
    triggerSide: message.hasTriggerSide ? message.triggerSide : undefined,
    customFields: message.customFields,
  } satisfies OrderRequest & Record<Exclude<keyof Message<"PlaceOrder">, keyof typeof addedTerms>, unknown>;
  for (const { name } of terms.added) {
    Object.assign(request, { [name]: Reflect.get(message.toObject(), name) as unknown });
  }
  return withoutInactiveTerms(request, version);
}

export function requestOf(
  cause: OrderCause,
  order: Message<"PlaceOrder">,
  { version }: Pick<Context, "version">,
): OrderRequest {
  return withoutInactiveTerms(
    { cause, hasTerms: true, ...order, customFields: order.customFields ?? "" },
    version,
  );
}

/** A message may be longer than its version says. Members that do not know a term yet ignore those bytes, so all must. */
function withoutInactiveTerms(request: OrderRequest, version: number): OrderRequest {
  for (const { name, since } of terms.added) {
    if (since > version) Object.assign(request, { [name]: undefined });
  }
  return request;
}
