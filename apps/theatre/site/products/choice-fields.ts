import { productsMax } from "@lockstep/domain/ticketing/ticketing-limits";
import { type Html, html } from "@lockstep/host/features/pages/html";
import type { Language } from "../language.ts";
import type { Visit } from "../layout.ts";
import type { Performance } from "../programme.ts";
import {
  addOnsFor,
  includedCount,
  isPublic,
  openOptionsOf,
  type Product,
  type Quota,
  quotaOf,
  shownPriceOf,
} from "./catalogue.ts";

/** A product with its option, as commands name it. */
export interface Chosen {
  readonly productNumber: number;
  readonly sectionNumber?: number;
}

export const chosenOf = (productNumber: number, sectionNumber: number | undefined): Chosen =>
  sectionNumber === undefined ? { productNumber } : { productNumber, sectionNumber };

/** Reads a count. @returns 0 for an empty field, and NaN for anything but a whole number up to `max` */
export function countIn(text: string | null, max: number): number {
  const trimmed = (text ?? "").trim();
  return /^\d*$/.test(trimmed) && Number(trimmed) <= max ? Number(trimmed) : Number.NaN;
}

/** Reads the value of a list that `optionList` wrote; undefined if nothing is chosen. */
export const optionIn = (text: string | null): number | undefined => countIn(text, 999) || undefined;

export const priceText = (language: Language, { asset }: Performance, amount: number): string =>
  amount === 0 ? language.say("noCharge") : language.money(amount, asset);

/** Writes the options of a product for a `select`. The chosen one stays, also if it is full or has closed. */
export function optionList(
  { language, nowUs }: Visit,
  performance: Performance,
  product: Product,
  chosen?: number,
): Html[] {
  const open = openOptionsOf(performance, product, nowUs);
  const kept = chosen === undefined ? undefined : quotaOf(performance, chosen);
  const option = ({ sectionNumber, name, opensAt, closesAt, freeCount }: Quota): Html => {
    const isChosen = sectionNumber === chosen;
    const parts = [
      name,
      opensAt !== undefined && language.period(opensAt, closesAt!, performance.timeZone),
      freeCount > 0 ? language.say("freePlaces", { count: freeCount }) : !isChosen && language.say("soldOut"),
    ];
    return html`<option value="${sectionNumber}" ${isChosen ? "selected" : freeCount === 0 && "disabled"}>
      ${parts.filter(Boolean).join(" · ")}
    </option>`;
  };
  return (kept === undefined || open.includes(kept) ? open : [kept, ...open]).map(option);
}

/**
 * Writes the fields for the add-ons of one ticket. Each has the name `${prefix}-${productNumber}`, and its value is a
 * count, or one option.
 *
 * @param chosen the add-ons that the fields begin with
 */
export function addOnFields(
  visit: Visit,
  performance: Performance,
  parentNumber: number,
  prefix: string,
  chosen: readonly Chosen[],
): Html[] {
  return addOnsFor(performance, parentNumber).flatMap((addOn) => {
    const own = chosen.filter(({ productNumber }) => productNumber === addOn.productNumber);
    const isOffered = isPublic(addOn) && (addOn.status === "onSale" || addOn.status === "soldOut");
    if (isFixed(addOn) || (own.length === 0 && !isOffered)) return [];
    const fields = fieldsOf(visit, performance, addOn, `${prefix}-${addOn.productNumber}`, own);
    return html`<div class="add-on">
      ${fields} ${addOn.description !== "" && html`<small>${addOn.description}</small>`}
    </div>`;
  });
}

/** Reads the fields that `addOnFields` wrote. @returns undefined if a count is no number, or too large */
export function addOnsIn(
  form: URLSearchParams,
  performance: Performance,
  parentNumber: number,
  prefix: string,
): Chosen[] | undefined {
  const chosen: Chosen[] = [];
  for (const addOn of addOnsFor(performance, parentNumber)) {
    const { productNumber, options } = addOn;
    const name = `${prefix}-${productNumber}`;
    if (options.length > 0) {
      const sections = form.getAll(name).flatMap((text) => optionIn(text) ?? []);
      chosen.push(...sections.map((sectionNumber) => ({ productNumber, sectionNumber })));
      continue;
    }
    const count = isFixed(addOn) ? includedCount(addOn) : countIn(form.get(name), productsMax);
    if (Number.isNaN(count)) return undefined;
    chosen.push(...Array.from({ length: count }, () => ({ productNumber })));
  }
  return chosen.length > productsMax ? undefined : chosen;
}

/** True for a part of a package that leaves nothing to choose. */
export const isFixed = (addOn: Product): boolean => includedCount(addOn) > 0 && addOn.options.length === 0;

function fieldsOf(
  visit: Visit,
  performance: Performance,
  addOn: Product,
  name: string,
  own: readonly Chosen[],
): Html[] {
  const { language } = visit;
  const { options, countMin = 1, countMax = productsMax, status } = addOn;
  const isGone = status === "soldOut" && own.length === 0;
  const price = priceText(language, performance, shownPriceOf(performance, addOn));
  const included = includedCount(addOn);
  const label = (isIncluded = false): string =>
    [addOn.name, !isIncluded && price, isGone && language.say("soldOut")].filter(Boolean).join(" · ");
  const disabled = isGone && "disabled";
  if (options.length > 0) {
    // Each update of the cart adds an empty list, until the ticket has as many as it may.
    const length = Math.min(countMax, Math.max(countMin, own.length + 1));
    return Array.from(
      { length: Math.max(length, own.length) },
      (_, nth) =>
        html`<label>
          ${label(nth < included)}
          <select name="${name}" ${disabled}>
            <option value="">${language.say(nth < included ? "pleaseChoose" : "noAddOn")}</option>
            ${optionList(visit, performance, addOn, own[nth]?.sectionNumber)}
          </select>
        </label>`,
    );
  }
  if (countMax === 1) {
    return [
      html`<label class="ticked">
        <input type="checkbox" name="${name}" value="1" ${own.length > 0 && "checked"} ${disabled} />
        ${label()}
      </label>`,
    ];
  }
  return [
    html`<label>
      ${label()}
      <input type="number" name="${name}" value="${own.length}" min="0" max="${countMax}" ${disabled} />
    </label>`,
  ];
}
