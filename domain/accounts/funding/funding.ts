import type { ArrayCopier, Bound, Context, StateReader, StateWriter } from "../../contract/context.ts";
import type { Extensions } from "../../contract/services/extensions/extensions.ts";
import type { Hook } from "../../contract/services/extensions/hook.ts";
import { cutToBytes, utf8Length } from "../../contract/values/text.ts";
import { camel } from "../../contract/wire/schema/names.ts";
import type { ChangedWithdrawal, Payout, Withdrawal as HookedWithdrawal } from "../accounts-hooks.ts";
import { type FundingLimits, fundingLimits } from "../accounts-limits.ts";
import {
  BalanceReason,
  type Decoder,
  effects,
  encoders,
  type Outcome,
  RejectionCode,
  WithdrawalStatus,
} from "../accounts-messages.ts";
import { FORGOTTEN_REFERENCES, FUNDING } from "../accounts-versions.ts";
import { EXTERNAL_ACCOUNT } from "../accounts.ts";
import type { Debts } from "../debts/debts.ts";
import type { Ledger } from "../ledger.ts";
import type { Movements, Origin } from "../movements.ts";
import type { WithdrawalLimits } from "../withdrawal-limits.ts";
import { DepositReferences, type ReferencesCopy } from "./deposit-references.ts";
import { NOTE_BYTES, WITHDRAWALS_OF_ACCOUNT_MAX } from "./funding-definitions.ts";
import { isOpen, type Withdrawal, WithdrawalBook } from "./withdrawal-book.ts";

const { AwaitingApproval, Paying, Unknown, Completed, Failed, Cancelled, Returned } = WithdrawalStatus;

const STATUS_NAMES = new Map(
  Object.entries(WithdrawalStatus).map(([name, status]) => [
    status,
    camel(name) as ChangedWithdrawal["status"],
  ]),
);

/** Part of a reply's 64 KiB that the other fields of a full list leave. */
const LISTED_TEXT_BYTES = 58_000;

export interface FundingCopy {
  readonly references: ReferencesCopy;
  readonly withdrawals: readonly Withdrawal[];
}

/**
 * Handles deposits with a reference, and withdrawals that a provider pays:
 *
 *     AwaitingApproval -> Paying -> Completed -> Returned
 *            |             |    \-> Failed
 *        Cancelled       Unknown -> Completed or Failed
 *
 * Money is freed only when it is known that nothing was paid. Cold path.
 */
export class Funding {
  private readonly references: DepositReferences;
  private readonly book: WithdrawalBook;
  private readonly beforeWithdrawal: Hook<HookedWithdrawal>;
  private readonly beforePayout: Hook<Payout>;
  private readonly afterWithdrawal: Hook<ChangedWithdrawal>;

  constructor(
    private readonly ledger: Ledger,
    private readonly movements: Movements,
    private readonly limits: WithdrawalLimits,
    protected readonly extensions: Extensions,
    tableLimits: FundingLimits = fundingLimits,
    private readonly debts?: Debts,
  ) {
    this.references = new DepositReferences(tableLimits);
    this.book = new WithdrawalBook(tableLimits);
    this.beforeWithdrawal = extensions.hook("beforeWithdrawal");
    this.beforePayout = extensions.hook("beforePayout");
    this.afterWithdrawal = extensions.hook("afterWithdrawal");
  }

  onCreditDeposit(command: Decoder<"CreditDeposit">, context: Context): void {
    const { accountId, assetId, amount, reference } = command;
    if (!this.movements.mayMove(accountId, assetId, amount, context)) return;
    if (!isReference(reference)) return context.reject(RejectionCode.BadReference);
    const before = this.references.find(reference);
    if (before === undefined) {
      const nowUs = context.version >= FORGOTTEN_REFERENCES ? context.now : 0;
      if (!this.references.hasRoom(nowUs)) {
        return context.reject(RejectionCode.TooManyDeposits, this.references.bound.max);
      }
      if (!this.credit(command, { reference }, context)) return;
      this.references.add(reference, { accountId, assetId, amount, reversedAmount: 0 }, nowUs);
      this.debts?.collect(accountId, context);
    } else if (before.accountId !== accountId || before.assetId !== assetId || before.amount !== amount) {
      return context.reject(RejectionCode.ReferenceTaken);
    }
    new encoders.DepositCredited()
      .reply(context)
      .set({ accountId, assetId, isRepeated: before !== undefined });
  }

