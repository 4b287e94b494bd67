import { formerNumberOf } from "@lockstep/trading/adapters/order-numbers";
import { RecentValues } from "@lockstep/trading/adapters/recent-values";
import {
  type exchange,
  type LockstepClient,
  type LockstepError,
  type Market,
  writeAmount,
} from "@lockstep/trading/client";
import { isClosed } from "@lockstep/domain/exchange/order-life";
import { type Field, type FixMessage, writeFields } from "../codec/message.ts";
import { type PrivateTags, Tag } from "../dictionary/fields.ts";
import { ExecType, MsgType } from "../dictionary/values.ts";
import type { MarketDirectory } from "../markets/market-directory.ts";
import type { SessionOutbox } from "../session/outbox.ts";
import type { AccountEvents, OrdersImage, Reporter } from "./account-events.ts";
import type { ClientIds } from "./client-ids.ts";
import {
  acceptedOrder,
  bustedTrade,
  changesTerms,
  type EventReport,
  type OrderEvent,
  reducedOrder,
  ReportBody,
  reportOf,
} from "./event-report.ts";
import type { KeptOrderReport } from "./kept-markets.ts";
import type { OrderLists } from "./order-lists.ts";
import type { OrderReference } from "./order-terms.ts";
import type { Cause, PendingChange, PendingRequests } from "./pending-requests.ts";
import { acceptanceNote, changeNote } from "./rebuilt-reports.ts";
import { isHistoryBehind, unlessUnanswered } from "./refusals.ts";
import {
  ALGO_PREFIX,
  BUSTED_LOTS,
  delistedFields,
  numberOf,
  orderInReport,
  type ReportedOrder,
  replacedDown,
  reportedOrder,
  termOf,
  withFills,
} from "./reported-order.ts";

export interface OrderReportsOptions {
  readonly client: LockstepClient;
  readonly accountId: number;
  readonly markets: MarketDirectory;
  readonly events: AccountEvents;
  readonly ids: ClientIds;
  readonly lists: OrderLists;
  readonly pending: PendingRequests;
  readonly outbox: SessionOutbox;
  readonly hasPrivateTags: PrivateTags;
  /** Returns the log's time, in milliseconds since 1970. */
  readonly nowMs: () => number;
}

/** Follows the parents of child orders. */
export interface ParentOrders {
  readonly areOpen: boolean;
  /** Finds the fields by which an order's reports name its parent; none if this session has not placed one. */
  linkOf(orderId: string): Promise<readonly Field[]>;
  /** Takes the report of an order that may be a child. */
  noteChild(report: EventReport, before: ReportedOrder | undefined, place: string): void;
}

type Acceptance = OrderEvent & { readonly event: "order-accepted" };
type Reporting = ReturnType<Reporter>;

/** Value of SelfTradePrevention. */
const DECREMENT = "4";
const CLOSED_ORDERS_MIN = 4_000;

/** Reports every event of an account's orders, and follows their states. */
export class OrderReports {
  readonly #options: OrderReportsOptions;
  /** Open orders by id. */
  readonly #orders = new Map<string, ReportedOrder>();
  /** Orders that closed last, without busted trades. */
  readonly #closed = new RecentValues<ReportedOrder>(CLOSED_ORDERS_MIN);
  /** Closed orders with busted trades, which the exchange's states still count. The log keeps these like open ones. */
  readonly #busted = new Map<string, ReportedOrder>();
  #parents!: ParentOrders;
  /** Last reports of orders that were open when their market was delisted, by id. */
  readonly #delisted = new Map<string, FixMessage>();

  /** Name of an extension's rejection of a triggered order, for the report of the cancellation that follows. */
  #rejection: string | undefined;

  constructor(options: OrderReportsOptions) {
    this.#options = options;
  }

