import { expect, onTestFinished, test } from "vitest";
import { WorkerPool } from "../node/workers/worker-pool.ts";

const tasks = new URL("worker-tasks.mjs", import.meta.url);

function newPool(): WorkerPool {
  const pool = new WorkerPool(1);
  onTestFinished(() => pool.close());
  return pool;
}

test("a task that fails in any way rejects with its cause, and the next one runs", async () => {
  const pool = newPool();
  const failing = [
    pool.run(tasks, "fail", 0),
    pool.run(tasks, "missing", 0),
    pool.run(tasks, "double", () => "no function can be copied"),
    pool.run(tasks, "exit", 0),
  ].map((task) => task.catch((error: Error) => error.message));
  expect(await pool.run(tasks, "double", 21)).toBe(42);
  expect(await Promise.all(failing)).toEqual([
    "too large",
    expect.stringContaining("exports no function missing"),
    expect.stringContaining("could not be cloned"),
    "the worker thread has exited with code 3",
  ]);
});

test("a full pool refuses at once, and an abort frees it", async () => {
  const pool = newPool();
  const aborting = new AbortController();
  const stuck = pool.run(tasks, "wait", 0, { signal: aborting.signal });
  const waiting = Array.from({ length: 1_024 }, (_, at) => pool.run(tasks, "double", at));
  await expect(pool.run(tasks, "double", 1)).rejects.toMatchObject({ code: "OVERLOADED" });
  aborting.abort(new Error("enough"));
  await expect(stuck).rejects.toThrow("enough");
  expect((await Promise.all(waiting)).at(-1)).toBe(2_046);
});
