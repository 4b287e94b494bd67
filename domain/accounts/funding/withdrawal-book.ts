import type { Bound, StateReader, StateWriter } from "../../contract/context.ts";
import {
  flag,
  key,
  number,
  oneOf,
  storedAs,
  StoredEntity,
  type StoredIn,
  text,
} from "../../contract/services/state/stored-entity.ts";
import { type FundingLimits, fundingLimits } from "../accounts-limits.ts";
import { WithdrawalStatus } from "../accounts-messages.ts";
import { FUNDING } from "../accounts-versions.ts";
import { WITHDRAWALS_OF_ACCOUNT_MAX } from "./funding-definitions.ts";

const stored = new StoredEntity("withdrawal", {
  withdrawalId: key,
  accountId: number,
  assetId: number,
  amount: number,
  status: oneOf<WithdrawalStatus>(),
  requestedBy: number,
  requestedAtUs: number,
  /** True if no effect will pay it: staff do, or an operator has abandoned the effect. */
  isManual: storedAs("isAbandoned", flag),
  destination: text,
  note: text,
});
export type Withdrawal = Readonly<StoredIn<typeof stored>>;

export const OPEN_OF_ACCOUNT_MAX = 20;

/** True while the withdrawal's money is held. */
export const isOpen = ({ status }: Withdrawal): boolean =>
  status === WithdrawalStatus.AwaitingApproval ||
  status === WithdrawalStatus.Paying ||
  status === WithdrawalStatus.Unknown;

/** Keeps all open withdrawals and the newest ended ones, in the order of their ids. */
export class WithdrawalBook {
  private readonly byId = new Map<number, Withdrawal>();
  private readonly idsByAccount = new Map<number, Set<number>>();
  private openCount = 0;

  constructor(private readonly limits: FundingLimits = fundingLimits) {}

  get bound(): Bound {
    return { name: "open withdrawals", count: this.openCount, max: this.limits.openWithdrawalsMax };
  }

  get(withdrawalId: number): Withdrawal | undefined {
    return this.byId.get(withdrawalId);
  }

  all(): Withdrawal[] {
    return [...this.byId.values()];
  }

  ofAccount(accountId: number): Withdrawal[] {
    return Array.from(this.idsByAccount.get(accountId) ?? [], (id) => this.byId.get(id)!);
  }

  /** @returns the limit that another withdrawal of the account would exceed; 0 if there is room */
  limitReachedBy(accountId: number): number {
    const { openWithdrawalsMax } = this.limits;
    if (this.openCount >= openWithdrawalsMax) return openWithdrawalsMax;
    return this.ofAccount(accountId).filter(isOpen).length >= OPEN_OF_ACCOUNT_MAX ? OPEN_OF_ACCOUNT_MAX : 0;
  }

  /** Forgets the oldest ended withdrawal where there would be too many with one more of this account. */
  makeRoom(accountId: number): void {
    const own = this.ofAccount(accountId);
    if (own.length >= WITHDRAWALS_OF_ACCOUNT_MAX) this.forgetOne(own);
    else if (this.byId.size >= this.limits.withdrawalsMax) this.forgetOne(this.byId.values());
  }

  /** Adds a withdrawal, or replaces it with its next state. */
  set(withdrawal: Withdrawal): void {
    const { withdrawalId, accountId } = withdrawal;
    const before = this.byId.get(withdrawalId);
    this.openCount += Number(isOpen(withdrawal)) - Number(before !== undefined && isOpen(before));
    this.byId.set(withdrawalId, withdrawal);
    this.idsByAccount.set(
      accountId,
      (this.idsByAccount.get(accountId) ?? new Set<number>()).add(withdrawalId),
    );
  }

  write(writer: StateWriter): void {
    stored.write(writer, FUNDING, this.byId.values());
  }

  read(reader: StateReader): void {
    for (const withdrawal of stored.read(reader, FUNDING)) this.set(withdrawal);
  }

  private forgetOne(among: Iterable<Withdrawal>): void {
    for (const withdrawal of among) {
      if (isOpen(withdrawal)) continue;
      const { withdrawalId, accountId } = withdrawal;
      const ids = this.idsByAccount.get(accountId)!;
      this.byId.delete(withdrawalId);
      ids.delete(withdrawalId);
      if (ids.size === 0) this.idsByAccount.delete(accountId);
      return;
    }
  }
}
