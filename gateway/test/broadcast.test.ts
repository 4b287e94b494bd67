import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Broadcast, Broadcasts } from "../feed/broadcast.ts";

beforeEach(() => void vi.useFakeTimers({ toFake: ["performance"] }));
afterEach(() => void vi.useRealTimers());

/** Joins readers to one broadcast. @returns it, with what the last reader has got and its stream */
function crowd(count: number) {
  const broadcasts = new Broadcasts();
  let broadcast!: Broadcast;
  const open = (opened: Broadcast) => {
    broadcast = opened;
    return { snapshotText: () => "snapshot", close: () => undefined };
  };
  const readers = Array.from({ length: count }, () => {
    const got: string[] = [];
    const send = (message: string | Uint8Array): void => void got.push(Buffer.from(message).toString());
    return { got, stream: broadcasts.join("book", { isReady: true, send, fail: () => undefined }, open) };
  });
  return { broadcast, first: readers[0], last: readers.at(-1)! };
}

test("of a crowd, some get an interval's update at once, and the others in their turn", () => {
  const { broadcast, first, last } = crowd(2_000);
  broadcast.update("1", true);
  vi.advanceTimersByTime(100);
  broadcast.update("2", true);
  expect([first.got, last.got]).toEqual([["snapshot", "1", "2"], ["snapshot"]]);
  last.stream.flush(0);
  expect(last.got).toEqual(first.got);
});

test("a reader whose turn does not come for long gets a snapshot", () => {
  const { broadcast, last } = crowd(2_000);
  for (let nth = 0; nth < 100; nth++) broadcast.update(String(nth), true);
  last.stream.flush(0);
  expect(last.got).toEqual(["snapshot", "snapshot"]);
});

test("updates of each command never wait", () => {
  const { broadcast, last } = crowd(2_000);
  broadcast.update("1");
  expect(last.got).toEqual(["snapshot", "1"]);
});

test.each([
  ["one update", 1, "x", 1],
  ["many updates that are shorter than a snapshot", 100, "x", 1],
  ["many updates that are longer", 100, "x".repeat(100), 2],
])(
  "a reader whose socket is full during %s catches up by the shorter way",
  (_name, count, update, snapshotCount) => {
    const snapshot = "s".repeat(1_000);
    const got: string[] = [];
    const send = (message: string | Uint8Array): void => void got.push(Buffer.from(message).toString());
    const reader = { isReady: true, send, fail: () => undefined };
    const broadcast = new Broadcast(() => ({ snapshotText: () => snapshot, close: () => undefined }));
    const stream = broadcast.join(reader);
    reader.isReady = false;
    for (let nth = 0; nth < count; nth++) broadcast.update(update);
    stream.flush(0);
    expect(got).toEqual([snapshot]);
    reader.isReady = true;
    stream.flush(0);
    expect(got.slice(1)).toEqual(
      snapshotCount === 1 ? Array.from({ length: count }, () => update) : [snapshot],
    );
  },
);
