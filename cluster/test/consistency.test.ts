import { describe, expect, test } from "vitest";
import type { Context } from "@lockstep/domain/contract/context";
import { askMessage } from "../consistency/digest-messages.ts";
import { memberOf, raftIdOf } from "../members/member-id.ts";
import { MessageType } from "../raft/message.ts";
import { Ear, EventEar, Rig } from "./node-rig.ts";
import { Note, note, Notes, RepairedNotes } from "./state-machine-notes.ts";

const caller = { principalId: 5, roles: 1 };
const patient = { timeoutMs: 60_000 };
/** Notes under this key and above are the ones that a wrong build gets wrong. */
const TRAP = 1_000;

/** A build that answers some notes with something that is not in the log, different on each node. */
class WrongNotes extends Notes {
  constructor(private readonly digit: () => number) {
    super();
  }

  override onCommand(view: DataView, offset: number, length: number, context: Context): void {
    const isTrap =
      view.getUint16(offset + 2, true) === Note.Write && view.getUint32(offset + 8, true) >= TRAP;
    if (isTrap) this.written += this.digit();
    super.onCommand(view, offset, length, context);
  }
}

/** Nodes of which some have a wrong build. @param digits by node number: what they add to what they answer */
function rigWith(digits: Readonly<Record<number, () => number>>, nodes = 3): Rig {
  return new Rig({
    nodes,
    services: (nodeId) => [digits[nodeId] === undefined ? new Notes() : new WrongNotes(digits[nodeId])],
  });
}

function write(rig: Rig, ear: Ear, client: ReturnType<Rig["client"]>, keys: readonly number[]): void {
  const wanted = ear.answers.length + keys.length;
  for (const key of keys) client.submit(caller, note(Note.Write, key, key), patient, ear, key);
  rig.runUntil(() => ear.answers.length === wanted, `${wanted} answers`);
}

const range = (from: number, count: number): number[] => Array.from({ length: count }, (_, at) => from + at);

function quarantineOf(rig: Rig, nodeId: number): string | undefined {
  return rig.node(nodeId).nodeState.quarantine?.text;
}

/** Makes this node the leader. */
function lead(rig: Rig, nodeId: number): void {
  rig.runUntil(() => rig.leader !== undefined, "a leader");
  rig.run(500);
  if (rig.leader!.nodeId !== nodeId) void rig.leader!.leadershipTransfer.handOver(nodeId);
  rig.runUntil(() => rig.leader?.nodeId === nodeId, "the wished for leader");
}

test("nodes that do the same are never in quarantine", () => {
  const rig = rigWith({});
  const ear = new Ear();
  const client = rig.client();
  write(rig, ear, client, range(TRAP, 50));
  rig.run(2_000);
  for (const nodeId of [1, 2, 3]) {
    expect(rig.node(nodeId).report.status()).toMatchObject({ quarantine: undefined, halted: undefined });
  }
});

test("a follower with a wrong build quarantines itself and names the first command, and the others go on", () => {
  const rig = rigWith({ 1: () => 1 });
  lead(rig, 2);
  const ear = new Ear();
  const client = rig.client();
  write(rig, ear, client, range(0, 20));
  write(rig, ear, client, [...range(20, 13), TRAP, ...range(50, 10)]);
  const { position } = ear.answers.find(({ tag }) => tag === TRAP)!;
  rig.runUntil(() => rig.node(1).nodeState.quarantine?.position !== undefined, "the quarantine");
  expect(rig.node(1).nodeState.quarantine!.position).toBe(position);
  expect(quarantineOf(rig, 1)).toContain(`position ${position} `);
  expect(quarantineOf(rig, 1)).toContain("node 2 and node 3");
  expect(quarantineOf(rig, 1)).toContain("schema 9, template 1 of principal 5");
  const appliedIndex = rig.node(1).nodeState.appliedIndex;
  write(rig, ear, client, range(200, 10));
  rig.run(200);
  // It stores and acknowledges, and keeps the state for the post-mortem.
  expect(rig.node(1).raft.commitIndex).toBe(rig.node(2).raft.commitIndex);
  expect(rig.node(1).nodeState.appliedIndex).toBe(appliedIndex);
  expect(rig.nodes.get(1)!.log.highWater.index).toBeGreaterThan(appliedIndex);
  for (const nodeId of [2, 3]) expect(quarantineOf(rig, nodeId)).toBeUndefined();
});

