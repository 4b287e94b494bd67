import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { LockstepClient, type LockstepClientOptions } from "../client/client.ts";
import { Connection, type OpenLink } from "../client/requests/connection.ts";
import type { KioskApi } from "./client/kiosk-api.ts";
import { DEVELOPMENT_KEY, startTestGateway, type TestGateway } from "./test-gateway.ts";

const STOCK = { shelfId: 1, quantity: 10, size: "small" } as const;
const ALICE = { key: "alice", secret: "wonder" };
const LOCAL = "http://local";
let node: TestGateway;

beforeEach(async () => {
  node = await startTestGateway({ documentation: false, now: Date.now });
  node.cluster.statusChanges = { hasClientSessions: true };
});
afterEach(() => node.gateway.close());

function open(options: Partial<LockstepClientOptions> = {}): LockstepClient<KioskApi> {
  const openLink = node.gateway.app.openLocalLink;
  const client = new LockstepClient<KioskApi>({ urls: LOCAL, key: DEVELOPMENT_KEY, openLink, ...options });
  onTestFinished(() => client.close());
  return client;
}

test("a command reaches the cluster at once with its number, and a fault in it is named", async () => {
  const client = open();
  await client.ping();
  const submit = vi.spyOn(node.cluster, "submit");
  const sequence = { session: "0123456789abcdef", number: 7, acknowledged: 2 };
  const stocking = client.command("kiosk.stock", STOCK, { sequence });
  expect(submit.mock.calls[0]![2]).toMatchObject({ sequence: { number: 7, acknowledged: 2 } });
  expect(await client.command("kiosk.stock", STOCK, { sequence })).toEqual(await stocking);
  await expect(client.command("kiosk.stock", { ...STOCK, quantity: -1 })).rejects.toMatchObject({
    code: "OUT_OF_RANGE",
  });
});

test.each(["a local link", "a WebSocket"])(
  "a listener learns the outcome of a command over %s, after it is sent",
  async (way) => {
    const urls = await node.gateway.listen({ host: "127.0.0.1", port: 0 });
    const client = open(way === "a WebSocket" ? { urls, openLink: undefined } : {});
    await client.ping();
    const outcomeOf = (fields: object): Promise<string> =>
      new Promise((resolve) => {
        let isSent = false;
        client.dispatch("kiosk.stock", fields as typeof STOCK, undefined, {
          onApplied: () => resolve(`applied ${isSent}`),
          onFailed: ({ code }) => resolve(`${code} ${isSent}`),
        });
        isSent = true;
      });
    expect(await outcomeOf(STOCK)).toBe("applied true");
    expect(await outcomeOf({ ...STOCK, quantity: -1 })).toBe("OUT_OF_RANGE true");
    client.close();
    expect(await outcomeOf(STOCK)).toBe("CLOSED true");
  },
);

test("a command does not overtake the requests before it", async () => {
  const client = open();
  await client.ping();
  const submit = vi.spyOn(node.cluster, "submit");
  await Promise.all([
    client.command("kiosk.stock", STOCK, { idempotencyKey: "first" }),
    client.command("kiosk.stock", STOCK),
  ]);
  expect(submit.mock.calls.map(([, , { sequence }]) => sequence !== undefined)).toEqual([false, true]);
});

test.each([
  ["a wrong secret", { ...ALICE, secret: "wrong" }, "SIGNATURE_MISMATCH"],
  ["a development key from elsewhere", { forwardedFor: "192.0.2.7" }, "UNKNOWN_KEY"],
])("%s is refused", async (_, options, code) => {
  await expect(open(options).ping()).rejects.toMatchObject({ code });
});

test("a revoked key loses its link", async () => {
  const client = open(ALICE);
  await client.ping();
  node.keys.remove("alice");
  await vi.waitFor(() => expect(client.state).toBe("refused"));
});

test("a command without an answer is repeated over a WebSocket, with the same number", async () => {
  const url = await node.gateway.listen({ host: "127.0.0.1", port: 0 });
  let closeLocal!: () => void;
  const openLink: OpenLink = async (to, ...terms) => {
    if (to !== LOCAL) return Connection.open(to, ...terms);
    const link = await node.gateway.app.openLocalLink(to, ...terms);
    closeLocal = () => link.close("the test ends it");
    return link;
  };
  const client = open({ urls: [LOCAL, url], openLink });
  await client.ping();
  const submit = vi.spyOn(node.cluster, "submit");
  const stocking = client.command("kiosk.stock", STOCK);
  closeLocal();
  await stocking;
  const [first, second] = submit.mock.calls.map(([, , { sequence }]) => sequence);
  expect([client.url, second]).toEqual([url, first]);
  expect(first).toMatchObject({ number: 2 });
});
