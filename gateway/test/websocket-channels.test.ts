import { afterEach, beforeEach, expect, test } from "vitest";
import { TIME_US } from "./memory-cluster.ts";
import { signed, startTestGateway, type TestGateway } from "./test-gateway.ts";
import { connect, sell, stock, type TestClient } from "./websocket-client.ts";

let test_: TestGateway;
let client: TestClient;

beforeEach(async () => {
  test_ = await startTestGateway({
    documentation: false,
    limits: { heartbeatIntervalMs: 20, recentEventsMax: 8 },
  });
  await test_.gateway.listen({ host: "127.0.0.1", port: 0 });
  client = await connect(test_);
});
afterEach(async () => {
  client.webSocket.terminate();
  await test_.gateway.close();
});

test("a subscription begins with an image, and the events after it follow without a gap", async () => {
  await client.ask(stock(1));
  client.send({ id: 2, subscribe: { channel: "kiosk.shelf", key: "1" } });
  expect(await client.next()).toEqual({
    type: "subscribed",
    id: 2,
    channel: "kiosk.shelf",
    key: "1",
    position: 1,
  });
  expect(await client.next()).toEqual({
    type: "image",
    channel: "kiosk.shelf",
    key: "1",
    position: 1,
    sequence: 1,
    image: { shelfId: 1, sequence: 1, quantity: 10 },
  });
  client.send(sell(3));
  expect(await client.next()).toEqual({
    type: "event",
    channel: "kiosk.shelf",
    key: "1",
    event: "shelf-changed",
    place: "2.0",
    sequence: 2,
    timeUs: TIME_US,
    body: { shelfId: 1, sequence: 2, quantity: 9, advertisement: "" },
  });
  expect(await client.next()).toMatchObject({ type: "reply", id: 3 });
  await client.ask(stock(4, 2)); // Another shelf: not for this subscription.
  client.send({ id: 5, unsubscribe: { channel: "kiosk.shelf", key: "1" } });
  expect(await client.next()).toMatchObject({ type: "unsubscribed", id: 5 });
  expect(await client.ask(sell(6))).toMatchObject({ type: "reply", id: 6 });
});

test("events at or before the image's position are in it, later ones follow", async () => {
  await client.ask(stock(1));
  test_.cluster.isHeld = true;
  client.send({ id: 2, subscribe: { channel: "kiosk.shelf", key: "1" } });
  client.send(sell(3));
  client.send(sell(4));
  expect(await client.next()).toMatchObject({ type: "subscribed" });
  await client.ask({ id: 5, ping: true });
  const { cluster } = test_;
  cluster.releaseOutOfOrder([1, 0, 2]); // The first sale, then the snapshot, then the second sale.
  const messages = [await client.next(), await client.next(), await client.next(), await client.next()];
  expect(messages).toMatchObject([
    { type: "reply", id: 3 },
    { type: "image", sequence: 2, image: { quantity: 9 } },
    { type: "event", sequence: 3 },
    { type: "reply", id: 4 },
  ]);
});

test("the image is not older than the events already sent", async () => {
  await client.ask(stock(1));
  await client.ask({ id: 2, subscribe: { channel: "kiosk.shelf", key: "1" } });
  expect(test_.cluster.queries[0].options).toMatchObject({ consistency: "local", minPosition: 1 });
});

test("an image that cannot be had ends the subscription with the reason", async () => {
  client.send({ id: 1, subscribe: { channel: "kiosk.shelf", key: "404" } });
  expect(await client.next()).toMatchObject({ type: "subscribed" });
  expect(await client.next()).toMatchObject({
    type: "error",
    id: 1,
    channel: "kiosk.shelf",
    key: "404",
    error: { code: "UNKNOWN_SHELF" },
  });
  expect(await client.ask({ id: 2, unsubscribe: { channel: "kiosk.shelf", key: "404" } })).toMatchObject({
    error: { code: "NOT_SUBSCRIBED" },
  });
});

