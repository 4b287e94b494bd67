import type { Batch } from "@lockstep/cluster/log/batches/batch";
import { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { Skips } from "@lockstep/cluster/state-machine/tables/skips";
import type { AnyHandler } from "@lockstep/domain/contract/services/declaration/any-declaration";
import { Vocabulary } from "@lockstep/test-kit/drawing/vocabulary";
import { MachineRun, newMachine } from "@lockstep/test-kit/machine/machine-run";
import { testKit } from "@lockstep/test-kit/test-kit";
import { describe, expect, test, vi } from "vitest";
import { data, group, table, u8, u32, utf8 } from "../service.ts";
import { project } from "./declared-builds.ts";

type Tag = { tag: string; bytes: Uint8Array };
type Note = { tags: Tag[]; bytes: Uint8Array };
interface Context {
  readonly state: {
    count: number;
    notes: { get(key: string): Note; set(key: unknown, row: object): Note };
  };
  readonly now: number;
  readonly publish: (name: string, fields: object) => void;
  readonly schedule: (name: string, at: number, key: number) => void;
}

const bytes = data(4, "some bytes");
const tags = group(2, "tags", { tag: utf8(4, "a tag"), bytes });
const tag = (): Tag => ({ tag: "a", bytes: new Uint8Array([1]) });
const SURVIVES = { survivesExceptions: true };
const ada = { name: "Ada", principalId: 1, roles: 0 };

/** Makes a service whose command `Try` and timer `Later` count, and then do something else. */
function trying(handle: (context: Context) => unknown) {
  const counting = ((_: object, context: Context) => (context.state.count++, handle(context))) as AnyHandler;
  const application = project().build({
    state: { count: u8("tries"), notes: table(utf8(4, "a name"), { tags, bytes }) },
    commands: {
      Fill: {
        handle: ((_: object, { state, schedule, now }: Context) => {
          state.notes.set("a", { tags: [{ ...tag(), extra: 1 }], bytes: Buffer.from([1]) });
          schedule("Later", now + 60_000_000, 1);
        }) as AnyHandler,
      },
      Try: { reply: { pages: group(9, "pages", { text: utf8(60_000, "a page") }) }, handle: counting },
    },
    queries: {
      State: {
        reply: { count: u32("tries"), tags, bytes },
        handle: ((_: object, { state }: Context) => ({
          ...state.notes.get("a"),
          count: state.count,
        })) as AnyHandler,
      },
    },
    timers: { Later: { handle: counting } },
    events: { Labelled: { fields: { tags } }, Ticked: {} },
  });
  return { ...application, ...SURVIVES };
}

const changeBytes = ({ state }: Context): never => {
  state.notes.get("a").bytes[0] = 9;
  state.notes.get("a").tags[0]!.bytes[0] = 9;
  throw new Error("a bug");
};

const faults: Readonly<Record<string, (context: Context) => unknown>> = {
  "changes bytes, and throws": changeBytes,
  "overflows a value": ({ state }) => void (state.count = 256),
  "writes a key that is too long": ({ state }) => state.notes.set("abcde", {}),
  "writes a key with half a character": ({ state }) => state.notes.set("\ud800", {}),
  "writes a key of another kind": ({ state }) => state.notes.set(1, {}),
  "writes a list that is too long": ({ state }) => state.notes.set("b", { tags: [tag(), tag(), tag()] }),
  "writes a list with a hole": ({ state }) =>
    state.notes.set("b", { tags: Object.assign([], { length: 1 }) }),
  "writes an entry without a field": ({ state }) => state.notes.set("b", { tags: [{ tag: "a" }] }),
  "writes a bad entry": ({ state }) => state.notes.set("b", { tags: [{ ...tag(), tag: "abcde" }] }),
  "appends to a kept list": ({ state }) => state.notes.get("a").tags.push(tag()),
  "changes an entry of a kept list": ({ state }) => (state.notes.get("a").tags[0]!.tag = "b"),
  "spoils the list of a published event": ({ publish }) => {
    const list = [tag()];
    publish("Labelled", { tags: list });
    list[0]!.tag = "abcde";
  },
  "is async": () => Promise.reject(new Error("a bug")),
};

describe("a handler in one file", () => {
  // The variants of a scenario repeat it with a snapshot after each step.
  test.each(Object.entries(faults))("that %s fails alone, as a command and as a timer", (_, fault) => {
    const application = trying((context) => {
      const result = fault(context);
      return result instanceof Promise ? result : { pages: [] };
    });
    testKit(application)(({ given, when, ask, after }) => {
      given(ada, "Fill");
      when(ada, "Try").expectRejection("COMMAND_FAILED");
      after("2m");
      ask(ada, "State").expect("StateReply", { count: 0, tags: [tag()], bytes: new Uint8Array([1]) });
    }, SURVIVES);
  });

  test.each([
    ["a reply", () => ({ pages: [1, 2].map(() => ({ text: "a".repeat(40_000) })) })],
    [
      "more events",
      ({ publish }: Context) => {
        for (let count = 0; count < 65_536; count++) publish("Ticked", {});
        return { pages: [] };
      },
    ],
  ])("that makes %s beyond the cluster's limits fails alone", (_, handle) =>
    testKit(trying(handle))(({ when }) => void when(ada, "Try").expectRejection("COMMAND_FAILED"), {
      variants: "none",
      ...SURVIVES,
    }),
  );

  test("fails its test, unless the test allows exceptions", () => {
    const scenario = testKit(trying(changeBytes));
    expect(() => scenario(({ given }) => [given(ada, "Fill"), given(ada, "Try")].forEach(() => {}))).toThrow(
      "a bug",
    );
  });
});

/** Plays `Fill` and `Try`. @returns the batches of the log */
function logOf(application: ReturnType<typeof trying>): Batch[] {
  const vocabulary = new Vocabulary(application.protocols);
  const run = new MachineRun(application, vocabulary);
  run.play({ kind: "connect", caller: ada });
  for (const name of ["Fill", "Try"]) {
    const message = vocabulary.encode(vocabulary.term(name), {});
    run.play({ kind: "command", caller: ada, message, words: () => name });
  }
  return run.batches;
}

test("a log in which an operator has skipped a failed command replays as with a build that halted there", () => {
  const application = trying(changeBytes);
  const hashes = [application, trying(() => ({ pages: [] }))].map((build) => {
    const machine = newMachine(
      build,
      new Vocabulary(build.protocols),
      new Skips([{ position: 3, timer: undefined }]),
    );
    for (const batch of logOf(application)) machine.apply(batch);
    return [machine.stateHash(), machine.outputs.repliesDigest];
  });
  expect(hashes[0]).toEqual(hashes[1]);
});

test("a handler prints nothing for batches that are older than its machine", () => {
  const log = vi.spyOn(console, "log").mockImplementation(() => {});
  const application = trying(() => (console.log("tried"), { pages: [] }));
  const batches = logOf(application);
  const linesWith = (replaysBeforeUs: number): number => {
    log.mockClear();
    const { clusterId } = batches[0]!;
    const machine = new StateMachine({
      services: () => application.services(),
      seed: 1,
      clusterId,
      replaysBeforeUs,
    });
    for (const batch of batches) machine.apply(batch);
    return log.mock.calls.length;
  };
  const { clusterTimeUs } = batches.at(-1)!;
  expect([linesWith(clusterTimeUs), linesWith(clusterTimeUs + 1)]).toEqual([1, 0]);
  log.mockRestore();
});
