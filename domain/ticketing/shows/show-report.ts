import type { Context } from "../../contract/context.ts";
import { categoryOf } from "../prices/seat-price.ts";
import { type Decoder, encoders, type Message, RejectionCode, SalePhase } from "../ticketing-messages.ts";
import { earnedWith, Takings } from "./takings.ts";
import type { Office } from "../office/office.ts";
import { MATCHING_REPORTS } from "../ticketing-versions.ts";
import { isPriceType } from "../products/product.ts";
import { priceNameOf } from "../products/product-names.ts";
import { shortName } from "../prices/tariff.ts";

type Sales = Message<"ShowReportDetails">["sales"][number];

/** Reports the sales and earnings of a show. Cold path. */
export class ShowReport {
  constructor(private readonly office: Pick<Office, "shows" | "tickets" | "charges" | "permissions">) {}

  /** The history also has shows that have left memory. Only the box office sees their sales. */
  onSalesAccess({ showId }: Decoder<"SalesAccess">, context: Context): void {
    const { permissions, shows } = this.office;
    const mayRead = permissions.maySell(shows.get(showId), context);
    if (mayRead) new encoders.SalesOpen().reply(context).set({ showId });
    else context.reject(RejectionCode.Forbidden);
  }

  onShowReport({ showId }: Decoder<"ShowReport">, context: Context): void {
    const { shows, tickets, charges, permissions } = this.office;
    const show = shows.get(showId);
    if (!permissions.maySell(show, context)) return context.reject(RejectionCode.Forbidden);
    if (show === undefined) return context.reject(RejectionCode.UnknownShow, showId);
    const takings = new Takings(context.version);
    takings.addReceipts(show);
    let enteredCount = 0;
    const sales = new Map<number, Sales>();
    for (const ticket of tickets.of("showId", showId)) {
      if (ticket.isUsed) enteredCount++;
      takings.add(show, ticket, charges.enteredOf(ticket.id));
      const isSold = ticket.isValid && show.phase !== SalePhase.Cancelled;
      const price = earnedWith(ticket);
      if (!(context.version >= MATCHING_REPORTS ? ticket.isValid || price > 0 : isSold)) continue;
      const { priceType } = ticket;
      const category = isPriceType(priceType) ? categoryOf(show, ticket.seat, ticket.section) : 0;
      const name = isPriceType(priceType) ? priceNameOf(show, ticket) : show.productOf(priceType).name;
      const key = category * 256 + priceType;
      const { ticketCount, paidAmount } = sales.get(key) ?? { ticketCount: 0, paidAmount: 0 };
      sales.set(key, {
        category,
        priceType,
        priceName: shortName(name),
        name,
        ticketCount: ticketCount + (ticket.isValid ? 1 : 0),
        paidAmount: paidAmount + price,
      });
    }
    const inOrder = [...sales].sort(([a], [b]) => a - b).map(([, sold]) => sold);
    const { payeeAccountId } = show.terms;
    const { ticketCount: _valid, ...report } = takings.toReply();
    new encoders.ShowReportDetails()
      .reply(context)
      .set({ showId, payeeAccountId, ...report, enteredCount, sales: inOrder });
  }
}
