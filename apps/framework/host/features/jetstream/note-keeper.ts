import { setTimeout as delay } from "node:timers/promises";
import type { Logger } from "@lockstep/cluster/node/ports";
import type { RunningNode } from "@lockstep/cluster/node/start-node";
import type { NoteCopies } from "./note-copies.ts";

const SEND_MS = 1_000;
/** Servers that are down must not hold up a stop. */
const STOP_MS_MAX = 1_000;

/** Sends a node's notes to the log's servers while it is the writer. */
export class NoteKeeper {
  problem: string | undefined;
  private readonly timer: NodeJS.Timeout;
  /** Index up to which the servers have the notes; undefined if another node may have sent more. */
  private sentIndex: number | undefined;
  private sending: Promise<void> | undefined;

  constructor(
    private readonly copies: NoteCopies,
    private readonly running: Pick<RunningNode, "node" | "notes">,
    private readonly logger: Logger,
  ) {
    this.timer = setInterval(() => this.look(), SEND_MS).unref();
  }

  /** Sends the rest, writer or not: the whole cluster may be stopping. Call it before the node closes its log. */
  async stop(): Promise<void> {
    clearInterval(this.timer);
    await Promise.race([this.sendRest(), delay(STOP_MS_MAX, undefined, { ref: false })]);
  }

  private async sendRest(): Promise<void> {
    await this.sending;
    if (!this.running.node.nodeState.isUnfitToLead) await this.send();
  }

  private look(): void {
    if (this.sending !== undefined) return;
    if (this.running.node.nodeState.isLeader) {
      this.sending = this.send().finally(() => (this.sending = undefined));
    } else this.problem = this.sentIndex = undefined;
  }

  private async send(): Promise<void> {
    const { node, notes } = this.running;
    const { appliedIndex } = node.applier.machine;
    try {
      this.sentIndex ??= await this.copies.lastIndex();
      await this.copies.send({ log: node.log, notes }, this.sentIndex, appliedIndex);
      this.sentIndex = Math.max(this.sentIndex, appliedIndex);
      this.problem = undefined;
    } catch (error) {
      if (this.problem === undefined) {
        this.logger.warn({ error: String(error) }, "could not copy the reply digests");
      }
      this.problem = `could not copy the reply digests: ${String(error)}`;
      this.sentIndex = undefined;
    }
  }
}
