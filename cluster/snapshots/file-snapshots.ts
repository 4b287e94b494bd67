import { appendFileSync, mkdirSync, rmSync, unlinkSync } from "node:fs";
import { Worker } from "node:worker_threads";
import { assert } from "../assert.ts";
import { compiledBeside } from "../compiled-beside.ts";
import { threadOptions } from "../thread-options.ts";
import { syncDirectory, syncFile } from "../log/disk/directory.ts";
import type { SupportedVersion } from "../state-machine/services/service-versions.ts";
import { copiedBytes, copyState } from "../state-machine/state-copy.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import { CopyMemory } from "./copy-memory.ts";
import { GradualCopies } from "./gradual-copies.ts";
import { LongLists } from "./long-lists.ts";
import { SnapshotCorruptError, SnapshotFailedError } from "./snapshot-errors.ts";
import { loadSnapshot, readHead } from "./snapshot-format.ts";
import {
  listSnapshotFiles,
  snapshotDirectory,
  type SnapshotFileSource,
  snapshotPath,
  withSnapshotFile,
} from "./snapshot-file.ts";
import {
  isSameSnapshot,
  keptOf,
  type OfferedSnapshot,
  type SnapshotCost,
  type SnapshotInfo,
  type SnapshotListener,
  type SnapshotPlace,
  type SnapshotStore,
} from "./snapshot-store.ts";
import type { ServicesModule, SnapshotPaths, SnapshotTask, SnapshotWorkerData } from "./snapshot-worker.ts";

export interface FileSnapshotsOptions {
  /** Directory of the node; the snapshots are in a folder of it. */
  readonly directory: string;
  readonly clusterId: number;
  readonly seed: number;
  readonly services: ServicesModule;
  /** The highest version of the services that this build supports; default 1. */
  readonly versionMax?: number;
  readonly versions?: readonly SupportedVersion[];
  readonly listener: SnapshotListener;
  /** Called with a message about each file that is not a usable snapshot. */
  readonly notice?: (message: string) => void;
}

/** Time from which a service that writes its state is logged by name. */
const SLOW_US = 1_000;
/** Smallest state whose copy gets prepared memory. A smaller one is copied in a few milliseconds anyway. */
const READY_BYTES_MIN = 16_777_216;
/** Size of the memory for copies, as a multiple of the state's. */
const READY_RATIO = 1.3;
/** Multiple below which the memory grows: the state keeps growing while a thread prepares the pages. */
const READY_RATIO_MIN = 1.15;
/** Largest snapshot after which its thread waits for another. With frequent ones, that saves a quarter of the CPU time. */
const SMALL_BYTES_MAX = 1_048_576;
const WAITING_MS = 30_000;

interface Receiving {
  readonly offered: OfferedSnapshot;
  readonly paths: SnapshotPaths;
  end: number;
}

/** Snapshots in files, written by a thread that ends afterwards, which frees all its memory. */
export class FileSnapshots implements SnapshotStore {
  list: readonly SnapshotInfo[];
  heldFrom: number = Infinity;
  replayAfter?: () => number;
  private readonly directory: string;
  /** Thread of the current task, or one that waits for the next until `waitingTimer` ends it. */
  private worker: Worker | undefined;
  private waitingTimer: NodeJS.Timeout | undefined;
  private readonly memory = new CopyMemory();
  /** Thread that prepares the pages of more memory. */
  private memoryWorker: Worker | undefined;
  private task: { readonly paths: SnapshotPaths; readonly cost: () => SnapshotCost } | undefined;
  private receiving: Receiving | undefined;
  /** Rest of the current task's copy. */
  private gradual: GradualCopies | undefined;
  /** Runs until it is this node's turn. */
  private turnTimer: NodeJS.Timeout | undefined;
  private workBeganMs = 0;
  /** Time that the last snapshot took its thread. */
  private lastWorkMs = 0;

  /** @throws the system's errors: EACCES, ENOSPC */
  constructor(private readonly options: FileSnapshotsOptions) {
    this.directory = snapshotDirectory(options.directory);
    if (mkdirSync(this.directory, { recursive: true }) !== undefined) syncDirectory(options.directory);
    const { paths, temporary } = listSnapshotFiles(this.directory);
    for (const path of temporary) unlinkSync(path);
    // The last bytes of a killed process may be in the cache only: they are synced before they are trusted.
    for (const path of paths) syncFile(path);
    syncDirectory(this.directory);
    this.list = paths.flatMap((path) => {
      const info = this.tryRead(path, (source) => readHead(source).info);
      if (info === undefined) return [];
      if (info.clusterId === options.clusterId) return [info];
      options.notice?.(
        `${path} belongs to cluster ${info.clusterId}, not ${options.clusterId}: it is not used`,
      );
      return [];
    });
  }

