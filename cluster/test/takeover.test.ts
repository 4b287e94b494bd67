import { describe, expect, test } from "vitest";
import { memberOf } from "../members/member-id.ts";
import type { Node } from "../node/node.ts";
import { createMessage, MessageType } from "../raft/message.ts";
import { Ear, EventEar, Rig } from "./node-rig.ts";
import { Note, note } from "./state-machine-notes.ts";

const caller = { principalId: 5, roles: 1 };
const patient = { timeoutMs: 20_000 };
const HOUR_US = 3_600_000_000;

/** Three nodes, led by the one that is named. */
async function ledBy(nodeId: number, rig: Rig = new Rig({ nodes: 3 })): Promise<Rig> {
  rig.runUntil(() => rig.leader !== undefined, "a leader");
  if (rig.leader!.nodeId !== nodeId) await rig.resolve(rig.leader!.leadershipTransfer.handOver(nodeId));
  rig.runUntil(
    () => rig.leader!.nodeId === nodeId && rig.leader!.nodeState.haltedReason === undefined,
    "the new leader",
  );
  return rig;
}

/** At node 2, of which the first is answered. */
function beginReads(rig: Rig): { ear: Ear; ask: (nth: number) => void } {
  const reader = rig.client({ endpoints: ["node-2"] });
  const ear = new Ear();
  const ask = (nth: number): void =>
    reader.query(caller, note(Note.Read, 1), { consistency: "linearizable", timeoutMs: 10_000 }, ear, nth);
  ask(0);
  rig.runUntil(() => ear.answers.length === 1, "the first read");
  return { ear, ask };
}

describe.each([
  ["ahead", HOUR_US],
  ["behind", -HOUR_US],
])("a leader whose clock is an hour %s", (_name, errorUs) => {
  test("neither expires what is held nor freezes time, and nor does the one who follows it", async () => {
    const rig = new Rig({ nodes: 3 });
    rig.wallErrorsUs.set(2, errorUs);
    await ledBy(1, rig);
    const client = rig.client();
    const ear = new Ear();
    const events = new EventEar();
    client.subscribe({ position: 0, step: 65_535 }, events);
    client.submit(caller, note(Note.Write, 1, 1), patient, ear, 0);
    rig.run(200);
    const eventsBefore = events.places.length;
    let [timeUs, realUs] = [rig.leader!.nodeState.clusterTimeUs, rig.world.nowUs];
    const expectSteady = (leader: Node): void => {
      const [elapsedUs, realElapsedUs] = [leader.nodeState.clusterTimeUs - timeUs, rig.world.nowUs - realUs];
      expect(Math.abs(elapsedUs - realElapsedUs)).toBeLessThanOrEqual(realElapsedUs / 100 + 25_000);
      [timeUs, realUs] = [leader.nodeState.clusterTimeUs, rig.world.nowUs];
    };

    await ledBy(2, rig);
    client.submit(caller, note(Note.Remind, 7, 2_000_000), patient, ear, 1);
    rig.run(1_000);
    expectSteady(rig.node(2));
    expect(events.places.length).toBe(eventsBefore); // Nothing has expired.

    await ledBy(3, rig);
    rig.run(500);
    expectSteady(rig.node(3));
    rig.crash(3);
    rig.runUntil(() => rig.leader !== undefined && rig.leader.nodeId !== 3, "another leader");
    await ledBy(2, rig);
    rig.runUntil(() => events.places.length > eventsBefore, "the reminder");
    expect(rig.world.nowUs - realUs).toBeLessThan(3_000_000);
    rig.run(50);
    expectSteady(rig.node(2));
  });
});

test("a leader that stops hands the lead over first: its clients wait for no time-out", async () => {
  const rig = await ledBy(1);
  const client = rig.client();
  const ear = new Ear();
  for (let nth = 0; nth < 100; nth++) {
    client.submit(caller, note(Note.Write, nth, nth), patient, ear, nth);
    if (nth === 50) void rig.node(1).stop(1_000);
    rig.run(2);
  }
  rig.runUntil(() => ear.answers.length === 100, "all answers", 150);
  expect(ear.values).toEqual(Array.from({ length: 100 }, (_, nth) => nth + 1));
  expect(rig.leader!.nodeId).not.toBe(1);
});

