import type { LockstepClient, Market } from "@lockstep/trading/client";
import type { FixMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import type { MarketDirectory } from "../markets/market-directory.ts";
import type { Handler } from "../session/answers.ts";
import type { Outbox } from "../session/outbox.ts";
import type { AccountEvents } from "./account-events.ts";
import { ClientIds } from "./client-ids.ts";
import { ListEntry } from "./list-entry.ts";
import { changeOrder } from "./order-changes.ts";
import { cancelAll, placeOrder, tellState } from "./order-entry.ts";
import { OrderLists } from "./order-lists.ts";
import { OrderReports } from "./order-reports.ts";
import { PendingRequests } from "./pending-requests.ts";
import { placeQuote } from "./quote-entry.ts";
import type { TradingDesk } from "./trading-desk.ts";
import { WORKED_PREFIX, WorkedOrders } from "./worked-orders.ts";
import { PART_TERMS } from "./worked-terms.ts";

export interface AccountOrdersOptions {
  readonly client: LockstepClient;
  readonly accountId: number;
  readonly markets: MarketDirectory;
  readonly events: AccountEvents;
  /** Place behind which the events begin. */
  readonly place: string;
  readonly outbox: Outbox;
  readonly session: string;
  readonly nowMs: () => number;
  readonly onFailed: (error: Error) => void;
}

/** Orders of one account in a session: joins the requests for them with their reports. */
export class AccountOrders {
  /** Handlers by message type. */
  readonly handlers: Readonly<Record<string, Handler>>;
  readonly #desk: TradingDesk;
  readonly #events: AccountEvents;
  readonly #worked: WorkedOrders;

  constructor({ events, markets, onFailed, place, ...shared }: AccountOrdersOptions) {
    const { client, accountId, outbox, nowMs } = shared;
    const ids = new ClientIds(client, accountId, place);
    const parts = { ...shared, ids, lists: new OrderLists(outbox, nowMs), pending: new PendingRequests() };
    const desk = { ...parts, reports: new OrderReports({ ...parts, events, markets }) };
    const worked = new WorkedOrders(desk, onFailed);
    this.#desk = desk;
    this.#events = events;
    this.#worked = worked;
    const change: Handler = (request, known) =>
      worked.isMeant(request.message, Tag.OrigClOrdID)
        ? worked.change(request)
        : changeOrder(desk, request, known);
    this.handlers = {
      D: (request, known) =>
        hasParts(request.message) ? worked.place(request, known) : placeOrder(desk, request, known),
      F: change,
      G: change,
      H: (request) =>
        worked.isMeant(request.message, Tag.ClOrdID) ? worked.tellState(request) : tellState(desk, request),
      q: (request, known) => cancelAll(desk, request, known),
      S: (request, known) => placeQuote(desk, request, known),
      ...new ListEntry(desk).handlers,
    };
  }

  /** Takes an order's report that another gateway has recorded. */
  restore(report: FixMessage, isOpen: boolean, market: Market | undefined): void {
    if (!report.get(Tag.OrderID)!.startsWith(WORKED_PREFIX)) {
      this.#desk.reports.restore(report, isOpen, market);
    } else if (market !== undefined) this.#worked.restore(report, isOpen, market);
  }

  /** Begins to report. */
  start(): void {
    this.#desk.reports.start();
    this.#worked.follow();
  }

  /** Ends requests whose events are overdue. Call it at least once a second. */
  tick(): void {
    this.#desk.pending.sweep(performance.now(), this.#events.lastEventMs);
  }

  close(): void {
    for (const part of [this.#events, this.#desk.ids, this.#worked]) part.close();
  }
}

const hasParts = ({ fields }: FixMessage): boolean => fields.some((field) => PART_TERMS.includes(field[0]));
