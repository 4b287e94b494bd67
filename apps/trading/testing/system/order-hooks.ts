import { access, accounts } from "@lockstep/host/features";
import { type Actor, defineActor } from "@lockstep/test-kit/system/actor";
import { attempt, checkConservation } from "@lockstep/test-kit/system/checkers/money";
import { checkView } from "@lockstep/test-kit/system/checkers/views";
import { dailyLimit } from "../../extensions/daily-limit.ts";
import { makerRebates } from "../../extensions/maker-rebates.ts";
import { strategyId } from "../../extensions/strategy-id.ts";
import { trading } from "../../feature.ts";
import { openVenue } from "./exchange.ts";

const HOOKS = "an extension's hooks take effect";
const FUNDS = 1e12;
/** A trade of the market's largest size, which reaches the highest tier of rebates. */
const ORDER = { priceTicks: 1_000, quantityLots: 1_000 };
const NOTIONAL = 100_000_000;
const [MAKER_FEE, REBATE] = [50_000, 20_000];
/** Trades that the daily limit allows. It applies to the other actors too, which stay far below it. */
const TRADES_MAX = 12;

/** Two bots trade until they reach their daily limit. The maker's fills in the history must have its strategies and rebates. */
export const orderHooks: Actor = defineActor({
  name: "order-hooks",
  features: [accounts, trading, access, dailyLimit, makerRebates, strategyId],
  needsFiles: true,
  mustSee: ["rebates"],
  async act(stage) {
    const cluster = await stage.start();
    const { operator, world } = cluster;
    await operator.command("daily-limit.set-daily-limit", { limit: TRADES_MAX * NOTIONAL });
    const { marketId, gold, euro } = await openVenue(cluster, "OPAL-HKD");
    const [maker, taker] = [
      await cluster.addTrader({ [gold]: FUNDS }),
      await cluster.addTrader({ [euro]: FUNDS }),
    ];
    const expected: string[] = [];
    const trade = async (): Promise<void> => {
      const nth = expected.length + 1;
      const offer = {
        ...ORDER,
        marketId,
        accountId: maker.accountId,
        side: "sell",
        customFields: { strategyId: nth },
      };
      const placed = await attempt<{ orderId: string }>(world, operator, "exchange.place-order", offer);
      world.check(
        HOOKS,
        (placed !== undefined) === nth <= TRADES_MAX,
        () => `the limit misjudges trade ${nth} of ${TRADES_MAX}`,
      );
      if (placed === undefined) return;
      await operator.command("exchange.place-order", {
        ...ORDER,
        marketId,
        accountId: taker.accountId,
        side: "buy",
      });
      expected.unshift(`order ${placed.orderId}, strategy ${nth}, fee ${nth === 1 ? MAKER_FEE : -REBATE}`);
    };
    const random = world.newRandom();
    await stage.trouble({
      seconds: 8,
      users: [() => trade().then(() => world.sleep(random.exponential(800)))],
    });
    for (let left = TRADES_MAX - expected.length; left >= 0; left--) await trade();

    const fresh = async (): Promise<string[]> => {
      const { fills } = await operator.query("exchange.fills", { accountId: maker.accountId });
      return (fills as Fill[]).map(
        ({ orderId, customFields, feeAmount, rebateAmount = 0 }) =>
          `order ${orderId}, strategy ${customFields?.strategyId}, fee ${feeAmount - rebateAmount}`,
      );
    };
    await checkView({ name: "the maker's own list of fills", kept: () => expected, fresh }, 120_000);
    await checkConservation(cluster, { [gold]: FUNDS, [euro]: FUNDS });
    world.count("rebates", expected.length - 1);
  },
});

interface Fill {
  readonly orderId: string;
  readonly feeAmount: number;
  readonly rebateAmount?: number;
  readonly customFields?: { readonly strategyId?: number };
}
