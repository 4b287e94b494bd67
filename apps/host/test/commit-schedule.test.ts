import { afterEach, beforeEach, expect, test, vi } from "vitest";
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

test("the first change after a pause is committed at once, and those that follow it together", () => {
  schedule.changed();
  expect(commits).toBe(1);
  for (let change = 0; change < 100; change++) schedule.changed();
  expect(commits).toBe(1);
  vi.advanceTimersByTime(1_000);
  expect(commits).toBe(2);
});

test("what a question waits for is committed without gathering more", () => {
  schedule.changed();
  schedule.changed();
  schedule.changed(true);
  expect(commits).toBe(2);
  vi.advanceTimersByTime(1_000);
  expect(commits).toBe(2);
});

test("a commit that took long is followed by a pause of ten times its length, also when a question waits", () => {
  const slow = new CommitSchedule(
    () => {
      commits++;
      vi.advanceTimersByTime(30);
    },
    () => gatheredBytes,
  );
  slow.changed();
  slow.changed(true);
  vi.advanceTimersByTime(299);
  expect(commits).toBe(1);
  vi.advanceTimersByTime(1);
  expect(commits).toBe(2);
  slow.stop();
});

test("gathered events of more than 64 MiB are committed at once", () => {
  schedule.changed();
  gatheredBytes = 2 ** 26 + 1;
  schedule.changed();
  expect(commits).toBe(2);
});

test("nothing is committed after the end", () => {
  schedule.changed();
  schedule.changed();
  schedule.stop();
  vi.advanceTimersByTime(1_000);
  expect(commits).toBe(1);
});
