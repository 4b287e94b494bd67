import { floatsOf, heap, type Memory } from "../../contract/memory.ts";
import { type SlotColumn, SlotCopier } from "../../contract/services/state/slot-copier.ts";

/**
 * Flag above those of order-flags.ts, in the same word: the order has details. The highest ten bits of the
 * word are the market id.
 */
const DETAILED = 1 << 21;
const FLAGS_MASK = DETAILED - 1;
/**
 * Stands in those ten bits for this market id and all higher ones. They are in the last word of the details, whether
 * or not the order has others: the first 64 bytes have no room.
 */
const HIGH_MARKET = 1_023;

// V8 folds a module's own constants into its code, but loads exported and imported ones each time.
const ID_FACTOR = 1 << 24;

/**
 * Fields that snapshots have of every order, with the units of the methods with the same names. `toRow` and `fromRow` have
 * them at these indices.
 */
// prettier-ignore
export const rowNames = [
  /*  0 */ "orderId", "quantity", "remaining", "executed", "account",
  /*  5 */ "market", "flags", "price", "feeResidual", "firstPrice",
  /* 10 */ "firstQuantity", "firstExecuted", "firstRemaining", "clientOrderId", "held",
  /* 15 */ "fee", "notional", "firstNotional", "expiresAt", "placedAt",
] as const;

/**
 * Fields of orders, with 64 bytes for each: one cache line. Words are at (slot << 4) + n, and floats at
 * (slot << 3) + n of the same bytes.
 *
 * These bytes describe an order as it was placed, which is enough for most orders: they rest and are
 * cancelled. Details take another 64 bytes in separate memory, which is written when the order is executed or
 * amended. Until then the details follow from the first 64 bytes. An order costs as much as its cache misses
 * (docs/internals/performance.md), so the second part is not touched without need.
 *
 * Methods with literal offsets read and write the fields. They are short enough for V8 to inline. V8 would
 * load and check named constants of another module at each use.
 *
 * A method that changes more than a link first calls `copier.beforeChange`, or a snapshot would get the later value.
 */
export abstract class OrderFields {
  /** Number of slots. */
  slots = 1_024;
  protected ints: Int32Array;
  protected floats: Float64Array;
  protected detailInts: Int32Array;
  protected detailFloats: Float64Array;
  protected readonly copier: SlotCopier;

  /** @param names names by which compiled code finds the orders, their details and the progress of their copy */
  constructor(
    protected readonly memory: Memory = heap,
    private readonly names: readonly [string, string, string] = ["orders", "details", "uncopiedOrders"],
  ) {
    this.copier = new SlotCopier(memory, names[2]);
    this.ints = memory.ints(this.slots << 4, this.names[0]);
    this.floats = floatsOf(this.ints);
    this.detailInts = memory.ints(this.slots << 4, this.names[1]);
    this.detailFloats = floatsOf(this.detailInts);
  }

  /**
   * Writes a new order. The slot keeps its generation, and the order is in no list yet.
   * @param flags bits of order-flags.ts
   * @param held reserved amount in minor units
   */
  place(
    slot: number,
    account: number,
    market: number,
    flags: number,
    price: number,
    quantity: number,
    clientOrderId: number,
    held: number,
  ): void {
    this.copier.beforeChange(slot);
    const { ints, floats } = this;
    const word = slot << 4;
    const float = slot << 3;
    ints[word + 2] = price;
    ints[word + 3] = quantity;
    ints[word + 4] = account;
    ints[word + 5] = flags | (Math.min(market, HIGH_MARKET) << 22);
    if (market >= HIGH_MARKET) this.detailInts[word + 15] = market;
    ints[word + 7] = quantity;
    floats[float + 5] = clientOrderId;
    floats[float + 6] = held;
  }

