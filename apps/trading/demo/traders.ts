import { type LockstepClient, LockstepError } from "../client/index.ts";
import { livelyMarkets, makerAccountId, purseDollars, purseLots, traderAccountIds } from "./cast.ts";
import { keepActing, PURSES_MS, refill, unlessRefused } from "@lockstep/host/features/demo/bots";
import { BOTS_PRINCIPAL_ID } from "@lockstep/host/ports/demo-data";
import type { Chance } from "@lockstep/host/features/demo/chance";
import { MarketMaker } from "./market-maker.ts";
import { Trader } from "./trader.ts";

/** Average time between two actions of each: together they send a few orders a second. */
const MAKER_MS = 900;
const TRADER_MS = 2_000;

/**
 * Runs the demo's traders until the client is closed.
 *
 * @returns false if the log has no accounts for them: it is older than they are, or another exchange's, and stays
 * unchanged
 */
export async function startTraders(client: LockstepClient, chance: Chance): Promise<boolean> {
  const { markets } = await client.query("exchange.markets", {});
  const marketIds = livelyMarkets.map(
    ({ symbol }) => markets.find((each) => each.symbol === symbol)?.marketId,
  );
  if (marketIds.includes(undefined) || !(await isOurs(client, makerAccountId))) return false;

  await fillPurses(client);
  const repeat = (meanMs: number, act: () => Promise<void>): void =>
    void keepActing(client, chance, meanMs, act);
  const traders = traderAccountIds.map((id) => new Trader(client, chance, id, marketIds as number[]));
  for (const [at, { priceTicks }] of livelyMarkets.entries()) {
    const marketId = marketIds[at]!;
    const { lastPriceTicks, tradeCount } = await client.query("exchange.market", { marketId });
    const quotes = { marketId, accountId: makerAccountId, homeTicks: priceTicks };
    const maker = new MarketMaker(client, chance, quotes, lastPriceTicks);
    const opened = tradeCount === 0 ? openMarket(marketId, maker, traders) : Promise.resolve();
    void opened.then(() => repeat(MAKER_MS, () => maker.act()));
  }
  for (const trader of traders) repeat(TRADER_MS, () => trader.act());
  repeat(PURSES_MS, () => fillPurses(client));
  return true;
}

async function isOurs(client: LockstepClient, accountId: number): Promise<boolean> {
  try {
    const { ownerPrincipalId } = await client.query("accounts.account", { accountId });
    return ownerPrincipalId === BOTS_PRINCIPAL_ID;
  } catch (error) {
    if (error instanceof LockstepError && error.code === "UNKNOWN_ACCOUNT") return false;
    throw error;
  }
}

/** Twenty candles. More would hold up a newcomer's first requests, because V8 has not compiled the nodes' code yet. */
const TRADES = 100;
/** Trades in progress at once, each with a quote of its own; the exchange keeps their order. */
const TRADES_AT_ONCE = 10;

/** Makes the first trades of a new market quickly, so that its chart is not empty. */
export async function openMarket(
  marketId: number,
  maker: MarketMaker,
  traders: readonly Trader[],
): Promise<void> {
  for (let traded = 0; traded < TRADES; traded += TRADES_AT_ONCE) {
    const trades = Array.from({ length: TRADES_AT_ONCE }, (_, at) => {
      const quote = maker.wander();
      return [
        unlessRefused(() => maker.quote(quote)),
        unlessRefused(() => traders[at % traders.length]!.take(marketId, quote)),
      ];
    });
    await Promise.all(trades.flat());
  }
}

/** Refills the traders' accounts. */
export function fillPurses(client: LockstepClient): Promise<void> {
  const coins = livelyMarkets.map(({ baseCode, lotSize }) => [baseCode, purseLots * lotSize] as const);
  return refill(client, [makerAccountId, ...traderAccountIds], new Map([["USD", purseDollars], ...coins]));
}
