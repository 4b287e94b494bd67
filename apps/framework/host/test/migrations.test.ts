import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Table } from "@lockstep/domain/contract/services/declaration/declaration";
import { Random } from "@lockstep/test-kit/drawing/random";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { type ScenarioOf, testKit } from "@lockstep/test-kit/test-kit";
import { expect, test } from "vitest";
import type { Application } from "../application.ts";
import { keepNumbers } from "../node/versions/numbers-file.ts";
import { data, defineService, Role, table, u32, u64 } from "../service.ts";

type Scenario = ScenarioOf<ReturnType<typeof testKit>>;
type Row = { value: number };
type Rows = Table<number, Row, { readonly byValue: readonly ["value"] }>;
type Context = { state: { rows: Rows; total: number }; version: number };
type Migrations = Record<
  string,
  { table?: string; handle(subject: { key: number; row: Row }, context: Context): void }
>;

const ada = { principalId: 1, roles: Role.Operator };
const [key, value] = [u32("a key"), u32("a value")];
const sumOf = (rows: Iterable<[number, Row]>): number =>
  [...rows].reduce((sum, [own, row]) => (sum * 31 + own + row.value) % 1_000_003, 0);

/** Every way to a row, those that only read first. Each returns what it has seen. */
const WAYS = {
  get: (rows, at) => rows.get(at)?.value ?? 0,
  has: (rows, at) => +rows.has(at),
  range: (rows, at) => sumOf(rows.range({ gte: at }, { limit: 5 })),
  caught(rows, at) {
    try {
      return rows.get(at)?.value ?? 0;
    } catch {
      return 1;
    }
  },
  iterate: (rows) => sumOf(rows),
  find: (rows, at) => sumOf(rows.find("byValue", { value: { gte: at } }, { limit: 5 })),
  many: (rows) =>
    Array.from({ length: 300 }, (_, at) => rows.get(3 * at)?.value ?? 0).reduce((a, b) => a + b),
  change: (rows, at) => (rows.has(at) ? ++rows.get(at)!.value : 0),
  set: (rows, at) => rows.set(at, { value: 5 }).value,
  delete: (rows, at) => +rows.delete(at),
} satisfies Record<string, (rows: Rows, at: number) => number>;
const NAMES = Object.keys(WAYS) as (keyof typeof WAYS)[];
const way = (name: keyof typeof WAYS): number => NAMES.indexOf(name);
const reach = (fields: Record<"way" | "key", number>, { state }: { state: object }): Row => ({
  value: WAYS[NAMES[fields.way]!]((state as Context["state"]).rows, fields.key),
});

/** Releases version 1, and then a version with each further set of migrations. @returns the last build */
function desk(size: number, ...steps: Migrations[]): Application {
  const module = pathToFileURL(join(makeDirectory(), "desk.js")).href;
  const fields = { way: u32("index in WAYS"), key };
  const builds = [{}, ...steps].map((_, at) => {
    const application = defineService({
      name: "desk",
      doc: "A desk.",
      module,
      version: at + 1,
      state: { total: value, rows: table(key, { value }, { byValue: ["value"] }) },
      rejections: { No: "No." },
      migrations: Object.assign({}, ...steps.slice(0, at)) as {},
      commands: {
        Fill: {
          handle(_fields, { state }) {
            for (let own = 1; own <= size; own++) state.rows.set(2 * own, { value: own });
          },
        },
        Reach: { fields, reply: { value }, handle: reach },
        Regret: { fields, handle: (own, context) => void [reach(own, context), context.reject("No")] },
        Begin: {
          fields: { key },
          handle(own, { now, schedule, start }) {
            schedule("Later", now + 1_000, own.key);
            start("Mail", { ...own, big: 3n, bytes: new Uint8Array([4]) });
          },
        },
      },
      timers: { Later: { handle: (own, { state }) => void (state.rows.get(own.key)!.value += 10_000) } },
      effects: {
        Mail: {
          fields: { key, big: u64("a bigint"), bytes: data(4, "bytes") },
          run: async () => undefined,
          handle({ fields: own }, { state }) {
            state.rows.get(own.key)!.value += Number(own.big * 10n) + own.bytes.at(0)!;
          },
        },
      },
      queries: {
        Read: { fields, reply: { value }, handle: reach },
        Total: { reply: { total: value }, handle: (_fields, { state }) => state },
      },
    });
    keepNumbers(application, false);
    return application as Application;
  });
  return builds.at(-1)!;
}

function play(application: Application, body: (scenario: Scenario) => void): void {
  testKit(application)(
    (scenario) => {
      scenario.given(ada, "Fill", {});
      body(scenario);
    },
    { version: 1, survivesExceptions: true, variants: ["snapshots"], snapshotSteps: 3 },
  );
}

function finish({ after, answer }: Scenario): void {
  const pending = (): unknown[] => (answer(ada, "PendingMigrations", {}) as never)["pending"];
  do after("1s");
  while (pending().length > 0);
}

const expectRow = ({ ask }: Scenario, own: number, expected: number): unknown =>
  ask(ada, "Read", { way: way("get"), key: own }).expect("ReadReply", { value: expected });

const Double: Migrations[string] = {
  table: "rows",
  handle({ key: own, row }, { state }) {
    row.value *= 2;
    state.total++;
    if (own % 14 === 0) state.rows.delete(own);
  },
};
const AddThree: Migrations[string] = { table: "rows", handle: ({ row }) => void (row.value += 3) };
const failingAt = (bad: number, fixedIn: number): Migrations[string] => ({
  table: "rows",
  handle({ key: own, row }, { version }) {
    row.value *= 2;
    if (own === bad && version < fixedIn) row.value = 0.5;
  },
});

