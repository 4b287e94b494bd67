import type { Accounts } from "../../accounts/accounts.ts";
import {
  flag,
  key,
  number,
  oneOf,
  since,
  type StateOf,
  text,
} from "../../contract/services/state/stored-entity.ts";
import { Vouchers } from "../fairness/vouchers.ts";
import { WaitingList } from "../fairness/waiting-list.ts";
import type { WaitingRoom } from "../fairness/waiting-room.ts";
import type { Tariff } from "../prices/tariff.ts";
import type { SeatingPlan } from "./seating-plan.ts";
import { UnpaidSeats } from "../seating/unpaid-seats.ts";
import { SalePhase, SeatState } from "../ticketing-messages.ts";
import { RECEIPT_SUMS, WIDER_STATE } from "../ticketing-versions.ts";
import { isPriceType, plainProduct, type Product, type Quota, showsTax } from "../products/product.ts";
import type { Places } from "../holds/places.ts";

const ofPayee = ({ payeeAccountId }: Readonly<Record<string, unknown>>): number => payeeAccountId as number;

/** Terms of a show, with its hall and the state of its sale, in the order of snapshots. */
export const showFields = {
  id: key,
  name: text,
  chartId: number,
  phase: oneOf<SalePhase>(),
  /** Cluster time in microseconds. */
  onSaleAt: number,
  /** Asset of the prices. */
  assetId: number,
  /** Account that receives the money. */
  payeeAccountId: number,
  holdDurationUs: number,
  extensionUs: number,
  /** Limit of a customer's tickets and held seats together. */
  accountSeatsMax: number,
  /** Account that receives the booking fee. */
  feeAccountId: since(WIDER_STATE, number, ofPayee),
  /** Tax contained in each price, in millionths of the net price. */
  taxPpm: since(WIDER_STATE, number, 0),
  /** Cluster time at which the show begins; 0 if it is unknown. */
  startsAt: since(WIDER_STATE, number, 0),
  /** Cluster time at which the sale ends; 0 without an end. */
  saleEndsAt: since(WIDER_STATE, number, 0),
  /** Longest time for which customers may reserve seats and pay later; 0 if they may not. */
  payLaterUs: since(WIDER_STATE, number, 0),
  /** Time for which the proof that a customer is a person stays valid; 0 if the show needs no proof. */
  proofUs: since(WIDER_STATE, number, 0),
  /** True if each account counts as a customer; false if all accounts of a principal count as one. */
  limitsByAccount: since(WIDER_STATE, flag, true),
  /** Account that receives the earnings of the show, less the commission, at the settlement. */
  organiserAccountId: since(WIDER_STATE, number, ofPayee),
  /** Commission that the payee keeps, in millionths. */
  commissionPpm: since(WIDER_STATE, number, 0),
  /** Amount paid to the organiser so far, in minor units. */
  settledAmount: since(WIDER_STATE, number, 0),
  cashReceipts: since(RECEIPT_SUMS, number, 0),
  cardReceipts: since(RECEIPT_SUMS, number, 0),
};

/** Terms that an operator chooses when a show is created. */
export type ShowTerms = Readonly<
  Omit<StateOf<typeof showFields>, "chartId" | "phase" | "settledAmount" | "cashReceipts" | "cardReceipts">
>;

/** Marks the end of a list of seats. */
export const noSeat = -1;

const noProducts: ReadonlyMap<number, Product> = new Map();

/**
 * Seats of a chart with their states for one show. The class knows nothing about money or deadlines.
 *
 * Hot path: holding and freeing seats allocates only an entry for each new customer.
 * Invariant: `rowLongestRun`, `rowNearestFree`, `sectionFree` and `freeCount` follow from `state`.
 */
