import { AccountsClient } from "@lockstep/domain/accounts/accounts-messages";
import type { ClusterPort } from "@lockstep/domain/contract/cluster-port";
import { ExchangeClient } from "@lockstep/domain/exchange/exchange-messages";
import { done, OPERATOR, PortChannel } from "../../bench/port-channel.ts";
import { REFERENCE_PRICE_TICKS } from "./market-orders.ts";
import type { TradingVenue } from "./order-flow.ts";

/** Principal that owns the venue's first account; the others follow. */
export const FIRST_PRINCIPAL_ID = 1_000;
/** Most commands under way while the venue is set up. */
const COMMANDS_AT_ONCE = 5_000;
/** Money of each account, or less where so many accounts would have too much together. */
const QUOTE_AMOUNT_MAX = 1_000_000_000_000;
const QUOTE_AMOUNT_OF_ALL = 2 ** 52;
const BASE_AMOUNT = 1_000_000_000;

/** Size of the venue: as many principals as accounts, and markets, each with a base asset of its own and fees. */
export interface VenueSize {
  readonly markets: number;
  readonly accounts: number;
  /** Base assets, if the markets are to share fewer of them: each account gets money of every asset. */
  readonly shares?: number;
}

/** Trading venue that is ready: all markets have the same currency. */
export interface OpenedVenue extends TradingVenue {
  readonly quoteAssetId: number;
  /** The operator's first account. */
  readonly feeAccountId: number;
}

/** @param market index into the venue's `marketIds` */
export function symbolOf(market: number): string {
  return `SHARE${market}-USD`;
}

/**
 * Opens a trading venue through commands, as an operator would: assets, accounts with money of every asset, markets
 * that charge makers and takers.
 */
export async function setUpVenue(port: ClusterPort, size: VenueSize): Promise<OpenedVenue> {
  const channel = new PortChannel(port);
  const accounts = new AccountsClient(channel);
  const exchange = new ExchangeClient(channel);
  const asset = async (code: string, decimals: number): Promise<number> =>
    done(await accounts.createAsset({ code, decimals })).assetId;
  const open = async (ownerPrincipalId: number): Promise<number> =>
    done(await accounts.openAccount({ ownerPrincipalId })).accountId;

  const quoteAssetId = await asset("USD", 2);
  const baseAssetIds = await Promise.all(numbers(size.shares ?? size.markets, (n) => asset(`SHARE${n}`, 0)));
  const feeAccountId = await open(OPERATOR.principalId);
  const accountIds = await inPortions(
    numbers(size.accounts, (n) => FIRST_PRINCIPAL_ID + n),
    open,
  );

  const quoteAmount = Math.min(QUOTE_AMOUNT_MAX, Math.floor(QUOTE_AMOUNT_OF_ALL / size.accounts));
  const deposits = accountIds.flatMap((accountId) => [
    { accountId, assetId: quoteAssetId, amount: quoteAmount },
    ...baseAssetIds.map((assetId) => ({ accountId, assetId, amount: BASE_AMOUNT })),
  ]);
  await inPortions(deposits, async (deposit) => void done(await accounts.deposit(deposit)));

  const marketIds = await Promise.all(
    numbers(size.markets, async (n) => {
      const created = await exchange.createMarket({
        symbol: symbolOf(n),
        baseAssetId: baseAssetIds[n % baseAssetIds.length],
        quoteAssetId,
        feeAccountId,
        lotSize: 1,
        tickSize: 1,
        referencePriceTicks: REFERENCE_PRICE_TICKS,
        priceBandPpm: 100_000,
        minimumQuantityLots: 1,
        maximumQuantityLots: 1_000_000,
        minimumNotional: 1,
        maximumNotional: Number.MAX_SAFE_INTEGER,
        openOrdersMax: 10_000,
        makerFeePpm: 100,
        takerFeePpm: 250,
      });
      return done(created).marketId;
    }),
  );
  return { marketIds, accountIds, quoteAssetId, feeAccountId };
}

async function inPortions<Item, Result>(
  items: readonly Item[],
  send: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  for (let at = 0; at < items.length; at += COMMANDS_AT_ONCE) {
    results.push(...(await Promise.all(items.slice(at, at + COMMANDS_AT_ONCE).map((item) => send(item)))));
  }
  return results;
}

function numbers<Value>(count: number, make: (n: number) => Value): Value[] {
  return Array.from({ length: count }, (_, n) => make(n));
}
