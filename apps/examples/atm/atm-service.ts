import type { Decoder as AccountDecoder } from "@lockstep/account/account-messages";
import {
  type Context,
  key,
  number,
  oneOf,
  type OutcomeUnknown,
  type StateReader,
  type StateWriter,
  StoredEntity,
  type StoredIn,
} from "lockstep/contract";
import {
  type AtmAccount,
  type AtmHandlers,
  type Decoder,
  encoders,
  RejectionCode,
  State,
} from "./atm-messages.ts";

/** Longest wait of a withdrawal for the account's answer, in microseconds. */
export const AUTHORISATION_US = 400_000;

const withdrawals = new StoredEntity("withdrawal", {
  withdrawalId: key,
  atmId: number,
  amountCents: number,
  state: oneOf<State>(),
  code: number,
});
type Withdrawal = StoredIn<typeof withdrawals>;

const machines = new StoredEntity("atm", { atmId: key, cashCents: number });
const totals = new StoredEntity("totals", { loadedCents: number, dispensedCents: number });

/**
 * Cash machines. A withdrawal first places a hold on the account, then dispenses the cash, then settles the
 * hold. If the account answers too late, the machine gives up, and releases a hold that arrives after that.
 *
 * The machines get the account as an interface, and do not know whether it runs in this cluster.
 */
export class Atm implements AtmHandlers {
  private readonly account: AtmAccount;
  /** Cash in each machine. */
  private readonly cash = new Map<number, number>();
  private readonly withdrawals = new Map<number, Withdrawal>();
  private cashTotals = { loadedCents: 0, dispensedCents: 0 };

  constructor(account: AtmAccount) {
    this.account = account;
  }

  onLoadCash({ atmId, amountCents }: Decoder<"LoadCash">, context: Context): void {
    // Sums are exact up to this limit.
    const isTooMuch = this.cashTotals.loadedCents + amountCents > Number.MAX_SAFE_INTEGER;
    if (amountCents === 0 || isTooMuch) return context.reject(RejectionCode.BadAmount, amountCents);
    const cashCents = (this.cash.get(atmId) ?? 0) + amountCents;
    this.cash.set(atmId, cashCents);
    this.cashTotals.loadedCents += amountCents;
    new encoders.CashLoaded().reply(context).set({ cashCents });
  }

  onWithdraw({ atmId, accountId, amountCents }: Decoder<"Withdraw">, context: Context): void {
    const cashCents = this.cash.get(atmId);
    if (amountCents === 0) return context.reject(RejectionCode.BadAmount, 0);
    if (cashCents === undefined) return context.reject(RejectionCode.UnknownAtm, atmId);
    if (cashCents < amountCents) return context.reject(RejectionCode.NotEnoughCash, cashCents);
    const withdrawalId = context.nextId();
    this.withdrawals.set(withdrawalId, {
      withdrawalId,
      atmId,
      amountCents,
      state: State.Authorising,
      code: 0,
    });
    this.cash.set(atmId, cashCents - amountCents); // Reserved first, so that the cash is there when the account agrees.
    this.account.hold(context, withdrawalId).set({ accountId, amountCents });
    new encoders.Authorisation().schedule(context, context.now + AUTHORISATION_US, withdrawalId);
    new encoders.WithdrawalBegun().reply(context).set({ withdrawalId });
  }

  onAuthorisation({ key: withdrawalId }: Decoder<"Authorisation">, context: Context): void {
    this.giveUp(withdrawalId, State.TimedOut, context);
  }

  onHoldOutcome(
    outcome: AccountDecoder<"Held"> | AccountDecoder<"Rejected"> | OutcomeUnknown,
    withdrawalId: number,
    context: Context,
  ): void {
    const withdrawal = this.withdrawals.get(withdrawalId)!;
    const isLate = withdrawal.state === State.TimedOut;
    new encoders.Authorisation().cancel(context, withdrawalId);
    switch (outcome.template) {
      case "Held":
        if (isLate) {
          withdrawal.state = State.Reversing;
          this.account.release(context, withdrawalId).set({ holdId: outcome.holdId });
          return;
        }
        withdrawal.state = State.Settling;
        this.cashTotals.dispensedCents += withdrawal.amountCents; // A real machine counts out the notes here.
        this.account.settle(context, withdrawalId).set({ holdId: outcome.holdId });
        return;
      case "Rejected":
        withdrawal.code = outcome.code;
        if (isLate) withdrawal.state = State.Lapsed;
        else this.giveUp(withdrawalId, State.Refused, context);
        return;
      case "OutcomeUnknown":
        if (isLate) withdrawal.state = State.Disputed;
        else this.giveUp(withdrawalId, State.Disputed, context);
    }
  }

