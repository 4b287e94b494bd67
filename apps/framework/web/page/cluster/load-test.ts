import { allAssets, allBalances } from "@lockstep/gateway/client/units/all-rows";
import { isTransient, type LockstepClient, type LockstepError } from "@lockstep/gateway/client";
import { accountId } from "../session/reference-data.ts";
import { client } from "../session/session.ts";

/** A worthless asset: each command deposits one unit, so that the balance counts the applied commands. */
const ASSET_CODE = "LOADTEST";
const IN_FLIGHT = 32;

export interface LoadResult {
  /** Longest time between two answers. */
  readonly longestGapMs: number;
  readonly answered: number;
  /** Number of answered commands that the balance lacks. */
  readonly lost: number;
  /** Number of commands that the balance includes more than once. */
  readonly doneTwice: number;
}

/** Sends commands in a few parallel lanes until it is told to finish, then checks that each was applied once. */
export class LoadTest {
  private readonly client: LockstepClient;
  private readonly assetId: number;
  private readonly lanes: Promise<void>[] = [];
  private isStopping = false;
  private answered = 0;
  private lastAnswerMs = performance.now();
  private longestGapMs = 0;

  private constructor(from: LockstepClient, assetId: number) {
    this.client = from;
    this.assetId = assetId;
  }

  static async start(): Promise<LoadTest> {
    const from = client.peek()!;
    const assetId = await voucher(from);
    const test = new LoadTest(from, assetId);
    await test.clear(); // Units of an interrupted test.
    test.lastAnswerMs = performance.now();
    for (let lane = 0; lane < IN_FLIGHT; lane++) test.lanes.push(test.send());
    return test;
  }

  async finish(): Promise<LoadResult> {
    this.isStopping = true;
    await Promise.all(this.lanes);
    const { answered, longestGapMs } = this;
    const done = await this.clear();
    return {
      answered,
      longestGapMs,
      lost: Math.max(0, answered - done),
      doneTwice: Math.max(0, done - answered),
    };
  }

  private async send(): Promise<void> {
    while (!this.isStopping) {
      await this.sendOne();
      const nowMs = performance.now();
      this.longestGapMs = Math.max(this.longestGapMs, nowMs - this.lastAnswerMs);
      this.lastAnswerMs = nowMs;
      this.answered++;
    }
  }

  /** Repeats a command until it is answered. With the same idempotency key, it is applied once. */
  private async sendOne(): Promise<void> {
    const fields = { accountId: accountId.peek(), assetId: this.assetId, amount: 1 };
    // `crypto.randomUUID` is missing in pages from plain http.
    const idempotencyKey = crypto.getRandomValues(new Uint32Array(3)).join("-");
    for (;;) {
      try {
        await this.client.command("accounts.deposit", fields, { idempotencyKey });
        return;
      } catch (error) {
        if (!isTransient((error as LockstepError).code)) throw error;
      }
    }
  }

  /** Withdraws the units. @returns their number */
  private async clear(): Promise<number> {
    const balances = await allBalances((page) =>
      this.client.query("accounts.balances", { accountId: accountId.peek(), ...page }),
    );
    const amount = balances.find(({ assetId }) => assetId === this.assetId)?.free ?? 0;
    const fields = { accountId: accountId.peek(), assetId: this.assetId, amount };
    if (amount > 0) await this.client.command("accounts.withdraw", fields);
    return amount;
  }
}

async function voucher(from: LockstepClient): Promise<number> {
  const assets = await allAssets(from);
  const known = assets.find(({ code }) => code === ASSET_CODE);
  if (known !== undefined) return known.assetId;
  const made = from.command("accounts.create-asset", { code: ASSET_CODE, decimals: 0 });
  // Another page may have created the asset first.
  return made.then(
    ({ assetId }) => assetId,
    (error: LockstepError) => {
      if (error.code !== "ASSET_CODE_TAKEN") throw error;
      return Number(error.problem["value"]);
    },
  );
}
