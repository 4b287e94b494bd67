interface Held {
  readonly address: string;
  readonly seatCount: number;
  readonly untilUs: number;
}

/**
 * Counts the seats that guests of one connection hold and have not paid for, so that a program with many sessions cannot
 * empty a hall. Each node counts only the seats that it has held itself.
 */
export class SeatsByAddress {
  readonly #seatsMax: number;
  readonly #holds = new Map<string, Held>();

  constructor(seatsMax: number) {
    this.#seatsMax = seatsMax;
  }

  mayHold(address: string, seatCount: number, nowUs: number): boolean {
    let held = 0;
    for (const [holdId, hold] of this.#holds) {
      if (hold.untilUs <= nowUs) this.#holds.delete(holdId);
      else if (hold.address === address) held += hold.seatCount;
    }
    return held + seatCount <= this.#seatsMax;
  }

  /** Lists the holds that count for an address. */
  holdsOf(address: string): string[] {
    return [...this.#holds].filter(([, hold]) => hold.address === address).map(([holdId]) => holdId);
  }

  add(holdId: string, hold: Held): void {
    this.#holds.set(holdId, hold);
  }

  /** Removes a hold that the guest has bought or released. */
  remove(holdId: string): void {
    this.#holds.delete(holdId);
  }
}
