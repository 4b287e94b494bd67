import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Throttle } from "../history/rows/throttle.ts";

/** Positions that the log gains per millisecond. */
let comes = 0;
let end = 0;
let position = 0;
let isAwaited = false;
let throttle: Throttle;

beforeEach(() => {
  vi.useFakeTimers();
  [comes, end, position, isAwaited] = [0, 1_000_000, 0, false];
  throttle = new Throttle(() => end);
});

afterEach(() => {
  vi.useRealTimers();
});

async function pass(ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += 10) {
    end += 10 * comes;
    await vi.advanceTimersByTimeAsync(10);
  }
}

/** Takes events for a second at a rate, then asks to continue. @returns a function that tells whether it may */
async function take(rate: number): Promise<() => boolean> {
  await throttle.keep(position, () => isAwaited);
  await pass(1_000);
  position += 1_000 * rate;
  let mayGoOn = false;
  void throttle.keep(position, () => isAwaited).then(() => (mayGoOn = true));
  await pass(10);
  return () => mayGoOn;
}

test("a history that catches up goes on", async () => {
  comes = 50;
  expect((await take(51))()).toBe(true);
});

test("one that falls behind rests for half a minute", async () => {
  comes = 50;
  const mayGoOn = await take(49);
  await pass(29_900);
  expect(mayGoOn()).toBe(false);
  await pass(200);
  expect(mayGoOn()).toBe(true);
});

test("it goes on when less comes for a second than it can take", async () => {
  comes = 50;
  const mayGoOn = await take(30);
  expect(mayGoOn()).toBe(false);
  comes = 29;
  await pass(1_100);
  expect(mayGoOn()).toBe(true);
});

test("a short stall of a node under full load does not end its rest", async () => {
  comes = 50;
  const mayGoOn = await take(30);
  await pass(2_000);
  comes = 0;
  await pass(300);
  comes = 50;
  await pass(2_000);
  expect(mayGoOn()).toBe(false);
});

test("it does not rest before a replay if it has measured nothing", async () => {
  comes = 1;
  expect((await take(0))()).toBe(true);
});

test.each([
  ["goes on if it gains on the log", 60, true],
  ["rests if it falls behind", 40, false],
])("a replay from before its place %s", async (_, rate, isGoingOn) => {
  comes = 50;
  await throttle.keep(500_000, () => false);
  expect((await take(rate))()).toBe(isGoingOn);
});

test("a pause of the whole process does not end its rest", async () => {
  comes = 50;
  const mayGoOn = await take(30);
  await pass(2_000);
  const now = performance.now.bind(performance);
  vi.spyOn(performance, "now").mockImplementation(() => now() + 3_000);
  await pass(2_000);
  expect(mayGoOn()).toBe(false);
});

test("one that has lost the next events under load rests before it replays the log", async () => {
  comes = 50;
  await throttle.keep(position, () => false);
  await pass(300);
  position += 3_000;
  await throttle.keep(position, () => false);
  let mayGoOn = false;
  void throttle.keep(position, () => false).then(() => (mayGoOn = true));
  await pass(5_000);
  expect(mayGoOn).toBe(false);
});

test("it goes on when rows are awaited", async () => {
  comes = 50;
  const mayGoOn = await take(30);
  isAwaited = true;
  await pass(100);
  expect(mayGoOn()).toBe(true);
});

test("close to the log's end it never rests", async () => {
  comes = 50;
  position = end - 10_000;
  expect((await take(30))()).toBe(true);
});

test.each([
  ["goes on at the load that it followed", 50, true],
  ["rests at twice the load that it followed", 100, false],
])("after a stall, it %s", async (_, later, isGoingOn) => {
  comes = 50;
  position = end;
  await take(50);
  comes = later;
  await pass(2_000);
  position += 1_000;
  expect((await take(10))()).toBe(isGoingOn);
});
