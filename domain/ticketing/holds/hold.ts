import { InvariantError } from "../../contract/values/invariant.ts";
import type { HoldExtras } from "../extensions/extension-records.ts";
import type { Show } from "../halls/show.ts";
import { nameOf, View } from "../office/view.ts";
import { normalPriceType, type PriceList } from "../prices/tariff.ts";
import { HoldStatus } from "../ticketing-messages.ts";
import type { HoldNote, HoldTable } from "./hold-table.ts";
import { countedOf, noSection, type Places } from "./places.ts";
import type { Line } from "../products/product.ts";

/** Why a hold lasts longer than the show's hold duration. */
export const HoldExtension = {
  None: 0,
  /** The customer has asked for more time, which works once. */
  Extended: 1,
  /** The seats are reserved until a payment date. */
  Reserved: 2,
} as const;
export type HoldExtension = (typeof HoldExtension)[keyof typeof HoldExtension];

/**
 * Seats or places that an account keeps until a deadline. Debuggers show `Hold 17: 2 seats of show 7 for account 2, Pending`.
 * An ended hold can be read until a new one takes its slot in the `HoldTable`.
 */
export class Hold extends View {
  readonly id: number;
  readonly #table: HoldTable;
  readonly #slot: number;
  #show: Show | undefined;

  constructor(table: HoldTable, slot: number) {
    super();
    this.id = table.id[slot];
    this.#table = table;
    this.#slot = slot;
  }

  get status(): HoldStatus {
    return this.#table.status[this.slot] as HoldStatus;
  }

  get isPending(): boolean {
    return this.status === HoldStatus.Pending;
  }

  get accountId(): number {
    return this.#table.accountId[this.slot];
  }

  /** True if the office placed the hold, which then does not count against the customer's limit. */
  get isByOffice(): boolean {
    return this.#table.byOffice[this.slot] === 1;
  }

  get showId(): number {
    return this.#table.showId[this.slot];
  }

  /** Only for a hold that is pending or has just ended: later, the show may have left memory. */
  get show(): Show {
    return (this.#show ??= this.#table.showAt(this.slot));
  }

  /** A new list of the places of a pending hold. */
  get places(): Places {
    return this.#table.placesOf(this.slot);
  }

  /** Number of seats or places. */
  get seatCount(): number {
    return this.#table.count[this.slot];
  }
  set seatCount(seatCount: number) {
    this.#table.count[this.slot] = seatCount;
  }

  /** `show.seatAfter` leads to the others. `noSeat` in a general-admission area, and after the end. */
  get firstSeat(): number {
    return this.#table.firstSeat[this.slot];
  }
  set firstSeat(firstSeat: number) {
    this.#table.firstSeat[this.slot] = firstSeat;
  }

  /** Index of the general-admission area, or `noSection`. */
  get area(): number {
    return this.#table.area[this.slot];
  }

  /** Gives a pending hold of products other lines. The caller counts the places. */
  setLines(lines: readonly Line[]): void {
    this.changeNote({ lines });
    this.#table.area[this.slot] = lines[0].area;
    this.seatCount = lines.length;
  }

  /** The product of each seat, place or line of a pending hold. */
  get productNumbers(): number[] {
    const { note } = this;
    return Array.from({ length: this.seatCount }, (_, nth) => productAt(note, nth));
  }

  /** Number of its places that count against the customer's limit. */
  get countedSeats(): number {
    return countedOf({ count: this.seatCount, lines: this.note.lines });
  }

  /** Cluster time from which the account has kept the seats; 0 for holds from before version 2. */
  get placedAt(): number {
    return this.#table.placedAt[this.slot];
  }
  set placedAt(placedAt: number) {
    this.#table.placedAt[this.slot] = placedAt;
  }

  /** Cluster time in microseconds. */
  get deadline(): number {
    return this.#table.deadline[this.slot];
  }
  set deadline(deadline: number) {
    this.#table.deadline[this.slot] = deadline;
  }

  get extension(): HoldExtension {
    return this.#table.extended[this.slot] as HoldExtension;
  }
  set extension(extension: HoldExtension) {
    this.#table.extended[this.slot] = extension;
  }

  /** True for a reservation too. */
  get isExtended(): boolean {
    return this.extension !== HoldExtension.None;
  }

  get isReserved(): boolean {
    return this.extension === HoldExtension.Reserved;
  }

  /** Price of all its seats with booking fees, in minor units of the show's asset. */
  get amount(): number {
    return this.#table.amount[this.slot];
  }
  set amount(amount: number) {
    this.#table.amount[this.slot] = amount;
  }

  /** Index of the show's price list at the time of the hold. Later lists do not change its price. */
  get priceList(): number {
    return this.#table.priceList[this.slot];
  }
  set priceList(priceList: number) {
    this.#table.priceList[this.slot] = priceList;
  }

  get prices(): PriceList {
    return this.show.tariff.lists[this.priceList];
  }

  /** Its tickets have consecutive ids. 0 unless it was bought. */
  get firstTicketId(): number {
    return this.#table.firstTicketId[this.slot];
  }
  set firstTicketId(firstTicketId: number) {
    this.#table.firstTicketId[this.slot] = firstTicketId;
  }

  /** Prices and answers from extensions; empty after the end. */
  get extras(): HoldExtras {
    return this.#table.extrasOf(this.slot);
  }
  set extras(extras: HoldExtras) {
    this.#table.setExtras(this.slot, extras);
  }

  /** Price types, discount, subscription and order; empty after the end. */
  get note(): HoldNote {
    return this.#table.noteOf(this.slot);
  }

  changeNote(changes: Partial<HoldNote>): void {
    this.#table.changeNote(this.slot, changes);
  }

  /** Ends a pending hold. The caller frees or sells its places. */
  end(status: HoldStatus): void {
    this.#table.end(this.slot, status);
  }

  get isForgotten(): boolean {
    return this.#table.id[this.#slot] !== this.id;
  }

  /** Its row in the table. Rules have no use for it. */
  get slot(): number {
    if (this.#table.id[this.#slot] !== this.id) throw new InvariantError();
    return this.#slot;
  }

  protected summarize(): string {
    const { seatCount, area, showId, accountId, status } = this;
    const places = `${seatCount} ${area === noSection ? "seat" : "place"}${seatCount === 1 ? "" : "s"}`;
    return `${places} of show ${showId} for account ${accountId}, ${nameOf(HoldStatus, status)}`;
  }

  protected listFields(): object {
    const { accountId, isByOffice, showId, seatCount, area, placedAt, deadline, amount, priceList } = this;
    const rare = Object.entries({ firstTicketId: this.firstTicketId, ...this.note, ...this.extras });
    return {
      status: nameOf(HoldStatus, this.status),
      accountId,
      isByOffice,
      showId,
      seatCount,
      ...(area === noSection ? { seats: this.isPending ? [...this.places.seats] : [] } : { area }),
      placedAt,
      deadline,
      extension: nameOf(HoldExtension, this.extension),
      amount,
      priceList,
      ...Object.fromEntries(rare.filter(([, value]) => !isBlank(value))),
    };
  }
}

/** True for the value that a field of a note has in most holds. */
export function isBlank(value: number | boolean | { readonly length: number }): boolean {
  return typeof value === "object" ? value.length === 0 : !value;
}

/** Returns the price type of a seat or place, or the product of a line. */
export function productAt(
  { lines, priceTypes }: Pick<HoldNote, "lines" | "priceTypes">,
  nth: number,
): number {
  return lines.at(nth)?.productNumber ?? priceTypes.at(nth) ?? normalPriceType;
}
