import { type Signal, signal } from "@preact/signals";
import type { ticketing } from "../../../client/index.ts";

/** Seats that the organiser has picked on the map, by index. */
export const picked: Signal<ReadonlySet<number>> = signal(new Set());

export function togglePicked(seat: number): void {
  picked.value = toggled(picked.peek(), seat);
}

export function toggled(seats: ReadonlySet<number>, seat: number): ReadonlySet<number> {
  const next = new Set(seats);
  if (!next.delete(seat)) next.add(seat);
  return next;
}

/** True for a seat that staff can hold. */
export const isAvailable = (state: ticketing.SeatState | undefined): boolean =>
  state === "free" || state === "house";

export const STATE_NAMES: Readonly<Record<ticketing.SeatState, string>> = {
  free: "free",
  held: "held or reserved",
  sold: "sold",
  house: "house seat",
  blocked: "blocked",
};