  /** Returns the next newer order of the price level. */
  next(slot: number): number {
    return this.ints[slot << 4];
  }
  setNext(slot: number, value: number): void {
    this.ints[slot << 4] = value;
  }
  /** Returns the next older order of the price level. */
  previous(slot: number): number {
    return this.ints[(slot << 4) + 1];
  }
  setPrevious(slot: number, value: number): void {
    this.ints[(slot << 4) + 1] = value;
  }
  /** Returns the price in ticks; 0 for a market order. */
  price(slot: number): number {
    return this.ints[(slot << 4) + 2];
  }
  setPrice(slot: number, value: number): void {
    this.detail(slot);
    this.ints[(slot << 4) + 2] = value;
  }
  /** Returns the open lots; 0 for a closed order. */
  remaining(slot: number): number {
    return this.ints[(slot << 4) + 3];
  }
  setRemaining(slot: number, value: number): void {
    this.copier.beforeChange(slot);
    this.ints[(slot << 4) + 3] = value;
  }
  account(slot: number): number {
    return this.ints[(slot << 4) + 4];
  }
  /** Returns the bits of order-flags.ts. */
  flags(slot: number): number {
    return this.ints[(slot << 4) + 5] & FLAGS_MASK;
  }
  setFlags(slot: number, value: number): void {
    this.copier.beforeChange(slot);
    const at = (slot << 4) + 5;
    this.ints[at] = (this.ints[at] & ~FLAGS_MASK) | value;
  }
  /** Returns the market id; 0 for a free slot. */
  market(slot: number): number {
    const market = this.ints[(slot << 4) + 5] >>> 22;
    return market === HIGH_MARKET ? this.detailInts[(slot << 4) + 15] : market;
  }
  generation(slot: number): number {
    return this.ints[(slot << 4) + 6];
  }
  setGeneration(slot: number, value: number): void {
    this.copier.beforeChange(slot);
    this.ints[(slot << 4) + 6] = value;
  }
  /** Returns the total quantity in lots, as placed or last amended. */
  quantity(slot: number): number {
    return this.ints[(slot << 4) + 7];
  }
  setQuantity(slot: number, value: number): void {
    this.detail(slot);
    this.ints[(slot << 4) + 7] = value;
  }
  /** Returns the next newer open order of the account. */
  accountNext(slot: number): number {
    return this.ints[(slot << 4) + 8];
  }
  setAccountNext(slot: number, value: number): void {
    this.ints[(slot << 4) + 8] = value;
  }
  accountPrevious(slot: number): number {
    return this.ints[(slot << 4) + 9];
  }
  setAccountPrevious(slot: number, value: number): void {
    this.ints[(slot << 4) + 9] = value;
  }
  /** Returns the client order id; 0 for none. */
  clientOrderId(slot: number): number {
    return this.floats[(slot << 3) + 5];
  }
  /**
   * Returns the held amount in minor units, of the quote asset for a buy order and of the base asset for a
   * sell order.
   */
  held(slot: number): number {
    return this.floats[(slot << 3) + 6];
  }
  setHeld(slot: number, value: number): void {
    this.copier.beforeChange(slot);
    this.floats[(slot << 3) + 6] = value;
  }
  /** Returns the priority of an open order; for a closed order, its place in the order of closing. */
  sequence(slot: number): number {
    return this.floats[(slot << 3) + 7];
  }
  setSequence(slot: number, value: number): void {
    this.copier.beforeChange(slot);
    this.floats[(slot << 3) + 7] = value;
  }

  /** True if the order was executed or amended since it was placed. */
  isDetailed(slot: number): boolean {
    return (this.ints[(slot << 4) + 5] & DETAILED) !== 0;
  }
  /** Returns the executed lots. */
  executed(slot: number): number {
    return this.isDetailed(slot) ? this.detailInts[slot << 4] : 0;
  }
  /** @param notional minor units of the quote asset */
  addExecuted(slot: number, lots: number, notional: number): void {
    this.detail(slot);
    this.detailInts[slot << 4] += lots;
    this.detailFloats[(slot << 3) + 4] += notional;
  }
  /**
   * Returns the rounding difference of the fees, in millionths of a minor unit. A negative value means that
   * the fees were too high; see fees.ts.
   */
  feeResidual(slot: number): number {
    return this.isDetailed(slot) ? this.detailInts[(slot << 4) + 1] : 0;
  }
  /** Returns the price in the first request. */
  firstPrice(slot: number): number {
    return this.isDetailed(slot) ? this.detailInts[(slot << 4) + 2] : this.ints[(slot << 4) + 2];
  }
  firstQuantity(slot: number): number {
    return this.isDetailed(slot) ? this.detailInts[(slot << 4) + 3] : this.ints[(slot << 4) + 7];
  }
  /**
   * Returns the executed lots in the first reply, for a client that repeats the request with the same client
   * order id.
   */
  firstExecuted(slot: number): number {
    return this.isDetailed(slot) ? this.detailInts[(slot << 4) + 4] : 0;
  }
  firstRemaining(slot: number): number {
    return this.isDetailed(slot) ? this.detailInts[(slot << 4) + 5] : this.ints[(slot << 4) + 7];
  }
  setFirstRemaining(slot: number, value: number): void {
    this.detail(slot);
    this.detailInts[(slot << 4) + 5] = value;
  }
  firstNotional(slot: number): number {
    return this.isDetailed(slot) ? this.detailFloats[(slot << 3) + 5] : 0;
  }
  /** Returns the fees in minor units of the quote asset. */
  fee(slot: number): number {
    return this.isDetailed(slot) ? this.detailFloats[(slot << 3) + 3] : 0;
  }
  /** @param residual new value of `feeResidual` */
  addFee(slot: number, fee: number, residual: number): void {
    this.detail(slot);
    this.detailInts[(slot << 4) + 1] = residual;
    this.detailFloats[(slot << 3) + 3] += fee;
  }
  /** Returns the executed amount in minor units of the quote asset. */
  notional(slot: number): number {
    return this.isDetailed(slot) ? this.detailFloats[(slot << 3) + 4] : 0;
  }
  /** Returns the cluster time of the expiry in microseconds; 0 for none. */
  expiresAt(slot: number): number {
    return this.isDetailed(slot) ? this.detailFloats[(slot << 3) + 6] : 0;
  }
  setExpiresAt(slot: number, value: number): void {
    this.detail(slot);
    this.detailFloats[(slot << 3) + 6] = value;
  }

