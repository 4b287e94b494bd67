import { Tag } from "@lockstep/fix/dictionary/fields";
import { formerNumberOf, storedIdOf } from "@lockstep/trading/adapters/order-numbers";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import type { Message } from "../../../gateway/test/websocket-client.ts";
import type { FixClient } from "../../trading/adapters/fix/test/fix-client.ts";
import { alice, change, connected, order } from "../../trading/adapters/fix/test/fix-exchange.ts";
import { ALICE, OPERATOR } from "../../trading/test/exchange-in-memory.ts";
import { type EveryProtocol, startEveryProtocol } from "./every-protocol.ts";

/** Alice's bid for half a bitcoin at 100, as one protocol handles it. */
interface Protocol {
  /** Sends it, whatever the answer. */
  place(id: string): Promise<unknown>;
  /** Returns the ids of her open orders. */
  list(): Promise<string[]>;
  /** Returns the id in the answer to a look-up. */
  find(id: string): Promise<string | undefined>;
  /** Lowers it to 0.4. @returns the id that it has from then on */
  amend(id: string): Promise<string>;
  cancel(id: string): Promise<unknown>;
}

let venue: EveryProtocol;
let session: FixClient | undefined;
let count = 0;
const own = { accountId: 2 };
const get = async (path: string): Promise<Message> => {
  const headers = { "x-lockstep-key": venue.feed.exchange.options.developmentKeys![0].key };
  return (await venue.feed.gateway.app.inject({ url: `/v1/exchange/${path}`, headers })).json();
};
const openOrders = async (): Promise<Message[]> => (await get("open-orders?accountId=2")).orders;

const json: Protocol = {
  place: (clientOrderId) =>
    venue.feed.order(2, "buy", "100", "0.5", { clientOrderId }).catch((error: Error) => {
      expect(error.message).toContain("CLIENT_ORDER_ID_TAKEN");
    }),
  list: async () => (await openOrders()).map(({ clientOrderId }) => clientOrderId),
  find: async (id) => (await get(`order?accountId=2&clientOrderId=${encodeURIComponent(id)}`)).clientOrderId,
  amend: (clientOrderId) =>
    venue.feed
      .send("exchange/amend-order", { ...own, clientOrderId, quantityLots: 40 })
      .then(() => clientOrderId),
  cancel: (clientOrderId) => venue.feed.send("exchange/cancel-order", { ...own, clientOrderId }),
};

const signed = async (request: string, values: Record<string, string> = {}): Promise<Message> =>
  (await venue.binance.signed(ALICE, request, { symbol: "BTCUSD", ...values })).body;
const BID = { side: "BUY", type: "LIMIT", timeInForce: "GTC", price: "100", quantity: "0.5" };
const binance: Protocol = {
  place: (newClientOrderId) =>
    signed("POST order", { ...BID, newClientOrderId, recvWindow: `${5_000 + count++}` }),
  list: async () => (await signed("GET openOrders")).map(({ clientOrderId }: Message) => clientOrderId),
  find: async (origClientOrderId) => (await signed("GET order", { origClientOrderId })).clientOrderId,
  amend: (origClientOrderId) =>
    signed("PUT order/amend/keepPriority", {
      origClientOrderId,
      newQty: "0.4",
      recvWindow: `${5_000 + count++}`,
    }).then(() => origClientOrderId),
  cancel: (origClientOrderId) =>
    signed("DELETE order", { origClientOrderId, recvWindow: `${5_000 + count++}` }),
};

/** Sends a request in a session that began after the order, unless it has placed it. @returns the ClOrdID of its report */
async function ask(
  type: string,
  fields: Parameters<FixClient["send"]>[1],
  execType: RegExp,
): Promise<string | undefined> {
  session ??= await connected(venue.acceptor, `BROKER-${count++}`, alice);
  session.send(type, fields);
  for (;;) {
    const report = await session.expect("8");
    const isAnswer =
      report.get(Tag.ExecType) !== "I" || (report.get(Tag.OrdStatusReqID) ?? report.get(Tag.MassStatusReqID));
    if (isAnswer && execType.test(report.get(Tag.ExecType)!)) return report.get(Tag.ClOrdID);
  }
}
const fix: Protocol = {
  place: (id) => ask("D", order(id), /0|8/),
  list: async () => [
    (await ask(
      "AF",
      [
        [Tag.MassStatusReqID, "all"],
        [Tag.MassStatusReqType, "7"],
      ],
      /I/,
    ))!,
  ],
  find: (id) =>
    ask(
      "H",
      [
        [Tag.ClOrdID, id],
        [Tag.OrdStatusReqID, "one"],
        [Tag.Symbol, "BTC-USD"],
        [Tag.Side, "1"],
      ],
      /I/,
    ),
  amend: async (id) =>
    (await ask(
      "G",
      change("next", id, [
        [Tag.OrdType, "2"],
        [Tag.OrderQty, "0.4"],
        [Tag.Price, "100"],
      ]),
      /5/,
    ))!,
  cancel: (id) => ask("F", change("last", id), /4/),
};

