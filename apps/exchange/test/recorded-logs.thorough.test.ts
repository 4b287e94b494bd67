import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { StateSection } from "@lockstep/cluster/state-machine/state-machine-snapshot";
import { SystemTemplate } from "@lockstep/cluster/state-machine/system-messages";
import { type Entity, idOf, visitEntities, type WhereToLook } from "@lockstep/cluster/time-travel/entity";
import { entitiesWithId } from "@lockstep/cluster/time-travel/subject";
import { type Application, versionOf } from "@lockstep/host/application";
import { describe, expect, test } from "vitest";
import { eventsOf, framesOf, type TestRecord } from "../../../cluster/test/state-machine-batches.ts";
import { BatchMaker, CLUSTER_ID } from "@lockstep/test-kit/drawing/batch-maker";
import { CoreMemory } from "@lockstep/domain/exchange/core/core-memory";
import { createExchange } from "@lockstep/domain/exchange/exchange-service";
import { type ApplicationDefinition, defineApplication, type Feature } from "@lockstep/host/feature";
import { trading } from "@lockstep/trading/feature";
import { application } from "../application.ts";
import { highestVersions, RecordedLoad } from "./recorded/recorded-load.ts";
import { readRecorded, recordedVersions, writeRecorded } from "./recorded/recorded-log.ts";

/**
 * Logs that earlier versions have written, with their results. A build with other results has changed the behaviour of
 * a version that other nodes may still run, or have in their logs.
 */
const folder = join(import.meta.dirname, "recorded");
const RANDOM_SEED = 7;
const SNAPSHOT_BATCHES = 60;
const current = versionOf(application);

const WHAT_TO_DO =
  "If that is meant, give the application one version more and branch on context.version (docs/building/versions.md), so that this " +
  "log stays what it was. If the version was never in use, record it anew: npm run record.";

function newMachine(made: Application = application): StateMachine {
  return new StateMachine({
    services: () => made.services(),
    versionMax: current,
    clusterId: CLUSTER_ID,
    seed: RANDOM_SEED,
  });
}

const highestIn = ({ services }: StateMachine): number =>
  Math.max(...services.served.map(({ version }) => version));

/** Restarts a node from a snapshot. */
function restarted(machine: StateMachine): StateMachine {
  const sections: StateSection[] = [];
  machine.save((section) => sections.push({ ...section, bytes: section.bytes.slice() }));
  const loaded = newMachine();
  loaded.load(sections);
  return loaded;
}

const REPEATED = "answers given once more";

const nameOf = ({ message, templateId, rejected, isDuplicate }: TestRecord): string => {
  if (isDuplicate) return REPEATED;
  const schemaId = message.getUint16(4, true);
  if (schemaId === 0) {
    const [name] = Object.entries(SystemTemplate).find(([, id]) => id === templateId) ?? ["?"];
    return rejected === undefined ? name : `cluster rejection ${rejected.code}`;
  }
  const protocol = application.protocols.find(({ contract }) => contract.schemaId === schemaId)!;
  if (rejected !== undefined) return protocol.rejection(rejected.code)?.label ?? `rejection ${rejected.code}`;
  return protocol.at(message, 0)?.name ?? `template ${templateId}`;
};

function record(): void {
  const counts = new Map<string, number>();
  const outputDigests: string[] = [];
  const batches = new RecordedLoad(newMachine()).make();
  const machine = newMachine();
  for (const batch of batches) {
    const outputs = machine.apply(batch);
    const records = [...framesOf(outputs).flatMap((frame) => frame.records), ...eventsOf(outputs)];
    for (const put of records) counts.set(nameOf(put), (counts.get(nameOf(put)) ?? 0) + 1);
    outputDigests.push(machine.outputs.digest);
  }
  expect(highestIn(machine), "the log of an earlier version must not be replaced").toBe(current);
  writeRecorded(folder, batches, {
    version: highestIn(machine),
    clusterId: CLUSTER_ID,
    seed: RANDOM_SEED,
    positions: machine.appliedPosition,
    stateHash: machine.stateHash(),
    puts: Object.fromEntries([...counts].sort(([a], [b]) => (a < b ? -1 : 1))),
    outputDigests,
  });
}

if (process.env["RECORD"] === "1") record();

