import type { NodeCore } from "../node-parts.ts";
import { incarnationOf, memberOf, raftIdOf } from "../../members/member-id.ts";
import { createMessage, type Message, MessageType } from "../../raft/message.ts";

const SEND_INTERVAL_US = 1_000_000;
/** Greatest difference between two times that agree. */
const TOLERANCE_US = 1_000_000;
/** Signed requests are accepted within some seconds of the right time. */
const OWN_OFFSET_US_MAX = 2_000_000;
/** Time for which a difference must last: after a stall or a sleep, a member's clock looks late until its next message. */
const CONFIRMATION_US = 2 * SEND_INTERVAL_US;
/** No stall explains a larger difference of cluster time, so the leader reports it at once. */
const STALL_US_MAX = 30_000_000;

interface ClockWatchParts extends Pick<NodeCore, "nodeId" | "clock" | "time" | "raft" | "peers" | "logger"> {
  readonly isConnected: (nodeId: number) => boolean;
}

/** What the leader found at its last tick. */
interface Judgement {
  readonly timeUs: number;
  readonly monotonicUs: number;
  /** Monotonic time at which cluster time last agreed with the clocks. */
  readonly agreedAtUs: number;
  readonly isWrong: boolean;
}

/** True for a message that only carries its sender's clock. */
export function isClockNote({ type, to, term }: Message): boolean {
  return type === MessageType.HeartbeatReply && term === 0 && incarnationOf(to) === 0;
}

/**
 * Reads this machine's clock, sends it to the other members, and judges it and cluster time.
 *
 * Invariant: cluster time agrees with a majority of the voters' clocks, or with all that the leader hears. Otherwise
 * the leader has a `problem`.
 */
export class ClockWatch {
  private sent = { monotonicUs: -Infinity, wallUs: 0 };
  /** `undefined` on a node that does not lead. */
  private led: Judgement | undefined;
  private ownClockRightAtUs = 0;
  private isOwnClockWrong = false;

  constructor(private readonly parts: ClockWatchParts) {}

  /** Why cluster time is wrong, or may be; `undefined` if it is right, and on a node that does not lead. */
  get problem(): string | undefined {
    return this.led?.isWrong === true ? this.describe(this.led) : undefined;
  }

  /** Once per tick. @param isLeader true if this node stamps the batches */
  look(monotonicUs: number, isLeader: boolean): void {
    const { nodeId, clock, time } = this.parts;
    const wallUs = clock.wallUs();
    time.observeWall(nodeId, wallUs, monotonicUs);
    time.follow(monotonicUs);
    this.send(wallUs, monotonicUs);
    this.judgeOwnClock(monotonicUs);
    if (isLeader) this.judgeClusterTime(monotonicUs);
    else this.led = undefined;
  }

  /**
   * Every message carries a clock, but followers send each other none, and on a shared log none to the writer either.
   * The note is a reply to no incarnation, which earlier builds drop after they have read its clock.
   */
  private send(wallUs: number, monotonicUs: number): void {
    const { nodeId, raft, peers, isConnected } = this.parts;
    const elapsedUs = monotonicUs - this.sent.monotonicUs;
    const hasStepped = Math.abs(wallUs - this.sent.wallUs - elapsedUs) > TOLERANCE_US;
    if (elapsedUs < SEND_INTERVAL_US && !hasStepped) return;
    this.sent = { monotonicUs, wallUs };
    for (const other of raft.memberIds.map(memberOf)) {
      if (other === nodeId || !isConnected(other)) continue;
      peers.send({ ...createMessage(MessageType.HeartbeatReply, raftIdOf(other, 0)), from: raft.id }, wallUs);
    }
  }

  private judgeOwnClock(monotonicUs: number): void {
    const { nodeId, time, logger } = this.parts;
    const offsetUs = time.offsetOf(nodeId) ?? 0;
    if (Math.abs(offsetUs) <= OWN_OFFSET_US_MAX) this.ownClockRightAtUs = monotonicUs;
    const isWrong = monotonicUs - this.ownClockRightAtUs > CONFIRMATION_US;
    if (isWrong === this.isOwnClockWrong) return;
    this.isOwnClockWrong = isWrong;
    const facts = { offsetMs: Math.round(offsetUs / 1_000) };
    if (isWrong) logger.warn(facts, "this machine's clock is wrong: check its time synchronisation");
    else logger.info(facts, "this machine's clock is right again");
  }

  private judgeClusterTime(monotonicUs: number): void {
    const { time, logger } = this.parts;
    const timeUs = time.advance(monotonicUs);
    const before = this.led ?? { timeUs, monotonicUs, agreedAtUs: monotonicUs, isWrong: false };
    const jumpUs = timeUs - before.timeUs - (monotonicUs - before.monotonicUs);
    if (jumpUs > TOLERANCE_US) {
      logger.warn({}, `cluster time was ${durationText(jumpUs)} behind the clocks, and has jumped forward`);
    }
    const errorUs = this.disagreementUs(timeUs, monotonicUs);
    const agreedAtUs = errorUs === 0 ? monotonicUs : before.agreedAtUs;
    const isWrong = errorUs > STALL_US_MAX || monotonicUs - agreedAtUs > CONFIRMATION_US;
    this.led = { timeUs, monotonicUs, agreedAtUs, isWrong };
    if (isWrong && !before.isWrong) logger.error({}, this.describe(this.led));
    if (!isWrong && before.isWrong) logger.info({}, "cluster time is right again");
  }

  /** Returns the largest difference between a voter's clock and cluster time; 0 if the invariant holds. */
  private disagreementUs(timeUs: number, monotonicUs: number): number {
    const { clocks } = this.parts.time;
    let agreeing = 0;
    let largestUs = 0;
    for (const id of clocks.voterIds) {
      const wallUs = clocks.wallUs(id, monotonicUs);
      if (wallUs === undefined) continue;
      if (Math.abs(wallUs - timeUs) <= TOLERANCE_US) agreeing++;
      else largestUs = Math.max(largestUs, Math.abs(wallUs - timeUs));
    }
    return agreeing * 2 > clocks.voterIds.length ? 0 : largestUs;
  }

  private describe({ timeUs, monotonicUs }: Judgement): string {
    const { clocks } = this.parts.time;
    const voters = clocks.voterIds.map((id) => ({ id, wallUs: clocks.wallUs(id, monotonicUs) }));
    const readings = voters.map(({ id, wallUs }) => {
      if (wallUs === undefined) return `node ${id} does not answer`;
      if (Math.abs(wallUs - timeUs) <= TOLERANCE_US) return `node ${id} agrees`;
      const side = wallUs > timeUs ? "ahead of" : "behind";
      return `the clock of node ${id} is ${durationText(Math.abs(wallUs - timeUs))} ${side} it`;
    });
    const behind = voters.filter(({ wallUs = Infinity }) => timeUs - wallUs > TOLERANCE_US);
    return behind.length * 2 > voters.length
      ? `cluster time is ahead of the clocks, and cannot go back: ${readings.join(", ")}. ` +
          "Correct the clocks; if they are right, the log has a wrong date"
      : `no majority of the clocks confirms cluster time: ${readings.join(", ")}. ` +
          "Start the nodes that do not answer, and correct the clocks that are wrong";
  }
}

function durationText(durationUs: number): string {
  const seconds = durationUs / 1_000_000;
  if (seconds < 120) return `${seconds.toFixed(1)} s`;
  if (seconds < 7_200) return `${Math.round(seconds / 60)} minutes`;
  return seconds < 172_800 ? `${Math.round(seconds / 3_600)} hours` : `${Math.round(seconds / 86_400)} days`;
}
