/** Price level as the book's query gives it with decimals, and as the contract's channel has it without them. */
export interface Level {
  readonly priceTicks: number;
  readonly quantityLots: number;
  readonly price?: string;
  readonly quantity?: string;
}

/** Book in the form of its query's answer, and of the image of its channel. */
export interface Book {
  readonly sequence: number;
  readonly bids: readonly Level[];
  readonly offers: readonly Level[];
}

type DecimalLevels = readonly (readonly [price: string, quantity: string])[];
type Change = { readonly body: Level & { readonly side: "buy" | "sell" } };

/** Message to a subscriber of the feed's `book`, or of the contract's `exchange.book`. */
export type BookMessage =
  | {
      readonly type: "snapshot" | "update";
      readonly sequence: number;
      readonly previousSequence?: number;
      readonly bids: DecimalLevels;
      readonly asks: DecimalLevels;
    }
  | { readonly type: "image"; readonly image: Book }
  | ({ readonly type: "event"; readonly sequence: number } & Change)
  | {
      readonly type: "events";
      readonly firstSequence: number;
      readonly lastSequence: number;
      readonly events: readonly Change[];
    }
  | { readonly type: "resync" | "error" | "subscribed" | "heartbeat" | "serverShutdown" };

/** Quantities by price, both as the messages have them. */
type Side = Map<number | string, number | string>;

/** Copy of a book as one subscriber keeps it, with a check that its messages came without a gap. */
export class BookCopy {
  /** `undefined` before the first snapshot. */
  sequence: number | undefined;
  gaps = 0;
  /** Snapshots after the first. */
  resyncs = 0;
  /** Levels received, after conflation, and the changes that they stood for. */
  levels = 0;
  changes = 0;
  private readonly sides: Readonly<Record<"buy" | "sell", Side>> = { buy: new Map(), sell: new Map() };

  hear(message: BookMessage): void {
    const { buy, sell } = this.sides;
    if (message.type === "snapshot" || message.type === "update") {
      const { sequence, previousSequence, bids, asks } = message;
      if (previousSequence === undefined) this.begin(sequence);
      else this.advance(previousSequence + 1, sequence, bids.length + asks.length);
      for (const [price, quantity] of bids) set(buy, price, quantity);
      for (const [price, quantity] of asks) set(sell, price, quantity);
    } else if (message.type === "image") {
      this.begin(message.image.sequence);
      for (const { priceTicks, quantityLots } of message.image.bids) set(buy, priceTicks, quantityLots);
      for (const { priceTicks, quantityLots } of message.image.offers) set(sell, priceTicks, quantityLots);
    } else if (message.type === "event") this.apply(message.sequence, message.sequence, [message]);
    else if (message.type === "events") {
      this.apply(message.firstSequence, message.lastSequence, message.events);
    }
  }

  /** Returns true if the copy equals the book; `undefined` if it differs, and has not reached the book's sequence. */
  equals(book: Book): boolean | undefined {
    if (this.sequence === undefined) return undefined;
    // The feed sends nothing for changes that cancel each other, so the last sequence may never come.
    const isEqual = isSame(this.sides.buy, book.bids) && isSame(this.sides.sell, book.offers);
    return isEqual || (this.sequence < book.sequence ? undefined : false);
  }

  private begin(sequence: number): void {
    if (this.sequence !== undefined) this.resyncs++;
    this.sequence = sequence;
    this.sides.buy.clear();
    this.sides.sell.clear();
  }

  private apply(first: number, last: number, events: readonly Change[]): void {
    this.advance(first, last, events.length);
    for (const { body } of events) set(this.sides[body.side], body.priceTicks, body.quantityLots);
  }

  private advance(first: number, last: number, levels: number): void {
    if (this.sequence === undefined || first !== this.sequence + 1) this.gaps++;
    if (this.sequence !== undefined) this.sequence = last;
    this.changes += last - first + 1;
    this.levels += levels;
  }
}

function set(side: Side, price: number | string, quantity: number | string): void {
  if (quantity === 0 || quantity === "0") side.delete(price);
  else side.set(price, quantity);
}

function isSame(side: Side, levels: readonly Level[]): boolean {
  const has = ({ priceTicks, quantityLots, price, quantity }: Level): boolean =>
    side.get(priceTicks) === quantityLots || (price !== undefined && side.get(price) === quantity);
  return side.size === levels.length && levels.every(has);
}
