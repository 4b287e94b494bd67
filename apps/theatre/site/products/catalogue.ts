import { isPriceType } from "@lockstep/domain/ticketing/products/product";
import type { ticketing } from "../../client/index.ts";
import type { Language } from "../language.ts";
import type { Performance } from "../programme.ts";

export type Product = ticketing.ProductList["products"][number];
export type Quota = ticketing.ProductList["quotas"][number];

/** A quota that admits, with its times in microseconds since 1970. */
export interface Opening {
  readonly name: string;
  readonly opensAt: number;
  readonly closesAt: number;
}

type Catalogue = Pick<Performance, "products" | "quotas">;

export const productOf = ({ products }: Catalogue, number: number): Product | undefined =>
  products.find(({ productNumber }) => productNumber === number);

export const quotaOf = ({ quotas }: Catalogue, number: number): Quota | undefined =>
  quotas.find(({ sectionNumber }) => sectionNumber === number);

export const isAddOn = ({ needs }: Product): boolean => needs.length > 0;

/** True if the visitor may know of a product: its name may give away a guest list or a special price. */
export const isPublic = ({ isStaffOnly, isWithdrawn, isLocked }: Product): boolean =>
  !isStaffOnly && !isWithdrawn && !isLocked;

/** Lists the products that a page offers beside the places of the hall, without the add-ons. */
export const listedProducts = ({ products }: Catalogue): Product[] =>
  products.filter((each) => !isPriceType(each.productNumber) && !isAddOn(each) && isPublic(each));

export const addOnsFor = ({ products }: Catalogue, parentNumber: number): Product[] =>
  products.filter(({ needs }) => needs.some(({ productNumber }) => productNumber === parentNumber));

/** Counts how many of an add-on come with each ticket. */
export const includedCount = ({ isRequired, isWithdrawn, countMin = 1 }: Product): number =>
  isRequired && !isWithdrawn ? countMin : 0;

/** Price of one ticket in minor units, with the booking fee and the add-ons that it must have. */
export function shownPriceOf(
  catalogue: Catalogue,
  { productNumber, price = 0, feeAmount = 0 }: Product,
): number {
  return addOnsFor(catalogue, productNumber).reduce(
    (sum, addOn) => sum + includedCount(addOn) * shownPriceOf(catalogue, addOn),
    price + feeAmount,
  );
}

/** Lists the options of a product that have not closed. */
export function openOptionsOf(catalogue: Catalogue, { options }: Product, nowUs: number): Quota[] {
  return options
    .flatMap(({ sectionNumber }) => quotaOf(catalogue, sectionNumber) ?? [])
    .filter(({ closesAt = Infinity }) => closesAt > nowUs);
}

/** Names a product as its ticket does, such as `T-shirt, XL`. */
export function nameWithOption(catalogue: Catalogue, product: Product, sectionNumber?: number): string {
  const isOption = product.options.some((option) => option.sectionNumber === sectionNumber);
  return isOption ? `${product.name}, ${quotaOf(catalogue, sectionNumber!)!.name}` : product.name;
}

/** Lists the times at which a ticket admits, in order. @param sectionNumber its option, if one is chosen */
export function openingsOf(catalogue: Catalogue, productNumber: number, sectionNumber?: number): Opening[] {
  const own = productOf(catalogue, productNumber)?.quotas.map((quota) => quota.sectionNumber) ?? [];
  return [...new Set([...own, sectionNumber])]
    .flatMap((number) => {
      const { name = "", opensAt, closesAt } = quotaOf(catalogue, number ?? 0) ?? {};
      return opensAt === undefined || closesAt === undefined ? [] : [{ name, opensAt, closesAt }];
    })
    .toSorted((one, other) => one.opensAt - other.opensAt);
}

/**
 * Returns the time at which the first of some lines admits; undefined without a date. One without opening times begins with
 * its show, but such an add-on with its ticket.
 */
export function startOfLines(
  performance: Performance,
  lines: readonly { readonly productNumber: number; readonly sectionNumber?: number | undefined }[],
): number | undefined {
  const { startsAt } = performance.show;
  const starts = lines.flatMap(({ productNumber, sectionNumber }) => {
    const product = productOf(performance, productNumber);
    const otherwise = product !== undefined && isAddOn(product) ? undefined : startsAt;
    return openingsOf(performance, productNumber, sectionNumber)[0]?.opensAt ?? otherwise ?? [];
  });
  return starts.length === 0 ? startsAt : Math.min(...starts);
}

/** Returns the time from the first opening to the last closing; undefined without any. */
export function spanOf(openings: readonly Opening[]): Omit<Opening, "name"> | undefined {
  if (openings.length === 0) return undefined;
  return {
    opensAt: Math.min(...openings.map(({ opensAt }) => opensAt)),
    closesAt: Math.max(...openings.map(({ closesAt }) => closesAt)),
  };
}

/** Most openings that are listed one by one; a season ticket names its first and last day. */
const OPENINGS_LISTED_MAX = 4;

/** Writes opening times, such as `Sat 6 Mar, 09:00–18:00`, a line each. */
export function openingTexts(language: Language, timeZone: string, openings: readonly Opening[]): string[] {
  const listed = openings.length > OPENINGS_LISTED_MAX ? [spanOf(openings)!] : openings;
  return [...new Set(listed.map(({ opensAt, closesAt }) => language.period(opensAt, closesAt, timeZone)))];
}

/** Writes the bounds of a product as sentences. */
export function boundTexts(language: Language, product: Product): string[] {
  const { countMin = 0, countMax } = product;
  const each = isAddOn(product) ? "Each" : "";
  return [
    ...(countMin > 1 ? [language.say(`atLeast${each}`, { count: countMin })] : []),
    ...(countMax === undefined ? [] : [language.say(`atMost${each}`, { count: countMax })]),
  ];
}
