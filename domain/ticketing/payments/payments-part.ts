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
} from "../../contract/fields.ts";
import { Role } from "../../contract/context.ts";
import { addedIn } from "../messages/contract-part.ts";
import { accountId, holdId, minimumAmount, ofOrder, showId } from "../messages/ticketing-fields.ts";
import { buyers, office } from "../ticketing-roles.ts";
import {
  CHECKED_REFUNDS,
  CHECKS_PER_PAYMENT,
  PAYMENT_CHECKS,
  REFUND_EFFECTS,
  REFUND_METHODS,
  SHARED_CHECKOUT,
} from "../ticketing-versions.ts";
import { guestName } from "../messages/personal-fields.ts";

const paymentId = id("the payment");
const refundId = id("the refund");
const amount = u53("amount to pay", "minor units");
const reference = ascii(40, "reference of the payment service");
const assetId = u32("asset of the amount");
const cardToken = ascii(40, "token of the customer's card at the payment service; empty without a card");
const others = group(49, "more holds that the same payment buys, such as for other performances", {
  holdId,
});
const isWatched = bool("false if the nodes have no payment service");
const pauseUs = u53("pause before this check", "microseconds");
const purchase = {
  holdId,
  firstTicketId: id("the first of the tickets, whose ids are consecutive"),
  ticketCount: u16("tickets"),
  amount,
};

/**
 * Payments part of the contract: purchases of several holds, sales at the window, and external payment
 * services.
 */
