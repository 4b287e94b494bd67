import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import type {
  AnyDeclaration,
  AnyHandler,
} from "@lockstep/domain/contract/services/declaration/any-declaration";
import type { Table } from "@lockstep/domain/contract/services/declaration/declaration";
import { command, query } from "@lockstep/test-kit/processes/node-request";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { describe, expect, test } from "vitest";
import type { Application } from "../application.ts";
import type { ApplicationNode } from "../application-node.ts";
import { group, renamedFrom, table, u8, u32, utf8 } from "../service.ts";
import { DECLARED_FILE } from "../node/versions/declared-services.ts";
import { checkEdits } from "../node/versions/edit-check.ts";
import { project } from "./declared-builds.ts";
import { startNodeInProcess } from "./node-in-process.ts";

type Row = Record<string, unknown>;
const NAMES = {
  count: "count",
  rooms: "rooms",
  guest: "guest",
  bags: "bags",
  label: "label",
  note: "note",
  CheckIn: "CheckIn",
  Leaves: "Leaves",
  CheckedIn: "CheckedIn",
};
type Names = typeof NAMES;

interface Change {
  readonly names?: Partial<Names>;
  /** Names that the renames are declared with. */
  readonly from?: Partial<Names>;
  readonly count?: FieldDefinition;
  readonly roomId?: FieldDefinition;
  readonly isCountNew?: boolean;
  readonly dropped?: readonly string[];
}

/** Declares a hotel desk with every kind of part. Nothing ever sets `note`. */
function desk({
  names = {},
  from = {},
  count,
  roomId,
  dropped = [],
  isCountNew = false,
}: Change = {}): Partial<AnyDeclaration> {
  const n = { ...NAMES, ...names };
  const part = <Part extends object>(name: keyof Names, definition: Part): Record<string, Part> => ({
    [n[name]]: from[name] === undefined ? definition : renamedFrom(from[name], definition as never),
  });
  const stay = {
    ...part("guest", utf8(20, "a name")),
    ...part("bags", group(3, "bags", part("label", utf8(9, "a label")))),
    ...part("note", utf8(20, "a note")),
  };
  const fields = { roomId: roomId ?? u32("a room"), ...stay };
  const roomsOf = (state: Row): Table<unknown, Row> => state[n.rooms] as Table<unknown, Row>;
  const checkIn = (
    given: Row,
    { state, now, schedule, publish }: Record<string, (...all: unknown[]) => void>,
  ): void => {
    const values = state as unknown as Row;
    if (!isCountNew) values[n.count] = (values[n.count] as number) + 1;
    roomsOf(values).set(given["roomId"], given);
    schedule!(n.Leaves, Number(now) + 3_600_000_000, given["roomId"]);
    publish!(n.CheckedIn, given);
  };
  return {
    dropped,
    state: {
      ...part("count", count ?? u32("guests so far")),
      ...part("rooms", table(u32("a room"), stay)),
    },
    commands: part("CheckIn", { fields, handle: checkIn as AnyHandler }),
    queries: {
      Room: {
        reply: { total: u32("guests so far"), ...stay },
        handle: ((_: Row, { state }: { state: Row }) => ({
          total: state[n.count],
          ...roomsOf(state).get(7),
        })) as AnyHandler,
      },
    },
    timers: part("Leaves", { handle: () => undefined }),
    events: part("CheckedIn", { fields }),
  };
}

const OPTIONS = { history: false, activate: "auto" } as const;

async function running<Result>(
  application: Application,
  data: string,
  use: (node: ApplicationNode) => Promise<Result>,
) {
  const node = await startNodeInProcess(application, { ...OPTIONS, data });
  try {
    return await use(node);
  } finally {
    await node.stop();
  }
}

