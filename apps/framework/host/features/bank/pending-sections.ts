// Some banks list the rows that they have not booked under a title, and mark them in no other way.
import {
  BOOKED_TITLE,
  PENDING_TITLE,
  plain,
  REMARK_WORD,
  TITLE_FILLER,
  TRANSACTIONS_WORD,
} from "./bank-words.ts";
import type { Row } from "./csv-rows.ts";
import { writtenAmount } from "./written-amount.ts";
import { isWrittenDay } from "./written-days.ts";

export interface Sections {
  readonly titles: ReadonlySet<Row>;
  /** Lines of the rows under a title such as "Pending transactions". */
  readonly pendingLines: ReadonlySet<number>;
}

/** Such as the account's name and the period. */
const OTHER_WORDS_MAX = 4;

/**
 * Finds the sections of a file. A pending one ends only at a title that no payer has written.
 *
 * @param rows all rows, also those above the header
 */
export function sectionsIn(rows: readonly Row[], isHeader: (row: Row) => boolean): Sections {
  const [titles, pendingLines] = [new Set<Row>(), new Set<number>()];
  let isPending = false;
  let hasBegun = false;
  for (const [at, row] of rows.entries()) {
    const title = titleOf(row);
    const [above, below] = [rows[at - 1], rows[at + 1]];
    // If a bank passes on line breaks, a title may be the rest of the text with which the row above ends.
    const isBanks = !hasBegun || (below !== undefined && isHeader(below)) || !endsWithText(above!);
    if (title === "pending" || (title === "booked" && isBanks)) {
      isPending = title === "pending";
      titles.add(row);
    } else if (isPending) {
      pendingLines.add(row.line);
    }
    hasBegun ||= isHeader(row) || isTransaction(row);
  }
  return { titles, pendingLines };
}

/** @returns undefined also for a remark, such as "Pending transactions are not included", and for a sum */
function titleOf({ cells }: Row): "pending" | "booked" | undefined {
  const filled = cells.filter(Boolean);
  if (filled.length > 2 || isWrittenDay(filled[0]!) || filled.some(isAmount)) return undefined;
  const written = filled.join(" ");
  if (/[\r\n]|(?<![\d.])\d[\d.]{0,20}[.,]\d\d(?![\d.])|: ?0$/.test(written)) return undefined;
  const text = (plain(written).match(/\p{L}+/gu) ?? []).join(" ");
  const unmarked = text.replaceAll(PENDING_TITLE, "");
  const rest = unmarked.replaceAll(BOOKED_TITLE, "");
  const [isPending, isBooked] = [unmarked !== text, rest !== unmarked];
  const words = rest.split(" ").filter((word) => word !== "" && !TITLE_FILLER.test(word));
  const others = words.filter((word) => !TRANSACTIONS_WORD.test(word));
  const hasNoun = others.length < words.length;
  if ((isPending && isBooked) || others.length > (hasNoun ? OTHER_WORDS_MAX : 0)) return undefined;
  if (others.some((word) => REMARK_WORD.test(word))) return undefined;
  if (isPending) return "pending";
  return (isBooked || (hasNoun && others.length === 0)) && !filled.some(isWrittenDay) ? "booked" : undefined;
}

const isAmount = (cell: string): boolean => writtenAmount(cell) !== undefined && !isWrittenDay(cell);
const isTransaction = ({ cells }: Row): boolean => cells.some(isAmount) && cells.some(isWrittenDay);

function endsWithText({ cells }: Row): boolean {
  const last = cells.at(-1)!;
  return cells.some(isAmount) && last !== "" && !isAmount(last) && !/^[A-Z]{3}$/.test(last);
}
