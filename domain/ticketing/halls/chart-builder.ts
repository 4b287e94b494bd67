import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import type { Catalogue } from "./catalogue.ts";
import { Chart, type ChartSection } from "./chart.ts";
import type { ChartSeat } from "./chart-seats.ts";
import type { HallPlan } from "./hall-plan.ts";
import { LastSection } from "../seating/last-section.ts";
import { SeatingPlan } from "./seating-plan.ts";
import {
  categoriesMax,
  coordinateMax,
  idMax,
  generalAdmissionPlacesMax,
  seatsPerSectionMax,
  type TicketingLimits,
} from "../ticketing-limits.ts";
import { RejectionCode, SectionKind } from "../ticketing-messages.ts";
import { NAMED_SEATS } from "../ticketing-versions.ts";

/**
 * Makes charts, as a whole or piece by piece until they are sealed. Methods answer as those of `Catalogue`
 * do. Cold path.
 */
export class ChartBuilder {
  private readonly charts: Map<number, Chart>;
  private readonly plans: Map<number, SeatingPlan>;
  private readonly limits: TicketingLimits;
  /** Last section of the chart that grew last. */
  private lastSection: LastSection | undefined;

  constructor({ charts, plans, limits }: Catalogue) {
    this.charts = charts;
    this.plans = plans;
    this.limits = limits;
  }

  createChart(chartId: number, name: string, focalX: number, focalY: number): Rejection | undefined {
    if (chartId < 1 || chartId > idMax) return new Rejection(RejectionCode.IdOutOfRange, chartId);
    if (this.charts.has(chartId)) return new Rejection(RejectionCode.ChartExists, chartId);
    if (this.charts.size >= this.limits.chartsMax) {
      return new Rejection(RejectionCode.LimitReached, this.limits.chartsMax);
    }
    const badCoordinate = [focalX, focalY].find(isOutOfPlan);
    if (badCoordinate !== undefined) return new Rejection(RejectionCode.CoordinateOutOfRange, badCoordinate);
    this.charts.set(chartId, new Chart(chartId, name, focalX, focalY));
    return undefined;
  }

  addSection(chartId: number, sectionNumber: number, section: ChartSection): Rejection | undefined {
    const chart = this.charts.get(chartId);
    if (chart === undefined) return new Rejection(RejectionCode.UnknownChart, chartId);
    if (chart.sealed) return new Rejection(RejectionCode.ChartIsSealed, chartId);
    const { sections } = chart;
    if (sections.length >= this.limits.sectionsPerChartMax) {
      return new Rejection(RejectionCode.LimitReached, this.limits.sectionsPerChartMax);
    }
    if (sectionNumber !== sections.length + 1) {
      return new Rejection(RejectionCode.OutOfTurn, sections.length + 1);
    }
    const { kind, category, capacity } = section;
    if (kind === SectionKind.Seated) {
      if (category !== 0) return new Rejection(RejectionCode.CategoryOutOfRange, category);
      if (capacity !== 0) return new Rejection(RejectionCode.CapacityOutOfRange, capacity);
    } else {
      if (!isCategory(category)) return new Rejection(RejectionCode.CategoryOutOfRange, category);
      if (capacity < 1 || capacity > generalAdmissionPlacesMax) {
        return new Rejection(RejectionCode.CapacityOutOfRange, capacity);
      }
    }
    sections.push(section);
    return undefined;
  }

