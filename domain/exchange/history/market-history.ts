import type { History, Table } from "../../contract/projection.ts";
import { IdMap } from "../../contract/values/id-map.ts";
import type { Decoder } from "../exchange-messages.ts";
import type { Fill } from "./fill.ts";

/** Units of a market's trades. */
export interface MarketTermsRow {
  readonly symbol: string;
  readonly baseAssetId: number;
  readonly quoteAssetId: number;
  readonly lotSize: number;
  /** Amount of one tick; 0 before the first trade. */
  readonly tickSize: number;
  readonly isGone: boolean;
}

/** Markets as they were opened and changed, including delisted ones, because accounts have traded there. */
export class MarketHistory {
  private readonly table: Table<MarketTermsRow>;
  /** Markets with a known tick size; every trade looks here. */
  private readonly priced = new IdMap<true>();

  constructor(history: History) {
    this.table = history.table("market-terms");
  }

  added({ marketId, symbol, baseAssetId, quoteAssetId, lotSize }: Decoder<"MarketAdded">): void {
    if (baseAssetId === 0) return; // Events of version 1 have no assets; version 2 publishes the markets again.
    const tickSize = this.table.get([marketId])?.tickSize ?? 0;
    this.table.set([marketId], { symbol, baseAssetId, quoteAssetId, lotSize, tickSize, isGone: false });
  }

  changed({ marketId, lotSize, tickSize }: Decoder<"MarketRulesChanged">): void {
    this.change(marketId, { lotSize, tickSize });
  }

  /** Learns the tick size from the first trade: its amount is price times quantity. */
  filled(fill: Fill): void {
    if (this.priced.get(fill.marketId) === true) return;
    const { marketId, priceTicks, quantityLots, quoteAmount } = fill;
    this.priced.set(marketId, true);
    const isKnown = (this.table.get([marketId])?.tickSize ?? 0) > 0;
    if (!isKnown) this.change(marketId, { tickSize: quoteAmount / priceTicks / quantityLots });
  }

  delisted(marketId: number): void {
    this.change(marketId, { isGone: true });
  }

  /** Lists all markets, by id. For queries only. */
  *all(): Iterable<MarketTermsRow & { readonly marketId: number }> {
    for (const { key, value } of this.table.range({ from: [0], to: [Number.MAX_SAFE_INTEGER] })) {
      yield { marketId: key[0] as number, ...value };
    }
  }

  /** Lists the delisted markets, by id. For queries only. */
  *former(): Iterable<Omit<MarketTermsRow, "isGone"> & { readonly marketId: number }> {
    for (const { isGone, ...market } of this.all()) if (isGone) yield market;
  }

  private change(marketId: number, change: Partial<MarketTermsRow>): void {
    const row = this.table.get([marketId]);
    if (row !== undefined) this.table.set([marketId], { ...row, ...change });
  }
}
