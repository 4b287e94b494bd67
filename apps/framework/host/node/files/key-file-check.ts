import type { SharedSetting } from "@lockstep/cluster/consistency/shared-settings";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { isPresent } from "@lockstep/cluster/optional-file";
import { openSecretBox, secretBoxPath } from "./key-file.ts";
import { fingerprintNotesIn, fingerprintOf, hasNodeData, KEY_FILE, KEY_LOSS } from "./key-fingerprint.ts";

/**
 * Checks that `api-keys.secret` is the file with which the nodes' data was made. It is created only for empty nodes.
 *
 * @param data directory of all nodes on this machine
 * @throws CodedError SECRET_MISSING or SECRET_DIFFERS, SecretBoxError
 */
export function checkKeyFile(data: string): SharedSetting {
  const path = secretBoxPath(data);
  const noted = fingerprintNotesIn(data);
  const remedy =
    "Copy the cluster's file there, from another node or a backup. If it is permanently lost, " +
    `run lockstep init for a new one${noted.map((node) => ` and delete ${node.path}`).join("")}: ${KEY_LOSS}`;
  if (!isPresent(path) && hasNodeData(data)) {
    throw new CodedError("SECRET_MISSING", `${data} has data of a cluster, but no ${KEY_FILE}. ${remedy}`);
  }
  const fingerprint = fingerprintOf(openSecretBox(data));
  if (noted.some(({ stored }) => stored[KEY_FILE] !== fingerprint)) {
    throw new CodedError(
      "SECRET_DIFFERS",
      `${path} is not the file with which this data was made. ${remedy}`,
    );
  }
  return { name: KEY_FILE, fingerprint, isRequired: true, isPermanent: true };
}
