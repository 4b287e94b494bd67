// The invariant: a fork that has added a rule, a field, a command and a rejection, and has data, merges a release that adds one of
// each. Its past replays unchanged, no id collides, and each side's changes are activated by themselves.
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { afterAll, beforeAll, expect, test } from "vitest";
import { PageRunner } from "../../../docs/test/page-runner.ts";
import { CleanClone } from "../../framework/host/test/clean-clone.ts";
import { operator, rules } from "../../trading/test/share-market.ts";
import { forkExampleIn } from "./fork-example.ts";
import { makeLaterRelease, nextVersionOf, UNLUCKY } from "./later-release.ts";
import { NODE_FLAGS } from "@lockstep/test-kit/processes/program";

const GIT = "git -c user.name=Fork -c user.email=fork@example.org";
/** Belongs to the development key's principal, who is a customer when it holds seats for it. */
const OWN_ACCOUNT = 4;
const NOTHING = { rule: false, field: false, command: false };
const EVERYTHING = { rule: true, field: true, command: true };
const SIDES = {
  "exchange-fork": 1,
  "ticketing-fork": 1,
  exchange: nextVersionOf(exchangeContract),
  ticketing: nextVersionOf(ticketingContract),
};
type Side = keyof typeof SIDES;
type Answer = Record<string, unknown>;

let clone: CleanClone;
/** Data of the node that was started last. */
let data: string;
const shell = (line: string): Promise<string> => clone.run("sh", "-c", line);
const cli = (line: string): Promise<string> =>
  shell(`node ${NODE_FLAGS.join(" ")} apps/cli/dist/main.js ${line} --data ${data}`);

async function start(directory: string): Promise<void> {
  data = directory;
  await clone.startNode("", "apps/exchange/dist/main.js", "--no-demo", "--data", data);
}

beforeAll(async () => void (clone = await CleanClone.make()));
afterAll(() => clone.remove());

test("a venue has data from before its fork", async () => {
  await start("data/fork");
  await openVenue();
  await expectActive([]);
  await clone.stopNodes();
  await shell("cp -a data/fork data/plain");
});

test("the fork's changes, as the products' READMEs print them, wait for the fork's own activation", async () => {
  await shell("git checkout -qb release && git checkout -qb fork");
  const reader = await PageRunner.in(clone);
  for (const product of ["exchange", "ticketing"]) {
    await reader.follow(forkExampleIn(`domain/${product}/README.md`));
  }
  // forks.release.test.ts checks the types of these changes, and runs their tests.
  await shell(
    `npx tsc -b --noCheck domain/exchange domain/ticketing && git add -A && ${GIT} commit -qm Fork`,
  );

  await start("data/fork");
  await expectEachActivation([], ["exchange-fork", "ticketing-fork"]);
  await cli("snapshot");
  await expectActive(["exchange-fork", "ticketing-fork"]);
  await expect(cli("upgrade remove exchange-fork")).rejects.toThrow("not an active extension");
  await clone.stopNodes();
});

test("the release merges without a conflict, and the fork's past replays unchanged", async () => {
  const before = await replayed();
  await shell("git worktree add -q data/release release");
  makeLaterRelease(`${clone.directory}/data/release`);
  await shell(`${GIT} -C data/release commit -qam Release && ${GIT} merge -q release -m Merge`);
  await shell("npx tsc -b --noCheck domain/exchange domain/ticketing apps/framework/host");
  expect(await replayed()).toBe(before);
});

test("the release's changes are activated after the fork's", async () => {
  await start("data/fork");
  await expectEachActivation(["exchange-fork", "ticketing-fork"], ["exchange", "ticketing"]);
  await clone.stopNodes();
  await replayed();
});

test("or before them", async () => {
  await start("data/plain");
  await expectEachActivation([], ["ticketing", "exchange", "ticketing-fork", "exchange-fork"]);
  await clone.stopNodes();
});

/** Replays the whole log, which compares every reply, event and snapshot. @returns the hash of the state */
async function replayed(): Promise<string> {
  return /state hash:? +(\w+)/.exec(await cli("replay"))![1];
}

async function expectEachActivation(active: readonly Side[], next: readonly Side[]): Promise<void> {
  await expectActive(active);
  for (const [at, side] of next.entries()) {
    await cli(`upgrade activate ${side} ${SIDES[side]}`);
    await expectActive([...active, ...next.slice(0, at + 1)]);
  }
}

