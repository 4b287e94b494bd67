import { Table } from "@lockstep/cluster/history/table";
import type { RowRange, Table as Rows } from "@lockstep/domain/contract/projection";
import { keyNumberOf } from "@lockstep/domain/contract/values/personal";
import { DAY_US, MINUTE_US } from "@lockstep/domain/contract/values/wall-clock";
import { PeriodSums } from "@lockstep/domain/ticketing/books/period-sums";
import { BuyerIndex, type BuyerRow } from "@lockstep/domain/ticketing/orders/buyer-index";
import { matcherOf } from "@lockstep/domain/ticketing/orders/searchable";
import { MemoryHistoryStore } from "@lockstep/test-kit/memory/memory-history-store";
import * as fc from "fast-check";
import { expect, test } from "vitest";

/** Opens a table that counts the rows that its ranges yield. */
function counted<Row extends object>(): Rows<Row> & { readCount: number } {
  class Counted extends Table {
    readCount = 0;
    override *range(range: RowRange): ReturnType<Table["range"]> {
      for (const row of super.range(range)) {
        this.readCount++;
        yield row;
      }
    }
  }
  return new Counted("rows", new MemoryHistoryStore().rows) as never;
}

/** Each order has a key of its own number, which `erased` destroys. */
function buyers() {
  const [rows, texts, erased] = [counted<BuyerRow>(), new Map<string, string>(), new Set<number>()];
  const reveal = (token: string): string => (erased.has(keyNumberOf(token)!) ? "" : texts.get(token)!);
  const index = new BuyerIndex({ reveal }, rows);
  const set = (orderId: number, name: string, mail: string): void => {
    const tokenOf = (text: string): string => {
      const token = `~pii:${orderId}:${String(texts.size).padStart(38, "0")}`;
      texts.set(token, text);
      return token;
    };
    if (name === "") rows.delete([orderId]);
    else rows.set([orderId], { orderId, name: tokenOf(name), mail: tokenOf(mail) });
    index.changed(orderId);
  };
  const erase = (orderId: number): void => {
    erased.add(orderId);
    index.dropErased((number) => erased.has(number));
  };
  return { rows, index, reveal, set, erase };
}

test("a search finds what a scan of all buyers finds, between changes and erasures", async () => {
  const orderId = fc.oneof(
    fc.integer({ min: 1, max: 200 }),
    fc.integer({ min: 999_999_900, max: 999_999_999 }),
  );
  const text = fc.string({ unit: fc.constantFrom("a", "B", "ü", "ue", " ", "@", "王", "😀"), maxLength: 6 });
  const step = fc.record({
    orderId,
    name: text,
    mail: text,
    erases: fc.nat(9),
    search: text,
    before: orderId,
  });
  const holds = fc.property(fc.array(step, { maxLength: 60, size: "max" }), (steps) => {
    const { rows, index, reveal, set, erase } = buyers();
    for (const { orderId: changed, name, mail, erases, search, before } of steps) {
      if (erases === 0) erase(changed);
      else set(changed, name, mail);
      const all = Array.from(rows.range({ from: [0], to: [before], isReverse: true }), ({ value }) => value);
      const scanned = all.filter((row) => matcherOf(search)(`${reveal(row.name)} ${reveal(row.mail)}`));
      expect([...index.matching(search, before)]).toEqual(scanned.map((row) => row.orderId));
    }
  });
  await fc.assert(holds, { seed: 1, numRuns: 30 });
});

test("a search reads again only the orders beside a changed one, and an erasure leaves no text in the index", () => {
  const { rows, index, set, erase } = buyers();
  for (let orderId = 1; orderId <= 2_000; orderId++) {
    set(orderId, `Guest ${orderId}`, `g${orderId}@example.org`);
  }
  while (index.prepare());
  rows.readCount = 0;
  expect([...index.matching("g17@example.org")]).toEqual([17]);
  set(900, "Greta Lindqvist", "greta@example.org");
  expect([...index.matching("lindq")]).toEqual([900]);
  expect([...index.matching("nobody")]).toEqual([]);
  expect(rows.readCount).toBe(64);
  expect(Array.from(index.around(new Set([900])), ({ orderId }) => orderId)).toContain(900);

  const kept = (): string => JSON.stringify([...(Reflect.get(index, "blocks") as Map<number, object>)]);
  expect(kept()).toContain("lindqvist");
  erase(900);
  expect(kept()).not.toMatch(/greta|lindqvist/);
  expect([...index.matching("lindq")]).toEqual([]);
});

type Sale = { readonly way: number; readonly amount: number };

function sales(rows = counted<Sale>()) {
  const sums = counted<never>();
  const terms = { timeIndex: 1, groupBy: ["way"], sumOf: (row: Sale) => row } as const;
  return { rows, sums, book: new PeriodSums<Sale, Sale>({ table: () => sums }, "sums", rows, terms) };
}

test("the sums of any period are those of its rows, also if an earlier build has written some", async () => {
  const timeUs = fc
    .tuple(fc.nat(40), fc.constantFrom(0, 1, 15 * MINUTE_US - 1, 15 * MINUTE_US))
    .map(([nth, laterUs]) => (nth * DAY_US) / 8 + laterUs);
  const sale = fc.record({
    payee: fc.nat(1),
    timeUs,
    way: fc.nat(2),
    amount: fc.integer({ min: -99, max: 99 }),
  });
  const holds = fc.property(
    fc.array(sale),
    fc.array(sale),
    timeUs,
    timeUs,
    (earlier, later, fromUs, toUs) => {
      const { rows, book } = sales();
      for (const [at, { payee, timeUs: soldUs, ...row }] of [...earlier, ...later].entries()) {
        if (at < earlier.length) rows.set([payee, soldUs, at], row);
        else book.add([payee, soldUs, at], row);
      }
      const within = [...earlier, ...later].filter(
        (each) => each.payee === 1 && each.timeUs >= fromUs && each.timeUs < toUs,
      );
      const byWay = [...Map.groupBy(within, ({ way }) => way)].toSorted(([one], [other]) => one - other);
      expect(book.between([1], fromUs, toUs)).toEqual(
        byWay.map(([way, some]) => ({ way, amount: some.reduce((sum, { amount }) => sum + amount, 0) })),
      );
    },
  );
  await fc.assert(holds, { seed: 1, numRuns: 300 });
});

test("the total of a month in Kathmandu reads no single row", () => {
  const { rows, sums, book } = sales();
  for (let at = 0; at < 40 * 288; at++) book.add([1, at * 5 * MINUTE_US, at], { way: 1, amount: 1 });
  const fromUs = 2 * DAY_US - 345 * MINUTE_US;
  expect(book.between([1], fromUs, fromUs + 30 * DAY_US)).toEqual([{ way: 1, amount: 30 * 288 }]);
  expect([rows.readCount, sums.readCount]).toEqual([0, 29 + 96]);
});
