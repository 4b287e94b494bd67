import { STATED_ORDERS } from "@lockstep/domain/exchange/exchange-versions";
import { stateAfter, type StatedEvent } from "@lockstep/domain/exchange/order-life";
import { terms as orderTerms } from "@lockstep/domain/exchange/orders/order-terms";
import type { Principal } from "@lockstep/gateway/access/authenticator";
import type { DecodedEvent } from "@lockstep/gateway/events/decoded-event";
import type { FeedSetup, Fields } from "@lockstep/gateway/feed/feed";
import { toProblem } from "@lockstep/gateway/requests/to-problem";

/** What the client has of an open order, as far as later messages depend on it. */
export interface OrderCopy {
  /** The fields that it was told, merged. */
  readonly fields: Record<string, unknown>;
  /** False for an order from before a resume. */
  readonly isWhole: boolean;
  /** Its trades so far; undefined while they are not known. */
  sums: Sums | undefined;
}

export interface Sums {
  readonly volumeLots: number;
  readonly quoteAmount: number;
}

/** An event's fields, and what the client needs beside them. */
export interface CompletedEvent {
  readonly body: Fields;
  /** Terms of the order that the event does not have; null for one that the order has lost. */
  readonly terms: Fields;
  /** Set for a fill; null if the earlier fills are not known. */
  readonly sums: Sums | null | undefined;
}

interface Found {
  /** No fields if the order is forgotten. */
  readonly state: Fields;
  /** Position that the state includes. */
  readonly position: number;
  readonly hasAskedHistory: boolean;
}

/** Most orders that a stream looks up at once. */
const LOOK_UPS_MAX = 64;
/** Fields of an order's state that its events keep current, or that no message has. The state may be ahead of those. */
// prettier-ignore
const TOLD: ReadonlySet<string> = new Set([
  "status", "reason", "quantityLots", "executedLots", "remainingLots", "side", "type", "timeInForce", "selfTradePrevention",
  "postOnly", "placedAtUs", "customFields", "quoteAmount", "feeAmount", "heldAmount",
]);
/** Conditions that an order can lose while it waits, and that a client may have from before a resume. */
const PASSING = ["triggerPriceTicks", "triggerSide"];
const CLOSED: readonly unknown[] = ["filled", "cancelled", "expired"];

/**
 * Completes the order events of one stream. Invariant: merging all messages of an order gives what a snapshot has.
 *
 * The log's events leave out some terms, such as an iceberg's slice or an amended expiry. These come from the order's state,
 * whatever their names, so a fork's terms do too. That state may be ahead of the event, but the later change then has an event
 * of its own, which is completed in turn.
 */
export class OrderStates {
  /** Open orders by id. */
  readonly copies: Map<unknown, OrderCopy> = new Map();
  /** Orders that were looked up last. */
  #found = new Map<unknown, Found>();

  constructor(
    private readonly setup: FeedSetup,
    private readonly principal: Principal | undefined,
    private readonly accountId: number,
  ) {}

  /** Begins again with the orders of a snapshot. */
  reset(orders: readonly Fields[]): void {
    this.copies.clear();
    this.#found.clear();
    for (const order of orders) {
      this.copies.set(order["orderId"], { fields: { ...order }, isWhole: true, sums: sumsOf(order) });
    }
  }

  /** Notes an order that the client has from before a resume, with a trigger that may be out of date. */
  assume({ triggerPriceTicks: _trigger, ...fields }: Fields): void {
    this.copies.set(fields["orderId"], { fields, isWhole: false, sums: undefined });
  }

