import { expect, test } from "vitest";
import { Role } from "../../contract/context.ts";
import { DAY_US } from "../../contract/values/wall-clock.ts";
import { OrderBook } from "../orders/order-book.ts";
import { OrderStep, PaymentOutcome, PaymentWay } from "../ticketing-messages.ts";
import { type BoxOfficeHost, type Caller, customer, type Message, payee } from "./ticketing-host.ts";
import { buy, drawn, reply, seatPrice, showTerms } from "./ticketing-office.ts";

const clerk: Caller = { principalId: 8, roles: Role.Clerk };
const anna = { name: "Anna Berg", mail: "anna@example.org" };
const olga = { name: "Olga Lund", mail: "olga@example.org" };

/** Opens an office with the shows 7 and 8, in 10 and 100 days. Customer 2 is Anna. */
function theatre(version = 4): BoxOfficeHost {
  const host = drawn(["................"], { startsAt: 10 * DAY_US }, 3);
  host.send("CreateShow", { ...showTerms, showId: 8, startsAt: 100 * DAY_US });
  if (version === 4) host.activate(4);
  host.send("StoreContact", { accountId: 2, ...anna });
  return host;
}

function hold(host: BoxOfficeHost, showId: number, accountId = 2, seatCount = 2): number {
  const wish = { showId, accountId, seatCount, attributesAllowed: 0, together: 2 };
  return host.send("HoldBestAvailable", wish, accountId === payee ? clerk : customer(accountId))[0]
    .holdId as number;
}

function request(host: BoxOfficeHost, [holdId, ...others]: readonly number[]): Message {
  return host.send(
    "RequestPayment",
    { holdId, others: others.map((id) => ({ holdId: id })) },
    customer(2),
  )[0];
}

function capture(host: BoxOfficeHost, { paymentId }: Message): Message[] {
  const reference = `charge ${paymentId as number}`;
  return host.send("ReportPayment", { paymentId, outcome: PaymentOutcome.Captured, reference });
}

const order = (host: BoxOfficeHost, orderId: number): Message => host.send("Order", { orderId })[0];
const ticketIds = (details: Message): unknown[] =>
  (details.tickets as Message[]).map(({ ticketId }) => ticketId);

/** Takes the due emails and reports them as sent. */
function emails(host: BoxOfficeHost): Message[] {
  const mails = host.send("TakeMails")[0].mails as Message[];
  for (const { mailId } of mails) {
    host.send("ReportMail", { mailId, isSent: true, isRefused: false, reason: "" });
  }
  return mails;
}

function payRefunds(host: BoxOfficeHost): void {
  for (const { refundId } of host.send("DuePayments")[0].refunds as Message[]) {
    host.send("ReportRefund", { refundId, isPaid: true });
  }
}

test("one payment for two shows is one order with one email, and its receipts name it", () => {
  const host = theatre();
  const events = capture(host, request(host, [hold(host, 7), hold(host, 8)]));
  expect(order(host, 1)).toMatchObject({ ...anna, dueAmount: 0 });
  expect(ticketIds(order(host, 1))).toEqual([1, 2, 3, 4]);
  expect(events.filter(({ message }) => message === "ReceiptIssued")).toMatchObject([
    { orderId: 1 },
    { orderId: 1 },
  ]);
  expect(emails(host)).toMatchObject([{ kind: "tickets", orderId: 1, ticketCount: 4 }]);
});

test("a later buyer with the same account takes over neither a paid order nor one that is being paid", () => {
  const host = theatre();
  buy(host, hold(host, 7));
  const payment = request(host, [hold(host, 7)]);
  host.send("StoreContact", { accountId: 2, ...olga });
  capture(host, payment);
  buy(host, hold(host, 8));
  expect(emails(host).map(({ mail }) => mail)).toEqual([anna.mail, anna.mail, olga.mail]);
  const tickets = host.send("TicketsOfShow", { showId: 7 })[0].tickets as Message[];
  expect(new Set(tickets.map(({ guestName }) => guestName))).toEqual(new Set([anna.name]));
  host.send("ChangeShow", { showId: 7, startsAt: 11 * DAY_US });
  expect(emails(host)).toMatchObject([1, 2].map((orderId) => ({ kind: "show-moved", orderId, ...anna })));
  expect(host.send("WriteToGuests", { showId: 7, subject: "Parking", text: "None." })[0].guestCount).toBe(1);
});

test("a second attempt to pay keeps the order, with the address that was typed last", () => {
  const host = theatre();
  const holdId = hold(host, 7);
  const { paymentId } = request(host, [holdId]);
  host.send("ReportPayment", { paymentId, outcome: PaymentOutcome.Failed, reference: "" });
  host.send("StoreContact", { accountId: 2, ...olga });
  capture(host, request(host, [holdId]));
  expect([order(host, 1), order(host, 2)]).toMatchObject([olga, { message: "UnknownOrder" }]);
});

