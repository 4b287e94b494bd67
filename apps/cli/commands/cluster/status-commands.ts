import { setTimeout as sleep } from "node:timers/promises";
import { latenciesBetween, type StageLatency } from "@lockstep/cluster/node/watches/stage-latencies";
import type { Command } from "commander";
import { statusOfAll, statusText } from "../../connection/cluster-status.ts";
import type { ServingCluster } from "../../connection/named-cluster.ts";
import { connectNatively } from "../../connection/native-client.ts";
import { positiveInteger } from "../../input/positive-integer.ts";
import { replyWith } from "../../output/refusal.ts";
import { textTable } from "../../output/text-table.ts";
import { print } from "../../output/terminal.ts";

/** Adds the commands that show the nodes' health and transfer leadership. */
export function addCommands(program: Command, cluster: ServingCluster): void {
  program
    .command("status")
    .description("show every node's role, positions and health, and the digests of its state and output")
    .option("--json", "print a JSON object for each node")
    .option("--stages", "print the leader's latency for each stage of a command")
    .option(
      "--seconds <n>",
      "with --stages: measure the next n seconds instead of the time since the leader's election",
      positiveInteger,
    )
    .action(async (options: { json?: true; stages?: true; seconds?: number }) => {
      if (options.stages === true) {
        const stages = await stagesOfLeader(cluster, options.seconds);
        print(options.json ? JSON.stringify(stages, null, 2) : stagesText(stages));
        return;
      }
      const nodes = await statusOfAll(cluster);
      print(
        options.json
          ? JSON.stringify(nodes, null, 2)
          : statusText(cluster.application, nodes, cluster.options),
      );
    });

  program
    .command("transfer-leader")
    .description("transfer leadership to another node, for example before maintenance")
    .argument("[node]", "id of the new leader; default: the follower with the longest log", positiveInteger)
    .action(async (nodeId: number | undefined) => {
      const before = (await statusOfAll(cluster)).find((node) => node.role === "leader");
      if (before === undefined || before.role !== "leader") {
        throw new Error("NO_LEADER: the cluster has no leader");
      }
      const { clientAddress } = before.members.find((member) => member.nodeId === before.nodeId)!;
      const { client } = await connectNatively([clientAddress], cluster.secret());
      try {
        const request = { ask: "transferLeader", ...(nodeId === undefined ? {} : { nodeId }) } as const;
        // Asked at the nearest node: a client of the leader would follow the new leader and miss the answer.
        replyWith("done", await client.ask(request, "near"));
        const after = await client.ask({ ask: "status" }, "near");
        if ("status" in after) print(`node ${after.status.leaderId} leads`);
      } finally {
        client.stop();
      }
    });
}

/** @param seconds measures that long from now; undefined for the time since the leader's election */
async function stagesOfLeader(
  cluster: ServingCluster,
  seconds: number | undefined,
): Promise<readonly StageLatency[]> {
  const { stages } = await cluster.askLeader({ ask: "stages" }, "stages");
  if (seconds === undefined) return stages;
  await sleep(seconds * 1_000);
  return latenciesBetween(stages, (await cluster.askLeader({ ask: "stages" }, "stages")).stages);
}

/** Formats latencies in microseconds, and numbers of commands. */
function stagesText(stages: readonly StageLatency[]): string {
  if (stages.length === 0) return "the leader has not sequenced any commands";
  const rows = stages.map(({ stage, count, ...figures }) => {
    const { meanUs, p50Us, p90Us, p99Us, p999Us, maxUs } = figures;
    return [
      stage,
      ...[meanUs, p50Us, p90Us, p99Us, p999Us, maxUs, count].map((each) =>
        Math.round(each).toLocaleString("en"),
      ),
    ];
  });
  const table = textTable(["stage", "mean us", "p50", "p90", "p99", "p99.9", "max", "commands"], rows);
  return `${table}\nappend and replicate run in parallel, and commit ends with the later of them; total = ingress + sequence + commit + apply + egress`;
}
