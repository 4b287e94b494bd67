import { expect, test } from "vitest";
import { EXTERNAL_ACCOUNT } from "../../accounts/accounts.ts";
import { Role } from "../../contract/context.ts";
import { recordState } from "../../contract/test/state-record.ts";
import {
  LedgerState,
  OrderStep,
  PaymentOutcome,
  PaymentStatus,
  PaymentWay,
  RefundState,
  RejectionCode,
  TicketStatus,
} from "../ticketing-messages.ts";
import { operator } from "./ticketing-host.ts";
import { clerk, giftCards, LedgerHost, type Sale } from "./ticketing-ledger-host.ts";

const { Card, Cash, Prepaid, Terminal, Transfer } = PaymentWay;
const both = [{ ticketId: 1 }, { ticketId: 2 }];

/** Opens a box office with an invoice of 2,100, for which a clerk has recorded payments. */
function recorded(...payments: [PaymentWay, number][]): [LedgerHost, Sale] {
  const venue = new LedgerHost();
  const sale = venue.reserve();
  for (const [way, amount] of payments) venue.send("PayOrder", { orderId: sale.orderId, way, amount });
  return [venue, sale];
}

/** Pays an amount with a new gift card of 3,000. @returns a function that reads the card's balance */
function payByGiftCard(venue: LedgerHost, { orderId }: Sale, amount: number): () => number {
  const { ledger } = venue.host;
  const prepaidAccountId = ledger.openAccount(giftCards.principalId);
  ledger.transfer(EXTERNAL_ACCOUNT, prepaidAccountId, 1, 3_000);
  venue.send("PayOrder", { orderId, way: Prepaid, amount, prepaidAccountId }, giftCards);
  return () => ledger.freeOf(prepaidAccountId, 1);
}

test("each payer of an invoice is owed her own part, and a new account redirects only one of them", () => {
  const [venue, sale] = recorded();
  venue.transfer(sale, 1_500, "SCHOOL");
  venue.transfer(sale, 900, "TEACHER");
  venue.send("CancelShow", { showId: 7 }, operator);
  const { refundId } = venue.owed.find(({ iban }) => iban === "TEACHER")!;
  venue.send("SetRefundAccount", { orderId: sale.orderId, refundId, iban: "HERS", holder: "Tilda" });
  expect(venue.owed.map(({ iban, amount }) => `${iban!} ${amount}`).sort()).toEqual([
    "HERS 300",
    "HERS 600",
    "SCHOOL 1500",
  ]);
});

test("what a statement does not show of a recorded transfer is in no file, and a clerk reverses it", () => {
  const [venue, sale] = recorded([Transfer, 3_000]);
  const shownId = venue.asBank(({ incoming }, context) =>
    incoming.confirm(1, 2_100, venue.entry("SCHOOL"), context),
  );
  expect([venue.owed, venue.file().message]).toMatchObject([
    [{ amount: 900, isUnconfirmed: true }],
    "RefundUnconfirmed",
  ]);
  const replies = [shownId, 1, 1].map(
    (ledgerId) => venue.send("ReversePayment", { orderId: sale.orderId, ledgerId }).message,
  );
  expect(replies).toEqual(["NotReversible", "OrderUpdated", "NotReversible"]);
  expect([venue.owed, venue.order(sale).dueAmount, venue.booked(() => true)]).toEqual([[], 0, 2_100]);
});

test("a real transfer is no overpayment while the recorded one is unconfirmed", () => {
  const [venue, sale] = recorded([Transfer, 2_100]);
  venue.transfer(sale, 2_100, "SCHOOL");
  expect(venue.file().message).toBe("RefundUnconfirmed");
  venue.send("ReversePayment", { orderId: sale.orderId, ledgerId: 1 });
  expect(venue.order(sale)).toMatchObject({ dueAmount: 0, owedAmount: 0 });
});

test.each([Cash, Terminal, Transfer])(
  "after a reversal the tickets stay, and method %i takes them over",
  (way) => {
    const [venue, sale] = recorded([Cash, 2_100]);
    venue.send(
      "ReversePayment",
      { orderId: sale.orderId, ledgerId: 1 },
      { principalId: 21, roles: Role.Clerk },
    );
    expect(venue.events.at(-1)).toMatchObject({ step: OrderStep.PaymentReversed, clerkPrincipalId: 21 });
    expect(venue.booked(({ clerkPrincipalId }) => clerkPrincipalId === clerk.principalId)).toBe(0);
    expect(venue.order(sale)).toMatchObject({
      dueAmount: 2_100,
      tickets: [{ status: TicketStatus.Valid }, {}],
    });
    expect(venue.send("OpenInvoices")["invoices"]).toMatchObject([
      { dueAmount: 2_100, status: PaymentStatus.Requested },
    ]);
    venue.send("PayOrder", { orderId: sale.orderId, way, amount: 2_100 });
    expect(venue.send("OpenInvoices")["invoices"]).toEqual([]);
    expect(venue.send("ReturnTickets", { tickets: both })["parts"]).toEqual([{ way, amount: 2_000 }]);
  },
);

