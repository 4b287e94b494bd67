import {
  key,
  list,
  number,
  numbers,
  StoredEntity,
  text,
} from "../../contract/services/state/stored-entity.ts";
import { mapPartOf, partOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import type { TicketingState } from "../office/ticketing-state.ts";

/** Prices and answers that a hold has from extensions. */
export interface HoldExtras {
  /** Price of each place without the booking fee; empty if the office's own prices apply. */
  readonly prices: readonly number[];
  /** JSON; empty for none. */
  readonly customFields: string;
}

export const noExtras: HoldExtras = { prices: [], customFields: "" };

export const isEmpty = ({ prices, customFields }: HoldExtras): boolean =>
  prices.length === 0 && customFields === "";

interface Purchase {
  readonly accountId: number;
  readonly customFields: string;
}

/** Data from extensions that outlive a hold. They stay valid when an extension is changed or removed. */
export class ExtensionRecords {
  /** Answers of purchases, by hold. */
  readonly purchases: Map<number, Purchase> = new Map();
  /** Accounts whose answers the history may have. */
  readonly accountIds: Set<number> = new Set();
  /** The office's own price of each ticket that has another one. An exchange starts from it, so no discount counts twice. */
  readonly officePrices: Map<number, number> = new Map();
  /** Extras for each entry of a payment's `places`, until its money comes: that may be after the end of the holds. */
  readonly payments: Map<number, readonly HoldExtras[]> = new Map();

  /** Returns the answers of a purchase. Later holders of its tickets have none. */
  customFieldsOf(holdId: number, accountId: number): string {
    const purchase = this.purchases.get(holdId);
    return purchase?.accountId === accountId ? purchase.customFields : "";
  }

  notePrice(ticketId: number, officePrice: number, price: number): void {
    if (officePrice === price) this.officePrices.delete(ticketId);
    else this.officePrices.set(ticketId, officePrice);
  }

  notePayment(paymentId: number, extras: readonly HoldExtras[]): void {
    if (extras.every(isEmpty)) this.payments.delete(paymentId);
    else this.payments.set(paymentId, extras);
  }
}

const extrasFields = { prices: numbers("price"), customFields: text };

/** Each is an entity of its own, so that the snapshots of an office without extensions have nothing of them. */
export const extensionParts: readonly StatePart<TicketingState>[] = [
  partOf(
    new StoredEntity("holdExtras", { holdId: key, ...extrasFields }),
    ({ office }) => Array.from(office.holds.extras, ([holdId, extras]) => ({ holdId, ...extras })),
    ({ office }, { holdId, ...extras }) => office.holds.extras.set(holdId, extras),
  ),
  partOf(
    new StoredEntity("paymentExtras", { paymentId: key, places: list("holdCount", extrasFields) }),
    ({ office }) => Array.from(office.records.payments, ([paymentId, places]) => ({ paymentId, places })),
    ({ office }, { paymentId, places }) => office.records.payments.set(paymentId, places),
  ),
  mapPartOf(
    new StoredEntity("purchaseFields", { holdId: key, accountId: number, customFields: text }),
    ({ office }) => office.records.purchases,
    (holdId, purchase) => ({ holdId, ...purchase }),
    ({ office }, { holdId, ...purchase }) => office.records.purchases.set(holdId, purchase),
  ),
  partOf(
    new StoredEntity("accountWithFields", { accountId: key }),
    ({ office }) => Array.from(office.records.accountIds, (accountId) => ({ accountId })),
    ({ office }, { accountId }) => office.records.accountIds.add(accountId),
  ),
  mapPartOf(
    new StoredEntity("officePrice", { ticketId: key, price: number }),
    ({ office }) => office.records.officePrices,
    (ticketId, price) => ({ ticketId, price }),
    ({ office }, { ticketId, price }) => office.records.officePrices.set(ticketId, price),
  ),
];
