import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import type { AnyDeclaration } from "@lockstep/domain/contract/services/declaration/any-declaration";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { testKit } from "@lockstep/test-kit/test-kit";
import { describe, expect, test } from "vitest";
import type { Application } from "../../application.ts";
import { releaseRefusal } from "../../node/versions/edit-check.ts";
import {
  ascii,
  data,
  group,
  i32,
  i53,
  personal,
  renamedFrom,
  Role,
  table,
  u8,
  u16,
  u32,
  utf8,
} from "../../service.ts";
import { project } from "../declared-builds.ts";
import type { Source } from "./club.ts";

/* In every version, a build with a widened field accepts exactly the values that the build of that version accepted. */

const ada = { principalId: 1, roles: Role.Operator };
const text = (size: number): string => "x".repeat(size);
/** Each makes the field of a version from 1 to 3, and the largest value of that field. */
type Growing = (version: number) => readonly [field: Source, largest: unknown];

const entries = (count: number): object[] => Array.from({ length: count }, () => ({ one: 1 }));
const variable: Readonly<Record<string, Growing>> = {
  utf8: (version) => [utf8(version * 10, "a text"), text(version * 10)],
  data: (version) => [data(version * 10, "bytes"), new Uint8Array(version * 10)],
  group: (version) => [group(version, "a list", { one: u8("one") }), entries(version)],
  "text in a group": (version) => [
    group(1, "a list", { one: utf8(version, "a text") }),
    [{ one: text(version) }],
  ],
};
const fixed: Readonly<Record<string, Growing>> = {
  ascii: (version) => [ascii(version * 10, "a code"), text(version * 10)],
  integer: (version) => [[u8, u16, u32][version - 1]!("a number"), [255, 65_535, 2 ** 31][version - 1]],
};

/** Each declares a service whose command `Try` puts `value` into the field. */
type Place = (field: Source, value: unknown) => Source;
const trying = (handle: (context: Source) => unknown, more: object = {}): Source => ({
  commands: { Try: { ...more, handle: (_: object, context: Source) => handle(context) } },
});
const inState: Readonly<Record<string, Place>> = {
  value: (it, value) => ({ state: { it }, ...trying(({ state }) => void (state.it = value)) }),
  column: (it, value) => ({
    state: { rows: table(u32("a key"), { it: it as never }) },
    ...trying(({ state }) => void state.rows.set(1, { it: value })),
  }),
};
const inKey: Place = (it, value) => ({
  state: { rows: table(it as never, {}) },
  ...trying(({ state }) => void state.rows.set(value, {})),
});
const inMessages: Readonly<Record<string, Place>> = {
  reply: (it, value) => trying(() => ({ it: value }), { reply: { it } }),
  event: (it, value) => ({
    events: { Told: { fields: { it } } },
    ...trying(({ publish }) => publish("Told", { it: value })),
  }),
  effect: (it, value) => ({
    effects: { Mail: { fields: { it }, async run() {} } },
    ...trying(({ start }) => start("Mail", { it: value })),
  }),
};

/** Releases versions 1 and 2, and returns the build of version 3. */
function widenedTwice(growing: Growing, declare: (field: Source) => Source): Application {
  const { build, commit } = project();
  const builds = [1, 2, 3].map((version) => commit(build({ ...declare(growing(version)[0]), version })));
  expect(builds.map(({ numbers }) => releaseRefusal(numbers!.service!))).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
  return builds[2]!;
}

/** Tells for the largest value of each version in which versions it is accepted. */
function acceptance(isAccepted: (size: number, version: number) => boolean): string[] {
  return [1, 2, 3].map((size) => [1, 2, 3].filter((version) => isAccepted(size, version)).join());
}
const FROM_ITS_VERSION = ["1,2,3", "2,3", "3"];

function succeeds(act: () => unknown): boolean {
  try {
    act();
    return true;
  } catch (error) {
    if (!/at most|a value of its/.test(String(error))) throw error;
    return false;
  }
}

const pairs = (
  places: Readonly<Record<string, Place>>,
  fields: Readonly<Record<string, Growing>>,
): [string, string, Place, Growing][] =>
  Object.entries(places).flatMap(([where, place]) =>
    Object.entries(fields).map(([what, growing]): [string, string, Place, Growing] => [
      what,
      where,
      place,
      growing,
    ]),
  );