  /**
   * Adds seats to the last row or to a new one.
   * @param rowNumber number of the last row, or the next number
   * @param rowY offset that is added to the y of each seat
   */
  addSeats(
    place: { chartId: number; firstSeat: number; sectionNumber: number; rowNumber: number; rowName: string },
    seats: readonly Omit<ChartSeat, "row">[],
    { version }: Pick<Context, "version">,
    rowY: number = 0,
  ): Rejection | undefined {
    const { chartId, firstSeat, sectionNumber, rowNumber, rowName } = place;
    const { rowsPerChartMax, seatsPerChartMax } = this.limits;
    const chart = this.charts.get(chartId);
    if (chart === undefined) return new Rejection(RejectionCode.UnknownChart, chartId);
    if (chart.sealed) return new Rejection(RejectionCode.ChartIsSealed, chartId);
    if (chart.sections[sectionNumber - 1]?.kind !== SectionKind.Seated) {
      return new Rejection(RejectionCode.UnknownSection, sectionNumber);
    }
    const { rows } = chart;
    const lastRow = rows.at(-1);
    const section = sectionNumber - 1;
    if (firstSeat !== chart.seats.length) return new Rejection(RejectionCode.OutOfTurn, chart.seats.length);
    const goesOn = rowNumber === rows.length && lastRow?.section === section && lastRow.name === rowName;
    if (!goesOn && (rowNumber !== rows.length + 1 || section < (lastRow?.section ?? 0))) {
      return new Rejection(RejectionCode.OutOfTurn, rows.length + 1);
    }
    if (seats.length === 0) return new Rejection(RejectionCode.NoSeats);
    if (rowNumber > rowsPerChartMax) return new Rejection(RejectionCode.LimitReached, rowsPerChartMax);
    if (chart.seats.length + seats.length > seatsPerChartMax) {
      return new Rejection(RejectionCode.LimitReached, seatsPerChartMax);
    }
    const lastSection = this.lastSectionOf(chart, section);
    if (lastSection.seatCount + seats.length > seatsPerSectionMax) {
      return new Rejection(RejectionCode.LimitReached, seatsPerSectionMax);
    }
    for (let nth = 0; nth < seats.length; nth++) {
      const { x, y, category } = seats[nth];
      if (isOutOfPlan(x)) return new Rejection(RejectionCode.CoordinateOutOfRange, x);
      if (isOutOfPlan(y + rowY)) return new Rejection(RejectionCode.CoordinateOutOfRange, y + rowY);
      if (!isCategory(category)) return new Rejection(RejectionCode.CategoryOutOfRange, category);
    }
    if (version >= NAMED_SEATS) {
      const taken = lastSection.findDuplicateName(rowName, seats);
      if (taken !== undefined) return new Rejection(RejectionCode.SeatNameTaken, taken);
    }
    if (!goesOn) rows.push({ name: rowName, section });
    chart.seats.pushRow(rows.length - 1, rowY, seats);
    return undefined;
  }

  private lastSectionOf(chart: Chart, section: number): LastSection {
    const known = this.lastSection;
    if (known?.chart === chart && known.section === section) return known;
    return (this.lastSection = new LastSection(chart, section));
  }

  sealChart(chartId: number): Rejection | undefined {
    const chart = this.charts.get(chartId);
    if (chart === undefined) return new Rejection(RejectionCode.UnknownChart, chartId);
    if (chart.sealed) return new Rejection(RejectionCode.ChartIsSealed, chartId);
    if (chart.categories() === 0) return new Rejection(RejectionCode.ChartEmpty, chartId);
    chart.sealed = true;
    this.lastSection = undefined;
    this.plans.set(chartId, new SeatingPlan(chart));
    return undefined;
  }

  /** Makes a complete chart, or none. */
  buildChart(plan: HallPlan, context: Pick<Context, "version">): Rejection | undefined {
    const { chartId, name, focalX, focalY, sections } = plan;
    const notCreated = this.createChart(chartId, name, focalX, focalY);
    if (notCreated !== undefined) return notCreated;
    const rejection = this.addParts(chartId, sections, context) ?? this.sealChart(chartId);
    if (rejection !== undefined) {
      this.charts.delete(chartId);
      this.lastSection = undefined;
    }
    return rejection;
  }

  private addParts(
    chartId: number,
    sections: HallPlan["sections"],
    context: Pick<Context, "version">,
  ): Rejection | undefined {
    const { rows, seats } = this.charts.get(chartId)!;
    const planned = sections.flatMap((section) => ("rows" in section ? section.rows : []));
    const seatCount = planned.reduce((sum, row) => sum + row.seats.length, 0);
    seats.reserve(Math.min(seatCount, this.limits.seatsPerChartMax));
    for (const [index, section] of sections.entries()) {
      const sectionNumber = index + 1;
      const added = this.addSection(chartId, sectionNumber, sectionOf(section));
      if (added !== undefined) return added;
      for (const row of "rows" in section ? section.rows : []) {
        const place = {
          chartId,
          firstSeat: seats.length,
          sectionNumber,
          rowNumber: rows.length + 1,
          rowName: row.name,
        };
        const rejection = this.addSeats(place, row.seats, context, row.y);
        if (rejection !== undefined) return rejection;
      }
    }
    return undefined;
  }
}

function sectionOf(section: HallPlan["sections"][number]): ChartSection {
  const { name } = section;
  if ("rows" in section) return { name, kind: SectionKind.Seated, category: 0, capacity: 0 };
  return { name, kind: SectionKind.GeneralAdmission, category: section.category, capacity: section.capacity };
}

function isCategory(category: number): boolean {
  return category >= 1 && category <= categoriesMax;
}

function isOutOfPlan(coordinate: number): boolean {
  return Math.abs(coordinate) > coordinateMax;
}
