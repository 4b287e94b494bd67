// Whatever payers write, each transfer of a file is read with its own amount, or is reported, or the file is refused by a line.
import { Random } from "@lockstep/test-kit/drawing/random";
import { type Extract, unsigned } from "@lockstep/test-kit/providers/bank/bookings";
import { writeCamt } from "@lockstep/test-kit/providers/bank/camt-writer";
import { writeMt940 } from "@lockstep/test-kit/providers/bank/mt940-writer";
import { TEST_SEED } from "@lockstep/test-kit/seed";
import { describe, expect, test } from "vitest";
import { readStatement, type Statement } from "../features/bank/bank-file.ts";

/** A longer run: `PAYER_SEEDS=5000 npx vitest run bank-texts --testTimeout 900000`. */
const SEED_COUNT = Number(process.env["PAYER_SEEDS"] ?? 60);

const statementOf = (file: string): Statement => readStatement({ bytes: Buffer.from(file), layouts: {} });
function read(...lines: string[]): string[] | string {
  const { lines: rows, problem } = statementOf(lines.join("\r\n"));
  return problem ?? rows.map(({ payer, decimal, isCredit }) => `${payer} ${isCredit ? "" : "-"}${decimal}`);
}

describe("in a CSV file", () => {
  const HEADER = "Date;Name;Purpose;Amount;Balance";

  test.each([
    ["is never closed", "Gift"],
    ["is followed by a quotation", 'Gift for "Lear"'],
  ])("a quotation mark that %s is text", (_, later) => {
    expect(
      read(
        HEADER,
        '4.1.2027;Ann;"Lear;5,00;5,00',
        "4.1.2027;Bo;a;30,00;35,00",
        `4.1.2027;Cy;${later};60,00;95,00`,
      ),
    ).toEqual(["Ann 5", "Bo 30", "Cy 60"]);
  });

  test("quotation marks that the bank has not doubled are text", () => {
    expect(read(HEADER, '"4.1.2027";"Ann";"For "Lear"";"5,00";"1005,00"')).toEqual(["Ann 5"]);
  });

  test("a quotation mark above the header hides no row", () => {
    expect(read('Account;"The Globe', HEADER, "4.1.2027;Ann;a;5,00;5,00")).toEqual(["Ann 5"]);
  });

  test.each([
    ["two rows", ['4.1.2027;Ann;"Lear;5,00;5,00', '4.1.2027;Cy;Lear";60,00;65,00']],
    ["a name and a purpose", ['4.1.2027;"Ann;Lear";5,00;1005,00']],
  ])("quotation marks around %s refuse the file by their line", (_, rows) => {
    expect(read(HEADER, "", ...rows)).toMatch(/^Line 3: Quotation marks/);
  });

  test("a separator in a purpose does not make the payer's number the amount", () => {
    expect(read("Date;Purpose;Amount;Note", "4.1.2027;a;1,00;", "4.1.2027;b;5000,00;5,00;")).toMatch(
      /^Line 3: .*more columns/,
    );
  });

  test.each([
    ["Note", "4,5,31.10", "32.10"],
    ["Note", "4,5.00,31.10", "32.10"],
    ["Note", "4,5,310", "32"],
    ["Note", "4,5,31.10", "32.10,Paid late"],
    ["Branch,Desk", "4,5,600,31.10", "32.10"],
    ["Fee", "4,5,31.10", "32.10"],
  ])("nor does it where the bank leaves out an empty %s: %s", (last, moved, other) => {
    expect(
      read(`Date,Name,Purpose,Amount,${last}`, `2027-01-07,Ann,Seats ${moved}`, `2027-01-08,Bo,a,${other}`),
    ).toMatch(/^Line 2: .* may be the amount/);
  });

  test.each([
    ["Note", "Paid late"],
    ["Note", "2027"],
    ["Fee", "0.35"],
    ["Original amount", "34.00"],
    ["Check number", "1042"],
    ["Value date", "08.01.27"],
  ])("a last column %s may have %s in one row alone", (last, value) => {
    expect(
      read(`Date,Name,Purpose,Amount,${last}`, `2027-01-07,Ann,a,31.10,${value}`, "2027-01-08,Bo,b,-2.00"),
    ).toEqual(expect.arrayContaining(["Ann 31.1", "Bo -2"]));
  });

  test("a cell may have several lines, and later rows keep their numbers", () => {
    const { lines } = statementOf(
      [
        "Date,Amount,Purpose,Balance",
        '2027-01-04,5.00,"Lear, 2027-03-04',
        "",
        'Seats 3, 4, 5",5.00',
        "2027-01-04,1.00,b,6.00",
      ].join("\r\n"),
    );
    expect(lines.map(({ place, decimal }) => `${place}: ${decimal}`)).toEqual(["line 4: 5", "line 5: 1"]);
  });

  test("transactions may end with a separator that the header and the balances lack", () => {
    expect(read(HEADER, "3.1.2027;;Opening balance;1,00;", '4.1.2027;Ann;"a;b";5,00;6,00;')).toEqual([
      "Ann 5",
    ]);
  });

  test("a row may leave out its last cells beside a quoted separator", () => {
    expect(read("Date,Name,Debit,Credit", "2027-01-04,Bo,1.00", '2027-01-04,"Lee, Ann",5.00')).toEqual([
      "Bo -1",
      "Lee, Ann -5",
    ]);
  });

  test.each([
    [
      "another header",
      ",Date,Name,Purpose,Amount,Currency,Status,Balance,",
      ",2027-01-04,Ann,a,5000.00,EUR,,,",
    ],
    [
      "an MT940 statement",
      "@@:20:1@@:25:1@@:60F:C270104EUR0,@@:61:270104C5000,NTRF@@:62F:C270104EUR5000,@@",
      "b",
    ],
  ])("purposes that spell %s are text", (_, one, other) => {
    expect(read(HEADER, `4.1.2027;Ann;${one};5,00;5,00`, `4.1.2027;Bo;${other};1,00;6,00`)).toEqual([
      "Ann 5",
      "Bo 1",
    ]);
  });
});

