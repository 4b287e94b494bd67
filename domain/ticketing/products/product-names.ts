import type { Show } from "../halls/show.ts";
import { isPriceType, type ProductChoice } from "./product.ts";
import { categoryOf } from "../prices/seat-price.ts";
import type { Ticket } from "../tickets/ticket.ts";
import { entryTimesOf } from "./entry-times.ts";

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

/** What the books say of a ticket's product. Receipts have one rate, and lines of invoices one product and option. */
export interface Booking {
  readonly taxPpm: number;
  readonly productName: string;
  /** Its own date; 0 for that of the show. */
  readonly beginsAt: number;
}

export function bookedAs(show: Show, choice: ProductChoice): Booking {
  const { productNumber, area } = choice;
  return {
    taxPpm: show.taxOf(productNumber),
    productName: productNameOf(show, productNumber, area),
    beginsAt: entryTimesOf(show, choice)?.beginsAt ?? 0,
  };
}

export function groupByBooking<Item extends Booking>(items: readonly Item[]): Item[][] {
  return [
    ...Map.groupBy(
      items,
      ({ taxPpm, beginsAt, productName }) => `${taxPpm} ${beginsAt} ${productName}`,
    ).values(),
  ];
}
