import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { withMigrationParts } from "@lockstep/domain/contract/services/declaration/migrations";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { testKit } from "@lockstep/test-kit/test-kit";
import { describe, expect, test } from "vitest";
import type { Application } from "../../application.ts";
import { defineExtension } from "../../extension.ts";
import { accounts } from "../../features.ts";
import { keepNumbers, numberedAfter, releaseNumbers } from "../../node/versions/numbers-file.ts";
import { defineService, enumeration, enumOf, renamedFrom, Role, table, u32, utf8 } from "../../service.ts";

const ada = { principalId: 1, roles: Role.Operator };
const count = u32("a count");
const newProject = () => ({
  name: "desk",
  doc: "A desk.",
  module: pathToFileURL(join(makeDirectory(), "desk.js")).href,
});

/** Releases a version as a build from before format version 6 did. */
function releaseLeniently(application: Application): void {
  const { strictSince: _strict, outline: _outline, ...numbers } = application.numbers!.service!.numbers;
  writeFileSync(application.numbers!.path, JSON.stringify(numbers));
}

describe("reject", () => {
  type Misuse = (reject: (name: "No" | "Other") => unknown) => unknown;
  const desk = (misuse: Misuse, project = newProject(), version = 1) =>
    defineService({
      ...project,
      version,
      state: { count },
      rejections: { No: "No.", Other: "Other." },
      commands: {
        Count: { handle: (_, { state, reject }) => void [state.count++, misuse(reject)] },
        Wait: { handle: (_, { now, schedule }) => schedule("Later", now, 1) },
      },
      timers: { Later: { handle: (_, { state, reject }) => void [state.count++, misuse(reject)] } },
      queries: {
        Secret: { handle: (_, { reject }) => void misuse(reject) },
        Total: { reply: { count }, handle: (_, { state }) => state },
      },
    });
  const caught =
    (then: Misuse): Misuse =>
    (reject) => {
      try {
        return reject("No");
      } catch {
        return then(reject);
      }
    };

  test.each<[string, Misuse]>([
    ["is not returned", (reject) => reject("No")],
    ["is in a callback", (reject) => [1].forEach(() => reject("No"))],
    ["is caught", caught(() => undefined)],
    ["is followed by an exception", caught(() => JSON.parse("{"))],
    ["is followed by another", caught((reject) => reject("Other"))],
  ])("that %s ends a command, a query and a timer", (_, misuse) =>
    testKit(desk(misuse))(({ given, when, ask, after }) => {
      when(ada, "Count").expectRejection("No");
      ask(ada, "Secret").expectRejection("No");
      given(ada, "Wait");
      after("1s");
      ask(ada, "Total").expect("TotalReply", { count: 0 });
    }),
  );

  test("stays ignored in the versions that ignored it", () => {
    const project = newProject();
    const forgets: Misuse = (reject) => reject("No");
    releaseLeniently(desk(forgets, project));
    expect(keepNumbers(desk(forgets, project), true)).toEqual([]);
    testKit(desk(forgets, project, 2))(
      ({ when, activate }) => {
        when(ada, "Count").expect("CountReply");
        activate(2);
        when(ada, "Count").expectRejection("No");
      },
      { version: 1 },
    );
  });
});

test("a command that writes to a new table before its activation fails as a whole", () => {
  const project = newProject();
  releaseLeniently(
    defineService({
      ...project,
      state: { count },
      commands: { Claim: { reply: { count }, handle: (_, { state }) => state } },
    }),
  );
  const next = defineService({
    ...project,
    state: { count, claims: table(count, {}) },
    commands: {
      Claim: { reply: { count }, handle: (_, { state }) => (state.claims.set(++state.count, {}), state) },
    },
  });
  testKit(next as Application)(
    ({ when, activate }) => {
      when(ada, "Claim").expectRejection("COMMAND_FAILED");
      activate(2);
      when(ada, "Claim").expect("ClaimReply", { count: 1 });
    },
    { version: 1, survivesExceptions: true },
  );
});

