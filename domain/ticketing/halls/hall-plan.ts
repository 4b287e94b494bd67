import { MessageBuffer } from "../../contract/message-buffer.ts";
import { seatsPerCommandMax } from "../ticketing-limits.ts";
import { encoders, type Message, SectionKind, ticketingCodecs } from "../ticketing-messages.ts";

/** Complete hall as one value, for importers and generators. */
export interface HallPlan {
  readonly chartId: number;
  readonly name: string;
  readonly focalX: number;
  readonly focalY: number;
  readonly sections: readonly (SeatedSectionPlan | GeneralAdmissionPlan)[];
}

export interface SeatedSectionPlan {
  readonly name: string;
  /** Rows in their physical order. A divided party sits in successive rows. */
  readonly rows: readonly RowPlan[];
}

export type SeatPlan = Message<"AddSeats">["seats"][number];

export interface RowPlan {
  readonly name: string;
  /** Seats in their physical order. */
  readonly seats: readonly SeatPlan[];
  /** Offset that is added to the y of each seat, so that equal rows can share their seats; 0 if absent. */
  readonly y?: number;
}

export interface GeneralAdmissionPlan {
  readonly name: string;
  readonly category: number;
  readonly capacity: number;
}

const addSeats = ticketingCodecs.find(({ name }) => name === "AddSeats")!;

/** Encodes the commands that build the chart, in order from `CreateChart` to `SealChart`. */
export function chartCommands(plan: HallPlan): Uint8Array[] {
  const { chartId, name, focalX, focalY } = plan;
  const buffer = new MessageBuffer();
  const commands: Uint8Array[] = [];
  new encoders.CreateChart().claim(buffer).set({ chartId, focalX, focalY, name });
  commands.push(buffer.copy());
  let firstSeat = 0;
  let rowNumber = 0;
  for (const [index, section] of plan.sections.entries()) {
    const sectionNumber = index + 1;
    const added = { chartId, sectionNumber, name: section.name };
    const addSection = new encoders.AddSection().claim(buffer);
    if (!("rows" in section)) {
      const { category, capacity } = section;
      addSection.set({ ...added, sectionKind: SectionKind.GeneralAdmission, category, capacity });
      commands.push(buffer.copy());
      continue;
    }
    addSection.set({ ...added, sectionKind: SectionKind.Seated });
    commands.push(buffer.copy());
    for (const row of section.rows) {
      rowNumber++;
      for (let from = 0; from < row.seats.length; from += seatsPerCommandMax) {
        const part = row.seats.slice(from, from + seatsPerCommandMax);
        const seats = part.map((seat) => ({ ...seat, y: seat.y + (row.y ?? 0) }));
        const place = { chartId, firstSeat, rowNumber, sectionNumber, rowName: row.name };
        addSeats.encode({ ...place, seats }, buffer); // Clusters of older versions take names in ASCII, too.
        commands.push(buffer.copy());
        firstSeat += seats.length;
      }
    }
  }
  new encoders.SealChart().claim(buffer).set({ chartId });
  commands.push(buffer.copy());
  return commands;
}
