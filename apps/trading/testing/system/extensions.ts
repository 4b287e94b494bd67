import { access, accounts } from "@lockstep/host/features";
import type { Random } from "@lockstep/test-kit/drawing/random";
import { type Actor, defineActor } from "@lockstep/test-kit/system/actor";
import { attempt, checkConservation } from "@lockstep/test-kit/system/checkers/money";
import { marginLending } from "../../extensions/margin-lending.ts";
import { predictionMarket } from "../../extensions/prediction-market.ts";
import { trading } from "../../feature.ts";
import { openVenue, type Venue } from "./exchange.ts";

const CENTS = 100_000;
const PAIRS = "pairs equal collateral";
const MARGIN = "no account stays below its maintenance margin";

interface Question {
  readonly questionId: number;
  readonly yesAssetId: number;
  readonly noAssetId: number;
  readonly yesMarketId: number;
  readonly noMarketId: number;
  readonly payout: number;
  readonly collateral: number;
  readonly outcome?: string;
}

type Request = readonly [path: string, fields: object];

/** Traders mint, trade, transfer and redeem shares, while questions come and go. */
export const predictionScenario: Actor = defineActor({
  name: "prediction-market",
  features: [accounts, trading, access, predictionMarket],
  mustSee: ["prediction-market.mint-pairs accepted"],
  async act(stage) {
    const venue = await openVenue(await stage.start(), "LEAD-AUD");
    const { cluster, euro: assetId } = venue;
    const { operator, world } = cluster;
    const shareIds = new Set<number>();
    const create = async (): Promise<Question> => {
      const question: Question = await operator.command("prediction-market.create-question", {
        text: "Rain?",
        assetId,
      });
      shareIds.add(question.yesAssetId).add(question.noAssetId);
      return question;
    };
    const resolve = ({ questionId }: Question, random: Random): Promise<unknown> =>
      operator.command("prediction-market.resolve-question", {
        questionId,
        outcome: random.pick(["yes", "no", "void"]),
      });
    const open = [await create(), await create()];
    const { users } = await joinTraders(venue, (accountId, random, toAccountId) => {
      const { questionId, yesMarketId, noMarketId, yesAssetId } = random.pick(open);
      const pairs = random.pick([1, 3, 20, 900]);
      const order = { accountId, marketId: random.pick([yesMarketId, noMarketId]), quantityLots: pairs };
      return random.pick<Request>([
        ["prediction-market.mint-pairs", { accountId, questionId, pairs }],
        ["prediction-market.redeem-pairs", { accountId, questionId, pairs }],
        ["exchange.place-order", { ...order, side: "buy", priceTicks: random.between(45, 60) }],
        ["exchange.place-order", { ...order, side: "sell", priceTicks: random.between(40, 55) }],
        ["accounts.transfer", { accountId, toAccountId, assetId: yesAssetId, amount: pairs }],
      ]);
    });
    const oracle = world.newRandom();
    const replace = async (): Promise<void> => {
      await world.sleep(oracle.exponential(2_500));
      await resolve(open[0]!, oracle);
      open.splice(0, 2, open[1]!, await create());
    };
    await stage.trouble({ seconds: 8, users: [...users, replace] });

    const check = async (openCount: number): Promise<void> => {
      const list = (): Promise<{ questions: Question[]; vaultAccountId: number }> =>
        operator.query("prediction-market.questions", {});
      const isSettled = await world.within(70_000, async () => (await list()).questions.length === openCount);
      world.check("a healed group makes progress", isSettled, () => "a resolved question is not settled");
      const { questions, vaultAccountId: accountId } = await list();
      const totals = await checkConservation(cluster, { [assetId]: 3 * CENTS });
      for (const { questionId, yesAssetId, noAssetId, payout, collateral } of questions) {
        const [yes, no] = [totals.get(yesAssetId)!, totals.get(noAssetId)!];
        world.check(
          PAIRS,
          yes === no && yes * payout === collateral,
          () => `question ${questionId}: ${yes} YES, ${no} NO, ${collateral} cents`,
        );
      }
      const { free } = await operator.query("accounts.balance", { accountId, assetId });
      const shareCount = [...shareIds].filter((id) => totals.has(id)).length;
      const needed = questions.reduce((sum, { collateral }) => sum + collateral, 0);
      world.check(
        PAIRS,
        free === needed && shareCount === 2 * openCount,
        () => `the vault has ${free} of ${needed} cents, and there are ${shareCount} kinds of shares`,
      );
    };
    await check(2);
    for (const question of open) await resolve(question, oracle);
    await check(0);
  },
});

