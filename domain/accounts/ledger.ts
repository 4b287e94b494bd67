import { type ArrayCopier, Role, type StateReader, type StateWriter } from "../contract/context.ts";
import { bytesOf, floatsOf, heap, type Memory, signed, unsigned } from "../contract/memory.ts";
import { key, number, type StateOf, StoredEntity, text } from "../contract/services/state/stored-entity.ts";
import { AMOUNT_MAX, type Accounts, AccountsRejection, EXTERNAL_ACCOUNT } from "./accounts.ts";
import { invariant } from "../contract/values/invariant.ts";
import { NumberList } from "./number-list.ts";
import { ASSETS_MAX, OwedMoney } from "./owed-money.ts";

export { ASSETS_MAX } from "./owed-money.ts";

/** Number of accounts that the first arrays have room for. */
const CAPACITY = 64;
/** Smallest number of rows of balances, as a power of two. */
const ROW_BITS_MIN = 6;
const SUSPENDED = 1;
/** Flag of an id that a restore has skipped: there is no such account. */
const SKIPPED = 2;

// V8 folds a module's own constants into its code, but loads exported and imported ones each time.
const amountMax: number = AMOUNT_MAX;
const externalAccount: number = EXTERNAL_ACCOUNT;
const operatorRole: number = Role.Operator;
const { AmountOutOfRange, InsufficientFunds, InsufficientHold, NotOwner, UnknownAccount, UnknownAsset } =
  AccountsRejection;

/** Asset. Amounts are integers; `decimals` places the decimal point for display. */
const assetFields = { code: text, decimals: number };
export type Asset = StateOf<typeof assetFields>;
const storedAssets = new StoredEntity("asset", { assetId: key, ...assetFields });

export interface LedgerCopy {
  readonly assets: readonly (Asset | undefined)[];
  readonly owners: Uint32Array;
  readonly flags: Uint8Array;
  readonly rows: Uint32Array;
  readonly rowBits: number;
  readonly balances: Float64Array;
}

/**
 * Accounts in the memory of this process. Each account with money has a row in the table of each asset. The
 * row has the free and the held balance side by side, at (asset << rowBits | row) * 2. All accounts without
 * money share row 0, which has only zeros. The balances of one asset lie together, so that those of a common
 * currency stay in the cache.
 *
 * When no row is free, the ledger lays out the rows anew (rare) and takes the rows of empty accounts back. So
 * memory follows the number of accounts with money.
 *
 * Invariants (`violations` checks them): the balances of each asset sum to zero, only the external account's
 * balance is negative, and the external account holds nothing.
 */
export class Ledger implements Accounts {
  readonly owed: OwedMoney = new OwedMoney();
  /** True if another partition opens the accounts, and this ledger copies them. */
  isCopy = false;
  /** Assets by id; ids begin at 1. */
  private readonly assets: (Asset | undefined)[] = [undefined];
  /** Owning principal of each account. The arrays of flags and rows have the same index. */
  private readonly owners = new NumberList();
  private flags: Uint8Array = new Uint8Array(CAPACITY);
  private rows: Uint32Array;
  private balances: Float64Array;
  private counters: Int32Array;
  private rowsUsed = 1;
  private ownMemory: Memory = heap;

  constructor() {
    this.rows = new Uint32Array(CAPACITY);
    this.balances = new Float64Array(4 << (ROW_BITS_MIN + 1));
    this.counters = new Int32Array(2);
    this.rowBits = ROW_BITS_MIN;
    this.giveRow(this.openAccount(0)); // The external account always has a row.
  }

  get memory(): Memory {
    return this.ownMemory;
  }

  /** Moves the accounts to memory in which a compiled service can read and change them itself. */
  moveTo(memory: Memory): void {
    const { balances, counters, flags, rows } = this;
    this.ownMemory = memory;
    this.owners.moveTo(memory, "owners");
    this.flags = bytesOf(memory.ints(flags.length >> 2, "accountFlags", signed(flags)));
    this.rows = unsigned(memory.ints(rows.length, "rows", signed(rows)));
    this.balances = floatsOf(memory.ints(2 * balances.length, "balances", signed(balances)));
    this.counters = memory.ints(2, "ledger", counters);
  }

