import { randomInt } from "node:crypto";
import { mkdirSync } from "node:fs";
import { openClientSecret } from "@lockstep/cluster/client-protocol/client-secret";
import { hasKeys } from "@lockstep/host/application";
import { startCommandOf } from "@lockstep/host/node/options/command-lines";
import { openSecretBox } from "@lockstep/host/node/files/key-file";
import type { Command } from "commander";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { clusterDirectoryIn } from "../../node-data/node-directory.ts";
import { print } from "../../output/terminal.ts";

/** Files that all nodes of a cluster share. A node without them creates its own, which the others do not accept. */
export const SHARED_SECRETS = "client-secret and api-keys.secret";

/** Adds `lockstep init`, which prepares a cluster on several machines for its first start. */
export function addCommands(program: Command, cluster: NamedCluster): void {
  program
    .command("init")
    .description("create the shared secrets and the bootstrap token for a new cluster")
    .action(() => {
      const { application, path } = cluster;
      const directory = clusterDirectoryIn(path);
      mkdirSync(directory, { recursive: true, mode: 0o700 });
      openClientSecret(directory);
      if (hasKeys(application)) openSecretBox(directory);
      const token = randomInt(1, 2 ** 48 - 1);
      const options = `--node 1 --members 1=HOST,2=HOST,3=HOST --init ${token}`;
      print(
        `Copy ${SHARED_SECRETS} from ${directory} into the data directory of each machine.\n` +
          `Then start every member, each with its own number and all with the same --members:\n` +
          `  ${startCommandOf(application, options)}\n` +
          "They bootstrap the cluster once all have confirmed that their directories are empty. Later starts need no token: a node that\n" +
          "loses its directory rejoins the others.",
      );
    });
}
