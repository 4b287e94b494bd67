import { type Entity, valuesOf } from "@lockstep/cluster/time-travel/entity";
import { idFrom, type Subject } from "@lockstep/cluster/time-travel/subject";
import { partsOfChart } from "@lockstep/domain/ticketing/halls/catalogue-state";
import { seatKey, spellingsOf } from "@lockstep/domain/ticketing/seating/seat-keys";

/** A seat: `1:A12` as on the ticket, or `1:17` by its index in the chart. */
export const seatSubject: Subject = {
  name: "seat",
  argument: "<show:seat>",
  description: "a seat of a show, as on its ticket or by its index in the chart: 1:A12 or 1:17",
  entities(text) {
    const [show, name, ...others] = text.split(":");
    if (name === undefined || name === "" || others.length > 0) {
      throw new RangeError(`${text} is not a seat: write the show and the seat, such as 1:A12`);
    }
    const showId = idFrom(show!);
    const seat = new NamedSeat(showId, name);
    return {
      services: ["ticketing"],
      changedBy: ["ticketing"],
      isWanted: (_service, kind, key) => isClaim(kind) || seat.dependsOn(kind, key),
      isOf(entity) {
        if (!isClaim(entity.kind)) {
          seat.learn(entity);
          return false;
        }
        return valuesOf(entity, "showId")[0] === showId && valuesOf(entity, "seat").includes(seat.index);
      },
    };
  },
};

const isClaim = (kind: string): boolean => kind === "hold" || kind === "ticket";

/**
 * Finds the index of a seat in the state. A state has its shows after the charts, so the first pass finds the show, and
 * the second one the sections, rows and seats of its chart.
 */
class NamedSeat {
  private readonly indexes: number[] = [];
  private chartId: number | undefined;
  private isKnown = false;
  private readonly sectionNames = new Map<number, string>();
  private readonly rows = new Map<number, { readonly name: string; readonly section: string }>();

  constructor(
    private readonly showId: number,
    private readonly name: string,
  ) {
    if (!/^\d+$/.test(name)) return;
    this.indexes.push(idFrom(name));
    this.isKnown = true;
  }

  /** NaN until a seat with the name is found. @throws RangeError if several seats have the name */
  get index(): number {
    const [index = Number.NaN, ...others] = this.indexes;
    if (others.length === 0) return index;
    throw new RangeError(`several seats are named ${this.name}: add the section, such as 1:Balcony A12`);
  }

  dependsOn(kind: string, key: number): boolean {
    if (this.isKnown) return false;
    if (this.chartId === undefined) return kind === "show" && key === this.showId;
    const isPart = kind === "section" || kind === "row" || kind === "seat";
    return isPart && Math.floor(key / partsOfChart) === this.chartId;
  }

  learn(entity: Entity): void {
    const { kind } = entity;
    const index = entity.key % partsOfChart;
    const textOf = (field: string): string => String(valuesOf(entity, field)[0]);
    if (kind === "show") this.chartId = Number(textOf("chartId"));
    else if (kind === "section") {
      this.isKnown = this.sectionNames.has(index); // The first pass has seen everything; a second one follows.
      this.sectionNames.set(index, textOf("name"));
    } else if (kind === "row") {
      this.rows.set(index, {
        name: textOf("name"),
        section: this.sectionNames.get(Number(textOf("section")))!,
      });
    } else if (!this.isKnown) {
      const { name, section } = this.rows.get(Number(textOf("row")))!;
      if (spellingsOf(section, name, textOf("label")).has(seatKey(this.name))) this.indexes.push(index);
    }
  }
}
