import { dirname, join, resolve } from "node:path";
import { clientSecretPath, readClientSecret } from "@lockstep/cluster/client-protocol/client-secret";
import type { LogInspection } from "@lockstep/cluster/log/log-inspection";
import type { LogReader } from "@lockstep/cluster/log/log-reader";
import { openSecretBox, secretBoxPath } from "@lockstep/host/node/files/key-file";
import { type NodeAddresses, nodeDirectoriesIn, readAddresses } from "@lockstep/host/node/node-addresses";
import type { SecretBox } from "@lockstep/gateway/access/secret-box";
import { isDirectory, isPresent } from "@lockstep/cluster/optional-file";
import { isNodeRunning } from "../connection/running-node.ts";

/** The directory of `--data`, or the default one, has no node's data. */
export class NoNodeDirectoryError extends Error {
  override readonly name = "NoNodeDirectoryError";
  readonly code = "NO_NODE_DIRECTORY";

  constructor(directory: string) {
    const partition = join(directory, "partition-1");
    super(
      isDirectory(directory) && isPresent(partition)
        ? `${directory} holds partitions, each a cluster: name one, --data ${partition}, or their gateway by --url`
        : `${directory} is not a node's data directory; a node creates its directory at its first start; --data selects another`,
    );
  }
}

/**
 * Selects a node's directory in a cluster's directory: of the first running node, else of the node with the longest
 * log. A node that failed long ago has an old log. Returns any other path unchanged.
 */
export async function nodeDirectoryIn(path: string): Promise<string> {
  const directories = nodeDirectoriesIn(path).filter(isNodeDirectory);
  const [first = path, second] = directories;
  if (second === undefined) return first;
  const running = directories.find(isNodeRunning);
  if (running !== undefined) return running;
  const { StateFile } = await import("@lockstep/cluster/log/disk/state-file"); // Most commands read no log.
  const acknowledgedIn = (directory: string): number => {
    try {
      return StateFile.read(join(directory, "state")).highWater.index;
    } catch {
      return -1; // Damaged, or written by another build.
    }
  };
  return directories
    .map((directory) => ({ directory, acknowledged: acknowledgedIn(directory) }))
    .reduce((best, each) => (each.acknowledged > best.acknowledged ? each : best)).directory;
}

/** Returns the directory that holds all nodes' directories: the path, or its parent if it is a node's own. */
export function clusterDirectoryIn(path: string): string {
  return isNodeDirectory(path) ? dirname(resolve(path)) : path;
}

/** Reads the addresses that the nodes left for tools; empty if no node ran there, or only an old build. */
export function addressesIn(path: string | undefined): NodeAddresses[] {
  if (path === undefined) return [];
  return [path, ...nodeDirectoriesIn(path)].flatMap((directory) => readAddresses(directory) ?? []);
}

/** @throws NoNodeDirectoryError, and the errors of LogReader */
export async function openLog(directory: string): Promise<LogReader> {
  checkDirectory(directory);
  const { LogReader } = await import("@lockstep/cluster/log/log-reader"); // Most commands read no log.
  return LogReader.open(directory);
}

/** @throws NoNodeDirectoryError, and the errors of inspectLog */
export async function inspectDirectory(directory: string): Promise<LogInspection> {
  checkDirectory(directory);
  const { inspectLog } = await import("@lockstep/cluster/log/log-inspection");
  return inspectLog(directory);
}

/** @throws NoNodeDirectoryError */
export function checkDirectory(directory: string): void {
  if (!isNodeDirectory(directory)) throw new NoNodeDirectoryError(directory);
}

export const isNodeDirectory = (path: string): boolean => isDirectory(path) && isPresent(join(path, "state"));

/**
 * Reads the secret that all nodes of a cluster share.
 *
 * @param path of the cluster's directory or a node's, or of a directory with a copy of the file
 * @throws NoNodeDirectoryError, and the errors of readClientSecret
 */
export function secretOf(path: string): Uint8Array {
  return readClientSecret(clientSecretPath(sharedDirectoryOf(path)));
}

/**
 * Opens the key that seals the secrets of the cluster's API keys. It is never created here: no gateway could open
 * secrets sealed with a new one.
 *
 * @throws NoNodeDirectoryError, Error when the file is missing, and the errors of SecretBox.open
 */
export function secretBoxOf(path: string): SecretBox {
  const directory = sharedDirectoryOf(path);
  const file = secretBoxPath(directory);
  if (isPresent(file)) return openSecretBox(directory);
  throw new Error(`there is no ${file}: copy it from the data directory of one of the cluster's nodes`);
}

/** Finds the cluster's directory, which holds the files that all nodes share. */
function sharedDirectoryOf(path: string): string {
  const directory = [path, dirname(resolve(path))].find(
    (each) => isDirectory(each) && isPresent(clientSecretPath(each)),
  );
  if (directory === undefined) throw new NoNodeDirectoryError(path);
  return directory;
}
