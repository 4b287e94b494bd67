import type { HallPlan, RowPlan, SeatPlan } from "../halls/hall-plan.ts";
import { aisleWidth, readHallText, seatLetters, seatWidth } from "./hall-text.ts";

/**
 * Writes the text from which `readHallText` makes the same hall, so that an organiser can change it.
 *
 * @returns undefined for a hall that no text describes, such as one with positions or seat names of its own
 */
export function writeHallText(sections: HallPlan["sections"]): string | undefined {
  const text = sections
    .map((section) => {
      if (!("rows" in section)) {
        return `${section.name}, category ${section.category}, ${section.capacity} places`;
      }
      const category = section.rows[0]!.seats[0]!.category;
      return [`${section.name}, category ${category}`, ...linesOf(section.rows, category)].join("\n");
    })
    .join("\n");
  return contentOf(readHallText(text)) === contentOf(sections) ? text : undefined;
}

/** Writes a line for each row, or for successive rows with the same seats. */
function linesOf(rows: readonly RowPlan[], category: number): readonly string[] {
  const lines: { readonly names: string[]; readonly seats: string }[] = [];
  for (const { name, seats: planned } of rows) {
    const seats = seatsText(planned, category);
    if (lines.at(-1)?.seats === seats) lines.at(-1)!.names.push(name);
    else lines.push({ names: [name], seats });
  }
  return lines.map(({ names, seats }) => `${namesText(names)}: ${seats}`);
}

function namesText(names: readonly string[]): string {
  const isRange = names.every(
    (name, nth) => /^[A-Z]$/.test(name) && name.charCodeAt(0) === names[0]!.charCodeAt(0) + nth,
  );
  return isRange && names.length > 2 ? `${names[0]!}-${names.at(-1)!}` : names.join(", ");
}

/** A range of seats: 9-1 odd, 7w. */
interface Run {
  readonly from: number;
  to: number;
  /** Difference between two numbers; 0 for a single seat. */
  step: number;
  readonly like: SeatPlan;
}

function seatsText(seats: readonly SeatPlan[], usual: number): string {
  let text = "";
  let category = usual;
  for (const run of runsOf(seats)) {
    const { from, to, step, like } = run;
    const previous = seats[seats.indexOf(like) - 1];
    if (text !== "") text += ` ${aisles(like.x - previous!.x - seatWidth)}`;
    if (like.category !== category) text += `category ${like.category} `;
    ({ category } = like);
    const letters = Object.entries(seatLetters).filter(([, bit]) => (like.attributes & bit) !== 0);
    const parity = Math.abs(step) < 2 ? "" : from % 2 === 0 ? " even" : " odd";
    // A row with the number 12 alone could have one seat or twelve.
    const isRange = step !== 0 || seats.length === 1;
    text += `${from}${isRange ? `-${to}` : ""}${letters.map(([letter]) => letter).join("")}${parity}`;
  }
  // Aisles at an end move the row away from the middle.
  const shift = seats[0]!.x + seats.at(-1)!.x;
  return `${aisles(shift)}${text} ${aisles(-shift)}`.trim();
}

/** Writes the aisles that fill a width; none for a width below 0. */
const aisles = (width: number): string => "| ".repeat(Math.max(0, Math.round(width / aisleWidth)));

function runsOf(seats: readonly SeatPlan[]): readonly Run[] {
  const runs: Run[] = [];
  for (const seat of seats) {
    const number = Number(seat.label);
    const last = runs.at(-1);
    const step = last === undefined ? 0 : number - last.to;
    const goesOn =
      last !== undefined &&
      seat.besidePrevious &&
      seat.category === last.like.category &&
      seat.attributes === last.like.attributes &&
      (last.step === 0 ? Math.abs(step) === 1 || Math.abs(step) === 2 : step === last.step);
    if (goesOn) Object.assign(last, { to: number, step });
    else runs.push({ from: number, to: number, step: 0, like: seat });
  }
  return runs;
}

/** Writes all that guests see of a hall, for a comparison. */
function contentOf(sections: ReturnType<typeof readHallText>): string {
  if (!Array.isArray(sections)) return "";
  return JSON.stringify(
    (sections as HallPlan["sections"]).map((section) =>
      "rows" in section
        ? [
            section.name,
            section.rows.map(({ name, seats, y = 0 }) => [name, y + seats[0]!.y, seats.map(seatOf)]),
          ]
        : [section.name, section.category, section.capacity],
    ),
  );
}

const seatOf = ({ label, x, category, attributes, besidePrevious }: SeatPlan): readonly unknown[] => [
  label,
  x,
  category,
  attributes,
  besidePrevious,
];
