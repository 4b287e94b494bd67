import { Rejection } from "../../contract/rejection.ts";
import type { Show } from "../halls/show.ts";
import { seatsPerHoldMax } from "../ticketing-limits.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import { requiredAddOnsOf } from "./availability.ts";
import { isAddOn, isPriceType, type Line, type Product } from "./product.ts";

export interface WantedProduct {
  readonly productNumber: number;
  readonly sectionNumber?: number | undefined;
}

export interface WantedLine extends WantedProduct {
  readonly ticketCount: number;
  readonly addOns: readonly WantedProduct[];
}

/** Turns a request into one line for each ticket. It checks the structure; `checkLines` checks who may have them now. */
export function readLines(show: Show, wanted: readonly WantedLine[]): Line[] | Rejection {
  const lines: Line[] = [];
  const addOnLines: Line[] = [];
  for (const { ticketCount: count, addOns: chosen, ...main } of wanted) {
    const line = readLine(show, main);
    if (line instanceof Rejection) return line;
    if (isAddOn(show.products.get(line.productNumber)!)) {
      return new Rejection(RejectionCode.AddOnAlone, line.productNumber);
    }
    const addOns = readAddOns(show, line.productNumber, chosen);
    if (addOns instanceof Rejection) return addOns;

    const total = lines.length + addOnLines.length + count * (1 + addOns.length);
    if (total > seatsPerHoldMax) return new Rejection(RejectionCode.CountOutOfRange, total);
    for (let nth = 0; nth < count; nth++) {
      const parentLineNumber = lines.push(line);
      addOnLines.push(...addOns.map((addOn) => ({ ...addOn, parentLineNumber })));
    }
  }
  return lines.length === 0 ? new Rejection(RejectionCode.CountOutOfRange, 0) : [...lines, ...addOnLines];
}

export function readLine(show: Show, { productNumber, sectionNumber }: WantedProduct): Line | Rejection {
  const product = isPriceType(productNumber) ? undefined : show.products.get(productNumber);
  if (product === undefined) return new Rejection(RejectionCode.UnknownProduct, productNumber);
  const { options, quotas, price } = product;
  // Replies name the first quota of a product without options, so a request may too.
  const area = sectionNumber === undefined ? quotas.at(0) : sectionNumber - 1;
  const isFit = area !== undefined && (options.length > 0 ? options.includes(area) : area === quotas[0]);
  return isFit
    ? { productNumber, area, price, parentLineNumber: 0 }
    : new Rejection(RejectionCode.OptionNeeded, productNumber);
}

/** Gives as many lines of each product their former price as the hold had. @returns all lines, and those beyond that */
export function withHeldPrices(
  wanted: readonly Line[],
  held: readonly Line[],
): { lines: Line[]; added: Line[] } {
  const left = Map.groupBy(held, ({ productNumber }) => productNumber);
  const added: Line[] = [];
  const lines = wanted.map((line) => {
    const former = left.get(line.productNumber)?.shift();
    if (former === undefined) added.push(line);
    return { ...line, price: former?.price ?? line.price };
  });
  return { lines, added };
}

/** Checks the products of all add-ons of one ticket: they can belong to it, are within their bounds, and none is missing. */
export function checkAddOns(
  show: Show,
  parentNumber: number,
  productNumbers: readonly number[],
): Rejection | undefined {
  const alone = productNumbers.find((each) => !show.products.get(each)!.needs.includes(parentNumber));
  if (alone !== undefined) return new Rejection(RejectionCode.AddOnAlone, alone);
  const missing = requiredAddOnsOf(show, parentNumber).find(
    (each) => !productNumbers.includes(each.productNumber),
  );
  if (missing !== undefined) return new Rejection(RejectionCode.AddOnMissing, missing.productNumber);
  return checkBounds(show, productNumbers);
}

/** @param productNumbers the product of each ticket */
export function checkBounds(show: Show, productNumbers: readonly number[]): Rejection | undefined {
  for (const [productNumber, { length: count }] of Map.groupBy(productNumbers, (each) => each)) {
    const { countMin = 0, countMax = 0 }: Partial<Product> = show.products.get(productNumber) ?? {};
    if (count < countMin) return new Rejection(RejectionCode.TooFewOfProduct, productNumber);
    if (countMax !== 0 && count > countMax) {
      return new Rejection(RejectionCode.TooManyOfProduct, productNumber);
    }
  }
  return undefined;
}

function readAddOns(show: Show, parentNumber: number, chosen: readonly WantedProduct[]): Line[] | Rejection {
  const included = requiredAddOnsOf(show, parentNumber)
    .filter(
      ({ productNumber, options }) =>
        options.length === 0 && !chosen.some((each) => each.productNumber === productNumber),
    )
    .flatMap(({ productNumber, countMin }) =>
      Array.from({ length: Math.max(1, countMin) }, () => ({ productNumber })),
    );
  const lines: Line[] = [];
  for (const addOn of [...included, ...chosen]) {
    const line = readLine(show, addOn);
    if (line instanceof Rejection) return line;
    lines.push(line);
  }
  return (
    checkAddOns(
      show,
      parentNumber,
      lines.map(({ productNumber }) => productNumber),
    ) ?? lines
  );
}
