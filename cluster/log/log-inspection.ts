import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { ARCHIVE_NAME } from "./disk/archive.ts";
import { type GivenUpSegment, type Recovery, recoverGivenUp, recoverLog } from "./recovery/recovery.ts";
import type { LogPoint } from "./log-store.ts";
import { beginningOf } from "./recovery/segment-verification.ts";
import { listSegments, segmentPath } from "./segment.ts";
import { type StoredNodeState, StateFile } from "./disk/state-file.ts";

/** Most attempts: a running node may trim its log, or stop and remove its tail, while a tool reads it. */
const ATTEMPTS_MAX = 5;
const ATTEMPT_INTERVAL_MS = 50;

export interface InspectionOptions {
  /** Default true. False reads only the log itself, for callers that need nothing older and do not want to wait. */
  archive?: boolean;
}

/** Verified segments of a data directory. */
export interface LogInspection {
  state: StoredNodeState;
  recovery: Recovery;
  /** Archived segments, oldest first; empty without the archive. */
  givenUp: GivenUpSegment[];
}

/**
 * Verifies a data directory without changing or locking it: for tools, also while a node writes it.
 *
 * @throws LogCorruptError when the state file is bad; ENOENT when there is no node's data
 */
export async function inspectLog(directory: string, options: InspectionOptions = {}): Promise<LogInspection> {
  const path = resolve(directory);
  for (let attempt = 1; ; attempt++) {
    // The state first: the log may grow meanwhile, but not fall behind the state.
    const state = readState(path);
    const isSettled = (): boolean => {
      const { firstSegment, tailId } = readState(path);
      return firstSegment === state.firstSegment && tailId === state.tailId;
    };
    try {
      const inspection = await inspectOnce(path, state, options.archive ?? true);
      if (inspection.recovery.verdict !== "corrupt" || isSettled()) return inspection;
    } catch (error) {
      if (attempt === ATTEMPTS_MAX) throw error; // The node may have moved a file during each attempt, but this is more likely an error.
    }
    await sleep(ATTEMPT_INTERVAL_MS);
  }
}

/** The newest archived segment that does not lead to those after it. */
export interface ArchiveBreak {
  readonly directory: string;
  readonly number: number;
  /** Where it begins, as far as that is known. */
  readonly afterIndex: number;
  readonly previous: LogPoint | undefined;
  /** Where it should end. */
  readonly next: LogPoint;
  /** Undefined if it is intact: the node may have resumed from a snapshot, or an operator has moved segments away. */
  readonly damage: string | undefined;
}

export function archiveBreakOf({ givenUp, recovery }: LogInspection): ArchiveBreak | undefined {
  const joined = givenUp.find(({ isJoined }) => isJoined)?.verdict;
  const next = joined?.header!.previous ?? recovery.base;
  const older = givenUp.filter(
    ({ verdict }) =>
      verdict.number < (joined?.number ?? Infinity) &&
      (verdict.bad !== undefined || verdict.firstPosition !== undefined),
  );
  if (next.index === 0 || older.length === 0) return undefined;
  const { directory, verdict } = older.at(-1)!;
  const { number, bad, header } = verdict;
  const afterIndex = beginningOf(verdict) ?? older.at(-2)?.verdict.last.index ?? 0;
  const advice = "Put a copy in its place, or delete it and the older segments";
  const damage = bad && `${segmentPath(directory, number)} is damaged: ${bad.reason}. ${advice}`;
  return { directory, number, afterIndex, previous: header?.previous, next, damage };
}

async function inspectOnce(
  path: string,
  state: StoredNodeState,
  withArchive: boolean,
): Promise<LogInspection> {
  const log = join(path, "log");
  const archive = join(path, ARCHIVE_NAME);
  const recovery = await recoverLog(log, state);
  const places = [
    { directory: log, numbers: recovery.givenUpNumbers },
    { directory: archive, numbers: listSegments(archive) },
  ];
  const givenUp = withArchive ? await recoverGivenUp(places, state, recovery.base) : [];
  return { state, recovery, givenUp };
}

const readState = (directory: string): StoredNodeState => StateFile.read(join(directory, "state"));
