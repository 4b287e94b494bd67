import { Random } from "@lockstep/test-kit/drawing/random";
import {
  BANK_FORMATS,
  type BankHabits,
  drawPurposeLengths,
  drawValueDates,
} from "@lockstep/test-kit/providers/bank/habits";
import { SimulatedBank } from "@lockstep/test-kit/providers/bank/simulated-bank";
import { bankSeeds, BankWeek, type Payer } from "@lockstep/test-kit/reconciliation/bank-week";
import { describe, expect, test } from "vitest";
import { BankedExchange } from "../testing/banked-exchange.ts";

async function open(habits: Partial<BankHabits> = {}, version?: number, seed = 1) {
  const venue = await BankedExchange.open(version);
  const bank = new SimulatedBank(new Random(seed), {
    iban: venue.iban,
    day: "2026-01-01",
    habits: { feeCents: 0, ...habits },
  });
  const [ann, ben] = venue.payers as [Payer, Payer];
  return {
    venue,
    bank,
    ann,
    ben,
    from: ({ name, iban, reference }: Payer, cents: number, purpose = reference) => ({
      cents,
      name,
      iban,
      purpose,
    }),
    upload: async (text: string) => (await venue.upload(text)).entries.map(({ booking }) => booking),
    balances: () => Promise.all([ann, ben].map((each) => venue.netOf(each))),
    listed: async () =>
      (await venue.report()).differences.map((each) => [each.cause, each.bankAmount - each.ledgerAmount]),
    waiting: async () => (await venue.entries({})).entries.find(({ openAmount }) => openAmount !== 0)!,
  };
}

const WITH_REFERENCES = {
  hasEntryReference: true,
  hasTransactionReference: false,
  hasEndToEnd: true,
  hasDetails: false,
  nameLengthMax: 54,
};
const REFERENCED = {
  of: Object.fromEntries(
    BANK_FORMATS.map((format) => [format, { ...WITH_REFERENCES, hasDetails: format === "camt.054" }]),
  ) as BankHabits["of"],
};

