import { assert } from "../assert.ts";
import { limits } from "../limits.ts";
import { BatchKind } from "../log/batches/batch.ts";
import { memberOf } from "../members/member-id.ts";
import { EntryKind } from "../raft/storage.ts";
import { type Message, MessageType } from "../raft/message.ts";
import type { ApplyTask } from "../raft/raft.ts";
import { RestingTimer } from "../resting-timer.ts";
import { describeSnapshot } from "../snapshots/transfer/snapshot-offer.ts";
import type { SnapshotInfo } from "../snapshots/snapshot-store.ts";
import { Skips } from "../state-machine/tables/skips.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import type { ApplyMark } from "./watches/apply-mark.ts";
import { IdleWatch, RESTING_TICK_MS } from "./watches/idle-watch.ts";
import { mayReturnToBuildWithoutTail } from "./tail-activation.ts";
import type { NodeOptions } from "./node-options.ts";
import { joinParts, type NodeParts } from "./node-parts.ts";

export const TICK_MS = 10;
/** A heartbeat interval, and the part of a tick that the last turn did not count. */
const HEARTBEAT_OVERDUE_MS = RESTING_TICK_MS + TICK_MS;
/** Longest time between two turns of a resting node that does not stall. */
const RESTED_TICKS_MAX = (HEARTBEAT_OVERDUE_MS + RESTING_TICK_MS) / TICK_MS;
/** Batches kept in memory for a follower that is a little behind; further back, the log is read. */
const KEPT_FOR_FOLLOWERS = 256;

/** More than one turn replays of a log while a state is rebuilt: a batch has at least 100 bytes. */
const REBUILD_BATCHES = 10_486;

interface IncomingState {
  readonly snapshot: SnapshotInfo;
  readonly machine: StateMachine;
}

/* oxlint-disable typescript/no-unsafe-declaration-merging -- the constructor sets all parts */
/** A node has its parts as properties. */
export interface Node extends NodeParts {}

/**
 * One member of the cluster. It takes time, messages and bytes through ports and does everything in
 * `poll`, so that the same code runs on sockets and in a simulator.
 */
export class Node {
  /** Set by the process that keeps one. */
  applyMark: ApplyMark | undefined;
  private readonly applyTasks: ApplyTask[] = [];
  private readonly timer: RestingTimer;
  private readonly idle: IdleWatch;
  /** Snapshot that the core is about to install, and the state from it. */
  private incoming: IncomingState | undefined;
  private isPollDue = false;
  private isInTurn = false;
  private isStopped = false;
  private lastTickMs = 0;
  private knownLeader = 0;
  private wasLeader = false;

  constructor(private readonly options: NodeOptions) {
    const parts = joinParts(options, {
      wake: () => this.wake(), // A part that finds its disk in quarantine calls it at once.
      tryShortTurn: (message) => this.tryShortTurn(message),
      agree: () => this.agree(),
      until: (isDone, waitMsMax, goOn) => this.until(isDone, waitMsMax, goOn),
    });
    Object.assign(this, parts);
    this.idle = new IdleWatch(parts);
    this.timer = new RestingTimer({
      scheduler: options.scheduler,
      intervalMs: TICK_MS,
      restingIntervalMs: RESTING_TICK_MS,
      run: () => {
        if (this.needsTimedTurn) this.wake();
      },
    });
  }

  /** Starts the loop: ticks, elects itself when it is alone, and serves the clients that `ingress` accepts. */
  start(): void {
    this.lookAtClock();
    this.applier.start();
    this.timer.start();
    this.members.follow();
    if (this.isAlone) this.raft.campaign();
    this.wake();
  }

  /** Asks for a poll at the end of this event-loop turn; repeated calls have no further effect. */
  wake(): void {
    if (this.isPollDue || this.isStopped) return;
    this.isPollDue = true;
    this.options.scheduler.atEndOfTurn(() => this.poll());
  }

  /**
   * @throws AssertionError, and other errors that only a bug can cause: the process ends, and its log has index and
   * position
   */
  poll(): void {
    if (this.isStopped) return;
    this.isPollDue = false;
    this.isInTurn = true;
    try {
      this.slowTurns.begin();
      this.turn();
      this.slowTurns.end();
    } catch (error) {
      this.fail(error);
    }
    this.isInTurn = false;
  }

