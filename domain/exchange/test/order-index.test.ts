import { expect, test } from "vitest";
import { History, LAST_STEP } from "@lockstep/cluster/history/history";
import { OutputBuffer, RecordStamp } from "@lockstep/cluster/state-machine/tables/outputs";
import { historyOf } from "@lockstep/host/application";
import { MemoryHistoryStore } from "@lockstep/test-kit/memory/memory-history-store";
import { accountsContract } from "../../accounts/accounts-contract.ts";
import { accountsCodecs } from "../../accounts/accounts-messages.ts";
import { Role } from "../../contract/context.ts";
import { MessageBuffer } from "../../contract/message-buffer.ts";
import type { Projection } from "../../contract/projection.ts";
import { type MessageCodec, protocol } from "../../contract/protocol.ts";
import { exchangeContract } from "../exchange-contract.ts";
import { exchangeHistory } from "../exchange-history.ts";
import { exchangeHistoryCodecs } from "../exchange-history-messages.ts";
import { exchangeCodecs, OrderStatus, RejectionCode } from "../exchange-messages.ts";
import { Kind, OrderIndex } from "../history/order-index.ts";

type Row = Record<string, number>;

const codecs = new Map<string, MessageCodec>(
  [...exchangeCodecs, ...exchangeHistoryCodecs].map((codec) => [codec.name, codec]),
);
const accountId = 7;
const [QUIET, BUSY] = [1, 2];
const TERMS = { side: 0, type: 0, timeInForce: 0, selfTradePrevention: 0, postOnly: false };
const REJECTED = 65_535;

/** A history that takes the events of one account's orders, each at a position and in a millisecond of its own. */
class Past {
  readonly store = new MemoryHistoryStore();
  history!: History;
  position = 0;
  private readonly records = new OutputBuffer(new RecordStamp());

  constructor(projections: readonly Projection[] = [exchangeHistory]) {
    this.restart(projections);
    for (const marketId of [QUIET, BUSY]) {
      const assets = { baseAssetId: 1, quoteAssetId: 2, feeAccountId: 1, lotSize: 1 };
      this.publish("MarketAdded", { marketId, symbol: `M${marketId}`, ...assets });
    }
  }

  restart(projections: readonly Projection[] = [exchangeHistory]): void {
    this.history?.commit();
    const protocols = [
      protocol(accountsContract, accountsCodecs),
      protocol(exchangeContract, exchangeCodecs),
    ];
    this.history = new History(this.store, historyOf({ protocols, projections }), (error) => {
      throw error;
    });
  }

  /** Its client's id is 1,000,000 higher. */
  accept(orderId: number, marketId: number = BUSY): void {
    this.ofOrder("OrderAccepted", orderId, marketId, { ...TERMS, priceTicks: 100, quantityLots: 2 });
  }

  amend(orderId: number, priceTicks: number, marketId: number = BUSY): void {
    const terms = { priceTicks, quantityLots: 2, remainingLots: 2, keptPriority: false, executedLots: 0 };
    this.ofOrder("OrderAmended", orderId, marketId, terms);
  }

  fill(orderId: number, remainingLots: number, marketId: number = BUSY): void {
    const trade = {
      tradeId: this.position,
      priceTicks: 100,
      quantityLots: 1,
      quoteAmount: 100,
      feeAmount: 1,
    };
    this.ofOrder("OrderFilled", orderId, marketId, {
      ...trade,
      remainingLots,
      side: 0,
      liquidity: 0,
      timeUs: 0,
    });
  }

  /** Places and cancels orders in the busy market. */
  churn(count: number): void {
    for (let nth = 0; nth < count; nth++) {
      const orderId = 100 + this.position;
      this.accept(orderId);
      this.ofOrder("OrderCancelled", orderId, BUSY, { cancelledLots: 2, reason: 0 });
      if (nth % 5_000 === 4_999) this.history.commit();
    }
  }

  /** @returns the reply's fields, or the code of a rejection */
  ask(name: string, replyName: string, fields: object): Record<string, unknown> | number {
    const query = new MessageBuffer();
    codecs.get(name)!.encode({ accountId, ...fields }, query);
    const { buffer, byteOffset } = this.history.query(query.message(), 1, Role.Operator, 0);
    const view = new DataView(buffer, byteOffset);
    if (view.getUint16(2, true) === REJECTED) return view.getUint16(8, true);
    return codecs.get(replyName)!.decode(view, 0) as Record<string, unknown>;
  }

  order(id: object): Record<string, unknown> | number {
    return this.ask("Order", "OrderState", id);
  }

  /** Reads all pages. */
  rows(name: string, replyName: string, fields: object): Row[] {
    const rows: Row[] = [];
    let cursor: unknown;
    do {
      const page = this.ask(name, replyName, { ...fields, cursor }) as Record<string, unknown>;
      rows.push(...(Object.values(page).find(Array.isArray) as Row[]));
      cursor = page["cursor"];
    } while (cursor !== undefined);
    return rows;
  }

  private ofOrder(name: string, orderId: number, marketId: number, fields: object): void {
    this.publish(name, { accountId, marketId, orderId, clientOrderId: orderId + 1_000_000, ...fields });
  }

  private publish(name: string, fields: object): void {
    const { history, records } = this;
    const position = ++this.position;
    records.clear();
    records.stamp.at(position);
    codecs.get(name)!.encode(fields, records);
    const stretch = { records: records.bytes.slice(0, records.end), times: [position, 1_000 * position] };
    history.take({ after: history.cursor, through: { position, step: LAST_STEP }, ...stretch });
  }
}

