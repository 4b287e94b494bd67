import { LockstepError } from "@lockstep/gateway/client";
import type { HttpClient } from "@lockstep/gateway/client/requests/http-client";
import type { Random } from "@lockstep/test-kit/drawing/random";
import type { AnyApi } from "@lockstep/test-kit/system/system-cluster";

const FUNDS = 100_000_000;
export const BUSY_SYMBOL = "GOLD-EUR";
export const MARKET_RULES = {
  lotSize: 1,
  tickSize: 100,
  referencePriceTicks: 0,
  priceBandPpm: 0,
  minimumQuantityLots: 1,
  maximumQuantityLots: 1_000,
  minimumNotional: 0,
  maximumNotional: 100_000_000,
  openOrdersMax: 1_000,
  makerFeePpm: 500,
  takerFeePpm: 1_000,
} as const;

/** A market in which an operator changes orders and balances in every way that views have to follow. */
export class BusyMarket {
  /** False between a delisting and the next listing. */
  isListed = true;

  private constructor(
    private readonly operator: HttpClient<AnyApi>,
    private readonly random: Random,
    public marketId: number,
    private readonly euro: number,
    /** The first one gets the fees, and sends no order. */
    readonly accountIds: readonly number[],
    private readonly terms: object,
  ) {}

  /** @param ownerIds principals that get an account each */
  static async open(
    operator: HttpClient<AnyApi>,
    random: Random,
    ownerIds: readonly number[],
    symbol: string = BUSY_SYMBOL,
  ): Promise<BusyMarket> {
    const [base, quote] = symbol.split("-");
    const gold = (await operator.command("accounts.create-asset", { code: base, decimals: 0 })).assetId;
    const euro = (await operator.command("accounts.create-asset", { code: quote, decimals: 2 })).assetId;
    const accountIds: number[] = [];
    for (const ownerPrincipalId of ownerIds) {
      const { accountId } = await operator.command("accounts.open-account", { ownerPrincipalId });
      accountIds.push(accountId);
      for (const assetId of [gold, euro]) {
        await operator.command("accounts.deposit", { accountId, assetId, amount: FUNDS });
      }
    }
    const terms = {
      symbol,
      baseAssetId: gold,
      quoteAssetId: euro,
      feeAccountId: accountIds[0],
      ...MARKET_RULES,
    };
    const { marketId } = await operator.command("exchange.create-market", terms);
    // Every withdrawal waits for an approval, so its money stays held.
    await operator.command("accounts.set-withdrawal-limit", { assetId: euro, amount: 1 });
    return new BusyMarket(operator, random, marketId, euro, accountIds, terms);
  }

  /** Sends one command. A rejection is an answer like any other. */
  async act(): Promise<void> {
    await this.#sendOne().catch(unlessRejection);
  }

  /** Moves both sides of an account's quote in one command. */
  async quote(): Promise<void> {
    const { operator, random, marketId } = this;
    const prices = { bidPriceTicks: random.between(97, 99), offerPriceTicks: random.between(101, 103) };
    const quote = {
      accountId: this.accountIds[1],
      marketId,
      ...prices,
      bidQuantityLots: 5,
      offerQuantityLots: 5,
    };
    await operator.command("exchange.place-quote", quote).catch(unlessRejection);
  }

  /** Makes about this many trades in a few commands. @param between called after each command */
  async sweep(lots: number, between: () => Promise<void>): Promise<void> {
    const { operator, marketId, accountIds } = this;
    const order = { marketId, priceTicks: 100, quantityLots: MARKET_RULES.maximumQuantityLots };
    const sides = [
      { accountId: accountIds[1], side: "sell", visibleLots: 1 },
      { accountId: accountIds[2], side: "buy" },
    ];
    for (const { accountId } of sides) {
      await operator.command("exchange.cancel-all-orders", { accountId }); // They would cause self-trades.
      await between();
    }
    for (let done = 0; done < lots; done += order.quantityLots) {
      for (const side of sides) {
        await operator.command("exchange.place-order", { ...order, ...side });
        await between();
      }
    }
  }

  /** Gives the symbol to a new market with other steps. @param between called while it has none */
  async relist(between: () => Promise<void>): Promise<void> {
    const { operator, random, marketId } = this;
    await operator.command("exchange.delist-market", { marketId });
    this.isListed = false;
    await between();
    const terms = { ...this.terms, tickSize: random.pick([1, 10, 100]) };
    this.marketId = (await operator.command("exchange.create-market", terms)).marketId;
    this.isListed = true;
  }

  async #sendOne(): Promise<unknown> {
    const { operator, random, marketId, euro: assetId } = this;
    const accountId = random.pick(this.accountIds.slice(1));
    const money = { accountId, assetId, amount: random.between(2, 500) };
    const side = random.pick(["buy", "sell"] as const);
    const [priceTicks, quantityLots] = [random.between(97, 103), random.between(2, 9)];
    const order = { accountId, marketId, side, priceTicks, quantityLots };
    const away = side === "buy" ? 1 : -1;
    const kinds = [
      "limit",
      "limit",
      "limit",
      "limit",
      "limit",
      "stop",
      "trailing",
      "iceberg",
      "bracket",
    ] as const;
    const others = ["amend", "cancel", "transfer", "withdraw", "release", "bust"] as const;
    const kind = random.pick([...kinds, ...others]);
    switch (kind) {
      case "limit":
        return operator.command("exchange.place-order", order);
      case "stop":
        return operator.command("exchange.place-order", {
          ...order,
          trigger: "stop",
          triggerPriceTicks: 100 + 2 * away,
        });
      case "trailing":
        return operator.command("exchange.place-order", {
          ...order,
          trigger: "stop",
          trailingTicks: random.between(2, 9),
        });
      case "iceberg":
        return operator.command("exchange.place-order", { ...order, visibleLots: 1 });
      case "bracket": {
        const legs = { takeProfitPriceTicks: priceTicks + 2 * away, stopPriceTicks: priceTicks - 3 * away };
        return operator.command("exchange.place-bracket", { ...order, ...legs });
      }
      case "amend":
      case "cancel": {
        const { orders } = await operator.query("exchange.open-orders", { accountId });
        const orderId = random.pick<{ orderId: string }>([...orders, { orderId: "1" }]).orderId;
        const changes = kind === "amend" ? { priceTicks, quantityLots } : {};
        return operator.command(`exchange.${kind}-order`, { accountId, orderId, ...changes });
      }
      case "transfer":
        return operator.command("accounts.transfer", { ...money, toAccountId: random.pick(this.accountIds) });
      case "withdraw":
        return operator.command("accounts.request-withdrawal", { ...money, destination: "DE02" });
      case "release": {
        const [{ withdrawalId = "1" } = {}] = (await operator.query("accounts.withdrawals", { accountId }))
          .withdrawals;
        return operator.command("accounts.cancel-withdrawal", { accountId, withdrawalId, note: "" });
      }
      case "bust": {
        const { tradeCount } = await operator.query("exchange.market", { marketId });
        return operator.command("exchange.bust-trade", { marketId, tradeId: String(tradeCount) });
      }
    }
  }
}

function unlessRejection(error: unknown): void {
  if (!(error instanceof LockstepError)) throw error;
}
