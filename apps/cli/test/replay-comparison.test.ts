import { comparisonFor, machineAt, newMachine, type Past } from "@lockstep/cluster/time-travel/past";
import { EMPTY_CONFIGURATION } from "@lockstep/cluster/raft/configuration";
import { StateFormatError } from "@lockstep/cluster/state-machine/state-bytes";
import { Skips } from "@lockstep/cluster/state-machine/tables/skips";
import { readHead, loadSnapshot } from "@lockstep/cluster/snapshots/snapshot-format";
import { SnapshotImage } from "@lockstep/cluster/snapshots/snapshot-image";
import type { Application } from "@lockstep/host/application";
import { expect, test } from "vitest";
import { readBatches } from "../../../cluster/log/stored-log.ts";
import { BatchMaker, CLUSTER_ID } from "../../../cluster/test/state-machine-batches.ts";
import { Note, note, Notes, openSession } from "../../../cluster/test/state-machine-notes.ts";
import { replayableOf } from "@lockstep/host/node/versions/service-versions";
import { ReplayFindings } from "../node-data/replay-findings.ts";

const application: Application = {
  name: "notes",
  description: "",
  module: "",
  services: () => [new Notes()],
  protocols: [],
};

/** Creates a log of three batches, with a snapshot after the second one in which note 1 has `value`. */
function pastWith(value: number): Past {
  const batchesWith = (each: number) => {
    const maker = new BatchMaker();
    const commands = [{ message: note(Note.Write, 1, each) }];
    return [
      maker.system([openSession(1)]),
      maker.make([{ sessionId: 1, first: 1, commands }]),
      maker.make([{ sessionId: 1, first: 2, commands }]),
    ];
  };
  const pastOf = (batches: ReturnType<typeof batchesWith>): Past => ({
    name: "memory",
    clusterId: CLUSTER_ID,
    log: {
      firstIndex: 1,
      lastIndex: batches.length,
      read: (from, bytesMax, visit) =>
        readBatches((index) => batches[index - 1]!.bytes, from, batches.length, bytesMax, visit),
      hashAt: (index) => batches[index - 1]!.hash,
    },
    snapshots: { list: [], nameOf: () => "then.snapshot", load: () => {}, reject: () => {} },
    skips: [],
    close: () => Promise.resolve(),
  });
  const earlier = pastOf(batchesWith(value));
  const then = machineAt(earlier, replayableOf(application, earlier), 2);
  const membership = { index: 0, configuration: EMPTY_CONFIGURATION, members: [] };
  const image = SnapshotImage.of(then, { term: 1, hash: 0, membership });
  const past = pastOf(batchesWith(5));
  return {
    ...past,
    snapshots: {
      ...past.snapshots,
      list: [readHead(image).info],
      load: (_snapshot, machine) => void loadSnapshot(image, machine),
    },
  };
}

function comparisonOf(past: Past): ReplayFindings {
  const replayable = replayableOf(application, past);
  const [comparison, machine] = [comparisonFor(past, replayable), newMachine(past, replayable, new Skips())];
  const findings = new ReplayFindings(comparison, past, application);
  comparison.replay({ machine, onDifference: (difference) => findings.add(difference, machine) });
  return findings;
}

test("a replay that matches a snapshot reports it", () => {
  const { isSame, lines } = comparisonOf(pastWith(5));
  expect([isSame, lines]).toEqual([true, ["the same as then.snapshot, position 2"]]);
});

test("a replay that differs from a snapshot names the snapshot and the differences", () => {
  const { isSame, lines } = comparisonOf(pastWith(6));
  expect(isSame).toBe(false);
  expect(lines[0]).toMatch(
    /^DIFFERS from then\.snapshot at position 2, and not at the beginning: state hash /,
  );
  expect(lines).toContain("    notes note 1 changed: value 6 -> 5");
});

test("a snapshot whose state this build does not read is held against the replies and events alone", () => {
  const past = pastWith(5);
  const [snapshot] = past.snapshots.list;
  const foreign: Past = {
    ...past,
    snapshots: {
      ...past.snapshots,
      list: [{ ...snapshot!, stateHash: "another layout" }],
      load: () => {
        throw new StateFormatError("notes: field colour is unknown");
      },
    },
  };
  const { isSame, lines } = comparisonOf(foreign);
  expect([isSame, lines]).toEqual([
    true,
    [
      "the same replies and events as then.snapshot, position 2; the state is not compared: notes: field colour is unknown",
    ],
  ]);
});
