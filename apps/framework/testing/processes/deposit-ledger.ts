import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { AccountsClient, decoders, encoders } from "@lockstep/domain/accounts/accounts-messages";
import { Role } from "@lockstep/domain/contract/context";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { type AnswerListener, Outcome, type Subscription } from "@lockstep/domain/contract/cluster-port";
import { accepted, ClusterChannel } from "@lockstep/host/cluster-channel";
import { pause, until } from "../until.ts";

const OPERATOR = { principalId: 1, roles: Role.Operator };
const REJECTED_TEMPLATE_ID = 65_535;
const STEP_MAX = 65_535;
const TIMEOUT_MS = 120_000;
const SEND_EVERY_MS = 5;
/** Time without new events after which missing ones count as lost; only a ledger with a problem waits that long. */
const QUIET_SECONDS = 60;
/** Duplicates may arrive after the last deposit. */
const DOUBLES_SECONDS = 0.2;

type Fate = "waiting" | "acknowledged" | "refused" | "unknown";

/** Account that receives the deposits. */
export interface CountedAccount {
  readonly accountId: number;
  readonly assetId: number;
}

export interface LedgerOptions {
  /** Time-out of each deposit. */
  readonly timeoutMs?: number;
  readonly sendEveryMs?: number;
  /** Counts the answers of all clients of a test. */
  readonly tally?: {
    acknowledge(isQuery: boolean): void;
    fail(isUnknown: boolean, reason: string): void;
  };
}

/** Comparison of a ledger with a node's books. */
export interface LedgerCount {
  readonly sent: number;
  readonly acknowledged: number;
  /** Acknowledged deposits that the books lack. */
  readonly lost: number;
  /** Deposits that the books have more than once. */
  readonly appliedTwice: number;
  readonly rejected: number;
  /** Deposits that the client gave up without an answer. */
  readonly unknown: number;
  /** Deposits in the books that were not acknowledged. */
  readonly unasked: number;
}

/** True if a command with this outcome may have been applied, or may still be. */
export function isOpen(outcome: Outcome): boolean {
  return outcome === Outcome.Unknown || outcome === Outcome.Halted;
}

/**
 * Deposits into one account, the nth of n cents, with their outcomes, recorded outside of the cluster. The
 * amount in an event identifies its deposit, so that a node's events show how often each was applied.
 */
export class DepositLedger implements AnswerListener {
  readonly accountId: number;
  acknowledged = 0;
  refused = 0;
  unknown = 0;
  acknowledgedAmount = 0;
  /** Reasons of deposits that were not acknowledged. */
  readonly failures: string[] = [];
  /** Monotonic time of the last acknowledged deposit. */
  acknowledgedMs: number = -Infinity;
  /** Longest time without an acknowledged deposit, since it was last set to 0. */
  gapMsMax = 0;
  /** Longest wait for one answer, since it was last set to 0. */
  latencyMsMax = 0;
  private readonly assetId: number;
  private readonly client: ClusterClient;
  private readonly options: LedgerOptions;
  private readonly message = new MessageBuffer();
  private readonly deposit = new encoders.Deposit();
  /** Outcomes by amount. */
  private readonly fates: Fate[] = ["refused"];
  private readonly sentMs: number[] = [0];
  private timer: NodeJS.Timeout | undefined;

  constructor(client: ClusterClient, { accountId, assetId }: CountedAccount, options: LedgerOptions = {}) {
    this.client = client;
    this.accountId = accountId;
    this.assetId = assetId;
    this.options = options;
  }

  /** Creates the ledger's account through the tested cluster. */
  static async open(client: ClusterClient, options?: LedgerOptions): Promise<DepositLedger> {
    const channel = new ClusterChannel({
      port: client,
      caller: OPERATOR,
      protocols: [],
      timeoutMs: TIMEOUT_MS,
    });
    const accounts = new AccountsClient(channel);
    const { assetId } = accepted(await accounts.createAsset({ code: "USD", decimals: 2 }));
    const { accountId } = accepted(await accounts.openAccount({ ownerPrincipalId: 1 }));
    return new DepositLedger(client, { accountId, assetId }, options);
  }

  /** Number of deposits sent; their amounts are 1 to this number. */
  get sent(): number {
    return this.fates.length - 1;
  }

  get sentAmount(): number {
    return (this.sent * (this.sent + 1)) / 2;
  }

  get unanswered(): number {
    return this.sent - this.acknowledged - this.refused - this.unknown;
  }

  /** Sends one more deposit. */
  send(): void {
    const amount = this.fates.push("waiting") - 1;
    this.sentMs.push(performance.now());
    const { deposit, message, accountId, assetId, options } = this;
    deposit.claim(message);
    deposit.accountId = accountId;
    deposit.assetId = assetId;
    deposit.amount = amount;
    const { timeoutMs = TIMEOUT_MS } = options;
    this.client.submit(OPERATOR, message.message(), { timeoutMs }, this, amount);
  }

  /** Sends deposits at a steady rate, whatever the answers are. */
  startSending(): void {
    this.timer = setInterval(() => this.send(), this.options.sendEveryMs ?? SEND_EVERY_MS);
  }

  /** Stops sending and waits for the last answer. */
  async stopSending(): Promise<void> {
    clearInterval(this.timer);
    await this.settled();
  }

  settled(): Promise<void> {
    return until(() => this.unanswered === 0, "all deposits answered");
  }

