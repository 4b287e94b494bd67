import { appendFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { application as betting } from "@lockstep/betting/application";
import { bettingContract } from "@lockstep/betting/betting-contract";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import type { Contract } from "@lockstep/domain/contract/contract";
import { protocol } from "@lockstep/domain/contract/protocol";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import type { Application } from "../application.ts";
import { checkContracts, EDITIONS_FILE } from "../node/versions/contract-editions.ts";
import { fingerprintOf, shapeOf } from "../node/versions/contract-fingerprint.ts";
import { noteJointVersion, serviceVersionsOf } from "../node/versions/service-versions.ts";

let data: string;
beforeEach(() => {
  data = mkdtempSync(join(tmpdir(), "lockstep-versions-"));
  onTestFinished(() => rmSync(data, { recursive: true }));
});

/** Notes the contracts as the previous release did: with the highest version as one number for all. */
function writtenBefore(contracts: readonly Contract[], version: number): void {
  for (const contract of contracts) {
    const shape = shapeOf(contract);
    const edition = { schemaId: contract.schemaId, version, fingerprint: fingerprintOf(shape), shape };
    appendFileSync(join(data, EDITIONS_FILE), `\n${JSON.stringify(edition)}\n`);
  }
}

/** Returns the service's highest version, and its version while one number counted all services. */
function bettingIn(application: Application): unknown {
  checkContracts(data, application);
  return serviceVersionsOf(application, data).find(({ schemaId }) => schemaId === bettingContract.schemaId);
}

const raised: Application = {
  ...betting,
  protocols: betting.protocols.map((each) =>
    each.contract === bettingContract ? protocol({ ...bettingContract, version: 2 }, each.messages) : each,
  ),
};
const { schemaId } = bettingContract;
const accountsThen = { ...accountsContract, version: 2 };

test("a contract that is raised had its own version while the package's accounts had a higher one", () => {
  writtenBefore([accountsThen, bettingContract], 2);
  expect(bettingIn(raised)).toEqual({ schemaId, version: 2, jointVersion: 1 });
  const accounts = serviceVersionsOf(raised, data).find(
    (each) => each.schemaId === accountsContract.schemaId,
  );
  expect(accounts).toMatchObject({ version: accountsContract.version, jointVersion: 2 });
});

test("the application's own version is known after a start with it, or when an operator notes it", () => {
  writtenBefore([accountsThen, bettingContract], 2);
  expect(bettingIn({ ...betting, version: 2 })).toEqual({ schemaId, version: 2, jointVersion: 0 });
  noteJointVersion(data, betting, "betting", 2);
  expect(bettingIn({ ...betting, version: 2 })).toEqual({ schemaId, version: 2, jointVersion: 2 });
  expect(() => noteJointVersion(data, betting, "bets", 2)).toThrow("there are");
});

test("… and after a start with the version before it", () => {
  writtenBefore([accountsThen, bettingContract], 2);
  expect(bettingIn(betting)).toEqual({ schemaId, version: 1, jointVersion: 1 });
  expect(bettingIn({ ...betting, version: 2 })).toEqual({ schemaId, version: 2, jointVersion: 1 });
});
