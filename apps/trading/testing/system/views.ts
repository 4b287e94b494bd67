import { access, accounts } from "@lockstep/host/features";
import { type Actor, defineActor } from "@lockstep/test-kit/system/actor";
import { checkView, type View } from "@lockstep/test-kit/system/checkers/views";
import type { Key, SystemCluster } from "@lockstep/test-kit/system/system-cluster";
import { OrderBook } from "../../client/order-book.ts";
import { OwnAccount } from "../../client/own-account.ts";
import { trading } from "../../feature.ts";
import { accountViews, bookView } from "../account-views.ts";
import { BusyMarket } from "../busy-market.ts";

/** Clients only watch, while another changes their orders and money: by trades, fees, busts, transfers and withdrawals. */
export const viewsScenario: Actor = defineActor({
  name: "views",
  features: [accounts, trading, access],
  mustSee: ["views compared"],
  async act(stage) {
    const cluster = await stage.start();
    const { world } = cluster;
    const ownerIds = [1, 2, 3].map(() => cluster.newPrincipalId());
    const market = await BusyMarket.open(cluster.operator, world.newRandom(), ownerIds, "TIN-CZK");
    const views: View[] = [];
    for (const [at, accountId] of market.accountIds.entries()) {
      const key = await cluster.addUser(ownerIds[at]!, ["trader"]);
      views.push(...(await watch(cluster, key, accountId, market.marketId)));
    }
    const random = world.newRandom();
    // In a quiet market, the first event of a stream may be one that a client misses.
    const pauseMs = random.pick([100, 300, 2_000]);
    const act = (): Promise<void> => world.sleep(random.exponential(pauseMs)).then(() => market.act());
    await stage.trouble({ seconds: 12, users: [act, act] });
    for (const view of views) await checkView(view);
    world.count("views compared", views.length);
  },
});

async function watch(cluster: SystemCluster, key: Key, accountId: number, marketId: number): Promise<View[]> {
  const { operator, world } = cluster;
  const client = cluster.connect(key);
  const own = new OwnAccount(client, { accountId });
  const book = new OrderBook(client, { marketId, intervalMs: world.random.pick([0, 200]) });
  let tradeCount = 0;
  let hasGap = false;
  client.subscribe(
    { channel: "exchange.trades", key: marketId },
    { onEvent: () => void tradeCount++, onResync: () => (hasGap = true) },
  );
  await Promise.all([own.synced, book.synced]);
  const trades: View = {
    name: "the number of trades",
    kept: () => (hasGap ? "a reported gap" : tradeCount),
    async fresh() {
      const market = await operator.query("exchange.market", { marketId });
      return hasGap ? "a reported gap" : market.tradeCount;
    },
  };
  return [
    trades,
    bookView(operator, marketId, () => book),
    ...accountViews(operator, accountId, () => own, world.isUpgrade),
  ];
}
