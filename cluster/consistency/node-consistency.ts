import type { NodeCore } from "../node/node-parts.ts";
import { Batch } from "../log/batches/batch.ts";
import { CommandCursor } from "../log/batches/command-cursor.ts";
import { BatchOutputs } from "./batch-outputs.ts";
import { CatchUpCheck, type CatchUpCheckParts } from "./catch-up-check.ts";
import { ConsistencyCheck, type Difference, type Dissent, Subject } from "./consistency-check.ts";
import { DifferenceSearch, type FirstDifference, type Question } from "./difference-search.ts";
import type { Digest } from "./digest-window.ts";
import {
  answerMessage,
  answerOf,
  askMessage,
  claimMessage,
  claimOf,
  questionOf,
  runningCodeOf,
} from "./digest-messages.ts";
import type { RunningCode, Seniority } from "./seniority.ts";
import type { Quarantine, QuarantineMark } from "./quarantine.ts";
import { memberOf } from "../members/member-id.ts";
import { type Message, MessageType } from "../raft/message.ts";
import type { SnapshotStore } from "../snapshots/snapshot-store.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import { schemaIdOf, templateIdOf } from "../state-machine/system-messages.ts";

/** Interval at which a leader starts a comparison. */
const COMPARE_MS = 100;
/** Silence of the leader after which the others start comparisons: it may have halted. */
const LEADER_SILENT_MS = 1_000;
/** Longest time for which a node that should hand over the leadership waits for the heir. */
const DEFER_MS = 2_000;

interface NodeConsistencyParts extends NodeCore, Pick<CatchUpCheckParts, "queries" | "events" | "onJoined"> {
  readonly wallUs: () => number;
  readonly snapshots: SnapshotStore | undefined;
  /**
   * Builds the state before the batch at this index, from the log and the snapshots up to there.
   *
   * @throws NoSnapshotError
   */
  readonly machineBefore: (index: number) => StateMachine;
  readonly seniority: Seniority;
  /** Returns the code that this node runs. */
  readonly running: () => RunningCode;
  readonly mark: QuarantineMark;
  readonly handOver: (nodeId: number) => void;
  /** Called when the node must no longer serve clients. */
  readonly onQuarantine: () => void;
}

/**
 * Detects that nodes differ. A node that differs from a majority goes into quarantine: it stores, acknowledges and
 * votes, and does nothing else any more. While nodes differ without a majority, none applies.
 */
export class NodeConsistency {
  readonly catchUp: CatchUpCheck;
  private readonly check: ConsistencyCheck;
  private search: DifferenceSearch | undefined;
  private difference: Difference | undefined;
  private dissent: Dissent | undefined;
  /** Batch that another node asked about. */
  private replayed: BatchOutputs | undefined;
  private comparedMs = 0;
  /** Time at which this node last had no reason to transfer the leadership, or did so. */
  private deferredMs = 0;
  /** True if a handler failed here, and a majority went on: that majority can lead, and this node cannot. */
  hasHaltedAlone = false;

  constructor(private readonly parts: NodeConsistencyParts) {
    const { nodeId, raft, mark } = parts;
    this.catchUp = new CatchUpCheck(parts, (raftId, index) =>
      this.send(askMessage(raft.id, memberOf(raftId), { index, position: 0 })),
    );
    this.check = new ConsistencyCheck({
      nodeId,
      voters: () => raft.configuration.voters.map(memberOf),
      judges: () => parts.seniority.seniors,
      own: (subject, index) => this.own(subject, index),
      send: (claim) => {
        for (const id of this.others) this.send(claimMessage(raft.id, id, claim, parts.running()));
      },
    });
    if (mark.stored !== undefined) this.obey(mark.stored);
  }

  /** Quarantine of this node; `undefined` if there is none. */
  get quarantine(): Quarantine | undefined {
    return this.parts.mark.stored;
  }

  /** Highest index at which this node's outputs are known to equal those of a majority. */
  get agreedIndex(): number {
    return this.check.agreedIndex;
  }

  /** True if the member would not be elected, and should not get the leadership. */
  isInDoubt(nodeId: number): boolean {
    const { differing, settled } = this.check;
    return differing.has(nodeId) || (this.hasHaltedAlone && !settled.nodeIds.includes(nodeId));
  }

