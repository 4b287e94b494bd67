import { expect, test } from "vitest";
import { latenciesBetween, STAGES, StageLatencies } from "../node/watches/stage-latencies.ts";
import { Ear, Rig } from "./node-rig.ts";
import { Note, note } from "./state-machine-notes.ts";

test("each stage of a batch counts for all of its commands, from the moment that it began", () => {
  const stages = new StageLatencies();
  stages.reset(7);
  expect(stages.isWaiting).toBe(false);
  stages.onHanded(8, 501, 100, 1_000, 1_050, 1_060);
  stages.onHanded(9, 601, 1, 1_055, 1_060, 1_070);
  expect(stages.isWaiting).toBe(true);
  stages.onAppended(8, 1_160);
  stages.onReplicated(9, 1_260);
  stages.onCommitted(8, 1_300);
  stages.onApplied(9, 1_310); // Only what is committed counts.
  stages.onSent(1_330);
  const figures = Object.fromEntries(stages.summary().map((one) => [one.stage, one]));
  expect(Object.keys(figures)).toEqual([...STAGES]);
  expect(figures["ingress"]).toMatchObject({ count: 101, maxUs: 50, meanUs: (100 * 50 + 5) / 101 });
  expect(figures["append"]).toMatchObject({ count: 100, meanUs: 100 });
  expect(figures["replicate"]).toMatchObject({ count: 101, maxUs: 200 });
  expect(figures["commit"]).toMatchObject({ count: 100, meanUs: 240 });
  expect(figures["apply"]).toMatchObject({ count: 100, meanUs: 10 });
  expect(figures["egress"]).toMatchObject({ count: 100, meanUs: 20 });
  expect(figures["total"]).toMatchObject({ count: 100, meanUs: 330, maxUs: 330 });
  const first = {
    ingress: 50,
    sequence: 10,
    append: 100,
    replicate: 200,
    commit: 240,
    apply: 10,
    egress: 20,
  };
  for (const position of [501, 600]) expect(stages.stagesAt(position)).toEqual({ ...first, total: 330 });
  expect(stages.stagesAt(601)).toEqual({ ingress: 5, sequence: 10, replicate: 190 });
  for (const position of [500, 602]) expect(stages.stagesAt(position)).toEqual({});
  expect(stages.isWaiting).toBe(true);
  stages.onAppended(9, 1_400);
  stages.onCommitted(9, 1_400);
  stages.onApplied(9, 1_400);
  stages.onSent(1_400);
  expect(stages.isWaiting).toBe(false);
  expect(stages.summary().find(({ stage }) => stage === "total")!.count).toBe(101);
});

test("quantiles are an eighth too high at most, and counts below powers of two are exact", () => {
  const stages = new StageLatencies();
  stages.reset(0);
  const times = Array.from({ length: 1_000 }, (_, nth) => 1 + nth * 13);
  times.forEach((us, nth) => stages.onHanded(nth + 1, nth + 1, 1, 0, us, us));
  const { p50Us, p99Us, maxUs, belowPowersOfTwo } = stages.summary()[0]!;
  for (const [found, exact] of [
    [p50Us, times[499]!],
    [p99Us, times[989]!],
  ] as const) {
    expect(found).toBeGreaterThanOrEqual(exact);
    expect(found).toBeLessThanOrEqual(exact * 1.13);
  }
  expect(maxUs).toBe(times.at(-1));
  expect(belowPowersOfTwo[9]).toBe(times.filter((us) => us < 1_024).length);
});

test("a second reading has the latencies since the first one", () => {
  const stages = new StageLatencies();
  stages.reset(0);
  stages.onHanded(1, 1, 50, 0, 9_000, 9_000);
  const before = stages.summary();
  expect(latenciesBetween(before, stages.summary())).toEqual([]);
  stages.onHanded(2, 51, 10, 0, 100, 100);
  stages.onHanded(3, 61, 30, 0, 200, 200);
  const [ingress] = latenciesBetween(before, stages.summary());
  expect(ingress).toMatchObject({ stage: "ingress", count: 40, p50Us: 208, maxUs: 208 });
  expect(ingress!.meanUs).toBeCloseTo(175);
  expect(latenciesBetween([], before)).toEqual(before);
  expect(latenciesBetween(stages.summary(), before)).toEqual(before); // Another node.
});

test("batches of an earlier leader, or after the end of the lead, are not counted", () => {
  const stages = new StageLatencies();
  stages.reset(0);
  stages.onHanded(1, 1, 5, 0, 1, 2);
  stages.reset(3);
  stages.onCommitted(4, 10);
  stages.onApplied(4, 10);
  stages.onSent(10);
  expect(stages.summary().map(({ stage }) => stage)).toEqual(["ingress", "sequence"]);
  expect(stages.stagesAt(1)).toEqual({}); // Another leader may have given the position to another command.
});

test("a batch has none of the stages of the older one whose place it takes", () => {
  const stages = new StageLatencies();
  stages.reset(0);
  stages.onHanded(1, 1, 1, 0, 1, 2);
  stages.onAppended(1, 9);
  stages.onHanded(257, 257, 1, 10, 13, 17);
  expect([stages.stagesAt(1), stages.stagesAt(257)]).toEqual([{}, { ingress: 3, sequence: 4 }]);
});

test("a leader of three finds the time that its followers' disks took, and followers count nothing", () => {
  const rig = new Rig({ nodes: 3 });
  const client = rig.client();
  const ear = new Ear();
  rig.runUntil(() => rig.leader !== undefined, "a leader");
  client.submit({ principalId: 5, roles: 1 }, note(Note.Write), { timeoutMs: 10_000 }, new Ear(), 0);
  rig.run(500); // The session is open.
  const before = rig.leader!.stages.summary();
  const followerIds = [1, 2, 3].filter((nodeId) => nodeId !== rig.leader!.nodeId);
  for (const nodeId of followerIds) rig.stuckDisks.add(nodeId);
  const beganUs = rig.world.nowUs;
  for (let key = 1; key <= 20; key++) {
    client.submit({ principalId: 5, roles: 1 }, note(Note.Write, key, key), { timeoutMs: 10_000 }, ear, key);
  }
  rig.run(7);
  rig.stuckDisks.clear();
  rig.runUntil(() => ear.answers.length === 20, "all answers");
  const tookUs = rig.world.nowUs - beganUs;
  expect(tookUs).toBeGreaterThanOrEqual(7_000);
  const { stages } = rig.leader!;
  const waitedUs = { replicate: tookUs, commit: tookUs, total: tookUs };
  const spentUs = { ingress: 0, sequence: 0, append: 0, apply: 0, egress: 0, ...waitedUs };
  expect(latenciesBetween(before, stages.summary())).toMatchObject(
    STAGES.map((stage) => ({ stage, count: 20, meanUs: expect.closeTo(spentUs[stage]) })),
  );
  for (const { position } of ear.answers) expect(stages.stagesAt(position)).toEqual(spentUs);
  for (const nodeId of followerIds) expect(rig.node(nodeId).stages.summary()).toEqual([]);
});