test("the version of this build has a recorded log", () => {
  expect(recordedVersions(folder), `version ${current} has none: npm run generate`).toContain(current);
});

/** Gives the exchange its core even if the classes were edited: this test is one of those that decide whether it may run. */
function withUncheckedCore(): Application {
  const definition = application as Application & ApplicationDefinition;
  const unchecked: Feature = {
    ...trading,
    services: ({ ledger }) => [createExchange(ledger, new CoreMemory())],
  };
  const features = definition.features.map((feature) => (feature === trading ? unchecked : feature));
  return defineApplication({ ...definition, features });
}

describe.each(recordedVersions(folder))("the log recorded with version %i", (version) => {
  const { batches, recorded } = readRecorded(folder, version);

  test.each([
    ["in TypeScript", application],
    ["with the core in WebAssembly", withUncheckedCore()],
  ])("is answered as it was then, command by command, %s", (_, made) => {
    const machine = newMachine(made);
    batches.forEach((batch, at) => {
      const { firstPosition, count } = batch;
      machine.apply(batch);
      expect(machine.halt?.text).toBeUndefined();
      const where = `positions ${firstPosition} to ${firstPosition + count - 1} of ${application.name}'s recorded version ${version}`;
      expect(machine.outputs.digest, `${where} are not answered as they were. ${WHAT_TO_DO}`).toBe(
        recorded.outputDigests[at],
      );
    });
    expect(machine.appliedPosition).toBe(recorded.positions);
    expect(highestIn(machine)).toBe(recorded.version);
    expect(
      machine.stateHash(),
      `All is answered as it was, and the state is another one. ${WHAT_TO_DO}`,
    ).toBe(recorded.stateHash);
  });

  test("leaves nodes equal that began with its snapshots, behind the activation of the newest version, too", () => {
    const machines = [newMachine()];
    for (const [at, batch] of batches.entries()) {
      for (const machine of machines) machine.apply(batch);
      if (at % SNAPSHOT_BATCHES === 0) machines.push(restarted(machines[0]!));
    }
    const maker = new BatchMaker();
    const { appliedIndex, appliedPosition, clusterTimeUs } = machines[0]!;
    Object.assign(maker, { index: appliedIndex, position: appliedPosition, timeUs: clusterTimeUs });
    const activation = maker.system(highestVersions(machines[0]!));
    for (const machine of machines) machine.apply(activation);
    expect(machines.length).toBeGreaterThan(3);
    expect(new Set(machines.map((machine) => machine.stateHash())).size).toBe(1);
  });

  test("has in it what tells versions apart: timers that fired, repeated answers, and refusals of all kinds", () => {
    const { puts } = recorded;
    const wanted = ["TradeExecuted", "OrderExpired", "HOLD_TIMED_OUT", "RefundMade", REPEATED];
    expect(wanted.filter((name) => puts[name] === undefined)).toEqual([]);
    const refusals = Object.keys(puts).filter((name) => /^[A-Z_]+$|rejection/.test(name));
    expect(refusals.length).toBeGreaterThan(10);
  });
});

test("a search for one entity, at which services leave out much, finds the same as in the whole state, for every kind", () => {
  const machine = newMachine();
  const entitiesIn = (where: WhereToLook): Entity[] => {
    const found: Entity[] = [];
    visitEntities(
      machine,
      () => true,
      (entity) => found.push(entity),
      where,
    );
    return found;
  };
  const kinds = new Set<string>();
  const missed = new Set<string>();
  for (const [at, batch] of readRecorded(folder, current).batches.entries()) {
    machine.apply(batch);
    if (at % SNAPSHOT_BATCHES !== 0) continue;
    const lastOfKinds = new Map(entitiesIn({}).map((entity) => [`${entity.service} ${entity.kind}`, entity]));
    for (const [name, entity] of lastOfKinds) {
      const found = entitiesIn(entitiesWithId(entity.service, entity.kind, `${idOf(entity)}`));
      kinds.add(name);
      if (!found.some((each) => isDeepStrictEqual(each, entity))) missed.add(name);
    }
  }
  expect([...missed]).toEqual([]);
  expect([...kinds]).toEqual(expect.arrayContaining(["ticketing hold", "ticketing seat", "exchange order"]));
});
