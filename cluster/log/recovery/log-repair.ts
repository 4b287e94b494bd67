import type { DamagedLog, Wanted } from "./damaged-log.ts";
import { answerFetch, fetchMessage, type FetchSource } from "./log-fetch.ts";
import { memberOf, raftIdOf } from "../../members/member-id.ts";
import type { Clock, Logger, PeerTransport, Scheduler } from "../../node/ports.ts";
import { type Message, MessageType } from "../../raft/message.ts";

const TICK_MS = 50;
/** Time to wait for a member's answer. */
const ANSWER_MS_MAX = 1_000;
/** Interval at which progress is logged. */
const TELL_MS = 5_000;
/** Pause after no member could help: an operator may restore the data of one of them. */
const ASK_AGAIN_MS = 5_000;
/** Rounds after which a silent member is not waited for, if the others report that it does not matter. */
const ROUNDS_MAX = 3;

interface LogRepairParts {
  damaged: DamagedLog;
  /** Member numbers of the others. */
  others: readonly number[];
  peers: Pick<PeerTransport, "send">;
  clock: Clock;
  scheduler: Scheduler;
  logger: Logger;
  /** Called with the reason each time that all members were asked and none could help. */
  onStuck?: (stuck: RepairStuck) => void;
}

/** The missing batches, and the members' answers. */
export interface RepairStuck {
  readonly wanted: Wanted;
  /** Members whose log begins behind the missing batches: a snapshot helps. */
  readonly trimmed: readonly number[];
  /** Members that lack the batches: damaged there too, or never received. */
  readonly lacking: readonly number[];
  /** Members that did not answer. */
  readonly silent: readonly number[];
  /**
   * True if other members have trimmed the batches and know a leader, which was elected without this node or when it
   * was whole: every acknowledged batch is there, and a snapshot stands for the missing ones. No silent member is
   * waited for.
   */
  readonly isReplaced: boolean;
}

type Verdict = "trimmed" | "lacking" | "silent";

/**
 * Repairs the damaged log of a node that may not take part yet: it asks one member after the other for the missing
 * batches, and serves other damaged members. The node takes no part in Raft meanwhile, so it cannot promise anything.
 */
export class LogRepair {
  private readonly ownId: number;
  private readonly verdicts = new Map<number, Verdict>();
  private stopTicking: (() => void) | undefined;
  private asked: { nodeId: number; atMs: number; wanted: Wanted } | undefined;
  /** First batches that no member had; later requests are guesses. */
  private lacked: Wanted | undefined;
  private isLed = false;
  private toldMs: number;
  private toldBatches = 0;
  /** Rounds in which all others were asked, and some did not answer. */
  private rounds = 0;
  private waitUntilMs = 0;
  private turn = 0;

  constructor(private readonly parts: LogRepairParts) {
    const { nodeId, identity } = parts.damaged;
    this.ownId = raftIdOf(nodeId, identity.incarnation);
    this.toldMs = this.nowMs;
  }

  start(): void {
    this.parts.damaged.onWanted = (): void => this.ask();
    this.stopTicking = this.parts.scheduler.every(TICK_MS, () => this.tick());
    this.ask();
  }

  stop(): void {
    this.stopTicking?.();
    this.parts.damaged.onWanted = (): void => {};
  }

  /**
   * Handles a message of another member. Messages that a damaged log cannot use get no answer: the sender counts this
   * node as silent.
   */
  onPeerMessage(message: Message): void {
    const { peers, clock } = this.parts;
    if (message.type === MessageType.Fetch && message.index >= 1) {
      peers.send(answerFetch(this.source, this.ownId, message), clock.wallUs());
    } else if (message.type === MessageType.Fetched) {
      this.take(message);
    }
  }

  private get source(): FetchSource {
    const { damaged } = this.parts;
    // A damaged log knows the committed batches only by their hashes.
    return {
      firstIndex: 0,
      committedIndex: Infinity,
      isLed: false,
      hashAt: (index) => damaged.hashAt(index),
      read: (from, bytesMax, visit) => damaged.read(from, bytesMax, visit),
    };
  }

