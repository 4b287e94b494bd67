import {
  ascii,
  bool,
  enumeration,
  enumOf,
  group,
  id,
  optional,
  personal,
  since,
  u32,
  u53,
  utf8,
} from "../../contract/fields.ts";
import { addedIn } from "../messages/contract-part.ts";
import { office } from "../ticketing-roles.ts";
import { BANK_TRANSFERS, ORDER_LEDGER } from "../ticketing-versions.ts";
import { holder, iban, recipient } from "../messages/personal-fields.ts";

/** Most invoices that one transfer pays. */
export const invoicesOfTransferMax = 50;
/** Most remembered layouts of CSV files; the one that was stored first is forgotten. */
export const layoutsMax = 50;
/** Most transfers and invoices in a reply. */
export const listedMax = 500;

const transferId = id("fingerprint of the transfer, with the bank's own reference if it has one");
const paymentId = id("payment of the invoice");
const openAmount = u53("part of the transfer that is not assigned", "minor units");
const receivedAmount = u53("money that is assigned to the invoice", "minor units");

const identity = {
  transferId,
  contentId: id("fingerprint without the bank's reference, which is the same in every file format"),
};
const transfer = {
  assetId: u32("asset of the amount"),
  amount: u53("amount that arrived", "minor units"),
  bookedOn: utf8(30, "booking date as the bank writes it"),
  payer: personal(utf8(140, "name of the payer; erased when the transfer is settled"), { of: "transferId" }),
  purpose: personal(utf8(400, "text of the transfer; erased when the transfer is settled"), {
    of: "transferId",
  }),
};
const layout = {
  layoutId: ascii(32, "fingerprint of the column names"),
  mapping: utf8(1_000, "corrections of the detected columns, such as `amount=4&creditMark=Ma`"),
};

/** Bank part of the contract: transfers that have arrived, and their assignment to invoices. */
export const bankPart = addedIn(BANK_TRANSFERS, {
  enums: {
    AssignedAs: enumeration("u8", {
      Recorded: [1, "the transfer that a clerk has already recorded by hand; nothing is booked again"],
      Overpayment: [
        2,
        "a payment that may exceed the amount due, also of an invoice that is not open; the excess is owed back",
      ],
    }),
  },
  commands: {
    RecordTransfer: {
      id: 760,
      doc: "Records an incoming bank transfer. It pays the named invoices if it matches their outstanding amount exactly; otherwise it waits for a clerk. A known transfer, or one that a clerk has recorded by hand, changes nothing.",
      roles: office,
      movesMoney: true,
      reply: "TransferState",
      fields: {
        ...identity,
        invoices: group(invoicesOfTransferMax, "invoices whose references the transfer names", { paymentId }),
        ...transfer,
        iban: since(ORDER_LEDGER, iban),
        holder: since(ORDER_LEDGER, holder),
      },
    },
    AssignTransfer: {
      id: 761,
      doc: "Assigns money from a transfer to an unpaid invoice. The invoice buys its seats once it is paid in full. If its order ends first, the money is owed back; before version 5, it is unassigned again.",
      roles: office,
      movesMoney: true,
      reply: "TransferState",
      fields: {
        transferId,
        paymentId,
        amount: u53("money of this transfer for this invoice in all; 0 undoes an assignment", "minor units"),
        assignedAs: since(
          ORDER_LEDGER,
          optional(enumOf("AssignedAs", "absent for a payment of at most the amount due")),
        ),
      },
    },
    DismissTransfer: {
      id: 762,
      doc: "Takes the unassigned money of a transfer off the list, because it was paid back or is not for tickets.",
      roles: office,
      movesMoney: true,
      reply: "TransferState",
      fields: { transferId },
    },
    StoreBankLayout: {
      id: 763,
      doc: "Remembers the meaning of the columns of a bank's CSV files.",
      roles: office,
      movesMoney: true,
      reply: "BankLayoutList",
      fields: layout,
    },
  },
  queries: {
    Transfer: {
      id: 764,
      doc: "Tells whether a transfer is recorded.",
      roles: office,
      reply: "TransferState",
      fields: identity,
    },
    OpenTransfers: {
      id: 765,
      doc: "Lists the transfers that are not settled, oldest first, and the invoices that they have paid in part.",
      roles: office,
      reply: "TransferList",
      fields: { transferId: optional(id("lists only this transfer")) },
    },
    BankLayouts: {
      id: 766,
      doc: "Lists the remembered layouts of CSV files.",
      roles: office,
      reply: "BankLayoutList",
      fields: {},
    },
  },
  replies: {
    TransferState: {
      id: 767,
      doc: "State of a bank transfer.",
      fields: {
        transferId,
        wasKnown: bool("true if the transfer was recorded before this request"),
        openAmount,
        isLate: bool(
          "true if this request has paid an invoice whose seats are gone, so that a refund is due",
        ),
      },
    },
    TransferList: {
      id: 768,
      doc: "Transfers that are not settled.",
      fields: {
        transferCount: u32("number of all such transfers"),
        transfers: group(listedMax, "the transfers", { transferId, openAmount, ...transfer }),
        parts: group(listedMax, "transfer amounts assigned to partly paid invoices", {
          transferId,
          paymentId,
          amount: receivedAmount,
        }),
        expected: since(
          ORDER_LEDGER,
          group(
            listedMax,
            "transfers that clerks have recorded by hand and no statement has shown, newest first",
            {
              paymentId,
              invoiceNumber: u53("number of the invoice"),
              assetId: transfer.assetId,
              amount: u53("amount recorded", "minor units"),
              recipient,
            },
          ),
        ),
      },
    },
    BankLayoutList: {
      id: 769,
      doc: "Layouts of CSV files.",
      fields: { layouts: group(layoutsMax, "the layouts", layout) },
    },
  },
});