  /**
   * Takes a completed write, or a routine message, through stages 2 and 3 alone, and asks for a whole turn only if that
   * leaves something to apply or answer. Under a steady load this is most of what a node does.
   *
   * @returns false if nothing was done, because a whole turn is needed or due
   */
  private tryShortTurn(message: Message | undefined): boolean {
    const { steady, raft } = this;
    if (!steady.isSteady || this.isPollDue || this.isInTurn || this.isStopped) return false;
    if (this.isTickDue || (message !== undefined && !steady.isRoutine(message))) return false;
    this.isInTurn = true;
    try {
      if (message === undefined) this.writer.deliver(this.deliver);
      else raft.step(message);
      this.agree();
      this.stages.notePromises();
      this.peers.flush?.();
    } catch (error) {
      this.fail(error);
    }
    this.isInTurn = false;
    if (this.queries.isWaiting || (this.applyTasks.length > 0 && !steady.mayDeferApply)) this.wake();
    return true;
  }

  private fail(error: unknown): never {
    const { raft, applier } = this;
    const { appliedIndex, appliedPosition } = applier.machine;
    const { stack = String(error) } = error as Partial<Error>;
    const facts = { term: raft.term, index: appliedIndex, position: appliedPosition, stack };
    this.options.logger.error(facts, "the node failed after this index and position; exiting");
    throw error;
  }

  /** Moves commands through all stages, from top to bottom. `ingress` checked the clients' bytes when they arrived. */
  private turn(): void {
    if (this.timer.isResting) this.catchUpTicks();

    // 0. Handle events since the last turn: completed writes, messages of peers, then the clock, at most one tick.
    this.writer.deliver(this.deliver);
    this.inbox.receive();
    this.snapshots?.deliver();
    this.lookAtClock();
    this.installSnapshot();
    this.snapshotTransfer?.work(this.nodeState.nowMs);
    this.agree(); // Log and leadership must be up to date before a new batch is sealed.

    // 1. Sequence: the leader stamps the waiting commands. Each batch passes through 2 and 3 as soon as it is sealed.
    this.ingress.releaseHeld();
    this.sequence();
    this.queries.ask();

    // 2. Agree, 3. write and replicate, 4. apply, until all remaining work depends on other members or the disk. A node
    // that is behind catches up in several turns, so that the others do not take it for dead.
    let appliedBytes = 0;
    do {
      this.agree();
      const bytes = this.steady.mayDeferApply ? 0 : this.apply();
      appliedBytes += bytes;
      if (bytes > 0 && !this.builder.isEmpty) this.sequence(); // Commands that waited for the applied batch.
    } while (this.raft.hasReady && appliedBytes < limits.applyingBytesMax);
    this.consistency.work(this.nodeState.nowMs);
    // A state that is halted or in quarantine may have erased what the log does not.
    if (this.applier.machine.halt === undefined && this.nodeState.quarantine === undefined) {
      this.personal?.keeper.work();
    }

    // 5. Answer: one write per client.
    this.answer();
    this.stages.noteSent();

    const isBehind = this.applier.isBehind || this.queries.isBehind;
    if (this.raft.hasReady || isBehind || this.consistency.isBusy) this.wake();
    if (!this.idle.look()) this.timer.keepAwake();
  }

  /** Transfers leadership, refuses new requests, answers sequenced ones, and closes the connections. */
  stop(drainMsMax: number): Promise<void> {
    return new Promise((resolve) => {
      this.beginStop(drainMsMax, resolve);
    });
  }

  /** Does the same as `stop`, for a caller whose time is simulated. */
  beginStop(drainMsMax: number, onStopped: () => void): void {
    this.leadershipTransfer.beginHandOver(undefined, () => {
      this.nodeState.isStopping = true;
      this.until(
        () => this.isDrained,
        drainMsMax,
        () => {
          this.ingress.stop();
          this.halt();
          onStopped();
        },
      );
    });
  }

  /** Stops at once, as a killed process would. */
  halt(): void {
    this.isStopped = true;
    this.timer.stop();
    this.links?.stop();
    this.effects.stop();
  }

