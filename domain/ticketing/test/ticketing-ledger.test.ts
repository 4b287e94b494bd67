import { expect, test } from "vitest";
import { Random } from "@lockstep/test-kit/drawing/random";
import { Role } from "../../contract/context.ts";
import { DAY_US } from "../../contract/values/wall-clock.ts";
import {
  AssignedAs,
  PaymentOutcome,
  PaymentStatus,
  PaymentWay,
  RefundWay,
  TicketStatus,
} from "../ticketing-messages.ts";
import { type BoxOfficeHost, type Caller, type Message, operator, payee } from "./ticketing-host.ts";
import { drawn, showTerms } from "./ticketing-office.ts";

const clerk: Caller = { principalId: 20, roles: Role.Clerk };
const { Cash, Card, Terminal, Transfer } = PaymentWay;
const IBAN = "DE02120300000000202051";

interface Sale {
  readonly orderId: number;
  readonly holdId: number;
  readonly paymentId: number;
}
type Amounts = Readonly<Record<string, number>>;

/** A box office whose tickets cost 1,000 at 7 %, and a fee of 50. It keeps every receipt. */
class Counter {
  readonly host: BoxOfficeHost;
  readonly receipts: Message[] = [];
  private transferCount = 0;

  constructor(version = 6) {
    const terms = { startsAt: 30 * DAY_US, taxPpm: 70_000, feeAmount: 50, feeAccountId: payee };
    this.host = drawn([".".repeat(40)], terms, version);
  }

  send(name: string, fields: object = {}, caller = clerk): Message {
    const messages = this.host.send(name, fields, caller);
    this.receipts.push(...messages.filter(({ message }) => message === "ReceiptIssued"));
    return messages[0];
  }

  /** Reserves two seats for four days, for 2,100. */
  reserve(isInvoiced = true): Sale {
    const { holdId } = this.send("HoldBestAvailable", {
      showId: 7,
      accountId: payee,
      seatCount: 2,
      attributesAllowed: 0,
      together: 2,
    });
    const terms = { holdId, payBy: this.host.now + 4 * DAY_US };
    const { paymentId = 0 } = isInvoiced
      ? this.send("WriteInvoice", { ...terms, recipient: "School" })
      : this.send("ReserveHold", terms);
    const { orderId } = this.send("Hold", { holdId });
    this.send("ChangeOrder", { orderId, name: "School", mail: `${orderId as number}@example.org` });
    return { orderId, holdId, paymentId } as Sale;
  }

  pay({ orderId }: Sale, way: PaymentWay, amount: number): string {
    return this.send("PayOrder", { orderId, way, amount }).message;
  }

  /** Records a line of a statement. @returns its id */
  arrive(amount: number, named: readonly Sale[] = [], account = {}): number {
    const transferId = ++this.transferCount;
    const invoices = named.map(({ paymentId }) => ({ paymentId }));
    this.send("RecordTransfer", {
      transferId,
      contentId: transferId,
      assetId: 1,
      amount,
      invoices,
      ...account,
    });
    return transferId;
  }

  order({ orderId }: Sale): Message {
    return this.send("Order", { orderId });
  }

  list(query: string, group: string, fields: object = {}, caller = clerk): Amounts[] {
    return this.send(query, fields, caller)[group] as Amounts[];
  }

  get owed(): Amounts[] {
    return this.list("OwedMoney", "refunds");
  }

  get unassigned(): number {
    return sum(this.list("OpenTransfers", "transfers"), "openAmount");
  }

  /** Sums a field of the receipts that pass a test, refunds below 0. */
  booked(isMeant: (receipt: Message) => boolean, field = "amount"): number {
    return this.receipts
      .filter(isMeant)
      .reduce((total, each) => total + (each["isRefund"] === true ? -1 : 1) * (each[field] as number), 0);
  }

  bookedBy(method: PaymentWay): number {
    return this.booked(({ way }) => way === method);
  }

  emailsOf({ orderId }: Sale): string[] {
    return [...this.host.ticketing.office.emails.due.values()]
      .filter((each) => each.orderId === orderId)
      .map(({ kind }) => kind);
  }
}

const sum = (rows: readonly Amounts[], field: string): number =>
  rows.reduce((total, row) => total + row[field], 0);
const METHODS = [Cash, Terminal, Transfer];

