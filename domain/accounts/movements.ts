import type { Context } from "../contract/context.ts";
import { type BalanceReason, encoders, RejectionCode } from "./accounts-messages.ts";
import type { Ledger } from "./ledger.ts";

/** Checks and publishes the movements of money that commands of the accounts service ask for. */
export class Movements {
  private readonly balanceChanged = new encoders.BalanceChanged();

  constructor(private readonly ledger: Ledger) {}

  /** Rejects the command unless the caller may act for the account. */
  mayAct(accountId: number, context: Context): boolean {
    const refusal = this.ledger.authorize(accountId, context.principalId, context.roles);
    if (refusal !== 0) context.reject(refusal, accountId);
    return refusal === 0;
  }

  /** Rejects a movement that is invalid whatever the balances are. */
  mayMove(accountId: number, assetId: number, amount: number, context: Context): boolean {
    if (!this.ledger.hasAccount(accountId)) context.reject(RejectionCode.UnknownAccount, accountId);
    else if (!this.ledger.hasAsset(assetId)) context.reject(RejectionCode.UnknownAsset, assetId);
    else if (amount === 0) context.reject(RejectionCode.AmountOutOfRange, amount);
    else return true;
    return false;
  }

  publish(accountId: number, assetId: number, amount: number, reason: BalanceReason, context: Context): void {
    const event = this.balanceChanged.publish(context);
    event.accountId = accountId;
    event.assetId = assetId;
    event.reason = reason;
    event.amount = amount;
    event.free = this.ledger.freeOf(accountId, assetId);
    event.held = this.ledger.heldOf(accountId, assetId);
  }
}
