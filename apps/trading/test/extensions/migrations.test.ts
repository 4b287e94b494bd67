import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { defineExtension, table, u32 } from "@lockstep/host/extension";
import { releaseNumbers } from "@lockstep/host/node/versions/numbers-file";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { describe, expect, test } from "vitest";
import { trading } from "../../feature.ts";
import {
  ALICE,
  BOB,
  buy,
  FEES,
  FUNDS,
  inExchange,
  MONEY,
  moneyOf,
  operator,
  type Scenario,
  sell,
} from "./extended-exchange.ts";

const ROWS = 600;
/** Row of the hooks, which the first slices do not reach. */
const LAST = ROWS;
const count = u32("a count");
type Payment = "none" | "send" | "commit";
type Hook = "beforeOrder" | "afterTrade" | "fee";

interface Options {
  readonly pays: Payment;
  readonly hook?: Hook;
  /** When the migration of the last row throws in version 2. */
  readonly fails?: "before" | "after";
}

/** Version 2 sets each row's `rate` to 7, and moves 1 from Alice to the fee account for it. Version 3 has a fix. */
function club({ pays, hook, fails }: Options) {
  const module = pathToFileURL(join(makeDirectory(), "club.js")).href;
  const payment = { accountId: ALICE, toAccountId: FEES, assetId: MONEY, amount: 1 };
  const builds = [1, 2, 3].map((build) => {
    const use = (_: object, { state }: { state: { rows: { get(key: number): object | undefined } } }) => {
      const row = state.rows.get(LAST) as { rate: number; seen: number };
      row.seen += row.rate;
      return hook === "fee" ? row.rate : undefined;
    };
    const extension = defineExtension(trading, {
      name: "club",
      doc: "For tests.",
      module,
      version: build,
      uses: (pays === "none" ? [] : ["accounts.transfer"]) as "accounts.transfer"[],
      state: { rows: table(count, { rate: count, seen: count }) },
      rejections: { No: "No." },
      migrations:
        build === 1
          ? {}
          : {
              Rate: {
                table: "rows",
                handle({ key, row }, context) {
                  const isBad = key === LAST && context.version === 2;
                  if (isBad && fails === "before") throw new Error("a bad row");
                  row.rate += 7;
                  if (pays !== "none") context[pays]("accounts.transfer", payment);
                  if (isBad && fails === "after") throw new Error("a bad row");
                },
              },
            },
      commands: {
        Fill: {
          handle(_, { state }) {
            for (let key = 1; key <= ROWS; key++) state.rows.set(key, {});
          },
        },
        Regret: { handle: (_, context) => void [use(_, context), context.reject("No")] },
        CommitFirst: {
          handle(_, context) {
            context.commit("accounts.transfer", { ...payment, toAccountId: BOB });
            use(_, context);
          },
        },
      },
      queries: {
        Last: { reply: { rate: count, seen: count }, handle: (_, { state }) => state.rows.get(LAST)! },
      },
      ...((hook && { [hook]: use }) as {}),
    });
    const service = extension.numbers!.service!;
    releaseNumbers(service, service.numbers, service.numbers.version);
    return extension;
  });
  return builds.at(-1)!;
}

function whileMigrating(options: Options, body: (scenario: Scenario) => void): void {
  inExchange(
    club(options),
    (scenario) => {
      scenario.given(operator, "Fill", {});
      scenario.given(operator, "PlaceOrder", sell(ALICE, 1, 100));
      scenario.activate(2, "club");
      body(scenario);
    },
    { versions: { club: 1 }, survivesExceptions: true, variants: ["snapshots"], snapshotSteps: 3 },
  );
}

/** Lets the slices end. @returns what the fee account has got */
function finish(scenario: Scenario): number {
  for (let slice = 0; slice < 2; slice++) scenario.after("1s");
  scenario.ask(operator, "PendingMigrations", {}).expect("PendingMigrationsReply", { pending: [] });
  return moneyOf(scenario, FEES);
}

const expectLast = ({ ask }: Scenario, seen: number): unknown =>
  ask(operator, "Last", {}).expect("LastReply", { rate: 7, seen });

describe.each(["none", "send", "commit"] as const)("a migration whose payment is %s", (pays) => {
  const paid = pays === "none" ? 0 : ROWS;

  test("pays once for a row that a rejected command has touched", () =>
    whileMigrating({ pays }, (scenario) => {
      for (const _ of [1, 2]) {
        expect(scenario.when(operator, "Regret", {}).reply).toMatchObject({ rejection: "No" });
      }
      expectLast(scenario, 0);
      expect(finish(scenario)).toBe(paid);
    }));

  test("answers a query with the migrated row, or has it repeated", () =>
    whileMigrating({ pays }, (scenario) => {
      if (pays === "none") expectLast(scenario, 0);
      else scenario.ask(operator, "Last", {}).expectRejection("Overloaded");
      expect(finish(scenario)).toBe(paid);
      expectLast(scenario, 0);
    }));

  test("shows a before-hook the migrated row, at the latest when the order is repeated", () =>
    whileMigrating({ pays, hook: "beforeOrder" }, (scenario) => {
      const place = (): unknown => scenario.when(operator, "PlaceOrder", sell(ALICE, 1, 2)).reply!.rejection;
      expect(place()).toBe(pays === "none" ? undefined : "Overloaded");
      if (pays !== "none") place();
      expectLast(scenario, 7);
      expect(finish(scenario)).toBe(paid);
      expectLast(scenario, 7);
    }));

  test("gives a trade the fee of the migrated row, and keeps the hook's changes once", () =>
    whileMigrating({ pays, hook: "fee" }, (scenario) => {
      scenario.given(operator, "PlaceOrder", buy(BOB, 1, 100));
      expect(finish(scenario)).toBe(paid + 14);
      expectLast(scenario, 14);
    }));

  test("keeps an after-hook's work for a failed row until a version fixes it", () =>
    whileMigrating({ pays, hook: "afterTrade", fails: "before" }, (scenario) => {
      scenario.given(operator, "PlaceOrder", buy(BOB, 1, 100));
      const before = finish(scenario);
      scenario.ask(operator, "PendingMigrations", {}).expect("PendingMigrationsReply", {
        failed: [{ name: "Rate", key: `${LAST}`, isIncomplete: false }],
        waitingCount: 1,
      });
      scenario.activate(3, "club");
      expect(finish(scenario) - before).toBe(paid / ROWS);
      expectLast(scenario, 7);
    }));
});

test("a handler that commits sees migrated rows afterwards, and commits once", () =>
  whileMigrating({ pays: "commit" }, (scenario) => {
    scenario.given(operator, "CommitFirst", {});
    expectLast(scenario, 7);
    expect([finish(scenario), moneyOf(scenario, BOB)]).toEqual([ROWS, FUNDS + 1]);
  }));

test("a row that fails after a commit is never tried again, and an operator can accept it", () =>
  whileMigrating({ pays: "commit", fails: "after" }, (scenario) => {
    finish(scenario);
    scenario.activate(3, "club");
    scenario.when(operator, "RetryMigrations", {}).expect("RetryMigrationsReply", { rows: 0 });
    scenario.when(operator, "Regret", {}).expectRejection("ClubFailed");
    scenario
      .when(operator, "SkipMigration", { name: "Rate", key: `${LAST}` })
      .expect("SkipMigrationReply", { rows: 1 });
    expectLast(scenario, 0);
    expect(finish(scenario)).toBe(ROWS);
  }));
