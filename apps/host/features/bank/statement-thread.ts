import { WorkerPool } from "../../node/workers/worker-pool.ts";
import type { Upload } from "./bank-file.ts";
import type { StatementReport } from "./statement-report.ts";

const READER = new URL("statement-report.ts", import.meta.url);

/**
 * Reads uploaded statements one at a time. It has its own thread, which alone loads the parsers: a large upload takes many
 * seconds, and `app.workers` may have a single thread, for which customers wait.
 */
export class StatementThread {
  readonly #pool = new WorkerPool(1);

  read(upload: Upload): Promise<StatementReport> {
    return this.#pool.run(READER, "reportStatement", upload);
  }

  close(): Promise<void> {
    return this.#pool.close();
  }
}
