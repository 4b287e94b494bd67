import {
  bool,
  enumeration,
  enumOf,
  group,
  i53,
  id,
  optional,
  u32,
  u53,
  utf8,
} from "../../contract/fields.ts";
import { addedIn } from "../messages/contract-part.ts";
import { holder, iban } from "../messages/personal-fields.ts";
import { orderId } from "../orders/orders-part.ts";
import { postalAddress } from "../site/settings-part.ts";
import { office } from "../ticketing-roles.ts";
import { PAYMENT_LEDGER } from "../ticketing-versions.ts";

export const fileRefundsMax = 500;
/** Most refunds in a new file: with their encrypted accounts, they must fit into one command. */
export const newFileRefundsMax = 150;
export const listedPaymentsMax = 500;

const fileId = id("the file of bank transfers");
const refundId = id("the refund");
const amount = u53("amount of the refund", "minor units");
const debtor = {
  iban: utf8(34, "IBAN of the venue's account, without spaces"),
  holder: utf8(140, "name of its holder"),
  ...postalAddress,
};

/** Ledger part of the contract: the payments of an order, and the files that transfer refunds. */
export const ledgerPart = addedIn(PAYMENT_LEDGER, {
  enums: {
    LedgerState: enumeration("u8", {
      Unconfirmed: [1, "a transfer that was recorded by hand, and that no statement has shown"],
      Confirmed: [2, "the money has come"],
      Reversed: [3, "it was booked by mistake, or the bank has recalled it"],
    }),
    RefundState: enumeration("u8", {
      Owed: [1, "nobody has paid it"],
      Filed: [2, "it is in a file of transfers"],
      Paid: [3, "a clerk has recorded its transfer"],
      Confirmed: [4, "a statement shows its transfer"],
      Returned: [5, "the bank has sent it back, and it is owed again"],
      Discarded: [6, "its file was discarded, and it is owed again"],
    }),
  },
  commands: {
    ReversePayment: {
      id: 1950,
      doc: "Reverses a payment that a clerk has recorded by mistake. Its tickets stay valid, and the order owes their price again.",
      roles: office,
      movesMoney: true,
      reply: "OrderUpdated",
      fields: { orderId, ledgerId: id("the payment, as OrderPayments lists it") },
    },
    CreateRefundFile: {
      id: 1951,
      doc: "Puts refunds of one asset into a new file of bank transfers, all or none. The file never changes.",
      roles: office,
      reply: "RefundFileNoted",
      fields: {
        refunds: group(
          newFileRefundsMax,
          "the refunds as OwedMoney lists them, with each holder as the bank gets it",
          { refundId, amount, iban, holder },
        ),
        ...debtor,
      },
    },
    DiscardRefundFile: {
      id: 1952,
      doc: "Discards a file that the bank will not carry out. Its unpaid refunds can go into a new file.",
      roles: office,
      movesMoney: true,
      reply: "RefundFileNoted",
      fields: { fileId },
    },
  },
  queries: {
    OrderPayments: {
      id: 1953,
      doc: "Lists the payments of an order, each with its method, payer and state, and what has become of its money.",
      roles: office,
      reply: "OrderPaymentList",
      fields: { orderId },
    },
    RefundFile: {
      id: 1954,
      doc: "Returns the content of a file of bank transfers.",
      roles: office,
      reply: "RefundFileDetails",
      fields: { fileId },
    },
  },
  replies: {
    RefundFileNoted: { id: 1955, doc: "The command was applied.", fields: { fileId } },
    OrderPaymentList: {
      id: 1956,
      doc: "The ledger of an order.",
      fields: {
        payments: group(listedPaymentsMax, "the latest payments", {
          ledgerId: optional(
            id("the payment; absent for one that has bought tickets at once, until they change"),
          ),
          way: enumOf("PaymentWay", "payment method"),
          state: enumOf("LedgerState", "state of the payment"),
          accountId: u32("account of the customer that paid"),
          assetId: u32("asset of the amounts"),
          amount: u53("amount paid", "minor units"),
          owedAmount: u53("part that is owed back", "minor units"),
          refundedAmount: u53("part that has gone back", "minor units"),
          balance: i53(
            "part that has bought nothing; below 0, what the order owes after the reversal",
            "minor units",
          ),
          isReversible: bool("true if ReversePayment takes it"),
          reversedBy: optional(u32("member of staff who reversed it")),
          iban,
          holder,
        }),
      },
    },
    RefundFileDetails: {
      id: 1957,
      doc: "A file of bank transfers. The venue's account is empty in one that FileRefund has made.",
      fields: {
        fileId,
        createdAt: u53("time at which it was created", "microseconds since 1970"),
        refundCount: u32("number of its transfers; more than are listed, if some have left memory"),
        refunds: group(fileRefundsMax, "its transfers", {
          refundId,
          payoutId: id("this attempt to pay the refund, which its end-to-end id names"),
          orderId,
          amount,
          state: enumOf("RefundState", "state of the transfer"),
          iban,
          holder,
        }),
        ...debtor,
      },
    },
  },
});
