import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { expect, onTestFinished, test, vi } from "vitest";
import { startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { application } from "../application.ts";

/** The node has 20, its client and the event-loop metrics 10 each, and the slow watches 8. */
const TIMER_CALLS_PER_SECOND_MAX = 55;

test("an idle node runs few timers", async () => {
  vi.useFakeTimers({
    toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval", "hrtime"],
    shouldAdvanceTime: true,
  });
  vi.spyOn(performance, "eventLoopUtilization").mockReturnValue({ idle: 0, active: 0, utilization: 0 });
  let calls = 0;
  for (const name of ["setTimeout", "setInterval"] as const) {
    const start = globalThis[name];
    vi.stubGlobal(name, (run: (...given: unknown[]) => void, delayMs?: number, ...given: unknown[]) =>
      start(() => {
        calls++;
        run(...given);
      }, delayMs),
    );
  }
  const node = await startNodeInProcess(application, { demo: false });
  onTestFinished(async () => {
    await node.stop();
    vi.restoreAllMocks();
    vi.unstubAllGlobals();
    vi.useRealTimers();
    await stopProcesses();
  });

  const callsInOneSecond = (): number => {
    calls = 0;
    vi.advanceTimersByTime(1_000);
    return calls;
  };
  // The history's thread starts in real time, and is polled until it has caught up.
  await expect
    .poll(callsInOneSecond, { timeout: 30_000, interval: 200 })
    .toBeLessThanOrEqual(TIMER_CALLS_PER_SECOND_MAX);
}, 60_000);