export class Show {
  phase: SalePhase = SalePhase.Announced;
  /** `SeatState` of each seat. */
  readonly state: Uint8Array;
  /** Hold of a held seat or ticket of a sold seat; otherwise 0. */
  owner: Float64Array;
  /** Next seat of the same hold plus 1; 0 for none, as in new memory. `seatAfter` reads it. */
  nextSeat: Int32Array;
  /** Length of the longest run of adjacent free seats in each row. */
  readonly rowLongestRun: Int32Array;
  /** Distance of the nearest free seat in each row; infinite if there is none. */
  readonly rowNearestFree: Float64Array;
  /** Free seats of each section, or free places of an area. The show's own quotas are areas after the sections of the hall. */
  sectionFree: Int32Array;
  /** Held and sold places of each general-admission area. */
  generalAdmissionHeld: Int32Array;
  generalAdmissionSold: Int32Array;
  /** Places among those that held and sold products take beyond their first. */
  furtherHeld = 0;
  furtherSold = 0;
  /**
   * Places of each general-admission area; those of the plan, unless a command has changed them for this
   * show.
   */
  capacity: Int32Array;
  /** State of each seat without a hold; that of the plan, unless a command has changed it for this show. */
  restingState: Uint8Array;
  /** Number of published changes of each section. */
  sectionSequence: Float64Array;
  /** Free seats in all seated sections. */
  freeCount = 0;
  /** Number of free wheelchair places and companion seats. */
  apartFreeCount = 0;
  /** Amount paid to the organiser so far, in minor units. */
  settledAmount = 0;
  /** Sums of its receipts in cash, and by card or bank transfer. A refund by another method can take one below 0. */
  cashReceipts = 0;
  cardReceipts = 0;
  readonly unpaid: UnpaidSeats = new UnpaidSeats();
  /** Seats and places that each customer holds or owns; no entry for 0. */
  readonly customerSeats: Map<number, number> = new Map();
  /** Waiting room of the show, if there is one. */
  queue: WaitingRoom | undefined = undefined;
  readonly vouchers: Vouchers = new Vouchers();
  readonly waiting: WaitingList = new WaitingList();
  /** Allocation number of seats. Customers with a voucher of the same number may hold them. */
  readonly allocations: Map<number, number> = new Map();
  readonly quotas: Quota[] = [];
  /** In the order of their numbers. A price type has an entry only if it has terms of its own. */
  products: ReadonlyMap<number, Product> = noProducts;

  constructor(
    public terms: ShowTerms,
    readonly plan: SeatingPlan,
    readonly tariff: Tariff,
    private readonly accounts: Pick<Accounts, "ownerOf">,
  ) {
    this.capacity = plan.sectionCapacity;
    this.restingState = plan.restingState;
    this.state = plan.restingState.slice();
    this.owner = plan.noOwners;
    this.nextSeat = plan.noNextSeats;
    this.generalAdmissionHeld = new Int32Array(plan.sectionCount);
    this.generalAdmissionSold = new Int32Array(plan.sectionCount);
    this.sectionSequence = new Float64Array(plan.sectionCount);
    const { openHouse } = plan;
    this.rowLongestRun = openHouse?.rowLongestRun.slice() ?? new Int32Array(plan.rowCount);
    this.rowNearestFree = openHouse?.rowNearestFree.slice() ?? new Float64Array(plan.rowCount);
    this.sectionFree = Int32Array.from(openHouse?.sectionFree ?? plan.sectionCapacity);
    this.freeCount = openHouse?.freeCount ?? 0;
    this.apartFreeCount = openHouse?.apartFreeCount ?? 0;
    if (openHouse === undefined) this.openHouse();
  }

  private openHouse(): void {
    const { plan, rowLongestRun, rowNearestFree, sectionFree } = this;
    for (let row = 0; row < plan.rowCount; row++) this.summarizeRow(row);
    for (let seat = 0; seat < plan.seatCount; seat++) {
      if (this.state[seat] !== SeatState.Free) continue;
      this.freeCount++;
      this.apartFreeCount += plan.isApart[seat];
      sectionFree[plan.rowSection[plan.seatRow[seat]]]++;
    }
    plan.openHouse = {
      rowLongestRun: rowLongestRun.slice(),
      rowNearestFree: rowNearestFree.slice(),
      sectionFree: sectionFree.slice(),
      freeCount: this.freeCount,
      apartFreeCount: this.apartFreeCount,
    };
  }

  sectionOf(seat: number): number {
    return this.plan.rowSection[this.plan.seatRow[seat]];
  }

  /**
   * Finds the customer that an account belongs to. Limits, places in the queue and vouchers are per customer.
   */
  customerOf(accountId: number): number {
    return this.terms.limitsByAccount ? accountId : this.accounts.ownerOf(accountId);
  }

  /** Counts the seats and places that the customer of an account holds or owns. */
  seatCountOf(accountId: number): number {
    return this.customerSeats.get(this.customerOf(accountId)) ?? 0;
  }

  /** Returns the number of seats that the customer may still hold. */
  seatsLeftFor(accountId: number): number {
    return Math.max(0, this.terms.accountSeatsMax - this.seatCountOf(accountId));
  }

