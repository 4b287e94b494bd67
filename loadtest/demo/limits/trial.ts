import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { LockstepError } from "@lockstep/gateway/client/lockstep-error";
import { PROJECT } from "../../workplace.ts";
import type { NotedSpan } from "./turn-probe.ts";

export interface Failure {
  readonly step: string;
  readonly problem: string;
  readonly count: number;
}

/** The longest turn of a step. */
export interface Turn {
  readonly step: string;
  readonly cpuMs: number;
  /** Wall time of the garbage collections in it. */
  readonly collectionMs: number;
}

export type Steps = Pick<Trial, "step" | "request">;

/** Runs steps one after the other, and keeps their failures and the node's long turns. */
export class Trial {
  /** Steps by their names, which may repeat. */
  readonly #steps: { readonly name: string; readonly beganMs: number; readonly isServing: boolean }[] = [];
  readonly #failures = new Map<string, Failure>();
  /** Called after each step. */
  afterStep: () => Promise<void> = () => Promise.resolve();
  /** Ends the present step. */
  interrupt: () => void = () => undefined;

  constructor(
    private readonly turnsFile: string,
    private readonly tell: (what: string) => void,
  ) {
    writeFileSync(turnsFile, "");
  }

  /** Flag with which a node reports its turns. */
  get probeFlag(): string {
    const url = pathToFileURL(join(PROJECT, "loadtest/dist/demo/limits/turn-probe.js"));
    url.searchParams.set("file", this.turnsFile);
    return `--import=${url.href}`;
  }

  get stepCount(): number {
    return this.#steps.length;
  }

  get failures(): Failure[] {
    return [...this.#failures.values()];
  }

  /** Runs a step, which fails if it throws. @param isServing false while a node starts, when nobody waits for its turns */
  async step(name: string, run: () => Promise<unknown>, isServing = true): Promise<void> {
    this.#steps.push({ name, beganMs: Date.now(), isServing });
    await new Promise<unknown>((resolve, reject) => {
      this.interrupt = () => resolve(undefined);
      run().then(resolve, reject);
    }).catch((error: unknown) => this.fail(error));
    await this.afterStep();
  }

  /** Runs a step that sends one request. A refusal is an answer, unless it says that the node has failed. */
  request(name: string, send: () => Promise<unknown>): Promise<void> {
    return this.step(name, () =>
      send().catch((error: unknown) => {
        if (!isRefusal(error)) throw error;
      }),
    );
  }

  /** Notes a failure of the present step. */
  fail(cause: unknown): void {
    const step = this.#steps.at(-1)!.name;
    const problem = cause instanceof LockstepError ? `${cause.code}: ${cause.message}` : String(cause);
    const key = `${step} ${problem}`;
    if (!this.#failures.has(key)) this.tell(`${step} fails: ${problem}`);
    this.#failures.set(key, { step, problem, count: (this.#failures.get(key)?.count ?? 0) + 1 });
  }

  /** Returns the longest turn of each step that has had a long one, the longest first. */
  turns(): Turn[] {
    const lines = readFileSync(this.turnsFile, "utf8").split("\n").slice(0, -1);
    const spans = lines.map((line) => JSON.parse(line) as NotedSpan);
    const collections = spans.filter(({ kind }) => kind === "collection");
    const longest = new Map<string, Turn>();
    for (const turn of spans.filter(({ kind }) => kind === "turn")) {
      // A turn ends after its reply has left, so the next step may have begun by then.
      const step = this.#steps.findLast(({ beganMs }) => beganMs <= middleOf(turn));
      if (step?.isServing !== true || turn.costMs <= (longest.get(step.name)?.cpuMs ?? 0)) continue;
      const collectionMs = collections
        .filter((each) => middleOf(each) >= turn.fromMs && middleOf(each) <= turn.toMs)
        .reduce((sum, { costMs }) => sum + costMs, 0);
      longest.set(step.name, { step: step.name, cpuMs: turn.costMs, collectionMs });
    }
    return [...longest.values()].sort((one, other) => other.cpuMs - one.cpuMs);
  }
}

export function isRefusal(error: unknown): error is LockstepError {
  return error instanceof LockstepError && error.status >= 400 && error.status < 500;
}

const middleOf = ({ fromMs, toMs }: NotedSpan): number => (fromMs + toMs) / 2;
