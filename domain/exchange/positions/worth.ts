import type { Context } from "../../contract/context.ts";
import { limitOf } from "../../contract/history-page.ts";
import type { History, Table } from "../../contract/projection.ts";
import { beginOf, DAY_US, HOUR_US, type Period, UTC } from "../../contract/values/wall-clock.ts";
import { AssetPrices, type Conversion } from "./asset-prices.ts";
import type { BalanceRow } from "../../accounts/statement/balance-rows.ts";
import { ClosingBalances } from "../../accounts/statement/closing-balances.ts";
import { type Decoder, encoders, RejectionCode, WorthInterval } from "./positions-messages.ts";

const PERIODS: Readonly<Record<WorthInterval, Period>> = {
  [WorthInterval.Hour]: { lengthUs: HOUR_US },
  [WorthInterval.Day]: { lengthUs: DAY_US },
  [WorthInterval.Week]: "week",
  [WorthInterval.Month]: "month",
};

/**
 * Number of balances after which an answer ends, so that other requests do not wait for it: an account with many
 * assets gets fewer values, and `completeSinceUs` says so.
 */
const BALANCES_MAX = 20_000;

const NOTHING: BalanceRow = { isWhole: true, assetIds: [], totals: [] };

interface BalancesAt {
  readonly timeUs: number;
  readonly row: BalanceRow;
}

/** Worth of accounts: their balances over time, at the prices of the markets. */
export class AccountWorth {
  private readonly balances: Table<BalanceRow>;
  private readonly closings: ClosingBalances;
  private readonly prices: AssetPrices;

  constructor(private readonly history: History) {
    this.balances = history.table("statement-balances");
    this.closings = new ClosingBalances(history);
    this.prices = new AssetPrices(history);
  }

  answer(query: Decoder<"Worth">, context: Context): void {
    const { accountId, assetId, interval } = query;
    const count = limitOf(query, context);
    if (count === undefined) return;
    if (!this.prices.isTraded(assetId)) return context.reject(RejectionCode.AssetNotTraded, assetId);
    const valuation = new Valuation(this.prices.conversionsTo(assetId));
    const values: { readonly timeUs: number; readonly amount: number }[] = [];
    let knownSinceUs = this.history.completeSinceUs;
    for (const { timeUs, row } of this.balancesOver(accountId, PERIODS[interval], context.now)) {
      if (values.length === count) break;
      if (valuation.balances > BALANCES_MAX) {
        knownSinceUs = values.at(-1)!.timeUs;
        break;
      }
      // The candle of the present day ends with the last trade.
      const pricedUs = values.length === 0 ? timeUs - (timeUs % DAY_US) + DAY_US : timeUs;
      values.push({ timeUs, amount: valuation.worthOf(row, pricedUs) });
    }
    const reply = new encoders.WorthList().reply(context);
    reply.accountId = accountId;
    reply.assetId = assetId;
    reply.isWhole = valuation.isWhole;
    if (knownSinceUs > 0) reply.completeSinceUs = knownSinceUs;
    for (const value of values) reply.values.add().set(value);
  }

  /** Iterates over an account's balances now and at the beginning of each period, back to its first change. */
  private *balancesOver(accountId: number, period: Period, nowUs: number): Iterable<BalancesAt> {
    const [present] = this.balances.range({ from: [accountId], to: [accountId + 1] });
    let row = present?.value ?? NOTHING;
    yield { timeUs: nowUs, row };
    let timeUs = beginOf(period, nowUs, UTC);
    for (const change of this.closings.newest(accountId)) {
      for (; timeUs > change.timeUs; timeUs = beginOf(period, timeUs - 1, UTC)) yield { timeUs, row };
      row = change;
    }
  }
}

/** Adds up balances in one asset. */
class Valuation {
  /** False if an asset has no price, or an unknown balance. */
  isWhole = true;
  /** Number of balances so far. */
  balances = 0;
  private readonly conversions = new Map<number, Conversion>();

  constructor(private readonly conversionOf: (assetId: number) => Conversion) {}

  worthOf({ assetIds, totals, isWhole }: BalanceRow, hourUs: number): number {
    this.isWhole &&= isWhole;
    this.balances += assetIds.length;
    let worth = 0;
    for (const [at, assetId] of assetIds.entries()) {
      if (totals[at] === 0) continue;
      const convert = this.conversions.get(assetId) ?? this.conversionOf(assetId);
      this.conversions.set(assetId, convert);
      const amount = convert(totals[at], hourUs);
      this.isWhole &&= amount !== undefined;
      worth += amount ?? 0;
    }
    return Math.min(worth, Number.MAX_SAFE_INTEGER);
  }
}
