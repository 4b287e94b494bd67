import { computed, type ReadonlySignal, type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { fills } from "../own-account.ts";
import { client } from "@lockstep/web/page/session/session.ts";
import { goTo, position, range } from "@lockstep/web/page/time-machine/moment.ts";
import { shownSubject } from "@lockstep/web/page/time-machine/past-view.ts";
import { showingFailure } from "@lockstep/web/page/session/failed-loads.ts";

const TRADES_MAX = 1_000;

/** Positions of the market's last trades, ascending. */
const trades: Signal<readonly number[]> = signal([]);

const marketId: ReadonlySignal<number> = computed(() =>
  shownSubject.value.kind === "market" ? shownSubject.value.id : 0,
);
const ownTrades: ReadonlySignal<readonly number[]> = computed(() =>
  fills.value.flatMap((fill) => (fill.marketId === marketId.value ? (fill.position ?? []) : [])),
);

/** Marks of the market's trades along the log, with the user's own in another colour. */
export function TradeMarks(): JSX.Element | null {
  const last = range.value?.lastPosition ?? 0;
  useEffect(() => void loadTrades(marketId.value), [marketId.value, last]);
  if (range.value === undefined || last === 0) return null;
  const { firstPosition } = range.value;
  const span = Math.max(1, last - firstPosition);
  /** Rounds to a thousandth of the width, finer than a screen can show. */
  const path = (positions: readonly number[]): string =>
    [...new Set(positions.map((at) => Math.round(((at - firstPosition) / span) * 1_000)))]
      .filter((x) => x >= 0 && x <= 1_000)
      .map((x) => `M${x} 0V8`)
      .join("");
  return (
    <svg class="trade-marks" viewBox="0 0 1000 8" preserveAspectRatio="none" aria-hidden="true">
      <path d={path(trades.value)} stroke="var(--dim)" />
      <path d={path(ownTrades.value)} stroke="var(--accent)" class="own-marks" />
    </svg>
  );
}

/** Buttons that go to the market's previous and next trade. */
export function TradeSteps(): JSX.Element {
  const all = [...new Set([...trades.value, ...ownTrades.value])].toSorted((one, other) => one - other);
  const before = all.findLast((at) => at < position.value);
  const after = all.find((at) => at > position.value);
  return (
    <span class="steps" data-repeats>
      <SmallButton disabled={before === undefined} onClick={() => goTo(before!)}>
        ◀ trade
      </SmallButton>
      <SmallButton disabled={after === undefined} onClick={() => goTo(after!)}>
        trade ▶
      </SmallButton>
    </span>
  );
}

async function loadTrades(market: number): Promise<void> {
  const from = client.peek();
  if (from === undefined || market === 0) {
    trades.value = [];
    return;
  }
  const fields = { marketId: market, pageSize: TRADES_MAX };
  const list = await showingFailure("the trades", from.query("exchange.trades", fields));
  if (marketId.peek() !== market) return;
  trades.value = (list?.trades ?? []).flatMap((trade) => trade.position ?? []).toReversed();
}
