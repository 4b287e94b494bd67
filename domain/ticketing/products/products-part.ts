import {
  bool,
  enumeration,
  enumOf,
  group,
  optional,
  u16,
  u32,
  u53,
  u8,
  utf8,
  whenAbsent,
} from "../../contract/fields.ts";
import { addedIn } from "../messages/contract-part.ts";
import {
  accountId,
  freeCount,
  holdAnswers,
  holdId,
  productNumber,
  showId,
} from "../messages/ticketing-fields.ts";
import {
  productsMax,
  questionsMax,
  quotasMax,
  quotasPerProductMax,
  seatsPerHoldMax,
} from "../ticketing-limits.ts";
import { buyers, organisers } from "../ticketing-roles.ts";
import { PRODUCTS } from "../ticketing-versions.ts";

const time = (doc: string) => optional(u53(doc, "microseconds since 1970"));
const sectionNumber = u16("number of the quota; quotas are numbered after the sections of the hall");
const option = optional(u16("the chosen quota, if the product has options"));

const quota = {
  capacity: u32("number of places; at least the held and sold ones"),
  opensAt: time("time from which the quota admits; absent for one that only counts, such as a shirt size"),
  closesAt: time("time until which it admits"),
};
const quotaName = utf8(100, "name of the quota, such as Saturday, 10:30 or XL");

const terms = {
  price: optional(
    u53("price with tax; absent for a price type, whose prices are those of the hall", "minor units"),
  ),
  taxPpm: optional(
    u32("tax contained in the price, relative to the net price; absent for that of the show", "millionths"),
  ),
  onSaleAt: time("time at which its sale begins; absent for that of the show"),
  saleEndsAt: time("time at which its sale ends; absent for that of the show"),
  countMin: optional(u16("fewest in an order that has any; of an add-on, fewest for one ticket")),
  countMax: optional(u16("most in one order; of an add-on, most for one ticket")),
  allocation: optional(
    u8("only customers with a voucher of this allocation may buy it; absent if anyone may"),
  ),
  afterProductNumber: optional(u8("its sale begins when this product has sold out, or its sale has ended")),
  isStaffOnly: whenAbsent(false, bool("true if only the box office sells it")),
  isRequired: whenAbsent(false, bool("true for an add-on that comes with each ticket that it can belong to")),
  isWithdrawn: whenAbsent(false, bool("true if nobody sells it any more; its tickets stay valid")),
};
const lists = {
  quotas: group(quotasPerProductMax, "quotas from each of which it takes a place", { sectionNumber }),
  options: group(quotasMax, "quotas of which the buyer chooses one, such as sizes or time slots", {
    sectionNumber,
  }),
  needs: group(productsMax, "makes it an add-on, which belongs to a ticket of one of these products", {
    productNumber,
  }),
  questions: group(questionsMax, "questions for each of its tickets", {
    questionNumber: optional(u16("number by which answers name it; absent for a new question")),
    kind: enumOf("QuestionKind", "kind of answer"),
    isRequired: whenAbsent(false, bool("true if a customer must answer before the purchase")),
    label: utf8(200, "the question"),
    choices: utf8(1_000, "possible answers to a choice, one on each line"),
  }),
};
const texts = {
  name: utf8(100, "name of the product; a price type has that of its prices"),
  description: utf8(1_000, "text below the name"),
};

const lines = group(seatsPerHoldMax, "the wanted products; with their add-ons, at most 200 tickets", {
  productNumber,
  sectionNumber: option,
  ticketCount: whenAbsent(1, u16("number of tickets")),
  addOns: group(productsMax, "add-ons for each of these tickets; required ones without options are added", {
    productNumber,
    sectionNumber: option,
  }),
});

