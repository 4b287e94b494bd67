import { isTransient, LockstepError } from "@lockstep/gateway/client";
import { HttpClient } from "@lockstep/gateway/client/requests/http-client";
import type { SystemScenario } from "@lockstep/test-kit/system/scenario";
import { type AnyApi, SystemCluster } from "@lockstep/test-kit/system/system-cluster";
import type { SystemNode } from "@lockstep/test-kit/system/system-node";
import { trouble } from "@lockstep/test-kit/system/trouble";
import { MARKET_RULES } from "../busy-market.ts";
import { application } from "./views.ts";

const INVARIANT = "every node knows what was created";

/**
 * An operator creates assets, markets and accounts, and at once others use them at every node, by id and by name. One
 * symbol passes from market to market meanwhile.
 */
export const listingsScenario: SystemScenario = {
  name: "listings",
  async play(world) {
    const cluster = await SystemCluster.start(world, { application, nodes: 3 });
    const { operator } = cluster;
    const ownerPrincipalId = 101;
    await cluster.addUser(ownerPrincipalId, ["trader"]);
    const euro = (await operator.command("accounts.create-asset", { code: "EUR", decimals: 2 })).assetId;
    const fees = (await operator.command("accounts.open-account", { ownerPrincipalId })).accountId;
    const readers = cluster.urls.map((url) =>
      cluster.connect({ key: "dev" }, { urls: [url], followLeader: false }),
    );

    const judge = (error: unknown): void => {
      if (!(error instanceof LockstepError)) throw error;
      world.check(INVARIANT, isTransient(error.code), () => error.message);
    };
    const subscribe = (channel: string, key: number): void => {
      for (const reader of readers) reader.subscribe({ channel, key }, { onError: judge });
    };
    // A client that has seen no reply knows no position to wait for.
    const strangers = (): HttpClient<AnyApi>[] =>
      cluster.urls.map((url) => new HttpClient({ urls: [url], key: "dev" }));

    const random = world.newRandom();
    let count = 0;
    const listOne = async (): Promise<void> => {
      const code = `A${++count}`;
      const { assetId } = await operator.command("accounts.create-asset", { code, decimals: 0 });
      const deposit = { accountId: fees, asset: code, amountDecimal: "1" };
      for (const reader of readers) reader.command("accounts.deposit", deposit).catch(judge);
      const symbol = `${code}-EUR`;
      const market = {
        symbol,
        baseAssetId: assetId,
        quoteAssetId: euro,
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

    const gold = (await operator.command("accounts.create-asset", { code: "GOLD", decimals: 0 })).assetId;
    await operator.command("accounts.deposit", { accountId: fees, assetId: euro, amount: 100_000_000 });
    const relist = async (): Promise<void> => {
      const tickSize = random.pick([1, 10, 100]);
      const terms = { ...MARKET_RULES, baseAssetId: gold, quoteAssetId: euro, feeAccountId: fees, tickSize };
      const { marketId } = await operator.command("exchange.create-market", { ...terms, symbol: "GOLD-EUR" });
      const bid = { accountId: fees, market: "GOLD-EUR", side: "buy", price: "3.00", quantity: "1" };
      const bidAt = async (node: SystemNode, at: number): Promise<void> => {
        const mayBeReplaced = node.running?.node.status().role === "leader";
        const response = await fetch(`${cluster.urls[at]}/v1/exchange/place-order?forward=true`, {
          method: "POST",
          headers: { "x-lockstep-key": "dev", "content-type": "application/json" },
          body: JSON.stringify(bid),
          signal: AbortSignal.timeout(12_000),
        });
        // Only a leader reads without asking the others, and may have been replaced.
        const isRight = response.status !== 404 || mayBeReplaced;
        world.check(INVARIANT, isRight, () => `${node.name} took GOLD-EUR for a delisted market`);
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
    await trouble([cluster], { seconds: 8, users: [listOne, relist] });
    await world.sleep(1_000);
  },
};
