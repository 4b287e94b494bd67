import { Rejection } from "../../contract/rejection.ts";
import type { Show } from "../halls/show.ts";
import { normalPriceType, priceTypesMax } from "../prices/tariff.ts";
import { isSlip } from "../shows/typed-time.ts";
import { priceMax, productsMax, seatsPerHoldMax } from "../ticketing-limits.ts";
import { type Message, QuestionKind, RejectionCode } from "../ticketing-messages.ts";
import { isAddOn, isPriceType, plainProduct, type Product, type Question, showsTax } from "./product.ts";

type Given = Message<"SetProduct">;

/** Reads and checks the terms of a product. Changes nothing. */
export function readProduct(show: Show, given: Given, now: number): Product | Rejection {
  const nextNumber = 1 + Math.max(priceTypesMax, ...show.products.keys());
  const { productNumber = nextNumber } = given;
  const isKnown = show.products.has(productNumber) || show.tariff.has(productNumber);
  if (given.productNumber !== undefined && !isKnown) {
    return new Rejection(RejectionCode.UnknownProduct, productNumber);
  }
  if (productNumber > priceTypesMax + productsMax) {
    return new Rejection(RejectionCode.LimitReached, productsMax);
  }

  const before = show.products.get(productNumber) ?? plainProduct(productNumber);
  let { lastQuestionNumber } = before;
  const questions = given.questions.map(({ questionNumber = 0, kind, isRequired, label, choices }) => ({
    questionNumber: before.questions.some((each) => each.questionNumber === questionNumber)
      ? questionNumber
      : ++lastQuestionNumber,
    kind,
    isRequired,
    label: label.trim(),
    choices: kind === QuestionKind.Choice ? linesOf(choices).join("\n") : "",
  }));
  const product: Product = {
    productNumber,
    name: given.name.trim(),
    description: given.description.trim(),
    price: given.price ?? 0,
    taxPpm: given.taxPpm ?? showsTax,
    onSaleAt: given.onSaleAt ?? 0,
    saleEndsAt: given.saleEndsAt ?? 0,
    countMin: given.countMin ?? 0,
    countMax: given.countMax ?? 0,
    allocation: given.allocation ?? 0,
    afterProductNumber: given.afterProductNumber ?? 0,
    isStaffOnly: given.isStaffOnly,
    isRequired: given.isRequired,
    isWithdrawn: given.isWithdrawn,
    quotas: given.quotas.map(({ sectionNumber }) => sectionNumber - 1),
    options: given.options.map(({ sectionNumber }) => sectionNumber - 1),
    needs: [...new Set(given.needs.map((each) => each.productNumber))],
    lastQuestionNumber,
    questions,
  };
  const rejection =
    (isPriceType(productNumber)
      ? checkPriceType(show, product, given)
      : checkOwnTerms(show, product, given)) ??
    checkNumbers(product, before, now) ??
    checkQuestions(questions);
  return rejection ?? (isPriceType(productNumber) ? { ...product, name: "" } : product);
}

/** True if the places or the tax of holds and tickets depend on what differs between two versions of a product. */
export function changesClaims(show: Show, before: Product, after: Product): boolean {
  const rateOf = ({ taxPpm }: Product): number => (taxPpm === showsTax ? show.terms.taxPpm : taxPpm);
  const hasSameQuotas = new Set(before.quotas).symmetricDifference(new Set(after.quotas)).size === 0;
  return !hasSameQuotas || rateOf(before) !== rateOf(after) || isAddOn(before) !== isAddOn(after);
}

function checkPriceType(show: Show, product: Product, { price }: Given): Rejection | undefined {
  const {
    productNumber,
    quotas,
    options,
    needs,
    afterProductNumber,
    isStaffOnly,
    isRequired,
    isWithdrawn,
    name,
  } = product;
  const { onSaleAt, saleEndsAt, countMin, countMax, allocation } = product;
  const hasOwnPlaces = quotas.length + options.length + needs.length + afterProductNumber > 0 || isRequired;
  const hasOwnPrices =
    price !== undefined || isStaffOnly || (name !== "" && name !== show.tariff.nameOf(productNumber));
  // Guests get the full price without choosing it.
  const isRestricted = onSaleAt + saleEndsAt + countMin + countMax + allocation > 0 || isWithdrawn;
  const isUnfit = hasOwnPlaces || hasOwnPrices || (isRestricted && productNumber === normalPriceType);
  return isUnfit ? new Rejection(RejectionCode.NotForPriceType) : undefined;
}

