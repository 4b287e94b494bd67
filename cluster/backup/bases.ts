import { type LogPoint, NO_POINT } from "../log/log-store.ts";
import { decodeRecord, getRequired } from "./backup-records.ts";
import { removeChunksBefore } from "./log-chunks.ts";
import type { ObjectStore } from "./object-store.ts";

/*
 * A base is where a restore begins: a snapshot and a copy of the history, or nothing for a log from the first command on. Its
 * files are stored in parts, and its manifest is written last. The manifest's name has all that is needed to choose a base.
 */

export const DAY_MS = 86_400_000;
const BASES = "bases/";
const PARTS = "parts/";
const ID = /^[a-z]+\/((\d+)-(\d+)-(\d+)-(\d+)-(history|state)-[\da-f]+)/;

export interface Base {
  readonly id: string;
  /** Cluster time and position after the files were copied: the history has nothing later. */
  readonly timeMs: number;
  readonly position: number;
  /** Index of the snapshot; 0 without one. */
  readonly index: number;
  /** Index after which the log had no gap. Bases before it lead only up to that gap. */
  readonly chainStart: number;
  readonly hasHistory: boolean;
}

export interface BaseManifest {
  /** The snapshot's last batch. */
  readonly point: LogPoint & { readonly position: number; readonly clusterTimeUs: number };
  /** Size of all log up to there. */
  readonly logBytes: number;
  /** With paths in a node's directory. */
  readonly files: readonly { readonly path: string; readonly bytes: number; readonly parts: number }[];
}

export interface KnownBase extends Base {
  readonly manifest: BaseManifest;
}

const BEGINNING = { timeMs: 0, position: 0, index: 0, chainStart: 0, hasHistory: false };
/** Base of a log from the first command on. */
export const FIRST_BASE: KnownBase = {
  ...BEGINNING,
  id: baseId(BEGINNING, "0"),
  manifest: { point: { ...NO_POINT, position: 0, clusterTimeUs: 0 }, logBytes: 0, files: [] },
};

/** @param nonce hex digits that keep the uploads of two leaders apart */
export function baseId(
  { timeMs, position, index, chainStart, hasHistory }: Omit<Base, "id">,
  nonce: string,
): string {
  return [timeMs, position, index, chainStart, hasHistory ? "history" : "state", nonce].join("-");
}

export const manifestName = (id: string): string => BASES + id;
export const partsFolder = (id: string): string => `${PARTS}${id}/`;
export const partName = (id: string, file: number, part: number): string =>
  `${partsFolder(id)}${file}-${part}`;

/** Lists the parts of a base in order, each with the path of its file. */
export function partNames({ id }: Base, { files }: BaseManifest): { path: string; name: string }[] {
  return files.flatMap(({ path, parts }, file) =>
    Array.from({ length: parts }, (_, part) => ({ path, name: partName(id, file, part) })),
  );
}

/** Lists the complete bases, newest first. */
export async function listBases(store: ObjectStore): Promise<Base[]> {
  const bases = (await store.list(BASES)).flatMap((name) => baseIn(name) ?? []);
  return bases.toSorted((one, other) => other.index - one.index || other.timeMs - one.timeMs);
}

/** @throws BackupDamagedError */
export async function readManifest(store: ObjectStore, { id }: Base): Promise<BaseManifest> {
  return decodeRecord(await getRequired(store, manifestName(id))) as BaseManifest;
}

/** Deletes what no restore within the retention period needs, and abandoned uploads. @param needed stays in any case */
export async function expire(
  store: ObjectStore,
  nowMs: number,
  retentionMs: number,
  needed: Base,
): Promise<void> {
  const bases = await listBases(store);
  const oldestNeeded = bases.findIndex(
    ({ index, timeMs }) => index <= needed.index && timeMs <= Math.min(needed.timeMs, nowMs - retentionMs),
  );
  const expired = oldestNeeded < 0 ? [] : bases.splice(oldestNeeded + 1);
  // Manifests first, so that every listed base is complete, wherever this is interrupted.
  await store.remove(expired.map(({ id }) => manifestName(id)));
  const kept = new Set(bases.map(({ id }) => id));
  const isUnused = (base: Base | undefined): boolean =>
    base !== undefined && !kept.has(base.id) && base.timeMs <= nowMs - DAY_MS;
  await store.remove((await store.list(PARTS)).filter((name) => isUnused(baseIn(name))));
  if (oldestNeeded >= 0) await removeChunksBefore(store, bases[oldestNeeded].index + 1);
}

function baseIn(name: string): Base | undefined {
  const match = ID.exec(name);
  if (match === null) return undefined;
  const [timeMs, position, index, chainStart] = match.slice(2, 6).map(Number);
  return { id: match[1], timeMs, position, index, chainStart, hasHistory: match[6] === "history" };
}
