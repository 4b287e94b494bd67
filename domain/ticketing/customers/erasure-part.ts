import { Role } from "../../contract/context.ts";
import { ascii, bool, group, id, optional, since, u32, u53 } from "../../contract/fields.ts";
import { addedIn } from "../messages/contract-part.ts";
import { emailAddress, recipient } from "../messages/personal-fields.ts";
import { accountId } from "../messages/ticketing-fields.ts";
import { buyer, orderId } from "../orders/orders-part.ts";
import { GUARDED_ERASURES, ORDER_KEYS } from "../ticketing-versions.ts";

/** Most orders, and most contacts, in one erasure or list. */
export const erasedMax = 100;
/** Most keys, and most of their uses, in one message. */
export const keyRowsMax = 1_000;
/** So many fit into a reply beside the keys, however long their texts are. */
export const listedContactsMax = 50;
export const keyUsesMax = 300;
/** Most documents that one `ReadInvoices` reads. */
export const readInvoicesMax = 50;

export const erasesUnsettled = since(
  GUARDED_ERASURES,
  optional(
    bool(
      "true to erase an order although a refund, an invoice or a debt of it is still to pay; an unpaid invoice is then cancelled",
    ),
  ),
);

export const erasesInvoices = since(
  GUARDED_ERASURES,
  optional(
    bool(
      "true to erase the recipients of paid invoices too, which otherwise stay for eleven years from their date",
    ),
  ),
);
export const keptInvoiceCount = since(
  GUARDED_ERASURES,
  optional(u32("paid invoices that keep their recipient until their retention period ends; absent for none")),
);
/** What an erasure does to invoices. */
export const invoiceOutcome = {
  erasedInvoiceCount: since(
    GUARDED_ERASURES,
    optional(
      u32(
        "paid and unpaid invoices that lose their recipient; absent for none, unless `erasesInvoices` is set",
      ),
    ),
  ),
  cancelledInvoiceCount: since(
    GUARDED_ERASURES,
    optional(u32("unpaid invoices that are cancelled by a credit note; absent for none")),
  ),
};
export const keptInvoices = since(
  GUARDED_ERASURES,
  group(erasedMax, "paid invoices of these orders, which keep their recipient", {
    orderId,
    invoiceNumber: u53("number of the invoice"),
    keptUntil: u53("time at which the recipient is erased", "microseconds since 1970"),
  }),
);

const keyNumber = u32("number of a key that encrypts personal data");
const orders = group(erasedMax, "the orders", { orderId });
const contacts = group(listedContactsMax, "customers' stored names and addresses", { accountId, ...buyer });
const chosen = {
  erasesInvoices,
  orders,
  contacts: group(erasedMax, "contacts to erase, beside those that only these orders share", { accountId }),
  earlierKeys: group(
    keyRowsMax,
    "keys of earlier releases that no other order has, as `KeyUses` shows; all other earlier keys are kept",
    { keyNumber },
  ),
};
const plan = {
  unsettledOrderId: since(
    GUARDED_ERASURES,
    optional(id("one of these orders for which money is still to pay, which needs `erasesUnsettled`")),
  ),
  ...invoiceOutcome,
  contacts,
  keys: group(keyRowsMax, "the keys of these orders and contacts", {
    keyNumber,
    isLookup: bool("true if it encrypts none of their data, and only finds them by an address or name"),
    isEarlier: bool("true if it may be from an earlier release, so that archived orders may share it"),
    isDestroyed: bool(
      "false if it is kept: others share it, an invoice needs it, or it is earlier and not among `earlierKeys`",
    ),
    isOfInvoice: since(GUARDED_ERASURES, optional(bool("true if it is kept for one of `keptInvoices`"))),
  }),
  sharers: group(keyRowsMax, "other orders and contacts that have those keys", {
    keyNumber,
    orderId: optional(orderId),
    accountId: optional(accountId),
  }),
  keptInvoices,
};

/** Erasure part of the contract. Clerks use it through the Accounting screen, which checks earlier keys in the history. */
export const erasurePart = addedIn(ORDER_KEYS, {
  commands: {
    EraseOrders: {
      id: 1980,
      doc: "Erases the names, addresses, bank accounts and custom fields of orders, also of archived ones, and destroys each key that nobody else has. Their tickets and receipts stay, and so do the recipients of paid invoices.",
      example: { orders: [{ orderId: "1" }] },
      roles: Role.Operator,
      reply: "ErasureDetails",
      fields: { ...chosen, erasesUnsettled },
    },
  },
  effects: {
    // @before ticketing 9
    ReadInvoices: {
      id: 1986,
      since: GUARDED_ERASURES,
      doc: "Reads a page of an account's invoices from the history, after the upgrade to version 9, so that erasures keep them.",
      fields: { accountId, cursor: ascii(32, "where the page begins; empty for the first") },
      result: {
        invoices: group(readInvoicesMax, "those that are neither cancelled nor erased", {
          paymentId: id("the payment of the invoice"),
          orderId,
          invoiceNumber: u53("number of the invoice"),
          issuedAt: u53("its date", "microseconds since 1970"),
          lookupNumber: u32("number of the key by which its recipient is found"),
        }),
        cursor: ascii(32, "where the next page begins; empty after the last"),
      },
    },
  },
  timers: {
    RetentionEnds: {
      id: 1985,
      since: GUARDED_ERASURES,
      doc: "Erases the recipient of an invoice, which an erasure has kept.",
      key: "the order",
      fields: {},
    },
  },
  queries: {
    ErasurePlan: {
      id: 1981,
      doc: "Returns what `EraseOrders` would do, and changes nothing.",
      roles: Role.Operator,
      reply: "ErasureDetails",
      fields: chosen,
    },
    GuestRecords: {
      id: 1982,
      doc: "Lists the orders and contacts that have or had exactly this email address, or this name from the box office or an invoice. For archived orders of earlier releases, pass the key to `KeyUses`.",
      roles: Role.Operator,
      reply: "GuestRecordList",
      fields: { guest: emailAddress("email address or name; case and spacing do not matter") },
    },
  },
  replies: {
    ErasureDetails: { id: 1983, doc: "What an erasure destroys, and what it keeps.", fields: plan },
    GuestRecordList: {
      id: 1984,
      doc: "Orders and contacts, the newest first.",
      fields: { keyNumber: optional(keyNumber), orders, contacts },
    },
  },
});

/** Erasure part of the history's contract. */
export const erasureHistoryPart = addedIn(ORDER_KEYS, {
  queries: {
    KeyUses: {
      id: 17,
      doc: "Lists the buyers and invoices in the history that belong to these orders, or that have one of these keys.",
      roles: Role.Operator,
      reply: "KeyUseList",
      fields: { orders, keys: group(keyRowsMax, "the keys", { keyNumber }) },
    },
  },
  replies: {
    KeyUseList: {
      id: 53,
      doc: "Uses of keys.",
      fields: {
        isLast: bool("false if there are more"),
        uses: group(keyUsesMax, "the uses", {
          keyNumber: { ...keyNumber, doc: "the key of the address or name, which other orders may share" },
          orderId: optional(id("the order; absent for an invoice from before there were orders")),
          invoiceNumber: optional(u53("number of the invoice; absent for the buyer of an order")),
          recipient,
        }),
      },
    },
  },
});
