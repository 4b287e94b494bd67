import { expect, test } from "vitest";
import { ContractMessages } from "../services/binding/contract-messages.ts";
import type { ArrayCopier, GradualCopy, Service } from "../context.ts";
import type { Contract, Fields } from "../contract.ts";
import type { AnyDeclaration } from "../services/declaration/any-declaration.ts";
import { type Table, table } from "../services/declaration/declaration.ts";
import { declaredContract } from "../services/declaration/declared-contract.ts";
import { declaredService } from "../services/declaration/declared-service.ts";
import { numbered, type Numbers } from "../services/declaration/numbers.ts";
import {
  ascii,
  bool,
  data,
  enumeration,
  enumOf,
  group,
  i53,
  optional,
  u32,
  u53,
  u64,
  utf8,
  whenAbsent,
} from "../fields.ts";
import { contractChanges } from "../wire/schema/contract-changes.ts";
import { contractShape } from "../wire/schema/contract-shape.ts";
import { Scenario } from "./scenario.ts";
import { StateRecorder, StateReplayer } from "./state-record.ts";

const EMPTY: Numbers = { schemaId: 100, version: 0, messages: {}, former: [], rejections: {}, state: {} };
type Row = Record<string, unknown>;
type Context = {
  state: Row & { notes: Table<number, Row> };
  publish: (name: string, fields?: object) => void;
  schedule: (name: string, at: number, key: number, fields?: object) => void;
  reject: (name: string, value?: number) => object;
};

/** A service of notes, and whatever a test adds. */
function declare(more: Partial<AnyDeclaration> = {}): AnyDeclaration {
  return {
    name: "notes",
    doc: "Keeps notes.",
    state: { count: u32("notes so far"), notes: table(u32("the note"), { text: utf8(20, "its text") }) },
    commands: { Write: writeWith({ text: utf8(20, "its text") }) },
    rejections: { Empty: "the text is empty" },
    ...more,
  };
}

/** Command that keeps its fields as a note. */
function writeWith(fields: NonNullable<AnyDeclaration["commands"]>[string]["fields"]) {
  return {
    fields: fields!,
    reply: { count: u32("notes so far") },
    handle(given: object, context: object) {
      const { state, reject } = context as Context;
      const count = (state["count"] as number) + 1;
      state["count"] = count;
      state.notes.set(count, given as Row);
      return (given as Row)["text"] === "" ? reject("Empty") : { count };
    },
  };
}

interface Hosted {
  readonly scenario: Scenario;
  readonly service: Service;
  readonly numbers: Numbers;
  readonly contract: Contract;
}

function hosted(declaration: AnyDeclaration, known: Numbers = EMPTY): Hosted {
  const numbers = numbered(declaration, known);
  const contract = declaredContract(declaration, numbers);
  const messages = new ContractMessages(contract);
  const service = declaredService(declaration, numbers, messages);
  const scenario = new Scenario({ service, contract, codecs: messages.codecs() });
  return { scenario, service, numbers, contract };
}

function stateOf(service: Service, version: number = 1): StateRecorder["entities"] {
  const recorder = new StateRecorder();
  service.takeSnapshot(recorder, version);
  return recorder.entities;
}

test("a rejected command changes nothing, although its handler has begun to", () => {
  const { scenario, service } = hosted(declare());
  scenario.when("Write", { text: "milk" }).replies("WriteReply", { count: 1 });
  const before = stateOf(service);
  scenario.when("Write", { text: "" }).isRejected("Empty");
  expect(stateOf(service)).toEqual(before);
  scenario.when("Write", { text: "tea" }).replies("WriteReply", { count: 2 });
});

test("a handler that throws changes nothing, and sends nothing", () => {
  const commands = {
    Break: {
      handle(_: object, context: object): never {
        const { state, publish, schedule } = context as Context;
        state["count"] = 5;
        state.notes.get(1)!["text"] = "lost";
        state.notes.delete(1);
        state.notes.set(0, {});
        publish("Broken");
        schedule("Later", 1, 1);
        throw new Error("a bug");
      },
    },
    ...declare().commands,
  };
  const { scenario, service } = hosted(
    declare({ commands, events: { Broken: {} }, timers: { Later: { handle: () => undefined } } }),
  );
  scenario.when("Write", { text: "milk" });
  const before = stateOf(service);
  expect(() => scenario.when("Break", {})).toThrow("a bug");
  expect(stateOf(service)).toEqual(before);
  expect(scenario.pending).toEqual([]);
  scenario.when("Write", { text: "tea" }).replies("WriteReply", { count: 2 });
});