  /**
   * Adds to the seats of an account's customer, which count against the limit. @param change negative for
   * returned seats
   */
  countSeats(accountId: number, change: number): void {
    const count = this.seatCountOf(accountId) + change;
    if (count === 0) this.customerSeats.delete(this.customerOf(accountId));
    else this.customerSeats.set(this.customerOf(accountId), count);
  }

  /**
   * Assigns the seats in `seats[0..count)` to a hold. They are in ascending order, and free or kept by the
   * venue.
   */
  holdSeats(seats: Int32Array, count: number, holdId: number): void {
    for (let i = 0; i < count; i++) {
      const seat = seats[i];
      this.changeSeat(seat, SeatState.Held, holdId);
      this.nextSeat[seat] = i + 1 < count ? seats[i + 1] + 1 : 0;
    }
    this.summarizeRowsOf(seats, count);
  }

  /**
   * Frees the held or sold seats in `seats[0..count)`, which are in ascending order, or returns them to the
   * venue.
   */
  freeSeats(seats: Int32Array, count: number): void {
    for (let i = 0; i < count; i++) {
      this.changeSeat(seats[i], this.restingState[seats[i]], 0);
      this.nextSeat[seats[i]] = 0;
    }
    this.summarizeRowsOf(seats, count);
  }

  /** Marks a held seat as sold. */
  sellSeat(seat: number, ticketId: number): void {
    this.changeSeat(seat, SeatState.Sold, ticketId);
    this.nextSeat[seat] = 0;
    this.unpaid.forget(seat);
  }

  /** Marks a free seat as sold, to restore a snapshot. */
  restoreSold(seat: number, ticketId: number): void {
    this.changeSeat(seat, SeatState.Sold, ticketId);
    this.summarizeRow(this.plan.seatRow[seat]);
  }

  /** Time at which the last quota closes, or else the beginning; 0 for a show without a date. */
  get endsAt(): number {
    const { startsAt } = this.terms;
    return startsAt === 0
      ? 0
      : this.quotas.reduce((last, { closesAt }) => Math.max(last, closesAt), startsAt);
  }

  /** @returns undefined for a section of the hall */
  quotaAt(area: number): Quota | undefined {
    return area < this.plan.sectionCount ? undefined : this.quotas.at(area - this.plan.sectionCount);
  }

  /** True for a general-admission area of the hall, and for a quota of the show. */
  isArea(area: number): boolean {
    return this.plan.sectionCapacity[area] > 0 || this.quotaAt(area) !== undefined;
  }

  areaName(area: number): string {
    return (this.quotaAt(area) ?? this.plan.chart.sections[area]).name;
  }

  /** True for a quota with opening times. */
  admitsTo(area: number): boolean {
    return (this.quotaAt(area)?.opensAt ?? 0) !== 0;
  }

  /** Replaces the terms of a quota, or adds one without places after the last area. */
  setQuota(area: number, quota: Quota): void {
    if (area === this.capacity.length) {
      this.capacity = Int32Array.of(...this.capacity, 0);
      this.sectionFree = Int32Array.of(...this.sectionFree, 0);
      this.generalAdmissionHeld = Int32Array.of(...this.generalAdmissionHeld, 0);
      this.generalAdmissionSold = Int32Array.of(...this.generalAdmissionSold, 0);
      this.sectionSequence = Float64Array.of(...this.sectionSequence, 0);
    }
    this.quotas[area - this.plan.sectionCount] = quota;
  }

  productOf(productNumber: number): Product {
    return this.products.get(productNumber) ?? plainProduct(productNumber);
  }

  setProduct(product: Product): void {
    const all = [...new Map(this.products).set(product.productNumber, product)];
    this.products = new Map(all.sort(([a], [b]) => a - b));
  }

  /** Returns the tax rate of a product, in millionths. */
  taxOf(productNumber: number): number {
    const taxPpm = this.products.get(productNumber)?.taxPpm ?? showsTax;
    return taxPpm === showsTax ? this.terms.taxPpm : taxPpm;
  }

  /** Lists the areas from which a line or ticket takes a place. @param area the one that it names */
  areasOf(productNumber: number, area: number): readonly number[] {
    const quotas = this.products.get(productNumber)?.quotas ?? [];
    return quotas.includes(area) ? quotas : [...quotas, area];
  }

  /** Moves places of a product between free, held and sold, in each of its areas. Nothing else changes these counts. */
  countPlaces(productNumber: number, area: number, heldChange: number, soldChange: number): void {
    this.countInArea(area, heldChange, soldChange);
    if (isPriceType(productNumber)) return;
    for (const further of this.products.get(productNumber)!.quotas) {
      if (further === area) continue;
      this.countInArea(further, heldChange, soldChange);
      this.furtherHeld += heldChange;
      this.furtherSold += soldChange;
    }
  }

