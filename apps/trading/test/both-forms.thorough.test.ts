import type { ApplicationNode } from "@lockstep/host/application-node";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { Message } from "../../../gateway/test/websocket-client.ts";
import { openWebSocket, startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { application } from "../application.ts";
import { MARKET_RULES } from "../testing/busy-market.ts";

/** Two exchanges with the same past. One gets ids and integers, one at a time; the other gets any form, all at once. */
let byIds: ApplicationNode;
let byNames: ApplicationNode;
const ACCOUNT_IDS = [1, 2];

beforeAll(async () => {
  [byIds, byNames] = [await startExchange(), await startExchange()];
});
afterAll(() => Promise.all([byIds.stop(), byNames.stop()]));

async function startExchange(): Promise<ApplicationNode> {
  const node = await startNodeInProcess(application, { demo: false });
  const client = await openWebSocket(node);
  const send = async (command: string, body: object): Promise<void> =>
    expect(await client.ask({ id: 0, command, body })).toMatchObject({ type: "reply" });
  await send("accounts.create-asset", { code: "EUR", decimals: 2 });
  await send("accounts.create-asset", { code: "GOLD", decimals: 0 });
  for (const accountId of ACCOUNT_IDS) {
    await send("accounts.open-account", { ownerPrincipalId: 1 });
    for (const assetId of [1, 2]) await send("accounts.deposit", { accountId, assetId, amount: 1e12 });
  }
  client.webSocket.terminate();
  return node;
}

const step = fc.record({
  kind: fc.constantFrom("relist", "delist", "place", "place", "place", "amend", "amend", "cancel"),
  // Each is another spelling of the other while that one is not listed.
  symbol: fc.constantFrom("AB-C", "A-BC", "GOLD-EUR"),
  isByName: fc.constantFrom(true, true, false),
  isByClientId: fc.boolean(),
  accountId: fc.constantFrom(...ACCOUNT_IDS),
  side: fc.constantFrom("buy", "sell"),
  ticks: fc.integer({ min: 98, max: 102 }),
  lots: fc.integer({ min: 1, max: 9 }),
  lotSize: fc.constantFrom(1, 10),
  tickCents: fc.constantFrom(1, 5, 100),
});
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;

interface Listing extends Pick<Step, "lotSize" | "tickCents"> {
  readonly marketId: number;
}
/** Sends a command by ids. @param units of the decimals that its reply by names must have @returns its reply */
type Send = (name: string, ids: object, names: object, units?: Listing) => Promise<Message>;

const listings = new Map<string, Listing>();
/** The last order of each account. All have one client id, so it passes from market to market. */
const orders = new Map<number, { readonly orderId: string; readonly listing: Listing }>();
const clientOrderId = "7";

const priceOf = (ticks: number, { tickCents }: Listing): string => ((ticks * tickCents) / 100).toFixed(2);
const quantityOf = (lots: number, { lotSize }: Listing): string => String(lots * lotSize);

async function play(drawn: Step, send: Send): Promise<void> {
  const { kind, symbol, accountId, side, ticks, lots, lotSize, tickCents } = drawn;
  const integers = { accountId, priceTicks: ticks, quantityLots: lots };
  const decimals = (units: Listing): object => ({
    accountId,
    price: priceOf(ticks, units),
    quantity: quantityOf(lots, units),
  });
  const order = orders.get(accountId);
  if (order !== undefined && (kind === "amend" || kind === "cancel")) {
    const named = drawn.isByClientId ? { accountId, clientOrderId } : { accountId, orderId: order.orderId };
    // A cancel does not wait for the order that takes over its client id, so its reply may lack decimals.
    const sureUnits = drawn.isByClientId ? undefined : order.listing;
    if (kind === "cancel") return send("cancel-order", named, { ...named, decimals: true }, sureUnits);
    return send(
      "amend-order",
      { ...named, ...integers },
      { ...named, ...decimals(order.listing) },
      order.listing,
    );
  }

  const old = listings.get(symbol);
  if (old !== undefined && (kind === "delist" || kind === "relist")) {
    await send("delist-market", { marketId: old.marketId }, { market: symbol });
    listings.delete(symbol);
    for (const [owner, { listing }] of orders) if (listing === old) orders.delete(owner);
    if (kind === "delist") return;
  }
  if (!listings.has(symbol)) {
    const terms = { ...MARKET_RULES, symbol, feeAccountId: 1, lotSize, tickSize: tickCents * lotSize };
    const { marketId } = await send(
      "create-market",
      { ...terms, baseAssetId: 2, quoteAssetId: 1 },
      { ...terms, baseAsset: "GOLD", quoteAsset: "eur" },
    );
    listings.set(symbol, { marketId, lotSize, tickCents });
  }
  const listing = listings.get(symbol)!;
  const terms = { side, clientOrderId, reusesClientOrderId: true };
  const market = symbol === "GOLD-EUR" ? "gold/eur" : symbol;
  const placed = await send(
    "place-order",
    { ...terms, ...integers, marketId: listing.marketId },
    { ...terms, ...decimals(listing), market },
    listing,
  );
  if (placed !== undefined) orders.set(accountId, { orderId: placed.orderId, listing });
}

/** Returns what the other exchange has to answer: the same, with the decimals of its numbers. */
function expectedOf({ type, reply, rejection }: Message, units: Listing | undefined): object {
  if (type !== "reply") return { type: "rejection", rejection: { code: rejection.code } };
  const members = Object.entries<number>(reply).flatMap(([name, value]): [string, unknown][] => {
    if (name.endsWith("Us")) return [];
    const [, plain, unit] = (units && /^(.+)(Ticks|Lots)$/.exec(name)) ?? [];
    if (plain === undefined) return [[name, value]];
    return [
      [name, value],
      [plain, (unit === "Ticks" ? priceOf : quantityOf)(value, units!)],
    ];
  });
  return { type, reply: Object.fromEntries(members) };
}

test("pipelined symbols and decimals have the effect of ids and integers, through listings and delistings", async () => {
  const [first, second] = [await openWebSocket(byIds), await openWebSocket(byNames)];
  const accepted = new Set<string>();
  const property = fc.property(fc.array(step, { minLength: 10, maxLength: 30 }), async (steps) => {
    const requests: object[] = [];
    const expected: object[] = [];
    for (const drawn of steps) {
      await play(drawn, async (name, ids, names, units) => {
        const head = { id: requests.length, command: `exchange.${name}` };
        const answer = await first.ask({ ...head, body: ids });
        if (answer.type === "reply" && drawn.isByName) accepted.add(name);
        requests.push({ ...head, body: drawn.isByName ? names : ids });
        expected.push(expectedOf(answer, drawn.isByName ? units : undefined));
        return answer.reply;
      });
    }
    for (const request of requests) second.send(request);
    const answers: Message[] = [];
    while (answers.length < requests.length) answers.push(await second.next());
    expect(answers.toSorted((one, other) => one.id - other.id)).toMatchObject(expected);
    for (const accountId of ACCOUNT_IDS) {
      const query = { id: 0, query: "accounts.balances", body: { accountId } };
      expect((await second.ask(query)).reply.balances).toEqual((await first.ask(query)).reply.balances);
    }
  });
  await fc.assert(property, { numRuns: 40, endOnFailure: true }); // The exchanges keep their state, so a run cannot shrink.
  expect(accepted.size).toBe(5);
  for (const client of [first, second]) client.webSocket.terminate();
});
