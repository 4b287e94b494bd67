import type { Show } from "../halls/show.ts";
import { ProductStatus } from "../ticketing-messages.ts";
import { isAddOn, isPriceType, type Product, type ProductChoice } from "./product.ts";

/** Places by area that a request is about to take. */
export type WantedCounts = ReadonlyMap<number, number>;

const nothing: WantedCounts = new Map();

export function statusOf(
  show: Show,
  product: Product,
  now: number,
  wanted: WantedCounts = nothing,
): ProductStatus {
  const { productNumber, isWithdrawn, onSaleAt, saleEndsAt, countMin } = product;
  if (isWithdrawn) return ProductStatus.Withdrawn;
  if ((saleEndsAt !== 0 && saleEndsAt <= now) || isOver(show, product, now)) return ProductStatus.Ended;
  if (now < onSaleAt) return ProductStatus.Announced;
  if (isWaiting(show, product, now, wanted)) return ProductStatus.Waiting;
  const isShort =
    !isPriceType(productNumber) && freeCountOf(show, product, now, wanted) < Math.max(1, countMin);
  return isShort ? ProductStatus.SoldOut : ProductStatus.OnSale;
}

/** Counts the tickets that the quotas of a product have room for. */
export function freeCountOf(
  show: Show,
  { quotas, options }: Product,
  now: number,
  wanted: WantedCounts = nothing,
): number {
  const freeOf = (area: number): number => Math.max(0, show.sectionFree[area] - (wanted.get(area) ?? 0));
  const inOptions = options.reduce((sum, area) => sum + (hasClosed(show, area, now) ? 0 : freeOf(area)), 0);
  return Math.min(options.length === 0 ? Infinity : inOptions, ...quotas.map(freeOf));
}

/** True if a place in these areas gets its holder in. In an event without a hall and without opening times, any does. */
export function isAdmission(show: Show, areas: readonly number[]): boolean {
  const hasNoEntrances = show.plan.sectionCount === 0 && show.quotas.every(({ opensAt }) => opensAt === 0);
  return hasNoEntrances || areas.some((area) => show.admitsTo(area) || show.quotaAt(area) === undefined);
}

/** Lists the products whose price and free places a programme names: admissions that the public can buy, now or later. */
export function advertised(show: Show, now: number): Product[] {
  return [...show.products.values()].filter((product) => {
    const { productNumber, isStaffOnly, allocation } = product;
    if (isPriceType(productNumber) || isAddOn(product) || isStaffOnly || allocation !== 0) return false;
    if (!isAdmission(show, [...product.quotas, ...product.options])) return false;
    const status = statusOf(show, product, now);
    return status !== ProductStatus.Ended && status !== ProductStatus.Withdrawn;
  });
}

/** Lists the add-ons that come with each ticket of a product, in the order of their numbers. */
export function requiredAddOnsOf(show: Show, productNumber: number): Product[] {
  return [...show.products.values()].filter(
    ({ isRequired, isWithdrawn, needs }) => isRequired && !isWithdrawn && needs.includes(productNumber),
  );
}

/** True if the chosen option, such as a time slot, has closed. */
export function isMissed(show: Show, { productNumber, area }: ProductChoice, now: number): boolean {
  return hasClosed(show, area, now) && !show.productOf(productNumber).quotas.includes(area);
}

function hasClosed(show: Show, area: number, now: number): boolean {
  const closesAt = show.quotaAt(area)?.closesAt ?? 0;
  return closesAt !== 0 && closesAt <= now;
}

/** True if all options have closed, or all quotas that admit. A pass is still sold on its last day. */
function isOver(show: Show, { quotas, options }: Product, now: number): boolean {
  const admitting = quotas.filter((area) => show.admitsTo(area));
  const haveClosed = (areas: readonly number[]): boolean =>
    areas.length > 0 && areas.every((area) => hasClosed(show, area, now));
  return haveClosed(options) || haveClosed(admitting);
}

/** The wanted places count as gone, so one order takes the last early birds and regular tickets for the rest. */
function isWaiting(show: Show, { afterProductNumber }: Product, now: number, wanted: WantedCounts): boolean {
  if (afterProductNumber === 0) return false;
  const status = statusOf(show, show.products.get(afterProductNumber)!, now, wanted);
  return (
    status === ProductStatus.OnSale || status === ProductStatus.Announced || status === ProductStatus.Waiting
  );
}
