import { isPriceType } from "@lockstep/domain/ticketing/products/product";
import { seatsPerHoldMax } from "@lockstep/domain/ticketing/ticketing-limits";
import { type Content, type Html, html } from "@lockstep/host/features/pages/html";
import { paragraphs, type Visit } from "../layout.ts";
import { feeNote } from "../pages/fee-note.ts";
import type { Performance } from "../programme.ts";
import {
  addOnsFor,
  boundTexts,
  includedCount,
  isAddOn,
  isPublic,
  listedProducts,
  openingsOf,
  openingTexts,
  type Product,
  productOf,
  quotaOf,
  shownPriceOf,
} from "./catalogue.ts";
import {
  addOnFields,
  addOnsIn,
  type Chosen,
  chosenOf,
  countIn,
  optionIn,
  optionList,
  priceText,
} from "./choice-fields.ts";

/** Tickets of one product that a guest asks for, each with the same add-ons. */
export interface WantedLine extends Chosen {
  readonly ticketCount: number;
  readonly addOns: readonly Chosen[];
}

/**
 * Lists the products of a show with their prices and availability.
 *
 * @param typed the fields of a form that was rejected
 * @param mayOrder false if the list only informs, such as while the sale is paused
 */
export function productList(
  visit: Visit,
  performance: Performance,
  typed: URLSearchParams,
  mayOrder: boolean,
): Content {
  const { language } = visit;
  const listed = listedProducts(performance);
  const hasLocked = performance.products.some(
    ({ productNumber, isLocked, status }) => isLocked && status === "onSale" && !isPriceType(productNumber),
  );
  const hint = mayOrder && hasLocked && html`<p class="hint">${language.say("someNeedCode")}</p>`;
  if (listed.length === 0) return hint;
  const isOpen = (product: Product): boolean => mayOrder && isOrderable(performance, product);
  const group = (products: readonly Product[]): Html => {
    const [first] = products as [Product];
    const name = optionField(performance, first);
    const isTimed = first.options.some(({ sectionNumber }) => quotaOf(performance, sectionNumber)?.opensAt);
    const options =
      first.options.length > 0 &&
      products.some(isOpen) &&
      html`<label class="option">
        ${language.say(isTimed ? "timeSlot" : "option")}
        <select name="${name}">
          <option value="">${language.say("pleaseChoose")}</option>
          ${optionList(visit, performance, first, optionIn(typed.get(name)))}
        </select>
      </label>`;
    // A list that several products share stands above them.
    const isShared = products.length > 1;
    return html`<li>
      ${isShared && options}
      ${products.map((each) => productPart(visit, performance, each, isOpen(each) && typed, !isShared && options))}
    </li>`;
  };
  return html`<form class="products box" method="post" action="/shows/${performance.show.showId}/products">
    <h2>${language.say("tickets")}</h2>
    <ul>
      ${[...Map.groupBy(listed, (each) => optionField(performance, each)).values()].map(group)}
    </ul>
    ${feeNote(visit, performance)} ${hint}
    ${listed.some(isOpen) && html`<button>${language.say("reservePicked")}</button>`}
  </form>`;
}

/** Reads the form of `productList`. @returns undefined if a count is no number, or too large */
export function wantedIn(form: URLSearchParams, performance: Performance): WantedLine[] | undefined {
  const wanted: WantedLine[] = [];
  // The office judges whether the guest may have a product, and names the reason.
  for (const product of performance.products) {
    const { productNumber, options } = product;
    const ticketCount = countIn(form.get(`count-${productNumber}`), seatsPerHoldMax);
    if (ticketCount === 0) continue;
    const addOns = addOnsIn(form, performance, productNumber, `addon-${productNumber}`);
    if (Number.isNaN(ticketCount) || addOns === undefined) return undefined;
    const sectionNumber =
      options.length === 0 ? undefined : optionIn(form.get(optionField(performance, product)));
    wanted.push({ ...chosenOf(productNumber, sectionNumber), ticketCount, addOns });
  }
  return wanted;
}

