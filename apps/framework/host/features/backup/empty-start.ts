import { join } from "node:path";
import { StateFile } from "@lockstep/cluster/log/disk/state-file";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { isPresent } from "@lockstep/cluster/optional-file";
import type { NodeSetup } from "../../feature.ts";

/**
 * Checks a start beside a backup that has a log. That proves that the cluster exists, so empty disks must not bootstrap it again.
 * If other members or NATS servers may have the data, an empty node waits for them. So does the only node of a `--members` list:
 * the Helm chart starts it that way, and its restore runs in the waiting pod.
 *
 * @param position of the backup's last command
 * @throws CodedError BACKUP_AHEAD if all members keep their data here, and none has any
 */
export function checkEmptyStart(
  { data, node, members = [], log }: NodeSetup["options"],
  position: number,
  logger: NodeSetup["logger"],
): void {
  const directoryOf = (nodeId: number): string => join(data, `node-${nodeId}`);
  if (!isEmpty(directoryOf(node))) return;
  const facts = `the backup has commands up to position ${position}, and this node's disk is empty`;
  const advice =
    "bring the cluster back with lockstep restore. For a new cluster, give --backup a new prefix or directory";
  const directories = members.map(({ nodeId }) => directoryOf(nodeId));
  const mayWait = log !== undefined || members.length === 1;
  if (!mayWait && directories.every((each) => isPresent(each) && isEmpty(each))) {
    throw new CodedError("BACKUP_AHEAD", `${facts}: ${advice}`);
  }
  logger.warn(
    {},
    `${facts}: it waits for the cluster. If the other members have lost their data too, ${advice}`,
  );
}

function isEmpty(nodeDirectory: string): boolean {
  const path = join(nodeDirectory, "state");
  return !StateFile.exists(path) || StateFile.read(path).hardState.term === 0;
}
