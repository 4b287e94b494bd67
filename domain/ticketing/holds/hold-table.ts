import type { ArrayCopier } from "../../contract/context.ts";
import {
  copyTable,
  f64,
  i32,
  type TableOf,
  tableOf,
  u8,
} from "../../contract/services/state/stored-columns.ts";
import {
  FieldList,
  flag,
  list,
  number,
  numbers,
  since,
  type StateOf,
  text,
  type Unchanged,
} from "../../contract/services/state/stored-entity.ts";
import { isWithinShare } from "../../contract/values/shares.ts";
import { noSeat, type Show } from "../halls/show.ts";
import { HoldStatus } from "../ticketing-messages.ts";
import { ALLOCATION_DISCOUNTS, COUNTER_TERMS, ORDERS, PRODUCTS, WIDER_STATE } from "../ticketing-versions.ts";
import { type HoldExtras, isEmpty, noExtras } from "../extensions/extension-records.ts";
import { areaPlaces, linePlaces, noSection, type Places, seatPlaces } from "./places.ts";
import { Hold } from "./hold.ts";
import { invariant } from "../../contract/values/invariant.ts";
import { lineFields } from "../products/product.ts";

/** Marks a missing slot: the hold is unknown, or was forgotten after its end. */
export const noSlot = -1;

/** Rare fields of holds, stored outside the columns. */
const noteFields = {
  /** Price type of each seat or place, in their order; the remaining ones have the normal price. */
  priceTypes: numbers("priceType"),
  /** House seats that the office reserved for the hold. The customer may give them up and take them again. */
  houseSeats: numbers("houseSeat"),
  /** Discount of a voucher on the first `discountedCount` seats, in millionths. */
  discountPpm: number,
  discountedCount: number,
  /** Seats with the discount, or the indexes of such lines, if it is not for the first ones. */
  discountedSeats: since(ALLOCATION_DISCOUNTS, numbers("discountedSeat"), []),
  /** First hold of the subscription and number of its holds; 0 without a subscription. */
  subscriptionId: number,
  subscriptionCount: number,
  /** Order of a hold that is reserved or being paid for; 0 for none. */
  orderId: since(ORDERS, number, 0),
  isFeeWaived: since(COUNTER_TERMS, flag, false),
  /** Voucher that a clerk has applied, and of which the hold has one use; empty for none. */
  voucherCode: since(COUNTER_TERMS, text, ""),
  /** Products in the order of their tickets; none for places in the hall. */
  lines: since(PRODUCTS, list("lineCount", lineFields), []),
};
export const storedNote = new FieldList(noteFields);
export type HoldNote = Unchanged<StateOf<typeof noteFields>>;

export const emptyNote: HoldNote = {
  priceTypes: [],
  houseSeats: [],
  discountPpm: 0,
  discountedCount: 0,
  discountedSeats: [],
  subscriptionId: 0,
  subscriptionCount: 0,
  orderId: 0,
  isFeeWaived: false,
  voucherCode: "",
  lines: [],
};

/** Fields of a hold, in the order of snapshots. The note follows. */
export const holdFields = {
  status: u8,
  showId: f64,
  accountId: f64,
  /** Cluster time in microseconds. */
  deadline: f64,
  /** Price of all its seats, in minor units of the show's asset. */
  amount: f64,
  /** Number of seats or places. */
  count: i32,
  /** Index of the general-admission area, or -1. */
  area: i32,
  /** `HoldExtension`. */
  extended: u8,
  /** First ticket of the hold, whose ids are consecutive; 0 unless it was bought. */
  firstTicketId: f64,
  /** 1 if the office placed the hold, which then does not count against the customer's limit. */
  byOffice: since(WIDER_STATE, u8, 0),
  /** Index of the show's price list at the time of the hold. Later lists do not change its price. */
  priceList: since(WIDER_STATE, u8, 0),
};

const allFields = {
  ...holdFields,
  /** Id of the hold in each slot; 0 in an unused slot. */
  id: f64,
  /** First seat of a pending hold; `noSeat` for places of a general-admission area and after the end. */
  firstSeat: i32,
  /** Cluster time from which the account has kept the seats; 0 for holds from before version 2. */
  placedAt: f64,
};

type HoldOwner = "showId" | "accountId";

