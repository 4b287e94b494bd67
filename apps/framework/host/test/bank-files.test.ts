import { gzipSync } from "node:zlib";
import AdmZip from "adm-zip";
import { describe, expect, test } from "vitest";
import { readBankFile } from "@lockstep/test-kit/providers/bank/incoming-entries";
import { readStatement, type Statement } from "../features/bank/bank-file.ts";
import { identityOf } from "../features/bank/transfer-identity.ts";
import { paymentsIn, referenceOf } from "../features/bank/transfer-reference.ts";
import { amountIn } from "../features/bank/written-amount.ts";
import { dayReader } from "../features/bank/written-days.ts";
import { reportStatement } from "../features/bank/statement-report.ts";

test("a reference is found as people and banks write it, and a mistyped one is not", () => {
  const reference = referenceOf("17");
  expect(reference).toMatch(/^RF\d\d 0000 0000 17$/);
  for (const text of [
    reference,
    reference.replaceAll(" ", ""),
    reference.replace("00 17", "0\r\n0 17"),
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
  ["45.00 DR", 2, -4_500],
  ["45,00 H", 2, 4_500],
  ["0.500", 2, 50],
  ["1,23,456.50", 2, 12_345_650],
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
  expect(readBankFile(bytes)).toMatchObject([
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
  ["<Document><CstmrCdtTrfInitn/></Document>", /Ask the bank for camt.053/],
  ["<Document><Stmt>", /not a complete XML file/],
  ["Date;Text\n1;2", /no column with amounts/],
  ["", /is empty/],
])("%j is refused with the cause", (text, problem) => {
  expect(() => readBankFile(Buffer.from(text))).toThrow(problem);
});

const REFERENCE = referenceOf("17");
/** Lists what a file is read as: kind and amount of each line, or the problem. */
function read(file: string | Buffer, corrections?: object): string[] | string {
  const bytes = Buffer.from(file);
  const { table } = readStatement({ bytes, layouts: {} });
  const layouts = corrections && table ? { [table.layoutId]: { columns: {}, ...corrections } } : {};
  const { lines, problem } = readStatement({ bytes, layouts });
  return problem ?? lines.map(({ kind, decimal }) => `${kind} ${decimal}`);
}

/** Ways to write 1,300.50 in and 80 out: the columns of money, and their cells in both rows. */
const DIRECTIONS: readonly (readonly [string, string, string])[] = [
  ["Amount", "1,300.50", "-80.00"],
  ["Betrag (EUR)", "1.300,50", "80,00-"],
  ["Amount", "1300.50 CR", "80.00 DR"],
  ["Umsatz", "1.300,50 H", "80,00 S"],
  ["Amount", "£1,300.50", "(£80.00)"],
  ["Af Bij¦Bedrag (EUR)", "Bij¦1300,50", "Af¦80,00"],
  ["Amount¦DR/CR", "1300.50¦CR", "80.00¦DR"],
  ["Credit/Debit¦Amount", "Credit¦1300.50", "Debit¦80.00"],
  ["Umsatz¦Soll/Haben-Kennung", "1.300,50¦H", "80,00¦S"],
  ["Montant¦Sens", "1 300,50¦Crédit", "80,00¦Débit"],
  ["Importe¦D/H", "1.300,50¦H", "80,00¦D"],
  ["Amount¦Type", "1300.50¦Deposit", "80.00¦Withdrawal"],
  ["Amount¦", "1300.50¦C", "80.00¦D"],
  ["Debit/Credit", "+1300.50", "-80.00"],
  ["Betrag¦Soll¦Haben", "¦¦1.300,50", "¦80,00¦"],
  ["Debit Amount¦Credit Amount¦Balance", "0.00¦1300.50¦89.00", "80.00¦0.00¦9.00"],
  ["Paid out¦Paid in", "-¦1300.50", "-80.00¦-"],
  ["Débit euros¦Crédit euros", "¦1300,50", "80,00¦"],
  ["Original amount¦Amount¦Balance amount", "7.00¦1300.50¦89.00", "7.00¦-80.00¦9.00"],
];

test.each(DIRECTIONS)(
  "money in is told from money out in the columns %s, however the file is saved",
  (...money) => {
    const rows = [
      "Date¦Name¦Purpose",
      `2027-01-04¦School¦${REFERENCE}`,
      `2027-01-04¦School¦Back ${REFERENCE}`,
    ].map((row, at) => `${row}¦${money[at]}`.split("¦"));
    for (const separator of [";", ",", "\t", "|"]) {
      const lines = rows.map((row) =>
        row.map((cell) => (cell.includes(separator) ? `"${cell}"` : cell)).join(separator),
      );
      const forms = [
        lines.join("\n"),
        lines.join("\r"),
        `sep=${separator}\r\nAccount statement\r\n\r\n${lines.join(`\r\n${separator.repeat(3)}\r\n`)}\r\n`,
        [lines[0], lines[1], lines[0], lines[2], `Total${separator.repeat(3)}1220.50`].join("\n"),
      ];
      for (const form of forms) expect(read(form), form).toEqual(["incoming 1300.5", "outgoing 80"]);
    }
  },
);

test.each([
  ["Info", "Umsatz gebucht", "Umsatz vorgemerkt"],
  ["State", "COMPLETED", "PENDING"],
  ["Status", "Gebucht", "Vorgemerkt"],
  ["Status", "Cleared", "Declined"],
])("a row that is not booked is no income, by the column %s", (name, booked, pending) => {
  const file = `Date;Amount;${name}\n4.1.2027;10,00;${booked}\n4.1.2027;20,00;${pending}`;
  expect(read(file)).toEqual(["incoming 10", "pending 20"]);
});

test.each([
  [
    "Date;Amount;Wn/Ma\n4.1.2027;10,00;Ma\n4.1.2027;20,00;Wn",
    /Line 2: "Ma" in the column "Wn\/Ma"/,
    { creditMark: "ma" },
    "outgoing",
  ],
  [
    "Date;Amount;Status\n4.1.2027;10,00;Kirjattu\n4.1.2027;20,00;Varaus",
    /booked or pending/,
    { bookedMark: "Kirjattu" },
    "pending",
  ],
  [
    "Date;Amount\n4.1.2027;10.000\n4.1.2027;20.000",
    /Choose the decimal mark/,
    { decimalMark: "." },
    "incoming",
  ],
  [
    "Date;Amount A;Amount B\n4.1.2027;1;10\n4.1.2027;2;20",
    /Both "Amount A" and "Amount B"/,
    { columns: { amount: 2 } },
    "incoming",
  ],
  [
    "Nap;Összeg;Közlemény\n4.1.2027;10,00;a\n4.1.2027;-20,00;b",
    /no column with amounts/,
    { columns: { amount: 1 } },
    "outgoing",
  ],
  [
    "01/04/2027,10.00,School\n01/05/2027,-20.00,Rent",
    /no column with amounts/,
    { columns: { amount: 1 } },
    "outgoing",
  ],
])("%j is read only after the clerk's correction", (file, problem, corrections, second) => {
  expect(read(file)).toMatch(problem);
  expect(read(file, corrections)).toEqual(["incoming 10", `${second} 20`]);
});

test.each([
  ["Date,Purpose,Amount\n2027-01-04,School,300,50", /Line 2: .*more columns/],
  ["Date,Purpose,Amount\n2027-01-04,a,1.00\n2027-01-04,b,3E+02", /Line 3: "3E\+02"/],
  ["Date;Purpose;Amount\n2027-01-04;a;1,50\n2027-01-04;b;1.50", /Line 3: "1.50" is not an amount/],
  ["Date,Status,Amount\n2027-01-04,Booked,1.00\n,Booked,2.00", /Line 3: .*no date/],
  ["Date,Purpose,Amount\n2027-01-04,School,", /No row has an amount/],
  ['Date,Purpose,Amount\n2027-01-04,a,1.00\n\n2027-01-04,"Scho', /Line 4: The row does not end/],
  [`Date,Purpose,Amount\n2027-01-04,a,1.00\n2027-01-04,${REFERENCE},`, /Line 3: .*no amount/],
  ["Date,Amount,Currency\n2027-01-04,1.00,zł", /not a currency code/],
  ["%PDF-1.7", /A PDF cannot be read/],
])("%j is refused, and not read as something else", (file, problem) => {
  expect(read(file)).toMatch(problem);
});

const camt = (entries: string, [message, list] = ["BkToCstmrStmt", "Stmt"]): string =>
  `<Document><${message}><${list}>${entries}</${list}></${message}></Document>`;
const paid = entry("CRDT", "BOOK", transfer("", `<Ustrd>${REFERENCE}</Ustrd>`));
const MT940 = [
  "{1:F01BANKDEFFXXXX0000000000}{4:",
  ":20:STARTUMS",
  ":25:37040044/0532013000",
  ":28C:1/1",
  ":60F:C261231EUR100,00",
  ":61:2612310104CR75,00NTRFNONREF",
  ":86:166?00GUTSCHRIFT?20SVWZ+Class 7b RF30 0000 00?2100 17?32River",
  "side School",
  ":61:2701040104DR20,NTRFNONREF",
  `:86:Back ${REFERENCE}`,
  ":61:2701040104RD5,00NRTINONREF",
  ":62F:C270104EUR160,00",
  "-}",
].join("\r\n");

test("MT940 is read with references and names that its lines divide, and must add up", () => {
  expect(read(MT940)).toEqual(["incoming 75", "outgoing 20", "outgoing 5"]);
  expect(readBankFile(Buffer.from(MT940))).toMatchObject([
    { bookedOn: "2027-01-04", currency: "EUR", payer: "Riverside School", purpose: `Class 7b ${REFERENCE}` },
  ]);
  expect(read(MT940.replace("160,00", "161,00"))).toMatch(/The balances do not add up/);
});

test("a transfer has the same content in every format, and in every download", () => {
  const files = [
    camt(paid),
    camt(paid, ["BkToCstmrAcctRpt", "Rpt"]),
    camt(paid.replace("75.00", "75.00000"), ["BkToCstmrDbtCdtNtfctn", "Ntfctn"]),
    MT940,
    `Buchungstag;Name;Verwendungszweck;Betrag;Saldo\n04.01.27;RIVERSIDE;${REFERENCE};75,00;175,00`,
    `Date,Amount,Reference\n20270104,75,${REFERENCE.replaceAll(" ", "")}`,
  ];
  const identities = files.flatMap((file) => readBankFile(Buffer.from(file)).map(identityOf));
  expect(identities.map(({ contentId }) => contentId)).toEqual(files.map(() => identities[0]!.contentId));
});

test("a collective credit counts only with the amounts of its transfers", () => {
  const withoutAmounts = transfer("", "<Ustrd>one</Ustrd>") + transfer("", "<Ustrd>two</Ustrd>");
  expect(read(camt(entry("CRDT", "BOOK", withoutAmounts)))).toEqual(["collective 75"]);
  expect(read(camt(entry("CRDT", "BOOK", "<Btch><NbOfTxs>3</NbOfTxs></Btch>")))).toEqual(["collective 75"]);
});

test("all statements of a ZIP file are read, and a broken one is named", () => {
  const zipOf = (files: Record<string, string>): Buffer => {
    const zip = new AdmZip();
    for (const [name, text] of Object.entries(files)) zip.addFile(name, Buffer.from(text));
    return zip.toBuffer();
  };
  const files = {
    "1.xml": camt(paid),
    "2.xml": camt("<Id>2</Id>"),
    "3.sta": MT940,
    "4.pdf": "%PDF-",
    "__MACOSX/._1.xml": "\0",
  };
  expect(read(zipOf(files))).toEqual(["incoming 75", "incoming 75", "outgoing 20", "outgoing 5"]);
  expect(read(zipOf({ ...files, "2.xml": "<Document>" }))).toMatch(/^2.xml: This is not a complete XML file/);
});

const csvOf = (...rows: string[]): string => rows.join("\n");

describe("totals", () => {
  const entries = [
    "Riverside School,Tickets,120.00,C",
    "Ann Lee,Tickets,30.00,C",
    "Power Works,January,20.00,D",
  ];
  const dated = (rows: readonly string[]): string[] => rows.map((row) => `2027-01-04,${row}`);
  const amountsIn = (rows: readonly string[], closing?: string): unknown[] => {
    const all =
      closing === undefined
        ? rows
        : [...dated([",Opening balance,1000.00,C"]), ...rows, ...dated([`,Closing balance,${closing},C`])];
    return readBankFile(Buffer.from(csvOf("Date,Name,Details,Amount,D/C", ...all))).map(
      ({ decimal }) => decimal,
    );
  };

  test.each([
    ["Turnover", "Turnover"],
    ["Total debits", "Total credits"],
    ["Sum of debits (1)", "Sum of 2 credits"],
    ["Debit turnover", "Credit turnover"],
    ["Umsatz Soll", "Habenumsätze"],
    ["Summe Belastungen", "Summe der Gutschriften"],
    ["Total des débits", "Total des mouvements créditeurs"],
    ["Total cargos", "Suma de abonos"],
    ["Totale uscite", "Totale entrate"],
    ["Totaal af", "Totaal bij"],
  ])("%s and %s are no transfers, with or without a date, a mark, a sign or balances", (debits, credits) => {
    for (const date of ["2027-01-04", ""]) {
      for (const [out, into] of [
        ["20.00,D", "150.00,C"],
        ["20.00,", "150.00,"],
        ["-20.00,", "+150.00,"],
      ]) {
        const totals = [`${date},,${debits},${out}`, `${date},,${credits},${into}`];
        for (const rows of [
          [...dated(entries), ...totals],
          [...totals, ...dated(entries)],
        ]) {
          expect([amountsIn(rows), amountsIn(rows, "1130.00")]).toEqual(Array(2).fill(["120", "30"]));
        }
      }
    }
  });

  test("each day may have its own, and rows may be counted", () => {
    const day = [...entries, ",Turnover,20.00,D", ",Turnover,150.00,C", ",Number of credits,2,"];
    expect(amountsIn(dated([...day, ...day, ",Total,260.00,C"]), "1260.00")).toHaveLength(4);
  });

  test.each([
    ["the account's name", "Main account,Total credits"],
    ["the period", "January 2027,Total"],
    ["a word that may also be a purpose", "Main account,Turnover"],
    ["a cell beyond the header", ",Total", ",2 items"],
  ])("a total is no transfer beside %s", (_, texts, beyond = "") => {
    const rows = dated([
      "Main account,Tickets,120.00",
      "Main account,Gift,30.00",
      `${texts},150.00${beyond}`,
    ]);
    expect(readBankFile(Buffer.from(csvOf("Date,Account,Details,Amount", ...rows)))).toHaveLength(2);
  });

  test("a type of transaction that reads like a total makes none", () => {
    const rows = dated(["Movement,Tickets,+60.00", "Movement,Gift,+30.00", "Movement,Tickets,+90.00"]);
    expect(readBankFile(Buffer.from(csvOf("Date,Type,Details,Amount", ...rows)))).toHaveLength(3);
  });

  test("one row may have both sums", () => {
    const rows = dated(["Tickets,,120.00", "Rent,20.00,", "Turnover,20.00,120.00"]);
    expect(readBankFile(Buffer.from(csvOf("Date,Details,Debit,Credit", ...rows)))).toHaveLength(1);
  });

  test("the balances prove a total whose label has unknown words", () => {
    expect(amountsIn(dated([...entries, ",Turnover January,150.00,C"]), "1130.00")).toHaveLength(2);
  });

  test("a statement that lacks a row is refused in spite of them", () => {
    const rows = dated([...entries.slice(1), ",Turnover,20.00,D", ",Turnover,150.00,C"]);
    expect(() => amountsIn(rows, "1130.00")).toThrow("do not add up");
  });

  test.each([
    ["has a payer", [...entries, "ABC,Turnover,150.00,C"], undefined],
    ["is no sum", [...entries, ",Turnover,70.00,C"], undefined],
    ["equals one other transfer", [...entries.slice(1), "Li,Gift,5.00,C", ",Turnover,30.00,C"], undefined],
    ["the balances need", [...entries, ",Turnover,150.00,C"], "1280.00"],
    [
      "the totals include",
      [...entries, ",Turnover,150.00,C", ",Turnover,300.00,C", ",Turnover,20.00,D"],
      "1280.00",
    ],
  ])("a transfer for “Turnover” that %s is read", (_, rows, closing) => {
    expect(amountsIn(dated(rows), closing)).toHaveLength(3);
  });

  test("a running balance tells a transfer from a total", () => {
    const countWith = (balance: string): number => {
      const rows = dated(["Tickets,120.00,120.00", "Tickets,30.00,150.00", `Turnover,150.00,${balance}`]);
      return readBankFile(Buffer.from(csvOf("Date,Details,Amount,Balance", ...rows))).length;
    };
    expect(["300.00", ""].map(countWith)).toEqual([3, 2]);
  });
});

describe("balances around the table", () => {
  const fileWith = (heading: string, footer: string): Buffer =>
    Buffer.from(
      csvOf(
        "Umsätze",
        "Konto;Filial-/Kontonummer;IBAN;Währung",
        "Business Giro;100 2000300 00;DE89370400440532013000;EUR",
        "",
        "4.1.2027 - 5.1.2027",
        heading,
        "Buchungstag;Wert;Umsatzart;Begünstigter / Auftraggeber;Verwendungszweck;IBAN / Kontonummer;Fremde Gebühren;Betrag;Soll;Haben;Währung",
        "5.1.2027;5.1.2027;SEPA Lastschrift;Druckerei;Plakate;;;-80,5;-80,5;;EUR",
        "4.1.2027;4.1.2027;SEPA Überweisung;Ann Lee;Karten;;;120;;120;EUR",
        footer,
      ),
    );
  const OPENING = "Letzter Kontostand;;;;1.000,00;EUR";

  test.each([
    [OPENING, "Kontostand;5.1.2027;;;1.039,50;EUR"],
    ["Neuer Kontostand;1.039,50 EUR", "Alter Kontostand;1.000,00 EUR"],
  ])("are read from %s and %s", (heading, footer) => {
    expect(readStatement({ bytes: fileWith(heading, footer), layouts: {} })).toMatchObject({
      lines: { length: 2 },
      accounts: [
        {
          opening: { day: "4.1.2027", decimal: "1000.00" },
          closing: { day: "5.1.2027", decimal: "1039.50" },
        },
      ],
    });
  });

  test("are not taken from a footer alone, which may be today's", () => {
    const { accounts } = readStatement({
      bytes: fileWith("", "Kontostand;9.1.2027;;;7,00;EUR"),
      layouts: {},
    });
    expect(accounts!.map(({ closing }) => closing)).toEqual([undefined]);
  });

  test("must add up, unless the clerk says that the export is filtered", () => {
    const bytes = fileWith(OPENING, "Kontostand;5.1.2027;;;939,50;EUR");
    const { problem, table } = readStatement({ bytes, layouts: {} });
    expect(problem).toMatch(/sum to 39.50, but the balance changes by -60.50.*choose None/);
    const { lines, accounts } = readStatement({
      bytes,
      layouts: { [table!.layoutId]: { columns: { balance: -1 } } },
    });
    expect([lines.length, accounts![0]!.closing]).toEqual([2, undefined]);
  });
});

describe("a fee column", () => {
  const HEADER = "Type,Completed Date,Description,Amount,Fee,Currency,State,Balance";
  const statementOf = (...rows: string[]): Statement => {
    const dated = rows.map((row, at) => `TRANSFER,2027-01-04 10:0${at}:00,${row}`);
    return readStatement({ bytes: Buffer.from(csvOf(HEADER, ...dated)), layouts: {} });
  };
  const amountsOf = ({ lines }: Statement): string[] =>
    lines
      .filter(({ kind }) => kind !== "pending")
      .map(({ isCredit, decimal }) => (isCredit ? "" : "-") + decimal);

  test.each(["", "-"])("with the sign “%s” gives entries of their own, which name no invoice", (sign) => {
    const statement = statementOf(
      "Rent,-10.00,0.00,EUR,COMPLETED,10.00",
      `${referenceOf("17")},120.00,${sign}0.50,EUR,COMPLETED,129.50`,
      `Plan,0.00,${sign}9.00,EUR,COMPLETED,120.50`,
      `Poster,-20.00,${sign}0.20,EUR,PENDING,`,
    );
    expect(amountsOf(statement)).toEqual(["120", "-10", "-0.5", "-9"]);
    expect(statement.lines.flatMap(({ text }) => paymentsIn(text))).toEqual(["17"]);
    expect(statement.accounts![0]!.closing?.decimal).toBe("120.50");
  });

  test("may begin with the refund of a fee", () => {
    const rows = ["Rent,-10.00,0.00,EUR,COMPLETED,10.00", "Refund,5.00,-0.50,EUR,COMPLETED,15.50"];
    expect(amountsOf(statementOf(...rows))).toEqual(["5", "0.5", "-10"]);
  });

  test("adds nothing if the balances show that the amounts include it", () => {
    const rows = ["Rent,-10.00,0.00,EUR,COMPLETED,10.00", "Tickets,119.50,0.50,EUR,COMPLETED,129.50"];
    expect(amountsOf(statementOf(...rows))).toEqual(["119.5", "-10"]);
  });

  test("does not excuse a missing row", () => {
    const rows = ["Rent,-10.00,0.00,EUR,COMPLETED,10.00", "Tickets,120.00,0.50,EUR,COMPLETED,140.00"];
    expect(statementOf(...rows).problem).toMatch(/^Line 3: The balances .* do not add up/);
  });
});

test("every row is a line, or is skipped with its reason, whatever its payer is called", () => {
  const payers = ["Gesamtschule Nord", "TOTAL", "Saldo GmbH", "Summe & Partner", "Closing Balance Band"];
  const file = csvOf(
    "Statement of January",
    "Date,Description,Amount",
    "2027-01-01,Opening balance,10.00",
    ...payers.map((payer) => `2027-01-04,${payer},5.00`),
    "2027-01-05,Rent,-1.00",
    "2027-01-06,Notice,",
    "2027-01-31,Closing balance,34.00",
    ",Total,24.00",
  );
  const { incoming, skipped, totals } = reportStatement({ bytes: Buffer.from(file), layouts: {} });
  expect(incoming.map(({ purpose }) => purpose)).toEqual(payers);
  expect(skipped.map(({ place, reason }) => `${place}: ${reason}`)).toEqual([
    "line 9: outgoing",
    "line 1: heading",
    "line 3: summary",
    "line 10: noAmount",
    "line 11: summary",
    "line 12: summary",
  ]);
  expect(totals.reduce((sum, { count }) => sum + count, 0)).toBe(11);
  expect(read(file.replace(",Total", "2027-01-31,Total"))).toEqual(read(file));
  expect(read(file.replace("34.00", "39.00"))).toMatch(
    /the entries sum to 24.00, but the balance changes by 29.00/,
  );
});

test.each([
  ["Type", "Received", "Sent"],
  ["Buchungstext", "Dauerauftrag", "Lastschrift"],
  ["Laji", "Pano", "Otto"],
  ["Code", "1", "2"],
])(
  "amounts without a sign beside the column %s are read only after a clerk has said what it means",
  (name, into, out) => {
    const file = csvOf(`Date;Purpose;Amount;${name}`, `4.1.2027;a;10,00;${into}`, `4.1.2027;b;20,00;${out}`);
    expect(read(file)).toMatch(`in the column "${name}" may mean money out`);
    expect(read(file, { columns: { direction: 3 }, creditMark: into })).toEqual([
      "incoming 10",
      "outgoing 20",
    ]);
    expect(read(file, { columns: { direction: -1 } })).toEqual(["incoming 10", "incoming 20"]);
  },
);

test("the only column of dates is the booking date by any name; among several, a clerk chooses", () => {
  expect(readBankFile(Buffer.from("When,Amount\n4 Jan 2027,1.00"))).toMatchObject([
    { bookedOn: "4 Jan 2027" },
  ]);
  for (const file of ["Printed,When,Amount\n2027-02-01,2027-01-04,1.00", "Name,Amount\nAnn,1.00"]) {
    expect(read(file)).toMatch(/No column is clearly the booking date/);
  }
});

test("a reference is found wherever numbered columns divide it", () => {
  for (let at = 0; at < REFERENCE.length; at++) {
    const file = csvOf(
      "Buchungstag;VWZ1;VWZ2;VWZ3;Betrag",
      `04.01.2027;Klasse ${REFERENCE.slice(0, at)};${REFERENCE.slice(at)};7b;1,00`,
    );
    expect(paymentsIn(readBankFile(Buffer.from(file))[0]!.text), file).toEqual(["17"]);
  }
});

test("a running balance must add up, in either order, on each row or each day", () => {
  const rows = ["2027-01-04,10.00", "2027-01-05,-3.00", "2027-01-05,5.00", "2027-01-06,1.00"];
  for (const balances of [
    ["10", "7", "12", "13"],
    ["10", "", "12", "13"],
    ["10", "12", "12", "13"],
  ]) {
    const whole = rows.map((row, at) => `${row},${balances[at]}`);
    const lacking = whole.toSpliced(1, 1);
    for (const each of [whole, whole.toReversed()]) {
      expect(read(csvOf("Date,Amount,Balance", ...each))).toHaveLength(4);
    }
    expect(read(csvOf("Date,Amount,Balance", ...lacking))).toMatch(/^Line 3: The balances/);
    expect(read(csvOf("Date,Amount,Balance", ...lacking), { columns: { balance: -1 } })).toHaveLength(3);
  }
});

test("the booked entries of a camt statement must lead to its closing balance", () => {
  const balance = (type: string, amount: string, side: string): string =>
    `<Bal><Tp><CdOrPrtry><Cd>${type}</Cd></CdOrPrtry></Tp><Amt Ccy="EUR">${amount}</Amt><CdtDbtInd>${side}</CdtDbtInd></Bal>`;
  const balances = balance("PRCD", "5", "DBIT") + balance("CLBD", "70.00", "CRDT");
  expect(read(camt(balances + paid + entry("CRDT", "PDNG", "")))).toEqual(["incoming 75", "pending 75"]);
  expect(read(camt(balances + paid + paid))).toMatch(/The balances do not add up/);
});

test.each([
  ["a time of day that a line break divides", "side School", "side School 16\r\n:20:37 h"],
  ["a line that is a dash", "side School", "side School\r\n-"],
  ["blanks for the entry date", "2612310104CR", "261231    CR"],
  ["a field of the bank's own", ":86:166", ":NS:01526715\r\n02Branch\r\n:86:166"],
  ["no transaction type", "75,00NTRF", "75,00S   "],
  ["no statement number", ":28C:1/1\r\n", ""],
])("MT940 is read with %s", (_, usual, written) => {
  expect(MT940).toContain(usual);
  expect(read(MT940.replace(usual, written))).toEqual(read(MT940));
});

test("the payer's IBAN is read from every format, and the statement's own is not", () => {
  const iban = "DE02120300000000202051";
  const ibansIn = (file: string): unknown[] => readBankFile(Buffer.from(file)).map((each) => each.iban);
  expect(
    ibansIn(camt(paid.replace("</Dbtr>", `</Dbtr><DbtrAcct><Id><IBAN>${iban}</IBAN></Id></DbtrAcct>`))),
  ).toEqual([iban]);
  expect(ibansIn(MT940.replace("?32River", `?31${iban}?32River`))).toEqual([iban]);
  expect(ibansIn(`Date,Name,IBAN,Amount\n2027-01-04,Ann,${iban},1.00`)).toEqual([iban]);
  expect(ibansIn(`Date,Name,IBAN,Amount\n2027-01-04,Ann,${iban},1.00\n2027-01-04,Bob,${iban},1.00`)).toEqual([
    undefined,
    undefined,
  ]);
});

test("too many entries are refused before they are parsed", () => {
  expect(read("<Document>" + "<Ntry>".repeat(200_001))).toMatch(/more than 200000 rows/);
});

describe("a row that is not booked yet", () => {
  const HEADER = "Trade date;Booking date;Value date;Debit;Credit;Balance";
  const booked = (amount: number, balance: number): string =>
    `2027-01-04;2027-01-04;2027-01-04;;${amount};${balance}`;

  test.each(["", "-", "00.00.0000", "Pending", "Noch offen"])("has %j for its booking date", (mark) => {
    const file = csvOf(HEADER, `2027-01-05;${mark};2027-01-05;-12;;1048`, booked(60, 1060));
    expect(read(file)).toEqual(["incoming 60", "pending 12"]);
  });

  test("is not booked by another date if it is the only row", () => {
    expect(read(csvOf(HEADER, "2027-01-05;;2027-01-05;;12;1012"))).toEqual(["pending 12"]);
  });

  test("may count in the balances, which then are not the booked ones", () => {
    const fileWith = (balance: number): string =>
      csvOf(HEADER, booked(5, balance), "2027-01-04;;2027-01-04;-12;;1048", booked(60, 1060));
    const { lines, accounts } = readStatement({ bytes: Buffer.from(fileWith(1053)), layouts: {} });
    expect([lines.length, accounts![0]!.closing]).toEqual([3, undefined]);
    expect(read(fileWith(1099))).toMatch(/do not add up/);
  });

  test("is not assumed of all rows of a column that has no dates", () => {
    expect(read("Booking text;Amount\nTransfer;1,00")).toMatch(
      /^Line 2: .*Choose the column of the booking date/,
    );
  });
});

describe("the name of a month", () => {
  const dayOf = dayReader([], undefined, "2028-01-01");

  test.each(["en-GB", "en-US", "de", "de-AT", "fr", "es", "it", "nl", "sv", "da", "nb", "fi", "is"])(
    "is read as %s writes it",
    (locale) => {
      for (const month of ["short", "long"] as const) {
        const format = new Intl.DateTimeFormat(locale, {
          day: "numeric",
          month,
          year: "numeric",
          timeZone: "UTC",
        });
        const days = Array.from({ length: 12 }, (_, at) => new Date(Date.UTC(2027, at, 16)));
        expect(days.map((day) => dayOf(format.format(day)))).toEqual(
          days.map((day) => day.toISOString().slice(0, 10)),
        );
      }
    },
  );

  test.each([
    ["01-MRZ-27", "2027-03-01"],
    ["01MAR2027", "2027-03-01"],
    ["1er fevr. 2027", "2027-02-01"],
    ["1/dic/2027 10:00", "2027-12-01"],
    ["2027-okt-01", "2027-10-01"],
    ["1 marras 2027", "2027-11-01"],
    ["1 jui 2027", "1 jui 2027"],
  ])("in %s gives %s", (written, day) => {
    expect(dayOf(written)).toBe(day);
  });

  test("marks the column of dates", () => {
    expect(read("Quand;Montant\n16. déc. 2026;1,00")).toEqual(["incoming 1"]);
  });
});

test.each([
  "Data;Ordinante;Causale;Importo",
  "Data;Nome;Causale;Importo",
  "Datum;Avsändare;Meddelande;Belopp",
  "Dato;Afsender;Tekst;Beløb",
  "Kirjauspäivä;Saaja/Maksaja;Viesti;Määrä",
])("the columns %s need no question", (header) => {
  const bytes = Buffer.from(`${header}\n7.1.2027;Anna;Lear;31,10`);
  expect(readStatement({ bytes, layouts: {} })).toMatchObject({
    problem: undefined,
    lines: [{ kind: "incoming", payer: "Anna", purpose: "Lear", decimal: "31.1" }],
  });
});

test.each([
  ["Do., 7. Januar 2027", "2027-01-07"],
  ["Thursday, January 7, 2027", "2027-01-07"],
  ["torsdag den 7. januar 2027", "2027-01-07"],
  ["torstaina 7. tammikuuta 2027", "2027-01-07"],
  ["mar. 19/01/2027", "2027-01-19"],
  ["Mar 7, 2026", "2026-03-07"],
  ["32.01.2027", "32.01.2027"],
])("the date %s is read as %s", (written, day) => {
  expect(dayReader([written], undefined, "2027-01-31")(written)).toBe(day);
});
