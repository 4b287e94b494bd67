import { isTransient, LockstepError } from "@lockstep/gateway/client";
import type { HttpClient } from "@lockstep/gateway/client/requests/http-client";
import { access, accounts } from "@lockstep/host/features";
import { type Actor, defineActor } from "@lockstep/test-kit/system/actor";
import type { AnyApi } from "@lockstep/test-kit/system/system-cluster";
import type { SystemNode } from "@lockstep/test-kit/system/system-node";
import { trading } from "../../feature.ts";
import { MARKET_RULES } from "../busy-market.ts";

const INVARIANT = "every node knows what was created";

/**
 * An operator creates assets, markets and accounts, and at once others use them at every node, by id and by name. One
 * symbol passes from market to market meanwhile.
 */
export const listingsScenario: Actor = defineActor({
  name: "listings",
  features: [accounts, trading, access],
  mustSee: ["markets listed", "relisted markets with orders by symbol"],
  async act(stage) {
    const cluster = await stage.start({ nodes: 3 });
    const { operator, world } = cluster;
    const ownerPrincipalId = cluster.newPrincipalId();
    await cluster.addUser(ownerPrincipalId, ["trader"]);
    const zloty = (await operator.command("accounts.create-asset", { code: "PLN", decimals: 2 })).assetId;
    const fees = (await operator.command("accounts.open-account", { ownerPrincipalId })).accountId;
    const readers = cluster.urls.map((url) =>
      cluster.connect(cluster.key, { urls: [url], followLeader: false }),
    );

    const judge = (error: unknown): void => {
      if (!(error instanceof LockstepError)) throw error;
      world.check(INVARIANT, isTransient(error.code), () => error.message);
    };
    const subscribe = (channel: string, key: number): void => {
      for (const reader of readers) reader.subscribe({ channel, key }, { onError: judge });
    };
    // A client that has seen no reply knows no position to wait for.
    const strangers = (): HttpClient<AnyApi>[] => cluster.urls.map((url) => cluster.clientOf([url], 30_000));

    const random = world.newRandom();
    let count = 0;
    const listOne = async (): Promise<void> => {
      const code = `A${++count}`;
      const { assetId } = await operator.command("accounts.create-asset", { code, decimals: 0 });
      const deposit = { accountId: fees, asset: code, amountDecimal: "1" };
      for (const reader of readers) reader.command("accounts.deposit", deposit).catch(judge);
      const symbol = `${code}-PLN`;
      const market = {
        symbol,
        baseAssetId: assetId,
        quoteAssetId: zloty,
        feeAccountId: fees,
        ...MARKET_RULES,
      };
      const { marketId } = await operator.command("exchange.create-market", market);
      for (const client of strangers()) client.query("exchange.top-of-book", { market: symbol }).catch(judge);
      subscribe(random.pick(["exchange.book", "exchange.trades"]), marketId);
      const { accountId } = await operator.command("accounts.open-account", { ownerPrincipalId });
      subscribe(random.pick(["exchange.orders", "accounts.balances"]), accountId);
      world.count("markets listed");
      await world.sleep(random.exponential(1_000));
    };

    const salt = (await operator.command("accounts.create-asset", { code: "SALT", decimals: 0 })).assetId;
    await operator.command("accounts.deposit", { accountId: fees, assetId: zloty, amount: 100_000_000 });
    const relist = async (): Promise<void> => {
      const tickSize = random.pick([1, 10, 100]);
      const terms = { ...MARKET_RULES, baseAssetId: salt, quoteAssetId: zloty, feeAccountId: fees, tickSize };
      const { marketId } = await operator.command("exchange.create-market", { ...terms, symbol: "SALT-PLN" });
      const bid = { accountId: fees, market: "SALT-PLN", side: "buy", price: "3.00", quantity: "1" };
      const bidAt = async (node: SystemNode): Promise<void> => {
        const mayBeReplaced = node.running?.node.status().role === "leader";
        const response = await cluster.fetch(`${node.url}/v1/exchange/place-order?forward=true`, 12_000, bid);
        // Only a leader reads without asking the others, and may have been replaced.
        const isRight = response.status !== 404 || mayBeReplaced;
        world.check(INVARIANT, isRight, () => `${node.name} took SALT-PLN for a delisted market`);
      };
      await Promise.allSettled(cluster.nodes.map(bidAt)); // A node may be down.
      const { bids } = await operator.query("exchange.book", { marketId });
      const isAtPrice = bids.every(({ priceTicks }: { priceTicks: number }) => priceTicks * tickSize === 300);
      world.check(
        INVARIANT,
        isAtPrice,
        () => `bids at 3.00 are ${JSON.stringify(bids)}, in ticks of ${tickSize}`,
      );
      if (bids.length > 0) world.count("relisted markets with orders by symbol");
      await world.sleep(random.exponential(500));
      await operator.command("exchange.delist-market", { marketId });
    };
    await stage.trouble({ seconds: 8, users: [listOne, relist] });
    await world.sleep(1_000);
  },
});
