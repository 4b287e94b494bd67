import { expect, test } from "vitest";
import { REPORT_BYTES_MAX } from "@lockstep/domain/access/fix-sessions";
import { type Field, writeMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { Envelope } from "../session/envelope.ts";
import { referencesIn } from "../session/event-references.ts";
import { ReportJournal } from "../session/report-journal.ts";
import type { KeptReport } from "../session/session-log.ts";

/** Returns a function that makes one record, with the first report of an order. */
function begun(): (nowMs: number, orderId: number, isOpen: boolean) => KeptReport[] {
  const journal = new ReportJournal(new Envelope([[Tag.SenderCompID, "LOCKSTEP"]]), true);
  return (nowMs, orderId, isOpen) => {
    journal.begin(nowMs, 0, false);
    const reference = { accountId: 2, place: `${orderId}.0`, note: "x".repeat(70) };
    const message = { type: "8", number: orderId, timeMs: nowMs, body: "" };
    journal.add(message, { orderId: String(orderId), isOpen, isFirst: true, reference });
    return journal.take();
  };
}

const storedIn = (entries: readonly KeptReport[]): string[] =>
  entries.filter(({ number }) => number === 0).map(({ orderId }) => orderId);

test("an open order's state is stored after ten minutes, and until then references lead back to its first report", () => {
  const record = begun();
  record(5_000, 1, true);
  const [young, old] = [record(604_000, 2, false), record(606_000, 3, false)];
  expect([young, old].map(storedIn)).toEqual([[], ["1"]]);
  expect([young, old].map((entries) => referencesIn(entries)[0]!.sinceMs)).toEqual([5_000, 606_000]);
});

test("in a busy session it is stored before the log may drop that report, even within a second", () => {
  const record = begun();
  let bytes = 0;
  for (let orderId = 1; orderId < 10_000; orderId++) {
    const entries = record(0, orderId, orderId === 1);
    if (storedIn(entries).length > 0) break;
    bytes += entries[0]!.text.length;
  }
  expect(Math.round(bytes / 1_024)).toBe(128);
});

test("a report adopted from another gateway is stored without its custom fields if it exceeds an entry of the log", () => {
  const journal = new ReportJournal(new Envelope([[Tag.SenderCompID, "LOCKSTEP"]]), true);
  const fields: Field[] = [
    [Tag.MsgType, "8"],
    [Tag.OrderID, "1"],
  ];
  journal.adopt("1", writeMessage([...fields, [Tag.CustomFields, "x".repeat(REPORT_BYTES_MAX)]]), 0);
  journal.begin(0, 0, true);
  expect(journal.take().map(({ text }) => text)).toEqual([writeMessage(fields)]);
});