/** Products part of the contract: what a show sells, and the quotas that limit it. */
export const productsPart = addedIn(PRODUCTS, {
  enums: {
    QuestionKind: enumeration("u8", {
      Name: [1, "the attendee's name, which tickets, badges and the door show"],
      Text: [2, "free text"],
      Choice: [3, "one of the question's choices"],
      Date: [4, "a date, as 2027-03-14"],
    }),
    ProductStatus: enumeration("u8", {
      OnSale: [1, "it can be held while the show is on sale"],
      Announced: [2, "its sale has not begun"],
      Waiting: [3, "its sale begins when another product has sold out"],
      SoldOut: [4, "one of its quotas, or all of its options, have too few free places"],
      Ended: [5, "its sale has ended, or it admits to nothing any more"],
      Withdrawn: [6, "the organiser has withdrawn it"],
    }),
  },
  commands: {
    SetQuota: {
      id: 2100,
      doc: "Adds a quota to a show, or replaces its terms. A quota is a capacity from which products take places.",
      example: { showId: 1, capacity: 500, name: "Saturday" },
      roles: organisers,
      reply: "QuotaStored",
      fields: {
        showId,
        sectionNumber: optional(u16("number of the quota; absent for a new one")),
        ...quota,
        name: quotaName,
      },
    },
    SetProduct: {
      id: 2101,
      doc: "Adds a product to a show, or replaces all its terms. Holds and tickets keep their prices.",
      example: { showId: 1, price: 19_000, quotas: [{ sectionNumber: 1 }], name: "Conference pass" },
      roles: organisers,
      reply: "ProductStored",
      fields: {
        showId,
        productNumber: optional(u8("the product, or a price type of the hall; absent for a new product")),
        ...terms,
        ...lists,
        ...texts,
      },
    },
    HoldProducts: {
      id: 2102,
      doc: "Holds products, all or none. Each takes a place from each of its quotas, and becomes a ticket.",
      example: { showId: 1, accountId: 1, lines: [{ productNumber: 9, ticketCount: 2 }] },
      roles: buyers,
      reply: "HoldPlaced",
      fields: { showId, accountId, lines, customFields: holdAnswers },
    },
    ChangeProducts: {
      id: 2103,
      doc: "Replaces the products of a hold, all or none. The deadline stays, and so do the prices of products that it has.",
      example: { holdId: "1", lines: [{ productNumber: 9, ticketCount: 3 }] },
      roles: buyers,
      reply: "HoldPlaced",
      fields: { holdId, lines },
    },
  },
  queries: {
    Products: {
      id: 2104,
      doc: "Lists the quotas and products of a show, with their free places.",
      reply: "ProductList",
      fields: {
        showId,
        accountId: optional(u32("an account of the caller, whose voucher may unlock products")),
      },
    },
  },
  timers: {
    ProductsChange: {
      id: 2108,
      doc: "The sale of a product begins or ends, or a quota closes.",
      key: "the show's id",
      fields: {},
    },
  },
  replies: {
    QuotaStored: { id: 2105, doc: "The quota is stored.", fields: { showId, sectionNumber } },
    ProductStored: { id: 2106, doc: "The product is stored.", fields: { showId, productNumber } },
    ProductList: {
      id: 2107,
      doc: "What a show sells.",
      fields: {
        showId,
        quotas: group(999, "the general-admission areas of the hall, then the show's own quotas", {
          sectionNumber,
          ...quota,
          freeCount,
          heldCount: u32("held places"),
          soldCount: u32("sold places"),
          isOfHall: bool("true for an area of the hall"),
          name: quotaName,
        }),
        products: group(8 + productsMax, "the price types of the hall, then the other products", {
          productNumber,
          ...terms,
          status: enumOf("ProductStatus", "state of its sale"),
          isLocked: bool("true if it needs a voucher that the account has not entered"),
          freeCount: optional(
            u32("number of tickets that its quotas have room for; absent for a price type"),
          ),
          feeAmount: optional(u53("booking fee on top of the price; absent for a price type", "minor units")),
          ...lists,
          ...texts,
        }),
      },
    },
  },
});