test.each(METHODS.flatMap((first) => METHODS.map((second) => [first, second])))(
  "an invoice is paid by method %i and then %i, and each part goes back its own way",
  (first, second) => {
    const counter = new Counter();
    const sale = counter.reserve();
    counter.pay(sale, first, 600);
    expect(counter.order(sale)).toMatchObject({ dueAmount: 1_500, depositAmount: 600, tickets: [] });
    expect(counter.bookedBy(first)).toBe(600);
    counter.pay(sale, second, 1_500);
    expect(counter.send("Invoice", { paymentId: sale.paymentId })).toMatchObject({
      status: PaymentStatus.Bought,
      dueAmount: 0,
    });
    expect(counter.bookedBy(second)).toBe(first === second ? 2_100 : 1_500);
    expect(counter.booked(() => true, "taxAmount")).toBe(2 * 65);

    counter.send("CancelShow", { showId: 7 }, operator);
    const transferred = (first === Transfer ? 600 : 0) + (second === Transfer ? 1_500 : 0);
    expect(counter.order(sale)).toMatchObject({
      owedTransferAmount: transferred,
      owedCashAmount: 2_100 - transferred,
    });
    for (const ticketId of [1, 2]) counter.send("RefundTickets", { ticketId, ticketCount: 1 });
    const confirmed = [...counter.host.ticketing.office.emails.due.values()].filter(({ kind }) =>
      kind.endsWith("-back"),
    );
    expect(confirmed.reduce((total, { amount }) => total + amount, 0)).toBe(2_100 - transferred);
    expect(METHODS.map((way) => counter.bookedBy(way))).toEqual([0, 0, 0]);
    expect(sum(counter.list("CreditNotes", "lines", { paymentId: sale.paymentId }), "amount")).toBe(2_100);
  },
);

test("the receipts of a refund mirror those of the sale", () => {
  const counter = new Counter();
  counter.arrive(2_100, [counter.reserve()]);
  counter.send("CancelShow", { showId: 7 }, operator);
  const [tickets, fees] = [
    { amount: 2_000, taxAmount: 130 },
    { amount: 100, taxAmount: 0 },
  ];
  expect(counter.receipts).toMatchObject([tickets, fees, tickets, fees]);
});

test("an invoice with its credit notes equals the order's receipts at each tax rate, after every change", () => {
  const counter = new Counter();
  const sale = counter.reserve();
  counter.arrive(2_100, [sale]);
  const prices = [1, 2].map((category) => ({ category, price: 1_200 }));
  counter.send("CreateShow", { ...showTerms, showId: 8, taxPpm: 190_000, prices }, operator);
  const changes = {
    ExchangeTickets: { showId: 8, tickets: [{ ticketId: 1 }], seats: [{ seat: 0 }] },
    CorrectTax: { showId: 7, taxPpm: 190_000 },
    ReturnTickets: { tickets: [{ ticketId: 1 }] },
    CancelShow: { showId: 7 },
  };
  for (const [nth, [name, fields]] of Object.entries(changes).entries()) {
    counter.send(name, fields, operator);
    const notes = counter.list("CreditNotes", "lines", { paymentId: sale.paymentId });
    expect(notes.at(-1), name).toMatchObject({ noteNumber: nth + 1 });
    const charged = [
      ...counter.list("Invoice", "holds", { paymentId: sale.paymentId }),
      ...notes.filter((line) => line["isReplacement"]),
    ];
    const credited = notes.filter((line) => !line["isReplacement"]);
    expect(sum(charged, "amount") - sum(credited, "amount"), name).toBe(counter.booked(() => true));
    for (const rate of [70_000, 190_000]) {
      const hasRate = ({ taxPpm }: Readonly<Record<string, unknown>>): boolean => taxPpm === rate;
      const tax = sum(charged.filter(hasRate), "taxAmount") - sum(credited.filter(hasRate), "taxAmount");
      expect(tax, name).toBe(counter.booked(hasRate, "taxAmount"));
    }
  }
});

test("a refund names the method that paid that ticket", () => {
  const counter = new Counter();
  const sale = counter.reserve();
  counter.pay(sale, Transfer, 1_050);
  counter.pay(sale, Cash, 1_050);
  expect(counter.send("ReturnTickets", { tickets: [{ ticketId: 2 }] })).toMatchObject({
    way: RefundWay.Cash,
  });
});

test("the box office takes no more cash than is due, and no payment against an outdated amount", () => {
  const counter = new Counter();
  const sale = counter.reserve(false);
  expect(counter.pay(sale, Cash, 2_101)).toBe("PriceChanged");
  const part = { orderId: sale.orderId, way: Cash, amount: 100, dueAmount: 2_100 };
  expect([counter.send("PayOrder", part).message, counter.send("PayOrder", part).message]).toEqual([
    "OrderUpdated",
    "PriceChanged",
  ]);
});