  get isBusy(): boolean {
    return this.task !== undefined || this.receiving !== undefined;
  }

  nameOf({ index }: SnapshotInfo): string {
    return snapshotPath(this.directory, index);
  }

  /** Size of the largest state whose copy has memory. */
  get readyBytes(): number {
    return this.memory.bytes;
  }

  prepare(machine: StateMachine): void {
    const bytes = copiedBytes(machine).atOnce;
    if (bytes < READY_BYTES_MIN || bytes * READY_RATIO_MIN <= this.readyBytes) return;
    if (this.memoryWorker !== undefined) return;
    const added = this.memory.grow(Math.ceil(bytes * READY_RATIO));
    if (added.length === 0) return;
    const worker = new Worker(compiledBeside(import.meta.url, "copy-memory-thread.js"), {
      workerData: added,
      execArgv: threadOptions(),
    });
    worker.unref();
    this.memoryWorker = worker;
    worker.on("error", (error: Error) => this.options.notice?.(`no memory for snapshots: ${error.message}`));
    worker.on("exit", () => (this.memoryWorker = undefined));
  }

  take(machine: StateMachine, place: SnapshotPlace, turn = 0): void {
    assert(!this.isBusy);
    const beganUs = nowUs();
    const gradual = (this.gradual = new GradualCopies(nowUs));
    const copy = copyState(machine, Object.assign(this.memory.copier(), { later: gradual.add }), nowUs);
    const final = snapshotPath(this.directory, machine.appliedIndex);
    const paths = { temporary: `${final}.writing`, final };
    const write = (): void => {
      this.workBeganMs = performance.now();
      const lists = new LongLists(copy, (slice) => this.send({ kind: "slice", ...slice }));
      const { rest, places } = lists;
      gradual.add(lists);
      gradual.complete(() =>
        this.send({ kind: "write", paths, copy: rest, places, place, buffers: gradual.buffers }),
      );
    };
    gradual.complete(() => {
      const waitMs = turn * this.lastWorkMs;
      if (waitMs === 0) write();
      else this.turnTimer = setTimeout(write, waitMs).unref();
    });
    const copiedUs = nowUs();
    const slow = copy.services.filter(({ us }) => us >= SLOW_US);
    this.begin(paths, () => ({
      pauseUs: Math.round(Math.max(copiedUs - beganUs, gradual.longestUs)),
      writtenUs: Object.fromEntries(slow.map(({ name, us }) => [name, Math.round(us)])),
      seconds: (nowUs() - copiedUs) / 1e6,
    }));
  }

  load(snapshot: SnapshotInfo, machine: StateMachine): void {
    withSnapshotFile(this.nameOf(snapshot), (source) => loadSnapshot(source, machine));
  }

  reject(snapshot: SnapshotInfo): void {
    this.list = this.list.filter((one) => one !== snapshot);
  }

  read(snapshot: SnapshotInfo, offset: number, bytesMax: number): Uint8Array | undefined {
    if (!this.list.some((one) => isSameSnapshot(one, snapshot))) return undefined;
    const bytes = this.tryRead(this.nameOf(snapshot), (source) => source.read(offset, bytesMax));
    if (bytes === undefined) this.reject(snapshot);
    return bytes;
  }

  receive(offered: OfferedSnapshot): number {
    assert(this.task === undefined);
    if (this.receiving !== undefined && isSameSnapshot(this.receiving.offered, offered)) {
      return this.receiving.end;
    }
    this.stopReceiving();
    const final = snapshotPath(this.directory, offered.index);
    this.receiving = { offered, paths: { temporary: `${final}.receiving`, final }, end: 0 };
    return 0;
  }

  receivePiece(offset: number, bytes: Uint8Array): void {
    const { receiving } = this;
    if (receiving === undefined) return; // The disk refused an earlier piece.
    const { offered, paths } = receiving;
    assert(offset === receiving.end);
    assert(offset + bytes.byteLength <= offered.bytes);
    try {
      appendFileSync(paths.temporary, bytes);
    } catch (error) {
      this.endReceiving(receiving);
      setImmediate(() => this.fail(error as Error));
      return;
    }
    receiving.end += bytes.byteLength;
    if (receiving.end < offered.bytes) return;
    this.endReceiving(receiving);
    this.workBeganMs = performance.now();
    this.send({ kind: "verify", paths });
  }

