import { AsyncLocalStorage } from "node:async_hooks";
import { AssertionError } from "@lockstep/cluster/assert";

/** Longer than the system tries to connect a socket, whose error may come after the attempt's timeout. */
const LINGER_MS = 600_000;

type OnStray = (error: unknown) => void;

const contexts = new AsyncLocalStorage<{ readonly owner: StrayErrors; readonly onStray: OnStray }>();

/**
 * Keeps uncaught exceptions and unhandled rejections of effects from ending the process, such as the `error` event of a socket that
 * nobody listens to. The next leader would run the same effect, and end too.
 *
 * All other errors still end the process: the node's turns run outside of their callers' contexts (`turn-end.ts`), and a failed
 * assertion is never contained.
 */
export class StrayErrors {
  #untilMs = 0;
  #lingering: NodeJS.Timeout | undefined;

  /**
   * @param durationMs longest time that the work may take
   * @param onStray gets the errors from all callbacks and promises that `run` creates, also after its end
   */
  contain(durationMs: number, onStray: OnStray, run: () => void): void {
    this.#untilMs = Math.max(this.#untilMs, performance.now() + durationMs + LINGER_MS);
    if (this.#lingering === undefined) {
      process.on("uncaughtExceptionMonitor", this.#onUncaught);
      this.#lingering = setInterval(() => this.#stopIfUnused(), LINGER_MS / 10).unref();
    }
    contexts.run({ owner: this, onStray }, run);
  }

  /** Not before that, even if the node stops: an error of its last attempts must not cut the stop short. */
  #stopIfUnused(): void {
    if (performance.now() < this.#untilMs) return;
    clearInterval(this.#lingering);
    this.#lingering = undefined;
    process.off("uncaughtExceptionMonitor", this.#onUncaught);
  }

  /** Node ends the process unless it finds a listener afterwards, so errors of others take their usual course. */
  readonly #onUncaught = (error: unknown): void => {
    const context = contexts.getStore();
    if (context?.owner !== this || error instanceof AssertionError) return;
    process.once("uncaughtException", () => context.onStray(error));
  };
}
