import type { Seat } from "./hall.ts";
import { type Hold, holds, type Ticket, tickets } from "../purchase/customer.ts";
import { picked } from "./choice.ts";
import { selectedShowId } from "../show-feed.ts";
import { computed, type ReadonlySignal } from "@preact/signals";
import type { ticketing } from "../../../client/index.ts";

/** A seat's status for the signed-in account. */
export type SeatStatus = "free" | "picked" | "yours" | "taken";

/** Seats of the selected show that the account holds or has bought. */
export const ownSeats: ReadonlySignal<ReadonlySet<number>> = computed(() => {
  const isHere = ({ showId }: Hold | Ticket): boolean => showId === selectedShowId.value;
  return new Set([
    ...holds.value.filter(isHere).flatMap(({ seats }) => seats.map(({ seat }) => seat)),
    ...tickets.value
      .filter((ticket) => isHere(ticket) && ticket.status === "valid")
      .flatMap(({ seat }) => seat ?? []),
  ]);
});

export function statusOf({ index }: Seat, state: ticketing.SeatState | undefined): SeatStatus {
  if (ownSeats.value.has(index)) return "yours";
  if (state !== "free") return "taken";
  return picked.value.has(index) ? "picked" : "free";
}
