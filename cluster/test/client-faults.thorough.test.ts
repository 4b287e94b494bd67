import { expect, test } from "vitest";
import { Ear, EventEar, Rig } from "./node-rig.ts";
import { Note, note } from "./state-machine-notes.ts";

const caller = { principalId: 5, roles: 1 };
const patient = { timeoutMs: 600_000 };

/** A small generator of its own, so that what a test does does not depend on what the nodes draw. */
function dice(seed: number): (bound: number) => number {
  let state = seed;
  return (bound) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 4_294_967_296) * bound);
  };
}

function hangUp(rig: Rig, nodeId: number): void {
  for (const client of rig.node(nodeId).ingress.clients) client.connection.destroy();
}

/** One thing that goes wrong, or right again. @returns whether a node died */
function disturb(rig: Rig, draw: (bound: number) => number): boolean {
  const victim = 1 + draw(3);
  const down = [...rig.nodes].filter(([, node]) => !node.isUp).map(([id]) => id);
  switch (draw(12)) {
    case 0:
      if (down.length > 0) return false;
      rig.crash(rig.leader?.nodeId ?? victim);
      return true;
    case 1:
      for (const id of down) rig.start(id);
      return false;
    case 2:
      if (rig.nodes.get(victim)!.isUp) hangUp(rig, victim);
      return false;
    case 3:
      if (rig.stuckDisks.size === 0) rig.stuckDisks.add(victim);
      else rig.stuckDisks.clear();
      return false;
    case 4:
      for (const other of [1, 2, 3]) {
        rig.cut.add(`${victim}-${other}`);
        rig.cut.add(`${other}-${victim}`);
      }
      return false;
    case 5:
    case 6:
      rig.cut.clear();
      return false;
  }
  return false;
}

function heal(rig: Rig): void {
  rig.cut.clear();
  rig.stuckDisks.clear();
  for (const [id, node] of rig.nodes) if (!node.isUp) rig.start(id);
}

test.each([1, 2, 3, 4, 5, 6])(
  "every command is applied exactly once and in order, whatever dies meanwhile (seed %i)",
  (seed) => {
    const rig = new Rig({ nodes: 3 });
    const draw = dice(seed);
    const client = rig.client({ sessionTimeoutMs: 600_000 });
    const ear = new Ear();
    const events = new EventEar();
    client.subscribe({ position: 0, step: 65_535 }, events);
    let given = 0;
    let crashes = 0;
    for (let turn = 0; turn < 250; turn++) {
      for (let burst = draw(8); burst > 0; burst--) {
        client.submit(caller, note(Note.Write, given, 1), patient, ear, given++);
      }
      rig.run(1 + draw(20));
      if (disturb(rig, draw)) crashes++;
    }
    heal(rig);
    rig.runUntil(() => ear.answers.length === given, "all answers", 60_000);
    expect(crashes).toBeGreaterThan(2);
    expect(new Set(ear.outcomes)).toEqual(new Set(["Replied"]));
    expect(ear.values).toEqual(Array.from({ length: given }, (_, nth) => nth + 1));

    rig.runUntil(
      () => new Set([...rig.nodes.values()].map(({ node }) => node.nodeState.appliedPosition)).size === 1,
      "all have applied the same",
    );
    rig.run(3_000);
    const digests = new Set([...rig.nodes.values()].map(({ node }) => node.report.status().outputDigest));
    expect(digests.size).toBe(1);
    // Received over all reconnects, each once and in order: session events, then one per command.
    expect(events.resyncs).toEqual([]);
    const written = events.firstNumbers.slice(-given);
    expect(written).toEqual(Array.from({ length: given }, (_, nth) => nth));
    expect(new Set(events.places).size).toBe(events.places.length);
  },
);

const totals = new Map<string, number>();

test.each([11, 12, 13, 14, 15])(
  "a command with a short deadline is applied once if replied, never if refused, at most once if unknown (seed %i)",
  (seed) => {
    const rig = new Rig({ nodes: 3 });
    const draw = dice(seed);
    const ear = new Ear();
    const clients = [1, 2].map(() => rig.client({ sessionTimeoutMs: 2_000 }));
    let given = 0;
    for (let turn = 0; turn < 250; turn++) {
      for (const client of clients) {
        for (let burst = draw(6); burst > 0; burst--) {
          const template = draw(10) === 0 ? 99 : Note.Write;
          const timeoutMs = 5 + draw(8) * draw(100);
          client.submit(caller, note(template, 1_000_000 + given, given), { timeoutMs }, ear, given++);
        }
      }
      rig.run(1 + draw(40));
      if (draw(4) === 0) disturb(rig, draw);
    }
    heal(rig);
    rig.runUntil(() => ear.answers.length === given, "all answers", 60_000);
    rig.run(5_000);
    const events = new EventEar();
    rig.client().subscribe({ position: 0, step: 65_535 }, events);
    rig.run(100);

    const timesWritten = new Map<number, number>();
    for (const number of events.firstNumbers) {
      if (number >= 1_000_000) timesWritten.set(number, (timesWritten.get(number) ?? 0) + 1);
    }
    const seen = new Map<string, number>();
    const untrue: object[] = [];
    for (const answer of ear.answers) {
      const times = timesWritten.get(1_000_000 + answer.tag) ?? 0;
      seen.set(answer.outcome, (seen.get(answer.outcome) ?? 0) + 1);
      const isTrue =
        answer.outcome === "Replied" ? times === 1 : answer.outcome === "Unknown" ? times <= 1 : times === 0;
      if (!isTrue) untrue.push({ ...answer, times });
    }
    expect(untrue).toEqual([]);
    const repliedValues = ear.answers
      .filter(({ outcome }) => outcome === "Replied")
      .map(({ value }) => value);
    expect(new Set(repliedValues).size).toBe(repliedValues.length); // No client got another one's answer.
    for (const [outcome, count] of seen) totals.set(outcome, (totals.get(outcome) ?? 0) + count);
  },
);

test("commands with short deadlines met every outcome", () => {
  const met = [...totals].filter(([, count]) => count > 50).map(([outcome]) => outcome);
  expect(met).toEqual(expect.arrayContaining(["Replied", "Unknown", "NoLeader", "Invalid"]));
});
