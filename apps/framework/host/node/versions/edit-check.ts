import { basename, dirname } from "node:path";
import { activatedVersions } from "@lockstep/cluster/maintenance/activated-versions";
import { NOT_ADDED, REMOVED } from "@lockstep/cluster/state-machine/services/service-versions";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { Numbers } from "@lockstep/domain/contract/services/declaration/numbers";
import {
  editLines,
  type UnsafeEdit,
  unsafeEdits,
} from "@lockstep/domain/contract/services/declaration/unsafe-edits";
import { failureOf } from "@lockstep/domain/contract/services/extensions/extension-numbers";
import type { Application } from "../../application.ts";
import { shellWord } from "../options/command-lines.ts";
import {
  asDraft,
  type DeclaredService,
  declaredServicesOf,
  isDraft,
  isExtension,
  readServiceNotes,
  type ServiceNote,
} from "./declared-services.ts";
import { checkLostData } from "./legacy/lost-data.ts";
import { numberRefusal, reuseRefusal } from "./stated-version.ts";

/**
 * Refuses a build whose declarations would change a version that a node has activated. The replay at its start then checks
 * the handlers.
 *
 * @param directory that of the node
 * @param versionsIn reads the log, which is needed only if something differs
 * @throws CodedError DATA_WOULD_BE_LOST, UNSAFE_EDIT, VERSION_TAKEN or DRAFT_CHANGED
 */
export async function checkEdits(
  application: Application,
  directory: string,
  versionsIn: typeof activatedVersions = activatedVersions,
): Promise<void> {
  const notes = readServiceNotes(directory);
  // @before accounts 6
  if (notes === undefined) checkLostData(application, directory);
  if (notes === undefined) return;
  for (const service of declaredServicesOf(application)) {
    const note =
      notes.find(({ numbers }) => numbers.schemaId === service.numbers.schemaId) ??
      notes.find(({ name }) => name === service.name);
    if (note === undefined || refusalOf(service, note, note.numbers.version, directory) === undefined) {
      continue;
    }
    const versions = await versionsIn(directory);
    const active =
      versions.get(note.numbers.schemaId) ?? (isExtension(service) ? NOT_ADDED : (versions.get(0) ?? 1));
    if (active === NOT_ADDED || active === REMOVED) continue;
    // A node with an old build stores an activation that it cannot apply.
    const refusal = refusalOf(service, note, Math.min(active, note.numbers.version), directory);
    if (refusal !== undefined) throw refusal;
  }
}

/**
 * Refuses a released version whose source states another number than at its release.
 *
 * @throws CodedError VERSION_NEEDED or VERSION_TAKEN
 */
export function checkNumbers(application: Application): void {
  for (const service of declaredServicesOf(application)) {
    const refusal = isDraft(service) ? undefined : numberRefusal(service);
    if (refusal !== undefined) throw refusal;
  }
}

/** Names the number that each draft lacks. Outside production a node still runs it, as earlier releases did. */
export function numberWarnings(application: Application): string[] {
  return declaredServicesOf(application)
    .filter(isDraft)
    .flatMap((service) => numberRefusal(service) ?? [])
    .map(({ code, message }) => `${code}: ${message}. Do so before you activate it.`);
}

/** Returns the reason why the source cannot follow the last release. */
export function releaseRefusal(service: DeclaredService): CodedError | undefined {
  return editRefusal(service) ?? numberRefusal(service);
}

function editRefusal(service: DeclaredService): CodedError | undefined {
  const { released, numbers, declaration, path } = service;
  if (released?.outline === undefined) return undefined;
  if (isExtension(service) && !(failureOf(declaration) in released.rejections)) {
    return undeclaredRename(service.name, "its former name");
  }
  const edits = unsafeEdits(released.outline, numbers.outline!, released.version, declaration);
  const undo = `${released.version === 1 ? "delete" : "revert"} ${basename(path)}`;
  return editsError(
    service,
    edits,
    released.version,
    `If no data that you keep has activated that version, ${undo} instead.`,
  );
}

function refusalOf(
  service: DeclaredService,
  note: ServiceNote,
  active: number,
  directory: string,
): CodedError | undefined {
  const {
    name,
    numbers,
    declaration: { dropped = [], immediate = [], oldestVersion = 1 },
  } = service;
  const other = identityRefusal(service, note) ?? reuseRefusal(service, note, active, directory);
  if (other !== undefined) return other;
  const isAmongDrafts = active >= numbers.version || active > (service.released?.version ?? 0);
  if (active > note.releasedVersion && note.releasedVersion > 0 && isAmongDrafts) {
    const changed = changedParts(note.numbers, numbers);
    if (changed.length === 0) return undefined;
    return new CodedError(
      "DRAFT_CHANGED",
      `${directory} has activated a draft of version ${active} of ${name}, and this build differs from it in ${changed.join(", ")}.\n` +
        `To keep the data, release that draft: lockstep numbers --from ${shellWord(directory)}. Otherwise, delete ${dirname(directory)}.`,
    );
  }
  if (active > numbers.version) return undefined; // The replay names the build that it needs.
  const accepted = {
    dropped,
    oldestVersion,
    immediate: numbers.version < note.numbers.version ? [...immediate, ...note.accepted] : immediate,
  };
  const edits = unsafeEdits(note.numbers.outline!, numbers.outline!, active, accepted);
  return editsError(service, edits, active, "Nothing was changed.");
}

/** Stored data knows a service by its schema id and by its first name. */
function identityRefusal(
  { name, numbers, path }: DeclaredService,
  note: ServiceNote,
): CodedError | undefined {
  if (numbers.schemaId !== note.numbers.schemaId) {
    return new CodedError(
      "UNSAFE_EDIT",
      `${name} has run with schema id ${note.numbers.schemaId}, and this build gives it ${numbers.schemaId}. If you moved or renamed ` +
        `its module, move its numbers file to ${path}. Otherwise restore that file.`,
    );
  }
  const isSame = (numbers.formerNames?.[0] ?? name) === (note.numbers.formerNames?.[0] ?? note.name);
  return isSame ? undefined : undeclaredRename(name, `"${note.numbers.formerNames?.[0] ?? note.name}"`);
}

function undeclaredRename(name: string, former: string): CodedError {
  return new CodedError(
    "UNSAFE_EDIT",
    `${name} has the numbers of a service with another name. If you renamed it, declare renamedFrom: ${former}, which keeps its state.`,
  );
}

function changedParts(one: Numbers, other: Numbers): string[] {
  const differing = (before: object, now: object): string[] =>
    Object.keys({ ...before, ...now }).filter(
      (key) => JSON.stringify(Reflect.get(before, key)) !== JSON.stringify(Reflect.get(now, key)),
    );
  const parts = differing(one.outline!, other.outline!);
  return parts.length > 0 ? parts : differing(asDraft(one), asDraft(other));
}

function editsError(
  { name }: DeclaredService,
  edits: readonly UnsafeEdit[],
  version: number,
  last: string,
): CodedError | undefined {
  if (edits.length === 0) return undefined;
  return new CodedError(
    edits.some(({ acceptedBy }) => acceptedBy === "dropped") ? "DATA_WOULD_BE_LOST" : "UNSAFE_EDIT",
    [
      `these edits would change version ${version} of ${name}:`,
      ...editLines(edits),
      `${last} See docs/building/change-a-live-service.md.`,
    ].join("\n"),
  );
}
