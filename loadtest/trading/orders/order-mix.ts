import { InvalidArgumentError, Option } from "commander";
import {
  countOf,
  drawLap,
  drawOrders,
  type MarketOrders,
  OrderKind,
  PLAIN_SHARES,
  type PlainShares,
} from "./market-orders.ts";
import { drawRealisticOrders } from "./realistic-orders.ts";

/** The orders that bots send, or plain ones with numbers as ids. */
export type Mix = "realistic" | PlainShares;

/** Draws orders from an empty book to an empty book, so that they can be repeated. */
export function drawLapOf(mix: Mix, liveOrders: number, commands: number): MarketOrders {
  return mix === "realistic"
    ? drawRealisticOrders(liveOrders, commands, true)
    : drawLap(liveOrders, commands, mix);
}

/** Draws `liveOrders` adds, and then `commands` of the mix. */
export function drawOrdersOf(mix: Mix, liveOrders: number, commands: number): MarketOrders {
  return mix === "realistic"
    ? drawRealisticOrders(liveOrders, commands, false)
    : drawOrders(liveOrders, commands, mix);
}

export function mixOption(): Option {
  return new Option(
    "--mix <name>",
    "realistic, plain, or percentages of plain adds, cancels and takers: 60,30,10",
  )
    .argParser(parseMix)
    .default("realistic");
}

export function parseMix(text: string): Mix {
  if (text === "realistic") return text;
  if (text === "plain") return PLAIN_SHARES;
  const [adds, cancels, takers] = text.split(",").map(Number);
  if (!/^\d{1,3},\d{1,3},\d{1,3}$/.test(text) || adds + cancels + takers !== 100) {
    throw new InvalidArgumentError("it takes realistic, plain, or three percentages such as 60,30,10");
  }
  return { adds, cancels, takers };
}

export function mixName(mix: Mix): string {
  return mix === "realistic" ? "the realistic mix" : "plain orders";
}

const KIND_NAMES: Readonly<Record<keyof typeof OrderKind, string>> = {
  Add: "makers",
  Cancel: "cancels",
  Take: "takers",
  Amend: "amendments",
  Stop: "stops",
  Iceberg: "icebergs",
  CrossingAdd: "post-only orders that would trade",
  LateCancel: "late cancels",
};

/** Describes what has been drawn. @param from first command that counts */
export function sharesText(orders: MarketOrders, from = 0): string {
  const shares = Object.entries(OrderKind).flatMap(([name, kind]) => {
    const percent = (100 * countOf(orders, kind, from)) / (orders.count - from);
    return percent === 0 ? [] : [`${percent.toFixed(1)} % ${KIND_NAMES[name as keyof typeof OrderKind]}`];
  });
  return `${shares.join(", ")}; ${orders.isRealistic ? "UUIDs" : "numbers"} as ids`;
}
