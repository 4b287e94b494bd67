import { pathToFileURL } from "node:url";
import { Worker } from "node:worker_threads";
import { compiledBeside } from "@lockstep/cluster/compiled-beside";
import type { HistoryFile, HistoryFormat } from "@lockstep/cluster/history/history-store";
import { LmdbHistoryStore } from "@lockstep/cluster/history/lmdb-history-store";
import { checkFile, type FileCheck, type FileVerdict } from "@lockstep/cluster/history/store/file-check";
import { threadOptions } from "@lockstep/cluster/thread-options";
import { startGuarded } from "./exit-guard.ts";
import type { StartData, TakerThreadData } from "./thread-messages.ts";

/** All that an `EventThread` and the history do outside the caller's event loop. The simulation replaces these functions. */
export interface ThreadPort {
  /** @param path of the thread's compiled main module */
  start(path: string, data: Omit<StartData<TakerThreadData>, "mainModule" | "exitGuard">): Thread;
  /** @param format of a new file @throws HistoryDamagedError */
  openStore(directory: string, format?: HistoryFormat): HistoryFile;
  checkFile(check: FileCheck): Promise<FileVerdict>;
}

/** Emits "message", "error" and "exit", as a `Worker` does. */
export interface Thread extends NodeJS.EventEmitter {
  postMessage(word: unknown, memory?: ArrayBuffer[]): void;
}

export const threadPort: ThreadPort = {
  start(path, data) {
    const entry = compiledBeside(import.meta.url, "yielding-thread.js");
    return startGuarded((exitGuard) => {
      const workerData: StartData<TakerThreadData> = {
        ...data,
        mainModule: pathToFileURL(path).href,
        exitGuard,
      };
      return new Worker(entry, { workerData, execArgv: threadOptions() });
    });
  },
  openStore: (directory, format) => new LmdbHistoryStore(directory, "write", format),
  checkFile,
};
