import { isTransient, LockstepError } from "@lockstep/gateway/client";
import { HttpClient } from "@lockstep/gateway/client/requests/http-client";
import type { SystemScenario } from "@lockstep/test-kit/system/scenario";
import { type AnyApi, SystemCluster } from "@lockstep/test-kit/system/system-cluster";
import { trouble } from "@lockstep/test-kit/system/trouble";
import { MARKET_RULES } from "../busy-market.ts";
import { application } from "./views.ts";

/** An operator creates assets, markets and accounts, and at once others use them at every node, by id and by name. */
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
      world.check("every node knows what was created", isTransient(error.code), () => error.message);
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
    await trouble([cluster], { seconds: 8, users: [listOne] });
    await world.sleep(1_000);
  },
};
