import { EventEmitter } from "node:events";
import { basename } from "node:path";
import workerThreads, { type MessagePort, type WorkerOptions } from "node:worker_threads";
import { current, VirtualProcess } from "./event-loop.ts";

const START_US = 20_000;
const MESSAGE_US = 50;

/** Main functions of the threads that simulated processes may start, by the name of the file that would run them. */
export const threadMains: Map<string, (data: never, port: MessagePort) => unknown> = new Map();

/** Gives simulated processes a `Worker` that runs in this thread. */
export function replaceThreads(): void {
  workerThreads.Worker = new Proxy(workerThreads.Worker, {
    construct(target, given: [string | URL, WorkerOptions?]) {
      if (current === undefined) return Reflect.construct(target, given);
      const [path, { workerData } = {}] = given;
      const file = basename(String(path));
      if (!threadMains.has(file)) {
        throw new Error(`a simulated process cannot start threads, such as ${file}`);
      }
      return new VirtualThread(current, file, structuredClone(workerData));
    },
  });
}

/** A thread is a simulated process of its own, so its timers, sockets and uncaught errors end with it. */
class VirtualThread extends EventEmitter {
  readonly #own: VirtualProcess;
  readonly #port = Object.assign(new EventEmitter(), {
    postMessage: (message: unknown, transfer: ArrayBuffer[] = []) => {
      if (!this.#own.isDead) this.#tell("message", structuredClone(message, { transfer }));
    },
    close: () => this.#end(0),
  });
  /** Messages that wait until the thread listens. */
  readonly #inbox: unknown[] = [];
  readonly #kill = (): void => this.#own.kill();

  constructor(
    private readonly parent: VirtualProcess,
    file: string,
    data: unknown,
  ) {
    super();
    const own = (this.#own = new VirtualProcess(parent.loop, file, parent.host));
    parent.threads.add(own);
    parent.resources.add(this.#kill);
    own.onExit = (cause): void => {
      this.#tell("error", cause);
      this.#end(1);
    };
    this.#port.on("newListener", () => own.post(0, () => this.#deliver()));
    own.post(START_US, () => {
      if (parent.failingThreads.has(file)) throw new Error("the simulated thread cannot start");
      threadMains.get(file)!(data as never, this.#port as unknown as MessagePort);
    });
  }

  postMessage(message: unknown, transfer: ArrayBuffer[] = []): void {
    this.#inbox.push(structuredClone(message, { transfer }));
    this.#own.post(MESSAGE_US, () => this.#deliver());
  }

  async terminate(): Promise<void> {
    this.#end(1);
  }

  ref(): void {}

  unref(): void {}

  #deliver(): void {
    if (this.#inbox.length === 0 || this.#port.listenerCount("message") === 0) return;
    if (this.#inbox.length > 1) this.#own.post(0, () => this.#deliver());
    this.#port.emit("message", this.#inbox.shift());
  }

  #tell(event: string, value: unknown): void {
    this.parent.post(MESSAGE_US, () => this.emit(event, value));
  }

  #end(code: number): void {
    if (this.#own.isDead) return;
    this.#kill();
    this.parent.threads.delete(this.#own);
    this.parent.resources.delete(this.#kill);
    this.#tell("exit", code);
  }
}
