import { accessSync, constants, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { checkSpace } from "@lockstep/cluster/log/disk/disk-space";
import { keepFilesPrivate } from "@lockstep/cluster/log/disk/private-files";
import { activatedVersions } from "@lockstep/cluster/maintenance/activated-versions";
import { NOT_ADDED } from "@lockstep/cluster/state-machine/services/service-versions";
import { hasHadName } from "../versions/declared-services.ts";
import { isDeveloped } from "../versions/dev-service.ts";
import { checkEdits, checkNumbers } from "../versions/edit-check.ts";
import type { Application } from "../../application.ts";
import { checkContracts, ContractChangedError } from "../versions/contract-editions.ts";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { isPresent } from "@lockstep/cluster/optional-file";

/** File that names the application whose logs lie in the folders beside it. */ import {
  OWNER_FILE,
  ownerOf,
} from "./owner-file.ts";

/**
 * Claims a directory for this application. Another application would misread the logs in it, and so would this one with
 * changed contracts.
 *
 * @param nodeId undefined for all nodes
 * @throws those of `checkEdits` and `checkNumbers`, NoSpaceError, OtherApplicationError, StaleMessagesError, ContractChangedError, and the system's errors
 */
export async function claimDirectory(
  directory: string,
  application: Application,
  nodeId?: number,
): Promise<void> {
  keepFilesPrivate();
  makeDirectory(directory);
  checkSpace(directory);
  const { name } = application;
  const owner = ownerOf(directory);
  if (owner !== undefined && !hasHadName(application, owner)) {
    const rename =
      application.numbers === undefined
        ? ""
        : `. If you renamed the service, declare renamedFrom: "${owner}"`;
    throw new CodedError(
      "OTHER_APPLICATION",
      `${directory} holds logs of ${owner}, not of ${name}: choose another directory with --data${rename}`,
    );
  }
  if (owner === undefined) writeFileSync(join(directory, OWNER_FILE), `${name}\n`);
  const nodes = nodeId === undefined ? nodesIn(directory) : [`node-${nodeId}`];
  if (!isDeveloped()) {
    for (const node of nodes) await checkEdits(application, join(directory, node));
    checkNumbers(application);
  }
  try {
    checkContracts(directory, application);
  } catch (error) {
    const isTaken = error instanceof CodedError && error.code === "NUMBER_TAKEN";
    if (!(error instanceof ContractChangedError || isTaken)) throw error;
    // A build whose version was never activated has left only the note of its contracts.
    const activeVersionOf = await activeVersionsIn(directory, application);
    if (activeVersionOf === undefined) throw error;
    checkContracts(directory, application, activeVersionOf);
  }
}

function nodesIn(directory: string): string[] {
  return readdirSync(directory).filter((name) => /^node-\d+$/.test(name));
}

/** Reads the active versions from the nodes' logs, by schema id; undefined if a log cannot be read. */
async function activeVersionsIn(
  directory: string,
  application: Application,
): Promise<((schemaId: number) => number) | undefined> {
  const nodes = nodesIn(directory);
  try {
    const versions = await Promise.all(nodes.map((name) => activatedVersions(join(directory, name))));
    const { features = [] } = application;
    return (schemaId) =>
      features.some((feature) => feature.extends?.contract.schemaId === schemaId)
        ? Math.max(NOT_ADDED, ...versions.flatMap((activated) => activated.get(schemaId) ?? []))
        : Math.max(1, ...versions.map((activated) => activated.get(schemaId) ?? activated.get(0) ?? 1));
  } catch {
    return undefined; // The caller then refuses the start with its own error.
  }
}

/**
 * Creates the directory.
 *
 * @throws the system's error, also for a read-only disk, where a recursive mkdir reports only a missing directory
 */
function makeDirectory(directory: string): void {
  try {
    mkdirSync(directory, { recursive: true });
  } catch (error) {
    let parent = dirname(resolve(directory));
    while (!isPresent(parent)) parent = dirname(parent);
    accessSync(parent, constants.W_OK);
    throw error;
  }
}
