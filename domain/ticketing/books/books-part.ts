import {
  ascii,
  bool,
  enumeration,
  enumOf,
  group,
  id,
  optional,
  since,
  u32,
  u53,
  utf8,
  whenAbsent,
} from "../../contract/fields.ts";
import { Role } from "../../contract/context.ts";
import { addedIn } from "../messages/contract-part.ts";
import { accountId, holdId, ofOrder, productName, showId } from "../messages/ticketing-fields.ts";
import { office } from "../ticketing-roles.ts";
import { BOOKS, ORDER_LEDGER, PAYMENT_LEDGER, REFUND_EFFECTS, WHOLE_LISTS } from "../ticketing-versions.ts";
import { moneyRowsMax } from "../ticketing-limits.ts";
import { guestName, holder, iban, recipient } from "../messages/personal-fields.ts";

const paymentId = id("the payment, whose number is also in the reference of the bank transfer");
const refundId = id("the refund");
const assetId = u32("asset of the amount");
const amount = u53("amount, with tax", "minor units");
const skipCount = since(WHOLE_LISTS, optional(u32("rows to skip in each list: 500 for the second page")));
const remainingCount = since(WHOLE_LISTS, optional(u32("rows on later pages, in all lists")));
const dueAmount = since(ORDER_LEDGER, optional(u53("amount that is still to be paid", "minor units")));
const debtAmount = since(
  PAYMENT_LEDGER,
  optional(u53("part of it that reversed payments had paid", "minor units")),
);
const name = guestName("name of the customer; empty if unknown");

const invoice = {
  paymentId,
  invoiceNumber: u53("number of the invoice among those of the payee, from 1"),
  writtenAt: u53("date of the invoice", "microseconds since 1970"),
  accountId,
  assetId,
  amount,
  payBy: u53("time until which the seats are held; 0 if they are free again", "microseconds since 1970"),
  status: enumOf("PaymentStatus", "`requested` until the invoice is paid"),
};

/** Most lines in the credit notes of one invoice. Later refunds have only their receipts. */
export const creditLinesMax = 1_000;

export const isDeposit = since(
  ORDER_LEDGER,
  optional(
    bool("true for money that has bought no tickets, and has no tax; the sale or a refund reverses it"),
  ),
);

export const invoiceLinesMax = 50;

/** Line of an invoice: the seats of one hold, or its tickets of one product. `productName` follows. */
export const invoiceLine = {
  showId,
  amount: u53("price of the seats, with tax and booking fees", "minor units"),
  placeCount: u32("number of tickets"),
  feeAmount: u53("booking fees in the amount, which have no tax", "minor units"),
  taxPpm: u32("tax contained in the price of each ticket, relative to the net price", "millionths"),
  taxAmount: u53("tax contained in the amount: the sum of that of each ticket", "minor units"),
};

