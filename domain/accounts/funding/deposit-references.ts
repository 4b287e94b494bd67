import type { ArrayCopier, Bound, StateReader, StateWriter } from "../../contract/context.ts";
import { wants } from "../../contract/services/state/stored-state.ts";
import { type FundingLimits, fundingLimits } from "../accounts-limits.ts";
import { FORGOTTEN_REFERENCES, ONCE_BY_REFERENCE } from "../accounts-versions.ts";
import { REFERENCE_BYTES } from "./funding-definitions.ts";

export interface Credited {
  readonly accountId: number;
  readonly assetId: number;
  readonly amount: number;
  /** Amount that a reversal has taken back; 0 without one. */
  readonly reversedAmount: number;
}

export interface ReferencesCopy {
  readonly skipped: number;
  readonly first: number;
  readonly end: number;
  readonly numbers: Float64Array;
  readonly texts: Uint8Array;
}

/** Numbers of a row: account, asset, amount, the end of the reference in `texts`, the time of the credit, and the reversed amount. */
const NUMBERS = 6;
const TEXT_END = 3;
const TIME = 4;
const REVERSED = 5;

/**
 * The newest references that were credited, or else charged, oldest first. They are in arrays, which a snapshot copies without pausing the
 * node.
 *
 * A reference is forgotten only when it is older than `referenceKeptUs` and a new one needs its room. So a repeat within
 * that time is never credited, however many deposits arrive.
 */
export class DepositReferences {
  /** Number of references before row 0. */
  private skipped = 0;
  /** Rows of the remembered references; those before `first` are forgotten, and go when the arrays are full. */
  private first = 0;
  private end = 0;
  private numbers: Float64Array = new Float64Array(0);
  private texts: Uint8Array = new Uint8Array(0);
  /** For the oldest `places.size` references, their row plus `skipped`. */
  private readonly places = new Map<string, number>();

  constructor(
    private readonly limits: FundingLimits = fundingLimits,
    private readonly kind: "deposit" | "charge" = "deposit",
  ) {}

