import { MarketPhase } from "../../exchange-messages.ts";
import type { MarketRules } from "../../markets/market-rules.ts";
import { PRICE_MAX } from "./naive-rules.ts";
import { Refusal } from "./refusal.ts";

export interface NaiveMarket {
  id: number;
  rules: MarketRules;
  lastPrice: number;
  /** Price of the last standing trade that is too old to be busted. */
  olderPrice: number;
  phase: MarketPhase;
  /**
   * Phase that an operator or a leap of the price has set in place of the planned one, and its end; 0 for no
   * end.
   */
  ordered: MarketPhase | undefined;
  orderedUntil: number;
  /** Time of the next check of the phase; 0 for never. */
  turnsAt: number;
  /** True while orders gather, so that bids and offers may cross. */
  called: boolean;
  /** Price at which an auction is trading; 0 if none is. */
  auctionPrice: number;
  /** Middle of the price band, and the time at which it moves to the last price; 0 if it need not. */
  middle: number;
  movesAt: number;
  /** Time at which further triggered orders enter; 0 if there are none. */
  goesOnAt: number;
  /** Triggered orders that have entered, and their matches, by time. */
  workAt: Map<number, number>;
  trades: number;
  isGone: boolean;
  /** All trading hours that were scheduled and not cancelled; undefined if the market is always open. */
  hours: NaiveHours[] | undefined;
}

export interface NaiveHours {
  opensAtUs: number;
  closesAtUs: number;
  preOpenUs?: number;
  openingAuctionUs?: number;
  closingAuctionUs?: number;
}

export function newMarket(id: number, rules: MarketRules): NaiveMarket {
  return {
    id,
    rules,
    lastPrice: 0,
    olderPrice: 0,
    phase: MarketPhase.Open,
    ordered: undefined,
    orderedUntil: 0,
    turnsAt: 0,
    called: false,
    auctionPrice: 0,
    middle: rules.referencePriceTicks,
    movesAt: 0,
    goesOnAt: 0,
    workAt: new Map(),
    trades: 0,
    isGone: false,
    hours: undefined,
  };
}

/** Lists the trading hours that are not over, in order. */
export function hoursAhead({ hours }: NaiveMarket, now: number): NaiveHours[] {
  return (hours ?? []).filter((one) => one.closesAtUs > now).sort((a, b) => a.opensAtUs - b.opensAtUs);
}

export function openingEnds({ opensAtUs, preOpenUs = 0, openingAuctionUs = 0 }: NaiveHours): number {
  return opensAtUs + preOpenUs + openingAuctionUs;
}

/** Returns the phase of the trading hours. */
export function plannedPhase(market: NaiveMarket, now: number): MarketPhase {
  if (market.hours === undefined) return MarketPhase.Open;
  const [next] = hoursAhead(market, now);
  if (next === undefined || now < next.opensAtUs) return MarketPhase.Closed;
  if (now >= next.closesAtUs - (next.closingAuctionUs ?? 0)) return MarketPhase.ClosingAuction;
  if (now >= openingEnds(next)) return MarketPhase.Open;
  const isPreOpen = now < next.opensAtUs + (next.preOpenUs ?? 0);
  return isPreOpen ? MarketPhase.PreOpen : MarketPhase.OpeningAuction;
}

/** Returns the time of the next check of the phase. */
export function nextTurn(market: NaiveMarket, now: number): number {
  const [next] = hoursAhead(market, now);
  const turns = [market.orderedUntil];
  if (next !== undefined) {
    const { opensAtUs, closesAtUs, preOpenUs = 0, closingAuctionUs = 0 } = next;
    turns.push(
      opensAtUs,
      opensAtUs + preOpenUs,
      openingEnds(next),
      closesAtUs - closingAuctionUs,
      closesAtUs,
    );
  }
  const ahead = turns.filter((at) => at > now);
  return ahead.length === 0 ? 0 : Math.min(...ahead);
}

export function isAuction(phase: MarketPhase): boolean {
  return ["OpeningAuction", "ClosingAuction", "Auction"].some(
    (name) => MarketPhase[name as keyof typeof MarketPhase] === phase,
  );
}

/** Checks that orders may be placed and changed at all. */
export function checkOpen(market: NaiveMarket, now: number): void {
  if (market.phase === MarketPhase.Halted) throw new Refusal("MarketHalted");
  if (market.phase !== MarketPhase.Closed) return;
  throw new Refusal("MarketClosed", hoursAhead(market, now)[0]?.opensAtUs);
}

/** Returns the prices between which the market trades without an auction. */
export function tradeBandOf({ rules, middle }: NaiveMarket): [number, number] {
  if (rules.priceBandPpm === 0 || middle === 0) return [1, PRICE_MAX];
  const band = Number((BigInt(middle) * BigInt(rules.priceBandPpm)) / 1_000_000n);
  return [Math.max(1, middle - band), Math.min(PRICE_MAX, middle + band)];
}

/** Returns the prices between which the market accepts orders. */
export function bandOf(market: NaiveMarket): [number, number] {
  return market.rules.interruptionUs > 0 ? [1, PRICE_MAX] : tradeBandOf(market);
}