  /** Waits for a condition, checked once per tick, but not longer than given; then continues. */
  private until(isDone: () => boolean, waitMsMax: number, goOn: () => void): void {
    const giveUpMs = this.nodeState.nowMs + waitMsMax;
    const stopWaiting = this.options.scheduler.every(TICK_MS, () => {
      this.timer.keepAwake();
      if (!isDone() && this.nodeState.nowMs <= giveUpMs) return;
      stopWaiting();
      goOn();
    });
    this.wake();
  }

  private get isDrained(): boolean {
    const { machine, isHeld } = this.applier;
    const isApplied = machine.halt !== undefined || isHeld || machine.appliedIndex >= this.raft.commitIndex;
    return this.builder.isEmpty && this.writer.isIdle && isApplied;
  }

  /** False if other events bring the ticks: batches under a steady load, and heartbeats on a resting follower. */
  private get needsTimedTurn(): boolean {
    if (!this.timer.isResting || this.raft.isLeader) return !this.steady.isSteady || this.isTickDue;
    return this.options.clock.monotonicUs() / 1_000 - this.lastTickMs >= HEARTBEAT_OVERDUE_MS;
  }

  private get isTickDue(): boolean {
    return this.options.clock.monotonicUs() / 1_000 - this.lastTickMs >= TICK_MS;
  }

  /** Reads the clock, and ticks at most once per poll: a stall of this process must not count as a leader's silence. */
  private lookAtClock(): void {
    const monotonicUs = this.options.clock.monotonicUs();
    this.nodeState.nowMs = monotonicUs / 1_000;
    if (this.nodeState.nowMs - this.lastTickMs < TICK_MS) return;
    this.lastTickMs = this.nodeState.nowMs;
    this.tick(monotonicUs, 1);
  }

  /**
   * Gives Raft the ticks that passed during a rest, so that its time-outs keep their length. That time lies before the
   * waiting messages, so it must be counted first. A stall counts as the longest rest, too little to start an election.
   */
  private catchUpTicks(): void {
    const monotonicUs = this.options.clock.monotonicUs();
    this.nodeState.nowMs = monotonicUs / 1_000;
    const ticks = Math.floor((this.nodeState.nowMs - this.lastTickMs) / TICK_MS);
    if (ticks <= 0) return;
    this.lastTickMs += ticks * TICK_MS;
    this.tick(monotonicUs, Math.min(ticks, RESTED_TICKS_MAX));
  }

  private tick(monotonicUs: number, raftTicks: number): void {
    this.clockWatch.look(monotonicUs, this.wasLeader && this.nodeState.isLeader);
    this.nodeState.compareSettings();
    this.raft.isBarredFromLead = this.nodeState.isUnfitToLead || this.nodeState.shortage !== undefined;
    this.steady.tick();
    for (let count = 0; count < raftTicks; count++) this.raft.tick();
    this.majority.look(this.raft.leader !== 0, this.nodeState.nowMs);
    this.syncWatch.look(this.nodeState.nowMs);
    if (!mayReturnToBuildWithoutTail(this.applier.machine.services)) void this.log.useTail?.();
    this.leadershipTransfer.watchDisk(this.log.durableIndex);
    this.leadershipTransfer.watchSpace(this.nodeState.shortage !== undefined, this.nodeState.nowMs);
  }

