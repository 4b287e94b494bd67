import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { seedOf } from "@lockstep/cluster/members/cluster-id";
import { textIfPresent } from "@lockstep/cluster/optional-file";
import { nodeDirectoriesIn } from "../node-addresses.ts";

/** File in each directory that `log import` has made, with the id that it gave the cluster. */
const FILE = "imported-as";

export function noteImport(nodeDirectory: string, clusterId: number): void {
  writeFileSync(join(nodeDirectory, FILE), `${clusterId}\n`, { flush: true });
}

/**
 * Returns the id of the cluster in a data directory. An imported cluster is started with the options that it had, so a former id
 * stands for its new one.
 *
 * @param given value of `--cluster`
 */
export function clusterIdIn(data: string, given: number): number {
  const imported = nodeDirectoriesIn(data)
    .flatMap((directory) => textIfPresent(join(directory, FILE)) ?? [])
    .map(Number);
  return imported.find((id) => seedOf(id) === seedOf(given)) ?? given;
}
