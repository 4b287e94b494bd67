import { flag, number, since, type StateOf, text } from "../../contract/services/state/stored-entity.ts";
import { categoriesMax } from "../ticketing-limits.ts";
import { STAFF_PRICES } from "../ticketing-versions.ts";
import type { GivenPrice } from "./listed-prices.ts";
import { shareOf } from "./share.ts";
import { utf8Length } from "../../contract/values/text.ts";

/** Price type of guests without another one, usually adults. */
export const normalPriceType = 1;
/** Most price types, such as adult, child, student or member. */
export const priceTypesMax = 8;
/** Most price lists of a show. Each change of its prices or fees adds one. */
export const priceListsMax = 100;
const pricesMax = (priceTypesMax + 1) * (categoriesMax + 1);

/** Booking fee on each price. */
export interface ServiceFee {
  /** Fixed fee for each ticket, in minor units. */
  readonly amount: number;
  /** Relative fee in millionths of the price, rounded half up to the minor unit. */
  readonly ppm: number;
}

export const noFee: ServiceFee = { amount: 0, ppm: 0 };

/** Price as operators list it. */
export const priceFields = {
  category: number,
  priceType: number,
  price: number,
  /** Name of the price type for customers, such as child; empty if it has none. */
  priceName: text,
  isStaffOnly: since(STAFF_PRICES, flag, false),
};
type StoredPrice = Readonly<StateOf<typeof priceFields>>;
export type ListedPrice = Omit<StoredPrice, "isStaffOnly"> & Partial<StoredPrice>;

/**
 * Prices and fees that hold from a certain time on. A list never changes, because holds and tickets refer to
 * it.
 */
export class PriceList {
  /** Price including the fee, by `indexOf`; -1 without a price. */
  readonly totals: Float64Array = new Float64Array(pricesMax).fill(-1);
  /** Booking fee in each price. */
  readonly fees: Float64Array = new Float64Array(pricesMax);

  constructor(
    readonly fromUs: number,
    readonly listed: readonly ListedPrice[],
    readonly fee: ServiceFee,
  ) {
    for (const { category, priceType, price } of listed) {
      const index = indexOf(category, priceType);
      this.fees[index] = feeOf(price, fee);
      this.totals[index] = price + this.fees[index];
    }
  }

  /** Returns the price including the fee, or -1. Hot path. */
  total(category: number, priceType: number = normalPriceType): number {
    return this.totals[indexOf(category, priceType)];
  }

  get isWithoutFee(): boolean {
    return this.fee.amount === 0 && this.fee.ppm === 0;
  }

  feeIn(category: number, priceType: number): number {
    return this.fees[indexOf(category, priceType)];
  }

  /** Returns the name of a price type; empty if it has none. */
  nameOf(category: number, priceType: number): string {
    return this.find(category, priceType)?.priceName ?? "";
  }

  isStaffOnly(category: number, priceType: number): boolean {
    return this.find(category, priceType)?.isStaffOnly === true;
  }

  /** The prices as replies have them, where `isStaffOnly` is true or absent. */
  get shown(): GivenPrice[] {
    return this.listed.map((price) => ({
      ...price,
      priceName: shortName(price.priceName),
      name: price.priceName,
      isStaffOnly: price.isStaffOnly || undefined,
    }));
  }

  private find(category: number, priceType: number): ListedPrice | undefined {
    return this.listed.find((price) => price.category === category && price.priceType === priceType);
  }
}

/** Price lists of a show, in the order of their creation. */
export class Tariff {
  readonly lists: PriceList[] = [];

  /** True if a list has a price of this type. */
  has(priceType: number): boolean {
    return this.lists.some(({ listed }) => listed.some((price) => price.priceType === priceType));
  }

  /** Returns the name of a price type in the latest list that gives it one, or "". */
  nameOf(priceType: number): string {
    const prices = this.lists.toReversed().flatMap(({ listed }) => listed);
    return prices.find((price) => price.priceType === priceType && price.priceName !== "")?.priceName ?? "";
  }

  /** Finds the index of the list that holds at a time: the one that began last. Hot path. */
  at(nowUs: number): number {
    const { lists } = this;
    let current = 0;
    for (let index = 1; index < lists.length; index++) {
      const { fromUs } = lists[index];
      if (fromUs <= nowUs && fromUs >= lists[current].fromUs) current = index;
    }
    return current;
  }

  /**
   * Moves the price lists of later times along with their show. The latest of those whose new time has passed
   * holds at once.
   */
  move(byUs: number, nowUs: number): void {
    const begun = this.at(nowUs - byUs);
    for (const [index, { fromUs, listed, fee }] of this.lists.entries()) {
      if (fromUs <= nowUs) continue;
      const movedUs = index === begun ? nowUs : Math.max(0, fromUs + byUs);
      this.lists[index] = new PriceList(movedUs, listed, fee);
    }
  }
}

export function feeOf(price: number, { amount, ppm }: ServiceFee): number {
  // A free ticket has no fee.
  return price === 0 ? 0 : amount + shareOf(price, ppm);
}

function indexOf(category: number, priceType: number): number {
  return priceType * (categoriesMax + 1) + category;
}

/** Cuts a name to the 16 bytes of a `priceName` in a message, between two letters. */
export function shortName(name: string): string {
  const letters = Array.from(name).slice(0, 16);
  while (utf8Length(letters.join("")) > 16) letters.pop();
  return letters.join("");
}
