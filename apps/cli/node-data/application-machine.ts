import { dirname, resolve } from "node:path";
import { seedOf } from "@lockstep/cluster/members/cluster-id";
import { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { Skips } from "@lockstep/cluster/state-machine/tables/skips";
import { type Application, versionOf } from "@lockstep/host/application";
import { carryFingerprint } from "@lockstep/host/node/files/key-fingerprint";
import {
  checkNoOtherSecrets,
  readSharedFiles,
  writeSharedFiles,
} from "@lockstep/host/node/files/shared-files";
import { serviceVersionsOf } from "@lockstep/host/node/versions/service-versions";

/**
 * Creates state machines with the application's services and no commands applied, as the cluster's nodes create them.
 *
 * @param directory of a node; notes beside it have the versions of its services
 */
export function machinesOf(
  application: Application,
  directory: string,
): (clusterId: number, skips?: Skips) => StateMachine {
  const versions = serviceVersionsOf(application, dirname(resolve(directory)));
  return (clusterId, skips) =>
    new StateMachine({
      services: () => application.services(),
      versionMax: versionOf(application),
      versions,
      clusterId,
      seed: seedOf(clusterId),
      replaysBeforeUs: Infinity,
      ...(skips === undefined ? {} : { skips }),
    });
}

/** Refuses a target that `copySharedFiles` would refuse, before anything is made there. @throws CodedError SECRET_EXISTS */
export function checkCopyTarget(from: string, into: string): void {
  checkNoOtherSecrets(into, readSharedFiles(from));
}

/** Completes a data directory whose nodes were made from another's, and ties them to its secret. @throws CodedError SECRET_EXISTS */
export function copySharedFiles(from: string, into: string): void {
  writeSharedFiles(into, readSharedFiles(from));
  carryFingerprint(from, into);
}
