import { join } from "node:path";
import { AccountsClient } from "@lockstep/domain/accounts/accounts-messages";
import { Role } from "@lockstep/domain/contract/context";
import { ExchangeClient, Side } from "@lockstep/domain/exchange/exchange-messages";
import type { Position } from "@lockstep/domain/exchange/positions/position";
import { accepted, ClusterChannel } from "@lockstep/host/cluster-channel";
import { Random } from "@lockstep/test-kit/drawing/random";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import {
  lockstep,
  lockstepProcess,
  makeDirectory,
  stopProcesses,
} from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { type NodeAnswer } from "@lockstep/test-kit/processes/node-request";
import { afterEach, expect, test } from "vitest";
import { resultOf } from "./plain-position.ts";
import { order, rules } from "./share-market.ts";
import { application } from "../application.ts";

const OPERATOR = { principalId: 1, roles: Role.Operator };
const ACCOUNTS = 1_000;
const ORDERS = 2_000;
const DEPOSIT = 1_000_000;

let cluster: ClusterProcesses | undefined;
afterEach(async () => {
  cluster?.stopClients();
  await stopProcesses();
});

interface Fill {
  readonly side: "buy" | "sell";
  readonly quantityLots: number;
  readonly quoteAmount: number;
  readonly feeAmount: number;
  readonly bustedAtUs?: number;
}

interface Balance {
  readonly assetId: number;
  readonly free: number;
  readonly held: number;
}

type Query = (path: string) => Promise<NodeAnswer>;

test("after a killed leader, busted trades and a restore, 1,000 accounts have the profit that their fills come to", async () => {
  cluster = await ClusterProcesses.start(3, { application, inProcess: [2, 3] });
  const channel = new ClusterChannel({
    port: cluster.client(),
    caller: OPERATOR,
    protocols: [],
    timeoutMs: 60_000,
  });
  const [accounts, exchange] = [new AccountsClient(channel), new ExchangeClient(channel)];
  const newAsset = async (code: string): Promise<number> =>
    accepted(await accounts.createAsset({ code, decimals: 0 })).assetId;
  const [share, money] = [await newAsset("SHARE"), await newAsset("MONEY")];
  const open = async (): Promise<number> => {
    const { accountId } = accepted(await accounts.openAccount({ ownerPrincipalId: OPERATOR.principalId }));
    for (const assetId of [share, money]) {
      accepted(await accounts.deposit({ accountId, assetId, amount: DEPOSIT }));
    }
    return accountId;
  };
  const feeAccountId = await open();
  const accountIds = await Promise.all(Array.from({ length: ACCOUNTS }, open));
  const { marketId } = accepted(
    await exchange.createMarket({
      ...rules,
      symbol: "SHARE-MONEY",
      feeAccountId,
      baseAssetId: share,
      quoteAssetId: money,
    }),
  );

  const random = new Random(5);
  const trade = async (): Promise<void> => {
    const terms = order(
      random.pick(accountIds),
      random.pick([Side.Buy, Side.Sell]),
      random.between(1, 9),
      random.between(95, 104),
    );
    const { fills = [] } = accepted(await exchange.placeOrder({ ...terms, marketId }));
    const [fill] = fills;
    // An account may have sold what it received; then the trade stands.
    const isWrong = fill !== undefined && random.chance(0.05);
    if (isWrong) await exchange.bustTrade({ marketId, tradeId: fill.tradeId });
  };
  const tradeAll = (count: number): Promise<void[]> => Promise.all(Array.from({ length: count }, trade));
  for (let sent = 0; sent < ORDERS / 2; sent += 100) await tradeAll(100);
  const killed = await cluster.makeLeader(1);
  const [, ...others] = await Promise.all([cluster.kill(killed), ...Array.from({ length: 100 }, trade)]);
  expect(others.length).toBe(100);
  for (let sent = ORDERS / 2; sent < ORDERS; sent += 100) await tradeAll(100);

  await cluster.startInProcess(killed); // A snapshot compares all members.
  await cluster.caughtUp(killed);

  const nodeId = await cluster.leader();
  await until(async () => (await cluster!.status(nodeId))?.history?.lag === 0, "the history has all trades");
  const results = await resultsOf(accountIds, marketId, (path) => cluster!.query(nodeId, path));
  expect(results.filter(({ quantity }) => quantity !== 0).length).toBeGreaterThan(ACCOUNTS / 4);
  await inGroups(accountIds, async (accountId, at) => {
    const { body } = await cluster!.query(nodeId, `accounts/balances?accountId=${accountId}`);
    const balances = body["balances"] as readonly Balance[];
    const totalOf = (assetId: number): number => {
      const balance = balances.find((each) => each.assetId === assetId)!;
      return balance.free + balance.held;
    };
    const { entryAmount, feeAmount, quantity, realisedAmount } = results[at]!;
    expect(totalOf(share)).toBe(DEPOSIT + quantity);
    expect(totalOf(money)).toBe(DEPOSIT - Math.sign(quantity) * entryAmount + realisedAmount - feeAmount);
  });

  const directory = cluster.directoryOf(nodeId);
  await run("snapshot", "--client", cluster.addressOf(nodeId), "--data", directory);
  const [backup, data] = [makeDirectory(), join(makeDirectory(), "restored")];
  await run("backup", "--data", directory, "--into", backup);
  const printed = await run("--app", "trading", "restore", backup, "--into", data);
  const restored = await NodeProcess.startInProcess({
    application,
    data,
    args: ["--node", `${nodeId}`, "--cluster", /--cluster (\d+)/.exec(printed)![1]!],
  });
  expect(await resultsOf(accountIds, marketId, (path) => restored.query(path))).toEqual(results);
});

/** Queries the positions, and compares each with the account's fills. */
function resultsOf(accountIds: readonly number[], marketId: number, query: Query): Promise<Position[]> {
  return inGroups(accountIds, async (accountId) => {
    const [{ body: list }, { body: page }] = await Promise.all([
      query(`exchange/fills?accountId=${accountId}&marketId=${marketId}&pageSize=1000`),
      query(`exchange/positions?accountId=${accountId}`),
    ]);
    const standing = (list["fills"] as readonly Fill[])
      .filter(({ bustedAtUs }) => bustedAtUs === undefined)
      .map((fill) => ({ ...fill, side: fill.side === "buy" ? Side.Buy : Side.Sell }));
    const result = resultOf(standing.toReversed());
    const [position = resultOf([])] = page["positions"] as readonly Position[];
    expect(position).toMatchObject(result);
    return result;
  });
}

/** Does something for each account, and for some of them at a time. */
async function inGroups<Made>(
  accountIds: readonly number[],
  make: (accountId: number, at: number) => Promise<Made>,
): Promise<Made[]> {
  const made: Made[] = [];
  while (made.length < accountIds.length) {
    const from = made.length;
    const group = accountIds.slice(from, from + 50);
    made.push(...(await Promise.all(group.map((accountId, at) => make(accountId, from + at)))));
  }
  return made;
}

/** Runs the command line tool. @returns its output */
async function run(...args: readonly string[]): Promise<string> {
  // A backup opens the history, which a node in this process has open.
  const { code, stdout, stderr } = await (args[0] === "backup" ? lockstepProcess : lockstep)(...args);
  expect({ code, stdout, stderr }).toMatchObject({ code: 0, stderr: "" });
  return stdout;
}