  /** Returns the cluster time of the placement in microseconds; 0 if it was not stored. */
  abstract placedAt(slot: number): number;
  abstract setPlacedAt(slot: number, value: number): void;
  /**
   * Returns the reason of the cancellation plus 1, for an order in no list. 0 means that the order was not
   * cancelled, or that the reason was not stored.
   */
  closeReason(slot: number): number {
    return this.ints[(slot << 4) + 9];
  }
  setCloseReason(slot: number, value: number): void {
    this.copier.beforeChange(slot);
    this.ints[(slot << 4) + 9] = value;
  }

  /** Stores the current figures as the first reply, for repeated requests. */
  noteAnswer(slot: number): void {
    this.copier.beforeChange(slot);
    const { ints, detailInts, detailFloats } = this;
    const word = slot << 4;
    if (!this.isDetailed(slot)) {
      if (ints[word + 3] === ints[word + 7]) return; // No lot was executed.
      this.writeDetails(slot);
    }
    detailInts[word + 4] = detailInts[word];
    detailInts[word + 5] = ints[word + 3];
    detailFloats[(slot << 3) + 5] = detailFloats[(slot << 3) + 4];
  }

  idOf(slot: number): number {
    return this.generation(slot) * ID_FACTOR + this.idSlot(slot);
  }
  /** Returns the low 32 bits of the order id. */
  idLow(slot: number): number {
    return (this.ints[(slot << 4) + 6] << 24) | this.idSlot(slot);
  }
  /** Returns the high bits of the order id. */
  idHigh(slot: number): number {
    return this.ints[(slot << 4) + 6] >>> 8;
  }
  /** Returns the slot in the order's id: the order's own slot while it is open. */
  idSlot(slot: number): number {
    return slot;
  }
  /** Returns the lowest bit of the flags: 0 for buy, 1 for sell. */
  side(slot: number): number {
    return this.ints[(slot << 4) + 5] & 1;
  }

  /**
   * Copies the fields that clients can read of a closed order. The order has no open lots, holds no money and
   * is in no list.
   */
  copyClosed(slot: number, from: OrderFields, source: number): void {
    this.copier.beforeChange(slot);
    const { ints, floats } = this;
    const word = slot << 4;
    const float = slot << 3;
    const { ints: fromInts, floats: fromFloats } = from;
    const fromWord = source << 4;
    const fromFloat = source << 3;
    const flags = fromInts[fromWord + 5];
    ints[word + 2] = fromInts[fromWord + 2];
    ints[word + 4] = fromInts[fromWord + 4];
    ints[word + 5] = flags;
    ints[word + 6] = fromInts[fromWord + 6];
    ints[word + 7] = fromInts[fromWord + 7];
    ints[word + 8] = source; // See `ClosedRecords.idSlot`.
    ints[word + 9] = fromInts[fromWord + 9];
    floats[float + 5] = fromFloats[fromFloat + 5];
    floats[float + 7] = fromFloats[fromFloat + 7];
    if (flags >>> 22 === HIGH_MARKET) this.detailInts[word + 15] = from.market(source);
    if ((flags & DETAILED) !== 0) this.copyDetails(slot, from, source);
  }

  private copyDetails(slot: number, { detailInts, detailFloats }: OrderFields, source: number): void {
    for (let n = 0; n < 6; n++) this.detailInts[(slot << 4) + n] = detailInts[(source << 4) + n];
    for (let n = 3; n < 7; n++) this.detailFloats[(slot << 3) + n] = detailFloats[(source << 3) + n];
  }

