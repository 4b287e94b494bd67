import { type exchange, LockstepClient } from "../client/index.ts";
import type { ApplicationNode } from "@lockstep/host/application-node";
import { afterAll, beforeAll, expect, test } from "vitest";
import { makerAccountId, purseDollars } from "../demo/cast.ts";
import { Chance } from "@lockstep/host/features/demo/chance";
import { fillPurses, startTraders } from "../demo/traders.ts";
import { DEVELOPMENT_KEY, startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { application } from "../application.ts";

const USD = 1;

let node: ApplicationNode;
let client: LockstepClient;
beforeAll(async () => {
  node = await startNodeInProcess(application);
  client = new LockstepClient({ urls: node.url, key: DEVELOPMENT_KEY });
});
afterAll(async () => {
  client.close();
  await node.stop();
});

test("the traders move their own markets, and leave a visitor's as they are", async () => {
  const visitors = await client.query("exchange.book", { marketId: 2 });
  const traders = new LockstepClient({ urls: node.url, key: DEVELOPMENT_KEY });
  expect(await startTraders(traders, new Chance(7))).toBe(true);
  for (const marketId of [3, 4]) {
    const bookOf = (): Promise<exchange.BookImage> => client.query("exchange.book", { marketId });
    await expect.poll(async () => (await bookOf()).bids.length, { timeout: 50_000 }).toBeGreaterThan(5);
    expect((await client.query("exchange.market", { marketId })).tradeCount).toBeGreaterThan(0);
    const { bids, offers } = await bookOf();
    expect(offers[0]!.priceTicks).toBeGreaterThan(bids[0]!.priceTicks);
  }
  traders.close();
  expect(await client.query("exchange.book", { marketId: 2 })).toEqual(visitors);
  expect((await client.query("exchange.market", { marketId: 2 })).tradeCount).toBe(0);
});

test("money that fees and visitors took is put back", async () => {
  const accountId = makerAccountId;
  await fillPurses(client);
  const dollars = async (): Promise<number> => {
    const { balances } = await client.query("accounts.balances", { accountId });
    const { free, held } = balances.find(({ assetId }) => assetId === USD)!;
    return free + held;
  };
  const amount = Math.floor(0.6 * purseDollars);
  await client.command("accounts.withdraw", { accountId, assetId: USD, amount });
  await fillPurses(client);
  expect(await dollars()).toBe(purseDollars);
  await fillPurses(client);
  expect(await dollars()).toBe(purseDollars);
});
