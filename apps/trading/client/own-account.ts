import { evolve, isClosed } from "@lockstep/domain/exchange/order-life";
import type { exchange } from "./trading-api.ts";
import type {
  accounts,
  ChannelEvent,
  ChannelSubscription,
  LockstepApi,
  LockstepClient,
  LockstepError,
} from "@lockstep/gateway/client";
import { settledFromOutside } from "@lockstep/gateway/client/requests/promise";
import { allBalances } from "@lockstep/gateway/client/units/all-rows";

type OrderEvent = ChannelEvent<exchange.Api["channels"]["exchange.orders"]["events"]>;
/** Events that tell all of their effect on an order. After others, also those of newer versions, the account loads its orders again. */
const WHOLE: ReadonlySet<string> = new Set([
  "order-accepted",
  "order-filled",
  "order-amended",
  "order-cancelled",
  "order-expired",
]);

const MONEY_CHANNELS = ["accounts.balances", "accounts.withdrawals"];
/**
 * Pause between two checks for changes that no event of the account announces: fees and ticket money that it receives,
 * payments of other services, the moving trigger of a trailing stop, and the visible part of an iceberg.
 */
const CHECK_INTERVAL_MS = 3_000;
const CONDITIONS = ["triggerPriceTicks", "trailsFromPriceTicks", "visibleLots"] as const;

export type OpenOrder = Pick<
  exchange.OpenOrderList["orders"][number],
  | "orderId"
  | "marketId"
  | "clientOrderId"
  | "side"
  | "type"
  | "timeInForce"
  | "priceTicks"
  | "quantityLots"
  | "executedLots"
  | "remainingLots"
  | "placedAtUs"
  | "status"
  | "trigger"
  | "triggerPriceTicks"
  | "trailingTicks"
  | "trailsFromPriceTicks"
  | "triggerSide"
  | "visibleLots"
  | "customFields"
> & {
  /** Reason for the cancellation, in `onOrderEvent`. */
  readonly reason?: exchange.Api["channels"]["exchange.orders"]["events"]["order-cancelled"]["reason"];
};

export type Balance = accounts.BalanceList["balances"][number];

export interface OwnAccountOptions {
  readonly accountId: number;
  /** Channels of other services, keyed by account, whose events move the account's money. Without them it shows a few seconds later. */
  readonly paymentChannels?: readonly string[] | undefined;
  /** Called after each change of orders, balances or `isStale`. */
  readonly onChange?: ((account: OwnAccount) => void) | undefined;
  /**
   * Called for each event of the account's orders: fills, cancels and others.
   *
   * @param order as it is after the event, also if the event closed it; `undefined` if its beginning is not known here
   */
  readonly onOrderEvent?: ((event: OrderEvent, order: OpenOrder | undefined) => void) | undefined;
  readonly onError?: ((error: LockstepError) => void) | undefined;
}

/** Open orders and balances of an account, kept up to date. */
export class OwnAccount {
  readonly accountId: number;
  /** Orders by id, oldest first. */
  readonly orders: Map<string, OpenOrder> = new Map<string, OpenOrder>();
  balances: readonly Balance[] = [];
  /** True while the connection is lost: orders and balances are the last known ones. */
  isStale = true;
  /** Resolves when orders and balances are loaded; fails if the cluster refuses them. */
  readonly synced: Promise<void>;
  readonly #client: LockstepClient<LockstepApi>;
  readonly #options: OwnAccountOptions;
  readonly #subscriptions: readonly ChannelSubscription[];
  /** Position of the newest event that may have moved money. */
  #movedPosition = 0;
  #asking: Promise<void> | undefined;
  /** True if an order was accepted since the conditions were last compared. */
  #hasNewOrders = false;
  /** Undefined once closed. */
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(client: LockstepClient<LockstepApi>, options: OwnAccountOptions) {
    this.#client = client;
    this.#options = options;
    this.accountId = options.accountId;
    const { promise, resolve, reject } = settledFromOutside();
    this.synced = promise;
    const onError = (error: LockstepError): void => {
      reject(error);
      options.onError?.(error);
    };
    const key = options.accountId;
    const orders = client.subscribe(
      { channel: "exchange.orders", key },
      {
        onImage: ({ orders: open }, { position }) => {
          this.orders.clear();
          for (const order of open) this.orders.set(order.orderId, order);
          this.isStale = false;
          this.#askBalances(position).then(() => (this.#changed(), resolve()), onError);
        },
        onEvent: (event) => {
          const order = this.#apply(event);
          options.onOrderEvent?.(event, order);
        },
        onBatchEnd: () => this.#changed(),
        onInterrupted: () => {
          this.isStale = true;
          this.#changed();
        },
        onResumed: () => {
          this.isStale = false;
          this.#refreshBalances();
          this.#changed();
        },
        onResync: () => (this.#movedPosition = 0), // The log may be another one; the image has its position.
        onError,
      },
    );
    const onEvent = ({ place }: { readonly place: string }): void => this.#refreshBalances(place);
    this.#subscriptions = [
      orders,
      ...[...new Set([...MONEY_CHANNELS, ...(options.paymentChannels ?? [])])].map((channel) =>
        client.subscribe({ channel: channel as "accounts.balances", key }, { onEvent }),
      ),
    ];
    this.#planCheck();
  }