test("a handler sees its own changes of a table, and a refusal takes them back", () => {
  const seen: unknown[] = [];
  const commands = {
    ...declare().commands,
    Shuffle: {
      fields: { isRefused: bool("whether to refuse") },
      handle(given: object, context: object) {
        const { state, reject } = context as Context;
        const { notes } = state;
        notes.delete(1);
        const afterDeletion = [notes.size, notes.has(1), notes.get(1), [...notes.keys()]];
        notes.set(1, { text: "again" });
        notes.delete(2);
        notes.set(3, { text: "new" })["text"] = "newer";
        seen.push([afterDeletion, notes.size, [...notes.values()].map(({ text }) => text)]);
        return (given as Row)["isRefused"] === true ? reject("Empty") : undefined;
      },
    },
  };
  const { scenario, service } = hosted(declare({ commands }));
  for (const text of ["milk", "tea"]) scenario.when("Write", { text });
  const before = stateOf(service);
  scenario.when("Shuffle", { isRefused: true }).isRejected("Empty");
  expect(stateOf(service)).toEqual(before);
  scenario.when("Shuffle", { isRefused: false }).replies("ShuffleReply");
  const own = [[1, false, undefined, [2]], 2, ["again", "newer"]];
  expect(seen).toEqual([own, own]);
  const texts = stateOf(service).flatMap(({ fields }) => fields.filter(([name]) => name === "text"));
  expect(texts.map(([, text]) => text)).toEqual(["again", "newer"]);
});

test("only a running handler can change the state", () => {
  let kept: Row = {};
  const { scenario, service } = hosted(
    declare({
      commands: {
        ...declare().commands,
        Keep: {
          handle(_, context) {
            kept = (context as Context).state.notes.get(1)!;
            return undefined;
          },
        },
      },
      queries: {
        Spoil: {
          handle(_, context) {
            (context as Context).state.notes.get(1)!["text"] = "spoilt";
            return undefined;
          },
        },
        Add: {
          handle(_, context) {
            (context as Context).state.notes.set(7, {});
            return undefined;
          },
        },
      },
    }),
  );
  scenario.when("Write", { text: "milk" });
  scenario.when("Keep", {});
  const before = stateOf(service);
  kept["text"] = "spoilt"; // The handler had a copy.
  expect(() => scenario.ask("Spoil")).toThrow(TypeError);
  expect(() => scenario.ask("Add")).toThrow("a query cannot change the state");
  expect(stateOf(service)).toEqual(before);
});

test("a value that its field cannot hold is refused by name", () => {
  const set = (name: string, value: unknown): AnyDeclaration =>
    declare({
      commands: {
        Set: {
          handle(_, context) {
            (context as Context).state[name] = value;
            return undefined;
          },
        },
      },
    });
  expect(() => hosted(set("count", 0.5)).scenario.when("Set", {})).toThrow("state.count is 0.5");
  expect(() => hosted(set("count", Number.NaN)).scenario.when("Set", {})).toThrow("state.count is NaN");
  expect(() => hosted(set("notes", {})).scenario.when("Set", {})).toThrow("state.notes is ");
});

