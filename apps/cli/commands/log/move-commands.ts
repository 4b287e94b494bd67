import { join, resolve } from "node:path";
import { StateFile } from "@lockstep/cluster/log/disk/state-file";
import { readBack } from "@lockstep/cluster/maintenance/backup";
import type { Application } from "@lockstep/host/application";
import { exportLog } from "@lockstep/host/features/jetstream/export-log";
import { logNameOf, parseLogAddress } from "@lockstep/host/features/jetstream/log-address";
import { addressText } from "@lockstep/host/features/jetstream/log-mark";
import { clusterIdIn } from "@lockstep/host/node/files/import-note";
import { nodeDirectoriesIn } from "@lockstep/host/node/node-addresses";
import { shellWord, startCommandOf } from "@lockstep/host/node/options/command-lines";
import type { Command } from "commander";
import { type ImportedCluster, importCluster, UncomparedNodesError } from "../../backup/log-import.ts";
import { hashLines } from "../../backup/restored-cluster.ts";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { positiveInteger } from "../../input/positive-integer.ts";
import { machinesOf } from "../../node-data/application-machine.ts";
import { checkDirectory, clusterDirectoryIn, isNodeDirectory } from "../../node-data/node-directory.ts";
import { pausedText } from "../../output/effects-text.ts";
import { print, printError, setExitCode } from "../../output/terminal.ts";

const IMPORT_NOTES = `
An import is a restore from the stream and the nodes in --data, whichever goes
further. It checks the hash chain, and refuses while a node runs, or if the
lease shows that acknowledged commands are in neither.

- Only voters get a directory. Add learners again.
- Imported nodes read the new cluster id from their directories. A node with an
  empty disk needs the printed --cluster.
- If a voter's directory is missing, it may have commands that NATS has lost, so
  the import changes nothing and exits with 2. With --accept-loss, the new
  cluster begins like a restored one: ids jump, and effects wait for "lockstep
  effects resume".`;

interface ImportOptions {
  readonly from: string;
  readonly into: string;
  readonly cluster?: number;
  readonly acceptLoss?: true;
}

/**
 * Adds the commands that move a stopped cluster's log between the nodes' own disks and NATS servers.
 *
 * @param log the group of commands
 */
export function addLogCopyCommands(log: Command, cluster: NamedCluster): void {
  const { application } = cluster;

  log
    .command("export")
    .description(
      "copy a stopped cluster's log to NATS servers with JetStream, where the cluster continues with --log",
    )
    .requiredOption("--to <url>", "the servers: nats://host:4222")
    .action(async ({ to }: { to: string }) => {
      const directory = await cluster.nodeDirectory();
      checkDirectory(directory);
      const name = logNameOf(application, clusterIdOf(directory));
      const address = parseLogAddress(to, name);
      const sources = isNodeDirectory(cluster.path) ? [directory] : directoriesIn(cluster.path);
      const { copied, lastIndex, source, awaited, isAlone, unasked } = await exportLog(
        sources,
        address,
        name,
      );
      if (unasked !== undefined) {
        printError(
          `The present log at ${unasked} could not be read. If it was imported, do not start these directories: their cluster has a successor.`,
        );
      }
      print(`compared       ${sources.join(", ")}`);
      print(
        `copied         ${copied} batches, up to index ${lastIndex}\n${await stateText(application, source)}`,
      );
      if (isAlone) {
        return print(
          "--log needs two nodes or more. Start this one as before, add another with `members add`, and export again.",
        );
      }
      print(
        `Continue there with\n  ${startCommandOf(application, `--log ${shellWord(addressText(parseLogAddress(to, "")))}`)}`,
      );
      if (awaited.length === 0) return;
      print(
        "Other nodes may have later commands, and add them when they start. Start each node on the data that it has: " +
          "the cluster takes no commands until enough of them have started with --log.",
      );
    });

  log
    .command("import")
    .description(
      "create data directories with a new cluster id from a stopped cluster's log on NATS servers, and close that log",
    )
    .requiredOption("--from <url>", "the servers: nats://host:4222")
    .option("--cluster <id>", "cluster id; default: that of the nodes in --data, or 1", positiveInteger)
    .option("--into <directory>", "directory for the nodes' directories", "imported")
    .option(
      "--accept-loss",
      "proceed without the directories of all voters, which may have commands that NATS has lost",
    )
    .addHelpText("after", IMPORT_NOTES)
    .action(async ({ from, into, cluster: given, acceptLoss }: ImportOptions) => {
      await cluster.nodeDirectory(); // Refuses options that name different clusters.
      const data = clusterDirectoryIn(cluster.path);
      const sources = [
        ...new Set(
          [...directoriesIn(data), ...[cluster.path].filter(isNodeDirectory)].map((each) => resolve(each)),
        ),
      ];
      const formerId =
        given === undefined && sources.length > 0 ? clusterIdOf(sources[0]!) : clusterIdIn(data, given ?? 1);
      const address = parseLogAddress(from, logNameOf(application, formerId));
      let imported: ImportedCluster;
      try {
        imported = await importCluster({
          application,
          address,
          data,
          sources,
          into,
          acceptLoss: acceptLoss === true,
        });
      } catch (error) {
        if (!(error instanceof UncomparedNodesError)) throw error;
        printError(error.message);
        return setExitCode(2);
      }
      const { clusterId, directories, uncompared } = imported;
      print(`made           ${directories.join(", ")}\ncluster        ${clusterId}`);
      print(await stateText(application, directories[0]!));
      print(
        `Continue with\n  ${startCommandOf(application, `--cluster ${clusterId} --data ${shellWord(into)}`)}`,
      );
      print(
        "The log on the NATS servers is closed. The cluster has a new id, so give --backup a new prefix.",
      );
      if (uncompared.length === 0) return;
      print(
        `The data of node ${uncompared.join(" and node ")} was not here. If NATS has lost messages, they may have later commands, so ` +
          `ids jump as after a restore (docs/operating/jetstream.md#move-back).\n${pausedText(application, ` --data ${shellWord(into)}`)}`,
      );
    });
}

const directoriesIn = (data: string): string[] => nodeDirectoriesIn(data).filter(isNodeDirectory);

const clusterIdOf = (directory: string): number => StateFile.read(join(directory, "state")).clusterId;

async function stateText(application: Application, directory: string): Promise<string> {
  const report = await readBack(directory, machinesOf(application, directory), printError);
  return [`position       ${report.position}`, ...hashLines(report)].join("\n");
}
