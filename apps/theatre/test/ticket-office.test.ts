import { LockstepClient } from "../client/index.ts";
import type { ApplicationNode } from "@lockstep/host/application-node";
import { afterAll, beforeAll, expect, test } from "vitest";
import { runPayments } from "../payments/payment-runner.ts";
import { SandboxProvider } from "../payments/sandbox-provider.ts";
import { TicketCodes } from "../documents/ticket-codes.ts";
import { DEVELOPMENT_KEY, startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { application } from "../application.ts";

const accountId = 1;
const showId = 1;

let node: ApplicationNode;
let client: LockstepClient;
beforeAll(async () => {
  node = await startNodeInProcess(application);
  client = new LockstepClient({ urls: node.url, key: DEVELOPMENT_KEY });
});
afterAll(async () => {
  client.close();
  await node.stop();
});

async function hold(seatCount = 1): Promise<string> {
  const wish = { showId, accountId, seatCount, attributesAllowed: [], together: "row" } as const;
  return (await client.command("ticketing.hold-best-available", wish)).holdId;
}

async function call(path: string, body?: object): Promise<Record<string, unknown>> {
  const response = await fetch(`${node.url}/v1/ticketing/${path}`, {
    method: body === undefined ? "GET" : "POST",
    headers: { "x-lockstep-key": DEVELOPMENT_KEY, "content-type": "application/json" },
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  });
  return (await response.json()) as Record<string, unknown>;
}

test("a ticket has a signed code that lets its holder in once, over HTTP", async () => {
  const { firstTicketId } = await client.command("ticketing.buy-hold", { holdId: await hold() });
  const { code, svg } = await call(`ticket-code?ticketId=${firstTicketId}`);
  expect(code).toMatch(/^[\w-]{108}$/);
  expect(svg).toContain("<svg");
  const first = await call("scan", { code });
  expect(first).toMatchObject({ ticketId: firstTicketId, isInside: true });
  expect(await call("scan", { code })).toMatchObject({ code: "TICKET_INSIDE", value: first["enteredAt"] });
  expect(await call("scan", { code, isLeaving: true })).toMatchObject({ isInside: false });
});

test("a code that was changed, or made by another house, opens no door", async () => {
  const { firstTicketId } = await client.command("ticketing.buy-hold", { holdId: await hold() });
  const foreign = new TicketCodes(new Uint8Array(32)).codeOf({ showId, ticketId: firstTicketId, issue: 0 });
  expect(await call("scan", { code: foreign })).toMatchObject({ code: "OUT_OF_RANGE" });
  const { publicKey } = await call("ticket-key");
  expect(Buffer.from(String(publicKey), "base64url")).toHaveLength(32);
});

test(
  "a payment service pays for seats; what it charges late or twice goes back",
  { timeout: 60_000 },
  async () => {
    const provider = new SandboxProvider({ delayMs: 20 });
    const stop = runPayments(client, provider);
    const pay = async (cardToken: string): Promise<string> => {
      const holdId = await hold();
      await client.command("ticketing.request-payment", { holdId, cardToken });
      return holdId;
    };
    const paid = await pay("");
    const statusOf = async (holdId: string): Promise<string> =>
      (await client.query("ticketing.hold", { holdId })).status;
    await expect.poll(() => statusOf(paid)).toBe("posted");
    const declined = await pay("declined");
    const due = async (): Promise<number> => {
      const { payments, refunds } = await client.query("ticketing.due-payments", {});
      return payments.length + refunds.length;
    };
    await expect.poll(due).toBe(0);
    expect(await statusOf(declined)).toBe("pending");
    const twice = await pay("twice");
    await expect.poll(() => statusOf(twice)).toBe("posted");
    await expect.poll(() => [...provider.taken.values()].filter((amount) => amount === 0).length).toBe(1);
    await expect.poll(due).toBe(0);
    stop();
  },
);
