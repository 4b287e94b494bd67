import type { Logger } from "../ports.ts";

/** An election takes a second or two: after so long it is no longer one. */
const LEADERLESS_MS_MAX = 5_000;

/** Reason why a voter cannot elect a leader. */
export type VoterTrouble = "no answer" | "disk lost";

interface MajorityWatchParts {
  /** Numbers of the members that vote. */
  readonly voters: () => readonly number[];
  /** `undefined` if the member can vote. A disk is lost only when the member has proven it: one that starts may be silent. */
  readonly troubleOf: (nodeId: number) => VoterTrouble | undefined;
  readonly logger: Logger;
}

/** Names a lost majority: which voters are missing, and what helps. */
export class MajorityWatch {
  private ledAtMs = 0;
  /** Reason why there is no leader; `undefined` while there is one, or an election is under way. */
  loss: string | undefined;

  constructor(private readonly parts: MajorityWatchParts) {}

  /** Once per tick. */
  look(hasLeader: boolean, nowMs: number): void {
    // The wait for the bootstrap, before which there are no voters, is no part of the first election.
    if (hasLeader || this.ledAtMs === 0 || this.parts.voters().length === 0) this.ledAtMs = nowMs;
    const loss = nowMs - this.ledAtMs > LEADERLESS_MS_MAX ? this.describe() : undefined;
    if (loss === this.loss) return;
    this.loss = loss;
    if (loss === undefined) this.parts.logger.info({}, "a majority of the voters is back");
    else this.parts.logger.error({}, loss);
  }

  private describe(): string | undefined {
    const voters = this.parts.voters();
    const inTrouble = (trouble: VoterTrouble): readonly number[] =>
      voters.filter((nodeId) => this.parts.troubleOf(nodeId) === trouble);
    const [silent, lost] = [inTrouble("no answer"), inTrouble("disk lost")];
    const needed = Math.floor(voters.length / 2) + 1;
    if (voters.length - silent.length - lost.length >= needed) return undefined;
    const troubles = [
      ...(silent.length === 0 ? [] : [`no answer from node ${silent.join(", ")}`]),
      ...(lost.length === 0 ? [] : [`data lost on node ${lost.join(", ")}`]),
    ];
    const start = "Start the nodes that do not answer, or check the network between the nodes";
    const restore =
      "Restore the data directories that are lost; if a majority of the disks is permanently lost, use " +
      "lockstep recover --force-single";
    const isEnoughWithoutLost = voters.length - lost.length >= needed;
    return (
      `NO MAJORITY: ${needed} of ${voters.length} voters are needed to elect a leader: ${troubles.join("; ")}. ` +
      (isEnoughWithoutLost ? start : restore)
    );
  }
}
