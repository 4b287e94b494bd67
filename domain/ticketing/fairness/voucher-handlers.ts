import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import type { Hold } from "../holds/hold.ts";
import type { Show } from "../halls/show.ts";
import { type Decoder, encoders, RejectionCode, SalePhase } from "../ticketing-messages.ts";
import { APPLIED_VOUCHERS, LAPSED_VOUCHERS } from "../ticketing-versions.ts";
import { plainCode, type Voucher } from "./vouchers.ts";
import type { Office } from "../office/office.ts";
import { changedDiscount, discountsLeft } from "./voucher-seats.ts";

const million = 1_000_000;
const listMax = 500;

/** Manages vouchers, which customers enter as codes. */
export class VoucherHandlers {
  constructor(
    private readonly office: Pick<
      Office,
      "shows" | "holds" | "tickets" | "payments" | "permissions" | "holdChanges" | "events"
    >,
  ) {}

  onCreateVoucher(command: Decoder<"CreateVoucher">, context: Context): void {
    const { showId, code: typed, discountPpm = 0, allocation = 0, ...terms } = command.toObject();
    const show = this.office.permissions.findOwn(showId, context);
    if (show === undefined) return;
    const code = plainCode(typed);
    if (code === "") return context.reject(RejectionCode.UnknownVoucher);
    const isTaken = show.vouchers.byCode.get(code)?.isWithdrawn === false;
    if (isTaken) return context.reject(RejectionCode.VoucherExists);
    if (discountPpm > million) return context.reject(RejectionCode.PriceOutOfRange, discountPpm);
    const isReplaced = show.vouchers.byCode.has(code);
    show.vouchers.add({ ...terms, code, discountPpm, allocation, usedCount: 0, isWithdrawn: false });
    // Holds that redeemed the withdrawn voucher must not decrement the new one's usage count when they end.
    for (const hold of isReplaced ? this.office.holds.listPending("showId", showId) : []) {
      if (hold.note.voucherCode === code) hold.changeNote({ voucherCode: "" });
    }
    new encoders.VoucherStored().reply(context).set({ showId, code });
  }

  onWithdrawVoucher({ showId, code }: Decoder<"WithdrawVoucher">, context: Context): void {
    this.change(showId, code, { isWithdrawn: true }, context);
  }

  onLimitVoucher(command: Decoder<"LimitVoucher">, context: Context): void {
    const { showId, code, usesMax, seatsMax } = command.toObject();
    const limits = {
      ...(usesMax === undefined ? {} : { usesMax }),
      ...(seatsMax === undefined ? {} : { seatsMax }),
    };
    this.change(showId, code, limits, context);
  }

  onVouchers(query: Decoder<"Vouchers">, context: Context): void {
    const { showId, afterCode = "" } = query.toObject();
    const show = this.office.permissions.findOwn(showId, context);
    if (show === undefined) return;
    const after = plainCode(afterCode);
    const codes = [...show.vouchers.byCode.keys()].filter((code) => code > after).sort();
    new encoders.VoucherList().reply(context).set({
      showId,
      isLast: codes.length <= listMax,
      vouchers: codes.slice(0, listMax).map((code) => {
        const { discountPpm, allocation, ...voucher } = show.vouchers.byCode.get(code)!;
        return { ...voucher, discountPpm: discountPpm || undefined, allocation: allocation || undefined };
      }),
    });
  }

  /** Changes a voucher of a show that the caller runs. */
  private change(showId: number, typed: string, changes: Partial<Voucher>, context: Context): void {
    const show = this.office.permissions.findOwn(showId, context);
    if (show === undefined) return;
    const voucher = show.vouchers.byCode.get(plainCode(typed));
    if (voucher === undefined || voucher.isWithdrawn) return context.reject(RejectionCode.UnknownVoucher);
    show.vouchers.byCode.set(voucher.code, { ...voucher, ...changes });
    new encoders.VoucherStored().reply(context).set({ showId, code: voucher.code });
  }

