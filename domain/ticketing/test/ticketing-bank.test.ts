import { Random } from "@lockstep/test-kit/drawing/random";
import { expect, test } from "vitest";
import { Role } from "../../contract/context.ts";
import { PaymentStatus, PaymentWay } from "../ticketing-messages.ts";
import { type BoxOfficeHost, type Caller, customer, type Message } from "./ticketing-host.ts";
import { drawn, holdSeats } from "./ticketing-office.ts";

const clerk: Caller = { principalId: 20, roles: Role.Clerk };
const day = 86_400_000_000;

/** An office with invoices 1 to `invoiceCount`, each of 2,000. */
class Bank {
  readonly host: BoxOfficeHost = drawn(["........"], { payLaterUs: day }, 4);

  constructor(invoiceCount = 2) {
    for (let nth = 0; nth < invoiceCount; nth++) {
      const { holdId } = holdSeats(this.host, [2 * nth, 2 * nth + 1], 2, clerk)[0];
      this.send("WriteInvoice", { holdId, payBy: this.host.now + day / 2, recipient: "Riverside School" });
    }
  }

  send(name: string, fields: object): Message {
    return this.host.send(name, fields, clerk)[0];
  }

  record(transferId: number, amount: number, paymentIds: number[] = [], contentId = transferId): Message {
    const invoices = paymentIds.map((paymentId) => ({ paymentId }));
    const texts = { bookedOn: "2027-01-04", payer: "School", purpose: "Tickets" };
    return this.send("RecordTransfer", { transferId, contentId, assetId: 1, amount, invoices, ...texts });
  }

  assign(transferId: number, paymentId: number, amount: number): Message {
    return this.send("AssignTransfer", { transferId, paymentId, amount });
  }

  isPaid(paymentId: number): boolean {
    return this.host.ticketing.office.payments.get(paymentId)!.status === PaymentStatus.Bought;
  }

  /** Lists the unassigned money of each transfer that is not settled. */
  get open(): number[] {
    const { transfers } = this.host.send("OpenTransfers", {}, clerk)[0] as unknown as {
      transfers: { openAmount: number }[];
    };
    return transfers.map(({ openAmount }) => openAmount);
  }
}

test.each([
  ["the amount of its invoice", 2_000, [1], [true, false], []],
  ["the sum of its invoices", 4_000, [1, 2], [true, true], []],
  ["less", 1_999, [1], [false, false], [1_999]],
  ["more", 2_001, [1], [false, false], [2_001]],
  ["twice the amount of an invoice that it names twice", 4_000, [1, 1], [false, false], [4_000]],
  ["an unknown invoice beside its own", 2_000, [1, 9], [false, false], [2_000]],
  ["no invoice", 2_000, [], [false, false], [2_000]],
])("a transfer with %s pays only if nothing is left to decide", (_, amount, named, paid, open) => {
  const bank = new Bank();
  bank.record(1, amount, named);
  expect([[1, 2].map((id) => bank.isPaid(id)), bank.open]).toEqual([paid, open]);
});

test("a transfer counts once, also from a file without the bank's reference", () => {
  const bank = new Bank();
  expect(bank.record(1, 500, [], 7)).toMatchObject({ wasKnown: false });
  expect(bank.record(1, 500, [], 7)).toMatchObject({ wasKnown: true });
  expect(bank.record(7, 500, [], 7)).toMatchObject({ wasKnown: true, transferId: 1 });
  expect(bank.record(2, 500, [], 7)).toMatchObject({ wasKnown: false }); // The bank says that this is another one.
  expect(bank.open).toEqual([500, 500]);
});

// @before ticketing 9
test("an invoice is paid in parts, and gets one receipt", () => {
  const bank = new Bank();
  bank.record(1, 500);
  bank.assign(1, 1, 500);
  expect([bank.isPaid(1), bank.open]).toEqual([false, [0]]);
  bank.record(2, 1_800);
  expect(bank.assign(2, 1, 1_501)).toMatchObject({ message: "TooMuchAssigned", value: 1_500 });
  const messages = bank.host.send("AssignTransfer", { transferId: 2, paymentId: 1, amount: 1_500 }, clerk);
  expect(messages.filter(({ message }) => message === "ReceiptIssued")).toMatchObject([
    { amount: 2_000, way: PaymentWay.Transfer },
  ]);
  expect([bank.isPaid(1), bank.open]).toEqual([true, [300]]);
  bank.send("DismissTransfer", { transferId: 2 });
  expect(bank.open).toEqual([]);
});

// @before ticketing 9
test.each([
  ["AssignTransfer", { transferId: 1, paymentId: 1, amount: 0 }],
  ["CancelInvoice", { paymentId: 1 }],
])("a part payment is unassigned again after %s", (name, fields) => {
  const bank = new Bank();
  bank.record(1, 500);
  bank.assign(1, 1, 500);
  bank.send(name, fields);
  expect(bank.open).toEqual([500]);
});

test("customers see and change no transfers", () => {
  const bank = new Bank();
  bank.record(1, 500);
  expect(bank.host.send("OpenTransfers", {}, customer(2))[0].message).not.toBe("TransferList");
  bank.host.send("DismissTransfer", { transferId: 1 }, customer(2));
  expect(bank.open).toEqual([500]);
});

// @before ticketing 9
test("money that has arrived is always paid, promised, dismissed or open", () => {
  const random = new Random(48);
  let paidCount = 0;
  for (let run = 0; run < 20; run++) {
    const bank = new Bank(4);
    let left = 0;
    for (let step = 0; step < 60; step++) {
      const [transferId, paymentId, amount] = [
        random.between(1, 12),
        random.between(1, 4),
        500 * random.below(6),
      ];
      const dice = random.below(20);
      if (dice < 6) left += bank.record(transferId, amount, [paymentId])["wasKnown"] === false ? amount : 0;
      else if (dice < 18) bank.assign(transferId, paymentId, amount);
      else if (dice < 19) bank.send("CancelInvoice", { paymentId });
      else {
        left -= sum(bank.open);
        bank.send("DismissTransfer", { transferId });
        left += sum(bank.open);
      }
    }
    const { parts } = bank.host.send("OpenTransfers", {}, clerk)[0] as unknown as {
      parts: { amount: number }[];
    };
    const paid = [1, 2, 3, 4].filter((id) => bank.isPaid(id)).length;
    expect(2_000 * paid + sum(parts.map(({ amount }) => amount)) + sum(bank.open)).toBe(left);
    paidCount += paid;
  }
  expect(paidCount).toBeGreaterThan(20);
});

const sum = (amounts: readonly number[]): number => amounts.reduce((total, amount) => total + amount, 0);
