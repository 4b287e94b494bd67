import type { JSX } from "preact";
import { priceColour } from "../purchase/money.ts";
import type { SectionFeed } from "../show-feed.ts";
import { extentOf, rowsOf, type Seat } from "./hall.ts";
import { type SeatStatus, statusOf } from "./seat-status.ts";

/** Diameter of a free seat. */
export const SEAT_SIZE = 40;

interface SectionSeatsProps {
  readonly feed: SectionFeed;
  /** True for the present state, in which the user may have picked seats. */
  readonly isLive: boolean;
}

export function SectionSeats({ feed, isLive }: SectionSeatsProps): JSX.Element {
  const states = feed.states.value;
  const statusAt = (seat: Seat, at: number): SeatStatus =>
    isLive ? statusOf(seat, states[at]) : states[at] === "free" ? "free" : "taken";
  return (
    <g>
      <SectionNames feed={feed} />
      {feed.seats.value.map((seat, at) => (
        <SeatMark key={seat.index} seat={seat} status={statusAt(seat, at)} />
      ))}
    </g>
  );
}

/** Name of the section above its seats, and names of the rows beside them. */
function SectionNames({ feed: { section, seats } }: { readonly feed: SectionFeed }): JSX.Element {
  const all = seats.value;
  const { left, right, top } = extentOf(all);
  return (
    <>
      <text class="section-name" x={(left + right) / 2} y={top - 40}>
        {section.name}
      </text>
      {[...rowsOf(all)].map(([name, row]) => {
        const [first, last] = [row[0]!, row.at(-1)!];
        const isAcross = Math.abs(last.x - first.x) > Math.abs(last.y - first.y);
        return isAcross ? (
          <text key={name} class="row-name" x={Math.min(first.x, last.x) - 34} y={first.y + 9}>
            {name}
          </text>
        ) : null;
      })}
    </>
  );
}

interface SeatMarkProps {
  readonly seat: Seat;
  readonly status: SeatStatus;
}

/** Mark of a seat. States differ in shape and size as well as in colour. */
function SeatMark({ seat, status }: SeatMarkProps): JSX.Element {
  const { x, y, index, category, isAccessible } = seat;
  const size = { free: SEAT_SIZE / 2, picked: 23, taken: 11 }[status];
  const shared = {
    class: "seat",
    "data-seat": index,
    "data-status": status,
    "data-price": priceColour(category),
  };
  return isAccessible ? (
    <rect {...shared} x={x - size} y={y - size} width={2 * size} height={2 * size} rx={4} />
  ) : (
    <circle {...shared} cx={x} cy={y} r={size} />
  );
}
