import { startCommandOf, toolCommandOf } from "@lockstep/host/node/options/command-lines";
import type { Command } from "commander";
import { acceptAnswers } from "@lockstep/cluster/maintenance/answer-acceptance";
import { renewNode } from "@lockstep/cluster/maintenance/node-renewal";
import { isPresent } from "@lockstep/cluster/optional-file";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { restartNode } from "../../connection/node-restart.ts";
import { checkDirectory, NoNodeDirectoryError } from "../../node-data/node-directory.ts";
import { runningNode } from "../../connection/running-node.ts";
import { positiveInteger } from "../../input/positive-integer.ts";
import { print } from "../../output/terminal.ts";

interface NodeCommand {
  readonly name: string;
  readonly signal: "SIGKILL" | "SIGSTOP" | "SIGCONT";
  readonly description: string;
  readonly done: (nodeId: number, startAgain: string, tool: string) => string;
}

const COMMANDS: readonly NodeCommand[] = [
  {
    name: "kill",
    signal: "SIGKILL",
    description: "kill a local node immediately, as a crash would",
    done: (_nodeId, startAgain) => `is killed; to restart it: ${startAgain}`,
  },
  {
    name: "pause",
    signal: "SIGSTOP",
    description: "pause a local node; its sockets stay open",
    done: (nodeId, _startAgain, tool) => `is paused; to continue: ${tool} node resume ${nodeId}`,
  },
  { name: "resume", signal: "SIGCONT", description: "resume a paused node", done: () => "continues" },
];

/**
 * Adds the commands that break and rebuild nodes on the developer's own machine. They find a process by the pid file in
 * its directory.
 */
export function addCommands(program: Command, cluster: NamedCluster): void {
  const node = program.command("node").description("kill, pause, restart or rebuild a node on this machine");
  for (const { name, signal, description, done } of COMMANDS) {
    node
      .command(name)
      .description(description)
      .argument("<node>", "node id", positiveInteger)
      .action(async (nodeId: number) => {
        const { application } = cluster;
        const { pid, startArguments } = runningNode(await cluster.directoryOfNode(nodeId));
        const startAgain = startCommandOf(application, startArguments);
        process.kill(pid, signal);
        print(`node ${nodeId} (process ${pid}) ${done(nodeId, startAgain, toolCommandOf(application))}`);
      });
  }
  node
    .command("restart")
    .description("restart a node gracefully with the current build; only for nodes started by npm start")
    .argument("<node>", "node id", positiveInteger)
    .action(async (nodeId: number) => {
      await restartNode(await cluster.directoryOfNode(nodeId), nodeId);
      print(`node ${nodeId} runs the current build`);
    });
  node
    .command("rebuild")
    .description("let a stopped node rejoin its cluster with an empty disk; its old data is moved aside")
    .argument("<node>", "node id", positiveInteger)
    .action(async (nodeId: number) => {
      const directory = await cluster.directoryOfNode(nodeId);
      if (!isPresent(directory)) throw new NoNodeDirectoryError(directory);
      const aside = await renewNode(directory);
      print(
        `node ${nodeId} is empty; its old data is in ${aside}, which you can delete.\n` +
          "Start it as before: it copies log and state from the others, and votes after it has caught up.",
      );
    });
  node
    .command("accept-answers")
    .description(
      "accept that the next build replays a stopped node's log with different replies from a given position; run on every node",
    )
    .argument("<node>", "node id", positiveInteger)
    .requiredOption(
      "--from <position>",
      "position of the first command whose reply may change",
      positiveInteger,
    )
    .action(async (nodeId: number, { from }: { from: number }) => {
      const directory = await cluster.directoryOfNode(nodeId);
      checkDirectory(directory);
      const aside = await acceptAnswers(directory, from);
      const tool = toolCommandOf(cluster.application);
      print(
        `node ${nodeId} reapplies all commands from position ${from} at its next start: replies that its clients already got may ` +
          "no longer be true.\n" +
          aside.map((path) => `moved aside: ${path}\n`).join("") +
          "Do the same on every node while all are stopped, then start them with the same build. " +
          `A node's history keeps its rows until: ${tool} history rebuild`,
      );
    });
}
