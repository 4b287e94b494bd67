import { resolve } from "node:path";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import {
  decodeExchangeReply,
  exchangeCodecs,
  OrderType,
  SelfTradePrevention,
  Side,
  TimeInForce,
  Trigger,
} from "@lockstep/domain/exchange/exchange-messages";
import { versionOf } from "@lockstep/host/application";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { nodeProgram } from "@lockstep/test-kit/processes/node-program";
import { LoadBalancer } from "@lockstep/test-kit/processes/load-balancer";
import { lockstep, stopProcesses } from "@lockstep/test-kit/processes/program";
import { pause, until } from "@lockstep/test-kit/until";
import { expect, onTestFinished, test } from "vitest";
import { application } from "../application.ts";
import { type SteadyRequest, SteadyRequests } from "../../framework/host/test/steady-requests.ts";
import { BALANCED, BalancedTrading, createKey } from "../../trading/test/balanced-trading.ts";

/** Path of a compiled checkout of the last release. */
const RELEASE = process.env["RELEASED_BUILD"] ?? "";
const MAIN = "apps/exchange/dist/main.js";
/** They trade in market 2, over the native protocol. */
const NATIVE_ACCOUNTS = [4, 5, 6, 7, 8];

// A release may support every version of this build, so only the second case is sure to have one to activate.
test.skipIf(RELEASE === "").for(["its latest", "an earlier"])(
  "a release with %s version active is upgraded under load behind HAProxy: no request fails, all nodes have one state, and each lists every trade (RELEASED_BUILD names a compiled checkout)",
  async (activeVersion) => {
    onTestFinished(stopProcesses); // These run in reverse order, so the loads stop first.
    const version = versionOf(application);
    const isEarlier = activeVersion === "an earlier";
    // The release is at most one version behind this build, so this one is earlier than its latest.
    const nodeFlags = new Map([1, 2, 3].map((nodeId) => [nodeId, isEarlier ? beginAt(version - 2) : []]));
    const scripts = new Map([1, 2, 3].map((nodeId) => [nodeId, resolve(RELEASE, MAIN)]));
    const cluster = await ClusterProcesses.start(3, {
      application,
      program: nodeProgram((nodeId) => scripts.get(nodeId)!),
      nodeFlags,
      args: [...BALANCED, "--snapshot-commands", "1000"],
    });
    const urls = cluster.nodeIds.map((nodeId) => cluster.urlOf(nodeId));
    const balancer = await LoadBalancer.start("haproxy", urls);
    const trading = new BalancedTrading(
      [balancer],
      await createKey(cluster, [], resolve(RELEASE, "apps/cli/dist/main.js")),
    );
    onTestFinished(() => trading.stop());
    await trading.start();
    await trading.addMarket("GOLD2-EUR", NATIVE_ACCOUNTS);
    let next = plainOrder;
    const native = new SteadyRequests(cluster.client(), (nth) => next(nth));
    onTestFinished(() => native.stop().finally(() => cluster.stopClients()));
    /** The nodes' builds may differ, but between two commands their states are equal. */
    const tradeAndCompare = async (trades: number, orders: number): Promise<void> => {
      await Promise.all([trading.goOn(trades), native.goOn(orders)]);
      await Promise.all([trading.finish(), native.stop()]);
      await cluster.equalDigests();
    };
    await Promise.all([trading.goOn(100), native.goOn(200)]);
    for (const nodeId of cluster.nodeIds) {
      const hasSnapshot = async (): Promise<boolean> =>
        (await cluster.status(nodeId))?.snapshot !== undefined;
      await trading.lightlyDuring(
        until(hasSnapshot, `node ${nodeId} has a snapshot of the release to start from`),
      );
    }

    // The steps of docs/operating/upgrade.md, the leader last.
    for (const nodeId of (await cluster.leaderAndFollowers()).toReversed()) {
      expect(await balancer.command(`set server lockstep/node${nodeId} state drain`)).toBe("");
      await pause(1);
      expect((await cluster.terminate(nodeId)).code).toBe(0);
      scripts.set(nodeId, MAIN);
      nodeFlags.delete(nodeId);
      await trading.lightlyDuring(cluster.startNodes(nodeId)); // The balancer sends it nothing yet.
      await cluster.caughtUp(nodeId);
      expect(await balancer.command(`set server lockstep/node${nodeId} state ready`)).toBe("");
      await tradeAndCompare(75, 200);
      for (const load of [trading, native]) load.resume();
    }
    if (isEarlier || (await canActivate(cluster))) await activate(cluster, version);
    expect(await canActivate(cluster)).toBe(false);
    next = (nth) => (nth % 4 === 0 ? laterOrder(nth >> 2) : plainOrder(nth));
    for (const nodeId of cluster.nodeIds) {
      const isRebuilt = async (): Promise<boolean> => {
        const history = (await cluster.status(nodeId))?.history;
        return history !== undefined && history.remadePosition === undefined;
      };
      await trading.lightlyDuring(until(isRebuilt, `node ${nodeId} has rebuilt its history`));
    }
    await tradeAndCompare(100, 600);

    const { requests, trades, longestMs, failures, heard } = trading;
    const listed = await Promise.all(urls.map((url) => trading.listedBy(url)));
    console.log(
      `${requests} requests, ${failures.length} failed, the longest took ${longestMs} ms; version ${version} is active; ` +
        `${trades} trades, of which the nodes list ${listed.map(({ length }) => length).join(", ")} and a subscriber heard ${heard[0]!.length}`,
    );
    expect([...failures, ...native.failures]).toEqual([]);
    const all = Array.from({ length: trades }, (_, at) => at + 1);
    expect([...listed, ...heard]).toEqual([all, all, all, all]);
  },
);

