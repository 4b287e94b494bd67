import { createHash } from "node:crypto";
import { checksum } from "@lockstep/cluster/checksum";
import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import type { Protocol } from "@lockstep/domain/contract/protocol";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { Outcome } from "@lockstep/domain/contract/cluster-port";
import {
  encoders,
  OrderType,
  SelfTradePrevention,
  Side,
  TimeInForce,
} from "@lockstep/domain/exchange/exchange-messages";
import { DEVELOPER } from "@lockstep/host/node/developer";
import { LobsterAgreement, type LobsterCommand, type LobsterStep, type LobsterTop } from "./lobster.ts";

/** Time limit of a command. It is longer than a node's restart, after which commands in flight get their answers. */
const TIMEOUT_MS = 300_000;
const UNANSWERED_MAX = 4_096;
const PACE_INTERVAL_MS = 5;

export interface LobsterImportOptions {
  readonly client: ClusterClient;
  readonly exchange: Protocol;
  readonly marketId: number;
  readonly accountId: number;
  readonly steps: readonly LobsterStep[];
  /** Lines per second; undefined for the full speed of the cluster. */
  readonly rate: number | undefined;
  readonly onProgress: (answered: number) => void;
}

export interface LobsterImportResult {
  readonly messages: number;
  readonly commands: number;
  /** Number of rejected commands, by rejection. */
  readonly rejected: ReadonlyMap<string, number>;
  readonly trades: number;
  readonly seconds: number;
  /**
   * SHA-256 over all replies and events in order, without times. It is equal for every run, with or without failures.
   */
  readonly digest: string;
}

interface Top extends Omit<LobsterTop, "seconds"> {
  readonly position: number;
}

/**
 * Sends the messages of a LOBSTER file to a market, in order, and collects replies and events.
 * The client's session applies each command exactly once, however often nodes fail meanwhile.
 */
export class LobsterImport {
  private readonly buffer = new MessageBuffer();
  private readonly placeOrder = new encoders.PlaceOrder();
  private readonly amendOrder = new encoders.AmendOrder();
  private readonly cancelOrder = new encoders.CancelOrder();
  /** Number of steps processed so far. */
  private next = 0;
  /** Position of each step's command; 0 for a step without one. */
  private readonly positions: Float64Array;
  private readonly replies: Uint32Array;
  private readonly events = createHash("sha256");
  private readonly tops: Top[] = [];
  private commands = 0;
  private answered = 0;
  private readonly rejected = new Map<string, number>();
  private trades = 0;
  private failure: Error | undefined;
  private whenDone: () => void = () => {};
  private isPumping = false;
  private startedMs = 0;

  constructor(private readonly options: LobsterImportOptions) {
    this.positions = new Float64Array(options.steps.length);
    this.replies = new Uint32Array(options.steps.length);
  }

  /** @throws Error when the cluster refused a command for good */
  async run(): Promise<void> {
    this.startedMs = performance.now();
    const pace = setInterval(() => this.pump(), PACE_INTERVAL_MS);
    try {
      await new Promise<void>((resolve) => {
        this.whenDone = resolve;
        this.pump();
      });
    } finally {
      clearInterval(pace);
    }
    if (this.failure !== undefined) throw this.failure;
  }

  /** Takes an event of the exchange and ignores other markets and accounts. */
  onEvent(view: DataView, offset: number, position: number): void {
    const { exchange, marketId, accountId } = this.options;
    const message = exchange.at(view, offset);
    if (message === undefined) return;
    const event = message.decode(view, offset) as Record<string, number>;
    if (event["marketId"] !== marketId || (event["accountId"] ?? accountId) !== accountId) return;
    if (message.name === "TradeExecuted") this.trades++;
    if (message.name === "TopOfBookChanged") {
      this.tops.push({
        position,
        bid: event["bidPriceTicks"]!,
        bidLots: event["bidQuantityLots"]!,
        offer: event["offerPriceTicks"]!,
        offerLots: event["offerQuantityLots"]!,
      });
    }
    this.events.update(`${message.name} ${JSON.stringify({ ...event, timeUs: undefined })}\n`);
  }

