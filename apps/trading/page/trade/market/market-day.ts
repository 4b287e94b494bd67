import type { exchange, feed, LockstepClient } from "../../../client/index.ts";
import { effect, type Signal, signal } from "@preact/signals";
import { client } from "@lockstep/web/page/session/session.ts";
import { showingFailure } from "@lockstep/web/page/session/failed-loads.ts";
import { markets } from "../../markets.ts";
import { selectedMarketId } from "./market-feed.ts";
import { phases } from "./market-list.tsx";

/** Present result of the selected market's auction; null without an auction, or if nothing would trade. */
export const auction: Signal<feed.MarketStatus["auction"]> = signal(null);
/** True if the selected market has trading hours: orders can then last for a day or for its auctions. */
export const hasHours: Signal<boolean> = signal(false);

/** Texts of the phases. */
export const PHASE_TEXTS: Readonly<Record<exchange.MarketPhase, string>> = {
  open: "open",
  closed: "closed",
  halted: "halted",
  preOpen: "pre-open",
  openingAuction: "opening auction",
  closingAuction: "closing auction",
  auction: "auction",
  postOnly: "post only",
  limitOnly: "limit only",
};

const GATHERING: readonly exchange.MarketPhase[] = ["preOpen", "openingAuction", "closingAuction", "auction"];

/** True while orders are collected and none trades. */
export const isGathering = (phase: exchange.MarketPhase): boolean => GATHERING.includes(phase);

/** Follows the selected market's hours, and its auction if there is one. */
export function followMarketDay(): void {
  effect(() => {
    const [from, marketId] = [client.value, selectedMarketId.value];
    const phase = phases.value.get(marketId) ?? "open";
    if (from === undefined || marketId === 0) return undefined;
    void loadHours(from, marketId);
    const symbol = markets.peek().find((market) => market.marketId === marketId)?.symbol;
    return isGathering(phase) && symbol !== undefined ? followAuction(from, symbol) : undefined;
  });
}

async function loadHours(from: LockstepClient, marketId: number): Promise<void> {
  const list = await showingFailure("the trading hours", from.query("exchange.trading-hours", { marketId }));
  if (selectedMarketId.peek() === marketId) hasHours.value = (list?.hours.length ?? 0) > 0;
}

function followAuction(from: LockstepClient, symbol: string): () => void {
  const show = (status: feed.MarketStatus): void => void (auction.value = status.auction);
  const subscription = from.feed(
    { channel: "markets", symbols: [symbol] },
    { onSnapshot: show, onUpdate: show },
  );
  return () => {
    subscription.close();
    auction.value = null;
  };
}
