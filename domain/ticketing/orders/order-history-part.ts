import { bool, enumOf, group, i53, id, optional, u16, u32, u53, utf8 } from "../../contract/fields.ts";
import { completeSinceUs, cursor, pageFields } from "../../contract/history-page.ts";
import { addedIn } from "../messages/contract-part.ts";
import { accountId, productName, seatText, showId } from "../messages/ticketing-fields.ts";
import { door, office, organisers } from "../ticketing-roles.ts";
import { ORDERS } from "../ticketing-versions.ts";
import { buyer, failure, orderId, stepFields } from "./orders-part.ts";
import { isDeposit } from "../books/books-part.ts";

export const foundOrdersMax = 100;
export const foundGuestsMax = 200;
export const guestLettersMin = 2;
/** Most tickets, receipts and timeline entries of an order in one reply: the first tickets, and the latest of the others. */
export const recordRowsMax = 500;

const summary = {
  orderId,
  accountId,
  placedAtUs: u53("time of the order", "microseconds since 1970"),
  showId: u32("the first show of the order"),
  showCount: u16("number of its shows"),
  assetId: optional(u32("asset of the amounts; absent if no money was due")),
  paidAmount: i53("payments less refunds", "minor units"),
  ticketCount: u32("tickets that the order has or had"),
  validCount: u32("valid tickets that it has now"),
};

/** Orders part of the history's contract: the search, and timelines. */
export const orderHistoryPart = addedIn(ORDERS, {
  queries: {
    FindOrders: {
      id: 11,
      doc: "Finds orders of all shows by their number, a ticket's number or code, or parts of the buyer's name and email address. Lists the newest first.",
      roles: office,
      reply: "OrderPage",
      fields: {
        pageSize: optional(
          u16("maximum number of orders in the page, 1 to 1,000; no page has more than 100"),
        ),
        cursor: pageFields.cursor,
        text: utf8(
          300,
          "words to find, in any order and regardless of case and accents; empty for all orders",
        ),
      },
    },
    OrderRecord: {
      id: 12,
      doc: "Returns an order with its tickets, receipts and timeline, also after its shows have left memory.",
      roles: office,
      reply: "OrderRecordDetails",
      fields: { orderId },
    },
    FindGuests: {
      id: 13,
      doc: "Finds the valid tickets of a show by parts of the buyer's name, the whole email address, or the number of the order or a ticket, for the door.",
      roles: door | organisers,
      reply: "GuestTicketList",
      fields: {
        showId,
        text: utf8(300, "parts of the name, with at least two letters; or an address, or a number"),
      },
    },
  },
  replies: {
    GuestTicketList: {
      id: 50,
      doc: "Valid tickets with the names of their buyers.",
      fields: {
        showId,
        isLast: bool("false if more tickets match"),
        tickets: group(foundGuestsMax, "the tickets, in the order of their places", {
          ticketId: id("the ticket"),
          orderId,
          sectionNumber: u16("number of the section in the chart"),
          rowName: seatText("name of the row; empty in a general-admission area"),
          label: seatText("name of the seat; empty in a general-admission area"),
          name: buyer.name,
          productName,
        }),
      },
    },
    OrderPage: {
      id: 48,
      doc: "Orders.",
      fields: {
        cursor,
        completeSinceUs,
        orders: group(foundOrdersMax, "the orders", { ...summary, ...buyer }),
      },
    },
    OrderRecordDetails: {
      id: 49,
      doc: "The record of an order.",
      fields: {
        ...summary,
        tickets: group(recordRowsMax, "the tickets that the order has or had", {
          ticketId: id("the ticket"),
          showId,
          status: enumOf("TicketStatus", "state of the ticket"),
          isTransferred: bool("true if the ticket went to another order"),
          price: u53("price paid", "minor units"),
          sectionNumber: u16("number of the section in the chart"),
          rowName: seatText("name of the row; empty in a general-admission area"),
          label: seatText("name of the seat; empty in a general-admission area"),
          productName,
        }),
        receipts: group(recordRowsMax, "the receipts, oldest first", {
          payeeAccountId: u32("the account that took the money"),
          receiptNumber: u53("number of the receipt"),
          issuedAtUs: u53("time of the receipt", "microseconds since 1970"),
          customerAccountId: u32("account of the customer"),
          showId,
          assetId: u32("asset of the amounts"),
          amount: i53("amount with tax; below 0 for a refund", "minor units"),
          taxPpm: u32("tax contained in the amount, relative to the net amount", "millionths"),
          taxAmount: i53("tax contained in the amount", "minor units"),
          keptAmount: u53("part of the price of returned tickets that the venue kept", "minor units"),
          way: enumOf("PaymentWay", "payment method"),
          isFee: bool("true for a booking fee"),
          isDeposit,
        }),
        timeline: group(recordRowsMax, "what happened, oldest first", {
          timeUs: u53("time of the entry", "microseconds since 1970"),
          ticketCount: u32("number of tickets"),
          ...stepFields,
          failure,
        }),
        ...buyer,
      },
    },
  },
});
