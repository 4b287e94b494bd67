import { Outcome } from "@lockstep/domain/contract/cluster-port";
import { encodeQueryReply } from "./frame-codec.ts";
import { Consistency, type QueryHeader } from "./frame.ts";
import { limits } from "../limits.ts";
import type { NodeState } from "../node/node-state.ts";
import type { ServedClient } from "./served-client.ts";
import { MESSAGE_HEADER_BYTES } from "../log/batches/batch.ts";
import type { PersonalData } from "../personal/personal-data.ts";
import type { QueryProgress } from "../state-machine/state-machine-queries.ts";

interface PendingQuery extends PendingRead {
  readonly client: ServedClient;
  readonly header: QueryHeader;
  /** Copy of the message. */
  readonly message: Uint8Array;
  readonly view: DataView;
  /** Next slice of a query that has begun. */
  rest?: () => QueryProgress;
}

/** Read that waits until everything is applied that was committed when it arrived. */
interface PendingRead {
  /** Index that must be applied; Infinity until the leader has named it. */
  index: number;
  /**
   * Number of the first request to the leader that covers this read; 0 before, and for a local query. The reply to a
   * later one is as good.
   */
  request: number;
  /** Time of the last request to the leader; -Infinity to send one at once. */
  askedMs: number;
}

/** Runs queries on the state, and asks the leader how much of the log they must see. */
export interface QueryHost {
  /** Asks the leader for the index up to which a linearizable read must see the log. */
  readIndex(request: number): void;
  runQuery(view: DataView, length: number, principalId: number, roles: number): QueryProgress;
  /** True while a new log has not yet raised a service beyond the versions that the build has retired. */
  awaitsActivation?(): boolean;
  /** True while the others have not confirmed what the node has made of the batches that it missed. */
  awaitsComparison?(): boolean;
  /** Undefined if no service has personal fields. */
  readonly personal?: Pick<PersonalData, "lacksKeysFor" | "keeper"> | undefined;
}

type QueryState = Pick<NodeState, "nowMs" | "appliedIndex" | "appliedPosition" | "haltedReason">;

const text = new TextEncoder();
const RETRY_MS = 500;

/**
 * Answers queries. A local one is answered at once, or when the position it names is applied. A linearizable one waits
 * until the leader has confirmed that it still leads, and until this node has applied everything that was committed
 * then. All queries that arrive in one turn share one such request, which is sent after they arrived.
 */
export class PendingQueries {
  private readonly nodeState: QueryState;
  private readonly host: QueryHost;
  /** True if there are more queries to answer: the next turn should come soon. */
  isBehind = false;
  private waiting: PendingQuery[] = [];
  private waitingForPresent: (PendingRead & { readonly onPresent: () => void })[] = [];
  /** Number of waiting queries by principal. */
  private readonly countOf = new Map<number, number>();
  private lastRequest: number;

  /**
   * @param startedUs start of this process by the wall clock. Requests to the leader are numbered from there: a late
   *   reply to one of the node's earlier process, which names an older state, is not taken for a reply to one of these
   */
  constructor(nodeState: QueryState, host: QueryHost, startedUs: number) {
    this.nodeState = nodeState;
    this.host = host;
    this.lastRequest = startedUs;
  }

  get isWaiting(): boolean {
    return this.waiting.length + this.waitingForPresent.length > 0;
  }

  add(client: ServedClient, header: QueryHeader, message: Uint8Array): void {
    if (this.waiting.length >= limits.queriesWaitingMax) {
      this.finish(client, header, Outcome.Overloaded, `${this.waiting.length} queries are already waiting`);
      return;
    }
    const ofPrincipal = this.countOf.get(header.principalId) ?? 0;
    if (ofPrincipal >= limits.queriesOfPrincipalMax) {
      this.finish(
        client,
        header,
        Outcome.Overloaded,
        `${ofPrincipal} queries of the principal are already waiting`,
      );
      return;
    }
    this.countOf.set(header.principalId, ofPrincipal + 1);
    const copy = new Uint8Array(message); // A Buffer's slice() would not copy.
    const isLocal = header.consistency === Consistency.Local;
    this.waiting.push({
      client,
      header,
      message: copy,
      view: new DataView(copy.buffer),
      index: isLocal ? 0 : Infinity,
      request: 0,
      askedMs: -Infinity,
    });
  }

  /** @param onPresent called once, when this node has applied everything that is committed now */
  whenPresent(onPresent: () => void): void {
    this.waitingForPresent.push({ onPresent, index: Infinity, request: 0, askedMs: -Infinity });
  }

  /** Requests an index for new linearizable queries, and again for those without a reply. Called once per turn. */
  ask(): void {
    if (!this.isWaiting) return;
    const { nowMs } = this.nodeState;
    // Each read has a time of its own: a stream of newer queries does not show that a lost request is under way.
    const unasked = this.reads.filter(
      ({ index, askedMs }) => index === Infinity && nowMs - askedMs > RETRY_MS,
    );
    if (unasked.length === 0) return;
    this.lastRequest++;
    for (const read of unasked) {
      if (read.request === 0) read.request = this.lastRequest;
      read.askedMs = nowMs;
    }
    this.host.readIndex(this.lastRequest);
  }

