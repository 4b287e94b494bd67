import { setTimeout as delay } from "node:timers/promises";

export interface Polling {
  /** Settles when the step that is under way has ended. */
  idle(): Promise<void>;
  stop(): void;
}

/** Repeats a step, with a pause after each. Of several failures in a row, `onError` gets the first. */
export function poll(pauseMs: number, step: () => Promise<void>, onError: (error: unknown) => void): Polling {
  let isStopped = false;
  let isFailing = false;
  let current = Promise.resolve();
  async function attempt(): Promise<void> {
    try {
      await step();
      isFailing = false;
    } catch (error) {
      if (!isFailing && !isStopped) onError(error);
      isFailing = true;
    }
  }
  async function run(): Promise<void> {
    for (await delay(pauseMs); !isStopped; await delay(pauseMs)) await (current = attempt());
  }
  void run();
  return { idle: () => current, stop: () => void (isStopped = true) };
}
