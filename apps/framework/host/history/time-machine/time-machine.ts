import { Worker } from "node:worker_threads";
import { compiledBeside } from "@lockstep/cluster/compiled-beside";
import { threadOptions } from "@lockstep/cluster/thread-options";
import { Problem } from "@lockstep/gateway/problem";
import { type Application, servicesModuleOf } from "../../application.ts";
import type { PastAnswer, PastRequest, PastThreadData } from "./past-messages.ts";

const WAITING_MAX = 16;
const ANSWER_MS_MAX = 30_000;
/** Idle time after which the thread ends and frees its memory. */
const IDLE_MS_MAX = 120_000;

interface Asked {
  readonly request: PastRequest;
  readonly resolve: (answer: PastAnswer) => void;
  readonly reject: (error: Error) => void;
}

/**
 * Queries past states of a node from its snapshots and its log. A thread of low priority does the work and exists only
 * while it is used. It answers one question at a time; a few may wait.
 */
export class TimeMachine {
  private readonly workerData: PastThreadData;
  private readonly waiting: Asked[] = [];
  private thread: Worker | undefined;
  private current: Asked | undefined;
  private timer: NodeJS.Timeout | undefined;

  constructor(application: Application, directory: string) {
    this.workerData = { directory, application: servicesModuleOf(application).url };
  }

  /** @throws Problem */
  ask(request: PastRequest): Promise<PastAnswer> {
    if (this.waiting.length === WAITING_MAX) {
      throw new Problem("OVERLOADED", "The time machine has too many requests. Try again later.");
    }
    return new Promise((resolve, reject) => {
      this.waiting.push({ request, resolve, reject });
      this.next();
    });
  }

  async stop(): Promise<void> {
    clearTimeout(this.timer);
    await this.thread?.terminate();
  }

  private next(): void {
    if (this.current !== undefined) return;
    clearTimeout(this.timer);
    this.current = this.waiting.shift();
    if (this.current === undefined) {
      this.timer = setTimeout(() => this.end(), IDLE_MS_MAX).unref();
      return;
    }
    this.thread ??= this.startThread();
    this.thread.postMessage(this.current.request);
    this.timer = setTimeout(() => {
      this.end();
      this.fail(
        new Problem(
          "TIMED_OUT",
          "That position is too far from a snapshot: choose one shortly after a snapshot.",
        ),
      );
    }, ANSWER_MS_MAX);
  }

  private startThread(): Worker {
    const thread = new Worker(compiledBeside(import.meta.url, "past-thread.js"), {
      workerData: this.workerData,
      execArgv: threadOptions(),
    });
    thread.unref();
    thread.on("message", (answer: PastAnswer) => {
      const asked = this.current;
      this.current = undefined;
      asked?.resolve(answer);
      this.next();
    });
    thread.on("error", (error: Error) => {
      this.thread = undefined;
      this.fail(new Problem("INTERNAL", `The time machine failed: ${error.message}`));
    });
    return thread;
  }

  private end(): void {
    void this.thread?.terminate();
    this.thread = undefined;
  }

  private fail(error: Error): void {
    const asked = this.current;
    this.current = undefined;
    asked?.reject(error);
    this.next();
  }
}
