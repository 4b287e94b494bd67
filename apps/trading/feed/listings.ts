import type { EventCursor } from "@lockstep/gateway/cluster-port";
import type { EventHub } from "@lockstep/gateway/events/event-hub";
import type { FeedSetup, JsonSchema } from "@lockstep/gateway/feed/feed";
import { RejectedError } from "@lockstep/gateway/problem";
import { ANONYMOUS, type Reply } from "@lockstep/gateway/requests/gateway-cluster";
import { STEP_MAX } from "@lockstep/gateway/requests/request-options";
import { RecentValues } from "../adapters/recent-values.ts";
import { Market, type MarketTerms } from "../client/market.ts";
import { formerMarketsOf } from "../client/market-lists.ts";
import { ReferenceData } from "../markets/reference-data.ts";

/** What a symbol means at a cursor. */
export interface Listing {
  readonly symbol: string;
  /** The market that has the symbol, or had it last. */
  readonly marketId: number;
  /** Undefined while the symbol is delisted. */
  readonly market: Market | undefined;
  /** Cursor in that market's log. */
  readonly cursor: EventCursor;
  readonly timeUs: number;
  /** Id of the market's last trade up to the cursor; 0 if there is none, or the symbol is delisted. */
  readonly lastTradeId: number;
}

/** Writes a market's tick size and lot size, for comparison. */
export const unitsOf = ({ tickSize, lotSize }: Partial<MarketTerms>): string => `${tickSize}x${lotSize}`;

const MARKETS_KNOWN_MIN = 50_000;

/** Finds the markets behind symbols and events, delisted ones too. */
export class Listings {
  readonly setup: FeedSetup;
  readonly #data: ReferenceData;
  /** Markets by id, once each keeps its units for life. */
  readonly #known = new RecentValues<Market>(MARKETS_KNOWN_MIN);
  #hasFixedUnits = false;

  constructor(setup: FeedSetup) {
    this.setup = setup;
    this.#data = new ReferenceData(setup.cluster);
  }

  /** Events of all logs with markets: one, unless there are partitions. */
  get hubs(): readonly EventHub[] {
    const { cluster } = this.setup;
    return cluster.logsOf(cluster.catalog.channel("exchange.markets")!, "").map(({ hub }) => hub);
  }

  get phaseSchema(): JsonSchema {
    const { jsonSchema } = this.setup.cluster.catalog.request("query", "exchange.market").replies[0];
    return (jsonSchema as { readonly properties: Record<string, JsonSchema> }).properties["phase"];
  }

  hubOf(marketId: number): EventHub {
    const { cluster } = this.setup;
    return cluster.logsOf(cluster.catalog.channel("exchange.book")!, String(marketId))[0].hub;
  }

  /** True once `checkFixedUnits` has found that no market can change its ticks and lots; it could before version 4. */
  get hasFixedUnits(): boolean {
    return this.#hasFixedUnits;
  }

  async checkFixedUnits(): Promise<void> {
    // This query came with the same version.
    if (!this.#hasFixedUnits && (await this.#ask("exchange.order-fields", {}, "UNSUPPORTED")) !== undefined) {
      this.#hasFixedUnits = true;
    }
  }

  /**
   * Finds what a symbol means now.
   *
   * @param last the symbol's last known market, for a node that does not remember delisted ones
   * @throws RejectedError UNKNOWN_MARKET
   */
  async locate(name: string, last?: Pick<Listing, "symbol" | "marketId">): Promise<Listing> {
    const channel = this.setup.cluster.catalog.channel("exchange.markets")!;
    // Taken first: a market that is listed after the look-up then has its event after the cursor.
    const cursors = new Map(this.hubs.map((hub) => [hub, hub.cursorOf(channel)]));
    const found = await this.#data.market(name).catch((error: unknown) => {
      if (last === undefined || !(error instanceof RejectedError)) throw error;
      return last;
    });
    const { symbol, marketId } = found;
    const hub = this.hubOf(marketId);
    const state = await this.#ask("exchange.market", { marketId }, "UNKNOWN_MARKET");
    const place = { symbol, marketId, timeUs: hub.timeUs };
    if (state === undefined || !(found instanceof Market)) {
      return { ...place, market: undefined, cursor: cursors.get(hub)!, lastTradeId: 0 };
    }
    const market = new Market(state.body as unknown as MarketTerms, found.base, found.quote);
    const cursor = { position: state.position, step: STEP_MAX };
    return { ...place, market, cursor, lastTradeId: Number(state.body["tradeCount"]) };
  }

  known(marketId: number): Market | undefined {
    return this.#known.get(String(marketId));
  }

  /** @returns undefined for a delisted market that the history lacks @throws Problem if the cluster does not answer */
  async load(marketId: number): Promise<Market | undefined> {
    const isFixed = this.#hasFixedUnits;
    const market = this.known(marketId) ?? (await this.#listed(marketId)) ?? (await this.#delisted(marketId));
    if (market !== undefined && isFixed) this.#known.set(String(marketId), market);
    return market;
  }

  async #listed(marketId: number): Promise<Market | undefined> {
    const state = await this.#ask("exchange.market", { marketId }, "UNKNOWN_MARKET");
    if (state === undefined) return undefined;
    const terms = state.body as unknown as MarketTerms;
    try {
      return new Market(
        terms,
        await this.#data.asset(terms.baseAssetId),
        await this.#data.asset(terms.quoteAssetId),
      );
    } catch (error) {
      if (error instanceof RejectedError) return undefined; // It was delisted meanwhile, and an asset retired.
      throw error;
    }
  }

  async #delisted(marketId: number): Promise<Market | undefined> {
    const { cluster } = this.setup;
    if (!this.hasHistory) return undefined;
    // The assets first: one that is retired in between is in the history's answer.
    const { assets } = await this.#data.markets((markets) =>
      markets.all.some((each) => each.marketId === marketId),
    );
    const { body } = await cluster.query(ANONYMOUS, "exchange.former-markets", { beforeId: marketId + 1 });
    return formerMarketsOf(body, assets).find((market) => market.marketId === marketId);
  }

  get hasHistory(): boolean {
    return this.setup.cluster.catalog.requests.some(
      ({ isOfHistory, service }) => isOfHistory && service === "exchange",
    );
  }

  /** @returns undefined for this rejection. Only the leader's state is believed with it, because this node may lag */
  async #ask(path: string, fields: object, rejection: string): Promise<Reply | undefined> {
    for (const consistency of ["local", "linearizable"] as const) {
      try {
        return await this.setup.cluster.query(ANONYMOUS, path, fields, { consistency });
      } catch (error) {
        if (!(error instanceof RejectedError) || error.code !== rejection) throw error;
      }
    }
    return undefined;
  }
}
