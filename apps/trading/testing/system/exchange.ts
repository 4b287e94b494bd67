import { type LockstepClient, LockstepError } from "@lockstep/gateway/client";
import { access, accounts } from "@lockstep/host/features";
import type { Random } from "@lockstep/test-kit/drawing/random";
import { type Actor, defineActor } from "@lockstep/test-kit/system/actor";
import { checkChannels, streamsOf } from "@lockstep/test-kit/system/checkers/channels";
import { checkView } from "@lockstep/test-kit/system/checkers/views";
import { applicationOf } from "@lockstep/test-kit/system/stage";
import type { Key, SystemCluster } from "@lockstep/test-kit/system/system-cluster";
import type { Fault } from "@lockstep/test-kit/system/trouble";
import { OrderBook } from "../../client/order-book.ts";
import { OwnAccount } from "../../client/own-account.ts";
import { trading } from "../../feature.ts";
import { accountViews, bookView } from "../account-views.ts";
import { MARKET_RULES } from "../busy-market.ts";
import { Bank, bankProvider } from "./bank.ts";

const GRACE_MS = 2_000;
const CENTS = 100_000_000;

export interface Venue {
  readonly cluster: SystemCluster;
  readonly marketId: number;
  readonly feeAccountId: number;
  readonly gold: number;
  readonly euro: number;
}

/**
 * Bots trade, follow their accounts and the book, and withdraw money through a bank. The operator approves withdrawals,
 * deploys a build without the bank, and rolls it back.
 */
export const exchangeScenario: Actor = defineActor({
  name: "exchange",
  features: [accounts, trading, access, bankProvider],
  mustSee: ["trades", "payouts", "views compared"],
  async act(stage) {
    const bank = stage.shared(Bank.open);
    const cluster = await stage.start();
    const { world, deployment, operator } = cluster;
    const venue = await openVenue(cluster, "IRON-CAD");
    const traders: Trader[] = [];
    while (traders.length < 3) traders.push(await Trader.join(venue));
    const withoutBank = applicationOf(
      deployment.application.features!.filter((each) => each !== bankProvider),
    );
    let mayRedeploy = stage.mode !== "demo"; // The demo would pretend to pay.
    const faults: Record<string, Fault> = {
      async "builds without a provider"() {
        if (!mayRedeploy) return;
        mayRedeploy = false;
        await cluster.deploy({ ...deployment, application: withoutBank });
        await world.sleep(1_000);
        await cluster.deploy(deployment);
      },
      "withdrawals decided": (_, random) => decideWithdrawals(venue, random),
    };
    await stage.trouble({ faults, users: traders.map((trader) => () => trader.act()) });
    for (const trader of traders) await trader.finish();
    for (const trader of traders) await trader.checkPayouts(bank);
    for (const trader of traders) await trader.checkViews();
    const [first, second] = traders as [Trader, Trader];
    await first.checkAccessTo(second);
    await first.checkCancelOnDisconnect();
    world.count("trades", (await operator.query("exchange.market", { marketId: venue.marketId })).tradeCount);
  },
});

/** Creates a market with two new assets. Whatever their codes, `gold` is its base asset and `euro` its quote asset. */
export async function openVenue(cluster: SystemCluster, symbol = "GOLD-EUR"): Promise<Venue> {
  const [base, quote] = symbol.split("-");
  const { operator } = cluster;
  const gold = (await operator.command("accounts.create-asset", { code: base, decimals: 0 })).assetId;
  const euro = (await operator.command("accounts.create-asset", { code: quote, decimals: 2 })).assetId;
  const { accountId: feeAccountId } = await operator.command("accounts.open-account", {
    ownerPrincipalId: 1,
  });
  const { marketId } = await operator.command("exchange.create-market", {
    symbol,
    baseAssetId: gold,
    quoteAssetId: euro,
    feeAccountId,
    ...MARKET_RULES,
  });
  await operator.command("accounts.set-withdrawal-limit", { assetId: euro, amount: 50_000 });
  return { cluster, marketId, feeAccountId, gold, euro };
}

async function decideWithdrawals({ cluster: { operator }, euro }: Venue, random: Random): Promise<void> {
  const { withdrawals } = await operator.query("accounts.waiting-withdrawals", {});
  for (const { withdrawalId, accountId, assetId, status } of withdrawals) {
    if (assetId !== euro || status !== "awaitingApproval") continue;
    await (random.chance(0.5)
      ? operator.command("accounts.approve-withdrawal-request", { withdrawalId })
      : operator.command("accounts.cancel-withdrawal", { accountId, withdrawalId, note: "" }));
  }
}

/** A bot with one account. It does not wait for the answers to its commands. */
class Trader {
  readonly #random: Random;
  readonly #client: LockstepClient;
  readonly #own: OwnAccount;
  readonly #book: OrderBook;
  readonly #calls: Promise<unknown>[] = [];

