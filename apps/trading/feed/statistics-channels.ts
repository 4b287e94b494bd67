import type { ProblemBody } from "@lockstep/gateway/problem";
import { type FeedChannel, type Fields, TIME_SCHEMA } from "@lockstep/gateway/feed/feed";
import { Refresher } from "@lockstep/gateway/feed/refresher";
import { Problem } from "@lockstep/gateway/problem";
import { ANONYMOUS } from "@lockstep/gateway/requests/gateway-cluster";
import type { ReadOptions } from "@lockstep/gateway/requests/requests";
import type { exchangeHistory } from "../client/trading-api.ts";
import { type DecimalShape, decimalShape } from "./decimal-shape.ts";
import type { Listings } from "./listings.ts";
import { type MarketView, viewChannel, type ViewOutput, type ViewSubject } from "./market-broadcasts.ts";
import { followMarket } from "./market-follower.ts";

const PAUSE_MS = 100;
/** A ticker's 24 hours move on without any event. */
const TICKER_AGE_MS_MAX = 10_000;
const CANDLES_MAX = 100;
/** Time that a candle's last trades may take to arrive after its end. */
const SETTLED_US = 250_000;
/** Longest wait before the cluster's clock is read again. */
const CLOSE_CHECK_MS_MAX = 60_000;
/** Seconds in each unit of an interval but the month. */
const UNIT_SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600, d: 86_400, w: 604_800 };

/** The history has no ticker of a market before its first order. */
const NO_TICKER: Omit<exchangeHistory.TickerList["tickers"][number], "marketId"> = {
  lastTicks: 0,
  openTicks: 0,
  highTicks: 0,
  lowTicks: 0,
  volumeLots: 0,
  quoteAmount: 0,
  tradeCount: 0,
  bidPriceTicks: 0,
  offerPriceTicks: 0,
  bidQuantityLots: 0,
  offerQuantityLots: 0,
};

const INTERVALS: Readonly<Record<string, exchangeHistory.Candles["interval"]>> = {
  "1s": "second",
  "1m": "minute",
  "5m": "fiveMinutes",
  "15m": "fifteenMinutes",
  "1h": "hour",
  "4h": "fourHours",
  "1d": "day",
  "1w": "week",
  "1M": "month",
};

/** The feed's channels `ticker` and `candles`. Both query the history after each change, at most ten times a second. */
export function statisticsChannels(listings: Listings): FeedChannel[] {
  if (listings.hasHistory) return [tickerChannel(listings), candlesChannel(listings)];
  return ["ticker", "candles"].map((name) => {
    const doc = `The channel ${name} needs the history, which this node does not keep.`;
    return {
      name,
      doc,
      subject: "symbols",
      messages: () => ({}),
      open: () => Promise.reject(new Problem("UNKNOWN_CHANNEL", doc)),
    };
  });
}

function tickerChannel(listings: Listings): FeedChannel {
  const { cluster } = listings.setup;
  const shape = rowShape(listings, "exchange.tickers", "tickers");
  const properties = { timeUs: TIME_SCHEMA, phase: listings.phaseSchema, ...shape.properties };
  return viewChannel(listings, {
    name: "ticker",
    doc: "Last price, best bid and ask, and the figures of the last 24 hours.",
    messages: () => ({
      snapshot: { doc: "The ticker.", properties },
      update: { doc: "The whole ticker, after a change.", properties },
    }),
    openView(subject, output) {
      const { market } = subject;
      let [ticker, text]: [Fields | undefined, string] = [undefined, ""];
      let phase: unknown;
      const refresher = refresherOf(
        listings,
        subject,
        ["trades", "top-of-book", "corrections"],
        output,
        async (read) => {
          // Taken first, so that the prices are not older than the phase.
          const phaseThen = phase;
          const { body } = await cluster.query(
            ANONYMOUS,
            "exchange.tickers",
            { marketId: market.marketId },
            read,
          );
          const [row = NO_TICKER] = body["tickers"] as readonly Fields[];
          const next = JSON.stringify([phaseThen, row]);
          if (refresher.isClosed || phaseThen === undefined || next === text) return;
          const isFirst = ticker === undefined;
          text = next;
          const { timeUs } = listings.hubOf(market.marketId);
          ticker = { timeUs, phase: phaseThen, ...shape.write(row, market) };
          if (isFirst) output.restart();
          else output.update(ticker);
        },
      );
      const phases = followMarket(cluster, market.marketId, "phase", {
        onState(state, _timeUs, position) {
          phase = state["phase"];
          refresher.wake(position);
        },
        onFailed: (problem) => output.fail(problem),
      });
      const timer = setInterval(() => refresher.wake(), TICKER_AGE_MS_MAX).unref();
      return {
        snapshot: () => ticker,
        close() {
          clearInterval(timer);
          phases.close();
          refresher.close();
        },
      };
    },
  });
}

