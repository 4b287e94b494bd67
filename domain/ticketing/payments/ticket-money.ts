import { EXTERNAL_ACCOUNT } from "../../accounts/accounts.ts";
import { invariant } from "../../contract/values/invariant.ts";
import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import type { Show } from "../halls/show.ts";
import { RefundWay, RejectionCode } from "../ticketing-messages.ts";
import type { DueRefund } from "./payment-book.ts";
import { bookingOf, type Charge, isPrepaid, payingAccountOf, sumOf } from "./ticket-charges.ts";
import type { Office } from "../office/office.ts";

/** Money that has gone back to customers. */
export interface Repayment {
  /** Empty before version 3. */
  readonly charges: readonly Charge[];
  /** Booking fee in their sum. */
  readonly fee: number;
  /** Refunds that payment services or the office now have to pay. */
  readonly refundsDue: readonly DueRefund[];
}

/**
 * Moves money for tickets after their sale. Each amount goes back by the method of its payment. A method that returns a
 * `Rejection` has moved nothing.
 */
export class TicketMoney {
  constructor(
    protected readonly office: Pick<Office, "accounts" | "payments" | "settlement" | "dueRefunds">,
  ) {}

  /** Pays the payee of a show. */
  collect({ terms }: Show, { way, accountId, amount }: Charge): Rejection | undefined {
    const { accounts } = this.office;
    const { payeeAccountId, assetId } = terms;
    const from = way === RefundWay.Account ? accountId : EXTERNAL_ACCOUNT;
    const code = amount === 0 ? 0 : accounts.transfer(from, payeeAccountId, assetId, amount);
    return code === 0 ? undefined : new Rejection(code, accounts.freeOf(from, assetId));
  }

  /** Pays customers back. @param fee part of the sum that the account of the booking fees pays */
  payBack(show: Show, charges: readonly Charge[], fee: number, context: Context): Repayment | Rejection {
    const { accounts, settlement } = this.office;
    const { payeeAccountId, feeAccountId, assetId } = show.terms;
    const price = sumOf(charges) - fee;
    const ofPayee = feeAccountId === payeeAccountId ? price + fee : price;
    const isFeeCovered = ofPayee > price || accounts.freeOf(feeAccountId, assetId) >= fee;
    if (!isFeeCovered) {
      return new Rejection(RejectionCode.RefundNotCovered, accounts.freeOf(feeAccountId, assetId));
    }
    settlement.cover(show, ofPayee, context);
    const free = accounts.freeOf(payeeAccountId, assetId);
    if (free < ofPayee) return new Rejection(RejectionCode.RefundNotCovered, free);
    this.move(payeeAccountId, EXTERNAL_ACCOUNT, assetId, price);
    this.move(feeAccountId, EXTERNAL_ACCOUNT, assetId, fee);
    for (const charge of charges) {
      const { way, accountId, amount } = charge;
      if (way !== RefundWay.Account) continue;
      this.move(EXTERNAL_ACCOUNT, payingAccountOf(charge), assetId, amount);
      if (!isPrepaid(charge)) accounts.owed.add(accountId, assetId, amount);
    }
    return { charges, fee, refundsDue: this.addRefundsDue(show, charges, context) };
  }

  protected addRefundsDue(show: Show, charges: readonly Charge[], _context: Context): readonly DueRefund[] {
    return this.office.dueRefunds.addForTickets(charges, bookingOf(show));
  }

  private move(from: number, to: number, assetId: number, amount: number): void {
    invariant(amount === 0 || this.office.accounts.transfer(from, to, assetId, amount) === 0);
  }
}