  /** Takes a report that another gateway has recorded. @param market undefined if it was delisted since, and its units are unknown */
  restore({ report: message, isOpen, isOfEarlierSeries }: KeptOrderReport, market: Market | undefined): void {
    const { ids, lists } = this.#options;
    const orderId = message.get(Tag.OrderID)!;
    for (const clientId of [message.get(Tag.OrigClOrdID), message.get(Tag.ClOrdID)]) {
      if (clientId === undefined) continue;
      // After a reset, the ids of closed orders are free again.
      if (isOpen || !isOfEarlierSeries) this.#noteId(clientId, orderId);
      else if (ids.orderIdOf(clientId) === orderId) ids.forget(clientId);
    }
    this.#orders.delete(orderId);
    this.#delisted.delete(orderId);
    if (market === undefined) {
      return void (Number(message.get(Tag.LeavesQty)) > 0 && isOpen && this.#delisted.set(orderId, message));
    }
    const order = orderInReport(message, market);
    lists.restore(order);
    if (isOpen || isClosed(order)) this.#remember(order);
  }

  /** Reports the events from the place at which the session's last gateway stopped. */
  start(parents: ParentOrders): void {
    this.#parents = parents;
    const { events, nowMs, outbox } = this.#options;
    for (const [orderId, last] of this.#delisted) {
      outbox.send(MsgType.ExecutionReport, delistedFields(last, nowMs()), { orderId: keyOf(orderId) });
    }
    events.start((next) => (next.event === "image" ? this.#reportStates(next) : this.#report(next)));
  }

  /** Returns an open order as it was last reported. */
  open(orderId: string | undefined): ReportedOrder | undefined {
    return this.#orders.get(orderId ?? "");
  }

  /** Returns an open order, or one that has closed lately. */
  known(orderId = ""): ReportedOrder | undefined {
    return this.#orders.get(orderId) ?? this.#busted.get(orderId) ?? this.#closed.get(orderId);
  }

  openOrders(): ReportedOrder[] {
    return [...this.#orders.values()];
  }

  /** Resolves when the events that the node has by now are reported. */
  caughtUp(): Promise<void> {
    return this.#options.events.caughtUp();
  }

  /** Asks the exchange for the present state of an order. @throws LockstepError */
  async present(order: OrderReference, clientId?: string): Promise<ReportedOrder | undefined> {
    const { client, accountId, ids, markets } = this.#options;
    const state = await client
      .query("exchange.order", { accountId, ...order })
      .catch((error: LockstepError) => {
        const clientOrderId = order.orderId === undefined ? formerNumberOf(clientId ?? "") : undefined;
        if (error.code !== "UNKNOWN_ORDER" || clientOrderId === undefined) throw error;
        return client.query("exchange.order", { accountId, clientOrderId });
      });
    const known = this.known(state.orderId);
    if (known !== undefined && isClosed(known)) return known;
    const market = await markets.byId(state.marketId);
    const found = market && reportedOrder(state, market, clientId ?? ids.givenId(state));
    const present = found && this.#withKnown(state.reason === "amended" ? replacedDown(found) : found);
    if (present !== undefined && known === undefined && isClosed(present)) {
      this.#closed.set(present.orderId, present);
    }
    return present;
  }

  /** Like `present`, for an answer that is right without the state. @throws LockstepError if the cluster gave no answer */
  presentIfKnown(order: OrderReference): Promise<ReportedOrder | undefined> {
    return this.present(order).catch((error: unknown) =>
      isHistoryBehind(error) ? undefined : unlessUnanswered(error),
    );
  }

  /** Answers a question. The next gateway does not continue from this state, which may be ahead of the events. */
  tellState(
    order: ReportedOrder,
    fields: readonly Field[],
    type: string = ExecType.OrderStatus,
    id = "0",
  ): void {
    const { accountId, hasPrivateTags, outbox } = this.#options;
    const body = new ReportBody({ order, type, fields }, accountId, id, hasPrivateTags);
    outbox.sendBody(MsgType.ExecutionReport, body, {});
  }

  /** The exchange lacks the id of a replacement, so another client may use it too. Here it stays with the replaced order. */
  #noteId(clientId: string, orderId: string): void {
    const { ids } = this.#options;
    if (this.open(ids.orderIdOf(clientId))?.clientId !== clientId) ids.noteReported(clientId, orderId);
  }

  /**
   * Reports a change of an order, and continues from its new state.
   *
   * @param id ExecID, unless the report has one of its own
   * @param isFollowed false if the order's state may be ahead of the events
   * @param note set if the report follows from the event at the place `id`, and from this
   */
  send(report: EventReport, id: string, isFollowed = true, note?: string): void {
    const { accountId, hasPrivateTags, ids, lists, outbox } = this.#options;
    const { order, request, type } = report;
    const { orderId, bustedLots = 0 } = order;
    const clientId = request?.clientId ?? order.clientId;
    // The id of an open order is known, and lasts.
    const isNoted =
      isFollowed && request === undefined && (type === ExecType.Trade || type === ExecType.Canceled);
    if (request !== undefined) ids.noteReported(request.clientId, orderId);
    else if (clientId !== undefined && !isNoted) this.#noteId(clientId, orderId);
    if (isFollowed || bustedLots > 0) this.#remember(order);
    outbox.sendBody(MsgType.ExecutionReport, new ReportBody(report, accountId, id, hasPrivateTags), {
      orderId: keyOf(orderId),
      isOpen: bustedLots > 0 || (isFollowed && !isClosed(order)),
      isFirst: type === ExecType.New,
      reference: note === undefined ? undefined : { accountId, place: id, note },
      memo: bustedLots > 0 ? writeFields([[BUSTED_LOTS, String(bustedLots)]]) : undefined,
    });
    lists.note(order);
  }

  #remember(order: ReportedOrder): void {
    const { orderId, bustedLots = 0 } = order;
    if (!isClosed(order)) return void this.#orders.set(orderId, order);
    this.#orders.delete(orderId);
    if (bustedLots > 0) this.#busted.set(orderId, order);
    else this.#closed.set(orderId, order);
  }

  /** Adds to a state of the exchange what only this session knows. */
  #withKnown(state: ReportedOrder): ReportedOrder {
    const known = this.#orders.get(state.orderId);
    if (known === undefined) return state;
    const { clientId = state.clientId, listId, bustedLots = 0 } = known;
    const terms = [...new Map([...known.terms, ...state.terms.filter(([tag]) => tag !== Tag.TimeInForce)])];
    const priceTicks = state.priceTicks || known.priceTicks;
    const order = { ...state, clientId, listId, bustedLots, priceTicks, terms };
    if (bustedLots === 0) return order;
    const bustedAmount = Math.round((state.quoteAmount * bustedLots) / state.executedLots);
    return withFills(order, -bustedLots, -bustedAmount, state.remainingLots);
  }

  /** Reports all open orders, and those that were closed while events were missing. */
  async #reportStates({ orders: open, place }: OrdersImage): Promise<void> {
    const { accountId, ids, markets, outbox, pending } = this.#options;
    const openIds = new Set(open.map(({ orderId }) => orderId));
    const orders: ReportedOrder[] = [];
    for (const before of this.openOrders()) {
      if (openIds.has(before.orderId) || before.orderId.startsWith(ALGO_PREFIX)) continue;
      const state = await this.present({ orderId: before.orderId }).catch(unlessUnanswered);
      orders.push(state ?? { ...before, status: "cancelled" });
    }
    for (const state of open) {
      const market = await markets.byId(state.marketId);
      if (market !== undefined) {
        orders.push(this.#withKnown(reportedOrder(state, market, ids.givenId(state))));
      }
    }
    for (const order of orders) {
      const { clientId } = order;
      this.send({ order, type: ExecType.OrderStatus, fields: [] }, "0");
      if (clientId !== undefined && pending.get(clientId)?.terms) pending.end(clientId);
    }
    outbox.notePlace(accountId, place);
  }

  /** Reports an event. Most need nothing that has to be waited for, and then make no promise. Hot path. */
  #report(event: OrderEvent): Reporting {
    const { markets } = this.#options;
    if (event.event === "self-trade-prevented") return this.#reportPrevention(event.body, event.place);
    const rejection = this.#rejection;
    this.#rejection = event.event === "order-rejected" ? event.body.code : undefined;
    const { orderId, marketId } = event.body;
    const before = event.event === "fill-busted" ? this.known(orderId) : this.#orders.get(orderId);
    const market = before?.market ?? markets.knownById(marketId);
    if (market === undefined) return this.#reportInOtherMarket(event, before, rejection);
    return this.#reportIn(market, event, before, rejection);
  }

