// Generated from orders/order-record.ts by `npm run generate`. Do not edit.
import type { SlotCopier } from "../../contract/services/state/slot-copier.ts";
import type { OrderStatus, OrderType, SelfTradePrevention, Side, TimeInForce } from "../exchange-messages.ts";

export const LINE_WORDS = 16;
/** Flags that snapshots store. */
export const STORED_FLAGS = 2097151;
/** Stands in the flags for this market id and all higher ones. */
export const HIGH_MARKET = 1023;

/** A setter of more than a link first saves the slot for a running snapshot. */
export abstract class OrderStorage {
  protected abstract ints: Int32Array;
  protected abstract floats: Float64Array;
  protected abstract detailInts: Int32Array;
  protected abstract detailFloats: Float64Array;
  protected abstract readonly copier: SlotCopier;

  abstract idOf(slot: number): number;
  abstract market(slot: number): number;
  abstract flags(slot: number): number;
  abstract placedAt(slot: number): number;

  /** Next newer order of the price level. */
  next(slot: number): number { return this.ints[(slot << 4) + 0]; }
  setNext(slot: number, value: number): void { this.ints[(slot << 4) + 0] = value; }
  /** Next older order of the price level. */
  previous(slot: number): number { return this.ints[(slot << 4) + 1]; }
  setPrevious(slot: number, value: number): void { this.ints[(slot << 4) + 1] = value; }
  /** Limit price in ticks; 0 for a market order outside an auction. */
  price(slot: number): number { return this.ints[(slot << 4) + 2]; }
  setPrice(slot: number, value: number): void { this.copier.beforeChange(slot); if (!this.isDetailed(slot)) this.addDetails(slot); this.ints[(slot << 4) + 2] = value; }
  /** Open lots, without those that an iceberg hides. */
  remaining(slot: number): number { return this.ints[(slot << 4) + 3]; }
  setRemaining(slot: number, value: number): void { this.copier.beforeChange(slot); this.ints[(slot << 4) + 3] = value; }
  /** Id of the account. */
  account(slot: number): number { return this.ints[(slot << 4) + 4]; }
  setAccount(slot: number, value: number): void { this.copier.beforeChange(slot); this.ints[(slot << 4) + 4] = value; }
  /** All flags; 0 in a free slot. */
  bits(slot: number): number { return this.ints[(slot << 4) + 5]; }
  setBits(slot: number, value: number): void { this.copier.beforeChange(slot); this.ints[(slot << 4) + 5] = value; }
  /** High part of the order id. */
  generation(slot: number): number { return this.ints[(slot << 4) + 6]; }
  setGeneration(slot: number, value: number): void { this.copier.beforeChange(slot); this.ints[(slot << 4) + 6] = value; }
  /** Total lots, as placed or last amended. */
  quantity(slot: number): number { return this.ints[(slot << 4) + 7]; }
  setQuantity(slot: number, value: number): void { this.copier.beforeChange(slot); if (!this.isDetailed(slot)) this.addDetails(slot); this.ints[(slot << 4) + 7] = value; }
  /** Next newer open order of the account. */
  accountNext(slot: number): number { return this.ints[(slot << 4) + 8]; }
  setAccountNext(slot: number, value: number): void { this.ints[(slot << 4) + 8] = value; }
  /** Next older open order of the account. */
  accountPrevious(slot: number): number { return this.ints[(slot << 4) + 9]; }
  setAccountPrevious(slot: number, value: number): void { this.ints[(slot << 4) + 9] = value; }
  /** Client's id of the order; 0 for none. */
  clientOrderId(slot: number): number { return this.floats[(slot << 3) + 5]; }
  setClientOrderId(slot: number, value: number): void { this.copier.beforeChange(slot); this.floats[(slot << 3) + 5] = value; }
  /** Minor units on hold: of the quote asset for a buy, else of the base asset. */
  held(slot: number): number { return this.floats[(slot << 3) + 6]; }
  setHeld(slot: number, value: number): void { this.copier.beforeChange(slot); this.floats[(slot << 3) + 6] = value; }
  /** Time priority, lowest first. Closing gives an order a new sequence. */
  sequence(slot: number): number { return this.floats[(slot << 3) + 7]; }
  setSequence(slot: number, value: number): void { this.copier.beforeChange(slot); this.floats[(slot << 3) + 7] = value; }
  /** Executed lots. */
  executed(slot: number): number { return this.isDetailed(slot) ? this.detailInts[(slot << 4) + 0] : 0; }
  setExecuted(slot: number, value: number): void { this.copier.beforeChange(slot); if (!this.isDetailed(slot)) this.addDetails(slot); this.detailInts[(slot << 4) + 0] = value; }
  /** Rounding difference of the fees, in millionths of a minor unit. */
  feeResidual(slot: number): number { return this.isDetailed(slot) ? this.detailInts[(slot << 4) + 1] : 0; }
  setFeeResidual(slot: number, value: number): void { this.copier.beforeChange(slot); if (!this.isDetailed(slot)) this.addDetails(slot); this.detailInts[(slot << 4) + 1] = value; }
  /** Price in the first request, which a retry repeats. */
  firstPrice(slot: number): number { return this.isDetailed(slot) ? this.detailInts[(slot << 4) + 2] : this.ints[(slot << 4) + 2]; }
  setFirstPrice(slot: number, value: number): void { this.copier.beforeChange(slot); if (!this.isDetailed(slot)) this.addDetails(slot); this.detailInts[(slot << 4) + 2] = value; }
  /** Quantity in the first request. */
  firstQuantity(slot: number): number { return this.isDetailed(slot) ? this.detailInts[(slot << 4) + 3] : this.ints[(slot << 4) + 7]; }
  setFirstQuantity(slot: number, value: number): void { this.copier.beforeChange(slot); if (!this.isDetailed(slot)) this.addDetails(slot); this.detailInts[(slot << 4) + 3] = value; }
  /** Executed lots in the first reply, which a retry gets again. */
  firstExecuted(slot: number): number { return this.isDetailed(slot) ? this.detailInts[(slot << 4) + 4] : 0; }
  setFirstExecuted(slot: number, value: number): void { this.copier.beforeChange(slot); if (!this.isDetailed(slot)) this.addDetails(slot); this.detailInts[(slot << 4) + 4] = value; }
  /** Open lots in the first reply. */
  firstRemaining(slot: number): number { return this.isDetailed(slot) ? this.detailInts[(slot << 4) + 5] : this.ints[(slot << 4) + 7]; }
  setFirstRemaining(slot: number, value: number): void { this.copier.beforeChange(slot); if (!this.isDetailed(slot)) this.addDetails(slot); this.detailInts[(slot << 4) + 5] = value; }
  /** Fees paid, in minor units of the quote asset. */
  fee(slot: number): number { return this.isDetailed(slot) ? this.detailFloats[(slot << 3) + 3] : 0; }
  setFee(slot: number, value: number): void { this.copier.beforeChange(slot); if (!this.isDetailed(slot)) this.addDetails(slot); this.detailFloats[(slot << 3) + 3] = value; }
  /** Price times quantity of its fills, in minor units of the quote asset. */
  notional(slot: number): number { return this.isDetailed(slot) ? this.detailFloats[(slot << 3) + 4] : 0; }
  setNotional(slot: number, value: number): void { this.copier.beforeChange(slot); if (!this.isDetailed(slot)) this.addDetails(slot); this.detailFloats[(slot << 3) + 4] = value; }
  /** Notional in the first reply. */
  firstNotional(slot: number): number { return this.isDetailed(slot) ? this.detailFloats[(slot << 3) + 5] : 0; }
  setFirstNotional(slot: number, value: number): void { this.copier.beforeChange(slot); if (!this.isDetailed(slot)) this.addDetails(slot); this.detailFloats[(slot << 3) + 5] = value; }
  /** Cluster time of the expiry in microseconds; 0 for none. */
  expiresAt(slot: number): number { return this.isDetailed(slot) ? this.detailFloats[(slot << 3) + 6] : 0; }
  setExpiresAt(slot: number, value: number): void { this.copier.beforeChange(slot); if (!this.isDetailed(slot)) this.addDetails(slot); this.detailFloats[(slot << 3) + 6] = value; }
  /** Retry hash of a closed order that had terms. */
  askedHash(slot: number): number { return this.detailInts[(slot << 4) + 14]; }
  setAskedHash(slot: number, value: number): void { this.copier.beforeChange(slot); this.detailInts[(slot << 4) + 14] = value; }
  /** Market id that is too large for the flags. */
  highMarket(slot: number): number { return this.detailInts[(slot << 4) + 15]; }
  setHighMarket(slot: number, value: number): void { this.copier.beforeChange(slot); this.detailInts[(slot << 4) + 15] = value; }
  /** Cluster time of the placement in microseconds. */
  openedAt(slot: number): number { return this.floats[(slot << 3) + 0]; }
  setOpenedAt(slot: number, value: number): void { this.copier.beforeChange(slot); this.floats[(slot << 3) + 0] = value; }
  /** Slot while it was open: the low part of its id. */
  openSlot(slot: number): number { return this.ints[(slot << 4) + 8]; }
  setOpenSlot(slot: number, value: number): void { this.copier.beforeChange(slot); this.ints[(slot << 4) + 8] = value; }
  /** Reason of the cancellation plus 1; 0 for none. */
  closeReason(slot: number): number { return this.ints[(slot << 4) + 9]; }
  setCloseReason(slot: number, value: number): void { this.copier.beforeChange(slot); this.ints[(slot << 4) + 9] = value; }
  /** Cluster time of the closing in microseconds; 0 if unknown. */
  closedAt(slot: number): number { return this.floats[(slot << 3) + 6]; }
  setClosedAt(slot: number, value: number): void { this.copier.beforeChange(slot); this.floats[(slot << 3) + 6] = value; }
  /** Buy or sell. */
  side(slot: number): Side { return ((this.ints[(slot << 4) + 5] >> 0) & 1) as Side; }
  setSide(slot: number, value: Side): void { this.copier.beforeChange(slot); this.ints[(slot << 4) + 5] = (this.ints[(slot << 4) + 5] & -2) | (value << 0); }
  /** Limit or market. */
  type(slot: number): OrderType { return ((this.ints[(slot << 4) + 5] >> 1) & 7) as OrderType; }
  setType(slot: number, value: OrderType): void { this.copier.beforeChange(slot); this.ints[(slot << 4) + 5] = (this.ints[(slot << 4) + 5] & -15) | (value << 1); }
  /** GTC, IOC, FOK or GTD. */
  timeInForce(slot: number): TimeInForce { return ((this.ints[(slot << 4) + 5] >> 4) & 7) as TimeInForce; }
  setTimeInForce(slot: number, value: TimeInForce): void { this.copier.beforeChange(slot); this.ints[(slot << 4) + 5] = (this.ints[(slot << 4) + 5] & -113) | (value << 4); }
  /** Applies when the order is the taker. */
  selfTradePrevention(slot: number): SelfTradePrevention { return ((this.ints[(slot << 4) + 5] >> 7) & 7) as SelfTradePrevention; }
  setSelfTradePrevention(slot: number, value: SelfTradePrevention): void { this.copier.beforeChange(slot); this.ints[(slot << 4) + 5] = (this.ints[(slot << 4) + 5] & -897) | (value << 7); }
  /** True if the order may only be a maker. */
  postOnly(slot: number): boolean { return ((this.ints[(slot << 4) + 5] >> 10) & 1) !== 0; }
  setPostOnly(slot: number, value: boolean): void { this.copier.beforeChange(slot); this.ints[(slot << 4) + 5] = (this.ints[(slot << 4) + 5] & -1025) | ((value ? 1 : 0) << 10); }
  /** Current status. */
  status(slot: number): OrderStatus { return ((this.ints[(slot << 4) + 5] >> 11) & 7) as OrderStatus; }
  setStatus(slot: number, value: OrderStatus): void { this.copier.beforeChange(slot); this.ints[(slot << 4) + 5] = (this.ints[(slot << 4) + 5] & -14337) | (value << 11); }
  /** Status in the first reply. */
  firstStatus(slot: number): OrderStatus { return ((this.ints[(slot << 4) + 5] >> 14) & 7) as OrderStatus; }
  setFirstStatus(slot: number, value: OrderStatus): void { this.copier.beforeChange(slot); this.ints[(slot << 4) + 5] = (this.ints[(slot << 4) + 5] & -114689) | (value << 14); }
  /** True if its account is charged for its page of prices. */
  holdsPage(slot: number): boolean { return ((this.ints[(slot << 4) + 5] >> 17) & 1) !== 0; }
  setHoldsPage(slot: number, value: boolean): void { this.copier.beforeChange(slot); this.ints[(slot << 4) + 5] = (this.ints[(slot << 4) + 5] & -131073) | ((value ? 1 : 0) << 17); }
  /** True if the expiry is not that of the first request. */
  isExpiryMoved(slot: number): boolean { return ((this.ints[(slot << 4) + 5] >> 18) & 1) !== 0; }
  setIsExpiryMoved(slot: number, value: boolean): void { this.copier.beforeChange(slot); this.ints[(slot << 4) + 5] = (this.ints[(slot << 4) + 5] & -262145) | ((value ? 1 : 0) << 18); }
  /** True if it has a record of terms; see order-terms.ts. */
  hasTerms(slot: number): boolean { return ((this.ints[(slot << 4) + 5] >> 19) & 1) !== 0; }
  setHasTerms(slot: number, value: boolean): void { this.copier.beforeChange(slot); this.ints[(slot << 4) + 5] = (this.ints[(slot << 4) + 5] & -524289) | ((value ? 1 : 0) << 19); }
  /** True for a side of its account's quote. */
  isQuote(slot: number): boolean { return ((this.ints[(slot << 4) + 5] >> 20) & 1) !== 0; }
  setIsQuote(slot: number, value: boolean): void { this.copier.beforeChange(slot); this.ints[(slot << 4) + 5] = (this.ints[(slot << 4) + 5] & -1048577) | ((value ? 1 : 0) << 20); }
  /** True if it has traded, was amended or has an expiry. */
  isDetailed(slot: number): boolean { return ((this.ints[(slot << 4) + 5] >> 21) & 1) !== 0; }
  setIsDetailed(slot: number, value: boolean): void { this.copier.beforeChange(slot); this.ints[(slot << 4) + 5] = (this.ints[(slot << 4) + 5] & -2097153) | ((value ? 1 : 0) << 21); }
  /** Market id; all bits for a larger one. */
  lowMarket(slot: number): number { return ((this.ints[(slot << 4) + 5] >> 22) & 1023) as number; }
  setLowMarket(slot: number, value: number): void { this.copier.beforeChange(slot); this.ints[(slot << 4) + 5] = (this.ints[(slot << 4) + 5] & 4194303) | (value << 22); }

