import { Random } from "@lockstep/test-kit/drawing/random";
import { dayAfter, type TransferOrder } from "@lockstep/test-kit/providers/bank/bookings";
import { BANK_FORMATS, type BankHabits } from "@lockstep/test-kit/providers/bank/habits";
import { ibanOf } from "@lockstep/test-kit/providers/bank/payment-file";
import { SimulatedBank } from "@lockstep/test-kit/providers/bank/simulated-bank";
import { bankSeeds, type Payer, PAYER_NAMES } from "@lockstep/test-kit/reconciliation/bank-week";
import { describe, expect, test } from "vitest";
import { BankedExchange } from "../testing/banked-exchange.ts";

const FIRST_DAY = "2025-12-01";

async function open(seed = 1, habits: Partial<BankHabits> = {}) {
  const [venue, random] = [await BankedExchange.open(), new Random(seed)];
  const [ann, ben] = venue.payers as [Payer, Payer];
  const newBank = (day = FIRST_DAY, openingCents = 0): SimulatedBank =>
    new SimulatedBank(random, { iban: venue.iban, day, openingCents, habits: { feeCents: 0, ...habits } });
  const upload = async (text: string) => (await venue.upload(text)).entries.map(({ booking }) => booking);
  return {
    venue,
    random,
    ann,
    ben,
    newBank,
    upload,
    csv: (header: string, ...rows: string[]) =>
      upload([header, ...rows].join("\n").replaceAll("ANN", ann.reference).replaceAll("BEN", ben.reference)),
    from: ({ name, iban, reference }: Payer, cents: number): TransferOrder => ({
      cents,
      name,
      iban,
      purpose: reference,
    }),
    balances: () => Promise.all([ann, ben].map((each) => venue.netOf(each))),
    entries: async () => (await venue.entries({})).entries,
  };
}

