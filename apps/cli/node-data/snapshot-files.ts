import { dirname } from "node:path";
import { type Entity, visitSavedEntities } from "@lockstep/cluster/time-travel/entity";
import {
  listSnapshotFiles,
  snapshotDirectory,
  withSnapshotFile,
} from "@lockstep/cluster/snapshots/snapshot-file";
import { loadSnapshot, readHead, readSections } from "@lockstep/cluster/snapshots/snapshot-format";
import type { SnapshotInfo } from "@lockstep/cluster/snapshots/snapshot-store";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { Application } from "@lockstep/host/application";
import { isPresent } from "@lockstep/cluster/optional-file";
import { machinesOf } from "./application-machine.ts";
import { checkDirectory } from "./node-directory.ts";

/** Lists the paths of a node's snapshots, newest first. @throws NoNodeDirectoryError */
export function snapshotsOf(dataDirectory: string): string[] {
  const directory = snapshotDirectory(dataDirectory);
  if (isPresent(directory)) return listSnapshotFiles(directory).paths;
  checkDirectory(dataDirectory); // The node may have no snapshot yet.
  return [];
}

/** Reads a snapshot's head. @throws SnapshotCorruptError */
export function headOf(path: string): SnapshotInfo {
  return withSnapshotFile(path, (source) => readHead(source).info);
}

/**
 * Builds the state from a snapshot in a node's directory, as the node does, and compares the hash.
 *
 * @throws SnapshotCorruptError, StateFormatError, VersionUnsupportedError
 */
export function verifySnapshot(application: Application, path: string): SnapshotInfo {
  const { clusterId } = headOf(path);
  const directory = dirname(dirname(path));
  return loadFrom(path, machinesOf(application, directory)(clusterId));
}

/** Loads a snapshot into a new machine. @throws SnapshotCorruptError, StateFormatError */
export function loadFrom(path: string, machine: StateMachine): SnapshotInfo {
  return withSnapshotFile(path, (source) => loadSnapshot(source, machine));
}

/** Reads the entities of a snapshot from the file alone, without the application's services. */
export function entitiesIn(path: string): Entity[] {
  const entities: Entity[] = [];
  const isAny = (): boolean => true;
  const visit = (entity: Entity): number => entities.push(entity);
  withSnapshotFile(path, (source) => {
    for (const section of readSections(source)) visitSavedEntities(section, isAny, visit);
  });
  return entities;
}
