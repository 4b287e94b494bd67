import { EXTERNAL_ACCOUNT } from "../../accounts/accounts.ts";
import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { isExtensionPrincipal } from "../../contract/services/extensions/extension-numbers.ts";
import { invariant } from "../../contract/values/invariant.ts";
import type { Office } from "../office/office.ts";
import { isPrepaid, payingAccountOf, prepaidReference } from "../payments/ticket-charges.ts";
import { type Decoder, encoders, RefundWay, RejectionCode } from "../ticketing-messages.ts";
import type { Deposit } from "./deposits.ts";
import type { Received } from "./order-ledger.ts";
import type { Checkout } from "../extensions/theatre-hooks.ts";
import type { Hold } from "../holds/hold.ts";

/**
 * Pays orders from accounts that extensions own, such as those of gift cards. Cold path.
 *
 * Invariants:
 * - A prepaid deposit is held in its account until it buys tickets.
 * - Prepaid money only ever goes back to that account, and without a clerk: an abandoned checkout costs nothing.
 */
export class Prepayments {
  constructor(private readonly office: Pick<Office, "accounts" | "deposits" | "ledger" | "hooks">) {}

  /** Checks that the account can prepay the amount. */
  check(accountId: number, assetId: number, amount: number): Rejection | undefined {
    const { accounts } = this.office;
    if (!isExtensionPrincipal(accounts.ownerOf(accountId))) {
      return new Rejection(RejectionCode.NotOwner, accountId);
    }
    if (accounts.isSuspended(accountId)) return new Rejection(RejectionCode.AccountSuspended, accountId);
    const free = accounts.freeOf(accountId, assetId);
    return amount <= free ? undefined : new Rejection(RejectionCode.InsufficientFunds, free);
  }

  /** Holds an amount that `check` has accepted. */
  receive(accountId: number, assetId: number, amount: number): Received {
    invariant(this.office.accounts.hold(accountId, assetId, amount) === 0);
    return { way: RefundWay.Account, reference: prepaidReference(accountId), amount, transferId: 0 };
  }

  /** Takes deposits out of their accounts. The till then pays the payee as it does for money from outside. */
  spend(deposits: readonly Deposit[]): void {
    for (const paid of deposits.filter(isPrepaid)) {
      invariant(
        this.office.accounts.settle(payingAccountOf(paid), EXTERNAL_ACCOUNT, paid.assetId, paid.amount) === 0,
      );
    }
  }

  /** Asks extensions which account prepays a checkout. The caller keeps or drops their changes. @returns 0 for none */
  findAccount(
    checkout: Pick<Checkout, "accountId" | "assetId" | "amount">,
    holds: readonly Hold[],
    context: Context,
  ): number | Rejection {
    const accountId = this.office.hooks.prepaidAccountOf(checkout, holds, context);
    if (accountId instanceof Rejection || accountId === 0) return accountId;
    return this.check(accountId, checkout.assetId, 0) ?? accountId;
  }

  /** Notes that a customer's orders may need less than they have prepaid. */
  review(accountId: number, context: Context): void {
    if (this.office.deposits.prepaidOrdersOf(accountId).length === 0) return;
    new encoders.PrepaidGoesBack().schedule(context, context.now, accountId);
  }

  onPrepaidGoesBack({ key: accountId }: Decoder<"PrepaidGoesBack">, context: Context): void {
    const { deposits, ledger } = this.office;
    for (const orderId of deposits.prepaidOrdersOf(accountId)) {
      this.giveBack(ledger.unneededOf(orderId), context);
    }
  }

  giveBack(deposits: readonly Deposit[], context: Context): void {
    for (const paid of deposits.filter(isPrepaid)) {
      invariant(this.office.accounts.release(payingAccountOf(paid), paid.assetId, paid.amount) === 0);
      this.office.ledger.releasePrepaid(paid, context);
    }
  }
}
