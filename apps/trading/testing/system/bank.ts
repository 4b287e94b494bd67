import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { text } from "node:stream/consumers";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { defineEffects, EffectFailed } from "@lockstep/host/ports/effect-functions";
import { defineFeature, type Feature } from "@lockstep/host/features";
import type { Random } from "@lockstep/test-kit/drawing/random";
import type { World } from "@lockstep/test-kit/system/world";

export interface Payout {
  readonly amount: number;
  readonly destination: string;
}

/** The provider that docs/building/money-and-banks.md prints, with shorter waits. */
export const bankProvider: Feature = defineFeature({
  name: "bank",
  effects: async () =>
    defineEffects(accountsContract, {
      PayWithdrawal: {
        attemptsMax: 5,
        backoffMs: 300,
        timeoutMs: 3_000,
        async run({ amount, assetCode, destination }, { idempotencyKey, signal }) {
          const body = JSON.stringify({ amount, currency: assetCode, destination });
          const headers = { "content-type": "application/json", "idempotency-key": idempotencyKey };
          const response = await fetch("https://bank.example/payouts", {
            method: "POST",
            headers,
            body,
            signal,
          });
          if (response.status === 422) throw new EffectFailed("the bank does not know this account");
          if (!response.ok) throw new Error(`status ${response.status}`);
          const { id } = (await response.json()) as { id: string };
          return { reference: id };
        },
      },
    }),
});

/**
 * A bank that pays once for each idempotency key. It loses answers, answers late, is down, and may refuse a repeat of a
 * request that it has paid.
 */
export class Bank {
  /** Its books, by idempotency key. */
  readonly payouts: Map<string, Payout> = new Map();
  readonly #random: Random;
  readonly #failureRate: number;

  static readonly open = (world: World): Bank => new Bank(world);

  constructor(private readonly world: World) {
    this.#random = world.newRandom();
    this.#failureRate = this.#random.pick([0, 0.2, 0.6]);
    createServer((request, response) => {
      // A node that ends in the middle of its request has asked for nothing.
      text(request).then(
        (body) => this.#answer(request, JSON.parse(body) as Payout, response),
        () => response.destroy(),
      );
    }).listen(443, "bank.example");
  }

  async #answer(request: IncomingMessage, payout: Payout, response: ServerResponse): Promise<void> {
    const random = this.#random;
    const key = String(request.headers["idempotency-key"]);
    const failure = random.chance(this.#failureRate) ? random.pick(["down", "lost", "late", "500"]) : "";
    const reply = (status: number): void => void response.writeHead(status).end(JSON.stringify({ id: key }));
    this.world.count("requests to the bank");
    if (failure === "down") return reply(503);
    if (payout.destination.startsWith("closed")) return reply(422);
    if (this.payouts.has(key) && random.chance(0.5)) return reply(random.pick([409, 422]));
    this.payouts.set(key, payout);
    await this.world.sleep(failure === "late" ? 5_000 : random.exponential(400));
    if (failure === "lost") request.socket.destroy();
    else reply(failure === "500" ? 500 : 200);
  }
}