test("every kind of field is kept in snapshots", () => {
  const Drink = enumeration("u8", { Tea: 1, Coffee: 2 });
  const all = {
    drink: enumOf("Drink", "what it is"),
    flag: bool("a flag"),
    code: ascii(4, "a code"),
    text: utf8(20, "a text"),
    change: i53("a change"),
    hash: u64("a hash"),
    bytes: data(4, "some bytes"),
    absent: optional(u32("perhaps a number")),
    there: optional(u32("perhaps another")),
    lines: group(3, "lines", { price: u53("a price"), note: utf8(9, "a note") }),
  };
  const row = {
    drink: 2,
    flag: true,
    code: "ab",
    text: "äöü",
    change: -5,
    hash: 2n ** 60n,
    bytes: new Uint8Array([1, 255]),
    there: 0,
    lines: [
      { price: 5, note: "x" },
      { price: 6, note: "" },
    ],
  };
  const declaration = declare({
    state: { ...all, byName: table(utf8(9, "a name"), all) },
    enums: { Drink },
    commands: {
      Fill: {
        fields: all,
        handle(given, context) {
          const { state } = context as Context;
          Object.assign(state, given);
          for (const name of ["zoe", "ada", "bob"]) {
            (state["byName"] as Table<string, Row>).set(name, given as Row);
          }
          return undefined;
        },
      },
    },
    queries: {
      Names: {
        reply: { names: group(9, "in order", { name: utf8(9, "a name") }), ...all },
        handle(_, context) {
          const { state } = context as Context;
          const byName = state["byName"] as Table<string, Row>;
          return { ...byName.get("ada"), names: [...byName.keys()].map((name) => ({ name })) };
        },
      },
    },
  });
  const first = hosted(declaration);
  first.scenario.when("Fill", row);
  const second = hosted(declaration);
  second.service.loadSnapshot(new StateReplayer(stateOf(first.service)), 1);
  const third = hosted(declaration);
  third.service.adoptState!(structuredClone(first.service.copyState!((array) => array)));
  for (const { service } of [second, third]) expect(stateOf(service)).toEqual(stateOf(first.service));
  for (const { scenario } of [first, second]) {
    const names = [{ name: "ada" }, { name: "bob" }, { name: "zoe" }];
    expect(scenario.ask("Names").reply).toEqual({ template: "NamesReply", ...row, names });
  }
});

test("a large table is copied in steps as it was, although commands change it meanwhile", () => {
  const fields = {
    hash: u64("a hash"),
    stars: whenAbsent(3, optional(u32("stars"))),
    files: group(1, "files", { bytes: data(1, "content") }),
  };
  const fill = (given: object, context: object): undefined => {
    const row = { ...given, stars: undefined, files: [{ bytes: new Uint8Array([7]) }] };
    for (let key = 0; key < 10_000; key++) (context as Context).state.notes.set(key, row);
  };
  const declaration = declare({
    state: { notes: table(u32("the note"), fields) },
    commands: { Fill: { fields: { hash: fields.hash }, handle: fill } },
  });
  const { scenario, service } = hosted(declaration);
  scenario.when("Fill", { hash: 1n });
  const before = JSON.stringify(stateOf(service));
  const rest: GradualCopy[] = [];
  const atOnce: ArrayCopier = (array) => array;
  const copied = service.copyState!(Object.assign(atOnce, { later: (each: GradualCopy) => rest.push(each) }));
  scenario.when("Fill", { hash: 2n });
  expect(rest).toHaveLength(1);
  for (const each of rest) while (!each.step(1));
  scenario.when("Fill", { hash: 3n }); // The node sends the rows later still.
  const other = hosted(declaration).service;
  other.adoptState!(structuredClone(copied));
  expect(JSON.stringify(stateOf(other))).toBe(before);
});

test("a part keeps its number whatever happens to the others", () => {
  const { commands } = declare();
  const first = numbered(declare(), EMPTY);
  const ids = ({ messages }: Numbers): Record<string, number> =>
    Object.fromEntries(Object.entries(messages).map(([name, { id }]) => [name, id]));
  expect(ids(first)).toEqual({ Write: 1, WriteReply: 2 });
  expect(numbered(declare(), first)).toBe(first);

  const renamed = numbered(declare({ commands: { Note: commands!["Write"]! } }), first);
  expect(ids(renamed)).toEqual({ Write: 1, WriteReply: 2, Note: 3, NoteReply: 4 });
  const both = numbered(declare({ commands: { Fresh: commands!["Write"]!, ...commands } }), renamed);
  expect(ids(both)).toEqual({ ...ids(renamed), Fresh: 5, FreshReply: 6 });

  const rejections = { First: "a new one", Empty: "the text is empty" };
  expect(numbered(declare({ rejections }), both).rejections).toEqual({ Empty: 10, First: 11 });
});

