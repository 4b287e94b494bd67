import { expect, test } from "vitest";
import { Catalog } from "../catalog.ts";
import type { ClusterPort } from "../cluster-port.ts";
import { EventHub } from "../events/event-hub.ts";
import { ChannelSubscription } from "../websocket/channel-subscription.ts";
import type { SessionSocket } from "../websocket/client-socket.ts";
import { StreamTurns } from "../websocket/stream-turns.ts";
import { kioskProtocol } from "./test-gateway.ts";

/** A socket that is full after two messages, until the client reads. */
function narrowSocket() {
  const sent: string[] = [];
  let readCount = 0;
  const socket = {
    get isSlow() {
      return sent.length - readCount >= 2;
    },
    sendText: (text: string) => void sent.push(text),
  };
  const turns = new StreamTurns(socket);
  const read = (): void => void (readCount = sent.length);
  const addStream = (name: string, count: number): void => {
    let left = count;
    turns.add({
      flush() {
        for (; left > 0 && turns.hasRoom; left--) socket.sendText(name);
      },
    });
  };
  return { socket, sent, turns, read, addStream };
}

test("streams that always have more to send do not starve a later one", () => {
  const { sent, turns, read, addStream } = narrowSocket();
  for (const book of ["a", "b", "c"]) addStream(book, Infinity);
  addStream("fill", 1);
  for (let round = 0; round < 6; round++) {
    turns.flush(0);
    read();
  }
  expect(sent.join(" ")).toBe("a a b b c c fill a a a b b");
});

test("room that comes free goes to the streams that wait, not to the next one with news", () => {
  const { turns, read, addStream } = narrowSocket();
  addStream("a", 3);
  expect(turns.hasRoom).toBe(true);
  turns.flush(0);
  read();
  expect(turns.hasRoom).toBe(false);
  turns.flush(0);
  expect(turns.hasRoom).toBe(true);
});

test("the snapshots of a contract's channels wait for room too, instead of overflowing the socket", () => {
  const { socket, sent, turns, read } = narrowSocket();
  const catalog = new Catalog([kioskProtocol]);
  const port = { status: () => ({ appliedPosition: 0 }), subscribe: () => ({ close() {} }) };
  const hub = new EventHub(port as unknown as ClusterPort, catalog, 10);
  for (const key of ["1", "2", "3"]) {
    new ChannelSubscription({
      channel: catalog.channel("kiosk.shelf")!,
      key,
      from: undefined,
      intervalMs: 0,
      hub,
      socket: socket as unknown as SessionSocket,
      turns,
      fetchSnapshot: (_channel, _key, position, onSnapshot) => onSnapshot({ sequence: 0 }, position),
      onFailed: () => expect.unreachable("nothing can fail"),
    }).start();
  }
  expect(sent).toHaveLength(2);
  read();
  turns.flush(0);
  expect(sent.map((text) => JSON.parse(text) as object)).toMatchObject([
    { key: "1" },
    { key: "2" },
    { key: "3" },
  ]);
});
