import { Role } from "../../contract/context.ts";
import {
  ascii,
  bool,
  enumeration,
  enumOf,
  group,
  id,
  optional,
  since,
  u16,
  u32,
  u53,
  u8,
  utf8,
} from "../../contract/fields.ts";
import { addedIn } from "../messages/contract-part.ts";
import {
  accountId,
  code,
  deadline,
  holdId,
  minimumAmount,
  parentTicketId,
  price,
  productName,
  seatText,
  sectionNumber,
  showId,
} from "../messages/ticketing-fields.ts";
import { office } from "../ticketing-roles.ts";
import {
  APPLIED_VOUCHERS,
  EXCHANGE_NOTICES,
  ORDER_LEDGER,
  ORDERS,
  PAYMENT_LEDGER,
  SHARED_CHECKOUT,
  UNPAID_ORDER_EMAILS,
} from "../ticketing-versions.ts";
import { emailAddress, guestName, holder, iban } from "../messages/personal-fields.ts";
import { attendeeName, ticketAnswers } from "../attendees/attendees-part.ts";

export const orderId = id("order id");
/** The only personal data of an order. */
export const buyer = {
  name: guestName("name of the buyer; may be empty", "mail"),
  mail: emailAddress("email address of the buyer; may be empty"),
};
/** Details of an entry in an order's timeline. */
export const stepFields = {
  step: enumOf("OrderStep", "what happened"),
  showId: optional(u32("the show")),
  assetId: optional(u32("asset of the amount")),
  amount: optional(u53("amount paid, refunded or due", "minor units")),
  way: optional(enumOf("PaymentWay", "payment method")),
  deadline: optional(u53("time until which the seats are reserved", "microseconds since 1970")),
  otherOrderId: optional(id("order that the tickets came from or went to")),
  clerkPrincipalId: optional(u32("member of staff who did it")),
  mailKind: optional(ascii(16, "kind of email")),
};
export const failure = utf8(300, "reason why an email was not delivered");

/** Most tickets in one reply. */
export const orderTicketsMax = 500;
export const buyerOrdersMax = 1_000;

