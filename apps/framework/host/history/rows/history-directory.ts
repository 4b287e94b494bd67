import { mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { HistoryStore } from "@lockstep/cluster/history/history-store";
import { syncDirectory, syncFile } from "@lockstep/cluster/log/disk/directory";
import type { Projection } from "@lockstep/domain/contract/projection";
import { isPresent, textIfPresent } from "@lockstep/cluster/optional-file";
import { type HistoryParts, projectionsOf } from "../../application.ts";
import { threadPort } from "../thread-port.ts";

/** Directories of a node's history rows. */
export interface HistoryDirectories {
  readonly answering: string;
  /** Rows that new versions of the projections are building while the old rows answer queries. */
  readonly making: string | undefined;
}

const NOTE_KEY = ["", "projections"];

/**
 * Finds a node's rows. Rows of other projections, or of other versions, are rebuilt from the log. The old rows answer
 * queries meanwhile, unless their layout differs.
 */
export function historyDirectories(nodeDirectory: string, application: HistoryParts): HistoryDirectories {
  const answering = join(nodeDirectory, "history");
  const making = makingDirectory(nodeDirectory);
  const wanted = projectionsNote(application);
  if (noteIn(answering) === wanted) {
    rmSync(making, { recursive: true, force: true });
    return { answering, making: undefined };
  }
  const isBegun = noteIn(making) === wanted;
  if (canAnswer(noteIn(answering), wanted)) {
    if (!isBegun) emptyHistoryDirectory(making, application);
    return { answering, making };
  }
  if (isBegun) takeOver(nodeDirectory, making);
  else emptyHistoryDirectory(answering, application);
  return { answering, making: undefined };
}

/**
 * Marks rows of older projection versions as current, because they cannot be rebuilt: only new rows follow the new
 * versions.
 */
export function keepRows(nodeDirectory: string, application: HistoryParts): void {
  writeFileSync(join(nodeDirectory, "history", "projections"), projectionsNote(application));
  rmSync(makingDirectory(nodeDirectory), { recursive: true, force: true });
}

export function makingDirectory(nodeDirectory: string): string {
  return join(nodeDirectory, "history-new");
}

/** Removes the copies that were under way when the node ended; each is as large as the history. */
export function removeCopies(nodeDirectory: string): void {
  const copies = readdirSync(nodeDirectory).filter((name) =>
    /^history-(copy$|old$|converted$|for-member-|.*-backup)/.test(name),
  );
  for (const name of copies) rmSync(join(nodeDirectory, name), { recursive: true, force: true });
}

/** Replaces the answering rows by the completed new ones; both may be open. */
export function takeOver(nodeDirectory: string, made: string): void {
  const answering = join(nodeDirectory, "history");
  const old = join(nodeDirectory, "history-old");
  for (const name of readdirSync(made)) if (name !== "lock.mdb") syncFile(join(made, name));
  syncDirectory(made);
  rmSync(old, { recursive: true, force: true });
  if (isPresent(answering)) renameSync(answering, old); // A crash must not leave half of it in place.
  renameSync(made, answering);
  syncDirectory(nodeDirectory);
  rmSync(old, { recursive: true, force: true });
}

export function emptyHistoryDirectory(directory: string, application: HistoryParts): string {
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, "projections"), projectionsNote(application));
  return directory;
}

/** Writes a line for each projection: its name, its version and the layout of its rows. */
export function projectionsNote(application: HistoryParts): string {
  return withRows(application)
    .map(({ name, version, layout = 1 }) => `${name} ${version} ${layout}\n`)
    .join("");
}

/** True if the directory has rows that the application can read, even of other projection versions. */
export function hasRowsOf(directory: string, application: HistoryParts): boolean {
  const [note, wanted] = [noteIn(directory), projectionsNote(application)];
  return note === wanted || canAnswer(note, wanted);
}

/** Copies a directory's note into its rows, where it has a checksum. */
export function storeNote(directory: string, store: HistoryStore): void {
  const text = noteIn(directory);
  if (text !== storedNote(store)) store.transaction(() => store.rows.set(NOTE_KEY, { text }));
}

/** Rewrites a note that would void the rows from its copy in them, because it may be damaged or lost. */
export async function restoreNote(directory: string, application: HistoryParts): Promise<void> {
  if (hasRowsOf(directory, application)) return;
  const store = threadPort.openStore(directory);
  try {
    const text = storedNote(store);
    if (text !== undefined) writeFileSync(join(directory, "projections"), text);
  } finally {
    await store.close();
  }
}

function storedNote({ rows }: HistoryStore): string | undefined {
  return (rows.get(NOTE_KEY) as { text?: string } | undefined)?.text;
}

/** Lists the projections of which a directory has no rows. */
export function projectionsLackingIn(directory: string, application: HistoryParts): Projection[] {
  const there = layoutsIn(noteIn(directory) ?? "");
  return withRows(application).filter(({ name }) => !there.has(name));
}

function withRows(application: HistoryParts): Projection[] {
  return projectionsOf(application).filter(({ hasRows = true }) => hasRows);
}

function noteIn(directory: string): string | undefined {
  const path = join(directory, "projections");
  return textIfPresent(path);
}

/**
 * True if some of the wanted projections have rows, all in the wanted layout. Versions do not matter, and a new
 * projection does not void the rows of the others, whose events the log may no longer have.
 */
function canAnswer(note: string | undefined, wanted: string): boolean {
  // Up to release 8, an application without projections of its own had an empty note, and still kept its events there.
  if (note === "") return layoutsIn(wanted).size === 1;
  const there = layoutsIn(note ?? "");
  const shared = [...layoutsIn(wanted)].filter(([name]) => there.has(name));
  return shared.length > 0 && shared.every(([name, layout]) => there.get(name) === layout);
}

/** Reads the layout of each projection from a note. */
function layoutsIn(note: string): Map<string, string> {
  return new Map(Array.from(note.matchAll(/^(.+) \d+ (\d+)$/gm), ([, name, layout]) => [name, layout]));
}
