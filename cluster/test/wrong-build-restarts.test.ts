import { Random } from "@lockstep/test-kit/drawing/random";
import { TEST_SEED } from "@lockstep/test-kit/seed";
import { describe, expect, test } from "vitest";
import type { Context } from "@lockstep/domain/contract/context";
import { Ear, Rig } from "./node-rig.ts";
import { caller, patient } from "./noted-cluster.ts";
import { Note, note, Notes } from "./state-machine-notes.ts";

const WRONG = 2;
const TRAP = 1_000;
const HISTORIES = 25;
const STEPS = 20;

/** A build that miscounts the notes under `TRAP`, so that every later reply differs. */
class WrongNotes extends Notes {
  override onCommand(view: DataView, offset: number, length: number, context: Context): void {
    if (view.getUint32(offset + 8, true) === TRAP) this.written++;
    super.onCommand(view, offset, length, context);
  }
}

interface Setting {
  readonly nodes: number;
  /** False if the builds have one code, as when a setting or a memory fault is the cause. */
  readonly isNewer: boolean;
}

/** Kills and starts nodes between commands, and then starts those that are down. */
function afterRestarts({ nodes, isNewer }: Setting, random: Random): Rig {
  const rig = new Rig({
    nodes,
    services: (nodeId) => [nodeId === WRONG ? new WrongNotes() : new Notes()],
    running: (nodeId) =>
      nodeId === WRONG && isNewer ? { code: 2, sinceIndex: 2 } : { code: 1, sinceIndex: 1 },
  });
  const client = rig.client();
  const down = new Set<number>();
  rig.run(1_000);
  for (let step = 0; step < STEPS; step++) {
    const nodeId = 1 + random.below(nodes);
    if (random.chance(0.5)) {
      client.submit(caller, note(Note.Write, random.pick([1, TRAP]), 1), patient, new Ear(), 0);
    } else if (down.delete(nodeId)) rig.start(nodeId);
    else {
      down.add(nodeId);
      rig.crash(nodeId);
    }
    rig.run(random.pick([2, 50, 400, 1_500]));
  }
  for (const nodeId of down) rig.start(nodeId);
  rig.run(5_000);
  return rig;
}

const SETTINGS = [3, 5].flatMap((nodes) => [true, false].map((isNewer): Setting => ({ nodes, isNewer })));

describe.for(SETTINGS)("one wrong node of $nodes, with a newer build: $isNewer", (setting) => {
  test("leaves no sound node halted or quarantined, in whatever order they restart", () => {
    for (let history = 0; history < HISTORIES; history++) {
      const rig = afterRestarts(setting, new Random(TEST_SEED, history));
      const sound = [...rig.nodes.keys()].filter((nodeId) => nodeId !== WRONG).map((id) => rig.node(id));
      const troubles = sound.flatMap(({ nodeId, nodeState, consistency }) => [
        ...(nodeState.haltedReason === undefined ? [] : [`node ${nodeId}: ${nodeState.haltedReason}`]),
        ...(consistency.catchUp.isPending ? [`node ${nodeId} is not confirmed`] : []),
      ]);
      expect(troubles, `history ${history}`).toEqual([]);
      const ear = new Ear();
      rig.client().submit(caller, note(Note.Write, TRAP, 1), patient, ear, 0);
      rig.runUntil(() => ear.answers.length === 1, `an answer in history ${history}`);
      expect(ear.outcomes).toEqual(["Replied"]);
      rig.runUntil(
        () => rig.node(WRONG).nodeState.quarantine !== undefined,
        `the quarantine in history ${history}`,
      );
    }
  });
});