  /** Puts the fields of `rowNames` into a row. V8 would not inline that many methods, and box their floats. */
  toRow(slot: number, row: Float64Array): void {
    const isDetailed = this.isDetailed(slot);
    row[0] = this.idOf(slot);
    row[1] = this.ints[(slot << 4) + 7];
    row[2] = this.remaining(slot);
    row[3] = isDetailed ? this.detailInts[(slot << 4) + 0] : 0;
    row[4] = this.ints[(slot << 4) + 4];
    row[5] = this.market(slot);
    row[6] = this.flags(slot);
    row[7] = this.ints[(slot << 4) + 2];
    row[8] = isDetailed ? this.detailInts[(slot << 4) + 1] : 0;
    row[9] = isDetailed ? this.detailInts[(slot << 4) + 2] : this.ints[(slot << 4) + 2];
    row[10] = isDetailed ? this.detailInts[(slot << 4) + 3] : this.ints[(slot << 4) + 7];
    row[11] = isDetailed ? this.detailInts[(slot << 4) + 4] : 0;
    row[12] = isDetailed ? this.detailInts[(slot << 4) + 5] : this.ints[(slot << 4) + 7];
    row[13] = this.floats[(slot << 3) + 5];
    row[14] = this.held(slot);
    row[15] = isDetailed ? this.detailFloats[(slot << 3) + 3] : 0;
    row[16] = isDetailed ? this.detailFloats[(slot << 3) + 4] : 0;
    row[17] = isDetailed ? this.detailFloats[(slot << 3) + 5] : 0;
    row[18] = isDetailed ? this.detailFloats[(slot << 3) + 6] : 0;
    row[19] = this.placedAt(slot);
  }

