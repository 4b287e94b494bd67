import { access, accounts } from "@lockstep/host/features";
import { Chance } from "@lockstep/host/features/demo/chance";
import { type Actor, defineActor } from "@lockstep/test-kit/system/actor";
import { checkConservation } from "@lockstep/test-kit/system/checkers/money";
import type { LockstepClient } from "../../client/index.ts";
import { startTraders } from "../../demo/traders.ts";
import { trading } from "../../feature.ts";

/** The trading bots that `npm start` runs. No error may end them. */
export const demoTraders: Actor = defineActor({
  name: "demo-traders",
  features: [accounts, trading, access],
  builtIn: ["demo"],
  mode: "demo",
  mustSee: ["trades of the demo"],
  async act(stage) {
    const cluster = await stage.start();
    const { world, operator } = cluster;
    const client: LockstepClient = cluster.connect(cluster.key);
    await startTraders(client, new Chance(world.random.nextUint32()));
    await stage.trouble({ seconds: 8 });
    client.close();
    await checkConservation(cluster, {});
    world.count(
      "trades of the demo",
      (await operator.query("exchange.market", { market: "ETH-USD" })).tradeCount,
    );
  },
});
