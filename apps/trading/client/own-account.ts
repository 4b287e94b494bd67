import { evolve, isClosed } from "@lockstep/domain/exchange/order-life";
import type { exchange } from "./trading-api.ts";
import type {
  accounts,
  ChannelEvent,
  ChannelSubscription,
  FeedBalances,
  FeedSubscription,
  LockstepApi,
  LockstepClient,
  LockstepError,
} from "@lockstep/gateway/client";
import { eventsMissed } from "@lockstep/gateway/client/lockstep-error";
import { settledFromOutside } from "@lockstep/gateway/client/requests/promise";
import { allBalances } from "@lockstep/gateway/client/units/all-rows";

type OrderEvent = ChannelEvent<exchange.Api["channels"]["exchange.orders"]["events"]>;

export type OpenOrder = Omit<exchange.OpenOrderList["orders"][number], "heldAmount" | "reason"> & {
  /** Reason for the cancellation, in `onOrderEvent`. */
  readonly reason?: exchange.Api["channels"]["exchange.orders"]["events"]["order-cancelled"]["reason"];
};

export type Balance = accounts.BalanceList["balances"][number];

export interface OwnAccountOptions {
  readonly accountId: number;
  /** Called after each change of orders, balances or `isStale`. */
  readonly onChange?: ((account: OwnAccount) => void) | undefined;
  /**
   * Called for each event of the account's orders: fills, cancels and others.
   *
   * @param order as it is after the event, also if the event closed it; `undefined` if its beginning is not known here
   */
  readonly onOrderEvent?: ((event: OrderEvent, order: OpenOrder | undefined) => void) | undefined;
  /**
   * Called when order events are missing, as after a restore. The orders are then loaded again. Without it, `onError` gets
   * EVENTS_MISSED.
   */
  readonly onResync?: ((reason: string) => void) | undefined;
  readonly onError?: ((error: LockstepError) => void) | undefined;
}

/** Open orders and balances of an account, kept up to date. */
export class OwnAccount {
  readonly accountId: number;
  /** Orders by id. */
  readonly orders: Map<string, OpenOrder> = new Map<string, OpenOrder>();
  balances: readonly Balance[] = [];
  /** True while the connection is lost: orders and balances are the last known ones. */
  isStale = true;
  /** Resolves when orders and balances are loaded; fails if the cluster refuses them. */
  readonly synced: Promise<void>;
  readonly #client: LockstepClient<LockstepApi>;
  readonly #options: OwnAccountOptions;
  readonly #orderEvents: ChannelSubscription;
  readonly #balanceFeed: FeedSubscription;
  readonly #synced = settledFromOutside();
  readonly #awaited = new Set(["orders", "balances"]);
  #failure: string | undefined;

  constructor(client: LockstepClient<LockstepApi>, options: OwnAccountOptions) {
    this.#client = client;
    this.#options = options;
    this.accountId = options.accountId;
    this.synced = this.#synced.promise;
    const { onResync = (reason) => options.onError?.(eventsMissed(reason)) } = options;
    this.#orderEvents = client.subscribe(
      { channel: "exchange.orders", key: options.accountId },
      {
        onImage: ({ orders: open }) => {
          this.orders.clear();
          for (const order of open) this.orders.set(order.orderId, order);
          this.isStale = false;
          this.#loaded("orders");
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
          this.#changed();
        },
        onResync,
        onError: (error) => this.#fail(error),
      },
    );
    this.#balanceFeed = client.feed(
      { channel: "balances", accountId: options.accountId },
      {
        onSnapshot: (snapshot) => this.#setBalances(merged([], snapshot)),
        onUpdate: (update) => this.#setBalances(merged(this.balances, update)),
        onError: (error) => this.#fail(error),
      },
    );
  }

  /**
   * Resolves when orders and balances have the effects of each command that this client has an answer to. A follower
   * passes an answer on before it has applied the command and published its events.
   */
  async caughtUp(): Promise<void> {
    const { accountId } = this;
    // A local answer waits until the node has applied the commands, and arrives after their events.
    const options = { consistency: "local" } as const;
    const balances = await allBalances((page) =>
      this.#client.query("accounts.balances", { accountId, ...page }, options),
    );
    // The feed may skip this state, and then sends no update for a balance that changes back.
    if (JSON.stringify(balances) !== JSON.stringify(this.balances)) this.#balanceFeed.refresh();
    this.#setBalances(balances);
  }

  close(): void {
    this.#orderEvents.close();
    this.#balanceFeed.close();
    this.isStale = true;
  }

  #changed(): void {
    this.#options.onChange?.(this);
  }

  /** Follows an order through one of its events. @returns the order after the event */
  #apply(event: OrderEvent): OpenOrder | undefined {
    const { orderId } = event.body;
    const order = evolve(this.orders.get(orderId), event);
    if (order === undefined || isClosed(order)) this.orders.delete(orderId);
    else this.orders.set(orderId, order);
    return order;
  }

  #setBalances(balances: readonly Balance[]): void {
    this.balances = balances;
    this.#loaded("balances");
  }

  #loaded(part: "orders" | "balances"): void {
    this.#awaited.delete(part);
    if (this.#awaited.size > 0) return;
    this.#synced.resolve();
    this.#changed();
  }

  #fail(error: LockstepError): void {
    this.#synced.reject(error);
    // A refused key or account ends both subscriptions.
    if (error.code !== this.#failure) this.#options.onError?.(error);
    this.#failure = error.code;
  }
}

/** Returns the balances as the query lists them: in minor units, by asset id, and without empty ones. */
function merged(known: readonly Balance[], { balances }: FeedBalances): Balance[] {
  const minorUnits = (amount: string): number => Number(amount.replace(".", "")); // The feed writes all places.
  const all = new Map(known.map((balance) => [balance.assetId, balance]));
  for (const { assetId, free, held } of balances) {
    all.set(assetId, { assetId, free: minorUnits(free), held: minorUnits(held) });
  }
  return [...all.values()]
    .filter(({ free, held }) => free !== 0 || held !== 0)
    .sort((one, other) => one.assetId - other.assetId);
}