  /** Counts only the references that could not make room at the last deposit, because the table stays full. */
  get bound(): Bound {
    let [low, high] = [this.first, this.end];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.isOldAt(middle, this.numbers[NUMBERS * (this.end - 1) + TIME])) low = middle + 1;
      else high = middle;
    }
    return { name: `${this.kind} references`, count: this.end - low, max: this.limits.referencesMax };
  }

  find(reference: string): Credited | undefined {
    for (let row = this.first + this.places.size; row < this.end; row++) {
      this.places.set(this.textAt(row), this.skipped + row);
    }
    const place = this.places.get(reference);
    return place === undefined ? undefined : this.creditedAt(place - this.skipped);
  }

  /** @param nowUs 0 before version 5, when references have no time and none is old */
  hasRoom(nowUs: number): boolean {
    return this.end - this.first < this.limits.referencesMax || this.isOldAt(this.first, nowUs);
  }

  /** Adds a reference that `find` has not found, and for which there is room. */
  add(reference: string, credited: Credited, nowUs: number): void {
    if (this.end - this.first >= this.limits.referencesMax) this.places.delete(this.textAt(this.first++));
    this.append(reference, credited, nowUs);
    this.places.set(reference, this.skipped + this.end - 1);
  }

  /** Notes the reversal of a reference that `find` has found. */
  reverse(reference: string, amount: number): void {
    this.numbers[NUMBERS * (this.places.get(reference)! - this.skipped) + REVERSED] = amount;
  }

  /** Gives the references of earlier versions a time. Their real one is unknown, so it is the latest possible. */
  dateAll(nowUs: number): void {
    for (let row = this.first; row < this.end; row++) this.numbers[NUMBERS * row + TIME] = nowUs;
  }

  write(writer: StateWriter, version: number): void {
    if (!wants(writer, this.kind)) return;
    for (let row = this.first; row < this.end; row++) {
      const { accountId, assetId, amount, reversedAmount } = this.creditedAt(row);
      writer.entity(this.kind, this.skipped + row + 1);
      writer.text("reference", this.textAt(row));
      writer.number("accountId", accountId);
      writer.number("assetId", assetId);
      writer.number("amount", amount);
      if (version >= FORGOTTEN_REFERENCES) writer.number("creditedAtUs", this.numbers[NUMBERS * row + TIME]);
      if (version >= ONCE_BY_REFERENCE) writer.number("reversedAmount", reversedAmount);
    }
  }

  read(reader: StateReader, version: number): void {
    for (let nth = reader.entity(this.kind); nth !== undefined; nth = reader.entity(this.kind)) {
      if (this.end === 0) this.skipped = nth - 1;
      const reference = reader.text("reference");
      const credited = {
        accountId: reader.number("accountId"),
        assetId: reader.number("assetId"),
        amount: reader.number("amount"),
      };
      const timeUs = version >= FORGOTTEN_REFERENCES ? reader.number("creditedAtUs") : 0;
      const reversedAmount = version >= ONCE_BY_REFERENCE ? reader.number("reversedAmount") : 0;
      this.append(reference, { ...credited, reversedAmount }, timeUs);
      this.places.set(reference, nth - 1);
    }
  }

  copyState(copy: ArrayCopier): ReferencesCopy {
    const { skipped, first, end } = this;
    const numbers = copy(this.numbers, NUMBERS * end);
    return { skipped, first, end, numbers, texts: copy(this.texts, this.startOf(end)) };
  }

  adoptState(copied: ReferencesCopy): void {
    Object.assign(this, copied);
  }

  private append(reference: string, credited: Credited, timeUs: number): void {
    const { accountId, assetId, amount, reversedAmount } = credited;
    const isFull =
      this.numbers.length < NUMBERS * (this.end + 1) ||
      this.texts.length < this.startOf(this.end) + reference.length;
    if (isFull) this.renewArrays();
    const start = this.startOf(this.end);
    for (let at = 0; at < reference.length; at++) this.texts[start + at] = reference.charCodeAt(at);
    this.numbers.set(
      [accountId, assetId, amount, start + reference.length, timeUs, reversedAmount],
      NUMBERS * this.end++,
    );
  }

  /** Moves the remembered references to the beginning of arrays with as much room again. */
  private renewArrays(): void {
    const { first, end } = this;
    const [textStart, textEnd] = [this.startOf(first), this.startOf(end)];
    const numbers = new Float64Array(2 * NUMBERS * (end - first + 1));
    const texts = new Uint8Array(2 * (textEnd - textStart + REFERENCE_BYTES));
    numbers.set(this.numbers.subarray(NUMBERS * first, NUMBERS * end));
    texts.set(this.texts.subarray(textStart, textEnd));
    for (let row = 0; row < end - first; row++) numbers[NUMBERS * row + TEXT_END] -= textStart;
    this.adoptState({ skipped: this.skipped + first, first: 0, end: end - first, numbers, texts });
  }

  private isOldAt(row: number, nowUs: number): boolean {
    return this.numbers[NUMBERS * row + TIME] + this.limits.referenceKeptUs <= nowUs;
  }

  private creditedAt(row: number): Credited {
    const { numbers } = this;
    const at = NUMBERS * row;
    return {
      accountId: numbers[at],
      assetId: numbers[at + 1],
      amount: numbers[at + 2],
      reversedAmount: numbers[at + REVERSED],
    };
  }

  private textAt(row: number): string {
    const codes = this.texts.subarray(this.startOf(row), this.startOf(row + 1));
    return Reflect.apply(String.fromCharCode, undefined, codes) as string; // A spread takes several times as long.
  }

  private startOf(row: number): number {
    return row === 0 ? 0 : this.numbers[NUMBERS * (row - 1) + TEXT_END];
  }
}