  private get rowBits(): number {
    return this.counters[0];
  }
  private set rowBits(bits: number) {
    this.counters[0] = bits;
  }

  /** Number of accounts, including the external one. All account ids are below it. */
  get accountsCount(): number {
    return this.owners.count;
  }

  /** Number of assets, including the unused id 0. All asset ids are below it. */
  get assetsCount(): number {
    return this.assets.length;
  }

  hold(accountId: number, assetId: number, amount: number): number {
    const at = this.indexOf(accountId, assetId);
    if (at < 0) return -at;
    if (!(amount >= 0 && amount <= amountMax)) return AmountOutOfRange;
    const balances = this.balances;
    if (balances[at] < amount) return InsufficientFunds;
    balances[at] -= amount;
    balances[at + 1] += amount;
    return 0;
  }

  release(accountId: number, assetId: number, amount: number): number {
    const at = this.indexOf(accountId, assetId);
    if (at < 0) return -at;
    if (!(amount >= 0 && amount <= amountMax)) return AmountOutOfRange;
    const balances = this.balances;
    if (balances[at + 1] < amount) return InsufficientHold;
    balances[at + 1] -= amount;
    balances[at] += amount;
    return 0;
  }

  settle(fromAccountId: number, toAccountId: number, assetId: number, amount: number): number {
    const from = this.indexOf(fromAccountId, assetId);
    if (from < 0) return -from;
    const to = this.indexOf(toAccountId, assetId);
    if (to < 0) return -to;
    if (!(amount >= 0 && amount <= amountMax)) return AmountOutOfRange;
    const balances = this.balances;
    if (balances[from + 1] < amount) return InsufficientHold;
    if (this.isRowMissing(to, amount)) {
      this.giveRow(toAccountId);
      return this.settle(fromAccountId, toAccountId, assetId, amount);
    }
    balances[from + 1] -= amount;
    balances[to] += amount;
    return 0;
  }

  transfer(fromAccountId: number, toAccountId: number, assetId: number, amount: number): number {
    const from = this.indexOf(fromAccountId, assetId);
    if (from < 0) return -from;
    const to = this.indexOf(toAccountId, assetId);
    if (to < 0) return -to;
    if (!(amount >= 0 && amount <= amountMax)) return AmountOutOfRange;
    const balances = this.balances;
    if (fromAccountId === externalAccount) {
      // This check bounds the total of the asset, so no other balance needs a bound.
      if (balances[from] - amount < -amountMax) return AmountOutOfRange;
    } else if (balances[from] < amount) return InsufficientFunds;
    if (this.isRowMissing(to, amount)) {
      this.giveRow(toAccountId);
      return this.transfer(fromAccountId, toAccountId, assetId, amount);
    }
    balances[from] -= amount;
    balances[to] += amount;
    return 0;
  }

  freeOf(accountId: number, assetId: number): number {
    const at = this.indexOf(accountId, assetId);
    return at < 0 ? 0 : this.balances[at];
  }

  heldOf(accountId: number, assetId: number): number {
    const at = this.indexOf(accountId, assetId);
    return at < 0 ? 0 : this.balances[at + 1];
  }

  hasAccount(accountId: number): boolean {
    return accountId > 0 && accountId < this.owners.count && (this.flags[accountId] & SKIPPED) === 0;
  }

  hasAsset(assetId: number): boolean {
    return assetId > 0 && assetId < this.assets.length;
  }

  ownerOf(accountId: number): number {
    return this.hasAccount(accountId) ? this.owners.at(accountId) : 0;
  }

  isSuspended(accountId: number): boolean {
    return this.hasAccount(accountId) && (this.flags[accountId] & SUSPENDED) !== 0;
  }

  authorize(accountId: number, principalId: number, roles: number): number {
    if (!this.hasAccount(accountId)) return UnknownAccount;
    if (this.owners.at(accountId) === principalId || (roles & operatorRole) !== 0) return 0;
    return NotOwner;
  }

  /** Lists the accounts of a principal in the order of their ids. */
  accountsOf(ownerPrincipalId: number): number[] {
    const accountIds: number[] = [];
    let accountId = this.owners.lastIndexOf(ownerPrincipalId);
    for (; accountId > 0; accountId = this.owners.lastIndexOf(ownerPrincipalId, accountId)) {
      if (this.hasAccount(accountId)) accountIds.push(accountId);
    }
    return accountIds.reverse();
  }

