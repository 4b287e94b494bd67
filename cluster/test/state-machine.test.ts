import { describe, expect, test } from "vitest";
import { SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";
import type { StateMachine } from "../state-machine/state-machine.ts";
import {
  encodeActivateVersion,
  encodeRestored,
  encodeTimePassed,
  SystemTemplate,
} from "../state-machine/system-messages.ts";
import { BatchMaker, encodeRun, eventsOf, framesOf, START_US } from "./state-machine-batches.ts";
import {
  answers,
  copyOf,
  machineWithSession,
  newMachine,
  no,
  Note,
  note,
  Notes,
  numbersOf,
  REFUSED,
  run,
} from "./state-machine-notes.ts";

describe("commands", () => {
  test("are applied in order, each with one reply in the frame of its run", () => {
    const { machine, maker, sessionId } = machineWithSession();
    const outputs = machine.apply(
      maker.make([
        run(sessionId, 1, [note(Note.Write, 5, 50), note(Note.Write, 6, 60)]),
        run(sessionId, 3, [note(Note.Write, 7, 70)]),
      ]),
    );
    const frames = framesOf(outputs);
    expect(frames.map(({ first, records }) => [first, records.length])).toEqual([
      [1, 2],
      [3, 1],
    ]);
    expect(answers(outputs)).toEqual(["1", "2", "3"]);
    expect(eventsOf(outputs).map(numbersOf)).toEqual([
      [5, 50],
      [6, 60],
      [7, 70],
    ]);
    expect(machine.appliedPosition).toBe(4);
  });

  test("number their records by position and step", () => {
    const { machine, maker, sessionId } = machineWithSession();
    const outputs = machine.apply(maker.make([run(sessionId, 1, [note(Note.Flood, 2), note(Note.Write)])]));
    const places = ({ position, step }: { position: number; step: number }) => [position, step];
    expect(eventsOf(outputs).map(places)).toEqual([
      [2, 0],
      [2, 1],
      [3, 0],
    ]);
    expect(framesOf(outputs)[0].records.map(places)).toEqual([
      [2, 2],
      [3, 1],
    ]);
  });

  test("see the caller, the cluster's time and their own position", () => {
    const seen: unknown[] = [];
    class Watcher extends Notes {
      override onCommand(...[view, offset, length, context]: Parameters<Notes["onCommand"]>): void {
        const { now, position, version, sessionId, principalId, roles } = context;
        seen.push({ now, position, version, sessionId, principalId, roles });
        super.onCommand(view, offset, length, context);
      }
    }
    const { machine, maker, sessionId } = machineWithSession({ services: () => [new Watcher()] });
    const commands = [{ message: note(Note.WhoAmI), principalId: 4_000_000_000, roles: 255 }];
    machine.apply(maker.make([{ sessionId, first: 1, commands }], 250));
    expect(seen).toEqual([
      { now: START_US + 250, position: 2, version: 1, sessionId, principalId: 4_000_000_000, roles: 255 },
    ]);
  });

  test("are routed by schema id, and a rejection carries the schema of the service", () => {
    const services = () => [new Notes(12, "more notes"), new Notes(9)];
    const { machine, maker, sessionId } = machineWithSession({ services });
    const messages = [note(Note.Refuse, 1), note(Note.Refuse, 2, 0, 12), note(Note.Write, 3, 0, 11)];
    expect(answers(machine.apply(maker.make([run(sessionId, 1, messages)])))).toEqual([
      `no 9/${REFUSED} 1`,
      `no 12/${REFUSED} 2`,
      no(SystemRejection.UNKNOWN_SCHEMA, 11),
    ]);
  });

  test("find the same message bytes whatever the buffer held before", () => {
    class Sloppy extends Notes {
      override onCommand(...[view, offset, , context]: Parameters<Notes["onCommand"]>): void {
        const size = view.getUint8(offset + 8);
        const at = context.replies.claim(size);
        const fill = view.getUint8(offset + 16);
        new Uint8Array(context.replies.view.buffer).fill(fill === 1 ? 0xee : 0, at, at + fill * size);
      }
    }
    const services = () => [new Sloppy()];
    const dirty = machineWithSession({ services });
    const clean = machineWithSession({ services });
    dirty.machine.apply(dirty.maker.make([run(dirty.sessionId, 1, [note(1, 200, 1), note(1, 200, 1)])]));
    clean.machine.apply(clean.maker.make([run(clean.sessionId, 1, [note(1, 24, 0), note(1, 24, 0)])]));
    const [before] = framesOf(
      dirty.machine.apply(dirty.maker.make([run(dirty.sessionId, 3, [note(1, 50)])])),
    );
    const [after] = framesOf(clean.machine.apply(clean.maker.make([run(clean.sessionId, 3, [note(1, 50)])])));
    expect(before.records).toEqual(after.records);
  });

  test("may publish messages that grow while they are written", () => {
    const { machine, maker, sessionId } = machineWithSession();
    const outputs = machine.apply(
      maker.make([run(sessionId, 1, [note(Note.Long, 100_001), note(Note.Long, 0)])]),
    );
    const [long, short] = eventsOf(outputs);
    expect([long.message.byteLength, short.message.byteLength]).toEqual([100_016, 8]);
    expect(long.message.getUint8(8 + 100_000)).toBe(100_000 & 0xff);
    expect(long.message.getUint8(8 + 100_001)).toBe(0);
  });

  test("get random numbers and ids that depend on nothing but the log and the seed", () => {
    const rolls = (seed: number) => {
      const { machine, maker, sessionId } = machineWithSession({ seed });
      const messages = Array.from({ length: 200 }, () => note(Note.Roll, 6));
      return framesOf(machine.apply(maker.make([run(sessionId, 1, messages)])))[0].records.flatMap(numbersOf);
    };
    expect(rolls(5)).toEqual(rolls(5));
    expect(rolls(5)).not.toEqual(rolls(6));
    const counts = [0, 0, 0, 0, 0, 0];
    for (const roll of rolls(5)) counts[roll]++;
    expect(Math.min(...counts)).toBeGreaterThan(40); // 400 rolls of a die.
    const { machine, maker, sessionId } = machineWithSession();
    const outputs = machine.apply(maker.make([run(sessionId, 1, [note(Note.NextId), note(Note.NextId)])]));
    expect(framesOf(outputs)[0].records.map(numbersOf)).toEqual([
      [1, 2],
      [3, 4],
    ]);
  });

  test("get other random numbers at every position, also beyond 32 bits", () => {
    const rollAt = (position: number) => {
      const { machine, maker, sessionId } = machineWithSession();
      machine.appliedPosition = position - 1;
      maker.position = position - 1;
      return answers(machine.apply(maker.make([run(sessionId, 1, [note(Note.Roll, 2 ** 53 - 1)])])))[0];
    };
    const positions = [1, 2, 3].flatMap((low) => [low + 1, low + 2 ** 32, low + 2 ** 33, low + 2 ** 52]);
    expect(new Set(positions.map(rollAt)).size).toBe(new Set(positions).size);
  });

  test("see the version that the log has activated", () => {
    const { machine, maker } = machineWithSession({ versionMax: 4 });
    const versions = [3, 2, 3, 4].map(encodeActivateVersion);
    const [frame] = framesOf(machine.apply(maker.system(versions)));
    expect(frame.records.map((record) => record.rejected?.code ?? record.templateId)).toEqual([
      SystemTemplate.Done,
      SystemRejection.VERSION_NOT_HIGHER,
      SystemRejection.VERSION_NOT_HIGHER,
      SystemTemplate.Done,
    ]);
    expect(machine.version).toBe(4);
  });
});

describe("timers", () => {
  test("fire before the first command at or after their deadline, as steps of its position", () => {
    const { machine, maker, sessionId } = machineWithSession();
    machine.apply(
      maker.make([
        run(sessionId, 1, [note(Note.Remind, 7, 100), note(Note.Remind, 8, 50), note(Note.Remind, 9, 101)]),
      ]),
    );
    expect(machine.nextDeadline).toBe(START_US + 50);
    expect(eventsOf(machine.apply(maker.make([run(sessionId, 4, [note(Note.Refuse)])], 49)))).toEqual([]);
    const outputs = machine.apply(
      maker.make([run(sessionId, 5, [note(Note.Write, 1, 1), note(Note.Write, 2, 2)])], 51),
    );
    const seen = eventsOf(outputs).map((event) => [
      event.templateId,
      event.position,
      event.step,
      numbersOf(event)[0],
    ]);
    expect(seen).toEqual([
      [Note.Reminded, 6, 0, 8],
      [Note.Reminded, 6, 1, 7],
      [Note.Written, 6, 2, 1],
      [Note.Written, 7, 0, 2],
    ]);
    expect(machine.nextDeadline).toBe(START_US + 101);
  });

  test("bring the payload that they were set with last", () => {
    const { machine, maker, sessionId } = machineWithSession();
    machine.apply(
      maker.make([
        run(sessionId, 1, [note(Note.Remind, 7, 100), note(Note.Remind, 8, 20), note(Note.Remind, 7, 30)]),
      ]),
    );
    machine.apply(maker.system([encodeTimePassed()], 40));
    const notes = machine.services.inOrder[0] as Notes;
    expect([notes.remindersFired, notes.delaysUs]).toEqual([2, 50]);
  });

  test("fire in a batch that exists because of them", () => {
    const { machine, maker, sessionId } = machineWithSession();
    machine.apply(maker.make([run(sessionId, 1, [note(Note.Remind, 7, 100)])]));
    expect(eventsOf(machine.apply(maker.make([], 100)))).toEqual([]); // A batch without commands has no position for it.
    const outputs = machine.apply(maker.system([encodeTimePassed()]));
    expect(eventsOf(outputs).map((event) => event.templateId)).toEqual([Note.Reminded]);
    expect(machine.nextDeadline).toBe(Infinity);
  });

  test("that are overdue after a restore wait until the ids have jumped", () => {
    const { machine, maker, sessionId } = machineWithSession();
    machine.apply(maker.make([run(sessionId, 1, [note(Note.Remind, 7, 100)])]));
    expect(eventsOf(machine.apply(maker.system([encodeRestored()], 200)))).toEqual([]);
    expect(machine.ids.lastId).toBeGreaterThan(START_US / 10);
    expect(eventsOf(machine.apply(maker.system([encodeTimePassed()])))).toHaveLength(1);
  });

  test("have no caller, and fire again only when they are set again", () => {
    const callers: number[] = [];
    class Repeating extends Notes {
      override onTimer(...[kind, key, , context]: Parameters<Notes["onTimer"]>): void {
        callers.push(context.sessionId, context.principalId, context.roles);
        context.schedule(context.now - 5, kind, key);
      }
    }
    const { machine, maker, sessionId } = machineWithSession({ services: () => [new Repeating()] });
    machine.apply(maker.make([run(sessionId, 1, [note(Note.Remind, 7, 100)])]));
    machine.apply(maker.make([run(sessionId, 2, [note(Note.Refuse), note(Note.Refuse)])], 100));
    expect(callers).toEqual([0, 0, 0]);
    expect(machine.nextDeadline).toBe(START_US + 101); // The past counts as the next microsecond.
    machine.apply(maker.system([encodeTimePassed()], 1));
    expect(callers).toHaveLength(6);
  });

  test("of a position use up no more steps than it has: the rest fire before the next command", () => {
    const { machine, maker, sessionId } = machineWithSession({ limits: { timerStepsMax: 3 } });
    const reminders = Array.from({ length: 8 }, (_, key) => note(Note.Remind, key, 10));
    machine.apply(maker.make([run(sessionId, 1, reminders)]));
    const first = machine.apply(maker.make([run(sessionId, 9, [note(Note.Refuse), note(Note.Refuse)])], 10));
    expect(eventsOf(first).map(({ position, step }) => [position, step])).toEqual([
      [10, 0],
      [10, 1],
      [10, 2],
      [11, 0],
      [11, 1],
      [11, 2],
    ]);
    expect(machine.nextDeadline).toBeLessThanOrEqual(machine.clusterTimeUs);
    const rest = machine.apply(maker.system([encodeTimePassed()]));
    expect(eventsOf(rest).map((event) => numbersOf(event)[0])).toEqual([6, 7]);
  });

  test("come before every command: one that would overtake them is refused, and may be sent again", () => {
    const { machine, maker, sessionId } = machineWithSession({ limits: { timerStepsMax: 3 } });
    const reminders = Array.from({ length: 8 }, (_, key) => note(Note.Remind, key, 10));
    machine.apply(maker.make([run(sessionId, 1, reminders)]));
    const idempotency = { key: "one", content: "x" };
    const commands = [1, 2, 3].map((text) => ({ message: note(Note.Write, text), idempotency }));
    const due = no(SystemRejection.TIMERS_DUE, START_US + 10);
    expect(answers(machine.apply(maker.make([{ sessionId, first: 9, commands }], 10)))).toEqual([
      due,
      due,
      "1",
    ]);
  });

  test("refuse commands when there are too many, and take no idempotency key for that", () => {
    const { machine, maker, sessionId } = machineWithSession({ limits: { timersMax: 2 } });
    const commands = [1, 2, 3].map((key) => ({
      message: note(Note.Remind, key, 10),
      idempotency: { key: String(key), content: "x" },
    }));
    expect(answers(machine.apply(maker.make([{ sessionId, first: 1, commands }])))).toEqual([
      "1",
      "2",
      no(SystemRejection.TIMERS_FULL, 2),
    ]);
    expect(
      answers(machine.apply(maker.make([{ sessionId, first: 4, commands: [commands[2]] }], 10))),
    ).toEqual(["3"]);
  });
});

describe("a query", () => {
  const ask = (machine: StateMachine, templateId: number, a = 0, schemaId?: number) => {
    const bytes = encodeRun(run(1, 1, [note(templateId, a, 0, schemaId)])).subarray(40);
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    const reply = machine.query(view, 0, bytes.length, 1, 3).slice();
    return { message: new DataView(reply.buffer), templateId: new DataView(reply.buffer).getUint16(2, true) };
  };
  const code = ({ message }: { message: DataView }) => [
    message.getUint16(4, true),
    message.getUint16(8, true),
  ];

  test("is answered at the applied position and changes neither state nor digests", () => {
    const { machine, maker, sessionId } = machineWithSession();
    machine.apply(maker.make([run(sessionId, 1, [note(Note.Write, 5, 50)])]));
    const before = [machine.stateHash(), machine.outputs.digest];
    expect(numbersOf(ask(machine, Note.Read, 5))).toEqual([50, 2]);
    expect(code(ask(machine, Note.Refuse, 5))).toEqual([9, REFUSED]);
    expect([machine.stateHash(), machine.outputs.digest]).toEqual(before);
  });

  test.each([
    ["publishes", Note.Write],
    ["sets a timer", Note.Remind],
    ["cancels a timer", Note.CancelReminder],
    ["takes an id", Note.NextId],
    ["throws", Note.Fail],
  ])("that %s is answered with an error, and the apply goes on", (_what, templateId) => {
    const errors: unknown[] = [];
    const { machine, maker, sessionId } = machineWithSession({ onQueryError: (error) => errors.push(error) });
    const before = machine.stateHash();
    expect(code(ask(machine, templateId))).toEqual([0, SystemRejection.QUERY_FAILED]);
    expect(errors).toHaveLength(1);
    expect(machine.stateHash()).toBe(before);
    expect(answers(machine.apply(maker.make([run(sessionId, 1, [note(Note.Write)])])))).toEqual(["1"]);
    expect(numbersOf(ask(machine, Note.Read, 0))).toEqual([0, 2]);
  });

  test("of an unknown schema is rejected", () => {
    const { machine } = machineWithSession();
    expect(code(ask(machine, Note.Read, 1, 44))).toEqual([0, SystemRejection.UNKNOWN_SCHEMA]);
  });
});

describe("foreign bytes", () => {
  const validate = (message: Uint8Array) =>
    newMachine().validate(
      new DataView(message.buffer, message.byteOffset, message.byteLength),
      0,
      message.length,
    );

  test("are checked by the service they are for", () => {
    expect(validate(note(Note.Write))).toBeUndefined();
    expect(validate(note(77))).toBe("no template 77");
  });

  test("are refused when they are for nobody, for the cluster, or too short", () => {
    expect(validate(note(Note.Write, 0, 0, 44))).toBe("no service has schema id 44; there are 9 (notes)");
    expect(validate(encodeTimePassed())).toBe("messages of schema 0 are the cluster's own");
    expect(validate(new Uint8Array(7))).toBe("a message has a header of 8 bytes, here are 7");
  });
});

test("batches are applied in order and from one cluster only", () => {
  const { machine, maker, sessionId } = machineWithSession();
  const batch = maker.make([run(sessionId, 1, [note(Note.Write)])]);
  machine.apply(copyOf(batch));
  expect(() => machine.apply(batch)).toThrow("assertion failed");
  maker.make([]);
  expect(() => machine.apply(maker.make([]))).toThrow("assertion failed");
  expect(() => newMachine({ clusterId: 1 }).apply(new BatchMaker().make([]))).toThrow("assertion failed");
});
