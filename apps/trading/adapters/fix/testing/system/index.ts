import { access, accounts } from "@lockstep/host/features";
import { defineActor } from "@lockstep/test-kit/system/actor";
import { checkView } from "@lockstep/test-kit/system/checkers/views";
import type { SystemSimulation } from "@lockstep/test-kit/system/scenario";
import { trading } from "@lockstep/trading/feature";
import { BusyMarket } from "@lockstep/trading/testing/busy-market";
import { checkNamedOrders } from "@lockstep/trading/testing/system/named-orders";
import { fix } from "../../feature.ts";
import { FixSession } from "../fix-session.ts";
import { sessionViews } from "../fix-views.ts";

const SYMBOL = "RUBY-MXN";
const PORT = 9_878;

/** A client trades in a busy market over the nodes' FIX ports, and logs on at any node when its session ends. */
const fixClient = defineActor({
  name: "fix",
  features: [accounts, trading, access, fix],
  needsFiles: true,
  mustSee: ["orders over FIX"],
  async act(stage) {
    const cluster = await stage.start({ args: ["--fix-port", String(PORT)] });
    const { world, operator, urls } = cluster;
    const ownerIds = [1, 2, 3].map(() => cluster.newPrincipalId());
    const key = await cluster.addUser(ownerIds[1], ["trader"]);
    const market = await BusyMarket.open(operator, world.newRandom(), ownerIds, SYMBOL);
    const [{ marketId }, accountId, random] = [market, market.accountIds[1], world.newRandom()];
    const sessions: FixSession[] = [];
    const session = (): FixSession => sessions.at(-1)!;
    let isOver = false;
    const logOn = (): void => {
      const address = { host: new URL(random.pick(urls)).hostname, port: PORT };
      if (!isOver) sessions.push(new FixSession(address, key, SYMBOL, () => setTimeout(logOn, 300)));
    };
    logOn();
    let count = 0;
    const place = async (): Promise<void> => {
      session().place(String(++count), random.pick(["buy", "sell"]), random.between(97, 103));
      await world.sleep(random.exponential(400));
    };
    const change = (): Promise<void> => market.act().then(() => world.sleep(random.exponential(400)));
    await stage.trouble({ seconds: 12, users: [place, change] });
    for (const view of sessionViews(operator, session, accountId, marketId)) await checkView(view, 60_000);
    const confirmed = sessions.flatMap(({ placed }) =>
      [...placed.keys()].filter((name) => placed.get(name) !== undefined),
    );
    await checkNamedOrders(cluster, { accountId, marketId }, confirmed);
    world.count("orders over FIX", confirmed.length);
    isOver = true;
    session().close();
  },
});

export const system: SystemSimulation = { scenarios: [fixClient], mutants: [] };
