import type { JSX } from "preact";

interface SparklineProps {
  readonly values: readonly number[];
  readonly width: number;
  readonly height: number;
  /** Value at the bottom; 0 by default. */
  readonly lowest?: number;
}

/** A line without axes, as wide as its place from the second value on; text beside it explains it. */
export function Sparkline({ values, width, height, lowest = 0 }: SparklineProps): JSX.Element {
  const range = Math.max(...values) - lowest || 1;
  const x = (at: number): number => (at * width) / Math.max(1, values.length - 1);
  const y = (value: number): number => height - 1 - ((value - lowest) / range) * (height - 2);
  const points = values.map((value, at) => `${x(at).toFixed(1)},${y(value).toFixed(1)}`).join(" ");
  return (
    <svg class="sparkline" width={width} height={height} aria-hidden="true">
      <polyline points={points} fill="none" stroke="var(--accent)" stroke-width="1.3" />
    </svg>
  );
}
