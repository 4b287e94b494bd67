import type { Context } from "../../contract/context.ts";
import type { Show } from "../halls/show.ts";
import { placesIn, purchaseIn, refundIn, repaymentIn } from "./results.ts";
import { forwarding, type PartsOf, presentOffice } from "./wrapping.ts";
import type { BoxOffice } from "../office/box-office.ts";
import { Hold } from "../holds/hold.ts";
import { VersionedEvents as PresentEvents } from "../legacy/versioned-events.ts";
import { VersionedEmailingEvents as PresentEmailing } from "../legacy/versioned-orders.ts";

export type EventParts = PartsOf<typeof PresentEvents> & Pick<BoxOffice, "holds">;

/** Publishes the result in `change`. */
export class OfficeEvents extends forwarding(PresentEvents, ["charged", "guest", "paidBetween", "sale"]) {
  constructor(
    protected readonly office: EventParts,
    present: PresentEvents = new PresentEvents(presentOffice(office)),
  ) {
    super(present);
  }

  seats(context: Context): void {
    const { change } = this.office;
    this.present.seats(change.show, placesIn(change), context);
  }

  hold(slot: number, context: Context): void {
    this.present.hold(new Hold(this.office.holds, slot), context);
  }

  purchase(context: Context): void {
    this.present.purchase(purchaseIn(this.office), context);
  }

  refund(context: Context): void {
    this.present.refund(refundIn(this.office), context);
  }

  paidBack(show: Show, context: Context): void {
    this.present.paidBack(show, repaymentIn(this.office.change), context);
  }

  payment(accountId: number, isRefund: boolean, context: Context): void {
    const { show, paidAmount: amount, paidFee, isPaidOutside: isOutside } = this.office.change;
    this.present.payment(show, { accountId, amount, isRefund, isOutside }, paidFee, context);
  }

  paid(accountId: number, payeeAccountId: number, amount: number, isRefund: boolean, context: Context): void {
    const { show, isPaidOutside: isOutside } = this.office.change;
    this.present.paid(show, { accountId, amount, isRefund, isOutside }, payeeAccountId, context);
  }

  places(firstTicketId: number, ticketCount: number, context: Context): void {
    this.present.places(this.office.change.show, firstTicketId, ticketCount, context);
  }
}

export class EmailingEvents extends OfficeEvents {
  constructor(office: PartsOf<typeof PresentEmailing> & EventParts) {
    super(office, new PresentEmailing(presentOffice(office)));
  }
}
