import { Random } from "../drawing/random.ts";
import { type Invariant, InvariantViolation } from "../simulator/history/violation.ts";
import { EventLoop, VirtualProcess } from "./runtime/event-loop.ts";
import { OUTSIDE_HOST, VirtualNetwork } from "./runtime/network.ts";

export { OUTSIDE_HOST };

const NOTES_MAX = 60;
const POLL_MS = 100;
const SECONDS_MAX = 3_600;

/** Everything of one run: its clock, its network, its processes and its verdict. */
export class World {
  /** The scenario's own stream. Give each user and stand-in another one, from `newRandom`. */
  readonly random: Random;
  readonly network: VirtualNetwork;
  /** Process of the scenario, its users and its stand-ins. It never fails. */
  readonly outside: VirtualProcess;
  /** The last events in readable form. */
  readonly notes: string[] = [];
  /** Numbers of faults and of checked things, which show that a run has proved something. */
  readonly counts: Record<string, number> = {};
  /** Names of the actors and of the mode that run together. */
  features: readonly string[] = [];
  /** True if the logs of this run begin at the last release's versions. */
  isUpgrade = false;
  /** The first broken invariant. */
  violation: InvariantViolation | undefined;
  readonly #loop: EventLoop;
  readonly #processes = new Set<VirtualProcess>();

  /** @param directory an empty one, for the files of the nodes @param onNote called with every note */
  constructor(
    readonly seed: number,
    readonly directory: string,
    private readonly onNote?: (note: string) => void,
  ) {
    this.#loop = new EventLoop(new Random(seed));
    this.random = this.newRandom();
    this.network = new VirtualNetwork(this.#loop, this.newRandom(), this.random.pick([100, 1_000, 5_000]));
    this.outside = this.newProcess("a user's program", OUTSIDE_HOST);
  }

  /** Simulated time since the beginning. */
  get nowMs(): number {
    return this.#loop.events.now / 1_000;
  }

  newRandom(): Random {
    return this.#loop.newRandom();
  }

  /** Makes a process, which breaks an invariant if it ends by itself. */
  newProcess(name: string, host: string): VirtualProcess {
    const process = new VirtualProcess(this.#loop, name, host);
    process.onExit = (cause): void => {
      if (cause instanceof InvariantViolation) this.violation ??= cause;
      else this.fail("no process ends by itself", `${name}: ${textOf(cause)}`);
      process.kill();
    };
    this.#processes.add(process);
    return process;
  }

  /** Runs a function in another process, and continues outside. It never settles if that process dies first. */
  async runIn<Result>(process: VirtualProcess, run: () => Promise<Result>): Promise<Result> {
    const settled = await new Promise<Promise<Result>[]>((resolve) => {
      process.post(0, () => {
        const running = run();
        const back = (): void => this.outside.post(0, () => resolve([running]));
        running.then(back, back);
      });
    });
    return settled[0]!;
  }

  sleep(durationMs: number): Promise<void> {
    return new Promise((resolve) => setTimeout(resolve, durationMs));
  }

  /** Waits for a condition. @returns false if it does not hold within the time */
  async within(timeoutMs: number, holds: () => boolean | Promise<boolean>): Promise<boolean> {
    const endMs = this.nowMs + timeoutMs;
    while (!(await holds())) {
      if (this.nowMs >= endMs) return false;
      await this.sleep(Math.max(POLL_MS, timeoutMs / 100));
    }
    return true;
  }

  /** Ends the run, unless the condition holds. */
  check(invariant: Invariant, holds: boolean, detail: () => string): void {
    if (!holds) this.fail(invariant, detail());
  }

  /** Ends the run after the present event. */
  fail(invariant: Invariant, detail: string): void {
    this.violation ??= new InvariantViolation(invariant, detail);
  }

  count(what: string, amount = 1): void {
    this.counts[what] = (this.counts[what] ?? 0) + amount;
  }

  note(what: string): void {
    const note = `${(this.nowMs / 1_000).toFixed(3)} ${what.replaceAll(this.directory, "")}`;
    this.onNote?.(note);
    if (this.notes.push(note) > NOTES_MAX) this.notes.shift();
  }

  /** Plays a scenario to its end, or to the first broken invariant. */
  async play(scenario: (world: World) => Promise<void>): Promise<void> {
    let isOver = false;
    const { outside } = this;
    outside.post(0, () => {
      scenario(this).then(
        () => (isOver = true),
        (error: unknown) => {
          if (error instanceof InvariantViolation) this.violation ??= error;
          else this.fail("no assertion breaks", textOf(error));
        },
      );
    });
    outside.post(SECONDS_MAX * 1e6, () => this.fail("a healed group makes progress", "the scenario hangs"));
    await this.#loop.run(() => isOver || this.violation !== undefined);
    await this.#end();
  }

  /** Kills all processes, and lets their last callbacks run: modules that the next run shares wait for them. */
  async #end(): Promise<void> {
    let isOver = false;
    new VirtualProcess(this.#loop, "the end", OUTSIDE_HOST).post(0, () => {
      for (const process of this.#processes) process.kill();
      isOver = true;
    });
    await this.#loop.run(() => isOver);
  }
}

function textOf(cause: unknown): string {
  return cause instanceof Error ? (cause.stack ?? cause.message) : String(cause);
}
