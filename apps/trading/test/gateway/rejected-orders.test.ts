import type { Caller } from "@lockstep/domain/contract/cluster-port";
import { Role } from "@lockstep/domain/contract/context";
import type { LockstepApi } from "@lockstep/gateway/client";
import type { RejectedError } from "@lockstep/gateway/problem";
import { afterEach, beforeEach, expect, test } from "vitest";
import { DEVELOPMENT_KEY } from "../../../../gateway/test/test-gateway.ts";
import { ALICE, BOB, type ExchangeInMemory, OPERATOR, startExchangeInMemory } from "../exchange-in-memory.ts";
import { type Ask, askOver } from "./orders-over-json.ts";

type Page = LockstepApi["queries"]["history.rejections"]["reply"];

const UUID = "0b0e7f0c-5d0e-4a8e-9f55-6c1f3f1d2a77";
const [alice, bob] = [ALICE, BOB].map(({ principalId }) => ({ principalId, roles: Role.Trader }));
const BID = { accountId: 2, marketId: 1, side: "buy", priceTicks: 60_000, quantityLots: 2 };
const TOO_DEAR = { ...BID, quantityLots: 5_000 };

let exchange: ExchangeInMemory;
let ask: Ask;
beforeEach(async () => {
  exchange = await startExchangeInMemory(9);
  ask = await askOver("HTTP", exchange);
});
afterEach(() => exchange.gateway.close());

const pageOf = async (caller: Caller, filter: object): Promise<Page> =>
  (await exchange.gateway.app.cluster.query(caller, "history.rejections", filter)).body as unknown as Page;
const found = async (filter: object, caller: Caller = OPERATOR): Promise<Page["rejections"]> =>
  (await pageOf(caller, filter)).rejections;
const rejectionOf = (caller: Caller, order: object): Promise<unknown> =>
  exchange.gateway.app.cluster
    .send(caller, "exchange.place-order", order)
    .catch(({ problem }: RejectedError) => problem.code);

test.each([UUID, "7", "007"])(
  "the client id %s alone finds the sentence that the reply had",
  async (clientId) => {
    await ask("place-order", { ...TOO_DEAR, clientOrderId: "another" });
    const { code, detail, value } = await ask("place-order", { ...TOO_DEAR, clientOrderId: clientId });
    const position = exchange.run.machine.appliedPosition;
    await ask("place-order", { ...BID, clientOrderId: clientId });
    expect(detail).toContain("1000000.00 USD");
    const row = { code, detail, value, position, clientId, accountId: 2, command: "exchange.place-order" };
    expect(await found({ clientId })).toMatchObject([{ ...row, principalId: OPERATOR.principalId }]);
    expect(await found({ accountId: 2 })).toMatchObject([row, { clientId: "another" }]);
  },
);

test("a cancel, a replacement and the parts of a quote and a bracket are found by their own ids", async () => {
  await ask("place-order", { ...BID, accountId: 3, side: "sell" });
  await ask("cancel-order", { accountId: 2, clientOrderId: "gone" });
  await ask("place-order", { ...BID, priceTicks: 50_000, clientOrderId: "old" });
  const replacement = {
    ...TOO_DEAR,
    ifCancelFails: "stop",
    cancelClientOrderId: "old",
    clientOrderId: "new",
  };
  await ask("replace-order", replacement);
  const legs = { takeProfitPriceTicks: 61_000, stopPriceTicks: 49_000, stopClientOrderId: "stop" };
  await ask("place-bracket", { ...TOO_DEAR, ...legs, clientOrderId: "entry" });
  const sides = { bidPriceTicks: 60_000, bidQuantityLots: 1, offerPriceTicks: 70_000, offerQuantityLots: 1 };
  const { bidProblem } = await ask("place-quote", { accountId: 2, marketId: 1, ...sides });

  expect(await found({ clientId: "gone" })).toMatchObject([{ clientId: "gone", code: "UNKNOWN_ORDER" }]);
  expect(await found({ clientId: "new" })).toMatchObject([
    { code: "INSUFFICIENT_FUNDS", part: "placedProblem" },
  ]);
  expect(await found({ clientId: "old" })).toEqual([]);
  for (const clientId of ["entry", "stop"]) {
    expect(await found({ clientId })).toMatchObject([{ command: "exchange.place-bracket" }]);
  }
  expect(await found({ pageSize: 1 })).toMatchObject([
    { command: "exchange.place-quote", part: "bidProblem", code: bidProblem.code, detail: bidProblem.detail },
  ]);
});

test("a trader gets only what she has sent, whatever she asks for", async () => {
  expect(await rejectionOf(alice, { ...TOO_DEAR, clientOrderId: "1" })).toBe("INSUFFICIENT_FUNDS");
  await rejectionOf(bob, { ...TOO_DEAR, accountId: 3, clientOrderId: "1" });
  await rejectionOf(bob, { ...BID, clientOrderId: "2" }); // Alice's account.
  for (const filter of [{}, { clientId: "1" }, { accountId: 2 }, { principalId: alice.principalId }]) {
    expect(await found(filter, alice)).toMatchObject([{ principalId: alice.principalId, accountId: 2 }]);
  }
  for (const filter of [{ clientId: "2" }, { accountId: 3 }, { accountId: 3, clientId: "1" }]) {
    expect(await found(filter, alice)).toEqual([]);
  }
  const forbidden = { problem: { code: "FORBIDDEN" } };
  await expect(found({ principalId: bob.principalId }, alice)).rejects.toMatchObject(forbidden);
  await expect(found({}, { principalId: 0, roles: Role.Gateway })).rejects.toMatchObject(forbidden);
  expect(await found({}, { principalId: 99, roles: 255 & ~Role.Operator })).toEqual([]);
  expect(await found({ clientId: "1" })).toMatchObject([{ accountId: 3 }, { accountId: 2 }]);
  expect(await found({ principalId: bob.principalId })).toHaveLength(2);
});

test("pages continue without a gap, and a name or a note beside the id is not kept", async () => {
  for (let id = 1; id <= 5; id++) {
    await rejectionOf(alice, {
      ...TOO_DEAR,
      clientOrderId: `${id}`,
      clientOrderName: "Ann",
      clientOrderNote: "Ann",
    });
  }
  const first = await pageOf(alice, { pageSize: 3 });
  const second = await pageOf(alice, { cursor: first.cursor });
  expect([first, second].map((page) => page.rejections.map(({ clientId }) => clientId).join(""))).toEqual([
    "543",
    "21",
  ]);
  expect(second.cursor).toBeUndefined();
  expect(JSON.stringify(first)).not.toContain("Ann");
});

test("the CSV has the sentence, and a request that the gateway refuses is not listed", async () => {
  const { detail } = await ask("place-order", { ...TOO_DEAR, clientOrderId: "=1+1" });
  expect(await ask("place-order", { ...BID, side: "up", clientOrderId: "early" })).toMatchObject({
    status: 400,
  });
  const headers = { "x-lockstep-key": DEVELOPMENT_KEY };
  const { body } = await exchange.gateway.app.inject({ url: "/v1/history/rejections?format=csv", headers });
  expect(body.trim().split("\n")).toEqual([expect.any(String), expect.stringContaining(detail)]);
  expect(body).toContain("'=1+1");
});
