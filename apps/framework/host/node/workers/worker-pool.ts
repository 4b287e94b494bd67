import { existsSync } from "node:fs";
import { availableParallelism } from "node:os";
import { basename } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { Worker } from "node:worker_threads";
import { compiledBeside } from "@lockstep/cluster/compiled-beside";
import { threadOptions } from "@lockstep/cluster/thread-options";
import { Problem } from "@lockstep/gateway/problem";

const THREADS_MAX = 4;
const WAITING_MAX = 1_024;
const IDLE_MS_MAX = 60_000;

/** Second parameter of a function in a thread: sends a question to the caller's `onAsk`. */
export type Ask = (question: unknown) => Promise<unknown>;

export interface RunOptions {
  /** Ends the task, and its thread if it has begun. */
  readonly signal?: AbortSignal;
  readonly onAsk?: Ask;
}

export type Settled = { readonly value: unknown } | { readonly error: unknown };
export type ToThread =
  | { readonly url: string; readonly name: string; readonly input: unknown }
  | ({ readonly questionId: number } & Settled);
export type FromThread = Settled | { readonly questionId: number; readonly question: unknown };

interface Task extends RunOptions {
  readonly message: ToThread;
  readonly settle: (settled: Settled) => void;
}

interface Thread {
  readonly worker: Worker;
  task?: Task | undefined;
  idleTimer?: NodeJS.Timeout;
}

/**
 * Threads for work that would block the node's event loop, such as rendering a PDF: `app.workers`. They start on demand, have
 * low priority, run one task at a time, and end when they are idle.
 */
export class WorkerPool {
  private readonly threads = new Set<Thread>();
  private readonly waiting = new Set<Task>();
  private isClosed = false;

  constructor(readonly threadsMax: number = Math.max(1, Math.min(THREADS_MAX, availableParallelism() - 1))) {}

  /**
   * Calls an exported function in a thread. Input, result and exception are copied as by `structuredClone`, so an error
   * keeps its message and stack, but not its class.
   *
   * @param module `import.meta.url` of a module, or `new URL("ticket-pdf.ts", import.meta.url)`
   * @throws the function's exception; Problem OVERLOADED if too many tasks wait
   */
  async run<Result>(
    module: string | URL,
    name: string,
    input: unknown,
    options: RunOptions = {},
  ): Promise<Result> {
    const { signal } = options;
    signal?.throwIfAborted();
    if (this.isClosed) throw stopping();
    if (this.waiting.size >= WAITING_MAX) {
      throw new Problem(
        "OVERLOADED",
        `${WAITING_MAX} tasks are waiting for a worker thread. Try again later.`,
      );
    }
    const settled = await new Promise<Settled>((resolve) => {
      const abort = (): void => this.abort(task, signal!.reason);
      const settle = (outcome: Settled): void => {
        signal?.removeEventListener("abort", abort);
        resolve(outcome);
      };
      const task: Task = { ...options, message: { url: compiledUrl(module), name, input }, settle };
      signal?.addEventListener("abort", abort);
      this.waiting.add(task);
      this.dispatch();
    });
    if ("error" in settled) throw settled.error;
    return settled.value as Result;
  }

  async close(): Promise<void> {
    this.isClosed = true;
    for (const task of this.waiting) this.abort(task, stopping());
    await Promise.all([...this.threads].map((thread) => this.end(thread, stopping())));
  }

  private dispatch(): void {
    for (const task of this.waiting) {
      const thread = [...this.threads].find((each) => each.task === undefined) ?? this.startThread();
      if (thread === undefined) return;
      this.waiting.delete(task);
      try {
        thread.worker.postMessage(task.message);
        thread.task = task;
        clearTimeout(thread.idleTimer);
      } catch (error) {
        task.settle({ error }); // The input cannot be copied.
      }
    }
  }

  private startThread(): Thread | undefined {
    if (this.threads.size >= this.threadsMax) return undefined;
    const worker = new Worker(compiledBeside(import.meta.url, "worker-thread.js"), {
      execArgv: threadOptions(),
    });
    const thread: Thread = { worker };
    worker.on("message", (message: FromThread) => void this.receive(thread, message));
    worker.on("error", (error) => void this.end(thread, error));
    worker.on(
      "exit",
      (code) => void this.end(thread, new Error(`the worker thread has exited with code ${code}`)),
    );
    this.threads.add(thread);
    return thread;
  }

  private async receive(thread: Thread, message: FromThread): Promise<void> {
    const { task, worker } = thread;
    if (task === undefined) return;
    if ("question" in message) {
      const { questionId, question } = message;
      try {
        worker.postMessage({ questionId, value: await task.onAsk?.(question) } satisfies ToThread);
      } catch (error) {
        worker.postMessage({ questionId, error } satisfies ToThread);
      }
      return;
    }
    thread.task = undefined;
    thread.idleTimer = setTimeout(() => void this.end(thread, undefined), IDLE_MS_MAX).unref();
    task.settle(message);
    this.dispatch();
  }

  private abort(task: Task, error: unknown): void {
    const thread = [...this.threads].find((each) => each.task === task);
    if (thread !== undefined) return void this.end(thread, error);
    this.waiting.delete(task);
    task.settle({ error });
  }

  private async end(thread: Thread, error: unknown): Promise<void> {
    if (!this.threads.delete(thread)) return;
    clearTimeout(thread.idleTimer);
    thread.task?.settle({ error });
    thread.task = undefined;
    this.dispatch();
    await thread.worker.terminate();
  }
}

const stopping = (): Error => new Error("the node is stopping");

/** Threads run compiled code. A caller names the source, whether or not it runs compiled itself. */
export function compiledUrl(module: string | URL): string {
  const url = String(module);
  if (!url.endsWith(".ts")) return url;
  const path = fileURLToPath(url);
  const compiled = path.replace(/ts$/, "js");
  return pathToFileURL(existsSync(compiled) ? compiled : compiledBeside(url, basename(compiled))).href;
}
