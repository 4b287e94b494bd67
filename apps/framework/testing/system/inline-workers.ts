import { setImmediate as nextTurn } from "node:timers/promises";
import { compiledUrl, type RunOptions, WorkerPool } from "@lockstep/host/node/workers/worker-pool";

/** Runs the tasks of `app.workers` in the simulated process itself, on copies of their input. */
export function runWorkersInline(): void {
  WorkerPool.prototype.run = async <Result>(
    module: string | URL,
    name: string,
    input: unknown,
    options?: RunOptions,
  ): Promise<Result> => {
    const { signal, onAsk } = options ?? {};
    await nextTurn();
    signal?.throwIfAborted();
    const exported = (await import(compiledUrl(module))) as Record<string, (...given: unknown[]) => Result>;
    return exported[name]!(structuredClone(input), onAsk);
  };
}
