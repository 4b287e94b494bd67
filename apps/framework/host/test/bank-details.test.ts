import { gzipSync } from "node:zlib";
import AdmZip from "adm-zip";
import { expect, test } from "vitest";
import { exactText, movementOf } from "../features/bank/balances.ts";
import { readStatement, type Statement } from "../features/bank/bank-file.ts";
import { asReleased } from "../features/bank/fingerprints/released-line.ts";
import { paymentsIn } from "../features/bank/transfer-reference.ts";
import { filesIn } from "../node/files/text-file.ts";

const IBAN = "NL91ABNA0417164300";
const read = (file: string | Buffer): Statement => readStatement({ bytes: Buffer.from(file), layouts: {} });
const mt940 = (information: string, entry: string = "270104C75,00NTRFNONREF"): string =>
  [
    ":20:1",
    ":25:123456",
    ":60F:C270103EUR0,",
    `:61:${entry}`,
    `:86:${information}`,
    ":62F:C270104EUR75,",
    "",
  ].join("\n");
const camt = (details: string, head: string = ""): string =>
  `<Document><BkToCstmrStmt><Stmt><Ntry><Amt Ccy="EUR">75</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts>${head}<NtryDtls>${details}</NtryDtls></Ntry></Stmt></BkToCstmrStmt></Document>`;
const batch = (count: number, ...amounts: number[]): string =>
  `<Btch><NbOfTxs>${count}</NbOfTxs></Btch>${amounts.map((each) => `<TxDtls><Amt Ccy="EUR">${each}</Amt></TxDtls>`).join("")}`;

function zipOf(...files: (string | Buffer)[]): Buffer {
  const zip = new AdmZip();
  for (const [at, file] of files.entries()) zip.addFile(`${at}`, Buffer.from(file));
  return zip.toBuffer();
}

test.each([
  "C75,00NOV NONREF",
  "C75, NTRFNONREF",
  "CR000000000075,000N051",
  "C75NMSCA/B",
  "0104C75,0NIC MARF",
])("field 61 may end with %j", (entry) => {
  expect(read(mt940("Gift", `270104${entry}//B-7`)).lines).toMatchObject([
    { kind: "incoming", decimal: "75", references: { entry: "B-7" } },
  ]);
});

test.each([
  `166?00GUTSCHRIFT?20EREF+7?21SVWZ+Row /AB/ 2?22027?31${IBAN}?32Ann ?33Lee`,
  `020~00TRANSFER~20Row /AB/ 2027~32Ann Lee~38${IBAN}`,
  `/EREF/7//CNTP/${IBAN}/ABNANL2A/Ann Lee///REMI/USTD//Row /AB/ 2027/`,
  `/BENM//NAME/Venue/ORDP//NAME/Ann Lee/IBAN/${IBAN}/REMI/Row /AB/ 2027/ISDT/2027-01-04`,
  `SEPA OVERBOEKING IBAN: ${IBAN} NAAM: Ann Lee BETALINGSKENM.: 7 OMSCHRIJVING: Row /AB/ 2027`,
])("party and purpose are read from %j, however its lines end", (information) => {
  for (const lineEnd of ["", "\n", "   \n", "\n:86:"]) {
    expect(read(mt940(information.match(/.{1,65}/g)!.join(lineEnd))).lines).toMatchObject([
      { payer: "Ann Lee", iban: IBAN, purpose: "Row /AB/ 2027" },
    ]);
  }
});

test("a divided reference is found outside the purpose too", () => {
  expect(paymentsIn(read(mt940("166?20RF300000?210000\n17?22SVWZ+Tickets")).lines[0]!.text)).toEqual(["17"]);
});

test("joined MT940 files are read, and an MT942 report has only pending entries", () => {
  const report = ":20:2\n:25:123456\n:34F:EUR0,\n:61:270105C5,NTRFNONREF\n:90C:1EUR5,\n-\n";
  expect(read(`${report}${mt940("a")}\u001A${mt940("b")}`)).toMatchObject({
    accounts: [{ format: "MT942" }, { format: "MT940" }, { format: "MT940" }],
    lines: [{ statement: 1 }, { statement: 2 }, { statement: 0, kind: "pending", isCredit: true }],
  });
});

test.each([
  [
    "charges",
    camt(batch(2, 50, 27), '<Chrgs><Amt Ccy="EUR">2</Amt></Chrgs>'),
    "incoming 50.00, incoming 27.00, outgoing -2.00",
  ],
  ["some details", camt(batch(3, 50)), "incoming 50.00, collective 25.00"],
  ["details that contradict it", camt(batch(2, 500, 500)), "collective 75.00"],
  ["one detail for the whole", camt(batch(2, 75)), "collective 75.00"],
  ["no count", camt("<Btch><MsgId>7</MsgId></Btch>").replace("CRDT", "DBIT"), "collective -75.00"],
])("the lines of a batch with %s sum to its total", (_, file, expected) => {
  expect(
    read(file)
      .lines.map((line) => `${line.kind} ${exactText(movementOf(line))}`)
      .join(", "),
  ).toBe(expected);
});