  onSettleOutcome(
    outcome: AccountDecoder<"Settled"> | AccountDecoder<"Rejected"> | OutcomeUnknown,
    withdrawalId: number,
    context: Context,
  ): void {
    this.end(withdrawalId, outcome.template === "Settled" ? State.Done : State.Disputed, context);
  }

  onReleaseOutcome(
    outcome: AccountDecoder<"Released"> | AccountDecoder<"Rejected"> | OutcomeUnknown,
    withdrawalId: number,
  ): void {
    const withdrawal = this.withdrawals.get(withdrawalId)!;
    withdrawal.state = outcome.template === "Released" ? State.Reversed : State.Disputed;
  }

  onWithdrawal({ withdrawalId }: Decoder<"Withdrawal">, context: Context): void {
    const withdrawal = this.withdrawals.get(withdrawalId);
    if (withdrawal === undefined) return context.reject(RejectionCode.UnknownWithdrawal, withdrawalId);
    const { state, amountCents, code } = withdrawal;
    new encoders.WithdrawalState().reply(context).set({ state, amountCents, code });
  }

  onTotals(_query: Decoder<"Totals">, context: Context): void {
    const counts = new Map<State, number>();
    for (const { state } of this.withdrawals.values()) counts.set(state, (counts.get(state) ?? 0) + 1);
    const count = (...states: State[]): number =>
      states.reduce((sum, state) => sum + (counts.get(state) ?? 0), 0);
    new encoders.CashTotals().reply(context).set({
      loadedCents: this.cashTotals.loadedCents,
      cashCents: [...this.cash.values()].reduce((sum, cents) => sum + cents, 0),
      dispensedCents: this.cashTotals.dispensedCents,
      openCount: count(State.Authorising, State.Settling, State.TimedOut, State.Reversing),
      doneCount: count(State.Done),
      refusedCount: count(State.Refused),
      timedOutCount: count(State.TimedOut, State.Reversing, State.Reversed, State.Lapsed),
      reversedCount: count(State.Reversed),
      disputedCount: count(State.Disputed),
    });
  }

  /** Checks that all cash is in a machine, reserved for a withdrawal, or dispensed. */
  violations(): readonly string[] {
    let cents = this.cashTotals.dispensedCents;
    for (const cashCents of this.cash.values()) cents += cashCents;
    for (const { state, amountCents } of this.withdrawals.values()) {
      if (state === State.Authorising) cents += amountCents;
    }
    return cents === this.cashTotals.loadedCents
      ? []
      : [`${this.cashTotals.loadedCents} cents were loaded, ${cents} are there`];
  }

  takeSnapshot(writer: StateWriter, version: number): void {
    totals.write(writer, version, [this.cashTotals]);
    const cash = Array.from(this.cash, ([atmId, cashCents]) => ({ atmId, cashCents }));
    machines.write(writer, version, cash);
    withdrawals.write(writer, version, this.withdrawals.values());
  }

  loadSnapshot(reader: StateReader, version: number): void {
    [this.cashTotals] = totals.read(reader, version);
    for (const { atmId, cashCents } of machines.read(reader, version)) this.cash.set(atmId, cashCents);
    for (const one of withdrawals.read(reader, version)) this.withdrawals.set(one.withdrawalId, one);
  }

  /** Ends a withdrawal and returns its reserved cash to the machine. */
  private giveUp(withdrawalId: number, state: State, context: Context): void {
    const { atmId, amountCents } = this.withdrawals.get(withdrawalId)!;
    this.cash.set(atmId, this.cash.get(atmId)! + amountCents);
    this.end(withdrawalId, state, context);
  }

  private end(withdrawalId: number, state: State, context: Context): void {
    const withdrawal = this.withdrawals.get(withdrawalId)!;
    const isDispensed = withdrawal.state === State.Settling;
    withdrawal.state = state;
    const dispensedCents = isDispensed ? withdrawal.amountCents : 0;
    new encoders.WithdrawalEnded()
      .publish(context)
      .set({ atmId: withdrawal.atmId, withdrawalId, state, dispensedCents });
  }
}
