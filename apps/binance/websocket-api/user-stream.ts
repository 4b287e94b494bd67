import { type accounts, writeAmount } from "@lockstep/trading/client";
import type { Authenticator, Principal } from "@lockstep/gateway/access/authenticator";
import type { KeyWatch } from "@lockstep/gateway/access/key-watches";
import type { Exchange } from "../exchange.ts";
import { withPending } from "../orders/order-queries.ts";
import { ChannelFeed, type EventOf } from "../streams/channel-feed.ts";
import { OrderReports } from "./order-reports.ts";
import { allBalances } from "@lockstep/gateway/client/units/all-rows";

export interface UserStreamOptions {
  readonly exchange: Exchange;
  readonly authenticator: Authenticator;
  readonly principal: Principal;
  readonly accountId: number;
  readonly send: (event: object) => void;
  /** Called when the stream cannot continue; the client has to subscribe again. */
  readonly onEnd: () => void;
}

/** Pause between two checks for money that no event of the account announces, such as fees and payments for tickets. */
const CHECK_INTERVAL_MS = 3_000;

type Balance = accounts.BalanceList["balances"][number];

/** Sends an account's owner the changes of its orders and balances. */
export class UserStream {
  readonly #options: UserStreamOptions;
  readonly #orderFeed: ChannelFeed<"exchange.orders">;
  readonly #balanceFeed: ChannelFeed<"accounts.balances">;
  readonly #withdrawalFeed: ChannelFeed<"accounts.withdrawals">;
  readonly #reports: OrderReports;
  readonly #watch: KeyWatch;
  readonly #timer: NodeJS.Timeout;
  /** Events are sent in order. */
  #turn: Promise<void>;
  #balances = new Map<number, Balance>();
  #isClosed = false;
  /** Position of the newest event that may have moved money. */
  #movedPosition = 0;
  #isAsking = false;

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
      (event) => {
        if (!this.#reports.note(event)) return;
        this.#enqueue(() => this.#tellOrder(event, imagePosition));
      },
      onGap,
    );
    this.#balanceFeed = new ChannelFeed(
      cluster,
      "accounts.balances",
      accountId,
      (event) => this.#enqueue(() => this.#tellTransfer(event)),
      onGap,
    );
    this.#withdrawalFeed = new ChannelFeed(
      cluster,
      "accounts.withdrawals",
      accountId,
      ({ position }) => this.#enqueue(async () => this.#tellBalances(position)),
      onGap,
    );
    this.#turn = this.#begin().then((position) => {
      imagePosition = position;
    });
    const check = async (): Promise<void> => this.#tellBalances(cluster.port.status().appliedPosition);
    this.#timer = setInterval(() => this.#enqueue(check), CHECK_INTERVAL_MS).unref();
  }

  /** Resolves when the stream reports all further events. */
  get ready(): Promise<void> {
    return this.#turn;
  }

  close(): void {
    this.#isClosed = true;
    clearInterval(this.#timer);
    this.#watch.close();
    this.#orderFeed.close();
    this.#balanceFeed.close();
    this.#withdrawalFeed.close();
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
    this.#balances = await this.#readBalances(image.position);
    return image.position;
  }

  #enqueue(step: () => Promise<void>): void {
    this.#turn = this.#turn
      .then(() => this.#watch.settled())
      .then(step)
      .catch(() => this.#end());
  }

  async #tellOrder(event: EventOf<"exchange.orders">, imagePosition: number): Promise<void> {
    if (this.#isClosed) return;
    const isNews = event.position > imagePosition;
    await this.#reports.tell(event, isNews);
    if (isNews) this.#tellBalances(event.position);
  }

  async #tellTransfer({ body, position }: EventOf<"accounts.balances">): Promise<void> {
    const { exchange, send } = this.#options;
    const asset = (await exchange.markets()).assets.find(({ assetId }) => assetId === body.assetId);
    if (asset === undefined || this.#isClosed) return;
    const isOut = body.reason === "withdrawal" || body.reason === "transferOut";
    const E = Math.floor(exchange.nowMs());
    const d = writeAmount(asset, isOut ? -body.amount : body.amount);
    if (body.reason !== "hold") send({ e: "balanceUpdate", E, a: asset.code, d, T: E });
    this.#tellBalances(position);
  }

  /** Queries the balances once for all events that arrive meanwhile, and sends those that have changed. */
  #tellBalances(position: number): void {
    // The balances at a position have all of its events.
    if (position <= this.#movedPosition) return;
    this.#movedPosition = position;
    if (this.#isAsking) return;
    this.#isAsking = true;
    const ask = async (): Promise<void> => {
      let asked = 0;
      while (asked < this.#movedPosition && !this.#isClosed) {
        asked = this.#movedPosition;
        await this.#tellChanged(await this.#readBalances(asked));
      }
      this.#isAsking = false;
    };
    ask().catch(() => this.#end());
  }

  async #tellChanged(balances: Map<number, Balance>): Promise<void> {
    const { exchange, send } = this.#options;
    const { assets } = await exchange.markets();
    await this.#watch.settled();
    const before = this.#balances;
    this.#balances = balances;
    const B = assets.flatMap((asset) => {
      const { free = 0, held = 0 } = balances.get(asset.assetId) ?? {};
      const last = before.get(asset.assetId);
      if (free === (last?.free ?? 0) && held === (last?.held ?? 0)) return [];
      return [{ a: asset.code, f: writeAmount(asset, free), l: writeAmount(asset, held) }];
    });
    const E = Math.floor(exchange.nowMs());
    if (B.length > 0 && !this.#isClosed) send({ e: "outboundAccountPosition", E, u: E, B });
  }

  async #readBalances(minPosition: number): Promise<Map<number, Balance>> {
    const { exchange, principal, accountId } = this.#options;
    const read = { consistency: "local", minPosition } as const;
    const balances = await allBalances((page) =>
      exchange.query(principal, "accounts.balances", { accountId, ...page }, read),
    );
    return new Map(balances.map((balance) => [balance.assetId, balance]));
  }

  #end(): void {
    if (this.#isClosed) return;
    this.close();
    this.#options.onEnd();
  }
}
