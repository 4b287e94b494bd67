import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { CommitSchedule } from "../history/rows/commit-schedule.ts";

let commits = 0;
let gatheredBytes = 0;
let schedule: CommitSchedule;

beforeEach(() => {
  vi.useFakeTimers();
  commits = 0;
  gatheredBytes = 0;
  schedule = new CommitSchedule(
    () => commits++,
    () => gatheredBytes,
  );
});

afterEach(() => {
  schedule.stop();
  vi.useRealTimers();
});

test("changes are committed together, a second after the last one", () => {
  for (let change = 0; change < 10; change++) {
    schedule.changed();
    vi.advanceTimersByTime(999);
  }
  expect(commits).toBe(0);
  vi.advanceTimersByTime(1);
  expect(commits).toBe(1);
});

test("changes without a pause are committed every 20 to 30 seconds, so that members seldom commit together", () => {
  const random = vi.spyOn(Math, "random");
  onTestFinished(() => random.mockRestore());
  const seconds = [0, 0.5, 1].map((drawn, before) => {
    random.mockReturnValue(drawn);
    let tenths = 0;
    for (; commits === before; tenths++) {
      schedule.changed();
      vi.advanceTimersByTime(100);
    }
    return tenths / 10;
  });
  expect(seconds).toEqual([20, 25, 30]);
});

test("an urgent change is committed at once, with those before it", () => {
  schedule.changed();
  schedule.changed(true);
  expect(commits).toBe(1);
  vi.advanceTimersByTime(60_000);
  expect(commits).toBe(1);
});

test("gathered events of more than 64 MiB are committed at once", () => {
  schedule.changed();
  gatheredBytes = 2 ** 26 + 1;
  schedule.changed();
  expect(commits).toBe(1);
});

test("nothing is committed after the end", () => {
  schedule.changed();
  schedule.changed();
  schedule.stop();
  vi.advanceTimersByTime(1_000);
  expect(commits).toBe(0);
});
