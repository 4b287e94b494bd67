// Reads the kept events of the channel `exchange.orders`, whatever their kinds.
import type { KeptEvent } from "../../contract/projection.ts";
import { kebab } from "../../contract/wire/schema/names.ts";
import { type Decoder, decoders } from "../exchange-messages.ts";
import { exchangeEvents } from "../messages/exchange-events.ts";
import type { OrderEvent } from "../order-life.ts";

type Name = keyof typeof exchangeEvents;
type OrderDecoder = Pick<
  Decoder<"OrderAccepted">,
  "marketId" | "orderId" | "hasClientOrderId" | "clientOrderId" | "clientOrderName"
> & { wrap(view: DataView, offset: number): OrderDecoder; toObject(): OrderEvent["body"] };

/** By template id. */
const kinds: { readonly event: string; readonly decoder: OrderDecoder }[] = [];
for (const [name, { id, channel }] of Object.entries(exchangeEvents)) {
  if (channel === "orders") {
    kinds[id] = { event: kebab(name), decoder: new decoders[name as Name]() as OrderDecoder };
  }
}

export const Template: Readonly<Record<Name, number>> = Object.fromEntries(
  Object.entries(exchangeEvents).map(([name, { id }]) => [name, id]),
) as Record<Name, number>;

const filled = new decoders.OrderFilled();

/** @returns a decoder that is valid until the next call */
export function decoderOf({ templateId, view, offset }: KeptEvent): OrderDecoder {
  return kinds[templateId].decoder.wrap(view, offset);
}

export function toOrderEvent(kept: KeptEvent): OrderEvent {
  return { event: kinds[kept.templateId].event, body: decoderOf(kept).toObject(), timeUs: kept.timeUs };
}

export function closesOrder({ templateId, view, offset }: KeptEvent): boolean {
  if (templateId === Template.OrderFilled) return filled.wrap(view, offset).remainingLots === 0;
  return templateId === Template.OrderCancelled || templateId === Template.OrderExpired;
}
