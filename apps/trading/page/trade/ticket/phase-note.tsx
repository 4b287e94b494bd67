import type { exchange } from "../../../client/index.ts";
import type { JSX } from "preact";
import { phases } from "../market/market-list.tsx";

const GATHERS =
  "Orders gather and trade together later: limit orders that rest, and orders that wait for a price.";

/** Orders that a market takes in its phase; an open one takes all. */
const TAKEN: Readonly<Partial<Record<exchange.MarketPhase, string>>> = {
  halted: "The market is halted. You can only cancel orders.",
  closed: "The market is closed. You can only cancel orders.",
  preOpen: GATHERS,
  openingAuction: GATHERS,
  closingAuction: GATHERS,
  auction: GATHERS,
  postOnly: "The market takes only orders that rest, and none trades.",
  limitOnly: "The market takes no market orders now.",
};

export function PhaseNote({ marketId }: { readonly marketId: number }): JSX.Element | null {
  const text = TAKEN[phases.value.get(marketId) ?? "open"];
  return text === undefined ? null : <p class="warning">{text}</p>;
}
