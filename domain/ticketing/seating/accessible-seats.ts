import type { SeatRequest } from "../holds/best-available.ts";
import type { SeatingPlan } from "../halls/seating-plan.ts";
import { type Show, noSeat } from "../halls/show.ts";
import { seatLeftAlone } from "../holds/single-seat-rule.ts";
import { SeatAttributes, SeatState } from "../ticketing-messages.ts";
import { suits } from "./suits.ts";

const apart = SeatAttributes.Accessible | SeatAttributes.Companion;

interface Block {
  readonly first: number;
  readonly length: number;
  /** True if the choice leaves a single seat alone without need. */
  readonly leavesSingle: boolean;
  /** Number of seats in the block that are not meant for companions. */
  readonly ordinary: number;
  readonly distance: number;
}

/**
 * Finds adjacent seats for a party with wheelchairs: a wheelchair place for each of them, with the companions
 * beside them. The search prefers companion seats, then blocks that leave no single seat alone, then the
 * nearest.
 *
 * @param length number of seats for the party, or for the part that stays with the wheelchairs
 * @returns the first seat, or `noSeat`
 */
export function findAccessible(
  show: Show,
  request: SeatRequest,
  wheelchairs: number,
  length: number,
): number {
  let best: Block | undefined;
  for (const row of show.plan.accessibleRows) {
    if (show.rowLongestRun[row] < length) continue;
    if (request.section >= 0 && show.plan.rowSection[row] !== request.section) continue;
    for (const block of blocksOf(show, request, row, wheelchairs, length)) {
      if (best === undefined || compare(block, best) < 0) best = block;
    }
  }
  return best?.first ?? noSeat;
}

/** Counts the wheelchair places of a hall, free or not. @param category 0 for any */
export function countAccessible({ attributes, category: categories }: SeatingPlan, category: number): number {
  let count = 0;
  for (let seat = 0; seat < attributes.length; seat++) {
    const isWanted = category === 0 || categories[seat] === category;
    if (isWanted && (attributes[seat] & SeatAttributes.Accessible) !== 0) count++;
  }
  return count;
}

function blocksOf(
  show: Show,
  request: SeatRequest,
  row: number,
  wheelchairs: number,
  length: number,
): Block[] {
  const { state, plan } = show;
  const { attributes, besidePrevious, rowFirstSeat, distance } = plan;
  const own = { ...request, attributesAllowed: request.attributesAllowed | apart };
  const blocks: Block[] = [];
  for (let first = rowFirstSeat[row]; first + length <= rowFirstSeat[row + 1]; first++) {
    const seats = Int32Array.from({ length }, (_, at) => first + at);
    const isWhole = seats.every((seat, at) => at === 0 || besidePrevious[seat] === 1);
    const areFree = seats.every((seat) => state[seat] === SeatState.Free && suits(plan, seat, own));
    if (!isWhole || !areFree) continue;
    const accessible = seats.filter((seat) => (attributes[seat] & SeatAttributes.Accessible) !== 0).length;
    if (accessible !== wheelchairs) continue;
    blocks.push({
      first,
      length,
      leavesSingle: seatLeftAlone(show, seats, length, plan.isApart) !== noSeat,
      ordinary: seats.filter((seat) => plan.isApart[seat] === 0).length,
      distance: seats.reduce((sum, seat) => sum + distance[seat], 0),
    });
  }
  return blocks;
}

function compare(a: Block, b: Block): number {
  const single = Number(a.leavesSingle) - Number(b.leavesSingle);
  return a.ordinary - b.ordinary || single || a.distance - b.distance || a.first - b.first;
}
