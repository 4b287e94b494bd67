import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { moneyText } from "../purchase/money.ts";
import type { ShowFeed } from "../show-feed.ts";
import { isAvailable, STATE_NAMES } from "./seat-status.ts";

/** Text beside the seat under the mouse. */
const tip = signal<{ readonly x: number; readonly y: number; readonly lines: readonly string[] }>();

export function SeatTip(): JSX.Element | null {
  if (tip.value === undefined) return null;
  const { x, y, lines } = tip.value;
  return (
    <div class="seat-tip" style={{ left: `${x}px`, top: `${y}px` }} aria-hidden="true">
      {lines.map((line) => (
        <div key={line}>{line}</div>
      ))}
    </div>
  );
}

/** @param lines undefined for no seat */
export function showTip(
  { clientX: x, clientY: y, pointerType }: PointerEvent,
  lines?: readonly string[],
): void {
  tip.value = pointerType === "touch" || lines === undefined ? undefined : { x, y, lines };
}

export function hideTip(): void {
  tip.value = undefined;
}

/** Lists the name of a seat, its state, its price if it can be had, and what else a guest should know. */
export function describeSeat(feed: ShowFeed, index: number, isPicked: boolean): string[] {
  const { seat } = feed.seatAt(index) ?? {};
  const state = feed.stateOf(index) ?? "blocked";
  const lines = [
    feed.nameOf(index),
    isPicked ? "selected" : state !== "free" && STATE_NAMES[state],
    !isPicked && isAvailable(state) && moneyText(feed, feed.priceOf(seat?.category ?? 0)),
    seat?.isAccessible && "wheelchair",
    seat?.hasRestrictedView && "restricted view",
  ];
  return lines.filter((line): line is string => typeof line === "string" && line !== "");
}
