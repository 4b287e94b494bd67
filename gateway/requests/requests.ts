import type { Protocol } from "@lockstep/domain/contract/protocol";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import type { KeyLimits, LimitedCaller } from "../access/key-limits.ts";
import { RequestRights } from "../access/request-rights.ts";
import type { PendingAnswers, AnswerHandler } from "./pending-answers.ts";
import {
  type ClusterPort,
  type HistoryDelay,
  type LeaderState,
  Outcome,
  type QueryOptions,
  type RunCommand,
  type RunListener,
  type SubmitOptions,
} from "../cluster-port.ts";
import type { ChainedSequence } from "./command-chain.ts";
import { type CommandIdentity, holdPlace, idempotencyHashes } from "./idempotency.ts";
import type { GatewayLimits } from "../limits.ts";
import { PendingRun } from "./pending-run.ts";
import { Problem } from "../problem.ts";

export interface RequestsOptions {
  readonly protocols: readonly Protocol[];
  readonly logger?: { warn(details: object, message: string): void };
  readonly limits: GatewayLimits;
  /** True to take writes on every node, and leave it to the port to find the leader. */
  readonly forward: boolean;
  /** Returns milliseconds that never go back. */
  readonly monotonicNow: () => number;
  /** Returns the handler that gets the answer to a query first; mostly the query's own. */
  readonly beforeAnswer?: (caller: LimitedCaller, query: Uint8Array, handler: AnswerHandler) => AnswerHandler;
}

/** Commands that a client has sent together. */
export interface CommandRun {
  readonly view: DataView;
  /** At least one; their numbers rise. */
  readonly commands: readonly RunCommand[];
  /** Identity of the first command. If that is a place in a session, the others follow it there; else they have none. */
  readonly identity: CommandIdentity | undefined;
}

/** Submits commands and queries to the cluster and returns their answers to the requests. */
export class Requests {
  readonly #port: ClusterPort;
  readonly #pendingAnswers: PendingAnswers;
  readonly #options: RequestsOptions;
  readonly #answerTimeoutMs: number;
  readonly #rights: RequestRights;
  readonly #plainOptions: { readonly timeoutMs: number };