  onReverseDeposit(command: Decoder<"ReverseDeposit">, context: Context): void {
    const { accountId, assetId, amount, reference } = command;
    if (!this.movements.mayMove(accountId, assetId, amount, context)) return;
    if (!isReference(reference)) return context.reject(RejectionCode.BadReference);
    this.reverse(command, context);
  }

  onRequestWithdrawal(command: Decoder<"RequestWithdrawal">, context: Context): void {
    const {
      accountId,
      assetId,
      amount,
      isManual = false,
      requestedBy = context.principalId,
    } = command.toObject();
    const isPlain = !isManual && requestedBy === context.principalId;
    if (!isPlain && this.extensions.actor === undefined) return context.reject(RejectionCode.Forbidden);
    const destination = command.destination.trim();
    const { ledger, movements, limits, book } = this;
    if (!movements.mayAct(accountId, context)) return;
    if (ledger.isSuspended(accountId)) return context.reject(RejectionCode.AccountSuspended, accountId);
    if (!movements.mayMove(accountId, assetId, amount, context)) return;
    if (destination === "") return context.reject(RejectionCode.BadDestination);
    const limit = book.limitReachedBy(accountId);
    if (limit !== 0) return context.reject(RejectionCode.TooManyWithdrawals, limit);
    const freeAmount = ledger.freeOf(accountId, assetId);
    if (amount > freeAmount) return context.reject(RejectionCode.InsufficientFunds, freeAmount);
    const payout = {
      withdrawalId: undefined,
      accountId,
      assetId,
      amount,
      destination,
      isManual,
      requestedBy,
    };
    if (!this.mayPay(payout, context)) return;
    if (!this.beforeWithdrawal.ask({ accountId, assetId, amount, freeAmount }, context)) return;
    this.extensions.keep(context);

    ledger.hold(accountId, assetId, amount);
    book.makeRoom(accountId);
    const requested: Withdrawal = {
      withdrawalId: context.nextId(),
      accountId,
      assetId,
      amount,
      status: AwaitingApproval,
      requestedBy,
      requestedAtUs: context.now,
      isManual,
      destination,
      note: "",
    };
    if (!limits.allows(requested, context, requestedBy)) return this.confirm(requested, context);
    limits.note(requested, context);
    this.confirm(this.pay(requested, context), context);
  }

  onApproveWithdrawalRequest({ withdrawalId }: Decoder<"ApproveWithdrawalRequest">, context: Context): void {
    const withdrawal = this.find(withdrawalId, AwaitingApproval, context);
    if (withdrawal === undefined) return;
    if (withdrawal.requestedBy === context.principalId) return context.reject(RejectionCode.OwnWithdrawal);
    if (this.mayPay(withdrawal, context)) this.confirm(this.pay(withdrawal, context), context);
  }

  onCheckWithdrawal({ withdrawalId }: Decoder<"CheckWithdrawal">, context: Context): void {
    const withdrawal = this.book.get(withdrawalId);
    if (withdrawal === undefined) return context.reject(RejectionCode.UnknownWithdrawal, withdrawalId);
    if (this.mayPay(withdrawal, context)) new encoders.WithdrawalState().reply(context).set(withdrawal);
  }

  onEraseDestinations({ accountId }: Decoder<"EraseDestinations">, context: Context): void {
    if (!this.movements.mayAct(accountId, context)) return;
    for (const withdrawal of this.book.ofAccount(accountId)) {
      if (!isOpen(withdrawal)) this.book.set({ ...withdrawal, destination: "", note: "" });
    }
    new encoders.WithdrawalList()
      .reply(context)
      .set({ withdrawals: this.book.ofAccount(accountId).toReversed() });
  }

  onCancelWithdrawal({ accountId, withdrawalId, note }: Decoder<"CancelWithdrawal">, context: Context): void {
    if (!this.movements.mayAct(accountId, context)) return;
    if (this.book.get(withdrawalId)?.accountId !== accountId) {
      return context.reject(RejectionCode.UnknownWithdrawal, withdrawalId);
    }
    const withdrawal = this.find(withdrawalId, AwaitingApproval, context);
    if (withdrawal !== undefined) this.confirm(this.end(withdrawal, Cancelled, note, context), context);
  }

