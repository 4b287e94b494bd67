import { defineExtension, u32, utf8 } from "@lockstep/host/extension";
import { access } from "@lockstep/host/features";
import { expect, test } from "vitest";
import { trading } from "../../feature.ts";
import { ALICE, buy, inExchange, MARKET, operator } from "./extended-exchange.ts";
import { IDEMPOTENCY_RATE } from "@lockstep/domain/access/access-versions";

const ORDER_COUNT = 1_000;
const counter = defineExtension(trading, {
  name: "counter",
  doc: "For tests.",
  module: import.meta.url,
  uses: ["exchange.open-orders"],
  customFields: { note: utf8(1_000, "Note") },
  commands: {
    CountOrders: {
      fields: {},
      reply: { count: u32("open orders") },
      handle: (_, { ask }) => ({ count: ask("exchange.open-orders", { accountId: ALICE }).orders.length }),
    },
  },
});
const features = [access, counter];

function countedIn(version: number): string {
  let outcome: unknown;
  const options = { versions: { access: version }, survivesExceptions: true, variants: ["replay"] } as const;
  inExchange(
    features,
    ({ given, when }) => {
      given(operator, "CreateMarket", { ...MARKET, symbol: "BIG", openOrdersMax: ORDER_COUNT });
      const more = { marketId: 2, customFields: JSON.stringify({ note: "x".repeat(1_000) }) };
      for (let nth = 0; nth < ORDER_COUNT; nth++) given(operator, "PlaceOrder", buy(ALICE, 1, 1, more));
      outcome = when(operator, "CountOrders", {});
    },
    options,
  );
  return JSON.stringify(outcome);
}

test("a handler reads a list of more than 1 MiB", () => {
  expect(countedIn(IDEMPOTENCY_RATE)).toContain(`"count":${ORDER_COUNT}`);
  // @before access 8
  expect(countedIn(7)).toContain("CounterFailed");
});
