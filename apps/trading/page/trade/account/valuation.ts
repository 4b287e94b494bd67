/** A market with the price that the market list shows for it. */
export interface PricedMarket {
  readonly baseAssetId: number;
  readonly quoteAssetId: number;
  /** Minor units of the quote asset for one minor unit of the base asset. */
  readonly rate: number;
}

export interface Valuation {
  /** Minor units. */
  readonly amount: number;
  /** Assets that the amount leaves out. */
  readonly unpricedAssetIds: readonly number[];
}

/** Adds up balances in one asset, by a market of both or else through a third asset. For display: it rounds. */
export function valuationOf(
  balances: readonly { readonly assetId: number; readonly free: number; readonly held: number }[],
  markets: readonly PricedMarket[],
  toAssetId: number,
): Valuation {
  const steps = markets.flatMap(({ baseAssetId, quoteAssetId, rate }) => [
    { from: baseAssetId, to: quoteAssetId, rate },
    { from: quoteAssetId, to: baseAssetId, rate: 1 / rate },
  ]);
  const rates = new Map([[toAssetId, 1]]);
  for (let marketCount = 1; marketCount <= 2; marketCount++) {
    for (const { from, to, rate } of steps.filter((step) => rates.has(step.to))) {
      if (!rates.has(from)) rates.set(from, rate * rates.get(to)!);
    }
  }
  const owned = balances.filter(({ free, held }) => free + held > 0);
  const amounts = owned.map(({ assetId, free, held }) => (free + held) * (rates.get(assetId) ?? 0));
  return {
    amount: Math.min(Math.round(amounts.reduce((sum, amount) => sum + amount, 0)), Number.MAX_SAFE_INTEGER),
    unpricedAssetIds: owned.map(({ assetId }) => assetId).filter((assetId) => !rates.has(assetId)),
  };
}
