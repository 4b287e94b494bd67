import { type LockstepApi, type Market, Markets, readAmount, type Requester } from "../client/index.ts";
import { AccountsClient } from "@lockstep/domain/accounts/accounts-messages";
import type { EventCursor } from "@lockstep/domain/contract/cluster-port";
import { ExchangeClient } from "@lockstep/domain/exchange/exchange-messages";
import { accepted, type ClusterChannel } from "@lockstep/host/cluster-channel";
import { DEVELOPER } from "@lockstep/host/node/developer";

/**
 * Deposit of each asset, in minor units: more than an hour of trading in any share needs, and far below the limit of
 * 2^53.
 */
const FUNDS = 100_000_000_000_000;
const STEP_LAST = 65_535;

/** An account with its own funds, so that no order of the import is refused for lack of funds. */
export class ImportAccount {
  /** Place after which the import's events begin. */
  readonly place: EventCursor;

  private constructor(
    private readonly channel: ClusterChannel,
    readonly accountId: number,
    private readonly assetIds: readonly number[],
  ) {
    this.place = { position: channel.lastPosition, step: STEP_LAST };
  }

  static async open(channel: ClusterChannel, { terms }: Market): Promise<ImportAccount> {
    const accounts = new AccountsClient(channel);
    const { accountId } = accepted(await accounts.openAccount({ ownerPrincipalId: DEVELOPER.principalId }));
    const assetIds = [terms.baseAssetId, terms.quoteAssetId];
    for (const assetId of assetIds) accepted(await accounts.deposit({ accountId, assetId, amount: FUNDS }));
    return new ImportAccount(channel, accountId, assetIds);
  }

  /** Produces one more event, after those of all earlier commands. @returns its position */
  async mark(): Promise<number> {
    const { accountId, assetIds } = this;
    const accounts = new AccountsClient(this.channel);
    accepted(await accounts.deposit({ accountId, assetId: assetIds[1]!, amount: 1 }));
    return this.channel.lastPosition;
  }

  /** Withdraws the funds. @param keepsOrders leaves open orders in the book, with the funds that they hold */
  async close(keepsOrders: boolean): Promise<void> {
    const { accountId } = this;
    const accounts = new AccountsClient(this.channel);
    if (!keepsOrders) accepted(await new ExchangeClient(this.channel).cancelAllOrders({ accountId }));
    const { balances } = accepted(await accounts.balances({ accountId }));
    for (const { assetId, free } of balances) {
      if (free > 0 && this.assetIds.includes(assetId)) {
        accepted(await accounts.withdraw({ accountId, assetId, amount: free }));
      }
    }
  }
}

/** @throws LockstepError if there is no such market */
export async function marketOn(channel: ClusterChannel, name: string): Promise<Market> {
  const ask = async (path: string, page: object): Promise<object> =>
    path === "exchange.markets"
      ? accepted(await new ExchangeClient(channel).markets(page))
      : accepted(await new AccountsClient(channel).assets(page));
  return marketNamed(await marketsFrom(ask), name);
}

/**
 * Returns the market's tick in the unit of LOBSTER files, hundredths of a cent.
 *
 * @throws Error unless a lot is one share and a tick is a price that the files can have
 */
export function lobsterTickOf(market: Market): number {
  const [lot, tick] = [market.quantity(1), market.price(1)];
  if (lot === "1" && /^\d+\.\d{2,4}0*$/.test(tick)) {
    return readAmount({ assetId: 0, code: "", decimals: 4 }, tick);
  }
  throw new Error(
    `LOBSTER files count shares and cents, but ${market.symbol} has lots of ${lot} ${market.base.code} and ticks of ` +
      `${tick} ${market.quote.code}: name a market with lots of 1 and ticks of 0.01, or of 0.0001 for shares below a dollar`,
  );
}

/** @param ask sends the queries `exchange.markets` and `accounts.assets` */
function marketsFrom(ask: (path: string, page: object) => Promise<object>): Promise<Markets> {
  return Markets.load({ query: ask } as Pick<Requester<LockstepApi>, "query">);
}

/** @param text symbol, such as `BTC-USD` or `btc/usd`, or id. @throws LockstepError */
function marketNamed(markets: Markets, text: string): Market {
  return markets.market(text);
}