function candlesChannel(listings: Listings): FeedChannel {
  const shape = rowShape(listings, "exchange.candles", "candles");
  const isClosed = {
    type: "boolean",
    description: "true once its period is over; only a bust changes it then",
  };
  const candles = {
    type: "array",
    description: "oldest first",
    items: { type: "object", properties: { ...shape.properties, isClosed } },
  };
  const properties = { timeUs: TIME_SCHEMA, candles };
  return viewChannel(listings, {
    name: "candles",
    doc: "Candles (OHLCV) of a market, in UTC. A period without trades has none.",
    options: {
      interval: {
        doc: "length of a candle",
        values: Object.keys(INTERVALS),
        default: "1m",
        selectsStream: true,
      },
    },
    messages: () => ({
      snapshot: { doc: `The last ${CANDLES_MAX} candles. They replace yours.`, properties },
      update: { doc: "New and changed candles. Each replaces the one with the same `beginsUs`.", properties },
    }),
    openView: (subject, output) => new CandlesView(listings, shape, subject, output),
  });
}

class CandlesView implements MarketView {
  readonly #refresher: Refresher;
  /** Newest first, as the history lists them; undefined before its first answer. */
  #rows: readonly Fields[] | undefined;
  #timeUs = 0;
  #closeTimer: NodeJS.Timeout | undefined;

  constructor(
    private readonly listings: Listings,
    private readonly shape: DecimalShape,
    private readonly subject: ViewSubject,
    private readonly output: ViewOutput,
  ) {
    this.#refresher = refresherOf(listings, subject, ["trades", "corrections"], output, (read) =>
      this.#refresh(read),
    );
  }

  snapshot(): Fields | undefined {
    return this.#rows && this.#membersOf(this.#rows);
  }

  close(): void {
    clearTimeout(this.#closeTimer);
    this.#refresher.close();
  }

  async #refresh(read: ReadOptions): Promise<void> {
    const { market, options } = this.subject;
    const query = {
      marketId: market.marketId,
      interval: INTERVALS[options["interval"]],
      pageSize: CANDLES_MAX,
    };
    const settledUs = this.listings.hubOf(market.marketId).timeUs - SETTLED_US;
    const { body } = await this.listings.setup.cluster.query(ANONYMOUS, "exchange.candles", query, read);
    if (this.#refresher.isClosed) return;
    const endOf = (row: Fields): number => endUsOf(row["beginsUs"] as number, options["interval"] as string);
    const before = this.#rows;
    const rows = (body["candles"] as readonly Fields[]).map((row) => ({
      isClosed: endOf(row) <= settledUs,
      ...row,
    }));
    this.#rows = rows;
    clearTimeout(this.#closeTimer);
    const open = rows.findLast(({ isClosed }) => !isClosed);
    if (open !== undefined) {
      const waitMs = Math.min((endOf(open) - settledUs) / 1_000, CLOSE_CHECK_MS_MAX);
      this.#closeTimer = setTimeout(() => this.#refresher.wake(), waitMs).unref();
    }
    this.#timeUs = this.listings.hubOf(market.marketId).timeUs;
    if (before === undefined || !continues(rows, before)) return this.output.restart();
    const known = new Set(before.map((row) => JSON.stringify(row)));
    const changed = rows.filter((row) => !known.has(JSON.stringify(row)));
    if (changed.length > 0) this.output.update(this.#membersOf(changed));
  }

  #membersOf(rows: readonly Fields[]): Fields {
    const candles = rows
      .map((row) => Object.assign(this.shape.write(row, this.subject.market), { isClosed: row["isClosed"] }))
      .reverse();
    return { timeUs: this.#timeUs, candles };
  }
}

function endUsOf(beginsUs: number, interval: string): number {
  if (interval !== "1M") {
    return beginsUs + Number.parseInt(interval) * UNIT_SECONDS[interval.at(-1)!] * 1_000_000;
  }
  const begin = new Date(beginsUs / 1_000);
  return Date.UTC(begin.getUTCFullYear(), begin.getUTCMonth() + 1) * 1_000;
}

/** False if a bust has removed a candle, or so many are new that some between the lists may be missing. */
function continues(rows: readonly Fields[], before: readonly Fields[]): boolean {
  const begins = rows.map(({ beginsUs }) => beginsUs as number);
  const oldestUs = rows.length < CANDLES_MAX ? 0 : begins.at(-1)!;
  const kept = before.filter(({ beginsUs }) => (beginsUs as number) >= oldestUs);
  return (
    (oldestUs === 0 || kept.length > 0) && kept.every(({ beginsUs }) => begins.includes(beginsUs as number))
  );
}

function rowShape({ setup }: Listings, query: string, group: string): DecimalShape {
  return decimalShape(setup.cluster.catalog.request("query", query).replies[0], [], group);
}

/** @param channels those of the exchange whose events change the result */
function refresherOf(
  { setup }: Listings,
  { market, position }: ViewSubject,
  channels: readonly string[],
  output: ViewOutput,
  refresh: (read: ReadOptions) => Promise<void>,
): Refresher {
  const options = {
    channels: channels.map((name) => setup.cluster.catalog.channel(`exchange.${name}`)!),
    key: String(market.marketId),
    pauseMs: PAUSE_MS,
    refresh,
    onFailed: (problem: ProblemBody) => output.fail(problem),
  };
  return new Refresher(setup, options, position);
}
