import type { Context } from "../../contract/context.ts";
import type { Memory } from "../../contract/memory.ts";
import { exchangeContract } from "../exchange-contract.ts";
import type { Decoder } from "../exchange-messages.ts";
import { STORED_FLAGS } from "../generated/order-storage.ts";
import { ClosedRecords as PresentRecords } from "../orders/closed-records.ts";
import { chargeOrder, roundsFeesUp } from "../orders/fees.ts";
import { type KnownOrder, Order } from "../orders/order.ts";
import type { OrderFields } from "../orders/order-fields.ts";
import { OrderPool as PresentPool } from "../orders/order-pool.ts";
import { rowNames } from "../orders/order-record.ts";
import { type OrderRequest, readRequest } from "../orders/order-request.ts";
import { BRACKET_LEG, terms } from "../orders/order-terms.ts";
import { Orders as PresentOrders } from "../orders/orders.ts";
import { type RequestedTerms, retryHashOf, storeTerms, termsOf } from "../orders/requested-terms.ts";
import { TermStorage } from "../orders/term-storage.ts";
import { acceptSlots, extend, releasedClass } from "./wrapping.ts";

// prettier-ignore
export const termNames = [
  "trigger", "triggerPrice", "trailing", "visible", "hidden", "isDue", "askedHash", "partner", "parent", "isParent", "validFor",
] as const;
export const termNames3 = [...termNames, "bracket", "waitsFrom", "trailsFrom", "triggerSide"] as const;
export type TermName = (typeof termNames3)[number];

function wrapTerms(storage: TermStorage) {
  const termOf = (name: TermName) => terms.all.find(({ storedAs }) => storedAs === name)!;
  const get = (slot: number, name: TermName): number => storage.read(slot, termOf(name));
  const readers = Object.fromEntries(termNames3.map((name) => [name, (slot: number) => get(slot, name)]));
  const isBracketLeg = (slot: number): boolean => get(slot, "bracket") === BRACKET_LEG;
  return extend(storage, {
    ...(readers as Record<TermName, (slot: number) => number>),
    get,
    set: (slot: number, name: TermName, value: number): void => storage.write(slot, termOf(name), value),
    isDue: (slot: number): boolean => get(slot, "isDue") !== 0,
    isParent: (slot: number): boolean => get(slot, "isParent") !== 0,
    isOfBracket: (slot: number): boolean => get(slot, "bracket") !== 0,
    isBracketLeg,
    protects: (slot: number): boolean =>
      get(slot, "bracket") === 0
        ? get(slot, "trigger") + get(slot, "partner") + get(slot, "parent") > 0
        : isBracketLeg(slot),
  });
}

function wrapFields<Fields extends OrderFields>(fields: Fields) {
  return extend(fields, {
    idLow: (slot: number): number => fields.idOf(slot) | 0,
    idHigh: (slot: number): number => Math.floor(fields.idOf(slot) / 2 ** 32),
    setFlags: (slot: number, flags: number): void =>
      fields.setBits(slot, (fields.bits(slot) & ~STORED_FLAGS) | flags),
    addExecuted(slot: number, lots: number, notional: number): void {
      fields.setExecuted(slot, fields.executed(slot) + lots);
      fields.setNotional(slot, fields.notional(slot) + notional);
    },
    addFee(slot: number, fee: number, residual: number): void {
      fields.setFee(slot, fields.fee(slot) + fee);
      fields.setFeeResidual(slot, residual);
    },
    noteAnswer(slot: number): void {
      fields.setFirstExecuted(slot, fields.executed(slot));
      fields.setFirstRemaining(slot, fields.remaining(slot));
      fields.setFirstNotional(slot, fields.notional(slot));
    },
    restoreDetails(
      slot: number,
      details: Readonly<Partial<Record<(typeof rowNames)[number], number>>>,
    ): void {
      const row = new Float64Array(rowNames.length);
      fields.beforeChange(slot);
      fields.toRow(slot, row);
      fields["detailsFromRow"](
        slot,
        row.map((value, at) => details[rowNames[at]] ?? value),
      );
    },
  });
}

const wrapPool = (pool: PresentPool) => extend(wrapFields(pool), { terms: wrapTerms(pool.terms) });

/** @returns the slot of an open order, the negative record of a closed one, or 0 */
export function signedSlotOf(order: KnownOrder | undefined): number {
  return order instanceof Order ? order.slot : 0 - (order?.slot ?? 0);
}

export function wrapOrders(orders: PresentOrders) {
  return extend(
    acceptSlots(orders, orders.pool, { holdPage: 1, leavePage: 2, open: 1, unlink: 1, close: 1 }),
    {
      pool: wrapPool(orders.pool),
      closed: extend(orders.closed, { records: wrapFields(orders.closed.records) }),
      find: (accountId: number, orderId: number): number => signedSlotOf(orders.byId(accountId, orderId)),
      findByClientOrderId: (accountId: number, clientOrderId: number, context: Context): number =>
        signedSlotOf(orders.byClientOrderId(accountId, clientOrderId, context)),
    },
  );
}

export const OrderTerms = releasedClass(
  TermStorage,
  (...given: ConstructorParameters<typeof TermStorage>) => given,
  wrapTerms,
);
export type OrderTerms = InstanceType<typeof OrderTerms>;
export const OrderPool = releasedClass(PresentPool, (...given: [memory?: Memory]) => given, wrapPool);
export type OrderPool = InstanceType<typeof OrderPool>;
export const ClosedRecords = releasedClass(
  PresentRecords,
  (...given: [memory?: Memory]) => given,
  wrapFields<PresentRecords>,
);
export type ClosedRecords = InstanceType<typeof ClosedRecords>;
export const Orders = releasedClass(
  PresentOrders,
  (...given: ConstructorParameters<typeof PresentOrders>) => given,
  wrapOrders,
);
export type Orders = InstanceType<typeof Orders>;

export function chargeFee(pool: PresentPool, slot: number, notional: number, ratePpm: number): number {
  return chargeOrder(new Order(pool, slot), notional, ratePpm);
}

export function isRoundedUp(pool: Pick<PresentPool, "placedAt">, slot: number): boolean {
  return roundsFeesUp({ placedAt: pool.placedAt(slot) });
}

export function requestIn(message: Decoder<"PlaceOrder">): OrderRequest {
  return readRequest(message, exchangeContract);
}

export const conditionsHash = (message: Decoder<"PlaceOrder">): number => retryHashOf(requestIn(message));
export const customTextOf = (message: Decoder<"PlaceOrder">): string => requestIn(message).customFields;

export function readConditions(
  message: Decoder<"PlaceOrder">,
  triggerPrice: number,
  endsAt: number,
  pool: PresentPool,
  slot: number,
): void {
  const order = new Order(pool, slot);
  order.hasTerms = false;
  storeTerms(order, requestIn(message));
  order.triggerPriceTicks = triggerPrice;
  Object.assign(order, endsAt === 0 ? { validFor: undefined } : { expiresAt: endsAt, isExpiryMoved: true });
}

export function writeConditions(to: RequestedTerms, pool: PresentPool, slot: number): void {
  Object.assign(to, termsOf(new Order(pool, slot)));
}