test("statements and batches are numbered through all files of an upload", () => {
  const file = camt(batch(2, 50, 25));
  expect(
    read(zipOf(file, zipOf(gzipSync(file)))).lines.map((line) =>
      [line.statement, line.batch!.booking].join(),
    ),
  ).toEqual(["0,0", "0,0", "1,2", "1,2"]);
});

test.each([
  [
    mt940("/NAME/Ann/REMI/Row /AB/ 7"),
    { purpose: "Row ", text: "Row  | /NAME/Ann/REMI/Row /AB/ 7 | NONREF | " },
  ],
  [mt940("159?20EREF+7?21SVWZ+Back"), { kind: "incoming", purpose: "EREF+7SVWZ+Back", occurrence: 1 }],
  [camt(batch(2)).replace("CRDT", "DBIT"), { kind: "outgoing" }],
  [camt("<TxDtls><Refs><EndToEndId>E7</EndToEndId></Refs></TxDtls>"), { purpose: "E7" }],
  [`Date,Counterparty,Name,Amount\n2027-01-04,${IBAN},Ann,+5`, { payer: IBAN }],
])("a line keeps the values that stored fingerprints were made of (%#)", (file, former) => {
  const [line] = read(file).lines;
  expect(line).not.toMatchObject(former);
  expect(asReleased(line!)).toMatchObject(former);
});

test.each([
  ["CREDIT AMT", undefined],
  ["AMOUNT (NET)", undefined],
  ["AMOUNT USD NET", "USD"],
  ["amount_chf", "CHF"],
  ["Amount €", "EUR"],
])("the column %s has the currency %s", (name, currency) => {
  expect(read(`DATE,${name}\n2027-01-04,5.00`).lines).toMatchObject([{ currency }]);
});

test("a table names the other party in both directions, and never the account holder", () => {
  const payersIn = (file: string): string[] => read(file).lines.map(({ payer }) => payer);
  expect(payersIn("Date,Payer,Payee,Amount\n2027-01-04,Ann,Venue,5\n2027-01-04,Venue,Bob,-5")).toEqual([
    "Ann",
    "Bob",
  ]);
  expect(payersIn("Datum,Naam,Naam tegenpartij,Bedrag\n2027-01-04,Venue,,-5")).toEqual([""]);
});

test("row numbers are no references", () => {
  const referencesFor = (...ids: number[]): unknown[] =>
    read(`ID,Date,Amount\n${ids.map((id) => `${id},2027-01-04,5\n`).join("")}`).lines.map(
      ({ references }) => references.entry,
    );
  expect(referencesFor(2, 1)).toEqual([undefined, undefined]);
  expect(referencesFor(9001, 9002)).toEqual(["9001", "9002"]);
});

test.each([
  [["05.01.27,-10,100", "04.01.27,10,110"], "100.00"],
  [["04.01.27,-10,100", "05.01.27,10,110"], "110.00"],
  [["04.01.27,-10,100", "04.01.27,10,110"], undefined],
  [["05.01.27,1,111", "05.01.27,2,113", "04.01.27,10,110"], "113.00"],
])("the rows %j close at %s", (rows, closing) => {
  const [account] = read(
    ["Own IBAN,Date,Amount,Balance", ...rows.map((row) => `${IBAN},${row}`)].join("\n"),
  ).accounts!;
  expect([account!.name, account!.closing?.decimal]).toEqual([IBAN, closing]);
});

test("all levels of an archive share its limits", () => {
  const packers = [(bytes: Buffer): Buffer => gzipSync(bytes), zipOf];
  for (const outer of packers) {
    for (const inner of packers) {
      const part = inner(Buffer.alloc(6_000));
      expect(filesIn("It", outer(part), 10_000)).toHaveLength(1);
      expect(() => filesIn("It", outer(zipOf(part, part)), 10_000)).toThrow("more than 0.01 MB");
      expect(() => filesIn("It", outer(outer(outer(part))))).toThrow("more than 3 levels");
    }
  }
});

test("a file far past the limit of transfers is refused before its broken end is reached", () => {
  for (const file of [
    `Date,Amount\n${"2027-01-04,5\n".repeat(50_000)}"`,
    `${camt("").repeat(10_000)}<`,
    `${mt940("").repeat(10_000)}:20:`,
  ]) {
    expect(read(file).problem).toMatch("more than 5000 incoming transfers");
  }
});
