import { allAssets } from "@lockstep/gateway/client/units/all-rows";
import { readBankFile } from "@lockstep/test-kit/providers/bank/incoming-entries";
import { Random } from "@lockstep/test-kit/drawing/random";
import {
  BANK_FORMATS,
  type BankHabits,
  drawPurposeLengths,
  drawValueDates,
} from "@lockstep/test-kit/providers/bank/habits";
import { SimulatedBank } from "@lockstep/test-kit/providers/bank/simulated-bank";
import { bankSeeds, BankWeek } from "@lockstep/test-kit/reconciliation/bank-week";
import { describe, expect, test } from "vitest";
import { matchTransfers } from "../legacy/match-transfers.ts";
import type { Office } from "../site/office.ts";
import { reconciliationSections } from "../staff/bank/reconciliation-page.ts";
import { VenueClock } from "../staff/venue-clock.ts";
import { BankedTheatre, type School } from "../testing/banked-theatre.ts";

async function open(version?: number) {
  const venue = await BankedTheatre.open(version);
  const bank = new SimulatedBank(new Random(1), {
    iban: venue.iban,
    day: "2026-01-01",
    habits: { feeCents: 0, payouts: "single" },
  });
  const [school, other] = venue.payers as [School, School];
  return {
    venue,
    bank,
    school,
    other,
    pay: ({ name, iban, reference }: School, cents: number, purpose = reference) =>
      bank.book({ cents, name, iban, purpose }),
    upload: async (text = bank.statement("camt.053").text, isPreview = false) => {
      const { transfers, others = [] } = await venue.upload(text, venue.run.ask, isPreview);
      return [...transfers, ...others].map(({ result }) => result);
    },
    order: ({ orderId }: School) => venue.staff.query("ticketing.order", { orderId }),
    listed: async () =>
      (await venue.report()).differences.map((each) => [each.cause, each.bankAmount - each.ledgerAmount]),
    waiting: async () => (await venue.entries({})).entries.find(({ openAmount }) => openAmount !== 0)!,
  };
}

test.each([
  ["another number and payer", "T-1002,Bob Stone", "possibleDuplicate"],
  ["another number", "T-1002,Ann Lee", "possibleDuplicate"],
  ["another payer", ",Bob Stone", "possibleDuplicate"],
  ["a number that a spreadsheet has rounded", "1.001E+15,Ann Lee", "known"],
  ["another payer, but the same number", "T-1001,Lee Ann", "possibleDuplicate"],
  ["nothing new", ",Ann Lee", "known"],
])("an equal transfer in the next file is judged by what differs: %s", async (_, second, result) => {
  const { venue, school, upload, waiting } = await open();
  const file = (who: string): string =>
    `Transaction ID,Payer,Date,Reference,Amount\n${who},2026-01-01,${school.reference},60.00`;
  await upload(file("T-1001,Ann Lee"));
  await venue.assign(await waiting(), "payment", school.id);
  expect(await upload(file(second))).toEqual([result]);
});

test("a preview says what booking then does, and changes nothing", async () => {
  const { venue, bank, school, other, pay, upload } = await open();
  for (const cents of [12_000, 12_000]) pay(school, cents);
  pay(other, 5);
  bank.book({ cents: -900, purpose: "Rent" });
  const results = ["paid", "paidBefore", "wrongAmount", "unexpected"];
  expect([await upload(undefined, true), (await venue.entries({})).entries, await upload()]).toEqual([
    results,
    [],
    results,
  ]);
});

test("a refund is listed until the bank shows it, and owed again when it comes back", async () => {
  const { venue, bank, school, pay, upload, order, listed } = await open();
  pay(school, 12_000);
  await upload();
  await venue.refund(school);
  const [refund] = bank.pay((await venue.fileRefunds(true))!).transfers;
  expect(await listed()).toEqual([["unconfirmedRefund", 3_000]]);
  expect([await upload(), await listed()]).toEqual([["known", "refund"], []]);
  bank.takeBack(refund!);
  expect([await upload(), await listed()]).toEqual([["known", "known", "returned"], []]);
  expect([(await order(school)).owedAmount, await venue.fileRefunds(false)]).toEqual([3_000, undefined]);
});

test("a refund that comes back less a fee is owed in full", async () => {
  const { venue, bank, school, pay, upload, order, waiting } = await open();
  pay(school, 12_000);
  await upload();
  await venue.refund(school);
  const [refund] = bank.pay((await venue.fileRefunds(false))!).transfers;
  bank.book({ ...refund!, cents: 2_700 });
  await upload();
  const { entryId } = await waiting();
  const { target, targetId, amount } = (await venue.staff.query("ticketing.bank-candidates", { entryId }))
    .candidates[0]!;
  await venue.staff.command("ticketing.assign-bank-entry", { entryId, target, targetId, amount });
  expect([await order(school), await venue.report()]).toMatchObject([
    { owedAmount: 3_000 },
    { acceptedAmount: -300, differences: [] },
  ]);
});