  onAnswer(amount: number, outcome: Outcome, bytes: Uint8Array): void {
    const { tally } = this.options;
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    if (outcome === Outcome.Replied && view.getUint16(2, true) !== REJECTED_TEMPLATE_ID) {
      const nowMs = performance.now();
      this.fates[amount] = "acknowledged";
      this.acknowledged++;
      this.acknowledgedAmount += amount;
      this.gapMsMax = Math.max(this.gapMsMax, nowMs - this.acknowledgedMs);
      this.latencyMsMax = Math.max(this.latencyMsMax, nowMs - this.sentMs[amount]);
      this.acknowledgedMs = nowMs;
      tally?.acknowledge(false);
      return;
    }
    const isUnknown = isOpen(outcome);
    const reason = outcome === Outcome.Replied ? "rejected" : new TextDecoder().decode(bytes);
    this.fates[amount] = isUnknown ? "unknown" : "refused";
    if (isUnknown) this.unknown++;
    else this.refused++;
    this.failures.push(`${amount}: outcome ${outcome}, ${reason}`);
    tally?.fail(isUnknown, reason);
  }

  /** Reads the books of the node that `reader` is connected to, from the beginning. */
  async recount(reader: ClusterClient): Promise<DepositEvents> {
    const events = new DepositEvents(reader, this.accountId, this.sent);
    await this.complete(events);
    return events;
  }

  /** Waits for the events of all acknowledged deposits, as long as new ones arrive, and closes the subscription. */
  async complete(events: DepositEvents): Promise<void> {
    let seen = -1;
    let quietMs = performance.now();
    while (!events.hasGap && !this.isComplete(events)) {
      if (events.seen !== seen) quietMs = performance.now();
      seen = events.seen;
      if (performance.now() - quietMs > QUIET_SECONDS * 1_000) break;
      await pause(0.02);
    }
    await pause(DOUBLES_SECONDS);
    events.close();
  }

  /** Lists the differences between the deposits and a node's events. @param source of the events */
  compare(events: DepositEvents, source: string): string[] {
    const lost = this.amounts((fate, count) => fate === "acknowledged" && count === 0, events);
    const twice = this.amounts((_, count) => count > 1, events);
    const refused = this.amounts((fate, count) => fate === "refused" && count > 0, events);
    const problems: string[] = [];
    const note = (amounts: readonly number[], what: string): void => {
      if (amounts.length === 0) return;
      problems.push(`${source}: ${amounts.length} deposits ${what}: ${some(amounts)}`);
    };
    note(lost, "were acknowledged and are not there");
    note(twice, "were applied more than once");
    note(refused, "were refused and are there");
    note(events.strangers, "were never sent and are there");
    return problems;
  }

  /** Recounts and compares. @throws Error if the node no longer has its first events */
  async problems(reader: ClusterClient): Promise<string[]> {
    const events = await this.recount(reader);
    if (events.hasGap) throw new Error("the node has lost its first events");
    return this.compare(events, "its books");
  }

  count(events: DepositEvents): LedgerCount {
    const { sent, acknowledged, refused: rejected, unknown } = this;
    const lost = this.amounts((fate, count) => fate === "acknowledged" && count === 0, events).length;
    const appliedTwice = this.amounts((_, count) => count > 1, events).length;
    const unasked = this.amounts((fate, count) => fate !== "acknowledged" && count > 0, events).length;
    return { sent, acknowledged, lost, appliedTwice, rejected, unknown, unasked };
  }

  private isComplete(events: DepositEvents): boolean {
    if (events.seen < this.acknowledged) return false;
    return this.fates.every((fate, amount) => fate !== "acknowledged" || events.timesOf(amount) > 0);
  }

  private amounts(isIt: (fate: Fate, count: number) => boolean, events: DepositEvents): number[] {
    return this.fates.flatMap((fate, amount) => (isIt(fate, events.timesOf(amount)) ? [amount] : []));
  }
}

/** Counts each deposit in the events of a cluster, as one subscriber receives them from the beginning on. */
export class DepositEvents {
  private readonly times: number[] = [];
  private readonly changed = new decoders.BalanceChanged();
  private readonly subscription: Subscription;
  private readonly accountId: number;
  private readonly amountMax: number;
  /** True if events were missed, so that a missing deposit proves nothing. */
  hasGap = false;
  /** Number of different deposits. */
  seen = 0;

  /** @param amountMax highest amount sent, for a reader that starts after the end */
  constructor(reader: ClusterClient, accountId: number, amountMax: number = Infinity) {
    this.accountId = accountId;
    this.amountMax = amountMax;
    this.subscription = reader.subscribe(
      { position: 0, step: STEP_MAX },
      {
        onEvent: (view, offset) => this.onEvent(view, offset),
        onResync: () => (this.hasGap = true),
      },
    );
  }

  timesOf(amount: number): number {
    return this.times[amount] ?? 0;
  }

  get strangers(): number[] {
    return this.times.flatMap((count, amount) => (count > 0 && amount > this.amountMax ? [amount] : []));
  }

  close(): void {
    this.subscription.close();
  }

  private onEvent(view: DataView, offset: number): void {
    if (view.getUint16(offset + 4, true) !== accountsContract.schemaId) return;
    if (view.getUint16(offset + 2, true) !== decoders.BalanceChanged.templateId) return;
    const { accountId, amount } = this.changed.wrap(view, offset);
    if (accountId !== this.accountId) return;
    if (this.timesOf(amount) === 0) this.seen++;
    this.times[amount] = this.timesOf(amount) + 1;
  }
}

function some(amounts: readonly number[]): string {
  return amounts.length > 5 ? `${amounts.slice(0, 5).join(", ")} …` : amounts.join(", ");
}
