import { MessageChannel, type MessagePort } from "node:worker_threads";
import type { Service } from "@lockstep/domain/contract/context";
import { assert } from "../assert.ts";
import type { SupportedVersion } from "../state-machine/services/service-versions.ts";
import { adoptState, type StateCopy } from "../state-machine/state-copy.ts";
import { StateMachine } from "../state-machine/state-machine.ts";
import { type ListSlice, ReceivedLists } from "./long-lists.ts";
import { verifySnapshot, writeSnapshot } from "./snapshot-format.ts";
import { SnapshotFileSink, withSnapshotFile } from "./snapshot-file.ts";
import type { SnapshotPlace } from "./snapshot-store.ts";
import { finishFile } from "../whole-file.ts";

/**
 * Makes snapshots in a thread of its own, each from the copy of a state or from a received file. It writes the canonical
 * state from the copy and hashes it on the way, builds the state anew from the file, and gives the file its final name
 * only when that leads to the same hash.
 */
export interface SnapshotWorkerData {
  readonly clusterId: number;
  readonly seed: number;
  readonly services: ServicesModule;
  /** Highest version of the services that this build supports. */
  readonly versionMax: number;
  readonly versions: readonly SupportedVersion[];
}

/**
 * Module that makes the services in another thread: a compiled file, and the name of the export that has `services()`.
 */
export interface ServicesModule {
  readonly url: string;
  readonly name: string;
}

export type SnapshotTask =
  | {
      readonly kind: "write";
      readonly paths: SnapshotPaths;
      readonly copy: StateCopy;
      /** Empty lists in the copy, whose rows have come in slices. */
      readonly places: readonly unknown[][];
      readonly place: SnapshotPlace;
      /** Memory of the copy that has moved to this thread. */
      readonly buffers: readonly ArrayBuffer[];
    }
  | ({ readonly kind: "slice" } & ListSlice)
  | { readonly kind: "verify"; readonly paths: SnapshotPaths };

export interface SnapshotPaths {
  /** Path until the snapshot is verified. */
  readonly temporary: string;
  readonly final: string;
}

/** The thread's main function. */
export async function makeSnapshots(data: SnapshotWorkerData, port: MessagePort): Promise<void> {
  const { clusterId, seed, versionMax, versions } = data;
  const { url, name } = data.services;
  const source = ((await import(url)) as Record<string, { services(): readonly Service[] }>)[name];
  if (source === undefined) throw new Error(`${url} exports nothing with services as ${name}`);
  const services = (): readonly Service[] => source.services();
  const newMachine = (): StateMachine =>
    new StateMachine({ services, versionMax, versions, seed, clusterId });

  const lists = new ReceivedLists();
  port.on("message", (task: SnapshotTask) => {
    if (task.kind === "slice") return lists.add(task);
    const { temporary, final } = task.paths;
    if (task.kind === "write") writeFrom(task, lists, newMachine);
    const snapshot = withSnapshotFile(temporary, (file) => verifySnapshot(file, newMachine()));
    assert(snapshot.clusterId === clusterId);
    finishFile(temporary, final);
    port.postMessage(snapshot);
  });
}

function writeFrom(
  { paths, copy, places, place, buffers }: SnapshotTask & { kind: "write" },
  lists: ReceivedLists,
  newMachine: () => StateMachine,
): void {
  const machine = newMachine();
  lists.fill(places);
  adoptState(machine, copy);
  using sink = new SnapshotFileSink(paths.temporary);
  writeSnapshot(machine, place, sink);
  for (const rows of places) rows.length = 0;
  free(buffers);
}

/**
 * Frees the copy before the verification builds a state of the same size, which the garbage collector would not. Buffers
 * that move to a closed port are dropped at once.
 */
function free(buffers: readonly ArrayBuffer[]): void {
  const { port1 } = new MessageChannel();
  port1.close();
  port1.postMessage(undefined, [...buffers]);
}
