import { Presets, SingleBar } from "cli-progress";
import { printError, terminal } from "./terminal.ts";

export interface Progress {
  update(value: number): void;
  stop(): void;
}

/** Shows a bar on a terminal, and nothing if the output goes to a file. */
export function progressBar(what: string, total: number): Progress {
  if (!terminal().stderr.isTTY) return { update: () => {}, stop: () => {} };
  const format = `${what} {bar} {percentage}% {value}/{total} {eta_formatted}`;
  const bar = new SingleBar(
    { format, stream: terminal().stderr, clearOnComplete: true },
    Presets.shades_classic,
  );
  bar.start(total, 0);
  return bar;
}

const LINE_INTERVAL_MS = 2_000;

/** Prints each step of a long task, and its share every two seconds; also into a file, where a job's operator looks. */
export function progressLines(prefix: string): (step: string, share?: number) => void {
  let last = { step: "", atMs: 0 };
  return (step, share = 0) => {
    const atMs = performance.now();
    if (step === last.step && atMs - last.atMs < LINE_INTERVAL_MS) return;
    printError(prefix + (step === last.step ? `${step}: ${Math.floor(share * 100)}%` : step));
    last = { step, atMs };
  };
}
