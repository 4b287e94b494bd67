import { AsyncResource } from "node:async_hooks";
import { EventEmitter } from "node:events";
import type { Random } from "../../drawing/random.ts";
import { EventQueue } from "../../simulator/world/event-queue.ts";

/** Wall clock at the beginning of every run: 2027-01-04 09:00 UTC. */
const EPOCH_MS = 1_799_053_200_000;
/** Steps for one turn of the real event loop. Node runs ticks and microtasks between two of them. */
const STEPS_PER_TURN = 256;
/** A process that polls with `setImmediate` lets the others run after so many in a row. */
const IMMEDIATES_IN_A_ROW_MAX = 10_000;
/** Resources that do not mean that real work is under way. */
const IDLE_RESOURCES: ReadonlySet<string> = new Set(["Immediate", "PipeWrap", "TTYWrap", "TCPSocketWrap"]);

const { setImmediate: realImmediate } = globalThis;

/** The simulated process whose code is running; undefined outside of a run. */
export let current: VirtualProcess | undefined;

/** One run of a program on a simulated machine. While it is paused its events wait, and after its death they are dropped. */
export class VirtualProcess {
  isDead = false;
  /** Difference of its wall clock from the true time. */
  clockOffsetMs = 0;
  /** Time for which its machine has slept, which its monotonic clock does not count. */
  sleptUs = 0;
  /** Listeners that its code has given to `process.on`. */
  readonly listeners: EventEmitter = new EventEmitter();
  /** Functions that release what it has opened. */
  readonly resources: Set<() => void> = new Set();
  /** Its running threads, each named after its main file. */
  readonly threads: Set<VirtualProcess> = new Set();
  /** Names of the threads that fail when it starts them. */
  readonly failingThreads: Set<string> = new Set();
  /** Called when its own code ends it, by `process.exit` or an uncaught error. */
  onExit: (cause: unknown) => void = () => {};
  /** Streams for `Math.random`, for `node:crypto`, and for pools that libraries fill at times that depend on earlier runs. */
  readonly random: { readonly math: Random; readonly crypto: Random; readonly pools: Random };
  #backlog: (() => void)[] | undefined;

  constructor(
    readonly loop: EventLoop,
    readonly name: string,
    readonly host: string,
  ) {
    this.random = { math: loop.newRandom(), crypto: loop.newRandom(), pools: loop.newRandom() };
  }

  get wallMs(): number {
    return EPOCH_MS + Math.floor(this.loop.events.now / 1_000) + this.clockOffsetMs;
  }

  /** Plans an event of this process. */
  post(delayUs: number, run: () => void): void {
    if (!this.isDead) this.loop.events.after(delayUs, () => this.#happen(run));
  }

  /** Makes a callback run in the present asynchronous context, as Node's own timers and sockets do. */
  bind(run: () => void): () => void {
    const context = new AsyncResource("simulated");
    const guarded = (): void => this.guard(run);
    return () => context.runInAsyncScope(guarded);
  }

  guard(run: () => void): void {
    try {
      run();
    } catch (error) {
      this.onUncaught("uncaughtException", error);
    }
  }

  /** Does what Node does with an error that no code has caught. */
  onUncaught(kind: "uncaughtException" | "unhandledRejection", error: unknown): void {
    if (this.isDead) return; // Its last callbacks meet a closed disk.
    try {
      if (kind === "unhandledRejection" && this.listeners.emit(kind, error)) return;
      this.listeners.emit("uncaughtExceptionMonitor", error, kind);
      if (!this.listeners.emit("uncaughtException", error, kind)) this.onExit(error);
    } catch (thrown) {
      if (!this.isDead) this.onExit(thrown);
    }
  }

  get isPaused(): boolean {
    return this.#backlog !== undefined;
  }

  pause(): void {
    this.#backlog ??= [];
    for (const thread of this.threads) thread.pause();
  }

  resume(): void {
    const backlog = this.#backlog ?? [];
    this.#backlog = undefined;
    for (const run of backlog) this.post(0, run);
    for (const thread of this.threads) thread.resume();
  }

  kill(): void {
    const killer = current;
    this.isDead = true;
    // Releasing calls into its code. Whatever that plans must be its own, and so come to nothing.
    for (const release of this.resources) enter(this, release);
    this.resources.clear();
    current = killer;
  }

  #happen(run: () => void): void {
    if (this.isDead) return;
    if (this.#backlog === undefined) enter(this, run);
    else this.#backlog.push(run);
  }
}

/**
 * Runs the events of all simulated processes in the order of a virtual clock.
 *
 * Invariant: an event ends, with all its promises, immediates and real file operations, before the next one begins. So
 * `current` needs no tracking across `await`, the processes can share modules, and the seed decides every order.
 */
export class EventLoop {
  readonly events: EventQueue = new EventQueue();
  /** Number of steps so far. */
  steps = 0;
  readonly #root: Random;
  readonly #immediates: (readonly [VirtualProcess, () => void])[] = [];
  #onIdle: () => void = () => {};
  #inARow = 0;
  #streams = 0;

  constructor(root: Random) {
    this.#root = root;
  }

  newRandom(): Random {
    return this.#root.stream(++this.#streams);
  }

  addImmediate(process: VirtualProcess, run: () => void): void {
    this.#immediates.push([process, run]);
  }

  /** Runs events until `isDone`, or until none is left. */
  async run(isDone: () => boolean): Promise<void> {
    const onException = (error: unknown): void => current?.onUncaught("uncaughtException", error);
    const onRejection = (error: unknown): void => current?.onUncaught("unhandledRejection", error);
    const onIdle = (): void => this.#onIdle();
    process
      .on("uncaughtException", onException)
      .on("unhandledRejection", onRejection)
      .on("beforeExit", onIdle);
    await new Promise<void>((resolve) => this.#turn(isDone, resolve));
    current = undefined;
    process
      .off("uncaughtException", onException)
      .off("unhandledRejection", onRejection)
      .off("beforeExit", onIdle);
  }

  #turn(isDone: () => boolean, onEnd: () => void): void {
    let stop: "busy" | "done" | undefined;
    const step = (): void => {
      if (stop !== undefined) return;
      if (process.getActiveResourcesInfo().some((name) => !IDLE_RESOURCES.has(name))) stop = "busy";
      else if (!this.#step(isDone)) stop = "done";
    };
    for (let count = 0; count < STEPS_PER_TURN; count++) realImmediate(step).unref();
    realImmediate(() => {
      if (stop === "done") onEnd();
      else if (stop === undefined) this.#turn(isDone, onEnd);
      // Virtual time stands still until the real event loop is empty.
      else this.#onIdle = () => this.#turn(isDone, onEnd);
    });
  }

  /** @returns false at the end of the run */
  #step(isDone: () => boolean): boolean {
    const { events } = this;
    this.steps++;
    if (this.#immediates.length > 0 && (this.#inARow++ < IMMEDIATES_IN_A_ROW_MAX || events.isEmpty)) {
      // Also those of a dead process: modules that all processes share wait for them.
      enter(...this.#immediates.shift()!);
      return true;
    }
    this.#inARow = 0;
    if (events.isEmpty || isDone()) return false;
    events.runNext();
    return true;
  }
}

function enter(process: VirtualProcess, run: () => void): void {
  current = process;
  process.guard(run);
}