  async #reportInOtherMarket(event: OrderEvent, before?: ReportedOrder, rejection?: string): Promise<void> {
    const { accountId, markets, outbox } = this.#options;
    const market = await markets.byId(event.body.marketId);
    if (market === undefined) outbox.notePlace(accountId, event.place);
    else await this.#reportIn(market, event, before, rejection);
  }

  #reportIn(market: Market, event: OrderEvent, before?: ReportedOrder, rejection?: string): Reporting {
    const { events, ids, pending } = this.#options;
    if (event.event === "order-accepted") {
      const { clientOrderId: number, clientOrderName: name } = event.body;
      const clientId = ids.textOf(number) ?? (name && ids.givenId(event.body));
      const isNamed = clientId !== undefined || (number === undefined && !this.#parents.areOpen);
      return isNamed && !this.#awaitsConditions(clientId)
        ? this.#reportAcceptance(event, market, before, clientId)
        : this.#reportAcceptanceLater(event, market, before);
    }
    if (before === undefined) return this.#reportUnknown(event, market);
    if (event.event === "fill-busted") return this.#conclude(event, before, bustedTrade(before, event.body));
    const cause = pending.causeOf(event);
    const awaitsConditions = changesTerms(event) && !events.hasNext && mayWait(before);
    if (!(cause instanceof Promise) && !awaitsConditions) {
      return this.#reportChange(event, before, cause, rejection);
    }
    return this.#reportChangeLater(event, before, cause, awaitsConditions, rejection);
  }

  /** Waits for the exchange's answer to the request from which an event may follow, and for new conditions. */
  async #reportChangeLater(
    event: OrderEvent,
    before: ReportedOrder,
    cause: Cause,
    awaitsConditions: boolean,
    rejection?: string,
  ): Promise<void> {
    const [request] = await Promise.all([cause, awaitsConditions && this.#options.events.restOfCommand()]);
    this.#reportChange(event, before, request, rejection);
  }

  /** True if the conditions of a new order may follow in an event that has not arrived yet. */
  #awaitsConditions(clientId: string | undefined): boolean {
    const { events, lists, pending } = this.#options;
    if (events.hasNext) return false;
    const terms = pending.get(clientId)?.terms;
    if (terms === undefined || lists.idOf(clientId) !== undefined) return true;
    return terms.trigger !== undefined || terms.validFor === "closing";
  }

  /** Waits for the name of a new order, its parent, and its conditions. */
  async #reportAcceptanceLater(event: Acceptance, market: Market, before?: ReportedOrder): Promise<void> {
    const { events, ids } = this.#options;
    const { clientOrderId: number, clientOrderName: name, orderId } = event.body;
    const clientId = name ? ids.givenId(event.body) : number && (await ids.lateTextOf(number));
    const link = number === undefined && this.#parents.areOpen ? await this.#parents.linkOf(orderId) : [];
    if (this.#awaitsConditions(clientId)) await events.restOfCommand();
    this.#reportAcceptance(event, market, before, clientId, link);
  }

  #reportAcceptance(
    event: Acceptance,
    market: Market,
    before: ReportedOrder | undefined,
    clientId: string | undefined,
    link: readonly Field[] = [],
  ): void {
    const { events, lists, pending } = this.#options;
    const { body } = event;
    const request = pending.get(clientId);
    const listId = lists.idOf(clientId);
    const waits = events.takeConditions(body.orderId);
    const known = waits === undefined ? body : ({ ...body, ...waits.body, status: "waiting" } as const);
    const report = acceptedOrder(known, market, clientId, request?.timeInForce, listId);
    const more = [...link];
    const [amount, visibleLots] = [request?.terms?.quoteAmount, request?.terms?.visibleLots];
    if (amount !== undefined) more.push([Tag.CashOrderQty, writeAmount(market.quote, amount)]);
    // The report has the tag already if the event states the term.
    if (visibleLots !== undefined && body.visibleLots === undefined) {
      more.push([Tag.MaxFloor, market.quantity(visibleLots)]);
    }
    if (more.length === 0 && (waits ?? listId) === undefined) {
      const note = acceptanceNote(body.clientOrderId, clientId, request?.timeInForce);
      return this.#conclude(event, before, report, note);
    }
    const order = { ...report.order, terms: [...report.order.terms, ...more] };
    this.#conclude(event, before, { ...report, order }, undefined, waits?.place);
  }

  #reportChange(event: OrderEvent, before: ReportedOrder, request?: PendingChange, rejection?: string): void {
    const { events } = this.#options;
    const waits = changesTerms(event) ? events.takeConditions(before.orderId) : undefined;
    let report = reportOf(event, before, request, waits?.body);
    let note: string | undefined;
    if (report !== undefined && rejection !== undefined) {
      report = { ...report, fields: [[Tag.Text, rejection]] };
    } else if (report !== undefined && waits === undefined) note = changeNote(before, report);
    this.#conclude(event, before, report, note, waits?.place);
  }

  /**
   * Sends the report of an event, if it has one, and ends the request that this answers.
   *
   * @param lastPlace of the last event that the report covers
   */
  #conclude(
    { place }: OrderEvent,
    before: ReportedOrder | undefined,
    report: EventReport | undefined,
    note?: string,
    lastPlace: string = place,
  ): void {
    const { accountId, outbox, pending } = this.#options;
    outbox.together(() => {
      if (report !== undefined) {
        this.send(report, place, before !== undefined || report.type === ExecType.New, note);
        this.#parents.noteChild(report, before, place);
      }
      outbox.notePlace(accountId, lastPlace);
    });
    const answered = report?.type === ExecType.New ? report.order.clientId : report?.request?.clientId;
    if (answered !== undefined) pending.end(answered);
  }

  async #reportUnknown(event: OrderEvent, market: Market): Promise<void> {
    this.#conclude(event, undefined, await this.#reportOfUnknown(event, market));
  }

  /** Describes an event of a closed order, or of one beyond those that the log keeps, with the order's present state. */
  async #reportOfUnknown(event: OrderEvent, market: Market): Promise<EventReport | undefined> {
    const present = await this.present({ orderId: event.body.orderId }).catch(unlessUnanswered);
    if (event.event !== "order-filled" && event.event !== "fill-busted") {
      const report = present && reportOf(event, present);
      return report && { ...report, order: present };
    }
    // The exchange may have forgotten the order, and the client still needs the trade.
    const { orderId, quantityLots, side } = event.body;
    const filled = { orderId, quantityLots, side, executedLots: quantityLots, status: "filled" } as const;
    const order = present ?? reportedOrder(filled, market, this.#options.ids.givenId(event.body));
    return event.event === "fill-busted"
      ? bustedTrade(order, event.body)
      : { ...reportOf(event, order)!, order };
  }

  #reportPrevention(body: exchange.SelfTradePrevented, place: string): void {
    const { accountId, outbox } = this.#options;
    const reduce = (orderId: string, remainingLots: number, id: string): void => {
      const before = this.#orders.get(orderId);
      const report = before && reducedOrder(before, remainingLots);
      if (report !== undefined) this.send(report, id);
    };
    // Before version 4, of a resting iceberg the event counts only the visible part.
    const [incoming, resting] = [this.#orders.get(body.orderId), this.#orders.get(body.restingOrderId)];
    const mode = incoming && termOf(incoming, Tag.SelfTradePrevention);
    const lostLots = mode === DECREMENT ? body.quantityLots : 0;
    const restingLots = mode && resting ? resting.remainingLots - lostLots : body.restingRemainingLots;
    outbox.together(() => {
      reduce(body.orderId, body.remainingLots, `${place}.1`);
      reduce(body.restingOrderId, restingLots, `${place}.2`);
      outbox.notePlace(accountId, place);
    });
  }
}

/** The log has one range of numbers for all orders, and algo orders take its far end. */
const keyOf = (orderId: string): string =>
  orderId[0] === ALGO_PREFIX ? String(Number.MAX_SAFE_INTEGER + numberOf(orderId)) : orderId;

/** True if an order may have conditions, which follow the event of its change. */
const mayWait = ({ status, terms }: ReportedOrder): boolean =>
  status === "waiting" || terms.some(([tag]) => tag === Tag.StopPx || tag === Tag.PegOffsetValue);
