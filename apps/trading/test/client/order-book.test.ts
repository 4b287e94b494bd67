import { expect, test } from "vitest";
import { type LockstepApi, type LockstepClient, OrderBook, type PriceLevel } from "../../client/index.ts";

interface Handlers {
  readonly onImage: (image: object) => void;
  readonly onEvent: (event: { body: object }) => void;
  readonly onBatchEnd: (batch: { firstSequence: number; lastSequence: number }) => void;
}

/** A book of bids with given lots at 100, 99 and so on, and a client that gets messages when the test sends them. */
class Market {
  readonly bids = new Map<number, number>();
  readonly book: OrderBook;
  imagesAskedFor = 0;
  private readonly imageLevels: number;
  private handlers!: Handlers;
  private sequence = 0;

  /** @param imageLevels greatest number of levels in an image */
  constructor(levels: number, imageLevels: number) {
    this.imageLevels = imageLevels;
    for (let nth = 0; nth < levels; nth++) this.bids.set(100 - nth, 1);
    const subscribe = (_subscription: object, handlers: Handlers): object => {
      this.handlers = handlers;
      return { refresh: () => this.imagesAskedFor++, close: () => undefined };
    };
    this.book = new OrderBook({ subscribe } as unknown as LockstepClient<LockstepApi>, { marketId: 1 });
    this.sendImage();
  }

  get levels(): PriceLevel[] {
    return [...this.bids]
      .toSorted(([a], [b]) => b - a)
      .map(([priceTicks, quantityLots]) => ({ priceTicks, quantityLots, orderCount: 1 }));
  }

  sendImage(): void {
    const bids = this.levels.slice(0, this.imageLevels);
    const isCut = this.bids.size > this.imageLevels;
    this.handlers.onImage({ sequence: this.sequence, bids, offers: [], isCut });
  }

  change(priceTicks: number, quantityLots: number): void {
    if (quantityLots === 0) this.bids.delete(priceTicks);
    else this.bids.set(priceTicks, quantityLots);
    const sequence = ++this.sequence;
    const orderCount = quantityLots === 0 ? 0 : 1;
    this.handlers.onEvent({ body: { side: "buy", priceTicks, quantityLots, orderCount, sequence } });
    this.handlers.onBatchEnd({ firstSequence: sequence, lastSequence: sequence });
  }
}

test("a book whose image was cut has the best levels, and asks for a new image once before they run out", () => {
  const market = new Market(30, 8);
  expect([market.book.isCut, market.book.bids]).toEqual([true, market.levels.slice(0, 8)]);
  market.change(80, 7); // Beyond the known levels.
  expect(market.book.bids).toEqual(market.levels.slice(0, 8));
  for (const price of [100, 99, 98, 97]) market.change(price, 0);
  expect([market.imagesAskedFor, market.book.bids]).toEqual([0, market.levels.slice(0, 4)]);
  for (const price of [96, 95]) market.change(price, 0);
  expect([market.imagesAskedFor, market.book.bids]).toEqual([1, market.levels.slice(0, 2)]);
  market.sendImage();
  expect([market.book.state, market.book.bids]).toEqual(["inSync", market.levels.slice(0, 8)]);
  for (const price of [94, 93, 92, 91, 90]) market.change(price, 0);
  expect(market.imagesAskedFor).toBe(2);
});

test("a book that came whole asks for no further image, however short it gets", () => {
  const market = new Market(8, 8);
  for (let price = 100; price > 92; price--) market.change(price, 0);
  market.change(50, 3);
  expect([market.book.isCut, market.imagesAskedFor, market.book.bids]).toEqual([false, 0, market.levels]);
});
