import { expect, test } from "vitest";
import type { Context } from "../../contract/context.ts";
import { tokenOfKey } from "../../contract/values/personal.ts";
import { PaymentOutcome, PaymentStatus, PaymentWay } from "../ticketing-messages.ts";
import { GUARDED_ERASURES } from "../ticketing-versions.ts";
import { type Message, operator } from "./ticketing-host.ts";
import { LedgerHost, type Sale } from "./ticketing-ledger-host.ts";

const IBAN = "DE02120300000000202051";
/** The school's name under key 11 and the teacher's address under key 21, with their lookup keys. */
const [SCHOOL, TEACHER] = [`${tokenOfKey(11)}@00000c`, `${tokenOfKey(21)}@00000m`];

/** Sells to the school by an invoice, which is paid. `destroyed` lists the keys that erasures have destroyed. */
function invoiced(version: number): { counter: LedgerHost; sale: Sale; destroyed: number[] } {
  const counter = new LedgerHost(version);
  const { holdId, accountId } = counter.reserve(false);
  const terms = { holdId, payBy: 400_000_000_000, recipient: SCHOOL };
  const sale = { ...counter.send("WriteInvoice", terms), holdId, accountId } as object as Sale;
  counter.send("PayOrder", { orderId: sale.orderId, way: PaymentWay.Transfer, amount: 2_100 });
  counter.send("ChangeOrder", { orderId: sale.orderId, name: "", mail: TEACHER });
  return { counter, sale, destroyed: watchKeys(counter) };
}

function watchKeys({ office }: LedgerHost): number[] {
  const destroyed: number[] = [];
  office.erasureHandlers.destroy = (keyNumber: number, _context: Context) => void destroyed.push(keyNumber);
  return destroyed;
}

test.each([8, GUARDED_ERASURES])(
  "an invoice of version %i outlasts the erasure of its archived order, until its retention period ends",
  (version) => {
    const { counter } = invoiced(version);
    if (version < GUARDED_ERASURES) counter.host.activate(GUARDED_ERASURES);
    counter.wait(150);
    counter.host.restart(GUARDED_ERASURES);
    const destroyed = watchKeys(counter);
    expect(counter.send("ForgetCustomer", { mail: TEACHER })).toMatchObject({
      archivedOrderCount: 1,
      keptInvoiceCount: 1,
    });
    counter.wait(10 * 366);
    expect(destroyed.toSorted((a, b) => a - b)).toEqual([21, 22]);
    counter.wait(366);
    expect(destroyed.toSorted((a, b) => a - b)).toEqual([11, 12, 21, 22]);
    expect(counter.office.retainedInvoices.byId.size).toBe(0);
  },
);

// @before ticketing 9
test("in version 8, an erasure takes the recipient of a paid invoice", () => {
  const { counter, destroyed } = invoiced(8);
  counter.send("ForgetCustomer", { mail: TEACHER });
  expect(destroyed).toContain(11);
});

test("a refund keeps its account when its show has to make room, and its archived order is not erased", () => {
  const { counter, sale } = invoiced(GUARDED_ERASURES);
  counter.send("ReturnTickets", { tickets: [{ ticketId: 1 }] });
  counter.send("SetRefundAccount", { orderId: sale.orderId, iban: IBAN, holder: "School" }, operator);
  const empty = { accountId: sale.accountId, name: "", mail: "" };
  expect(counter.send("StoreContact", empty, operator)).toMatchObject({ keptOrderCount: 1 });
  counter.wait(102);
  Object.assign(counter.office.limits, { showsMax: 2 });
  counter.asBank(({ showArchive }, context) => showArchive.makeRoom(context));
  expect(counter.office.orders.get(sale.orderId)).toBeUndefined();
  const refusal: Message = counter.send("ForgetCustomer", { mail: TEACHER });
  expect(refusal).toMatchObject({ value: sale.orderId });
  expect(counter.owed).toMatchObject([{ iban: IBAN, holder: "School" }]);
});

/** Erases the order of an unpaid invoice for 2,100. */
function erasedUnpaid(): { counter: LedgerHost; sale: Sale; reply: Message; statusOf: () => unknown } {
  const counter = new LedgerHost(GUARDED_ERASURES);
  const sale = counter.reserve();
  const reply = counter.send("EraseOrders", { orders: [sale], erasesUnsettled: true }, operator);
  return { counter, sale, reply, statusOf: () => counter.send("Invoice", sale)["status"] };
}

test("an erasure cancels an unpaid invoice, and cash then pays the seats as a reservation", () => {
  const { counter, sale, reply, statusOf } = erasedUnpaid();
  expect(reply).toMatchObject({ erasedInvoiceCount: 1, cancelledInvoiceCount: 1 });
  expect(counter.send("CreditNotes", sale)["lines"]).toMatchObject([{ amount: 2_100 }]);
  counter.send("PayOrder", { orderId: sale.orderId, way: PaymentWay.Cash, amount: 2_100 });
  expect([statusOf(), counter.order(sale).tickets.length]).toEqual([PaymentStatus.Failed, 2]);
});

test("a transfer for an erased invoice is owed back to its payer once the seats are free", () => {
  const { counter, sale, statusOf } = erasedUnpaid();
  counter.transfer(sale, 2_100, IBAN);
  counter.wait(5);
  expect(statusOf()).toBe(PaymentStatus.Failed);
  expect(counter.owed).toMatchObject([{ amount: 2_100, iban: IBAN }]);
});

test("a payment that is reported for an erased invoice is owed back", () => {
  const { counter, sale, statusOf } = erasedUnpaid();
  const report = { paymentId: sale.paymentId, outcome: PaymentOutcome.Captured, reference: "late" };
  counter.send("ReportPayment", report, operator);
  expect(statusOf()).toBe(PaymentStatus.Refunded);
  expect(counter.owed).toMatchObject([{ amount: 2_100 }]);
});

test("an invoice whose payment is only authorised is still to pay", () => {
  const counter = new LedgerHost(GUARDED_ERASURES);
  const sale = counter.reserve();
  const report = { paymentId: sale.paymentId, outcome: PaymentOutcome.Authorised, reference: "soon" };
  counter.send("ReportPayment", report, operator);
  expect(counter.send("EraseOrders", { orders: [sale] }, operator).message).toBe("OrderUnsettled");
});

// @before ticketing 9
test("keys count as earlier only if there were orders before version 9", () => {
  const upgraded = new LedgerHost(7);
  upgraded.reserve();
  upgraded.host.activate(GUARDED_ERASURES);
  const offices = [upgraded.office, new LedgerHost(GUARDED_ERASURES).office];
  expect(offices.map(({ orderKeys }) => orderKeys.isEarlier(1))).toEqual([true, false]);
});
