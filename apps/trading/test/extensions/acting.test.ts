import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { GENERATIONS_MAX } from "@lockstep/domain/contract/services/extensions/acting-turn";
import type { Acting } from "@lockstep/domain/contract/services/extensions/product-requests";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import type { ExchangeRequests } from "@lockstep/domain/exchange/extensions/exchange-hooks";
import { defineExtension, Role, table, u32 } from "@lockstep/host/extension";
import { expect, test } from "vitest";
import { trading } from "../../feature.ts";
import {
  ALICE,
  BOB,
  buy,
  FEES,
  FUNDS,
  inExchange,
  MARKET,
  MONEY,
  moneyOf,
  operator,
  type Scenario,
  sell,
  SHARES,
  trade,
} from "./extended-exchange.ts";

const named = (name: string) => ({ name, doc: "For tests.", module: import.meta.url });
const REVERSIBLE = [
  "accounts.create-asset",
  "accounts.open-account",
  "accounts.transfer",
  "accounts.hold-funds",
  "accounts.release-funds",
  "accounts.issue-asset",
  "accounts.redeem-asset",
  "exchange.create-market",
] as const;

type Script = (
  context: Acting<ExchangeRequests> & { readonly reject: (name: "No") => unknown },
  row: { count: number },
) => unknown;
const scripts: Script[] = [];
const script = (body: Script): { script: number } => ({ script: scripts.push(body) - 1 });

const actor = defineExtension(trading, {
  ...named("actor"),
  uses: [...REVERSIBLE, "exchange.place-order", "exchange.cancel-order", "accounts.balance"],
  state: { rows: table(u32("key"), { count: u32("count") }) },
  rejections: { No: "No." },
  commands: {
    Run: {
      fields: { script: u32("index") },
      handle(fields, context) {
        const row = context.state.rows.get(0) ?? context.state.rows.set(0, {});
        row.count++;
        return scripts[fields.script]!(context as never, row) as undefined;
      },
    },
  },
  queries: {
    Count: { reply: { count: u32("count") }, handle: (_, { state }) => state.rows.get(0) ?? { count: 0 } },
  },
});

const money = (amount: number) => ({ accountId: ALICE, assetId: MONEY, amount });
const toBob = (amount: number) => ({ ...money(amount), toAccountId: BOB });
const bid = (quantityLots: number) =>
  ({ accountId: ALICE, marketId: 1, side: "buy", priceTicks: 100, quantityLots }) as const;
const surviving = { survivesExceptions: true, variants: ["replay"] } as const;

const everything: Script = ({ send, self }) => {
  const { accountId } = send("accounts.open-account", { ownerPrincipalId: self });
  const { assetId } = send("accounts.create-asset", { code: "NEW", decimals: 0 });
  send("exchange.create-market", { ...MARKET, symbol: "NEW", baseAssetId: assetId, feeAccountId: accountId });
  send("accounts.issue-asset", { accountId, assetId, amount: 9 });
  send("accounts.redeem-asset", { accountId, assetId, amount: 2 });
  send("accounts.transfer", { ...money(5), toAccountId: accountId });
  send("accounts.hold-funds", money(7));
  send("accounts.release-funds", money(3));
};

const stateOf = ({ answer }: Scenario): unknown[] => [
  ...["Conservation", "Assets", "Markets", "Count"].map((name) => answer(operator, name, {})),
  ...["Balances", "HeldFunds", "OpenOrders"].map((name) => answer(operator, name, { accountId: ALICE })),
];

test("these tests cover every reversible command", () => {
  const paths = [accountsContract, exchangeContract].flatMap(({ name, commands }) =>
    Object.entries(commands).flatMap(([command, { reversible }]) =>
      reversible ? `${name}.${kebab(command)}` : [],
    ),
  );
  expect(paths).toEqual(REVERSIBLE);
});

