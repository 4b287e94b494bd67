import { SelfTradePrevention, Side } from "@lockstep/domain/exchange/exchange-messages";
import type { FixMessage } from "@lockstep/fix/codec/message";
import { application } from "@lockstep/test-kit/application";
import { expect, test } from "vitest";
import { canFill, match } from "../book-model/book-matching.ts";
import { added, EMPTY_BOOK, type RestingOrder } from "../book-model/book-orders.ts";
import { refusal } from "../cli/refusal.ts";
import { machineOf, stoppingCore } from "../cli/replay.ts";
import { readMoment, writeMoment } from "../exchange/moments.ts";
import { checkAge, isStale } from "../fix/orders.ts";
import { assemblyFolder, coreScripts } from "../javascript-core/core-scripts.ts";
import { programOf } from "../javascript-core/runtime.ts";

test("the book model matches at the maker's price", () => {
  const maker: RestingOrder = {
    orderId: 1,
    clientOrderId: 0,
    accountId: 1,
    side: Side.Sell,
    priceTicks: 10,
    executedLots: 0,
    remainingLots: 5,
    postOnly: false,
    selfTradePrevention: SelfTradePrevention.None,
    expiresAtUs: 0,
  };
  const taker = { ...maker, accountId: 2, side: Side.Buy, remainingLots: 3 };
  const book = added(EMPTY_BOOK, maker);
  expect(canFill(book, taker, 9)).toBe(false);
  expect(match(book, taker, 11)).toMatchObject({
    notionalTicks: 30,
    book: { offers: [{ remainingLots: 2 }] },
  });
});

test("a moment is read with its zone, and written in UTC", () => {
  expect(writeMoment(readMoment("2026-01-31T09:30+01:00"), true)).toBe("2026-01-31 08:30:00");
  expect(() => readMoment("2026-02-30")).toThrow("2026-02-30");
});

test("a repeated FIX request is stale after five minutes", () => {
  const repeated = { is: () => true, get: () => "19700101-00:00:01" } as unknown as FixMessage;
  expect(isStale(repeated, 301_000)).toBe(false);
  expect(() => checkAge(repeated, 301_001)).toThrow("older than 5 minutes");
});

test("the CLI's functions make a state machine, note a break point, and word a refusal", () => {
  expect(machineOf(application, 1).appliedPosition).toBe(0);
  const point = { position: 2, protocols: [], stops: [] };
  expect([1, 2].map(stoppingCore(point))).toEqual([false, true]);
  expect(point.stops).toEqual(["core"]);
  expect(refusal({ error: { code: "NO", message: "never" } }).message).toBe("NO: never");
});

test("the JavaScript core starts, and reads its records from the memory", async () => {
  const buffer = new Int32Array(1_024).fill(8).buffer;
  const { modules } = programOf(
    await coreScripts(),
    assemblyFolder,
  )({ buffer, imports: {}, isAtBreakPoint: () => false });
  expect((modules["memory.ts"] as { turn(): { position: bigint } }).turn().position).toBe(0x8_0000_0008n);
});