async function filled() {
  const { build, commit } = project();
  const data = makeDirectory();
  const first = commit(build(desk()));
  const stay = { roomId: 7, guest: "Ada", bags: [{ label: "red" }], note: "" };
  const snapshot = await running(first, data, async ({ url, node }) => {
    await command(url, "desk/check-in", stay);
    return sectionOf(node);
  });
  return { build, commit, data, snapshot };
}

/** Returns the service's part of a snapshot. */
function sectionOf({ node }: ApplicationNode["node"]): Uint8Array {
  const sections: Uint8Array[] = [];
  node.applier.machine.save(({ bytes }) => sections.push(bytes));
  return sections[1]!;
}

const all = (suffix: string): Names =>
  Object.fromEntries(Object.keys(NAMES).map((name) => [name, name + suffix])) as Names;

test("declared renames keep the data and the bytes of snapshots, twice in a row, and without the declaration later", async () => {
  const { build, commit, data, snapshot } = await filled();
  const changes = [
    { names: all("B"), from: NAMES, version: 2 },
    { names: all("C"), from: all("B"), version: 3 },
    { names: all("C"), version: 3 },
  ];
  const texts: string[] = [];
  for (const change of changes) {
    const { guest, bags, label } = change.names;
    const declaration = { ...desk(change), version: change.version };
    const application = commit(build(declaration));
    expect(build(declaration).numbers!.text).toBe(application.numbers!.text);
    texts.push(application.numbers!.text);
    await running(application, data, async ({ url, node }) => {
      expect((await query(url, "desk/room")).body).toMatchObject({
        total: 1,
        [guest]: "Ada",
        [bags]: [{ [label]: "red" }],
      });
      expect(sectionOf(node)).toEqual(snapshot);
    });
  }
  expect(texts[2]).toBe(texts[1]);
});

test("a rename can be declared after the numbers have taken it for a new field", async () => {
  const { build, commit, data } = await filled();
  const names = { rooms: "suites", count: "arrivals" };
  commit(build(desk({ names })));
  await running(commit(build(desk({ names, from: NAMES }))), data, async ({ url }) => {
    expect((await query(url, "desk/room")).body).toMatchObject({ total: 1, guest: "Ada" });
  });
});

test("two fields cannot swap their names in one step", () => {
  const swapped = { guest: "note", note: "guest" };
  const { build, commit } = project();
  commit(build(desk()));
  expect(() => build(desk({ names: swapped, from: NAMES }))).toThrow("in two steps");
});

describe("a node with data", () => {
  test("refuses a build that would lose some, and names the field", async () => {
    const { build, data } = await filled();
    const start = startNodeInProcess(
      build(desk({ names: { label: "tag" }, count: utf8(9, "a text"), roomId: u8("a room") })),
      { data },
    );
    for (const line of [
      "rooms.bags.label is gone",
      "count was [u32], and is [utf8(9)]",
      "CheckIn.roomId was [u32], and is [u8]",
    ]) {
      await expect(start).rejects.toThrow(line);
    }
  });

  test("starts when the field is listed as dropped, and later without the list", async () => {
    const { build, commit, data } = await filled();
    const names = { count: "arrivals" };
    for (const dropped of [["count"], []]) {
      await running(commit(build(desk({ names, dropped, isCountNew: true }))), data, async ({ url }) => {
        expect((await query(url, "desk/room")).body).toMatchObject({ total: 0, guest: "Ada" });
      });
    }
  });

  test("of an earlier release refuses a version that lacks a field which has data, or may have", async () => {
    const { build, data } = await filled();
    const directory = join(data, "node-1");
    const check = (names: Partial<Names>): Promise<void> => checkEdits(build(desk({ names })), directory);
    rmSync(join(directory, DECLARED_FILE));
    await check({});
    await expect(check({ rooms: "suites" })).rejects.toThrow("rooms may have data");
    writeFileSync(join(directory, "filled-fields.json"), '{"position":3,"services":{"100":["state.1"]}}');
    await check({ note: "remark" });
    await expect(check({ rooms: "suites" })).rejects.toThrow("rooms has data");
  });
});
