import { PendingAnswers } from "./pending-answers.ts";
import { Catalog, type ChannelEntry, type RequestEntry } from "../catalog.ts";
import { type Caller, type ClusterPort, type LeaderState, Outcome } from "../cluster-port.ts";
import { EventHub } from "../events/event-hub.ts";
import { checkIdempotencyKey, type SignatureKey } from "./idempotency.ts";
import type { GatewayLimits } from "../limits.ts";
import { Problem, RejectedError } from "../problem.ts";
import { RejectionTexts } from "./rejection-texts.ts";
import { LINEARIZABLE } from "./request-options.ts";
import { outcomeProblem, type ReadOptions, Requests, type RequestsOptions } from "./requests.ts";
import type { RequestObserver } from "../telemetry/observed-requests.ts";
import { withWordedRejections } from "./listed-rejections.ts";

/** Caller of a page that takes no key: it may send the queries that are open to every caller. */
export const ANONYMOUS: Caller = { principalId: 0, roles: 0 };

export interface Reply {
  /** Name such as `order-placed`. */
  readonly name: string;
  /** Body in the same JSON as over HTTP. */
  readonly body: Readonly<Record<string, unknown>>;
  /** Position at which the command was applied, or that the state had reached when it answered the query. */
  readonly position: number;
}

/** Log with its events, and requests for snapshots of the state that they change. */
export interface GatewayLog {
  readonly hub: EventHub;
  readonly requests: Requests;
}

/** Cluster behind a gateway, as routes use it: `app.cluster`. */
export class GatewayCluster {
  readonly port: ClusterPort;
  /** Undefined if no node runs in this process. */
  readonly leaderState: (() => LeaderState | undefined) | undefined;
  /** Contracts that are served, by the names that URLs use. */
  readonly catalog: Catalog;
  /** Sends requests as SBE messages, without a promise for each. */
  readonly requests: Requests;
  /** Events of the contracts' channels. */
  readonly hub: EventHub;
  readonly pendingAnswers: PendingAnswers;
  readonly rejectionTexts: RejectionTexts;
  readonly #options: ClusterOptions;
  /** Logs of a partitioned cluster that were used so far. */
  readonly #logs = new Map<ClusterPort, GatewayLog>();

  constructor(options: ClusterOptions) {
    const { port, protocols, limits } = options;
    this.#options = {
      ...options,
      beforeAnswer: (caller, query, handler) => withWordedRejections(this, caller, query, handler),
    };
    this.port = port;
    this.leaderState = options.leaderState;
    this.catalog = new Catalog(protocols);
    this.pendingAnswers = new PendingAnswers(limits.requestsInFlightMax);
    const { hub, requests } = this.#logOf(port);
    this.hub = hub;
    this.requests = requests;
    this.rejectionTexts = new RejectionTexts(
      async (caller, path, fields) =>
        (await this.query(caller ?? ANONYMOUS, path, fields, { consistency: "local", skipsHistory: true }))
          .body,
      options.logger,
    );
  }

  get limits(): GatewayLimits {
    return this.#options.limits;
  }

  /** Returns the logs that have events of this key of a channel: one, unless several partitions have some. */
  logsOf(channel: ChannelEntry, key: string): readonly GatewayLog[] {
    return (this.port.logsOf?.(channel, key) ?? [this.port]).map((port) => this.#logOf(port));
  }

  close(): void {
    for (const { hub } of this.#logs.values()) hub.close();
  }

  /**
   * Sends a command, from any node, and waits until it is applied.
   *
   * @param caller `request.principal` on a route with `app.authenticate`
   * @param name path such as `exchange.place-order`
   * @param body fields in their JSON form
   * @param idempotencyKey makes a retry safe: a command with the same key gets the first reply
   * @throws RejectedError, Problem or ContractError; if a route does not catch it, the answer is that of the contract's
   *   own routes
   */
  async send(
    caller: Caller | undefined,
    name: string,
    body = {},
    idempotencyKey?: string | SignatureKey,
  ): Promise<Reply> {
    const entry = this.catalog.request("command", name);
    if (typeof idempotencyKey === "string") checkIdempotencyKey(idempotencyKey);
    return this.#ask(entry, idempotencyKey !== undefined, (handler) =>
      this.requests.submit(known(caller), entry.encode(body), idempotencyKey, handler),
    ).catch(async (error: unknown) => {
      if (!(error instanceof RejectedError)) throw error;
      throw new RejectedError(
        await new Promise((resolve) =>
          this.rejectionTexts.explain(error.problem, entry, body, known(caller), resolve),
        ),
      );
    });
  }

  /** Sends a query, with the same parameters as `send`. */
  async query(
    caller: Caller | undefined,
    name: string,
    body = {},
    read: ReadOptions = LINEARIZABLE,
  ): Promise<Reply> {
    const entry = this.catalog.request("query", name);
    return this.#ask(entry, false, (handler) =>
      this.requests.query(known(caller), entry.encode(body), read, handler),
    );
  }

  #logOf(port: ClusterPort): GatewayLog {
    let log = this.#logs.get(port);
    if (log === undefined) {
      const hub = new EventHub(port, this.catalog, this.limits.recentEventsMax);
      log = { hub, requests: new Requests(port, this.pendingAnswers, this.#options) };
      this.#logs.set(port, log);
    }
    return log;
  }

  #ask(
    { kind }: RequestEntry,
    hasIdempotencyKey: boolean,
    send: (handler: { onAnswer(outcome: Outcome, bytes: Uint8Array, position: number): void }) => void,
  ): Promise<Reply> {
    // A route's queries are details of its work; its command is what became of the request.
    const observation = kind === "command" ? this.#options.observer?.active : undefined;
    return new Promise((resolve, reject) => {
      const onAnswer = (outcome: Outcome, bytes: Uint8Array, position: number): void => {
        if (outcome !== Outcome.Replied) {
          return reject(outcomeProblem(outcome, bytes, kind, hasIdempotencyKey));
        }
        try {
          const answer = this.catalog.answer(bytes);
          if (observation !== undefined) {
            const code = answer.kind === "reply" ? undefined : answer.problem.code;
            Object.assign(observation, { position, isCommand: true, code });
          }
          if (answer.kind === "reply") resolve({ name: answer.name, body: answer.body, position });
          else reject(new RejectedError(answer.problem));
        } catch (error) {
          reject(error as Error);
        }
      };
      send({ onAnswer });
    });
  }
}

export interface ClusterOptions extends RequestsOptions {
  readonly port: ClusterPort;
  readonly leaderState?: () => LeaderState | undefined;
  readonly observer?: RequestObserver;
}

function known(caller: Caller | undefined): Caller {
  if (caller === undefined) throw new Problem("UNAUTHENTICATED", "The request carries no key.");
  return caller;
}
