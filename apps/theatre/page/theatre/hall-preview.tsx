import type { ticketing } from "../../client/index.ts";
import type { HallPlan } from "@lockstep/domain/ticketing/halls/hall-plan";
import { readHallText } from "@lockstep/domain/ticketing/seating/hall-text";
import { SeatAttributes } from "@lockstep/domain/ticketing/ticketing-messages";
import type { JSX } from "preact";
import type { Seat, Section } from "../box-office/hall/hall.ts";
import { SeatMap } from "../box-office/hall/seat-map.tsx";
import { ShowFeed } from "../box-office/show-feed.ts";
import { hasLetteredSeat } from "@lockstep/domain/ticketing/seating/hall-words";

type PlannedSection = HallPlan["sections"][number];

/** Plan of a hall while the organiser writes it, drawn from the text that the box office will read. */
export function HallPreview({ plan }: { readonly plan: string }): JSX.Element {
  const read = readHallText(plan);
  if (!Array.isArray(read)) {
    const line = (read as { readonly value: number }).value;
    const text = plan.split(/\r?\n/)[line - 1] ?? "";
    return (
      <p class="empty complaint" role="status">
        Line {line} cannot be read: “{text.trim()}”.{" "}
        {hasLetteredSeat(text)
          ? "Seats have numbers here, with marks such as 9w in lower case. For other labels, use the command add-seats."
          : "A row has a colon after its name, as in “A: 1-20”. The name has at most 8 letters, and an accented letter counts as two."}
      </p>
    );
  }
  const feed = feedOf(read as readonly PlannedSection[]);
  const placeCount = feed.sections.reduce((sum, { freeCount }) => sum + freeCount.value!, 0);
  return (
    <>
      <p class="empty" role="status">
        {placeCount.toLocaleString("en")} places
      </p>
      {feed.isDrawnWhole && feed.hall.seatCount > 0 && <SeatMap feed={feed} />}
    </>
  );
}

/** Makes a show without prices in which all seats of the planned hall are free. */
function feedOf(planned: readonly PlannedSection[]): ShowFeed {
  const sections: Section[] = [];
  const seats: Seat[][] = [];
  let firstSeat = 0;
  for (const [at, section] of planned.entries()) {
    const own = "rows" in section ? seatsOf(section.rows, firstSeat) : [];
    const area = "rows" in section ? { capacity: 0, category: 0 } : section;
    const { capacity, category } = area;
    const { name } = section;
    sections.push({ number: at + 1, name, firstSeat, seatCount: own.length, capacity, category });
    seats.push(own);
    firstSeat += own.length;
  }
  const hall = { chartId: 0, name: "", seatCount: firstSeat, focalX: 0, focalY: 0, sections };
  const show: Partial<ticketing.ShowDetails> = { showId: 0, assetId: 0, prices: [] };
  const feed = new ShowFeed(show as ticketing.ShowDetails, hall);
  for (const [at, section] of feed.sections.entries()) {
    section.seats.value = seats[at]!;
    section.states.value = seats[at]!.map(() => "free");
    section.freeCount.value = seats[at]!.length + section.section.capacity;
  }
  return feed;
}

function seatsOf(
  rows: Extract<PlannedSection, { readonly rows: unknown }>["rows"],
  firstSeat: number,
): Seat[] {
  const seats = rows.flatMap((row) =>
    row.seats.map((seat) => ({ ...seat, rowName: row.name, rowY: row.y ?? 0 })),
  );
  return seats.map(({ rowName, label, x, y, rowY, category, attributes }, at) => ({
    index: firstSeat + at,
    rowName,
    label,
    x,
    y: y + rowY,
    category,
    isAccessible: (attributes & SeatAttributes.Accessible) !== 0,
    hasRestrictedView: (attributes & SeatAttributes.RestrictedView) !== 0,
  }));
}