  onResolveWithdrawal({ withdrawalId, status, note }: Decoder<"ResolveWithdrawal">, context: Context): void {
    const known = this.book.get(withdrawalId);
    const undecided = known?.isManual === true && known.status === Paying ? Paying : Unknown;
    const withdrawal = this.find(withdrawalId, status === Returned ? Completed : undecided, context);
    if (withdrawal === undefined) return;
    if (status === Returned) {
      if (this.credit(withdrawal, { withdrawalId }, context)) {
        this.confirm({ ...withdrawal, status, note }, context);
      }
    } else if (status !== Completed && status !== Failed) {
      context.reject(RejectionCode.WrongWithdrawalStatus, withdrawal.status);
    } else if (!withdrawal.isManual) {
      context.reject(RejectionCode.PaymentNotAbandoned); // A retry could still pay money that is free again.
    } else {
      this.confirm(this.end(withdrawal, status, note, context), context);
    }
  }

  onPayWithdrawalOutcome(outcome: Outcome<"PayWithdrawal">, context: Context): void {
    const withdrawal = this.book.get(outcome.fields.withdrawalId)!; // Only an ended one is forgotten.
    if (outcome.status === "succeeded") {
      this.store(this.end(withdrawal, Completed, outcome.result.reference, context), context);
    } else if (outcome.status === "failed") {
      this.store(this.end(withdrawal, Failed, cutToBytes(outcome.reason, NOTE_BYTES), context), context);
    } else {
      // Operators find the reason with the effect. An abandoned payment may have been made, too.
      this.store({ ...withdrawal, status: Unknown, isManual: outcome.status === "abandoned" }, context);
    }
  }

  onWithdrawals({ accountId }: Decoder<"Withdrawals">, context: Context): void {
    if (!this.movements.mayAct(accountId, context)) return;
    const withdrawals = fitting(this.book.ofAccount(accountId).toReversed());
    new encoders.WithdrawalList().reply(context).set({ withdrawals });
  }

  onWaitingWithdrawals(query: Decoder<"WaitingWithdrawals">, context: Context): void {
    const { afterWithdrawalId = 0 } = query.toObject();
    const withdrawals = this.book
      .all()
      .filter((each) => each.withdrawalId > afterWithdrawalId && isOpen(each) && each.status !== Paying)
      .slice(0, WITHDRAWALS_OF_ACCOUNT_MAX);
    new encoders.WithdrawalList().reply(context).set({ withdrawals });
  }

  accountOf(withdrawalId: number): number | undefined {
    return this.book.get(withdrawalId)?.accountId;
  }

  dateReferences({ now }: Context): void {
    this.references.dateAll(now);
  }

  write(writer: StateWriter, version: number): void {
    if (version < FUNDING) return;
    this.references.write(writer, version);
    this.book.write(writer);
  }

  read(reader: StateReader, version: number): void {
    this.references.read(reader, version);
    this.book.read(reader);
  }

  copyState(copy: ArrayCopier): FundingCopy {
    return { references: this.references.copyState(copy), withdrawals: this.book.all() };
  }

  adoptState({ references, withdrawals }: FundingCopy): void {
    this.references.adoptState(references);
    for (const withdrawal of withdrawals) this.book.set(withdrawal);
  }

  bounds(): readonly Bound[] {
    return [this.references.bound, this.book.bound];
  }

  violations(): string[] {
    return this.book
      .all()
      .filter(isOpen)
      .filter(({ accountId, assetId }) => {
        const same = this.book
          .ofAccount(accountId)
          .filter((each) => isOpen(each) && each.assetId === assetId);
        return same.reduce((sum, { amount }) => sum + amount, 0) > this.ledger.heldOf(accountId, assetId);
      })
      .map(({ withdrawalId }) => `withdrawal ${withdrawalId}: its money is not held`);
  }

  /** Reverses a deposit once, however often the command is repeated. */
  protected reverse(command: Decoder<"ReverseDeposit">, context: Context): void {
    const { accountId, assetId, amount, reference } = command;
    const deposit = this.references.find(reference);
    if (deposit?.accountId !== accountId || deposit.assetId !== assetId || deposit.amount < amount) {
      return context.reject(RejectionCode.UnknownDeposit);
    }
    const { reversedAmount } = deposit;
    if (reversedAmount === amount) return this.movements.confirm(accountId, assetId, context);
    if (reversedAmount > 0) return context.reject(RejectionCode.AlreadyReversed, reversedAmount);
    if (this.takeBack(command, context)) this.references.reverse(reference, amount);
  }

