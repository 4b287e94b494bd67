import type { Context } from "../../contract/context.ts";
import { encoders } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import type { Trading } from "./trading.ts";

/**
 * Publishes the balances of accounts after each command in which they traded, if their terms ask for it.
 * Cold: most exchanges have no such accounts.
 */
export class BalanceEvents {
  private readonly trading: Trading;
  /** Last trade of each market whose balances were published. */
  private readonly toldTradeIds = new Map<number, number>();

  constructor(trading: Trading) {
    this.trading = trading;
  }

  /**
   * Leaves out all trades until now, when the first balances of an account are due, or when a state was
   * loaded.
   */
  begin(): void {
    for (const { id, tradeId } of this.trading.markets.all()) this.toldTradeIds.set(id, tradeId);
  }

  forget(marketId: number): void {
    this.toldTradeIds.delete(marketId);
  }

  /** Publishes the balances of the accounts in the market's new trades, at the end of a command. */
  tellTraders(market: Market, context: Context): void {
    const { trades } = this.trading;
    const accountIds = new Set<number>();
    let left = market.tradeId - (this.toldTradeIds.get(market.id) ?? 0);
    for (let age = 1; left > 0 && age <= trades.count; age++) {
      const { marketId, makerId, takerId } = trades.at(age);
      if (marketId !== market.id) continue;
      accountIds.add(makerId).add(takerId);
      left--;
    }
    this.toldTradeIds.set(market.id, market.tradeId);
    if (accountIds.size > 0) this.tell([...accountIds, market.rules.feeAccountId], market, context);
  }

  /** Publishes the balances of the accounts in both assets of a market, if their terms ask for it. */
  tell(accountIds: Iterable<number>, { id: marketId, rules }: Market, context: Context): void {
    const { accounts, terms } = this.trading;
    for (const accountId of new Set(accountIds)) {
      if (!terms.tellsBalances(accountId)) continue;
      for (const assetId of [rules.baseAssetId, rules.quoteAssetId]) {
        const free = accounts.freeOf(accountId, assetId);
        const held = accounts.heldOf(accountId, assetId);
        const event = new encoders.BalanceTraded().publish(context);
        event.set({ accountId, marketId, assetId, free, held, timeUs: context.now });
      }
    }
  }
}
