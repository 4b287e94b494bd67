import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type {} from "../access/authentication-plugin.ts"; // app.authenticator
import { NOW_MS, signed, startTestGateway, type TestGateway, TRADER } from "./test-gateway.ts";
import { connect, sell, stock } from "./websocket-client.ts";

let node: TestGateway;
let monotonicMs = 0;

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  node = await startTestGateway({ documentation: false, monotonicNow: () => monotonicMs });
  await node.gateway.listen({ host: "127.0.0.1", port: 0 });
});
afterEach(async () => {
  await node.gateway.close();
  vi.useRealTimers();
});

async function pass(durationMs: number): Promise<void> {
  monotonicMs += durationMs;
  await vi.advanceTimersByTimeAsync(durationMs);
}

/** Makes news of a change of every key, as a gap in the node's events does. */
const doubtAllKeys = (): void => node.keys.remove(undefined as never);

test("all revoked keys are noticed, though there are more than can be looked up at once", async () => {
  const { authenticator } = node.gateway.app;
  let lostCount = 0;
  for (let principalId = 100; principalId < 1_100; principalId++) {
    node.keys.add(`key-${principalId}`, "secret", principalId, TRADER);
    authenticator.watch(await authenticator.ofSession(`key-${principalId}`), () => lostCount++);
  }
  node.keys.keys.clear();
  doubtAllKeys();
  await pass(0);
  expect(lostCount).toBe(1_000);
});

test("a key that ends without an event, as a browser's session does, is noticed when its copy is too old", async () => {
  const client = await connect(node, signed("GET", "/v1/ws"));
  await client.ask({ id: 1, ping: true });
  node.keys.keys.delete("alice");
  monotonicMs += node.gateway.app.cluster.limits.keyMaxAgeMs;
  await pass(10_000);
  expect(await client.whenClosed()).toEqual({ code: 4002, reason: "KEY_CHANGED" });
});

test.each([{}, { from: "1.0" }])(
  "events of a subscription with %o wait while its key cannot be looked up, and follow when it is unchanged",
  async (options) => {
    const seller = await connect(node);
    await seller.ask(stock(1));
    const client = await connect(node, signed("GET", "/v1/ws", "", { timestampMs: NOW_MS + 1 }));
    await client.ask({ id: 1, ping: true });
    const find = vi.spyOn(node.keys, "find").mockRejectedValue(new Error("no answer"));
    doubtAllKeys();
    await seller.ask(sell(2));
    await client.ask({ id: 2, subscribe: { channel: "kiosk.till-bell", ...options } });
    await seller.ask(sell(3));
    await pass(2_000);
    expect(await client.ask({ id: 3, ping: true })).toMatchObject({ type: "pong" });

    find.mockRestore();
    await pass(2_000);
    await pass(1_000); // A round, on a real timer, may have come just before the look-up. The next one needs a later time.
    const rings = "from" in options ? [1, 2] : [2];
    for (const sequence of rings) expect(await client.next()).toMatchObject({ type: "event", sequence });
  },
);