test("the leader is not asked to replay its log for a wrong node while another one can", () => {
  const rig = rigWith({ 1: () => 1 });
  lead(rig, 3);
  const asked = new Set<number>();
  rig.onSend = ({ type, to }) => {
    if (type === MessageType.DigestAsk) asked.add(memberOf(to));
  };
  const ear = new Ear();
  write(rig, ear, rig.client(), [...range(0, 5), TRAP, ...range(20, 5)]);
  rig.runUntil(() => rig.node(1).nodeState.quarantine?.position !== undefined, "the quarantine");
  expect([...asked]).toEqual([2]);
});

test("a leader with a wrong build hands over, and the others answer its open commands", () => {
  const rig = rigWith({ 2: () => 3 });
  lead(rig, 2);
  const ear = new Ear();
  const client = rig.client();
  write(rig, ear, client, range(0, 5));
  write(rig, ear, client, [TRAP]);
  rig.runUntil(() => quarantineOf(rig, 2) !== undefined, "the quarantine");
  const before = ear.answers.length;
  write(rig, ear, client, range(100, 5));
  expect(rig.leader!.nodeId).not.toBe(2);
  expect(ear.outcomes.slice(before)).toEqual(range(0, 5).map(() => "Replied"));
  // Another one is elected, by its vote.
  const third = [1, 3].find((nodeId) => nodeId !== rig.leader!.nodeId)!;
  rig.run(500);
  rig.crash(rig.leader!.nodeId);
  rig.runUntil(() => rig.leader?.nodeId === third, "a leader by its vote");
});

test("a quarantined node sends batches that no other remaining node has to another node, which leads", () => {
  const rig = rigWith({ 1: () => 1 });
  lead(rig, 2);
  const ear = new Ear();
  const client = rig.client();
  write(rig, ear, client, [TRAP]);
  rig.runUntil(() => quarantineOf(rig, 1) !== undefined, "the quarantine");
  rig.cut.add("2-3");
  write(rig, ear, client, range(0, 5));
  rig.crash(2);
  rig.cut.clear();
  write(rig, ear, client, range(10, 5));
  expect(rig.leader!.nodeId).toBe(3);
  expect(ear.values.slice(1)).toEqual(range(2, 10));
});

test("a quarantined leader offers no snapshot", () => {
  const rig = new Rig({
    nodes: 5,
    snapshotPolicy: { commands: 10 },
    services: (nodeId) => [nodeId === 1 ? new WrongNotes(() => 1) : new Notes()],
  });
  lead(rig, 2);
  const ear = new Ear();
  const client = rig.client();
  rig.crash(4);
  for (const key of range(0, 40)) write(rig, ear, client, [key]);
  write(rig, ear, client, range(TRAP, 10));
  rig.runUntil(() => quarantineOf(rig, 1) !== undefined, "the quarantine");
  rig.cut.add("2-3");
  write(rig, ear, client, range(0, 5)); // Of the next three, only node 1 has them.
  rig.crash(2);
  rig.crash(5);
  rig.cut.clear();
  rig.start(4);
  write(rig, ear, client, range(10, 5));
  rig.run(2_000);
  expect(rig.node(4).applier.machine.stateHash()).toBe(rig.node(3).applier.machine.stateHash());
});

test("a quarantined node closes its clients' connections, and they find another node", () => {
  const rig = rigWith({ 1: () => 1 });
  lead(rig, 3);
  const ear = new Ear();
  const client = rig.client({ endpoints: ["node-3"], readEndpoints: ["node-1", "node-2"] });
  const events = new EventEar();
  client.subscribe(undefined, events);
  write(rig, ear, client, range(0, 5));
  rig.run(100);
  write(rig, ear, client, [TRAP]);
  rig.runUntil(() => quarantineOf(rig, 1) !== undefined, "the quarantine");
  rig.run(1_000);
  const seen = events.places.length;
  write(rig, ear, client, range(10, 5));
  rig.run(500);
  expect(events.places.length).toBe(seen + 5);
  expect(client.lastError).toContain("Quarantined: QUARANTINED");
  const read = new Ear();
  client.query(caller, note(Note.Read, 12), { consistency: "local", timeoutMs: 5_000 }, read, 1);
  rig.runUntil(() => read.answers.length === 1, "an answer");
  expect(read.answers[0]).toMatchObject({ outcome: "Replied", value: 12 });
});