describe("an entry", () => {
  const pairs = BANK_FORMATS.flatMap((first) => BANK_FORMATS.map((second) => [first, second] as const));
  test.each(pairs)("of a %s file is known in a %s file, which adds an equal one", async (first, second) => {
    const { bank, ann, from, upload, balances, listed } = await open(
      {},
      undefined,
      pairs.findIndex(([a, b]) => a === first && b === second),
    );
    bank.book(from(ann, 500));
    await upload(bank.statement(first).text);
    bank.book(from(ann, 500));
    await upload(bank.statement(second).text);
    expect(await balances()).toEqual([1_000, 0]);
    await upload(bank.statement("camt.053").text);
    expect([await balances(), await listed()]).toEqual([[1_000, 0], []]);
  });

  // @before customers 2
  test.each(BANK_FORMATS)(
    "that version 1 has booked from a %s file is known in every format",
    async (format) => {
      const { venue, bank, ann, ben, from, upload, balances, listed, waiting } = await open(REFERENCED, 1);
      for (const order of [from(ann, 500), from(ann, 500), from(ben, 70, "Hello")]) bank.book(order);
      await upload(bank.statement(format).text);
      venue.activateJournal();
      for (const each of [format, ...BANK_FORMATS]) {
        expect(await upload(bank.statement(each).text)).toEqual(["known", "known", "known"]);
      }
      await venue.assign(await waiting(), "payment", ben.id);
      expect([await balances(), await listed()]).toEqual([[1_000, 70], []]);
    },
  );

  test("for which the closing balance has no room waits, until a statement has it", async () => {
    const { bank, ann, ben, from, upload, balances, listed } = await open(REFERENCED);
    bank.book(from(ann, 500));
    await upload(bank.statement("MT940").text.replace(":62M:", ":62F:"));
    bank.book(from(ben, 70));
    expect(await upload(bank.statement("camt.054").text)).toEqual(["known", "held"]);
    expect([await balances(), await listed()]).toEqual([[500, 0], [["possibleDuplicate", 0]]]);
    expect(await upload(bank.statement("camt.052").text)).toEqual(["known", "held"]);
    bank.nextDay();
    await upload(bank.statement("camt.053", "2026-01-01", "2026-01-01").text);
    expect([await balances(), await listed()]).toEqual([[500, 70], []]);
  });

  test("that comes again with another reference waits for staff, whose answer lasts", async () => {
    const { venue, bank, ann, from, upload, balances, listed, waiting } = await open(REFERENCED);
    bank.book(from(ann, 500));
    const { text } = bank.statement("camt.053");
    const renumbered = text.replaceAll(bank.bookings[0]!.reference, "OTHER");
    expect([await upload(text), await upload(renumbered)]).toEqual([["deposit"], ["held"]]);
    await venue.decide((await waiting()).entryId, true);
    expect([await upload(renumbered), await balances(), await listed()]).toEqual([["known"], [500, 0], []]);
  });

  test("is known by its reference on another day", async () => {
    const { bank, ann, from, upload, balances, listed } = await open(REFERENCED);
    bank.book(from(ann, 500));
    const notice = bank.statement("camt.054").text.replaceAll("2026-01-01", "2026-01-03");
    await upload(notice);
    expect(await upload(bank.statement("camt.053").text)).toEqual(["known"]);
    expect(await upload(notice)).toEqual(["known"]);
    expect([await balances(), await listed()]).toEqual([[500, 0], []]);
  });

  test.each([
    [0, 1],
    [1, 0],
  ])("is not the equal one in the day's next statement, uploaded as %i and %i", async (...order) => {
    const { venue, ann, upload, balances, listed } = await open();
    const page = (at: number): string =>
      `:20:1\n:25:${venue.iban}\n:28C:${at + 1}\n:60F:C260101EUR${5 * at},00\n:61:260101C5,00NTRFNONREF\n:86:${ann.reference}\n:62F:C260101EUR${5 * at + 5},00\n-`;
    for (const at of [...order, ...order]) await upload(page(at));
    expect([await balances(), await listed()]).toEqual([[1_000, 0], []]);
  });

  const DAYS = ["2026-01-01", "2026-01-02"];
  const datings = ["before", "after"].flatMap((order) =>
    ["earlier", "later"].flatMap((dating) => [1, 2].map((count) => [order, dating, count] as const)),
  );
  test.each(datings)(
    "may be the one that an export, uploaded %s it, dates a day %s, until statements show %i",
    async (order, dating, count) => {
      const { venue, bank, ann, from, upload, balances, listed, waiting } = await open();
      const [exported, booked] = dating === "earlier" ? DAYS : DAYS.toReversed();
      for (const day of DAYS) {
        if (day === booked || count === 2) bank.book(from(ann, 500));
        bank.nextDay();
      }
      const files = [
        `Date,Purpose,Amount\n${exported},${ann.reference},5.00`,
        bank.statement("camt.053", booked, booked).text,
      ];
      if (order === "after") files.reverse();
      expect([await upload(files[0]!), await upload(files[1]!)]).toEqual([["deposit"], ["held"]]);
      expect(await balances()).toEqual([500, 0]);
      await upload(bank.statement("camt.053", exported, exported).text);
      if (count === 1) await venue.decide((await waiting()).entryId, true);
      expect([await balances(), await listed()]).toEqual([[500 * count, 0], []]);
    },
  );

  test.each([
    [0, 1],
    [1, 0],
  ])(
    "may be the one that an export with balances dates five days earlier, uploaded as %i and %i",
    async (...order) => {
      const { bank, ann, from, upload, balances } = await open();
      bank.day = "2026-01-06";
      bank.book(from(ann, 500));
      const files = [
        `Value date,Purpose,Amount,Balance\n2026-01-01,${ann.reference},5.00,5.00`,
        bank.statement("camt.053", bank.day).text,
      ];
      expect([await upload(files[order[0]]!), await upload(files[order[1]]!)]).toEqual([
        ["deposit"],
        ["held"],
      ]);
      for (const file of files) await upload(file);
      expect(await balances()).toEqual([500, 0]);
    },
  );

  const RENUMBERED = {
    ...REFERENCED,
    valueDates: { formats: ["camt.054"], daysAfterBooking: 1, renumbersNotices: true },
  } as const;
  test.each([
    ["camt.054", "camt.053"],
    ["camt.054", "MT940"],
    ["MT940", "camt.054"],
    ["camt.053", "camt.054"],
  ] as const)("of a %s file is one that has only its value date in a %s file", async (one, other) => {
    const { bank, ann, from, upload, balances } = await open(RENUMBERED);
    bank.book(from(ann, 500));
    await upload(bank.statement(one).text);
    expect([await upload(bank.statement(other).text), await balances()]).toEqual([["known"], [500, 0]]);
  });

  test("may be one that another statement has a day later, between the same balances", async () => {
    const { bank, ann, from, upload } = await open(REFERENCED);
    bank.book(from(ann, 500));
    await upload(bank.statement("camt.053").text);
    const later = bank.statement("MT940").text.replaceAll("0101", "0102").replace("//B", "//M");
    expect(await upload(later)).toEqual(["held"]);
  });

  test("with a value date is told from the payer's equal one of that day by a statement of both", async () => {
    const { bank, ann, from, upload, balances, listed } = await open(RENUMBERED);
    bank.book(from(ann, 500));
    await upload(bank.statement("camt.054").text);
    bank.nextDay();
    bank.book(from(ann, 500));
    bank.nextDay();
    await upload(bank.statement("camt.053", DAYS[0], DAYS[1]).text);
    expect([await balances(), await listed()]).toEqual([[1_000, 0], []]);
  });

  test("may be the one that an MT940 statement without booking dates has on its value date", async () => {
    const valueDates = { formats: ["MT940"], daysAfterBooking: -1, renumbersNotices: false } as const;
    const { bank, ann, from, upload, balances } = await open({ ...REFERENCED, valueDates });
    bank.nextDay();
    bank.book(from(ann, 500));
    await upload(bank.statement("camt.053").text);
    const plain = bank.statement("MT940").text.replace(/(:61:\d{6})\d{4}(.*)\/\/\w+/, "$1$2");
    expect([await upload(plain), await balances()]).toEqual([["held"], [500, 0]]);
  });

  test("waits while its statement omits an equal one, however many days before", async () => {
    const { bank, ann, from, upload, balances } = await open();
    const rows = ["02", "05", "08"].map((day) => `2025-12-${day},${ann.reference},5.00`);
    await upload(["Date,Purpose,Amount", ...rows].join("\n"));
    for (const day of ["05", "08", "11"]) {
      bank.day = `2025-12-${day}`;
      bank.book(from(ann, 500));
    }
    bank.nextDay();
    const { text } = bank.statement("camt.053", "2025-12-01", "2025-12-11");
    expect([await upload(text), await balances()]).toEqual([
      ["known", "known", "held"],
      [1_500, 0],
    ]);
  });

  test.each([
    ["gets nothing from its duplicate", undefined, 0],
    // @before customers 4
    ["gets the reference of its duplicate up to version 3", 3, 500],
  ])("%s", async (_, version, balance) => {
    const { venue, bank, ann, from, upload, balances, waiting } = await open({}, version);
    bank.book(from(ann, 500));
    await upload("Date,Purpose,Amount\n2026-01-01,Credit,5.00");
    expect(await upload(bank.statement("camt.054").text)).toEqual(["held"]);
    await venue.decide((await waiting()).entryId, true);
    expect(await balances()).toEqual([balance, 0]);
  });

  test("is booked once by uploads that run at the same time", async () => {
    const { bank, ann, from, upload, balances } = await open();
    bank.book(from(ann, 500));
    await Promise.all([upload(bank.statement("CSV").text), upload(bank.statement("MT940").text)]);
    expect(await balances()).toEqual([500, 0]);
  });
});

