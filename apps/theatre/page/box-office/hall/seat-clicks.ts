import { type Signal, signal } from "@preact/signals";

interface Click {
  readonly seat: number;
  readonly isWanted: boolean;
}

/**
 * Turns clicks on the seat map into changes of a hold. Each command names all seats, so they are sent one after the other. Each
 * has only one click, so a seat that someone else has just taken costs no other.
 */
export class SeatClicks {
  private readonly waiting: Signal<readonly Click[]> = signal([]);
  private last: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly held: () => readonly number[],
    /** Resolves once `held` has these seats. */
    private readonly change: (seats: readonly number[]) => Promise<void>,
  ) {}

  /** The held seats, as they will be after all clicks. */
  get picked(): ReadonlySet<number> {
    return after(this.held(), this.waiting.value);
  }

  get isBusy(): boolean {
    return this.waiting.value.length > 0;
  }

  /** @throws the rejection of this click */
  toggle(seat: number): Promise<void> {
    const click = { seat, isWanted: !this.picked.has(seat) };
    this.waiting.value = [...this.waiting.peek(), click];
    const done = this.last
      .then(() => this.change([...after(this.held(), [click])]))
      .finally(() => (this.waiting.value = this.waiting.peek().slice(1)));
    this.last = Promise.allSettled([done]);
    return done;
  }
}

function after(held: readonly number[], clicks: readonly Click[]): ReadonlySet<number> {
  const seats = new Set(held);
  for (const { seat, isWanted } of clicks) seats[isWanted ? "add" : "delete"](seat);
  return seats;
}