test.each([
  ["as one transfer", [2_100], [2_100]],
  ["in two transfers", [2_100], [1_000, 1_100]],
  ["before the rest", [1_050], [1_050, 1_050]],
  ["after the rest", [1_500], [600, 1_500]],
  ["in the parts that were recorded", [500, 700], [900, 500, 700]],
])("money that was recorded by hand counts once when the statement shows it %s", (_, recorded, shown) => {
  const counter = new Counter();
  const sale = counter.reserve();
  for (const amount of recorded) counter.pay(sale, Transfer, amount);
  for (const amount of shown) counter.arrive(amount, [sale]);
  expect([counter.unassigned, counter.bookedBy(Transfer), counter.order(sale)["dueAmount"]]).toEqual([
    0, 2_100, 0,
  ]);
  counter.arrive(2_100, [sale]);
  expect(counter.unassigned).toBe(2_100);
});

test.each<[string, (counter: Counter, sale: Sale) => unknown, string[]]>([
  [
    "expires",
    ({ host }) => [3, 4].map((days) => host.advanceTo(1_000_000 + days * DAY_US)),
    ["payment-reminder", "order-expired"],
  ],
  ["is cancelled", (counter, { orderId }) => counter.send("CancelOrder", { orderId }), ["order-cancelled"]],
  [
    "gives up its seats",
    (counter, { holdId }) => counter.send("ReleaseHold", { holdId }),
    ["order-cancelled"],
  ],
  ["loses its show", (counter) => counter.send("CancelShow", { showId: 7 }, operator), ["show-cancelled"]],
])("an order that %s is told so, and is owed its deposit until that is paid once", (_, end, emails) => {
  const counter = new Counter();
  const sale = counter.reserve(false);
  counter.pay(sale, Cash, 500);
  expect(counter.owed).toEqual([]);
  end(counter, sale);
  expect(counter.emailsOf(sale)).toEqual(["part-paid", ...emails]);
  expect([counter.owed, counter.bookedBy(Cash)]).toMatchObject([[{ amount: 500, way: Cash }], 500]);
  const refund = { refundId: counter.owed[0]["refundId"], isByTransfer: false };
  expect([counter.send("PayRefund", refund).message, counter.send("PayRefund", refund).message]).toEqual([
    "RefundNoted",
    "UnknownPayment",
  ]);
  expect([counter.owed, counter.bookedBy(Cash)]).toEqual([[], 0]);
});

test("the rest of an expired invoice still buys its seats with the deposit", () => {
  const counter = new Counter();
  const sale = counter.reserve();
  counter.pay(sale, Cash, 500);
  counter.host.advanceTo(5 * DAY_US);
  counter.arrive(1_600, [sale]);
  expect(counter.order(sale)).toMatchObject({ owedAmount: 0, depositAmount: 0, tickets: [{}, {}] });
});

test("a deposit in a file of transfers is in no second file, and buys no seats", () => {
  const counter = new Counter();
  const sale = counter.reserve();
  counter.pay(sale, Cash, 500);
  counter.host.advanceTo(5 * DAY_US);
  const file = (fileId: number): string =>
    counter.send("FileRefund", { refundId: counter.owed[0]["refundId"], amount: 500, fileId }).message;
  expect([file(1), file(2)]).toEqual(["RefundNoted", "UnknownPayment"]);
  counter.arrive(2_100, [sale]);
  expect([counter.order(sale)["tickets"], counter.owed]).toMatchObject([
    [{}, {}],
    [{ amount: 500, fileId: 1 }],
  ]);
});

test("a card pays the rest after a deposit, and a cancelled show owes each its part", () => {
  const counter = new Counter();
  const sale = counter.reserve(false);
  counter.pay(sale, Cash, 500);
  const { paymentId, amount } = counter.send("RequestPayment", { holdId: sale.holdId });
  counter.send("ReportPayment", { paymentId, outcome: PaymentOutcome.Captured, reference: "card" }, operator);
  expect([amount, counter.bookedBy(Card), counter.bookedBy(Cash), counter.owed]).toEqual([
    1_600,
    1_600,
    500,
    [],
  ]);
  counter.send("CancelShow", { showId: 7 }, operator);
  expect(counter.order(sale)).toMatchObject({ owedAmount: 2_100 });
  expect(counter.send("RefundTickets", { ticketId: 2, ticketCount: 1 })["parts"]).toEqual([
    { way: Cash, amount: 500 },
    { way: Card, amount: 550 },
  ]);
  expect(counter.list("DuePayments", "refunds", {}, operator)).toMatchObject([
    { amount: 1_050, reference: "card" },
    { amount: 550, reference: "card" },
  ]);
});

