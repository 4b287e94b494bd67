import { NumberList } from "../../accounts/number-list.ts";
import type { ArrayCopier } from "../../contract/context.ts";
import { key, number, type StateOf } from "../../contract/services/state/stored-entity.ts";
import { drawnPlace } from "./draw.ts";

const termFields = { drawAt: number, admissionsPerSecond: number, admissionUs: number };
export type QueueTerms = Readonly<StateOf<typeof termFields>>;

/** Fields of a queue, besides its customers. */
export const queueFields = {
  showId: key,
  ...termFields,
  /** Seed of the draw; 0 before it. */
  seed: number,
  /** Customers whose places were drawn: the first ones that joined. */
  drawnCount: number,
  /** Number of admitted customers. Their places are the first ones. */
  admittedCount: number,
  /** Cluster time up to which the queue has admitted customers. */
  admittedThrough: number,
};

/** Copy of a queue's customers for another thread. */
export interface QueueCopy {
  readonly customerIds: Uint32Array;
  readonly admittedAt: Float64Array;
}

const firstCapacity = 1_024;
const second = 1_000_000;

/**
 * Queue of a show. Places are drawn at the time of the draw, so an early arrival is no advantage; later
 * customers join at the end. A customer keeps its place, however often it joins.
 */
export class WaitingRoom {
  seed = 0;
  drawnCount = 0;
  admittedCount = 0;
  admittedThrough = 0;
  /** Customers in the order in which they joined. */
  private readonly customers = new NumberList();
  /** Time of admission, by place. */
  private admittedAt: Float64Array = new Float64Array(firstCapacity);

  constructor(public terms: QueueTerms) {}

  get count(): number {
    return this.customers.count;
  }

  get isDrawn(): boolean {
    return this.seed !== 0;
  }

  /** Adds a customer. One that joins again keeps its place. */
  join(customerId: number): void {
    if (!this.has(customerId)) this.customers.push(customerId);
  }

  /** @param seed any number except 0 */
  draw(seed: number): void {
    this.seed = seed;
    this.drawnCount = this.count;
    this.admittedThrough = this.terms.drawAt;
  }

  /**
   * Admits as many customers as the rate allows since the last step. After an outage, it admits those of one
   * second.
   */
  admit(now: number): void {
    const { admissionsPerSecond } = this.terms;
    const from = Math.max(this.admittedThrough, now - second);
    const due = Math.floor(((now - from) * admissionsPerSecond) / second);
    const end = Math.min(this.count, this.admittedCount + due);
    for (let place = this.admittedCount; place < end; place++) this.noteAdmission(place, now);
    this.admittedCount = end;
    // The remaining time counts for the next customer, unless no customer waits.
    this.admittedThrough = end === this.count ? now : from + Math.floor((due * second) / admissionsPerSecond);
  }

  /** Returns a customer's place, from 0; undefined if the customer has not joined, or before the draw. */
  placeOf(customerId: number): number | undefined {
    const nth = this.customers.lastIndexOf(customerId);
    return nth < 0 || !this.isDrawn ? undefined : this.placeOfNth(nth);
  }

  has(customerId: number): boolean {
    return this.customers.lastIndexOf(customerId) >= 0;
  }

  /** Returns the time until which a customer may begin new holds; 0 if the customer is not admitted. */
  admittedUntil(customerId: number): number {
    const place = this.placeOf(customerId) ?? Infinity;
    return place < this.admittedCount ? this.admittedAt[place] + this.terms.admissionUs : 0;
  }

  /**
   * Visits all customers in the order in which they joined. @param admittedAt 0 for customers that are not
   * admitted
   */
  eachMember(visit: (nth: number, customerId: number, admittedAt: number) => void): void {
    for (let nth = 0; nth < this.count; nth++) {
      const place = this.isDrawn ? this.placeOfNth(nth) : Infinity;
      visit(nth, this.customers.at(nth), place < this.admittedCount ? this.admittedAt[place] : 0);
    }
  }

  /** Appends the next customer of a snapshot. */
  restore(customerId: number, admittedAt: number): void {
    const nth = this.customers.push(customerId);
    if (admittedAt !== 0) this.noteAdmission(this.placeOfNth(nth), admittedAt);
  }

  copyState(copy: ArrayCopier): QueueCopy {
    return {
      customerIds: this.customers.copyState(copy),
      admittedAt: copy(this.admittedAt, this.admittedCount),
    };
  }

  /** Takes over copied customers, which can then only be read. */
  adoptState({ customerIds, admittedAt }: QueueCopy): void {
    this.customers.adoptState(customerIds);
    this.admittedAt = admittedAt;
  }

  private placeOfNth(nth: number): number {
    return nth < this.drawnCount ? drawnPlace(nth, this.drawnCount, this.seed) : nth;
  }

  private noteAdmission(place: number, now: number): void {
    const { admittedAt } = this;
    if (place >= admittedAt.length) {
      this.admittedAt = new Float64Array(2 * place);
      this.admittedAt.set(admittedAt);
    }
    this.admittedAt[place] = now;
  }
}
