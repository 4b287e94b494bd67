import { type Context, Role } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import { mayAdd } from "../../contract/values/shares.ts";
import { ChartBuilder } from "./chart-builder.ts";
import type { Chart } from "./chart.ts";
import { readHallText } from "../seating/hall-text.ts";
import { type Decoder, encoders, RejectionCode } from "../ticketing-messages.ts";
import { ORGANISERS_HALLS, OWN_HALL_NAMES, SHARES } from "../ticketing-versions.ts";
import type { Office } from "../office/office.ts";

/** Form of a zone's name. The rules of the zones change every year, so the log has only the name. */
const isPlace = /^(UTC|[A-Z][A-Za-z]+(\/[A-Z][\w+-]*)+)$/;

/** Handles the commands that build charts. Cold path. */
export class ChartHandlers {
  private readonly builder: ChartBuilder;

  constructor(private readonly office: Pick<Office, "catalogue">) {
    this.builder = new ChartBuilder(office.catalogue);
  }

  onCreateChart(command: Decoder<"CreateChart">, context: Context): void {
    if (!this.allowNew(context)) return;
    const { chartId, name, focalX, focalY } = command.toObject();
    const rejection =
      this.checkName(name, context) ?? this.builder.createChart(chartId, name, focalX, focalY);
    this.answerNew(rejection, chartId, context);
  }

  onBuildChart(command: Decoder<"BuildChart">, context: Context): void {
    if (!this.allowNew(context)) return;
    const { chartId, name, plan } = command.toObject();
    const sections = this.checkName(name, context) ?? readHallText(plan, context.version);
    const rejection =
      sections instanceof Rejection
        ? sections
        : this.builder.buildChart({ chartId, name, focalX: 0, focalY: 0, sections }, context);
    this.answerNew(rejection, chartId, context);
  }

  onAddSection(command: Decoder<"AddSection">, context: Context): void {
    const { chartId, sectionNumber, sectionKind, category = 0, capacity = 0, name } = command.toObject();
    if (!this.mayChange(chartId, context)) return context.reject(RejectionCode.Forbidden);
    const section = { name, kind: sectionKind, category, capacity };
    this.answer(this.builder.addSection(chartId, sectionNumber, section), chartId, context);
  }

  onAddSeats(command: Decoder<"AddSeats">, context: Context): void {
    const { seats, ...place } = command.toObject();
    if (!this.mayChange(place.chartId, context)) return context.reject(RejectionCode.Forbidden);
    this.answer(this.builder.addSeats(place, seats, context), place.chartId, context);
  }

  onSealChart(command: Decoder<"SealChart">, context: Context): void {
    const { chartId } = command;
    if (!this.mayChange(chartId, context)) return context.reject(RejectionCode.Forbidden);
    this.answer(this.builder.sealChart(chartId), chartId, context);
  }

  onSetTimeZone(command: Decoder<"SetTimeZone">, context: Context): void {
    const { chartId, timeZone } = command.toObject();
    if (!this.mayChange(chartId, context)) return context.reject(RejectionCode.Forbidden);
    const chart = this.office.catalogue.charts.get(chartId);
    if (chart === undefined) return context.reject(RejectionCode.UnknownChart, chartId);
    if (!isPlace.test(timeZone)) return context.reject(RejectionCode.BadTimeZone);
    chart.timeZone = timeZone;
    this.office.catalogue.noteChange();
    this.answer(undefined, chartId, context);
  }

  /** Rejects the command unless the caller may add a hall: an operator, or an organiser within its share. */
  private allowNew(context: Context): boolean {
    const { charts, limits } = this.office.catalogue;
    const countOwn = (): number =>
      [...charts.values()].filter((chart) => chart.organiserId === context.principalId).length;
    const hasRoom =
      context.version < SHARES || isOperator(context) || mayAdd(charts.size, limits.chartsMax, countOwn);
    if (!mayBuild(context)) context.reject(RejectionCode.Forbidden);
    else if (!hasRoom) context.reject(RejectionCode.LimitReached, limits.chartsMax);
    return mayBuild(context) && hasRoom;
  }

  /** The newest hall of a name is the one for new shows, so an organiser's would take the place of the other. */
  private checkName(name: string, context: Context): Rejection | undefined {
    if (context.version < OWN_HALL_NAMES || isOperator(context)) return undefined;
    const isTaken = [...this.office.catalogue.charts.values()].some(
      (chart) => chart.organiserId !== context.principalId && chart.name.trim() === name.trim(),
    );
    return isTaken ? new Rejection(RejectionCode.HallNameTaken) : undefined;
  }

  /** True if the caller may change the hall: an operator or its organiser. Only operators learn that a hall does not exist. */
  private mayChange(chartId: number, context: Context): boolean {
    const chart = this.office.catalogue.charts.get(chartId);
    return isOperator(context) || (mayBuild(context) && chart?.organiserId === context.principalId);
  }

  private answerNew(rejection: Rejection | undefined, chartId: number, context: Context): void {
    if (rejection === undefined && !isOperator(context)) {
      this.office.catalogue.charts.get(chartId)!.organiserId = context.principalId;
    }
    this.answer(rejection, chartId, context);
  }

  private answer(rejection: Rejection | undefined, chartId: number, context: Context): void {
    if (rejection !== undefined) return reject(rejection, context);
    const chart = this.office.catalogue.charts.get(chartId) as Chart;
    const changed = new encoders.ChartChanged().reply(context);
    changed.chartId = chartId;
    changed.seatCount = chart.seats.length;
    changed.rowCount = chart.rows.length;
    changed.sectionCount = chart.sections.length;
    changed.isSealed = chart.sealed;
  }
}

const isOperator = ({ roles }: Context): boolean => (roles & Role.Operator) !== 0;
const mayBuild = (context: Context): boolean => context.version >= ORGANISERS_HALLS || isOperator(context);
