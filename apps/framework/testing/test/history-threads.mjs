// Vitest gives this file to its workers with `node --import`. It changes the history's thread of in-process nodes in two ways.
// Programs do not get it: with a preloaded module, they would not run their bundle.
//
// - The thread starts late and lags, as on a busy machine, so that no test assumes otherwise. Messages keep their order, so the
//   node sees nothing that a real delay could not cause.
// - A thread that has stopped in good order serves the next node. A new one would load the application again, which takes longer
//   than most tests.
import { subscribe } from "node:diagnostics_channel";
import { EventEmitter } from "node:events";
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
const { Worker } = threads;
const starting = new Set();
const idleWorkers = new Set();

/** What a node takes for its history's `Worker`. */
class HistoryThread extends EventEmitter {
  #port;
  #queue;
  #endStartDelay;

  constructor(path, { workerData, execArgv }) {
    super();
    const [worker = newWorker(execArgv)] = idleWorkers;
    idleWorkers.delete(worker);
    const { port1, port2 } = new threads.MessageChannel();
    const fail = (error) => this.emit("error", error);
    const end = (code) => {
      worker.off("error", fail).off("exit", end);
      port1.close();
      this.emit("exit", code);
    };
    worker.on("error", fail).on("exit", end);
    this.#port = port1.on("message", (word) => {
      if (word !== "exit") return this.emit("message", word);
      idleWorkers.add(worker);
      end(0);
    });
    worker.postMessage({ path, workerData, port: port2 }, [port2]);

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
    if (WAITS.has(word.kind)) this.#endStartDelay();
    this.#queue = this.#queue.then(async () => {
      if (word.kind === "events") await new Promise((resolve) => setTimeout(resolve, EVENTS_DELAY_MS));
      this.#port.postMessage(word, memory);
    });
  }
}

function newWorker(execArgv) {
  const worker = new Worker(new URL("reused-thread.mjs", import.meta.url), { execArgv });
  worker.unref(); // While it serves a node, that node's port keeps the process alive.
  return worker.on("exit", () => idleWorkers.delete(worker));
}

threads.Worker = new Proxy(Worker, {
  construct(target, [path, options], subclass) {
    const isHistory = options?.workerData?.mainModule?.endsWith("/history-worker.js") === true;
    return isHistory
      ? new HistoryThread(path, options)
      : Reflect.construct(target, [path, options], subclass);
  },
});
syncBuiltinESMExports();

// `historyCaughtUp` reads the metrics.
subscribe("http.server.request.start", ({ request }) => {
  if (request.url === "/metrics") for (const end of starting) end();
});
