import {
  ExchangeClient,
  type Message,
  OrderType,
  SelfTradePrevention,
  Side,
  TimeInForce,
} from "@lockstep/domain/exchange/exchange-messages";
import { AccountsClient } from "@lockstep/domain/accounts/accounts-messages";
import { accepted } from "@lockstep/host/cluster-channel";
import {
  BOTS_PRINCIPAL_ID,
  type DemoData,
  type FeatureDemo,
  HOUSE_PRINCIPAL_ID,
} from "@lockstep/host/ports/demo-data";
import { livelyMarkets, makerAccountId, traderAccountIds } from "./cast.ts";

/**
 * Assets, markets and accounts. The developer trades with account 1. The house makes a market in BTC-USD with account 2
 * and collects fees in account 3. AAPL-USD stays empty for imports. Two more markets are for the traders (main.ts).
 */
export const tradingDemo: FeatureDemo = {
  fill,
  async isComplete(channel) {
    const last = await new AccountsClient(channel).account({ accountId: traderAccountIds.at(-1)! });
    return last.template !== "Rejected";
  },
  bots: { name: "Demo traders", program: new URL("./main.js", import.meta.url).href },
};

const noFilters = { referencePriceTicks: 0, priceBandPpm: 0, minimumNotional: 0, openOrdersMax: 10_000 };
const fees = { makerFeePpm: 200, takerFeePpm: 500 };
const QUANTITY_MAX = 2 ** 31 - 1;

async function fill(data: DemoData): Promise<void> {
  const { accounts, usd } = data;
  const exchange = new ExchangeClient(data.channel);
  const aapl = accepted(await accounts.createAsset({ code: "AAPL", decimals: 0 })).assetId;
  const btc = accepted(await accounts.createAsset({ code: "BTC", decimals: 8 })).assetId;

  await data.deposit(await data.developerAccount(), [
    [aapl, 10_000],
    [btc, 10_00_000_000],
  ]);
  const maker = await data.openAccount(HOUSE_PRINCIPAL_ID, [
    [usd, 10_000_000_00],
    [btc, 100_00_000_000],
  ]);
  const house = await data.revenueAccount();

  const shares: Message<"CreateMarket"> = {
    ...noFilters,
    ...fees,
    symbol: "AAPL-USD",
    baseAssetId: aapl,
    quoteAssetId: usd,
    feeAccountId: house,
    lotSize: 1,
    tickSize: 1, // A cent per share.
    minimumQuantityLots: 1,
    maximumQuantityLots: QUANTITY_MAX,
    maximumNotional: 100_000_000_000_00,
  };
  accepted(await exchange.createMarket(shares));
  const { marketId } = accepted(
    // A cent per hundredth.
    await exchange.createMarket({ ...shares, symbol: "BTC-USD", baseAssetId: btc, lotSize: 1_000_000 }),
  );

  const quote = {
    accountId: maker,
    marketId,
    type: OrderType.Limit,
    timeInForce: TimeInForce.GoodTillCancelled,
    selfTradePrevention: SelfTradePrevention.CancelNewest,
    postOnly: true,
  };
  const levels = Array.from({ length: 10 }, (_, at) => 10 * (at + 1));
  const quotes = levels.flatMap((distance) => [
    { ...quote, side: Side.Buy, priceTicks: 65_000 - distance, quantityLots: distance },
    { ...quote, side: Side.Sell, priceTicks: 65_000 + distance, quantityLots: distance },
  ]);
  for (const reply of await Promise.all(quotes.map((order) => exchange.placeOrder(order)))) accepted(reply);

  for (const { symbol, baseCode, lotSize } of livelyMarkets) {
    const { assetId } = accepted(await accounts.createAsset({ code: baseCode, decimals: 8 }));
    accepted(await exchange.createMarket({ ...shares, symbol, baseAssetId: assetId, lotSize }));
  }
  for (const accountId of [makerAccountId, ...traderAccountIds]) {
    const opened = await data.openAccount(BOTS_PRINCIPAL_ID);
    if (opened !== accountId) throw new Error(`the traders' account ${accountId} is ${opened}`);
  }
}
