import { type LockstepClient, LockstepError } from "@lockstep/client";
import { Random } from "@lockstep/test-kit/drawing/random";

type Reply = Readonly<Record<string, never>>;

export const SHOW_IDS: readonly number[] = [50, 51];
/** Texts that would end a row of `COPY`, a statement, or a cell. */
export const ODD_NAME = '=1+1\t\\N \\. \'); DROP TABLE x;-- "Ödön" 🎭';
export const ODD_ID = "=a,'b\"\\N";
export const GUEST_NAME = "Zenobia Quill";

/** Seeded business of both products in a cluster with the demo's data. A command that the rules reject is part of it. */
export class VenueDay {
  readonly accountIds: number[] = [];
  /** Names of the commands that were applied at least once. */
  readonly applied: Set<string> = new Set();
  private readonly random = new Random(128);
  private readonly marketIds: number[] = [];
  private readonly orders: object[] = [];
  private readonly tickets: string[] = [];
  private assetId = 0;
  private count = 0;

  constructor(public client: LockstepClient) {}

  async open(): Promise<void> {
    const { client } = this;
    const { chartId, assetId, payeeAccountId } = await client.query("ticketing.show", { showId: 1 });
    this.assetId = assetId;
    for (let nth = 0; nth < 4; nth++) {
      const { accountId } = await client.command("accounts.open-account", { ownerPrincipalId: 1 });
      await client.command("accounts.deposit", { accountId, assetId, amount: 1e9 });
      await client.command("ticketing.store-contact", {
        accountId,
        name: GUEST_NAME,
        mail: "zenobia@example.org",
      });
      this.accountIds.push(accountId);
    }
    // No decimal gives the prices of the second market exactly.
    await this.list("ORE", 8, 1_000_000);
    await this.list("TIN", 2, 3);
    for (const showId of SHOW_IDS) {
      const prices = [1, 2, 3, 4].map((category) => ({ category, price: showId * 37 + category }));
      const terms = { chartId, assetId, payeeAccountId, feeAmount: 95, taxPpm: 70_000, accountSeatsMax: 100 };
      const startsAt = (Date.now() + 86_400_000) * 1_000;
      await client.command("ticketing.create-show", {
        showId,
        name: `${ODD_NAME}${showId}`,
        ...terms,
        prices,
        startsAt,
      });
    }
  }

  async run(steps: number): Promise<void> {
    for (let step = 0; step < steps; step++) {
      const dice = this.random.below(10);
      await (dice < 6 ? this.trade() : dice < 9 ? this.sell() : this.moveMoney());
    }
  }

  /** Trades in a new market, and then removes it and its asset, so that only the history knows them. */
  async listAndRetire(): Promise<void> {
    const { client } = this;
    const { marketId, assetId } = await this.list("GONE", 3, 10);
    this.marketIds.pop();
    const order = { marketId, priceTicks: 101, quantityLots: 7 };
    await client.command("exchange.place-order", {
      ...order,
      accountId: this.accountIds[0],
      side: "buy",
      clientOrderId: ODD_ID,
    });
    await client.command("exchange.place-order", { ...order, accountId: this.accountIds[1], side: "sell" });
    await client.command("exchange.delist-market", { marketId });
    for (const { accountId, free } of (await client.query("accounts.list-holders", { assetId })).holders) {
      await client.command("accounts.withdraw", { accountId, assetId, amount: free });
    }
    await client.command("accounts.retire-asset", { assetId });
  }

  private async list(
    code: string,
    decimals: number,
    lotSize: number,
  ): Promise<{ marketId: number; assetId: number }> {
    const { client } = this;
    const { assetId } = await client.command("accounts.create-asset", { code, decimals });
    for (const accountId of this.accountIds) {
      await client.command("accounts.deposit", { accountId, assetId, amount: 1e11 });
    }
    const { marketId } = await client.command("exchange.create-market", {
      symbol: `${code}-X`,
      baseAssetId: assetId,
      quoteAssetId: this.assetId,
      feeAccountId: this.accountIds[3],
      lotSize,
      tickSize: 7,
      referencePriceTicks: 0,
      priceBandPpm: 0,
      makerFeePpm: 1100,
      takerFeePpm: 2700,
      minimumQuantityLots: 1,
      maximumQuantityLots: 1e3,
      minimumNotional: 0,
      maximumNotional: 1e9,
      openOrdersMax: 500,
    });
    this.marketIds.push(marketId);
    return { marketId, assetId };
  }

