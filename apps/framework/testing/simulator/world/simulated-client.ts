import { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import type { AdminRequest } from "@lockstep/cluster/client/admin-messages";
import type { Dialer } from "@lockstep/cluster/transport/connection";
import type {
  AnswerListener,
  EventListener,
  Outcome,
  QueryOptions,
} from "@lockstep/domain/contract/cluster-port";
import { Outcome as Outcomes } from "@lockstep/domain/contract/cluster-port";
import type { CommandHistory, GivenCommand } from "../history/command-history.ts";
import type { NodeMutant } from "../faults/node-mutants.ts";
import type { Random } from "../../drawing/random.ts";
import type { AskedQuestion, ReadHistory } from "../history/read-history.ts";
import type { SimulatedProcess } from "./simulated-process.ts";
import type { Workload, WorkloadCommand } from "../workloads/workload.ts";

/** Greatest number of unanswered commands; above it, the client sends no more. */
const OUTSTANDING_MAX = 256;
/** Possible time-outs of a client's request, in milliseconds. */
const TIMEOUTS_MS = [50, 500, 5_000, Infinity];

export interface SimulatedClientOptions {
  readonly number: number;
  readonly process: SimulatedProcess;
  readonly dialer: Dialer;
  readonly endpoints: readonly string[];
  readonly sessionTimeoutMs: number;
  readonly random: Random;
  readonly workload: Workload;
  readonly commands: CommandHistory;
  readonly reads: ReadHistory;
  readonly events: EventListener;
  readonly mutant: NodeMutant | undefined;
}

/** One run of a client's process: the real client with simulated requests. */
export class SimulatedClient implements AnswerListener {
  readonly process: SimulatedProcess;
  private readonly client: ClusterClient;
  private readonly waiting = new Map<number, { command: WorkloadCommand; given: GivenCommand }>();
  private readonly asked = new Map<number, AskedQuestion>();
  private lastTag = 0;
  private ownPosition = 0;
  /** Called with each command's outcome. */
  onOutcome: (outcome: Outcome, position: number) => void = () => {};

  constructor(private readonly options: SimulatedClientOptions) {
    this.process = options.process;
    this.client = new ClusterClient({
      dialer: options.dialer,
      endpoints: options.endpoints,
      owner: { principalId: options.number + 1, roles: 0 },
      world: options.process,
      sessionTimeoutMs: options.sessionTimeoutMs,
      replyRingBytes: 65_536,
    });
    options.mutant?.patchClient?.(this.client);
    this.client.subscribe({ position: 0, step: 65_535 }, options.events);
  }

  get isIdle(): boolean {
    return this.waiting.size === 0;
  }

  /** Sends one command. */
  submit(command: WorkloadCommand, timeoutMs: number): void {
    const { caller, message } = command;
    const tag = ++this.lastTag;
    const given = this.options.commands.give(caller.principalId, message);
    this.waiting.set(tag, { command, given });
    this.client.submit(caller, message, { timeoutMs }, this, tag);
  }

  /** Sends several commands at once, unless too many are unanswered. */
  burst(count: number): void {
    const { random, workload, number } = this.options;
    const timeoutMs = random.pick(TIMEOUTS_MS);
    for (let left = Math.min(count, OUTSTANDING_MAX - this.waiting.size); left > 0; left--) {
      this.submit(workload.draw(random, number), timeoutMs);
    }
  }

  /** Sends a query. */
  ask(): void {
    const { random, workload, reads } = this.options;
    const question = workload.ask(random);
    const tag = ++this.lastTag;
    const options: QueryOptions = {
      consistency: random.chance(0.7) ? "linearizable" : "local",
      timeoutMs: random.pick([200, 3_000]),
      ...(random.chance(0.5) ? { minPosition: this.ownPosition } : {}),
    };
    this.asked.set(tag, reads.ask(question, options));
    this.client.query(question.caller, question.message, options, this, tag);
  }

  onAnswer(tag: number, outcome: Outcome, bytes: Uint8Array, position: number): void {
    const { commands, workload, reads } = this.options;
    const asked = this.asked.get(tag);
    if (asked !== undefined) {
      this.asked.delete(tag);
      if (outcome === Outcomes.Replied) reads.answer(asked, bytes, position);
      this.onOutcome(outcome, position);
      return;
    }
    const { command, given } = this.waiting.get(tag)!;
    this.waiting.delete(tag);
    if (outcome === Outcomes.Replied) this.ownPosition = Math.max(this.ownPosition, position);
    commands.answer(given, outcome, bytes, position);
    if (outcome === Outcomes.Replied) workload.onReply?.(command, bytes);
    this.onOutcome(outcome, position);
  }

  /** Sends the leader an administrator's request, and ignores the answer. */
  request(request: AdminRequest): void {
    void this.client.ask(request, "leader").then(
      () => {},
      () => {}, // Faults may keep any request from its answer.
    );
  }

  /** Ends the client's process: open requests get an outcome, and nothing more is received. */
  stop(): void {
    this.client.stop();
    this.process.isDead = true;
  }
}
