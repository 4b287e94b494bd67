import { application as account } from "@lockstep/account/application";
import { application as auction } from "@lockstep/auction/application";
import { application as betting } from "@lockstep/betting/application";
import { afterEach, describe, expect, test } from "vitest";
import type { Application } from "../application.ts";
import { type ApplicationNode } from "../application-node.ts";
import { startNodeInProcess } from "./node-in-process.ts";

let node: ApplicationNode;
afterEach(() => node.stop());

type Ask = (path: string, body?: object | string) => Promise<Record<string, unknown>>;

/** Starts the application without its demo, and returns a function for its HTTP routes. */
async function served(application: Application): Promise<Ask> {
  node = await startNodeInProcess(application, { demo: false });
  return async (path, body) => {
    const headers = { "x-lockstep-key": "dev", "content-type": "application/json" };
    const text = typeof body === "string" ? body : JSON.stringify(body);
    const init = body === undefined ? { headers } : { headers, method: "POST", body: text };
    return (await (await fetch(`${node.url}/v1/${path}`, init)).json()) as Record<string, unknown>;
  };
}

describe("an auction, whose contract counts in cents,", () => {
  const lot = { durationSeconds: 600, softCloseSeconds: 60, title: "a clock" };

  test("takes and gives amounts with a point, and dates", async () => {
    const ask = await served(auction);
    const terms = { startingPriceDecimal: "1'250.00", incrementDecimal: 10.5 };
    const opened = await ask("auction/open-lot", { ...lot, ...terms });
    const isDate = expect.stringMatching(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z$/);
    expect(opened).toEqual({ lotId: 1, closesAtUs: expect.any(Number), closesAt: isDate });
    expect(await ask("auction/lot?lotId=1&decimals=true")).toMatchObject({
      leastBid: 125_000,
      leastBidDecimal: "1250.00",
      closesAt: opened["closesAt"],
    });
    const bid = await ask("auction/place-bid", { lotId: 1, amount: 125_000 });
    expect(Object.keys(bid)).toEqual(["lotId", "amount", "closesAtUs"]);
  });

  test("never takes 45.00 for 45 cents", async () => {
    const ask = await served(auction);
    const refused = await ask("auction/place-bid", '{"lotId":1,"amount":45.00}');
    expect(refused).toMatchObject({ code: "OUT_OF_RANGE", field: "PlaceBid.amount", value: "45.00" });
    expect(refused["expected"]).toContain("4500 for 45.00, or give amountDecimal instead");
    expect(await ask("auction/place-bid", { lotId: 1, amountDecimal: "45.0050" })).toMatchObject({
      field: "amountDecimal",
      expected: "a multiple of 0.01, such as 45.00 or 45.01",
    });
  });
});

test("a field that is named by its cents has its plain name for decimals", async () => {
  const ask = await served(account);
  expect(await ask("account/deposit", { accountId: 7, amount: "20.50" })).toEqual({
    freeCents: 2_050,
    free: "20.50",
  });
});

test("the only asset of an application is that of its amounts, in lists too", async () => {
  const ask = await served(betting);
  await ask("accounts/create-asset", { code: "EUR", decimals: 2 });
  await ask("accounts/open-account", { ownerPrincipalId: 1 });
  await ask("accounts/deposit", { accountId: 1, asset: "eur", amountDecimal: "100" });
  const market = {
    asset: "EUR",
    feeAccountId: 1,
    commissionPpm: 0,
    startsAt: "2099-03-01T14:00+01:00",
    runners: [{ runnerName: "Rosinante" }, { runnerName: "Pegasus" }],
    name: "The Derby",
  };
  const { marketId } = await ask("betting/create-market", market);
  const bet = { marketId, accountId: 1, runner: 1, side: "back", odds: 200, stakeDecimal: "12.00 EUR" };
  expect(await ask("betting/place-bet", bet)).toMatchObject({ offered: 1_200, offeredDecimal: "12.00" });
  expect(await ask("accounts/balances?accountId=1&decimals=true")).toMatchObject({
    balances: [{ asset: "EUR", freeDecimal: "88.00", heldDecimal: "12.00" }],
  });
});
