import { expect, test } from "vitest";
import type { SubmitOptions } from "@lockstep/domain/contract/cluster-port";
import { SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";
import { Ear, Rig } from "./node-rig.ts";
import { Note, note, NOTES_SCHEMA_ID, REFUSED } from "./state-machine-notes.ts";

/** Watches a node. @returns a function that reads its counts */
function watch(rig: Rig, nodeId: number) {
  const { traffic } = rig.node(nodeId);
  const writes = traffic.watchCommand(NOTES_SCHEMA_ID, Note.Write);
  const refusals = traffic.watchCommand(NOTES_SCHEMA_ID, Note.Refuse);
  const events = traffic.watchEvent(NOTES_SCHEMA_ID, Note.Written);
  const keys = traffic.watchEvent(NOTES_SCHEMA_ID, Note.Written, (view, at) => view.getUint32(at + 8, true));
  return () => ({
    commands: [writes.count, refusals.count, traffic.otherCommands.count],
    rejections: [...writes.rejections.values(), ...refusals.rejections.values()],
    events: [events.count, keys.count],
  });
}

const NOTHING = { commands: [0, 0, 0], rejections: [], events: [0, 0] };

/** Sends the commands in one frame, and waits until all nodes have applied them. */
function send(rig: Rig, messages: readonly Uint8Array[], options: Partial<SubmitOptions> = {}): void {
  const [client, ear] = [rig.client(), new Ear()];
  for (const message of messages) {
    client.submit({ principalId: 5, roles: 1 }, message, { timeoutMs: 10_000, ...options }, ear, 0);
  }
  rig.runUntil(() => ear.answers.length === messages.length, "all answers");
  rig.run(200);
}

test("the leader alone counts commands, rejections and events, without the cluster's own commands", () => {
  const rig = new Rig({ nodes: 3 });
  const counts = [1, 2, 3].map((nodeId) => watch(rig, nodeId));
  rig.runUntil(() => rig.leader !== undefined, "a leader");
  send(rig, [
    note(Note.Write, 3),
    note(Note.Refuse),
    note(Note.NextId),
    note(Note.Refuse),
    note(Note.Write, 4),
  ]);
  const [ofLeader] = counts.splice(rig.leader!.nodeId - 1, 1);
  expect(ofLeader()).toEqual({
    commands: [2, 2, 1],
    rejections: [{ schemaId: NOTES_SCHEMA_ID, code: REFUSED, count: 2 }],
    events: [2, 7],
  });
  expect(counts.map((read) => read())).toEqual([NOTHING, NOTHING]);
});

test("a retry is not counted again, and a reused key is a rejection by the cluster", () => {
  const rig = new Rig();
  const counts = watch(rig, 1);
  const keyHash = new Uint8Array(16).fill(1);
  for (const content of [1, 1, 2]) {
    const idempotency = { keyHash, contentHash: new Uint8Array(16).fill(content) };
    send(rig, [note(Note.Write, content)], { idempotency });
  }
  expect(counts()).toEqual({
    commands: [2, 0, 0],
    rejections: [{ schemaId: 0, code: SystemRejection.IDEMPOTENCY_CONFLICT, count: 1 }],
    events: [1, 1],
  });
});

test("a leader that applies its log again after a restart counts only new commands", () => {
  const rig = new Rig({ isMarkStuck: true }); // So the log is applied after the election, and not in the recovery.
  send(rig, [note(Note.Write, 1), note(Note.Refuse)]);
  const { appliedPosition } = rig.node().applier.machine;
  rig.crash(1);
  rig.start(1);
  const counts = watch(rig, 1);
  expect(rig.node().applier.machine.appliedPosition).toBeLessThan(appliedPosition);
  rig.runUntil(() => rig.node().applier.machine.appliedPosition >= appliedPosition, "the replay");
  expect(counts()).toEqual(NOTHING);
  send(rig, [note(Note.Write, 9)]);
  expect(counts()).toEqual({ commands: [1, 0, 0], rejections: [], events: [1, 9] });
});
