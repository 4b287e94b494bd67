import { residentBytesOf } from "../process-usage.ts";
import { sum, thousands } from "../report.ts";
import { table } from "../table.ts";

/** State of a long load at one moment. */
export interface Progress {
  readonly seconds: number;
  readonly answered: number;
  readonly refused: number;
  /** Memory without the mapped pages of files. */
  readonly nodeBytes: number;
  readonly generatorBytes: number;
}

/** Notes answers, refusals and memory during a long load. */
export class ProgressWatch {
  readonly samples: Progress[] = [];
  readonly #beganMs = performance.now();
  readonly #pid: number;
  readonly #refused: ReadonlyMap<string, number>;

  /** @param refused numbers of refusals by their reasons, which the load keeps current */
  constructor(pid: number, refused: ReadonlyMap<string, number>) {
    this.#pid = pid;
    this.#refused = refused;
  }

  /** @returns a line about the sample */
  sample(answered: number): string {
    const seconds = (performance.now() - this.#beganMs) / 1_000;
    const refused = sum(Object.fromEntries(this.#refused));
    const [nodeBytes, generatorBytes] = [this.#pid, process.pid].map((pid) =>
      residentBytesOf(pid, "RssAnon"),
    );
    this.samples.push({ seconds, answered, refused, nodeBytes, generatorBytes });
    return `${thousands(answered)} answered in ${seconds.toFixed(0)} s, ${thousands(refused)} refused`;
  }
}

export function progressTable(samples: readonly Progress[]): string {
  return table(
    ["after", "answered", "a second", "refused", "node MiB", "generator MiB"],
    samples.map(({ seconds, answered, refused, nodeBytes, generatorBytes }, at) => {
      const before = samples[at - 1] ?? { seconds: 0, answered: 0 };
      const rate = (answered - before.answered) / (seconds - before.seconds);
      const figures = [answered, rate, refused, nodeBytes / 2 ** 20, generatorBytes / 2 ** 20];
      return [`${seconds.toFixed(0)} s`, ...figures.map(thousands)];
    }),
  );
}
