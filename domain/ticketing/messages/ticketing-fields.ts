import {
  ascii,
  bool,
  enumOf,
  group,
  id,
  optional,
  personal,
  since,
  u16,
  u32,
  u53,
  u8,
  unicodeSince,
  utf8,
} from "../../contract/fields.ts";
import type { FixedText } from "../../contract/contract.ts";
import {
  ALL_ALPHABETS,
  CUSTOM_FIELDS,
  ORDER_LEDGER,
  ORDERS,
  PRODUCTS,
  SHARED_CHECKOUT,
  STAFF_PRICES,
} from "../ticketing-versions.ts";
import { customFields } from "../../contract/services/extensions/custom-field-messages.ts";

/** Builds a field for the name of a row or a seat on a ticket. */
export const seatText = (doc: string): FixedText => unicodeSince(ALL_ALPHABETS, ascii(8, doc));
/** Builds a field for the name of a price type. */
export const kindText = (doc: string): FixedText => unicodeSince(ALL_ALPHABETS, ascii(16, doc));
/** Voucher code. */
export const code = unicodeSince(ALL_ALPHABETS, ascii(24, "code that customers type, case-insensitive"));

// Fields that several messages of the box office share.
export const chartId = u32("the chart");
export const showId = u32("the show");
export const accountId = u32("the customer's account, which holds the seats and pays");
export const holdId = id("the hold");
export const ofOrder = since(ORDERS, optional(id("order id")));
export const seat = u32("index of the seat in the chart, from 0");
export const seatNames = since(
  2,
  utf8(
    4_000,
    "or their names: A 12, A 13 or A 12-15; with the section before it where several sections have one: Balcony A 12",
  ),
);
export const holdAnswers = personal(
  customFields(
    CUSTOM_FIELDS,
    "values of the custom fields that extensions add; SetCustomFields may set them later",
  ),
  { of: "accountId" },
);
/** Row and seat names, as tickets print them. */
export const seatName = {
  rowName: since(2, optional(seatText("name of the seat's row"))),
  label: since(2, optional(seatText("name of the seat in its row"))),
};
export const deadline = u53("cluster time at which the hold ends", "microseconds since 1970");
export const amount = u53("price of all seats of the hold together", "minor units");
export const price = u53("price of one seat or place", "minor units");
export const category = u8("price category, from 1");
export const productNumber = u8(
  "the product: 1 to 8 are the price types of the hall, and others take from quotas",
);
export const productName = since(
  PRODUCTS,
  utf8(
    210,
    "name of a product that takes from quotas, with the chosen option; empty for a place in the hall",
  ),
);
/** Follows a `priceName`, which has room for 16 bytes. */
export const fullPriceName = since(PRODUCTS, utf8(100, "the same name at full length"));
export const parentTicketId = since(PRODUCTS, optional(id("for an add-on, the ticket that it belongs to")));
export const endsAt = since(
  PRODUCTS,
  optional(
    u53("time at which the last quota closes, if that is after the beginning", "microseconds since 1970"),
  ),
);
export const sectionNumber = u16("number of the section in the chart, from 1");
export const showSectionId = u32("id of the show times 1,000, plus the number of the section");
export const freeCount = u32("number of free seats or places");

// Terms of a show since version 2. `CreateShow` and `ShowDetails` share them.
export const newerTerms = {
  startsAt: since(2, optional(u53("cluster time at which the show begins", "microseconds since 1970"))),
  saleEndsAt: since(
    2,
    optional(u53("cluster time at which the sale ends; absent without an end", "microseconds since 1970")),
  ),
  feeAccountId: since(2, optional(u32("the account that receives the booking fee; absent for the payee"))),
  feeAmount: since(2, optional(u53("booking fee added to each price that is not 0", "minor units"))),
  feePpm: since(
    2,
    optional(u32("booking fee added to each price, rounded half up to the minor unit", "millionths")),
  ),
  taxPpm: since(2, optional(u32("tax contained in each price, relative to the net price", "millionths"))),
  payLaterUs: since(
    2,
    optional(
      u53(
        "longest time for which customers may reserve seats and pay later; absent if they may not",
        "microseconds",
      ),
    ),
  ),
  proofUs: since(
    2,
    optional(
      u53(
        "how long a passed bot protection check stays valid; absent if the show has no bot protection",
        "microseconds",
      ),
    ),
  ),
  limitsByAccount: since(
    2,
    optional(
      bool(
        "true if each account counts as a customer with its own limits, such as for shops that have an account for each customer; absent if all accounts of a principal count as one customer",
      ),
    ),
  ),
  organiserAccountId: since(
    2,
    optional(u32("the account to which settle-show pays the earnings of the show; absent for the payee")),
  ),
  commissionPpm: since(2, optional(u32("commission that the payee keeps of the earnings", "millionths"))),
};
export const accountSeatsMax = u16("most seats that a customer may hold and own together, over all accounts");

/** Price of a category for one price type. */
export const listedPrice = {
  category,
  price,
  priceType: since(
    2,
    optional(
      u8(
        "price type: 1 for full price, others for concessions; absent to number them in the order of the list",
      ),
    ),
  ),
  priceName: since(2, optional(kindText("name of the price type"))),
  isStaffOnly: since(
    STAFF_PRICES,
    optional(
      bool(
        "true if only clerks and operators may choose it, as for complimentary tickets; absent if anyone may",
      ),
    ),
  ),
  name: since(
    PRODUCTS,
    utf8(
      100,
      "name of the price type at full length; give it in place of `priceName`, which has room for 16 bytes",
    ),
  ),
};

export const wheelchairCount = since(
  2,
  optional(
    u8("number of wheelchair users in the party; absent to take it from the chosen seats or attributes"),
  ),
);

export function runs(runsMax: number, doc: string) {
  return group(runsMax, doc, {
    seat: u32("the first seat of the run, an index in the chart"),
    seatCount: u32("seats in the run"),
    state: enumOf("SeatState", "state of all seats in the run"),
  });
}

export const refundParts = since(
  ORDER_LEDGER,
  group(5, "the refund by payment method; the box office pays cash and the terminal at once", {
    way: enumOf("PaymentWay", "payment method"),
    amount: u53("amount refunded", "minor units"),
  }),
);

export const minimumAmount = since(
  SHARED_CHECKOUT,
  optional(
    u53("smallest charge of the payment service; prepaid money leaves no smaller rest", "minor units"),
  ),
);