export type NewHold = Pick<Hold, "showId" | "accountId" | "isByOffice" | "places" | "placedAt" | "priceList">;

export interface HoldsCopy extends TableOf<typeof allFields> {
  readonly lastId: number;
  readonly notes: readonly (readonly [holdId: number, note: HoldNote])[];
}

/**
 * Pending and ended holds in a ring of slots. The hold with id h is in slot h modulo the capacity, so a
 * lookup costs one remainder. The table remembers an ended hold until a newer one needs its slot. It never
 * overwrites a pending hold, but skips the id that would need its slot. Every hold is first pending and ends
 * once: posted (bought), voided (released) or timed out.
 *
 * Rules use `get`, `known`, `add` and the lists, which return views. Slots and columns are for `Hold` and for snapshots.
 *
 * Hot path: the columns are allocated at the start. The table writes nothing to unused slots, so they take no
 * physical memory.
 */
export class HoldTable extends tableOf(allFields) {
  /** Last assigned id. Ids begin at 1 and rise, with gaps. */
  lastId = 0;
  pendingCount = 0;
  /** Slot behind the last one that was ever used. */
  slotsEnd = 0;
  /** Notes of pending holds, by hold id; most holds have none. */
  readonly notes: Map<number, HoldNote> = new Map();

  /** Prices and answers from extensions, by the id of a pending hold. */
  readonly extras: Map<number, HoldExtras> = new Map();

  /** @param capacity a power of two */
  constructor(
    readonly capacity: number,
    private readonly shows: ReadonlyMap<number, Show>,
  ) {
    super(capacity);
  }

  /** Most pending holds. With more of them, the search for a free slot would take too long. */
  get pendingMax(): number {
    return this.capacity * 0.75;
  }

  get isFull(): boolean {
    return this.pendingCount >= this.pendingMax;
  }

  /** True if the account has not used up its share. Its holds are counted only in a table that is nearly full. */
  hasRoomFor(accountId: number): boolean {
    const { pendingCount, pendingMax } = this;
    if (isWithinShare(pendingCount, pendingCount, pendingMax)) return true;
    return isWithinShare(this.pendingOf("accountId", accountId).length, pendingCount, pendingMax);
  }

  /** @returns undefined if the hold is unknown, or was forgotten after its end */
  get(holdId: number): Hold | undefined {
    const slot = this.find(holdId);
    return slot === noSlot ? undefined : new Hold(this, slot);
  }

  /** Returns a hold that must be there, such as that of a held seat. */
  known(holdId: number): Hold {
    const hold = this.get(holdId);
    invariant(hold !== undefined);
    return hold;
  }

  /** Adds a pending hold. The table must not be full. The caller takes the places, and sets the deadline and the amount. */
  add({ showId, accountId, isByOffice, places, placedAt, priceList }: NewHold): Hold {
    const slot = this.begin();
    this.showId[slot] = showId;
    this.accountId[slot] = accountId;
    this.byOffice[slot] = isByOffice ? 1 : 0;
    this.area[slot] = places.area;
    this.count[slot] = places.count;
    this.firstSeat[slot] = places.area === noSection ? places.seats[0] : noSeat;
    this.placedAt[slot] = placedAt;
    this.priceList[slot] = priceList;
    if (places.lines.length > 0) this.changeNote(slot, { lines: places.lines });
    return new Hold(this, slot);
  }

  /** Lists the pending holds of a show or an account, at most `countMax`, in the order of their slots. */
  listPending(owner: HoldOwner, ownerId: number, countMax: number = Infinity): Hold[] {
    return this.pendingOf(owner, ownerId, countMax).map((slot) => new Hold(this, slot));
  }

  /** Lists all pending holds, in the order of their ids. */
  allPending(): Hold[] {
    const pending: Hold[] = [];
    for (let slot = 0; slot < this.slotsEnd; slot++) {
      if (this.status[slot] === HoldStatus.Pending) pending.push(new Hold(this, slot));
    }
    return pending.sort((a, b) => a.id - b.id);
  }

  /** Finds a hold. @returns its slot, or `noSlot` */
  find(holdId: number): number {
    const slot = holdId % this.capacity;
    return holdId > 0 && this.id[slot] === holdId ? slot : noSlot;
  }

