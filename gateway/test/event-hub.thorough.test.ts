import * as fc from "fast-check";
import { expect, test } from "vitest";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { Catalog, type ChannelEntry } from "../catalog.ts";
import type { ClusterPort, EventListener, EventCursor, Subscription } from "../cluster-port.ts";
import { EventHub } from "../events/event-hub.ts";
import { ChannelSubscription } from "../websocket/channel-subscription.ts";
import type { ClientSocket } from "../websocket/client-socket.ts";
import { encoders } from "./fixtures/kiosk-messages.ts";
import { kioskProtocol } from "./test-gateway.ts";

const KIOSK_SCHEMA_ID = 70;
const catalog = new Catalog([kioskProtocol]);
const bell: ChannelEntry = catalog.channel("kiosk.till-bell")!;

interface Feed {
  readonly listener: EventListener;
  nextPosition: number;
  hasCaughtUp: boolean;
}

/** A node with one event at every position, that feeds each of its subscriptions when a test calls for it. */
class SteppedNode {
  position = 0;
  readonly feeds = new Set<Feed>();

  readonly port = {
    status: () => ({ appliedPosition: this.position }),
    subscribe: (from: EventCursor | undefined, listener: EventListener, schemaId?: number): Subscription => {
      expect(schemaId).toBe(KIOSK_SCHEMA_ID);
      const feed = { listener, nextPosition: from!.position + 1, hasCaughtUp: false };
      this.feeds.add(feed);
      return { close: () => this.feeds.delete(feed) };
    },
  } as unknown as ClusterPort;

  /** Sends one subscription its next event, or CaughtUp when there is none. */
  feed(nth: number): void {
    const feed = [...this.feeds][nth % Math.max(1, this.feeds.size)];
    if (feed === undefined) return;
    if (feed.nextPosition <= this.position) {
      const message = new MessageBuffer();
      new encoders.Rang().claim(message).set({ rings: feed.nextPosition, advertisement: "" });
      feed.listener.onEvent(message.view, 0, message.message().byteLength, feed.nextPosition++, 0);
    } else if (!feed.hasCaughtUp) {
      feed.hasCaughtUp = true;
      feed.listener.onCaughtUp?.({ position: this.position, step: 65_535 });
    }
  }

  /** Until every subscription has received all, also those that begin meanwhile. */
  feedAll(): void {
    const isBehind = ({ nextPosition, hasCaughtUp }: Feed): boolean =>
      nextPosition <= this.position || !hasCaughtUp;
    for (let round = 0; [...this.feeds].some(isBehind); round++) this.feed(round);
  }
}

/** A subscriber to the till's bell, and the positions of the events that it received. */
class Listener {
  readonly heard: number[] = [];
  readonly subscription: ChannelSubscription;

  constructor(hub: EventHub, from: EventCursor | undefined) {
    const sendText = (text: string | Uint8Array): void => {
      const { type, place } = JSON.parse(text.toString()) as { type: string; place: string };
      expect(type).toBe("event");
      this.heard.push(parseInt(place));
    };
    this.subscription = new ChannelSubscription({
      channel: bell,
      key: "",
      from,
      intervalMs: 0,
      hub,
      socket: { sendText, isSlow: false } as unknown as ClientSocket,
      fetchSnapshot: () => expect.unreachable("the bell has no image"),
      onFailed: () => expect.unreachable("nothing can fail"),
    });
    this.subscription.start();
  }
}

test("the gateway subscribes to a contract's events while it has listeners, and not otherwise", () => {
  const node = new SteppedNode();
  const hub = new EventHub(node.port, catalog, 10);
  expect(node.feeds.size).toBe(0);
  const first = new Listener(hub, undefined);
  const second = new Listener(hub, undefined);
  expect(node.feeds.size).toBe(1);
  first.subscription.close();
  expect(node.feeds.size).toBe(1);
  second.subscription.close();
  expect(node.feeds.size).toBe(0);
});

test("a subscriber that was cut off while it caught up leaves nothing behind", () => {
  const node = new SteppedNode();
  const hub = new EventHub(node.port, catalog, 10);
  node.position = 5;
  const listeners = Array.from({ length: 20 }, () => new Listener(hub, { position: 1, step: 0 }));
  expect(node.feeds.size).toBe(2); // The hub's own, and one scan for all.
  for (const { subscription } of listeners.slice(0, 15)) subscription.close();
  node.feedAll();
  expect(node.feeds.size).toBe(1);
  expect(listeners.map(({ heard }) => heard.length)).toEqual([
    ...Array.from({ length: 15 }, () => 0),
    ...Array.from({ length: 5 }, () => 4),
  ]);
});

