import { LobsterError, type LobsterRow, decimal, lobsterRows, wholeNumber } from "./lobster-rows.ts";

/**
 * LOBSTER files (order messages and order books of NASDAQ shares) as commands for a market of this
 * exchange, and the comparison of its book with the file's. The functions are pure; tests and the importer share them.
 *
 * A new order is a limit order, a partial cancel an amendment downwards, a deletion a cancel, the execution of a
 * visible order an immediate-or-cancel order of the other side for that size at that price. Hidden executions, crosses
 * and halts are skipped. Orders from before the open are unknown in the file and a few executions were not of the
 * oldest order, so a book in strict price-time priority agrees with the file's in about 97 % of the rows.
 */

/** Prices in the files are dollars times 10,000. */
export const CENT = 100;
const DOLLAR = 10_000;

const LobsterType = {
  New: 1,
  PartialCancel: 2,
  Delete: 3,
  ExecuteVisible: 4,
  ExecuteHidden: 5,
  Cross: 6,
  Halt: 7,
} as const;

const SKIPPED: readonly number[] = [LobsterType.ExecuteHidden, LobsterType.Cross, LobsterType.Halt];

/** The file's order ids are the client order ids. `buy` is the side of the command's own order. */
export type LobsterCommand =
  | { kind: "place"; clientOrderId: number; buy: boolean; priceTicks: number; quantityLots: number }
  | { kind: "take"; buy: boolean; priceTicks: number; quantityLots: number }
  /** `quantityLots` is the new quantity in total, with what is executed. */
  | { kind: "amend"; clientOrderId: number; quantityLots: number }
  | { kind: "cancel"; clientOrderId: number };

/** A row of the message file. */
export interface LobsterStep {
  readonly line: number;
  /** Seconds after midnight; rows of one moment have the same value. */
  readonly seconds: number;
  /** Undefined for a skipped row. */
  readonly command: LobsterCommand | undefined;
  /** Set if the row is skipped because its price lies between two ticks of the market. */
  readonly isBetweenTicks?: true;
}

/**
 * Turns a message file into commands. Its columns are time, type, order id, size, price and side; further columns, such
 * as the market participant, are ignored.
 * @param tick of the market, as a price of the file
 * @throws LobsterError
 */
export function readLobsterMessages(text: string, tick: number = CENT): LobsterStep[] {
  const reader = new MessageReader(tick);
  const steps = lobsterRows(text, MESSAGE_COLUMNS).map((row) => reader.next(row));
  if (steps.length === 0) throw new LobsterError(1, text.split(/[\r\n]/, 1)[0]!, MESSAGE_EXPECTED);
  return steps;
}

const MESSAGE_COLUMNS = [
  /time/i,
  /type/i,
  /id/i,
  /size|shares|volume|quantity/i,
  /price/i,
  /side|direction/i,
];
const MESSAGE_EXPECTED = "time, type, order id, size, price, side (1 or -1)";

class MessageReader {
  /** Total quantity of each open order of the file. */
  private readonly quantities = new Map<number, number>();

  constructor(private readonly tick: number) {}

  next(row: LobsterRow): LobsterStep {
    const [time, ...others] = row.cells;
    const seconds = decimal(time);
    const [type, orderId, size, price, side] = others.slice(0, 5).map(wholeNumber) as [
      number,
      number,
      number,
      number,
      number,
    ];
    const numbers = [seconds, type, orderId, size, price, side];
    if (row.cells.length < numbers.length || numbers.some(Number.isNaN) || Math.abs(side) !== 1) {
      throw new LobsterError(row.line, row.text, MESSAGE_EXPECTED);
    }
    const step = { line: row.line, seconds };
    const isPriced = type === LobsterType.New || type === LobsterType.ExecuteVisible;
    if (isPriced && price >= 0 && price % this.tick !== 0) {
      // Only shares below a dollar have prices in hundredths of a cent.
      if (price % CENT !== 0 && price > DOLLAR) {
        throw new LobsterError(row.line, row.text, "a price in whole cents");
      }
      return { ...step, command: undefined, isBetweenTicks: true };
    }
    return { ...step, command: this.command(type, orderId, size, price, side === 1, row) };
  }

