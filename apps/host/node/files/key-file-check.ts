import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { FileConfirmedSettings } from "@lockstep/cluster/consistency/confirmed-settings";
import type { SharedSetting } from "@lockstep/cluster/consistency/shared-settings";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { openSecretBox, secretBoxPath } from "./key-file.ts";

const NAME = "api-keys.secret";
const LOSS = "all API keys, ticket codes, and guests' cookies and links stop working";

/**
 * Checks that `api-keys.secret` is the file with which the nodes' data was made. It is created only for empty nodes.
 *
 * @param data directory of all nodes on this machine
 * @throws CodedError SECRET_MISSING or SECRET_DIFFERS, SecretBoxError
 */
export function checkKeyFile(data: string): SharedSetting {
  const path = secretBoxPath(data);
  const nodes = readdirSync(data)
    .filter((name) => /^node-\d+$/.test(name))
    .map((name) => new FileConfirmedSettings(join(data, name)));
  const noted = nodes.filter(({ stored }) => NAME in stored);
  const remedy =
    "Copy the cluster's file there, from another node or a backup. If it is permanently lost, " +
    `run lockstep init for a new one${noted.map((node) => ` and delete ${node.path}`).join("")}: ${LOSS}`;
  if (!existsSync(path) && nodes.some((node) => existsSync(join(node.path, "../state")))) {
    throw new CodedError("SECRET_MISSING", `${data} has data of a cluster, but no ${NAME}. ${remedy}`);
  }
  const fingerprint = Buffer.from(openSecretBox(data).derive("fingerprint")).toString("hex", 0, 8);
  if (noted.some(({ stored }) => stored[NAME] !== fingerprint)) {
    throw new CodedError(
      "SECRET_DIFFERS",
      `${path} is not the file with which this data was made. ${remedy}`,
    );
  }
  return { name: NAME, fingerprint, isRequired: true };
}