  /**
   * Resolves when orders and balances have the effects of each command that this client has an answer to. A follower
   * passes an answer on before it has applied the command and published its events.
   */
  async caughtUp(): Promise<void> {
    const { accountId } = this;
    // A local answer waits until the node has applied the commands, and arrives after their events.
    const options = { consistency: "local" } as const;
    this.balances = await allBalances((page) =>
      this.#client.query("accounts.balances", { accountId, ...page }, options),
    );
    this.#changed();
  }

  close(): void {
    for (const subscription of this.#subscriptions) subscription.close();
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.isStale = true;
  }

  #planCheck(): void {
    this.#timer = setTimeout(() => void this.#check(), CHECK_INTERVAL_MS);
    (this.#timer as { unref?(): void }).unref?.(); // It keeps no Node.js process alive.
  }

  async #check(): Promise<void> {
    const { state } = this.#client;
    if (state === "closed" || state === "refused") return;
    try {
      if (!this.isStale) await Promise.all([this.#askBalances(0), this.#readConditions()]);
    } catch {
      this.#hasNewOrders = true; // The client's state has the reason, and the next check asks again.
    }
    if (this.#timer !== undefined) this.#planCheck();
  }

  /** Copies the fields that events do not tell. All others may be newer here than in the answer. */
  async #readConditions(): Promise<void> {
    const isTrailing = (order: OpenOrder): boolean =>
      order.status === "waiting" && order.trailingTicks !== undefined;
    if (!this.#hasNewOrders && ![...this.orders.values()].some(isTrailing)) return;
    this.#hasNewOrders = false;
    const { accountId } = this;
    const options = { consistency: "local", minPosition: this.#movedPosition } as const;
    let hasChanged = false;
    for (const fresh of (await this.#client.query("exchange.open-orders", { accountId }, options)).orders) {
      const order = this.orders.get(fresh.orderId);
      if (order === undefined || CONDITIONS.every((name) => order[name] === fresh[name])) continue;
      const conditions = Object.fromEntries(CONDITIONS.map((name) => [name, fresh[name]]));
      this.orders.set(order.orderId, { ...order, ...conditions });
      hasChanged = true;
    }
    if (hasChanged) this.#changed();
  }

  #changed(): void {
    this.#options.onChange?.(this);
  }

  /** Follows an order through one of its events. @returns the order after the event */
  #apply(event: OrderEvent): OpenOrder | undefined {
    const { orderId } = event.body;
    this.#refreshBalances(event.place);
    const order = evolve(this.orders.get(orderId), event);
    if (event.event === "order-accepted") {
      this.#hasNewOrders = true;
      const { clusterTimeUs } = this.#client;
      if (clusterTimeUs !== 0) order!.placedAtUs = clusterTimeUs;
    } else if (!WHOLE.has(event.event)) {
      this.#subscriptions[0]?.refresh();
    }
    if (order === undefined || isClosed(order)) this.orders.delete(orderId);
    else this.orders.set(orderId, order);
    return order;
  }

  /** @param place of an event that may have moved money */
  #refreshBalances(place = "0"): void {
    this.#askBalances(parseInt(place)).catch(() => undefined); // The next check repeats the query.
  }

  /** Queries the balances once for all events that arrive meanwhile. */
  #askBalances(position: number): Promise<void> {
    this.#movedPosition = Math.max(this.#movedPosition, position);
    this.#asking ??= this.#readBalances().finally(() => (this.#asking = undefined));
    return this.#asking;
  }

  async #readBalances(): Promise<void> {
    const { accountId, balances: before } = this;
    let minPosition: number;
    do {
      minPosition = this.#movedPosition;
      const options = { consistency: "local", minPosition } as const;
      const balances = await allBalances((page) =>
        this.#client.query("accounts.balances", { accountId, ...page }, options),
      );
      if (JSON.stringify(balances) !== JSON.stringify(this.balances)) this.balances = balances;
    } while (minPosition < this.#movedPosition);
    if (this.balances !== before) this.#changed();
  }
}
