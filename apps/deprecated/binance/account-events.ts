import type { OrderEvent } from "@lockstep/binance/account/account-events";
import type { DecodedEvent } from "@lockstep/gateway/events/decoded-event";

export function readEvent({ content }: DecodedEvent): OrderEvent {
  return JSON.parse(`{${content}}`) as OrderEvent;
}
