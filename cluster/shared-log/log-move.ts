/*
 * A log was once copied from a member that lagged, and the cluster went on without ten acknowledged deposits. Another time,
 * the other members went on with the original. No tool on one machine can see either.
 *
 * So a copy is only a proposal. A member joins it by adding the batches that only it has, and by giving up the former place
 * for good. Nobody writes until so many have joined that one of them has each acknowledged batch, and that the others cannot
 * commit without them. The cluster thus has one history, and keeps its id.
 */

/** The move of a cluster's log to a shared log. */
export interface LogMove {
  /** Random. Two operators may begin two moves of one generation, and a member counts for only one of them. */
  readonly id: string;
  /** 1 for a move from the members' own disks, and one more for each move from another shared log. */
  readonly generation: number;
  /** Raft ids of the voters at the end of the copy: one list, or several during a change of members. */
  readonly voters: readonly (readonly number[])[];
  /** Raft ids of the members that have joined. */
  readonly joined: readonly number[];
}

/** Lists the voters that have not joined; empty once enough have, or if the log was never moved. */
export function awaitedBy(move: LogMove | undefined): number[] {
  if (move === undefined) return [];
  const awaited = move.voters.flatMap((voters) => {
    const missing = voters.filter((id) => !move.joined.includes(id));
    // On a shared log, one member can commit by itself, and may be the only one whose disk has the last batches.
    return move.generation === 1 && 2 * missing.length < voters.length ? [] : missing;
  });
  return [...new Set(awaited)];
}