  /** Writes the details of a row, unless they all have their initial values. */
  protected detailsFromRow(slot: number, row: Float64Array): void {
    if (row[3] === 0 && row[8] === 0 && row[9] === this.ints[(slot << 4) + 2] && row[10] === this.ints[(slot << 4) + 7] && row[11] === 0 && row[12] === this.ints[(slot << 4) + 7] && row[15] === 0 && row[16] === 0 && row[17] === 0 && row[18] === 0) return;
    this.ints[(slot << 4) + 5] |= 2097152;
    this.detailInts[(slot << 4) + 0] = row[3];
    this.detailInts[(slot << 4) + 1] = row[8];
    this.detailInts[(slot << 4) + 2] = row[9];
    this.detailInts[(slot << 4) + 3] = row[10];
    this.detailInts[(slot << 4) + 4] = row[11];
    this.detailInts[(slot << 4) + 5] = row[12];
    this.detailFloats[(slot << 3) + 3] = row[15];
    this.detailFloats[(slot << 3) + 4] = row[16];
    this.detailFloats[(slot << 3) + 5] = row[17];
    this.detailFloats[(slot << 3) + 6] = row[18];
  }

  /** Writes a new order, which has no details. */
  protected begin(slot: number, account: number, bits: number, price: number, quantity: number, clientOrderId: number, held: number): void {
    this.copier.beforeChange(slot);
    this.ints[(slot << 4) + 4] = account;
    this.ints[(slot << 4) + 5] = bits;
    this.ints[(slot << 4) + 2] = price;
    this.ints[(slot << 4) + 7] = quantity;
    this.floats[(slot << 3) + 5] = clientOrderId;
    this.floats[(slot << 3) + 6] = held;
  }