test("a leader that stops asks the next member when the first one does not take the lead", async () => {
  const rig = await ledBy(1, new Rig({ nodes: 5 }));
  rig.run(200);
  rig.crash(2); // Its connection is still open, and it was heard a moment ago.
  const client = rig.client();
  const ear = new Ear();
  await rig.resolve(rig.node(1).stop(1_000));
  client.submit(caller, note(Note.Write, 1, 1), patient, ear, 0);
  expect(rig.leader!.nodeId).toBe(3);
  rig.runUntil(() => ear.answers.length === 1, "an answer");
});

test("the lead is not offered to a member without disk space", async () => {
  const rig = await ledBy(1);
  rig.nodes.get(2)!.space.observe(0, 100_000);
  rig.run(200); // It says so with its next heartbeat.
  const beganUs = rig.world.nowUs;
  expect(await rig.resolve(rig.node(1).leadershipTransfer.handOver())).toBe(true);
  expect(rig.leader!.nodeId).toBe(3);
  expect(rig.world.nowUs - beganUs).toBeLessThan(100_000); // No time was lost with the other one.
});

test("the lead goes to the named member, and to none that is down", async () => {
  const rig = await ledBy(1);
  rig.crash(3);
  rig.run(100);
  expect(await rig.resolve(rig.node(1).leadershipTransfer.handOver(3))).toBe(false);
  rig.run(1_000);
  expect(rig.leader!.nodeId).toBe(1);
  expect(await rig.resolve(rig.node(1).leadershipTransfer.handOver(2))).toBe(true);
  expect(rig.leader!.nodeId).toBe(2);
});

test("a leader whose disk hangs hands the lead over, unless the others wait for their disks too", async () => {
  const rig = await ledBy(1);
  const client = rig.client();
  const ear = new Ear();
  client.submit(caller, note(Note.Write, 1, 1), patient, ear, 0);
  rig.runUntil(() => ear.answers.length === 1, "an answer");
  rig.stuckDisks.add(1).add(2);
  client.submit(caller, note(Note.Write, 2, 2), patient, ear, 1);
  rig.run(5_000);
  expect([rig.leader!.nodeId, ear.answers.length]).toEqual([1, 1]);
  rig.stuckDisks.delete(2);
  rig.runUntil(() => ear.answers.length === 2, "the other answer", 1_200);
  expect([rig.leader!.nodeId, ear.values]).toEqual([2, [1, 2]]);
});

test("a leader's death is replaced within a tenth of a second when its connections close", async () => {
  const rig = await ledBy(2);
  rig.crash(2);
  for (const nodeId of [1, 3]) rig.node(nodeId).inbox.onClosed(2);
  rig.runUntil(() => rig.leader !== undefined && rig.leader.nodeId !== 2, "another leader", 100);
  expect(rig.leader!.nodeId).toBe(1); // The first in rank.
});

test("reads that wait at the next leader are answered as soon as it is elected", async () => {
  const rig = await ledBy(1);
  const { ear, ask } = beginReads(rig);
  rig.crash(1);
  for (const nodeId of [2, 3]) rig.node(nodeId).inbox.onClosed(1);
  for (let nth = 1; nth <= 50; nth++) {
    ask(nth);
    rig.run(1);
  }
  expect(ear.answers.length).toBe(51);
});

test("messages read in the turn of a close do not end the early campaign", async () => {
  const rig = await ledBy(2);
  rig.crash(2);
  for (const nodeId of [1, 3]) {
    const node = rig.node(nodeId);
    const heartbeat = createMessage(MessageType.Heartbeat, node.raft.id);
    Object.assign(heartbeat, { from: node.raft.leader, term: node.raft.term });
    node.inbox.onMessage(heartbeat, rig.world.wallUs());
    node.inbox.onClosed(2);
  }
  rig.runUntil(() => rig.leader !== undefined && rig.leader.nodeId !== 2, "another leader", 100);
  expect(rig.leader!.nodeId).toBe(1);
});

