// Checks, stores, hashes and shows the terms that clients set, as order-terms.ts declares them.
import { Rejection } from "../../contract/rejection.ts";
import { compiled } from "../../contract/services/declaration/row-functions.ts";
import { type Message, RejectionCode } from "../exchange-messages.ts";
import type { Order } from "./order.ts";
import type { OrderRequest } from "./order-request.ts";
import { terms } from "./order-terms.ts";
import { encodeTerm, type TermName } from "./term-properties.ts";
import type { Term } from "./term-table.ts";

type RequestedName = TermName & keyof Message<"PlaceOrder">;
/** Terms as messages have them. */
export type RequestedTerms = { -readonly [Name in RequestedName]?: Message<"PlaceOrder">[Name] };

/** True if a request has any term. Most have none, and a loop over the names would take longer than their matching. */
const namesTerm = compiled<(request: RequestedTerms) => boolean>(
  "request",
  terms.requested.map(({ name }) => `request.${name} !== undefined`).join(" || "),
);

/** Runs the checks of an order's terms, with the price and the total quantity that it would have. */
export function checkTerms(
  order: Order | OrderRequest,
  priceTicks: number,
  quantityLots: number,
): Rejection | undefined {
  if (!("cause" in order ? namesTerm(order) : order.hasTermValues)) return undefined;
  const { side, type, timeInForce, postOnly } = order;
  const checked = { side, type, timeInForce, postOnly, priceTicks, quantityLots };
  const given = "cause" in order ? order : termsOf(order);
  for (const term of terms.requested) {
    if (term.check === undefined) continue;
    const value = valueOf(given, term);
    if (value === undefined || value === false) continue;
    const result = term.check(Number(value), checked);
    if (result !== true) return new Rejection(RejectionCode[result]);
  }
  return undefined;
}

/** Copies the terms of a request into its new order. */
export function storeTerms(order: Order, request: OrderRequest): void {
  if (namesTerm(request)) Object.assign(order, present(request));
  order.retryHash = retryHashOf(request);
}

/** Returns the terms that clients see. */
export function termsOf(order: Order): RequestedTerms {
  if (!order.hasTermValues) return {};
  const shown = present(order);
  const activationPrice = order.trailsFromPriceTicks;
  if (shownTriggerOf(order) === 0) delete shown.triggerPriceTicks;
  if (activationPrice < 0) shown.trailsFromPriceTicks = -activationPrice;
  return shown;
}

/** Returns the trigger price that clients see; 0 if the order has none, or does not trail yet. */
export function shownTriggerOf(order: Order): number {
  return order.trailsFromPriceTicks > 0 ? 0 : order.triggerPriceTicks;
}

export function hasInactiveTerms(given: RequestedTerms, version: number): boolean {
  return terms.added.some((term) => term.since > version && valueOf(given, term) !== undefined);
}

/** Hashes are stored, so these fields keep their order, and count even when absent. */
// prettier-ignore
const HASHED_SINCE_VERSION_2 = [
  "trigger", "triggerPriceTicks", "trailingTicks", "visibleLots", "quoteAmount", "insteadOfOrderId", "afterOrderId", "validFor",
] as const;

/** Hashes everything that a client requests beyond the fields of version 1; 0 if that is nothing. */
export function retryHashOf(request: OrderRequest): number {
  const further = request.afterOrderId ?? request.insteadOfOrderId ?? request.quoteAmount;
  if (!namesTerm(request) && further === undefined && request.customFields === "") return 0;
  let hash = 0;
  for (const name of HASHED_SINCE_VERSION_2) hash = mix(hash, (request[name] ?? -1) + 1);
  for (const term of terms.requested) {
    const value = valueOf(request, term);
    if (term.since === 2 || value === undefined) continue;
    const stored = encodeTerm(term, value);
    if (!term.isAdded) hash = mix(hash, stored);
    else if (stored !== 0) hash = [term.word, stored >>> 0, stored / 2 ** 32].reduce(mix, hash);
  }
  for (const letter of request.customFields) hash = mix(hash, letter.codePointAt(0)!);
  return mix(hash, request.quoteAmount === undefined ? 0 : request.quantityLots); // Otherwise it is compared by itself.
}

function mix(hash: number, value: number): number {
  const mixed = Math.imul(hash ^ (value | 0) ^ ((value / 2 ** 32) | 0), 0x2c1b3c6d);
  return mixed ^ (mixed >>> 15);
}

function present(source: RequestedTerms): RequestedTerms {
  const found: Record<string, unknown> = {};
  for (const term of terms.requested) {
    const value = valueOf(source, term);
    if (encodeTerm(term, value) > 0) found[term.name] = value;
  }
  return found;
}

function valueOf(source: RequestedTerms, { name }: Term): number | boolean | undefined {
  return source[name as RequestedName];
}