  stopReceiving(): void {
    if (this.receiving === undefined) return;
    this.remove(this.receiving.paths.temporary);
    this.receiving = undefined;
  }

  async close(): Promise<void> {
    this.stopReceiving();
    this.endTask();
    await Promise.all([this.endWorker(), this.memoryWorker?.terminate()]);
  }

  /** @returns `undefined` when the file is damaged or cannot be read: that is logged */
  private tryRead<Result>(path: string, read: (source: SnapshotFileSource) => Result): Result | undefined {
    try {
      return withSnapshotFile(path, read);
    } catch (error) {
      const isOfDisk = error instanceof Error && "errno" in error;
      if (!(error instanceof SnapshotCorruptError) && !isOfDisk) throw error;
      this.options.notice?.(`${error.message}. It is not used`);
      return undefined;
    }
  }

  /** Verifies the received file. The listener receives the outcome. */
  private endReceiving({ paths }: Receiving): void {
    const beganUs = nowUs();
    this.receiving = undefined;
    this.begin(paths, () => ({ pauseUs: 0, writtenUs: {}, seconds: (nowUs() - beganUs) / 1e6 }));
  }

  private begin(paths: SnapshotPaths, cost: () => SnapshotCost): void {
    clearTimeout(this.waitingTimer);
    this.task = { paths, cost };
  }

  private send(task: SnapshotTask): void {
    this.worker ??= this.startWorker();
    this.worker.postMessage(task, task.kind === "write" ? task.buffers : []);
  }

  private startWorker(): Worker {
    const { clusterId, seed, services, versionMax = 1, versions = [] } = this.options;
    const workerData: SnapshotWorkerData = { clusterId, seed, services, versionMax, versions };
    const worker = new Worker(compiledBeside(import.meta.url, "snapshot-thread.js"), {
      workerData,
      execArgv: threadOptions(),
    });
    worker.unref(); // The thread does not keep the process alive: an unfinished snapshot is dropped.
    const fail = (error: Error): void => {
      if (worker === this.worker) this.fail(error);
    };
    worker.on("message", (snapshot: SnapshotInfo) => {
      if (worker === this.worker) this.finish(snapshot);
    });
    worker.on("error", fail);
    worker.on("exit", (code) => fail(new Error(`its thread ended with code ${code}`)));
    return worker;
  }

  private finish(snapshot: SnapshotInfo): void {
    const { cost } = this.task!;
    this.lastWorkMs = performance.now() - this.workBeganMs;
    this.endTask();
    if (snapshot.bytes > SMALL_BYTES_MAX) void this.endWorker();
    else this.waitingTimer = setTimeout(() => void this.endWorker(), WAITING_MS).unref();
    this.list = keptOf([snapshot, ...this.list], this.heldFrom, this.replayAfter?.());
    this.removeOlder();
    this.options.listener.onSnapshot(snapshot, cost());
  }

  /** Removes the unlisted files before the last two snapshots, rejected ones included. */
  private removeOlder(): void {
    const listed = this.list.map((snapshot) => this.nameOf(snapshot));
    const [, second = ""] = listed;
    for (const path of listSnapshotFiles(this.directory).paths) {
      if (path < second && !listed.includes(path)) this.remove(path);
    }
  }

  /** Removes a file. If the disk refuses, the next snapshot or the next start removes it. */
  private remove(path: string): void {
    try {
      rmSync(path, { force: true });
    } catch (error) {
      this.options.notice?.(`${path} cannot be removed: ${(error as Error).message}`);
    }
  }

  private fail(error: Error): void {
    const { task } = this;
    this.endTask();
    void this.endWorker();
    if (task === undefined) return; // The thread was only waiting.
    this.remove(task.paths.temporary);
    this.options.listener.onSnapshotFailed(
      new SnapshotFailedError(task.paths.final, error.message, { cause: error }),
    );
  }

  private endTask(): void {
    clearTimeout(this.turnTimer);
    this.task = undefined;
    this.gradual?.stop();
    this.gradual = undefined;
  }

  private async endWorker(): Promise<void> {
    const { worker } = this;
    clearTimeout(this.waitingTimer);
    this.worker = undefined;
    await worker?.terminate();
  }
}

function nowUs(): number {
  return performance.now() * 1_000;
}
