import { fork } from "node:child_process";
import { Worker } from "node:worker_threads";
import { compiledBeside } from "@lockstep/cluster/compiled-beside";
import { threadOptions } from "@lockstep/cluster/thread-options";
import { parseBackupAddress } from "./backup-address.ts";
import type { StoreAccess } from "./open-store.ts";
import { movable, type StoreAnswer, type StoreCall } from "./store-calls.ts";

/** A thread or process that answers calls of a store. It does not keep this process alive. */
export interface StoreRunner {
  send(call: StoreCall): void;
  end(): void;
}

interface Listener {
  readonly onAnswer: (answer: StoreAnswer) => void;
  readonly onEnd: (reason: string) => void;
}

/**
 * A directory gets a process. All threads share libuv's pool for file calls, so a network volume that hangs would take
 * the pool from the log, and the exit would wait for it.
 */
export function startRunner(access: StoreAccess, listener: Listener): StoreRunner {
  return ("directory" in parseBackupAddress(access.url) ? startProcess : startThread)(access, listener);
}

function startThread(access: StoreAccess, { onAnswer, onEnd }: Listener): StoreRunner {
  const path = compiledBeside(import.meta.url, "store-thread.js");
  const worker = new Worker(path, { workerData: access, execArgv: threadOptions() });
  worker.on("message", onAnswer);
  worker.on("error", ({ message }) => onEnd(`the backup's thread has failed: ${message}`));
  worker.on("exit", () => onEnd("the backup's thread has ended"));
  worker.unref();
  return { send: (call) => worker.postMessage(call, movable(call.args)), end: () => void worker.terminate() };
}

function startProcess(access: StoreAccess, { onAnswer, onEnd }: Listener): StoreRunner {
  const path = compiledBeside(import.meta.url, "store-process.js");
  const child = fork(path, { execArgv: [], serialization: "advanced", stdio: "ignore" });
  child.on("message", onAnswer);
  child.on("error", ({ message }) => onEnd(`the backup's process has failed: ${message}`));
  child.on("exit", (code, signal) =>
    onEnd(`the backup's process has ended with ${signal ?? `code ${code}`}`),
  );
  child.unref();
  child.channel?.unref();
  child.send(access);
  return { send: (call) => void child.send(call), end: () => void child.kill("SIGKILL") };
}
