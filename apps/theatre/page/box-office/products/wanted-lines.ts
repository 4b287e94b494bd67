import type { ticketing } from "../../../client/index.ts";
import { type Catalogue, isAddOn, ownProducts, type Product, productIn, quotaIn } from "./catalogue.ts";

export interface WantedProduct {
  readonly productNumber: number;
  /** The chosen option. */
  readonly sectionNumber?: number;
}

/** Tickets of one product, each with the same add-ons. */
export interface WantedLine extends WantedProduct {
  /** 0 while the typed text is no valid number. */
  readonly ticketCount: number;
  readonly addOns: readonly WantedProduct[];
}

/** Lists the products with which a line can begin. Staff sell whatever is not withdrawn. */
export function mainProducts(catalogue: Catalogue): Product[] {
  return ownProducts(catalogue).filter((product) => !isAddOn(product) && !product.isWithdrawn);
}

export function addOnsFor(catalogue: Catalogue, productNumber: number): Product[] {
  return catalogue.products.filter(
    ({ needs, isWithdrawn }) => !isWithdrawn && needs.some((each) => each.productNumber === productNumber),
  );
}

/** Counts the add-ons of a product that a ticket must have. */
export const requiredCountOf = ({ isRequired, countMin = 1 }: Product): number => (isRequired ? countMin : 0);

/** Begins a line with one ticket and its required add-ons. */
export function newLine(catalogue: Catalogue, product: Product, nowUs: number): WantedLine {
  const addOns = addOnsFor(catalogue, product.productNumber).flatMap((addOn) =>
    Array.from({ length: requiredCountOf(addOn) }, () => suggested(catalogue, addOn, nowUs)),
  );
  return { ...suggested(catalogue, product, nowUs), ticketCount: 1, addOns };
}

/** Turns the lines of a hold into a request. Only neighbours are joined, because answers belong to a position. */
export function wantedLinesOf(catalogue: Catalogue, held: ticketing.HoldDetails["lines"]): WantedLine[] {
  const wantedOf = ({ productNumber, sectionNumber }: (typeof held)[number]): WantedProduct =>
    productIn(catalogue, productNumber)?.options.length
      ? { productNumber, sectionNumber }
      : { productNumber };
  const lines: WantedLine[] = [];
  for (const [at, line] of held.entries()) {
    if (line.parentLineNumber !== undefined) continue;
    const addOns = held.filter(({ parentLineNumber }) => parentLineNumber === at + 1).map(wantedOf);
    const [last, next] = [lines.at(-1), { ...wantedOf(line), addOns, ticketCount: 1 }];
    if (last !== undefined && JSON.stringify({ ...last, ticketCount: 1 }) === JSON.stringify(next)) {
      lines[lines.length - 1] = { ...last, ticketCount: last.ticketCount + 1 };
    } else lines.push(next);
  }
  return lines;
}

/** Chooses the first option that has room and has not closed, such as the next time slot. */
function suggested(catalogue: Catalogue, { productNumber, options }: Product, nowUs: number): WantedProduct {
  const option = options.find(({ sectionNumber }) => {
    const { freeCount, closesAt = Infinity } = quotaIn(catalogue, sectionNumber)!;
    return freeCount > 0 && closesAt > nowUs;
  });
  return { productNumber, ...(option ?? options[0]) };
}
