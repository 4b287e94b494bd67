import type { Socket } from "node:net";
import { Writable } from "node:stream";
import type { WebSocket } from "@fastify/websocket";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { defaultLimits } from "../limits.ts";
import { ClientSocket, TurnEnd } from "../websocket/client-socket.ts";

const ignore = (): void => undefined;
const limits = { ...defaultLimits, clientHighWaterBytes: 50_000, clientQueueBytesMax: 200_000 };

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Connects a client that reads nothing. @returns a function that sends it a message, and tells whether it is still connected */
function unread(): (length: number) => boolean {
  const socket = Object.assign(new Writable({ write: ignore }), { setNoDelay: ignore });
  const webSocket = {
    on: ignore,
    pause: ignore,
    close: ignore,
    terminate: ignore,
    readyState: 1,
    OPEN: 1,
  };
  const turnEnd = new TurnEnd();
  const client = new ClientSocket(
    webSocket as unknown as WebSocket,
    socket as unknown as Socket,
    turnEnd,
    limits,
  );
  return (length) => {
    client.sendText("x".repeat(length));
    turnEnd.comeNow();
    return !client.isClosed;
  };
}

test("small messages beyond the queue's limit disconnect a client at once", () => {
  const send = unread();
  expect(Array.from({ length: 30 }, () => send(10_000)).indexOf(false)).toBe(20);
});

test("one message may be larger than the limit", () => {
  const send = unread();
  send(1_000_000);
  vi.advanceTimersByTime(5_000);
  expect(send(10)).toBe(true);
});

test("a burst of large replies may exceed the limit for three seconds", () => {
  const send = unread();
  expect(Array.from({ length: 8 }, () => send(100_000))).not.toContain(false);
  vi.advanceTimersByTime(3_001);
  expect(send(10)).toBe(false);
});