describe("a repeated row", () => {
  test.each(bankSeeds(60))(
    "counts once, whatever else than its amount and reference has changed: seed %i",
    async (seed) => {
      const { venue, random, ann, newBank, upload, entries } = await open(seed);
      const [cents, count] = [random.pick([5_000, -5_000]), random.between(1, 3)];
      const reference = random.pick([ann.reference, ann.reference, ""]);
      // Layouts differ in payers, and by two weeks in dates. One layout keeps its payer, and moves a date by five days at most.
      const names = new Map(BANK_FORMATS.map((format) => [format, random.pick(PAYER_NAMES)]));
      const offsets = new Map(BANK_FORMATS.map((format) => [format, random.below(9)]));
      for (let file = 0; file < 5; file++) {
        const format = random.pick(BANK_FORMATS);
        // Balances that join would be proof.
        const bank = newBank(
          dayAfter(FIRST_DAY, offsets.get(format)! + random.below(5)),
          random.pick([0, 0, 1 + random.below(99)]),
        );
        for (let row = 0; row < count; row++) {
          bank.book({
            cents,
            name: names.get(format)!,
            iban: ibanOf("DE", `50010517000000020${random.below(3)}`),
            purpose: `${random.pick(["", "Thanks", "Order seven"])} ${reference}`,
            endToEnd: random.pick(["", `E${random.below(3)}`]),
          });
          if (row === 0 && random.chance(0.5)) bank.nextDay();
        }
        const text = bank.statement(format).text;
        await upload(text.replaceAll(/\b[BT]7(?=\d{4}\b)/g, random.pick(["B7", "007", "7", `X${file}`])));
        const counted = (await entries()).filter(({ state }) => state !== "held");
        expect([counted.length, await venue.netOf(ann)]).toEqual([
          count,
          reference === "" ? 0 : Math.max(0, cents) * count,
        ]);
      }
    },
  );

  const HEADER = "Transaction ID,Date,Payer,Purpose,Amount";
  test.each([
    ["the id without its zeros", "4711,2025-12-03,Ann Müller,ANN,5", "known"],
    ["those zeros lost, and the name in another encoding", "4711,2025-12-03,Ann MÃ¼ller,ANN,5", "held"],
    ["another id, and the name turned round", '4712,2025-12-03,"Müller, Ann",ANN,5', "held"],
    ["day and month swapped", "004711,2025-03-12,Ann Müller,ANN,5", "held"],
    ["a date five days later", "004712,2025-12-08,Ann Müller,ANN,5", "held"],
    ["a date six days later", "004712,2025-12-09,Ann Müller,ANN,5", "deposit"],
    ["another id and another payer", "004712,2025-12-03,Bob Stone,ANN,5", "held"],
    ["another reference", "004712,2025-12-03,Ann Müller,BEN,5", "deposit"],
    ["no reference and another payer", "004712,2025-12-03,Bob Stone,Tickets,5", "held"],
    ["those on the next day", "004712,2025-12-04,Bob Stone,Tickets,5", "unassigned"],
    ["no reference and her initials on the next day", "004712,2025-12-04,Ann Miller,Tickets,5", "held"],
    ["no reference and her surname on the next day", "004712,2025-12-04,Mrs A. Müller,Tickets,5", "held"],
  ])("with %s is judged by the rule", async (_, row, booking) => {
    const { csv } = await open();
    await csv(HEADER, "004711,2025-12-03,Ann Müller,ANN,5.00");
    expect(await csv(HEADER, row)).toEqual([booking]);
  });

  test.each([
    ["2025-12-17", "held"],
    ["2025-12-18", "deposit"],
  ])("that another layout dates %s, instead of two weeks or more before, is %s", async (day, booking) => {
    const { csv } = await open();
    await csv(HEADER, "1001,2025-12-03,Ann Müller,ANN,5.00");
    expect(await csv("Date,Purpose,Amount", `${day},ANN,5.00`)).toEqual([booking]);
  });

  test("waits if its file covers the day of an entry that it omits, however long before", async () => {
    const { csv } = await open();
    await csv(HEADER, "1001,2025-12-03,Ann Müller,ANN,5.00");
    const rows = ["1000,2025-12-01,Ben,BEN,1.00", "1002,2025-12-28,Ann Müller,ANN,5.00"];
    expect(await csv(HEADER, ...rows)).toEqual(["deposit", "held"]);
  });

  test("keeps only one of two identical rows waiting", async () => {
    const { csv } = await open();
    await csv("Date,Purpose,Amount", "2025-12-01,ANN,5.00");
    const row = "2025-12-02,ANN,5.00";
    expect(await csv("Date,Purpose,Amount", row, row)).toEqual(["held", "deposit"]);
  });

  test("waits if another layout has shown it less charges", async () => {
    const { csv } = await open();
    await csv("Date,Purpose,Amount", "2025-12-03,ANN,4.70");
    expect(await csv(HEADER, "1001,2025-12-03,Ann Müller,ANN,5.00")).toEqual(["held"]);
  });

  test("waits if it may be a part of a sum that the bank has not marked", async () => {
    const { venue, ann, csv, entries } = await open();
    await csv("Date,Purpose,Amount", "2025-12-03,Credits,5.70");
    await venue.assign((await entries())[0]!, "payment", ann.id);
    expect(await csv(HEADER, "1001,2025-12-04,Ann Müller,ANN,5.00")).toEqual(["held"]);
  });

  test("waits at the end of a month of equal transfers that another layout dates a day later", async () => {
    const { csv, balances } = await open();
    const rows = (first: number): string[] =>
      Array.from({ length: 25 }, (_, at) => `${dayAfter(FIRST_DAY, first + at)},ANN,5.00`);
    await csv("Value date,Purpose,Amount", ...rows(0));
    expect((await csv("Booking date,Purpose,Amount", ...rows(1))).at(-1)).toBe("held");
    expect(await balances()).toEqual([12_500, 0]);
  });

  test("waits if another layout gives it another id and payer", async () => {
    const { csv } = await open();
    await csv(HEADER, "1001,2025-12-03,Ann Lee,ANN,5.00");
    expect(await csv("Transaction ID,Date,Name,Purpose,Amount", "2002,2025-12-03,Bank,ANN,5.00")).toEqual([
      "held",
    ]);
  });

  test("waits if a client has booked it under another day", async () => {
    const { venue, ann, csv } = await open();
    const entry = { assetId: 1, day: "2025-12-01", amount: 500, text: "", contentId: 1 };
    await venue.staff.command("customers.book-statement-entry", { ...entry, accountId: Number(ann.id) });
    expect(await csv("Date,Purpose,Amount", "2025-12-03,ANN,5.00")).toEqual(["held"]);
  });

  test("waits if its statement only seems to join one that ends with its opening balance", async () => {
    const { ann, newBank, from, upload, csv, balances } = await open();
    const bank = newBank();
    bank.book(from(ann, 500));
    bank.book({ cents: -500, purpose: "Rent" });
    await upload(bank.statement("camt.053").text);
    await csv("Value date,Purpose,Amount,Balance", "2025-12-02,ANN,5.00,5.00", "2025-12-03,Rent,-5.00,0.00");
    expect(await balances()).toEqual([500, 0]);
  });
});

