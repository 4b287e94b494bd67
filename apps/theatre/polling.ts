export interface Polling {
  /** Settles when the step that is under way has ended. */
  idle(): Promise<void>;
  stop(): void;
}

/** Repeats a step, with a pause before each. Of several failures in a row, `onError` gets the first. */
export function poll(pauseMs: number, step: () => Promise<void>, onError: (error: unknown) => void): Polling {
  let isStopped = false;
  let isFailing = false;
  let current = Promise.resolve();
  const timer = setTimeout(() => void (current = attempt()), pauseMs);
  async function attempt(): Promise<void> {
    try {
      await step();
      isFailing = false;
    } catch (error) {
      if (!isFailing && !isStopped) onError(error);
      isFailing = true;
    }
    if (!isStopped) timer.refresh();
  }
  return {
    idle: () => current,
    stop() {
      isStopped = true;
      clearTimeout(timer);
    },
  };
}
