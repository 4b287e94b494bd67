import type { Context } from "../../contract/context.ts";
import type { Show } from "../halls/show.ts";
import { encoders, type Message, SeatState } from "../ticketing-messages.ts";
import type { Office } from "../office/office.ts";

/** Counts all seats, holds and tickets anew, so that a graph of the figures shows that they agree. */
export function answerFigures(
  { shows, holds, tickets }: Pick<Office, "shows" | "holds" | "tickets">,
  context: Context,
): void {
  const figures = {
    showCount: shows.size,
    capacity: 0,
    freeCount: 0,
    keptCount: 0,
    heldCount: 0,
    soldCount: 0,
  };
  let [furtherHeld, furtherSold] = [0, 0];
  let beyondCount = 0;
  for (const show of shows.values()) {
    furtherHeld += show.furtherHeld;
    furtherSold += show.furtherSold;
    const counted = countShow(show);
    for (const name of ["capacity", "freeCount", "keptCount", "heldCount", "soldCount"] as const) {
      figures[name] += counted[name];
    }
    beyondCount += counted.beyondCount;
  }
  const pending = holds.allPending();
  const claimedCount = pending.reduce(
    (sum, hold) => sum + (hold.deadline > context.now ? hold.seatCount : 0),
    0,
  );
  const ticketCount = tickets.validCount;
  const answer: Message<"OfficeFiguresDetails"> = {
    ...figures,
    ticketCount,
    pendingHoldCount: pending.length,
    oversoldCount: beyondCount + Math.abs(ticketCount + furtherSold - figures.soldCount),
    orphanedCount: Math.abs(figures.heldCount - furtherHeld - claimedCount),
  };
  new encoders.OfficeFiguresDetails().reply(context).set(answer);
}

function countShow({ state, capacity, generalAdmissionHeld, generalAdmissionSold }: Show) {
  const seats = new Float64Array(SeatState.Blocked + 1);
  for (let seat = 0; seat < state.length; seat++) seats[state[seat]]++;
  let heldPlaces = 0;
  let soldPlaces = 0;
  let places = 0;
  let beyondCount = 0;
  for (let area = 0; area < capacity.length; area++) {
    heldPlaces += generalAdmissionHeld[area];
    soldPlaces += generalAdmissionSold[area];
    places += capacity[area];
    beyondCount += Math.max(0, generalAdmissionHeld[area] + generalAdmissionSold[area] - capacity[area]);
  }
  return {
    capacity: state.length + places,
    freeCount: seats[SeatState.Free] + places - heldPlaces - soldPlaces + beyondCount,
    keptCount: seats[SeatState.House] + seats[SeatState.Blocked],
    heldCount: seats[SeatState.Held] + heldPlaces,
    soldCount: seats[SeatState.Sold] + soldPlaces,
    beyondCount,
  };
}
