import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { readBankFile } from "../payments/bank/bank-file.ts";
import { paymentsIn, referenceOf } from "../payments/bank/transfer-reference.ts";
import { amountIn } from "../payments/bank/written-amount.ts";

test("a reference is found as people and banks write it, and a mistyped one is not", () => {
  const reference = referenceOf("17");
  expect(reference).toMatch(/^RF\d\d 0000 0000 17$/);
  for (const text of [
    reference,
    reference.replaceAll(" ", ""),
    `class 7b, ${reference.toLowerCase()}, thanks`,
  ]) {
    expect(paymentsIn(text)).toEqual(["17"]);
  }
  expect(paymentsIn(reference.replace("17", "71"))).toEqual([]);
  expect(paymentsIn(`${reference}5`)).toEqual([]);
  expect(paymentsIn(`${reference} and ${referenceOf("18")}`)).toEqual(["17", "18"]);
});

test("a reference has the check digits of ISO 11649", () => {
  expect(referenceOf("17")).toBe("RF30 0000 0000 17");
  // The letters count as numbers, A as 10, and the whole is 1 modulo 97.
  const [, check, number] = /^RF(\d\d)(\d+)$/.exec(referenceOf("4711").replaceAll(" ", ""))!;
  expect(BigInt(`${number}2715${check}`) % 97n).toBe(1n);
});

test.each([
  ["1.234,50", 2, 123_450],
  ["1,234.50 EUR", 2, 123_450],
  ["1'234.50", 2, 123_450],
  ["1 234,5", 2, 123_450],
  ["+45,00 €", 2, 4_500],
  ["45.00-", 2, -4_500],
  ["(45.00)", 2, -4_500],
  ["1,234", 2, 123_400],
  ["1.234.567", 2, 123_456_700],
  ["1,234", 3, 1_234],
  ["1500", 0, 1_500],
  ["12.3456", 2, undefined],
  ["1.23.4", 2, undefined],
  ["forty", 2, undefined],
  ["", 2, undefined],
])("the amount %j in a currency with %i decimals is %j", (text, decimals, amount) => {
  expect(amountIn(text, decimals)).toBe(amount);
});

const GERMAN = [
  "Umsätze Girokonto;Zeitraum: 30 Tage",
  "Kontostand:;9.999,00 EUR",
  "",
  '"Buchungstag";"Valuta";"Auftraggeber/Empfänger";"Verwendungszweck";"Betrag";"Währung"',
  '"04.01.2027";"04.01.2027";"Schule am Fluß";"RF30 0000 0000 17 ""Klasse 7b""";"1.234,50";"EUR"',
  '"04.01.2027";"04.01.2027";"Druckerei";"Plakate";"-80,00";"EUR"',
].join("\r\n");

test.each([
  ["UTF-8", Buffer.from(GERMAN)],
  ["the encoding of Windows", Buffer.from(GERMAN, "latin1")],
  ["UTF-16", Buffer.from(`\uFEFF${GERMAN}`, "utf16le")],
  ["a packed file", gzipSync(GERMAN)],
])("a table with a preamble, semicolons and decimal commas is read in %s", (_, bytes) => {
  expect(readBankFile(bytes)).toEqual([
    {
      id: expect.stringMatching(/^bank [0-9a-f]{32}$/) as string,
      bookedOn: "04.01.2027",
      amount: "1.234,50",
      currency: "EUR",
      payer: "Schule am Fluß",
      text: expect.stringContaining('RF30 0000 0000 17 "Klasse 7b"') as string,
    },
  ]);
});

test("a table with columns for money in and out has the money that came in", () => {
  const table =
    "Date,Description,Debit,Credit,Balance\n2027-01-04,Posters,80.00,,1\n2027-01-05,RF45,,45.00,46\n";
  expect(readBankFile(Buffer.from(table))).toMatchObject([{ bookedOn: "2027-01-05", amount: "45.00" }]);
});

test("two equal transfers of one day are two entries, also when the file is read again", () => {
  const line = "2027-01-04,Ann Lee,45.00";
  const ids = readBankFile(Buffer.from(`Date,Name,Amount\n${line}\n${line}\n`)).map(({ id }) => id);
  expect(new Set(ids).size).toBe(2);
  expect(readBankFile(Buffer.from(`Date,Name,Amount\r\n${line}\r\n${line}\r\n`)).map(({ id }) => id)).toEqual(
    ids,
  );
});

const entry = (indicator: string, state: string, details: string): string =>
  `<Ntry><Amt Ccy="EUR">75.00</Amt><CdtDbtInd>${indicator}</CdtDbtInd><Sts>${state}</Sts>
  <BookgDt><Dt>2027-01-04</Dt></BookgDt><AcctSvcrRef>A1</AcctSvcrRef><NtryDtls>${details}</NtryDtls></Ntry>`;
const transfer = (amount: string, purpose: string): string =>
  `<TxDtls>${amount}<RltdPties><Dbtr><Pty><Nm>Riverside &amp; Sons</Nm></Pty></Dbtr></RltdPties><RmtInf>${purpose}</RmtInf></TxDtls>`;
const statement = (...entries: string[]): Buffer =>
  Buffer.from(`<?xml version="1.0" encoding="UTF-8"?><n:Document xmlns:n="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08">
  <n:BkToCstmrStmt><n:Stmt>${entries.join("").replaceAll(/<(\/?)(?=\w)/g, "<$1n:")}</n:Stmt></n:BkToCstmrStmt></n:Document>`);

test("a CAMT.053 statement has booked credits, each transfer of a collective entry by itself", () => {
  const [one, two] = ["<Amt Ccy='EUR'>45.00</Amt>", "<Amt Ccy='EUR'>30.00</Amt>"];
  const structured = "<Strd><CdtrRefInf><Ref>RF300000000017</Ref></CdtrRefInf></Strd>";
  const file = statement(
    entry(
      "CRDT",
      "<Cd>BOOK</Cd>",
      transfer(one, structured) + transfer(two, "<Ustrd>RF45 </Ustrd><Ustrd>7b</Ustrd>"),
    ),
    entry("CRDT", "BOOK", transfer("", "<Ustrd>alone</Ustrd>")),
    entry("CRDT", "PDNG", transfer("", "<Ustrd>pending</Ustrd>")),
    entry("DBIT", "BOOK", transfer("", "<Ustrd>rent</Ustrd>")),
  );
  expect(readBankFile(file).map(({ amount, payer, text }) => [amount, payer, text])).toEqual([
    ["45.00", "Riverside & Sons", "RF300000000017"],
    ["30.00", "Riverside & Sons", "RF45 7b"],
    ["75.00", "Riverside & Sons", "alone"],
  ]);
});

test.each([
  ["<Document><BkToCstmrAcctRpt/></Document>", /ask the bank for CAMT.053/],
  ["<Document><Stmt>", /not a complete XML file/],
  ["Date;Text\n1;2", /no column with amounts/],
  ["", /is empty/],
])("%j is refused with the cause", (text, problem) => {
  expect(() => readBankFile(Buffer.from(text))).toThrow(problem);
});
