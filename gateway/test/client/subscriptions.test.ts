import { expect, onTestFinished, test, vi } from "vitest";
import { LockstepError } from "../../client/lockstep-error.ts";
import type { ChannelSubscription } from "../../client/requests/subscription.ts";
import { Subscriptions } from "../../client/requests/subscriptions.ts";

const SHELF = { channel: "kiosk.shelves", key: "1" };

/** A client's subscriptions, and a node that sends what the test tells it to. */
class Node {
  /** The `from` of each request. */
  readonly froms: unknown[] = [];
  readonly heard: string[] = [];
  readonly subscriptions = new Subscriptions((content) =>
    this.froms.push((content as { subscribe: { from?: string } }).subscribe.from),
  );

  /** Subscribes, and sends an image at position 5. */
  follow(): ChannelSubscription {
    const subscription = this.subscriptions.add(SHELF, {
      onImage: () => this.heard.push("image"),
      onEvent: ({ place }: { place: string }) => this.heard.push(place),
      onBatchEnd: () => this.heard.push("end"),
    });
    this.confirm();
    this.send("image", { position: 5 });
    this.heard.length = this.froms.length = 0;
    return subscription;
  }

  confirm(address: object = SHELF): void {
    this.subscriptions.confirm({ type: "subscribed", id: this.froms.length, ...address });
  }

  send(type: string, members: object): void {
    this.subscriptions.receive({ type, ...SHELF, ...members });
  }

  reconnect(): void {
    this.subscriptions.interrupt();
    this.subscriptions.askForAll();
  }
}

test("the events of a command are delivered together, and not in part if the connection ends between them", () => {
  const node = new Node();
  node.follow();
  node.send("event", { place: "6.0", more: true });
  node.reconnect();
  expect([node.heard, node.froms]).toEqual([[], ["5"]]);
  node.confirm();
  node.send("event", { place: "6.0", more: true });
  node.send("event", { place: "6.1" });
  expect(node.heard).toEqual(["6.0", "6.1", "end"]);
});

test("a refresh that is pending across a reconnect first resumes, and then asks for the image", () => {
  const node = new Node();
  node.follow().refresh();
  node.reconnect();
  expect(node.froms).toEqual([undefined, "5"]);
  node.confirm();
  expect(node.froms).toEqual([undefined, "5", undefined]);
});

test("a refresh whose stream the node ends for a transient reason resumes too", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const node = new Node();
  node.follow().refresh();
  node.confirm();
  node.subscriptions.fail({ type: "error", ...SHELF }, new LockstepError("NO_LEADER", ""));
  vi.runAllTimers();
  node.confirm();
  expect(node.froms).toEqual([undefined, "5", undefined]);
});

test("two requests that resume at one cursor deliver each event once", () => {
  const node = new Node();
  const subscription = node.follow();
  node.reconnect();
  subscription.refresh();
  for (const id of [1, 2]) {
    node.subscriptions.confirm({ type: "subscribed", id, ...SHELF });
    node.send("event", { place: "6.0" });
  }
  expect(node.heard).toEqual(["6.0", "end"]);
});

test("a quiet stream of the feed resumes at the cursor of the last heartbeat", () => {
  const node = new Node();
  const request = { channel: "trades", symbols: ["TIN-CZK"] };
  const heartbeat = (cursor: string): void =>
    node.subscriptions.noteCursors({
      type: "heartbeat",
      streams: [{ channel: "trades", symbol: "TIN-CZK", cursor }],
    });
  node.subscriptions.addFeed({ ...request, from: { "TIN-CZK": "saved" } }, {});
  heartbeat("of an earlier stream");
  node.reconnect();
  node.confirm(request);
  heartbeat("later");
  node.reconnect();
  expect(node.froms).toEqual(["saved", "saved", "later"]);
});
