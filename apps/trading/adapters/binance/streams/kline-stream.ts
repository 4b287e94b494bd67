import { type Market, writeAmount } from "@lockstep/trading/client";
import type { KlineInterval } from "../markets/kline-intervals.ts";
import { boughtOf, type Kline, readKlines } from "../markets/klines.ts";
import { tradeIdsIn } from "../markets/trades.ts";
import { PolledStream, type StreamOptions, type StreamSource } from "./polled-stream.ts";

const SECOND_MS = 1_000;
/** Time that a kline's last trades may take to arrive after its end. */
const SETTLED_MS = 250;

/** `btcusd@kline_1m`: sends a kline after each change and once more after its end, then continues with the next one. */
export function klineStream(
  { exchange, symbol, market, send }: StreamOptions,
  interval: KlineInterval,
  offsetMs: number,
): StreamSource {
  /** Beginning of the current kline; undefined before the market's first trade. */
  let openMs: number | undefined;
  const read = async (): Promise<object | undefined> => {
    const nowMs = exchange.nowMs();
    const beginMs = openMs ?? interval.beginOf(nowMs, offsetMs);
    const nextMs = interval.next(beginMs, offsetMs);
    const isOver = nextMs + SETTLED_MS <= nowMs;
    const wanted = { market, interval, offsetMs, limit: 1, endMs: beginMs + 1 };
    const [kline] = await readKlines(exchange, wanted);
    if (kline === undefined) return undefined;
    const range = { fromUs: beginMs * 1_000, toUs: nextMs * 1_000 };
    const tradeIds = await tradeIdsIn(exchange, market, kline.tradeCount, range);
    openMs = isOver ? nextMs : beginMs;
    return { e: "kline", s: symbol, k: klineBody(kline, { symbol, market, interval, tradeIds, isOver }) };
  };
  // Klines of seconds are sent one after the other, so they are polled faster: a late one must not delay all that
  // follow.
  const intervalMs = interval.candles === "second" ? SECOND_MS / 2 : SECOND_MS;
  return new PolledStream({ intervalMs, read, send, nowMs: exchange.nowMs });
}

function klineBody(
  kline: Kline,
  about: {
    readonly symbol: string;
    readonly market: Market;
    readonly interval: KlineInterval;
    readonly tradeIds: readonly [firstId: number, lastId: number];
    readonly isOver: boolean;
  },
): object {
  const { symbol, market, interval, tradeIds, isOver } = about;
  const [boughtQuantity, boughtAmount] = boughtOf(kline, market);
  return {
    t: kline.beginMs,
    T: kline.endMs,
    s: symbol,
    i: interval.name,
    f: tradeIds[0],
    L: tradeIds[1],
    o: market.price(kline.openTicks),
    c: market.price(kline.closeTicks),
    h: market.price(kline.highTicks),
    l: market.price(kline.lowTicks),
    v: market.quantity(kline.volumeLots),
    n: kline.tradeCount,
    x: isOver,
    q: writeAmount(market.quote, kline.quoteAmount),
    V: boughtQuantity,
    Q: boughtAmount,
    B: "0",
  };
}