  private sequence(): void {
    const { raft, builder, time } = this;
    if (!raft.isLeader || this.nodeState.isUnfitToLead) {
      if (!builder.isEmpty) builder.dropAll();
      if (raft.isLeader) this.leadershipTransfer.yieldLead();
      return;
    }
    builder.shed(this.nodeState.nowMs);
    this.members.lead(this.nodeState.nowMs);
    this.agree();
    if (!this.consistency.catchUp.mayLead) return;
    const timeUs = time.advance(this.options.clock.monotonicUs());
    if (this.nodeState.haltedReason === undefined) {
      this.leaderTasks.work(this.applier.machine, this.nodeState.nowMs, timeUs);
      this.keyAssignment?.work(timeUs);
      const mayAct = this.nodeState.shortage === undefined && !this.report.isPaused;
      if (mayAct) this.links?.work();
      this.effects.work(timeUs, mayAct);
    }
    if (this.leaderTasks.isMeetingVoters(this.nodeState.nowMs)) return;
    for (;;) {
      const inFlight = raft.lastIndex - raft.appliedIndex;
      if (inFlight >= limits.batchesInFlightMax) return;
      if (raft.proposalRefusal(limits.batchBytesMax) !== undefined) return;
      const isGrown = builder.queuedBytes >= limits.partialBatchBytes;
      const buffer = builder.take(inFlight < (isGrown ? limits.batchesInFlightForPartialSeal : 1));
      if (buffer === undefined) return;
      const takenUs = this.stages.nowUs();
      const bytes = buffer.batch;
      const index = raft.lastIndex + 1;
      const firstPosition = this.sequencer.lastPosition + 1;
      this.sequencer.seal(bytes, BatchKind.Commands, buffer.count, index, raft.term, timeUs);
      this.options.observe?.("1 sequence", { index, count: buffer.count, bytes: bytes.byteLength });
      const result = raft.propose(bytes);
      assert(result === "ok");
      this.agree();
      this.storage.keep(this.storage.recent(index)!, buffer);
      this.stages.noteHanded(index, firstPosition, buffer.count, buffer.openedUs, takenUs);
    }
  }

  /** Does what the Raft core asks for: messages leave and the log is written in the same turn. */
  private agree(): void {
    const { raft } = this;
    while (raft.hasReady) {
      const ready = raft.ready();
      if (ready.append !== null) {
        this.writer.write(ready.append);
        if (ready.append.snapshot !== null) this.resumeAfterSnapshot(this.incoming!);
        for (const entry of ready.append.entries) {
          this.storage.keep(entry, undefined);
          this.sequencer.follow(entry.data);
          this.options.observe?.("3 write", { index: entry.index, term: entry.term });
        }
      }
      for (const message of ready.messages) {
        this.options.observe?.("3 replicate", {
          to: memberOf(message.to),
          type: message.type,
          entries: message.entries.length,
        });
        if (message.type === MessageType.Snapshot) this.snapshotTransfer?.nameSource(message);
        this.steady.send(message);
      }
      if (ready.apply !== null) {
        this.applyTasks.push(ready.apply);
        this.steady.noteCommitted(ready.apply);
      }
      for (const read of ready.reads) this.queries.onReadIndex(read.request, read.index);
      if (ready.softState !== null) this.onLeadership();
      // Messages that need no disk leave in this turn: pre-votes, and acknowledgements of durable batches.
      this.writer.deliver(this.deliver);
    }
  }

  /** Sends an acknowledgement or a vote that is durable now. */
  private readonly deliver = (message: Message): void => {
    if (memberOf(message.to) === this.nodeId) {
      this.raft.step(message);
      return;
    }
    if (message.from !== this.raft.id) return; // It belongs to an earlier incarnation.
    this.options.observe?.("3 acknowledge", { to: memberOf(message.to), index: message.index });
    this.peers.send(message, this.options.clock.wallUs());
  };

  /** Installs a verified snapshot from another node, because this node's log and state end before it. */
  private installSnapshot(): void {
    const { raft, log, options } = this;
    const arrived = this.snapshotTransfer?.receiver.take(raft.term, raft.commitIndex);
    if (arrived === undefined) return;
    const { snapshot, message } = arrived;
    const machine = options.makeMachine(new Skips());
    try {
      options.snapshots!.store.load(snapshot, machine);
    } catch (error) {
      options.snapshots!.store.reject(snapshot); // The leader will offer it again.
      options.logger.error({ index: snapshot.index }, (error as Error).message);
      return;
    }
    this.apply(); // Applies all batches that the core has handed out.
    this.incoming = { snapshot, machine };
    raft.step({ ...message, snapshot: describeSnapshot(snapshot, log.firstIndex) });
    this.agree();
    this.incoming = undefined;
  }

  /** Continues after the snapshot, once the core has installed it and emptied the log. */
  private resumeAfterSnapshot({ snapshot, machine }: IncomingState): void {
    const { index, position, stateHash } = snapshot;
    this.sequencer.beginBehind(snapshot);
    this.applier.beginBehind(machine);
    this.members.beginBehind(snapshot.membership);
    this.options.events.startAfter(position);
    this.egress.resyncAll(this.ingress.clients);
    this.options.logger.info(
      { index, position, stateHash },
      "this node resumes from another member's snapshot",
    );
  }

