import { readStatement } from "@lockstep/host/features/bank/bank-file";
import { pain001 } from "@lockstep/host/features/bank/sepa";
import { expect, test } from "vitest";
import { Random } from "../drawing/random.ts";
import { sumOf } from "../providers/bank/bookings.ts";
import { BANK_FORMATS } from "../providers/bank/habits.ts";
import { ibanOf } from "../providers/bank/payment-file.ts";
import { type BankFile, SimulatedBank } from "../providers/bank/simulated-bank.ts";

const SEEDS = Array.from({ length: Number(process.env["BANK_SEEDS"] ?? 15) }, (_, at) => at + 1);
const ACCOUNT = { iban: ibanOf("DE", "370400440000000001"), day: "2026-12-30", openingCents: 5_000 };
const PEOPLE = ["Ann Lee", "Förderverein der Schule am Fluß & Freunde", "TOTAL"].map((name, at) => ({
  name,
  iban: ibanOf("NL", `BANK000000000${at}`),
}));
const PURPOSES = [
  "RF30 0000 0000 17",
  'Class 7b; "Othello", 2027/ROW/12/A at 19:30, for the pupils and their two teachers',
  "Return",
  "",
];

const paymentFile = (id: string, count: number): string =>
  pain001({
    id,
    from: { ...ACCOUNT, holder: "Venue" },
    createdAt: new Date(0),
    transfers: PEOPLE.slice(0, count).map(({ name, iban }, at) => ({
      id: `${id}-${at}`,
      to: { holder: name, iban },
      cents: 2_000,
      purpose: "Refund",
    })),
  });

function expectTruth(
  { text, format, bookings, openingCents, closingCents }: BankFile,
  bank: SimulatedBank,
): void {
  const { lines, accounts, problem } = readStatement({ bytes: Buffer.from(text), layouts: {} });
  expect(problem, text).toBeUndefined();
  const centsIn = (decimal: string): number => Math.round(100 * Number(decimal));
  const read = lines.map(
    ({ kind, bookedOn, decimal, isCredit, isReturn = false, payer, iban, purpose, references, batch }) => [
      [
        bookedOn.split(".").toReversed().join("-"),
        references.entry,
        references.paymentFile,
        batch?.count ?? 1,
      ],
      (isCredit ? 1 : -1) * centsIn(decimal),
      kind === "collective"
        ? []
        : [payer, iban, purpose, references.endToEnd, references.transaction, isReturn],
    ],
  );
  const booked = bookings.flatMap(({ day, reference, fileId, count, cents, transfers }) => {
    const head = [day, reference, fileId, count];
    if (transfers.length === 0) return [[head, cents, []]];
    return transfers.map((each) => [
      head,
      each.cents,
      [each.name, each.iban, each.purpose, each.endToEnd, each.reference, "takesBack" in each],
    ]);
  });
  expect(read.map(String).toSorted(), text).toEqual(booked.map(String).toSorted());

  expect(accounts).toMatchObject([{ format }]);
  const balances = [accounts![0]!.opening, accounts![0]!.closing].flatMap((each) =>
    each ? centsIn(each.decimal) : [],
  );
  // Rows that sum to nothing may add up in both orders.
  const isStated =
    format === "CSV"
      ? bank.habits.csv.hasBalance && (sumOf(bookings) !== 0 || balances.length > 0)
      : format !== "camt.054";
  expect(balances, text).toEqual(isStated ? [openingCents, closingCents] : []);
}

test.each(SEEDS)(
  "the readers give back what the bank of seed %i has booked, from each of its files",
  (seed) => {
    const random = new Random(seed);
    const bank = new SimulatedBank(random.stream(1), ACCOUNT);
    for (let step = 0; step < 8; step++) {
      const credits = Array.from({ length: random.below(4) }, () => ({
        ...random.pick(PEOPLE),
        cents: random.pick([2_000, 123_450]),
        purpose: random.pick(PURPOSES),
        endToEnd: random.pick(["", `ORDER-${step}-OF-THE-SCHOOL-YEAR-2027`]),
      }));
      bank.receive(credits);
      const payment = random.chance(0.4)
        ? bank.pay(paymentFile(`lockstep-refunds-${step}`, random.between(1, 3)))
        : undefined;
      expect(payment?.refusal).toBeUndefined();
      if (random.chance(0.4) && bank.reversible.length > 0) bank.takeBack(random.pick(bank.reversible));
      if (random.chance(0.5)) bank.nextDay();
      for (const file of bank.download()) {
        expectTruth(file, bank);
        expect(file.closingCents).toBe(bank.balance);
      }
    }
    for (const format of BANK_FORMATS) expectTruth(bank.statement(format), bank);
  },
);

test("the bank pays a file once, and nothing of an invalid one", () => {
  const bank = new SimulatedBank(new Random(1), { ...ACCOUNT, habits: { feeCents: 35 } });
  const xml = paymentFile("file-1", 2);
  for (const [rule, right, wrong] of [
    ["format", "</Document>", ""],
    ["account", ACCOUNT.iban, PEOPLE[2]!.iban],
    ["count", "<NbOfTxs>2", "<NbOfTxs>3"],
    ["amount", ">20.00", ">0.00"],
    ["sum", ">20.00", ">21.00"],
    ["id", "file-1", "file_1"],
    ["name", "Ann Lee", "... ..."],
    ["purpose", "Refund", "Rückgabe"],
    ["IBAN", PEOPLE[0]!.iban, ibanOf("NL", "BANK00000000001")],
    ["address", PEOPLE[0]!.iban, ibanOf("CH", "00000000000000001")],
  ] as const) {
    expect(bank.pay(xml.replace(right, wrong)).refusal).toBe(`invalid ${rule}`);
  }
  expect([bank.pay(xml).refusal, bank.pay(xml).refusal]).toEqual([undefined, "repeated"]);
  expect(bank.balance).toBe(5_000 - 4_000 - 35);
});
