import { DAY_US } from "../contract/values/wall-clock.ts";
import type { Context, StateReader, StateWriter } from "../contract/context.ts";
import { key, number, StoredEntity, type StoredIn } from "../contract/services/state/stored-entity.ts";
import type { Hook } from "../contract/services/extensions/hook.ts";
import type { ChangedLimit } from "./accounts-hooks.ts";
import { type Decoder, encoders, RejectionCode } from "./accounts-messages.ts";
import { WITHDRAWAL_LIMITS } from "./accounts-versions.ts";
import type { Ledger } from "./ledger.ts";
import { balanceKey } from "./balances/balance-key.ts";
import { pageOfIds } from "../contract/values/id-pages.ts";

const limits = new StoredEntity("withdrawalLimit", { assetId: key, amount: number });
type Limit = Readonly<StoredIn<typeof limits>>;

/** Withdrawals of an asset from an account on the present day of UTC. */
const days = new StoredEntity("withdrawals", {
  /** `balanceKey` of the account and the asset. */
  place: key,
  /** Amount that left the account without an approval. */
  amount: number,
  approvedAmount: number,
  /** Principal that approved this amount. */
  approvedBy: number,
});
type Day = Readonly<StoredIn<typeof days>>;

export interface WithdrawalsCopy {
  readonly limits: readonly Limit[];
  readonly days: readonly Day[];
}

/**
 * Limits of the amount that may leave an account in a day, and approvals of withdrawals beyond them. An approval is for
 * one withdrawal by another principal, on the same day. Cold path.
 */
export class WithdrawalLimits {
  /** Limits by asset. */
  private readonly limits = new Map<number, Limit>();
  /** Days by account and asset. A timer removes each when it is over. */
  private readonly days = new Map<number, Day>();
  private readonly dayEnds = new encoders.WithdrawalDayEnds();

  constructor(
    private readonly ledger: Pick<Ledger, "hasAccount" | "hasAsset">,
    private readonly afterChange?: Hook<ChangedLimit>,
  ) {}

  onSetWithdrawalLimit(command: Decoder<"SetWithdrawalLimit">, context: Context): void {
    const { assetId, amount } = command.toObject();
    if (!this.ledger.hasAsset(assetId)) return context.reject(RejectionCode.UnknownAsset, assetId);
    if (amount === undefined) this.limits.delete(assetId);
    else this.limits.set(assetId, { assetId, amount });
    new encoders.WithdrawalLimitSet().reply(context).set({ assetId, amount });
    this.afterChange?.tell({ accountId: undefined, assetId, amount }, context);
  }

  onApproveWithdrawal(command: Decoder<"ApproveWithdrawal">, context: Context): void {
    const { accountId, assetId, amount } = command;
    if (!this.ledger.hasAccount(accountId)) return context.reject(RejectionCode.UnknownAccount, accountId);
    if (!this.ledger.hasAsset(assetId)) return context.reject(RejectionCode.UnknownAsset, assetId);
    const day = this.dayOf(accountId, assetId);
    this.setDay({ ...day, approvedAmount: amount, approvedBy: context.principalId }, context);
    new encoders.WithdrawalApproved().reply(context).set({ accountId, assetId, amount });
    this.afterChange?.tell({ accountId, assetId, amount }, context);
  }

  onWithdrawalLimits(query: Decoder<"WithdrawalLimits">, context: Context): void {
    const assetIds = [...this.limits.keys()].toSorted((one, other) => one - other);
    const list = pageOfIds(assetIds, query.toObject()).map((assetId) => this.limits.get(assetId)!);
    new encoders.WithdrawalLimitList().reply(context).set({ limits: list });
  }

  onWithdrawalDayEnds({ key: place }: Decoder<"WithdrawalDayEnds">): void {
    this.days.delete(place);
  }

  /**
   * Rejects a withdrawal that needs the approval of another principal.
   *
   * @returns true if the withdrawal may go on; `note` it afterwards
   */
  admit(withdrawal: Withdrawal, context: Context): boolean {
    if (this.allows(withdrawal, context)) return true;
    context.reject(RejectionCode.NeedsApproval, this.restOf(withdrawal));
    return false;
  }

  /** True if a withdrawal is within the day's limit, or has an approval. */
  allows(withdrawal: Withdrawal, context: Context, requestedBy: number = context.principalId): boolean {
    const { accountId, assetId, amount } = withdrawal;
    if (context.version < WITHDRAWAL_LIMITS || amount <= this.restOf(withdrawal)) return true;
    return isApproved(this.dayOf(accountId, assetId), amount, requestedBy);
  }

  /** Counts an admitted withdrawal, or uses up its approval. */
  note({ accountId, assetId, amount }: Withdrawal, context: Context): void {
    const limit = this.limits.get(assetId);
    if (limit === undefined) return;
    const day = this.dayOf(accountId, assetId);
    const isWithin = day.amount + amount <= limit.amount;
    this.setDay(isWithin ? { ...day, amount: day.amount + amount } : { ...day, approvedAmount: 0 }, context);
  }

  /** Removes the limit of a retired asset. */
  forget(assetId: number): void {
    this.limits.delete(assetId);
  }

  write(writer: StateWriter, version: number): void {
    if (version < WITHDRAWAL_LIMITS) return;
    limits.write(writer, version, this.limits.values());
    days.write(writer, version, this.days.values());
  }

  read(reader: StateReader, version: number): void {
    const stored = { limits: [...limits.read(reader, version)], days: [...days.read(reader, version)] };
    this.adoptState(stored);
  }

  copyState(): WithdrawalsCopy {
    return { limits: [...this.limits.values()], days: [...this.days.values()] };
  }

  adoptState(copied: WithdrawalsCopy): void {
    for (const limit of copied.limits) this.limits.set(limit.assetId, limit);
    for (const day of copied.days) this.days.set(day.place, day);
  }

  private restOf({ accountId, assetId }: Withdrawal): number {
    const limit = this.limits.get(assetId);
    return limit === undefined ? Infinity : Math.max(0, limit.amount - this.dayOf(accountId, assetId).amount);
  }

  private dayOf(accountId: number, assetId: number): Day {
    const place = balanceKey(accountId, assetId);
    return this.days.get(place) ?? { place, amount: 0, approvedAmount: 0, approvedBy: 0 };
  }

  private setDay(day: Day, context: Context): void {
    const { place } = day;
    if (!this.days.has(place)) {
      this.dayEnds.schedule(context, (Math.floor(context.now / DAY_US) + 1) * DAY_US, place);
    }
    this.days.set(place, day);
  }
}

type Withdrawal = Readonly<Record<"accountId" | "assetId" | "amount", number>>;

function isApproved({ approvedAmount, approvedBy }: Day, amount: number, principalId: number): boolean {
  return amount <= approvedAmount && approvedBy !== principalId;
}
