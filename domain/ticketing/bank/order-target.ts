import { journalEnums, type Target } from "../../bank/journal-fields.ts";
import { TRANSFERS_FOR_ORDERS } from "../ticketing-versions.ts";

/** The ticket office's own target. The journal, whose types have only those of both products, hands it on unread. */
export const ORDER_TARGET = 6 as number as Target;

export const targetEnum = {
  ...journalEnums.Target,
  values: { ...journalEnums.Target.values, Order: ORDER_TARGET },
  docs: {
    ...journalEnums.Target.docs,
    Order: "money for an order without an invoice; money out is its recall",
  },
  valuesSince: { Order: TRANSFERS_FOR_ORDERS },
};