/** Describes a product below its name: what it includes, when it admits, and its limits. */
export function productFacts({ language }: Visit, performance: Performance, product: Product): Html[] {
  const { productNumber, description, saleEndsAt, status } = product;
  const { timeZone } = performance;
  const included = addOnsFor(performance, productNumber)
    .filter((addOn) => includedCount(addOn) > 0)
    .map((addOn) => (includedCount(addOn) > 1 ? `${includedCount(addOn)} × ${addOn.name}` : addOn.name));
  const limits = [
    ...boundTexts(language, product),
    saleEndsAt !== undefined &&
      status === "onSale" &&
      language.say("onSaleUntil", { time: language.moment(saleEndsAt, timeZone) }),
  ];
  const facts = [
    included.length > 0 && language.say("includes", { products: included.join(", ") }),
    ...openingTexts(language, timeZone, openingsOf(performance, productNumber)),
    limits.filter(Boolean).join(" "),
  ];
  return [
    ...paragraphs(description),
    ...facts.filter(Boolean).map((fact) => html`<p class="hint">${fact}</p>`),
  ];
}

/** Products with the same options share one list, so that a family chooses its time slot once. */
function optionField({ products }: Performance, product: Product): string {
  const keyOf = ({ options }: Product): string => options.map(({ sectionNumber }) => sectionNumber).join();
  const first = products.find(
    (each) => each.options.length > 0 && !isAddOn(each) && keyOf(each) === keyOf(product),
  );
  return `option-${(first ?? product).productNumber}`;
}

/** A party that is larger than the rest of the early birds takes those, and regular tickets for the others. */
function isOrderable(
  performance: Performance,
  { status, afterProductNumber = 0, freeCount = 0 }: Product,
): boolean {
  if (status !== "waiting") return status === "onSale";
  const before = productOf(performance, afterProductNumber)!;
  return freeCount > 0 && before.status === "onSale" && before.freeCount! < performance.show.accountSeatsMax;
}

/** @param typed false if the product cannot be ordered */
function productPart(
  visit: Visit,
  performance: Performance,
  product: Product,
  typed: URLSearchParams | false,
  options: Content,
): Html {
  const { language } = visit;
  const { productNumber, name, freeCount = 0, countMax = Infinity } = product;
  const field = `count-${productNumber}`;
  return html`<div class="product ${typed === false && "shut"}">
    <div>
      <h3>${name}</h3>
      ${productFacts(visit, performance, product)}
    </div>
    <p class="offer">
      <b>${priceText(language, performance, shownPriceOf(performance, product))}</b>
      <small>${stateOf(visit, performance, product)}</small>
    </p>
    ${
      typed !== false &&
      html`<input
          type="number"
          name="${field}"
          value="${typed.get(field) ?? ""}"
          placeholder="0"
          min="0"
          max="${Math.min(freeCount, countMax, performance.show.accountSeatsMax)}"
          aria-label="${language.say("productCount", { product: name })}"
        />
        ${options} ${addOnPart(visit, performance, product, typed)}`
    }
  </div>`;
}

function addOnPart(
  visit: Visit,
  performance: Performance,
  { productNumber }: Product,
  typed: URLSearchParams,
): Content {
  const { language } = visit;
  const prefix = `addon-${productNumber}`;
  const chosen = addOnsIn(typed, performance, productNumber, prefix) ?? [];
  const fields = addOnFields(visit, performance, productNumber, prefix, chosen);
  if (fields.length === 0) return undefined;
  const needsChoice = addOnsFor(performance, productNumber).some(
    (addOn) => includedCount(addOn) > 0 && addOn.options.length > 0,
  );
  return html`<details ${(needsChoice || typed.has(`count-${productNumber}`)) && "open"}>
    <summary>${language.say("addOns")}</summary>
    <p class="hint">${language.say("addOnsForEach")}</p>
    <div class="fields">${fields}</div>
  </details>`;
}

function stateOf({ language }: Visit, performance: Performance, product: Product): string {
  const { status, freeCount = 0, onSaleAt = 0, afterProductNumber = 0 } = product;
  if (status === "onSale") return language.say("freePlaces", { count: freeCount });
  if (status === "announced") {
    return language.say("onSaleFrom", { time: language.moment(onSaleAt, performance.timeZone) });
  }
  if (status !== "waiting") return language.say(status === "soldOut" ? "soldOut" : "saleEnded");
  const before = productOf(performance, afterProductNumber)!;
  return isPublic(before)
    ? language.say("onSaleAfter", { product: before.name })
    : language.say("onSaleLater");
}
