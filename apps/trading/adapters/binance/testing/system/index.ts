import { createHmac } from "node:crypto";
import { access, accounts } from "@lockstep/host/features";
import { defineActor } from "@lockstep/test-kit/system/actor";
import { checkView } from "@lockstep/test-kit/system/checkers/views";
import type { SystemSimulation } from "@lockstep/test-kit/system/scenario";
import { trading } from "@lockstep/trading/feature";
import { BusyMarket } from "@lockstep/trading/testing/busy-market";
import { checkNamedOrders } from "@lockstep/trading/testing/system/named-orders";
import { binance } from "../../feature.ts";
import { followAccount } from "../binance-views.ts";

const SYMBOL = "JADE-BRL";

/** A bot trades in a busy market over Binance's REST API, and keeps its account from the user stream. */
const binanceBot = defineActor({
  name: "binance",
  features: [accounts, trading, access, binance],
  needsFiles: true,
  mustSee: ["orders over Binance's API"],
  async act(stage) {
    const cluster = await stage.start();
    const { world, operator, urls } = cluster;
    const ownerIds = [1, 2, 3].map(() => cluster.newPrincipalId());
    const key = await cluster.addUser(ownerIds[1], ["trader"]);
    const market = await BusyMarket.open(operator, world.newRandom(), ownerIds, SYMBOL);
    const [{ marketId }, accountId, random] = [market, market.accountIds[1], world.newRandom()];
    const stream = followAccount(urls, random, key, "a bot");
    const confirmed: string[] = [];
    let count = 0;
    const place = async (): Promise<void> => {
      const name = String(++count);
      const query = new URLSearchParams({
        symbol: SYMBOL.replace("-", ""),
        side: random.pick(["BUY", "SELL"]),
        type: "LIMIT",
        timeInForce: "GTC",
        quantity: "2",
        price: String(random.between(97, 103)),
        newClientOrderId: name,
        timestamp: String(Date.now()),
      }).toString();
      const signature = createHmac("sha256", key.secret).update(query).digest("hex");
      const request = {
        method: "POST",
        headers: { "x-mbx-apikey": key.key },
        signal: AbortSignal.timeout(3_000),
      };
      await fetch(`${random.pick(urls)}/api/v3/order?${query}&signature=${signature}`, request).then(
        ({ ok }) => ok && confirmed.push(name),
        () => world.count("Binance's answers lost"), // Nodes are killed on purpose.
      );
      await world.sleep(random.exponential(400));
    };
    const change = (): Promise<void> => market.act().then(() => world.sleep(random.exponential(400)));
    await stage.trouble({ seconds: 12, users: [place, change] });
    await checkView(stream, 60_000);
    stream.close();
    await checkNamedOrders(cluster, { accountId, marketId }, confirmed);
    world.count("orders over Binance's API", confirmed.length);
  },
});

export const system: SystemSimulation = { scenarios: [binanceBot], mutants: [] };
