import type { Show } from "../halls/show.ts";
import { isPriceType } from "./product.ts";
import { categoryOf } from "../prices/seat-price.ts";
import type { Ticket } from "../tickets/ticket.ts";

/** Names a line or ticket of a product, as "T-shirt, XL". @returns "" for a place in the hall */
export function productNameOf(show: Show, productNumber: number, area: number): string {
  if (isPriceType(productNumber)) return "";
  const { name, quotas } = show.products.get(productNumber)!;
  return quotas.includes(area) ? name : `${name}, ${show.areaName(area)}`;
}

/** Names the price type or product of a ticket. @returns "" for an unnamed price type */
export function priceNameOf(show: Show, { priceType, priceList, seat, section }: Ticket): string {
  const named = productNameOf(show, priceType, section);
  return named || show.tariff.lists[priceList].nameOf(categoryOf(show, seat, section), priceType);
}

/** What the books say of a ticket's product. Receipts have one rate, and lines of invoices one product. */
export interface Booking {
  readonly taxPpm: number;
  readonly productName: string;
}

export function bookedAs(show: Show, productNumber: number): Booking {
  return { taxPpm: show.taxOf(productNumber), productName: show.products.get(productNumber)?.name ?? "" };
}

export function groupByBooking<Item extends Booking>(items: readonly Item[]): Item[][] {
  return [...Map.groupBy(items, ({ taxPpm, productName }) => `${taxPpm} ${productName}`).values()];
}
