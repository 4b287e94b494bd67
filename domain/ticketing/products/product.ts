import {
  flag,
  key,
  list,
  number,
  numbers,
  oneOf,
  type StateOf,
  text,
  type Unchanged,
} from "../../contract/services/state/stored-entity.ts";
import { priceTypesMax } from "../prices/tariff.ts";
import type { QuestionKind } from "../ticketing-messages.ts";

/*
 * A quota is a capacity: a general-admission area of the hall, or one that a show adds. Both are "areas", and `Show` counts
 * their places. A product is what is sold, and a ticket's `priceType` is its number. Numbers up to `priceTypesMax` are the
 * price types, which take a place in the hall at the price of its category. The others have one price and take from quotas.
 */

/** A quota that a show adds to its hall. Its capacity is in `Show.capacity`. */
export const quotaFields = {
  name: text,
  /** Cluster times between which it admits; both 0 for a quota that only counts. */
  opensAt: number,
  closesAt: number,
};
export type Quota = Readonly<StateOf<typeof quotaFields>>;

const questionFields = {
  questionNumber: number,
  kind: oneOf<QuestionKind>(),
  isRequired: flag,
  label: text,
  choices: text,
};
export type Question = Readonly<StateOf<typeof questionFields>>;

/** Terms as `SetProduct` describes them. 0 stands for an absent time, bound, allocation or product. */
export const productFields = {
  productNumber: key,
  name: text,
  description: text,
  price: number,
  /** `showsTax` for the rate of the show. */
  taxPpm: number,
  onSaleAt: number,
  saleEndsAt: number,
  countMin: number,
  countMax: number,
  allocation: number,
  afterProductNumber: number,
  isStaffOnly: flag,
  isRequired: flag,
  isWithdrawn: flag,
  /** Indexes of areas. They never change while a hold or ticket has the product, because its places are counted by them. */
  quotas: numbers("quota"),
  options: numbers("option"),
  needs: numbers("need"),
  /** Numbers of removed questions are not used again, so no answer moves to another question. */
  lastQuestionNumber: number,
  questions: list("questionCount", questionFields),
};
export type Product = Unchanged<StateOf<typeof productFields>>;

export const showsTax = -1;

/** One future ticket of a hold of products. Add-ons follow all other lines. */
export const lineFields = {
  productNumber: number,
  /** The chosen option, or else the product's first quota. It becomes the ticket's section. */
  area: number,
  /** The product's price at the time of the hold, before discounts and without the booking fee. */
  price: number,
  /** Number of the line that an add-on belongs to, from 1; otherwise 0. */
  parentLineNumber: number,
};
export type Line = Readonly<StateOf<typeof lineFields>>;

/** A product with the area that a line or ticket names. */
export type ProductChoice = Pick<Line, "productNumber" | "area">;

export function isPriceType(productNumber: number): boolean {
  return productNumber <= priceTypesMax;
}

export function isAddOn({ needs }: Product): boolean {
  return needs.length > 0;
}

/** Returns the terms of a product that has none of its own, such as most price types. */
export function plainProduct(productNumber: number): Product {
  return {
    productNumber,
    name: "",
    description: "",
    price: 0,
    taxPpm: showsTax,
    onSaleAt: 0,
    saleEndsAt: 0,
    countMin: 0,
    countMax: 0,
    allocation: 0,
    afterProductNumber: 0,
    isStaffOnly: false,
    isRequired: false,
    isWithdrawn: false,
    quotas: [],
    options: [],
    needs: [],
    lastQuestionNumber: 0,
    questions: [],
  };
}
