import { number, since, type StateOf } from "../../contract/services/state/stored-entity.ts";
import { PRODUCTS } from "../ticketing-versions.ts";
import type { Show } from "../halls/show.ts";
import type { Line } from "../products/product.ts";
import { checkLines } from "../products/line-checks.ts";
import { readLines } from "../products/lines.ts";
import { Rejection } from "../../contract/rejection.ts";

/** Party that waits for seats. */
export const partyFields = {
  accountId: number,
  seatCount: number,
  /** Price category of the seats; 0 for any. */
  category: number,
  /** Members of the party in a wheelchair. */
  wheelchairCount: number,
  /** Product that it waits for, and the number of its chosen option; 0 for none. */
  productNumber: since(PRODUCTS, number, 0),
  sectionNumber: since(PRODUCTS, number, 0),
};
export type WaitingParty = Readonly<StateOf<typeof partyFields>>;

/** Returns the lines of a party that waits for a product, if it could hold them itself now. */
export function readPartyLines(
  show: Show,
  { accountId, productNumber, sectionNumber, seatCount }: WaitingParty,
  now: number,
): Line[] | Rejection {
  const lines = readLines(show, [
    { productNumber, sectionNumber: sectionNumber || undefined, ticketCount: seatCount, addOns: [] },
  ]);
  if (lines instanceof Rejection) return lines;
  return checkLines(show, { accountId, isForVenue: false }, lines, lines, { now, roles: 0 }) ?? lines;
}

/** Parties by account, in the order in which they joined. */
type Order = Map<number, WaitingParty>;

/**
 * Parties that wait for seats of a show. Parties with wheelchairs wait for other places and have their own
 * order.
 */
export class WaitingList {
  private readonly withWheelchairs: Order = new Map();
  private readonly others: Order = new Map();

  /** Both orders; parties with wheelchairs come first, because the others can sit anywhere. */
  get orders(): readonly ReadonlyMap<number, WaitingParty>[] {
    return [this.withWheelchairs, this.others];
  }

  get parties(): readonly WaitingParty[] {
    return this.orders.flatMap((order) => [...order.values()]);
  }

  get isEmpty(): boolean {
    return this.withWheelchairs.size + this.others.size === 0;
  }

  /** Adds a party or changes its request. It keeps its place if it stays in the same order. */
  put(party: WaitingParty): void {
    const isWithWheelchairs = party.wheelchairCount > 0;
    (isWithWheelchairs ? this.others : this.withWheelchairs).delete(party.accountId);
    (isWithWheelchairs ? this.withWheelchairs : this.others).set(party.accountId, party);
  }

  clear(): void {
    this.withWheelchairs.clear();
    this.others.clear();
  }

  remove(accountId: number): void {
    this.withWheelchairs.delete(accountId);
    this.others.delete(accountId);
  }

  /** Finds the place of an account in its order, from 1; undefined if the account does not wait. */
  placeOf(accountId: number): number | undefined {
    const order = this.orders.find((one) => one.has(accountId));
    return order && [...order.keys()].indexOf(accountId) + 1;
  }
}
