import type { Context, OptionalService } from "@lockstep/domain/contract/context";
import { Random } from "@lockstep/test-kit/drawing/random";
import { expect, test } from "vitest";
import type { Batch } from "../log/batches/batch.ts";
import { readBatches } from "../log/stored-log.ts";
import { Activation } from "../members/activation.ts";
import { replay, type ReplayLog } from "../state-machine/replay.ts";
import { retiredVersionNeeded } from "../state-machine/retired-past.ts";
import { EACH_ITS_OWN } from "../state-machine/services/service-versions.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import { encodeTimePassed, encodeVersionStep } from "../state-machine/system-messages.ts";
import { VersionRetiredError } from "../state-machine/version-unsupported-error.ts";
import { Ear, Rig } from "./node-rig.ts";
import { BatchMaker } from "./state-machine-batches.ts";
import {
  newMachine,
  Note,
  note,
  Notes,
  NOTES_SCHEMA_ID,
  openSession,
  savedBy,
} from "./state-machine-notes.ts";

const [CLASSES, EXTENSION, FORK] = [1, 2, 3];
const SCHEMA_IDS = [CLASSES, EXTENSION, FORK];
const HIGHEST = 4;
const caller = { principalId: 5, roles: 1 };

/** A build of a service, an extension and a fork. `seen` gets the versions of all three whenever any handler runs. */
function build(oldest: readonly number[], seen: number[][] = []): StateMachine {
  const see = (): void => void seen.push(machine.services.all.map(({ version }) => version));
  class Watched extends Notes {
    optional?: OptionalService;
    override onCommand(view: DataView, offset: number, length: number, context: Context): void {
      see();
      super.onCommand(view, offset, length, context);
    }
    override onQuery(view: DataView, offset: number, length: number, context: Context): void {
      see();
      super.onQuery(view, offset, length, context);
    }
    override onTimer(kind: number, key: number, payload: DataView, context: Context): void {
      see();
      super.onTimer(kind, key, payload, context);
    }
    override onSessionOpened = see;
    /** Sets a timer, as a long migration does. */
    onVersionActivated(context: Context): void {
      context.schedule(context.now + 1, 1, 0);
    }
  }
  const optional = (isPermanent: boolean): object => ({
    optional: { needs: {}, switchTo() {}, isPermanent },
  });
  const machine = newMachine({
    services: () => [
      new Watched(CLASSES, "classes"),
      Object.assign(new Watched(EXTENSION, "extension"), optional(false)),
      Object.assign(new Watched(FORK, "fork"), optional(true)),
    ],
    versions: SCHEMA_IDS.map((schemaId, at) => ({ schemaId, version: HIGHEST, oldestVersion: oldest[at] })),
  });
  return machine;
}

/** Draws a log that mixes activations with sessions, commands and timers; it often begins with activations. */
function drawLog(random: Random): Batch[] {
  const [maker, machine] = [new BatchMaker(), build([])];
  const raise = (schemaId: number): Uint8Array[] => {
    const from = machine.services.find(schemaId)!.version;
    return from === HIGHEST
      ? []
      : [encodeVersionStep({ schemaId, from, version: random.between(from + 1, HIGHEST) })];
  };
  let [sessionId, first] = [0, 1];
  return Array.from({ length: 10 }, (_, at): Batch => {
    const steps = SCHEMA_IDS.filter(() => random.chance(at === 0 ? 0.85 : 0.15)).flatMap(raise);
    const message = note(Note.Write, 1, at, random.between(CLASSES, FORK));
    const isOpening = steps.length === 0 && sessionId === 0;
    const batch =
      steps.length > 0 || isOpening
        ? maker.system(isOpening ? [openSession(1)] : steps, 10)
        : random.chance(0.3)
          ? maker.system([encodeTimePassed()], 10)
          : maker.make([{ sessionId, first: first++, commands: [{ message }] }], 10);
    if (isOpening) sessionId = batch.firstPosition;
    expect(machine.apply(batch)).toBeDefined();
    return batch;
  });
}

function logOf(batches: readonly Batch[]): ReplayLog {
  const bytesAt = (index: number): Uint8Array => batches[index - 1]!.bytes;
  return {
    firstIndex: 1,
    lastIndex: batches.length,
    read: (from, bytesMax, visit, to = batches.length) => readBatches(bytesAt, from, to, bytesMax, visit),
  };
}

/** Replays the log from a state. @returns the state hash, or "retired" if the build refuses for that reason */
function outcomeOf(log: ReplayLog, begin: () => StateMachine): string {
  try {
    const machine = begin();
    const query = note(Note.Read, 1, 0, CLASSES);
    machine.query(new DataView(query.buffer), 0, query.length, 1, 0);
    replay({ log, machine });
    if (machine.halt === undefined) return machine.stateHash();
    return machine.halt.kind === "version" ? "retired" : machine.halt.text;
  } catch (error) {
    if (error instanceof VersionRetiredError) return "retired";
    throw error;
  }
}

