import { type LockstepClient, type Market, Markets } from "@lockstep/client";

/** Markets of the exchange, with their present ticks and lots. */
export class MarketDirectory {
  readonly #client: LockstepClient;
  #markets: Markets | undefined;
  #loading: Promise<Markets> | undefined;
  /** All markets that were loaded, also those that were delisted since: their last events may follow. */
  readonly #byId = new Map<number, Market>();
  readonly #close: () => void;

  constructor(client: LockstepClient) {
    this.#client = client;
    const onEvent = (): void => {
      this.#markets = undefined;
      this.#loading = undefined;
    };
    const rules = client.subscribe({ channel: "exchange.market-rules" }, { onEvent, onResync: onEvent });
    const added = client.subscribe(
      { channel: "exchange.markets" },
      { onEvent: ({ event }) => event === "market-added" && onEvent(), onResync: onEvent },
    );
    this.#close = () => {
      rules.close();
      added.close();
    };
  }

  close(): void {
    this.#close();
  }

  /** Loads all markets, unless none has changed since. */
  all(): Markets | Promise<Markets> {
    return this.#markets ?? this.#load();
  }

  /** Returns a market at once; undefined if `byId` has to find it. */
  knownById(marketId: number): Market | undefined {
    return this.#markets && this.#byId.get(marketId);
  }

  /** @returns undefined for a market that was delisted before the session began */
  async byId(marketId: number): Promise<Market | undefined> {
    await this.all();
    return this.#byId.get(marketId);
  }

  #load(): Promise<Markets> {
    if (this.#loading !== undefined) return this.#loading;
    const loading = Markets.load(this.#client);
    this.#loading = loading;
    loading.then(
      (markets) => {
        for (const market of markets.all) this.#byId.set(market.marketId, market);
        if (this.#loading === loading) this.#markets = markets;
      },
      () => {
        if (this.#loading === loading) this.#loading = undefined;
      },
    );
    return loading;
  }
}
