import { expect, onTestFinished, test, vi } from "vitest";
import { growHeapWhenBusy } from "../heap-growth.ts";
import { processScheduler } from "../node/process-ports.ts";

test("V8's flags stay as they are until a node is busy, and then change once", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let position = 1_000_000;
  const flags: string[] = [];
  growHeapWhenBusy(
    () => position,
    processScheduler,
    (each) => flags.push(each),
  );
  const changes = [4_000, 4_000, 50_000, 50_000].map((commands) => {
    position += commands;
    vi.advanceTimersByTime(1_000);
    return flags.length;
  });
  expect(changes).toEqual([0, 0, 1, 1]);
});
