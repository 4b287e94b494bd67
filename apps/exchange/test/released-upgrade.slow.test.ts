import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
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
import { lockstep, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test } from "vitest";
import { application } from "../application.ts";
import { type SteadyRequest, SteadyRequests } from "../../host/test/steady-requests.ts";

/** Path of a compiled checkout of an earlier release. */
const RELEASE = process.env["RELEASED_BUILD"] ?? "";
const MAIN = "apps/exchange/dist/main.js";
const ACCOUNTS = 5;
const newest = String(versionOf(application));

let cluster: ClusterProcesses | undefined;
let orders: SteadyRequests | undefined;
afterEach(async () => {
  await orders?.stop();
  cluster?.stopClients();
  await stopProcesses();
});

/** Creates orders that the first release supports: they trade with each other, and sometimes all are cancelled. */
function plainOrder(nth: number): SteadyRequest {
  const accountId = 2 + (nth % ACCOUNTS);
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
  const accountId = 2 + (nth % ACCOUNTS);
  if (nth % 3 === 0) {
    return request("PlaceOrder", { ...order(accountId, nth), priceTicks: 100, visibleLots: 1 });
  }
  if (nth % 3 === 1) {
    const stop = { side: Side.Buy, priceTicks: 900, trigger: Trigger.Stop, triggerPriceTicks: 800 };
    return request("PlaceOrder", { ...order(accountId, nth), ...stop });
  }
  const prices = { bidPriceTicks: 90, bidQuantityLots: 2, offerPriceTicks: 110, offerQuantityLots: 2 };
  return request("PlaceQuote", { accountId, marketId: 1, ...prices }, "QuotePlaced");
}

function order(accountId: number, nth: number): object {
  return {
    accountId,
    marketId: 1,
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

test.skipIf(RELEASE === "" || !existsSync(join(RELEASE, MAIN)))(
  "a released exchange is upgraded while it trades: no order fails, and all nodes have one state (RELEASED_BUILD names a compiled checkout)",
  async () => {
    const released = resolve(RELEASE, MAIN);
    const scripts = new Map([1, 2, 3].map((nodeId) => [nodeId, released]));
    const processes = await ClusterProcesses.start(3, {
      application,
      program: nodeProgram((nodeId) => scripts.get(nodeId)!),
      args: ["--snapshot-commands", "500"],
    });
    cluster = processes;
    await setUp(processes);
    let next = plainOrder;
    const load = new SteadyRequests(processes.client(), (nth) => next(nth));
    orders = load;
    /** Between two orders: the nodes' builds differ, but their states are equal. */
    const agree = async (): Promise<void> => {
      await load.stop();
      await processes.equalDigests();
      load.resume();
    };

    await load.goOn(200);
    for (const nodeId of [1, 2, 3]) {
      expect((await processes.terminate(nodeId)).code).toBe(0);
      scripts.set(nodeId, MAIN);
      await processes.startNodes(nodeId);
      await load.goOn(200);
      await agree();
    }
    const addresses = processes.nodeIds.map((id) => processes.addressOf(id)).join();
    const activated = await lockstep(
      "upgrade",
      "activate",
      newest,
      "--client",
      addresses,
      "--data",
      processes.data,
    );
    expect(activated.stderr + activated.stdout).toContain(newest);
    expect(activated.code, activated.stderr + activated.stdout).toBe(0);
    next = (nth) => (nth % 4 === 0 ? laterOrder(nth >> 2) : plainOrder(nth));
    await load.goOn(600);
    await load.stop();
    await processes.equalDigests();
    expect(load.failures).toEqual([]);
    console.log(
      `${load.answered} orders answered, none failed; the longest took ${Math.round(load.longestMs)} ms`,
    );
  },
);

/** Creates a market, account 1 for its fees, and accounts with enough of both assets. */
async function setUp(processes: ClusterProcesses): Promise<void> {
  const leaderId = await processes.leader();
  const send = async (path: string, body: object): Promise<void> => {
    const answer = await processes.command(leaderId, path, body);
    expect(answer).toMatchObject({ status: 200 });
  };
  for (const code of ["GOLD", "EUR"]) await send("accounts/create-asset", { code, decimals: 0 });
  for (let accountId = 1; accountId <= 1 + ACCOUNTS; accountId++) {
    await send("accounts/open-account", { ownerPrincipalId: 1 });
    for (const assetId of [1, 2]) {
      await send("accounts/deposit", { accountId, assetId, amount: 1_000_000_000 });
    }
  }
  await send("exchange/create-market", {
    symbol: "GOLD-EUR",
    baseAssetId: 1,
    quoteAssetId: 2,
    feeAccountId: 1,
    lotSize: 1,
    tickSize: 1,
    referencePriceTicks: 0,
    priceBandPpm: 0,
    minimumQuantityLots: 1,
    maximumQuantityLots: 1_000,
    minimumNotional: 0,
    maximumNotional: 1_000_000,
    openOrdersMax: 10_000,
    makerFeePpm: 100,
    takerFeePpm: 200,
  });
}