function checkOwnTerms(show: Show, product: Product, { price }: Given): Rejection | undefined {
  if (product.name === "" || price === undefined || (product.isRequired && !isAddOn(product))) {
    return new Rejection(RejectionCode.ProductIncomplete);
  }
  const areas = [...product.quotas, ...product.options];
  if (areas.length === 0) return new Rejection(RejectionCode.ProductWithoutQuota);
  const unknown = areas.find((area) => !show.isArea(area));
  if (unknown !== undefined) return new Rejection(RejectionCode.UnknownSection, unknown + 1);
  const repeated = areas.find((area, nth) => areas.indexOf(area) !== nth);
  if (repeated !== undefined) return new Rejection(RejectionCode.QuotaRepeated, repeated + 1);
  return checkNeeds(show, product) ?? checkPredecessors(show, product);
}

/** Add-ons have one level, so no two can need each other. */
function checkNeeds({ products }: Show, { productNumber, needs }: Product): Rejection | undefined {
  for (const needed of needs) {
    const parent = products.get(needed);
    if (parent === undefined && !isPriceType(needed)) {
      return new Rejection(RejectionCode.UnknownProduct, needed);
    }
    if (needed === productNumber || isPriceType(needed) || isAddOn(parent!)) {
      return new Rejection(RejectionCode.NestedAddOn, needed);
    }
  }
  const own =
    needs.length === 0 ? undefined : products.values().find((each) => each.needs.includes(productNumber));
  return own && new Rejection(RejectionCode.NestedAddOn, own.productNumber);
}

function checkPredecessors(
  { products }: Show,
  { productNumber, afterProductNumber }: Product,
): Rejection | undefined {
  for (let next = afterProductNumber; next !== 0; next = products.get(next)!.afterProductNumber) {
    if (next === productNumber) return new Rejection(RejectionCode.ProductsWaitInCircle, afterProductNumber);
    if (isPriceType(next) || !products.has(next)) return new Rejection(RejectionCode.UnknownProduct, next);
  }
  return undefined;
}

function checkNumbers(product: Product, before: Product, now: number): Rejection | undefined {
  const { price, taxPpm, onSaleAt, saleEndsAt, countMin, countMax } = product;
  if (price > priceMax) return new Rejection(RejectionCode.PriceOutOfRange, price);
  if (taxPpm > 1_000_000) return new Rejection(RejectionCode.PriceOutOfRange, taxPpm);
  if (countMin > Math.min(seatsPerHoldMax, countMax || Infinity)) {
    return new Rejection(RejectionCode.CountOutOfRange, countMin);
  }
  if (saleEndsAt !== 0 && saleEndsAt <= onSaleAt) {
    return new Rejection(RejectionCode.TimesOutOfOrder, saleEndsAt);
  }
  return checkTimes([onSaleAt, saleEndsAt], [before.onSaleAt, before.saleEndsAt], now);
}

/** Rejects a new time that was typed in another unit. */
export function checkTimes(
  times: readonly number[],
  kept: readonly number[],
  now: number,
): Rejection | undefined {
  const slip = times.find((time) => time !== 0 && !kept.includes(time) && isSlip(time, now));
  return slip === undefined ? undefined : new Rejection(RejectionCode.TimeOutOfRange, slip);
}

function checkQuestions(questions: readonly Question[]): Rejection | undefined {
  const unclear = questions.findIndex(({ questionNumber, kind, label, choices }, nth) => {
    const isRepeated = questions
      .slice(0, nth)
      .some(
        (other) =>
          other.label === label ||
          other.questionNumber === questionNumber ||
          (kind === QuestionKind.Name && other.kind === kind),
      );
    return label === "" || isRepeated || (kind === QuestionKind.Choice && linesOf(choices).length < 2);
  });
  return unclear < 0 ? undefined : new Rejection(RejectionCode.QuestionUnclear, unclear + 1);
}

function linesOf(choices: string): string[] {
  return [...new Set(choices.split("\n").map((line) => line.trim()))].filter((line) => line !== "");
}
