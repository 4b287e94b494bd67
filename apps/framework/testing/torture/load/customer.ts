import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { Outcome } from "@lockstep/domain/contract/cluster-port";
import type { HistoryWriter } from "../../checkers/history-file.ts";
import type { Random } from "../../drawing/random.ts";
import { pause } from "../../until.ts";
import { isOpen } from "../../processes/deposit-ledger.ts";
import type { Request, Script } from "./script.ts";
import type { Tally } from "./tally.ts";

const THINK_SECONDS = 0.02;
const TIMEOUT_MS = 3_000;
/** Pause after a command of unknown outcome: each one makes the search for an order harder, and finds little. */
const AFTER_UNKNOWN_SECONDS = 1;
const AFTER_REFUSAL_SECONDS = 0.1;

interface Answer {
  readonly outcome: Outcome;
  readonly bytes: Uint8Array;
  readonly position: number;
}

/** Sends one request after the other, over its own connection, and records answers and times. */
export class Customer<Input, Output> {
  private asked = 0;
  private isStopping = false;
  /** Monotonic time of the last acknowledged command. */
  acknowledgedMs: number = -Infinity;
  private done: Promise<void> = Promise.resolve();
  /** An answer that cannot be right; undefined if there is none. */
  complaint: Error | undefined;

  constructor(
    private readonly id: number,
    private readonly client: ClusterClient,
    private readonly script: Script<Input, Output>,
    private readonly history: HistoryWriter,
    private readonly tally: Tally,
    private readonly random: Random,
  ) {}

  start(): void {
    this.done = this.work().catch((error: unknown) => {
      this.complaint = error as Error;
    });
  }

  /** Waits for the last answer. */
  async stop(): Promise<void> {
    this.isStopping = true;
    await this.done;
  }

  private async work(): Promise<void> {
    while (!this.isStopping) {
      await pause(THINK_SECONDS * (0.5 + this.random.below(1_000) / 1_000));
      await pause(await this.ask());
    }
  }

  /** @returns the pause after it, in seconds */
  private async ask(): Promise<number> {
    const { script, history, tally } = this;
    const input = script.draw(this.random);
    const request = script.request(input);
    const { isQuery } = request;
    const asked = {
      object: script.object,
      client: this.id,
      id: `${this.id}-${++this.asked}`,
      kind: isQuery ? "query" : "command",
      input,
      calledAt: performance.now(),
    } as const;
    const { outcome, bytes, position } = await this.send(request);
    const returnedAt = performance.now();
    if (outcome === Outcome.Replied) {
      const output = script.read(input, bytes);
      history.write({ ...asked, returnedAt, output, position });
      tally.acknowledge(isQuery);
      if (!isQuery) this.acknowledgedMs = returnedAt;
      script.onReply?.(input, output);
      return 0;
    }
    const isUnknown = isOpen(outcome);
    tally.fail(isUnknown, new TextDecoder().decode(bytes));
    if (!isUnknown || isQuery) return AFTER_REFUSAL_SECONDS;
    history.write(asked);
    return AFTER_UNKNOWN_SECONDS;
  }

  private send({ caller, message, isQuery }: Request): Promise<Answer> {
    return new Promise((resolve) => {
      const listener = {
        onAnswer: (_tag: number, outcome: Outcome, bytes: Uint8Array, position: number) =>
          resolve({ outcome, bytes: bytes.slice(), position }),
      };
      const options = { timeoutMs: TIMEOUT_MS };
      if (isQuery) {
        this.client.query(caller, message, { ...options, consistency: "linearizable" }, listener, 0);
      } else {
        this.client.submit(caller, message, options, listener, 0);
      }
    });
  }
}
