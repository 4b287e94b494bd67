import type { LoadableSnapshots, SnapshotInfo } from "../snapshots/snapshot-store.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";

/** Result of comparing a replay with a snapshot at the same position. */
export interface SnapshotVerdict {
  readonly stateHash: string;
  readonly outputDigest: string;
  readonly hasSameOutputs: boolean;
  /** `undefined` if this build cannot read the state in the snapshot. */
  readonly hasSameState: boolean | undefined;
  /** State in the snapshot, when its hash differs: a build may write the same state in another form. */
  readonly taken: StateMachine | undefined;
  /** Reason why this build cannot read the snapshot. */
  readonly unreadable: string | undefined;
}

/**
 * Compares a state with the snapshot taken at its position: the hash of the state, and the digest of all outputs so
 * far.
 *
 * @param machine state machine of the replay, at the end of the snapshot's last batch
 * @param makeMachine makes a new, empty state machine
 */
export function compareWithSnapshot(
  machine: StateMachine,
  snapshot: SnapshotInfo,
  snapshots: Pick<LoadableSnapshots, "load">,
  makeMachine: () => StateMachine,
): SnapshotVerdict {
  const stateHash = machine.stateHash();
  const outputDigest = machine.outputs.digest;
  const hasSameOutputs = outputDigest === snapshot.outputDigest;
  const verdict = { stateHash, outputDigest, hasSameOutputs, taken: undefined, unreadable: undefined };
  if (stateHash === snapshot.stateHash) return { ...verdict, hasSameState: true };
  const taken = makeMachine();
  try {
    snapshots.load(snapshot, taken);
  } catch (error) {
    return { ...verdict, hasSameState: undefined, unreadable: (error as Error).message };
  }
  return { ...verdict, hasSameState: taken.stateHash() === stateHash, taken };
}