test.each(NAMES)(
  "with %s and other ways, handlers see what they would if each migration ran at once",
  (first) => {
    const size = 900;
    const random = new Random(way(first) + 1);
    const atOnce = (migration: Migrations[string]): Migrations[string] => ({
      handle(_, context) {
        for (const [own, row] of context.state.rows) migration.handle({ key: own, row }, context);
      },
    });
    const steps = Array.from({ length: 30 }, (_, at) => ({
      kind: random.pick(["Reach", "Regret", "Read"]),
      // Scans finish the migrations, so only one way in a run may be one.
      way: at % 3 === 0 ? way(first) : random.pick([0, 1, 2, 3, 7, 8, 9]),
      key: 2 * size + 6 - random.below(random.pick([20, 2 * size])),
    }));
    const secondAt = random.below(4);
    const seenWith = (application: Application): unknown[] => {
      const seen: unknown[] = [];
      play(application, (scenario) => {
        const { activate, when, ask, answer } = scenario;
        activate(2);
        for (const [at, { kind, ...fields }] of steps.entries()) {
          if (at === secondAt) activate(3);
          const outcome =
            kind === "Read"
              ? ask(ada, kind, { ...fields, way: fields.way % way("change") })
              : when(ada, kind, fields);
          if (kind === "Regret") outcome.expectRejection("No");
          else if (JSON.stringify(outcome.reply).includes("Overloaded")) seen.push(undefined);
          else seen.push(outcome.reply);
        }
        finish(scenario);
        seen.push(answer(ada, "Read", { way: way("iterate"), key: 0 }), answer(ada, "Total", {}));
      });
      return seen;
    };
    const gradual = seenWith(desk(size, { Double }, { AddThree }));
    const model = seenWith(desk(size, { Double: atOnce(Double) }, { AddThree: atOnce(AddThree) }));
    expect(gradual).toEqual(model.map((each, at) => gradual[at] && each));
    expect(gradual.filter((each) => each === undefined).length).toBeLessThan(4);
  },
);

test("a touch migrates one row, and leaves the others to the slices", () =>
  play(desk(2_000, { Double }), (scenario) => {
    scenario.activate(2);
    scenario.when(ada, "Reach", { way: way("get"), key: 4_000 }).expect("ReachReply", { value: 4_000 });
    const { total } = scenario.answer(ada, "Total", {}) as never;
    expect(total % 256).toBe(1);
  }));

test("handlers wait for a migration without a table, which waits for those before it", () =>
  play(
    desk(600, { Double, Finish: { handle: (_, { state }) => void (state.total *= 10) } }),
    ({ activate, ask }) => {
      activate(2);
      ask(ada, "PendingMigrations", {}).expect("PendingMigrationsReply", {
        pending: [
          { name: "Double", rows: 256 },
          { name: "Finish", rows: 0 },
        ],
      });
      ask(ada, "Total", {}).expect("TotalReply", { total: 6_000 });
    },
  ));

test("a migration that reads the state sees all that earlier ones write", () => {
  const Share: Migrations[string] = {
    table: "rows",
    handle: ({ row }, { state }) => void (row.value = state.total),
  };
  play(desk(900, { Double, Share }), ({ activate, when }) => {
    activate(2);
    when(ada, "Reach", { way: way("get"), key: 1_800 }).expect("ReachReply", { value: 900 });
  });
});

test("a row that a migration adds passes only the later migrations", () => {
  const Add: Migrations[string] = {
    table: "rows",
    handle: ({ key: own }, { state }) => void state.rows.set(own + 1, { value: 1 }),
  };
  play(desk(600, { Add, AddThree }), (scenario) => {
    scenario.activate(2);
    finish(scenario);
    expectRow(scenario, 1_201, 4);
    expectRow(scenario, 1_202, 0);
  });
});

test("a failed row is named and hidden, and its timers and outcomes wait for the fix", () =>
  play(desk(300, { Double: failingAt(600, 3), AddThree }, {}), (scenario) => {
    const { activate, given, when, ask, effect } = scenario;
    activate(2);
    given(ada, "Begin", { key: 600 });
    (effect("Mail").succeed as () => unknown)();
    finish(scenario);
    when(ada, "RetryMigrations", {}).expect("RetryMigrationsReply", { rows: 1 });
    finish(scenario);
    ask(ada, "PendingMigrations", {}).expect("PendingMigrationsReply", {
      failed: [{ name: "Double", key: "600", isIncomplete: false }],
      failedCount: 1,
      waitingCount: 1,
    });
    for (const name of NAMES) {
      when(ada, "Reach", { way: way(name), key: 600 }).expectRejection("COMMAND_FAILED");
    }
    expectRow(scenario, 598, 601);
    activate(3);
    finish(scenario);
    expectRow(scenario, 600, 603 + 10_000 + 34);
  }));

test("an operator can accept a row that never passes, and the later migrations then run for it", () =>
  play(desk(3, { Double: failingAt(4, Infinity), AddThree }), (scenario) => {
    scenario.activate(2);
    for (const rows of [1, 0]) {
      scenario
        .when(ada, "SkipMigration", { name: "Double", key: "4" })
        .expect("SkipMigrationReply", { rows });
    }
    expectRow(scenario, 4, 2 + 3);
  }));
