import { key, list, number, StoredEntity } from "../../contract/services/state/stored-entity.ts";
import { partOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { chargeFields, isPrepaid } from "../payments/ticket-charges.ts";
import { ORDER_LEDGER } from "../ticketing-versions.ts";
import type { Deposit } from "../ledger/deposits.ts";

const depositFields = {
  ...chargeFields,
  /** Id under which the office pays it back. */
  refundId: number,
  /** Transfer of a statement whose assignment a clerk can still undo; otherwise 0. */
  transferId: number,
  /** File of transfers that pays it back; 0 for none. The bank may have that file, so the deposit buys nothing any more. */
  fileId: number,
  // Its receipt names these, and its refund must do so even if the show has left memory.
  showId: number,
  payeeAccountId: number,
  assetId: number,
};

/** The deposits of version 5 by order, the earliest first. */
export class StoredDeposits {
  readonly byOrder: Map<number, readonly Deposit[]> = new Map();
  /** Customer of each order that has a prepaid deposit. */
  private readonly prepaid = new Map<number, number>();

  of(orderId: number): readonly Deposit[] {
    return this.byOrder.get(orderId) ?? [];
  }

  /** Lists those that can still pay for seats. */
  usableOf(orderId: number): Deposit[] {
    return this.of(orderId).filter(({ fileId }) => fileId === 0);
  }

  filedOf(orderId: number): Deposit[] {
    return this.of(orderId).filter(({ fileId }) => fileId !== 0);
  }

  set(orderId: number, deposits: readonly Deposit[]): void {
    if (deposits.length === 0) this.byOrder.delete(orderId);
    else this.byOrder.set(orderId, deposits);
    if (deposits.some(isPrepaid)) this.prepaid.set(orderId, deposits[0].accountId);
    else this.prepaid.delete(orderId);
  }

  get hasPrepaid(): boolean {
    return this.prepaid.size > 0;
  }

  prepaidOrdersOf(accountId: number): number[] {
    return [...this.prepaid.keys()]
      .filter((orderId) => this.prepaid.get(orderId) === accountId)
      .sort((a, b) => a - b);
  }

  /** Sorted, because a snapshot changes the order of the map. */
  orderIds(): number[] {
    return [...this.byOrder.keys()].sort((a, b) => a - b);
  }

  all(): Deposit[] {
    return this.orderIds().flatMap((orderId) => this.of(orderId));
  }
}

export const depositsPart: StatePart<TicketingState> = partOf(
  new StoredEntity("orderDeposits", { ofOrder: key, deposits: list("depositCount", depositFields) }),
  ({ office }) => Array.from(office.storedDeposits.byOrder, ([ofOrder, deposits]) => ({ ofOrder, deposits })),
  ({ office }, { ofOrder, deposits }) => office.storedDeposits.set(ofOrder, deposits),
  { since: ORDER_LEDGER },
);