  /** Summarizes the import. Call it after `run`, when the events of the commands have arrived. */
  result(): LobsterImportResult {
    const digest = createHash("sha256").update(this.replies).update(this.events.copy().digest());
    return {
      messages: this.options.steps.length,
      commands: this.commands,
      rejected: this.rejected,
      trades: this.trades,
      seconds: (this.doneMs - this.startedMs) / 1_000,
      digest: digest.digest("hex"),
    };
  }

  /** Compares the market's best prices after each message with the file's. */
  agreement(rows: readonly LobsterTop[]): LobsterAgreement {
    const agreement = new LobsterAgreement(rows);
    const none: Top = { position: 0, bid: 0, bidLots: 0, offer: 0, offerLots: 0 };
    let top = none;
    let next = 0;
    for (const [nth, { seconds }] of this.options.steps.entries()) {
      const position = this.positions[nth]!;
      while (next < this.tops.length && this.tops[next]!.position <= position) top = this.tops[next++]!;
      agreement.after({ ...top, seconds });
    }
    return agreement;
  }

  private doneMs = 0;

  private pump(): void {
    if (this.isPumping) return; // A submit may report a refusal synchronously.
    this.isPumping = true;
    const { steps, rate } = this.options;
    const due =
      rate === undefined ? steps.length : Math.floor(((performance.now() - this.startedMs) / 1_000) * rate);
    try {
      while (
        this.failure === undefined &&
        this.next < Math.min(due, steps.length) &&
        this.commands - this.answered < UNANSWERED_MAX
      ) {
        this.send(this.next++);
      }
    } catch (error) {
      this.failure = error as Error;
    }
    this.isPumping = false;
    const isOver = this.next === steps.length && this.answered === this.commands;
    if (!isOver && this.failure === undefined) return;
    this.doneMs = performance.now();
    this.whenDone();
  }

  private send(nth: number): void {
    const { command } = this.options.steps[nth]!;
    if (command === undefined) return;
    this.encode(command);
    this.commands++;
    this.options.client.submit(DEVELOPER, this.buffer.message(), { timeoutMs: TIMEOUT_MS }, this, nth);
  }

  /** Called by the client, once for each command. */
  onAnswer(nth: number, outcome: Outcome, bytes: Uint8Array, position: number): void {
    this.answered++;
    if (outcome !== Outcome.Replied) {
      const reason = new TextDecoder().decode(bytes);
      this.failure = new Error(
        `line ${this.options.steps[nth]!.line} may not have been applied (outcome ${outcome}): ${reason}`,
      );
    } else {
      const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
      const { exchange } = this.options;
      const answer = exchange.at(view, 0);
      if (answer?.kind === "rejection") {
        const { code } = answer.decode(view, 0) as { code: number };
        const label = exchange.rejection(code)?.label ?? String(code);
        this.rejected.set(label, (this.rejected.get(label) ?? 0) + 1);
      }
      this.positions[nth] = position;
      this.replies[nth] = checksum(bytes);
      this.options.onProgress(this.answered);
    }
    this.pump();
  }

  private encode(command: LobsterCommand): void {
    const { buffer } = this;
    const { accountId, marketId } = this.options;
    switch (command.kind) {
      case "place":
      case "take":
        this.placeOrder.claim(buffer).set({
          accountId,
          marketId,
          side: command.buy ? Side.Buy : Side.Sell,
          type: OrderType.Limit,
          timeInForce:
            command.kind === "take" ? TimeInForce.ImmediateOrCancel : TimeInForce.GoodTillCancelled,
          selfTradePrevention: SelfTradePrevention.None,
          postOnly: false,
          priceTicks: command.priceTicks,
          quantityLots: command.quantityLots,
          ...(command.kind === "place" ? { clientOrderId: command.clientOrderId } : {}),
        });
        return;
      case "amend": {
        const { clientOrderId, quantityLots } = command;
        this.amendOrder.claim(buffer).set({ accountId, clientOrderId, quantityLots });
        return;
      }
      case "cancel":
        this.cancelOrder.claim(buffer).set({ accountId, clientOrderId: command.clientOrderId });
    }
  }
}
