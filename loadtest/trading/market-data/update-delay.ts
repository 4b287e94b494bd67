import { once } from "node:events";
import { pause } from "@lockstep/test-kit/until";
import { WebSocket } from "ws";
import { LatencyRecorder, type LatencySummary } from "../../bench/latency.ts";
import { REFERENCE_PRICE_TICKS } from "../orders/market-orders.ts";
import { decimalPrice } from "../orders/place-order.ts";

export const DELAY_ORDERS_PER_SECOND = 1_000;

export interface UpdateDelayOptions {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  /** A market with an empty book, and without other orders. */
  readonly symbol: string;
  readonly accountIds: readonly number[];
  readonly seconds: number;
  readonly warmupSeconds: number;
}

/** Times from the sending of an order. */
export interface UpdateDelay {
  readonly replyUs: LatencySummary;
  readonly updateUs: LatencySummary;
}

/**
 * Sends orders at a steady rate on one WebSocket, and reads the book on another. Each order adds one lot to the same
 * level, so the level's quantity tells which order an update is about.
 */
export async function measureUpdateDelay(options: UpdateDelayOptions): Promise<UpdateDelay> {
  const { url, headers, symbol, accountIds, seconds, warmupSeconds } = options;
  const [trader, reader] = [new WebSocket(url, { headers }), new WebSocket(url, { headers })];
  await Promise.all([once(trader, "open"), once(reader, "open")]);
  reader.send(JSON.stringify({ id: 0, subscribe: { channel: "book", symbols: [symbol] } }));
  await once(reader, "message");

  const sentAtMs: number[] = [];
  const [replies, updates] = [new LatencyRecorder(), new LatencyRecorder()];
  const record = (recorder: LatencyRecorder, order: number): void =>
    recorder.record((performance.now() - sentAtMs[order]) * 1_000, 1);
  let failure: string | undefined;
  trader.on("message", (data: Buffer) => {
    const { type, id } = JSON.parse(data.toString()) as { type: string; id: number };
    if (type === "reply") record(replies, id);
    else if (type !== "heartbeat") failure ??= data.toString();
  });
  reader.on("message", (data: Buffer) => {
    const { type, bids } = JSON.parse(data.toString()) as { type: string; bids: string[][] };
    if (type === "update") record(updates, Number(bids[0][1]) - 1);
  });

  const order = { market: symbol, side: "buy", price: decimalPrice(REFERENCE_PRICE_TICKS), quantity: "1" };
  const startMs = performance.now();
  const timer = setInterval(() => {
    while (sentAtMs.length < ((performance.now() - startMs) * DELAY_ORDERS_PER_SECOND) / 1_000) {
      const id = sentAtMs.push(performance.now()) - 1;
      const body = { ...order, accountId: accountIds[id % accountIds.length] };
      trader.send(JSON.stringify({ id, command: "exchange.place-order", body }));
    }
  }, 1);
  await pause(warmupSeconds);
  replies.reset();
  updates.reset();
  await pause(seconds);
  clearInterval(timer);
  trader.terminate();
  reader.terminate();
  if (failure !== undefined) throw new Error(`an order was not placed: ${failure}`);
  return { replyUs: replies.summary(), updateUs: updates.summary() };
}
