import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import uPlot from "uplot";
import "uplot/dist/uPlot.min.css";
import { look, styleColour } from "../look/look.ts";
import { timeText } from "../units/time.ts";
import { elections, moments } from "./activity.ts";

const SHOWN_S = 120;
const SHOWN_LEAST_S = 20;
/** Distances between two grid lines: whole numbers of commands. */
const STEPS = [0, 1, 2, 3, 4, 5].flatMap((power) => [1, 2, 5].map((first) => first * 10 ** power));

/** Commands per second over the last two minutes, with a line at each election. */
export function RateChart(): JSX.Element {
  const place = useRef<HTMLDivElement>(null);
  const theme = look.value;
  useEffect(() => {
    const { current } = place;
    if (current === null) return undefined;
    const plot = new uPlot(optionsFor(current), [[], []], current);
    const resize = new ResizeObserver(() => plot.setSize(sizeOf(current)));
    resize.observe(current);
    const stop = moments.subscribe((list) =>
      plot.setData([list.map(({ time }) => time), list.map(({ commandsPerSecond }) => commandsPerSecond)]),
    );
    return () => {
      stop();
      resize.disconnect();
      plot.destroy();
    };
  }, [theme]);
  return (
    <div
      ref={place}
      class="rate-chart"
      role="img"
      aria-label="Commands per second over the last two minutes"
    />
  );
}

const sizeOf = ({ clientWidth, clientHeight }: HTMLElement): { width: number; height: number } => ({
  width: clientWidth,
  height: clientHeight,
});

function optionsFor(place: HTMLElement): uPlot.Options {
  const axis: uPlot.Axis = {
    stroke: styleColour("--dim"),
    font: `11px ${styleColour("--font")}`,
    grid: { stroke: styleColour("--line"), width: 1 },
    ticks: { show: false },
  };
  return {
    ...sizeOf(place),
    legend: { show: false },
    cursor: { y: false, drag: { x: false, y: false } },
    scales: {
      x: {
        range: (_plot, first, last) => [
          Math.max(last - SHOWN_S, Math.min(first, last - SHOWN_LEAST_S)),
          last,
        ],
      },
      y: { range: (_plot, _least, most) => [0, Math.max(10, most * 1.15)] },
    },
    axes: [
      {
        ...axis,
        grid: { show: false },
        values: (_plot, times) => times.map((time) => timeText(time * 1_000_000)),
      },
      {
        ...axis,
        size: 60,
        space: 50,
        incrs: STEPS,
        values: (_plot, values) => values.map((value) => value.toLocaleString("en")),
      },
    ],
    series: [
      {},
      {
        stroke: styleColour("--accent"),
        width: 1.5,
        fill: `${styleColour("--accent")}22`,
        points: { show: false },
      },
    ],
    hooks: { draw: [drawElections] },
  };
}

function drawElections(plot: uPlot): void {
  const { ctx, bbox } = plot;
  const [first] = plot.data[0];
  ctx.save();
  ctx.strokeStyle = ctx.fillStyle = styleColour("--warning");
  ctx.font = `${11 * devicePixelRatio}px ${styleColour("--font")}`;
  ctx.setLineDash([3, 3]);
  for (const { time, nodeId } of elections.peek()) {
    if (first === undefined || time <= first) continue;
    const x = plot.valToPos(time, "x", true);
    ctx.beginPath();
    ctx.moveTo(x, bbox.top);
    ctx.lineTo(x, bbox.top + bbox.height);
    ctx.stroke();
    const text = `node ${nodeId} elected`;
    const isRoomy = x + ctx.measureText(text).width + 6 < bbox.left + bbox.width;
    ctx.textAlign = isRoomy ? "left" : "right";
    ctx.fillText(text, x + (isRoomy ? 6 : -6), bbox.top + 12 * devicePixelRatio);
  }
  ctx.restore();
}
