import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import type { OutboundRun, RunListener } from "@lockstep/cluster/client/outbound-run";
import { type Output, Role } from "@lockstep/domain/contract/context";
import { Outcome } from "@lockstep/domain/contract/cluster-port";
import { FIRST_PRINCIPAL_ID } from "./venue-setup.ts";
import { LatencyRecorder } from "../../bench/latency.ts";
import { LongestPause } from "../../bench/watches/pauses.ts";

const REJECTED_TEMPLATE_ID = 65_535;
/** Room for the longest command of a flow. */
const COMMAND_BYTES_MAX = 256;
const TIMEOUT_MS = 30_000;
/** Runs on their way whose times are kept; a window never has as many. */
const RUNS_MAX = 65_536;
/** Shortest wait for a timer, which is too coarse for shorter ones; */
const TIMER_MS_MIN = 2;
/** the thread sleeps this long between turns then: a busy loop would take a processor away from the node. */
const NAP_MS = 0.05;

/** Endless commands, such as an OrderFlow's. The object is reused: `next` moves it. */
export interface CommandFlow {
  /** Index of the account whose owner sends the command. */
  readonly account: number;
  /** Moves to the next command of the opening, which comes first. @returns true if there was one more */
  nextOfOpening(): boolean;
  next(): void;
  /** Encodes the command as its SBE message, of at most 256 bytes. */
  encode(output: Output): void;
  /** True for a rejection that belongs to the flow, and so counts as no refusal. */
  expects?(refusal: string): boolean;
}

export interface RunGeneratorOptions {
  readonly client: ClusterClient;
  readonly flow: CommandFlow;
  /** Most commands in a run. */
  readonly runCommands: number;
  /** Closed loop: most commands sent and not answered. */
  readonly window: number;
  /** Open loop: commands offered a second, whether or not answers arrive; `undefined` for a closed loop. */
  readonly rate: number | undefined;
  /** Open loop: sleep between two turns; by default 50 us. A longer one sends the same commands in fewer writes. */
  readonly napMs?: number;
}

/**
 * Sends a flow's commands through the cluster client in runs. A closed loop keeps a window full and measures from the
 * sending; an open loop has a time for each command and measures from that, so that a command which could not be sent
 * in time counts as late. Hot path: no allocation per command.
 */
export class RunGenerator implements RunListener {
  readonly latency: LatencyRecorder = new LatencyRecorder();
  /** Longest time between two answers. */
  readonly silence: LongestPause = new LongestPause();
  /** Number of rejections by "schema id:code", and of other outcomes than replies by name. */
  readonly refused: Map<string, number> = new Map();
  answered = 0;
  private readonly output: RunOutput;
  private sent = 0;
  private sentRuns = 0;
  private startMs = 0;
  private readonly sentAtMs = new Float64Array(RUNS_MAX);
  private readonly commandsOf = new Uint32Array(RUNS_MAX);
  private readonly napCell = new Int32Array(new SharedArrayBuffer(4));
  private lastTag = -1;
  private answeredAtMs = 0;
  private isRunning = false;
  private isPumpDue = false;
  private drained: (() => void) | undefined;

  constructor(private readonly options: RunGeneratorOptions) {
    this.output = new RunOutput(this, options.flow);
  }

  /** Sends the flow's opening, with a full window, and waits until all of it is answered. */
  async open(): Promise<void> {
    const { client, flow, runCommands } = this.options;
    let hasMore = flow.nextOfOpening();
    while (hasMore) {
      const run = client.openRun();
      if (run === undefined) {
        await new Promise<void>((resolve) => (client.onWritable = resolve));
        continue;
      }
      while (hasMore && run.count < runCommands && run.hasRoom(COMMAND_BYTES_MAX)) {
        this.output.add(run, 0);
        hasMore = flow.nextOfOpening();
      }
      this.send(run);
    }
    client.onWritable = undefined;
    await this.drain();
  }

  start(): void {
    this.isRunning = true;
    this.startMs = this.answeredAtMs = performance.now();
    this.sent = this.answered = this.sentRuns = 0;
    this.lastTag = -1;
    this.pump();
  }

  /** Drops the measurements so far, and begins anew. */
  reset(): void {
    this.latency.reset();
    this.refused.clear();
    this.silence.take();
  }

  /** Sends nothing more and waits for the commands under way. */
  async stop(): Promise<void> {
    this.isRunning = false;
    await this.drain();
  }