test("a node that rejects a snapshot catches up and asks again, for the same key", async () => {
  const { cluster } = test_;
  cluster.isHeld = true;
  client.send({ id: 1, subscribe: { channel: "kiosk.shelf", key: "404" } });
  client.send({ id: 2, subscribe: { channel: "kiosk.shelf", key: "1" } });
  client.send(stock(3));
  expect([await client.next(), await client.next()]).toMatchObject([{ id: 1 }, { id: 2 }]);
  await client.ask({ id: 4, ping: true });
  cluster.releaseOutOfOrder([2, 0]);
  expect([await client.next(), await client.next()]).toMatchObject([
    { type: "reply", id: 3 },
    { type: "error", id: 1, error: { code: "UNKNOWN_SHELF", value: 404 } },
  ]);
  expect(cluster.queries.map(({ options }) => options.consistency)).toEqual([
    "local",
    "local",
    "linearizable",
  ]);
});

test("a key is written as in events: a subscription to shelf 01 is refused", async () => {
  await client.ask(stock(1));
  client.send({ id: 2, subscribe: { channel: "kiosk.shelf", key: "01" } });
  expect(await client.next()).toMatchObject({ type: "error", id: 2, error: { code: "INVALID_PARAMETER" } });
});

test("`from` resumes after the event that was seen last, without an image", async () => {
  await client.ask(stock(1));
  for (const id of [2, 3, 4]) await client.ask(sell(id));
  client.send({ id: 5, subscribe: { channel: "kiosk.shelf", key: "1", from: "2.0" } });
  expect(await client.next()).toMatchObject({ type: "subscribed" });
  expect(await client.next()).toMatchObject({ type: "event", place: "3.0", sequence: 3 });
  expect(await client.next()).toMatchObject({ type: "event", place: "4.0", sequence: 4 });
  client.send(sell(6));
  expect(await client.next()).toMatchObject({ type: "event", place: "5.0", sequence: 5 });
});

test("a client that saw more at another node gets no event twice", async () => {
  await client.ask(stock(1));
  client.send({ id: 2, subscribe: { channel: "kiosk.shelf", key: "1", from: "2.0" } });
  expect(await client.next()).toMatchObject({ type: "subscribed" });
  expect(await client.ask(sell(3))).toMatchObject({ type: "reply", position: 2 });
  client.send(sell(4));
  expect(await client.next()).toMatchObject({ type: "event", place: "3.0" });
});

test("clients that wait for events that may never come do not keep others from resuming", async () => {
  for (const id of [1, 2]) await client.ask(stock(id));
  for (let id = 3; id < 12; id++) {
    await client.ask(stock(id, id));
    const subscribe = { channel: "kiosk.shelf", key: String(id), from: "9007199254740991.0" };
    expect(await client.ask({ id, subscribe })).toMatchObject({ type: "subscribed" });
  }
  client.send({ id: 12, subscribe: { channel: "kiosk.shelf", key: "1", from: "1.0" } });
  client.send({ id: 13, ping: true });
  expect(await client.next()).toMatchObject({ type: "subscribed" });
  expect(await client.next()).toMatchObject({ type: "event", place: "2.0" });
});

test("a key that names nothing is refused, with `from` too", async () => {
  for (const more of [{}, { from: "0.0" }]) {
    await client.ask({ id: 1, subscribe: { channel: "kiosk.shelf", key: "77", ...more } });
    expect(await client.next()).toMatchObject({ type: "error", id: 1, error: { code: "UNKNOWN_SHELF" } });
  }
});

test("`from` before what is in memory is answered with resync and an image", async () => {
  await client.ask(stock(1));
  test_.cluster.loseEvents();
  client.send({ id: 2, subscribe: { channel: "kiosk.shelf", key: "1", from: "0.0" } });
  expect(await client.next()).toMatchObject({ type: "subscribed" });
  expect(await client.next()).toMatchObject({ type: "resync", channel: "kiosk.shelf", key: "1" });
  expect(await client.next()).toMatchObject({ type: "image", sequence: 1 });
});

test("`from` behind the end of a restored log is answered with a resync and the later events", async () => {
  await client.ask(stock(1));
  test_.cluster.isRestored = true;
  client.send({ id: 2, subscribe: { channel: "kiosk.shelf", key: "1", from: "500000.1" } });
  expect(await client.next()).toMatchObject({ type: "subscribed" });
  expect(await client.next()).toMatchObject({ type: "resync", isOtherLog: true });
  expect(await client.next()).toMatchObject({ type: "image", sequence: 1 });
  client.send({ id: 3, subscribe: { channel: "kiosk.till-bell", from: "500000.1" } });
  expect(await client.next()).toMatchObject({ type: "subscribed" });
  expect(await client.next()).toMatchObject({ type: "resync", channel: "kiosk.till-bell", isOtherLog: true });
  client.send(sell(4));
  const told = [await client.next(), await client.next()].map(({ channel }) => channel);
  expect(new Set(told)).toEqual(new Set(["kiosk.shelf", "kiosk.till-bell"]));
});

