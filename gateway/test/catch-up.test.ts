import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Catalog } from "../catalog.ts";
import type { ClusterPort, EventCursor, EventListener } from "../cluster-port.ts";
import { EventHub } from "../events/event-hub.ts";
import type { PastEvents } from "../events/past-events.ts";
import { STEP_MAX } from "../requests/request-options.ts";
import { encoders } from "./fixtures/kiosk-messages.ts";
import { kioskProtocol } from "./test-gateway.ts";

const catalog = new Catalog([kioskProtocol]);
const notes = catalog.channel("kiosk.notes")!;
const endOf = (position: number): EventCursor => ({ position, step: STEP_MAX });

interface Feed {
  readonly listener: EventListener;
  position: number;
  hasCaughtUp: boolean;
  /** Frames that the node has sent, and that have not arrived yet. */
  readonly frames: (() => void)[];
}

/** A node whose frames are sent and arrive when a test says so. */
class Node {
  /** Key of each position's event, from position 1; 0 for a command without one. */
  readonly keys: number[] = [];
  /** Position up to which events have left its memory. */
  gonePosition = 0;
  deliveredCount = 0;
  readonly feeds = new Set<Feed>();
  readonly hub: EventHub;
  readonly #pastReads: (() => void)[] = [];

  constructor(hasHistory: boolean) {
    const subscribe = (from: EventCursor, listener: EventListener): object => {
      const feed = { listener, position: from.position, hasCaughtUp: false, frames: [] };
      this.feeds.add(feed);
      return { close: () => this.feeds.delete(feed) };
    };
    const readPast: PastEvents["readPast"] = (_channel, key, after, listener) => {
      const end = this.keys.length;
      this.#pastReads.push(() => {
        for (const position of this.positionsOf(Number(key), after.position, end)) {
          listener.onEvent(this.#eventAt(position), position, 0);
        }
        listener.onEnd(endOf(end));
      });
    };
    const port = {
      status: () => ({ appliedPosition: this.keys.length }),
      subscribe,
      ...(hasHistory && { readPast }),
    };
    this.hub = new EventHub(port as unknown as ClusterPort, catalog, 10);
  }

  positionsOf(key: number, after: number, upTo: number): number[] {
    return this.keys.flatMap((each, at) => (each === key && at >= after && at < upTo ? [at + 1] : []));
  }

  /** Begins a catch-up, and notes what it gets. */
  catchUp(key: number, after: number, lastPosition?: number) {
    const reader = {
      key,
      after,
      lastPosition,
      beganAt: this.keys.length,
      heard: [] as number[],
      reached: after,
      end: "",
    };
    const subscription = this.hub.catchUp(notes, String(key), endOf(after), {
      lastPosition,
      onEvent: ({ position }) => void reader.heard.push(position),
      onReached: ({ position }) => void (reader.reached = position),
      onGap: () => void (reader.end += "gap"),
      onCaughtUp: () => void (reader.end += "caught up"),
    });
    const leave = (): void => {
      reader.end ||= "left";
      subscription.close();
    };
    return Object.assign(reader, { leave });
  }

  /** Sends all that a subscription lacks. */
  send(feed: Feed): void {
    const { listener, frames } = feed;
    const end = this.keys.length;
    if (feed.position < this.gonePosition) frames.push(() => listener.onResync(endOf(end)));
    else {
      for (let position = feed.position + 1; position <= end; position++) {
        if (this.keys[position - 1] !== 0) {
          frames.push(() => listener.onEvent(this.#eventAt(position), 0, 0, position, 0));
        }
      }
      if (!feed.hasCaughtUp) frames.push(() => listener.onCaughtUp?.(endOf(end)));
    }
    feed.position = end;
    feed.hasCaughtUp = true;
  }

  step(nth: number): void {
    if (nth % 3 === 0) this.#pastReads.shift()?.();
    const feed = [...this.feeds][nth % Math.max(1, this.feeds.size)];
    if (feed?.frames.length === 0) this.send(feed);
    else feed?.frames.shift()?.();
  }

  /** Until nothing is on its way. */
  settle(): void {
    const isBusy = ({ frames, hasCaughtUp, position }: Feed): boolean =>
      frames.length > 0 || !hasCaughtUp || position < this.keys.length;
    for (let nth = 0; this.#pastReads.length > 0 || [...this.feeds].some(isBusy); nth++) this.step(nth);
  }

  #eventAt(position: number): DataView {
    this.deliveredCount++;
    const message = new MessageBuffer();
    new encoders.Noted().claim(message).set({ principalId: this.keys[position - 1], rings: position });
    return message.view;
  }
}

test.each([
  ["the same cursor", (): number => 0, 1],
  ["ever later cursors", (key: number): number => key, 1],
  ["ever earlier cursors", (key: number): number => 200 - key, 5],
])("200 keys that resume from %s share their scans", (_name, cursorOf, scansMax) => {
  const node = new Node(false);
  const keys = Array.from({ length: 200 }, (_, at) => at + 1);
  node.keys.push(...Array.from({ length: 1_000 }, () => 999), ...keys);
  const readers = keys.map((key) => node.catchUp(key, cursorOf(key)));
  node.settle();
  expect(readers.map(({ heard, end }) => [heard, end])).toEqual(
    keys.map((key) => [[1_000 + key], "caught up"]),
  );
  expect(node.deliveredCount).toBeLessThanOrEqual(scansMax * node.keys.length);
});

test("a cursor whose events are gone costs those who wait with it nothing", () => {
  const node = new Node(false);
  node.keys.push(1, 2, 1, 2);
  node.gonePosition = 2;
  const [old, recent] = [node.catchUp(1, 0), node.catchUp(2, 2)];
  node.settle();
  expect([old, recent]).toMatchObject([{ end: "gap" }, { heard: [4], end: "caught up" }]);
});

test("however catch-ups overlap, each ends once, with exactly its events or with a true gap", async () => {
  const limit = fc.constantFrom("stream", "stream", "now", "position");
  const action = fc.oneof(
    { arbitrary: fc.record({ publish: fc.nat(3) }), weight: 5 },
    { arbitrary: fc.record({ step: fc.nat(11) }), weight: 8 },
    { arbitrary: fc.record({ key: fc.integer({ min: 1, max: 3 }), back: fc.nat(12), limit }), weight: 5 },
    { arbitrary: fc.record({ forget: fc.nat(8) }), weight: 1 },
    { arbitrary: fc.record({ leave: fc.nat(20) }), weight: 1 },
  );
  await fc.assert(
    fc.property(fc.boolean(), fc.array(action, { maxLength: 80, size: "max" }), (hasHistory, actions) => {
      const node = new Node(hasHistory);
      const { hub } = node;
      hub.listen(notes, "1", { isPrompt: false, cursor: undefined, onEvent() {}, onGap() {} });
      const readers: (ReturnType<Node["catchUp"]> & { readonly streamPosition: number })[] = [];
      for (const each of actions) {
        const end = node.keys.length;
        if ("publish" in each) node.keys.push(each.publish);
        else if ("step" in each) node.step(each.step);
        else if ("forget" in each) node.gonePosition = Math.max(node.gonePosition, end - each.forget);
        else if ("leave" in each) readers[each.leave]?.leave();
        else {
          const lastPosition = { stream: undefined, now: Infinity, position: end }[each.limit];
          const streamPosition = hub.cursorOf(notes).position;
          readers.push(
            Object.assign(node.catchUp(each.key, Math.max(0, end - each.back), lastPosition), {
              streamPosition,
            }),
          );
        }
      }
      node.settle();
      for (const { key, after, lastPosition, beganAt, streamPosition, heard, reached, end } of readers) {
        if (end === "left") continue;
        expect(heard).toEqual(node.positionsOf(key, after, reached));
        expect(end).toBe(!hasHistory && end === "gap" && reached < node.gonePosition ? "gap" : "caught up");
        if (end === "gap") continue;
        expect(reached).toBeGreaterThanOrEqual(lastPosition === undefined ? streamPosition : beganAt);
        expect(reached).toBeLessThanOrEqual(lastPosition ?? Infinity);
      }
      expect(node.feeds.size).toBe(1);
    }),
    { seed: 1, numRuns: 300 },
  );
});