  /**
   * Puts the fields of `rowNames` into a row, for a snapshot. It reads the arrays itself: V8 does not inline twenty
   * methods, and boxes the floats that they return. With rows and a sort by 32-bit keys, two million orders load in
   * 12 % less time, and hash in 22 % less.
   */
  toRow(slot: number, row: Float64Array): void {
    const { ints, floats, detailInts, detailFloats } = this;
    const word = slot << 4;
    const float = slot << 3;
    const isDetailed = (ints[word + 5] & DETAILED) !== 0;
    row[0] = ints[word + 6] * ID_FACTOR + this.idSlot(slot);
    row[1] = ints[word + 7];
    row[2] = this.remaining(slot);
    row[3] = isDetailed ? detailInts[word] : 0;
    row[4] = ints[word + 4];
    row[5] = this.market(slot);
    row[6] = ints[word + 5] & FLAGS_MASK;
    row[7] = ints[word + 2];
    row[8] = isDetailed ? detailInts[word + 1] : 0;
    row[9] = isDetailed ? detailInts[word + 2] : ints[word + 2];
    row[10] = isDetailed ? detailInts[word + 3] : ints[word + 7];
    row[11] = isDetailed ? detailInts[word + 4] : 0;
    row[12] = isDetailed ? detailInts[word + 5] : ints[word + 7];
    row[13] = floats[float + 5];
    row[14] = this.held(slot);
    for (let n = 0; n < 4; n++) row[15 + n] = isDetailed ? detailFloats[float + 3 + n] : 0;
    row[19] = this.placedAt(slot);
  }

  /** Reverses `toRow`, except for the id. The order is in no list yet. */
  fromRow(slot: number, row: Float64Array): void {
    this.place(slot, row[4], row[5], row[6], row[7], row[1], row[13], row[14]);
    this.ints[(slot << 4) + 3] = row[2];
    this.setPlacedAt(slot, row[19]);
    this.detailsFromRow(slot, row);
  }

  private detailsFromRow(slot: number, row: Float64Array): void {
    const isUntouched = row[3] === 0 && row[8] === 0 && row[11] === 0 && row[18] === 0;
    const isUnpaid = row[15] === 0 && row[16] === 0 && row[17] === 0;
    if (isUntouched && isUnpaid && row[9] === row[7] && row[10] === row[1] && row[12] === row[1]) return;
    const { ints, detailInts, detailFloats } = this;
    const word = slot << 4;
    ints[word + 5] |= DETAILED;
    detailInts[word] = row[3];
    for (let n = 1; n < 6; n++) detailInts[word + n] = row[7 + n];
    for (let n = 0; n < 4; n++) detailFloats[(slot << 3) + 3 + n] = row[15 + n];
  }

  /** @deprecated Use `fromRow`. */
  restoreDetails(slot: number, details: Readonly<Partial<Record<(typeof rowNames)[number], number>>>): void {
    this.copier.beforeChange(slot);
    const row = new Float64Array(rowNames.length);
    this.toRow(slot, row);
    this.detailsFromRow(
      slot,
      row.map((value, at) => details[rowNames[at]] ?? value),
    );
  }

  /** Saves a slot for a snapshot that has yet to copy it; its links need no saving. For the core, which changes slots itself. */
  beforeChange(slot: number): void {
    this.copier.beforeChange(slot);
  }

  /** Marks the slot as free. */
  protected vacate(slot: number): void {
    this.copier.beforeChange(slot);
    this.ints[(slot << 4) + 5] = 0;
  }

  /** Lists the arrays of the fields and of the details, for a copy. */
  protected columns(): SlotColumn[] {
    return [
      { words: 16, array: () => this.ints },
      { words: 16, array: () => this.detailInts },
    ];
  }

  protected grow(slots: number): void {
    const { memory } = this;
    this.use(
      memory.ints(slots << 4, this.names[0], this.ints),
      memory.ints(slots << 4, this.names[1], this.detailInts),
    );
    this.slots = slots;
  }

  protected use(ints: Int32Array, detailInts: Int32Array): void {
    this.ints = ints;
    this.floats = floatsOf(ints);
    this.detailInts = detailInts;
    this.detailFloats = floatsOf(detailInts);
  }

  /** Gives the order details before one of them, or a field that they follow from, is written. */
  private detail(slot: number): void {
    this.copier.beforeChange(slot);
    if (!this.isDetailed(slot)) this.writeDetails(slot);
  }

  private writeDetails(slot: number): void {
    const { ints, detailInts, detailFloats } = this;
    const word = slot << 4;
    const float = slot << 3;
    ints[word + 5] |= DETAILED;
    detailInts[word] = 0;
    detailInts[word + 1] = 0;
    detailInts[word + 2] = ints[word + 2];
    detailInts[word + 3] = ints[word + 7];
    detailInts[word + 4] = 0;
    detailInts[word + 5] = ints[word + 7];
    detailFloats[float + 3] = 0;
    detailFloats[float + 4] = 0;
    detailFloats[float + 5] = 0;
    detailFloats[float + 6] = 0;
  }
}