test("a leader that is cut off answers no linearizable read with what is old by then", async () => {
  const rig = await ledBy(1);
  const ear = new Ear();
  const client = rig.client();
  client.submit(caller, note(Note.Write, 1, 10), patient, ear, 0);
  rig.runUntil(() => ear.answers.length === 1, "the first write");
  for (const other of [2, 3]) for (const way of [`1-${other}`, `${other}-1`]) rig.cut.add(way);
  const reader = rig.client({ endpoints: ["node-1"] });
  const old = new Ear();
  for (let nth = 0; nth < 30; nth++) {
    const ask = { consistency: "linearizable", timeoutMs: 3_000 } as const;
    reader.query(caller, note(Note.Read, 1), ask, old, nth);
    rig.run(50);
    if (rig.leader!.nodeId !== 1 && ear.answers.length === 1) {
      rig
        .client({ endpoints: ["node-2", "node-3"] })
        .submit(caller, note(Note.Write, 1, 20), patient, ear, 1);
    }
  }
  rig.runUntil(() => ear.answers.length >= 2, "the second write");
  expect(old.answers).toEqual([]);
  rig.cut.clear();
  rig.runUntil(() => old.answers.length === 30, "all reads");
  expect(new Set(old.values)).toEqual(new Set([20]));
});

test("a read that was lost on its way to the leader is repeated, though others follow it", async () => {
  const rig = await ledBy(1);
  const { ear, ask } = beginReads(rig);
  rig.cut.add("2-1");
  ask(1);
  rig.run(20);
  rig.cut.clear();
  for (let nth = 2; nth <= 30; nth++) {
    ask(nth);
    rig.run(50);
  }
  expect(ear.answers.length).toBe(31);
});

test("reads that were lost with a leader are asked of the next one at once", async () => {
  const rig = await ledBy(1);
  const { ear, ask } = beginReads(rig);
  rig.crash(1);
  let asked = 1;
  while (rig.leader === undefined) {
    ask(asked++);
    rig.run(10);
  }
  rig.run(50);
  expect(ear.answers.length).toBe(asked);
});

test("an answer to a read of a node's earlier process is not taken for one to a new read", async () => {
  const rig = await ledBy(1);
  const writer = rig.client({ endpoints: ["node-1"] });
  const written = new Ear();
  const write = (value: number): void => {
    writer.submit(caller, note(Note.Write, 1, value), patient, written, value);
    rig.runUntil(() => written.answers.at(-1)?.tag === value, `write ${value}`);
  };
  write(10);
  rig.run(100);
  const lost = new Set<MessageType>([MessageType.HeartbeatReply]);
  rig.onSend = ({ type, from, to }) => {
    const wire = `${memberOf(from)}-${memberOf(to)}`;
    const isLost = lost.has(type) && (type !== MessageType.Append || memberOf(to) === 2);
    if (isLost) rig.cut.add(wire);
    else rig.cut.delete(wire);
  };
  const linearizable = { consistency: "linearizable", timeoutMs: 10_000 } as const;
  const earlier = rig.client({ endpoints: ["node-2"] });
  earlier.query(caller, note(Note.Read, 1), linearizable, new Ear(), 0);
  rig.run(10); // The leader has the question, and no majority has confirmed it yet.
  earlier.stop();
  rig.crash(2);
  rig.start(2);
  rig.runUntil(() => rig.node(2).raft.leader !== 0, "the leader is known again");

  lost.add(MessageType.Append); // Node 2 falls behind.
  write(20);
  const reads = new Ear();
  rig.client({ endpoints: ["node-2"] }).query(caller, note(Note.Read, 1), linearizable, reads, 1);
  rig.run(10);
  lost.delete(MessageType.HeartbeatReply);
  rig.run(100); // The leader answers both questions.
  lost.clear();
  rig.runUntil(() => reads.answers.length === 1, "the read");
  expect(reads.values).toEqual([20]);
});
