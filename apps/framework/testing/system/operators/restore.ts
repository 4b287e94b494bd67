import { mkdtempSync } from "node:fs";
import { join } from "node:path";
import { VERIFIED } from "@lockstep/cluster/backup/backup-records";
import { DirectoryStore } from "@lockstep/cluster/backup/directory-store";
import { InvariantViolation } from "../../simulator/history/violation.ts";
import { keyFileOf, type Objects, type SimulatedStore } from "../simulated-store.ts";
import { isReady, type SystemCluster } from "../system-cluster.ts";
import type { SystemNode } from "../system-node.ts";
import { lockstep } from "../tools.ts";

export const RESTORES = "what is reported as backed up restores";

/** A store at one instant, and the position that a node has called backed up. */
export interface Claim {
  readonly objects: Objects;
  readonly position: number;
}

/**
 * Runs `lockstep restore` on a new machine, and checks that it gets as far as claimed.
 *
 * @param isTarget true to stop at that position
 * @returns the restored node, which is not started
 */
export async function restore(
  cluster: SystemCluster,
  { objects, position }: Claim,
  isTarget = false,
): Promise<SystemNode> {
  const { world, deployment } = cluster;
  world.count("restores");
  const host = `127.0.7.${world.counts["restores"]}`;
  const data = join(world.directory, host);
  const words = isTarget ? `restore --to ${position}` : "restore";
  const { exitCode, stdout, stderr } = await lockstep(
    cluster,
    words,
    await save(cluster, objects),
    "--into",
    data,
    "--backup-key-file",
    keyFileOf(world),
  );
  const [, clusterId, reached] = /holds cluster (\d+),.* up to position (\d+)/.exec(stdout) ?? [];
  if (exitCode !== 0 || !(Number(reached) >= position)) {
    throw new InvariantViolation(
      RESTORES,
      `position ${position} was reported, and restore says: ${stderr}${stdout}`,
    );
  }
  const node = cluster.newSingleNode("the restored node", host, `--cluster ${clusterId}`, data);
  node.deployment = {
    ...deployment,
    options: (parsed) => ({ ...deployment.options!(parsed), backup: undefined }),
  };
  return node;
}

export async function startRestored({ world }: SystemCluster, node: SystemNode): Promise<void> {
  node.start();
  world.check(
    RESTORES,
    await world.within(30_000, () => isReady(node)),
    () => `${node.name} does not become ready`,
  );
}

/** Runs `lockstep backup verify`. @returns why it fails; undefined if it passes */
export async function verify(cluster: SystemCluster, store: SimulatedStore): Promise<string | undefined> {
  const directory = await save(cluster, store.copy());
  const { exitCode, stderr } = await lockstep(
    cluster,
    "backup verify",
    directory,
    "--backup-key-file",
    keyFileOf(cluster.world),
  );
  const verdict = await new DirectoryStore(directory).get(VERIFIED);
  if (verdict !== undefined) await store.volume.put(VERIFIED, verdict);
  return exitCode === 0 ? undefined : stderr;
}

/** Puts objects where the CLI can read them. @returns the directory */
async function save({ world }: SystemCluster, objects: Objects): Promise<string> {
  const directory = mkdtempSync(join(world.directory, "backup-"));
  for (const [name, bytes] of objects) await new DirectoryStore(directory).put(name, bytes);
  return directory;
}