  private constructor(
    private readonly venue: Venue,
    readonly principalId: number,
    readonly accountId: number,
    private readonly key: Key,
  ) {
    const { cluster, marketId } = venue;
    this.#random = cluster.world.newRandom();
    this.#client = cluster.connect(key);
    this.#own = new OwnAccount(this.#client, { accountId });
    this.#book = new OrderBook(this.#client, { marketId, intervalMs: this.#random.pick([0, 0, 200]) });
  }

  static async join(venue: Venue): Promise<Trader> {
    const { principalId, accountId, key } = await venue.cluster.addTrader({
      [venue.gold]: CENTS,
      [venue.euro]: CENTS,
    });
    const trader = new Trader(venue, principalId, accountId, key);
    await Promise.all([trader.#own.synced, trader.#book.synced]);
    const graceUs = GRACE_MS * 1_000;
    await trader.#client.command("exchange.cancel-on-disconnect", { accountId, isWanted: true, graceUs });
    return trader;
  }

  async act(): Promise<void> {
    this.#calls.push(
      this.#sendOne().catch((error: unknown) => {
        if (!(error instanceof LockstepError)) throw error; // A rejection is an answer like any other.
      }),
    );
    await this.venue.cluster.world.sleep(this.#random.exponential(250));
  }

  async finish(): Promise<void> {
    await Promise.all(this.#calls);
  }

  /** Checks each withdrawal against the bank's books. Each has a destination of its own. */
  async checkPayouts(bank: Bank): Promise<void> {
    const { operator, world } = this.venue.cluster;
    const { accountId } = this;
    const list = async (): Promise<{ destination: string; status: string; amount: number; note: string }[]> =>
      (await operator.query("accounts.withdrawals", { accountId })).withdrawals;
    const haveEnded = await world.within(60_000, async () =>
      (await list()).every(({ status }) => status !== "paying"),
    );
    world.check("a healed group makes progress", haveEnded, () => "a withdrawal stays in the status paying");
    for (const { destination, status, amount, note } of await list()) {
      const paid = [...bank.payouts.values()]
        .filter((payout) => payout.destination === destination)
        .reduce((sum, payout) => sum + payout.amount, 0);
      const possible = status === "completed" ? [amount] : status === "unknown" ? [0, amount] : [0];
      const detail = (): string =>
        `a withdrawal of ${amount} is ${status} (${note}), and the bank has paid ${paid}`;
      world.check("our books equal the provider's", possible.includes(paid), detail);
      world.count(`withdrawals ${status}`);
      if (paid > 0) world.count("payouts");
    }
  }

  async checkViews(): Promise<void> {
    const { cluster, marketId } = this.venue;
    const views = [
      ...accountViews(cluster.operator, this.accountId, () => this.#own, cluster.world.isUpgrade),
      bookView(cluster.operator, marketId, () => this.#book),
    ];
    for (const view of views) await checkView(view);
    cluster.world.count("views compared", views.length);
  }

  /** Tries every channel with the keys of another trader, and without a key. */
  async checkAccessTo(other: Trader): Promise<void> {
    const { urls, world, deployment } = this.venue.cluster;
    const streams = streamsOf(deployment.application, [other.accountId, other.principalId].map(String));
    world.count("refused streams tried", await checkChannels(this.#random.pick(urls), this.key, streams));
  }

  /** The bot has asked for it once, before all its reconnects. */
  async checkCancelOnDisconnect(): Promise<void> {
    const { cluster, marketId } = this.venue;
    const { operator, world } = cluster;
    const { accountId } = this;
    const count = async (): Promise<number> =>
      (await operator.query("exchange.open-orders", { accountId })).orders.length;
    await this.#client.command("exchange.place-order", {
      accountId,
      marketId,
      side: "buy",
      priceTicks: 1,
      quantityLots: 1,
    });
    await world.sleep(GRACE_MS + 1_000);
    const invariant = "what a client set up survives a reconnect";
    world.check(invariant, (await count()) > 0, () => "the orders of a connected bot were cancelled");
    this.#client.close();
    const areGone = await world.within(GRACE_MS + 5_000, async () => (await count()) === 0);
    world.check(invariant, areGone, () => "the orders of a bot that is gone stay in the book");
  }

  #sendOne(): Promise<unknown> {
    const { marketId, euro } = this.venue;
    const [random, client, accountId] = [this.#random, this.#client, this.accountId];
    const orderIds = [...this.#own.orders.keys()];
    const kind = random.below(10);
    if (kind === 0) {
      const destination = `${random.chance(0.2) ? "closed" : "open"} ${accountId}/${this.#calls.length}`;
      const amount = random.pick([100, 2_500, 60_000]);
      return client.command("accounts.request-withdrawal", { accountId, assetId: euro, amount, destination });
    }
    const quantityLots = random.between(1, 9);
    const priceTicks = random.between(97, 103);
    if (kind < 4 && orderIds.length > 0) {
      const orderId = random.pick(orderIds);
      if (kind === 1) {
        return client.command("exchange.amend-order", { accountId, orderId, priceTicks, quantityLots });
      }
      return client.command("exchange.cancel-order", { accountId, orderId });
    }
    const side = random.pick(["buy", "sell"] as const);
    return client.command("exchange.place-order", { accountId, marketId, side, priceTicks, quantityLots });
  }
}
