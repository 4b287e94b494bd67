import { quotasPerProductMax, seatsPerHoldMax } from "@lockstep/domain/ticketing/ticketing-limits";
import { type Asset, type ticketing, writeAmount } from "../../../client/index.ts";
import { isPriceType, type Product, type Question } from "../../box-office/products/catalogue.ts";
import { chosenHallTime, hallTimeValue } from "../../hall-time.ts";
import { readPercent } from "../price-rows.ts";
import { typedBetween, typedName, typedPrice } from "./typed-terms.ts";

export type DraftText =
  | "name"
  | "description"
  | "price"
  | "tax"
  | "onSale"
  | "saleEnds"
  | "countMin"
  | "countMax"
  | "allocation";
export type DraftFlag = "isStaffOnly" | "isRequired" | "isWithdrawn";
/** Numbers of quotas, or for `needs` those of products. */
export type DraftList = "quotas" | "options" | "needs";

/** A product as the organiser types it. An empty text leaves its term out. */
export interface ProductDraft
  extends
    Readonly<Record<DraftText, string>>,
    Readonly<Record<DraftFlag, boolean>>,
    Readonly<Record<DraftList, readonly number[]>> {
  readonly isPriceType: boolean;
  /** 0 for none. */
  readonly afterProductNumber: number;
  readonly questions: readonly Question[];
}

export type ProductTerms = Omit<ticketing.SetProduct, "showId" | "productNumber">;

const ALLOCATION_MAX = 255;

/** @param product undefined for a new one */
export function productDraftOf(product: Product | undefined, asset: Asset, timeZone: string): ProductDraft {
  const shown = (timeUs?: number): string => (timeUs === undefined ? "" : hallTimeValue(timeUs, timeZone));
  return {
    isPriceType: product !== undefined && isPriceType(product),
    name: product?.name ?? "",
    description: product?.description ?? "",
    price: product?.price === undefined ? "" : writeAmount(asset, product.price),
    // A rate of 0 is the product's own, and differs from none.
    tax: product?.taxPpm === undefined ? "" : String(product.taxPpm / 10_000),
    onSale: shown(product?.onSaleAt),
    saleEnds: shown(product?.saleEndsAt),
    countMin: String(product?.countMin ?? ""),
    countMax: String(product?.countMax ?? ""),
    allocation: String(product?.allocation ?? ""),
    afterProductNumber: product?.afterProductNumber ?? 0,
    isStaffOnly: product?.isStaffOnly ?? false,
    isRequired: product?.isRequired ?? false,
    isWithdrawn: product?.isWithdrawn ?? false,
    quotas: product?.quotas.map(({ sectionNumber }) => sectionNumber) ?? [],
    options: product?.options.map(({ sectionNumber }) => sectionNumber) ?? [],
    needs: product?.needs.map(({ productNumber }) => productNumber) ?? [],
    questions: product?.questions ?? [],
  };
}

/** @throws Error with a sentence about the first mistake */
export function readProduct(draft: ProductDraft, asset: Asset, timeZone: string): ProductTerms {
  return {
    ...(draft.isPriceType ? { name: "" } : readOwnTerms(draft, asset)),
    description: draft.description.trim(),
    isWithdrawn: draft.isWithdrawn,
    ...readTax(draft.tax),
    ...readSalePeriod(draft, timeZone),
    ...readBounds(draft),
    ...(draft.allocation.trim() !== "" && {
      allocation: typedBetween("The allocation", draft.allocation, 1, ALLOCATION_MAX),
    }),
    questions: readQuestions(draft.questions),
  };
}

/** Reads the terms that a price type takes from its hall. */
function readOwnTerms(draft: ProductDraft, asset: Asset): Omit<ProductTerms, "description"> {
  const { quotas, options, needs, afterProductNumber } = draft;
  const name = typedName("The product’s name", draft.name);
  const price = typedPrice("The price", draft.price, asset);
  if (quotas.length + options.length === 0) {
    throw new RangeError("Choose a quota from which the product takes its places.");
  }
  if (quotas.some((each) => options.includes(each))) {
    throw new RangeError(
      "A quota is ticked under both “Takes a place from each of” and “The buyer chooses one of”. Untick one.",
    );
  }
  if (quotas.length > quotasPerProductMax) {
    throw new RangeError(`A product can take a place from each of ${quotasPerProductMax} quotas at most.`);
  }
  return {
    name,
    price,
    isStaffOnly: draft.isStaffOnly,
    isRequired: draft.isRequired && needs.length > 0,
    ...(afterProductNumber !== 0 && { afterProductNumber }),
    quotas: quotas.map((sectionNumber) => ({ sectionNumber })),
    options: options.map((sectionNumber) => ({ sectionNumber })),
    needs: needs.map((productNumber) => ({ productNumber })),
  };
}

function readTax(text: string): Pick<ProductTerms, "taxPpm"> {
  if (text.trim() === "") return {};
  const taxPpm = readPercent(text);
  if (taxPpm !== undefined && taxPpm <= 1_000_000) return { taxPpm };
  throw new RangeError("The tax is a percentage up to 100, such as 7 or 5.5.");
}

function readSalePeriod(
  draft: ProductDraft,
  timeZone: string,
): Pick<ProductTerms, "onSaleAt" | "saleEndsAt"> {
  const onSaleAt = chosenHallTime(draft.onSale, timeZone);
  const saleEndsAt = chosenHallTime(draft.saleEnds, timeZone);
  if (saleEndsAt !== undefined && saleEndsAt <= (onSaleAt ?? 0)) {
    throw new RangeError("The product’s sale must end after it begins.");
  }
  return { ...(onSaleAt !== undefined && { onSaleAt }), ...(saleEndsAt !== undefined && { saleEndsAt }) };
}

function readBounds(draft: ProductDraft): Pick<ProductTerms, "countMin" | "countMax"> {
  const read = (subject: string, text: string): number | undefined =>
    text.trim() === "" ? undefined : typedBetween(subject, text, 1, seatsPerHoldMax);
  const [countMin, countMax] = [read("The minimum", draft.countMin), read("The maximum", draft.countMax)];
  if ((countMin ?? 0) > (countMax ?? Infinity)) throw new RangeError("The minimum is above the maximum.");
  return { ...(countMin !== undefined && { countMin }), ...(countMax !== undefined && { countMax }) };
}

function readQuestions(typed: readonly Question[]): Question[] {
  const questions = typed.map((question) => ({ ...question, label: question.label.trim() }));
  for (const [at, { kind, label, choices }] of questions.entries()) {
    const earlier = questions.slice(0, at);
    if (label === "") throw new RangeError(`Question ${at + 1} has no text.`);
    if (earlier.some((other) => other.label === label)) throw new RangeError(`“${label}” is asked twice.`);
    if (kind === "name" && earlier.some((other) => other.kind === kind)) {
      throw new RangeError(`A product asks for one attendee’s name. Make “${label}” a text.`);
    }
    const distinct = new Set(choices.split("\n").flatMap((line) => line.trim() || []));
    if (kind === "choice" && distinct.size < 2) {
      throw new RangeError(`“${label}” needs two or more choices, one on each line.`);
    }
  }
  return questions;
}
