import { Worker } from "node:worker_threads";
import type { ObjectStore } from "@lockstep/cluster/backup/object-store";
import { compiledBeside } from "@lockstep/cluster/compiled-beside";
import { threadOptions } from "@lockstep/cluster/thread-options";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { StoreAccess } from "./open-store.ts";

export interface StoreCall {
  readonly id: number;
  readonly method: keyof ObjectStore | "open";
  readonly args: readonly unknown[];
}

export interface StoreAnswer {
  readonly id: number;
  readonly result?: unknown;
  readonly error?: { readonly code: string; readonly message: string };
}

/**
 * Uses a store in another thread, so that encryption, signatures and TLS take no time from commands. The thread keeps the
 * normal priority: a busy machine is when a backup has most to lose. If it ends, the next call starts another.
 */
export class ThreadedStore implements ObjectStore {
  readonly get: ObjectStore["get"] = (...args) => this.call("get", args);
  readonly put: ObjectStore["put"] = (...args) => this.call("put", args);
  readonly create: ObjectStore["create"] = (...args) => this.call("create", args);
  readonly list: ObjectStore["list"] = (...args) => this.call("list", args);
  readonly remove: ObjectStore["remove"] = (...args) => this.call("remove", args);
  private readonly waiting = new Map<number, (answer: StoreAnswer) => void>();
  private worker: Worker | undefined;
  private lastId = 0;
  private isClosed = false;

  constructor(private readonly access: StoreAccess) {}

  /** Waits until the thread has loaded the store's client. It sends no request. */
  async open(): Promise<void> {
    const opened = this.call("open", []);
    this.worker?.ref(); // Early in a start, nothing else keeps the process alive.
    await opened;
    this.worker?.unref();
  }

  /** Calls in flight and later ones never settle, so their callers do not touch a stopped node. */
  close(): void {
    this.isClosed = true;
    this.waiting.clear();
    void this.worker?.terminate();
  }

  private call<Result>(method: StoreCall["method"], args: readonly unknown[]): Promise<Result> {
    return new Promise((resolve, reject) => {
      if (this.isClosed) return;
      const id = ++this.lastId;
      (this.worker ??= this.start()).postMessage({ id, method, args } satisfies StoreCall, movable(args));
      this.waiting.set(id, ({ result, error }) => {
        this.waiting.delete(id);
        if (error === undefined) resolve(result as Result);
        else reject(new CodedError(error.code, error.message));
      });
    });
  }

  private start(): Worker {
    let message = "the backup's thread has ended";
    const path = compiledBeside(import.meta.url, "store-thread.js");
    const worker = new Worker(path, { workerData: this.access, execArgv: threadOptions() });
    worker.on("message", (answer: StoreAnswer) => this.waiting.get(answer.id)?.(answer));
    worker.on("error", (error) => (message += `: ${error.message}`));
    worker.on("exit", () => {
      this.worker = undefined;
      for (const [id, settle] of this.waiting) settle({ id, error: { code: "BACKUP_STORE", message } });
    });
    worker.unref();
    return worker;
  }
}

/** Lists the memory that is moved to the other thread. Small buffers may share Node's pool, and are copied. Shared memory needs neither. */
export function movable(values: readonly unknown[]): ArrayBuffer[] {
  return values.flatMap((value) =>
    value instanceof Uint8Array &&
    !(value.buffer instanceof SharedArrayBuffer) &&
    value.buffer.byteLength > Buffer.poolSize
      ? (value.buffer as ArrayBuffer)
      : [],
  );
}