test("a quarantine survives a restart and ends with a new disk, under a new incarnation", () => {
  let isWrong = true;
  const rig = rigWith({ 1: () => (isWrong ? 1 : 0) });
  lead(rig, 2);
  const ear = new Ear();
  const client = rig.client();
  write(rig, ear, client, [1, TRAP]);
  rig.runUntil(() => rig.node(1).nodeState.quarantine?.position !== undefined, "the quarantine");
  const text = quarantineOf(rig, 1);
  rig.crash(1);
  rig.start(1);
  rig.run(1_000);
  expect(quarantineOf(rig, 1)).toBe(text);
  rig.crash(1);
  rig.wipe(1);
  isWrong = false;
  rig.start(1);
  rig.runUntil(() => rig.node(1).report.status().role === "follower", "a voter again");
  write(rig, ear, client, [TRAP + 1]);
  rig.run(500);
  expect(quarantineOf(rig, 1)).toBeUndefined();
  expect(rig.node(1).applier.machine.stateHash()).toBe(rig.node(2).applier.machine.stateHash());
});

test("a quarantined node stops without waiting for the batches that it will never apply", () => {
  const rig = rigWith({ 1: () => 1 });
  lead(rig, 2);
  const ear = new Ear();
  const client = rig.client();
  write(rig, ear, client, [TRAP]);
  rig.runUntil(() => quarantineOf(rig, 1) !== undefined, "the quarantine");
  write(rig, ear, client, [1]);
  rig.run(100);
  let isStopped = false;
  rig.node(1).beginStop(5_000, () => (isStopped = true));
  rig.run(100);
  expect(isStopped).toBe(true);
});

test("a leader whose handler alone fails hands over to a node that applied the command", () => {
  const rig = new Rig({ nodes: 3, services: (nodeId) => [nodeId === 2 ? new Notes() : new RepairedNotes()] });
  lead(rig, 2);
  const ear = new Ear();
  const client = rig.client();
  write(rig, ear, client, range(0, 5));
  client.submit(caller, note(Note.Fail, 66, 0), patient, ear, 66);
  rig.runUntil(() => rig.leader !== undefined && rig.leader.nodeId !== 2, "another leader", 5_000);
  write(rig, ear, client, range(10, 5));
  expect(ear.outcomes.slice(-5)).toEqual(range(0, 5).map(() => "Replied"));
  // It is not elected again, though it votes.
  const third = [1, 3].find((nodeId) => nodeId !== rig.leader!.nodeId)!;
  rig.run(500);
  rig.crash(rig.leader!.nodeId);
  rig.runUntil(() => rig.leader?.nodeId === third, "a leader by its vote");
});

test("a node that restarts into a halt has the digest of the last whole batch, as the others do", () => {
  const rig = rigWith({});
  lead(rig, 2);
  const ear = new Ear();
  const client = rig.client();
  client.submit(caller, note(Note.Remind, 1, 1e9), patient, ear, 1);
  rig.runUntil(() => ear.answers.length === 1, "the timer");
  client.submit(caller, note(Note.CancelReminder, 1), patient, ear, 2);
  client.submit(caller, note(Note.Fail, 66, 0), patient, ear, 3);
  rig.run(500);
  rig.crash(1);
  rig.start(1);
  rig.run(3_000);
  const [restarted, other] = [rig.node(1).applier, rig.node(2).applier];
  expect(restarted.machine.halt).toBeDefined();
  const { appliedIndex } = other.machine;
  expect(restarted.digests.at(appliedIndex)).toEqual(other.digests.at(appliedIndex));
  expect(quarantineOf(rig, 1)).toBeUndefined();
});