/** Orders part of the contract: one record for each purchase, with its buyer. */
export const ordersPart = addedIn(ORDERS, {
  enums: {
    OrderStep: enumeration(
      "u8",
      {
        Migrated: [1, "tickets from before version 4 became an order"],
        PaymentRequested: [2, "the buyer was asked to pay by card"],
        Invoiced: [3, "the box office issued an invoice"],
        Reserved: [4, "the seats are reserved until a payment date"],
        PaymentFailed: [5, "the payment failed, or the invoice was cancelled"],
        Paid: [6, "the venue took money"],
        Issued: [7, "tickets were issued"],
        Exchanged: [8, "tickets were exchanged for other seats"],
        TransferredOut: [9, "tickets went to another order, as a gift or by resale"],
        TransferredIn: [10, "tickets came from another order"],
        Returned: [11, "tickets were returned and are no longer valid"],
        Refunded: [12, "the venue booked a refund"],
        RefundPaid: [13, "a refund to a card or a bank account was paid"],
        RefundFailed: [14, "a refund came back, and the box office has to pay it"],
        Admitted: [15, "tickets were checked in"],
        CheckedOut: [16, "tickets were checked out"],
        BuyerChanged: [17, "the name or email address was changed"],
        BuyerErased: [18, "the name and email address were erased"],
        EmailSent: [19, "the mail server accepted an email"],
        EmailFailed: [20, "an email could not be delivered"],
        PaymentReversed: [21, "a payment was taken out of the books"],
      },
      { PaymentReversed: PAYMENT_LEDGER },
    ),
  },
  channels: {
    orders: { doc: "Changes of one order.", key: "orderId", image: "Order", private: true },
  },
  commands: {
    ChangeOrder: {
      id: 400,
      doc: "Corrects the name and email address of an order. Links in emails to the former address stop working.",
      example: { orderId: "1", name: "Ann Lee", mail: "ann@example.org" },
      roles: office,
      reply: "OrderUpdated",
      fields: { orderId, ...buyer },
    },
    ResendOrder: {
      id: 401,
      doc: "Emails the valid tickets of an order to its buyer, or the reservation if it is unpaid.",
      roles: office,
      reply: "OrderUpdated",
      fields: { orderId },
    },
    PayOrder: {
      id: 402,
      doc: "Records a payment of an unpaid order, and issues its tickets once nothing is due. Before version 5, it takes only the whole amount, and cash or the terminal cancels the order's invoice.",
      example: { orderId: "1", way: "cash", amount: 6000 },
      roles: office,
      reply: "OrderUpdated",
      fields: {
        orderId,
        way: enumOf(
          "PaymentWay",
          "cash, terminal, transfer for an order with an invoice, or prepaid for an extension",
        ),
        amount: u53("amount taken; only a transfer may exceed the amount due", "minor units"),
        dueAmount: since(
          ORDER_LEDGER,
          optional(u53("amount due as the clerk has seen it; any other rejects the command", "minor units")),
        ),
        prepaidAccountId: since(ORDER_LEDGER, optional(u32("the extension's own account that pays"))),
      },
    },
    CancelOrder: {
      id: 805,
      since: ORDER_LEDGER,
      doc: "Cancels the unpaid part of an order: releases its seats, cancels its invoice and emails the buyer. Its deposits are owed back.",
      roles: office,
      reply: "OrderUpdated",
      fields: { orderId },
    },
    SetRefundAccount: {
      id: 800,
      since: ORDER_LEDGER,
      doc: "Sets the bank account to which one payer of an order gets refunds: the payer of the named refund, or else one whose refund waits for an account.",
      example: { orderId: "1", iban: "DE02120300000000202051", holder: "Riverside School" },
      roles: office,
      movesMoney: true,
      reply: "OrderUpdated",
      fields: {
        orderId,
        refundId: since(PAYMENT_LEDGER, optional(id("a refund of the order"))),
        iban,
        holder,
      },
    },
  },
  queries: {
    Order: {
      id: 403,
      doc: "Returns an order with its tickets and reserved seats, to its customer or the box office. OrderRecord has its timeline, and orders whose shows have left memory.",
      reply: "OrderDetails",
      fields: {
        orderId,
        afterTicketId: optional(id("lists tickets after this one; absent for the first page")),
      },
    },
    Prepayment: {
      id: 807,
      since: ORDER_LEDGER,
      doc: "Returns the prepaid money, such as that of a gift card, that a payment of these holds would use first, and the rest.",
      reply: "PrepaymentDetails",
      fields: { holds: group(50, "pending holds of the caller", { holdId }), minimumAmount },
    },
    BuyerOrders: {
      id: 404,
      doc: "Lists the orders in memory that have the same email address as an order, newest first.",
      roles: Role.Operator,
      reply: "BuyerOrderList",
      fields: { orderId },
    },
  },
  timers: {
    ReservationStands: {
      id: 411,
      doc: "Emails the reservation of an order that a checkout has made, hold by hold.",
      key: "the order's number",
      fields: {},
    },
    PaymentReminder: {
      id: 801,
      since: UNPAID_ORDER_EMAILS,
      doc: "Reminds the buyer of an unpaid order that its reservation ends soon.",
      key: "the hold",
      fields: {},
    },
    PrepaidGoesBack: {
      id: 806,
      since: ORDER_LEDGER,
      doc: "Frees the prepaid money that a customer's orders no longer need.",
      key: "the customer's account",
      fields: {},
    },
    // @before ticketing 4
    OrdersGoOn: {
      id: 405,
      doc: "Publishes more of the orders that the activation of version 4 made of earlier purchases.",
      key: "always 0",
      fields: { afterTicketId: u53("last published ticket"), lastOrderId: u53("last migrated order") },
    },
  },
  replies: {
    OrderUpdated: { id: 406, doc: "The command was applied.", fields: { orderId } },
    OrderDetails: {
      id: 407,
      doc: "An order.",
      fields: {
        orderId,
        accountId,
        dueAmount: u53("amount that is still to be paid", "minor units"),
        paymentId: optional(id("the open payment or invoice")),
        invoiceNumber: optional(u53("number of the open invoice")),
        isLast: bool("true if there are no tickets after these"),
        depositAmount: since(ORDER_LEDGER, u53("payments that have bought no tickets", "minor units"), 0),
        owedAmount: since(ORDER_LEDGER, u53("refunds that are not paid yet", "minor units"), 0),
        owedTransferAmount: since(
          ORDER_LEDGER,
          u53("part of them that goes back by bank transfer", "minor units"),
          0,
        ),
        owedCashAmount: since(
          ORDER_LEDGER,
          u53("part of them that the guest collects at the box office", "minor units"),
          0,
        ),
        assetId: since(ORDER_LEDGER, optional(u32("asset of the refunds; absent without any"))),
        invoicePaymentId: since(
          ORDER_LEDGER,
          optional(id("the latest invoice, also if it is paid or cancelled")),
        ),
        debtAmount: since(
          PAYMENT_LEDGER,
          optional(u53("part of the amount due that reversed payments had paid", "minor units")),
        ),
        holds: group(50, "the reserved seats", {
          holdId,
          showId,
          deadline,
          amount: u53("price of the seats", "minor units"),
          seatCount: u16("number of seats or places"),
        }),
        tickets: group(orderTicketsMax, "the tickets, refunded ones included, in the order of their ids", {
          ticketId: id("the ticket"),
          showId,
          price,
          feeAmount: u53("booking fee in the price", "minor units"),
          taxAmount: u53("tax contained in the price", "minor units"),
          priceType: u8("price type or other product, from 1"),
          status: enumOf("TicketStatus", "state of the ticket"),
          issue: u32("number of the ticket's code"),
          isInside: bool("true if the holder is in the venue now"),
          isSubscription: bool("true if the ticket has the discount of a subscription"),
          isPaidAtWindow: bool(
            "true if a refund needs the box office, because it is cash or for the card terminal",
          ),
          isGift: bool("true if another order paid for the ticket, and gets its refund"),
          sectionNumber,
          seat: optional(u32("index of the seat in the chart; absent in a general-admission area")),
          rowName: seatText("name of the row; empty in a general-admission area"),
          label: seatText("name of the seat; empty in a general-admission area"),
          exchangeNoticeMinutes: since(
            EXCHANGE_NOTICES,
            optional(
              u32(
                "shortest time before a show at which the ticket was exchanged for another date",
                "minutes",
              ),
            ),
          ),
          voucherCode: since(
            APPLIED_VOUCHERS,
            optional({ ...code, doc: "code of the voucher that has discounted it" }),
          ),
          parentTicketId,
          answers: ticketAnswers,
          productName,
          attendeeName,
        }),
        ...buyer,
        iban: since(ORDER_LEDGER, iban),
        holder: since(ORDER_LEDGER, holder),
      },
    },
    PrepaymentDetails: {
      id: 808,
      since: ORDER_LEDGER,
      doc: "Prepaid money.",
      fields: {
        balance: u53("may exceed the price", "minor units"),
        prepaidAmount: since(SHARED_CHECKOUT, optional(u53("part of the price that it pays", "minor units"))),
        dueAmount: since(
          SHARED_CHECKOUT,
          optional(u53("rest of the price, after it and the order's deposits", "minor units")),
        ),
      },
    },
    BuyerOrderList: {
      id: 408,
      doc: "Orders with one email address.",
      fields: { orders: group(buyerOrdersMax, "the orders", { orderId }) },
    },
  },
  events: {
    OrderChanged: {
      id: 409,
      doc: "An order got its buyer, or the name or email address changed.",
      channel: "orders",
      fields: { orderId, accountId, ...buyer },
    },
    OrderNoted: {
      id: 410,
      doc: "An entry of an order's timeline. The order's receipts are its payments and refunds.",
      channel: "orders",
      fields: {
        orderId,
        accountId,
        ticketId: optional(id("the first of the tickets, whose ids are consecutive")),
        ticketCount: u16("number of tickets"),
        ...stepFields,
        failure,
      },
    },
  },
});