test("a build computes the past of the build with all branches, or halts before a handler meets a retired version", () => {
  const outcomes: string[] = [];
  for (let seed = 1; seed <= 60; seed++) {
    const random = new Random(seed);
    const log = logOf(drawLog(random));
    const oldest = SCHEMA_IDS.map(() => (random.chance(0.5) ? 0 : random.between(1, 3)));
    const isRetired = (versions: readonly number[]): boolean =>
      versions.some(
        (version, at) => version < oldest[at]! && !(SCHEMA_IDS[at] === EXTENSION && version === 0),
      );
    const [seenByWhole, seen]: number[][][] = [[], []];
    const whole = build([], seenByWhole);
    replay({ log, machine: whole, toIndex: random.between(1, log.lastIndex) });
    const sections = savedBy(whole);
    replay({ log, machine: whole });
    const allowed = seenByWhole.some(isRetired) ? [whole.stateHash(), "retired"] : [whole.stateHash()];
    const fresh = (): StateMachine => build(oldest, seen);
    const loaded = (): StateMachine => {
      const machine = fresh();
      machine.load(sections);
      return machine;
    };
    for (const begin of [fresh, loaded]) {
      const outcome = outcomeOf(log, begin);
      expect(allowed, `seed ${seed}`).toContain(outcome);
      expect(retiredVersionNeeded(log, begin) !== undefined, `seed ${seed}`).toBe(outcome === "retired");
      outcomes.push(outcome);
    }
    expect(seen.filter(isRetired), `seed ${seed}`).toEqual([]);
  }
  const refusedCount = outcomes.filter((outcome) => outcome === "retired").length;
  expect(Math.min(refusedCount, outcomes.length - refusedCount)).toBeGreaterThan(20);
});

test.each([
  ["all voters are up", []],
  ["a voter is late", [3]],
])(
  "a new cluster whose build has retired version 1 activates before its first command and query when %s",
  (_, late) => {
    const rig = new Rig({
      nodes: 3,
      versions: [{ schemaId: NOTES_SCHEMA_ID, version: 3, oldestVersion: 2 }],
    });
    for (const nodeId of late) rig.crash(nodeId);
    for (const nodeId of late.length === 0 ? [] : [1, 2]) {
      rig.crash(nodeId);
      rig.start(nodeId); // It has not met the late one.
    }
    const [client, ear] = [rig.client(), new Ear()];
    client.query(caller, note(Note.Read, 1), { timeoutMs: 60_000, consistency: "local" }, ear, 1);
    client.submit(caller, note(Note.Write, 1, 7), { timeoutMs: 60_000 }, ear, 2);
    rig.runUntil(() => ear.answers.length === 2, "both are answered");
    expect(ear.values).toEqual([0, 1]); // No value yet, and one note.
    for (const nodeId of late) rig.start(nodeId);
    rig.crash(1);
    rig.start(1);
    rig.runUntil(
      () => [1, 2, 3].every((id) => rig.node(id).nodeState.appliedPosition >= 3),
      "all have applied it",
    );
    expect([1, 2, 3].map((id) => rig.node(id).applier.machine.services.all[0]!.version)).toEqual([3, 3, 3]);
  },
);

function activationOf(machine: StateMachine, voters: readonly number[]): Activation {
  return new Activation({
    nodeId: 1,
    build: {
      versionMax: HIGHEST,
      fingerprints: SCHEMA_IDS.map((schemaId) => ({ schemaId, fingerprint: "", version: HIGHEST })),
    },
    voters: () => voters,
    isChanging: () => false,
    activeVersion: () => EACH_ITS_OWN,
    services: () => machine.services.all,
    hasRetired: (schemaId, version) => machine.services.find(schemaId)!.hasRetired(version),
  });
}

test("an extension is not added in a version that the leader's build has retired", () => {
  const activation = activationOf(build([0, 3, 0]), [1]);
  expect(activation.refusal(2, EXTENSION)?.message).toContain("has retired version 2 of extension");
  expect(activation.steps(2).map(({ schemaId }) => schemaId)).toEqual([CLASSES, FORK]);
  expect(activation.refusal(3, EXTENSION)).toBeUndefined();
});

test("a leader whose build lacks a service that a member has says that all nodes need the build", () => {
  const activation = activationOf(build([]), [1, 2]);
  expect(activation.whyUnknown("loyalty")).toBe(
    "the leader's build has no service called loyalty; there are classes, extension, fork",
  );
  activation.onBuildAnnounced(2, {
    versionMax: 1,
    fingerprints: [{ schemaId: 9, fingerprint: "", version: 1 }],
  });
  expect(activation.whyUnknown("loyalty")).toMatch(
    /leader, node 1, lacks loyalty.* node 2 .*on all nodes first$/,
  );
});
