import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import type { SelectedTickets } from "../after-sale/ticket-selection.ts";
import type { Show } from "../halls/show.ts";
import { type Buyer, isStaff } from "../office/permissions.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import type { Ticket } from "../tickets/ticket.ts";
import type { TicketTable } from "../tickets/ticket-table.ts";
import { addOnsOf } from "./add-ons.ts";
import { isMissed } from "./availability.ts";
import { checkLines, checkRoom } from "./line-checks.ts";
import { checkAddOns } from "./lines.ts";
import { isAddOn, type Line, type Product } from "./product.ts";

/** Checks that tickets, whose places are free meanwhile, may each become a line: another option, product or date. */
export function checkProductExchange(
  tickets: TicketTable,
  { ticketIds, show: from }: SelectedTickets,
  show: Show,
  line: Line,
  buyer: Buyer,
  context: Context,
): Rejection | undefined {
  const moving = ticketIds.map((ticketId) => tickets.known(ticketId));
  const lines = moving.map(() => line);
  const product = show.productOf(line.productNumber);
  // A ticket for a slot that has passed is used up.
  const missed = moving.find(({ choice }) => isMissed(from, choice, context.now));
  if (missed !== undefined && !isStaff(buyer, context)) {
    return new Rejection(RejectionCode.TicketUsed, missed.id);
  }

  // Another size or slot is no new sale, so an early bird can change it after the early sale.
  if (show === from && moving.every(({ priceType }) => priceType === line.productNumber)) {
    const isLate = isMissed(show, line, context.now) && !isStaff(buyer, context);
    return isLate
      ? new Rejection(RejectionCode.ProductNotOnSale, line.productNumber)
      : checkRoom(show, lines);
  }

  const productAfter = ({ id, priceType }: Ticket): number =>
    ticketIds.includes(id) ? line.productNumber : priceType;
  for (const ticket of moving) {
    if ((ticket.parentId !== 0) !== isAddOn(product)) {
      return new Rejection(RejectionCode.AddOnAlone, line.productNumber);
    }
    const parent = ticket.parentId === 0 ? ticket : tickets.known(ticket.parentId);
    const addOns = addOnsOf(tickets, parent);
    if (show !== from && addOns.length > 0) return new Rejection(RejectionCode.NotExchangeable);
    const rejection = checkAddOns(show, productAfter(parent), addOns.map(productAfter));
    if (rejection) return rejection;
  }
  return checkLines(show, buyer, lines, lines, context);
}

/** True if the answers for one product fit the other, as on another date of a repeated show. */
export function haveSameQuestions({ questions }: Product, other: Product): boolean {
  return questions.every(({ questionNumber, kind, label }) =>
    other.questions.some(
      (each) => each.questionNumber === questionNumber && each.kind === kind && each.label === label,
    ),
  );
}
