import type { Context } from "../../contract/context.ts";
import type { OrderCredit } from "../payments/payment-book.ts";
import { type Charge, divide } from "../payments/ticket-charges.ts";
import { earnedWith } from "../shows/takings.ts";
import { correctedTicketsMax } from "../ticketing-limits.ts";
import { type Decoder, encoders, RejectionCode, SalePhase } from "../ticketing-messages.ts";
import type { Office } from "../office/office.ts";
import type { Ticket } from "../tickets/ticket.ts";

const million = 1_000_000;

/** Corrects the tax rate of a show. Cold path. */
export class TaxCorrection {
  constructor(
    private readonly office: Pick<
      Office,
      "tickets" | "charges" | "permissions" | "receipts" | "invoiceHandlers" | "events"
    >,
  ) {}

  /**
   * An issued receipt never changes. So each sold ticket gets one that cancels it at the old rate and one at the new
   * rate, and the receipts of the show still add up to its report.
   */
  onCorrectTax({ showId, taxPpm }: Decoder<"CorrectTax">, context: Context): void {
    const { tickets, permissions, receipts, invoiceHandlers, events } = this.office;
    const show = permissions.findOwn(showId, context);
    if (show === undefined) return;
    if (show.phase === SalePhase.Cancelled) return context.reject(RejectionCode.ShowCancelled, showId);
    if (taxPpm > million) return context.reject(RejectionCode.PriceOutOfRange, taxPpm);
    const sold = taxPpm === show.terms.taxPpm ? [] : [...tickets.of("showId", showId)];
    if (sold.length > correctedTicketsMax) {
      return context.reject(RejectionCode.LimitReached, correctedTicketsMax);
    }
    const earned = sold.map((ticket) => this.earnedWith(ticket)).filter(({ length }) => length > 0);
    new encoders.TaxCorrected().reply(context).set({ showId, taxPpm, ticketCount: earned.length });
    const credited = earned.flatMap((charges) => receipts.changed(show, [charges], true, context));
    show.terms = { ...show.terms, taxPpm };
    const charged = earned.flatMap((charges) => receipts.changed(show, [charges], false, context));
    invoiceHandlers.credit([...sumByOrder(credited), ...sumByOrder(charged)], context);
    events.sale(show, context);
  }

  /** Returns the charges of a ticket, cut down to the revenue: without the fee, and without what was refunded. */
  private earnedWith(ticket: Ticket): readonly Charge[] {
    const { charges } = this.office;
    const { rest } = divide(charges.of(ticket.id), ticket.fee);
    return divide(rest, earnedWith(ticket)).taken;
  }
}

function sumByOrder(lines: readonly OrderCredit[]): OrderCredit[] {
  const sums = new Map<number, OrderCredit>();
  for (const line of lines) {
    const { placeCount = 0, amount = 0, taxAmount = 0 } = sums.get(line.orderId) ?? {};
    sums.set(line.orderId, {
      ...line,
      placeCount: placeCount + line.placeCount,
      amount: amount + line.amount,
      taxAmount: taxAmount + line.taxAmount,
    });
  }
  return [...sums.values()];
}
