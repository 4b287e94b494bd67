import { type Signal, signal } from "@preact/signals";
import type { ticketing } from "../../../client/index.ts";
import type { Seat } from "./hall.ts";

export type SeatStatus = "free" | "picked" | "taken";

/** Seats that the user has picked on the map, by index. */
export const picked: Signal<ReadonlySet<number>> = signal(new Set());

export function togglePicked(seat: number): void {
  const next = new Set(picked.peek());
  if (!next.delete(seat)) next.add(seat);
  picked.value = next;
}

export function statusOf({ index }: Seat, state: ticketing.SeatState | undefined): SeatStatus {
  if (state !== "free") return "taken";
  return picked.value.has(index) ? "picked" : "free";
}
