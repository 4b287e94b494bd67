// The state of versions 1 and 2: how their snapshots store it, and what an activation adds to it.
import type { StateReader, StateWriter } from "../../contract/context.ts";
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
} from "./order-flags.ts";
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

/** Adapts a writer, so that today's orders reach it in the form of version 1. */
export function orderWriterOf(writer: StateWriter): StateWriter {
  let isOver = false;
  return {
    entity(kind, key) {
      isOver = false;
      writer.entity(kind, key);
    },
    text: (name, value) => writer.text(name, value),
    number(name, value) {
      isOver ||= name === "placedAt"; // Version 1 has none of the fields from here on.
      if (!isOver) writer.number(name, name === "flags" ? storedFlags(value) : value);
    },
  };
}

/** Adapts a reader, so that it gives the orders of version 1 in today's form. */
export function orderReaderOf(reader: StateReader): StateReader {
  return {
    entity: (kind) => reader.entity(kind),
    text: (name) => reader.text(name),
    number(name) {
      if (name === "placedAt" || name === "closeReason" || name === "closedAt") return 0;
      return name === "flags" ? flagsFromStored(reader.number(name)) : reader.number(name);
    },
  };
}

/** Packs flags for snapshots of version 1: one bit for the type, two for the time in force. */
function storedFlags(flags: number): number {
  const asked =
    sideOf(flags) |
    (typeOf(flags) << 1) |
    (timeInForceOf(flags) << 2) |
    (selfTradePreventionOf(flags) << 4) |
    (isPostOnly(flags) ? 1 << 7 : 0);
  return asked | (statusOf(flags) << 8) | (firstStatusOf(flags) << 11);
}

/** Reverses `storedFlags`. */
function flagsFromStored(stored: number): number {
  const asked = orderFlags(
    stored & 1,
    (stored >> 1) & 1,
    (stored >> 2) & 3,
    (stored >> 4) & 7,
    (stored & (1 << 7)) !== 0,
  );
  return withFirstStatus(withStatus(asked, (stored >> 8) & 7), (stored >> 11) & 7);
}