describe("a row with the reference that an earlier file has cut", () => {
  const HEADER = "Date,Payer,Purpose,Amount";
  const later = ["2025-12-01", "2025-12-03"].flatMap((day) =>
    ["Ann Müller", "Mueller Ann", "A. Müller", ""].flatMap((payer) =>
      [HEADER, "Booking date,Name,Reference,Amount"].map((header) => [header, `${day},${payer},ANN,5.00`]),
    ),
  );

  test.each(["ann", "ben", "own", "nobody"] as const)(
    "is not credited if staff have assigned that one to %s",
    async (to) => {
      for (const [header, row] of later) {
        const opened = await open();
        const { venue, csv, balances, entries } = opened;
        await csv(HEADER, "2025-12-01,Ann Müller,Deposit RF,5.00");
        const [entry] = await entries();
        if (to === "own") await venue.assign(entry!, "own", "");
        else if (to !== "nobody") await venue.assign(entry!, "payment", opened[to].id);
        const before = await balances();
        expect([row, await csv(header!, row!), await balances()]).toEqual([row, ["held"], before]);
      }
    },
  );

  test("gives it to no entry that only has its amount and balances", async () => {
    const { venue, ann, csv, balances, entries } = await open();
    await csv(
      "Date,Purpose,Amount,Balance",
      "2025-12-01,From Ann,5.00,5.00",
      "2025-12-01,From Ben,5.00,10.00",
    );
    await venue.assign(
      (await entries()).find(({ purpose }) => purpose === "From Ann")!,
      "payment",
      ann.id,
    );
    const bank = (await open()).newBank();
    for (const { reference } of [venue.payers[1]!, ann]) bank.book({ cents: 500, purpose: reference });
    await venue.upload(bank.statement("camt.053").text);
    expect(await balances()).toEqual([500, 0]);
  });

  test("stands for that entry once staff have called it a duplicate", async () => {
    const { venue, csv, entries } = await open();
    await csv("Date,Purpose,Amount", "2025-12-01,Deposit RF,5.00");
    const copy = "2025-12-01,Ann Müller,ANN,5.00";
    await csv(HEADER, copy);
    await venue.decide((await entries()).find(({ state }) => state === "held")!.entryId, true);
    expect(await csv(HEADER, copy, "2025-12-02,Ben Ode,BEN,5.00")).toEqual(["known", "deposit"]);
  });
});

describe("an ordinary week of 51 deposits", () => {
  // Families share a surname. Payers whose names begin alike would count as one.
  const surnames = ["Berg", "Lind", "Okafor", "Said", "Stone", "Weber", "Young"];
  const names = Array.from(
    { length: 49 },
    (_, at) => `${"BDFKLMN"[at % 7]}${"aeiouyr"[Math.floor(at / 7)]}na ${surnames[at % 6]}`,
  );
  const downloads = [
    ...BANK_FORMATS.map(
      (format) => [format, false, 0, format === "CSV" || format === "camt.054" ? 2 : 0] as const,
    ),
    ["CSV", true, 0, 0],
    ["CSV", false, 2, 1],
    ["CSV", false, 6, 0],
  ] as const;

  test.each(downloads)(
    "in daily %s files (running balance: %s, %i days repeated) needs %i decisions",
    async (format, hasBalance, overlapDays, decisionCount) => {
      const venue = await BankedExchange.open(undefined, names);
      const habits = { collectsCredits: false, csv: { isGerman: true, hasBalance, isNewestFirst: true } };
      const bank = new SimulatedBank(new Random(1), { iban: venue.iban, day: FIRST_DAY, habits });
      // Twenty save every week. Of the others, who all pay one price, five forget their reference, and two pay twice.
      const [savers, others] = [venue.payers.slice(0, 20), venue.payers.slice(20)];
      for (let day = 0; day < 21; day++) {
        const isDue = (_: Payer, at: number): boolean => at % 7 === day % 7;
        const again = day === 15 ? [others[7]!] : day === 19 ? [others[8]!] : [];
        for (const payer of [...savers.filter(isDue), ...(day < 14 ? [] : others.filter(isDue)), ...again]) {
          const purpose = others.slice(0, 5).includes(payer) ? "Deposit" : payer.reference;
          bank.book({
            cents: savers.includes(payer) ? 2_500 : 6_000,
            name: payer.name,
            iban: payer.iban,
            purpose,
          });
        }
        bank.nextDay();
        const [firstDay, lastDay] = [dayAfter(bank.day, -1 - overlapDays), dayAfter(bank.day, -1)];
        await venue.upload(bank.statement(format, firstDay, lastDay).text);
      }
      const causes = (await venue.report()).differences.map(({ cause }) => cause);
      expect([bank.bookings.length, causes.toSorted()]).toEqual([
        2 * savers.length + 51,
        [...Array<string>(decisionCount).fill("possibleDuplicate"), ...Array<string>(5).fill("unassigned")],
      ]);
    },
  );
});