  /** Handles a message that is not for the Raft core. */
  onMessage(message: Message, nowMs: number): void {
    const { raft, applier } = this.parts;
    if (this.quarantine !== undefined) {
      // Its digests are void: after a restart of the others, one of them would halt a leader that has no other witness.
      if (message.type !== MessageType.DigestAnswer) return;
      this.search?.onQuestion(questionOf(message), answerOf(message));
    } else if (message.type === MessageType.Digest) {
      if (!raft.isLeader) this.comparedMs = nowMs;
      this.parts.seniority.onAnnounced(memberOf(message.from), runningCodeOf(message));
      const claim = claimOf(message);
      this.check.onClaim(memberOf(message.from), claim, nowMs);
      const isTooOld = claim.subject === Subject.Outputs && claim.index < applier.digests.first;
      if (isTooOld) this.check.offer(applier.machine.appliedIndex, nowMs);
    } else if (message.type === MessageType.DigestAnswer) {
      this.catchUp.onAnswer(message.from, message.index, answerOf(message), nowMs);
    } else if (message.type === MessageType.DigestAsk) {
      const answer = this.answer(questionOf(message));
      if (answer !== "not yet") this.send(answerMessage(raft.id, message, answer));
    }
  }

  /** Starts a comparison of the state at a verified snapshot of this node. */
  compareState(index: number, nowMs: number): void {
    this.check.beginState(index, nowMs);
  }

  /** Continues comparisons and searches. Called once per turn, after the apply. */
  work(nowMs: number): void {
    const { raft, applier, mark } = this.parts;
    if (mark.stored === undefined) {
      this.catchUp.work(nowMs);
      const intervalMs = raft.isLeader ? COMPARE_MS : LEADER_SILENT_MS;
      if (nowMs - this.comparedMs >= intervalMs && this.others.length > 0) {
        this.comparedMs = nowMs;
        if (applier.isUpToDate) this.check.begin(applier.machine.appliedIndex, nowMs);
      }
      this.check.catchUp(nowMs);
      const dissent = this.check.dissent(nowMs); // It may reach a verdict, so it comes first.
      if (this.check.difference !== undefined) this.begin(this.check.difference);
      else this.settleDissent(dissent, nowMs);
      this.compareHalt();
    }
    this.defer(nowMs);
    this.replayed?.step();
    this.search?.step(nowMs);
    if (this.search?.found !== undefined) {
      this.report(this.search.found);
      this.search = undefined;
    }
  }

  /** Hands the leadership to a node of an older build that can lead: commands may get other answers from this build. */
  private defer(nowMs: number): void {
    const { raft, seniority, handOver } = this.parts;
    const { heir } = seniority;
    raft.defersToOthers = heir !== undefined;
    if (!raft.isLeader || heir === undefined) this.deferredMs = nowMs;
    else if (nowMs - this.deferredMs > DEFER_MS) {
      this.deferredMs = nowMs;
      handOver(heir);
    }
  }

  /** True if there is work without news from outside. */
  get isBusy(): boolean {
    return this.search?.isReplaying === true || this.replayed?.isReplaying === true;
  }

  private get others(): readonly number[] {
    const { raft, nodeId } = this.parts;
    return [...new Set(raft.memberIds.map(memberOf))].filter((id) => id !== nodeId);
  }

  private send(message: Message): void {
    this.parts.peers.send(message, this.parts.wallUs());
  }

  private own(subject: Subject, index: number): Digest | undefined {
    const { applier, snapshots } = this.parts;
    if (subject === Subject.Outputs) return applier.digests.at(index);
    const hash = snapshots?.list.find((one) => one.index === index)?.stateHash;
    return hash === undefined
      ? undefined
      : { a: parseInt(hash.slice(0, 8), 16), b: parseInt(hash.slice(8), 16) };
  }

  /** Answers the request of a member that differs from this node. */
  private answer({ index, position }: Question): Digest | undefined | "not yet" {
    const { applier } = this.parts;
    if (position === 0) return applier.digests.at(index);
    if (index < 1 || index > applier.machine.appliedIndex) return undefined;
    try {
      if (this.replayed?.index !== index) this.replayed = this.replay(index);
    } catch (error) {
      // Usually, neither log nor snapshots reach back so far.
      this.parts.logger.info(
        { index, error: String(error) },
        "cannot replay a batch for a member that differs",
      );
      return undefined;
    }
    if (!this.replayed.isDone) return "not yet";
    const { firstPosition, lastPosition } = this.replayed;
    if (position < firstPosition || position > lastPosition) return undefined;
    return { a: this.replayed.through(position), b: 0 };
  }

  private replay(index: number): BatchOutputs {
    return new BatchOutputs(this.parts.log, this.parts.machineBefore(index), index);
  }

