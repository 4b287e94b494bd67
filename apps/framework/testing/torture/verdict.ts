import { pause, until } from "../until.ts";
import type { Cluster } from "./cluster.ts";
import type { Stage } from "./stage.ts";
import { isServed } from "./steps/processes.ts";

/** Time from the repair of all links and processes until commands must succeed again. */
const HEALED_SECONDS = 10;

/**
 * Checks a run's result, whatever was done to the cluster: 10 s after the repair of the links, commands succeed again,
 * also those of every client from the beginning; no acknowledged command is lost, none was applied twice, all answers
 * are linearizable; every view equals a fresh query; and all members have the same state and outputs.
 *
 * @returns descriptions of the problems
 */
export async function judge(stage: Stage): Promise<string[]> {
  const { cluster, load, network } = stage;
  await network.setFaults([]);
  const healedMs = performance.now();
  await pause(HEALED_SECONDS);
  const problems: string[] = [];
  const silent = (): number => load.silentSince(healedMs);
  await noteFailure(problems, isServed.run(stage));
  await noteFailure(
    problems,
    until(
      () => silent() === 0,
      () => `every client has a command done since the links are well; ${silent()} have none`,
    ),
  );
  await load.stop();
  await noteFailure(problems, cluster.equalDigests());
  problems.push(...(await load.problems(cluster.members)));
  for (const nodeId of cluster.endedByThemselves) {
    const { ending, lastWords } = cluster.programOf(nodeId);
    problems.push(`node ${nodeId} ended by itself with ${ending}: ${lastWords}`);
  }
  return problems;
}

async function noteFailure(problems: string[], attempt: Promise<unknown>): Promise<void> {
  await attempt.catch((error: unknown) => problems.push((error as Error).message));
}

/** Stops all running nodes, which must end in good order. @returns descriptions of the problems */
export async function stopProblems(cluster: Cluster): Promise<string[]> {
  const problems: string[] = [];
  for (const nodeId of cluster.runningIds) {
    try {
      const program = cluster.programOf(nodeId);
      void program.terminate();
      await until(() => program.ending !== undefined, `node ${nodeId} ends`);
      const { ending } = program;
      if (ending !== "code 0") problems.push(`node ${nodeId} was told to stop and ended with ${ending}`);
    } catch (error) {
      problems.push((error as Error).message);
    }
  }
  return problems;
}
