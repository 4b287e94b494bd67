import { expect, test } from "vitest";
import { AssertionError } from "../assert.ts";
import { raftIdOf } from "../members/member-id.ts";
import { Ear, Rig } from "./node-rig.ts";
import { Note, note } from "./state-machine-notes.ts";

const caller = { principalId: 5, roles: 1 };

function ledRig(): Rig {
  const rig = new Rig({ nodes: 3 });
  rig.runUntil(() => rig.leader !== undefined, "a leader");
  rig.run(200);
  return rig;
}

test("a lost majority is named with the missing voters and what helps, until it is back", () => {
  const rig = ledRig();
  for (const lost of [2, 3]) {
    rig.crash(lost);
    rig.node(1).inbox.onClosed(lost);
  }
  rig.run(8_000);
  const { majorityLoss } = rig.node(1).report.status();
  expect(majorityLoss).toMatch(/2 of 3 voters are needed.* no answer from node 2, 3\. Start the nodes/);
  expect(rig.nodes.get(1)!.lines).toContain(majorityLoss);
  rig.start(2);
  rig.runUntil(() => rig.leader !== undefined, "a leader");
  rig.run(100);
  expect(rig.node(1).report.status().majorityLoss).toBeUndefined();
});

test("a majority whose disks are empty again is named with restore and recovery", () => {
  const rig = ledRig();
  for (const lost of [2, 3]) {
    rig.crash(lost);
    rig.node(1).inbox.onClosed(lost);
    rig.wipe(lost);
    rig.start(lost);
  }
  rig.run(8_000);
  expect(rig.node(1).report.status().majorityLoss).toMatch(
    /data lost on node 2, 3\. .*recover --force-single/,
  );
});

test("a clock that is wrong is measured against the others, and reported", () => {
  const rig = ledRig();
  rig.wallErrorsUs.set(2, 600_000_000);
  rig.run(2_500);
  const offsets = [1, 2, 3].map((nodeId) => rig.node(nodeId).report.status().clockOffsetMs!);
  expect(offsets.map((offset) => Math.round(offset / 1_000))).toEqual([0, 600, 0]);
  expect(rig.nodes.get(2)!.lines.join()).toContain("this machine's clock is wrong");
  expect(rig.nodes.get(1)!.lines.join()).not.toContain("this machine's clock is wrong");
});

const problemOf = (rig: Rig, name: string): string | undefined =>
  rig.leader!.report.status().failingTasks!.find(({ task }) => task === name)?.problem;

test("a slow clock on the leader is blamed on the leader, also by the followers", () => {
  const rig = ledRig();
  rig.wallErrorsUs.set(1, -600_000_000);
  rig.run(5_000);
  const offsets = [1, 2, 3].map((nodeId) => rig.node(nodeId).report.status().clockOffsetMs);
  expect(offsets).toEqual([-600_000, 0, 0]);
  expect(problemOf(rig, "clock")).toBeUndefined();
});

test("a single node that once ran with next year's date says that cluster time is ahead", () => {
  const rig = new Rig();
  rig.wallErrorsUs.set(1, 365 * 86_400_000_000);
  rig.runUntil(() => rig.leader !== undefined, "a leader");
  rig.run(100);
  rig.client().submit(caller, note(Note.Write, 1, 1), { timeoutMs: 1_000 }, new Ear(), 1);
  rig.run(100);
  expect(problemOf(rig, "clock")).toBeUndefined();
  rig.crash(1);
  rig.wallErrorsUs.clear();
  rig.start(1);
  rig.run(100);
  expect(problemOf(rig, "clock")).toMatch(/cluster time is ahead .* node 1 is 365 days behind/);
});

test("a disk that needs 300 ms for each sync is named until it is quick again", () => {
  const rig = ledRig();
  const client = rig.client();
  const write = (syncMs: number): string | undefined => {
    rig.stuckDisks.add(1);
    client.submit(caller, note(Note.Write, 1, 1), { timeoutMs: 9_000 }, new Ear(), 1);
    rig.run(syncMs);
    rig.stuckDisks.clear();
    rig.run(1_000);
    return rig.node(1).syncWatch.problem;
  };
  expect([write(5), write(300)]).toEqual([undefined, undefined]);
  expect(write(300)).toMatch(/the disk is slow: a write of the log waited [23]\d0 ms/);
  expect(write(5)).toBeUndefined();
});

test("no healthy member is ever called silent, whenever the leader checks its quorum", () => {
  const rig = ledRig();
  for (let ms = 0; ms < 1_500; ms++) {
    rig.run(1);
    expect(rig.leader!.members.membership.status().map(({ isActive }) => isActive)).toEqual([
      true,
      true,
      true,
    ]);
  }
});

test("elections, votes and lost leadership are logged with term and reason", () => {
  const rig = ledRig();
  const first = rig.leader!;
  const { term } = first.raft;
  const successorId = first.nodeId === 3 ? 1 : 3;
  first.raft.transferLeadership(raftIdOf(successorId, 1));
  rig.runUntil(() => rig.leader?.nodeId === successorId, "the successor leads");
  rig.run(100);
  const logged = (nodeId: number): unknown[] => {
    const { lines, facts } = rig.nodes.get(nodeId)!;
    return lines.map((line, i) => ({ line, ...facts[i] }));
  };
  const reason = "no message from a leader within the election timeout";
  expect(logged(first.nodeId)).toEqual(
    expect.arrayContaining([
      { line: "election started: this node asks for votes", term, reason },
      { line: "election won: this node leads", term, reason: "a majority of the voters granted its vote" },
      { line: "leadership lost", term: term + 1, reason: `leadership transferred to node ${successorId}` },
      { line: "vote granted", term: term + 1, candidateId: successorId, reason: "its log is complete" },
    ]),
  );
  expect(logged(successorId)).toContainEqual({
    line: "election started: this node asks for votes",
    term: term + 1,
    reason: "the leader transfers its leadership to this node",
  });
});

test("a failed assertion ends the node, and is logged with term, index and position", () => {
  const rig = ledRig();
  const { machine } = rig.node(1).applier;
  const { appliedIndex, appliedPosition } = machine;
  machine.appliedIndex = appliedIndex - 1; // As a bug would leave it.
  rig
    .client()
    .submit({ principalId: 1, roles: 1 }, note(Note.Write, 1, 1), { timeoutMs: 1_000 }, new Ear(), 1);
  expect(() => rig.run(200)).toThrow(AssertionError);
  expect(rig.nodes.get(1)!.facts.at(-1)).toMatchObject({
    term: rig.node(1).raft.term,
    index: appliedIndex - 1,
    position: appliedPosition,
    stack: expect.stringMatching(/state-machine\.[jt]s/) as string,
  });
});