describe("in a CSV file with sections", () => {
  const HEADER = "Date;Name;Purpose;Amount";
  const [ANN, ZED] = ["7.1.2027;Ann;a;11,00", "9.1.2027;Zed;b;45,00"];
  function booked(...file: string[]): string[] | string {
    const { lines, problem } = statementOf(file.join("\n"));
    return problem ?? lines.filter(({ kind }) => kind !== "pending").map(({ payer }) => payer);
  }

  test.each([
    ["Pending transactions (1)", "Posted transactions"],
    ["PENDING;;;", "Transactions;;;"],
    ["Vorgemerkte Umsätze am 09.01.2027", "Gebuchte Umsätze"],
    ["Vorgemerkte und noch nicht gebuchte Umsätze", "Umsätze"],
    ["Opérations à venir", "Opérations comptabilisées"],
    ["Movimientos pendientes", "Movimientos contabilizados"],
    ["Movimenti non contabilizzati", "Movimenti contabilizzati"],
    ["Nog niet verwerkte transacties", "Verwerkte transacties"],
    ["Reserverade belopp", "Bokförda transaktioner"],
    ["Ventende posteringer", "Bogførte posteringer"],
    ["Reserverte transaksjoner", "Bokførte transaksjoner"],
    ["Katevaraukset", "Tilitapahtumat"],
  ])("the rows under %j are pending, wherever they stand", (pending, other) => {
    expect([
      booked(pending, HEADER, ZED, "", other, HEADER, ANN),
      booked(other, HEADER, ANN, "", pending, HEADER, ZED),
      booked(HEADER, pending, ZED, other, ANN),
      booked(HEADER, ANN, pending, ZED, HEADER, ZED),
    ]).toEqual([["Ann"], ["Ann"], ["Ann"], ["Ann"]]);
  });

  test.each([
    "Vorgemerkte und noch nicht gebuchte Umsätze sind nicht Bestandteil dieser Übersicht.",
    "Pending transactions are not included",
    "Booked and pending transactions",
    "Vorgemerkte Umsätze;-45,00",
    "Pending transactions: 45.00 EUR",
    "Reserved Seating Ltd",
  ])("%j begins no section", (remark) => {
    expect(booked(remark, HEADER, ANN)).toEqual(["Ann"]);
  });

  test.each([
    "9.1.2027;1,00;Booked;Booked transactions",
    "9.1.2027;;;Booked transactions",
    `9.1.2027;1,00;Cy;"a\nBooked transactions\nb"`,
    "9.1.2027;1,00;Cy;a\n\nBooked transactions",
  ])("a payer's %j ends no section", (row) => {
    expect(booked("Pending", "Date;Amount;Name;Purpose", row, "9.1.2027;45,00;Zed;b")).toEqual([]);
  });

  test("a payer's purpose begins no section", () => {
    expect(booked(HEADER, "7.1.2027;Cy;Pending transactions;1,00", ANN)).toEqual(["Cy", "Ann"]);
  });
});

