import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, expect, test } from "vitest";
import { type Ended, makeDirectory, Program, stopProcesses } from "@lockstep/test-kit/processes/program";
import { repositoryRoot } from "../node/application-folder.ts";

afterAll(stopProcesses);

const compiled = (path: string): string => JSON.stringify(pathToFileURL(join(repositoryRoot, path)).href);

/** Runs a process that does `ending` as soon as its history's thread is in a transaction of the given length. */
function endInTransaction(ending: string, transactionMs: number): Promise<Ended> {
  const directory = makeDirectory();
  const write = (name: string, text: string): string => {
    writeFileSync(join(directory, name), text);
    return join(directory, name);
  };
  const application = pathToFileURL(write("application.mjs", "")).href;
  const path = write(
    "thread.mjs",
    `import { parentPort, workerData } from "node:worker_threads";
    import { LmdbHistoryStore } from ${compiled("cluster/dist/history/lmdb-history-store.js")};
    const store = new LmdbHistoryStore(workerData.directory);
    setInterval(() => store.transaction(() => {
      store.rows.set([1], {});
      parentPort.postMessage({ kind: "inside" });
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ${transactionMs});
    }));`,
  );
  const main = write(
    "main.mjs",
    `import { EventThread } from ${compiled("apps/framework/host/dist/history/event-thread.js")};
    const data = () => (${JSON.stringify({ directory, application })});
    const options = { path: ${JSON.stringify(path)}, data, feed: { position: 0 }, logger: console };
    new EventThread(options, () => { ${ending}; }).start();`,
  );
  return new Program(main, []).ended;
}

test.concurrent.each([
  ["process.exit(0)", 0],
  ["process.exit(1)", 1],
  ["throw new Error()", 1],
])("%s ends a process whose history is in a transaction", async (ending, code) => {
  expect(await endInTransaction(ending, 500)).toMatchObject({ code });
});

test.concurrent("a process whose history never leaves its transaction kills itself", async () => {
  expect(await endInTransaction("process.exit(0)", Infinity)).toMatchObject({
    code: null,
    stderr: "Forced exit: a thread did not pause within 10 seconds.\n",
  });
});
