import { SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";
import { encodeRun } from "@lockstep/test-kit/drawing/batch-maker";
import { Random } from "@lockstep/test-kit/drawing/random";
import { expect, test } from "vitest";
import { RunCheck, RunVerdict } from "../client-protocol/run-check.ts";
import { adoptState, copyState } from "../state-machine/state-copy.ts";
import type { StateMachine, StateMachineLimits } from "../state-machine/state-machine.ts";
import type { TestCommand } from "./state-machine-batches.ts";
import {
  answers,
  machineWithSession,
  newMachine,
  no,
  Note,
  note,
  Notes,
  savedBy,
} from "./state-machine-notes.ts";

const { IDEMPOTENCY_CONFLICT, OUT_OF_ORDER, SEQUENCE_FORGOTTEN, SESSIONS_FULL } = SystemRejection;
const SECOND_US = 1_000_000;
const TEN_MINUTES_US = 600 * SECOND_US;

class SharingNotes extends Notes {
  readonly sharesSince = 1;
  readonly riskReducing = new Set<number>([Note.CancelReminder]);
}

/** A machine behind one gateway. A write is answered with the number of writes so far. */
function clusterWith(limits: Partial<StateMachineLimits> = {}): {
  machine: StateMachine;
  send(commands: TestCommand[], afterUs?: number): string[];
  restart(): void;
} {
  const options = { services: () => [new SharingNotes()], limits };
  const { machine, maker, sessionId } = machineWithSession(options);
  let sent = 0;
  return {
    machine,
    send(commands, afterUs = 0) {
      const run = { sessionId, first: sent + 1, acknowledged: sent, commands };
      sent += commands.length;
      return answers(this.machine.apply(maker.make([run], afterUs)));
    },
    /** Takes a snapshot as a node does, from a copy of the state, and starts from it. */
    restart() {
      const writer = newMachine(options);
      adoptState(
        writer,
        copyState(
          this.machine,
          (array, length) => array.slice(0, length) as typeof array,
          () => 0,
        ),
      );
      const hash = this.machine.stateHash();
      this.machine = newMachine(options);
      this.machine.load(savedBy(writer));
      expect(this.machine.stateHash()).toBe(hash);
    },
  };
}

function write(number: number, acknowledged = 0, session = "a", principalId = 1): TestCommand {
  return { principalId, message: note(Note.Write, number), sequence: { session, number, acknowledged } };
}

const writtenBy = ({ services }: StateMachine): number => (services.inOrder[0] as Notes).written;

test("commands are applied once in any order and with gaps, and a repetition gets the first reply", () => {
  const cluster = clusterWith();
  expect(cluster.send([write(2), write(7), write(1), write(7), write(2)])).toEqual([
    "1",
    "2",
    "3",
    "again 2",
    "again 1",
  ]);
  cluster.restart();
  expect(cluster.send([write(1), write(3), write(7)])).toEqual(["again 3", "4", "again 2"]);
});

function writeAfter(after: number, number: number, acknowledged = 0): TestCommand {
  return { ...write(number), sequence: { session: "a", number, acknowledged, after } };
}

test("a command that names its predecessor waits until that one is applied, also across a snapshot", () => {
  const cluster = clusterWith();
  expect(cluster.send([write(1), writeAfter(2, 4), writeAfter(4, 5)])).toEqual([
    "1",
    no(OUT_OF_ORDER, 2),
    no(OUT_OF_ORDER, 4),
  ]);
  expect(cluster.send([write(2)])).toEqual(["2"]);
  cluster.restart();
  expect(cluster.send([writeAfter(2, 4), writeAfter(4, 5), writeAfter(2, 4)])).toEqual(["3", "4", "again 3"]);
});

test("a predecessor that the client has given up holds nothing up, and is never applied later", () => {
  const cluster = clusterWith();
  expect(cluster.send([writeAfter(1, 2, 1), write(1)])).toEqual(["1", no(SEQUENCE_FORGOTTEN, 1)]);
});

test("a command with a key keeps its place in the order, and its key counts under another number too", () => {
  const cluster = clusterWith();
  const keyed = (after: number, number: number): TestCommand => ({
    ...writeAfter(after, number),
    idempotency: { key: "k", content: "c" },
  });
  expect(cluster.send([keyed(1, 2), write(1), keyed(1, 2), keyed(2, 3), writeAfter(3, 4)])).toEqual([
    no(OUT_OF_ORDER, 1),
    "1",
    "2",
    "again 2",
    "3",
  ]);
});

test("a predecessor is refused at the port before version 5, and unless it is a lower number", () => {
  const verdictOf = (command: TestCommand, keepsOrder: boolean): RunVerdict => {
    const run = encodeRun({ sessionId: 1, first: 1, commands: [command] });
    const check = new RunCheck(
      () => undefined,
      () => true,
      () => keepsOrder,
    );
    return check.check(new DataView(run.buffer), 0, run.length);
  };
  expect(verdictOf(writeAfter(1, 2), true)).toBe(RunVerdict.Valid);
  expect(verdictOf(writeAfter(1, 2), false)).not.toBe(RunVerdict.Valid);
  expect(verdictOf(writeAfter(2, 2), true)).not.toBe(RunVerdict.Valid);
});

test("acknowledged replies are forgotten, and a late copy of their commands is refused", () => {
  const cluster = clusterWith();
  cluster.send([write(1), write(3)]);
  const bytes = cluster.machine.once.sessions.bytes / 2;
  for (let number = 4; number < 1_000; number++) cluster.send([write(number, number - 1)]);
  expect(cluster.machine.once.sessions.bytes).toBe(bytes);
  expect(cluster.send([write(1), write(2)])).toEqual([
    no(SEQUENCE_FORGOTTEN, 998),
    no(SEQUENCE_FORGOTTEN, 998),
  ]);
});

test("a number that is used again with other content is a conflict", () => {
  const cluster = clusterWith();
  expect(cluster.send([write(1), { ...write(1), message: note(Note.Write, 9) }])).toEqual([
    "1",
    no(IDEMPOTENCY_CONFLICT, 2),
  ]);
});

test("a principal can neither read nor acknowledge the replies of another one's session of the same name", () => {
  const cluster = clusterWith();
  const [own, other] = [write(1, 0, "a", 1), write(1, 0, "a", 2 ** 32 - 2)];
  expect(cluster.send([own, other, write(5, 4, "a", 2), own])).toEqual(["1", "2", "3", "again 1"]);
  cluster.restart();
  expect(cluster.send([other])).toEqual(["again 2"]);
});

test("a session ends ten minutes after its last command, and its next command begins it anew", () => {
  const cluster = clusterWith();
  cluster.send([write(1), write(1, 0, "idle")]);
  cluster.send([write(2)], TEN_MINUTES_US - 1);
  expect(cluster.send([write(1)], 1)).toEqual(["again 1"]);
  expect(cluster.machine.once.sessions.count).toBe(1);
  expect(cluster.send([write(3, 2), write(2)], TEN_MINUTES_US)).toEqual(["4", no(SEQUENCE_FORGOTTEN, 2)]);
});

test("a principal gets its share of the sessions; its open ones, its cancels and other principals go on", () => {
  const cluster = clusterWith({ clientSessionsMax: 96 });
  const replies = cluster.send(Array.from({ length: 96 }, (_, nth) => write(1, 0, `${nth}`)));
  expect(replies.filter((reply) => reply === no(SESSIONS_FULL, 80))).toHaveLength(16);
  cluster.restart();
  const cancel = { ...write(1, 0, "late"), message: note(Note.CancelReminder) };
  const [refused, ...others] = cluster.send([
    write(1, 0, "late"),
    write(2, 1, "0"),
    cancel,
    write(1, 0, "a", 2),
  ]);
  expect(refused).toBe(no(SESSIONS_FULL, 80));
  expect(others.filter((reply) => reply.startsWith("no 0/"))).toEqual([]);
});

test.each([{ clientSessionBytesMax: 4_096 }, { clientSessionsBytesMax: 4_096 }])(
  "with %j, a client that never acknowledges loses its own oldest replies, and none is applied twice",
  (limits) => {
    const cluster = clusterWith(limits);
    const other = write(1, 0, "a", 2);
    cluster.send([other, ...Array.from({ length: 500 }, (_, nth) => write(nth + 1))]);
    expect(cluster.machine.once.sessions.bytes).toBeLessThan(4_200);
    const replies = cluster.send([write(1), write(500), other]);
    expect(replies).toEqual([expect.stringContaining(`no 0/${SEQUENCE_FORGOTTEN} `), "again 501", "again 1"]);
  },
);

test.each([
  ["ShortKey", 20],
  ["MediumKey", 80],
] as const)(
  "a %s is kept for %i seconds, and found by a copy that is meant for any table",
  (table, seconds) => {
    const cluster = clusterWith();
    const [message, idempotency] = [note(Note.Write), { key: "signature", content: "" }];
    cluster.send([{ message, idempotency: { ...idempotency, table } }]);
    cluster.restart();
    const copies = [
      { message, idempotency },
      { message, idempotency: { ...idempotency, table: "ShortKey" as const } },
    ];
    expect(cluster.send(copies, seconds * SECOND_US - 1)).toEqual(["again 1", "again 1"]);
    cluster.send([{ message: note(Note.Roll, 1) }], 1);
    expect(cluster.machine.once.shortKeys.count + cluster.machine.once.mediumKeys.count).toBe(0);
  },
);

test("a signed request is not refused when its table is full, and takes no room from idempotency keys", () => {
  const cluster = clusterWith({ idempotencyKeysMax: 16 });
  const keyed = (key: string, table?: "ShortKey"): TestCommand => ({
    message: note(Note.Write),
    idempotency: { key, content: "", ...(table && { table }) },
  });
  cluster.send([
    ...Array.from({ length: 40 }, (_, nth) => keyed(`${nth}`, "ShortKey")),
    keyed("own"),
    keyed("own"),
  ]);
  expect(writtenBy(cluster.machine)).toBe(41);
});

test.each([
  ["before the activation", write(1), false, "version 4"],
  ["that is not above the acknowledged one", write(3, 3), true, "above the acknowledged"],
])("a node refuses a sequence number %s", (_, command, isActive, reason) => {
  const run = encodeRun({ sessionId: 1, first: 1, commands: [command] });
  const check = new RunCheck(
    () => undefined,
    () => isActive,
  );
  expect(check.check(new DataView(run.buffer), 0, run.length)).toBe(RunVerdict.BadCommand);
  expect(check.reason).toContain(reason);
});

test.each([1, 2, 3])(
  "seed %i: with lost, late and repeated copies, restarts and pauses, each command is applied once",
  (seed) => {
    const random = new Random(seed);
    const cluster = clusterWith();
    const clients = ["a", "b", "c"].map((session) => ({ session, last: 0, open: new Set<number>() }));
    const underWay: { client: (typeof clients)[number]; number: number; command: TestCommand }[] = [];
    const firstReplies = new Map<number, string>();
    const deliver = (isAnswerLost: boolean): void => {
      const [{ client, number, command }] = underWay.splice(random.below(underWay.length), 1);
      const [reply] = cluster.send([command], random.below(1_000));
      const isRefused = reply.startsWith("no ");
      expect(isRefused && client.open.has(number), reply).toBe(false);
      if (isRefused) return;
      const id = number * 3 + clients.indexOf(client);
      expect(reply).toBe(firstReplies.get(id) ?? `${firstReplies.size + 1}`);
      if (!firstReplies.has(id)) firstReplies.set(id, `again ${reply}`);
      if (!isAnswerLost) client.open.delete(number);
    };
    const send = (client: (typeof clients)[number], number: number): void => {
      const message = note(Note.Write, number * 3 + clients.indexOf(client));
      underWay.push({
        client,
        number,
        command: { ...write(number, Math.min(...client.open) - 1, client.session), message },
      });
    };
    const finish = (): void => {
      for (const client of clients) for (const number of client.open) send(client, number);
      while (underWay.length > 0) deliver(false);
    };
    const expire = (): void => {
      finish();
      cluster.send([{ message: note(Note.Roll, 1) }], TEN_MINUTES_US);
      expect([cluster.machine.once.sessions.count, cluster.machine.once.sessions.bytes]).toEqual([0, 0]);
    };
    for (let step = 0; step < 1_500; step++) {
      const [client, choice] = [random.pick(clients), random.below(200)];
      if (choice < 50) {
        client.open.add(++client.last);
        if (choice > 5) send(client, client.last);
      } else if (choice < 90 && client.open.size > 0) send(client, random.pick([...client.open]));
      else if (choice < 195 && underWay.length > 0) deliver(choice < 120);
      else if (choice === 197) cluster.restart();
      else if (choice === 198) {
        expire();
      }
    }
    finish();
    expect(writtenBy(cluster.machine)).toBe(clients.reduce((sum, { last }) => sum + last, 0));
  },
);