/** Makes the runtime flags with which the release begins a new log at that version. */
function beginAt(version: number): string[] {
  const options = new URLSearchParams({ build: resolve(RELEASE), version: `${version}` }).toString();
  return ["--import", new URL(`earlier-version.mjs?${options}`, import.meta.url).href];
}

async function canActivate(cluster: ClusterProcesses): Promise<boolean> {
  const answer = await cluster.ask(await cluster.leader(), { ask: "versions" });
  return "versions" in answer && answer.versions.possible > answer.versions.active;
}

async function activate(cluster: ClusterProcesses, version: number): Promise<void> {
  const addresses = cluster.nodeIds.map((nodeId) => cluster.addressOf(nodeId)).join();
  const where = ["--client", addresses, "--data", cluster.data];
  const activated = await lockstep("upgrade", "activate", `${version}`, ...where);
  expect(activated.code, activated.stderr + activated.stdout).toBe(0);
  expect(activated.stdout).toContain(`version ${version} is active`);
}

/** Creates orders that the first release supports: they trade with each other, and sometimes all are cancelled. */
function plainOrder(nth: number): SteadyRequest {
  const accountId = NATIVE_ACCOUNTS[nth % NATIVE_ACCOUNTS.length]!;
  if (nth % 40 === 39) return request("CancelAllOrders", { accountId }, "CancelAllConfirmed");
  const isMarket = nth % 9 === 8;
  return request("PlaceOrder", {
    ...order(accountId, nth),
    type: isMarket ? OrderType.Market : OrderType.Limit,
    timeInForce: isMarket ? TimeInForce.ImmediateOrCancel : TimeInForce.GoodTillCancelled,
    ...(isMarket ? {} : { priceTicks: 97 + (nth % 7) }),
  });
}

/** Creates orders of the second version: an iceberg, a stop far from the market, a quote. */
function laterOrder(nth: number): SteadyRequest {
  const accountId = NATIVE_ACCOUNTS[nth % NATIVE_ACCOUNTS.length]!;
  if (nth % 3 === 0) {
    return request("PlaceOrder", { ...order(accountId, nth), priceTicks: 100, visibleLots: 1 });
  }
  if (nth % 3 === 1) {
    const stop = { side: Side.Buy, priceTicks: 900, trigger: Trigger.Stop, triggerPriceTicks: 800 };
    return request("PlaceOrder", { ...order(accountId, nth), ...stop });
  }
  const prices = { bidPriceTicks: 90, bidQuantityLots: 2, offerPriceTicks: 110, offerQuantityLots: 2 };
  return request("PlaceQuote", { accountId, marketId: 2, ...prices }, "QuotePlaced");
}

function order(accountId: number, nth: number): object {
  return {
    accountId,
    marketId: 2,
    side: nth % 2 === 0 ? Side.Buy : Side.Sell,
    type: OrderType.Limit,
    timeInForce: TimeInForce.GoodTillCancelled,
    selfTradePrevention: SelfTradePrevention.None,
    postOnly: false,
    quantityLots: 1 + (nth % 5),
  };
}

function request(name: string, fields: object, expected: string = "OrderPlaced"): SteadyRequest {
  const buffer = new MessageBuffer();
  exchangeCodecs.find((codec) => codec.name === name)!.encode(fields, buffer);
  return {
    message: buffer.message(),
    onReply: (reply) => decodeExchangeReply(reply).template === expected,
  };
}
