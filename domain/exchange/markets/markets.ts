import type { Memory } from "../../contract/memory.ts";
import type { ExchangeLimits } from "../exchange-limits.ts";
import { Market } from "./market.ts";
import type { MarketRules } from "./market-rules.ts";
import { MarketMemory } from "./market-memory.ts";
import type { OrderPool } from "../orders/order-pool.ts";

/** All markets by id; the ids begin at 1. */
export class Markets {
  private readonly byId: (Market | undefined)[] = [undefined];
  /** Highest possible id. */
  max: number;
  /** Trade ids that restores have skipped in every market. */
  skippedTradeIds = 0;
  private readonly pool: OrderPool;
  private readonly limits: ExchangeLimits;
  private readonly memory: MarketMemory;

  constructor(limits: ExchangeLimits, pool: OrderPool, memory?: Memory) {
    this.memory = new MarketMemory(memory);
    this.max = limits.marketsMax;
    this.limits = limits;
    this.pool = pool;
  }

  find(marketId: number): Market | undefined {
    return marketId < this.byId.length ? this.byId[marketId] : undefined;
  }

  get nextId(): number {
    return this.byId.length;
  }

  get isFull(): boolean {
    return this.byId.length > this.max;
  }

  /** @param id an id without a market */
  open(id: number, rules: MarketRules): Market {
    const market = new Market(id, rules, this.pool, this.limits, this.memory);
    market.tradeId = this.skippedTradeIds;
    this.reserve(id);
    this.byId[id] = market;
    return market;
  }

  /** Skips the ids below `nextId`: they were those of delisted markets, and are never reused. */
  reserve(nextId: number): void {
    while (this.byId.length < nextId) this.byId.push(undefined);
  }

  /** Removes a market without orders. */
  delist(id: number): void {
    this.byId[id] = undefined;
    this.memory.clear(id); // The core then knows no such market.
  }

  /** Lists the markets by id. */
  all(): Market[] {
    return this.byId.filter((market) => market !== undefined);
  }

  withSymbol(symbol: MarketRules["symbol"]): Market | undefined {
    return this.all().find((market) => market.rules.symbol === symbol);
  }
}
