import type { StatementBook, StatementLines } from "../../accounts/statement/statement.ts";
import { StatementReason } from "../../accounts/statement/statement-messages.ts";
import { type EventTime, type History, on, type Table } from "../../contract/projection.ts";
import { exchangeContract } from "../exchange-contract.ts";
import { type Decoder, decoders, Side } from "../exchange-messages.ts";
import { type Fill, onFill } from "./fill.ts";

/** Enters trades, their fees and their busts in the accounts' statements. */
export const exchangeStatementLines: StatementLines = (book, history) => {
  const lines = new TradeLines(book, history);
  return [
    on(exchangeContract, decoders.MarketAdded, (event) => lines.marketAdded(event)),
    on(exchangeContract, decoders.MarketRulesChanged, (event) => lines.rulesChanged(event)),
    onFill((fill, at) => lines.filled(fill, 1, at)),
    on(exchangeContract, decoders.FillBusted, (event, at) => lines.filled(event, -1, at)),
  ];
};

interface MarketTerms {
  readonly baseAssetId: number;
  readonly quoteAssetId: number;
  readonly feeAccountId: number;
  readonly lotSize: number;
}

const { Trade, TradeBusted, FeeIncome } = StatementReason;

class TradeLines {
  private readonly markets: Table<MarketTerms>;

  constructor(
    private readonly book: StatementBook,
    history: History,
  ) {
    this.markets = history.table("statement-markets");
  }

  marketAdded(event: Decoder<"MarketAdded">): void {
    const { marketId, baseAssetId, quoteAssetId, feeAccountId, lotSize } = event;
    if (baseAssetId !== 0) this.markets.set([marketId], { baseAssetId, quoteAssetId, feeAccountId, lotSize });
  }

  rulesChanged({ marketId, feeAccountId, lotSize }: Decoder<"MarketRulesChanged">): void {
    const terms = this.markets.get([marketId]);
    if (terms !== undefined) this.markets.set([marketId], { ...terms, feeAccountId, lotSize });
  }

  /** @param factor -1 for a busted trade */
  filled(fill: Fill, factor: 1 | -1, at: EventTime): void {
    const { accountId, quoteAmount } = fill;
    const feeAmount = fill.hasRebateAmount ? -fill.rebateAmount : fill.feeAmount;
    const terms = this.markets.get([fill.marketId]);
    // Before version 2, a market's events did not name its assets: any balance may have changed.
    if (terms === undefined) return this.book.balances.forget(accountId);
    const { baseAssetId, quoteAssetId, feeAccountId, lotSize } = terms;
    const reason = factor > 0 ? Trade : TradeBusted;
    const sign = fill.side === Side.Buy ? factor : -factor;
    this.book.enter(accountId, baseAssetId, reason, sign * fill.quantityLots * lotSize, 0, at);
    // An account that pays a fee to itself keeps its balance.
    const fee = feeAccountId === accountId ? 0 : factor * feeAmount;
    this.book.enter(accountId, quoteAssetId, reason, -sign * quoteAmount - fee, fee, at);
    if (fee !== 0) this.book.enter(feeAccountId, quoteAssetId, FeeIncome, fee, 0, at);
  }
}