test.each([
  ...pairs(inState, { ...variable, ...fixed }),
  ...pairs({ key: inKey }, { utf8: variable["utf8"]!, ...fixed }),
  ...pairs(inMessages, variable),
])("a handler can fill a widened %s in a %s only from its version on", (_what, _where, place, growing) => {
  const builds = [1, 2, 3].map((size) => widenedTwice(growing, (field) => place(field, growing(size)[1])));
  const isAccepted = (size: number, version: number): boolean =>
    succeeds(() => testKit(builds[size - 1]!)(({ given }) => void given(ada, "Try"), { version }));
  expect(acceptance(isAccepted)).toEqual(FROM_ITS_VERSION);
});

describe.each(Object.entries(variable))("a widened %s", (_, growing) => {
  test.each(["commands", "queries"])("of %s is accepted only from its version on", (member) => {
    const build = widenedTwice(growing, (it) => ({ [member]: { Try: { fields: { it }, handle() {} } } }));
    expect(acceptance((size, version) => faultOf(build, growing(size)[1], version) === undefined)).toEqual(
      FROM_ITS_VERSION,
    );
  });

  test("of a query's reply is filled only from its version on", () => {
    const isAccepted = (size: number, version: number): boolean => {
      const build = widenedTwice(growing, (it) => ({
        queries: { Try: { reply: { it }, handle: () => ({ it: growing(size)[1] }) } },
      }));
      return succeeds(() =>
        testKit(build)(({ ask }) => void ask(ada, "Try").expect("TryReply"), { version }),
      );
    };
    expect(acceptance(isAccepted)).toEqual(FROM_ITS_VERSION);
  });

  test("of an effect's result is filled only from its version on", () => {
    const build = widenedTwice(growing, (it) => ({ effects: { Mail: { result: { it }, async run() {} } } }));
    const kind = build.services()[0]!.effectKinds!.get("Mail")!;
    const isAccepted = (size: number, version: number): boolean =>
      succeeds(() => kind.encodeResult({ it: growing(size)[1] }, version));
    expect(acceptance(isAccepted)).toEqual(FROM_ITS_VERSION);
  });
});

test("a personal text keeps its old limit, although its token has room for more", () => {
  const growing: Growing = (version) => [personal(utf8(version * 10, "a name")), text(version * 10)];
  const build = widenedTwice(growing, (it) => ({ commands: { Try: { fields: { it }, handle() {} } } }));
  expect(acceptance((size, version) => faultOf(build, growing(size)[1], version) === undefined)).toEqual(
    FROM_ITS_VERSION,
  );
});

test("a field that is renamed as it is widened keeps its old limit", () => {
  const { build, commit } = project();
  const desk = (fields: Source, version: number): Application =>
    build({ version, commands: { Try: { fields, handle() {} } } });
  commit(desk({ old: utf8(2, "a text") }, 1));
  expect(faultOf(desk({ it: renamedFrom("old", utf8(9, "a text")) }, 2), "abc", 1)).toBe(
    "Try.it has 3 bytes; it takes at most 2 until a later version of desk is activated",
  );
});

test("a wider field that is listed as immediate has its new limit at once", () => {
  const { build, commit } = project();
  const commands = (bytes: number): Source => ({
    Try: { fields: { it: utf8(bytes, "a text") }, handle() {} },
  });
  commit(build({ commands: commands(2) }));
  expect(
    faultOf(build({ version: 2, commands: commands(9), immediate: ["Try.it"] }), "abc", 1),
  ).toBeUndefined();
});

test.each<[string, (it: Source) => Partial<AnyDeclaration>, Source, Source]>([
  [
    "an integer of a message",
    (it) => trying(() => undefined, { fields: { it } }),
    i32("a number"),
    i53("a number"),
  ],
  [
    "an ascii of a message",
    (it) => trying(() => undefined, { fields: { it } }),
    ascii(2, "a code"),
    ascii(4, "a code"),
  ],
  [
    "an integer that loses a part of its range",
    (it) => ({ state: { it } as Source }),
    i32("a number"),
    u32("a number"),
  ],
  ["a text that shrinks", (it) => ({ state: { it } as Source }), utf8(9, "a text"), utf8(8, "a text")],
])("%s is no widening", (_, declare, before, after) => {
  const { build, commit } = project();
  commit(build(declare(before)));
  expect(releaseRefusal(build({ ...declare(after), version: 2 }).numbers!.service!)?.code).toBe(
    "UNSAFE_EDIT",
  );
});

function faultOf(build: Application, it: unknown, version: number): string | undefined {
  const buffer = new MessageBuffer();
  const json = it instanceof Uint8Array ? Buffer.from(it).toString("base64") : it;
  build.protocols[0]!.named("Try")!.fromJson({ it: json }, buffer);
  const message = buffer.copy();
  return build.services()[0]!.validate(viewOf(message), 0, message.length, version);
}
