import type { Accounts } from "../../accounts/accounts.ts";
import { type Context, Role } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import type { Show } from "../halls/show.ts";
import { RejectionCode, SalePhase } from "../ticketing-messages.ts";
import { isOffice } from "../ticketing-roles.ts";

/** The account that gets seats, with the caller's rights in this request. */
export interface Buyer {
  readonly accountId: number;
  /** True if staff sell on the venue's behalf, which the rules for customers do not restrict. */
  readonly isForVenue: boolean;
}

/** Decides what a caller may do with a show or an account. */
export class Permissions {
  constructor(
    private readonly accounts: Accounts,
    private readonly shows: ReadonlyMap<number, Show>,
  ) {}

  /** Finds a show that the caller may run; otherwise rejects the command. */
  findOwn(showId: number, context: Context): Show | undefined {
    const show = this.shows.get(showId);
    if (!this.mayRun(show, context)) context.reject(RejectionCode.Forbidden);
    else if (show === undefined) context.reject(RejectionCode.UnknownShow, showId);
    else return show;
    return undefined;
  }

  /** Finds a show that the caller may run and that is not cancelled; otherwise rejects the command. */
  findUncancelled(showId: number, context: Context): Show | undefined {
    const show = this.findOwn(showId, context);
    if (show?.phase !== SalePhase.Cancelled) return show;
    context.reject(RejectionCode.ShowCancelled, showId);
    return undefined;
  }

  /**
   * True if the caller may run the show: an operator or the owner of an account that the show pays.
   * @param show undefined for an unknown show; only operators learn that it does not exist
   */
  mayRun(show: Show | undefined, context: Context): boolean {
    if ((context.roles & Role.Operator) !== 0) return true;
    if (show === undefined) return false;
    const { payeeAccountId, organiserAccountId } = show.terms;
    return this.isOwn(payeeAccountId, context) || this.isOwn(organiserAccountId, context);
  }

  /**
   * True if the caller may take back tickets of the show and see its sales: the office or the show's
   * organiser.
   */
  maySell(show: Show | undefined, context: Context): boolean {
    return isOffice(context) || this.mayRun(show, context);
  }

  /**
   * Checks that the caller may read the data of an account: its owner or the office. @returns 0, or the
   * rejection code
   */
  mayRead(accountId: number, context: Context): number {
    const roles = isOffice(context) ? context.roles | Role.Operator : context.roles;
    return this.accounts.authorize(accountId, context.principalId, roles);
  }

  /** Checks that the caller may act for the account. */
  checkOwner(accountId: number, context: Context): Rejection | undefined {
    const code = this.mayRead(accountId, context);
    return code === 0 ? undefined : new Rejection(code, accountId);
  }

  /**
   * Checks that the caller may buy for the account. Staff that use their own account are customers, unless the show pays
   * that account: the box office holds seats with it, and in a small theatre its owner is the clerk.
   */
  authorize(accountId: number, show: Show, context: Context): Buyer | Rejection {
    const isPayee = accountId === show.terms.payeeAccountId;
    const isForVenue = isOffice(context) && (isPayee || !this.isOwn(accountId, context));
    return this.checkOwner(accountId, context) ?? { accountId, isForVenue };
  }

  isOwn(accountId: number, { principalId }: Context): boolean {
    return this.accounts.ownerOf(accountId) === principalId;
  }
}

/** True if the buyer may have what only the box office sells. A clerk who buys with an account of their own is a guest. */
export function isStaff({ isForVenue }: Buyer, { roles }: Pick<Context, "roles">): boolean {
  return isForVenue || (roles & Role.Operator) !== 0;
}