  constructor(port: ClusterPort, pendingAnswers: PendingAnswers, options: RequestsOptions) {
    const { requestTimeoutMs, answerGraceMs } = options.limits;
    this.#port = port;
    this.#pendingAnswers = pendingAnswers;
    this.#options = options;
    this.#rights = new RequestRights(
      options.protocols,
      (schemaId) => port.status().olderVersions?.[schemaId],
    );
    this.#answerTimeoutMs = requestTimeoutMs + answerGraceMs;
    this.#plainOptions = { timeoutMs: requestTimeoutMs };
  }

  /**
   * Returns the address of the leader's gateway for writes that this one does not take; `undefined` if it takes them,
   * or the address is unknown.
   *
   * @param forward true if the client wants this node to pass the command on
   */
  redirectUrl(forward: boolean): string | undefined {
    if (forward || this.#options.forward) return undefined;
    const { role, leaderGatewayUrl } = this.#port.status();
    return role === "leader" || role === "none" ? undefined : leaderGatewayUrl;
  }

  /**
   * Sends a command. One that the caller's key may not send goes into the log without a role: the service refuses it,
   * and the log shows the attempt.
   *
   * @param message copied before this returns
   * @param identity a key that `checkIdempotencyKey` has checked, a signature, or a sequence number
   * @param content what a retry with the same key must repeat; by default the message
   */
  submit(
    caller: LimitedCaller,
    message: Uint8Array,
    identity: CommandIdentity | undefined,
    handler: AnswerHandler,
    content: Uint8Array = message,
  ): void {
    const { limits, principalId } = caller;
    if (limits !== undefined) {
      const refusal = this.#rights.refusal(limits, message);
      if (refusal?.isForRoles === false) return this.#refuse(caller, refusal.reason, handler);
      if (refusal === undefined) {
        return this.submit({ principalId, roles: limits.roles }, message, identity, handler, content);
      }
      // Without its identity: a key that may only read must not use up the share of its principal.
      return this.submit(
        { principalId, roles: 0 },
        message,
        undefined,
        new ForbiddenAnswer(handler, refusal.reason),
      );
    }
    const tag = this.#open(principalId, handler);
    if (tag === undefined) return holdPlace(identity);
    const options = this.#optionsOf(principalId, content, identity);
    this.#port.submit(caller, message, options, this.#pendingAnswers, tag);
  }

  /**
   * Sends commands as `submit` would one after the other. Hot path.
   *
   * @param listener called exactly once for each command, with its index as the tag
   */
  submitRun(caller: LimitedCaller, run: CommandRun, listener: RunListener): void {
    const { view, commands, identity } = run;
    const sequence = typeof identity === "object" && "sessionHash" in identity ? identity : undefined;
    if (sequence !== undefined && this.#submitTogether(caller, run, sequence, listener)) return;
    for (const [index, { number, offset, length }] of commands.entries()) {
      this.submit(
        caller,
        bytesAt(view, offset, length),
        index === 0 ? identity : sequence && { ...sequence, number },
        {
          onAnswer: (outcome, bytes, position) =>
            listener.onRunAnswer(index, outcome, viewOf(bytes), 0, bytes.length, position),
        },
      );
    }
  }

  query(caller: LimitedCaller, message: Uint8Array, read: ReadOptions, handler: AnswerHandler): void {
    const { limits, principalId } = caller;
    if (limits !== undefined) {
      const refusal = this.#rights.refusal(limits, message);
      if (refusal !== undefined) return this.#refuse(caller, refusal.reason, handler);
      const answer = this.#rights.isCheckedByReply(limits, message)
        ? this.#ofOwnAccounts(limits, handler)
        : handler;
      return this.query({ principalId, roles: limits.roles }, message, read, answer);
    }
    const tag = this.#open(principalId, this.#options.beforeAnswer?.(caller, message, handler) ?? handler);
    if (tag === undefined) return;
    this.#port.query(caller, message, { ...read, ...this.#plainOptions }, this.#pendingAnswers, tag);
  }

  /** Runs a query on the leader's state. @returns undefined if the limits of the caller's key need `query` */
  read(state: LeaderState, caller: LimitedCaller, message: Uint8Array): Uint8Array | undefined {
    const { limits, principalId } = caller;
    const rights = this.#rights;
    if (limits && (rights.refusal(limits, message) || rights.isCheckedByReply(limits, message))) {
      return undefined;
    }
    return state.query(viewOf(message), 0, message.length, principalId, (limits ?? caller).roles);
  }

  /** @returns false, with nothing done, unless the port takes runs and nothing stands in the way of any command */
  #submitTogether(
    caller: LimitedCaller,
    { view, commands }: CommandRun,
    { sessionHash, number, acknowledged, chain }: ChainedSequence,
    listener: RunListener,
  ): boolean {
    const port = this.#port;
    const { principalId, limits } = caller;
    if (port.submitRun === undefined || chain === undefined) return false;
    if (limits !== undefined) {
      const isRefused = ({ offset, length }: RunCommand): boolean =>
        this.#rights.refusal(limits, bytesAt(view, offset, length)) !== undefined;
      if (commands.some(isRefused)) return false;
    }
    const pending = new PendingRun(commands.length, listener, () => this.#pendingAnswers.release(tag!));
    const tag = this.#pendingAnswers.open(pending, this.#deadlineMs(), principalId, commands.length);
    if (tag === undefined) return false;
    const run = { sessionHash, acknowledged, after: chain.predecessorOf(number), view, commands };
    const sender = { principalId, roles: (limits ?? caller).roles };
    const isTaken = port.submitRun(sender, run, this.#plainOptions.timeoutMs, pending);
    if (isTaken) chain.add(commands.at(-1)!.number);
    else this.#pendingAnswers.release(tag);
    return isTaken;
  }

  #deadlineMs(): number {
    return this.#options.monotonicNow() + this.#answerTimeoutMs;
  }

  #optionsOf(principalId: number, content: Uint8Array, identity: CommandIdentity | undefined): SubmitOptions {
    if (identity === undefined) return this.#plainOptions;
    const { timeoutMs } = this.#plainOptions;
    if (typeof identity === "string") {
      return { timeoutMs, idempotency: idempotencyHashes(principalId, identity, content) };
    }
    if ("sessionHash" in identity) {
      const { sessionHash, number, acknowledged, chain, idempotencyKey } = identity;
      if (chain === undefined) return { timeoutMs, sequence: identity };
      const sequence = { sessionHash, number, acknowledged, after: chain.add(number), chain };
      if (idempotencyKey === undefined) return { timeoutMs, sequence };
      return { timeoutMs, sequence, idempotency: idempotencyHashes(principalId, idempotencyKey, content) };
    }
    const { keyHash, contentHash } = idempotencyHashes(principalId, identity.key, content);
    if (this.#port.status().hasClientSessions !== true) {
      return { timeoutMs, idempotency: { keyHash, contentHash } };
    }
    // The last copy that a gateway accepts may wait for its time-out before it is sequenced.
    const neededMs = identity.validMs + timeoutMs + CLOCKS_APART_MS;
    return { timeoutMs, idempotency: { keyHash, contentHash, neededMs } };
  }

  /** Passes on only the part of a reply that is about the key's accounts. */
  #ofOwnAccounts(limits: KeyLimits, handler: AnswerHandler): AnswerHandler {
    return {
      onAnswer: (outcome, bytes, position) => {
        const visible = outcome === Outcome.Replied ? this.#rights.visiblePart(limits, bytes) : bytes;
        if (visible !== undefined) handler.onAnswer(outcome, visible, position);
        else handler.onAnswer(Outcome.Forbidden, Buffer.from(limits.lackOfAccount(undefined)!), position);
      },
    };
  }

  /** Refuses a request that has no place in the log. */
  #refuse({ principalId }: LimitedCaller, reason: string, handler: AnswerHandler): void {
    this.#options.logger?.warn({ principalId, reason }, "rejected a request from a key");
    handler.onAnswer(Outcome.Forbidden, Buffer.from(reason), 0);
  }

  /** @returns `undefined` when too many requests are in flight; the handler has the answer then */
  #open(principalId: number, handler: AnswerHandler): number | undefined {
    const tag = this.#pendingAnswers.open(handler, this.#deadlineMs(), principalId);
    if (tag === undefined) handler.onAnswer(Outcome.Overloaded, NOTHING, 0);
    return tag;
  }
}

