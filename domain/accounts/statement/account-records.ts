import { IdMap } from "../../contract/values/id-map.ts";

const INITIAL_RECORDS = 4_096;
const ACCOUNT_SLOTS_MIN = 4;
/** Share of an account's slots that may be taken. */
const LOAD_MAX = 0.8;
/** Id in a slot without a record. */
const FREE = -1;
/** Size after which the memory is given up at the next commit: 64 MiB. */
const NUMBERS_MAX = 8_388_608;

/** Records of one account: a hash table by id in the memory of `AccountRecords`. */
export class RecordList {
  /** Index of the first slot. */
  begin = 0;
  /** Number of slots: 0 or a power of two. */
  slots = 0;
  /** True if the account's row lacks a change. */
  isChanged = false;
  /** Ids in the order in which their records were added, which is that of the row. */
  ids: number[] = [];

  constructor(readonly accountId: number) {}
}

/**
 * Records that accounts have by an id, such as the balance of each asset: the id, then further numbers. All accounts
 * share one memory, and a change mostly touches one place of it; rows are made of it before each commit. Hot path of
 * the history's thread.
 */
export class AccountRecords<List extends RecordList> {
  numbers: Float64Array;
  private used = 0;
  private lists = new IdMap<List>();
  private readonly changed: List[] = [];

  /**
   * @param width numbers in a record, with its id
   * @param read makes an account's list from its row, with `append`
   */
  constructor(
    private readonly width: number,
    private readonly read: (accountId: number) => List,
  ) {
    this.numbers = new Float64Array(width * INITIAL_RECORDS);
  }

  of(accountId: number): List {
    return this.lists.get(accountId) ?? this.open(accountId);
  }

  /** @returns the index of the record with this id; -1 if the account has none */
  find(list: List, id: number): number {
    if (list.slots === 0) return -1;
    const at = this.slotOf(list.begin, list.slots, id);
    return this.numbers[at] === FREE ? -1 : at;
  }

  /** Adds a record with zeros behind its id. It may move the account's other records. @returns its index */
  append(list: List, id: number): number {
    if (list.ids.length + 1 > LOAD_MAX * list.slots) this.grow(list);
    const at = this.slotOf(list.begin, list.slots, id);
    this.numbers.fill(0, at, at + this.width);
    this.numbers[at] = id;
    list.ids.push(id);
    return at;
  }

  /** Removes all records of an account. */
  clear(list: List): void {
    this.numbers.fill(FREE, list.begin, list.begin + this.width * list.slots);
    list.ids = [];
  }

  /** Marks an account whose row has to be written. */
  noteChange(list: List): void {
    if (list.isChanged) return;
    list.isChanged = true;
    this.changed.push(list);
  }

  /** Passes on the accounts that have changed since the last call. */
  writeRows(write: (list: List) => void): void {
    for (const list of this.changed) {
      write(list);
      list.isChanged = false;
    }
    this.changed.length = 0;
    if (this.used <= NUMBERS_MAX) return;
    this.lists = new IdMap();
    this.used = 0;
  }

  private open(accountId: number): List {
    const list = this.read(accountId);
    this.lists.set(accountId, list);
    return list;
  }

  /** Finds the slot that has an id, or else a free one for it. Services count their ids, so an id is its own hash. */
  private slotOf(begin: number, slots: number, id: number): number {
    const { numbers, width } = this;
    for (let slot = id | 0, step = 1; ; slot += step++) {
      const at = begin + width * (slot & (slots - 1));
      if (numbers[at] === id || numbers[at] === FREE) return at;
    }
  }

  /** Moves an account's records to twice as many slots behind all others. */
  private grow(list: List): void {
    const { width } = this;
    const slots = Math.max(ACCOUNT_SLOTS_MIN, 2 * list.slots);
    const begin = this.used;
    this.used += width * slots;
    if (this.used > this.numbers.length) {
      const larger = new Float64Array(Math.max(2 * this.numbers.length, this.used));
      larger.set(this.numbers);
      this.numbers = larger;
    }
    this.numbers.fill(FREE, begin, this.used);
    for (const id of list.ids) {
      const from = this.slotOf(list.begin, list.slots, id);
      this.numbers.copyWithin(this.slotOf(begin, slots, id), from, from + width);
    }
    list.begin = begin;
    list.slots = slots;
  }
}
