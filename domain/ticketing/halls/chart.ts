import { number, oneOf, type StateOf, text } from "../../contract/services/state/stored-entity.ts";
import { SectionKind } from "../ticketing-messages.ts";
import { ChartSeats } from "./chart-seats.ts";

export const sectionFields = {
  name: text,
  kind: oneOf<SectionKind>(),
  /** Price category of a general-admission area; 0 if seated, where each seat has its own. */
  category: number,
  /** Places of a general-admission area; 0 if seated. */
  capacity: number,
};
export type ChartSection = Readonly<StateOf<typeof sectionFields>>;

export const rowFields = {
  name: text,
  /** Index of the section, from 0. */
  section: number,
};
export type ChartRow = Readonly<StateOf<typeof rowFields>>;

/**
 * Hall as operators describe it. Sections have rows, and rows have seats, each in the order of the plan, so
 * that the seats of a row and the rows of a section are contiguous. The index of a seat in the chart, from 0,
 * identifies it. A sealed chart never changes, and shows may use it.
 */
export class Chart {
  sealed = false;
  /** Place whose clock the hall has, such as Europe/Berlin; empty if unknown. */
  timeZone = "";
  /** Principal of the organiser that builds the hall and may change it; 0 for a hall of the operators. */
  organiserId = 0;
  readonly sections: ChartSection[] = [];
  readonly rows: ChartRow[] = [];
  readonly seats: ChartSeats = new ChartSeats();
  /** Result of `categories` once the chart is sealed. */
  private sealedCategories = 0;

  constructor(
    readonly id: number,
    readonly name: string,
    /** Coordinates of the point that the best seats face, usually the middle of the stage. */
    readonly focalX: number,
    readonly focalY: number,
  ) {}

  /** Returns the categories for which a show needs prices, as bits: category 1 is bit 0. */
  categories(): number {
    if (this.sealedCategories !== 0) return this.sealedCategories;
    let bits = 0;
    const { category, length } = this.seats;
    for (let seat = 0; seat < length; seat++) bits |= 1 << (category[seat] - 1);
    for (const section of this.sections) {
      if (section.kind === SectionKind.GeneralAdmission) bits |= 1 << (section.category - 1);
    }
    if (this.sealed) this.sealedCategories = bits >>> 0;
    return bits >>> 0;
  }
}