describe("without a majority", () => {
  test("two nodes of two that differ both halt their apply", () => {
    const rig = rigWith({ 1: () => 1 }, 2);
    const ear = new Ear();
    const client = rig.client();
    write(rig, ear, client, range(0, 3));
    client.submit(caller, note(Note.Write, TRAP, 0), patient, ear, TRAP);
    const isHalted = (nodeId: number): boolean => rig.node(nodeId).nodeState.haltedReason !== undefined;
    rig.runUntil(() => isHalted(1) && isHalted(2), "both halted");
    expect(rig.node(1).nodeState.haltedReason).toMatch(
      /HALTED: .* none has a majority .*node 1 against node 2/,
    );
    for (const nodeId of [1, 2]) expect(quarantineOf(rig, nodeId)).toBeUndefined();
  });

  test("three that all differ halt", () => {
    const rig = rigWith({ 1: () => 1, 2: () => 2 });
    const ear = new Ear();
    rig.client().submit(caller, note(Note.Write, TRAP, 0), patient, ear, TRAP);
    rig.runUntil(
      () => [1, 2, 3].every((nodeId) => rig.node(nodeId).nodeState.haltedReason !== undefined),
      "all halted",
    );
    expect(rig.node(3).nodeState.haltedReason).toContain("node 1 against node 2 against node 3");
  });

  test("two of three that differ wait for the third, which decides", () => {
    const rig = rigWith({ 1: () => 1 });
    lead(rig, 2);
    const ear = new Ear();
    const client = rig.client();
    write(rig, ear, client, range(0, 3));
    rig.crash(3);
    write(rig, ear, client, [TRAP]);
    const isHalted = (nodeId: number): boolean =>
      rig.node(nodeId).nodeState.haltedReason?.startsWith("HALTED") === true;
    rig.runUntil(() => isHalted(1) && isHalted(2), "both halted");
    rig.start(3);
    rig.runUntil(() => quarantineOf(rig, 1) !== undefined, "the verdict");
    rig.runUntil(() => rig.node(2).nodeState.haltedReason === undefined, "the other goes on");
    write(rig, ear, client, range(10, 3));
    expect(ear.values.slice(-3)).toEqual([5, 6, 7]);
  });
});

test("a difference that a replay of the log does not explain is named by its batch", () => {
  // The wrong digit appears once, and not in a replay.
  let isFirst = true;
  const rig = rigWith({ 1: () => (isFirst ? ((isFirst = false), 1) : 0) });
  lead(rig, 2);
  const ear = new Ear();
  const client = rig.client();
  write(rig, ear, client, range(0, 3));
  write(rig, ear, client, [TRAP]);
  rig.runUntil(() => quarantineOf(rig, 1)?.includes("replay") === true, "the verdict");
  expect(rig.node(1).nodeState.quarantine!.position).toBeUndefined();
  expect(quarantineOf(rig, 1)).toMatch(/something other than the log affected positions \d+ to \d+/);
});

test("a batch that another node asks about is not looked at any further when the log is trimmed behind it", () => {
  const rig = new Rig({ nodes: 2, manualSnapshots: true, snapshotPolicy: { commands: 20 } });
  const ear = new Ear();
  const client = rig.client();
  const large = new Uint8Array(60_000); // A slice of the replay ends after five of them.
  large.set(note(Note.Write, 1, 1));
  const { log, snapshots, node } = rig.nodes.get(1)!;
  const writeUpTo = (count: number): void => {
    while (ear.answers.length < count) {
      const wanted = ear.answers.length + 1;
      client.submit(caller, large, patient, ear, wanted);
      rig.runUntil(() => ear.answers.length === wanted, "an answer");
    }
  };
  writeUpTo(25);
  snapshots.complete();
  writeUpTo(45);
  expect(log.firstIndex).toBe(1);
  node.inbox.onMessage(askMessage(raftIdOf(2, 1), 1, { index: 15, position: 12 }), rig.world.wallUs());
  snapshots.complete(); // The second one: what is before the first may go.
  rig.run(100);
  expect(log.firstIndex).toBeGreaterThan(15);
  writeUpTo(46);
});
