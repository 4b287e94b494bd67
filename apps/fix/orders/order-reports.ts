import { type exchange, type LockstepClient, type Market, writeAmount } from "@lockstep/trading/client";
import { isClosed } from "@lockstep/domain/exchange/order-life";
import { writeTime } from "../codec/fix-time.ts";
import type { Field, FixMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import type { MarketDirectory } from "../markets/market-directory.ts";
import type { Outbox } from "../session/outbox.ts";
import type { AccountEvents, OrdersImage } from "./account-events.ts";
import type { ClientIds } from "./client-ids.ts";
import { bustedTrade, type EventReport, type OrderEvent, reducedOrder, reportOf } from "./event-report.ts";
import type { OrderLists } from "./order-lists.ts";
import type { OrderReference } from "./order-terms.ts";
import type { PendingRequests } from "./pending-requests.ts";
import { unlessUnanswered } from "./refusals.ts";
import {
  delistedFields,
  orderFields,
  orderInReport,
  type ReportedOrder,
  reportedOrder,
} from "./reported-order.ts";

export interface OrderReportsOptions {
  readonly client: LockstepClient;
  readonly accountId: number;
  readonly markets: MarketDirectory;
  readonly events: AccountEvents;
  readonly ids: ClientIds;
  readonly lists: OrderLists;
  readonly pending: PendingRequests;
  readonly outbox: Outbox;
  /** Returns the log's time, in milliseconds since 1970. */
  readonly nowMs: () => number;
}

/** Reports every event of an account's orders, and follows their states. */
export class OrderReports {
  readonly #options: OrderReportsOptions;
  /** Open orders by id. */
  readonly #orders = new Map<string, ReportedOrder>();
  /** Last reports of orders that were open when their market was delisted, by id. */
  readonly #delisted = new Map<string, FixMessage>();

  /** Name of an extension's rejection of a triggered order, for the report of the cancellation that follows. */
  #rejection: string | undefined;

  constructor(options: OrderReportsOptions) {
    this.#options = options;
  }

  /** Takes a report that another gateway has recorded. @param market undefined if it was delisted since, and its units are unknown */
  restore(message: FixMessage, isOpen: boolean, market: Market | undefined): void {
    const { ids, lists } = this.#options;
    const orderId = message.get(Tag.OrderID)!;
    for (const clientId of [message.get(Tag.OrigClOrdID), message.get(Tag.ClOrdID)]) {
      if (clientId !== undefined) ids.noteReported(clientId, orderId);
    }
    this.#orders.delete(orderId);
    this.#delisted.delete(orderId);
    if (market === undefined) return void (isOpen && this.#delisted.set(orderId, message));
    const order = orderInReport(message, market);
    lists.restore(order);
    if (isOpen) this.#orders.set(orderId, order);
  }

  /** Reports the events from the place at which the session's last gateway stopped. */
  start(): void {
    const { events, nowMs, outbox } = this.#options;
    for (const [orderId, last] of this.#delisted) {
      outbox.send("8", delistedFields(last, nowMs()), { orderId });
    }
    events.start((next) => (next.event === "image" ? this.#reportStates(next) : this.#report(next)));
  }

  /** Returns an open order as it was last reported. */
  open(orderId: string | undefined): ReportedOrder | undefined {
    return this.#orders.get(orderId ?? "");
  }

  /** Asks the exchange for the present state of an order. @throws LockstepError */
  async present(order: OrderReference, clientId?: string): Promise<ReportedOrder | undefined> {
    const { client, accountId, ids, markets } = this.#options;
    const state = await client.query("exchange.order", { accountId, ...order });
    const market = await markets.byId(state.marketId);
    return market && reportedOrder(state, market, clientId ?? ids.textOf(state.clientOrderId));
  }

  /** Answers a question. The next gateway does not continue from this state, which may be ahead of the events. */
  tellState(order: ReportedOrder, fields: readonly Field[]): void {
    this.#options.outbox.send("8", this.#fieldsOf({ order, type: "I", fields }, "0"), {});
  }

  /** Reports all open orders, and those that were closed while events were missing. */
  async #reportStates({ orders: open, place }: OrdersImage): Promise<void> {
    const { accountId, ids, markets, outbox, pending } = this.#options;
    const openIds = new Set(open.map(({ orderId }) => orderId));
    const orders: ReportedOrder[] = [];
    for (const before of this.#orders.values()) {
      if (openIds.has(before.orderId)) continue;
      const state = await this.present({ orderId: before.orderId }).catch(unlessUnanswered);
      orders.push(state ?? { ...before, status: "cancelled" });
    }
    for (const state of open) {
      const market = await markets.byId(state.marketId);
      if (market !== undefined) orders.push(reportedOrder(state, market, ids.textOf(state.clientOrderId)));
    }
    for (const state of orders) {
      const { clientId = state.clientId, listId } = this.#orders.get(state.orderId) ?? {};
      this.#send({ order: { ...state, clientId, listId }, type: "I", fields: [] }, "0");
      if (clientId !== undefined && pending.get(clientId)?.terms) pending.end(clientId);
    }
    outbox.notePlace(accountId, place);
  }

  async #report(event: OrderEvent): Promise<void> {
    const { accountId, events, ids, lists, markets, outbox, pending } = this.#options;
    if (event.event === "self-trade-prevented") return this.#reportPrevention(event.body, event.place);
    const rejection = this.#rejection;
    this.#rejection = event.event === "order-rejected" ? event.body.code : undefined;
    const { orderId, marketId } = event.body;
    const before = this.#orders.get(orderId);
    const market = before?.market ?? markets.knownById(marketId) ?? (await markets.byId(marketId));
    if (market === undefined) return outbox.notePlace(accountId, event.place);
    let report: EventReport | undefined;
    let waits: ReturnType<AccountEvents["takeConditions"]>;
    if (event.event === "order-accepted") {
      const { clientOrderId: number } = event.body;
      const clientId = ids.textOf(number) ?? (number && (await ids.lateTextOf(number)));
      const terms = pending.get(clientId)?.terms;
      if (
        !events.hasNext &&
        (terms === undefined || terms.trigger || terms.validFor || lists.idOf(clientId))
      ) {
        await events.restOfCommand();
      }
      waits = events.takeConditions(orderId);
      report = this.#accepted(event.body, market, clientId, waits?.body);
    } else if (before === undefined) {
      report = await this.#reportOfUnknown(event, market);
    } else if (event.event === "fill-busted") {
      report = bustedTrade(before, event.body);
    } else {
      const request = event.event === "order-filled" ? undefined : await pending.causeOf(event);
      if (event.event === "order-amended") {
        if (!events.hasNext && mayWait(before)) await events.restOfCommand();
        waits = events.takeConditions(orderId);
      }
      report = reportOf(event, before, request, waits?.body);
      if (report !== undefined && rejection !== undefined) {
        report = { ...report, fields: [[Tag.Text, rejection]] };
      }
    }
    outbox.together(() => {
      if (report !== undefined) this.#send(report, event.place, before !== undefined || report.type === "0");
      outbox.notePlace(accountId, waits?.place ?? event.place);
    });
    const answered = report?.type === "0" ? report.order.clientId : report?.request?.clientId;
    if (answered !== undefined) pending.end(answered);
  }

  #accepted(
    body: exchange.OrderAccepted,
    market: Market,
    clientId: string | undefined,
    conditions: exchange.OrderWaits | undefined,
  ): EventReport {
    const { lists, pending } = this.#options;
    const { quoteAmount, validFor, visibleLots } = pending.get(clientId)?.terms ?? {};
    const isPlain = conditions === undefined && validFor === undefined && visibleLots === undefined;
    const status = conditions === undefined ? "open" : "waiting";
    const known = isPlain
      ? body
      : ({
          ...body,
          ...(validFor && { validFor }),
          ...(visibleLots && { visibleLots }),
          ...conditions,
          status,
        } as const);
    let order = reportedOrder(known, market, clientId, lists.idOf(clientId));
    if (quoteAmount !== undefined) {
      order = {
        ...order,
        terms: [...order.terms, [Tag.CashOrderQty, writeAmount(market.quote, quoteAmount)]],
      };
    }
    return { order, type: "0", fields: [] };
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
    const order = present ?? reportedOrder(filled, market, undefined);
    return event.event === "fill-busted"
      ? bustedTrade(order, event.body)
      : { ...reportOf(event, order)!, order };
  }

  #reportPrevention(body: exchange.SelfTradePrevented, place: string): void {
    const { accountId, outbox } = this.#options;
    const reduce = (orderId: string, remainingLots: number, id: string): void => {
      const before = this.#orders.get(orderId);
      const report = before && reducedOrder(before, remainingLots);
      if (report !== undefined) this.#send(report, id);
    };
    outbox.together(() => {
      reduce(body.orderId, body.remainingLots, `${place}.1`);
      reduce(body.restingOrderId, body.restingRemainingLots, `${place}.2`);
      outbox.notePlace(accountId, place);
    });
  }

  /**
   * @param id ExecID, unless the report has one of its own
   * @param isFollowed false if the order's state may be ahead of the events
   */
  #send(report: EventReport, id: string, isFollowed = true): void {
    const { ids, lists, outbox } = this.#options;
    const { order, request } = report;
    const { orderId } = order;
    const isOpen = isFollowed && !isClosed(order);
    const clientId = request?.clientId ?? order.clientId;
    if (clientId !== undefined) ids.noteReported(clientId, orderId);
    if (isOpen) this.#orders.set(orderId, order);
    else this.#orders.delete(orderId);
    outbox.send("8", this.#fieldsOf(report, report.id ?? id), { orderId, isOpen });
    lists.note(order);
  }

  #fieldsOf({ order, type, fields, request, timeUs }: EventReport, id: string): Field[] {
    const { accountId, nowMs } = this.#options;
    const all = orderFields(order, request?.clientId);
    all.push(
      [Tag.Account, String(accountId)],
      [Tag.ExecID, id],
      [Tag.ExecType, type],
      [Tag.TransactTime, writeTime(timeUs ? timeUs / 1_000 : nowMs())],
    );
    if (request !== undefined) all.push([Tag.OrigClOrdID, request.originalId]);
    for (const field of fields) all.push(field);
    return all;
  }
}

/** True if an order may have conditions, which follow the event of its change. */
const mayWait = ({ status, terms }: ReportedOrder): boolean =>
  status === "waiting" || terms.some(([tag]) => tag === Tag.StopPx || tag === Tag.PegOffsetValue);
