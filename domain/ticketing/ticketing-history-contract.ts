import { accountsRejections } from "../accounts/accounts-rejections.ts";
import { defineContract } from "../contract/define-contract.ts";
import { enumOf, group, i53, id, optional, personal, since, u16, u32, u53, u8 } from "../contract/fields.ts";
import {
  clockRejections,
  completeSinceUs,
  cursor,
  PAGE_ROWS_MAX,
  pageFields,
  pageRejections,
  timeZone,
} from "../contract/history-page.ts";
import { receiptsPart } from "./books/receipts-part.ts";
import { ticketingContract } from "./ticketing-contract.ts";
import { accountId, productName, seatText, showId } from "./messages/ticketing-fields.ts";
import { Role } from "../contract/context.ts";
import { office } from "./ticketing-roles.ts";
import { customFields } from "../contract/services/extensions/custom-field-messages.ts";
import { orderHistoryPart } from "./orders/order-history-part.ts";
import { guestName } from "./messages/personal-fields.ts";
import { erasureHistoryPart } from "./customers/erasure-part.ts";
import { documentHistoryPart } from "./documents/documents-part.ts";

/** The box office, and organisers for shows of their own. */
const sellers = office | Role.Organiser;
const { cursor: cursorOfQuery, fromUs, pageSize, toUs } = pageFields;

/** Contract of the box office's history, which every node answers from its own copy. */
export const ticketingHistoryContract = defineContract({
  name: "ticketing-history",
  partOf: "ticketing",
  schemaId: 13,
  version: 9,
  doc: "Box office sales: orders, tickets with their buyers, takings of shows, and the venue's receipts.",
  enums: {
    TicketStatus: ticketingContract.enums.TicketStatus,
    PaymentWay: ticketingContract.enums.PaymentWay,
    OrderStep: ticketingContract.enums.OrderStep,
  },
  queries: {
    SoldTickets: {
      id: 1,
      doc: "Lists the tickets of a show by their places, refunded ones included. With `status=valid` the list serves entry checks.",
      roles: sellers,
      reply: "TicketPage",
      fields: {
        showId,
        pageSize,
        cursor: cursorOfQuery,
        status: optional(enumOf("TicketStatus", "only tickets with this status")),
        sectionNumber: optional(u16("only tickets of this section of the chart")),
        rowName: optional(seatText("only tickets of rows with this name")),
        label: optional(seatText("only tickets of seats with this name")),
      },
    },
    AccountTickets: {
      id: 2,
      doc: "Lists all tickets that an account has bought, newest first.",
      reply: "TicketPage",
      fields: {
        accountId,
        pageSize,
        cursor: cursorOfQuery,
        showId: optional(u32("only tickets of this show")),
      },
    },
    ShowSales: {
      id: 3,
      doc: "Sums the sales of a show by day and category, the newest day first.",
      roles: sellers,
      reply: "SalesReport",
      fields: { showId, fromUs, toUs, timeZone },
    },
    ...receiptsPart.queries,
    ...orderHistoryPart.queries,
    ...documentHistoryPart.queries,
    ...erasureHistoryPart.queries,
  },
  replies: {
    TicketPage: {
      id: 40,
      doc: "Tickets with their buyers.",
      fields: {
        cursor,
        completeSinceUs,
        tickets: group(PAGE_ROWS_MAX, "tickets, in the order of the query", {
          ticketId: id("the ticket"),
          showId,
          accountId,
          holdId: id("the hold by which the ticket was bought"),
          status: enumOf("TicketStatus", "state of the ticket"),
          sectionNumber: optional(
            u16("number of the section in the chart; absent for tickets from before version 2"),
          ),
          rowName: seatText("name of the row; empty in a general-admission area"),
          label: seatText("name of the seat; empty in a general-admission area"),
          category: optional(u8("price category, from 1; absent for tickets from before version 2")),
          price: optional(u53("price paid; absent for tickets from before version 2", "minor units")),
          boughtAtUs: u53("time of the purchase", "microseconds since 1970"),
          refundedAtUs: optional(u53("time of the refund", "microseconds since 1970")),
          guestName: since(2, guestName("name of the guest; empty if unknown")),
          customFields: personal(customFields(4, "custom fields that the holder entered with the purchase")),
          productName,
        }),
      },
    },
    SalesReport: {
      id: 41,
      doc: "Sums over all days, and sums of each day.",
      fields: {
        showId,
        heldCount: u32("seats and places that are held now"),
        soldCount: u32("number of sold tickets"),
        refundedCount: u32("number of sold tickets that were refunded"),
        takings: i53(
          "amounts paid without booking fees, less refunds: the `paidAmount` of `ShowReport`",
          "minor units",
        ),
        completeSinceUs,
        days: group(PAGE_ROWS_MAX, "sums by day and category, the newest day first", {
          beginsUs: u53("first microsecond of the day", "microseconds since 1970"),
          category: u8("price category; 0 for tickets from before version 2"),
          soldCount: u32("number of tickets sold on that day"),
          refundedCount: u32("number of tickets refunded on that day"),
          takings: i53("amounts paid on that day without booking fees, less refunds", "minor units"),
        }),
      },
    },
    ...receiptsPart.replies,
    ...orderHistoryPart.replies,
    ...documentHistoryPart.replies,
    ...erasureHistoryPart.replies,
  },
  rejections: {
    ...accountsRejections,
    ...pageRejections,
    ...clockRejections,
    UnknownShow: { code: 110, doc: "[Show {value}|The show] does not exist." },
    UnknownOrder: { code: 111, doc: "[Order {value}|The order] does not exist." },
    UnknownDocument: { code: 113, doc: "The account has no such invoice or credit note." },
    SearchTooShort: { code: 112, doc: "Type at least [{value}|two] letters of the name." },
    TooManyRows: { code: 114, doc: "The answer would have [more than {value}|too many] rows." },
  },
});