  /** @returns false if it has rejected the command */
  protected takeBack(command: Decoder<"ReverseDeposit">, context: Context): boolean {
    const { accountId, assetId, amount, reference } = command;
    const { ledger, movements } = this;
    const code = ledger.transfer(accountId, EXTERNAL_ACCOUNT, assetId, amount);
    if (code !== 0) {
      context.reject(code, ledger.freeOf(accountId, assetId));
      return false;
    }
    movements.confirm(accountId, assetId, context);
    movements.publish(accountId, assetId, amount, BalanceReason.Withdrawal, context, { reference });
    return true;
  }

  /** The check of a request, an approval and an export. @returns false if it has rejected the command */
  private mayPay(payout: Payout, context: Context): boolean {
    if (this.ledger.isSuspended(payout.accountId)) {
      context.reject(RejectionCode.AccountSuspended, payout.accountId);
      return false;
    }
    const isAllowed = this.beforePayout.ask({ ...payout }, context);
    this.extensions.drop();
    return isAllowed;
  }

  /** Rejects the command unless the withdrawal has this status. */
  private find(withdrawalId: number, status: WithdrawalStatus, context: Context): Withdrawal | undefined {
    const withdrawal = this.book.get(withdrawalId);
    if (withdrawal === undefined) context.reject(RejectionCode.UnknownWithdrawal, withdrawalId);
    else if (withdrawal.status !== status) {
      context.reject(RejectionCode.WrongWithdrawalStatus, withdrawal.status);
    } else return withdrawal;
    return undefined;
  }

  /** @returns false if it has rejected the command */
  private credit(
    { accountId, assetId, amount }: Pick<Withdrawal, "accountId" | "assetId" | "amount">,
    origin: Origin,
    context: Context,
  ): boolean {
    const code = this.ledger.transfer(EXTERNAL_ACCOUNT, accountId, assetId, amount);
    if (code === 0) {
      this.movements.publish(accountId, assetId, amount, BalanceReason.Deposit, context, origin);
    } else context.reject(code, code === RejectionCode.UnknownAsset ? assetId : amount);
    return code === 0;
  }

  private pay(withdrawal: Withdrawal, context: Context): Withdrawal {
    const { code: assetCode, decimals } = this.ledger.assetAt(withdrawal.assetId);
    if (!withdrawal.isManual) effects.PayWithdrawal.start(context, { ...withdrawal, assetCode, decimals });
    return { ...withdrawal, status: Paying };
  }

  /** Frees the money of an open withdrawal, or takes it out of the cluster if it is completed. */
  private end(withdrawal: Withdrawal, status: WithdrawalStatus, note: string, context: Context): Withdrawal {
    const { withdrawalId, accountId, assetId, amount } = withdrawal;
    this.ledger.release(accountId, assetId, amount);
    if (status === Completed) {
      this.ledger.transfer(accountId, EXTERNAL_ACCOUNT, assetId, amount);
      this.ledger.owed.take(accountId, assetId, amount);
      this.movements.publish(accountId, assetId, amount, BalanceReason.Withdrawal, context, {
        withdrawalId,
        reference: note,
      });
    }
    return { ...withdrawal, status, note };
  }

  private store(withdrawal: Withdrawal, context: Context): void {
    const isNew = this.book.get(withdrawal.withdrawalId) === undefined;
    this.book.set(withdrawal);
    new encoders.WithdrawalChanged().publish(context).set(withdrawal);
    this.debts?.collect(withdrawal.accountId, context);
    if (!this.afterWithdrawal.isUsed) return;
    const { withdrawalId, accountId, assetId, amount, status, note } = withdrawal;
    this.afterWithdrawal.tell(
      {
        withdrawalId,
        accountId,
        assetId,
        amount,
        isNew,
        status: STATUS_NAMES.get(status)!,
        note,
        changedBy: context.principalId,
      },
      context,
    );
  }

  private confirm(withdrawal: Withdrawal, context: Context): void {
    this.store(withdrawal, context);
    new encoders.WithdrawalState().reply(context).set(withdrawal);
  }
}

/** Leaves out the last notes if a reply has no room for them. Only tokens can be that long. */
function fitting(withdrawals: readonly Withdrawal[]): Withdrawal[] {
  let room = LISTED_TEXT_BYTES - withdrawals.reduce((sum, each) => sum + utf8Length(each.destination), 0);
  return withdrawals.map((each) => ((room -= utf8Length(each.note)) < 0 ? { ...each, note: "" } : each));
}

const isReference = (text: string): boolean => text !== "" && text === text.trim();