describe("consecutive statements", () => {
  test("do not book copies that add up to nothing", async () => {
    const { csv, balances } = await open();
    await csv("Date,Purpose,Amount,Balance", "2025-12-02,ANN,5.00,10.00", "2025-12-02,Rent,-5.00,5.00");
    await csv(
      "Date,Payer,Purpose,Amount,Balance",
      "2025-12-02,Ann,ANN,5.00,10.00",
      "2025-12-02,Lord,Rent,-5.00,5.00",
    );
    await csv("Date,Purpose,Amount,Balance", "2025-12-01,BEN,5.00,5.00");
    expect(await balances()).toEqual([500, 500]);
  });

  test("do not book the transfers of a sum beside it", async () => {
    const { csv, balances } = await open();
    const header = "Date,Payer,Purpose,Amount,Balance";
    await csv(header, "2025-12-02,Bank,Collection,5.70,6.70");
    await csv(header, "2025-12-02,Ann,ANN,5.00,6.00", "2025-12-02,Ben,BEN,0.70,6.70");
    await csv(header, "2025-12-01,Ben,BEN,1.00,1.00");
    expect(await balances()).toEqual([0, 100]);
  });

  test("book a row that two layouts have left waiting", async () => {
    const { csv, balances } = await open();
    await csv("Date,Purpose,Amount,Balance", "2025-12-03,ANN,5.00,11.00");
    await csv("Date,Purpose,Amount,Balance", "2025-12-01,ANN,5.00,5.00");
    await csv("Date,Payer,Purpose,Amount,Balance", "2025-12-01,Ann,ANN,5.00,5.00");
    await csv("Date,Purpose,Amount,Balance", "2025-12-02,BEN,1.00,6.00");
    expect(await balances()).toEqual([1_000, 100]);
  });

  test.each(bankSeeds(12))("leave no row waiting, in whatever order they come: seed %i", async (seed) => {
    const csv = { isGerman: false, hasBalance: true, isNewestFirst: false };
    const { random, ann, ben, newBank, from, upload, balances, entries } = await open(seed, { csv });
    const [bank, format] = [newBank(), random.pick(["camt.052", "camt.053", "MT940", "CSV"] as const)];
    const files: string[] = [];
    for (let day = 0; day < 7; day++) {
      const first = bank.day;
      for (let count = random.between(1, 3); count > 0; count--) {
        bank.book(from(random.pick([ann, ben]), 500));
      }
      // The balance recurs.
      if (random.chance(0.4)) bank.book({ cents: -bank.balance, purpose: "To savings" });
      bank.nextDay();
      files.push(bank.statement(format, first, first).text);
    }
    while (files.length > 0) {
      await upload(files.splice(seed % 2 === 0 ? 0 : random.below(files.length), 1)[0]!);
    }
    const paid = ({ iban }: Payer): number =>
      500 * bank.bookings.filter(({ transfers }) => transfers[0]!.iban === iban).length;
    expect([await balances(), (await entries()).filter(({ state }) => state === "held")]).toEqual([
      [paid(ann), paid(ben)],
      [],
    ]);
  });
});