test("a new value of an enum reaches the log only once it is active", () => {
  const project = newProject();
  const desk = (values: Record<string, number>) =>
    defineService({
      ...project,
      state: {},
      enums: { Size: enumeration("u8", values) },
      commands: { Pick: { fields: { size: enumOf("Size", "a size") }, handle() {} } },
    });
  keepNumbers(desk({ Small: 1 }), false);
  const pick = (size: number, version: number) => () =>
    testKit(desk({ Small: 1, Huge: 2 }))(({ given }) => void given(ada, "Pick", { size }), { version });
  expect(pick(2, 1)).toThrow("Size.Huge is accepted once version 2 of desk is activated");
  expect(pick(1, 1)).not.toThrow();
  expect(pick(2, 2)).not.toThrow();
});

test("all edits since a release are one draft, and one that is undone leaves no trace", () => {
  const project = newProject();
  const desk = (state: Record<string, typeof count>, version = 1) =>
    defineService({ ...project, version, state });
  keepNumbers(desk({ count }), false);
  const drafts = [
    desk({ count, one: count }),
    desk({ other: renamedFrom("count", count) }),
    desk({ count }, 2),
  ];
  expect(drafts.map(({ protocols }) => protocols[0]!.contract.version)).toEqual([2, 2, 2]);
  for (const draft of drafts) expect(() => keepNumbers(draft, true)).toThrow("run lockstep numbers");
  const { path, text } = desk({ count }).numbers!;
  expect(readFileSync(path, "utf8")).toBe(text);
});

// @before accounts 7
test("migrations that release 6 has numbered keep their contract, and show handlers the rows as they are", () => {
  const project = newProject();
  const desk = (isMigrated: boolean) =>
    defineService({
      ...project,
      state: { count, rooms: table(utf8(9, "a name"), { count }) },
      commands: {
        Fill: {
          handle(_, { state }) {
            for (let room = 0; room < 600; room++) state.rooms.set(`${room}`, { count: 1 });
          },
        },
      },
      queries: {
        Total: {
          reply: { count, sum: count },
          handle: (_, { state }) => ({
            count: state.count,
            sum: [...state.rooms.values()].reduce((sum, room) => sum + room.count, 0),
          }),
        },
      },
      migrations: isMigrated
        ? {
            Double: {
              table: "rooms",
              handle({ key, row }, { state }) {
                row.count *= 2;
                state.count++;
                if (key === "7") throw new Error("a bad row");
              },
            },
            Finish: { handle: (_, { state }) => void (state.count *= 10) },
          }
        : {},
    });
  keepNumbers(desk(false), false);
  const { service } = desk(false).numbers!;
  const { declaration } = desk(true).numbers!.service!;
  // Release 6 added only these parts.
  const { migrationRows: _rows, waitingForMigrations: _waiting, ...state } = declaration.state;
  const former = withMigrationParts(
    { ...declaration, state, commands: { Fill: declaration.commands!["Fill"]! } },
    { ...service!.numbers, migrations: { Double: 2, Finish: 2 } },
  );
  releaseNumbers(service!, numberedAfter(former, service!.numbers).numbers, 2);
  expect(keepNumbers(desk(true), true)).toEqual([]);
  // The variants of a scenario repeat it with a snapshot after each step.
  testKit(desk(true) as Application)(
    ({ given, ask, activate, after }) => {
      given(ada, "Fill");
      activate(2);
      ask(ada, "PendingMigrations").expect("PendingMigrationsReply", {
        pending: [
          { name: "Double", rows: 256 },
          { name: "Finish", rows: 0 },
        ],
      });
      ask(ada, "Total").expect("TotalReply", { count: 256, sum: 856 });
      after("1s");
      ask(ada, "Total").expect("TotalReply", { count: 5_990, sum: 1_199 });
      ask(ada, "PendingMigrations").expect("PendingMigrationsReply", { pending: [] });
    },
    { version: 1, survivesExceptions: true },
  );
});

test("a wrong name in access or history is a type error", () => {
  const parts = { ...newProject(), commands: { Join: { handle() {} } }, events: { Joined: {} } };
  // @ts-expect-error No such command.
  expect(() => defineExtension(accounts, { ...parts, access: { Join: "everyone", Jion: "owner" } })).toThrow(
    "Jion",
  );
  // @ts-expect-error No such event.
  expect(() => defineExtension(accounts, { ...parts, history: { Joins: "Jioned" } })).toThrow("Jioned");
});
