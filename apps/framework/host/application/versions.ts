import type { ContractFingerprint } from "@lockstep/cluster/node/ports";
import type { Contract } from "@lockstep/domain/contract/contract";
import { fingerprintOf, shapeOf } from "../node/versions/contract-fingerprint.ts";
import { isOfPackage } from "../node/versions/package-contracts.ts";
import type { Application } from "./definition.ts";

/**
 * The highest version of any of its services that this build supports. A version covers behaviour, contract and
 * snapshots.
 */
export function versionOf({ version = 1, protocols }: Pick<Application, "version" | "protocols">): number {
  return Math.max(version, ...protocols.map(({ contract }) => contract.version));
}

/** The highest version, from 1, of one of its services that this build supports. */
export function serviceVersionOf({ version = 1 }: Pick<Application, "version">, contract: Contract): number {
  return Math.max(1, contract.version, isOfPackage(contract) ? 1 : version);
}

/** Fingerprints of this build's contracts. */
export function fingerprintsOf(application: Application): ContractFingerprint[] {
  return application.protocols.map(({ contract }) => ({
    schemaId: contract.schemaId,
    fingerprint: fingerprintOf(shapeOf(contract)),
    version: serviceVersionOf(application, contract),
  }));
}
