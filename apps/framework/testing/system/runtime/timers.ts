import timers from "node:timers";
import timerPromises from "node:timers/promises";
import { promisify } from "node:util";
import { current, type VirtualProcess } from "./event-loop.ts";
import { replace } from "./replace.ts";

type Callback = (...given: unknown[]) => void;

/** A timeout, an interval or an immediate of a simulated process, with the methods of Node's. */
class VirtualTimer {
  /** Counts its starts and ends, so that an event of an earlier start is ignored. */
  #generation = 0;
  readonly #run: () => void;

  /** @param delayMs undefined for an immediate */
  constructor(
    private readonly process: VirtualProcess,
    run: () => void,
    private readonly delayMs: number | undefined,
    private readonly repeats = false,
  ) {
    this.#run = process.bind(run);
    this.refresh();
  }

  refresh(): this {
    const { process, delayMs } = this;
    const generation = ++this.#generation;
    const fire = (): void => {
      if (generation !== this.#generation) return;
      if (this.repeats) this.refresh();
      this.#run();
    };
    if (delayMs === undefined) process.loop.addImmediate(process, fire);
    else process.post(Math.ceil(delayMs >= 1 && delayMs < 2 ** 31 ? delayMs : 1) * 1_000, fire);
    return this;
  }

  close(): void {
    this.#generation++;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }

  hasRef(): boolean {
    return true;
  }
}

/** Gives simulated processes virtual timers and clocks. */
export function replaceTime(): void {
  const starters = {
    setTimeout: (run: Callback, delayMs = 1, ...given: unknown[]) =>
      new VirtualTimer(current!, () => run(...given), Number(delayMs)),
    setInterval: (run: Callback, delayMs = 1, ...given: unknown[]) =>
      new VirtualTimer(current!, () => run(...given), Number(delayMs), true),
    setImmediate: (run: Callback, ...given: unknown[]) =>
      new VirtualTimer(current!, () => run(...given), undefined),
  };
  replace(timerPromises, "setTimeout", (delayMs = 1, value?: unknown, options?: { signal?: AbortSignal }) =>
    waitFor(delayMs, value, options?.signal),
  );
  replace(timerPromises, "setImmediate", (value?: unknown) => waitFor(undefined, value, undefined));
  for (const owner of [globalThis, timers]) {
    for (const [name, start] of Object.entries(starters)) replace(owner, name, start);
    Object.assign(owner.setTimeout, { [promisify.custom]: timerPromises.setTimeout });
    for (const name of ["clearTimeout", "clearInterval", "clearImmediate"] as const) {
      const clear = owner[name] as (timer: unknown) => void;
      owner[name] = (timer: unknown): void => (timer instanceof VirtualTimer ? timer.close() : clear(timer));
    }
  }
  replace(AbortSignal, "timeout", (delayMs: number) => {
    const controller = new AbortController();
    const abort = (): void => controller.abort(new DOMException("The operation timed out", "TimeoutError"));
    setTimeout(abort, delayMs);
    return controller.signal;
  });
  replaceClocks();
}

function waitFor(delayMs: number | undefined, value: unknown, signal?: AbortSignal): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(new DOMException("The operation was aborted", "AbortError"));
    if (signal?.aborted === true) return abort();
    signal?.addEventListener("abort", abort, { once: true });
    const end = (): void => {
      signal?.removeEventListener("abort", abort);
      resolve(value);
    };
    void new VirtualTimer(current!, end, delayMs);
  });
}

function replaceClocks(): void {
  // A monotonic clock is above 0 when a program's first line runs.
  const monotonicUs = (): number => current!.loop.events.now - current!.sleptUs + 1_000_000;
  replace(performance, "now", () => monotonicUs() / 1_000);
  const bigint = process.hrtime.bigint.bind(process.hrtime);
  replace(process, "hrtime", ([seconds, nanoseconds]: [number, number] = [0, 0]) => {
    const elapsedNs = monotonicUs() * 1_000 - seconds * 1e9 - nanoseconds;
    return [Math.floor(elapsedNs / 1e9), elapsedNs % 1e9];
  });
  process.hrtime.bigint = bigint;
  replace(process.hrtime, "bigint", () => BigInt(monotonicUs()) * 1_000n);
  replace(Date, "now", () => current!.wallMs);
  globalThis.Date = new Proxy(Date, {
    construct: (target, given, subclass) =>
      Reflect.construct(target, given.length === 0 ? [Date.now()] : given, subclass) as Date,
  });
}
