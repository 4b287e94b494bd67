import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Projection } from "@lockstep/domain/contract/projection";
import type { Application } from "../../application.ts";

/** Directories of a node's history rows. */
export interface HistoryDirectories {
  readonly answering: string;
  /** Rows that new versions of the projections are building while the old rows answer queries. */
  readonly making: string | undefined;
}

type Projections = Pick<Application, "projections">;

/**
 * Finds a node's rows. Rows of other projections, or of other versions, are rebuilt from the log. The old rows answer
 * queries meanwhile, unless their layout differs.
 */
export function historyDirectories(nodeDirectory: string, application: Projections): HistoryDirectories {
  const answering = join(nodeDirectory, "history");
  const making = makingDirectory(nodeDirectory);
  const wanted = projectionsNote(application);
  if (noteIn(answering) === wanted) {
    rmSync(making, { recursive: true, force: true });
    return { answering, making: undefined };
  }
  const isBegun = noteIn(making) === wanted;
  if (canAnswer(noteIn(answering) ?? "", wanted)) {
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
export function keepRows(nodeDirectory: string, application: Projections): void {
  writeFileSync(join(nodeDirectory, "history", "projections"), projectionsNote(application));
  rmSync(makingDirectory(nodeDirectory), { recursive: true, force: true });
}

export function makingDirectory(nodeDirectory: string): string {
  return join(nodeDirectory, "history-new");
}

/** Removes the copies that were under way to or from members when the node ended; each is as large as the history. */
export function removeCopies(nodeDirectory: string): void {
  const copies = readdirSync(nodeDirectory).filter((name) => /^history-(copy$|for-member-)/.test(name));
  for (const name of copies) rmSync(join(nodeDirectory, name), { recursive: true, force: true });
}

/** Replaces the answering rows by the completed new ones; both may be open. */
export function takeOver(nodeDirectory: string, made: string): void {
  const answering = join(nodeDirectory, "history");
  rmSync(answering, { recursive: true, force: true });
  renameSync(made, answering);
}

export function emptyHistoryDirectory(directory: string, application: Projections): string {
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, "projections"), projectionsNote(application));
  return directory;
}

/** Writes a line for each projection: its name, its version and the layout of its rows. */
export function projectionsNote(application: Projections): string {
  return withRows(application)
    .map(({ name, version, layout = 1 }) => `${name} ${version} ${layout}\n`)
    .join("");
}

/** True if the directory has rows that the application can read, even of other projection versions. */
export function hasRowsOf(directory: string, application: Projections): boolean {
  return canAnswer(noteIn(directory) ?? "", projectionsNote(application));
}

/** Lists the projections of which a directory has no rows. */
export function projectionsLackingIn(directory: string, application: Projections): Projection[] {
  const there = layoutsIn(noteIn(directory) ?? "");
  return withRows(application).filter(({ name }) => !there.has(name));
}

function withRows({ projections = [] }: Projections): Projection[] {
  return projections.filter(({ hasRows = true }) => hasRows);
}

function noteIn(directory: string): string | undefined {
  const path = join(directory, "projections");
  return existsSync(path) ? readFileSync(path, "utf8") : undefined;
}

/**
 * True if some of the wanted projections have rows, all in the wanted layout. Versions do not matter, and a new
 * projection does not void the rows of the others, whose events the log may no longer have.
 */
function canAnswer(note: string, wanted: string): boolean {
  const there = layoutsIn(note);
  const shared = [...layoutsIn(wanted)].filter(([name]) => there.has(name));
  return shared.length > 0 && shared.every(([name, layout]) => there.get(name) === layout);
}

/** Reads the layout of each projection from a note. */
function layoutsIn(note: string): Map<string, string> {
  return new Map(Array.from(note.matchAll(/^(.+) \d+ (\d+)$/gm), ([, name, layout]) => [name, layout]));
}
