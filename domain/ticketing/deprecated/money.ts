import type { Context } from "../../contract/context.ts";
import type { Show } from "../halls/show.ts";
import type { BoxOffice } from "../office/box-office.ts";
import type { Charge } from "../payments/ticket-charges.ts";
import { encoders } from "../ticketing-messages.ts";
import type { RefundTerms } from "../tickets/ticket-refunds.ts";
import { cashIn } from "./office-change.ts";
import {
  noteCheck,
  noteHold,
  notePurchase,
  noteRefund,
  noteRepayment,
  purchaseIn,
  refundIn,
} from "./results.ts";
import { forwarding, type PartsOf, presentOffice, Wrapper } from "./wrapping.ts";
import { Hold } from "../holds/hold.ts";
import {
  VersionedTill as PresentTill,
  VersionedTicketRefunds as PresentRefunds,
  VersionedTicketMoney as PresentMoney,
} from "../legacy/versioned-tickets.ts";
import { VersionedReceiptBook as PresentReceipts } from "../legacy/versioned-events.ts";

export class Till extends forwarding(PresentTill, ["unreserve"]) {
  constructor(private readonly parts: PartsOf<typeof PresentTill>) {
    super(new PresentTill(presentOffice(parts)));
  }

  buyHold(holdId: number, context: Context): number {
    return notePurchase(this.parts, this.present.buyHold(holdId, context));
  }

  reserve(holdId: number, ticketCount: number, context: Context): number {
    return noteHold(this.parts, this.present.reserve(holdId, ticketCount, context));
  }

  reserveAll(holdIds: readonly number[], context: Context): number {
    return noteCheck(this.parts, this.present.reserveAll(holdIds, context));
  }

  buyReserved(holdId: number, context: Context): void {
    notePurchase(this.parts, this.present.buyReserved(holdId, context));
  }

  issueTickets(slot: number, context: Context): void {
    notePurchase(this.parts, this.present.issueTickets(new Hold(this.parts.holds, slot), context));
  }

  sellOutside(slot: number, paymentId: number, isByTerminal: boolean, context: Context): void {
    notePurchase(
      this.parts,
      this.present.sellOutside(new Hold(this.parts.holds, slot), paymentId, isByTerminal, context),
    );
  }
}

export class TicketMoney extends Wrapper<PresentMoney> {
  constructor(private readonly parts: PartsOf<typeof PresentMoney>) {
    super(new PresentMoney(presentOffice(parts)));
  }

  collect(show: Show, charge: Charge): number {
    return noteCheck(this.parts, this.present.collect(show, charge));
  }

  payBack(show: Show, charges: readonly Charge[], fee: number, context: Context): number {
    return noteRepayment(this.parts, this.present.payBack(show, charges, fee, context));
  }
}

export class TicketRefunds extends Wrapper<PresentRefunds> {
  constructor(private readonly parts: PartsOf<typeof PresentRefunds> & { readonly receipts: ReceiptBook }) {
    super(new PresentRefunds(presentOffice(parts)));
  }

  refundTickets(firstTicketId: number, count: number, context: Context): number {
    return noteRefund(this.parts, this.present.refundTickets(firstTicketId, count, context));
  }

  return(ticketIds: readonly number[], keptAmount: number, context: Context): number {
    return noteRefund(this.parts, this.present.return(ticketIds, keptAmount, context));
  }

  refund(ticketIds: readonly number[], terms: RefundTerms, context: Context): number {
    return noteRefund(this.parts, this.present.refund(ticketIds, terms, context));
  }

  reply(ticketId: number, ticketCount: number, context: Context): void {
    const { change, receipts } = this.parts;
    const refund = { amount: change.paidAmount, way: change.refundMethod, cashAmount: cashIn(change) };
    new encoders.RefundMade()
      .reply(context)
      .set({ ticketId, ticketCount, ...refund, parts: receipts.refundParts() });
  }
}

export class ReceiptBook extends forwarding(PresentReceipts, [
  "changed",
  "deposit",
  "paymentMethodChanged",
  "paymentMethodOf",
]) {
  constructor(private readonly parts: PartsOf<typeof PresentReceipts> & Pick<BoxOffice, "holds">) {
    super(new PresentReceipts(presentOffice(parts)));
  }

  purchase(context: Context): void {
    this.present.purchase(purchaseIn(this.parts), context);
  }

  returned(show: Show, context: Context): void {
    this.present.returned({ ...refundIn(this.parts), show }, context);
  }

  refundParts(): ReturnType<PresentReceipts["refundParts"]> {
    return this.present.refundParts(this.parts.change.paidBack);
  }
}