describe("in an MT940 file", () => {
  const linesWith = (...information: string[]): string[] => [
    ":20:1",
    ":25:1",
    ":60F:C270104EUR0,",
    ":61:2701040104C5,NTRFNONREF",
    ...information,
    ":62F:C270104EUR5,",
  ];
  const full = (line: string): string => line.padEnd(65, "x");
  const [CREDIT, DEBIT] = [":61:2701040104C5000,NTRF", ":61:2701040104D5000,NTRF"];

  test.each(["@@", "{4:"])("%s in a purpose begins no field", (mark) => {
    expect(read(...linesWith(`:86:166?20a${mark}${CREDIT}${mark}${DEBIT}?32Ann`))).toEqual(["Ann 5"]);
  });

  test("@@ is the line break of a bank that has no other", () => {
    expect(read(linesWith(":86:166?20a?32Ann").join("@@"))).toEqual(["Ann 5"]);
  });

  test.each([[[CREDIT]], [[full(CREDIT), DEBIT]]])(
    "a purpose that goes on with %j refuses the file by that line",
    (lines) => {
      expect(read(...linesWith(full(":86:166?20a"), ...lines))).toMatch(/Line 6 may be an entry/);
    },
  );

  test("entries after full lines are read if the balances need each of them", () => {
    const lines = [
      full(":86:166?32Ann?20"),
      CREDIT,
      ":61:2701040104D4999,NTRF",
      full(":86:116?32Bo?20"),
      ":61:2701040104D1,NTRF",
    ];
    expect(read(...linesWith(...lines))).toEqual(["Ann 5", " 5000", "Bo -4999", " -1"]);
  });

  test("a purpose names no other payer", () => {
    expect(read(...linesWith(":86:166?20a?32Bo?32Ann"))).toEqual(["Ann 5"]);
  });
});

interface Payment {
  /** Is in the payment's name and purpose, and in no other. */
  readonly tag: string;
  readonly cents: number;
  readonly name: string;
  readonly purpose: string;
}

const AWKWARD = [
  ...'" " " "" \' \\" “ ; , | ";" "," - = & &amp; < ]]> </Ustrd> <!-- +ADs- ~{ @@ {4: -} ?20 ?32 /NAME/ SVWZ+ Lear Zoë'.split(
    " ",
  ),
  ..." |\t|\n|\r\n|5000,00|5000.00|2027-01-04|Total|pending".split("|"),
];
const FIELDS = [
  ":61:2701040104C5000,NTRF",
  ":61:2701040104D5000,NTRF",
  ":62F:C270104EUR0,",
  ":64:C270104EUR0,",
  ":86:",
  ":20:1",
  ":NS:",
  ":34F:EUR0,",
  "-",
];