  /** True if `lookUp` must come before `complete`. */
  lacks(event: DecodedEvent): boolean {
    if (!this.#needsState(event)) return false;
    const found = this.#found.get(event.body["orderId"]);
    return (
      found === undefined || found.position < event.position || !(found.hasAskedHistory || isChange(event))
    );
  }

  /** Fetches the states that the first of these events need. @throws Problem if the node does not answer */
  async lookUp(events: readonly DecodedEvent[]): Promise<void> {
    const asksHistory = new Map<unknown, boolean>();
    const accepted = new Set<unknown>();
    for (const event of events) {
      if (asksHistory.size === LOOK_UPS_MAX) break;
      const { orderId } = event.body;
      if (event.event === "order-accepted") accepted.add(orderId);
      if (!this.#needsState(event) || (event.event === "order-filled" && accepted.has(orderId))) continue;
      asksHistory.set(orderId, asksHistory.get(orderId) === true || !isChange(event));
    }
    const { position } = events.at(-1)!;
    const found = Array.from(asksHistory, async ([orderId, hasAskedHistory]) => {
      const state = await (hasAskedHistory
        ? this.#lastState(orderId, position)
        : this.state(orderId, position));
      return [orderId, { state, position, hasAskedHistory }] as const;
    });
    this.#found = new Map(await Promise.all(found));
  }

  /** Completes the next event. @param events those at hand, among them this one */
  complete(event: DecodedEvent, events: readonly DecodedEvent[]): CompletedEvent {
    const { orderId } = event.body;
    const state = (this.#needsState(event) && this.#found.get(orderId)?.state) || {};
    if (event.event === "fill-busted") {
      const { clientOrderId, clientOrderName, status, executedLots, remainingLots } = state;
      const last = { clientOrderId, clientOrderName, status, executedLots, remainingLots };
      return { body: { ...last, ...event.body }, terms: {}, sums: undefined };
    }
    const { body } = event;
    const isNew = event.event === "order-accepted";
    const copy: OrderCopy = (!isNew && this.copies.get(orderId)) || {
      fields: isNew ? { ...body } : { orderId, marketId: body["marketId"] },
      isWhole: isNew,
      sums: isNew ? { volumeLots: 0, quoteAmount: 0 } : undefined,
    };
    const terms = isChange(event) ? termsBeside(event, state, copy) : {};
    if (isNew) terms["placedAtUs"] = event.timeUs;
    const isFill = event.event === "order-filled";
    if (isFill) copy.sums = sumsAfter(event, copy.sums, state, events);
    const progress = stateAfter(event as StatedEvent);
    const told = isNew || isFill || event.event === "self-trade-prevented" ? {} : body;
    Object.assign(copy.fields, told, terms, progress);
    if (CLOSED.includes(progress.status)) this.copies.delete(orderId);
    else this.copies.set(orderId, copy);
    return { body, terms, sums: isFill ? (copy.sums ?? null) : undefined };
  }

  /** @returns no fields for a forgotten order @throws Problem if the node does not answer */
  state(orderId: unknown, minPosition: number): Promise<Fields> {
    return this.#query(orderId, minPosition, true).catch((error: unknown) => {
      const { status } = toProblem(error, this.setup.logger);
      if (status === 429 || status > 500) throw error;
      return {};
    });
  }

  /** Asks the history for a forgotten order. If that does not have it either, the event goes out without what it lacks. */
  async #lastState(orderId: unknown, minPosition: number): Promise<Fields> {
    const state = await this.state(orderId, minPosition);
    if (state["status"] !== undefined) return state;
    return this.#query(orderId, minPosition, false).catch((error: unknown) => {
      const { code } = toProblem(error, this.setup.logger);
      this.setup.logger.warn({ code, orderId }, "an order event goes out without its order's state");
      return {};
    });
  }

  async #query(orderId: unknown, minPosition: number, skipsHistory: boolean): Promise<Fields> {
    const { setup, principal, accountId } = this;
    const read = { consistency: "local", minPosition, skipsHistory } as const;
    return (await setup.cluster.query(principal, "exchange.order", { accountId, orderId }, read)).body;
  }

  #needsState(event: DecodedEvent): boolean {
    const { body } = event;
    if (event.event === "fill-busted") return event.version >= STATED_ORDERS && body["status"] === undefined;
    if (event.event === "order-amended" && isPlain(this.copies.get(body["orderId"]))) return false;
    if (event.event !== "order-filled") return isChange(event);
    const hasEarlierFills = (body["executedLots"] as number) > (body["quantityLots"] as number);
    return hasEarlierFills && this.copies.get(body["orderId"])?.sums === undefined;
  }
}

export const sumsOf = ({ executedLots, quoteAmount }: Fields): Sums => ({
  volumeLots: executedLots as number,
  quoteAmount: quoteAmount as number,
});

/** True for an event that may set terms which it does not have. An order that cannot rest has none after its command. */
function isChange({ event, body }: DecodedEvent): boolean {
  if (event !== "order-accepted") {
    return event === "order-amended" || event === "order-waits" || event === "order-triggered";
  }
  return (
    body["status"] !== "waiting" &&
    body["timeInForce"] !== "immediateOrCancel" &&
    body["timeInForce"] !== "fillOrKill"
  );
}

/** True for an order of which an amendment can change only the price and the quantity, as a market maker's. */
function isPlain(copy: OrderCopy | undefined): boolean {
  if (copy?.isWhole !== true || orderTerms.added.length > 0) return false;
  return copy.fields["timeInForce"] === "goodTillCancelled" && copy.fields["status"] !== "waiting";
}

function termsBeside({ event, body }: DecodedEvent, state: Fields, copy: OrderCopy): Record<string, unknown> {
  const terms: Record<string, unknown> = {};
  if (state["status"] === undefined || CLOSED.includes(state["status"])) return terms;
  for (const name in state) {
    // A market order gets its price when it enters an auction.
    const isTold = name in body || TOLD.has(name) || (name === "priceTicks" && state["type"] === "limit");
    if (!isTold) terms[name] = state[name];
  }
  if (event === "order-accepted") return terms;
  const before = copy.isWhole ? Object.keys(copy.fields).filter((name) => copy.fields[name]) : [];
  for (const name of copy.isWhole || event !== "order-waits" ? before : PASSING) {
    if (!(name in body || name in state || TOLD.has(name))) terms[name] = null;
  }
  return terms;
}

/** Adds a fill to the earlier ones. If those are not known, it takes the later ones off the order's state. */
function sumsAfter(
  fill: DecodedEvent,
  before: Sums | undefined,
  state: Fields,
  events: readonly DecodedEvent[],
): Sums | undefined {
  const own = ({ body }: DecodedEvent): Sums => sumsOf({ ...body, executedLots: body["quantityLots"] });
  const added = (sums: Sums, { volumeLots, quoteAmount }: Sums, sign: number): Sums => ({
    volumeLots: sums.volumeLots + sign * volumeLots,
    quoteAmount: sums.quoteAmount + sign * quoteAmount,
  });
  const { orderId, executedLots, quantityLots } = fill.body;
  if (before !== undefined) return added(before, own(fill), 1);
  if (executedLots === quantityLots) return own(fill);
  const sums = events
    .slice(events.indexOf(fill) + 1)
    .filter(({ event, body }) => event === "order-filled" && body["orderId"] === orderId)
    .filter(({ body }) => (body["executedLots"] as number) <= (state["executedLots"] as number))
    .reduce((rest, later) => added(rest, own(later), -1), sumsOf(state));
  return executedLots !== undefined && sums.volumeLots === executedLots ? sums : undefined;
}
