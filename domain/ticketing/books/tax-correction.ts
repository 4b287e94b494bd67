import type { Context } from "../../contract/context.ts";
import type { OrderCredit } from "../payments/payment-book.ts";
import { type Charge, divide } from "../payments/ticket-charges.ts";
import { earnedWith } from "../shows/takings.ts";
import { correctedTicketsMax } from "../ticketing-limits.ts";
import { type Decoder, encoders, RejectionCode } from "../ticketing-messages.ts";
import type { Office } from "../office/office.ts";
import type { Ticket } from "../tickets/ticket.ts";
import { showsTax } from "../products/product.ts";

const million = 1_000_000;

/** Corrects the tax rate of a show or a product. Cold path. */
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
  onCorrectTax(command: Decoder<"CorrectTax">, context: Context): void {
    const { showId, taxPpm, productNumber } = command.toObject();
    const { tickets, permissions, receipts, invoiceHandlers, events } = this.office;
    const show = permissions.findUncancelled(showId, context);
    if (show === undefined) return;
    if (taxPpm > million) return context.reject(RejectionCode.PriceOutOfRange, taxPpm);
    const isKnown =
      productNumber === undefined || show.products.has(productNumber) || show.tariff.has(productNumber);
    if (!isKnown) return context.reject(RejectionCode.UnknownProduct, productNumber);
    const isCorrected = ({ priceType }: Ticket): boolean =>
      show.taxOf(priceType) !== taxPpm &&
      (productNumber === undefined
        ? show.productOf(priceType).taxPpm === showsTax
        : priceType === productNumber);
    const sold = tickets.of("showId", showId).filter(isCorrected).toArray();
    if (sold.length > correctedTicketsMax) {
      return context.reject(RejectionCode.LimitReached, correctedTicketsMax);
    }
    const earned = sold
      .map((ticket) => ({ charges: this.earnedWith(ticket), choice: ticket.choice }))
      .filter(({ charges }) => charges.length > 0);
    new encoders.TaxCorrected().reply(context).set({ showId, taxPpm, ticketCount: earned.length });
    const credited = earned.flatMap(({ charges, choice }) =>
      receipts.changed(show, [charges], [choice], true, context),
    );
    if (productNumber === undefined) show.terms = { ...show.terms, taxPpm };
    else show.setProduct({ ...show.productOf(productNumber), taxPpm });
    const charged = earned.flatMap(({ charges, choice }) =>
      receipts.changed(show, [charges], [choice], false, context),
    );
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
  const sums = new Map<string, OrderCredit>();
  for (const line of lines) {
    const key = `${line.orderId} ${line.productName}`;
    const { placeCount = 0, amount = 0, taxAmount = 0 } = sums.get(key) ?? {};
    sums.set(key, {
      ...line,
      placeCount: placeCount + line.placeCount,
      amount: amount + line.amount,
      taxAmount: taxAmount + line.taxAmount,
    });
  }
  return [...sums.values()];
}