describe("a sum", () => {
  test.each([["camt.053"], ["MT940", "camt.054"], ["camt.054", "CSV"]] as const)(
    "pays its file once, beginning with %s",
    async (...formats) => {
      const { venue, bank, ann, ben, from, upload, balances, listed } = await open({
        ...REFERENCED,
        payouts: "sumWithDetails",
      });
      for (const payer of [ann, ben]) bank.book(from(payer, 500));
      await upload(bank.statement("camt.054").text);
      bank.pay(await venue.payOut([ann, ben], 200));
      for (const format of formats) await upload(bank.statement(format).text);
      expect([await balances(), await listed()]).toEqual([[300, 300], []]);
    },
  );

  test.each([
    ["another id", "SALARY-9", 2, "unassigned"],
    ["another count", "NOTPROVIDED", 3, "unassigned"],
    ["no id", "NOTPROVIDED", 2, "payout"],
  ])(
    "with a file's amount and %s is matched only if nothing contradicts that",
    async (_, id, count, booking) => {
      const { venue, bank, ann, ben, from, upload } = await open({ payouts: "sum" });
      for (const payer of [ann, ben]) bank.book(from(payer, 500));
      await upload(bank.statement("camt.053").text);
      bank.pay(await venue.payOut([ann, ben], 200));
      const text = bank
        .statement("camt.053")
        .text.replaceAll(/withdrawals-\d+/g, id)
        .replace("<NbOfTxs>2", `<NbOfTxs>${count}`);
      expect((await upload(text)).at(-1)).toBe(booking);
    },
  );

  test("that names no file is assigned to it by staff", async () => {
    const { venue, bank, ann, ben, from, upload, balances, waiting } = await open();
    for (const payer of [ann, ben]) bank.book(from(payer, 500));
    await upload(bank.statement("camt.054").text);
    const [, batchId] = /withdrawals-(\d+)/.exec(await venue.payOut([ann, ben], 200))!;
    expect(await upload("Date,Purpose,Amount\n2026-01-01,Online order,-4.00")).toEqual(["unassigned"]);
    await venue.assign(await waiting(), "file", batchId!);
    expect(await balances()).toEqual([300, 300]);
  });

  test("that comes back as one credit is assigned to its withdrawals one by one", async () => {
    const { venue, bank, ann, ben, from, upload, balances, listed, waiting } = await open({ payouts: "sum" });
    for (const payer of [ann, ben]) bank.book(from(payer, 500));
    await upload(bank.statement("camt.054").text);
    const file = await venue.payOut([ann, ben], 200);
    bank.pay(file);
    bank.book({ cents: 400, name: "Bank", iban: venue.iban, purpose: "Order rejected" });
    await upload(bank.statement("camt.053").text);
    for (const id of new Set(Array.from(file.matchAll(/WD0*(\d+)/g), ([, digits]) => digits!))) {
      await venue.assign(await waiting(), "payout", id);
    }
    expect([await balances(), await listed()]).toEqual([[500, 500], []]);
  });

  test("of deposits that staff took for their own holds its transfers, until they undo that", async () => {
    const { venue, bank, ann, ben, from, upload, balances, listed, waiting } = await open({
      ...REFERENCED,
      collectsCredits: true,
    });
    bank.receive([from(ann, 500), from(ben, 70)]);
    await upload(bank.statement("camt.053").text);
    const sum = await waiting();
    await venue.assign(sum, "own", "");
    expect(await upload(bank.statement("camt.054").text)).toEqual(["held", "held"]);
    await venue.undo(sum.entryId);
    await upload(bank.statement("camt.054").text);
    expect([await balances(), await listed()]).toEqual([[500, 70], []]);
  });
});

