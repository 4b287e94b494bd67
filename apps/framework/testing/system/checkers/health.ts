import type { NodeReport } from "@lockstep/cli/connection/cluster-status";
import type { CheckResult } from "@lockstep/cli/doctor/checks";
import type { SystemCluster } from "../system-cluster.ts";
import type { SystemNode } from "../system-node.ts";
import { lockstep, runTool } from "../tools.ts";

export const GOOD = "good means that everything works";
const NOTICE_MS_MAX = 30_000;
const RECOVERY_MS_MAX = 120_000;

export interface Breakdown {
  /** Name of the background task. */
  readonly task: string;
  begin(): void;
  /** Gives the task something to do. */
  work(): Promise<unknown>;
  end(): void;
}

/** Breaks a task of a node in quiet times. Checks that `status`, `doctor` and the alert's metric say so, until it works again. */
export async function checkBreakdown(
  cluster: SystemCluster,
  node: SystemNode,
  breakdown: Breakdown,
): Promise<void> {
  const [{ world }, { task }, { nodeId, name, url }] = [cluster, breakdown, node];
  const problemNow = async (): Promise<string | undefined> => {
    await breakdown.work();
    await world.sleep(1_000);
    return node.status?.failingTasks?.find((each) => each.task === task)?.problem;
  };
  world.note(`${name}: the task ${task} breaks`);
  breakdown.begin();
  await world.within(NOTICE_MS_MAX, async () => (await problemNow()) !== undefined);

  const reports = JSON.parse((await lockstep(cluster, "status --json")).stdout) as NodeReport[];
  const { health } = reports.find((each) => each.nodeId === nodeId)!;
  world.check(GOOD, health !== "good", () => `status calls ${name} good while its ${task} fails`);
  const { checks } = JSON.parse((await lockstep(cluster, "doctor --json")).stdout) as {
    checks: CheckResult[];
  };
  const isFound = checks.some(({ check, findings }) =>
    findings.some(
      ({ level, problem }) =>
        level === "error" && `${check} ${problem}`.includes(task) && !/never.*verified/.test(problem),
    ),
  );
  world.check(GOOD, isFound, () => `doctor has no error while the ${task} of ${name} fails`);
  const metrics = await runTool(world, async () => (await cluster.fetch(`${url}/metrics`, 10_000)).text());
  const alerts = new RegExp(`^lockstep_task_failing\\{.*task="${task}".*\\} 1$`, "m").test(metrics);
  world.check(GOOD, alerts, () => `no alert fires while the ${task} of ${name} fails`);

  breakdown.end();
  let problem: string | undefined;
  const hasRecovered = await world.within(
    RECOVERY_MS_MAX,
    async () => (problem = await problemNow()) === undefined,
  );
  world.check(
    "a healed group makes progress",
    hasRecovered,
    () => `the ${task} of ${name} still fails: ${problem}`,
  );
  world.count("failing tasks reported");
}