  /** Opens an account. @returns its id */
  openAccount(ownerPrincipalId: number): number {
    const accountId = this.owners.push(ownerPrincipalId);
    const { flags, rows } = this;
    if (accountId === rows.length) {
      this.flags = bytesOf(this.memory.ints(accountId >> 1, "accountFlags", signed(flags)));
      this.rows = unsigned(this.memory.ints(2 * accountId, "rows", signed(rows)));
    }
    return accountId;
  }

  /** Leaves the next ids without accounts for good. */
  skipAccounts(count: number): void {
    for (let left = count; left > 0; left--) {
      const accountId = this.openAccount(0); // It may replace the array of flags.
      this.flags[accountId] = SKIPPED;
    }
  }

  setSuspended(accountId: number, suspended: boolean): void {
    if (suspended) this.flags[accountId] |= SUSPENDED;
    else this.flags[accountId] &= ~SUSPENDED;
  }

  /** Adds an asset. @returns its id */
  createAsset(asset: Asset): number {
    if (this.assets.length << (this.rowBits + 1) === this.balances.length) this.addTables();
    return this.assets.push(asset) - 1;
  }

  assetAt(assetId: number): Asset {
    const asset = this.assets[assetId];
    invariant(asset !== undefined);
    return asset;
  }

  /** Finds the asset with this code. @returns its id, or 0 */
  assetOf(code: string): number {
    const found = this.assets.findIndex((asset) => asset?.code === code);
    return found < 0 ? 0 : found;
  }

  /** Lists the broken invariants; for tests. Cold path. */
  violations(): string[] {
    const found: string[] = [];
    for (let assetId = 1; assetId < this.assets.length; assetId++) {
      let sum = this.freeOf(externalAccount, assetId); // Begins with the negative balance, so that partial sums stay exact.
      if (this.heldOf(externalAccount, assetId) !== 0) {
        found.push(`asset ${assetId}: external money is held`);
      }
      for (let accountId = 1; accountId < this.accountsCount; accountId++) {
        const free = this.freeOf(accountId, assetId);
        const held = this.heldOf(accountId, assetId);
        if (!isBalance(free)) found.push(`account ${accountId}: ${free} free of asset ${assetId}`);
        if (!isBalance(held)) found.push(`account ${accountId}: ${held} held of asset ${assetId}`);
        sum += free + held;
      }
      if (sum !== 0) found.push(`asset ${assetId}: balances sum to ${sum}, not to 0`);
    }
    return found;
  }

  takeSnapshot(writer: StateWriter, version: number): void {
    const { only } = writer;
    if (only?.kind === "account") return this.writeOne(only.id, writer);
    const assets = this.assets.flatMap((asset, assetId) =>
      asset === undefined ? [] : [{ assetId, ...asset }],
    );
    storedAssets.write(writer, version, assets);
    const { accountsCount } = this;
    for (let accountId = 1; accountId < accountsCount; accountId++) this.writeAccount(accountId, writer);
    for (let accountId = 0; accountId < accountsCount; accountId++) this.writeBalances(accountId, writer);
  }

  /** Writes one account to a snapshot. */
  private writeOne(accountId: number, writer: StateWriter): void {
    if (accountId >= this.accountsCount) return;
    if (accountId > 0) this.writeAccount(accountId, writer);
    this.writeBalances(accountId, writer);
  }

  private writeAccount(accountId: number, writer: StateWriter): void {
    writer.entity("account", accountId);
    writer.number("ownerPrincipalId", this.owners.at(accountId));
    writer.number("flags", this.flags[accountId]);
  }

  private writeBalances(accountId: number, writer: StateWriter): void {
    if (this.rows[accountId] === 0) return;
    for (let assetId = 1; assetId < this.assets.length; assetId++) {
      const at = this.indexOf(accountId, assetId);
      if (this.balances[at] === 0 && this.balances[at + 1] === 0) continue;
      writer.entity("balance", accountId * ASSETS_MAX + assetId);
      writer.number("free", this.balances[at]);
      writer.number("held", this.balances[at + 1]);
    }
  }

