import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { LmdbHistoryStore } from "../history/lmdb-history-store.ts";
import { appendRecord, closeSegment, openSegment, readRecord } from "../log/segment.ts";
import { makeDirectory } from "./log-directories.ts";

type Kind = "segment" | "history";

interface Opener {
  proceed(): void;
  /** Its exit code, and what it wrote to stderr. */
  readonly ended: Promise<[unknown, string]>;
}

const script = fileURLToPath(new URL("lmdb-opener.mjs", import.meta.url));

async function makeFile(kind: Kind): Promise<string> {
  const path = join(makeDirectory(), kind);
  if (kind === "history") await new LmdbHistoryStore(path).close();
  else {
    const segment = openSegment(path, false);
    await appendRecord(segment, 0, Uint8Array.of(7));
    await closeSegment(segment);
  }
  return path;
}

async function startOpener(kind: Kind, path: string, times: number): Promise<Opener> {
  const child = spawn(process.execPath, [script, kind, path, String(times)]);
  onTestFinished(() => void child.kill("SIGKILL"));
  const ended = Promise.all([once(child, "exit").then(([code]) => code as unknown), text(child.stderr)]);
  await Promise.race([once(child.stdout, "data"), ended]);
  return { proceed: () => child.stdin.end("\n"), ended };
}

/** Leaves the lock file as the race does: as its last user closed it, but in use, so that LMDB does not initialise it. */
async function destroyMutexes(kind: Kind, path: string): Promise<Opener> {
  const lockFile = kind === "history" ? join(path, "lock.mdb") : `${path}-lock`;
  const closed = readFileSync(lockFile);
  const holder = await startOpener(kind, path, 0);
  writeFileSync(lockFile, closed, { flag: "r+" });
  return holder;
}

test("a segment opens although another process has just destroyed its mutexes", async () => {
  const path = await makeFile("segment");
  (await destroyMutexes("segment", path)).proceed();
  const segment = openSegment(path, true);
  expect(readRecord(segment, 0)).toEqual(Uint8Array.of(7));
  await closeSegment(segment);
});

test.for(["read", "write"] as const)("so does the history, to %s", async (access) => {
  const path = await makeFile("history");
  (await destroyMutexes("history", path)).proceed();
  const store = new LmdbHistoryStore(path, access);
  expect(store.format).toBe("checked");
  await store.close();
});

// Other systems lock with semaphores.
test.runIf(process.platform === "linux")(
  "an open that gives up names the cause, and does not keep others out",
  async () => {
    const path = await makeFile("segment");
    const holder = await destroyMutexes("segment", path);
    expect(() => openSegment(path, true)).toThrow(/stop the other processes that have it open/);
    holder.proceed();
    await holder.ended;
    const next = await startOpener("segment", path, 1);
    next.proceed();
    expect(await next.ended).toEqual([0, ""]);
  },
);

test.for(["segment", "history"] as const)("three processes open and close a %s at once", async (kind) => {
  const path = await makeFile(kind);
  const openers = await Promise.all([1, 2, 3].map(() => startOpener(kind, path, 1_000)));
  for (const opener of openers) opener.proceed();
  for (const opener of openers) expect(await opener.ended).toEqual([0, ""]);
});
