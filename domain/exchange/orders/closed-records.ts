import type { ArrayCopier } from "../../contract/context.ts";
import type { Memory } from "../../contract/memory.ts";
import { OrderFields } from "./order-fields.ts";
import { arraysOf, type SlotsCopy } from "../../contract/services/state/slot-copier.ts";

export type ClosedRecordsCopy = SlotsCopy;

/**
 * Memory for closed orders. Fields that only open orders use have times, so that an order that was cancelled
 * without a trade is one cache line: closed orders have no lots left, hold nothing and are in no list.
 */
export class ClosedRecords extends OrderFields {
  constructor(memory?: Memory) {
    super(memory, ["closedOrders", "closedDetails", "uncopiedClosedOrders"]);
  }

  /** Makes room for records below this one. */
  reserve(end: number): void {
    let { slots } = this;
    while (slots < end) slots *= 2;
    if (slots > this.slots) this.grow(slots);
  }

  override remaining(): number {
    return 0;
  }
  override held(): number {
    return 0;
  }
  override placedAt(record: number): number {
    return this.floats[record << 3];
  }
  override setPlacedAt(record: number, value: number): void {
    this.copier.beforeChange(record);
    this.floats[record << 3] = value;
  }

  /** Cluster time of the closing in microseconds; 0 if it was not noted. */
  closedAt(record: number): number {
    return this.floats[(record << 3) + 6];
  }
  setClosedAt(record: number, value: number): void {
    this.copier.beforeChange(record);
    this.floats[(record << 3) + 6] = value;
  }

  /** Hash of the requested terms, see OrderTerms; 0 if the order had none. */
  askedHash(record: number): number {
    return this.detailInts[(record << 4) + 14];
  }
  setAskedHash(record: number, value: number): void {
    this.copier.beforeChange(record);
    this.detailInts[(record << 4) + 14] = value;
  }

  move(from: number, to: number): void {
    this.copier.beforeChange(to);
    this.ints.copyWithin(to << 4, from << 4, (from + 1) << 4);
    this.detailInts.copyWithin(to << 4, from << 4, (from + 1) << 4);
  }

  /** Slot of the order while it was open. */
  override idSlot(record: number): number {
    return this.ints[(record << 4) + 8];
  }
  /** Sets the id that a snapshot has. Cold. */
  setId(record: number, orderId: number): void {
    const slot = orderId & 0xff_ffff;
    this.setGeneration(record, (orderId - slot) / 0x100_0000);
    this.ints[(record << 4) + 8] = slot;
  }

  /** @param end upper bound of the records, exclusive */
  copyState(copy: ArrayCopier, end: number): ClosedRecordsCopy {
    return this.copier.copy(this.columns(), end, copy);
  }

  /** Adopts copied orders for reading only. Cold. */
  adoptState(copied: ClosedRecordsCopy): void {
    const [fields, details] = arraysOf(copied);
    this.use(fields, details);
  }
}
