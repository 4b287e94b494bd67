import type { exchange, LockstepClient } from "@lockstep/trading/client";
import { type Signal, signal } from "@preact/signals";
import { type Answer, answered } from "../session/answered.ts";
import type { Reply } from "../session/reply.ts";
import { client, isOnline } from "../session/session.ts";

/** Market whose rules are shown; 0 for the one on the trade screen. */
export const managedId: Signal<number> = signal(0);
export const managed: Signal<exchange.MarketState | undefined> = signal();
export const hours: Signal<Reply<"exchange.trading-hours">["hours"]> = signal([]);
export const answer: Signal<Answer | undefined> = signal();

export async function loadMarket(marketId: number): Promise<void> {
  const from = client.peek();
  if (from === undefined || marketId === 0 || !isOnline.peek()) return;
  const [market, list] = await Promise.all([
    from.query("exchange.market", { marketId }),
    from.query("exchange.trading-hours", { marketId }),
  ]);
  managed.value = market;
  hours.value = list.hours;
}

/** Sends an operator's command and shows its result. */
export function act(done: string, send: (from: LockstepClient) => Promise<unknown>): Promise<void> {
  return answered(answer, async () => {
    await send(client.peek()!);
    await loadMarket(managed.peek()?.marketId ?? 0);
    return done;
  });
}
