import { balanceKey } from "./balances/balance-key.ts";

/** Factor at which `OwedMoney.all` splits a key. */
export const ASSETS_MAX = 256;

interface Owed {
  readonly accountId: number;
  readonly assetId: number;
  readonly amount: number;
}

/**
 * Money on accounts that services paid back to customers, such as refunds of tickets. Clerks may pay it out. The
 * service that adds the amounts keeps them in its snapshots.
 */
export class OwedMoney {
  private readonly amounts = new Map<number, number>();

  of(accountId: number, assetId: number): number {
    return this.amounts.get(balanceKey(accountId, assetId)) ?? 0;
  }

  add(accountId: number, assetId: number, amount: number): void {
    this.set(accountId, assetId, this.of(accountId, assetId) + amount);
  }

  /** Notes that money left the account. */
  take(accountId: number, assetId: number, amount: number): void {
    this.set(accountId, assetId, Math.max(0, this.of(accountId, assetId) - amount));
  }

  /** Lists the amounts for a snapshot, as `add` takes them back. The ids are the halves of a `balanceKey`. */
  all(): Owed[] {
    return Array.from(this.amounts, ([key, amount]) => {
      return { accountId: Math.floor(key / ASSETS_MAX), assetId: key % ASSETS_MAX, amount };
    });
  }

  private set(accountId: number, assetId: number, amount: number): void {
    const key = balanceKey(accountId, assetId);
    if (amount === 0) this.amounts.delete(key);
    else this.amounts.set(key, amount);
  }
}
