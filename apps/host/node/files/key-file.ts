import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { keepFilesPrivate } from "@lockstep/cluster/log/disk/private-files";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { SecretBox } from "@lockstep/gateway/access/secret-box";

/**
 * Opens the key that seals the secrets of API keys: one file for all nodes, beside their directories.
 *
 * @param dataDirectory of all nodes on this machine
 * @throws SecretBoxError, and the system's errors
 */
export function openSecretBox(dataDirectory: string): SecretBox {
  return SecretBox.open(secretBoxPath(dataDirectory));
}

export function secretBoxPath(dataDirectory: string): string {
  return join(dataDirectory, "api-keys.secret");
}

/** Secret files that all nodes of a cluster share. `lockstep init` creates them. */
const FILES = ["client-secret", "api-keys.secret"];

/**
 * Copies the cluster's secrets into the data directory, from a directory where a container platform mounts them.
 *
 * @throws SecretsMissingError, and the system's errors
 */
export function takeSecrets(from: string, dataDirectory: string): void {
  keepFilesPrivate();
  const found = FILES.filter((name) => existsSync(join(from, name)));
  if (found.length === 0) {
    throw new CodedError(
      "SECRETS_MISSING",
      `${from} has neither ${FILES.join(" nor ")}: create them for all nodes of a cluster with lockstep init`,
    );
  }
  mkdirSync(dataDirectory, { recursive: true });
  for (const name of found) {
    // A copy would keep the mount's mode, which in Kubernetes is read-only and readable by the group.
    const unfinished = join(dataDirectory, `${name}.${process.pid}`);
    writeFileSync(unfinished, readFileSync(join(from, name)), { mode: 0o600, flush: true });
    renameSync(unfinished, join(dataDirectory, name));
  }
}
