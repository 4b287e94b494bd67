import { appendFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { application as betting } from "@lockstep/betting/application";
import { bettingContract } from "@lockstep/betting/betting-contract";
import type { Batch } from "@lockstep/cluster/log/batches/batch";
import { readBatches } from "@lockstep/cluster/log/stored-log";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { encodeActivateVersion, encodeTimePassed } from "@lockstep/cluster/state-machine/system-messages";
import { capture } from "@lockstep/cluster/time-travel/capture";
import { Capture, writeCapture } from "@lockstep/cluster/time-travel/capture-file";
import { machineAt, type Past } from "@lockstep/cluster/time-travel/past";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import type { Application } from "@lockstep/host/application";
import { buildOf } from "@lockstep/host/node/build";
import { EDITIONS_FILE } from "@lockstep/host/node/versions/contract-editions";
import { fingerprintOf, shapeOf } from "@lockstep/host/node/versions/contract-fingerprint";
import { replayableOf } from "@lockstep/host/node/versions/service-versions";
import { BatchMaker } from "@lockstep/test-kit/drawing/batch-maker";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { machinesOf } from "../node-data/application-machine.ts";

/** The fork raised its service to version 2 after a log in which the number 2 belonged to the package's accounts. */
const raised: Application = { ...betting, version: 2 };

let data: string;
let node: string;
// @before accounts 4
beforeEach(() => {
  data = mkdtempSync(join(tmpdir(), "lockstep-earlier-"));
  onTestFinished(() => rmSync(data, { recursive: true }));
  node = join(data, "node-1");
  for (const contract of [{ ...accountsContract, version: 2 }, bettingContract]) {
    const shape = shapeOf(contract);
    const edition = { schemaId: contract.schemaId, version: 2, fingerprint: fingerprintOf(shape), shape };
    const own = { ...edition, serviceVersion: 1 }; // A start with the build from before the service was raised.
    const lines = contract.schemaId === bettingContract.schemaId ? [edition, own] : [edition];
    for (const line of lines) appendFileSync(join(data, EDITIONS_FILE), `${JSON.stringify(line)}\n`);
  }
});

const versionIn = ({ services }: StateMachine): number | undefined =>
  services.bySchemaId[bettingContract.schemaId]?.version;

function pastOf(batches: readonly Batch[]): Past {
  return {
    name: "memory",
    clusterId: batches[0]!.clusterId,
    log: {
      firstIndex: 1,
      lastIndex: batches.length,
      read: (from, bytesMax, visit) =>
        readBatches((index) => batches[index - 1]!.bytes, from, batches.length, bytesMax, visit),
      hashAt: (index) => batches[index - 1]!.hash,
    },
    snapshots: { list: [], nameOf: () => "", load: () => {}, reject: () => {} },
    skips: [],
    close: () => Promise.resolve(),
  };
}

// @before accounts 4
test("tools replay a log that counts all services with one number by the versions that its services had", () => {
  const machine = machinesOf(raised, node)(1);
  machine.countTogether(2, 1);
  expect(versionIn(machine)).toBe(1);

  const maker = new BatchMaker();
  const past = pastOf([maker.system([encodeActivateVersion(2)]), maker.system([encodeTimePassed()])]);
  expect(versionIn(machineAt(past, replayableOf(raised, node), 2))).toBe(1);
});

// @before accounts 4
test("a capture of such a log has the versions with it", () => {
  const maker = new BatchMaker();
  const past = pastOf([maker.system([encodeActivateVersion(2)]), maker.system([encodeTimePassed()])]);
  const facts = {
    application: "betting",
    nodeId: 1,
    capturedAt: "today",
    build: buildOf(raised),
    builds: [],
  };
  const path = join(data, "one.capture");
  const application = replayableOf(raised, node);
  writeCapture(path, capture({ past, application, around: 1, before: 0, after: 9, facts }));

  const captured = Capture.open(path);
  expect(versionIn(machineAt(captured, replayableOf(raised, captured), 2))).toBe(1);
});