  private take(message: Message): void {
    const { asked } = this;
    const { damaged } = this.parts;
    const nodeId = memberOf(message.from);
    if (asked === undefined || asked.nodeId !== nodeId || message.index !== asked.wanted.from - 1) return;
    this.asked = undefined;
    const batches = message.entries.map(({ data }) => data);
    if (!message.reject && batches.length > 0 && damaged.supply(batches)) {
      this.verdicts.clear();
      if (message.index + batches.length >= (this.lacked?.to ?? 0)) this.lacked = undefined;
      this.ask(); // The log asks for more when it has stored these batches.
      return;
    }
    this.verdicts.set(nodeId, message.commit > asked.wanted.from ? "trimmed" : "lacking");
    this.isLed ||= message.rejectHint === 1;
    this.turn++;
    this.ask();
  }

  private tick(): void {
    const { asked } = this;
    if (asked !== undefined && this.nowMs - asked.atMs > ANSWER_MS_MAX) {
      this.verdicts.set(asked.nodeId, "silent");
      this.asked = undefined;
      this.turn++;
    }
    const { damaged, logger } = this.parts;
    const { progress } = damaged;
    if (this.nowMs - this.toldMs >= TELL_MS && progress.repairedBatches !== this.toldBatches) {
      this.toldMs = this.nowMs;
      this.toldBatches = progress.repairedBatches;
      logger.info(progress, "the log is being repaired by the other members");
    }
    this.ask();
  }

  private ask(): void {
    const { damaged, others, peers, clock } = this.parts;
    const { wanted } = damaged;
    if (wanted === undefined || this.asked !== undefined || this.nowMs < this.waitUntilMs) return;
    const left = others.filter((nodeId) => !this.verdicts.has(nodeId));
    if (left.length === 0) {
      this.onAllAsked(wanted);
      return;
    }
    const nodeId = left[this.turn % left.length];
    this.asked = { nodeId, atMs: this.nowMs, wanted };
    peers.send(fetchMessage(this.ownId, nodeId, wanted), clock.wallUs());
  }

  /**
   * Handles the end of a round. A silent member may still have the batches; if all have answered, the request may be
   * wrong.
   */
  private onAllAsked(wanted: Wanted): void {
    const { damaged, logger, onStuck } = this.parts;
    const who = (verdict: Verdict): number[] =>
      [...this.verdicts].filter(([, one]) => one === verdict).map(([nodeId]) => nodeId);
    const [trimmed, lacking, silent] = [who("trimmed"), who("lacking"), who("silent")];
    this.verdicts.clear();
    this.lacked ??= wanted;
    if (silent.length === 0 && trimmed.length === 0 && damaged.disclaim()) return;
    this.waitUntilMs = this.nowMs + ASK_AGAIN_MS;
    const { lacked } = this;
    const isWaiting = silent.length > 0 && ++this.rounds < ROUNDS_MAX;
    const isReplaced = trimmed.length > 0 && this.isLed && !isWaiting;
    const stuck: RepairStuck = { wanted: lacked, trimmed, lacking, silent, isReplaced };
    this.lacked = undefined;
    this.isLed = false;
    logger.error({ trimmed, lacking, silent }, describeStuck(stuck));
    onStuck?.(stuck);
  }

  private get nowMs(): number {
    return this.parts.clock.monotonicUs() / 1_000;
  }
}

export function describeStuck({ wanted, trimmed, lacking, silent }: RepairStuck): string {
  const { file, key, position, from, to, reason } = wanted;
  const place = `${file}, key ${key ?? "none"}, position ${position ?? "unknown"}`;
  const whom = (nodeIds: readonly number[]): string =>
    nodeIds.map((nodeId) => `node ${nodeId}`).join(" and ");
  const findings = [
    silent.length > 0 ? `no answer from ${whom(silent)}` : "",
    lacking.length > 0 ? `lost on ${whom(lacking)} too, or never there` : "",
    trimmed.length > 0 ? `trimmed on ${whom(trimmed)}` : "",
  ].filter((text) => text !== "");
  const advice =
    silent.length > 0
      ? "start the other members; the repair continues automatically"
      : trimmed.length > 0
        ? "let this node rejoin from a snapshot: lockstep node rebuild"
        : "no member has the acknowledged batches: restore one member's data directory from a backup; the repair continues automatically";
  return (
    `this node does not take part: batches ${from} to ${to} were acknowledged and are lost here ` +
    `(${place}: ${reason}); ${findings.join("; ")}. What helps: ${advice}`
  );
}
