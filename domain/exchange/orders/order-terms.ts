import type { SlotColumn, SlotCopier } from "../../contract/services/state/slot-copier.ts";

/** Fields of an order's terms in snapshots; each is a word. */
export const termNames = [
  "trigger",
  "triggerPrice",
  "trailing",
  "visible",
  "hidden",
  "isDue",
  "askedHash",
  "partner",
  "parent",
  "isParent",
  "validFor",
] as const;
/** Fields that snapshots have since version 3. */
const laterNames = ["bracket", "waitsFrom", "trailsFrom", "triggerSide"] as const;
export type TermName = (typeof termNames)[number] | (typeof laterNames)[number];
export const termNames3: readonly TermName[] = [...termNames, ...laterNames];

/** Values of `bracket`. */
export const ENTRY = 1;
export const BRACKET_LEG = 2;

/**
 * Terms of the few orders that have any, such as triggers and hidden lots. They have memory of their own,
 * with the slots of the orders and 64 bytes for each, so that other orders are not larger. A flag of an order
 * shows whether it has terms.
 */
export class OrderTerms {
  private ints: Int32Array = new Int32Array(0);

  /** @param copier that of the orders, which copies the terms with them */
  constructor(private readonly copier: Pick<SlotCopier, "beforeChange"> = { beforeChange() {} }) {}

  /** Begins the terms of an order: all are 0. */
  begin(slot: number): void {
    this.copier.beforeChange(slot);
    const at = slot << 4;
    if (at >= this.ints.length) this.grow(at);
    this.ints.fill(0, at, at + 16);
  }

  /** True if all terms are still 0, as those of an order that has only a name or a note. */
  isEmpty(slot: number): boolean {
    let all = 0;
    for (let at = 0; at < termNames3.length; at++) all |= this.ints[(slot << 4) + at];
    return all === 0;
  }

  /** One more than the contract's value; 0 for none. */
  trigger(slot: number): number {
    return this.ints[slot << 4];
  }
  /** Trigger price in ticks. */
  triggerPrice(slot: number): number {
    return this.ints[(slot << 4) + 1];
  }
  /** Distance in ticks at which the trigger price follows the last price; 0 if it does not move. */
  trailing(slot: number): number {
    return this.ints[(slot << 4) + 2];
  }
  /** Lots of an iceberg that the book shows at a time; 0 for all. */
  visible(slot: number): number {
    return this.ints[(slot << 4) + 3];
  }
  /** Open lots that are not in the book yet. */
  hidden(slot: number): number {
    return this.ints[(slot << 4) + 4];
  }
  /** True if the order is triggered, and has not entered the market yet. */
  isDue(slot: number): boolean {
    return this.ints[(slot << 4) + 5] !== 0;
  }
  /** Hash of the terms that the client requested, by which a repeated command is recognised. */
  askedHash(slot: number): number {
    return this.ints[(slot << 4) + 6];
  }
  /** Slot of the alternative: when one of the two orders trades, the other one is cancelled. 0 for none. */
  partner(slot: number): number {
    return this.ints[(slot << 4) + 7];
  }
  /** Slot of the order that must be filled before this one enters the market; 0 for none. */
  parent(slot: number): number {
    return this.ints[(slot << 4) + 8];
  }
  /** True if other orders wait for this one. */
  isParent(slot: number): boolean {
    return this.ints[(slot << 4) + 9] !== 0;
  }
  /** Part of the day in which the order is valid: one more than the contract's value; 0 for all. */
  validFor(slot: number): number {
    return this.ints[(slot << 4) + 10];
  }
  /** True if the order is the entry of a bracket, or one of its bracket legs. */
  isOfBracket(slot: number): boolean {
    return this.ints[(slot << 4) + 11] !== 0;
  }
  /** True if the order protects the quantity that another one has bought. */
  isBracketLeg(slot: number): boolean {
    return this.ints[(slot << 4) + 11] === BRACKET_LEG;
  }
  /** True for an order that protects a position: one with a trigger or a link, but not the entry of a bracket. */
  protects(slot: number): boolean {
    if (this.isOfBracket(slot)) return this.isBracketLeg(slot);
    return this.trigger(slot) > 0 || this.partner(slot) !== 0 || this.parent(slot) !== 0;
  }
  /** Lower 32 bits of the market's last trade id when the order began to wait for its trigger. */
  waitsFrom(slot: number): number {
    return this.ints[(slot << 4) + 12];
  }
  /**
   * Price at which a trailing order begins to follow the last price, in ticks; negative after it has begun, and 0
   * if it began at once.
   */
  trailsFrom(slot: number): number {
    return this.ints[(slot << 4) + 13];
  }
  /** Side of the book whose best price triggers the order: one more than the contract's value; 0 for the last trade. */
  triggerSide(slot: number): number {
    return this.ints[(slot << 4) + 14];
  }
  /** Place of the order in its trigger queue; not part of the state. */
  place(slot: number): number {
    return this.ints[(slot << 4) + 15];
  }
  setPlace(slot: number, place: number): void {
    this.ints[(slot << 4) + 15] = place;
  }

  get(slot: number, name: TermName): number {
    return this.ints[(slot << 4) + termNames3.indexOf(name)];
  }
  set(slot: number, name: TermName, value: number): void {
    this.copier.beforeChange(slot);
    this.ints[(slot << 4) + termNames3.indexOf(name)] = value;
  }

  column(): SlotColumn {
    return { words: 16, array: () => this.ints };
  }
  adoptState(ints: Int32Array): void {
    this.ints = ints;
  }

  private grow(index: number): void {
    let length = Math.max(16_384, this.ints.length);
    while (length <= index) length *= 2;
    const ints = new Int32Array(length);
    ints.set(this.ints);
    this.ints = ints;
  }
}
