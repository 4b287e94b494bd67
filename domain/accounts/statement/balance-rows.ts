import type { History, Table } from "../../contract/projection.ts";
import { assetsMax } from "../accounts-limits.ts";
import { AccountRecords, RecordList } from "./account-records.ts";

/** Row with all assets of an account. Busy accounts change many assets between two commits. */
export interface BalanceRow {
  /** True if the account has nothing of assets that are not listed; false if earlier changes are unknown. */
  readonly isWhole: boolean;
  readonly assetIds: number[];
  /** Free and held amount of each asset together. */
  readonly totals: number[];
  /** Change that arrived before its counterpart; see `add`. */
  readonly early?: { readonly assetId: number; readonly change: number };
  /** Statement lines since the account's last block: see `AssetLines`. */
  readonly lineCount?: number;
}

/** Account whose balances are in memory. */
class OpenAccount extends RecordList {
  isWhole: boolean;
  early: BalanceRow["early"];
  lineCount: number;
  /** Number of records at which zeros are dropped next. */
  recordsMax = RECORDS_KEPT;

  constructor(accountId: number, { isWhole, early, lineCount = 0 }: BalanceRow) {
    super(accountId);
    this.isWhole = isWhole;
    this.early = early;
    this.lineCount = lineCount;
  }
}

/** Numbers of a record: asset id and total. */
const WIDTH = 2;
/** Records of an account from which zeros are dropped, so that its row does not list every asset that it ever had. */
const RECORDS_KEPT = 256;

/** Balances of accounts, as far as the events show them. Hot path of the history's thread. */
export class BalanceRows {
  private readonly table: Table<BalanceRow>;
  private readonly records = new AccountRecords<OpenAccount>(WIDTH, (accountId) => this.open(accountId));

  constructor(private readonly history: History) {
    this.table = history.table("statement-balances");
  }

  /**
   * Enters a change. If an account trades with itself, the events of the two sides arrive in either order: in
   * between, its balance may exceed the maximum or fall below zero. Both changes are then entered together.
   *
   * @returns the balance after the change; undefined between two such changes, and if earlier changes are
   * unknown
   */
  add(accountId: number, assetId: number, change: number): number | undefined {
    const account = this.records.of(accountId);
    const at = this.records.find(account, assetId);
    if (at < 0 && !account.isWhole) return undefined;
    const before = at < 0 ? 0 : this.records.numbers[at + 1]!;
    const { early } = account;
    const sum = early !== undefined && early.assetId === assetId ? early.change + change : change;
    // Both sides of the comparisons are exact.
    if (sum > Number.MAX_SAFE_INTEGER - before || sum < -before) {
      account.early = { assetId, change: sum };
      this.records.noteChange(account);
      return undefined;
    }
    this.enter(account, at, assetId, before + sum);
    return before + sum;
  }

  set(accountId: number, assetId: number, total: number): void {
    const account = this.records.of(accountId);
    this.enter(account, this.records.find(account, assetId), assetId, total);
  }

  /** Counts a statement line. It is part of the row, so that every node ends its blocks alike. @returns the lines before it */
  countLine(accountId: number): number {
    const account = this.records.of(accountId);
    this.records.noteChange(account);
    return account.lineCount++;
  }

  /** Makes the line that was counted last the first of a block. */
  beginBlock(accountId: number): void {
    this.records.of(accountId).lineCount = 1;
  }

  /** Forgets the balances of an account after a change of unknown amount or asset. */
  forget(accountId: number): void {
    const account = this.records.of(accountId);
    account.isWhole = false;
    this.records.clear(account);
    account.early = undefined;
    this.records.noteChange(account);
  }

  /** Returns an account's present balances. */
  rowOf(accountId: number): BalanceRow {
    return this.makeRow(this.records.of(accountId));
  }

  /** Lists the accounts that have a row, by id. For queries only. */
  accountsAfter(accountId: number, countMax: number): number[] {
    const accountIds: number[] = [];
    for (const { key } of this.table.range({ from: [accountId + 1], to: [Number.MAX_SAFE_INTEGER] })) {
      if (accountIds.push(key[0] as number) === countMax) break;
    }
    return accountIds;
  }

  /** Makes the rows of the changed accounts. */
  writeRows(): void {
    this.records.writeRows((account) => this.table.set([account.accountId], this.makeRow(account)));
  }

  private makeRow(account: OpenAccount): BalanceRow {
    const { records } = this;
    const { isWhole, ids, early, lineCount } = account;
    const totals: number[] = [];
    for (const assetId of ids) totals.push(records.numbers[records.find(account, assetId) + 1]!);
    const row = { isWhole, assetIds: ids.slice(), totals, lineCount };
    return early === undefined ? row : { ...row, early };
  }

  private enter(account: OpenAccount, at: number, assetId: number, total: number): void {
    const { records } = this;
    if (at < 0 && account.ids.length >= account.recordsMax) this.dropZeros(account);
    const place = at >= 0 ? at : records.append(account, assetId);
    records.numbers[place + 1] = total;
    if (account.early?.assetId === assetId) account.early = undefined;
    records.noteChange(account);
  }

  private dropZeros(account: OpenAccount): void {
    const { records } = this;
    const { assetIds, totals } = this.makeRow(account);
    records.clear(account);
    for (const [place, assetId] of assetIds.entries()) {
      if (totals[place] === 0) continue;
      const at = records.append(account, assetId);
      records.numbers[at + 1] = totals[place]!;
    }
    // `ClosingBalances` has room for `assetsMax` of them.
    account.recordsMax = Math.min(assetsMax, RECORDS_KEPT + 2 * account.ids.length);
  }

  /** Reads an account's row into the memory. */
  private open(accountId: number): OpenAccount {
    // An account without a row has no balance, if the history is complete.
    const row = this.table.get([accountId]) ?? {
      isWhole: this.history.completeSinceUs === 0,
      assetIds: [],
      totals: [],
    };
    const account = new OpenAccount(accountId, row);
    for (const [place, assetId] of row.assetIds.entries()) {
      const at = this.records.append(account, assetId);
      this.records.numbers[at + 1] = row.totals[place]!;
    }
    return account;
  }
}