  private async trade(): Promise<unknown> {
    const { random } = this;
    const [accountId, marketId] = [random.pick(this.accountIds), random.pick(this.marketIds)];
    const terms = { priceTicks: random.between(97, 103), quantityLots: random.between(1, 40) };
    const dice = this.orders.length === 0 ? 100 : random.below(100);
    const known = dice < 100 && random.pick(this.orders.slice(-12));
    if (dice < 8) return this.send("exchange.cancel-order", { ...known });
    if (dice < 20) return this.send("exchange.amend-order", { ...known, ...terms });
    if (dice < 24) return this.send("exchange.bust-trade", { marketId, tradeId: `${random.between(1, 25)}` });
    if (dice < 27) return this.send("exchange.change-market", { marketId, feeAccountId: accountId });
    const kind = random.pick([
      {},
      {},
      { clientOrderId: `text-${++this.count}` },
      { clientOrderId: `${++this.count}`, selfTradePrevention: "none" },
      { timeInForce: "immediateOrCancel" },
      { type: "market", timeInForce: "immediateOrCancel", priceTicks: undefined },
      { timeInForce: "goodTillDate", expiresAtUs: (Date.now() + 500) * 1_000 },
      { trigger: "stop", triggerPriceTicks: random.between(96, 104) },
    ]);
    const order = { accountId, marketId, side: random.pick(["buy", "sell"]), ...terms, ...kind };
    const placed = await this.send("exchange.place-order", order);
    return placed && this.orders.push({ accountId, orderId: placed["orderId"] });
  }

  private async sell(): Promise<unknown> {
    const { random } = this;
    const [accountId, showId] = [random.pick(this.accountIds), random.pick(SHOW_IDS)];
    const dice = this.tickets.length === 0 ? 9 : random.below(10);
    const tickets = this.tickets.length === 0 ? [] : [{ ticketId: random.pick(this.tickets) }];
    const seat = random.below(150);
    if (dice === 0) return this.send("ticketing.refund-tickets", { ...tickets[0], ticketCount: 1 });
    if (dice === 1) return this.send("ticketing.return-tickets", { tickets, keptAmount: 50 });
    if (dice === 2) return this.send("ticketing.transfer-tickets", { tickets, toAccountId: accountId });
    if (dice === 3) return this.send("ticketing.exchange-tickets", { tickets, showId, seats: [{ seat }] });
    const hold = await this.send("ticketing.hold-seats", {
      showId,
      accountId,
      seats: [{ seat }, { seat: seat + 1 }],
    });
    if (hold === undefined) return undefined;
    const { holdId } = hold;
    const sale = await (dice < 6
      ? this.send("ticketing.sell-hold", { holdId, guestName: GUEST_NAME })
      : this.send("ticketing.buy-hold", { holdId }));
    return sale && this.tickets.push(sale["firstTicketId"]);
  }

  private async moveMoney(): Promise<unknown> {
    const { random, assetId } = this;
    const money = { accountId: random.pick(this.accountIds), assetId, amount: random.between(1, 9_999) };
    const dice = random.below(4);
    if (dice === 0) {
      return this.send("accounts.transfer", { ...money, toAccountId: random.pick(this.accountIds) });
    }
    if (dice === 1) return this.send("accounts.withdraw", money);
    if (dice === 2) return this.send("accounts.request-withdrawal", { ...money, destination: GUEST_NAME });
    const deposit = { ...money, reference: `${GUEST_NAME} ${++this.count}` };
    await this.send("accounts.credit-deposit", deposit);
    return this.send("accounts.reverse-deposit", deposit);
  }

  /** @returns undefined if the rules reject the command */
  private async send(path: string, fields: object): Promise<Reply | undefined> {
    try {
      const reply = await this.client.command(path as never, fields as never);
      this.applied.add(path);
      return reply;
    } catch (error) {
      if (error instanceof LockstepError && [404, 409, 422].includes(error.status)) return undefined;
      throw error;
    }
  }
}