  /** Applies a voucher to a customer. It replaces the customer's earlier voucher for the show. */
  onUseVoucher({ showId, accountId, code: typed }: Decoder<"UseVoucher">, context: Context): void {
    const { permissions, shows } = this.office;
    const rejection = permissions.checkOwner(accountId, context);
    if (rejection) return reject(rejection, context);
    const show = shows.get(showId);
    const voucher = show?.vouchers.byCode.get(plainCode(typed));
    const isThere = voucher !== undefined && !voucher.isWithdrawn;
    if (show === undefined || !isThere) return context.reject(RejectionCode.UnknownVoucher);
    const { vouchers } = show;
    const customerId = show.customerOf(accountId);
    const cart = context.version >= APPLIED_VOUCHERS ? this.cartOf(show, accountId) : [];
    if (context.version >= APPLIED_VOUCHERS && isSpent(voucher, show, accountId, cart)) {
      return context.reject(RejectionCode.VoucherSpent, voucher.seatsMax);
    }
    const isAgain = vouchers.codeOf.get(customerId) === voucher.code;
    if (!isAgain) {
      const missingCount = Math.max(0, voucher.usedCount + 1 - voucher.usesMax);
      const lapsed = missingCount === 0 ? [] : lapsedUses(show, voucher.code, context.now);
      if (lapsed.length < missingCount) return context.reject(RejectionCode.VoucherUsedUp, voucher.usesMax);
      for (const other of lapsed.slice(0, missingCount)) vouchers.giveBack(other);
      // The voucher that this one replaces has bought nothing.
      if (vouchers.lapsesAt.has(customerId) && show.seatCountOf(accountId) === 0) {
        vouchers.giveBack(customerId);
      }
      vouchers.byCode.set(voucher.code, { ...voucher, usedCount: voucher.usedCount + 1 - missingCount });
      const lapsesAt =
        Math.max(context.now, voucher.isPresale ? 0 : show.terms.onSaleAt) + show.terms.holdDurationUs;
      if (context.version >= LAPSED_VOUCHERS) vouchers.lapsesAt.set(customerId, lapsesAt);
    }
    vouchers.codeOf.set(customerId, voucher.code);
    const { seatsMax, isPresale, discountPpm, allocation } = voucher;
    new encoders.VoucherUsed().reply(context).set({
      showId,
      accountId,
      seatsMax,
      isPresale,
      discountPpm: discountPpm === 0 ? undefined : discountPpm,
      allocation: allocation === 0 ? undefined : allocation,
    });
    this.discount(cart, show, context);
  }

  /** Lists the holds whose price a customer's voucher may still change, the oldest first. */
  private cartOf(show: Show, accountId: number): Hold[] {
    const { holds, payments } = this.office;
    const isOpen = ({ id, isByOffice, isReserved, note }: Hold): boolean =>
      !isByOffice &&
      !isReserved &&
      note.subscriptionId === 0 &&
      note.voucherCode === "" &&
      payments.underWayFor(id) === undefined;
    return holds
      .listPending("accountId", accountId)
      .filter((hold) => hold.showId === show.terms.id && isOpen(hold))
      .sort((a, b) => a.id - b.id);
  }

  /** Prices holds as if they were placed now, one after the other. One that an extension rejects keeps its price. */
  private discount(cart: readonly Hold[], show: Show, context: Context): void {
    const { holdChanges, events } = this.office;
    for (const { accountId, countedSeats } of cart) show.countSeats(accountId, -countedSeats);
    for (const hold of cart) {
      show.vouchers.onHeld(show.customerOf(hold.accountId), false);
      const terms = changedDiscount(this.office, hold, hold.places, context.version);
      const changed = terms && holdChanges.changeTerms(hold, terms, context);
      show.countSeats(hold.accountId, hold.countedSeats);
      if (changed !== undefined && !(changed instanceof Rejection)) events.hold(hold, context);
    }
  }
}

/** True if a voucher is only good for a discount, and the customer has had all the seats that it discounts. */
function isSpent(voucher: Voucher, show: Show, accountId: number, cart: readonly Hold[]): boolean {
  const opensSeats = voucher.allocation !== 0 || (voucher.isPresale && show.phase === SalePhase.Announced);
  const cartCount = cart.reduce((sum, { countedSeats }) => sum + countedSeats, 0);
  return !opensSeats && voucher.discountPpm > 0 && discountsLeft(show, accountId, voucher) + cartCount <= 0;
}

/** Lists the customers that have entered a code, have had the time to use it, and have no seats; by their numbers. */
function lapsedUses({ vouchers, customerSeats }: Show, code: string, now: number): number[] {
  const lapsed: number[] = [];
  for (const [customerId, lapsesAt] of vouchers.lapsesAt) {
    const isIdle = lapsesAt <= now && !customerSeats.has(customerId);
    if (isIdle && vouchers.codeOf.get(customerId) === code) lapsed.push(customerId);
  }
  return lapsed.sort((a, b) => a - b);
}
