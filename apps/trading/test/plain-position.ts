import { Side } from "@lockstep/domain/exchange/exchange-messages";
import type { Position } from "@lockstep/domain/exchange/positions/position";
import { lotSize } from "./share-market.ts";

export interface StandingFill {
  readonly side: Side;
  readonly quantityLots: number;
  readonly quoteAmount: number;
  readonly feeAmount: number;
}

/** Adds up trades at average cost, in the plainest way. */
export function resultOf(fills: readonly StandingFill[]): Position {
  let [quantity, entryAmount, realisedAmount, feeAmount] = [0, 0, 0, 0];
  for (const fill of fills) {
    const sign = fill.side === Side.Buy ? 1 : -1;
    const size = fill.quantityLots * lotSize;
    const closed = quantity * sign < 0 ? Math.min(size, Math.abs(quantity)) : 0;
    const entry = closed === 0 ? 0 : Math.floor((entryAmount * closed) / Math.abs(quantity));
    const exit = Math.floor((fill.quoteAmount * closed) / size);
    realisedAmount += sign * (entry - exit);
    entryAmount += fill.quoteAmount - exit - entry;
    quantity += sign * size;
    feeAmount += fill.feeAmount;
  }
  return { quantity, entryAmount, realisedAmount, feeAmount };
}
