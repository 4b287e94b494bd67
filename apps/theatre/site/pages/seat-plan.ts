import type { ticketing } from "../../client/index.ts";
import { Html, html } from "@lockstep/host/features/pages/html";
import type { Language } from "../language.ts";
import type { Visit } from "../layout.ts";
import { type Performance, priceOf, type Seat, type Section } from "../programme.ts";

/** A section with its seats, and their present states. */
export interface DrawnSection {
  readonly section: Section;
  readonly seats: readonly Seat[];
  readonly image: ticketing.SeatMapImage;
}

/** Distance between neighbouring seats, in pixels of a plan at full size. The style sheet shrinks it to fit. */
const PITCH = 30;
const MARGIN = 40;
/** Longest distance between the stage and the seats on the plan. */
const STAGE_DISTANCE = 80;
/** Width of a letter of a row's name. */
const LETTER = 8;
const COLOURS = 4;

/** Selects a category's colour; with more categories than colours, the colours repeat. */
export const colourOf = (category: number): number => 1 + ((category - 1) % COLOURS);

/**
 * Plan of the hall as boxes to tick, so that it works with keyboards, screen readers and without a script.
 *
 * @param drawn all seated sections of the hall, or one
 * @param picked seats that were chosen before
 */
export function seatPlan(
  { language }: Visit,
  performance: Performance,
  drawn: readonly DrawnSection[],
  picked: ReadonlySet<number>,
): Html {
  const { start, sections } = drawings
    .getOrInsertComputed(drawn[0]!.seats, () => new WeakMap())
    .getOrInsertComputed(language, () => drawingOf(language, performance, drawn));
  const prices = new Map<number, { readonly amount: string; readonly text: string }>();
  const priceIn = (category: number): { readonly amount: string; readonly text: string } => {
    const amount = priceOf(performance, category);
    const isListed = performance.show.prices.some((price) => price.category === category);
    return { amount: `${amount}`, text: isListed ? escaped(language.money(amount, performance.asset)) : "" };
  };
  const parts = [start];
  for (const [at, { boxes, end }] of sections.entries()) {
    const free = freeSeats(drawn[at]!.image);
    for (const { index, category, beforePrice, beforePriceText, beforeState } of boxes) {
      const { amount, text } = prices.getOrInsertComputed(category, priceIn);
      const state = !free.has(index) ? " disabled />" : picked.has(index) ? " checked />" : " />";
      parts.push(beforePrice, amount, beforePriceText, text, beforeState, state);
    }
    parts.push(end);
  }
  return new Html(`${parts.join("")}</div></div>`);
}

/**
 * Markup of a plan, with gaps for prices and states. It depends only on a sealed chart and a language, so it is never out of
 * date, and has nothing of a show or a visitor.
 */
interface Drawing {
  readonly start: string;
  readonly sections: readonly { readonly boxes: readonly Box[]; readonly end: string }[];
}

interface Box extends Pick<Seat, "index" | "category"> {
  /** Begins with the markup between the previous seat and this one. */
  readonly beforePrice: string;
  readonly beforePriceText: string;
  readonly beforeState: string;
}

/** By the seats of the first section, which `Programme` keeps for each chart. */
const drawings = new WeakMap<readonly Seat[], WeakMap<Language, Drawing>>();

function drawingOf(language: Language, performance: Performance, drawn: readonly DrawnSection[]): Drawing {
  const places = placesOf(
    performance,
    drawn.flatMap(({ seats }) => seats),
  );
  const { width, height, stage } = places;
  const zoom = html`<p class="zoom" hidden>
    <span class="hint">${language.say("tapToZoom")}</span>
    <button type="button" class="quiet" data-zoom="out" aria-label="${language.say("zoomOut")}">−</button>
    <button type="button" class="quiet" data-zoom="in" aria-label="${language.say("zoomIn")}">+</button>
  </p>`;
  const stageName = html`${
    stage !== undefined &&
    html`<span class="stage" style="--x:${stage.x};--y:${stage.y}">${language.say("stage")}</span>`
  }`;
  return {
    start: `${zoom.text}<div class="plan" tabindex="-1"><div style="--w:${width};--h:${height}">${stageName.text}`,
    sections: drawn.map(({ section, seats }) => {
      const boxes: Box[] = [];
      let between = `<fieldset>${sectionName(section, seats.map(places.at)).text}`;
      for (const row of rowsOf(seats)) {
        between += `<span data-row="${escaped(row[0]!.rowName)}">${rowName(row, places).text}`;
        boxes.push(...row.map((seat, at) => boxOf(language, seat, places.at(seat), at === 0 ? between : "")));
        between = "</span>";
      }
      return { boxes, end: `${between}</fieldset>` };
    }),
  };
}