describe("a notice", () => {
  const formatsWith = (hasEntryReference: boolean): BankHabits["of"] => {
    const plain = {
      hasEntryReference,
      hasTransactionReference: false,
      hasEndToEnd: false,
      nameLengthMax: 54,
    };
    const habits = BANK_FORMATS.map((each) => [each, { ...plain, hasDetails: each.startsWith("camt") }]);
    return Object.fromEntries(habits) as BankHabits["of"];
  };
  const FORMATS = formatsWith(true);

  async function withSum() {
    const opened = await open(1, { collectsCredits: true, of: formatsWith(false) });
    const { ann, ben, newBank, from, upload } = opened;
    const bank = newBank();
    bank.book(from(ann, 500));
    bank.nextDay();
    const day = bank.day;
    bank.receive([from(ann, 500), from(ben, 70)]);
    bank.nextDay();
    await upload(bank.statement("MT940", FIRST_DAY, day).text);
    return { ...opened, bank, day };
  }

  test("splits a sum, also if a payer has sent the same amount the day before", async () => {
    const { bank, day, upload, balances, entries } = await withSum();
    await upload(bank.statement("camt.054", day, day).text);
    expect([await balances(), (await entries()).filter(({ openAmount }) => openAmount !== 0)]).toEqual([
      [1_000, 70],
      [],
    ]);
  });

  test.each([[[70]], [[500, 71]], [[500, 70, 70]]])(
    "with the transfers %j, which are not the sum, books none",
    async (amounts) => {
      const { ben, newBank, day, from, upload, balances } = await withSum();
      const other = newBank(day);
      other.receive(amounts.map((cents) => from(ben, cents)));
      await upload(other.statement("camt.054").text);
      expect(await balances()).toEqual([500, 0]);
    },
  );

  test("that lists the transfers of each day's sum singly splits them, although a payer repeats", async () => {
    const { ann, ben, newBank, from, upload, balances, entries } = await open(1, { collectsCredits: true });
    const [bank, singly] = [newBank(), newBank()];
    for (const cents of [70, 80]) {
      const [day, orders] = [bank.day, [from(ann, 500), from(ben, cents)]];
      bank.receive(orders);
      for (const order of orders) singly.book({ ...order, endToEnd: "" });
      for (const each of [bank, singly]) each.nextDay();
      await upload(bank.statement("MT940", day, day).text);
      await upload(singly.statement("camt.054", day, day).text.replaceAll(">B7", ">N7"));
    }
    expect([await balances(), (await entries()).filter(({ openAmount }) => openAmount !== 0)]).toEqual([
      [1_000, 150],
      [],
    ]);
  });

  test("adds nothing to transfers that an export has listed in place of their sum", async () => {
    const { ann, ben, newBank, from, upload, csv, balances } = await open(1, {
      collectsCredits: true,
      of: FORMATS,
    });
    await csv("Date,Purpose,Amount,Balance", "2025-12-01,ANN,5.00,5.00", "2025-12-01,BEN,0.70,5.70");
    const bank = newBank();
    bank.receive([from(ann, 500), from(ben, 70)]);
    bank.nextDay();
    for (const format of ["MT940", "camt.054"] as const) {
      await upload(bank.statement(format, FIRST_DAY, FIRST_DAY).text);
    }
    expect(await balances()).toEqual([500, 70]);
  });

  test("splits a sum that equals the batch of the statement before", async () => {
    const { ann, ben, newBank, from, upload, balances } = await open(1, {
      collectsCredits: true,
      of: FORMATS,
    });
    const bank = newBank();
    for (const [payer, formats] of [
      [ann, ["camt.052"]],
      [ben, ["MT940", "camt.054"]],
    ] as const) {
      const day = bank.day;
      bank.receive([from(payer, 500), from(payer, 70)]);
      bank.nextDay();
      for (const format of formats) await upload(bank.statement(format, day, day).text);
    }
    expect(await balances()).toEqual([570, 570]);
  });

  test("adds nothing to a sum that another one has split", async () => {
    const { ben, bank, newBank, day, from, upload, balances } = await withSum();
    const other = newBank(day);
    other.receive([from(ben, 300), from(ben, 270)]);
    for (const each of [bank, other]) await upload(each.statement("camt.054", day, day).text);
    expect(await balances()).toEqual([1_000, 70]);
  });
});

describe("a stated balance", () => {
  const STATED = [
    "Date,Purpose,Amount,Balance",
    "2025-12-01,ANN,5.00,5.00",
    "2025-12-03,Fee,-1.00,4.00",
  ] as const;

  test.each([
    ["between its days", "Date,Purpose,Amount", "2025-12-02,BEN,0.70"],
    ["with the same balances", STATED[0], "2025-12-01,BEN,5.00,5.00"],
  ])("has no room for a row %s", async (_, header, row) => {
    const { csv } = await open();
    await csv(...STATED);
    expect(await csv(header, row)).toEqual(["held"]);
  });

  test("stays as it is when a later row of its day is booked", async () => {
    const { venue, csv } = await open();
    await csv(...STATED);
    expect(await csv("Date,Purpose,Amount", "2025-12-03,BEN,0.70")).toEqual(["deposit"]);
    const { bankAmount, differences } = await venue.report();
    expect([bankAmount, differences.find(({ cause }) => cause === "bankGap")?.bankAmount]).toEqual([
      400, -70,
    ]);
  });
});