  private command(
    type: number,
    clientOrderId: number,
    size: number,
    price: number,
    buy: boolean,
    { line, text }: LobsterRow,
  ): LobsterCommand | undefined {
    if (SKIPPED.includes(type)) return undefined;
    if (clientOrderId < 0 || size < 0 || price < 0) {
      throw new LobsterError(line, text, "an order id, a size and a price that are not negative");
    }
    const priceTicks = price / this.tick;
    if (type === LobsterType.New) {
      this.quantities.set(clientOrderId, size);
      return { kind: "place", clientOrderId, buy, priceTicks, quantityLots: size };
    }
    // The line has the side of the resting order; the taker is on the other side.
    if (type === LobsterType.ExecuteVisible) {
      return { kind: "take", buy: !buy, priceTicks, quantityLots: size };
    }
    const quantity = this.quantities.get(clientOrderId);
    if (type === LobsterType.Delete) {
      if (quantity === undefined) return undefined; // The order is from before the open.
      this.quantities.delete(clientOrderId);
      return { kind: "cancel", clientOrderId };
    }
    if (type !== LobsterType.PartialCancel) throw new LobsterError(line, text, "a type from 1 to 7");
    if (quantity === undefined || quantity <= size) return undefined;
    this.quantities.set(clientOrderId, quantity - size);
    return { kind: "amend", clientOrderId, quantityLots: quantity - size };
  }
}

/** The best prices in ticks and their lots at a moment; 0 for none. */
export interface LobsterTop {
  readonly seconds: number;
  readonly bid: number;
  readonly bidLots: number;
  readonly offer: number;
  readonly offerLots: number;
}

/**
 * Reads an order book file and keeps the first of its levels, each with best ask, its size, best bid, its size. In
 * LOBSTER's own files a row belongs to the message of the same number; in others each row begins with its time.
 * @param tick of the market, as a price of the file
 * @throws LobsterError
 */
export function readLobsterBook(
  text: string,
  steps: readonly LobsterStep[],
  tick: number = CENT,
): LobsterTop[] {
  const rows = lobsterRows(text, BOOK_COLUMNS);
  const isTimed = (rows[0]?.cells.length ?? 0) % CELLS_PER_LEVEL === 1;
  if (!isTimed && rows.length !== steps.length) {
    const expected = `${steps.length} rows, one for each message, but the file has ${rows.length}`;
    throw new LobsterError(rows.at(-1)?.line ?? 1, rows.at(-1)?.text ?? "", expected);
  }
  return rows.map((row, nth) => {
    const seconds = isTimed ? decimal(row.cells[0]) : steps[nth]!.seconds;
    const cells = isTimed ? row.cells.slice(1) : row.cells;
    const [offer, offerLots, bid, bidLots] = cells.slice(0, CELLS_PER_LEVEL).map(wholeNumber) as [
      number,
      number,
      number,
      number,
    ];
    if (
      cells.length % CELLS_PER_LEVEL !== 0 ||
      [seconds, offer, offerLots, bid, bidLots].some(Number.isNaN)
    ) {
      throw new LobsterError(row.line, row.text, "(time,) best ask, its size, best bid, its size");
    }
    // A side without orders has a dummy price and the size 0.
    const ticks = (price: number, lots: number): number => (lots === 0 ? 0 : price / tick);
    return { seconds, bid: ticks(bid, bidLots), bidLots, offer: ticks(offer, offerLots), offerLots };
  });
}

const CELLS_PER_LEVEL = 4;
const BOOK_COLUMNS = [/time|ask/i, /ask/i, /ask|bid/i, /bid/i];

/**
 * Counts the rows of an order book file that agree with a book. A row agrees if one of the book's states
 * after the messages of the same moment has its two prices and sizes.
 */
export class LobsterAgreement {
  private first = 0; // First row of the current moment.
  private seconds = 0;
  private agreed: boolean[];

  constructor(private readonly rows: readonly LobsterTop[]) {
    this.agreed = rows.map(() => false);
  }

  get rowsCount(): number {
    return this.rows.length;
  }

  get agreeing(): number {
    return this.agreed.filter(Boolean).length;
  }

  /** Share of agreeing rows, from 0 to 1. */
  get share(): number {
    return this.agreeing / this.rowsCount;
  }

  /** Compares the book after a message; call it for skipped messages, too. */
  after({ seconds, bid, bidLots, offer, offerLots }: LobsterTop): void {
    if (seconds !== this.seconds) {
      this.seconds = seconds;
      while (this.first < this.rows.length && this.rows[this.first]!.seconds < seconds) this.first++;
    }
    for (let n = this.first; n < this.rows.length && this.rows[n]!.seconds === seconds; n++) {
      const row = this.rows[n]!;
      if (row.bid === bid && row.bidLots === bidLots && row.offer === offer && row.offerLots === offerLots) {
        this.agreed[n] = true;
      }
    }
  }
}

export { LobsterError } from "./lobster-rows.ts";
