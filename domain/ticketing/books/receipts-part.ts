import { bool, enumOf, group, i53, optional, u32, u53, utf8 } from "../../contract/fields.ts";
import { completeSinceUs, cursor, PAGE_ROWS_MAX, pageFields } from "../../contract/history-page.ts";
import { addedIn } from "../messages/contract-part.ts";
import { office } from "../ticketing-roles.ts";
import { invoiceLine, isDeposit } from "./books-part.ts";
import { ofOrder } from "../messages/ticketing-fields.ts";
import { recipient } from "../messages/personal-fields.ts";

export const payeesMax = 65_000;

const { cursor: cursorOfQuery, fromUs, pageSize, toUs } = pageFields;
const payee = u32("the account that takes the money for tickets");
const assetId = u32("asset of the amounts");
const way = enumOf("PaymentWay", "payment method");
const taxPpm = u32("tax contained in the amount, relative to the net amount", "millionths");
const taxAmount = i53("tax contained in the amount, rounded for each ticket", "minor units");

/** Accountant's part of the history's contract: receipts, their sums, and the cash of each clerk. */
export const receiptsPart = addedIn(3, {
  queries: {
    Receipts: {
      id: 4,
      doc: "Lists the receipts of an account in the order of their numbers.",
      reply: "ReceiptPage",
      fields: {
        accountId: payee,
        pageSize,
        cursor: cursorOfQuery,
        fromUs,
        toUs,
        isNewestFirst: optional(bool("true for the opposite order")),
      },
    },
    ReceiptSums: {
      id: 5,
      doc: "Sums the receipts of an account by tax rate and payment method.",
      reply: "ReceiptSumList",
      fields: { accountId: payee, fromUs, toUs },
    },
    ClerkCash: {
      id: 6,
      doc: "Sums what each clerk took and paid at the box office.",
      roles: office,
      reply: "ClerkCashList",
      fields: { fromUs, toUs },
    },
    CustomerReceipts: {
      id: 7,
      doc: "Lists the receipts of a customer, newest first.",
      reply: "ReceiptPage",
      fields: { accountId: u32("the customer's account"), pageSize, cursor: cursorOfQuery },
    },
    WrittenInvoices: {
      id: 8,
      doc: "Lists the lines of the invoices that an account has issued or cancelled, oldest first.",
      reply: "InvoiceLinePage",
      fields: { accountId: payee, pageSize, cursor: cursorOfQuery, fromUs, toUs },
    },
    Payees: {
      id: 9,
      doc: "Lists the accounts that have receipts or invoices.",
      roles: office,
      reply: "PayeeList",
      fields: {},
    },
    PastShow: {
      id: 10,
      doc: "Returns name and date of a show that has left memory.",
      reply: "PastShowDetails",
      fields: { showId: u32("the show") },
    },
  },
  replies: {
    InvoiceLinePage: {
      id: 45,
      doc: "Lines of invoices.",
      fields: {
        cursor,
        completeSinceUs,
        lines: group(PAGE_ROWS_MAX, "the lines", {
          invoiceNumber: u53("number of the invoice, from 1 without gaps"),
          issuedAtUs: u53("time at which the box office issued or cancelled it", "microseconds since 1970"),
          isCancelled: bool("true if the line reverses a line of the issued invoice"),
          assetId,
          ...invoiceLine,
          recipient,
        }),
      },
    },
    PayeeList: {
      id: 46,
      doc: "Accounts that take money for tickets.",
      fields: { accounts: group(payeesMax, "the accounts, by their ids", { accountId: payee }) },
    },
    PastShowDetails: {
      id: 47,
      doc: "A show that has left memory.",
      fields: {
        startsAt: optional(u53("time at which the show began", "microseconds since 1970")),
        name: utf8(100, "name of the show; empty if it left memory before version 3"),
      },
    },
    ReceiptPage: {
      id: 42,
      doc: "Receipts.",
      fields: {
        cursor,
        completeSinceUs,
        receipts: group(PAGE_ROWS_MAX, "the receipts", {
          payeeAccountId: payee,
          receiptNumber: u53("number of the receipt, from 1 without gaps"),
          issuedAtUs: u53("time of the receipt", "microseconds since 1970"),
          customerAccountId: u32("account of the customer"),
          showId: u32("the show"),
          assetId,
          amount: i53("amount with tax; negative for a refund", "minor units"),
          taxPpm,
          taxAmount,
          keptAmount: u53("part of the price of returned tickets that the venue kept", "minor units"),
          way,
          isFee: bool("true for a booking fee"),
          clerkPrincipalId: optional(u32("the clerk at the box office")),
          orderId: ofOrder,
          isDeposit,
        }),
      },
    },
    ReceiptSumList: {
      id: 43,
      doc: "Sums of receipts.",
      fields: {
        completeSinceUs,
        sums: group(PAGE_ROWS_MAX, "sums by asset, tax rate and payment method", {
          assetId,
          taxPpm,
          way,
          receiptCount: u32("number of receipts"),
          takenAmount: u53("money taken", "minor units"),
          returnedAmount: u53("money refunded", "minor units"),
          taxAmount,
          keptAmount: u53("part of the money taken that the venue kept from returned tickets", "minor units"),
        }),
      },
    },
    ClerkCashList: {
      id: 44,
      doc: "Money at the box office, by clerk.",
      fields: {
        completeSinceUs,
        clerks: group(PAGE_ROWS_MAX, "sums by clerk and asset", {
          clerkPrincipalId: u32("the clerk"),
          assetId,
          cashAmount: i53("cash taken, less cash paid back and paid out", "minor units"),
          terminalAmount: i53("taken at the card terminal, less refunds made there", "minor units"),
          paidOutAmount: u53("cash paid out of customers' accounts, which has no receipt", "minor units"),
        }),
      },
    },
  },
});
