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
      // The rule lets two files of one layout differ in their payers or in their ids, but not in both.
      const names = new Map(BANK_FORMATS.map((format) => [format, random.pick(PAYER_NAMES)]));
      for (let file = 0; file < 5; file++) {
        const format = random.pick(BANK_FORMATS);
        // Balances that join would be proof.
        const bank = newBank(
          dayAfter(FIRST_DAY, random.below(13)),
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
    ["a date two weeks later", "004712,2025-12-17,Ann Müller,ANN,5", "held"],
    ["a date more than two weeks later", "004711,2025-12-18,Ann Müller,ANN,5", "deposit"],
    ["another id and another payer", "004712,2025-12-03,Ann Miller,ANN,5", "deposit"],
  ])("with %s is judged by the rule", async (_, row, booking) => {
    const { csv } = await open();
    await csv(HEADER, "004711,2025-12-03,Ann Müller,ANN,5.00");
    expect(await csv(HEADER, row)).toEqual([booking]);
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
