import type { FeedSetup, Fields } from "@lockstep/gateway/feed/feed";
import { Refresher } from "@lockstep/gateway/feed/refresher";
import type { ProblemBody } from "@lockstep/gateway/problem";
import type { OrderCopy, OrderStates } from "./order-states.ts";

const PAUSE_MS = 250;
/** Channels of the prices that an order can trail. */
const PRICES = ["exchange.trades", "exchange.top-of-book", "exchange.corrections"];

export interface TrailListener {
  /** True if the stream can send, and has sent the events of the market's log up to this position. */
  hasReached(marketId: number, position: number): boolean;
  /** @param order the client's copy, with the new trigger */
  onTrailed(order: Fields): void;
  onFailed(problem: ProblemBody): void;
}

/** Reports the triggers of a stream's trailing orders, which follow the market without an event in the log. */
export class TrailingTriggers {
  /** Ids of the orders that trail, by market. */
  readonly #markets = new Map<number, { readonly orderIds: Set<unknown>; readonly refresher: Refresher }>();

  constructor(
    private readonly setup: FeedSetup,
    private readonly states: OrderStates,
    private readonly listener: TrailListener,
  ) {}

  /** Takes an order of a snapshot or an event, and watches it if it trails. */
  note(order: Fields | undefined): void {
    if (order === undefined || !trails(order)) return;
    const marketId = order["marketId"] as number;
    const market = this.#markets.get(marketId) ?? this.#open(marketId);
    market.orderIds.add(order["orderId"]);
    market.refresher.wake();
  }

  close(): void {
    for (const { refresher } of this.#markets.values()) refresher.close();
    this.#markets.clear();
  }

  #open(marketId: number): { readonly orderIds: Set<unknown>; readonly refresher: Refresher } {
    const { setup, listener } = this;
    const orderIds = new Set<unknown>();
    const refresher: Refresher = new Refresher(setup, {
      channels: PRICES.map((path) => setup.cluster.catalog.channel(path)!),
      key: String(marketId),
      pauseMs: PAUSE_MS,
      refresh: async ({ minPosition = 0 }) => {
        // One at a time, and the orders of now: the stream's own events must not wait behind these queries.
        for (const orderId of Array.from(orderIds)) {
          const state = await this.states.state(orderId, minPosition);
          if (refresher.isClosed) return;
          if (!trails(state)) orderIds.delete(orderId);
          else if (listener.hasReached(marketId, minPosition)) this.#tell(state);
          else return refresher.wake();
        }
        if (orderIds.size === 0 && this.#markets.delete(marketId)) refresher.close();
      },
      onFailed: (problem) => listener.onFailed(problem),
    });
    this.#markets.set(marketId, { orderIds, refresher });
    return { orderIds, refresher };
  }

  #tell(state: Fields): void {
    const copy: OrderCopy | undefined = this.states.copies.get(state["orderId"]);
    const triggerPriceTicks = state["triggerPriceTicks"] ?? null;
    if (copy === undefined || copy.fields["status"] !== "waiting") return; // An event has overtaken the answer.
    const isTold = "triggerPriceTicks" in copy.fields || copy.isWhole;
    if (isTold && (copy.fields["triggerPriceTicks"] ?? null) === triggerPriceTicks) return;
    copy.fields["triggerPriceTicks"] = triggerPriceTicks;
    this.listener.onTrailed(copy.fields);
  }
}

export const trails = ({ status, trailingTicks }: Fields): boolean =>
  status === "waiting" && trailingTicks !== undefined;