  /** Copies the fields that open and closed orders share. */
  protected copyShared(slot: number, from: OrderStorage, source: number): void {
    this.copier.beforeChange(slot);
    this.ints[(slot << 4) + 2] = from.ints[(source << 4) + 2];
    this.ints[(slot << 4) + 3] = from.ints[(source << 4) + 3];
    this.ints[(slot << 4) + 4] = from.ints[(source << 4) + 4];
    this.ints[(slot << 4) + 5] = from.ints[(source << 4) + 5];
    this.ints[(slot << 4) + 6] = from.ints[(source << 4) + 6];
    this.ints[(slot << 4) + 7] = from.ints[(source << 4) + 7];
    this.floats[(slot << 3) + 5] = from.floats[(source << 3) + 5];
    this.floats[(slot << 3) + 7] = from.floats[(source << 3) + 7];
    if (!from.isDetailed(source)) return;
    this.detailInts[(slot << 4) + 0] = from.detailInts[(source << 4) + 0];
    this.detailInts[(slot << 4) + 1] = from.detailInts[(source << 4) + 1];
    this.detailInts[(slot << 4) + 2] = from.detailInts[(source << 4) + 2];
    this.detailInts[(slot << 4) + 3] = from.detailInts[(source << 4) + 3];
    this.detailInts[(slot << 4) + 4] = from.detailInts[(source << 4) + 4];
    this.detailInts[(slot << 4) + 5] = from.detailInts[(source << 4) + 5];
    this.detailFloats[(slot << 3) + 3] = from.detailFloats[(source << 3) + 3];
    this.detailFloats[(slot << 3) + 4] = from.detailFloats[(source << 3) + 4];
    this.detailFloats[(slot << 3) + 5] = from.detailFloats[(source << 3) + 5];
    this.detailFloats[(slot << 3) + 6] = from.detailFloats[(source << 3) + 6];
  }

  private addDetails(slot: number): void {
    this.ints[(slot << 4) + 5] |= 2097152;
    this.detailInts[(slot << 4) + 0] = 0;
    this.detailInts[(slot << 4) + 1] = 0;
    this.detailInts[(slot << 4) + 2] = this.ints[(slot << 4) + 2];
    this.detailInts[(slot << 4) + 3] = this.ints[(slot << 4) + 7];
    this.detailInts[(slot << 4) + 4] = 0;
    this.detailInts[(slot << 4) + 5] = this.ints[(slot << 4) + 7];
    this.detailFloats[(slot << 3) + 3] = 0;
    this.detailFloats[(slot << 3) + 4] = 0;
    this.detailFloats[(slot << 3) + 5] = 0;
    this.detailFloats[(slot << 3) + 6] = 0;
  }
}