  /** Sends the requests again, because those to the previous leader may be lost. */
  onLeaderChanged(): void {
    for (const read of this.reads) read.askedMs = -Infinity;
  }

  private get reads(): readonly PendingRead[] {
    return this.waitingForPresent.length === 0 ? this.waiting : [...this.waiting, ...this.waitingForPresent];
  }

  /** Handles the reply of the leader. @param index 0 if the leadership was lost meanwhile */
  onReadIndex(request: number, index: number): void {
    if (request > this.lastRequest) return; // The request is of an earlier process, before the clock was set back.
    for (const read of this.reads) {
      const isAsked = read.request > 0 && read.request <= request;
      if (!isAsked || read.index !== Infinity) continue;
      if (index === 0) read.askedMs = -Infinity;
      else read.index = index;
    }
  }

  /**
   * Answers the queries that are ready, as many as a turn has time for. Called once per turn. A principal whose answers
   * took up the time goes behind the others.
   */
  answer(): void {
    this.isBehind = false;
    if (this.waitingForPresent.length > 0) this.tellPresent();
    if (this.waiting.length === 0) return;
    const { appliedIndex, appliedPosition, nowMs, haltedReason } = this.nodeState;
    const isEarly = this.host.awaitsActivation?.() === true || this.host.awaitsComparison?.() === true;
    const served = new Set<number>();
    let bytes = 0;
    let sliced: PendingQuery | undefined;
    this.waiting = this.waiting.filter((query) => {
      const { client, header } = query;
      if (client.closed) return false;
      if (haltedReason !== undefined) {
        this.finish(client, header, Outcome.Halted, haltedReason);
        return false;
      }
      if (header.deadlineMs !== 0 && nowMs > header.deadlineMs) {
        this.giveUp(query, appliedPosition);
        return false;
      }
      if (isEarly || query.index > appliedIndex || header.minPosition > appliedPosition) return true;
      if (
        query.message.length >= MESSAGE_HEADER_BYTES &&
        this.host.personal?.lacksKeysFor(query.view, 0) === true
      ) {
        const { failure } = this.host.personal.keeper;
        if (failure !== undefined) this.finish(client, header, Outcome.Overloaded, failure);
        return failure === undefined;
      }
      if (bytes >= limits.answeringBytesMax || (query.rest !== undefined && sliced !== undefined)) {
        this.isBehind = true;
        return true;
      }
      if (query.rest !== undefined) sliced = query;
      served.add(header.principalId);
      const sentBytes = this.run(query, appliedPosition);
      bytes += sentBytes ?? 0;
      if (sentBytes === undefined) this.isBehind = true;
      return sentBytes === undefined;
    });
    // However many searches run, a turn has one slice, and they take turns.
    const at = sliced === undefined ? -1 : this.waiting.indexOf(sliced);
    if (at >= 0) this.waiting.push(...this.waiting.splice(at, 1));
    this.countOf.clear();
    for (const { header } of this.waiting) {
      this.countOf.set(header.principalId, (this.countOf.get(header.principalId) ?? 0) + 1);
    }
    if (!this.isBehind) return;
    const isServed = ({ header }: PendingQuery): boolean => served.has(header.principalId);
    this.waiting = [...this.waiting.filter((query) => !isServed(query)), ...this.waiting.filter(isServed)];
  }

  private tellPresent(): void {
    const { appliedIndex } = this.nodeState;
    const reached = this.waitingForPresent.filter(({ index }) => index <= appliedIndex);
    this.waitingForPresent = this.waitingForPresent.filter(({ index }) => index > appliedIndex);
    for (const { onPresent } of reached) onPresent();
  }

  /** @returns the size of the answer in bytes; undefined if the query needs another slice */
  private run(query: PendingQuery, appliedPosition: number): number | undefined {
    const { header, client, view, message } = query;
    const reply =
      query.rest?.() ?? this.host.runQuery(view, message.byteLength, header.principalId, header.roles);
    if (typeof reply === "function") {
      query.rest = reply;
      return undefined;
    }
    client.send(encodeQueryReply(header.queryId, appliedPosition, Outcome.Replied, reply));
    return reply.byteLength;
  }

  /** Answers a query whose deadline has passed. */
  private giveUp({ client, header, index, rest }: PendingQuery, appliedPosition: number): void {
    const { minPosition } = header;
    if (index === Infinity) {
      this.finish(client, header, Outcome.NoLeader, "no leader confirmed the read in time");
    } else if (this.host.awaitsComparison?.() === true) {
      const reason = "this node is catching up, and has not yet compared its state with the others'";
      this.finish(client, header, Outcome.Overloaded, reason);
    } else if (minPosition > appliedPosition) {
      const reason = `position ${appliedPosition} is applied here, ${minPosition} is not yet`;
      this.finish(client, header, Outcome.Overloaded, reason);
    } else if (rest !== undefined) {
      this.finish(client, header, Outcome.Overloaded, "the search did not end in time: ask for it in pages");
    } else this.finish(client, header, Outcome.Overloaded, "it timed out in the queue");
  }

  private finish(client: ServedClient, header: QueryHeader, outcome: Outcome, reason: string): void {
    client.send(encodeQueryReply(header.queryId, 0, outcome, text.encode(reason)));
  }
}
