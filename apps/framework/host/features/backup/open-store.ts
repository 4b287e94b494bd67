import { DirectoryStore } from "@lockstep/cluster/backup/directory-store";
import { EncryptedStore } from "@lockstep/cluster/backup/encrypted-store";
import type { ObjectStore } from "@lockstep/cluster/backup/object-store";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { secretOf } from "../../node/options/secret.ts";
import { parseBackupAddress } from "./backup-address.ts";

const KEY = /^[\w+/=-]{32,}$/;

export interface StoreAccess {
  /** Value of `--backup`. */
  readonly url: string;
  readonly key: string;
  /** File in which a node notes the volume of a directory. Tools have none. */
  readonly volumeNote?: string;
}

/**
 * Opens a backup's store, without contacting it. The S3 client is loaded only for S3.
 *
 * @param onWait makes requests wait for a store that is busy or down, and is told why
 */
export async function openStore(
  { url, key, volumeNote }: StoreAccess,
  onWait?: (reason: string) => void,
): Promise<ObjectStore> {
  const address = parseBackupAddress(url);
  const store =
    "directory" in address
      ? new DirectoryStore(address.directory, volumeNote)
      : new (await import("./s3-store.ts")).S3Store(address, onWait);
  return new EncryptedStore(store, key);
}

/**
 * Reads the key. No node creates it: it would be lost with the disks.
 *
 * @param use only a writer may begin a new backup, and so have any use for a new key
 * @throws CodedError BACKUP_KEY or SECRET_FILE
 */
export function readBackupKey(path: string | undefined, use: "read" | "write"): string {
  const variable = "LOCKSTEP_BACKUP_KEY";
  const key = secretOf({ option: "--backup-key-file", path, variable })?.trim();
  if (key !== undefined && KEY.test(key)) return key;
  const fault =
    key === undefined
      ? `backups are encrypted: name the key with --backup-key-file, or set ${variable}`
      : `${path ?? variable} is no backup key, which is one line of at least 32 hex or base64 characters`;
  // With noclobber, the command fails if the file exists: that may be the only key of a backup.
  const advice =
    use === "read"
      ? "Only the key that the nodes had can read this backup"
      : "An existing backup needs its own key. For a new one: (set -C; openssl rand -hex 32 > backup.key)";
  throw new CodedError("BACKUP_KEY", `${fault}. ${advice}`);
}