/** Gives the client the reason for which its key was refused, in place of the service's refusal. */
class ForbiddenAnswer implements AnswerHandler {
  readonly #handler: AnswerHandler;
  readonly #reason: string;

  constructor(handler: AnswerHandler, reason: string) {
    this.#handler = handler;
    this.#reason = reason;
  }

  onAnswer(outcome: Outcome, bytes: Uint8Array, position: number): void {
    if (outcome !== Outcome.Replied) this.#handler.onAnswer(outcome, bytes, position);
    else this.#handler.onAnswer(Outcome.Forbidden, Buffer.from(this.#reason), position);
  }
}

/** Makes a window on a part of a view. */
export function bytesAt(view: DataView, offset: number, length: number): Uint8Array {
  return new Uint8Array(view.buffer, view.byteOffset + offset, length);
}

export type ReadOptions = Omit<QueryOptions, "timeoutMs">;

/** Makes the error for an outcome without a reply. It states clearly when the outcome is unknown. */
export function outcomeProblem(
  outcome: Exclude<Outcome, 0>,
  reason: Uint8Array,
  kind: "command" | "query",
  hasIdempotencyKey: boolean,
): Problem {
  const detail = Buffer.from(reason.buffer, reason.byteOffset, reason.byteLength).toString();
  const nothing = kind === "command" ? "Nothing was applied. " : "";
  switch (outcome) {
    case Outcome.NoLeader:
      return new Problem("NO_LEADER", `${nothing}Retry after a moment. ${detail}`.trim());
    case Outcome.Overloaded:
      return new Problem("OVERLOADED", `${nothing}Retry after a moment. ${detail}`.trim());
    case Outcome.Invalid:
      return new Problem("INVALID_MESSAGE", `${kind === "command" ? "Nothing was applied: " : ""}${detail}`);
    case Outcome.Halted:
      return new Problem("HALTED", detail === "" ? "The state machine is halted." : detail);
    case Outcome.OutOfSpace:
      return new Problem("OUT_OF_SPACE", `${nothing}${detail}`.trim());
    case Outcome.Forbidden:
      return new Problem("FORBIDDEN", detail);
    case Outcome.HistoryBehind:
      return behindProblem(JSON.parse(detail) as HistoryDelay);
    case Outcome.Unknown:
      if (kind === "query") {
        return new Problem(
          "TIMED_OUT",
          `The query was not answered in time. ${detail || "Retry the query."}`,
        );
      }
      return new Problem(
        "OUTCOME_UNKNOWN",
        hasIdempotencyKey
          ? "The command may have been applied, or may be later. A retry with the same Idempotency-Key is safe, as is one with the same sequence number: it is applied once and gets the first answer."
          : "The command may have been applied, or may be later. It had no Idempotency-Key: query its outcome before you send it again.",
        { retrySafe: hasIdempotencyKey },
      );
  }
}

function behindProblem(delay: HistoryDelay): Problem {
  const { position, behindCommands, behindSeconds } = delay;
  const seconds = behindSeconds === undefined ? "" : ` (${behindSeconds} s)`;
  return new Problem(
    "HISTORY_BEHIND",
    `The history is ${behindCommands} commands${seconds} behind: it has rows up to position ${position}. ` +
      "Retry later, or read the rows that it has with consistency=local.",
    { ...delay },
  );
}

/** Allowance for the difference between the clocks of two gateways, which follow those of the majority. */
const CLOCKS_APART_MS = 4_000;
const NOTHING = new Uint8Array(0);
