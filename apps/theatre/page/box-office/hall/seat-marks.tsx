import type { JSX, VNode } from "preact";
import { useMemo } from "preact/hooks";
import type { ticketing } from "../../../client/index.ts";
import { priceColour } from "../purchase/money.ts";
import type { SectionFeed } from "../show-feed.ts";
import { extentOf, rowsOf, type Seat } from "./hall.ts";

/** Diameter of a free seat. */
export const SEAT_SIZE = 40;

type Status = ticketing.SeatState | "picked";

const RADII: Readonly<Record<Status, number>> = {
  free: SEAT_SIZE / 2,
  picked: 23,
  house: 16,
  held: 14,
  sold: 11,
  blocked: 5,
};

/** The seats of a section. Picked seats are drawn over them, so that a click draws no section again. */
export function SectionSeats({ feed }: { readonly feed: SectionFeed }): JSX.Element {
  const [seats, states] = [feed.seats.value, feed.states.value];
  // Preact skips an element that it has drawn before, so a sale costs only its own seats.
  const { names, marks } = useMemo(
    () => ({ names: <SectionNames feed={feed} />, marks: [] as VNode<SeatMarkProps>[] }),
    [seats],
  );
  for (const [at, seat] of seats.entries()) {
    const status = states[at] ?? "blocked";
    if (marks[at]?.props.status !== status) {
      marks[at] = <SeatMark key={seat.index} seat={seat} status={status} />;
    }
  }
  return (
    <g>
      {names}
      {[...marks]}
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
  readonly seat: Pick<Seat, "x" | "y" | "index" | "category" | "isAccessible">;
  readonly status: Status;
}

/** Mark of a seat. States differ in shape and size as well as in colour. */
export function SeatMark({ seat, status }: SeatMarkProps): JSX.Element {
  const { x, y, index, category, isAccessible } = seat;
  const size = RADII[status];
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

const LEGEND = { free: "Free", picked: "Selected", held: "Held", sold: "Sold", house: "House seat" } as const;
const SAMPLE = { x: 0, y: 0, index: -1, category: 1, isAccessible: false };

export function Legend(): JSX.Element {
  return (
    <ul class="legend" aria-hidden="true">
      {Object.entries(LEGEND).map(([status, name]) => (
        <li key={status}>
          <svg viewBox="-30 -30 60 60">
            <SeatMark seat={SAMPLE} status={status as Status} />
          </svg>
          {name}
        </li>
      ))}
    </ul>
  );
}
