import { Chart } from "../halls/chart.ts";
import { Tariff } from "../prices/tariff.ts";
import { SeatingPlan } from "../halls/seating-plan.ts";
import { Show, type ShowTerms } from "../halls/show.ts";
import { SectionKind } from "../ticketing-messages.ts";

/** A hall drawn in rows (`.` free, `x` taken, `|` an aisle), and the number of guests. */
export interface Guests {
  readonly rows: readonly string[];
  readonly count: number;
}

/** Terms of a show in which only the seats matter. */
export const plainTerms: ShowTerms = {
  id: 1,
  name: "Show",
  onSaleAt: 0,
  assetId: 1,
  payeeAccountId: 1,
  feeAccountId: 1,
  organiserAccountId: 1,
  taxPpm: 0,
  commissionPpm: 0,
  holdDurationUs: 1,
  extensionUs: 0,
  accountSeatsMax: 9,
  startsAt: 0,
  saleEndsAt: 0,
  payLaterUs: 0,
  proofUs: 0,
  limitsByAccount: true,
};

export const noAccounts: { ownerOf(): number } = { ownerOf: () => 0 };

interface Division {
  readonly alone: number;
  readonly pieces: number;
  readonly rows: number;
}

/** Returns the numbers of guests that sit side by side in each row, the smallest first. */
export function divisionOf(seats: readonly number[], rowLength: number): number[] {
  const rows = new Map<number, number>();
  for (const seat of seats) {
    const row = Math.floor(seat / rowLength);
    rows.set(row, (rows.get(row) ?? 0) + 1);
  }
  return [...rows.values()].sort((a, b) => a - b);
}

/** Finds the best division by trying every choice of seats, or evaluates that of the given seats. */
export function smallestDivision(
  { rows, count }: Guests,
  seats?: readonly number[],
): { show: Show; best: Division | undefined } {
  const chart = new Chart(1, "drawn", 0, -1);
  chart.sections.push({ name: "only", kind: SectionKind.Seated, category: 0, capacity: 0 });
  const free: number[] = [];
  const taken: number[] = [];
  for (const [row, symbols] of rows.entries()) {
    chart.rows.push({ name: String(row), section: 0 });
    for (const [x, symbol] of symbols.split("").entries()) {
      if (symbol === "|") continue;
      (symbol === "." ? free : taken).push(chart.seats.length);
      const besidePrevious = x > 0 && symbols[x - 1] !== "|";
      chart.seats.push({ label: "", row, x, y: row, category: 1, attributes: 0, besidePrevious });
    }
  }
  const show = new Show(plainTerms, new SeatingPlan(chart), new Tariff(), noAccounts);
  show.holdSeats(Int32Array.from(taken), taken.length, 1);
  const choices = seats === undefined ? choose(free, count) : [[...seats]];
  const divisions = choices.map((choice) => judge(chart, choice));
  divisions.sort((a, b) => a.alone - b.alone || a.pieces - b.pieces || a.rows - b.rows);
  return { show, best: divisions[0] };
}

function judge({ seats }: Chart, choice: readonly number[]): Division {
  const pieces: number[] = [];
  for (const seat of choice) {
    const goesOn = choice.includes(seat - 1) && seats.at(seat)!.besidePrevious;
    if (goesOn) pieces[pieces.length - 1]++;
    else pieces.push(1);
  }
  const taken = choice.map((seat) => seats.at(seat)!.row);
  return {
    alone: pieces.filter((length) => length === 1).length,
    pieces: pieces.length,
    rows: Math.max(...taken) - Math.min(...taken) + 1,
  };
}

function choose(from: readonly number[], count: number): number[][] {
  if (count === 0) return [[]];
  return from.flatMap((first, at) => choose(from.slice(at + 1), count - 1).map((rest) => [first, ...rest]));
}
