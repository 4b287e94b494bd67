import { dirname, resolve } from "node:path";
import type { SupportedVersion } from "@lockstep/cluster/state-machine/services/service-versions";
import { Capture } from "@lockstep/cluster/time-travel/capture-file";
import type { Past, Replayable } from "@lockstep/cluster/time-travel/past";
import { StoredPast } from "@lockstep/cluster/time-travel/stored-past";
import type { Contract } from "@lockstep/domain/contract/contract";
import { isPresent } from "@lockstep/cluster/optional-file";
import { type Application, serviceVersionOf, versionOf } from "../../application.ts";
import {
  type ContractEdition,
  contractVersionIn,
  editionOf,
  noteEdition,
  readEditions,
} from "./contract-editions.ts";
import { jointVersionOfPackage } from "./package-contracts.ts";

/**
 * Returns the application with the versions that its services had in the past.
 *
 * @param place a node's directory, or an opened past
 */
export function replayableOf(application: Application, place: string | Past): Replayable {
  return {
    services: () => application.services(),
    version: versionOf(application),
    versions: versionsIn(application, place instanceof StoredPast ? place.name : place),
  };
}

function versionsIn(application: Application, place: string | Past): SupportedVersion[] {
  if (typeof place === "string") return serviceVersionsOf(application, dirname(resolve(place)));
  const { jointVersions = [] } = place instanceof Capture ? place.manifest : {};
  return serviceVersionsOf(application).map((one) => {
    const captured = jointVersions.find(({ schemaId }) => schemaId === one.schemaId);
    return captured === undefined ? one : { ...one, jointVersion: captured.version };
  });
}

/**
 * Returns the versions of each service that a build supports, and those that ran while the log counted all services
 * with one number.
 *
 * @param data directory of the nodes' directories, with notes of their builds; undefined if unknown
 */
export function serviceVersionsOf(application: Application, data?: string): SupportedVersion[] {
  const editions = data === undefined || !isPresent(data) ? [] : readEditions(data);
  return application.protocols.map(({ contract }) => ({
    schemaId: contract.schemaId,
    version: serviceVersionOf(application, contract),
    ...(contract.oldestVersion !== undefined && { oldestVersion: contract.oldestVersion }),
    jointVersion:
      jointVersionOf(application, contract, editions) ?? (data === undefined ? undefined : UNKNOWN),
  }));
}

const UNKNOWN = 0;

/**
 * Finds the highest version of a service in builds whose logs count all services with one number. Undefined if no note
 * tells it.
 *
 * The notes have that number, and the contracts with their own versions. The number was the highest of these and of
 * `Application.version`, which no note contains: it is known only where it was higher than all contracts.
 */
function jointVersionOf(
  application: Application,
  contract: Contract,
  editions: readonly ContractEdition[],
): number | undefined {
  const ofService = editions.filter(({ schemaId }) => schemaId === contract.schemaId);
  const declared = ofService.findLast(({ jointVersion }) => jointVersion !== undefined);
  if (declared !== undefined) return declared.jointVersion;
  const joint = editions.filter(({ serviceVersion }) => serviceVersion === undefined);
  const ofContract = ofService.flatMap((one) => (joint.includes(one) ? (contractVersionIn(one) ?? []) : []));
  const ofPackage = jointVersionOfPackage(contract);
  const number = Math.max(1, ...joint.map(({ version }) => version));
  if (ofPackage !== undefined) {
    // Notes without a shape are of the first release, in which every contract of the package had version 1.
    return ofContract.length > 0 ? Math.max(...ofContract) : number > 1 ? 1 : ofPackage;
  }
  // No earlier version was higher than one that was noted later.
  const since = ofService.flatMap(({ serviceVersion }) => serviceVersion ?? []);
  const highest = Math.min(serviceVersionOf(application, contract), ...since);
  if (highest === 1) return 1;
  if (joint.length === 0) return undefined;
  const ofContracts = Math.max(1, ...joint.map((one) => contractVersionIn(one) ?? 1));
  const inFirstRelease = joint.filter(({ shape }) => shape === undefined).map(({ version }) => version);
  const known = Math.max(1, ...ofContract, ...inFirstRelease, number > ofContracts ? number : 1);
  const isByContract = contract.version >= highest;
  return isByContract || known >= Math.min(number, highest) ? known : undefined;
}

/**
 * Records an operator's statement: the highest version of a service in builds whose logs count all services with one
 * number.
 *
 * @throws RangeError when the application has no such service
 */
export function noteJointVersion(
  data: string,
  application: Application,
  service: string,
  jointVersion: number,
): void {
  const found = application.protocols.find(({ contract }) => contract.name === service);
  if (found === undefined) {
    const names = application.protocols.map(({ contract }) => contract.name).join(", ");
    throw new RangeError(`there is no service ${service}; there are: ${names}`);
  }
  noteEdition(data, { ...editionOf(application, found.contract), jointVersion });
}