/** Traders borrow, buy gold and pay money away, while its price jumps and bids come and go. */
export const marginScenario: Actor = defineActor({
  name: "margin-lending",
  features: [accounts, trading, access, marginLending],
  mustSee: ["margin-lending.borrow accepted"],
  async act(stage) {
    const venue = await openVenue(await stage.start(), "ZINC-NZD");
    const { cluster, marketId, gold, euro: assetId } = venue;
    const { operator, world } = cluster;
    const funds = await operator.command("margin-lending.set-up-lending", { assetId, interestPpm: 0 });
    await operator.command("margin-lending.accept-collateral", { marketId });
    const { accountId: makerId } = await operator.command("accounts.open-account", { ownerPrincipalId: 1 });
    const deposits = [
      [makerId, 10_000 * CENTS],
      [funds.poolAccountId, 8 * CENTS],
      [funds.insuranceAccountId, CENTS],
    ];
    for (const [accountId, amount] of deposits) {
      await operator.command("accounts.deposit", { accountId, assetId, amount });
    }
    await operator.command("accounts.deposit", { accountId: makerId, assetId: gold, amount: 100_000 });
    const quote = async (priceTicks: number, bidLots: number): Promise<void> => {
      const place = (side: string, quantityLots: number, above = 0): Promise<unknown> =>
        operator.command("exchange.place-order", {
          accountId: makerId,
          marketId,
          side,
          quantityLots,
          priceTicks: priceTicks + above,
          selfTradePrevention: "none",
        });
      await operator.command("exchange.cancel-all-orders", { accountId: makerId });
      await place("buy", bidLots + 1);
      await place("sell", 1);
      await place("sell", 500, 1);
    };
    await quote(100, 50);
    const { users, accountIds } = await joinTraders(venue, (accountId, random) => {
      const order = { accountId, marketId, quantityLots: random.between(1, 12) };
      return random.pick<Request>([
        ["margin-lending.borrow", { accountId, amount: random.between(1, CENTS) }],
        ["margin-lending.repay", { accountId, amount: random.between(1, CENTS / 5) }],
        ["exchange.place-order", { ...order, side: "buy", type: "market" }],
        ["exchange.place-order", { ...order, side: "sell", priceTicks: random.between(90, 150) }],
        [
          "accounts.transfer",
          { accountId, toAccountId: makerId, assetId, amount: random.between(1, CENTS / 10) },
        ],
      ]);
    });
    const maker = world.newRandom();
    const move = async (): Promise<void> => {
      await world.sleep(maker.exponential(2_000));
      await quote(maker.between(60, 130), maker.pick([0, 3, 50]));
    };
    await stage.trouble({ seconds: 8, users: [...users, move] });

    const margins = (): Promise<{ debt: number; levelPercent?: number; isLiquidating: boolean }[]> =>
      Promise.all(accountIds.map((accountId) => operator.query("margin-lending.margin", { accountId })));
    const before = (await margins()).filter(({ debt }) => debt > 0).length;
    await quote(maker.between(20, 90), 900);
    await world.sleep(3_000);
    const loans = await margins();
    const isSound = loans.every(
      ({ levelPercent = Infinity, isLiquidating }) => levelPercent >= 110 && !isLiquidating,
    );
    world.check(MARGIN, isSound, () => JSON.stringify(loans));
    const { badDebt, loanCount } = await operator.query("margin-lending.lending", {});
    const { free } = await operator.query("accounts.balance", { accountId: funds.poolAccountId, assetId });
    const worth = loans.reduce((sum, { debt }) => sum + debt, free + badDebt);
    world.check(
      "money is conserved",
      worth === 8 * CENTS,
      () => `the pool, its loans and its losses come to ${worth}`,
    );
    await checkConservation(cluster, { [assetId]: 10_012 * CENTS, [gold]: 100_000 });
    world.count("loans liquidated by the last fall", before - loanCount);
  },
});

async function joinTraders(
  { cluster, euro }: Venue,
  draw: (accountId: number, random: Random, otherId: number) => Request,
): Promise<{ readonly users: (() => Promise<void>)[]; readonly accountIds: number[] }> {
  const { world } = cluster;
  const [users, accountIds]: [(() => Promise<void>)[], number[]] = [[], []];
  while (users.length < 3) {
    const { key, accountId } = await cluster.addTrader({ [euro]: CENTS });
    const client = cluster.connect(key);
    const random = world.newRandom();
    accountIds.push(accountId);
    users.push(async () => {
      const requests = Array.from({ length: 4 }, () => draw(accountId, random, random.pick(accountIds)));
      await Promise.all(requests.map(([path, fields]) => attempt(world, client, path, fields)));
      await world.sleep(random.exponential(400));
    });
  }
  return { users, accountIds };
}
