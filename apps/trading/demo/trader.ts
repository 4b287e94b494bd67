import type { exchange, LockstepClient } from "../client/index.ts";
import type { Chance } from "@lockstep/host/features/demo/chance";
import type { Quote } from "./market-maker.ts";

/** Time for which an order of a patient trader rests. */
const RESTING_MS = { least: 10_000, most: 60_000 };

/** Buys and sells small quantities, at the market price or with an order that waits for a better one. */
export class Trader {
  readonly #client: LockstepClient;
  readonly #chance: Chance;
  readonly #accountId: number;
  readonly #marketIds: readonly number[];

  constructor(client: LockstepClient, chance: Chance, accountId: number, marketIds: readonly number[]) {
    this.#client = client;
    this.#chance = chance;
    this.#accountId = accountId;
    this.#marketIds = marketIds;
  }

  async act(): Promise<void> {
    const marketId = this.#chance.pick(this.#marketIds);
    const top = await this.#topOf(marketId);
    if (top === undefined) return;
    const { bidPriceTicks: bidTicks, offerPriceTicks: offerTicks } = top;
    if (this.#chance.next() < 0.7) {
      await this.take(marketId, { bidTicks, offerTicks, isRising: this.#chance.next() < 0.5 });
    } else await this.#wait(marketId, top);
  }

  /** Buys or sells at the best price, or nothing if that is gone; more often with the trend than against it. */
  async take(marketId: number, { bidTicks, offerTicks, isRising }: Quote): Promise<void> {
    const side = this.#chance.next() < (isRising ? 0.65 : 0.35) ? "buy" : "sell";
    const priceTicks = side === "buy" ? offerTicks : bidTicks;
    await this.#order({ marketId, side, priceTicks, timeInForce: "immediateOrCancel" });
  }

  /** Leaves an order in the book for a while. */
  async #wait(marketId: number, top: exchange.TopOfBookState): Promise<void> {
    const side = this.#chance.next() < 0.5 ? "buy" : "sell";
    const waitsTicks = this.#chance.between(0, 2 * (top.offerPriceTicks - top.bidPriceTicks));
    const restingMs = this.#chance.between(RESTING_MS.least, RESTING_MS.most);
    await this.#order({
      marketId,
      side,
      priceTicks: side === "buy" ? top.offerPriceTicks - 1 - waitsTicks : top.bidPriceTicks + 1 + waitsTicks,
      timeInForce: "goodTillDate",
      expiresAtUs: this.#client.clusterTimeUs + 1_000 * restingMs,
    });
  }

  /** @returns undefined while a side is empty, until the market maker has quoted */
  async #topOf(marketId: number): Promise<exchange.TopOfBookState | undefined> {
    const top = await this.#client.query("exchange.top-of-book", { marketId }, { consistency: "local" });
    return top.bidPriceTicks === 0 || top.offerPriceTicks === 0 ? undefined : top;
  }

  async #order(
    terms: Pick<exchange.PlaceOrder, "marketId" | "side" | "priceTicks" | "timeInForce" | "expiresAtUs">,
  ): Promise<void> {
    await this.#client.command("exchange.place-order", {
      ...terms,
      accountId: this.#accountId,
      type: "limit",
      selfTradePrevention: "cancelNewest",
      postOnly: false,
      quantityLots: this.#chance.between(1, 4) * this.#chance.between(1, 5),
    });
  }
}
