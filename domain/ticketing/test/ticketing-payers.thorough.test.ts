import { afterEach, expect, test, vi } from "vitest";
import { Payouts } from "../ledger/payouts.ts";
import { ReceiptBook } from "../books/receipt-book.ts";
import { LedgerBook } from "../ledger/ledger-book.ts";
import { PayersSeason } from "./ticketing-payers.ts";

const seedCount = Number(process.env["LEDGER_SEEDS"] ?? 12);
const play = (): PayersSeason[] =>
  Array.from({ length: seedCount }, (_, at) => new PayersSeason(at + 1).play());
const original = <Owner, Name extends keyof Owner>(owner: Owner, name: Name): Owner[Name] => owner[name];

afterEach(() => void vi.restoreAllMocks());

test(
  "with every method, each payer gets back what she paid, and every report equals the ledger",
  { timeout: 10_000 * seedCount },
  () => {
    const seasons = play();
    expect(seasons[0].stepNames.filter((name) => !seasons.some(({ seen }) => seen.has(name)))).toEqual([]);
  },
);

test("the seasons notice refunds that go to an order's first payer", () => {
  const add = original(LedgerBook.prototype, "add");
  vi.spyOn(LedgerBook.prototype, "add").mockImplementation(function (this: LedgerBook, payment) {
    const first = this.of(payment.orderId).find(({ iban }) => iban !== "");
    return add.call(this, { ...payment, ...(first && { iban: first.iban }) });
  });
  expect(play).toThrow("each payer gets back what she paid");
});

test("the seasons notice a payout that a recorded transfer funds", () => {
  vi.spyOn(Payouts.prototype, "restsOnClaim").mockReturnValue(false);
  expect(play).toThrow(/each payer gets back what she paid|every report equals the ledger/);
});

test("the seasons notice a report that counts a refund by the method of its payment", () => {
  const change = original(ReceiptBook.prototype, "paymentMethodChanged");
  vi.spyOn(ReceiptBook.prototype, "paymentMethodChanged").mockImplementation(function (
    this: ReceiptBook,
    show,
    ...rest
  ) {
    const { cashReceipts, cardReceipts } = show;
    change.call(this, show, ...rest);
    Object.assign(show, { cashReceipts, cardReceipts });
  });
  expect(play).toThrow("less its receipts");
});
