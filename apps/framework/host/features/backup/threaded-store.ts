import type { ObjectStore } from "@lockstep/cluster/backup/object-store";
import type { StoreAccess } from "./open-store.ts";
import { errorOf, type StoreAnswer, type StoreCall } from "./store-calls.ts";
import { startRunner, type StoreRunner } from "./store-runners.ts";

/** A call that takes longer hangs. It is more than S3's client allows a request. */
const CALL_MS_MAX = 150_000;

/**
 * Uses a store in another thread or process, so that encryption, signatures and TLS take no time from commands. That keeps the
 * normal priority: a busy machine is when a backup has most to lose. If it ends or hangs, the next call starts another.
 */
export class ThreadedStore implements ObjectStore {
  readonly get: ObjectStore["get"] = (...args) => this.call("get", args);
  readonly has: ObjectStore["has"] = (...args) => this.call("has", args);
  readonly put: ObjectStore["put"] = (...args) => this.call("put", args);
  readonly create: ObjectStore["create"] = (...args) => this.call("create", args);
  readonly list: ObjectStore["list"] = (...args) => this.call("list", args);
  readonly remove: ObjectStore["remove"] = (...args) => this.call("remove", args);
  private readonly waiting = new Map<number, (answer: StoreAnswer) => void>();
  private runner: StoreRunner | undefined;
  private lastId = 0;
  private isClosed = false;

  constructor(private readonly access: StoreAccess) {}

  /** Waits until the runner has loaded the store's client. It sends no request. */
  async open(): Promise<void> {
    await this.call("open", []);
  }

  /** Calls in flight and later ones never settle, so their callers do not touch a stopped node. */
  close(): void {
    this.isClosed = true;
    this.endRunner("the node has stopped");
  }

  private call<Result>(method: StoreCall["method"], args: readonly unknown[]): Promise<Result> {
    return new Promise((resolve, reject) => {
      if (this.isClosed) return;
      const id = ++this.lastId;
      (this.runner ??= this.start()).send({ id, method, args });
      // Early in a start, only this timer keeps the process alive.
      const timer = setTimeout(() => this.endRunner("the store does not answer"), CALL_MS_MAX);
      this.waiting.set(id, ({ result, error }) => {
        clearTimeout(timer);
        this.waiting.delete(id);
        if (error === undefined) resolve(result as Result);
        else if (!this.isClosed) reject(errorOf(error));
      });
    });
  }

  private start(): StoreRunner {
    const runner = startRunner(this.access, {
      onAnswer: (answer) => this.waiting.get(answer.id)?.(answer),
      onEnd: (reason) => {
        if (this.runner === runner) this.endRunner(reason);
      },
    });
    return runner;
  }

  private endRunner(message: string): void {
    this.runner?.end();
    this.runner = undefined;
    for (const [id, settle] of this.waiting) settle({ id, error: { code: "BACKUP_STORE", message } });
  }
}
