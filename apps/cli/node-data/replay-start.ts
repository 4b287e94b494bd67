import { Batch } from "@lockstep/cluster/log/batches/batch";
import { findSkips } from "@lockstep/cluster/state-machine/replay";
import { hasRetiredVersions, retiredVersionNeeded } from "@lockstep/cluster/state-machine/retired-past";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { machineBefore, newMachine, type Past, type Replayable } from "@lockstep/cluster/time-travel/past";
import { isPresent } from "@lockstep/cluster/optional-file";
import { headOf, loadFrom } from "./snapshot-files.ts";

export interface ReplayRange {
  /** File of a snapshot, or a position. */
  readonly from?: string;
  readonly to?: number;
  readonly breakAt?: number;
}

/**
 * Returns a machine at the start of the replay: the first command if log and archive have it, else the oldest snapshot
 * from which they continue; with retired versions, the oldest after which none is needed. A replay for one
 * position starts as close to it as possible.
 */
export function machineToBeginWith(
  past: Past,
  replayed: Replayable,
  options: ReplayRange,
  print: (line: string) => void,
): StateMachine {
  const { log, snapshots } = past;
  const { from, to = Infinity, breakAt } = options;
  if (from !== undefined && !/^\d+$/.test(from)) return machineFrom(past, replayed, from, to, print);
  const position = from !== undefined ? Number(from) : breakAt !== undefined ? breakAt - 1 : undefined;
  if (position !== undefined) {
    const machine = machineBefore(past, replayed, Math.min(position, to));
    print(`from position ${machine.appliedPosition}`);
    return machine;
  }
  const fromFirst = (): StateMachine => newMachine(past, replayed, findSkips(log, log.lastIndex));
  const continued = snapshots.list.filter(({ index }) => index + 1 >= log.firstIndex);
  const hasRetired = hasRetiredVersions(replayed.versions);
  const isReplayable = (begin: () => StateMachine): boolean =>
    !hasRetired || retiredVersionNeeded(log, begin) === undefined;
  if (log.firstIndex === 1 && isReplayable(fromFirst)) return fromFirst();
  const usable = continued.findLast(
    (each) => each.position <= to && isReplayable(() => machineBefore(past, replayed, each.position)),
  );
  // Without one, the replay stops where it needs the retired version, and says so.
  if (usable === undefined && log.firstIndex === 1) return fromFirst();
  const oldest = usable ?? continued.at(-1);
  if (oldest !== undefined) {
    const reason =
      log.firstIndex === 1 || oldest !== continued.at(-1)
        ? ": the log before it needs a retired version"
        : "";
    print(`from ${snapshots.nameOf(oldest)}, position ${oldest.position}${reason}`);
    return machineBefore(past, replayed, oldest.position);
  }
  throw new RangeError(
    `log and archive begin at index ${log.firstIndex}, and ${past.name} has no snapshot to start from: name one with --from`,
  );
}

/** @throws RangeError when the log does not continue from it; SnapshotCorruptError, StateFormatError */
function machineFrom(
  past: Past,
  replayed: Replayable,
  path: string,
  to: number,
  print: (line: string) => void,
): StateMachine {
  if (!isPresent(path)) throw new RangeError(`${path} is neither a snapshot's file nor a position`);
  const { log } = past;
  const { index, position, hash } = headOf(path);
  const reason =
    whyNotFrom(log, index, hash) ?? (position > to ? `it ends at position ${position}` : undefined);
  if (reason !== undefined) throw new RangeError(`${path} cannot start this replay: ${reason}`);
  const skips = findSkips(log, log.lastIndex, index + 1);
  if (skips.firstPosition <= position) {
    throw new RangeError(
      `position ${skips.firstPosition} was skipped later, but ${path} includes it: start from an older snapshot`,
    );
  }
  const machine = newMachine(past, replayed, skips);
  loadFrom(path, machine);
  print(`from ${path}, position ${position}`);
  return machine;
}

function whyNotFrom(log: Past["log"], index: number, hash: number): string | undefined {
  if (index + 1 < log.firstIndex || index > log.lastIndex) {
    return `it ends at index ${index}, and log and archive go from ${log.firstIndex} to ${log.lastIndex}`;
  }
  if (index === log.lastIndex) return undefined; // No batch follows, so none has to match.
  let isNext = false;
  log.read(index + 1, 1, (bytes) => (isNext = new Batch(bytes).previousHash === hash));
  return isNext ? undefined : `the log has another batch at index ${index}`;
}
