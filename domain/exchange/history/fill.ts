import type { EventHandler, EventTime } from "../../contract/projection.ts";
import { exchangeContract } from "../exchange-contract.ts";
import { type Decoder, decoders, Liquidity, type Side } from "../exchange-messages.ts";

/** Fields that the events of a fill and of its bust have in common. */
export interface Fill {
  readonly accountId: number;
  readonly marketId: number;
  readonly side: Side;
  readonly priceTicks: number;
  readonly quantityLots: number;
  readonly quoteAmount: number;
  readonly feeAmount: number;
  readonly hasRebateAmount: boolean;
  readonly rebateAmount: number;
}

export interface NewFill extends Fill {
  readonly isTaker: boolean;
}

/**
 * Calls a handler for each `OrderFilled`, with a plain object. Fills make most rows, and `on` costs more: V8 sees the
 * decoders of all events there, and inlines none. Hot path of the history's thread.
 */
export function onFill(handle: (fill: NewFill, at: EventTime) => void): EventHandler {
  const decoder = new decoders.OrderFilled();
  return {
    schemaId: exchangeContract.schemaId,
    templateId: decoders.OrderFilled.templateId,
    handle: (view, offset, at) => handle(read(decoder.wrap(view, offset)), at),
  };
}

function read(event: Decoder<"OrderFilled">): NewFill {
  const { accountId, marketId, side, priceTicks, quantityLots, quoteAmount, feeAmount } = event;
  const isTaker = event.liquidity === Liquidity.Taker;
  const { hasRebateAmount } = event;
  const rebateAmount = hasRebateAmount ? event.rebateAmount : 0;
  return {
    accountId,
    marketId,
    side,
    priceTicks,
    quantityLots,
    quoteAmount,
    feeAmount,
    hasRebateAmount,
    rebateAmount,
    isTaker,
  };
}
