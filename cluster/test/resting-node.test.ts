import { AsyncLocalStorage } from "node:async_hooks";
import { expect, onTestFinished, test, vi } from "vitest";
import { TICK_MS } from "../node/node.ts";
import { processScheduler } from "../node/process-ports.ts";
import { MessageType } from "../raft/message.ts";
import { Ear, Rig } from "./node-rig.ts";
import { Note, note } from "./state-machine-notes.ts";

const caller = { principalId: 5, roles: 1 };
/** Moments within a rest. */
const PHASES_MS = [0, 13, 26, 39, 49];

function restingCluster(phaseMs: number = 0): { rig: Rig; leaderId: number; followerId: number } {
  const rig = new Rig({ nodes: 3 });
  rig.runUntil(() => rig.leader !== undefined, "a leader");
  rig.run(1_000 + phaseMs);
  const leaderId = rig.leader!.nodeId;
  return { rig, leaderId, followerId: (leaderId % 3) + 1 };
}

test("an idle cluster sends all heartbeats, and takes turns for nothing else", () => {
  const { rig, leaderId, followerId } = restingCluster();
  const [leader, follower] = [leaderId, followerId].map((nodeId) => vi.spyOn(rig.node(nodeId), "poll"));
  let heartbeats = 0;
  rig.onSend = ({ type }) => void (heartbeats += Number(type === MessageType.Heartbeat));
  rig.run(1_000);
  expect(heartbeats).toBe(2 * 20);
  expect(follower).toHaveBeenCalledTimes(20);
  expect(leader).toHaveBeenCalledTimes(2 * 20); // One sends, one takes the replies.
});

test.each(PHASES_MS)("a resting follower campaigns at its election time-out (phase %i ms)", (phaseMs) => {
  const { rig, leaderId, followerId } = restingCluster(phaseMs);
  let heardMs = 0;
  rig.onSend = ({ type }) => {
    if (type === MessageType.Heartbeat) heardMs = rig.world.nowMs();
  };
  rig.run(100);
  const { raft } = rig.node(followerId);
  const timeoutMs = raft.core.randomizedElectionTimeoutTicks * TICK_MS;
  rig.crash(leaderId);
  rig.crash((followerId % 3) + 1);
  rig.runUntil(() => raft.leader === 0, "a campaign");
  expect(Math.abs(rig.world.nowMs() - heardMs - timeoutMs)).toBeLessThanOrEqual(TICK_MS);
});

test("a resting leader without a majority steps down within two election time-outs", () => {
  const { rig, followerId } = restingCluster();
  rig.crash(followerId);
  rig.crash((followerId % 3) + 1);
  rig.run(1_000);
  expect(rig.leader).toBeUndefined();
});

test("a stall at rest starts no election", () => {
  const { rig } = restingCluster();
  const types = new Set<number>();
  rig.onSend = ({ type }) => void types.add(type);
  rig.world.nowUs += 60_000_000;
  rig.run(2_000);
  expect(types).not.toContain(MessageType.PreVote);
});

test.each(PHASES_MS)("a service timer fires within a tick after a rest (phase %i ms)", (phaseMs) => {
  const rig = new Rig();
  const ear = new Ear();
  rig.client().submit(caller, note(Note.Remind, 42, (2_000 + phaseMs) * 1_000), { timeoutMs: 1_000 }, ear, 0);
  rig.runUntil(() => ear.answers.length === 1, "an answer");
  const { machine } = rig.node().applier;
  const deadlineUs = machine.nextDeadline;
  rig.runUntil(() => machine.nextDeadline === Infinity, "the timer");
  expect(machine.clusterTimeUs - deadlineUs).toBeLessThanOrEqual(TICK_MS * 1_000);
});

test("an idle leader lets many idempotency keys expire, and appends nothing for a few", () => {
  const rig = new Rig();
  const [client, ear] = [rig.client(), new Ear()];
  const send = (from: number, to: number): void => {
    for (let key = from; key < to; key++) {
      const hash = new Uint8Array(Uint32Array.of(key, key, 0, 0).buffer);
      const idempotency = { keyHash: hash, contentHash: hash };
      client.submit(caller, note(Note.Write, 1, 1), { timeoutMs: 1_000, idempotency }, ear, key);
    }
    rig.runUntil(() => ear.answers.length === to, "the answers");
  };
  send(0, 10);
  const { machine } = rig.node().applier;
  expect(machine.nextWakeUs).toBe(Infinity);
  send(10, 4_000);
  expect(machine.idempotency.count).toBe(4_000);
  rig.world.nowUs += 599_000_000;
  rig.run(2_000);
  expect(machine.idempotency.memoryBytes).toBe(0);
});

test.each(PHASES_MS)("a client that has rested keeps a short deadline (phase %i ms)", (phaseMs) => {
  const rig = new Rig();
  const [client, ear] = [rig.client(), new Ear()];
  rig.run(1_000 + phaseMs);
  rig.stuckDisks.add(1);
  client.submit(caller, note(Note.Write, 1, 1), { timeoutMs: 10 }, ear, 0);
  rig.run(20);
  expect(ear.answers).toHaveLength(1);
});

test("slow timers of a process fire together, whenever they began", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const momentsMs: number[] = [];
  const stops = [50, 100, 1_000].map((intervalMs) => {
    vi.advanceTimersByTime(7);
    return processScheduler.every(intervalMs, () => momentsMs.push(performance.now()));
  });
  vi.advanceTimersByTime(1_000);
  expect(momentsMs).toHaveLength(20 + 10 + 1);
  expect(new Set(momentsMs).size).toBe(20);
  for (const stop of stops) stop();
  expect(vi.getTimerCount()).toBe(0);
});

test("a timer runs outside the async context that started it", async () => {
  const contexts = new AsyncLocalStorage<string>();
  onTestFinished(() => contexts.disable());
  const context = await new Promise((resolve) => {
    onTestFinished(
      contexts.run("effect", () => processScheduler.every(1, () => resolve(contexts.getStore()))),
    );
  });
  expect(context).toBeUndefined();
});

test("a member that answers counts as caught up, even in the turn of a quorum check", () => {
  const { rig, leaderId, followerId } = restingCluster();
  const verdicts = new Set<boolean>();
  rig.onSend = () => void verdicts.add(rig.node(leaderId).raft.isCaughtUp(rig.node(followerId).raft.id, 1));
  rig.run(1_000);
  expect([...verdicts]).toEqual([true]);
});