export const paymentsPart = addedIn(2, {
  enums: {
    PaymentOutcome: enumeration("u8", {
      Authorised: [1, "the money is reserved; the seats stay held until the payment service captures it"],
      Captured: [2, "the payment service has taken the money"],
      Failed: [3, "the payment has failed; the customer may try again until the hold ends"],
    }),
    PaymentStatus: enumeration("u8", {
      Requested: [1, "the payment service has to take the money"],
      Authorised: [2, "the money is reserved"],
      Bought: [3, "the payment has bought tickets"],
      Failed: [4, "the payment has failed"],
      Refunded: [5, "the money came too late for the seats and is refunded"],
    }),
    RefundCause: enumeration("u8", {
      Unavailable: [1, "the seats or tickets are no longer available"],
      WrongAmount: [2, "the amount taken is not the amount requested"],
      SecondCharge: [3, "another charge has settled the payment"],
    }),
    ReversalStatus: enumeration("u8", {
      Disputed: [1, "the customer disputes the charge, and the bank has not decided"],
      ChargedBack: [2, "the customer has won the dispute, and has the money"],
      Refunded: [3, "the venue has refunded the money at the payment service itself"],
      Void: [4, "the venue has the money after all: it has won the dispute, or the refund has failed"],
    }),
  },
  channels: {
    payments: {
      doc: "Tasks of payment services: payments to take and refunds to pay.",
      image: "DuePayments",
      private: true,
    },
  },
  commands: {
    BuyHolds: {
      id: 180,
      doc: "Buys several holds in one step, all or none, such as the same seat at three performances.",
      roles: buyers,
      reply: "HoldsBought",
      fields: { holds: group(50, "the holds, of any shows", { holdId }) },
    },
    SellHold: {
      id: 181,
      doc: "Sells a hold at the box office, to a guest without an account, who pays in cash or at the card terminal. Prepaid money, such as that of a gift card, pays first.",
      roles: office,
      reply: "HoldBought",
      fields: {
        holdId,
        isByCard: optional(
          bool("true if the guest has paid at the box office's card terminal; absent for cash"),
        ),
        dueAmount: since(
          SHARED_CHECKOUT,
          optional(u53("amount taken, which must be the rest that Prepayment returns", "minor units")),
        ),
        others,
        guestName: guestName("name of the guest; may be empty"),
      },
    },
    RequestPayment: {
      id: 182,
      doc: "Starts the payment of one or more holds through the payment service, which reports the outcome with ReportPayment.",
      roles: buyers,
      reply: "PaymentRequested",
      fields: { holdId, cardToken: optional(cardToken), minimumAmount, others },
    },
    ReportPayment: {
      id: 183,
      doc: "Reports the outcome of a payment. Every captured payment leads to tickets or to a refund, even if the report is late or repeated.",
      roles: Role.Operator,
      reply: "PaymentSettled",
      fields: {
        paymentId,
        outcome: enumOf("PaymentOutcome", "outcome of the payment"),
        reference,
        amount: optional(u53("amount taken; absent if it is the amount requested", "minor units")),
      },
    },
    ReportRefund: {
      id: 184,
      doc: "Reports whether the payment service has paid a refund. An unpaid refund stays due, and the box office may pay it: report no unknown outcome.",
      roles: Role.Operator,
      reply: "RefundNoted",
      fields: { refundId, isPaid: bool("true if the refund was paid") },
    },
    ReportReversal: {
      id: 365,
      since: REFUND_EFFECTS,
      doc: "Reports a dispute, or a refund that the box office did not initiate. Later refunds of the charge are reduced by what the customer has already received. Reports may be repeated or late.",
      roles: Role.Operator,
      reply: "ReversalNoted",
      fields: {
        paymentId,
        reference,
        reversalId: ascii(64, "id of the dispute or refund at the payment service"),
        status: enumOf("ReversalStatus", "its state"),
        amount: u53("its amount", "minor units"),
      },
    },
    BeginRefund: {
      id: 780,
      since: CHECKED_REFUNDS,
      doc: "Deducts from a refund what the customer has received since it became due, and returns the rest. Send it just before paying, and only if the payment service has not paid the refund. It may be repeated.",
      roles: Role.Operator,
      reply: "RefundBegun",
      fields: { refundId },
    },
  },
  effects: {
    RefundCard: {
      id: 367,
      since: REFUND_EFFECTS,
      doc: "Pays a refund through the payment service.",
      fields: { refundId, paymentId, amount, reference },
    },
    CheckPayment: {
      id: 782,
      since: CHECKS_PER_PAYMENT,
      doc: "Asks the payment service about a card payment, whose webhook may be lost, and closes its page if the seats are gone.",
      fields: { paymentId, pauseUs, isLast: bool("true if the payment has an outcome already") },
      result: { isWatched },
    },
    // @before ticketing 5
    CheckPayments: {
      id: 368,
      since: PAYMENT_CHECKS,
      doc: "Polls the payment service for all open card payments. Only version 4 starts it.",
      fields: {},
      result: { isWatched },
    },
  },
  timers: {
    PaymentCheckDue: {
      id: 783,
      since: CHECKS_PER_PAYMENT,
      doc: "Starts CheckPayment.",
      key: "the payment's id",
      fields: { paymentId, pauseUs },
    },
    // @before ticketing 5
    PaymentsGoOn: {
      id: 369,
      since: PAYMENT_CHECKS,
      doc: "Starts CheckPayments, in version 4.",
      key: "always 0",
      fields: {},
    },
  },
  queries: {
    Payment: {
      id: 193,
      doc: "Returns a payment of the caller.",
      reply: "PaymentDetails",
      fields: { paymentId },
    },
    DuePayments: {
      id: 185,
      doc: "Lists the tasks of a payment service: pending payments and due refunds, in the order of their ids.",
      roles: Role.Operator,
      reply: "DuePaymentList",
      fields: {},
    },
  },
  replies: {
    HoldsBought: {
      id: 186,
      doc: "All holds are bought and paid for.",
      fields: { amount, purchases: group(50, "the purchases, in the order of the command", purchase) },
    },
    PaymentRequested: {
      id: 187,
      doc: "The payment is requested. The seats stay held until the deadline.",
      fields: {
        paymentId,
        holdId,
        amount,
        deadline: u53("time at which the hold ends", "microseconds since 1970"),
        orderId: ofOrder,
      },
    },
    PaymentSettled: {
      id: 188,
      doc: "The state of the payment after the report.",
      fields: {
        paymentId,
        status: enumOf("PaymentStatus", "state of the payment"),
        firstTicketId: optional(id("the first ticket that the payment has bought, if any")),
        refundCause: since(
          REFUND_EFFECTS,
          optional(
            enumOf("RefundCause", "why the charge is refunded; absent unless this report has caused that"),
          ),
        ),
      },
    },
    PaymentDetails: {
      id: 194,
      doc: "A payment through a payment service.",
      fields: {
        paymentId,
        accountId,
        assetId,
        amount,
        status: enumOf("PaymentStatus", "state of the payment"),
        firstTicketId: optional(id("the first ticket that the payment has bought, if any")),
        isForTickets: since(
          REFUND_METHODS,
          bool("true if the payment is for an exchange, or for a ticket that another customer offers"),
          false,
        ),
        isRestored: since(
          REFUND_EFFECTS,
          bool("true if it was requested before a restore of the cluster"),
          false,
        ),
        orderId: ofOrder,
        holds: group(50, "the holds that it pays for", { holdId, showId, amount }),
      },
    },
    RefundNoted: { id: 189, doc: "The report about the refund is stored.", fields: { refundId } },
    RefundBegun: {
      id: 781,
      since: CHECKED_REFUNDS,
      doc: "The amount that the payment service is to refund.",
      fields: {
        refundId,
        amount: u53("amount to pay now; 0 if the refund is settled or has to wait", "minor units"),
      },
    },
    ReversalNoted: { id: 366, since: REFUND_EFFECTS, doc: "The report is stored.", fields: { paymentId } },
    DuePaymentList: {
      id: 190,
      doc: "Pending payments and due refunds.",
      fields: {
        usesEffects: since(
          REFUND_EFFECTS,
          bool("true if effects check the payments and pay the refunds"),
          false,
        ),
        payments: group(500, "pending payments", {
          paymentId,
          accountId,
          assetId,
          amount,
          cardToken,
        }),
        refunds: group(500, "due refunds", { refundId, paymentId, amount, reference }),
      },
    },
  },
  events: {
    PaymentDue: {
      id: 191,
      doc: "The payment service has a payment to take.",
      channel: "payments",
      fields: { paymentId, accountId, assetId, amount, cardToken },
    },
    PaymentChanged: {
      id: 195,
      doc: "A payment was requested, or has changed its state.",
      channel: "customer",
      fields: { accountId, paymentId, status: enumOf("PaymentStatus", "state of the payment") },
    },
    RefundDue: {
      id: 192,
      doc: "The payment service has a refund to pay.",
      channel: "payments",
      fields: { refundId, paymentId, amount, reference },
    },
  },
});