  onRunAnswer(tag: number, outcome: Outcome, view: DataView, offset: number): void {
    const refusal = refusalOf(outcome, view, offset);
    if (refusal !== undefined && this.options.flow.expects?.(refusal) !== true) this.count(refusal);
    this.answered++;
    if (this.options.rate !== undefined) {
      const intendedMs = this.startMs + (tag / this.options.rate) * 1_000;
      this.latency.record((this.hear() - intendedMs) * 1_000, 1);
    } else if (tag !== this.lastTag) {
      this.lastTag = tag; // A run's replies arrive together: the clock is read once for all of them.
      this.latency.record((this.hear() - this.sentAtMs[tag]) * 1_000, this.commandsOf[tag]);
    }
    if (this.answered === this.sent && this.drained !== undefined) this.drained();
    if (!this.isPumpDue && this.isRunning && this.options.rate === undefined) {
      this.isPumpDue = true;
      setImmediate(() => this.pump());
    }
  }

  /** Notes an answer. @returns the time */
  private hear(): number {
    const nowMs = performance.now();
    this.silence.note(performance.timeOrigin + this.answeredAtMs, nowMs - this.answeredAtMs);
    this.answeredAtMs = nowMs;
    return nowMs;
  }

  private pump(): void {
    this.isPumpDue = false;
    if (!this.isRunning) return;
    if (this.options.rate === undefined) this.fillWindow();
    else this.sendDue(this.options.rate);
  }

  private fillWindow(): void {
    const { client, runCommands, window } = this.options;
    while (this.sent - this.answered + runCommands <= window) {
      const run = client.openRun();
      if (run === undefined) return;
      const tag = this.sentRuns++ % RUNS_MAX;
      this.fill(run, runCommands, tag);
      this.commandsOf[tag] = run.count;
      this.sentAtMs[tag] = performance.now();
      this.send(run);
    }
  }

  private sendDue(rate: number): void {
    const { client, runCommands } = this.options;
    const nowMs = performance.now();
    const due = 1 + Math.floor(((nowMs - this.startMs) * rate) / 1_000);
    while (this.sent < due) {
      const run = client.openRun();
      if (run === undefined) break; // The command stays due, and its latency grows.
      const first = this.sent;
      const count = Math.min(due - first, runCommands);
      while (run.count < count && run.hasRoom(COMMAND_BYTES_MAX)) {
        this.options.flow.next();
        this.output.add(run, first + run.count);
      }
      this.send(run);
    }
    const waitMs = this.startMs + (this.sent / rate) * 1_000 - performance.now();
    if (waitMs >= TIMER_MS_MIN) {
      setTimeout(() => this.pump(), waitMs - 1);
      return;
    }
    Atomics.wait(this.napCell, 0, 0, this.options.napMs ?? NAP_MS);
    setImmediate(() => this.pump());
  }

  private fill(run: OutboundRun, count: number, tag: number): void {
    while (run.count < count && run.hasRoom(COMMAND_BYTES_MAX)) {
      this.options.flow.next();
      this.output.add(run, tag);
    }
  }

  private send(run: OutboundRun): void {
    this.sent += run.count;
    this.options.client.sendRun(run);
  }

  private count(what: string): void {
    this.refused.set(what, (this.refused.get(what) ?? 0) + 1);
  }

  private drain(): Promise<void> {
    if (this.answered === this.sent) return Promise.resolve();
    return new Promise((resolve) => {
      this.drained = () => {
        this.drained = undefined;
        resolve();
      };
    });
  }
}

/** Encodes the flow's commands straight into a run, each on behalf of its account's owner. */
export class RunOutput implements Output {
  private run!: OutboundRun;
  private tag = 0;
  private deadlineMs = 0;

  constructor(
    private readonly listener: RunListener,
    private readonly flow: CommandFlow,
  ) {}

  get view(): DataView {
    return this.run.view;
  }

  add(run: OutboundRun, tag: number): void {
    if (run.count === 0) this.deadlineMs = performance.now() + TIMEOUT_MS;
    this.run = run;
    this.tag = tag;
    this.flow.encode(this);
  }

  claim(length: number): number {
    const principalId = FIRST_PRINCIPAL_ID + this.flow.account;
    return this.run.claim(principalId, Role.Trader, length, this.deadlineMs, this.listener, this.tag);
  }

  extend(): number {
    throw new Error("no command of a flow has groups or data");
  }
}

/** Names a rejection by "schema id:code", and another outcome than a reply; `undefined` for a success. */
export function refusalOf(outcome: Outcome, view: DataView, offset: number): string | undefined {
  if (outcome !== Outcome.Replied) return nameOf(outcome);
  if (view.getUint16(offset + 2, true) !== REJECTED_TEMPLATE_ID) return undefined;
  return `${view.getUint16(offset + 4, true)}:${view.getUint16(offset + 8, true)}`;
}

function nameOf(outcome: Outcome): string {
  return Object.entries(Outcome).find(([, value]) => value === outcome)?.[0] ?? `outcome ${outcome}`;
}
