import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { Role } from "@lockstep/domain/contract/context";
import { Outcome } from "@lockstep/domain/contract/cluster-port";
import { until } from "@lockstep/test-kit/until";

/** The commands of a burst share a batch, and so cost the nodes little more than one. */
const BURST = { commands: 5, everyMs: 50 };
const TIMEOUT_MS = 30_000;

export interface SteadyRequest {
  readonly message: Uint8Array;
  /** @returns true if the reply is the expected one */
  readonly onReply: (reply: Uint8Array) => boolean;
}

/** Sends a steady stream of commands to a cluster, and records the outcomes. */
export class SteadyRequests {
  sent = 0;
  answered = 0;
  longestMs = 0;
  /** Rejections and all other unexpected replies. */
  readonly failures: string[] = [];
  private timer: NodeJS.Timeout | undefined;

  /** @param next creates the request with this number, from 0 */
  constructor(
    private readonly client: ClusterClient,
    private readonly next: (nth: number) => SteadyRequest,
  ) {
    this.resume();
  }

  resume(): void {
    this.timer ??= setInterval(() => {
      for (let nth = 0; nth < BURST.commands; nth++) this.send();
    }, BURST.everyMs);
  }

  /** Stops sending and waits for the last answer. */
  async stop(): Promise<void> {
    clearInterval(this.timer);
    this.timer = undefined;
    await until(() => this.answered + this.failures.length === this.sent, "all requests answered");
  }

  /** Waits for this many further answers. */
  async goOn(count: number): Promise<void> {
    const enough = this.answered + count;
    await until(() => this.answered >= enough || this.failures.length > 0, `${count} requests answered`);
  }

  private send(): void {
    const nth = this.sent++;
    const { message, onReply } = this.next(nth);
    const sentMs = performance.now();
    const onAnswer = (_tag: number, outcome: Outcome, bytes: Uint8Array): void => {
      this.longestMs = Math.max(this.longestMs, performance.now() - sentMs);
      if (outcome === Outcome.Replied && onReply(bytes)) this.answered++;
      else this.failures.push(`request ${nth}: outcome ${outcome}, ${Buffer.from(bytes).toString("hex")}`);
    };
    const owner = { principalId: 1, roles: Role.Trader };
    this.client.submit(owner, message, { timeoutMs: TIMEOUT_MS }, { onAnswer }, nth);
  }
}
