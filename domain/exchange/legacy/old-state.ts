// The state of versions 1 and 2: how their snapshots store it, and what an activation adds to it.
import {
  firstStatusOf,
  isPostOnly,
  orderFlags,
  selfTradePreventionOf,
  sideOf,
  statusOf,
  timeInForceOf,
  typeOf,
  withFirstStatus,
  withStatus,
} from "../orders/order-flags.ts";
import type { Trading } from "../trading/trading.ts";

/** Notes the present as the closing time of remembered orders, because version 1 has not noted any. */
export function noteClosingTimes({ orders: { closed } }: Trading, nowUs: number): void {
  for (const record of closed.all()) closed.records.setClosedAt(record, nowUs);
}

/** Notes the prices before the remembered trades, which version 2 has not noted. */
export function noteOlderPrices({ markets, trades }: Trading): void {
  for (const { id, lastPrice } of markets.all()) {
    trades.setOlderPrice(id, trades.standingOf(id)[0]?.priceTicks ?? lastPrice);
  }
}

/** Packs flags for snapshots of version 1: one bit for the type, two for the time in force. */
export function storedFlags(flags: number): number {
  const asked =
    sideOf(flags) |
    (typeOf(flags) << 1) |
    (timeInForceOf(flags) << 2) |
    (selfTradePreventionOf(flags) << 4) |
    (isPostOnly(flags) ? 1 << 7 : 0);
  return asked | (statusOf(flags) << 8) | (firstStatusOf(flags) << 11);
}

/** Reverses `storedFlags`. */
export function flagsFromStored(stored: number): number {
  const asked = orderFlags(
    stored & 1,
    (stored >> 1) & 1,
    (stored >> 2) & 3,
    (stored >> 4) & 7,
    (stored & (1 << 7)) !== 0,
  );
  return withFirstStatus(withStatus(asked, (stored >> 8) & 7), (stored >> 11) & 7);
}
