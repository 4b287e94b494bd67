import { rmSync } from "node:fs";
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
import { group, renamedFrom, table, u8, u32, u53, utf8 } from "../service.ts";
import { checkLostData, FILLED_FILE } from "../node/versions/lost-data.ts";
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
  readonly key?: ReturnType<typeof utf8>;
  readonly count?: FieldDefinition;
  readonly roomId?: FieldDefinition;
  readonly dropped?: readonly string[];
}

/** Declares a hotel desk with every kind of part. Nothing ever sets `note`. */
function desk({
  names = {},
  from = {},
  key,
  count,
  roomId,
  dropped = [],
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
    values[n.count] = (values[n.count] as number) + 1;
    roomsOf(values).set(given["roomId"], given);
    schedule!(n.Leaves, Number(now) + 3_600_000_000, given["roomId"]);
    publish!(n.CheckedIn, given);
  };
  return {
    dropped,
    state: {
      ...part("count", count ?? u32("guests so far")),
      ...part("rooms", table(key ?? u32("a room"), stay)),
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
    expect((await command(url, "desk/check-in", stay)).status).toBe(200);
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
    { names: all("B"), from: NAMES },
    { names: all("C"), from: all("B") },
    { names: all("C") },
  ];
  const texts: string[] = [];
  for (const change of changes) {
    const { guest, bags, label } = change.names;
    const application = commit(build(desk(change)));
    expect(build(desk(change)).numbers!.text).toBe(application.numbers!.text);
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
  test("refuses each build that would lose some, and names the field", async () => {
    const { build, data } = await filled();
    const losses: readonly (readonly [Change, string])[] = [
      [{ names: { count: "total" } }, "count has data, and is gone"],
      [{ names: { rooms: "suites" } }, "rooms has data, and is gone"],
      [{ names: { guest: "name" } }, "rooms.guest has data, and is gone"],
      [{ names: { guest: "name" } }, "CheckIn.guest has data, and is gone"],
      [{ names: { label: "tag" } }, "rooms.bags.label has data, and is gone"],
      [{ names: { label: "tag" } }, "CheckIn.bags.label has data, and is gone"],
      [{ names: { Leaves: "Ends" } }, "Leaves has data, and is gone"],
      [{ count: utf8(9, "a text") }, "count has data, and has another kind"],
      [{ roomId: u8("a room") }, "CheckIn.roomId has data, and has another kind"],
      [{ key: utf8(9, "a room") }, "rooms has data, and has another kind of key"],
    ];
    for (const [change, line] of losses) {
      await expect(startNodeInProcess(build(desk(change)), { data })).rejects.toThrow(line);
    }
    for (const change of [
      { names: { note: "remark" } },
      { roomId: u53("a room") },
      { count: u53("guests") },
    ]) {
      expect(() => checkLostData(build(desk(change)), data)).not.toThrow();
    }
  });

  test("starts when the field is listed as dropped, and later without the list", async () => {
    const { build, commit, data } = await filled();
    const names = { count: "arrivals" };
    for (const dropped of [["count"], []]) {
      await running(commit(build(desk({ names, dropped }))), data, async ({ url }) => {
        expect((await query(url, "desk/room")).body).toMatchObject({ total: 0, guest: "Ada" });
      });
    }
  });

  test("of a build that noted no fields refuses a new version that lacks one", async () => {
    const { build, data } = await filled();
    rmSync(join(data, "node-1", FILLED_FILE));
    expect(() => checkLostData(build(desk()), data)).not.toThrow();
    expect(() => checkLostData(build(desk({ names: { rooms: "suites" } })), data)).toThrow(
      "rooms may have data",
    );
  });
});
