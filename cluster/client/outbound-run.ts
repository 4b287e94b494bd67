import type { Outcome, RunListener } from "@lockstep/domain/contract/cluster-port";
import { writeU53 } from "@lockstep/domain/contract/values/integers";
import { assert } from "../assert.ts";
import {
  CommandFlag,
  commandHeaderBytes,
  MESSAGE_HEADER_BYTES,
  RUN_HEADER_BYTES,
} from "../log/batches/batch.ts";
import { FrameType, RUN_OFFSET, writeFrameHeader } from "../client-protocol/frame.ts";
import { limits } from "../limits.ts";

export type { RunListener };

const SMALLEST_BYTES = 2_048;
const FEWEST_COMMANDS = 32;
const HEADER_BYTES_MAX = commandHeaderBytes(CommandFlag.IdempotencyKey | CommandFlag.InOrder);
const FIRST_COMMAND = RUN_OFFSET + RUN_HEADER_BYTES;

/** States of a command in a run. */
const Waiting = 0;
const Settled = 1;

/**
 * Commands of one turn on their way to the cluster: the Run frame as it is sent, and the listener of each command. The
 * run is kept until the last reply arrives, so that it can be sent again. Reused: see RunPool.
 */
export class OutboundRun {
  bytes: Uint8Array = new Uint8Array(SMALLEST_BYTES);
  view: DataView = new DataView(this.bytes.buffer);
  /** Length of the frame. */
  length: number = FIRST_COMMAND;
  count = 0;
  /** Correlation id of the first command, given when the run is first sent; the others follow without a gap. */
  firstCorrelationId = 0;
  /** Number of connections that have sent the run since it got its correlation ids. */
  sends = 0;
  /** Number of answers received. */
  answered = 0;
  /** Earliest and latest deadline of the commands. */
  deadlineMsMin: number = Infinity;
  deadlineMsMax = 0;
  // By command. The arrays keep their length: an array that is emptied gives its memory away, and grows anew.
  private readonly listeners: (RunListener | undefined)[] = [];
  private tags = new Float64Array(FEWEST_COMMANDS);
  private deadlinesMs = new Float64Array(FEWEST_COMMANDS);
  private states = new Uint8Array(FEWEST_COMMANDS);
  private hasSettled = false;

  clear(): void {
    this.listeners.fill(undefined, 0, this.count);
    this.length = FIRST_COMMAND;
    this.count = 0;
    this.firstCorrelationId = 0;
    this.sends = 0;
    this.answered = 0;
    this.deadlineMsMin = Infinity;
    this.deadlineMsMax = 0;
    this.hasSettled = false;
  }

  hasRoom(messageBytes: number): boolean {
    return (
      this.count < limits.runCommandsMax &&
      this.length + messageBytes + HEADER_BYTES_MAX + 8 <= limits.runBytesMax + RUN_OFFSET
    );
  }

  /**
   * Adds a command. Hot path of load generators: encode the message at the returned offset of `view`.
   *
   * @param messageBytes size of the SBE message with its header
   * @returns the offset of the message; the bytes there are arbitrary, so write all of them
   */
  claim(
    principalId: number,
    roles: number,
    messageBytes: number,
    deadlineMs: number,
    listener: RunListener,
    tag: number,
    flags: number = 0,
  ): number {
    assert(messageBytes >= MESSAGE_HEADER_BYTES && this.hasRoom(messageBytes));
    const header = commandHeaderBytes(flags);
    const at = this.length;
    const end = (at + header + messageBytes + 7) & ~7;
    if (end > this.bytes.length) this.grow(end);
    const { view } = this;
    view.setUint32(end - 4, 0, true); // Padding; the message overwrites the rest.
    view.setUint8(end - 5, 0);
    view.setUint8(end - 6, 0);
    view.setUint8(end - 7, 0);
    view.setUint16(at, (end - at) >>> 3, true);
    view.setUint8(at + 2, flags);
    view.setUint8(at + 3, roles);
    view.setUint32(at + 4, principalId, true);
    this.length = end;
    const index = this.count++;
    if (index === this.tags.length) this.growCommands();
    this.listeners[index] = listener;
    this.tags[index] = tag;
    this.deadlinesMs[index] = deadlineMs;
    this.states[index] = Waiting;
    if (deadlineMs < this.deadlineMsMin) this.deadlineMsMin = deadlineMs;
    if (deadlineMs > this.deadlineMsMax) this.deadlineMsMax = deadlineMs;
    return at + header;
  }

