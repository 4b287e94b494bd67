import { dirname, resolve } from "node:path";
import { importCluster } from "@lockstep/cli/backup/log-import";
import { isNodeDirectory } from "@lockstep/cli/node-data/node-directory";
import type { CarriedData } from "@lockstep/cluster/maintenance/carried-data";
import type { LogAddress } from "@lockstep/host/features/jetstream/log-address";
import { defaultApplicationName, loadApplication } from "@lockstep/host/node/application-folder";
import { ownerOf } from "@lockstep/host/node/files/data-owner";
import { nodeDirectoriesIn } from "@lockstep/host/node/node-addresses";

/** Data that a node kept beside the log. */
export interface KeptBesideLog {
  /** The node's data directory. */
  readonly from: string;
  readonly carried: CarriedData;
}

/**
 * Does what `lockstep log import` does, for the application whose data `keptOf` names.
 *
 * @param options `acceptLoss` is the command's `--accept-loss`
 * @returns the directories
 */
export async function importLog(
  address: LogAddress,
  into: string,
  keptOf: (nodeId: number) => KeptBesideLog,
  options: { readonly acceptLoss?: boolean } = {},
): Promise<string[]> {
  const data = dirname(resolve(keptOf(1).from));
  const application = await loadApplication(ownerOf(data) ?? defaultApplicationName());
  const sources = nodeDirectoriesIn(data).filter(isNodeDirectory);
  return [...(await importCluster({ application, address, data, sources, into, ...options })).directories];
}