test("`from` of another log is answered with resync, however long this one is, and `from` of this one with what followed", async () => {
  test_.cluster.statusChanges = { clusterId: 7 };
  await client.ask(stock(1));
  await client.ask(sell(2));
  const shelf = { channel: "kiosk.shelf", key: "1", from: "1.0" };
  client.send({ id: 3, subscribe: { ...shelf, logId: "6" } });
  expect(await client.next()).toMatchObject({ type: "subscribed", logId: "7" });
  expect(await client.next()).toMatchObject({ type: "resync", isOtherLog: true, logId: "7" });
  expect(await client.next()).toMatchObject({ type: "image", sequence: 2 });
  client.send({ id: 4, subscribe: { ...shelf, logId: "7" } });
  expect(await client.next()).toMatchObject({ type: "subscribed" });
  expect(await client.next()).toMatchObject({ type: "event", sequence: 2 });
  client.send({ id: 5, subscribe: { channel: "kiosk.till-bell", from: "1.0", logId: "6" } });
  expect(await client.next()).toMatchObject({ type: "subscribed" });
  expect(await client.next()).toMatchObject({ type: "resync", channel: "kiosk.till-bell", isOtherLog: true });
  const wrong = await client.ask({ id: 6, subscribe: { ...shelf, logId: "the old one" } });
  expect(wrong).toMatchObject({ type: "error", error: { code: "INVALID_PARAMETER", field: "logId" } });
});

test("when the events of a gateway come from another log, subscribers are informed", async () => {
  test_.cluster.statusChanges = { clusterId: 7 };
  await client.ask(stock(1));
  await client.ask({ id: 2, subscribe: { channel: "kiosk.shelf", key: "1" } });
  expect(await client.next()).toMatchObject({ type: "image" });
  test_.cluster.statusChanges = { clusterId: 8 };
  test_.cluster.loseEvents();
  expect(await client.next()).toMatchObject({ type: "resync", isOtherLog: true, logId: "8" });
});

test("when the node loses events, subscribers get a resync and an image", async () => {
  await client.ask(stock(1));
  await client.ask({ id: 2, subscribe: { channel: "kiosk.shelf", key: "1" } });
  expect(await client.next()).toMatchObject({ type: "image" });
  test_.cluster.loseEvents();
  expect(await client.next()).toMatchObject({ type: "resync" });
  expect(await client.next()).toMatchObject({ type: "image", sequence: 1 });
  client.send(sell(3));
  expect(await client.next()).toMatchObject({ type: "event", sequence: 2 });
});

test("a channel without an image and without a key begins with the next event", async () => {
  await client.ask(stock(1));
  await client.ask({ id: 2, subscribe: { channel: "kiosk.till-bell" } });
  client.send(sell(3));
  expect(await client.next()).toEqual({
    type: "event",
    channel: "kiosk.till-bell",
    key: "",
    event: "rang",
    place: "2.2",
    sequence: 1,
    timeUs: TIME_US,
    body: { rings: 1, advertisement: "" },
  });
});

test("an interval gathers events, and only the last of its kind is sent", async () => {
  await client.ask(stock(1));
  await client.ask({ id: 2, subscribe: { channel: "kiosk.shelf", key: "1", intervalMs: 100 } });
  expect(await client.next()).toMatchObject({ type: "image" });
  test_.cluster.isHeld = true; // All in one turn, so in one interval.
  for (const id of [3, 4, 5]) client.send(sell(id));
  await client.ask({ id: 6, ping: true });
  test_.cluster.release();
  for (const id of [3, 4, 5]) expect(await client.next()).toMatchObject({ type: "reply", id });
  const events = await client.next();
  expect(events).toMatchObject({
    type: "events",
    channel: "kiosk.shelf",
    key: "1",
    firstSequence: 2,
    lastSequence: 4,
  });
  expect(events.events).toEqual([
    {
      event: "shelf-changed",
      place: "4.0",
      sequence: 4,
      timeUs: TIME_US,
      body: { shelfId: 1, sequence: 4, quantity: 7, advertisement: "" },
    },
  ]);
});

