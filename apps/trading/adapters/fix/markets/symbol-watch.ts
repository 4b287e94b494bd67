import type { ChannelSubscription, LockstepClient, Market } from "@lockstep/trading/client";
import type { MarketDirectory } from "./market-directory.ts";

/** What a request reads of one market. */
export interface MarketReader {
  /** Sends the last message about a market that is gone. `close` follows. */
  onDelisted(): void;
  close(): void;
}

/** @param from place of the market's listing; undefined if the reader begins later */
export type OpenReader = (market: Market, from?: string) => MarketReader;

interface Follower {
  readonly symbol: string;
  readonly open: OpenReader;
  /** The market that has the symbol, or had it last. */
  marketId: number;
  /** Undefined while the symbol is delisted. */
  reader: MarketReader | undefined;
}

/** Keeps a session's subscriptions with their symbols: clients know no market ids, and a relisting gives a symbol a new one. */
export class SymbolWatch {
  readonly #followers = new Set<Follower>();
  #subscriptions: ChannelSubscription[] | undefined;
  /** Changes are carried out in the order of their events. */
  #turn: Promise<void> = Promise.resolve();

  constructor(
    private readonly client: LockstepClient,
    private readonly directory: MarketDirectory,
    private readonly onFailed: (error: Error) => void,
  ) {}

  /** Opens a reader for this market, and for each later one with its symbol. */
  follow(market: Market, open: OpenReader): { close(): void } {
    this.#subscriptions ??= this.#subscribe();
    const follower = { symbol: market.symbol, open, marketId: market.marketId, reader: open(market) };
    this.#followers.add(follower);
    return { close: () => void (this.#followers.delete(follower) && follower.reader?.close()) };
  }

  close(): void {
    for (const subscription of this.#subscriptions ?? []) subscription.close();
  }

  #subscribe(): ChannelSubscription[] {
    const { client, onFailed: onError } = this;
    const onResync = (): void => this.#inTurn(() => this.#compare());
    return [
      client.subscribe(
        { channel: "exchange.markets" },
        {
          onEvent: ({ event, body, place }) => {
            if (event === "market-added") {
              this.#inTurn(() => this.#onListed(body.symbol, body.marketId, place));
            }
          },
          onResync,
          onError,
        },
      ),
      client.subscribe(
        { channel: "exchange.market-rules" },
        {
          onEvent: ({ event, body }) => {
            if (event === "market-delisted") {
              this.#inTurn(() => this.#end((each) => each.marketId === body.marketId));
            }
          },
          onResync,
          onError,
        },
      ),
    ];
  }

  #inTurn(change: () => Promise<void>): void {
    this.#turn = this.#turn.then(change).catch(this.onFailed);
  }

  async #end(isMeant: (follower: Follower) => boolean): Promise<void> {
    const isOpen = (follower: Follower): boolean => follower.reader !== undefined && isMeant(follower);
    if (![...this.#followers].some(isOpen)) return;
    await this.client.ping(); // The market's last trades have arrived.
    for (const follower of [...this.#followers].filter(isOpen)) {
      follower.reader!.onDelisted();
      follower.reader!.close();
      follower.reader = undefined;
    }
  }

  async #onListed(symbol: string, marketId: number, from?: string): Promise<void> {
    const isBehind = (follower: Follower): boolean =>
      follower.symbol === symbol && follower.marketId < marketId;
    if (![...this.#followers].some(isBehind)) return;
    // After a reconnect, the listing may arrive before the delisting.
    await this.#end(isBehind);
    const market = await this.directory.byId(marketId);
    for (const follower of [...this.#followers].filter(isBehind)) {
      follower.reader?.close();
      follower.marketId = marketId;
      follower.reader = market && follower.open(market, from);
    }
  }

  /** Finds the changes whose events are missing. */
  async #compare(): Promise<void> {
    const { all } = await this.directory.all();
    await this.#end((follower) => !all.some(({ marketId }) => marketId === follower.marketId));
    for (const { symbol, marketId } of all) await this.#onListed(symbol, marketId);
  }
}
