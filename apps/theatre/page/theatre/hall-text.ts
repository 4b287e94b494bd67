import type { LockstepClient, ticketing } from "../../client/index.ts";
import type { HallPlan, RowPlan, SeatPlan } from "@lockstep/domain/ticketing/halls/hall-plan";
import { writeHallText } from "@lockstep/domain/ticketing/seating/hall-text-writer";
import { SeatAttributes } from "@lockstep/domain/ticketing/ticketing-messages";

type ListedSeat = ticketing.SectionSeatList["seats"][number];

/** Loads a hall as the text from which an organiser builds it; undefined for a hall that no text describes. */
export async function hallTextOf(from: LockstepClient, chartId: number): Promise<string | undefined> {
  const { sections } = await from.query("ticketing.chart", { chartId });
  const planned = sections.map(
    async (
      { name, seatCount, firstSeat, capacity, category = 1 },
      at,
    ): Promise<HallPlan["sections"][number]> => {
      if (seatCount === 0) return { name, category, capacity };
      const seats: ListedSeat[] = [];
      while (seats.length < seatCount) {
        const place = { chartId, sectionNumber: at + 1, fromSeat: firstSeat + seats.length };
        seats.push(...(await from.query("ticketing.section-seats", place)).seats);
      }
      return { name, rows: rowsOf(seats) };
    },
  );
  return writeHallText(await Promise.all(planned));
}

function rowsOf(listed: readonly ListedSeat[]): readonly RowPlan[] {
  const rows = new Map<number, { readonly name: string; readonly seats: SeatPlan[] }>();
  for (const { row, rowName, attributes, ...seat } of listed) {
    if (!rows.has(row)) rows.set(row, { name: rowName, seats: [] });
    const bits = attributes.map(
      (name) => SeatAttributes[`${name[0]!.toUpperCase()}${name.slice(1)}` as never],
    );
    rows.get(row)!.seats.push({ ...seat, attributes: bits.reduce((sum, bit) => sum | bit, 0) });
  }
  return [...rows.values()];
}