describe("undoing", () => {
  test("a wrong assignment moves the money back, in a posting that names who did it", async () => {
    const { venue, bank, ann, ben, from, upload, balances, listed, waiting } = await open();
    bank.book(from(ben, 70, "Hello"));
    await upload(bank.statement("camt.053").text);
    const entry = await waiting();
    await venue.assign(entry, "payment", ann.id);
    await venue.undo(entry.entryId);
    await expect(venue.undo(entry.entryId)).rejects.toMatchObject({ code: "ENTRY_NOT_POSTED" });
    expect(await waiting()).toMatchObject({ purpose: entry.purpose });
    await venue.assign(entry, "payment", ben.id);
    expect([await balances(), await listed()]).toEqual([[0, 70], []]);
    expect((await venue.entries({})).postings).toMatchObject(
      [70, -70, 70].map((amount) => ({ amount, principalId: 1 })),
    );
  });

  test("the payment of a withdrawal lists it until its own entry comes", async () => {
    const { venue, bank, ann, from, upload, listed, waiting } = await open({ payouts: "single" });
    bank.book(from(ann, 500));
    bank.book({ cents: -200, purpose: "Rent" });
    await upload(bank.statement("camt.053").text);
    const [file, rent] = [await venue.payOut([ann], 200), await waiting()];
    await venue.assign(rent, "payout", /WD0*(\d+)/.exec(file)![1]!);
    await venue.undo(rent.entryId);
    await venue.assign(rent, "own", "");
    expect(await listed()).toEqual([["payout", 200]]);
    bank.pay(file);
    await upload(bank.statement("camt.053").text);
    expect(await listed()).toEqual([]);
  });
});

describe("a week with the bank", () => {
  async function play(seed: number, habits: Partial<BankHabits> = {}): Promise<BankedExchange> {
    const venue = await BankedExchange.open();
    await new BankWeek(venue.run, venue, new Random(seed), habits).play();
    return venue;
  }

  // The last ones have failed before.
  test.each([...bankSeeds(5), 7, 29, 74, 82, 173, 194, 378, 833, 1329, 1920, 4212])(
    "ends with the bank's balance in the books: seed %i",
    async (seed) => {
      await expect(play(seed)).resolves.toBeDefined();
    },
  );

  test.each([
    ...bankSeeds(3),
    20,
    76,
    106,
    144,
    156,
    158,
    176,
    256,
    309,
    350,
    422,
    480,
    516,
    588,
    826,
    1096,
    1248,
    1273,
    1606,
    1765,
    1771,
    2171,
    2375,
    3202,
    3367,
    3675,
    3971,
    4399,
  ])("does so if notices or exports give value dates: seed %i", async (seed) => {
    await expect(play(seed, { valueDates: drawValueDates(new Random(seed, 1)) })).resolves.toBeDefined();
  });

  test.each([...bankSeeds(6), 226, 734])(
    "does so if files cut references, and staff assign by hand: seed %i",
    async (seed) => {
      const purposeLengthsMax = drawPurposeLengths(new Random(seed, 2));
      const valueDates = seed % 4 === 3 && { valueDates: drawValueDates(new Random(seed, 1)) };
      await expect(play(seed, { purposeLengthsMax, ...valueDates })).resolves.toBeDefined();
    },
  );

  test("is the same with a restart after each step", async () => {
    const { run } = await play(1);
    expect(() => run.repeatWithSnapshots()).not.toThrow();
  });
});
