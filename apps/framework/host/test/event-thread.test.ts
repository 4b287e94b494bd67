import { EventEmitter } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { constants, getPriority, platform, tmpdir } from "node:os";
import { join } from "node:path";
import type { HistoryFeed } from "@lockstep/cluster/history/history-feed";
import { expect, onTestFinished, test, vi } from "vitest";
import { EventThread } from "../history/event-thread.ts";
import { threadPort } from "../history/thread-port.ts";

const APPLICATION_MODULE = `
  import { readlinkSync } from "node:fs";
  import { getPriority } from "node:os";
  export const priorityNow = () => getPriority(Number(readlinkSync("/proc/thread-self").split("/").at(-1)));
  export const atLoad = priorityNow();
`;

/** Posts the priorities with which the application and itself were loaded, and ends when it is told to. */
const MAIN_MODULE = `
  import { parentPort } from "node:worker_threads";
  import { atLoad, priorityNow } from "./application.mjs";
  parentPort.postMessage({ kind: "loaded", atLoad, atWork: priorityNow() });
  parentPort.once("message", () => process.exit());
`;

interface Loaded {
  readonly kind: "loaded";
  readonly atLoad: number;
  readonly atWork: number;
}

// Only Linux has a priority for each thread.
test.runIf(platform() === "linux")(
  "a thread that takes events gives way once it has loaded the application",
  async () => {
    const directory = mkdtempSync(join(tmpdir(), "event-thread-"));
    const path = join(directory, "main.mjs");
    const application = join(directory, "application.mjs");
    writeFileSync(path, MAIN_MODULE);
    writeFileSync(application, APPLICATION_MODULE);
    const options = {
      name: "the test",
      path,
      data: () => ({ directory, application }),
      feed: { position: 0 } as HistoryFeed,
      gatherMs: 0,
      logger: { info() {}, warn() {}, error() {} },
    };
    let thread: EventThread<never, Loaded> | undefined;
    const { atLoad, atWork } = await new Promise<Loaded>((resolve) => {
      thread = new EventThread<never, Loaded>(options, resolve);
      thread.start();
    });
    expect(atLoad).toBe(getPriority());
    expect(atWork).toBeGreaterThan(Math.min(getPriority(), constants.priority.PRIORITY_LOW - 1));
    await thread?.stop();
    rmSync(directory, { recursive: true });
  },
);

/** Starts a stand-in for the thread, on a fake clock. */
function startStandIn(onExit = (): void => {}) {
  const running = Object.assign(new EventEmitter(), { postMessage() {} });
  const start = vi.spyOn(threadPort, "start").mockImplementation(() => running.removeAllListeners());
  vi.useFakeTimers();
  onTestFinished(() => {
    vi.useRealTimers();
    start.mockRestore();
  });
  const feed = { position: 0, next: () => "nothing", onceChanged: () => () => {} } as unknown as HistoryFeed;
  const logger = { info() {}, warn() {}, error() {} };
  const data = () => ({ directory: "", application: "" });
  const thread = new EventThread(
    { name: "the test", path: "", data, feed, gatherMs: 0, logger, onExit },
    () => {},
  );
  thread.start();
  return { thread, running };
}

test("what a thread is asked between its end and its restart is given up, so that nobody waits for the answer", () => {
  const unanswered = new Set<string>();
  const { thread, running } = startStandIn(() => unanswered.clear());
  running.emit("exit");
  unanswered.add("copy");
  thread.tell({ kind: "copy" });
  vi.advanceTimersByTime(5_000);
  expect(unanswered).toEqual(new Set());
});

test("a failed thread is a problem until it takes events again, and for a minute if it keeps failing", () => {
  const { thread, running } = startStandIn();
  const failAndResume = (): string | undefined => {
    running.emit("error", new Error("no space"));
    running.emit("exit");
    vi.advanceTimersByTime(5_000);
    expect(thread.problem).toContain("no space");
    running.emit("message", { kind: "next" });
    return thread.problem;
  };
  expect(failAndResume()).toBeUndefined();
  expect(failAndResume()).toContain("no space");
  vi.advanceTimersByTime(60_000);
  expect(thread.problem).toBeUndefined();
});