const PROTOCOLS: Readonly<Record<string, Protocol>> = { json, binance, fix };
const NAMES = Object.keys(PROTOCOLS);

function endSession(): void {
  session?.cut();
  session = undefined;
}

async function idsInFeed(): Promise<string[]> {
  const { orders } = await (await venue.feed.subscribe({ channel: "orders", ...own }, ALICE)).next();
  return orders.map(({ clientOrderId }: Message) => clientOrderId);
}

/** Checks that a protocol knows Alice's only order by this id. */
async function expectKnown(protocol: Protocol, id: string): Promise<void> {
  expect([await protocol.list(), await idsInFeed(), await protocol.find(id)]).toEqual([[id], [id], id]);
  await protocol.place(id);
  expect(await openOrders()).toHaveLength(1);
  const current = await protocol.amend(id);
  expect(await openOrders()).toMatchObject([{ quantityLots: 40 }]);
  await protocol.cancel(current);
  expect(await openOrders()).toEqual([]);
}

const store = (ids: object): Promise<unknown> =>
  venue.feed.gateway.app.cluster.send(OPERATOR, "exchange.place-order", {
    ...own,
    marketId: 1,
    side: "buy",
    type: "limit",
    timeInForce: "goodTillCancelled",
    selfTradePrevention: "cancelNewest",
    postOnly: false,
    priceTicks: 100,
    quantityLots: 50,
    ...ids,
  });

// The exchange keeps an id taken after its order closes, so each pair has an exchange of its own.
describe.each(NAMES.flatMap((writer) => NAMES.map((reader) => [writer, reader])))(
  "placed by %s, read by %s",
  (writer, reader) => {
    beforeAll(async () => void (venue = await startEveryProtocol()));
    afterAll(() => venue.stop());
    afterEach(endSession);

    test.each([
      "0",
      "77",
      "007",
      "1798968422129000",
      "9007199254740991",
      "9007199254740992",
      "1.5",
      "bid-7f3a",
      "0b0e7f0c-5d0e-4a8e-9f55-6c1f3f1d2a77",
    ])("the id %s shows, finds, retries, amends and cancels its order", async (id) => {
      await PROTOCOLS[writer].place(id);
      endSession();
      await expectKnown(PROTOCOLS[reader], id);
    });
  },
);

describe.each(NAMES)("read by %s", (reader) => {
  const protocol = PROTOCOLS[reader];
  beforeAll(async () => void (venue = await startEveryProtocol()));
  afterAll(() => venue.stop());
  afterEach(endSession);

  test.each(["77", "9007199254740991"])("the number %s is the id, and not the name beside it", async (id) => {
    await store({ clientOrderId: id, clientOrderName: "grid" });
    await expectKnown(protocol, id);
  });

  test("an id with characters that Binance forbids in new orders finds its order", async () => {
    await store(storedIdOf("a#1"));
    await expectKnown(protocol, "a#1");
  });
});

describe("16 digits that an earlier release stored as a text", () => {
  const id = "1798968422129000";
  const clientOrderId = formerNumberOf(id)!;
  beforeEach(async () => {
    venue = await startEveryProtocol();
    await store({ clientOrderId, clientOrderName: id });
  });
  afterEach(() => {
    endSession();
    return venue.stop();
  });

  test.each(["binance", "fix"])("remain the id in %s, also of the closed order", async (name) => {
    await expectKnown(PROTOCOLS[name], id);
    endSession();
    expect(await PROTOCOLS[name].find(id)).toBe(id);
  });

  test("keep their number in the exchange's own API", async () => {
    expect([await json.list(), await json.find(clientOrderId)]).toEqual([[clientOrderId], clientOrderId]);
  });

  test("stay taken in FIX after their order has filled", async () => {
    await venue.feed.order(3, "sell", "100", "0.5");
    await fix.place(id);
    expect([session!.received.at(-1)!.get(Tag.OrdRejReason), await openOrders()]).toEqual(["6", []]);
  });
});