test("a gift card takes over the tickets of a reversed payment, and gets their refund", () => {
  const [venue, sale] = recorded([Cash, 2_100]);
  venue.send("ReversePayment", { orderId: sale.orderId, ledgerId: 1 });
  const balance = payByGiftCard(venue, sale, 2_100);
  expect([balance(), venue.order(sale).dueAmount]).toEqual([900, 0]);
  venue.send("ReturnTickets", { tickets: both });
  expect([balance(), venue.booked(({ way }) => way === Prepaid)]).toEqual([2_900, 100]);
});

test.each([2_100, 500])(
  "after a gift card has paid %i, the clerk takes the surcharge of an exchange",
  (amount) => {
    const [venue, sale] = recorded();
    venue.host.ledger.transfer(EXTERNAL_ACCOUNT, sale.accountId, 1, 5_000);
    payByGiftCard(venue, sale, amount);
    if (amount < 2_100) venue.transfer(sale, 2_100 - amount, "SCHOOL");
    venue.send("ExchangeTickets", { showId: 8, sectionNumber: 1, tickets: both.slice(1), isByCard: true });
    expect(venue.payments(sale).at(-1)).toMatchObject({ way: Terminal, amount: 400 });
  },
);

test.each([
  { payer: "SCHOOL", owedAmount: 1_500, dueAmount: 0 },
  { payer: "TEACHER", owedAmount: 2_000, dueAmount: 500 },
])(
  "after $payer has recalled a refunded overpayment, the school gets $owedAmount for its tickets",
  ({ payer, ...amounts }) => {
    const [venue, sale] = recorded();
    venue.transfer(sale, 2_100, "SCHOOL");
    const ledgerId = venue.transfer(sale, 500, payer);
    venue.file();
    venue.send("PayRefund", { refundId: venue.owed[0].refundId, isByTransfer: true });
    venue.asBank(({ incoming }, context) => incoming.reverse(ledgerId, context));
    venue.send("ReturnTickets", { tickets: both });
    expect(venue.order(sale)).toMatchObject(amounts);
  },
);

test("tickets whose payment was reversed are returned for nothing, and leave no debt", () => {
  const [venue, sale] = recorded([Cash, 2_100]);
  venue.send("ReversePayment", { orderId: sale.orderId, ledgerId: 1 });
  expect(venue.send("ReturnTickets", { tickets: both, keptAmount: 100 })).toMatchObject({
    amount: 0,
    parts: [],
  });
  expect([venue.order(sale).dueAmount, venue.booked(() => true)]).toEqual([0, 0]);
});

test("a returned refund waits for an account, gets new ids, and leaves its first file as it was", () => {
  const [venue, sale] = recorded();
  venue.transfer(sale, 2_100, "CLOSED");
  venue.send("ReturnTickets", { tickets: both });
  const { fileId } = venue.file();
  venue.asBank(({ payouts }, context) => payouts.confirm(1, 5, context) ?? payouts.return(1, context));
  expect([venue.order(sale).owedAmount, venue.file().message]).toEqual([2_000, "RefundNeedsAccount"]);
  venue.send("SetRefundAccount", { orderId: sale.orderId, iban: "NEW", holder: "School" });
  expect(venue.send("FileRefund", { refundId: 1, amount: 2_000, fileId }).message).toBe("RefundFileClosed");
  const files = [fileId, venue.file()["fileId"]].map(
    (id) => venue.send("RefundFile", { fileId: id })["refunds"],
  );
  expect(files).toMatchObject([[{ payoutId: 1, iban: "CLOSED" }], [{ payoutId: 3, iban: "NEW" }]]);
  expect(venue.asBank(({ payouts }, context) => payouts.undoReturn(1, context))).toMatchObject({
    code: RejectionCode.RefundNotOwed,
  });
});

