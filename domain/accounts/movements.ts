import type { Context } from "../contract/context.ts";
import type { Extensions } from "../contract/services/extensions/extensions.ts";
import type { Hook } from "../contract/services/extensions/hook.ts";
import { invariant } from "../contract/values/invariant.ts";
import type { FundingMovement } from "./accounts-hooks.ts";
import { BalanceReason, encoders, RejectionCode } from "./accounts-messages.ts";
import { NAMED_MOVEMENTS } from "./accounts-versions.ts";
import type { Ledger } from "./ledger.ts";

export interface Origin {
  readonly withdrawalId?: number;
  readonly reference?: string;
}

/** Checks and publishes the movements of money that commands of the accounts service ask for. */
export class Movements {
  private readonly balanceChanged = new encoders.BalanceChanged();
  private readonly balanceMoved = new encoders.BalanceMoved();
  private readonly afterFunding: Hook<FundingMovement> | undefined;

  constructor(
    private readonly ledger: Ledger,
    private readonly extensions?: Extensions,
  ) {
    this.afterFunding = extensions?.hook("afterFunding");
  }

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

  /** Moves free money as `Ledger.transfer` does, so that an extension can undo it. */
  transfer(from: number, to: number, assetId: number, amount: number): number {
    const { ledger } = this;
    const code = ledger.transfer(from, to, assetId, amount);
    if (code === 0) {
      this.extensions?.actor?.undos?.push(() => invariant(ledger.transfer(to, from, assetId, amount) === 0));
    }
    return code;
  }

  confirm(accountId: number, assetId: number, context: Context): void {
    const reply = this.balanceMoved.reply(context);
    reply.accountId = accountId;
    reply.assetId = assetId;
    reply.free = this.ledger.freeOf(accountId, assetId);
    reply.held = this.ledger.heldOf(accountId, assetId);
  }

  publish(
    accountId: number,
    assetId: number,
    amount: number,
    reason: BalanceReason,
    context: Context,
    origin?: Origin,
    changedBy: number = context.principalId,
  ): void {
    const event = this.balanceChanged.publish(context);
    event.accountId = accountId;
    event.assetId = assetId;
    event.reason = reason;
    event.amount = amount;
    event.free = this.ledger.freeOf(accountId, assetId);
    event.held = this.ledger.heldOf(accountId, assetId);
    const actor = this.extensions?.actor;
    if (actor !== undefined) event.extension = actor.name;
    if (origin !== undefined && context.version >= NAMED_MOVEMENTS) Object.assign(event, origin);
    const isExternal = reason === BalanceReason.Deposit || reason === BalanceReason.Withdrawal;
    if (!isExternal || this.afterFunding?.isUsed !== true) return;
    const change = reason === BalanceReason.Deposit ? amount : -amount;
    this.afterFunding.tell({ accountId, assetId, change, ...origin, changedBy }, context);
  }
}