test("a subscriber that begins at any moment, with any place, gets each later event once and in order", async () => {
  const action = fc.oneof(
    { arbitrary: fc.constant("publish" as const), weight: 3 },
    { arbitrary: fc.record({ feed: fc.nat(20) }), weight: 6 },
    { arbitrary: fc.record({ subscribe: fc.nat(12) }), weight: 2 },
    { arbitrary: fc.constant("subscribe" as const), weight: 1 },
    { arbitrary: fc.record({ leave: fc.nat(20) }), weight: 1 },
  );
  await fc.assert(
    fc.property(fc.array(action, { maxLength: 60 }), (actions) => {
      const node = new SteppedNode();
      const hub = new EventHub(node.port, catalog, 10);
      const listeners: { listener: Listener; from: number }[] = [];
      for (const step of actions) {
        if (step === "publish") node.position++;
        else if (step === "subscribe") {
          listeners.push({ from: hub.cursorOf(bell).position, listener: new Listener(hub, undefined) });
        } else if ("feed" in step) node.feed(step.feed);
        else if ("subscribe" in step) {
          const from = Math.min(step.subscribe, node.position);
          listeners.push({ from, listener: new Listener(hub, { position: from, step: 0 }) });
        } else if (listeners.length > 0) {
          listeners.splice(step.leave % listeners.length, 1)[0].listener.subscription.close();
        }
      }
      node.feedAll();
      for (const { listener, from } of listeners) {
        const expected = Array.from({ length: node.position - from }, (_, nth) => from + 1 + nth);
        expect(listener.heard).toEqual(expected);
      }
    }),
    { numRuns: 200 },
  );
});

/** Served in intervals, by a socket that may be slow: the events that it received, by number. */
class IntervalListener {
  heard: number;
  readonly socket = {
    isSlow: false,
    sendText: (text: string | Uint8Array): void => this.hear(JSON.parse(text.toString())),
  };
  readonly subscription: ChannelSubscription;

  constructor(hub: EventHub, from: EventCursor | undefined, heard: number) {
    this.heard = heard;
    this.subscription = new ChannelSubscription({
      channel: bell,
      key: "",
      from,
      intervalMs: 100,
      hub,
      socket: this.socket as unknown as ClientSocket,
      fetchSnapshot: () => expect.unreachable("the bell has no image"),
      onFailed: () => expect.unreachable("nothing can fail"),
    });
    this.subscription.start();
  }

  private hear(message: {
    type: string;
    firstSequence: number;
    lastSequence: number;
    events: object[];
  }): void {
    expect(message.type).toBe("events");
    expect(message.firstSequence).toBe(this.heard + 1);
    expect(message.events).toHaveLength(message.lastSequence - message.firstSequence + 1);
    this.heard = message.lastSequence;
  }
}

test("a subscriber with an interval, or a slow one, gets all events in order", async () => {
  const action = fc.oneof(
    { arbitrary: fc.constant("publish" as const), weight: 6 },
    { arbitrary: fc.record({ feed: fc.nat(20) }), weight: 8 },
    { arbitrary: fc.record({ flush: fc.nat(20) }), weight: 6 },
    { arbitrary: fc.record({ slow: fc.nat(20) }), weight: 1 },
    { arbitrary: fc.record({ subscribe: fc.nat(12) }), weight: 1 },
    { arbitrary: fc.constant("subscribe" as const), weight: 1 },
    { arbitrary: fc.record({ leave: fc.nat(20) }), weight: 1 },
  );
  await fc.assert(
    fc.property(fc.array(action, { maxLength: 200, size: "max" }), (actions) => {
      const node = new SteppedNode();
      const hub = new EventHub(node.port, catalog, 10);
      const listeners: IntervalListener[] = [];
      let nowMs = 0;
      const flush = (listener: IntervalListener | undefined): void =>
        listener?.subscription.flush((nowMs += 100));
      for (const step of actions) {
        if (step === "publish") node.position++;
        else if (step === "subscribe") {
          listeners.push(new IntervalListener(hub, undefined, hub.cursorOf(bell).position));
        } else if ("feed" in step) node.feed(step.feed);
        else if ("flush" in step) flush(listeners[step.flush % Math.max(1, listeners.length)]);
        else if ("slow" in step) {
          const listener = listeners[step.slow % Math.max(1, listeners.length)];
          if (listener !== undefined) listener.socket.isSlow = !listener.socket.isSlow;
        } else if ("subscribe" in step) {
          const position = Math.min(step.subscribe, node.position);
          listeners.push(new IntervalListener(hub, { position, step: 0 }, position));
        } else if (listeners.length > 0) {
          listeners.splice(step.leave % listeners.length, 1)[0].subscription.close();
        }
      }
      node.feedAll();
      for (const { socket } of listeners) socket.isSlow = false;
      for (let round = 0; round < 40; round++) {
        for (const listener of listeners) flush(listener);
        node.feedAll(); // A listener that was too far behind reads on from where it was.
      }
      for (const { heard } of listeners) expect(heard).toBe(node.position);
    }),
    { numRuns: 200 },
  );
});