test.each<[string, string, Script]>([
  ["its own rejection", "No", ({ reject }) => reject("No")],
  ["a rejected transfer", "InsufficientFunds", ({ send }) => send("accounts.transfer", toBob(2 * FUNDS))],
  [
    "its own word for a rejection",
    "No",
    ({ send, reject }) => void send("accounts.transfer", toBob(0), () => reject("No")),
  ],
  ["a rejected order", "BadQuantity", ({ commit }) => commit("exchange.place-order", bid(0))],
  [
    "a rejected query",
    "UnknownAsset",
    ({ ask }) => ask("accounts.balance", { accountId: ALICE, assetId: 99 }),
  ],
  ["a malformed request", "ActorFailed", ({ send }) => send("accounts.transfer", toBob(0.5))],
  ["an undeclared request", "ActorFailed", ({ commit }) => commit("accounts.deposit", money(1))],
  // @ts-expect-error An order cannot be undone.
  ["an order without a commit", "ActorFailed", ({ send }) => send("exchange.place-order", bid(1))],
  [
    "a bad value before an order",
    "ActorFailed",
    ({ commit }, row) => ((row.count = -1), commit("exchange.place-order", bid(1))),
  ],
  ["the issue of another's asset", "NotIssuer", ({ send }) => send("accounts.issue-asset", money(1))],
])("%s undoes all commands of the handler, their events and their ids", (_, rejection, end) => {
  const [failing, passing] = [script((...all) => (everything(...all), end(...all))), script(everything)];
  inExchange(
    actor,
    (scenario) => {
      const { when, ask } = scenario;
      const before = stateOf(scenario);
      when(operator, "Run", failing).expectRejection(rejection);
      expect(stateOf(scenario)).toEqual(before);
      when(operator, "Run", passing).expect("MarketAdded", { marketId: 2, baseAssetId: 3, feeAccountId: 4 });
      ask(operator, "ListHolders", { assetId: 3 }).expect("HolderList", {
        holders: [{ accountId: 4, free: 7 }],
      });
    },
    surviving,
  );
});

test("a handler reads its own writes, and goes on after a rejection that it expects", () => {
  const run = script(({ send, ask }, row) => {
    send("accounts.transfer", toBob(FUNDS - 4));
    expect(send("accounts.transfer", toBob(5), (rejection) => rejection)).toEqual({
      code: "INSUFFICIENT_FUNDS",
      value: 4,
    });
    row.count = ask("accounts.balance", { accountId: ALICE, assetId: MONEY }).free;
  });
  inExchange(actor, ({ when, ask }) => {
    when(operator, "Run", run).expect("BalanceChanged", { accountId: BOB, extension: "actor" });
    ask(operator, "Count", {}).expect("CountReply", { count: 4 });
    ask(operator, "Statement", { accountId: ALICE, assetId: MONEY }).expect("StatementPage", {
      changes: [{ balance: 4, extension: "actor" }, { balance: FUNDS }],
    });
  });
});

test("a commit returns the reply, and rows from before it can still be changed", () => {
  const run = script(({ commit }, row) => {
    const { orderId } = commit("exchange.place-order", bid(5));
    row.count = commit("exchange.cancel-order", { accountId: ALICE, orderId }).cancelledLots;
  });
  inExchange(actor, ({ when, ask }) => {
    when(operator, "Run", run).expect("OrderCancelled");
    ask(operator, "Count", {}).expect("CountReply", { count: 5 });
  });
});

test("a failure after a commit undoes only the rest, and the caller is told so", () => {
  const run = script(({ send, commit, reject }, row) => {
    send("accounts.transfer", toBob(1));
    commit("exchange.place-order", bid(5));
    send("accounts.transfer", toBob(10));
    row.count = 9;
    return reject("No");
  });
  inExchange(
    actor,
    (scenario) => {
      expect(scenario.when(operator, "Run", run).expect("OrderAccepted").reply).toMatchObject({
        rejection: "ActorIncomplete",
      });
      expect(moneyOf(scenario, BOB)).toBe(FUNDS + 1);
      scenario.ask(operator, "Count", {}).expect("CountReply", { count: 1 });
    },
    surviving,
  );
});

test("an extension frees only what it holds, and an operator frees that after its removal", () => {
  const hold = script(({ send }) => void send("accounts.hold-funds", money(7)));
  const release = script(({ send }) => void send("accounts.release-funds", money(8)));
  inExchange(actor, ({ given, when, remove }) => {
    given(operator, "PlaceOrder", buy(ALICE, 5, 100));
    given(operator, "HoldFunds", money(50));
    given(operator, "Run", hold);
    when(operator, "Run", release).expectRejection("NotHeld", 7);
    remove("actor");
    when(operator, "ReleaseFunds", { ...money(7), extension: "actor" }).expect("BalanceMoved", { held: 552 });
  });
});

