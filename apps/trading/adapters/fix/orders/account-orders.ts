import type { LockstepClient, Market, Markets } from "@lockstep/trading/client";
import type { FixMessage } from "../codec/message.ts";
import { type PrivateTags, Tag } from "../dictionary/fields.ts";
import { MsgType } from "../dictionary/values.ts";
import type { MarketDirectory } from "../markets/market-directory.ts";
import type { Handler, Request } from "../session/answers.ts";
import type { SessionOutbox } from "../session/outbox.ts";
import type { AccountEvents } from "./account-events.ts";
import { ClientIds } from "./client-ids.ts";
import { learnFormerIds, mayHaveFormerId } from "./former-ids.ts";
import { hasSeveralCommands, ListEntry } from "./list-entry.ts";
import type { KeptOrderReport } from "./kept-markets.ts";
import { tellAllStates } from "./mass-status.ts";
import { changeOrder } from "./order-changes.ts";
import { cancelAll, placeOrder, tellState } from "./order-entry.ts";
import { OrderLists } from "./order-lists.ts";
import { OrderReports } from "./order-reports.ts";
import { PendingRequests } from "./pending-requests.ts";
import { placeQuote } from "./quote-entry.ts";
import type { RequestIdentities } from "./request-identities.ts";
import { RequestQueue } from "./request-queue.ts";
import type { AccountSession } from "./account-session.ts";
import { AlgoOrders } from "./algo-orders.ts";
import { CHILD_TERMS } from "./algo-terms.ts";

export interface AccountOrdersOptions {
  readonly client: LockstepClient;
  readonly accountId: number;
  readonly markets: MarketDirectory;
  readonly events: AccountEvents;
  /** Place behind which the events begin. */
  readonly place: string;
  readonly outbox: SessionOutbox;
  readonly identities: RequestIdentities;
  readonly hasPrivateTags: PrivateTags;
  readonly nowMs: () => number;
  readonly onFailed: (error: Error) => void;
}

/** Orders of one account in a session: joins the requests for them with their reports. */
export class AccountOrders {
  /** Handlers by message type. */
  readonly handlers: Readonly<Record<string, Handler>>;
  readonly #account: AccountSession;
  readonly #events: AccountEvents;
  readonly #algos: AlgoOrders;
  readonly #queue = new RequestQueue();
  #knowsFormerIds = false;

  constructor(options: AccountOrdersOptions) {
    const { client, accountId, events, markets, outbox, identities, hasPrivateTags, nowMs, onFailed } =
      options;
    const ids = new ClientIds(client, accountId, options.place, () => reports.openOrders());
    const [lists, pending] = [new OrderLists(outbox, nowMs), new PendingRequests()];
    // No spreads: V8 gives each such copy a shape of its own, and with many sessions every access would be a search.
    const reports: OrderReports = new OrderReports({
      client,
      accountId,
      markets,
      events,
      ids,
      lists,
      pending,
      outbox,
      hasPrivateTags,
      nowMs,
    });
    const account = { client, accountId, ids, lists, pending, reports, outbox, identities, nowMs, onFailed };
    const algos = new AlgoOrders(account, onFailed);
    this.#account = account;
    this.#events = events;
    this.#algos = algos;
    const change: Handler = (request, known) =>
      algos.isMeant(request.message, Tag.OrigClOrdID)
        ? algos.change(request)
        : changeOrder(account, request, known);
    const handlers: Readonly<Record<string, Handler>> = {
      [MsgType.NewOrderSingle]: (request, known) => this.#place(request, known),
      [MsgType.OrderCancelRequest]: change,
      [MsgType.OrderCancelReplaceRequest]: change,
      [MsgType.OrderStatusRequest]: (request) => tellState(account, request),
      [MsgType.OrderMassStatusRequest]: (request, known) => tellAllStates(account, request, known),
      [MsgType.OrderMassCancelRequest]: (request, known) => cancelAll(account, request, known),
      [MsgType.Quote]: (request, known) => placeQuote(account, request, known),
      ...new ListEntry(account).handlers,
    };
    this.handlers = Object.fromEntries(
      Object.entries(handlers).map(([type, handler]) => [
        type,
        this.#withFormerIds(this.#queue.ordered(handler, hasSeveralCommands)),
      ]),
    );
  }

  /** Takes an order's report that another gateway has recorded. */
  restore(kept: KeptOrderReport, market: Market | undefined): void {
    this.#account.reports.restore(kept, market);
  }

  /** Begins to report, once the repeated requests are known: the events may follow from those that wait behind a list. */
  start(): void {
    this.#queue.afterWaiting(() => {
      this.#account.reports.start(this.#algos);
      this.#algos.start();
    });
  }

  /** Ends requests whose events are overdue. Call it at least once a second. */
  tick(): void {
    this.#account.pending.sweep(performance.now(), this.#events.lastEventMs);
    this.#algos.settle();
  }

  close(): void {
    for (const part of [this.#events, this.#account.ids, this.#algos]) part.close();
  }

  /** Lets the first request that may need the former ids wait for them, and all later ones behind it. */
  #withFormerIds(handler: Handler): Handler {
    const learn = this.#queue.ordered(
      () => learnFormerIds(this.#account),
      () => true,
    );
    return (request, markets) => {
      if (this.#knowsFormerIds || !mayHaveFormerId(request.message)) return handler(request, markets);
      this.#knowsFormerIds = true;
      return Promise.all([learn(request, markets), handler(request, markets)]).then(() => undefined);
    };
  }

  #place(request: Request, markets: Markets): Promise<void> | void {
    const { ids } = this.#account;
    const { message } = request;
    const clientId = message.get(Tag.ClOrdID)!;
    // Another gateway has reported the order.
    if (message.is(Tag.PossDupFlag) && ids.orderIdOf(clientId) !== undefined) return request.answer();
    if (message.is(Tag.PossResend) && ids.isKnown(clientId)) return tellState(this.#account, request);
    return isAlgoOrder(message)
      ? this.#algos.place(request, markets)
      : placeOrder(this.#account, request, markets);
  }
}

const isAlgoOrder = (message: FixMessage): boolean =>
  CHILD_TERMS.some((tag) => message.get(tag) !== undefined);
