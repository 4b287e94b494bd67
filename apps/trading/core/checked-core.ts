import { isMainThread } from "node:worker_threads";
import { CoreMemory } from "@lockstep/domain/exchange/core/core-memory";
import { fingerprints } from "./fingerprints.ts";
import { editedFiles, editedText } from "./mirrored-code.ts";

let edited: readonly string[] | undefined;

/**
 * Reserves the memory of a compiled core, unless the code that the core mirrors was edited. A process warns of
 * that once.
 *
 * @returns undefined if the exchange must run without its core
 */
export function checkedCoreMemory(): CoreMemory | undefined {
  if (edited === undefined) {
    edited = editedFiles(fingerprints);
    if (edited.length > 0 && isMainThread) console.error(`CORE_OUTDATED: ${editedText(edited)}`);
  }
  return edited.length === 0 ? CoreMemory.reserve() : undefined;
}
