import type { ChangeRequest, OrderEvent } from "./event-report.ts";
import type { OrderReference, Terms } from "./order-terms.ts";

/** Request that the report of an event will answer. */
export interface PendingRequest {
  readonly clientId: string;
  /** Terms of a new order, some of which its events do not have. */
  readonly terms?: Terms | undefined;
  /** TimeInForce of a new order, as the client has sent it. */
  readonly timeInForce?: string | undefined;
  /** Symbol and Side of the order. */
  readonly symbol: string;
  readonly side: string;
  readonly change?: PendingChange | undefined;
  /** Request that placed the order of a change, if that had no report yet. */
  readonly placement?: PendingRequest | undefined;
  /** Called once if the exchange has replied, and its event is late. */
  onLate?(): void;
  /** @param isReported false if the exchange has carried out the request, and no event has followed */
  onEnd(isReported: boolean): void;
}

export interface PendingChange extends ChangeRequest {
  readonly order: OrderReference;
  /** Tells whether the exchange has carried out the request; by a promise until it has answered. */
  isDone(): Promise<boolean> | boolean;
}

export type Cause = Promise<PendingChange | undefined> | PendingChange | undefined;

interface Entry {
  readonly request: PendingRequest;
  /** Number of the account's replies before the request was sent, and with its own; 0 until that arrives. */
  readonly repliesBefore: number;
  replyNumber: number;
  /** Time at which a sweep has first seen the reply. */
  doneAtMs: number | undefined;
  isLate: boolean;
}

/** Time without any event after which a request that the exchange has carried out will get none. */
const SILENCE_MS_MAX = 30_000;
const NO_CHANGES: readonly PendingChange[] = [];

/**
 * Requests of an account between their sending and their reports. They count as unanswered, so that the client sends them
 * to the next gateway again: only the requests have the ids that their reports must name.
 */
export class PendingRequests {
  readonly #all = new Map<string, Entry>();
  /** Cancellations and replacements in their order, by the id with which they name the order. */
  readonly #changes = new Map<string, PendingChange[]>();
  /** Number of those that name it by the client's id. */
  #earlyCount = 0;
  #replyCount = 0;
  /** Number of the replies whose events were reported: events arrive in the order of the log. */
  #reportedCount = 0;

  /** Adds a request before the reply arrives: its event may come first. */
  add(request: PendingRequest): void {
    const { change, clientId } = request;
    this.remove(clientId)?.onEnd(true);
    this.#all.set(clientId, {
      request,
      repliesBefore: this.#replyCount,
      replyNumber: 0,
      doneAtMs: undefined,
      isLate: false,
    });
    if (change === undefined) return;
    if (change.order.orderId === undefined) this.#earlyCount++;
    const key = keyOf(change.order);
    this.#changes.set(key, this.#changes.get(key)?.concat(change) ?? [change]);
  }

  get(clientId: string | undefined): PendingRequest | undefined {
    return clientId === undefined ? undefined : this.#all.get(clientId)?.request;
  }

  /** Lists the requests under way that name an order in this way. */
  changesOf(order: OrderReference): readonly PendingChange[] {
    return this.#changes.get(keyOf(order)) ?? NO_CHANGES;
  }

  /** Notes that the exchange has carried out a request. */
  noteDone(clientId: string): void {
    const entry = this.#all.get(clientId);
    if (entry !== undefined) entry.replyNumber = ++this.#replyCount;
  }

  /** Ends a request whose report was sent. */
  end(clientId: string): void {
    const entry = this.#all.get(clientId);
    if (entry === undefined) return;
    this.#reportedCount = entry.repliesBefore;
    this.#forget(entry.request).onEnd(true);
  }

  /** Removes a request without an answer. */
  remove(clientId: string): PendingRequest | undefined {
    const request = this.get(clientId);
    return request && this.#forget(request);
  }

  /** Finds the request from which an event follows: the first one of its kind that the exchange has not refused. */
  causeOf({ event, body }: OrderEvent): Cause {
    if (event !== "order-amended" && event !== "order-cancelled") return undefined;
    if (event === "order-amended" && body.reason !== undefined) return undefined; // A rule has lowered the quantity.
    const isReplacement = event === "order-amended" || body.reason === "amended";
    if (!isReplacement && body.reason !== "requested" && body.reason !== "operator") return undefined;
    const { clientOrderId, orderId } = body;
    // A request names the order by the client's id only before its first report.
    const isNamed = this.#earlyCount > 0 && clientOrderId !== undefined;
    const early = isNamed ? this.#changes.get(keyOf({ clientOrderId })) : undefined;
    const late = this.#changes.get(orderId) ?? NO_CHANGES;
    return firstDone(early === undefined ? late : [...early, ...late], isReplacement);
  }

  /** Ends the requests whose events are overdue. @param lastEventMs time at which the account's last event arrived */
  sweep(nowMs: number, lastEventMs: number): void {
    for (const [clientId, entry] of this.#all) {
      const { request, replyNumber, doneAtMs = nowMs } = entry;
      if (replyNumber === 0) continue;
      if (entry.doneAtMs !== undefined && !entry.isLate) {
        entry.isLate = true;
        request.onLate?.();
      }
      entry.doneAtMs = doneAtMs;
      const isOverdue =
        replyNumber <= this.#reportedCount || nowMs - Math.max(doneAtMs, lastEventMs) > SILENCE_MS_MAX;
      if (isOverdue) this.remove(clientId)?.onEnd(false);
    }
  }

  #forget(request: PendingRequest): PendingRequest {
    const { change, clientId } = request;
    this.#all.delete(clientId);
    if (change === undefined) return request;
    if (change.order.orderId === undefined) this.#earlyCount--;
    const key = keyOf(change.order);
    const changes = this.#changes.get(key)!;
    if (changes.length === 1) this.#changes.delete(key);
    else {
      this.#changes.set(
        key,
        changes.filter((other) => other !== change),
      );
    }
    return request;
  }
}

function firstDone(changes: readonly PendingChange[], isReplacement: boolean): Cause {
  for (const change of changes) {
    if ((change.changes !== undefined) !== isReplacement) continue;
    const isDone = change.isDone();
    if (isDone === false) continue;
    if (isDone === true) return change;
    return isDone.then((is) =>
      is ? change : firstDone(changes.slice(changes.indexOf(change) + 1), isReplacement),
    );
  }
  return undefined;
}

const keyOf = ({ orderId, clientOrderId }: OrderReference): string => orderId ?? `client ${clientOrderId}`;
