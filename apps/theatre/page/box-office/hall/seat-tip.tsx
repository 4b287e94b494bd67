import { type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { moneyText } from "../purchase/money.ts";
import type { ShowFeed } from "../show-feed.ts";

/** Text beside the seat under the mouse. */
interface Tip {
  readonly x: number;
  readonly y: number;
  readonly lines: readonly string[];
}

const tip: Signal<Tip | undefined> = signal();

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

export function showTip(event: PointerEvent, feed: ShowFeed): void {
  tip.value = event.pointerType === "touch" ? undefined : tipOf(event, feed);
}

export function hideTip(): void {
  tip.value = undefined;
}

function tipOf({ target, clientX, clientY }: PointerEvent, feed: ShowFeed): Tip | undefined {
  const { seat: index, status } = (target as SVGElement).dataset;
  if (index === undefined) return undefined;
  const { seat } = feed.seatAt(Number(index)) ?? {};
  const price = moneyText(feed, feed.priceOf(seat?.category ?? 0));
  const notes = [seat?.isAccessible && "wheelchair", seat?.hasRestrictedView && "restricted view"];
  const lines = [feed.nameOf(Number(index)), status === "free" ? price : status!, ...notes];
  return { x: clientX, y: clientY, lines: lines.filter((line) => typeof line === "string") };
}
