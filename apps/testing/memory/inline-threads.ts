import { EventEmitter } from "node:events";
import { existsSync, fstatSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CheckedStore } from "@lockstep/cluster/history/store/checked-store";
import type { FileCheck, FileVerdict } from "@lockstep/cluster/history/store/file-check";
import { HistoryDamagedError } from "@lockstep/cluster/history/store/history-damage";
import type { Application } from "@lockstep/host/application";
import { type ReaderThreadData, readWebhook } from "@lockstep/host/features/webhooks/webhook-reader";
import { HistoryKeeper } from "@lockstep/host/history/history-keeper";
import type { HistoryThreadData, StartData } from "@lockstep/host/history/thread-messages";
import { type Thread, threadPort } from "@lockstep/host/history/thread-port";
import type { Random } from "../drawing/random.ts";
import { current } from "../system/runtime/event-loop.ts";
import { MemoryBlocks, MemoryHistoryFile } from "./memory-history-file.ts";

type ThreadData = Parameters<typeof threadPort.start>[1];

/** What a thread's main module does. */
interface Work {
  hear(word: never): unknown;
  close?(): Promise<void>;
}

const files = new Set<MemoryHistoryFile>();
const threads = new Set<InlineThread>();

/** Runs the history and the readers of webhooks in the event loop of their node, without threads, processes or LMDB. */
export function runThreadsInline(): void {
  threadPort.start = (path, data) => new InlineThread(path, data);
  threadPort.openStore = openStore;
  threadPort.checkFile = checkFile;
}

/** Ends a node's threads as an uncaught error would. In a simulation, call it in the node's process. */
export function crashThreads(nodeDirectory: string): void {
  for (const thread of threads)
    if (thread.data.directory === nodeDirectory) thread.end(new Error("a simulated crash"));
}

/** Flips a bit of the history of a running or stopped node. @returns false if it has none */
export function damageHistory(nodeDirectory: string, random: Pick<Random, "below">): boolean {
  const path = join(nodeDirectory, "history", "data.mdb");
  if (!existsSync(path) || statSync(path).size === 0) return false;
  const image = readFileSync(path);
  image[random.below(image.length)]! ^= 1 << random.below(8);
  writeFileSync(path, image);
  for (const file of files) {
    if (file.descriptor !== undefined && fstatSync(file.descriptor).ino === statSync(path).ino)
      file.reload(image);
  }
  return true;
}

class InlineThread extends EventEmitter implements Thread {
  private readonly work: Promise<Work | void>;

  constructor(
    path: string,
    readonly data: ThreadData,
  ) {
    super();
    threads.add(this);
    current?.resources.add(() => threads.delete(this));
    this.work = this.load(path).catch((error: unknown) => this.end(error));
  }

  postMessage(word: unknown): void {
    this.later(() =>
      this.work.then((work) => work?.hear(word as never)).catch((error: unknown) => this.end(error)),
    );
  }

  end(error?: unknown): void {
    this.later(async () => {
      threads.delete(this);
      await (await this.work)?.close?.();
      if (error !== undefined) this.emit("error", error);
      this.emit("exit");
    });
  }

  private async load(path: string): Promise<Work> {
    const tell = (word: object): void => this.later(() => this.emit("message", word));
    const exit = (): void => this.end();
    if (path.endsWith("reader-thread.js")) {
      const hear = await readWebhook(this.data as StartData<ReaderThreadData>, tell);
      return {
        hear: (word: Parameters<typeof hear>[0] | { kind: "stop" }) =>
          word.kind === "stop" ? exit() : hear(word),
      };
    }
    if (!path.endsWith("history-worker.js")) throw new Error(`${path} cannot run inline`);
    const { application } = (await import(this.data.application)) as { application: Application };
    return HistoryKeeper.open({ ...(this.data as StartData<HistoryThreadData>), application, tell, exit });
  }

  private later(run: () => unknown): void {
    setImmediate(() => threads.has(this) && run());
  }
}

function openStore(directory: string): MemoryHistoryFile {
  const file = new MemoryHistoryFile(directory);
  for (const other of files) if (other.descriptor === undefined) files.delete(other);
  files.add(file);
  current?.resources.add(() => void file.close());
  return file;
}

async function checkFile({ directory, copyTo }: FileCheck): Promise<FileVerdict> {
  const blocks = new MemoryBlocks();
  blocks.image = readFileSync(join(directory, "data.mdb"));
  if (copyTo !== undefined) {
    mkdirSync(copyTo, { recursive: true });
    writeFileSync(join(copyTo, "data.mdb"), blocks.image);
  }
  try {
    new CheckedStore(blocks).verify();
    return {};
  } catch (error) {
    if (error instanceof HistoryDamagedError) return { damage: error.damage };
    throw error;
  }
}