  /** Does that for all places of a hold without seats. The changes are for each place: -1, 0 or 1. */
  countHold({ area, count, lines }: Places, heldChange: number, soldChange: number): void {
    if (lines.length === 0) this.countInArea(area, heldChange * count, soldChange * count);
    for (const line of lines) this.countPlaces(line.productNumber, line.area, heldChange, soldChange);
  }

  private countInArea(area: number, heldChange: number, soldChange: number): void {
    this.generalAdmissionHeld[area] += heldChange;
    this.generalAdmissionSold[area] += soldChange;
    this.sectionFree[area] -= heldChange + soldChange;
  }

  /** Moves opening times and the sale periods of products along with the show. */
  moveProducts(byUs: number): void {
    const moved = (time: number): number => (time === 0 ? 0 : Math.max(1, time + byUs));
    for (const [nth, { name, opensAt, closesAt }] of this.quotas.entries()) {
      this.quotas[nth] = { name, opensAt: moved(opensAt), closesAt: moved(closesAt) };
    }
    this.products = new Map(
      Array.from(this.products, ([productNumber, product]) => [
        productNumber,
        { ...product, onSaleAt: moved(product.onSaleAt), saleEndsAt: moved(product.saleEndsAt) },
      ]),
    );
  }

  /** Changes the capacity of an area for this show. */
  changeCapacity(area: number, capacity: number): void {
    if (this.capacity === this.plan.sectionCapacity) this.capacity = Int32Array.from(this.capacity);
    this.sectionFree[area] += capacity - this.capacity[area];
    this.capacity[area] = capacity;
  }

  /** Changes the use of seats without a hold, given in ascending order. @param allocation 0 for none */
  assignSeats(seats: Int32Array, state: SeatState, allocation: number): void {
    if (this.restingState === this.plan.restingState) this.restingState = Uint8Array.from(this.restingState);
    for (const seat of seats) {
      this.restingState[seat] = state;
      if (allocation === 0) this.allocations.delete(seat);
      else this.allocations.set(seat, allocation);
    }
    this.freeSeats(seats, seats.length);
  }

  /** Finds the next seat of the same hold. @returns `noSeat` after the last */
  seatAfter(seat: number): number {
    return this.nextSeat[seat] - 1;
  }

  /** Copies the seats of a hold into `seats`. @returns their number */
  listSeats(firstSeat: number, seats: Int32Array): number {
    let count = 0;
    for (let seat = firstSeat; seat !== noSeat; seat = this.seatAfter(seat)) seats[count++] = seat;
    return count;
  }

  /**
   * Allocates the show's own memory for holds and tickets. Shows need it only from the first hold on, because
   * one command may announce dozens of them.
   */
  ownSeats(): void {
    if (this.owner !== this.plan.noOwners) return;
    this.owner = new Float64Array(this.plan.seatCount);
    this.nextSeat = new Int32Array(this.plan.seatCount);
  }

  private changeSeat(seat: number, state: number, owner: number): void {
    this.ownSeats();
    const change = (state === SeatState.Free ? 1 : 0) - (this.state[seat] === SeatState.Free ? 1 : 0);
    this.freeCount += change;
    if (this.plan.isApart[seat] === 1) this.apartFreeCount += change;
    this.sectionFree[this.sectionOf(seat)] += change;
    this.state[seat] = state;
    this.owner[seat] = owner;
  }

  private summarizeRowsOf(seats: Int32Array, count: number): void {
    let summarized = -1;
    for (let i = 0; i < count; i++) {
      const row = this.plan.seatRow[seats[i]];
      if (row !== summarized) this.summarizeRow(row);
      summarized = row;
    }
  }

  private summarizeRow(row: number): void {
    const { rowFirstSeat, besidePrevious, distance } = this.plan;
    const end = rowFirstSeat[row + 1];
    let longest = 0;
    let run = 0;
    let nearest = Infinity;
    for (let seat = rowFirstSeat[row]; seat < end; seat++) {
      if (this.state[seat] !== SeatState.Free) {
        run = 0;
        continue;
      }
      run = besidePrevious[seat] === 1 ? run + 1 : 1;
      if (run > longest) longest = run;
      if (distance[seat] < nearest) nearest = distance[seat];
    }
    this.rowLongestRun[row] = longest;
    this.rowNearestFree[row] = nearest;
  }
}
