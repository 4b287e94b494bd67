import { join } from "node:path";
import { FileConfirmedSettings } from "@lockstep/cluster/consistency/confirmed-settings";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { SecretBox } from "@lockstep/gateway/access/secret-box";
import { isPresent, textIfPresent } from "@lockstep/cluster/optional-file";
import { nodeDirectoriesIn } from "../node-addresses.ts";

/*
 * A log is useless with another `api-keys.secret` than it was written with. So each node's directory has that file's
 * fingerprint from the moment it has a log, however it got that, and every start compares the two.
 */

export const KEY_FILE = "api-keys.secret";
/** Consequence of giving the file up. */
export const KEY_LOSS = "all API keys, ticket codes, and guests' cookies and links stop working";

export function fingerprintOf(box: SecretBox): string {
  return Buffer.from(box.derive("fingerprint")).toString("hex", 0, 8);
}

/**
 * Reads the file whatever its mode, as in a mount or a read-only backup.
 *
 * @returns undefined if it is missing, or holds no key
 */
export function fingerprintIn(directory: string): string | undefined {
  const path = join(directory, KEY_FILE);
  const text = textIfPresent(path)?.trim() ?? "";
  return /^[\da-f]{64}$/i.test(text) ? fingerprintOf(new SecretBox(Buffer.from(text, "hex"))) : undefined;
}

/** Lists the notes of the nodes in a data directory that have a fingerprint. @throws CodedError SETTINGS_FILE */
export function fingerprintNotesIn(data: string): FileConfirmedSettings[] {
  return nodeDirectoriesIn(data)
    .map((node) => new FileConfirmedSettings(node))
    .filter(({ stored }) => KEY_FILE in stored);
}

export function hasNodeData(data: string): boolean {
  return nodeDirectoriesIn(data).some((node) => isPresent(join(node, "state")));
}

/** Refuses to back up a data directory with a wrong file: no node could start from the copy. @throws CodedError SECRET_DIFFERS */
export function checkCopiedKey(data: string): void {
  const own = fingerprintIn(data);
  if (own === undefined || fingerprintNotesIn(data).every(({ stored }) => stored[KEY_FILE] === own)) return;
  throw new CodedError(
    "SECRET_DIFFERS",
    `${join(data, KEY_FILE)} is not the file with which this data was made, so no node could start from a copy. ` +
      "Copy the cluster's file there, or back up another node",
  );
}

/** Gives the fingerprint of a data directory to the nodes that were made from it, unless they have brought their own. */
export function carryFingerprint(from: string, into: string): void {
  const lacking = nodeDirectoriesIn(into)
    .map((node) => new FileConfirmedSettings(node, fail))
    .filter(({ stored }) => !(KEY_FILE in stored));
  if (lacking.length === 0) return;
  const fingerprint = fingerprintNotesIn(from).at(0)?.stored[KEY_FILE] ?? fingerprintIn(from);
  if (fingerprint !== undefined) for (const note of lacking) note.save(KEY_FILE, fingerprint);
}

function fail(message: string): never {
  throw new Error(message);
}