  private begin(difference: Difference): void {
    const { mark, logger, applier, raft } = this.parts;
    const { subject, index, majority, isInStored } = difference;
    this.difference = difference;
    const results = isInStored ? "what its services have stored" : "what it has put out";
    const what = subject === Subject.Outputs ? results : "its state in the snapshot";
    const text = `${what} up to index ${index} is not what ${names(majority)} ${majority.length === 1 ? "has" : "have"}`;
    mark.save({ index, position: undefined, text: quarantined(text) });
    logger.error({ index, majority, position: applier.machine.appliedPosition }, mark.stored!.text);
    this.obey(mark.stored!);
    if (subject === Subject.State) return; // The outputs may still be equal.
    // The leader's clients would wait while it loads a snapshot for the replay.
    const followers = majority.filter((nodeId) => nodeId !== memberOf(raft.leader));
    this.search = new DifferenceSearch({
      agreedIndex: this.check.agreedIndex,
      index,
      isInStored,
      majority: followers.length > 0 ? followers : majority,
      window: applier.digests,
      replay: (at) => this.replay(at),
      ask: (nodeId, question) => this.send(askMessage(raft.id, nodeId, question)),
    });
  }

  private obey({ text }: Quarantine): void {
    const { applier, events, onQuarantine } = this.parts;
    applier.hold(text);
    events.withhold(); // The history must not store them, nor a webhook send them.
    onQuarantine();
  }

  private report({ afterIndex, index, position, why }: FirstDifference): void {
    const { mark, logger, applier } = this.parts;
    const others = names(this.difference!.majority);
    const at = position === undefined ? undefined : this.commandAt(index, position);
    const text =
      at === undefined
        ? `it differs from ${others} somewhere after index ${afterIndex} and up to index ${index}; ${why}`
        : `position ${position} (index ${index}) is the first that it did not answer as ${others} did: ${at.text}; ` +
          `lockstep log decode --from ${position} --to ${position} shows it`;
    mark.save({ index, position, text: quarantined(text) });
    applier.hold(mark.stored!.text);
    logger.error({ afterIndex, index, position, ...at }, mark.stored!.text);
  }

  /** @returns the command's description for display, and its message */
  private commandAt(index: number, position: number): { text: string; messageHex: string } | undefined {
    let found: { text: string; messageHex: string } | undefined;
    this.parts.log.read(index, 1, (bytes, at) => {
      if (at !== index) return;
      const command = new CommandCursor(new Batch(bytes));
      while (command.position < position) if (!command.next()) return;
      const { messageOffset, messageLength, sessionId, principalId } = command;
      const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
      const message = bytes.subarray(messageOffset, messageOffset + messageLength);
      const text =
        `the command with schema ${schemaIdOf(view, messageOffset)}, template ${templateIdOf(view, messageOffset)} ` +
        `of principal ${principalId} in session ${sessionId}, or a timer that fired before it`;
      found = { text, messageHex: Buffer.from(message).toString("hex") };
    });
    return found;
  }

  private compareHalt(): void {
    const { applier, logger } = this.parts;
    const { halt } = applier.machine;
    const isAlone = halt !== undefined && halt.kind !== "version" && this.check.settled.index >= halt.index;
    if (isAlone === this.hasHaltedAlone) return;
    this.hasHaltedAlone = isAlone;
    if (!isAlone) return;
    const others = names(this.check.settled.nodeIds);
    logger.error(
      { position: halt.position },
      `only this node halted, ${others} went on: it does not lead until a build is started that does not fail there`,
    );
  }

  private settleDissent(dissent: Dissent | undefined, nowMs: number): void {
    const { applier, logger } = this.parts;
    if ((dissent === undefined) === (this.dissent === undefined)) return;
    this.dissent = dissent;
    if (dissent === undefined) {
      logger.info({}, "the divergent node is known, or another member can decide: applying resumes");
      this.catchUp.repeat(nowMs);
      applier.hold(undefined);
      return;
    }
    const { index, parties, subject } = dissent;
    const what = subject === Subject.Outputs ? "have produced different outputs" : "have different states";
    const text =
      `HALTED: the nodes ${what} up to index ${index}, and none has a majority on its side ` +
      `(${parties.map((party) => names(party)).join(" against ")}). Nothing is applied until there is one. ` +
      "Start the members that are down, or rebuild the one that is wrong: lockstep node rebuild";
    applier.hold(text);
    logger.error({ index, parties }, text);
  }
}

function names(nodeIds: readonly number[]): string {
  return nodeIds.map((nodeId) => `node ${nodeId}`).join(" and ");
}

function quarantined(what: string): string {
  return (
    `QUARANTINED: ${what}. This node stores, acknowledges and votes, and serves no clients. ` +
    "Its files are kept for a post-mortem; when you have examined them, install the others' build and run lockstep node rebuild"
  );
}