  loadSnapshot(reader: StateReader, version: number): void {
    for (const { code, decimals } of storedAssets.read(reader, version)) this.createAsset({ code, decimals });
    while (reader.entity("account") !== undefined) {
      const accountId = this.openAccount(reader.number("ownerPrincipalId"));
      this.flags[accountId] = reader.number("flags");
    }
    for (let key = reader.entity("balance"); key !== undefined; key = reader.entity("balance")) {
      const accountId = Math.floor(key / ASSETS_MAX);
      invariant(accountId < this.accountsCount);
      if (this.rows[accountId] === 0) this.giveRow(accountId);
      const at = this.indexOf(accountId, key % ASSETS_MAX);
      this.balances[at] = reader.number("free");
      this.balances[at + 1] = reader.number("held");
    }
  }

  copyState(copy: ArrayCopier): LedgerCopy {
    const { assets, rowBits, owners, flags, rows, balances, accountsCount } = this;
    return {
      assets: [...assets],
      owners: owners.copyState(copy),
      flags: copy(flags, accountsCount),
      rows: copy(rows, accountsCount),
      rowBits,
      balances: copy(balances, assets.length << (rowBits + 1)),
    };
  }

  /** Takes over a copied state, so that a new ledger can write its snapshot. Cold path. */
  adoptState({ assets, owners, ...fields }: LedgerCopy): void {
    this.assets.splice(0, Infinity, ...assets);
    this.owners.adoptState(owners);
    Object.assign(this, fields);
  }

  /**
   * Finds the index of the free balance; the held one follows it. @returns the index, or minus the rejection
   */
  private indexOf(accountId: number, assetId: number): number {
    if (!(accountId >= 0 && accountId < this.owners.count)) return -UnknownAccount;
    if (!(assetId > 0 && assetId < this.assets.length)) return -UnknownAsset;
    return ((assetId << this.rowBits) | this.rows[accountId]) << 1;
  }

  /** True if the account needs a row of its own to receive the amount. */
  private isRowMissing(index: number, amount: number): boolean {
    return amount > 0 && ((index >> 1) & ((1 << this.rowBits) - 1)) === 0;
  }

  /** Assigns a row to an account without one. */
  giveRow(accountId: number): void {
    if (this.rowsUsed === 1 << this.rowBits) this.arrangeRows();
    this.rows[accountId] = this.rowsUsed++;
  }

  /** Doubles the room for assets. */
  private addTables(): void {
    this.balances = floatsOf(this.memory.ints(4 * this.balances.length, "balances", signed(this.balances)));
  }

  /** Lays out the rows anew, so that at most half of them are in use. Only accounts with money keep a row. */
  private arrangeRows(): void {
    const { rows, balances, accountsCount, rowBits } = this;
    const kept: number[] = [0];
    for (let accountId = 0; accountId < accountsCount; accountId++) {
      if (rows[accountId] === 0) continue;
      const isKept = accountId === externalAccount || !this.isEmpty(rows[accountId]);
      rows[accountId] = isKept ? kept.push(rows[accountId]) - 1 : 0;
    }
    this.rowBits = ROW_BITS_MIN;
    while (1 << this.rowBits < 2 * kept.length) this.rowBits++;
    const tables = balances.length >> (rowBits + 1);
    const arranged = floatsOf(this.memory.ints(tables << (this.rowBits + 2), "balances"));
    for (let asset = 0; asset < tables; asset++) {
      for (let row = 1; row < kept.length; row++) {
        const from = ((asset << rowBits) | kept[row]) << 1;
        const to = ((asset << this.rowBits) | row) << 1;
        arranged[to] = balances[from];
        arranged[to + 1] = balances[from + 1];
      }
    }
    this.balances = arranged;
    this.rowsUsed = kept.length;
  }

  private isEmpty(row: number): boolean {
    const { balances, rowBits } = this;
    for (let at = row << 1; at < balances.length; at += 2 << rowBits) {
      if (balances[at] !== 0 || balances[at + 1] !== 0) return false;
    }
    return true;
  }
}

function isBalance(amount: number): boolean {
  return Number.isSafeInteger(amount) && amount >= 0;
}