test("a file that comes back as one credit is offered refund by refund", async () => {
  const { venue, bank, school, other, pay, upload, order, listed, waiting } = await open();
  for (const each of [school, other]) pay(each, (await order(each)).dueAmount);
  await upload();
  for (const each of [school, other]) await venue.refund(each);
  bank.pay((await venue.fileRefunds(false))!);
  bank.book({ cents: 6_000, purpose: "Order rejected" });
  await upload();
  const { entryId } = await waiting();
  for (const count of [2, 1]) {
    const { candidates } = await venue.staff.query("ticketing.bank-candidates", { entryId });
    expect(candidates).toHaveLength(count);
    const { target, targetId, amount } = candidates[0]!;
    await venue.staff.command("ticketing.assign-bank-entry", { entryId, target, targetId, amount });
  }
  expect([await order(school), await order(other), await listed()]).toMatchObject([
    { owedAmount: 3_000 },
    { owedAmount: 3_000 },
    [],
  ]);
});

test("what a clerk has typed beyond the bank's amount stays listed, and is paid to nobody", async () => {
  const { venue, school, pay, upload, listed } = await open();
  await venue.staff.command("ticketing.pay-order", {
    orderId: school.orderId,
    way: "transfer",
    amount: 21_000,
  });
  pay(school, 12_000);
  expect([await upload(), await listed()]).toEqual([["recorded"], [["unconfirmedPayment", -9_000]]]);
  expect(await venue.fileRefunds(false)).toBeUndefined();
});

test("a payment that the bank has not shown is listed on the venue's day", async () => {
  const { venue, school } = await open();
  await venue.staff.command("ticketing.pay-order", {
    orderId: school.orderId,
    way: "transfer",
    amount: 1_000,
  });
  const [report, assets] = [
    await venue.staff.query("ticketing.bank-reconciliation", { skipCount: 0 }),
    await allAssets(venue.staff),
  ];
  // These zones never have the same day.
  const days = ["Pacific/Kiritimati", "Pacific/Pago_Pago"].map(
    (zone) =>
      /\d{4}-\d\d-\d\d/.exec(reconciliationSections(assets, new VenueClock(zone), report, 0).text)![0],
  );
  expect(days[0]! > days[1]!).toBe(true);
  expect(days).toContain(report.differences[0]!.day);
});

test("a recalled payment is due again, also if the recall is uploaded first, and a clerk can undo both", async () => {
  const { venue, bank, school, pay, upload, order, listed } = await open();
  const payment = pay(school, 12_000);
  bank.nextDay();
  bank.takeBack(payment);
  for (const day of ["2026-01-02", "2026-01-01"]) await upload(bank.statement("camt.053", day, day).text);
  expect([(await order(school)).dueAmount, await listed()]).toEqual([12_000, []]);
  const [recall, credit] = (await venue.entries({})).entries;
  await expect(venue.undo(credit!.entryId)).rejects.toMatchObject({ code: "BANK_PAYMENT_GONE" });
  await venue.undo(recall!.entryId);
  expect((await order(school)).dueAmount).toBe(0);
  await venue.undo(credit!.entryId);
  expect(await listed()).toEqual([
    ["unassigned", 12_000],
    ["unassigned", -12_000],
  ]);
});

test("an assigned entry keeps its texts for 30 days", async () => {
  const { venue, school, pay, upload, waiting } = await open();
  pay(school, 12_000, "Class trip");
  await upload();
  await venue.assign(await waiting(), "payment", school.id);
  const purposeAfter = async (days: number): Promise<string> => {
    venue.run.play({ kind: "time", toUs: venue.run.nowUs + days * 86_400_000_000 });
    return (await venue.entries({})).entries[0]!.purpose;
  };
  expect([await purposeAfter(29), await purposeAfter(1)]).toEqual(["Class trip", ""]);
});

// @before ticketing 9
test.each(BANK_FORMATS)(
  "what version 5 has booked from a %s file is known afterwards, in every format",
  async (format) => {
    const { venue, bank, school, other, pay, upload, order, listed, waiting } = await open(5);
    pay(school, 12_000);
    pay(other, 5_000);
    pay(other, 7_000, "Class trip");
    const [, part] = await matchTransfers(
      venue.staff as Office,
      readBankFile(Buffer.from(bank.statement(format).text)).toSorted((a, b) =>
        a.decimal!.localeCompare(b.decimal!),
      ),
    );
    await venue.staff.command("ticketing.assign-transfer", {
      transferId: part!.transferId!,
      paymentId: other.id,
      amount: 5_000,
    });
    venue.run.play({ kind: "activate", version: 6, service: "ticketing" });
    for (const each of [format, ...BANK_FORMATS]) {
      expect((await upload(bank.statement(each).text)).sort()).toEqual(["known", "known", "noReference"]);
    }
    await venue.assign(await waiting(), "payment", other.id);
    expect([(await order(other)).dueAmount, await listed()]).toEqual([0, []]);
  },
);

describe("a week with the bank", () => {
  async function play(seed: number, habits: Partial<BankHabits> = {}): Promise<BankedTheatre> {
    const venue = await BankedTheatre.open();
    await new BankWeek(venue.run, venue, new Random(seed), habits).play();
    return venue;
  }

  // The last ones have failed before.
  test.each([...bankSeeds(5), 13, 14, 30, 73, 127, 174, 219, 268, 288, 320, 472, 587, 783])(
    "ends with the bank's balance in the books: seed %i",
    async (seed) => {
      await expect(play(seed)).resolves.toBeDefined();
    },
  );

  test.each([...bankSeeds(3), 29, 728])(
    "does so if notices or exports give value dates: seed %i",
    async (seed) => {
      await expect(play(seed, { valueDates: drawValueDates(new Random(seed, 1)) })).resolves.toBeDefined();
    },
  );

  test.each(bankSeeds(6))(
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