function boxOf(language: Language, seat: Seat, { x, y }: Point, before: string): Box {
  const { index, rowName: row, label, category, attributes } = seat;
  const isAccessible = attributes.includes("accessible");
  const marks = [
    isAccessible && language.say("forWheelchair"),
    attributes.includes("restrictedView") && language.say("restrictedView"),
  ].filter((mark) => mark !== false);
  const classes = `c${colourOf(category)}${isAccessible ? " wheelchair" : ""}`;
  const name = escaped(language.say("row", { row, seat: label }));
  return {
    index,
    category,
    beforePrice: flat`${before}<input type="checkbox" name="seat" value="${index}" class="${classes}" data-price="`,
    beforePriceText: flat`" data-seat="${escaped(label)}" style="--x:${x};--y:${y}" aria-label="${name}, `,
    beforeState: flat`${marks.map((mark) => `, ${escaped(mark)}`).join("")}"`,
  };
}

/** Makes a string in one piece. A plain template keeps its pieces, which each visit would have to walk. */
const flat = (parts: TemplateStringsArray, ...values: readonly (string | number)[]): string =>
  parts.flatMap((part, at) => [part, values[at] ?? ""]).join("");

const escaped = (text: string): string => html`${text}`.text;

/** Writes the name of a section above its middle. */
function sectionName({ name }: Section, seats: readonly Point[]): Html {
  const xs = seats.map(({ x }) => x);
  const middle = Math.round((Math.min(...xs) + Math.max(...xs)) / 2);
  const top = Math.min(...seats.map(({ y }) => y)) - PITCH;
  return html`<legend style="--x:${middle};--y:${top}">${name}</legend>`;
}

/** Writes the name of a row on the left of its seats. Screen readers hear it with each seat. */
function rowName(row: readonly Seat[], places: Places): Html {
  const { x, y } = row.map(places.at).reduce((left, other) => (other.x < left.x ? other : left));
  return html`<i style="--x:${x};--y:${y}" aria-hidden="true">${row[0]!.rowName}</i>`;
}

function rowsOf(seats: readonly Seat[]): readonly (readonly Seat[])[] {
  const rows = new Map<number, Seat[]>();
  for (const seat of seats) {
    rows.getOrInsert(seat.row, []).push(seat);
  }
  return [...rows.values()];
}

const freeByImage = new WeakMap<ticketing.SeatMapImage, ReadonlySet<number>>();

/** Returns the indexes of all free seats of a section. */
export function freeSeats(image: ticketing.SeatMapImage): ReadonlySet<number> {
  const known = freeByImage.get(image);
  if (known !== undefined) return known;
  const free = new Set<number>();
  for (const { seat, seatCount, state } of image.runs) {
    if (state === "free") for (let at = 0; at < seatCount; at++) free.add(seat + at);
  }
  freeByImage.set(image, free);
  return free;
}

interface Point {
  readonly x: number;
  readonly y: number;
}

interface Places {
  readonly width: number;
  readonly height: number;
  /** Undefined when the plan shows a part of the hall. */
  readonly stage: Point | undefined;
  readonly at: (seat: Seat) => Point;
}

/** Places seats on the plan in pixels. Charts have units of their own, and some have no positions at all. */
function placesOf({ hall, sections }: Performance, seats: readonly Seat[]): Places {
  let nearest = Infinity;
  for (const [at, seat] of seats.entries()) {
    const before = seats[at - 1];
    if (before?.row === seat.row) {
      nearest = Math.min(nearest, Math.hypot(seat.x - before.x, seat.y - before.y));
    }
  }
  const isDrawn = nearest > 0 && nearest < Infinity;
  const scale = isDrawn ? PITCH / nearest : PITCH;
  const firstOfRow = new Map<number, number>();
  for (const { row, index } of seats) if (!firstOfRow.has(row)) firstOfRow.set(row, index);
  const rows = [...firstOfRow.keys()];
  const raw = (seat: Seat): Point =>
    isDrawn ? seat : { x: seat.index - firstOfRow.get(seat.row)!, y: rows.indexOf(seat.row) };
  const isWhole = isDrawn && seats.length === sections.reduce((sum, { seatCount }) => sum + seatCount, 0);
  let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity];
  for (const seat of seats) {
    const { x, y } = raw(seat);
    [left, top] = [Math.min(left, x), Math.min(top, y)];
    [right, bottom] = [Math.max(right, x), Math.max(bottom, y)];
  }
  // The plan is shorter than the hall where the stage is far from the first row.
  const distance = STAGE_DISTANCE / scale;
  const stage = {
    x: Math.min(Math.max(hall.focalX, left - distance), right + distance),
    y: Math.min(Math.max(hall.focalY, top - distance), bottom + distance),
  };
  if (isWhole) {
    [left, top] = [Math.min(left, stage.x), Math.min(top, stage.y)];
    [right, bottom] = [Math.max(right, stage.x), Math.max(bottom, stage.y)];
  }
  const marginLeft = MARGIN + LETTER * Math.max(...seats.map(({ rowName: name }) => name.length));
  const toPixels = ({ x, y }: Point): Point => ({
    x: Math.round((x - left) * scale) + marginLeft,
    y: Math.round((y - top) * scale) + MARGIN,
  });
  const corner = toPixels({ x: right, y: bottom });
  return {
    width: corner.x + MARGIN,
    height: corner.y + MARGIN,
    stage: isWhole ? toPixels(stage) : undefined,
    at: (seat) => toPixels(raw(seat)),
  };
}
