import { expect, test } from "vitest";
import { Outcome } from "@lockstep/domain/contract/cluster-port";
import { SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";
import { limits } from "../limits.ts";
import { Ear, EventEar, Rig } from "./node-rig.ts";
import { Note, note, REFUSED } from "./state-machine-notes.ts";

const caller = { principalId: 5, roles: 1 };
const patient = { timeoutMs: 600_000 };

test("the leader is found through a follower", () => {
  const rig = new Rig({ nodes: 3 });
  rig.run(2_000);
  const followers = [1, 2, 3].filter((nodeId) => !rig.node(nodeId).nodeState.isLeader);
  expect(followers.length).toBe(2);
  const client = rig.client({ endpoints: [`node-${followers[0]}`] });
  const ear = new Ear();
  client.submit(caller, note(Note.Write, 1, 1), patient, ear, 0);
  rig.run(100);
  expect(ear.outcomes).toEqual(["Replied"]);
});

test("a command that was never sent because no node answers is reported as not applied", () => {
  const rig = new Rig();
  rig.crash(1);
  const client = rig.client();
  const ear = new Ear();
  client.submit(caller, note(Note.Write, 1, 1), { timeoutMs: 300 }, ear, 0);
  rig.run(250);
  expect(ear.outcomes).toEqual([]);
  rig.run(100);
  expect(ear.outcomes).toEqual(["NoLeader"]);
  rig.start(1);
  client.submit(caller, note(Note.Write, 2, 2), { timeoutMs: 60_000 }, ear, 1);
  rig.runUntil(() => ear.answers.length === 2, "an answer after the start");
  expect(ear.answers[1]).toMatchObject({ outcome: "Replied", value: 1 });
});

test("a request without an answer in time is unknown, and a late answer is ignored", () => {
  const rig = new Rig();
  const client = rig.client();
  const ear = new Ear();
  rig.run(100);
  rig.stuckDisks.add(1);
  client.submit(caller, note(Note.Write, 1, 1), { timeoutMs: 200 }, ear, 0);
  rig.run(300);
  expect(ear.outcomes).toEqual(["Unknown"]);
  rig.stuckDisks.clear();
  client.submit(caller, note(Note.Write, 2, 2), patient, ear, 1);
  rig.run(100);
  expect(ear.answers.slice(1)).toMatchObject([{ tag: 1, outcome: "Replied", value: 2 }]);
});

test("a malformed command is refused by name; those around it in the same frame are applied in order", () => {
  const rig = new Rig();
  const client = rig.client();
  const ear = new Ear();
  rig.run(100);
  for (let nth = 0; nth < 6; nth++) {
    const bad = nth === 2 || nth === 4;
    client.submit(caller, note(bad ? 99 : Note.Write, nth, nth), patient, ear, nth);
  }
  rig.run(1);
  for (let nth = 6; nth < 9; nth++) client.submit(caller, note(Note.Write, nth, nth), patient, ear, nth);
  rig.run(100);
  const byTag = ear.answers.sort((a, b) => a.tag - b.tag);
  expect(byTag.map((answer) => answer.value)).toEqual([
    1,
    2,
    "no template 99",
    3,
    "no template 99",
    4,
    5,
    6,
    7,
  ]);
  expect(byTag[2].outcome).toBe("Invalid");
});

test("a command of an unknown schema or of the cluster's own is refused", () => {
  const rig = new Rig();
  const client = rig.client();
  const ear = new Ear();
  client.submit(caller, note(Note.Write, 1, 1, 4242), patient, ear, 0);
  client.submit(caller, note(5, 1, 1, 0), patient, ear, 1);
  client.submit(caller, note(Note.Write, 1, 1), patient, ear, 2);
  rig.run(100);
  expect(ear.answers.map((answer) => answer.outcome)).toEqual(["Invalid", "Invalid", "Replied"]);
});

test("a rejection by the service is a reply", () => {
  const rig = new Rig();
  const client = rig.client();
  const ear = new Ear();
  client.submit(caller, note(Note.Refuse, 3), patient, ear, 0);
  rig.run(100);
  expect(ear.answers).toMatchObject([{ outcome: "Replied", value: `rejected 9/${REFUSED}` }]);
});

test("each command has its own caller", () => {
  const rig = new Rig();
  const client = rig.client();
  const seen: number[] = [];
  const listener = {
    onAnswer(_tag: number, _outcome: Outcome, bytes: Uint8Array): void {
      const view = new DataView(bytes.buffer, bytes.byteOffset);
      seen.push(view.getUint32(16, true));
    },
  };
  client.submit({ principalId: 5, roles: 1 }, note(Note.WhoAmI), patient, listener, 0);
  client.submit({ principalId: 6, roles: 16 }, note(Note.WhoAmI), patient, listener, 1);
  rig.run(100);
  expect(seen).toEqual([5 * 256 + 1, 6 * 256 + 16]);
});

test("a repeated idempotency key gets the first answer, also from another session", () => {
  const rig = new Rig();
  const ear = new Ear();
  const idempotency = { keyHash: new Uint8Array(16).fill(1), contentHash: new Uint8Array(16).fill(2) };
  const other = { keyHash: idempotency.keyHash, contentHash: new Uint8Array(16).fill(3) };
  rig.client().submit(caller, note(Note.Write, 1, 1), { ...patient, idempotency }, ear, 0);
  rig.run(100);
  const second = rig.client();
  second.submit(caller, note(Note.Write, 1, 1), { ...patient, idempotency }, ear, 1);
  second.submit(caller, note(Note.Write, 1, 2), { ...patient, idempotency: other }, ear, 2);
  rig.run(100);
  expect(ear.values).toEqual([1, 1, `rejected 0/${SystemRejection.IDEMPOTENCY_CONFLICT}`]);
});

test("a client refuses commands beyond its queue, after the call has returned", () => {
  const rig = new Rig();
  rig.crash(1);
  const client = rig.client();
  const ear = new Ear();
  const large = new Uint8Array(60_000);
  large.set(note(Note.Write, 1, 1));
  const fitting = Math.floor(limits.clientQueueBytesMax / large.byteLength);
  for (let nth = 0; nth < fitting + 10; nth++) client.submit(caller, large, patient, ear, nth);
  expect(ear.answers).toEqual([]);
  rig.run(1);
  expect(ear.answers.length).toBeGreaterThanOrEqual(10);
  expect(ear.answers.length).toBeLessThan(20);
  expect(new Set(ear.outcomes)).toEqual(new Set(["Overloaded"]));
});

test("a command of an impossible size is refused as invalid, not as overload", () => {
  const rig = new Rig();
  const client = rig.client();
  const ear = new Ear();
  for (const [tag, bytes] of [0, 7, limits.commandBytesMax].entries()) {
    client.submit(caller, new Uint8Array(bytes), patient, ear, tag);
  }
  expect(ear.answers).toEqual([]);
  rig.run(1);
  expect(ear.answers.map(({ tag }) => tag)).toEqual([0, 1, 2]);
  expect(new Set(ear.outcomes)).toEqual(new Set(["Invalid"]));
});

test("a node drops a request whose deadline passed in its queue, and serves the others", () => {
  const rig = new Rig();
  const client = rig.client();
  const ear = new Ear();
  rig.run(100);
  rig.stuckDisks.add(1);
  for (let nth = 0; nth < 8; nth++) {
    client.submit(caller, note(Note.Write, nth, nth), patient, ear, nth);
    rig.run(1);
  }
  client.submit(caller, note(Note.Write, 100, 0), { timeoutMs: 50 }, ear, 100); // Waits for its seal.
  rig.run(1);
  client.submit(caller, note(Note.Write, 101, 0), patient, ear, 101);
  rig.run(100);
  rig.stuckDisks.clear();
  rig.run(200);
  const late = ear.answers.find((answer) => answer.tag === 100)!;
  expect(["Overloaded", "Unknown"]).toContain(late.outcome);
  expect(ear.answers.find((answer) => answer.tag === 101)).toMatchObject({ outcome: "Replied", value: 9 });
});

test("an expired session is replaced, and commands that were sent once are applied in the new one", () => {
  const rig = new Rig();
  const client = rig.client({ sessionTimeoutMs: 1_500 });
  const ear = new Ear();
  client.submit(caller, note(Note.Write, 1, 1), patient, ear, 0);
  rig.run(100);
  const [first] = rig.node().applier.machine.sessions;
  // The client is suspended: its process gets no time while the cluster's goes on.
  const link = [...rig.node().ingress.clients];
  for (const served of link) served.connection.pause();
  rig.run(2_600);
  expect(rig.node().applier.machine.sessions.get(first.id)).toBeUndefined();
  client.submit(caller, note(Note.Write, 2, 2), patient, ear, 1);
  for (const served of link) served.connection.resume();
  rig.run(2_000);
  expect(ear.values).toEqual([1, 2]);
  const [second] = rig.node().applier.machine.sessions;
  expect(second.id).not.toBe(first.id);
});

test("several subscribers get events from the present or from a given place on", () => {
  const rig = new Rig();
  const client = rig.client();
  const ear = new Ear();
  for (let nth = 0; nth < 5; nth++) client.submit(caller, note(Note.Write, nth, 0), patient, ear, nth);
  rig.run(100);
  const late = new EventEar();
  const all = new EventEar();
  client.subscribe(undefined, late);
  const subscription = client.subscribe({ position: 0, step: 65_535 }, all);
  rig.run(50);
  client.submit(caller, note(Note.Flood, 3), patient, ear, 5);
  rig.run(50);
  expect(late.places).toEqual(["7.0", "7.1", "7.2"]);
  expect(all.places.length).toBe(1 + 5 + 3); // The session's opening is an event too.
  subscription.close();
  client.submit(caller, note(Note.Flood, 3), patient, ear, 6);
  rig.run(50);
  expect(all.places.length).toBe(9);
  expect(late.places.length).toBe(6);
});

test("a subscriber resumes on another node without a gap or a repetition, also when that node is behind", () => {
  const rig = new Rig({ nodes: 3 });
  const client = rig.client();
  const ear = new Ear();
  rig.run(2_000);
  const leader = rig.leader!.nodeId;
  const [near, far] = [1, 2, 3].filter((nodeId) => nodeId !== leader);
  const reader = rig.client({ readEndpoints: [`node-${near}`, `node-${far}`] });
  const events = new EventEar();
  reader.subscribe({ position: 0, step: 65_535 }, events);
  rig.run(100);
  rig.cut.add(`${leader}-${far}`); // The other one falls behind.
  for (let nth = 0; nth < 20; nth++) {
    client.submit(caller, note(Note.Flood, 5), patient, ear, nth);
    rig.run(5);
  }
  const heard = events.places.length;
  expect(rig.node(far).nodeState.appliedPosition).toBeLessThan(rig.node(near).nodeState.appliedPosition);
  rig.crash(near);
  rig.run(100);
  rig.cut.clear();
  client.submit(caller, note(Note.Flood, 5), patient, ear, 20);
  rig.run(3_000);
  expect(events.places.length).toBe(heard + 5);
  expect(new Set(events.places).size).toBe(events.places.length);
  expect(events.resyncs).toEqual([]);
});

test("a subscriber whose place has left the ring gets a resync with the next place", () => {
  const rig = new Rig({ eventRingBytes: 2 * 1024 * 1024 });
  const client = rig.client();
  const ear = new Ear();
  for (let nth = 0; nth < 40; nth++) {
    client.submit(caller, note(Note.Long, 100_000), patient, ear, nth);
    rig.run(2);
  }
  rig.run(100);
  const events = new EventEar();
  client.subscribe({ position: 3, step: 0 }, events);
  rig.run(50);
  expect(events.resyncs).toEqual(["41.65535"]);
  client.submit(caller, note(Note.Write, 1, 1), patient, ear, 99);
  rig.run(50);
  expect(events.places).toEqual(["42.0"]);
});

test("a slow subscriber gets a resync, and the node's memory does not grow", () => {
  const rig = new Rig({ eventRingBytes: 2 * 1024 * 1024 });
  const client = rig.client();
  const slow = rig.client();
  const events = new EventEar();
  const ear = new Ear();
  slow.subscribe(undefined, events);
  rig.run(100);
  const served = [...rig.node().ingress.clients].filter((one) => one.subscribers.size > 0);
  expect(served.length).toBe(1);
  const pipe = served[0].connection as unknown as { other: { pause(): void; resume(): void } };
  pipe.other.pause(); // The client's end takes nothing.
  for (let nth = 0; nth < 60; nth++) {
    client.submit(caller, note(Note.Long, 100_000), patient, ear, nth);
    rig.run(2);
  }
  expect(served[0].outbox.pendingBytes).toBeLessThan(limits.subscriberHighWaterBytes + 2 * 100_100);
  pipe.other.resume();
  rig.run(100);
  expect(events.resyncs.length).toBe(1);
  client.submit(caller, note(Note.Write, 1, 1), patient, ear, 99);
  rig.run(100);
  expect(events.firstNumbers.at(-1)).toBe(1);
});

test("a linearizable query on any node sees all commands committed before it", () => {
  const rig = new Rig({ nodes: 3 });
  const writer = rig.client();
  const ear = new Ear();
  writer.submit(caller, note(Note.Write, 7, 70), patient, ear, 0);
  rig.runUntil(() => ear.answers.length === 1, "an answer");
  for (const nodeId of [1, 2, 3]) {
    const answers = new Ear();
    const reader = rig.client({ readEndpoints: [`node-${nodeId}`] });
    reader.query(caller, note(Note.Read, 7), { consistency: "linearizable", timeoutMs: 2_000 }, answers, 0);
    rig.run(500);
    expect(answers.values).toEqual([70]);
  }
});

test("a linearizable query without a leader is not answered from memory", () => {
  const rig = new Rig({ nodes: 3 });
  rig.run(2_000);
  const leader = rig.leader!.nodeId;
  const client = rig.client({ readEndpoints: [`node-${leader}`] });
  rig.run(100);
  for (const other of [1, 2, 3]) {
    rig.cut.add(`${leader}-${other}`);
    rig.cut.add(`${other}-${leader}`);
  }
  const ear = new Ear();
  client.query(caller, note(Note.Read, 7), { consistency: "linearizable", timeoutMs: 1_000 }, ear, 0);
  client.query(caller, note(Note.Read, 7), { consistency: "local", timeoutMs: 1_000 }, ear, 1);
  rig.run(1_500);
  expect(ear.answers).toMatchObject([
    { tag: 1, outcome: "Replied" },
    { tag: 0, outcome: "NoLeader" },
  ]);
});

test("a query waits for the position it names, not longer than its time", () => {
  const rig = new Rig();
  const client = rig.client();
  const ear = new Ear();
  rig.run(100);
  const local = { consistency: "local", timeoutMs: 200 } as const;
  client.query(caller, note(Note.Read, 7), { ...local, minPosition: 2 }, ear, 0);
  client.query(caller, note(Note.Read, 7), { ...local, minPosition: 50 }, ear, 1);
  rig.run(50);
  expect(ear.answers).toEqual([]);
  client.submit(caller, note(Note.Write, 7, 71), patient, ear, 2);
  rig.run(300);
  expect(ear.answers).toMatchObject([
    { tag: 2, outcome: "Replied" },
    { tag: 0, outcome: "Replied", value: 71, position: 2 },
    { tag: 1, outcome: "Overloaded" },
  ]);
});

test("queries that wait for a position in vain leave room for those of other principals", () => {
  const rig = new Rig();
  const client = rig.client();
  const waiting = new Ear();
  const ear = new Ear();
  rig.run(100);
  const local = { consistency: "local", timeoutMs: 5_000 } as const;
  for (let tag = 0; tag < limits.queriesWaitingMax; tag++) {
    client.query(caller, note(Note.Read, 7), { ...local, minPosition: 50 }, waiting, tag);
  }
  rig.run(50);
  const other = { ...caller, principalId: caller.principalId + 1 };
  client.query(other, note(Note.Read, 7), local, ear, 0);
  client.query(other, note(Note.Read, 7), { consistency: "linearizable", timeoutMs: 5_000 }, ear, 1);
  rig.run(50);
  expect(ear.answers).toMatchObject([
    { tag: 0, outcome: "Replied" },
    { tag: 1, outcome: "Replied" },
  ]);
  expect(waiting.answers).toHaveLength(limits.queriesWaitingMax - limits.queriesOfPrincipalMax);
});

test("a malformed query is answered, not fatal", () => {
  const rig = new Rig();
  const client = rig.client();
  const ear = new Ear();
  const local = { consistency: "local", timeoutMs: 200 } as const;
  client.query(caller, note(Note.Read, 7, 0, 4242), local, ear, 0);
  client.query(caller, new Uint8Array(8), local, ear, 1);
  client.query(caller, note(99, 7), local, ear, 2);
  client.query(caller, note(Note.Read, 7), local, ear, 3);
  rig.run(300);
  expect(ear.answers.map((answer) => answer.tag)).toEqual([0, 1, 2, 3]);
  expect(ear.values[3]).toBe(0);
  expect(ear.values.slice(0, 3).every((value) => String(value).startsWith("rejected"))).toBe(true);
});

test("runs filled in place go through a window, which reports when it has room again", () => {
  const rig = new Rig();
  const client = rig.client();
  rig.run(100);
  const message = note(Note.Write, 1, 1);
  let answered = 0;
  let wrong = 0;
  const listener = {
    onRunAnswer(tag: number, outcome: Outcome): void {
      if (outcome !== Outcome.Replied || tag !== answered++) wrong++;
    },
  };
  let given = 0;
  let room = 0;
  client.onWritable = (): void => {
    room++;
  };
  for (let round = 0; round < 3; round++) {
    for (let run = client.openRun(); run !== undefined; run = client.openRun()) {
      for (let nth = 0; nth < limits.runCommandsMax; nth++) {
        const at = run.claim(5, 1, message.byteLength, Infinity, listener, given++);
        run.bytes.set(message, at);
      }
      client.sendRun(run);
    }
    expect(client.unanswered).toBe(limits.clientWindowCommandsMax);
    rig.run(20);
  }
  expect(answered).toBe(3 * limits.clientWindowCommandsMax);
  expect(wrong).toBe(0);
  expect(room).toBe(3);
});

test("a stopped client answers all waiting requests", () => {
  const rig = new Rig();
  const client = rig.client();
  const ear = new Ear();
  rig.run(100);
  rig.stuckDisks.add(1);
  client.submit(caller, note(Note.Write, 1, 1), patient, ear, 0);
  client.query(caller, note(Note.Read, 1), { consistency: "local", minPosition: 99, timeoutMs: 999 }, ear, 1);
  rig.run(5);
  client.submit(caller, note(Note.Write, 1, 1), patient, ear, 2);
  client.stop();
  client.submit(caller, note(Note.Write, 1, 1), patient, ear, 3);
  rig.run(5);
  const outcomes = Object.fromEntries(ear.answers.map(({ tag, outcome }) => [tag, outcome]));
  expect(outcomes).toEqual({ 0: "Unknown", 1: "NoLeader", 2: "NoLeader", 3: "Overloaded" });
});

test("whatever is asked of a client that was stopped has an answer", async () => {
  const rig = new Rig();
  const client = rig.client({ endpoints: ["node-9"] });
  const asked = client.ask({ ask: "status" }, "near");
  client.stop();
  const ear = new Ear();
  client.submit(caller, note(Note.Write, 1), patient, ear, 0);
  client.query(caller, note(Note.Read, 1), { consistency: "local", timeoutMs: 100 }, ear, 1);
  rig.run(5);
  expect(ear.values).toEqual(["the client was stopped", "the client was stopped"]);
  await expect(rig.resolve(asked)).rejects.toThrow("the client was stopped");
});

test("status comes from the node that is read from", () => {
  const rig = new Rig();
  const client = rig.client();
  expect(client.status().role).toBe("none");
  rig.run(1_000);
  expect(client.status()).toMatchObject({
    nodeId: 1,
    role: "leader",
    leaderId: 1,
    leaderGatewayUrl: "http://node-1",
  });
});
