import { dirname, join } from "node:path";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { lostFields } from "@lockstep/domain/contract/services/declaration/lost-fields";
import type { Numbers } from "@lockstep/domain/contract/services/declaration/numbers";
import { isPresent, textIfPresent } from "@lockstep/cluster/optional-file";
import type { Application } from "../../../application.ts";
import { contractVersionIn, readEditions } from "../contract-editions.ts";
import { declaredServicesOf } from "../declared-services.ts";

/** File in which nodes of format versions 4 and 5 listed the places of the fields with data, by schema id. */
const FILLED_FILE = "filled-fields.json";
type Filled = Readonly<Record<number, readonly string[]>>;

/**
 * Refuses a build that would lose data of a node which has no outlines to compare with. Without a list of its filled fields
 * either, a new version may lose any field that it lacks.
 *
 * @param directory that of the node
 * @throws CodedError DATA_WOULD_BE_LOST, FILE_DAMAGED
 */
export function checkLostData(application: Application, directory: string): void {
  if (!isPresent(directory)) return;
  for (const { name, declaration, numbers } of declaredServicesOf(application)) {
    const candidates = lostFields(declaration, numbers).filter(({ isDropped }) => !isDropped);
    if (candidates.length === 0) continue;
    const filled = readFilled(join(directory, FILLED_FILE))[numbers.schemaId];
    if (filled === undefined && !isNewVersion(numbers, dirname(directory))) continue;
    const lost = candidates.filter(({ place }) => filled?.includes(place) ?? place.includes("."));
    if (lost.length === 0) continue;
    const paths = [...new Set(lost.map(({ path }) => JSON.stringify(path)))];
    const lines = [
      `${name} would lose data:`,
      ...new Set(
        lost.map(
          ({ path, what }) => `  ${path} ${filled === undefined ? "may have" : "has"} data, and ${what}`,
        ),
      ),
      `If you renamed it, declare that with renamedFrom. To discard the data, add dropped: [${paths.join(", ")}] to the service.`,
    ];
    throw new CodedError("DATA_WOULD_BE_LOST", lines.join("\n"));
  }
}

function isNewVersion({ schemaId, version }: Numbers, data: string): boolean {
  const last = readEditions(data).findLast((edition) => edition.schemaId === schemaId);
  return last !== undefined && (contractVersionIn(last) ?? last.version) < version;
}

function readFilled(path: string): Filled {
  const text = textIfPresent(path);
  if (text === undefined) return {};
  try {
    const { services } = JSON.parse(text) as { readonly services: Filled };
    if (Object.values(services).every(Array.isArray)) return services;
    throw new TypeError("it lacks a member");
  } catch (error) {
    throw new CodedError("FILE_DAMAGED", `${path} is damaged (${String(error)}): delete it`);
  }
}