test("a client that resumes gets the events from the next sequence on, also those that were replaced", async () => {
  await client.ask(stock(1));
  for (const id of [2, 3, 4]) await client.ask(sell(id));
  const resume = (id: number, from: string): object => ({
    id,
    subscribe: { channel: "kiosk.shelf", key: "1", from, intervalMs: 100 },
  });
  expect(await client.ask(resume(5, "1.0"))).toMatchObject({ type: "subscribed" });
  expect(await client.next()).toMatchObject({ type: "events", firstSequence: 2, lastSequence: 4 });
  const other = await connect(test_);
  expect(await other.ask(resume(6, "4.0"))).toMatchObject({ type: "subscribed" }); // It missed nothing.
  test_.cluster.isHeld = true; // Both in one turn, so in one interval.
  for (const id of [7, 8]) client.send(sell(id));
  await client.ask({ id: 9, ping: true });
  test_.cluster.release();
  expect(await other.next()).toMatchObject({ type: "events", firstSequence: 5, lastSequence: 6 });
  other.webSocket.terminate();
});

test("a private channel is for its owner and for operators", async () => {
  const alice = await connect(test_, signed("GET", "/v1/ws"));
  const refused = async (channel: string, key: string): Promise<void> => {
    const messages = [await alice.ask({ id: 1, subscribe: { channel, key } })];
    if (messages[0].type === "subscribed") messages.push(await alice.next());
    expect(messages.at(-1)).toMatchObject({ type: "error", error: { status: 403 } });
  };
  await refused("kiosk.notes", "5"); // Without a snapshot the key is the owner.
  await refused("kiosk.wallet", "5"); // With one the service says whose it is.
  expect(await alice.ask({ id: 2, subscribe: { channel: "kiosk.notes", key: "7" } })).toMatchObject({
    type: "subscribed",
  });
  expect(
    await alice.ask({ id: 3, subscribe: { channel: "kiosk.wallet", key: "7", from: "0" } }),
  ).toMatchObject({ type: "subscribed" });
  await client.ask({ id: 4, subscribe: { channel: "kiosk.notes", key: "7" } }); // An operator.
  await client.ask(stock(5));
  expect(await alice.ask(sell(6))).toMatchObject({
    type: "event",
    channel: "kiosk.wallet",
    body: { ownerId: "7", spent: 1 },
  });
  expect(await alice.next()).toMatchObject({ type: "event", channel: "kiosk.notes" });
  expect(await client.next()).toMatchObject({ type: "event", channel: "kiosk.notes" });
  alice.webSocket.terminate();
});

test("a heartbeat has the position and the sequences", async () => {
  await client.ask(stock(1));
  await client.ask({ id: 2, subscribe: { channel: "kiosk.shelf", key: "1" } });
  await client.next();
  client.received.length = 0;
  await expect
    .poll(() => client.received.at(-1))
    .toEqual({
      type: "heartbeat",
      position: 1,
      timeUs: TIME_US,
      leaderId: 1,
      channels: [{ channel: "kiosk.shelf", key: "1", sequence: 1 }],
    });
});

test("a channel without an image names the place from which a client resumes before its first event", async () => {
  await client.ask(stock(1));
  const { place } = await client.ask({ id: 2, subscribe: { channel: "kiosk.till-bell" } });
  await client.ask({ id: 3, unsubscribe: { channel: "kiosk.till-bell" } });
  await client.ask(sell(4));
  await client.ask({ id: 5, subscribe: { channel: "kiosk.till-bell", from: place } });
  expect(await client.next()).toMatchObject({ type: "event", sequence: 1 });
});

test("a client that asks for a new image also gets the events that the image includes", async () => {
  const subscribe = { channel: "kiosk.wallet", key: "5" };
  await client.ask(stock(1));
  await client.ask({ id: 2, subscribe });
  expect(await client.next()).toMatchObject({ type: "image" });
  test_.cluster.isHeld = true;
  await client.ask({ id: 3, subscribe });
  client.send(sell(4));
  await client.ask({ id: 5, ping: true });
  test_.cluster.releaseOutOfOrder([1, 0]); // The sale, then the snapshot.
  const messages = [await client.next(), await client.next(), await client.next()];
  expect(messages.map(({ type }) => type)).toEqual(["reply", "event", "image"]);
});
