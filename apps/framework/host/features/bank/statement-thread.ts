import type { Caller } from "@lockstep/gateway/cluster-port";
import type { GatewayCluster } from "@lockstep/gateway/gateway-plugin";
import { retryDuringElection } from "@lockstep/gateway/requests/election-retry";
import { compiledUrl, WorkerPool } from "../../node/workers/worker-pool.ts";
import type { RelayedAnswer, RelayedRequest } from "./relayed-requests.ts";

const RUNNER = new URL("relayed-requests.ts", import.meta.url);

/**
 * Reads and books uploaded statements one at a time. It has its own thread, which alone loads the parsers: a large upload
 * takes many seconds, and `app.workers` may have a single thread, for which customers wait.
 */
export class StatementThread {
  readonly #pool = new WorkerPool(1);

  constructor(private readonly cluster: GatewayCluster) {}

  /**
   * Calls an exported function in the thread, and sends its `relayedRequests` in the caller's name.
   *
   * @throws the function's exception; if that came from a request, with its class
   */
  async run<Result>(module: URL, name: string, task: unknown, caller: Caller): Promise<Result> {
    const failures = new Map<string, unknown>();
    const relay = async ({ kind, path, fields }: RelayedRequest): Promise<RelayedAnswer> => {
      try {
        return { reply: (await retryDuringElection(() => this.cluster[kind](caller, path, fields))).body };
      } catch (error) {
        const { code = "", message } = error as Error & { readonly code?: string };
        failures.set(message, error);
        return { code, message };
      }
    };
    const onAsk = (requests: unknown): Promise<RelayedAnswer[]> =>
      Promise.all((requests as RelayedRequest[]).map(relay));
    try {
      return await this.#pool.run(
        RUNNER,
        "runInBatches",
        { url: compiledUrl(module), name, task },
        { onAsk },
      );
    } catch (error) {
      throw failures.get((error as Error).message) ?? error;
    }
  }

  close(): Promise<void> {
    return this.#pool.close();
  }
}