test("a refund by transfer is paid in cash, unless the bank may still pay it", () => {
  const [venue, sale] = recorded();
  venue.transfer(sale, 2_100, "CLOSED");
  venue.send("ReturnTickets", { tickets: both });
  venue.file();
  const pay = (): string =>
    venue.send("PayRefund", { refundId: 1, isByTransfer: false, isInCash: true }).message;
  expect(pay()).toBe("RefundNotOwed");
  venue.asBank(({ payouts }, context) => payouts.return(1, context));
  expect([pay(), pay()]).toEqual(["RefundNoted", "UnknownPayment"]);
  expect([Transfer, Cash].map((way) => venue.booked((each) => each["way"] === way))).toEqual([2_100, -2_000]);
});

test("a declined card refund that is transferred twice changes its method once", () => {
  const venue = new LedgerHost();
  const { holdId, orderId } = venue.reserve(false);
  const { paymentId } = venue.send("RequestPayment", { holdId });
  venue.send("ReportPayment", { paymentId, outcome: PaymentOutcome.Captured, reference: "card" }, operator);
  venue.send("SetRefundAccount", { orderId, iban: "GUEST", holder: "Guest" });
  venue.send("ReturnTickets", { tickets: both });
  expect(venue.file().message).toBe("UnknownPayment");
  venue.send("ReportRefund", { refundId: 1, isPaid: false }, operator);
  expect(venue.file().message).toBe("RefundFileNoted");
  venue.asBank(({ payouts }, context) => payouts.confirm(1, 5, context) ?? payouts.return(1, context));
  venue.send("PayRefund", { refundId: 1, isByTransfer: true });
  expect([Card, Transfer].map((way) => venue.booked((each) => each["way"] === way))).toEqual([2_100, -2_000]);
});

test("a transfer leaves memory after its show, but an unconfirmed one stays listed", () => {
  const [venue] = recorded([Transfer, 2_100]);
  venue.transfer(venue.reserve(), 2_100, "SCHOOL");
  venue.wait(150);
  const { ledgerBook } = venue.office;
  expect([ledgerBook.all(), ledgerBook.transferBalance(1), ledgerBook.hasAccount("SCHOOL")]).toMatchObject([
    [{ state: LedgerState.Unconfirmed }],
    4_200,
    false,
  ]);
});

test("tickets that were exchanged for a later show get their credit note after the first show has left", () => {
  const [venue] = recorded([Cash, 2_100]);
  venue.send("ExchangeTickets", { showId: 8, sectionNumber: 1, tickets: both });
  venue.wait(150);
  venue.send("ReturnTickets", { tickets: both });
  expect(
    venue.events.filter(({ message }) => message === "DocumentIssued").map(({ noteNumber }) => noteNumber),
  ).toEqual([0, 1, 2]);
});

// @before ticketing 9
test("version 6 takes over what is owed, filed and claimed, and keeps none of the old copies", () => {
  const venue = new LedgerHost(5);
  const [mixed, slip] = [venue.reserve(), venue.reserve()];
  const arrive = ({ paymentId }: Sale, amount: number, iban: string): unknown =>
    venue.send("RecordTransfer", {
      transferId: paymentId,
      contentId: paymentId,
      assetId: 1,
      amount,
      invoices: [{ paymentId }],
      iban,
      holder: "School",
    });
  venue.send("PayOrder", { orderId: mixed.orderId, way: Cash, amount: 500 });
  arrive(mixed, 1_600, "FIRST");
  venue.send("ReturnTickets", { tickets: [{ ticketId: 2 }] });
  venue.send("FileRefund", { refundId: 2, amount: 1_000, fileId: 2 });
  venue.send("PayOrder", { orderId: slip.orderId, way: Transfer, amount: 3_000 });
  arrive(slip, 2_100, "SECOND");
  const copies = (version: number): string[] => {
    const kinds = recordState(venue.host.ticketing, version).map(({ kind }) => kind);
    return ["ticketCharges", "refund", "orderDeposits", "expectedTransfer", "refundAccount"].filter((kind) =>
      kinds.includes(kind),
    );
  };
  const before = venue.owed;
  expect(copies(5)).toHaveLength(5);
  venue.host.activate(6).restart(6);
  expect(copies(6)).toEqual([]);
  expect(venue.owed).toEqual([before[0], { ...before[1], isUnconfirmed: true }]);
  expect(venue.office.payouts.ofFile(2)).toMatchObject([
    { payoutId: 2, state: RefundState.Filed, iban: "FIRST" },
  ]);
  expect(venue.send("ReturnTickets", { tickets: [{ ticketId: 1 }] })["parts"]).toEqual([
    { way: Transfer, amount: 550 },
    { way: Cash, amount: 450 },
  ]);
});
