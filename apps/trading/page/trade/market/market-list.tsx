import { allTickers } from "../../../client/all-tickers.ts";
import type { exchange, LockstepClient } from "../../../client/index.ts";
import { effect, type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { later } from "@lockstep/web/page/controls/later.tsx";
import { keepTrying } from "@lockstep/web/page/session/keep-trying.ts";
import { loadReferenceData } from "@lockstep/web/page/session/reference-data.ts";
import { type Market, markets, SHOWN_MARKETS_MAX } from "../../markets.ts";
import type { Reply } from "@lockstep/web/page/session/reply.ts";
import { client } from "@lockstep/web/page/session/session.ts";
import { feed, selectedMarketId, tradeFrame } from "./market-feed.ts";
import { favourites, search } from "./market-filter.ts";
import { draft } from "../ticket/order-draft.ts";
import { PanelHead } from "@lockstep/web/page/controls/panel-head.tsx";
import { showingFailure } from "@lockstep/web/page/session/failed-loads.ts";

type Ticker = Reply<"exchange.tickers">["tickers"][number];

const LOOK_MS = 2_000;

/** Figures of the last 24 hours, by market. */
export const tickers: Signal<ReadonlyMap<number, Ticker>> = signal(new Map());
/** Mid prices of the markets that have a bid and an offer, but no last price. */
export const midTicks: Signal<ReadonlyMap<number, number>> = signal(new Map());
/** Phases of the markets that were selected, or have changed theirs since the page was opened. */
export const phases: Signal<ReadonlyMap<number, exchange.MarketPhase>> = signal(new Map());

/** Keeps the figures of all markets up to date, and follows new markets and changes of phase. */
export function followMarkets(): void {
  effect(() => {
    const from = client.value;
    if (from === undefined) return undefined;
    // One load serves all events that arrive during the one before it.
    let loading: Promise<unknown> = Promise.resolve();
    let isDue = false;
    const reload = (): void => {
      if (isDue) return;
      isDue = true;
      loading = loading.then(() => {
        isDue = false;
        return keepTrying(from, () => loadReferenceData(from));
      });
    };
    const reloadWithPhases = async (): Promise<void> => {
      await loadReferenceData(from);
      await loadPhases(from);
    };
    const rules = from.subscribe({ channel: "exchange.market-rules" }, { onEvent: reload, onResync: reload });
    const subscription = from.subscribe(
      { channel: "exchange.markets" },
      {
        onEvent: ({ event, body }) => {
          if (event === "market-added") reload();
          else notePhase(body.marketId, body.phase);
        },
        // The image has no phases.
        onResync: () => void keepTrying(from, reloadWithPhases),
      },
    );
    const timer = setInterval(() => !document.hidden && void loadTickers(from), LOOK_MS);
    return () => {
      rules.close();
      subscription.close();
      clearInterval(timer);
    };
  });
  effect(() => {
    const from = client.peek();
    if (markets.value.length === 0 || selectedMarketId.peek() !== 0 || from === undefined) return;
    void keepTrying(from, () => selectBusiestMarket(from));
  });
}

function notePhase(marketId: number, phase: exchange.MarketPhase): void {
  phases.value = new Map([...phases.peek(), [marketId, phase]]);
}

async function loadPhases(from: LockstepClient): Promise<exchange.MarketState[]> {
  const states = await Promise.all(
    markets
      .peek()
      .slice(0, SHOWN_MARKETS_MAX)
      .map(({ marketId }) => from.query("exchange.market", { marketId })),
  );
  for (const { marketId, phase } of states) notePhase(marketId, phase);
  return states;
}

async function loadTickers(from: LockstepClient): Promise<void> {
  const list = await showingFailure(
    "the markets’ prices",
    allTickers((page) => from.query("exchange.tickers", page, { consistency: "local" })),
  );
  if (list === undefined) return;
  tickers.value = new Map(list.map((ticker) => [ticker.marketId, ticker]));
  leaveQuietMarket();
}

/** Moves to a market with trades if the present one has none and is not in use. */
function leaveQuietMarket(): void {
  const isTraded = (marketId: number): boolean => (tickers.peek().get(marketId)?.lastTicks ?? 0) > 0;
  const selected = selectedMarketId.peek();
  if (isChosen || selected === 0 || isTraded(selected) || (draft.texts.peek().quantity ?? "") !== "") return;
  const traded = markets.peek().find(({ marketId }) => isTraded(marketId));
  if (traded !== undefined) openMarket(traded.marketId);
}

/** Selects the most active market as the first one. */
async function selectBusiestMarket(from: LockstepClient): Promise<void> {
  void loadTickers(from);
  const states = await loadPhases(from);
  const [busiest] = states.toSorted((one, other) => activityOf(other) - activityOf(one));
  if (selectedMarketId.peek() === 0 && busiest !== undefined) selectedMarketId.value = busiest.marketId;
}

const activityOf = ({ tradeCount, openOrderCount }: exchange.MarketState): number =>
  tradeCount + openOrderCount;

/** True if the user selected the market. */
let isChosen = false;

export function selectMarket(marketId: number): void {
  isChosen = true;
  if (marketId !== selectedMarketId.peek()) openMarket(marketId);
}

function openMarket(marketId: number): void {
  selectedMarketId.value = marketId;
  draft.clear();
}

const parts = import("./market-search.tsx");
const MarketSearch = later(parts.then((module) => module.MarketSearch));
const Star = later(parts.then((module) => module.Star));

export function MarketList(): JSX.Element {
  void tradeFrame.value;
  const wanted = search.value.trim().toUpperCase();
  return (
    <section class="panel markets" aria-label="Markets">
      <PanelHead title="Markets" note="24 h">
        <MarketSearch />
      </PanelHead>
      <ul class="market-list">
        {markets.value
          .filter(({ symbol }) => symbol.includes(wanted))
          .toSorted(byActivity)
          .slice(0, SHOWN_MARKETS_MAX)
          .map((market) => (
            <li key={market.marketId}>
              <button
                type="button"
                aria-pressed={market.marketId === selectedMarketId.value}
                onClick={() => selectMarket(market.marketId)}
              >
                <span>{market.symbol}</span>
                <span>{shownPriceText(market)}</span>
                <Change marketId={market.marketId} />
              </button>
              <Star {...market} />
            </li>
          ))}
      </ul>
    </section>
  );
}

/** Sorts favourites first, then markets with trades, then by age. */
function byActivity(one: Market, other: Market): number {
  const rank = ({ marketId }: Market): number =>
    (favourites.value.includes(marketId) ? 2 : 0) + (tickers.value.get(marketId)?.lastTicks ? 1 : 0);
  return rank(other) - rank(one);
}

/** Returns the last price; for the selected market from its latest trade. */
export function lastPriceText(market: Market): string {
  const ticks = lastTicksOf(market);
  return ticks === 0 ? "–" : market.units.priceText(ticks);
}

function lastTicksOf({ marketId }: Market): number {
  const current = feed.value?.market.marketId === marketId ? feed.value.trades.at(-1) : undefined;
  return current?.priceTicks ?? tickers.value.get(marketId)?.lastTicks ?? 0;
}

/** Returns the last price or, before the first trade, the mid price; 0 without either. */
export function shownTicksOf(market: Market): number {
  return lastTicksOf(market) || (midTicks.value.get(market.marketId) ?? 0);
}

export function shownPriceText(market: Market): string {
  const ticks = shownTicksOf(market);
  return ticks === 0 ? "–" : market.units.priceText(ticks);
}

/** Change of the price within 24 hours. */
export function Change({ marketId }: { readonly marketId: number }): JSX.Element {
  const { lastTicks = 0, openTicks = 0 } = tickers.value.get(marketId) ?? {};
  if (openTicks === 0) return <span class="dim">{midTicks.value.has(marketId) ? "mid" : "–"}</span>;
  const percent = (lastTicks / openTicks - 1) * 100;
  const text = Math.abs(percent).toFixed(2);
  if (text === "0.00") return <span class="dim">0.00%</span>;
  return <span class={percent > 0 ? "buy" : "sell"}>{`${percent > 0 ? "+" : "−"}${text}%`}</span>;
}
