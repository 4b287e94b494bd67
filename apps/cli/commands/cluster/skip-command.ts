import { skipAtNextStart } from "@lockstep/cluster/maintenance/offline-skip";
import { NoAnswerError } from "@lockstep/cluster/client/cluster-client";
import type { Protocol } from "@lockstep/domain/contract/protocol";
import { commandText } from "@lockstep/host/node/options/command-text";
import { nodeDirectoriesIn } from "@lockstep/host/node/node-addresses";
import type { Command } from "commander";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { askLeader } from "../../connection/native-client.ts";
import { isNodeDirectory } from "../../node-data/node-directory.ts";
import { positiveInteger } from "../../input/positive-integer.ts";
import { replyWith } from "../../output/refusal.ts";
import { isNodeRunning } from "../../connection/running-node.ts";
import { shownText } from "../../output/terminal-text.ts";
import { print } from "../../output/terminal.ts";

/** Time for rebuilding the state from the log. */
const SKIP_TIMEOUT_MS = 600_000;

/** Adds `lockstep skip`, which lets a cluster continue after a command that no node can apply. */
export function addCommands(program: Command, cluster: NamedCluster): void {
  program
    .command("skip")
    .description(
      "skip a command that fails or crashes the nodes; its sender gets a rejection. For stopped nodes, name their directory with --data",
    )
    .argument("<position>", "position of the command; status and the nodes' logs show it", positiveInteger)
    .action(async (position: number) => {
      const { client } = await cluster.connect().catch(async (error: unknown) => {
        const stopped = error instanceof NoAnswerError ? stoppedNodes(cluster) : [];
        if (stopped.length === 0) throw error;
        await skipOnStopped(stopped, position, cluster.application.protocols);
        return { client: undefined };
      });
      if (client === undefined) return;
      try {
        replyWith("done", await askLeader(client, { ask: "skip", position }, SKIP_TIMEOUT_MS));
        print(`position ${position} is skipped; the state was rebuilt without it`);
      } finally {
        client.stop();
      }
    });
}

/** Finds nodes in the named directory on this machine; none if the cluster was named by addresses. */
function stoppedNodes({ path, isNamedByDirectory }: NamedCluster): string[] {
  if (!isNamedByDirectory) return [];
  const directories = nodeDirectoriesIn(path);
  return (directories.length > 0 ? directories : [path]).filter(
    (directory) => isNodeDirectory(directory) && !isNodeRunning(directory),
  );
}

async function skipOnStopped(
  directories: readonly string[],
  position: number,
  protocols: readonly Protocol[],
): Promise<void> {
  const describe = (message: DataView): string => commandText(message, protocols);
  for (const directory of directories) {
    const command = await skipAtNextStart(directory, position, describe);
    print(`${directory}: position ${position} will be skipped at the next start: ${shownText(command)}`);
  }
  print(
    "Run the same command for the other nodes' directories, then start the nodes: a majority has to agree",
  );
}
