import { effect, type Signal } from "@preact/signals";
import { type IChartApi, type ISeriesApi, LineSeries, type UTCTimestamp } from "lightweight-charts";
import { look, styleColour } from "@lockstep/web/page/look/look.ts";
import { keptSignal } from "@lockstep/web/page/session/kept-signal.ts";
import type { Candle } from "./candles.ts";
import { readings } from "./chart-legend.tsx";
import {
  bollingerBand,
  type IndicatorValues,
  movingAverage,
  relativeStrength,
  volumeWeightedPrice,
} from "./indicators.ts";

/** Lengths of the moving averages, as typed: `20, 50`. */
export const averageLengths: Signal<string> = keptSignal("chart.averages", "");
export const hasBollinger: Signal<boolean> = keptSignal("chart.bollinger", false);
export const hasVwap: Signal<boolean> = keptSignal("chart.vwap", false);
export const hasRsi: Signal<boolean> = keptSignal("chart.rsi", false);

const LENGTH_MAX = 1_000;
const BOLLINGER = { length: 20, deviations: 2 };
const RSI_LENGTH = 14;
/** Height of the pane with the relative strength, as a part of the other one. */
const RSI_HEIGHT = 0.3;

/** Colours of the averages, by their place in the list. */
const COLOURS = ["--price-1", "--price-3", "--price-2"];

interface Line {
  readonly name: string;
  readonly colour: string;
  readonly pane?: 1;
  values(candles: readonly Candle[]): IndicatorValues;
}

/** Reads the lengths of moving averages; wrong ones are left out. */
export function readLengths(text: string): number[] {
  const lengths = (text.match(/\d+/g) ?? []).map(Number);
  return lengths.filter((length) => length > 1 && length <= LENGTH_MAX).slice(0, COLOURS.length);
}

function chosenLines(): Line[] {
  const { length, deviations } = BOLLINGER;
  const band = (side: "upper" | "lower"): Line => ({
    name: `BB ${side}`,
    colour: "--dim",
    values: (candles) => bollingerBand(candles, length, deviations)[side],
  });
  return [
    ...readLengths(averageLengths.value).map((each, at) => ({
      name: `MA ${each}`,
      colour: COLOURS[at]!,
      values: (candles: readonly Candle[]) => movingAverage(candles, each),
    })),
    ...(hasBollinger.value ? [band("upper"), band("lower")] : []),
    ...(hasVwap.value ? [{ name: "VWAP", colour: "--price-4", values: volumeWeightedPrice }] : []),
    ...(hasRsi.value
      ? [
          {
            name: `RSI ${RSI_LENGTH}`,
            colour: "--accent",
            pane: 1 as const,
            values: (candles: readonly Candle[]) => relativeStrength(candles, RSI_LENGTH),
          },
        ]
      : []),
  ];
}

/** Draws the chosen indicators over the candles, and the relative strength below them. */
export class IndicatorLines {
  private readonly chart: IChartApi;
  private readonly candles: readonly Candle[];
  private readonly stop: () => void;
  private drawn: { readonly line: Line; readonly series: ISeriesApi<"Line">; values?: IndicatorValues }[] =
    [];
  /** Index of the candle under the crosshair. */
  private pointedAt: number | undefined;

  constructor(chart: IChartApi, candles: readonly Candle[]) {
    this.chart = chart;
    this.candles = candles;
    this.stop = effect(() => this.choose());
    chart.subscribeCrosshairMove(({ logical }) => {
      this.pointedAt = logical;
      this.showReadings();
    });
  }

  close(): void {
    this.stop();
    readings.value = [];
  }

  /** Draws all values again: a new candle changes the last ones, and older candles may change all. */
  draw(): void {
    for (const drawn of this.drawn) {
      const values = drawn.line.values(this.candles);
      drawn.values = values;
      drawn.series.setData(
        this.candles.map(({ time }, at) => {
          const value = values[at];
          return value === undefined ? { time: time as UTCTimestamp } : { time: time as UTCTimestamp, value };
        }),
      );
    }
    this.showReadings();
  }

  /** Draws the values of the newest candle again. */
  drawNewest(): void {
    const newest = this.candles.at(-1);
    for (const drawn of this.drawn) {
      drawn.values = drawn.line.values(this.candles);
      const value = drawn.values.at(-1);
      if (value !== undefined) drawn.series.update({ time: newest!.time as UTCTimestamp, value });
    }
    this.showReadings();
  }

  private showReadings(): void {
    const at = Math.min(this.pointedAt ?? Infinity, this.candles.length - 1);
    readings.value = this.drawn.map(({ line: { name, colour, pane }, values }) => ({
      name,
      colour,
      value: values?.[at],
      isIndex: pane === 1,
    }));
  }

  private choose(): void {
    void look.value;
    for (const { series } of this.drawn) this.chart.removeSeries(series);
    this.drawn = chosenLines().map((line) => ({
      line,
      series: this.chart.addSeries(
        LineSeries,
        {
          color: styleColour(line.colour),
          lineWidth: 1,
          lastValueVisible: line.pane === 1,
          priceLineVisible: false,
          crosshairMarkerVisible: false,
          ...(line.pane === 1 && {
            priceFormat: { type: "custom", minMove: 0.1, formatter: (value: number) => value.toFixed(1) },
          }),
        },
        line.pane ?? 0,
      ),
    }));
    this.chart.panes()[1]?.setStretchFactor(RSI_HEIGHT);
    this.draw();
  }
}
