import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Service } from "@lockstep/domain/contract/context";
import type { LostField } from "@lockstep/domain/contract/services/declaration/lost-fields";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { Application } from "../../application.ts";
import { contractVersionIn, readEditions } from "./contract-editions.ts";

/**
 * File in a node's directory that lists the fields of declared services that have data. Only the build that has a field can
 * tell: a build without it replays the log as if the field had never existed.
 */
export const FILLED_FILE = "filled-fields.json";

export interface FilledNote {
  /** Position up to which the fields are known. */
  readonly position: number;
  /** Places of the fields, by schema id. */
  readonly services: Readonly<Record<number, readonly string[]>>;
}

/** A service of `defineService` or `defineExtension`, with the fields that it can no longer read. */
export interface DeclaredService {
  readonly name: string;
  readonly schemaId: number;
  readonly version: number;
  readonly lost: readonly LostField[];
}

export function declaredServicesOf(application: Application): DeclaredService[] {
  const all = [application, ...(application.features ?? [])].flatMap(({ numbers }) => numbers?.service ?? []);
  return [...new Set(all)];
}

/**
 * Refuses a build that would lose data of the nodes in a directory.
 *
 * @param nodeId undefined for all nodes
 * @throws CodedError DATA_WOULD_BE_LOST
 */
export function checkLostData(application: Application, data: string, nodeId?: number): void {
  if (process.env["LOCKSTEP_DEV"] === "1" || !existsSync(data)) return; // `lockstep dev` has asked.
  const nodes = readdirSync(data).filter((name) =>
    nodeId === undefined ? /^node-\d+$/.test(name) : name === `node-${nodeId}`,
  );
  for (const node of nodes) {
    const lines = lostDataLines(application, readFilled(join(data, node, FILLED_FILE)), data);
    if (lines.length > 0) throw new CodedError("DATA_WOULD_BE_LOST", lines.join("\n"));
  }
}

/**
 * Describes the data that a build would lose, and what to do about it.
 *
 * @param note undefined for data of a build that wrote none. A new version may then lose any field that it lacks
 * @param data directory of the nodes' directories
 * @returns no line if nothing is lost
 */
export function lostDataLines(
  application: Application,
  note: FilledNote | undefined,
  data: string,
): string[] {
  return declaredServicesOf(application).flatMap((service) => {
    const filled = note?.services[service.schemaId];
    const candidates = service.lost.filter(({ isDropped }) => !isDropped);
    if (candidates.length === 0 || (filled === undefined && !isNewVersion(service, data))) return [];
    const lost = candidates.filter(({ place }) => filled?.includes(place) ?? place.includes("."));
    if (lost.length === 0) return [];
    const verb = filled === undefined ? "may have" : "has";
    const paths = [...new Set(lost.map(({ path }) => JSON.stringify(path)))];
    const oldName = lost[0]!.path.split(".").at(-1)!;
    return [
      `${service.name} would lose data:`,
      ...new Set(lost.map(({ path, what }) => `  ${path} ${verb} data, and ${what}`)),
      `If you renamed it, declare that with renamedFrom("${oldName}", …). To discard the data, add dropped: [${paths.join(", ")}] to the service.`,
    ];
  });
}

function isNewVersion({ schemaId, version }: DeclaredService, data: string): boolean {
  const last = readEditions(data).findLast((edition) => edition.schemaId === schemaId);
  return last !== undefined && (contractVersionIn(last) ?? last.version) < version;
}

/** Asks services for their fields with data. @param isExact see `Service.filledFields` */
export function filledOf(services: readonly Service[], isExact: boolean): FilledNote["services"] {
  return Object.fromEntries(
    services.flatMap((service) =>
      service.filledFields ? [[service.schemaId, service.filledFields(isExact)]] : [],
    ),
  );
}

/** @throws CodedError FILE_DAMAGED */
export function readFilled(path: string): FilledNote | undefined {
  if (!existsSync(path)) return undefined;
  const text = readFileSync(path, "utf8");
  try {
    const note = JSON.parse(text) as FilledNote;
    if (typeof note.position === "number" && Object.values(note.services).every(Array.isArray)) return note;
    throw new TypeError("it lacks a member");
  } catch (error) {
    const advice = "delete it, and start the build that ran last, which writes it again";
    throw new CodedError("FILE_DAMAGED", `${path} is damaged (${String(error)}): ${advice}`);
  }
}

export function writeFilled(path: string, note: FilledNote): void {
  writeFileSync(`${path}.new`, `${JSON.stringify(note)}\n`, { flush: true });
  renameSync(`${path}.new`, path);
}
