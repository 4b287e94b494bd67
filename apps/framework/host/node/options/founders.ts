import { join } from "node:path";
import { StateFile } from "@lockstep/cluster/log/disk/state-file";
import { restoredPositionOf } from "@lockstep/cluster/maintenance/restore-note";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { nodeDirectoriesIn } from "../node-addresses.ts";

/**
 * Refuses to start with another number of nodes than the logs belong to: extra nodes would wait for an operator to add
 * them, and a node without the others for a majority. Neither would print an error, because both are right when members
 * run on other machines.
 *
 * @param directory where the nodes keep their logs, each in its folder
 * @throws OtherMembersError, and LogCorruptError when a state file is unreadable
 */
export function checkFounders(directory: string, nodeIds: readonly number[]): void {
  const states = nodeIds
    .map((nodeId) => join(directory, `node-${nodeId}`, "state"))
    .filter((path) => StateFile.exists(path))
    .map((path) => StateFile.read(path));
  const founders = new Set(states.flatMap((state) => state.founders));
  if (founders.size === 0) return;
  const known = new Set([...founders, ...addedSince(states)]);
  const areAllKnown = nodeIds.every((nodeId) => known.has(nodeId));
  const areAllHere = [...founders].every((nodeId) => nodeIds.includes(nodeId));
  if (!areAllKnown || !areAllHere) {
    throw new CodedError(
      "OTHER_MEMBERS",
      `${directory} holds a cluster of ${founders.size}, not of ${nodeIds.length}: start it with --nodes ${founders.size}, choose another ` +
        "directory with --data, or delete this one to start over. For members that were added or removed, use --members",
    );
  }
}

function addedSince(states: readonly { nodeId: number; incarnation: number }[]): number[] {
  return states.filter(({ incarnation }) => incarnation > 0).map(({ nodeId }) => nodeId);
}

/**
 * Refuses to found a cluster beside the log of another node of the same cluster, such as a restored one: the new one would
 * be empty, and look healthy.
 *
 * @throws CodedError OTHER_NODE
 */
export function checkNoOtherNode(directory: string, nodeId: number, clusterId: number): void {
  const states = nodeDirectoriesIn(directory)
    .filter((each) => StateFile.exists(join(each, "state")))
    .map((each) => ({ ...StateFile.read(join(each, "state")), directory: each }));
  // A restored node has a new id, which whoever forgets --node may well forget too.
  const other = states.find(
    (state) => state.clusterId === clusterId || restoredPositionOf(state.directory) !== undefined,
  );
  if (other === undefined || states.some((state) => state.nodeId === nodeId)) return;
  throw new CodedError(
    "OTHER_NODE",
    `${directory} has the data of node ${other.nodeId}, and none of node ${nodeId}: start it with --node ${other.nodeId}${other.clusterId === clusterId ? "" : ` --cluster ${other.clusterId}`}`,
  );
}
