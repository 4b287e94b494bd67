import { readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { makeDirectory, Program, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterEach, expect, test } from "vitest";
import { snippetsOf } from "../../../../docs/test/page-snippets.ts";
import { application } from "../../application.ts";

afterEach(stopProcesses);

/** Saves the page's program in a folder of its own, and starts it. */
function startBot(urls: readonly string[]): Program {
  const [{ file, text }] = snippetsOf(readFileSync("docs/exchange/write-a-bot.md", "utf8"));
  const folder = makeDirectory();
  symlinkSync(resolve("node_modules"), join(folder, "node_modules"));
  writeFileSync(join(folder, file!), text);
  return new Program(join(folder, file!), [], {
    environment: { LOCKSTEP_URL: urls.join(), QUANTITY: "0.10" },
  });
}

test("the market maker of the manual counts every fill once, while its node and leader is killed", async () => {
  const cluster = await ClusterProcesses.start(3, { application, demo: true });
  const [leader, ...followers] = await cluster.leaderAndFollowers();
  const bot = startBot([leader, ...followers].map((nodeId) => cluster.urlOf(nodeId)));
  const openOrders = async (): Promise<unknown[]> =>
    (await cluster.query(followers[0], "exchange/open-orders?accountId=1")).body.orders as unknown[];
  const tradeIds: string[] = [];
  /** Sells a lot to the best bid, which is the bot's. */
  const sell = async (): Promise<void> => {
    const order = { accountId: 2, market: "BTC-USD", side: "sell", type: "market", quantity: "0.01" };
    const { body } = await cluster.command(await cluster.leader(), "exchange/place-order", order);
    tradeIds.push((body.fills as { tradeId: string }[])[0].tradeId);
  };
  await until(async () => (await openOrders()).length === 2, "the bot quotes");
  await sell();
  await bot.prints(/position 0\.01/);

  // The bot cannot see these fills until it has resumed on another node.
  bot.signal("SIGSTOP");
  await sell();
  await cluster.kill(leader);
  await sell();
  await sell();
  bot.signal("SIGCONT");
  await bot.prints(/position 0\.04/);
  await sell();
  await bot.prints(/position 0\.05/);

  expect([...bot.output.matchAll(/order-filled (\d+): buy 0\.01/g)].map(([, tradeId]) => tradeId)).toEqual(
    tradeIds,
  );
  expect(bot.output).toContain(`connected to ${cluster.urlOf(followers[0]).replace("http", "ws")}`);
  expect(bot.output).not.toContain("missed");
  await until(async () => (await openOrders()).length === 2, "the bot quotes again");
});