  /** Writes both headers, before each sending. @param nodeDeadlineMs deadline by the node's clock; 0 for none */
  seal(sessionId: number, acknowledged: number, nodeDeadlineMs: number): void {
    const { view } = this;
    writeFrameHeader(view, 0, FrameType.Run, this.length);
    writeU53(view, 8, nodeDeadlineMs);
    view.setUint32(RUN_OFFSET, this.length - RUN_OFFSET, true);
    view.setUint32(RUN_OFFSET + 4, this.count, true);
    writeU53(view, RUN_OFFSET + 8, sessionId);
    writeU53(view, RUN_OFFSET + 16, this.firstCorrelationId);
    writeU53(view, RUN_OFFSET + 24, acknowledged);
  }

  get frame(): Uint8Array {
    return this.bytes.subarray(0, this.length);
  }

  /** Delivers the outcome of command `index`, unless it was delivered before. */
  settle(
    index: number,
    outcome: Outcome,
    view: DataView,
    offset: number,
    length: number,
    position: number,
  ): void {
    if (this.states[index] === Settled) return;
    this.states[index] = Settled;
    this.hasSettled = true;
    this.listeners[index]!.onRunAnswer(this.tags[index], outcome, view, offset, length, position);
  }

  /** Delivers an outcome for all commands that still wait. */
  settleAll(outcome: Outcome, reason: DataView): void {
    for (let index = this.answered; index < this.count; index++) {
      this.settle(index, outcome, reason, 0, reason.byteLength, 0);
    }
    this.deadlineMsMin = Infinity;
  }

  /** Delivers an outcome for the commands beyond their deadline. */
  settleLate(nowMs: number, outcome: Outcome, reason: DataView): void {
    let earliest = Infinity;
    for (let index = this.answered; index < this.count; index++) {
      if (this.states[index] === Settled) continue;
      if (this.deadlinesMs[index] < nowMs) this.settle(index, outcome, reason, 0, reason.byteLength, 0);
      else if (this.deadlinesMs[index] < earliest) earliest = this.deadlinesMs[index];
    }
    this.deadlineMsMin = earliest;
  }

  /**
   * Removes commands whose outcome was delivered. Call it only before the run was sent, or when it was refused whole.
   */
  dropSettled(): void {
    if (!this.hasSettled) return;
    this.hasSettled = false;
    let from = FIRST_COMMAND;
    let to = FIRST_COMMAND;
    let kept = 0;
    for (let index = 0; index < this.count; index++) {
      const length = this.view.getUint16(from, true) * 8;
      if (this.states[index] !== Settled) {
        this.bytes.copyWithin(to, from, from + length);
        this.listeners[kept] = this.listeners[index];
        this.tags[kept] = this.tags[index];
        this.deadlinesMs[kept] = this.deadlinesMs[index];
        this.states[kept] = Waiting;
        to += length;
        kept++;
      }
      from += length;
    }
    this.listeners.fill(undefined, kept, this.count);
    this.length = to;
    this.count = kept;
  }

  private growCommands(): void {
    const length = 2 * this.tags.length;
    const { tags, deadlinesMs, states } = this;
    this.tags = new Float64Array(length);
    this.deadlinesMs = new Float64Array(length);
    this.states = new Uint8Array(length);
    this.tags.set(tags);
    this.deadlinesMs.set(deadlinesMs);
    this.states.set(states);
  }

  private grow(bytes: number): void {
    const most = limits.runBytesMax + RUN_OFFSET;
    const grown = new Uint8Array(Math.min(most, Math.max(bytes, this.bytes.byteLength * 4)));
    grown.set(this.bytes.subarray(0, this.length));
    this.bytes = grown;
    this.view = new DataView(grown.buffer);
  }
}

/** Pool of runs. It keeps large ones for callers that send much. */
export class RunPool {
  private readonly runs: OutboundRun[] = [];

  take(): OutboundRun {
    return this.runs.pop() ?? new OutboundRun();
  }

  giveBack(run: OutboundRun): void {
    run.clear();
    if (this.runs.length < 128) this.runs.push(run);
  }
}
