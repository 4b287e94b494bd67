import { Rejection } from "../../contract/rejection.ts";
import { isAsciiText, isFixedUtf8Text } from "../../contract/values/text.ts";
import type {
  GeneralAdmissionPlan,
  HallPlan,
  RowPlan,
  SeatPlan,
  SeatedSectionPlan,
} from "../halls/hall-plan.ts";
import { ticketingLimits } from "../ticketing-limits.ts";
import { RejectionCode, SeatAttributes } from "../ticketing-messages.ts";
import {
  ALL_ALPHABETS,
  EMPTY_CELL_AISLES,
  HALL_TEXT_CATEGORIES,
  HALL_TEXT_NUMBERS,
  HALL_TEXT_WORDS,
  LETTERED_SEATS,
  NAMED_AISLES,
  SPREADSHEET_LINES,
} from "../ticketing-versions.ts";
import {
  hasLetteredSeat,
  isPairOfRows,
  isSpreadsheetLabel,
  isTotal,
  listsSeats,
  mentionsCategory,
  withAisles,
  withKnownWords,
  withRowRanges,
} from "./hall-words.ts";
import { numberIn, readSectionLine } from "./section-line.ts";

const ROW_NAME_BYTES = 8;
/** Width of a seat in centimetres. The stage is at the origin, and the auditorium is above it. */
export const seatWidth = 55;
export const aisleWidth = 65;
const rowDepth = 90;
const sectionGap = 200;
const firstRowAt = 400;

/** Category without seats behind it. In `1-4 category 2`, it may mean all seats before it, or some. */
const idleCategory = /category \d+[ ,]*(?:$|\||category)/i;
const aisleWord = /\b(?:aisle|gap)\b/gi;

/** Letters after a seat, such as `7w`, and the attributes that they stand for. */
export const seatLetters: Readonly<Record<string, number>> = {
  w: SeatAttributes.Accessible,
  c: SeatAttributes.Companion,
  r: SeatAttributes.RestrictedView,
  h: SeatAttributes.House,
  x: SeatAttributes.Blocked,
};

/**
 * Reads a plan of a hall, written from the stage to the back:
 *
 *     Stalls
 *     A-H, J: 9w 7c 5-1 odd | 2-10 even
 *     Standing, category 2, 1,200 places
 *
 * The time is proportional to the length of the text, and the number of seats is limited to that of a hall.
 *
 * @returns the sections, or the number of the unclear line
 */
export function readHallText(
  text: string,
  version: number = LETTERED_SEATS,
): HallPlan["sections"] | Rejection {
  const reader = new HallReader(version);
  const lines = text.split(version >= HALL_TEXT_NUMBERS ? /\r\n?|[\n\u0085\u2028\u2029]/ : /\r?\n/);
  const unclear = lines.findIndex((line, at) => !reader.read(line.trim(), at));
  const at = unclear < 0 ? reader.emptySectionAt() : unclear;
  return at === undefined ? reader.sections : new Rejection(RejectionCode.PlanUnclear, at + 1);
}

class HallReader {
  readonly sections: (GeneralAdmissionPlan | SeatedSectionPlan)[] = [];
  /** Line number of each section, from 0. */
  private readonly lines: number[] = [];
  /** Rows of the last section; undefined for a general-admission area. */
  private rows: RowPlan[] | undefined;
  private category = 1;
  private seatsLeft = ticketingLimits.seatsPerChartMax;
  private y = firstRowAt - sectionGap;

  constructor(private readonly version: number) {}

  /** Reads one line. @returns true if the line is clear */
  read(written: string, at: number): boolean {
    if (written === "") return true;
    const spaced = this.version >= EMPTY_CELL_AISLES ? withAisles(written) : written;
    const line = this.version >= HALL_TEXT_WORDS ? withKnownWords(spaced) : written;
    const colon = line.indexOf(":");
    if (colon < 0) return this.readSection(line, at);
    const [names, seats] = [line.slice(0, colon), line.slice(colon + 1)].map((part) =>
      this.version >= HALL_TEXT_NUMBERS ? withPlainMarks(part) : withPlainDashes(part, /[-–—]/),
    );
    if (this.version >= LETTERED_SEATS && hasLetteredSeat(written)) return false;
    return this.readRows(names, this.version >= NAMED_AISLES ? seats.replaceAll(aisleWord, "|") : seats);
  }

  /** Finds a section without rows. Such a section is usually a row without its colon. @returns its line */
  emptySectionAt(): number | undefined {
    const nth = this.sections.findIndex((section) => "rows" in section && section.rows.length === 0);
    if (nth < 0) return undefined;
    // Such a row also leaves the section above it empty.
    const isNext = this.version >= LETTERED_SEATS && listsSeats(this.sections.at(nth + 1)?.name ?? "");
    return this.lines[isNext ? nth + 1 : nth];
  }

  private readSection(line: string, at: number): boolean {
    const section = readSectionLine(line, this.version);
    if (section === undefined) return false;
    if (this.version >= HALL_TEXT_CATEGORIES && mentionsCategory(section.name)) return false;
    const { name, category, capacity } = section;
    if (this.version >= SPREADSHEET_LINES && capacity !== undefined && isTotal(name)) return false;
    if (this.version >= LETTERED_SEATS && /\d;[ ;]*\d/.test(name)) return false;
    this.category = category;
    this.rows = capacity === undefined ? [] : undefined;
    this.sections.push(
      this.rows === undefined ? { name, category, capacity: capacity! } : { name, rows: this.rows },
    );
    this.lines.push(at);
    this.y += sectionGap;
    return true;
  }

