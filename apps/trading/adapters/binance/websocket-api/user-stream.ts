import { writeAmount } from "@lockstep/trading/client";
import type { Authenticator, Principal } from "@lockstep/gateway/access/authenticator";
import type { KeyWatch } from "@lockstep/gateway/access/key-watches";
import type { FeedSetup } from "@lockstep/gateway/feed/feed";
import { type Balance, BalanceWatch } from "@lockstep/host/features/balances/balance-watch";
import type { Exchange } from "../exchange.ts";
import { withPending } from "../orders/order-queries.ts";
import { ChannelFeed, type EventOf } from "../streams/channel-feed.ts";
import { OrderReports } from "./order-reports.ts";

export interface UserStreamOptions {
  readonly exchange: Exchange;
  readonly authenticator: Authenticator;
  readonly principal: Principal;
  readonly accountId: number;
  readonly send: (event: object) => void;
  /** Called when the stream cannot continue; the client has to subscribe again. */
  readonly onEnd: () => void;
  readonly logger?: FeedSetup["logger"];
}

/** Sends an account's owner the changes of its orders and balances. */
export class UserStream {
  readonly #options: UserStreamOptions;
  readonly #orderFeed: ChannelFeed<"exchange.orders">;
  readonly #balanceFeed: ChannelFeed<"accounts.balances">;
  readonly #reports: OrderReports;
  readonly #watch: KeyWatch;
  /** Events are sent in order. */
  #turn: Promise<void>;
  #balances: BalanceWatch | undefined;
  /** Ends the wait for the first balances. */
  #onBalancesKnown = (): void => {};
  #isClosed = false;

  constructor(options: UserStreamOptions) {
    this.#options = options;
    const { exchange, accountId } = options;
    const { cluster } = exchange;
    this.#reports = new OrderReports(exchange, accountId, (event) => {
      if (!this.#isClosed) options.send(event);
    });
    const onGap = (): void => this.#end();
    this.#watch = options.authenticator.watch(options.principal, onGap);
    let imagePosition = 0;
    this.#orderFeed = new ChannelFeed(
      cluster,
      "exchange.orders",
      accountId,
      (event) => this.#enqueue(() => this.#tellOrder(event, imagePosition)),
      onGap,
    );
    this.#balanceFeed = new ChannelFeed(
      cluster,
      "accounts.balances",
      accountId,
      (event) => this.#enqueue(() => this.#tellTransfer(event)),
      onGap,
    );
    this.#turn = this.#begin().then((position) => {
      imagePosition = position;
    });
  }

  /** Resolves when the stream reports all further events. */
  get ready(): Promise<void> {
    return this.#turn;
  }

  close(): void {
    this.#isClosed = true;
    this.#watch.close();
    this.#orderFeed.close();
    this.#balanceFeed.close();
    this.#balances?.close();
    this.#onBalancesKnown();
  }

  /** @returns position of the state that the known open orders belong to */
  async #begin(): Promise<number> {
    const { exchange, principal, accountId } = this.#options;
    exchange.clientOrderIds.follow(accountId); // Lists are known before their orders this way.
    const { position: minPosition } = this.#orderFeed.cursor;
    const read = { consistency: "local", minPosition } as const;
    const image = await exchange.queryAt(principal, "exchange.open-orders", { accountId }, read);
    const open = await exchange.clientOrderIds.named(accountId, image.body.orders);
    await this.#reports.begin(withPending(exchange, open), principal);
    await this.#watchBalances();
    return image.position;
  }

  #enqueue(step: () => Promise<void>): void {
    this.#turn = this.#turn
      .then(() => this.#watch.settled())
      .then(step)
      .catch((error: unknown) => {
        const { logger = console, accountId } = this.#options;
        if (!this.#isClosed) {
          logger.warn({ err: error, accountId }, "a Binance user data stream has failed, and is terminated");
        }
        this.#end();
      });
  }

  async #tellOrder(event: EventOf<"exchange.orders">, imagePosition: number): Promise<void> {
    if (!this.#isClosed && event.position > imagePosition) await this.#reports.tell(event);
  }

  async #tellTransfer({ body }: EventOf<"accounts.balances">): Promise<void> {
    const { exchange, send } = this.#options;
    const asset = (await exchange.markets()).assets.find(({ assetId }) => assetId === body.assetId);
    if (asset === undefined || this.#isClosed) return;
    const isOut = body.reason === "withdrawal" || body.reason === "transferOut";
    const E = Math.floor(exchange.nowMs());
    const d = writeAmount(asset, isOut ? -body.amount : body.amount);
    if (body.reason !== "hold") send({ e: "balanceUpdate", E, a: asset.code, d, T: E });
  }

  /** Resolves when the present balances are known. Each later change follows the reports that came before it. */
  #watchBalances(): Promise<void> {
    const { exchange, principal, accountId, logger = console } = this.#options;
    if (this.#isClosed) return Promise.resolve();
    return new Promise((resolve) => {
      this.#onBalancesKnown = resolve;
      this.#balances = new BalanceWatch({ cluster: exchange.cluster, logger }, principal, accountId, {
        onBalances: async (changed, _position, isFirst) =>
          isFirst ? resolve() : this.#enqueue(() => this.#tellBalances(changed)),
        onFailed: () => this.#end(),
      });
    });
  }

  async #tellBalances(changed: readonly Balance[]): Promise<void> {
    const { exchange, send } = this.#options;
    const { assets } = await exchange.markets((known) =>
      changed.every(({ assetId }) => known.assets.some((asset) => asset.assetId === assetId)),
    );
    const B = changed.flatMap(({ assetId, free, held }) => {
      const asset = assets.find((each) => each.assetId === assetId);
      return asset === undefined
        ? []
        : [{ a: asset.code, f: writeAmount(asset, free), l: writeAmount(asset, held) }];
    });
    const E = Math.floor(exchange.nowMs());
    if (B.length > 0 && !this.#isClosed) send({ e: "outboundAccountPosition", E, u: E, B });
  }

  #end(): void {
    if (this.#isClosed) return;
    this.close();
    this.#options.onEnd();
  }
}
