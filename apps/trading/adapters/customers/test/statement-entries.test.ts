import { expect, test } from "vitest";
import type { StatementUpload, UploadedStatement } from "../api.ts";
import { readEntries } from "../routes/statement-entries.ts";

import { depositReference } from "../service/references.ts";
import { BankAccount, CUSTOMER_IBAN, FORMATS, VENUE_IBAN } from "../testing/bank-account.ts";

const account = { assetId: 1, code: "EUR", decimals: 2, iban: VENUE_IBAN };
const read = (text: string, more: Partial<StatementUpload> = {}): UploadedStatement =>
  readEntries({
    account,
    // @before customers 2
    hasJournal: true,
    nowUs: Date.UTC(2027, 5) * 1_000,
    upload: { assetId: 1, file: Buffer.from(text).toString("base64"), ...more },
  });
const csv = (date: string, text = "rent"): string => `Date,Description,Amount\n"${date}",${text},12.50\n`;

const bank = new BankAccount();
bank.day = "2027-01-04";
bank.book(5_000, depositReference(7));
bank.takeBack(bank.book(5_000, depositReference(7)));
bank.takeBack(bank.book(-900, "WD0000000017 Withdrawal"));
bank.book(-6_000, "Account fee");

test("all formats give the same entries, with their directions", () => {
  const [camt, ...others] = FORMATS.map((format) =>
    read(bank.statement(format))
      .entries.map((each) => ({ ...each, bankId: 0 }))
      .toSorted((one, next) => one.amount - next.amount),
  );
  expect(
    camt!.map(({ amount, accountId, withdrawalId, occurrence }) => [
      amount,
      accountId ?? withdrawalId,
      occurrence,
    ]),
  ).toEqual([
    [-6_000, undefined, 1],
    [-5_000, 7, 1],
    [-900, "17", 1],
    [900, "17", 1],
    [5_000, 7, 1],
    [5_000, 7, 2],
  ]);
  expect(others).toEqual([camt, camt]);
});

test.each(["camt", "mt940"] as const)(
  "%s gives the closing balance, and must be of the right account",
  (format) => {
    const file = bank.statement(format);
    expect(read(file).balances).toEqual([{ assetId: 1, day: "2027-01-04", balance: -1_000 }]);
    expect(read(file.replace(VENUE_IBAN, CUSTOMER_IBAN)).problem).toMatch(/is of NL91/);
    expect(read(file.replaceAll("EUR", "CHF")).problem).toMatch(/is in CHF/);
  },
);

test.each([
  "2027-01-14",
  "2027/1/14",
  "20270114",
  "2027-01-14 09:30:00",
  "14.1.27",
  "14/01/2027",
  "01/14/2027",
  "14 Jan 2027",
  "January 14, 2027",
])("the date %s is read", (date) => {
  expect(read(csv(date)).entries).toMatchObject([{ day: "2027-01-14", amount: 1_250 }]);
});

test("a date that is ambiguous, impossible or too old stops the file", () => {
  expect(read(csv("04/01/2027")).problem).toMatch(/Choose the date order/);
  expect(read(csv("04/01/2027"), { dateOrder: "monthFirst" }).entries).toMatchObject([{ day: "2027-04-01" }]);
  for (const date of ["30.02.2027", "2025-01-14"]) {
    expect(read(csv(date)).problem).toMatch(/line 2: .* is not a booking date/);
  }
});

test("a mistyped reference, or two, name no account", () => {
  const texts = [
    depositReference(7).toLowerCase().replaceAll(" ", ""),
    depositReference(7).replace(/7$/, "8"),
    `${depositReference(7)} and ${depositReference(8)}`,
  ];
  expect(texts.map((text) => read(csv("2027-01-14", text)).entries[0]!.accountId)).toEqual([
    7,
    undefined,
    undefined,
  ]);
});

test.each([
  ["37040044/0532013000EUR", true],
  [`${VENUE_IBAN}EUR`, true],
  ["10010010/0999888777", false],
  [CUSTOMER_IBAN, false],
])("a statement of the account %s is read: %s", (name, isRead) => {
  const files = [
    bank.statement("mt940").replace(VENUE_IBAN, name),
    `Auftragskonto;Buchungstag;Verwendungszweck;Betrag\n${name};04.01.2027;Miete;12,50`,
  ];
  expect(files.map((file) => read(file).problem === undefined)).toEqual([isRead, isRead]);
});