  /** @param slot slot of a pending hold; a show with pending holds stays in memory */
  showAt(slot: number): Show {
    return this.shows.get(this.showId[slot])!;
  }

  /** Takes the slot of a new pending hold. The table must not be full. The caller fills in the columns. */
  begin(): number {
    let slot: number;
    do {
      this.lastId++;
      slot = this.lastId % this.capacity;
    } while (this.status[slot] === HoldStatus.Pending);
    this.id[slot] = this.lastId;
    if (slot >= this.slotsEnd) this.slotsEnd = slot + 1;
    this.status[slot] = HoldStatus.Pending;
    this.extended[slot] = 0;
    this.firstTicketId[slot] = 0;
    this.byOffice[slot] = 0;
    this.priceList[slot] = 0;
    this.pendingCount++;
    return slot;
  }

  /** Skips whole turns of the ring until the ids are at least this, so that holds go on in the next slot. */
  skipTo(holdId: number): void {
    if (holdId > this.lastId) {
      this.lastId += Math.ceil((holdId - this.lastId) / this.capacity) * this.capacity;
    }
  }

  /** Ends a pending hold. */
  end(slot: number, status: HoldStatus): void {
    this.status[slot] = status;
    this.firstSeat[slot] = noSeat;
    this.pendingCount--;
    if (this.notes.size > 0) this.notes.delete(this.id[slot]);
    if (this.extras.size > 0) this.extras.delete(this.id[slot]);
  }

  noteOf(slot: number): HoldNote {
    return (this.notes.size === 0 ? undefined : this.notes.get(this.id[slot])) ?? emptyNote;
  }

  changeNote(slot: number, changes: Partial<HoldNote>): void {
    this.notes.set(this.id[slot], { ...this.noteOf(slot), ...changes });
  }

  extrasOf(slot: number): HoldExtras {
    return (this.extras.size === 0 ? undefined : this.extras.get(this.id[slot])) ?? noExtras;
  }

  setExtras(slot: number, extras: HoldExtras): void {
    if (isEmpty(extras)) this.extras.delete(this.id[slot]);
    else this.extras.set(this.id[slot], extras);
  }

  /** Lists the places of a pending hold. */
  placesOf(slot: number): Places {
    if (this.area[slot] !== noSection) {
      const { lines } = this.noteOf(slot);
      return lines.length > 0 ? linePlaces(lines) : areaPlaces(this.area[slot], this.count[slot]);
    }
    const seats = new Int32Array(this.count[slot]);
    this.showAt(slot).listSeats(this.firstSeat[slot], seats);
    return seatPlaces(seats);
  }

  /** Takes the slot of a hold from a snapshot. The caller fills in the columns. */
  restore(holdId: number): number {
    const slot = holdId % this.capacity;
    this.id[slot] = holdId;
    this.slotsEnd = Math.max(this.slotsEnd, slot + 1);
    this.firstSeat[slot] = noSeat;
    return slot;
  }

  copyState(copy: ArrayCopier): HoldsCopy {
    const used = Math.max(1, this.slotsEnd);
    return { ...copyTable(allFields, this, copy, used), lastId: this.lastId, notes: [...this.notes] };
  }

  /** Takes over copied holds, which can then only be read. */
  adoptState({ notes, ...copied }: HoldsCopy): void {
    Object.assign(this, copied);
    this.slotsEnd = copied.id.length;
    for (const [holdId, note] of notes) this.notes.set(holdId, note);
  }

  /** Lists the slots of pending holds of a show or an account, at most `countMax`. */
  pendingOf(column: HoldOwner, value: number, countMax: number = Infinity): number[] {
    const values = this[column];
    const slots: number[] = [];
    for (let slot = values.indexOf(value); slot >= 0; slot = values.indexOf(value, slot + 1)) {
      if (this.status[slot] !== HoldStatus.Pending) continue;
      if (slots.push(slot) >= countMax) break;
    }
    return slots;
  }

  /** Lists the used slots in the order of the holds' ids. */
  slotsById(): number[] {
    const slots: number[] = [];
    for (let slot = 0; slot < this.slotsEnd; slot++) if (this.id[slot] !== 0) slots.push(slot);
    return slots.sort((a, b) => this.id[a] - this.id[b]);
  }
}
