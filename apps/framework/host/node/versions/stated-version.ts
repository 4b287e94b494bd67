import { basename, dirname } from "node:path";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { shellWord } from "../options/command-lines.ts";
import { type DeclaredService, isDraft, type ServiceNote, statedVersionOf } from "./declared-services.ts";

/*
 * The declaration's `version` owns the number of a version. The numbers file and the nodes only record what it said.
 *
 * Invariant: a number that the source newly states is neither released nor active. A branch on `version >= N` that comes with
 * `version: N` therefore waits for an activation of N.
 *
 * Two things could give a number a second meaning. The source may state a number that has run without it: before format
 * version 7 such a draft could be released, and outside production it can still be activated. And two branches of a
 * repository may each release the same number.
 */

/** Returns the reason why the source does not state the number that its numbers file calls for. */
export function numberRefusal(service: DeclaredService): CodedError | undefined {
  const { name, released, declaration, path } = service;
  if (released === undefined) return undefined;
  const { version, releasedAt } = released;
  const stated = statedVersionOf(declaration);
  if (isDraft(service)) {
    if (stated > version) return undefined;
    return new CodedError(
      "VERSION_NEEDED",
      `${name} has changed since its version ${version} was released: ${writeNumber(version + 1)}`,
    );
  }
  // A file from before format version 7 does not say what its source stated.
  const atRelease = released.statedVersion ?? (releasedAt?.[version] === undefined ? stated : version);
  if (stated === atRelease) return undefined;
  if (stated > atRelease) return taken(name, stated, version);
  return new CodedError(
    "VERSION_NEEDED",
    `${basename(path)} has released version ${version} of ${name}, and the source states ${stated}: write version: ${atRelease} ` +
      "in the declaration. To abandon that version before its activation, revert the file too",
  );
}

/**
 * Returns the reason why a build gives another meaning to a number that a node has activated.
 *
 * @param note of the build that ran last
 * @param directory that of the node
 */
export function reuseRefusal(
  { name, declaration, numbers, released, path }: DeclaredService,
  note: ServiceNote,
  active: number,
  directory: string,
): CodedError | undefined {
  const stated = statedVersionOf(declaration);
  const { statedVersion = stated, releasedVersion } = note;
  if (stated > statedVersion && stated <= active) {
    if (active <= releasedVersion) {
      return taken(name, stated, Math.max(releasedVersion, released?.version ?? 0));
    }
    return new CodedError(
      "VERSION_TAKEN",
      `${directory} has activated a draft of version ${active} of ${name} before the source stated that number. To keep the data, ` +
        `run lockstep numbers --from ${shellWord(directory)}, ${writeNumber(active + 1)}. Otherwise, delete ${dirname(directory)}.`,
    );
  }
  const [other, time] =
    Object.entries(note.numbers.releasedAt ?? {}).find(
      ([version, at]) =>
        +version <= Math.min(active, numbers.version) && numbers.releasedAt?.[version] !== at,
    ) ?? [];
  if (other === undefined) return undefined;
  return new CodedError(
    "VERSION_TAKEN",
    `this node has activated the version ${other} of ${name} that was released at ${time}, and this build has another one. ` +
      `Merge that release, and keep its ${basename(path)}. For your own changes, ${writeNumber(releasedVersion + 1)}`,
  );
}

/** Makes the error for a numbers file in which a merge has left its markers. */
export function conflictError(path: string, text: string): CodedError {
  const versions = Array.from(text.matchAll(/^ {2}"version": (\d+)/gm), ([, version]) => Number(version));
  const next = new Set(versions).size === 1 ? `version: ${versions[0]! + 1}` : "the number after its version";
  return new CodedError(
    "NUMBERS_CONFLICT",
    `two branches have each released a version in ${path}. Do not merge its lines: take the whole file from the branch that ` +
      `is installed, or was merged first. Give the other branch's changes ${next}, in the declaration and in their ` +
      "conditions on version. Then build, and run lockstep numbers",
  );
}

function taken(name: string, stated: number, releasedVersion: number): CodedError {
  return new CodedError(
    "VERSION_TAKEN",
    `version ${stated} of ${name} was released before the source stated it, so a branch on it would not wait for an ` +
      `activation: ${writeNumber(releasedVersion + 1)}`,
  );
}

function writeNumber(version: number): string {
  return `write version: ${version} in the declaration, and put new behaviour under version >= ${version}`;
}