/** Books part of the contract: receipts, invoices, and money that the venue owes its guests. */
export const booksPart = addedIn(BOOKS, {
  enums: {
    PaymentWay: enumeration(
      "u8",
      {
        Account: [1, "through the customer's account"],
        Cash: [2, "in cash at the box office"],
        Card: [3, "through the payment service"],
        Terminal: [4, "at the box office's card terminal"],
        Transfer: [5, "by bank transfer"],
        Prepaid: [6, "from an account of an extension, such as a gift card"],
      },
      { Prepaid: ORDER_LEDGER },
    ),
  },
  channels: {
    books: { doc: "The venue's receipts, for accounting.", image: "OwedMoney", private: true },
  },
  commands: {
    WriteInvoice: {
      id: 320,
      doc: "Issues an invoice for held seats, which a school or group pays by bank transfer. The seats stay held until `payBy`.",
      roles: office,
      reply: "InvoiceDetails",
      fields: {
        holdId,
        payBy: u53("time until which the seats are held", "microseconds since 1970"),
        others: group(49, "more holds on the same invoice", { holdId }),
        recipient,
      },
    },
    CancelInvoice: {
      id: 321,
      doc: "Cancels an unpaid invoice. Its number stays in the books, and its seats stay held.",
      roles: office,
      reply: "InvoiceDetails",
      fields: { paymentId },
    },
    PayRefund: {
      id: 322,
      doc: "Records that the box office has paid a refund itself: for an invoice, a deposit, or one that the payment service could not pay.",
      roles: office,
      reply: "RefundNoted",
      fields: {
        refundId,
        isByTransfer: whenAbsent(
          false,
          bool(
            "true if the box office has transferred the money; false for cash. Refunds of invoices are transferred",
          ),
        ),
        amount: since(
          ORDER_LEDGER,
          optional(u53("amount paid; the command is rejected if another one is owed", "minor units")),
        ),
        isInCash: since(
          PAYMENT_LEDGER,
          optional(bool("true if a refund by transfer was paid in cash instead")),
        ),
      },
    },
    FileRefund: {
      id: 804,
      since: ORDER_LEDGER,
      doc: "Notes that a refund is in a file of bank transfers, so that no other file has it. It stays listed until PayRefund.",
      roles: office,
      reply: "RefundNoted",
      fields: {
        refundId,
        fileId: id("the file, named after its first refund"),
        amount: u53("amount in the file; the command is rejected if another one is owed", "minor units"),
      },
    },
    ReopenRefund: {
      id: 330,
      doc: "Reports that a refund has failed after the payment service had accepted it. The box office then refunds the customer by another method. A repeated report changes nothing.",
      roles: Role.Operator,
      reply: "RefundNoted",
      fields: { refundId, paymentId: id("the payment that was refunded"), amount },
    },
  },
  queries: {
    Invoice: {
      id: 323,
      doc: "Returns an invoice.",
      roles: office,
      reply: "InvoiceDetails",
      fields: { paymentId },
    },
    CreditNotes: {
      id: 802,
      since: ORDER_LEDGER,
      doc: "Lists the credit notes of an invoice: for its cancellation, and for each refund of its tickets.",
      roles: office,
      reply: "CreditNoteList",
      fields: { paymentId },
    },
    OpenInvoices: {
      id: 324,
      doc: "Lists the unpaid invoices in the order of their payments.",
      roles: office,
      reply: "InvoiceList",
      fields: { skipCount },
    },
    OwedMoney: {
      id: 325,
      doc: "Lists the refunds that the venue owes its customers.",
      roles: office,
      reply: "OwedMoneyList",
      fields: {
        skipCount,
        isForStaff: since(
          WHOLE_LISTS,
          optional(bool("true to leave out the card refunds that need no staff")),
        ),
      },
    },
  },
  replies: {
    InvoiceDetails: {
      id: 326,
      doc: "An invoice.",
      fields: {
        ...invoice,
        reference: ascii(40, "entry of the bank that paid the invoice; empty before"),
        orderId: ofOrder,
        dueAmount,
        debtAmount,
        holds: group(invoiceLinesMax, "the holds that it is for, each once for each of its products", {
          holdId,
          ...invoiceLine,
          productName,
        }),

        recipient,
      },
    },
    CreditNoteList: {
      id: 803,
      since: ORDER_LEDGER,
      doc: "Credit notes of an invoice.",
      fields: {
        lines: group(creditLinesMax, "their lines, oldest first", {
          noteNumber: u53("number of the credit note among those of the invoice, from 1"),
          issuedAt: u53("date of the credit note", "microseconds since 1970"),
          isReplacement: bool(
            "the line is charged in place of the credited ones, after an exchange or a tax correction",
          ),
          ...invoiceLine,
          productName,
        }),
      },
    },
    InvoiceList: {
      id: 327,
      doc: "Unpaid invoices.",
      fields: {
        remainingCount,
        invoices: group(moneyRowsMax, "the invoices", {
          ...invoice,
          dueAmount,
          orderId: since(ORDER_LEDGER, optional(id("the order"))),
          debtAmount,
          recipient,
        }),
        reservations: since(
          ORDER_LEDGER,
          group(moneyRowsMax, "unpaid orders without an invoice, the earliest deadline first", {
            orderId: id("the order"),
            assetId,
            dueAmount: u53("amount that is still to be paid", "minor units"),
            payBy: invoice.payBy,
            name,
          }),
        ),
      },
    },
    OwedMoneyList: {
      id: 328,
      doc: "Outstanding refunds, by payment method.",
      fields: {
        remainingCount,
        refunds: group(moneyRowsMax, "refunds of tickets, and deposits that are owed back", {
          refundId,
          accountId,
          showId,
          assetId,
          amount,
          way: enumOf("PaymentWay", "payment method of the refund"),
          isRefused: bool("true if the payment service could not pay it, so that the box office does"),
          isUnknown: since(
            REFUND_EFFECTS,
            bool("true if an operator has to find out whether it was paid"),
            false,
          ),
          isDisputed: since(REFUND_EFFECTS, bool("true while the customer disputes the charge"), false),
          orderId: ofOrder,
          fileId: since(ORDER_LEDGER, optional(id("file of bank transfers that has the refund"))),
          isUnconfirmed: since(
            PAYMENT_LEDGER,
            optional(bool("true while it rests on a transfer that no statement has shown")),
          ),
          isAccountRefused: since(
            PAYMENT_LEDGER,
            optional(bool("true if the bank has returned a refund to this account")),
          ),
          name,
          iban: since(ORDER_LEDGER, iban),
          holder: since(ORDER_LEDGER, holder),
        }),
        accounts: group(moneyRowsMax, "account balances, which customers collect at the box office", {
          accountId,
          assetId,
          amount,
          name,
        }),
        shows: group(
          moneyRowsMax,
          "cancelled shows whose customers collect a cash refund at the box office",
          {
            showId,
            assetId,
            amount,
            ticketCount: u32("number of these tickets"),
            name: utf8(100, "name of the show"),
          },
        ),
        reversals: since(
          REFUND_EFFECTS,
          group(
            moneyRowsMax,
            "disputes, and refunds that the box office did not initiate, latest payments first",
            {
              paymentId: id("the payment"),
              accountId,
              showId,
              assetId,
              amount,
              status: enumOf("ReversalStatus", "state of the dispute or refund"),
              openAmount: u53("part of the amount for which no tickets were returned", "minor units"),
              firstTicketId: optional(id("the first ticket that the payment has bought, if any")),
              name,
            },
          ),
        ),
        totals: since(
          WHOLE_LISTS,
          group(65_000, "sums of the refunds, balances and shows of all pages; a partition has its own", {
            assetId,
            amount,
            refundCount: u32("number of refunds"),
          }),
        ),
      },
    },
  },
  events: {
    InvoiceChanged: {
      id: 335,
      doc: "The box office has issued or cancelled an invoice.",
      channel: "books",
      fields: {
        payeeAccountId: u32("the account, which has invoices of its own, numbered without gaps"),
        invoiceNumber: invoice.invoiceNumber,
        assetId,
        isCancelled: bool("true if the box office has cancelled the invoice"),
        holds: group(50, "the holds that it is for", invoiceLine),
        recipient,
      },
    },
    ReceiptIssued: {
      id: 329,
      doc: "An account has received or refunded money for tickets.",
      channel: "books",
      fields: {
        payeeAccountId: u32("the account, which has receipts of its own, numbered without gaps"),
        receiptNumber: u53("number of the receipt, from 1"),
        accountId,
        showId,
        assetId,
        amount: u53(
          "amount, with tax; 0 if the venue kept the whole price of a returned ticket",
          "minor units",
        ),
        keptAmount: u53("part of the price of returned tickets that the venue kept", "minor units"),
        taxPpm: u32("tax contained in the amount, relative to the net amount", "millionths"),
        taxAmount: u53("tax contained in the amount: the sum of that of each ticket", "minor units"),
        isRefund: bool("true for a refund"),
        isFee: bool("true for a booking fee"),
        way: enumOf("PaymentWay", "payment method"),
        clerkPrincipalId: optional(u32("the clerk at the box office")),
        orderId: ofOrder,
        isDeposit,
      },
    },
  },
});
