import { StoredRows } from "../../contract/services/state/stored-columns.ts";
import {
  flag,
  key,
  number,
  ownerKey,
  StoredEntity,
  text,
} from "../../contract/services/state/stored-entity.ts";
import { partOf, type StatePart, wants } from "../../contract/services/state/stored-state.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { Chart, type ChartRow, type ChartSection, rowFields, sectionFields } from "./chart.ts";
import { type SeatColumns, seatFields } from "./chart-seats.ts";
import { SeatingPlan } from "./seating-plan.ts";
import { HALL_ZONES, ORGANISERS_HALLS } from "../ticketing-versions.ts";

/** Upper bound of the keys of a chart's parts. */
export const partsOfChart = 1_048_576;

const chartFields = { id: key, name: text, focalX: number, focalY: number, sealed: flag };
const ofChart = { chartId: ownerKey(partsOfChart), index: key };
const storedCharts = new StoredEntity("chart", chartFields);
const storedSections = new StoredEntity("section", { ...ofChart, ...sectionFields });
const storedRows = new StoredEntity("row", { ...ofChart, ...rowFields });

interface ChartCopy extends Pick<Chart, keyof typeof chartFields> {
  /** `ChartParts` as JSON. */
  readonly parts: string;
}

interface ChartParts {
  readonly sections: readonly ChartSection[];
  readonly rows: readonly ChartRow[];
  readonly seats: SeatColumns;
}

/**
 * JSON texts of sealed charts, which never change. Copying a text is much faster than copying tens of
 * thousands of seats.
 */
const textOfSealed = new WeakMap<Chart, string>();

/** Charts of halls, with their sections, rows and seats. */
export const chartsPart: StatePart<TicketingState> = {
  write({ catalogue }, writer, version) {
    if (!wants(writer, "chart", "section", "row", "seat")) return;
    const charts = [...catalogue.charts.values()].sort((a, b) => a.id - b.id);
    const partsOf = <Part>(list: (chart: Chart) => readonly Part[]): (Part & PartKey)[] =>
      charts.flatMap((chart) => list(chart).map((part, index) => ({ ...part, chartId: chart.id, index })));
    storedCharts.write(writer, version, charts);
    storedSections.write(
      writer,
      version,
      partsOf(({ sections }) => sections),
    );
    storedRows.write(
      writer,
      version,
      partsOf(({ rows }) => rows),
    );
    const seatRows = new StoredRows(seatFields, version);
    for (const { id, seats } of charts) {
      for (let seat = 0; seat < seats.length; seat++) {
        writer.entity("seat", id * partsOfChart + seat);
        writer.text("label", seats.label[seat]);
        seatRows.write(writer, seats, seat);
      }
    }
  },

  read({ catalogue: { charts, plans } }, reader, version) {
    for (const { id, name, focalX, focalY, sealed } of storedCharts.read(reader, version)) {
      charts.set(id, Object.assign(new Chart(id, name, focalX, focalY), { sealed }));
    }
    for (const { chartId, index, ...section } of storedSections.read(reader, version)) {
      charts.get(chartId)!.sections[index] = section;
    }
    for (const { chartId, index, ...row } of storedRows.read(reader, version)) {
      charts.get(chartId)!.rows[index] = row;
    }
    const seatRows = new StoredRows(seatFields, version);
    for (let seat = reader.entity("seat"); seat !== undefined; seat = reader.entity("seat")) {
      const { seats } = charts.get(Math.floor(seat / partsOfChart))!;
      seatRows.read(reader, seats, seats.add(reader.text("label")));
    }
    for (const chart of charts.values()) if (chart.sealed) plans.set(chart.id, new SeatingPlan(chart));
  },

  copy: ({ catalogue }, { isEstimate }) =>
    Array.from(isEstimate === true ? [] : catalogue.charts.values(), (chart): ChartCopy => {
      const { id, name, focalX, focalY, sealed } = chart;
      return { id, name, focalX, focalY, sealed, parts: textOf(chart) };
    }),

  adopt({ catalogue: { charts, plans } }, copied) {
    for (const { id, name, focalX, focalY, sealed, parts } of copied as readonly ChartCopy[]) {
      const chart = Object.assign(new Chart(id, name, focalX, focalY), { sealed });
      const { sections, rows, seats } = JSON.parse(parts) as ChartParts;
      chart.sections.push(...sections);
      for (const row of rows) chart.rows.push(row);
      chart.seats.restore(seats);
      charts.set(id, chart);
      if (sealed) plans.set(id, new SeatingPlan(chart));
    }
  },
};

/** Time zones of the halls that have one. */
export const zonesPart: StatePart<TicketingState> = partOf(
  new StoredEntity("hallZone", { chartId: key, timeZone: text }),
  ({ catalogue }) =>
    [...catalogue.charts.values()]
      .filter(({ timeZone }) => timeZone !== "")
      .map(({ id, timeZone }) => ({ chartId: id, timeZone })),
  ({ catalogue }, { chartId, timeZone }) => {
    catalogue.charts.get(chartId)!.timeZone = timeZone;
  },
  { since: HALL_ZONES },
);

/** Organisers of the halls that are not the operators'. */
export const hallOrganisersPart: StatePart<TicketingState> = partOf(
  new StoredEntity("hallOrganiser", { chartId: key, organiserId: number }),
  ({ catalogue }) =>
    [...catalogue.charts.values()]
      .filter(({ organiserId }) => organiserId !== 0)
      .map(({ id, organiserId }) => ({ chartId: id, organiserId })),
  ({ catalogue }, { chartId, organiserId }) => {
    catalogue.charts.get(chartId)!.organiserId = organiserId;
  },
  { since: ORGANISERS_HALLS },
);

interface PartKey {
  readonly chartId: number;
  readonly index: number;
}

function textOf(chart: Chart): string {
  const known = textOfSealed.get(chart);
  if (known !== undefined) return known;
  const { sections, rows, seats, sealed } = chart;
  const parts = JSON.stringify({ sections, rows, seats: seats.toJSON() } satisfies ChartParts);
  if (sealed) textOfSealed.set(chart, parts);
  return parts;
}