test("messages of a log are read after each change of their fields", () => {
  const text = utf8(20, "its text");
  const forms: Record<string, Fields> = {
    "one field": { text },
    "a new field in front": { stars: whenAbsent(3, u32("how good")), text },
    "a wider field": { stars: whenAbsent(3, u53("how good")), text },
    "a list before the text": {
      stars: whenAbsent(3, u53("how good")),
      text,
      tags: group(2, "tags", { tag: ascii(4, "a tag") }),
    },
    "without the text": {
      stars: whenAbsent(3, u53("how good")),
      tags: group(2, "tags", { tag: ascii(4, "a tag") }),
    },
    "the text as a number": { text: u32("its length") },
  };
  const note = { text: "milk", stars: 5, tags: [{ tag: "ab" }] };
  let last: Hosted | undefined;
  const log: Uint8Array[] = [];
  const read: string[][] = [];
  const misread: unknown[] = [];
  for (const fields of Object.values(forms)) {
    const state = { count: u32("notes so far"), notes: table(u32("the note"), fields) };
    const next = hosted(declare({ state, commands: { Write: writeWith(fields) } }), last?.numbers);
    const before = last ?? next;
    const changes = contractChanges(
      contractShape(before.contract),
      contractShape(next.contract),
      before.numbers.version,
    );
    misread.push(...changes.filter(({ isMisread }) => isMisread));
    const given = Object.fromEntries(Object.keys(fields).map((name) => [name, note[name as "text"]]));
    if (fields["text"]?.kind !== "u32") log.push(next.scenario.encode("Write", given));
    const replayed = hosted(declare({ state, commands: { Write: writeWith(fields) } }), next.numbers);
    replayed.scenario.activate(next.numbers.version);
    for (const bytes of log) replayed.scenario.handle(bytes).replies("WriteReply");
    const notes = stateOf(replayed.service, next.numbers.version).filter(({ kind }) => kind === "notes");
    read.push(notes.map((one) => one.fields.map((field) => field.join("=")).join(" ")));
    last = next;
  }
  expect(misread).toEqual([]);
  expect(read).toMatchInlineSnapshot(`
    [
      [
        "text=milk",
      ],
      [
        "text=milk stars=3",
        "text=milk stars=5",
      ],
      [
        "text=milk stars=3",
        "text=milk stars=5",
        "text=milk stars=5",
      ],
      [
        "text=milk stars=3 tagsCount=0",
        "text=milk stars=5 tagsCount=0",
        "text=milk stars=5 tagsCount=0",
        "text=milk stars=5 tagsCount=1 tag=ab",
      ],
      [
        "text= stars=3 tagsCount=0",
        "text= stars=5 tagsCount=0",
        "text= stars=5 tagsCount=0",
        "text= stars=5 tagsCount=1 tag=ab",
        "text= stars=5 tagsCount=1 tag=ab",
      ],
      [
        "text= stars=0 tagsCount=0 text=0",
        "text= stars=0 tagsCount=0 text=0",
        "text= stars=0 tagsCount=0 text=0",
        "text= stars=0 tagsCount=0 text=0",
        "text= stars=0 tagsCount=0 text=0",
      ],
    ]
  `);
});

test("a field that is newer than the active version keeps its default until the version begins", () => {
  const first = hosted(declare());
  first.scenario.when("Write", { text: "milk" });
  const state = {
    count: u32("notes so far"),
    notes: table(u32("the note"), { text: utf8(20, "its text"), stars: whenAbsent(3, u32("how good")) }),
  };
  const commands = {
    Write: {
      ...writeWith({ text: utf8(20, "its text") }),
      handle(given: object, context: object) {
        (context as Context).state.notes.set(2, { ...given, stars: 5 });
        return { count: 2 };
      },
    },
  };
  const second = hosted(declare({ state, commands }), first.numbers);
  second.service.loadSnapshot(new StateReplayer(stateOf(first.service)), 1);
  second.scenario.when("Write", { text: "tea" });
  const stars = (): unknown[] =>
    stateOf(second.service, 2)
      .filter(({ kind }) => kind === "notes")
      .map(({ fields }) => Object.fromEntries(fields)["stars"]);
  expect(stars()).toEqual([3, 3]);
  second.scenario.activate(2);
  second.scenario.when("Write", { text: "tea" });
  expect(stars()).toEqual([3, 5]);
});