  /** Applies committed batches in order. @returns the bytes of the batches */
  private apply(): number {
    let bytes = 0;
    this.stages.notePromises();
    const tasks = this.applyTasks.splice(0);
    this.steady.noteApplied();
    this.noteApply(tasks);
    for (const task of tasks) {
      this.options.observe?.("2 agree", { commitIndex: this.raft.commitIndex });
      for (const entry of task.entries) {
        this.options.observe?.("4 apply", { index: entry.index });
        const beganUs = this.slowTurns.nowUs();
        this.applier.apply(entry.data);
        this.slowTurns.noteBatch(entry.data, beganUs);
        bytes += entry.data.byteLength;
        if (entry.kind === EntryKind.Configuration) this.members.apply(entry);
        if (this.applier.isUpToDate) this.snapshots?.afterBatch(this.applier.machine, entry.data);
      }
      this.raft.step(task.response);
    }
    this.applier.rebuild();
    this.applyMark?.end();
    this.stages.noteApplied();
    // The apply may be halted or in quarantine; storing and acknowledging continues.
    const { appliedIndex } = this.raft;
    if (this.log.highWater.index < appliedIndex) this.log.acknowledge(appliedIndex);
    this.storage.letGo(
      this.neededThrough(appliedIndex),
      (buffer) => this.builder.recycle(buffer),
      (data) => this.peers.recycle?.(data),
    );
    return bytes;
  }

  /** Notes the batches that are applied now, for the next process, in case this one ends meanwhile. */
  private noteApply(tasks: readonly ApplyTask[]): void {
    const { applyMark, applier } = this;
    if (applyMark === undefined) return;
    const { appliedIndex, halt } = applier.machine;
    const last = tasks.at(-1)?.entries.at(-1)?.index ?? 0;
    if (applier.isBehind) applyMark.begin(appliedIndex + 1, appliedIndex + REBUILD_BATCHES);
    else if (last > appliedIndex && halt === undefined) applyMark.begin(appliedIndex + 1, last);
  }

  /**
   * Returns the index up to which batches can leave memory. Later ones serve followers that are slightly behind, and
   * clients that wait for an answer of a halted state.
   */
  private neededThrough(applied: number): number {
    if (!this.raft.isLeader) return applied;
    let through = Math.min(applied, this.nodeState.appliedIndex);
    for (const [id, progress] of this.raft.core.progress) {
      if (id === this.raft.id) continue;
      if (!progress.isRecentlyActive) continue;
      through = Math.min(through, Math.max(progress.match, applied - KEPT_FOR_FOLLOWERS));
    }
    return through;
  }

  private answer(): void {
    this.queries.answer();
    this.admin.answer();
    this.members.changes.settle();
    this.egress.flush(this.ingress.clients);
    for (const client of this.ingress.clients) this.ingress.watchEgress(client);
    this.ingress.balance();
    this.ingress.hangUpStrangers();
  }

  private get isAlone(): boolean {
    const { voters } = this.raft.configuration;
    return voters.length === 1 && voters[0] === this.raft.id;
  }

  /** Reacts to a change of role or leader. */
  private onLeadership(): void {
    const { raft } = this;
    if (raft.isLeader && !this.wasLeader) {
      this.time.takeOver(this.options.clock.monotonicUs());
      this.leaderTasks.takeOver(this.nodeState.nowMs);
      this.links?.takeOver(raft.lastIndex);
      this.effects.takeOver(raft.lastIndex);
    }
    if (!raft.isLeader && this.wasLeader) {
      this.links?.stop();
      this.effects.stop();
    }
    if (raft.isLeader !== this.wasLeader) this.stages.reset();
    this.wasLeader = raft.isLeader;
    if (raft.leader === this.knownLeader) return;
    this.knownLeader = raft.leader;
    this.queries.onLeaderChanged();
    this.options.logger.info({ leaderId: memberOf(raft.leader), term: raft.term }, "the leader changed");
    this.ingress.announceLeader();
  }
}