/** Order 1 is placed, amended and filled in the quiet market, with many other events between. */
function withQuietOrder(past: Past, churnCount: number): Past {
  past.accept(1, QUIET);
  past.churn(churnCount);
  past.amend(1, 101, QUIET);
  past.fill(1, 1, QUIET);
  past.churn(churnCount);
  past.fill(1, 0, QUIET);
  past.churn(churnCount);
  return past;
}

const FILLED = { orderId: 1, status: OrderStatus.Filled, priceTicks: 101, executedLots: 2, feeAmount: 2 };
const countOf = (events: Iterable<unknown>): number => [...events].length;

test("an order is found by either id, from a few of the events that have followed", () => {
  const past = withQuietOrder(new Past(), 8_000);
  expect(past.order({ orderId: 1 })).toMatchObject(FILLED);
  expect(past.order({ clientOrderId: 1_000_001 })).toMatchObject(FILLED);
  expect(past.order({ orderId: 2 })).toBe(RejectionCode.UnknownOrder);

  const index = new OrderIndex(past.history);
  expect(countOf(index.ofOrders(accountId, [1], "last").oldest(accountId))).toBeLessThan(4 * 1_024);
  expect(countOf(index.closingsOf(accountId, 1_000_002).newest(accountId))).toBeLessThan(1_024);
  expect(countOf(index.ofKind(accountId, Kind.Fill, QUIET).newest(accountId))).toBeLessThan(3 * 1_024);
  expect(countOf(index.ofKind(accountId, Kind.Fill, BUSY).newest(accountId))).toBeLessThan(1_024);
});

test("pages have each row once, in both directions and across restarts", () => {
  const past = new Past();
  const orderIds = Array.from({ length: 40 }, (_, nth) => nth + 1);
  for (const orderId of orderIds) {
    past.accept(orderId, QUIET);
    past.churn((orderId * 389) % 700);
    past.fill(orderId, 0, QUIET);
    if (orderId % 9 === 0) past.restart();
  }
  const idsOf = (name: string, reply: string, fields: object = {}): number[] =>
    past.rows(name, reply, { marketId: QUIET, pageSize: 3, ...fields }).map(({ orderId }) => orderId);
  expect(idsOf("Fills", "FillList")).toEqual(orderIds.toReversed());
  expect(idsOf("ClosedOrders", "ClosedOrderList")).toEqual(orderIds.toReversed());
  expect(idsOf("PlacedOrders", "PlacedOrderList")).toEqual(orderIds.toReversed());
  expect(idsOf("PlacedOrders", "PlacedOrderList", { fromUs: 0 })).toEqual(orderIds);
  const busy = past.rows("ClosedOrders", "ClosedOrderList", { marketId: BUSY, pageSize: 1_000 });
  expect(busy.filter(({ quantityLots }) => quantityLots === 2)).toHaveLength((past.position - 82) / 2);
});

test("an order that is amended all the time is followed by its last amendment", () => {
  const past = new Past();
  past.accept(1);
  for (let priceTicks = 1; priceTicks <= 10_000; priceTicks++) past.amend(1, priceTicks);
  past.churn(1_000);
  const [order] = past.rows("PlacedOrders", "PlacedOrderList", { marketId: BUSY, fromUs: 0, toUs: 4_000 });
  expect(order).toMatchObject({ orderId: 1, priceTicks: 10_000 });
  const index = new OrderIndex(past.history);
  expect(countOf(index.ofOrders(accountId, [1], "last").oldest(accountId))).toBeLessThan(3 * 1_024);
  expect(past.rows("OrderTerms", "OrderTermsList", { orderId: 1, pageSize: 1_000 })).toHaveLength(10_001);
});

test("rows from before the index answer without it, until the account's next block has it catch up", () => {
  const withoutIndex: Projection = {
    ...exchangeHistory,
    open(history) {
      const opened = exchangeHistory.open(history);
      return { ...opened, handlers: opened.handlers.slice(new OrderIndex(history).handlers().length) };
    },
  };
  const past = withQuietOrder(new Past([withoutIndex]), 2_000);
  past.restart();
  const readCount = (): number =>
    countOf(new OrderIndex(past.history).closingsOf(accountId, 5).newest(accountId));
  expect(readCount()).toBeGreaterThan(12_000);
  expect(past.order({ clientOrderId: 1_000_001 })).toMatchObject(FILLED);
  past.churn(512);
  expect(readCount()).toBeLessThan(1_024);
  expect(past.order({ clientOrderId: 1_000_001 })).toMatchObject(FILLED);
});

test("the index shrinks with the history, and an order whose beginning is gone is closed, not unknown", async () => {
  const past = withQuietOrder(new Past(), 5_000);
  const indexBytes = (): number =>
    Iterator.from(past.store.rows.range({ from: ["order-ids"], to: ["order-ids", Infinity] })).reduce(
      (sum, { value }) => sum + (value as { entries: Uint8Array }).entries.length,
      0,
    );
  past.history.commit();
  const before = indexBytes();
  await past.history.forgetBefore(15_000_000, () => Promise.resolve());
  expect(indexBytes()).toBeLessThan(0.6 * before);
  expect(past.order({ orderId: 1 })).toBe(RejectionCode.OrderClosed);
  past.churn(3_000);
  expect(past.order({ orderId: 100 + past.position - 6_000 })).toMatchObject({
    status: OrderStatus.Cancelled,
  });
});
