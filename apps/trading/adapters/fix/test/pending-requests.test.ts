import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { PendingRequests } from "../orders/pending-requests.ts";

beforeEach(() => void vi.useFakeTimers({ toFake: ["performance"] }));
afterEach(() => void vi.useRealTimers());

function begun(): { pending: PendingRequests; ends: string[]; send: (clientId: string) => void } {
  const [pending, ends] = [new PendingRequests(), [] as string[]];
  const send = (clientId: string): void => {
    pending.add({
      clientId,
      symbol: "BTC-USD",
      side: "1",
      onEnd: (isReported) => ends.push(`${clientId} ${isReported}`),
    });
    pending.noteDone(clientId);
    vi.advanceTimersByTime(1);
  };
  return { pending, ends, send };
}

test("a request without an event ends when a later one has its report", () => {
  const { pending, ends, send } = begun();
  for (const clientId of ["silent", "reported", "waiting"]) send(clientId);
  pending.end("reported");
  pending.sweep(performance.now(), performance.now());
  expect(ends).toEqual(["reported true", "silent false"]);
});

test("a request waits as long as events wait, and ends after 30 seconds without any", () => {
  const { pending, ends, send } = begun();
  send("silent");
  pending.sweep(performance.now(), 0);
  pending.sweep(performance.now() + 3_600_000, Infinity);
  pending.sweep(performance.now() + 29_000, 0);
  expect(ends).toEqual([]);
  pending.sweep(performance.now() + 31_000, 0);
  expect(ends).toEqual(["silent false"]);
});
