import { effect } from "@preact/signals";
import type { IChartApi, ISeriesApi, Logical } from "lightweight-charts";
import type { Candle } from "./candles.ts";
import { begunAt, type ChartPoint, type Drawing, drawingsOf, setDrawings } from "./drawings.ts";

const SVG = "http://www.w3.org/2000/svg";

interface DrawnLine {
  readonly drawing: Drawing;
  readonly line: SVGLineElement;
  /** Button that removes the line. */
  readonly remove: HTMLButtonElement;
}

/** The trader's drawings in a market's chart. They keep their times and prices when the chart moves. */
export class DrawnLines {
  private readonly chart: IChartApi;
  private readonly prices: ISeriesApi<"Candlestick">;
  private readonly candles: readonly Candle[];
  private readonly marketId: number;
  private readonly canvas: SVGSVGElement;
  private readonly stop: () => void;
  private lines: DrawnLine[] = [];

  constructor(
    chart: IChartApi,
    prices: ISeriesApi<"Candlestick">,
    candles: readonly Candle[],
    marketId: number,
  ) {
    this.chart = chart;
    this.prices = prices;
    this.candles = candles;
    this.marketId = marketId;
    this.canvas = document.createElementNS(SVG, "svg");
    this.canvas.setAttribute("class", "drawn-lines");
    this.canvas.setAttribute("aria-hidden", "true");
    chart.chartElement().parentElement!.append(this.canvas);
    prices.attachPrimitive({ updateAllViews: () => this.place() });
    this.stop = effect(() => this.draw());
  }

  close(): void {
    this.stop();
    this.clear();
    this.canvas.remove();
  }

  private clear(): void {
    for (const { line, remove } of this.lines) {
      line.remove();
      remove.remove();
    }
  }

  private draw(): void {
    const { marketId } = this;
    const drawings = drawingsOf(marketId);
    const begun = begunAt.value;
    this.clear();
    this.lines = [...drawings, ...(begun === undefined ? [] : [[begun, begun] as const])].map((drawing) => {
      const line = document.createElementNS(SVG, "line");
      const remove = document.createElement("button");
      remove.type = "button";
      remove.className = "drawn-remove";
      remove.textContent = "×";
      remove.ariaLabel = "Remove this line";
      remove.onclick = () => {
        begunAt.value = undefined;
        setDrawings(
          marketId,
          drawings.filter((each) => each !== drawing),
        );
      };
      this.canvas.append(line);
      this.canvas.after(remove);
      return { drawing, line, remove };
    });
    this.place();
  }

  private place(): void {
    const { width, height } = this.chart.paneSize();
    for (const { drawing, line, remove } of this.lines) {
      const [from, to = from] = drawing;
      const isLevel = drawing.length === 1;
      const [x1, x2] = isLevel ? [0, width] : [this.xOf(from), this.xOf(to)];
      const [y1, y2] = [from, to].map(({ priceTicks }) => this.prices.priceToCoordinate(priceTicks) ?? -1);
      for (const [name, value] of Object.entries({ x1, y1, x2, y2 })) line.setAttribute(name, `${value}`);
      const [left, top] = isLevel ? [width - 12, y2!] : [x2, y2!];
      remove.hidden = left < 0 || left > width || top < 0 || top > height;
      Object.assign(remove.style, { left: `${left}px`, top: `${top}px` });
    }
  }

  private xOf({ time }: ChartPoint): number {
    return this.chart.timeScale().logicalToCoordinate(placeOf(time, this.candles) as Logical) ?? -1;
  }
}

/** Returns the place of a moment among candles, also between two of them or outside of all. */
export function placeOf(time: number, candles: readonly Pick<Candle, "time">[]): number {
  if (candles.length < 2) return 0;
  const found = candles.findLastIndex((candle) => candle.time <= time);
  const at = Math.min(Math.max(found, 0), candles.length - 2);
  const [begin, end] = [candles[at]!.time, candles[at + 1]!.time];
  return at + (time - begin) / (end - begin);
}

/** Reverses `placeOf`. */
export function timeAt(place: number, candles: readonly Pick<Candle, "time">[]): number {
  if (candles.length < 2) return candles[0]?.time ?? 0;
  const at = Math.min(Math.max(Math.floor(place), 0), candles.length - 2);
  const [begin, end] = [candles[at]!.time, candles[at + 1]!.time];
  return begin + (place - at) * (end - begin);
}