// @before ticketing 9
test("in version 5, an overpayment is owed to the account that paid first, which an erasure removes", () => {
  const counter = new Counter(5);
  const sale = counter.reserve();
  counter.arrive(2_100, [sale], { iban: IBAN, holder: "School" });
  const transferId = counter.arrive(300, [sale], { iban: "DE89370400440532013000", holder: "Stranger" });
  counter.send("AssignTransfer", {
    transferId,
    paymentId: sale.paymentId,
    amount: 300,
    assignedAs: AssignedAs.Overpayment,
  });
  expect([counter.owed, counter.list("OpenTransfers", "transfers")]).toMatchObject([
    [{ amount: 300, way: Transfer, iban: IBAN }],
    [],
  ]);
  counter.send("ForgetCustomer", { mail: "1@example.org" });
  expect(counter.owed).toMatchObject([{ amount: 300, iban: "", holder: "" }]);
});

test.each([
  ["ForgetCustomer", { mail: "1@example.org" }],
  ["EraseOrders", { orders: [{ orderId: 1 }] }],
])(
  "%s leaves an order whose invoice or refund is still to pay, unless it is told to go ahead",
  (name, fields) => {
    const counter = new Counter(9);
    const sale = counter.reserve();
    const refused = { message: "OrderUnsettled", value: sale.orderId };
    expect(counter.send(name, fields, operator)).toMatchObject(refused);
    counter.pay(sale, Transfer, 2_100);
    counter.send("ReturnTickets", { tickets: counter.list("Order", "tickets", sale) });
    counter.send("SetRefundAccount", { orderId: sale.orderId, iban: IBAN, holder: "School" }, operator);
    expect(counter.send(name, fields, operator)).toMatchObject(refused);
    counter.send("StoreContact", { accountId: payee, name: "", mail: "" }, operator);
    expect(counter.owed).toMatchObject([{ iban: IBAN, holder: "School" }]);
    counter.send(name, { ...fields, erasesUnsettled: true }, operator);
    expect(counter.owed).toMatchObject([{ iban: "", holder: "" }]);
  },
);

// @before ticketing 9
test("version 5 takes over part payments, recorded transfers and reservations", () => {
  const counter = new Counter(4);
  const [partly, recorded] = [counter.reserve(), counter.reserve()];
  counter.send("AssignTransfer", {
    transferId: counter.arrive(600),
    paymentId: partly.paymentId,
    amount: 600,
  });
  counter.pay(recorded, Transfer, 2_100);
  counter.host.activate(5);
  counter.arrive(2_100, [recorded]);
  counter.host.advanceTo(3.5 * DAY_US);
  expect([counter.unassigned, counter.emailsOf(partly)]).toEqual([0, ["payment-reminder"]]);
  expect(counter.send("Invoice", { paymentId: partly.paymentId })).toMatchObject({
    invoiceNumber: 1,
    amount: 2_100,
    dueAmount: 1_500,
  });
  counter.pay(partly, Cash, 1_500);
  expect([counter.order(partly)["tickets"], counter.list("OpenTransfers", "transfers")]).toMatchObject([
    [{}, {}],
    [],
  ]);
});

// @before ticketing 9
test("in random weeks of version 5, the receipts equal the drawer, the bank, the card payments and the tickets after every step", () => {
  const random = new Random(65);
  let [ticketCount, refundCount] = [0, 0];
  for (let week = 0; week < 40; week++) {
    const counter = new Counter(5);
    const sales = Array.from({ length: 5 }, () => counter.reserve(random.chance(0.7)));
    const real: Record<number, number> = { [Cash]: 0, [Terminal]: 0, [Card]: 0, [Transfer]: 0 };
    for (let step = 0; step < 50; step++) {
      refundCount += Number(playStep(counter, random.pick(sales), real, random));
      const { deposits, payments } = counter.host.ticketing.office;
      // The refund of a ticket has its receipt before the money leaves.
      const leaving = (way: PaymentWay): number =>
        sum(
          counter.owed.filter((each) => each["way"] === way && payments.refunds.has(each["refundId"])),
          "amount",
        );
      const unseen = sum(counter.list("OpenTransfers", "expected"), "amount");
      expect(real).toEqual({
        [Cash]: counter.bookedBy(Cash),
        [Terminal]: counter.bookedBy(Terminal),
        [Card]: counter.bookedBy(Card) + leaving(Card),
        [Transfer]: counter.bookedBy(Transfer) + leaving(Transfer) + counter.unassigned - unseen,
      });
      expect(counter.booked(({ isDeposit }) => isDeposit === true)).toBe(
        deposits.all().reduce((total, { amount }) => total + amount, 0),
      );
      expect(counter.booked(({ isDeposit }) => isDeposit !== true)).toBe(
        counter.host.ledger.freeOf(payee, 1),
      );
    }
    const valid = sales
      .flatMap(({ orderId }) => counter.list("Order", "tickets", { orderId }))
      .filter(({ status }) => status === TicketStatus.Valid);
    expect(counter.booked(() => true, "taxAmount")).toBe(sum(valid, "taxAmount"));
    ticketCount += valid.length;
  }
  expect(Math.min(ticketCount, refundCount)).toBeGreaterThan(40);
});

