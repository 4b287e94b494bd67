import { type Api, LockstepClient } from "@lockstep/gateway/client";
import { firstOfFreePorts } from "@lockstep/test-kit/processes/node-network";
import { command, query, rawQuery } from "@lockstep/test-kit/processes/node-request";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { startApplication } from "@lockstep/test-kit/processes/node-start";
import { afterEach, expect, onTestFinished, test } from "vitest";

const MARKET = { baseAssetId: 2, quoteAssetId: 1, feeAccountId: 1, lotSize: 1, tickSize: 1, minimumQuantityLots: 1, maximumQuantityLots: 100, maximumNotional: 100_000, referencePriceTicks: 0, priceBandPpm: 0, minimumNotional: 0, openOrdersMax: 10, makerFeePpm: 0, takerFeePpm: 0 }; // prettier-ignore

afterEach(stopProcesses);

test("the gateway of partitions starts with the plugins of all features, and the nodes answer a withdrawal", async () => {
  const [gateway, client] = await firstOfFreePorts(2, 30);
  const options = [`--data=${makeDirectory()}`, `--port=${gateway}`, `--client-port=${client}`];
  await startApplication("apps/exchange/dist/main.js", ["--partitions=2", "--no-demo", ...options]);
  const url = `http://127.0.0.1:${gateway}`;
  const money = { accountId: 1, assetId: 1, amount: 100 };
  await command(url, "accounts/create-asset", { code: "USD", decimals: 2 });
  await command(url, "accounts/open-account", { ownerPrincipalId: 1 });
  await command(url, "accounts/deposit", money);

  const requested = await command(url, "accounts/request-withdrawal", { ...money, destination: "DE89" });
  expect(requested.status).toBe(200);
  const balances = async (): Promise<unknown> => (await query(url, "accounts/balances?accountId=1")).body;
  await expect.poll(balances, { interval: 100 }).toMatchObject({ balances: [{ free: 100, held: 0 }] });
  const bank = await fetch(`${url}/staff/money/bank`, { headers: { "x-lockstep-key": "dev" } });
  expect(bank.status).toBe(200);
});

test("an extension is activated in each partition, keeps a state in each, and is reached through the gateway", async () => {
  const [gateway, native] = await firstOfFreePorts(2, 30);
  const data = makeDirectory();
  const options = [
    "--partitions=2",
    "--no-demo",
    `--data=${data}`,
    `--port=${gateway}`,
    `--client-port=${native}`,
  ];
  const url = `http://127.0.0.1:${gateway}`;
  const plain = await startApplication("apps/trading/dist/main.js", options);
  for (const code of ["USD", "BTC"]) await command(url, "accounts/create-asset", { code, decimals: 2 });
  await command(url, "accounts/open-account", { ownerPrincipalId: 1 });
  const money = { accountId: 1, assetId: 1, amount: 1_000 };
  await command(url, "accounts/deposit", money);
  await command(url, "partitions/send-money", { ...money, amount: 500, fromPartition: 1, toPartition: 2 });
  for (const symbol of ["ONE", "TWO"]) await command(url, "exchange/create-market", { ...MARKET, symbol });
  const transfers = async () => (await query(url, "partitions/transfers?accountId=1")).body;
  await expect.poll(transfers).toMatchObject({ transfers: [{ status: "arrived" }] });
  await plain.stop();

  await startApplication("apps/exchange/partitions/test/tally-node.mjs", options);
  const client = new LockstepClient<Api>({ urls: url, key: "dev" });
  onTestFinished(() => client.close());
  const activate = async (partition: number): Promise<void> => {
    const { code, stderr } = await lockstep(
      "upgrade",
      "activate",
      "tally",
      "1",
      "--data",
      `${data}/partition-${partition}`,
    );
    expect(code, stderr).toBe(0);
  };
  await activate(2);
  expect((await query(url, "tally/of-partition?partition=2")).status).toBe(200);
  expect((await rawQuery(url, "tally/of-partition?partition=1")).body).toMatchObject({
    code: "UNKNOWN_SCHEMA",
  });
  await activate(1);
  await client.command("tally.limit", { lots: 5 });
  await client.command("tally.limit-first", { lots: 2 });
  await expect(client.command("tally.limit-somewhere", { lots: 9 })).rejects.toThrow("names no partition");

  const events: unknown[] = [];
  await new Promise((onImage) =>
    client.subscribe(
      { channel: "tally.orders", key: 1 },
      { onImage, onEvent: (event) => events.push(event) },
    ),
  );
  const buy = (marketId: number, quantityLots: number, desk: number) =>
    client.command("exchange.place-order", {
      accountId: 1,
      side: "buy",
      priceTicks: 10,
      marketId,
      quantityLots,
      customFields: { desk },
    });
  await expect(buy(1, 3, 6)).rejects.toMatchObject({ code: "TOO_LARGE" });
  await buy(1, 2, 7);
  for (const desk of [8, 9]) await buy(101, 3, desk);
  await expect.poll(() => events).toHaveLength(3);

  expect(await client.query("tally.total", {})).toEqual({ orders: 3, limits: [{ lots: 2 }, { lots: 5 }] });
  expect(await client.query("tally.of-market", { marketId: 1 })).toMatchObject({ orders: 1 });
  expect(await client.query("tally.of-partition", { partition: 2 })).toMatchObject({ orders: 2 });
  await expect(client.query("tally.of-partition", { partition: 3 })).rejects.toThrow("from 1 to 2");
  expect(await client.query("exchange.open-orders", { accountId: 1 })).toMatchObject({
    orders: [7, 8, 9].map((desk) => ({ customFields: { desk } })),
  });
  const past = async (more: string) => (await query(url, `tally/past?accountId=1&pageSize=2${more}`)).body;
  await expect.poll(() => past("")).toMatchObject({ rows: [{ desk: 7 }, { desk: 9 }] });
  const { cursor } = await past("");
  expect(await past(`&cursor=${encodeURIComponent(String(cursor))}`)).toMatchObject({ rows: [{ desk: 8 }] });
});