  private readRows(named: string, text: string): boolean {
    if (this.rows === undefined) return false;
    if (this.version >= HALL_TEXT_CATEGORIES && (mentionsCategory(named) || idleCategory.test(text))) {
      return false;
    }
    const ranged = this.version >= LETTERED_SEATS ? withRowRanges(named) : named;
    const names = readRowNames(ranged, this.seatsLeft, this.version);
    if (names === undefined) return false;
    if (this.version >= LETTERED_SEATS && names.some(isPairOfRows)) return false;
    if (this.version >= SPREADSHEET_LINES && names.some(isSpreadsheetLabel)) return false;
    const seatsMax = Math.floor(this.seatsLeft / names.length);
    const isNumberAlone = this.version >= HALL_TEXT_WORDS && /^\s*(?!1\s*$)\d+\s*$/.test(text);
    // "A: 12" could mean one seat or twelve.
    const seats = isNumberAlone ? undefined : readSeats(text, this.category, seatsMax);
    if (seats === undefined) return false;
    this.seatsLeft -= names.length * seats.length;
    for (const name of names) {
      this.rows.push({ name, seats, y: this.y });
      this.y += rowDepth;
    }
    return true;
  }
}

/** Removes the blanks around dashes, as in `1 – 20`. */
function withPlainDashes(text: string, dash: RegExp): string {
  const parts = text.split(dash);
  if (parts.length === 1) return text;
  const last = parts.length - 1;
  // The function looks at each blank only once, so long runs of blanks take no extra time.
  return parts
    .map((part, at) => (at === 0 ? part : part.trimStart()))
    .map((part, at) => (at === last ? part : part.trimEnd()))
    .join("-");
}

/** Replaces all kinds of dashes and blanks by plain ones. */
function withPlainMarks(text: string): string {
  return withPlainDashes(text, /[-\u2010-\u2015\u2212]/).replaceAll(/\s+/g, " ");
}

/** Reads the names of rows. @returns undefined if a name is unclear or there are too many */
function readRowNames(text: string, countMax: number, version: number): string[] | undefined {
  const fits = version >= ALL_ALPHABETS ? isFixedUtf8Text : isAsciiText;
  const names: string[] = [];
  for (const part of text.split(",")) {
    for (const name of namesOf(part.trim()) ?? [""]) {
      if (name === "" || !fits(name, ROW_NAME_BYTES) || names.length >= countMax) return undefined;
      names.push(name);
    }
  }
  return names;
}

/** Lists the rows of a range such as `A-H` or `Box 1-4`. @returns undefined if the text is no range */
function namesOf(text: string): string[] | undefined {
  if (!text.includes("-")) return [text];
  const [, before = "", from = "", to = ""] =
    /^(.*?)([A-Z]|[1-9]\d{0,3})-([A-Z]|[1-9]\d{0,3})$/i.exec(text) ?? [];
  const areNumbers = /\d/.test(from) && /\d/.test(to);
  if (areNumbers) return numbers(Number(from), Number(to)).map((nth) => `${before}${nth}`);
  if (!/^([a-z]{2}|[A-Z]{2})$/.test(from + to)) return undefined;
  return numbers(from.charCodeAt(0), to.charCodeAt(0)).map((code) => `${before}${String.fromCharCode(code)}`);
}

/**
 * Reads the seats of a row and centres them. @returns undefined if there are none or too many, or one is
 * unclear
 */
function readSeats(text: string, firstCategory: number, countMax: number): SeatPlan[] | undefined {
  const seats: SeatPlan[] = [];
  let category = firstCategory;
  let x = 0;
  for (const block of text.split("|")) {
    let besidePrevious = false;
    const pieces = block.matchAll(
      /category (\d+)|([1-9]\d{0,3})(?:-([1-9]\d{0,3}))?([wcrhx]*)(?: +(odd|even))?(?![^\s,])|[^\s,]+/gi,
    );
    for (const [, newCategory, from, to = from, letters, parity] of pieces) {
      if (newCategory !== undefined) {
        category = numberIn(newCategory);
        continue;
      }
      if (from === undefined) return undefined;
      const attributes = Array.from(letters.toLowerCase()).reduce((sum, one) => sum | seatLetters[one], 0);
      for (const nth of numbers(Number(from), Number(to))) {
        if (parity !== undefined && (nth % 2 === 1) !== (parity.toLowerCase() === "odd")) continue;
        if (seats.length >= countMax) return undefined;
        seats.push({ label: String(nth), x, y: 0, category, attributes, besidePrevious });
        besidePrevious = true;
        x += seatWidth;
      }
    }
    x += aisleWidth;
  }
  if (seats.length === 0) return undefined;
  const middle = (x - aisleWidth - seatWidth) >> 1;
  return seats.map(({ label, x: left, category: own, attributes, besidePrevious }) => {
    return { label, x: left - middle, y: 0, category: own, attributes, besidePrevious };
  });
}

/** Lists the numbers of a range, upwards or downwards. */
function numbers(from: number, to: number): number[] {
  const step = from <= to ? 1 : -1;
  return Array.from({ length: Math.abs(to - from) + 1 }, (_, nth) => from + step * nth);
}
