import type { ChannelEvents, History, KeptEvent, Table } from "../../contract/projection.ts";
import { decoders, type Side } from "../exchange-messages.ts";

export interface KeptTrade {
  readonly tradeId: number;
  readonly timeUs: number;
  readonly position: number;
  readonly priceTicks: number;
  readonly takerSide: Side;
}

interface Bust {
  /** Time at which the trade was busted. */
  readonly timeUs: number;
}

/** Decoder of an event that names a trade. */
interface TradeDecoder {
  wrap(view: DataView, offset: number): { readonly marketId: number; readonly tradeId: number };
}

/** Trades of all markets, without the busted ones. */
export class StandingTrades {
  private readonly trades: ChannelEvents;
  private readonly busts: Table<Bust>;
  private readonly decoder = new decoders.TradeExecuted();

  /** @param busts name of the table with the busted trades: each projection has its own */
  constructor(history: History, busts = "busted-trades") {
    this.trades = history.events("exchange.trades");
    this.busts = history.table<Bust>(busts);
  }

  /** @returns the trade; undefined if it is no longer stored */
  takeBack(marketId: number, tradeId: number, timeUs: number): KeptTrade | undefined {
    this.busts.set([marketId, tradeId], { timeUs });
    for (const trade of this.newest(marketId)) {
      if (trade.tradeId <= tradeId) return trade.tradeId === tradeId ? trade : undefined;
    }
    return undefined;
  }

  /** Returns the last trade that stands. For handlers only. */
  last(marketId: number): KeptTrade | undefined {
    for (const trade of this.newest(marketId)) {
      if (this.busts.get([marketId, trade.tradeId]) === undefined) return trade;
    }
    return undefined;
  }

  /** Lists the trades that stand from one moment to before another, in order. For handlers only. */
  between(marketId: number, fromUs: number, toUs: number): KeptTrade[] {
    const trades: KeptTrade[] = [];
    for (const trade of this.newest(marketId)) {
      if (trade.timeUs < fromUs) break;
      if (trade.timeUs < toUs && this.busts.get([marketId, trade.tradeId]) === undefined) trades.push(trade);
    }
    return trades.reverse();
  }

  /**
   * Finds the busted trades among those that events name. For queries only.
   * @param events the newest first
   * @returns a function that returns the time at which a trade was busted; undefined if it stands
   */
  bustsAmong(
    events: readonly KeptEvent[],
    decoder: TradeDecoder,
  ): (marketId: number, tradeId: number) => number | undefined {
    const found = new Map<number, ReadonlyMap<number, number>>();
    for (const { view, offset } of events.toReversed()) {
      const { marketId, tradeId } = decoder.wrap(view, offset); // The first event of a market is its oldest.
      if (!found.has(marketId)) found.set(marketId, this.bustsFrom(marketId, tradeId));
    }
    return (marketId, tradeId) => found.get(marketId)?.get(tradeId);
  }

  private bustsFrom(marketId: number, tradeId: number): ReadonlyMap<number, number> {
    const range = { from: [marketId, tradeId], to: [marketId, Number.MAX_SAFE_INTEGER] };
    return new Map(Array.from(this.busts.range(range), ({ key, value }) => [key[1] as number, value.timeUs]));
  }

  private *newest(marketId: number): Iterable<KeptTrade> {
    for (const { view, offset, timeUs, position } of this.trades.taken(marketId)) {
      const { tradeId, priceTicks, takerSide } = this.decoder.wrap(view, offset);
      yield { tradeId, timeUs, position, priceTicks, takerSide };
    }
  }
}
