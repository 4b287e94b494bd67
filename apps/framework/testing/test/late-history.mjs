// On a busy machine the history's thread starts late and lags, so tests that assumed otherwise failed in CI alone. Vitest
// gives this file to its workers with `node --import`, and it makes the thread of an in-process node that slow everywhere.
// Programs do not get it: with a preloaded module, they would not run their bundle.
// Messages to the thread keep their order, so the node sees nothing that a real delay could not cause.
import { subscribe } from "node:diagnostics_channel";
import { syncBuiltinESMExports } from "node:module";
import threads from "node:worker_threads";

/** Longer than a query waits. The delay ends as soon as a test waits for the history, so such a test loses no time. */
const START_DELAY_MS = 7_000;
/** Delay of each later delivery of events, from 10 to 100 ms. */
const EVENTS_DELAY_MS = 10 + ((Number(new URL(import.meta.url).searchParams.get("seed")) * 37) % 91);
/** Messages with which the node itself waits for the thread. */
const WAITS = new Set(["reach", "stop"]);

// Tests may replace the global timers.
const { setTimeout, clearTimeout } = globalThis;
const starting = new Set();

threads.Worker = class extends threads.Worker {
  #isHistory;
  #queue = Promise.resolve();
  #endStartDelay = () => {};

  constructor(path, options) {
    super(path, options);
    this.#isHistory = options?.workerData?.mainModule?.endsWith("/history-worker.js") === true;
    if (!this.#isHistory) return;
    this.#queue = new Promise((resolve) => {
      this.#endStartDelay = () => {
        clearTimeout(timer);
        starting.delete(this.#endStartDelay);
        resolve();
      };
      const timer = setTimeout(this.#endStartDelay, START_DELAY_MS).unref();
      starting.add(this.#endStartDelay);
    });
  }

  postMessage(word, memory) {
    if (!this.#isHistory) return super.postMessage(word, memory);
    if (WAITS.has(word.kind)) this.#endStartDelay();
    this.#queue = this.#queue.then(async () => {
      if (word.kind === "events") await new Promise((resolve) => setTimeout(resolve, EVENTS_DELAY_MS));
      super.postMessage(word, memory);
    });
  }
};
syncBuiltinESMExports();

// `historyCaughtUp` reads the metrics.
subscribe("http.server.request.start", ({ request }) => {
  if (request.url === "/metrics") for (const end of starting) end();
});