test("an anonymous purchase takes no memory, and gets the contact that its account gives afterwards", () => {
  const host = theatre();
  buy(host, hold(host, 7, 3), 3);
  expect([order(host, 1), host.ticketing.office.orders.byId.size]).toMatchObject([
    { accountId: 3, name: "" },
    0,
  ]);
  host.send("StoreContact", { accountId: 3, ...olga });
  expect(order(host, 1)).toMatchObject(olga);
});

test("only its customer and the office read an order, and only the office changes it", () => {
  const host = theatre();
  buy(host, hold(host, 7));
  const read = (caller: Caller): string => reply(host.send("Order", { orderId: 1 }, caller));
  const usher = { principalId: 7, roles: Role.Usher };
  expect([customer(2), clerk, customer(3), usher].map(read)).toEqual([
    "OrderDetails",
    "OrderDetails",
    "UnknownOrder",
    "UnknownOrder",
  ]);
  expect(reply(host.send("ChangeOrder", { orderId: 1, ...olga }, customer(2)))).toBe("Forbidden");
});

test("a clerk adds an address to a sale at the window, and sends its tickets there", () => {
  const host = theatre();
  host.send("SellHold", { holdId: hold(host, 7, payee), guestName: "Olga" }, clerk);
  expect(reply(host.send("ResendOrder", { orderId: 1 }, clerk))).toBe("OrderWithoutAddress");
  expect(host.send("ChangeOrder", { orderId: 1, ...olga }, clerk).at(-1)).toMatchObject({
    step: OrderStep.BuyerChanged,
    clerkPrincipalId: 8,
  });
  host.send("ResendOrder", { orderId: 1 }, clerk);
  expect(emails(host)).toMatchObject([{ kind: "tickets", orderId: 1, ...olga }]);
  host.send("RefundTickets", { ticketId: 1, ticketCount: 2 }, clerk);
  expect(reply(host.send("ResendOrder", { orderId: 1 }, clerk))).toBe("NothingToSend");
});

test("all orders of an address are found, whatever its case, and are sent again in one email", () => {
  const host = theatre();
  buy(host, hold(host, 7));
  host.send("StoreContact", { accountId: 3, name: "A. Berg", mail: "Anna@Example.org" });
  buy(host, hold(host, 8, 3), 3);
  host.send("StoreContact", { accountId: 2, ...olga });
  buy(host, hold(host, 8));
  emails(host);
  for (const mail of ["ANNA@example.org", anna.mail, "nobody@example.org", ""]) {
    host.send("SendTicketsAgain", { mail });
  }
  expect(emails(host)).toMatchObject([{ kind: "tickets-again", orderId: 2 }]);
  expect(host.send("BuyerOrders", { orderId: 2 })[0].orders).toEqual([{ orderId: 2 }, { orderId: 1 }]);
});

test("the refund of a cancelled show names that show, and goes to the order that paid for a gift", () => {
  const host = theatre();
  capture(host, request(host, [hold(host, 7), hold(host, 8)]));
  host.send("StoreContact", { accountId: 3, ...olga });
  host.send("TransferTickets", { toAccountId: 3, tickets: [{ ticketId: 3 }, { ticketId: 4 }] }, customer(2));
  expect(order(host, 2)).toMatchObject({ ...olga, tickets: [{ isGift: true }, { isGift: true }] });
  emails(host);
  host.send("CancelShow", { showId: 8 });
  expect(host.send("OwedMoney")[0].refunds).toMatchObject([{ showId: 8, orderId: 1, name: anna.name }]);
  payRefunds(host);
  expect(emails(host)).toMatchObject([
    { kind: "show-cancelled", ...olga },
    { kind: "money-back", showId: 8, amount: 2 * seatPrice, ...anna },
  ]);
});

test.each([
  ["a reservation", PaymentWay.Cash],
  ["a card payment", PaymentWay.Terminal],
  ["an invoice", PaymentWay.Cash],
  ["an invoice", PaymentWay.Transfer],
])("a clerk records the payment of %s by method %i, once and for the amount due", (kind, way) => {
  const host = theatre();
  const [holdId, payBy] = [hold(host, 7), 5 * DAY_US];
  if (kind === "a reservation") host.send("ReserveHold", { holdId, payBy }, clerk);
  else if (kind === "an invoice") {
    host.send("WriteInvoice", { holdId, payBy, recipient: "School\nLane 4" }, clerk);
  } else request(host, [holdId]);
  const pay = (amount: number): Message[] => host.send("PayOrder", { orderId: 1, way, amount }, clerk);
  expect(order(host, 1)).toMatchObject({ dueAmount: 2 * seatPrice, holds: [{ holdId }] });
  // @before ticketing 5
  expect(reply(pay(seatPrice))).toBe("PriceChanged");
  expect(pay(2 * seatPrice).find(({ message }) => message === "ReceiptIssued")).toMatchObject({
    way,
    orderId: 1,
  });
  expect(order(host, 1)).toMatchObject({ dueAmount: 0, tickets: [{}, {}] });
  expect(reply(pay(2 * seatPrice))).toMatch(/NothingToPay|PaymentWayUnfit/);
  expect(host.ticketing.office.payments.open.size).toBe(0);
});

