import { createHash } from "node:crypto";
import type { Questionnaire } from "../attendees/answers.ts";
import type { ticketing } from "../../client/index.ts";
import type { Performance } from "../programme.ts";
import { productOf } from "./catalogue.ts";
import { type Chosen, chosenOf } from "./choice-fields.ts";

/** One future ticket of a hold: a product, or a place in the hall with its price type. */
export interface HeldLine extends Chosen, Questionnaire {
  /** From 1. */
  readonly lineNumber: number;
  /** 0 unless it is an add-on. */
  readonly parentLineNumber: number;
  /** Name of the product with its option; empty for a place in the hall. */
  readonly name: string;
  /** Minor units; 0 for a place in the hall. */
  readonly price: number;
}

export function heldLinesOf(performance: Performance, hold: ticketing.HoldDetails): HeldLine[] {
  const { holdId, seatCount, lines, guests, lineAnswers } = hold;
  return Array.from({ length: seatCount }, (_, nth) => {
    const line = lines.at(nth);
    const lineNumber = nth + 1;
    const productNumber = line?.productNumber ?? guests[nth]?.priceType ?? 1;
    const { questions = [], options = [] } = productOf(performance, productNumber) ?? {};
    return {
      lineNumber,
      ...chosenOf(productNumber, options.length === 0 ? undefined : line?.sectionNumber),
      parentLineNumber: line?.parentLineNumber ?? 0,
      name: line?.productName ?? "",
      price: line?.price ?? 0,
      prefix: `q-${holdId}-${lineNumber}`,
      questions,
      stored: lineAnswers.find((each) => each.lineNumber === lineNumber)?.answers ?? [],
    };
  });
}

export const addOnsOf = (lines: readonly HeldLine[], { lineNumber }: HeldLine): HeldLine[] =>
  lines.filter(({ parentLineNumber }) => parentLineNumber === lineNumber);

/**
 * Digest of the lines of a hold, which the cart sends as `lines-${holdId}`. Fields name lines by position, so those of a
 * page from before a change would give one attendee's answers to another, or remove a second ticket.
 */
export function digestOf({ seats, lines, guests, seatCount }: ticketing.HoldDetails): string {
  const parts = [
    seatCount,
    seats.map(({ seat }) => seat),
    guests,
    lines.map((line) => [line.productNumber, line.sectionNumber, line.parentLineNumber]),
  ];
  return createHash("sha256").update(JSON.stringify(parts)).digest("base64url").slice(0, 8);
}

/** Returns a form if it was written for the lines that a hold has now. */
export const formFor = (
  hold: ticketing.HoldDetails,
  form: URLSearchParams | undefined,
): URLSearchParams | undefined => (form?.get(`lines-${hold.holdId}`) === digestOf(hold) ? form : undefined);

/** Counts the tickets of a hold without their add-ons. */
export const ticketCountOf = ({
  seatCount,
  lines,
}: Pick<ticketing.HoldPlaced, "seatCount" | "lines">): number =>
  seatCount - lines.filter(({ parentLineNumber }) => parentLineNumber !== undefined).length;
