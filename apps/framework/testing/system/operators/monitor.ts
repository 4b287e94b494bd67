import { type Actor, defineActor } from "../actor.ts";
import { BOOKKEEPING } from "../checkers/depositor.ts";
import { type Breakdown, checkBreakdown } from "../checkers/health.ts";
import { HISTORY_THREAD, SNAPSHOT_THREAD } from "../node-threads.ts";
import type { VirtualProcess } from "../runtime/event-loop.ts";
import { SimulatedStore } from "../simulated-store.ts";
import { lockstep } from "../tools.ts";
import type { Fault } from "../trouble.ts";

/** Threads crash while users work. Afterwards, one background task fails for good, and the operator must learn of it. */
export const monitor: Actor = defineActor({
  name: "monitor",
  isOperator: true,
  features: BOOKKEEPING,
  needsFiles: true,
  mustSee: ["failing tasks reported"],
  async act(stage) {
    const store = stage.shared(SimulatedStore.open);
    const cluster = await stage.start({ args: store.args });
    const { world, nodes, operator } = cluster;
    await stage.trouble({ seconds: 5, faults: { "threads crashed": crashThread } });
    await stage.quiet();

    const node = world.random.pick(nodes);
    const command = (): Promise<unknown> =>
      operator.command("accounts.open-account", { ownerPrincipalId: 1 });
    const snapshot = (): Promise<unknown> => lockstep(cluster, "snapshot");
    const breakdowns: Breakdown[] = [
      { task: "history", work: command, ...failingThread(node.process!, HISTORY_THREAD) },
      { task: "snapshots", work: snapshot, ...failingThread(node.process!, SNAPSHOT_THREAD) },
      { task: "backup", work: command, begin: () => store.become("down"), end: () => store.become("good") },
    ];
    await checkBreakdown(cluster, node, world.random.pick(breakdowns));
  },
});

/** A node starts an ended thread again after five seconds. */
const RESTART_MS = 5_500;

const crashThread: Fault = async ({ nodes, world }, random) => {
  const threads = nodes.flatMap(({ process }) => [...(process?.threads ?? [])]);
  if (threads.length > 0) crash(random.pick(threads));
  await world.sleep(RESTART_MS);
};

function failingThread(
  { threads, failingThreads }: VirtualProcess,
  name: string,
): Pick<Breakdown, "begin" | "end"> {
  return {
    begin() {
      failingThreads.add(name);
      for (const thread of threads) if (thread.name === name) crash(thread);
    },
    end: () => void failingThreads.delete(name),
  };
}

const crash = (thread: VirtualProcess): void =>
  thread.onExit(new Error("the simulated thread is out of memory"));
