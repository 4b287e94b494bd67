import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import { plainCode } from "../fairness/vouchers.ts";
import { discountWith } from "../fairness/voucher-seats.ts";
import type { HoldResult } from "../holds/hold-lifecycle.ts";
import type { Office } from "../office/office.ts";
import { type Decoder, encoders, RejectionCode, SeatState } from "../ticketing-messages.ts";

/**
 * Handles what only a clerk may do to a hold. All guests at the counter share the venue's account, so these terms belong to the
 * hold: a voucher on the account would discount every later guest.
 */
export class CounterHandlers {
  constructor(
    private readonly office: Pick<
      Office,
      "shows" | "holds" | "tickets" | "checks" | "holdChanges" | "holdHandlers"
    >,
  ) {}

  onWaiveFee({ holdId, isWaived }: Decoder<"WaiveFee">, context: Context): void {
    const { checks, holdChanges, holdHandlers } = this.office;
    const pending = checks.changeable(holdId, context);
    if (pending instanceof Rejection) return reject(pending, context);
    if (!pending.buyer.isForVenue) return context.reject(RejectionCode.OnlyForGuests);
    holdHandlers.answerHold(
      holdChanges.changeTerms(pending.hold, { isFeeWaived: isWaived }, context),
      context,
    );
  }

  onApplyVoucher(command: Decoder<"ApplyVoucher">, context: Context): void {
    const { holdId, code = "" } = command.toObject();
    this.office.holdHandlers.answerHold(this.applyVoucher(holdId, plainCode(code), context), context);
  }

  onSeatHolder({ showId, seat }: Decoder<"SeatHolder">, context: Context): void {
    const { holds, shows, tickets } = this.office;
    const show = shows.get(showId);
    if (show === undefined) return context.reject(RejectionCode.UnknownShow, showId);
    if (seat >= show.plan.seatCount) return context.reject(RejectionCode.UnknownSeat, seat);
    const hold = show.state[seat] === SeatState.Held ? holds.known(show.owner[seat]) : undefined;
    const ticket = show.state[seat] === SeatState.Sold ? tickets.known(show.owner[seat]) : undefined;
    const orderId = (hold?.note ?? ticket)?.orderId || undefined;
    new encoders.SeatHolderDetails().reply(context).set({ holdId: hold?.id, ticketId: ticket?.id, orderId });
  }

  /** @param voucherCode empty for none */
  private applyVoucher(holdId: number, voucherCode: string, context: Context): HoldResult | Rejection {
    const pending = this.office.checks.changeable(holdId, context);
    if (pending instanceof Rejection) return pending;
    const { buyer, hold, show } = pending;
    if (!buyer.isForVenue) return new Rejection(RejectionCode.OnlyForGuests);
    const { subscriptionId, voucherCode: formerCode } = hold.note;
    if (subscriptionId !== 0) return new Rejection(RejectionCode.BoughtTogether, subscriptionId);
    const voucher = show.vouchers.withCode(voucherCode);
    if (voucher === undefined && voucherCode !== "") return new Rejection(RejectionCode.UnknownVoucher);
    if (voucherCode === formerCode) return this.office.holdChanges.changeTerms(hold, {}, context);
    if (voucher !== undefined && voucher.usedCount >= voucher.usesMax) {
      return new Rejection(RejectionCode.VoucherUsedUp, voucher.usesMax);
    }
    const terms = { voucherCode, ...discountWith(voucher, show, hold.places) };
    const changed = this.office.holdChanges.changeTerms(hold, terms, context);
    if (changed instanceof Rejection) return changed;
    show.vouchers.countUse(formerCode, -1);
    show.vouchers.countUse(voucherCode, 1);
    return changed;
  }
}
