import { none, SeatIndex, unclear } from "./seat-index.ts";
import { keyOf, seatKey, type Word, wordsOf } from "./seat-keys.ts";

/** Rows and named seats of a hall or a part of it. Seats of the same row are adjacent in the list. */
export interface NamedSeats {
  readonly sections: readonly { readonly name: string }[];
  /** Rows with their names. `section` is an index, from 0. */
  readonly rows: readonly { readonly name: string; readonly section: number }[];
  /** Seats as a list or an object that reads like one. */
  readonly seats: { readonly length: number; at(seat: number): NamedSeat | undefined };
}

export interface NamedSeat {
  readonly label: string;
  /** Index of the row, from 0; never lower than that of the previous seat. */
  readonly row: number;
}

/** Error of an unreadable text, with the number of the failing part, from 1. Commas separate the parts. */
export interface UnreadSeats {
  readonly reason: "unknown" | "unclear";
  readonly nth: number;
}

/** Most words of a name. Even the longest section names have fewer. */
const wordsOfNameMax = 12;

/**
 * Reads seats as tickets, tables and people name them: `A 12, A13`, `row A seat 12`, `J 1-4`, `J 1, 2 and 5`.
 * If several sections have the row, the section stands before it: `Balcony A 12`.
 */
export class SeatReader {
  private readonly index: SeatIndex;

  constructor(private readonly hall: NamedSeats) {
    this.index = new SeatIndex(hall);
  }

  /**
   * Reads a list of names.
   * @param countMax most seats that the caller needs; reading stops after the part that exceeds it
   * @returns the indexes of all named seats in the order of their names, or the error
   */
  read(text: string, countMax: number = Infinity): readonly number[] | UnreadSeats {
    const seats: number[] = [];
    const parts = text.split(/[,;\n]/).filter((part) => part.trim() !== "");
    for (const [at, part] of parts.entries()) {
      if (seats.length >= countMax) break;
      const before = seats.at(-1) ?? none;
      const words = wordsOf(part);
      const whole = this.find(seatKey(part), before, false);
      let found: readonly number[] | number =
        whole === none ? this.readWords(words, before, countMax) : whole;
      if (found === none) found = this.readWords(withoutFillers(words), before, countMax);
      if (found === none || found === unclear) {
        return { reason: found === none ? "unknown" : "unclear", nth: at + 1 };
      }
      seats.push(...[found].flat());
    }
    return seats;
  }

  /** Reads one name after the other. A dash between two names makes a range. */
  private readWords(words: readonly Word[], before: number, countMax: number): readonly number[] | number {
    const seats: number[] = [];
    for (let at = 0; at < words.length && seats.length < countMax;) {
      const last = seats.at(-1) ?? before;
      let [seat, length] = [none, 0];
      const lengthMax = Math.min(wordsOfNameMax, words.length - at);
      for (let count = 1; count <= lengthMax; count++) {
        const found = this.find(keyOf(words.slice(at, at + count)), last, seats.length > 0);
        if (found === none) continue;
        if (found === unclear || length > 0) return unclear;
        [seat, length] = [found, count];
      }
      if (length === 0) return none;
      if (seats.length > 0 && words[at].isAfterDash) {
        const run = this.between(last, seat);
        if (run.length === 0) return unclear;
        seats.push(...run.slice(1));
      } else seats.push(seat);
      at += length;
    }
    return seats.length === 0 ? none : seats;
  }

  /**
   * Finds the seat of a name.
   * @param before previous seat, whose row continues: `J 1, 2`
   * @param isSamePart true if no comma separates the names
   */
  private find(key: string, before: number, isSamePart: boolean): number {
    const named = this.index.find(key);
    const inRow = before === none ? none : this.index.findInRow(this.seat(before).row, key);
    if (inRow === none) return named;
    return isSamePart || named === none || named === inRow ? inRow : unclear;
  }

  /**
   * Lists the seats of a range. @returns none if the seats between the two do not have the numbers between
   * them, for example where odd and even seats are apart
   */
  private between(from: number, to: number): readonly number[] {
    if (this.seat(from).row !== this.seat(to).row) return [];
    const step = from <= to ? 1 : -1;
    const run = Array.from({ length: Math.abs(to - from) + 1 }, (_, nth) => from + step * nth);
    const [first, last] = [from, to].map((seat) => Number(this.seat(seat).label));
    if (Number.isNaN(first) || Number.isNaN(last)) return run;
    const isNamed = (seat: number): boolean => {
      const number = Number(this.seat(seat).label);
      return number >= Math.min(first, last) && number <= Math.max(first, last);
    };
    return run.every(isNamed) && this.rowOf(from).filter(isNamed).length === run.length ? run : [];
  }

  private rowOf(seat: number): readonly number[] {
    return this.index.seatsOf(this.seat(seat).row);
  }

  private seat(seat: number): NamedSeat {
    return this.hall.seats.at(seat)!;
  }
}

/** Removes filler words: `row J seats 1 to 4` becomes `J 1-4`. */
function withoutFillers(words: readonly Word[]): Word[] {
  return words.flatMap(({ text, isAfterDash }, at) => {
    if (/^(?:ROW|SEATS?|AND|TO|&|\+)$/.test(text)) return [];
    return [{ text, isAfterDash: isAfterDash || words[at - 1]?.text === "TO" }];
  });
}
