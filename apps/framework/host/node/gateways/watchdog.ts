/**
 * Finds processes that have stopped running. It counts its own ticks instead of reading a clock, so that it does not
 * blame a process for a stall of the whole machine.
 */
export class Watchdog<Process> {
  readonly #waits = new Map<Process, { readonly seconds: number; waited: number }>();
  readonly #onHung: (process: Process, seconds: number) => void;

  constructor(onHung: (process: Process, seconds: number) => void) {
    this.#onHung = onHung;
  }

  /** Expects the next sign of life within this time. */
  expect(process: Process, seconds: number): void {
    this.#waits.set(process, { seconds, waited: 0 });
  }

  forget(process: Process): void {
    this.#waits.delete(process);
  }

  /** Call it once a second. */
  tick(): void {
    for (const [process, wait] of this.#waits) {
      if (++wait.waited <= wait.seconds) continue;
      this.forget(process);
      this.#onHung(process, wait.seconds);
    }
  }
}
