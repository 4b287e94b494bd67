import { copyFileSync, existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { seedOf } from "@lockstep/cluster/members/cluster-id";
import { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { Skips } from "@lockstep/cluster/state-machine/tables/skips";
import { type Application, versionOf } from "@lockstep/host/application";
import { OWNER_FILE } from "@lockstep/host/node/files/data-owner";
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

/** Files beside the nodes' directories that a node on another machine needs, too. */
const SHARED_FILES = ["client-secret", "api-keys.secret", OWNER_FILE, "contracts.jsonl"];

export function copySharedFiles(from: string, into: string): void {
  for (const name of SHARED_FILES) {
    const path = join(from, name);
    if (existsSync(path)) copyFileSync(path, join(into, name));
  }
}