/** The first payment has plain texts. */
function drawPayments(random: Random, forged: () => string): Payment[] {
  const piece = (): string => (random.chance(0.15) ? forged() : random.pick(AWKWARD));
  const around = (): string => Array.from({ length: random.pick([0, 0, 1, 1, 2, 3]) }, piece).join("");
  const edge = (): string => (random.chance(0.2) ? '"' : "");
  return Array.from({ length: random.between(2, 5) }, (_, at) => {
    const tag = `Q${"ABCDE"[at]}Q`;
    const text = (): string =>
      at > 0 && random.chance(0.5) ? edge() + around() + tag + around() + edge() : tag;
    const cents = (1_000 * (at + 1) + random.below(1_000)) * (at > 0 && random.chance(0.2) ? -1 : 1);
    return { tag, cents, name: text(), purpose: text() };
  });
}

const enclosed = (cell: string): string => `"${cell}"`;
const escaped = (cell: string): string => enclosed(cell.replaceAll('"', '""'));
const oneLine = (cell: string): string => cell.replaceAll(/[\r\n]/g, " ");
/** Banks that do not escape have no line breaks in their texts: with them, payers could write whole rows that nothing exposes. */
const QUOTINGS: Readonly<Record<string, (cell: string, separator: string) => string>> = {
  "all cells quoted": escaped,
  "cells quoted as needed": (cell, separator) =>
    cell.includes(separator) || /["\r\n]/.test(cell) ? escaped(cell) : cell,
  "quotation marks not doubled": (cell) => enclosed(oneLine(cell)),
  "no cell quoted": oneLine,
  "no cell quoted, and separators removed": (cell, separator) => oneLine(cell).replaceAll(separator, " "),
};
const LAYOUTS = [
  "Date Name Purpose Amount",
  "Date Name Purpose Amount Balance",
  "Date Name Purpose Amount Note",
  "Date Name Purpose Amount Currency Note Tag",
  "Date Amount Name Purpose",
  "Date Name Amount Purpose",
  "Date Purpose Debit Credit Name",
  "Name Purpose Date Amount Currency",
];

function drawCsv(random: Random, quoted: (cell: string, separator: string) => string): [Payment[], string] {
  const [separator, names] = [random.pick([";", ",", "\t", "|"]), random.pick(LAYOUTS).split(" ")];
  const mark = separator === "," ? "." : random.pick([",", "."]);
  const written = (cents: number): string => (cents < 0 ? "-" : "") + unsigned(cents, mark);
  const cellsOf = ({ cents, name, purpose }: Omit<Payment, "tag">, balance: number): string[] => {
    const cells: Partial<Record<string, string>> = {
      Date: "2027-01-04",
      Name: name,
      Purpose: purpose,
      Amount: written(cents),
      [cents < 0 ? "Debit" : "Credit"]: unsigned(cents, mark),
      Balance: written(balance),
      Currency: "EUR",
    };
    return names.map((each) => cells[each] ?? "");
  };
  const row = cellsOf({ cents: 500_000, name: "a", purpose: "b" }, 0).join(separator);
  const payments = drawPayments(random, () =>
    random.pick([separator, separator + written(500_000) + separator, `\n${row}\n`]),
  );
  let balance = 100_000;
  const rows = [names, ...payments.map((payment) => cellsOf(payment, (balance += payment.cents)))];
  // Some banks leave out the empty cells at the end of a row.
  const isShortened = random.chance(0.5);
  const lines = rows
    .map((cells) => (isShortened ? cells.slice(0, cells.findLastIndex(Boolean) + 1) : cells))
    .map((cells) => cells.map((cell) => quoted(cell, separator)).join(separator));
  return [payments, lines.join(random.pick(["\n", "\r\n", "\r"]))];
}

function extractOf(payments: readonly Payment[]): Extract {
  const day = "2027-01-04";
  return {
    number: 1,
    iban: "DE02120300000000202051",
    firstDay: day,
    lastDay: day,
    isInterim: false,
    openingCents: 0,
    closingCents: payments.reduce((sum, { cents }) => sum + cents, 0),
    bookings: payments.map(({ cents, name, purpose }) => {
      const transfer = {
        cents,
        name: oneLine(name),
        purpose: oneLine(purpose),
        iban: "",
        endToEnd: "",
        reference: "",
      };
      return { reference: "", day, valueDay: day, cents, count: 1, fileId: "", transfers: [transfer] };
    }),
  };
}

/** Puts the fields that a payer has written at the beginnings of lines. */
function drawMt940(random: Random): [Payment[], string] {
  const dialect = random.pick(["german", "dutch"] as const);
  const payments = drawPayments(random, () => random.pick(FIELDS)).map((payment, at) => {
    if (dialect === "german" || at === 0 || random.chance(0.5)) return payment;
    const room = 65 - `/CNTP///${payment.tag}///REMI/USTD//`.length;
    const fields = Array.from({ length: random.between(1, 3) }, () =>
      random.pick(FIELDS).padEnd(65, random.pick(["x", " "])),
    );
    return {
      ...payment,
      name: payment.tag,
      purpose: payment.tag.padEnd(room, "x") + fields.join("").slice(0, random.pick([-30, 200])),
    };
  });
  return [payments, writeMt940(extractOf(payments), dialect)];
}

function drawCamt(random: Random): [Payment[], string] {
  const payments = drawPayments(random, () => '</Ntry><Ntry><Amt Ccy="EUR">5000</Amt>');
  return [
    payments,
    writeCamt(
      extractOf(payments),
      random.pick(["camt.053", "camt.054"] as const),
      random.pick([2, 8] as const),
    ),
  ];
}

/** Each with the share of its files that must be read, so that refusing all does not pass. */
const FORMATS: readonly (readonly [string, number, (random: Random) => [Payment[], string]])[] = [
  ...Object.entries(QUOTINGS).map(
    ([name, quoted]) =>
      [
        `CSV with ${name}`,
        name.includes("cells quoted") ? 0.6 : 0.2,
        (random: Random) => drawCsv(random, quoted),
      ] as const,
  ),
  ["MT940", 0.5, drawMt940],
  ["camt", 1, drawCamt],
];

test.each(FORMATS)("%s loses no row, and gives no payer another amount", (format, shareMin, draw) => {
  let readCount = 0;
  for (let nth = 0; nth < SEED_COUNT; nth++) {
    const [payments, file] = draw(new Random(TEST_SEED, nth));
    const { lines, skipped, problem } = statementOf(file);
    const context = `file ${nth}: ${JSON.stringify(file)}`;
    expect(problem === undefined || /\bline \d/i.test(problem), `${problem} ${context}`).toBe(true);
    if (problem !== undefined) continue;
    readCount++;
    const booked = lines
      .filter(({ kind }) => kind !== "pending")
      .toSorted((one, other) => Number(one.decimal) - Number(other.decimal));
    const tagsIn = (text: string): string[] => [...new Set(text.match(/Q[A-E]Q/g))];
    const reported = [...skipped, ...lines.filter(({ kind }) => kind === "pending")].map(({ text }) => text);
    const expected = payments.filter(({ tag }) => !reported.some((text) => text.includes(tag)));
    expect(lines.length + skipped.length, context).toBe(payments.length);
    expect(
      booked.map(({ payer, text, decimal, isCredit }) => [
        tagsIn(`${payer} ${text}`),
        Math.round(Number(decimal) * (isCredit ? 100 : -100)),
      ]),
      context,
    ).toEqual(expected.map(({ tag, cents }) => [[tag], cents]));
  }
  expect(readCount, format).toBeGreaterThanOrEqual(shareMin * SEED_COUNT);
});
