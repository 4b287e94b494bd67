import {
  bool,
  enumOf,
  enumeration,
  group,
  id,
  laterFields,
  optional,
  since,
  u16,
  u32,
  u53,
  u8,
} from "../../contract/fields.ts";
import type { ContractPart } from "../messages/contract-part.ts";
import {
  accountId,
  category,
  holdId,
  ofOrder,
  parentTicketId,
  price,
  productName,
  refundParts,
  seatText,
  sectionNumber,
  showId,
} from "../messages/ticketing-fields.ts";
import { seatsPerHoldMax } from "../ticketing-limits.ts";
import { organisers } from "../ticketing-roles.ts";
import {
  BOOKS,
  DOOR_PRESENCE,
  MATCHING_REPORTS,
  REFUND_METHODS,
  TRANSFER_REVISIONS,
} from "../ticketing-versions.ts";
import { attendeeName, ticketAnswers } from "../attendees/attendees-part.ts";

/** Tickets part of the contract: purchased tickets and their refunds. */
export const ticketsPart = {
  enums: {
    RefundWay: enumeration("u8", {
      Account: [1, "refund to the account"],
      Cash: [2, "refund in cash at the box office"],
      Card: [3, "refund by the payment service that took the money"],
      Terminal: [4, "refund to the card at the box office's terminal"],
    }),
    TicketStatus: enumeration("u8", {
      Valid: [1, "admits one person"],
      Refunded: [2, "refunded, and no longer valid"],
    }),
  },
  commands: {
    RefundTickets: {
      id: 14,
      doc: "Refunds tickets of one purchase, all or none. The seats are free again.",
      roles: organisers,
      reply: "RefundMade",
      fields: {
        ticketId: id("the first ticket"),
        ticketCount: u16("number of tickets; their ids are consecutive"),
      },
    },
  },
  queries: {
    Ticket: {
      id: 26,
      doc: "Returns a ticket of the caller.",
      reply: "TicketDetails",
      fields: { ticketId: id("the ticket") },
    },
    Tickets: {
      id: 27,
      doc: "Lists the tickets of an account, refunded ones included, in the order of their ids.",
      reply: "TicketList",
      fields: {
        accountId,
        afterTicketId: optional(id("lists tickets after this one; absent for the first page")),
      },
    },
  },
  replies: {
    RefundMade: {
      id: 46,
      doc: "The tickets are refunded and no longer valid.",
      fields: {
        ticketId: id("the first ticket"),
        amount: u53("amount refunded", "minor units"),
        ticketCount: u16("tickets"),
        way: since(2, optional(enumOf("RefundWay", "payment method of the refund"))),
        cashAmount: since(
          REFUND_METHODS,
          optional(
            u53(
              "part of the amount that the box office pays in cash, if the rest is refunded by another method",
              "minor units",
            ),
          ),
        ),
        parts: refundParts,
      },
    },
    TicketDetails: {
      id: 66,
      doc: "A ticket and its place.",
      fields: {
        ticketId: id("the ticket"),
        showId,
        accountId,
        holdId,
        price,
        sectionNumber,
        status: enumOf("TicketStatus", "state of the ticket"),
        seat: optional(u32("index of the seat in the chart; absent in a general-admission area")),
        rowName: seatText("name of the row; empty in a general-admission area"),
        label: seatText("name of the seat; empty in a general-admission area"),
        issue: since(
          2,
          optional(u32("number of the ticket's code; it increases when the ticket changes hands")),
        ),
        enteredAt: since(
          2,
          optional(u53("cluster time of the first scan; absent before", "microseconds since 1970")),
        ),
        ...laterFields(BOOKS, {
          priceType: u8("price type or other product, from 1"),
          feeAmount: u53("booking fee in the price, which has no tax", "minor units"),
          taxAmount: u53("tax contained in the price", "minor units"),
        }),
        orderId: ofOrder,
        isInside: since(
          DOOR_PRESENCE,
          optional(bool("true while the holder is in the venue; otherwise absent")),
        ),
        revision: since(
          TRANSFER_REVISIONS,
          optional(u53("number that increases with each new code, and when transfers are withdrawn")),
        ),
        parentTicketId,
        answers: ticketAnswers,
        productName,
        attendeeName,
      },
    },
    TicketList: {
      id: 67,
      doc: "Tickets of an account in the order of their ids.",
      fields: {
        accountId,
        isLast: bool("true if there are no tickets after these"),
        tickets: group(100, "the tickets", {
          ticketId: id("the ticket"),
          showId,
          price,
          sectionNumber,
          status: enumOf("TicketStatus", "state of the ticket"),
          seat: optional(u32("index of the seat in the chart; absent in a general-admission area")),
          rowName: seatText("name of the row; empty in a general-admission area"),
          label: seatText("name of the seat; empty in a general-admission area"),
          orderId: ofOrder,
          parentTicketId,
          productName,
        }),
      },
    },
  },
  events: {
    TicketsIssued: {
      id: 83,
      doc: "A customer bought tickets.",
      channel: "customer",
      fields: {
        accountId,
        holdId,
        showId,
        firstTicketId: id("the first of the tickets, whose ids are consecutive"),
        amount: u53("amount paid", "minor units"),
        ticketCount: u16("tickets"),
      },
    },
    TicketsRefunded: {
      id: 84,
      doc: "Tickets were refunded and are no longer valid.",
      channel: "customer",
      fields: {
        accountId,
        showId,
        ticketId: id("the first ticket"),
        amount: u53("amount refunded", "minor units"),
        ticketCount: u16("tickets"),
      },
    },
    TicketsPaid: {
      id: 85,
      doc: "Money was paid for the tickets of the previous event.",
      since: 2,
      channel: "customer",
      fields: {
        accountId,
        showId,
        payeeAccountId: u32("the account that receives the money, or pays the refund"),
        assetId: u32("asset of the amount"),
        amount: u53("more than zero", "minor units"),
        isRefund: bool("true if the payment is a refund"),
        isOutside: bool("true if the money did not pass through the customer's account, such as cash"),
      },
    },
    TicketPlaces: {
      id: 86,
      doc: "The places of tickets that were bought or exchanged, as printed on them.",
      since: 2,
      channel: "customer",
      fields: {
        accountId,
        holdId,
        showId,
        firstTicketId: id("the first of the tickets, whose ids are consecutive"),
        places: group(seatsPerHoldMax, "a place for each ticket, in their order", {
          sectionNumber,
          seat: optional(u32("index of the seat in the chart; absent in a general-admission area")),
          category,
          price,
          rowName: seatText("name of the row; empty in a general-admission area"),
          label: seatText("name of the seat; empty in a general-admission area"),
          feeAmount: since(MATCHING_REPORTS, optional(u53("booking fee in the price", "minor units"))),
          productName,
        }),
      },
    },
  },
} as const satisfies ContractPart;