test("an extension that uses the product is closed unless it says otherwise, and needs the right to move money", () => {
  inExchange(
    actor,
    ({ when }) =>
      void when({ principalId: 1, roles: Role.Trader }, "Run", { script: 0 }).expectRejection("Forbidden"),
  );
  expect(actor.extends!.contract.commands["Run"]!.movesMoney).toBe(true);
});

test("other extensions judge its commands, and their rejection reaches its caller", () => {
  const guard = defineExtension(trading, {
    ...named("guard"),
    rejections: { TooMuch: "Too much." },
    beforeTransfer: ({ amount }, { reject }) => (amount > 5 ? reject("TooMuch") : undefined),
  });
  const run = script(({ send }) => {
    expect(send("accounts.transfer", toBob(6), ({ code }) => code)).toBe("TOO_MUCH");
    for (const amount of [5, 6]) send("accounts.transfer", toBob(amount));
  });
  inExchange([actor, guard], (scenario) => {
    scenario.when(operator, "Run", run).expectRejection("TooMuch");
    expect(moneyOf(scenario, BOB)).toBe(FUNDS);
  });
});

test("an after-hook runs when the command has ended, and its failure leaves the trade", () => {
  const cashback = defineExtension(trading, {
    ...named("cashback"),
    uses: ["accounts.transfer"],
    afterTrade({ taker, quantityLots }, { send }) {
      const payment = { accountId: FEES, toAccountId: taker.accountId, amount: taker.feeAmount };
      send("accounts.transfer", { ...payment, assetId: MONEY });
      if (quantityLots > 10) send("accounts.transfer", { ...payment, assetId: SHARES });
    },
  });
  inExchange(
    cashback,
    (scenario) => {
      expect(trade(scenario, 10, 100).events.at(-1)).toMatchObject({ accountId: BOB, amount: 2 });
      trade(scenario, 20, 100).expect("OrderPlaced", { executedLots: 20 }).expectNo("BalanceChanged");
    },
    surviving,
  );
});

const echo = (count: number) =>
  defineExtension(trading, {
    ...named("echo"),
    uses: ["exchange.place-order"],
    afterTrade(_, { commit }) {
      for (let left = count; left > 0; left--) commit("exchange.place-order", { ...bid(1), accountId: BOB });
    },
  });

test("hooks that cause each other end after eight generations", () =>
  inExchange(
    echo(1),
    ({ given, when }) => {
      given(operator, "PlaceOrder", sell(ALICE, 100, 100));
      expect(when(operator, "PlaceOrder", buy(BOB, 1, 100)).all("OrderAccepted")).toHaveLength(
        1 + GENERATIONS_MAX,
      );
    },
    surviving,
  ));

test("hooks that multiply end while the position has room", () =>
  inExchange(
    echo(10),
    ({ given, when }) => {
      given(operator, "PlaceOrder", sell(ALICE, 1_000_000, 100));
      expect(when(operator, "PlaceOrder", buy(BOB, 1, 100)).events.length).toBeCloseTo(16_384, -2);
    },
    { ...surviving, variants: "none" },
  ));

test.each<[string, (context: Acting<ExchangeRequests>) => unknown]>([
  ["send a command", ({ send }) => send("accounts.transfer", toBob(1))],
  ["check another order", ({ ask }) => ask("exchange.check-order", bid(1))],
])("a hook in the middle of a command cannot %s", (_, act) => {
  const eager = defineExtension(trading, {
    ...named("eager"),
    uses: ["accounts.transfer", "exchange.check-order"],
    beforeOrder: (_order, context) => void act(context as never),
  });
  inExchange(
    eager,
    ({ when }) => void when(operator, "PlaceOrder", buy(BOB, 1, 100)).expectRejection("EagerFailed"),
    surviving,
  );
});

test("a request that the product does not have is refused when the extension is defined", () => {
  expect(() => defineExtension(trading, { ...named("lost"), uses: ["exchange.fills" as never] })).toThrow(
    /lost.uses.*accounts or exchange/,
  );
});