/** Tries every change of both sides. So the log also has the commands that a later rule would treat otherwise. */
async function expectActive(active: readonly Side[]): Promise<void> {
  const expected = Object.keys(SIDES).map((side) => [
    side,
    active.includes(side as Side) ? EVERYTHING : NOTHING,
  ]);
  expect({ ...(await tryExchange()), ...(await tryTicketing()) }).toEqual(Object.fromEntries(expected));
}

async function tryExchange(): Promise<object> {
  const order = (accountId: number, side: string, quantityLots: number, more: object = {}): Promise<Answer> =>
    send("exchange/place-order", {
      accountId,
      marketId: 1,
      side,
      priceTicks: 100_000,
      quantityLots,
      ...more,
    });
  const limited = await send("exchange-fork/set-smallest-hidden", { marketId: 1, lots: 5 });
  const tooSmall = await order(2, "sell", 4, { customFields: { isHidden: true } });
  await order(2, "sell", 10);
  const large = await order(3, "buy", 10);
  const ioc = { timeInForce: "immediateOrCancel" };
  return {
    "exchange-fork": {
      rule: large["feeAmount"] === 1_000,
      field: tooSmall["code"] === "HIDDEN_TOO_SMALL",
      command: limited["lots"] === 5,
    },
    exchange: {
      rule: (await order(3, "buy", UNLUCKY, ioc))["code"] === "UNLUCKY",
      field: "orderId" in (await order(3, "buy", 1, { ...ioc, luck: 7 })),
      command: (await send("exchange/ping", {}))["isOk"],
    },
  };
}

async function tryTicketing(): Promise<object> {
  const hold = async (seatCount: number, more: object = {}): Promise<Answer> => {
    const fields = { showId: 1, accountId: OWN_ACCOUNT, seatCount, attributesAllowed: [], ...more };
    const answer = await send("ticketing/hold-best-available", fields);
    if ("holdId" in answer) await send("ticketing/release-hold", { holdId: answer["holdId"] });
    return answer;
  };
  const early = await send("ticketing-fork/set-last-call", { showId: 1, minutes: 10 * 24 * 60 });
  const late = await hold(2);
  await send("ticketing-fork/set-last-call", { showId: 1, minutes: 1 });
  return {
    "ticketing-fork": {
      rule: late["code"] === "TOO_LATE",
      field: "holdId" in (await hold(2, { customFields: { school: "Hill School" } })),
      command: early["showId"] === 1,
    },
    ticketing: {
      rule: (await hold(UNLUCKY))["code"] === "UNLUCKY",
      field: "holdId" in (await hold(2, { luck: 7 })),
      command: (await send("ticketing/ping", {}))["isOk"],
    },
  };
}

async function openVenue(): Promise<void> {
  const given = async (path: string, fields: object): Promise<void> => {
    const answer = await send(path, fields);
    expect(answer["isOk"], JSON.stringify(answer)).toBe(true);
  };
  for (const code of ["SHARE", "MONEY"]) await given("accounts/create-asset", { code, decimals: 0 });
  for (const accountId of [1, 2, 3]) {
    await given("accounts/open-account", { ownerPrincipalId: 10 + accountId });
    for (const assetId of [1, 2]) await given("accounts/deposit", { accountId, assetId, amount: 1e10 });
  }
  await given("accounts/open-account", { ownerPrincipalId: operator.principalId });
  const market = {
    symbol: "SHARE-MONEY",
    baseAssetId: 1,
    quoteAssetId: 2,
    lotSize: 1,
    tickSize: 1,
  };
  await given("exchange/create-market", { ...rules, ...market, makerFeePpm: 0, takerFeePpm: 2_000 });
  await given("ticketing/build-chart", { chartId: 1, name: "Hall", plan: "Stalls\nA: 1-200" });
  await given("ticketing/create-show", {
    showId: 1,
    chartId: 1,
    assetId: 2,
    payeeAccountId: 1,
    name: "Hamlet",
    onSaleAt: 0,
    startsAt: (Date.now() + 86_400_000) * 1_000,
    accountSeatsMax: 100,
    prices: [{ category: 1, price: 10 }],
  });
}

async function send(path: string, fields: object): Promise<Answer> {
  const headers = { "X-Lockstep-Key": "dev", "Content-Type": "application/json" };
  const response = await fetch(`${clone.url}/v1/${path}`, {
    method: "POST",
    headers,
    body: JSON.stringify(fields),
  });
  return { ...((await response.json()) as Answer), isOk: response.ok };
}