/** Does one thing that a box office does, and moves the real money with it. @returns true if it has paid a refund */
function playStep(counter: Counter, sale: Sale, real: Record<number, number>, random: Random): boolean {
  const { orderId, holdId, paymentId } = sale;
  const amount = random.pick([300, 700, 2_500, (counter.order(sale)["dueAmount"] as number) || 1]);
  const dice = random.below(100);
  const atWindow = random.pick([Cash, Terminal]);
  if (dice < 15) real[atWindow] += counter.pay(sale, atWindow, amount) === "OrderUpdated" ? amount : 0;
  else if (dice < 22) counter.pay(sale, Transfer, amount);
  else if (dice < 37) {
    counter.arrive(amount, [sale]);
    real[Transfer] += amount;
  } else if (dice < 57) {
    const assignedAs = random.pick([undefined, undefined, AssignedAs.Overpayment, AssignedAs.Recorded]);
    counter.send("AssignTransfer", {
      transferId: random.between(1, 5),
      paymentId,
      amount: random.pick([0, 300, amount]),
      assignedAs,
    });
  } else if (dice < 60) {
    const asked = counter.send("RequestPayment", { holdId });
    if (asked.message !== "PaymentRequested") return false;
    counter.send(
      "ReportPayment",
      { paymentId: asked["paymentId"], outcome: PaymentOutcome.Captured, reference: `card ${orderId}` },
      operator,
    );
    real[Card] += asked["amount"] as number;
  } else if (dice < 62) {
    real[Cash] += (counter.send("SellHold", { holdId })["amount"] as number | undefined) ?? 0;
  } else if (dice < 72) {
    const tickets = [{ ticketId: random.between(1, 8) }];
    const made = counter.send("ReturnTickets", { tickets });
    for (const { way, amount: part } of (made["parts"] ?? []) as Amounts[]) {
      if (way === Cash || way === Terminal) real[way] -= part;
    }
  } else if (dice < 75) counter.send("CancelInvoice", { paymentId });
  else if (dice < 76) counter.send("CancelOrder", { orderId });
  else if (dice < 77) counter.send("ReleaseHold", { holdId });
  else if (dice < 79) counter.send("ExchangeHold", { holdId, seatCount: 1 });
  else if (dice < 81) counter.send("ForgetCustomer", { mail: `${orderId}@example.org` });
  else if (dice < 82) counter.send("CancelShow", { showId: 7 }, operator);
  else if (dice < 86) counter.host.advanceTo(counter.host.now + 2 * DAY_US);
  else {
    const refund = counter.owed.find(({ way }) => way !== Card);
    if (refund === undefined) return false;
    if (dice < 89) {
      counter.send("FileRefund", { refundId: refund["refundId"], amount: refund["amount"], fileId: 1 });
      return false;
    }
    const isByTransfer = random.chance(0.3);
    counter.send("PayRefund", { refundId: refund["refundId"], isByTransfer });
    real[isByTransfer ? Transfer : refund["way"]] -= refund["amount"];
    return true;
  }
  return false;
}

test("every unpaid order is listed once, as an invoice or a reservation, until it is paid or ends", () => {
  const counter = new Counter();
  const [invoiced, partly, paid, ended] = [true, false, false, false].map((each) => counter.reserve(each));
  counter.pay(partly, Cash, 600);
  counter.pay(paid, Cash, 2_100);
  counter.send("CancelOrder", { orderId: ended.orderId });
  expect(counter.send("OpenInvoices")).toMatchObject({
    invoices: [{ orderId: invoiced.orderId, dueAmount: 2_100 }],
    reservations: [{ orderId: partly.orderId, name: "School", dueAmount: 1_500 }],
  });
});
