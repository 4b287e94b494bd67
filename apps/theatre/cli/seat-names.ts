import type { HttpClient, ticketing } from "../client/index.ts";
import { type NamedSeats, SeatReader } from "@lockstep/domain/ticketing/seating/seat-reader";

type Section = ticketing.ChartDetails["sections"][number];
type Seat = ticketing.SectionSeatList["seats"][number];

/** Seats of a hall, by their names on tickets, A13, and by their index in the chart, which messages use. */
export class SeatNames {
  private constructor(
    private readonly client: HttpClient,
    private readonly chartId: number,
    private readonly sections: readonly Section[],
  ) {}

  static async ofChart(client: HttpClient, chartId: number): Promise<SeatNames> {
    const { sections } = await client.query("ticketing.chart", { chartId });
    return new SeatNames(client, chartId, sections);
  }

  /** Formats seats as `A13, A14`, with sections if the hall has several. */
  async namesOf(seats: readonly number[]): Promise<string> {
    const names = await Promise.all(
      seats.map(async (seat) => {
        const at = this.sections.findIndex(
          ({ firstSeat, seatCount }) => seat >= firstSeat && seat < firstSeat + seatCount,
        );
        const [found] = (await this.list(at, seat)).seats;
        return this.seatedCount > 1 ? `${this.sections[at]!.name} ${nameOf(found!)}` : nameOf(found!);
      }),
    );
    return names.join(", ");
  }

  /**
   * @param text seats in any of the box office's forms: `A13, A14`, `A 13-14`; numbers alone are indexes
   * @param sectionNumber from 1; needed if several sections have the name
   * @throws RangeError for an unknown or ambiguous seat
   */
  async indexesOf(text: string, sectionNumber?: number): Promise<readonly number[]> {
    if (/^[\d\s,]+$/.test(text)) {
      return text.split(",").map((index) => this.checked(Number(index), sectionNumber));
    }
    const hall = await this.seatsOf(sectionNumber);
    const found = new SeatReader(hall).read(text);
    if (!("reason" in found)) return found.map((seat) => hall.indexes[seat]!);
    const name = text
      .split(/[,;]/)
      .filter((part) => part.trim() !== "")
      [found.nth - 1]!.trim();
    if (found.reason === "unknown") {
      throw new RangeError(`there is no seat ${name}; write row and number, as A13, A14 or A13-14`);
    }
    const isOneOfSeveral = sectionNumber === undefined && this.seatedCount > 1;
    const section = isOneOfSeveral ? ", and its section with --section NUMBER" : "";
    throw new RangeError(`${name} can mean several seats: write each with its row, as A13, A14${section}`);
  }

  /** @throws RangeError for an index that is not in the section */
  private checked(seat: number, sectionNumber?: number): number {
    const section = sectionNumber === undefined ? undefined : this.sections[sectionNumber - 1];
    const isInside = section === undefined || seat - section.firstSeat < section.seatCount;
    if (isInside && seat >= (section?.firstSeat ?? 0)) return seat;
    throw new RangeError(`seat ${seat} is not in section ${sectionNumber}, ${section?.name}`);
  }

  /** Returns the seats of a section, or of the whole hall. */
  private async seatsOf(
    sectionNumber?: number,
  ): Promise<NamedSeats & { readonly indexes: readonly number[] }> {
    const rows: { name: string; section: number }[] = [];
    const seats: { label: string; row: number }[] = [];
    const indexes: number[] = [];
    for (const [section, { seatCount, firstSeat }] of this.sections.entries()) {
      if (seatCount === 0 || (sectionNumber !== undefined && sectionNumber !== section + 1)) continue;
      rows.push({ name: "", section });
      for (let from = firstSeat, isLast = false; !isLast;) {
        const page = await this.list(section, from);
        for (const [nth, { rowName, label }] of page.seats.entries()) {
          if (nth + from === firstSeat) rows.at(-1)!.name = rowName;
          else if (rows.at(-1)!.name !== rowName) rows.push({ name: rowName, section });
          seats.push({ label, row: rows.length - 1 });
          indexes.push(from + nth);
        }
        from += page.seats.length;
        ({ isLast } = page);
      }
    }
    return { sections: this.sections, rows, seats, indexes };
  }

  private list(section: number, fromSeat: number): Promise<ticketing.SectionSeatList> {
    const place = { chartId: this.chartId, sectionNumber: section + 1, fromSeat };
    return this.client.query("ticketing.section-seats", place);
  }

  private get seatedCount(): number {
    return this.sections.filter(({ seatCount }) => seatCount > 0).length;
  }
}

/** Names a seat `A13`, or `11 2` if row and label are numbers. */
const nameOf = ({ rowName, label }: Seat): string =>
  /\d$/.test(rowName) && /^\d/.test(label) ? `${rowName} ${label}` : `${rowName}${label}`;
