import { PAGE_ROWS_MAX } from "../../contract/history-page.ts";
import type { History, Table } from "../../contract/projection.ts";
import { IdMap } from "../../contract/values/id-map.ts";
import type { Decoder } from "../exchange-messages.ts";
import type { Fill } from "./fill.ts";
import { type UnitHistory, withUnits } from "./market-units.ts";
import { FIRST_MARKETS } from "../exchange-limits.ts";

/** Units of a market's trades. */
export interface MarketTermsRow extends UnitHistory {
  readonly symbol: string;
  readonly baseAssetId: number;
  readonly quoteAssetId: number;
  readonly isGone: boolean;
}

type FormerMarket = Omit<MarketTermsRow, "isGone" | "formerUnits"> & { readonly marketId: number };

/** Markets as they were opened and changed, including delisted ones, because accounts have traded there. */
export class MarketHistory {
  private readonly table: Table<MarketTermsRow>;
  /** Copies of the delisted markets beyond `FIRST_MARKETS`, so that their list need not skip all the others. */
  private readonly gone: Table<MarketTermsRow>;
  /** Markets with a known tick size; every trade looks here. */
  private readonly priced = new IdMap<MarketTermsRow>();

  constructor(history: History) {
    this.table = history.table("market-terms");
    this.gone = history.table("delisted-market-terms");
  }

  added({ marketId, symbol, baseAssetId, quoteAssetId, lotSize }: Decoder<"MarketAdded">): void {
    if (baseAssetId === 0) return; // Events of version 1 have no assets; version 2 publishes the markets again.
    const tickSize = this.table.get([marketId])?.tickSize ?? 0;
    this.table.set([marketId], { symbol, baseAssetId, quoteAssetId, lotSize, tickSize, isGone: false });
  }

  changed(rules: Decoder<"MarketRulesChanged">, position: number): void {
    const row = this.get(rules.marketId);
    if (row !== undefined) this.change(rules.marketId, withUnits(row, rules, position));
  }

  /** Returns a market; undefined if its events are of version 1. For handlers only. */
  get(marketId: number): MarketTermsRow | undefined {
    return this.table.get([marketId]);
  }

  /** Returns the same, for queries. */
  find(marketId: number): MarketTermsRow | undefined {
    const [row] = this.table.range({ from: [marketId], to: [marketId + 1] });
    return row?.value;
  }

  /** Learns the tick size from the first trade: its amount is price times quantity. @returns the market */
  filled(fill: Fill): MarketTermsRow | undefined {
    const known = this.priced.get(fill.marketId);
    if (known !== undefined) return known;
    const { marketId, priceTicks, quantityLots, quoteAmount } = fill;
    if (this.get(marketId)?.tickSize === 0) {
      this.change(marketId, { tickSize: quoteAmount / priceTicks / quantityLots });
    }
    const row = this.get(marketId);
    if (row !== undefined) this.priced.set(marketId, row);
    return row;
  }

  delisted(market: Decoder<"MarketDelisted">): void {
    this.change(market.marketId, { isGone: true, ...(market.hasTickSize && { tickSize: market.tickSize }) });
    const row = this.get(market.marketId);
    if (row !== undefined && market.marketId > FIRST_MARKETS) this.gone.set([market.marketId], row);
  }

  /** Lists all markets, by id. For queries only. */
  *all(): Iterable<MarketTermsRow & { readonly marketId: number }> {
    for (const { key, value } of this.table.range({ from: [0], to: [Number.MAX_SAFE_INTEGER] })) {
      yield { marketId: key[0] as number, ...value };
    }
  }

  /** Lists the last delisted markets before an id, by id. For queries only. */
  former(beforeId: number = Number.MAX_SAFE_INTEGER): FormerMarket[] {
    const markets: FormerMarket[] = [];
    for (const { key, value } of this.lastBefore(beforeId)) {
      const { isGone, formerUnits: _formerUnits, ...terms } = value;
      if (isGone && markets.push({ marketId: key[0] as number, ...terms }) === PAGE_ROWS_MAX) break;
    }
    return markets.reverse();
  }

  private *lastBefore(id: number): ReturnType<Table<MarketTermsRow>["range"]> {
    yield* this.gone.range({ from: [0], to: [id], isReverse: true });
    yield* this.table.range({ from: [0], to: [Math.min(id, FIRST_MARKETS + 1)], isReverse: true });
  }

  private change(marketId: number, change: Partial<MarketTermsRow>): void {
    this.priced.delete(marketId);
    const row = this.get(marketId);
    if (row !== undefined) this.table.set([marketId], { ...row, ...change });
  }
}