test("a checkout that reserves two shows for the box office gets one email, unless it is paid at once", () => {
  const host = theatre();
  for (const isPaid of [false, true]) {
    const holdIds = [hold(host, 7), hold(host, 8)];
    const payment = request(host, holdIds);
    for (const holdId of holdIds) host.send("ReserveHold", { holdId, payBy: DAY_US });
    if (isPaid) capture(host, payment);
    host.advanceTo(host.now + 20_000_000);
    expect(emails(host)).toMatchObject([{ kind: isPaid ? "tickets" : "seats-held" }]);
  }
});

test("erasing an address erases its orders only, also when another buyer has used the account since", () => {
  const host = theatre();
  buy(host, hold(host, 7));
  host.send("StoreContact", { accountId: 2, ...olga });
  buy(host, hold(host, 7));
  expect(host.send("ForgetCustomer", { mail: anna.mail })[0].accountCount).toBe(1);
  expect([order(host, 1), order(host, 2)]).toMatchObject([{ name: "", mail: "" }, olga]);
});

test("an order leaves memory with its last show, which an exchange may put off", () => {
  const host = theatre();
  buy(host, hold(host, 7));
  buy(host, hold(host, 7));
  request(host, [hold(host, 7)]);
  host.send("ExchangeTickets", { showId: 8, tickets: [{ ticketId: 3 }], seats: [{ seat: 0 }] }, customer(2));
  const { byId } = host.ticketing.office.orders;
  host.advanceTo(60 * DAY_US);
  expect([...byId.keys()]).toEqual([2]);
  host.advanceTo(150 * DAY_US);
  expect(byId.size).toBe(0);
});

test("a full book drops its oldest order, in whatever order a snapshot has restored them", () => {
  const book = new OrderBook(2);
  for (const orderId of [1e12, 5, 1e12 + 2, 1e12 + 1]) {
    book.set({ orderId, accountId: 2, ...anna, language: "", paymentId: 0, showIds: [7] });
  }
  expect(book.withAddress(anna.mail)).toEqual([1e12 + 2, 1e12 + 1]);
});

test("the activation makes an order of each earlier purchase, gift, invoice and reservation", () => {
  const host = theatre(3);
  host.send("StoreContact", { accountId: 3, ...olga });
  host.send("StoreSeries", {
    seriesId: 1,
    name: "Both",
    discountPpm: 100_000,
    shows: [{ showId: 7 }, { showId: 8 }],
  });
  const [{ holds }] = host.send("HoldSeries", { seriesId: 1, accountId: 2, seatCount: 2 }, customer(2));
  capture(
    host,
    request(
      host,
      (holds as Message[]).map(({ holdId }) => holdId as number),
    ),
  );
  host.send("TransferTickets", { toAccountId: 3, tickets: [{ ticketId: 4 }] }, customer(2));
  host.send("SellHold", { holdId: hold(host, 7, payee), guestName: "Ida Falk" }, clerk);
  host.send(
    "WriteInvoice",
    { holdId: hold(host, 7, payee), payBy: DAY_US, recipient: "School\nLane 4" },
    clerk,
  );
  host.send("ReserveHold", { holdId: hold(host, 8, 3), payBy: DAY_US }, clerk);
  const unfinished = request(host, [hold(host, 8)]);
  emails(host);
  host.activate(4);
  capture(host, unfinished);
  const orders = [1, 2, 3, 4, 5, 6].map((orderId) => order(host, orderId));
  expect(orders.map((one) => [one.name, ticketIds(one), one.dueAmount])).toEqual([
    [anna.name, [1, 2, 3], 0],
    [olga.name, [4], 0],
    ["Ida Falk", [5, 6], 0],
    ["School", [], 2 * seatPrice],
    [olga.name, [], 2 * seatPrice],
    [anna.name, [7, 8], 0],
  ]);
  expect(orders[1].tickets).toMatchObject([{ isGift: true, isSubscription: true }]);
  emails(host);
  host.send("ReturnTickets", { tickets: [{ ticketId: 4 }] });
  payRefunds(host);
  expect(emails(host)).toMatchObject([{ kind: "money-back", orderId: 1, showId: 8, ...anna }]);
});

// @before ticketing 9
test("the activation publishes a large season in steps, each ticket once", () => {
  const host = theatre(3);
  host.send("ChangeCapacity", { showId: 7, sectionNumber: 2, capacity: 2_200 });
  for (let sale = 0; sale < 11; sale++) {
    const places = { showId: 7, accountId: payee, sectionNumber: 2, seatCount: 200 };
    host.send("SellHold", { holdId: host.send("HoldPlaces", places, clerk)[0].holdId }, clerk);
  }
  host.activate(4);
  buy(host, hold(host, 8));
  const later = [1, 2, 3].flatMap(() => host.advanceTo(host.now + 1_000_000));
  const migrated = later.filter(({ step }) => step === OrderStep.Migrated).map(({ ticketId }) => ticketId);
  expect(migrated).toEqual(Array.from({ length: 1_200 }, (_, nth) => 1_001 + nth));
});
