import { noSeat, type Show } from "../halls/show.ts";
import type { Hold } from "../holds/hold.ts";
import { seatPrice } from "../prices/seat-price.ts";
import type { Encoder } from "../ticketing-messages.ts";
import { productNameOf } from "./product-names.ts";
import type { Ticket } from "../tickets/ticket.ts";

/** Writes the lines of a pending hold into a reply. */
export function writeLines(hold: Hold, entry: Encoder<"HoldPlaced" | "HoldDetails">["lines"]): void {
  for (const [nth, { productNumber, area, parentLineNumber }] of hold.note.lines.entries()) {
    entry.add();
    entry.productNumber = productNumber;
    entry.sectionNumber = area + 1;
    entry.price = seatPrice(hold, nth, noSeat);
    if (parentLineNumber !== 0) entry.parentLineNumber = parentLineNumber;
    entry.productName = productNameOf(hold.show, productNumber, area);
  }
}

/** Returns the fields with which replies name the product of a ticket. */
export function describeProduct(
  show: Show,
  { priceType, section, parentId }: Ticket,
): { productName: string; parentTicketId: number | undefined } {
  return { productName: productNameOf(show, priceType, section), parentTicketId: parentId || undefined };
}
