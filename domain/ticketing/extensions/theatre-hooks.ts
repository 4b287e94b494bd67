import { type AccountsRequests, offeredWithAccounts } from "../../accounts/accounts-hooks.ts";
import type { CustomValues } from "../../contract/contract.ts";
import type { Refusal } from "../../contract/services/declaration/declaration.ts";
import type { Extensible } from "../../contract/services/extensions/extension-declaration.ts";
import type { RequestsOf } from "../../contract/services/extensions/product-requests.ts";
import { ticketingContract } from "../ticketing-contract.ts";
import { ticketingCodecs } from "../ticketing-messages.ts";

// Hooks of the ticket office, and the plain values that they get. Amounts are minor units of the show's asset.

export interface TheatreHooks {
  /** Runs before a customer or a clerk gets seats and before a hold changes, after the office's own checks and `ticketPrice`. */
  beforeHold(hold: WantedHold): Refusal;
  /** Runs after a hold is placed or changed, and when it is bought, released or expires. With `afterSale` and `afterRefund`, it reports every place. */
  afterHold(hold: CurrentHold): void;
  /** Returns the price of a ticket of a new or changed hold, or of an exchange, without the booking fee. The hold keeps it until the hold itself changes. */
  ticketPrice(ticket: PricedTicket): number | Refusal;
  /**
   * Returns an account of the extension that pays as much of a checkout as it has; another method pays the rest.
   * Refunds go back to it.
   */
  prepaidAccount(checkout: Checkout): number | Refusal;
  /** Runs after a purchase, exchange or resale. */
  afterSale(sale: Sale): void;
  /** Runs before a return, by staff or guest, unless the show is cancelled. */
  beforeRefund(refund: Refund): Refusal;
  /** Runs after tickets are refunded. */
  afterRefund(refund: Refund): void;
  /** Runs before a show is cancelled. */
  beforeShowCancellation(show: ShowFacts): Refusal;
}

export type TheatreRequests = AccountsRequests & RequestsOf<typeof ticketingContract>;

export const theatreHooks: Extensible<TheatreHooks, TheatreRequests> = {
  services: ["ticketing"],
  hooks: [
    "beforeHold",
    "afterHold",
    "ticketPrice",
    "prepaidAccount",
    "afterSale",
    "beforeRefund",
    "afterRefund",
    "beforeShowCancellation",
  ],
  needs: { ticketing: 4 },
  requests: offeredWithAccounts(ticketingContract, ticketingCodecs, []),
};

/** Way in which a customer gets seats. */
export type HoldReason =
  | "hold"
  | "change"
  | "subscription"
  | "waitingList"
  | "exchange"
  | "resale"
  | "latePayment";

export interface ShowFacts {
  readonly showId: number;
  readonly showName: string;
  /** Cluster time in microseconds; undefined for a show without a date. */
  readonly startsAt: number | undefined;
  readonly assetId: number;
}

/** Seat, or place in a general-admission area, with its price. */
export interface Place {
  readonly sectionNumber: number;
  /** Index in the chart; undefined in a general-admission area, where both names are empty. */
  readonly seat: number | undefined;
  readonly rowName: string;
  readonly label: string;
  readonly category: number;
  /** Number of the product: 1 for the normal price, and above 8 for one that takes from quotas. */
  readonly priceType: number;
  /** Price with tax, after the discounts of vouchers and subscriptions, without the booking fee. */
  readonly price: number;
}

interface HoldFacts extends ShowFacts {
  readonly reason: HoldReason;
  readonly accountId: number;
  /** Undefined unless an existing hold changes. */
  readonly holdId: number | undefined;
  /** True if staff sell for the venue. */
  readonly isByOffice: boolean;
  /** Answers so far. Even a required field may be missing until the purchase. */
  readonly customFields: CustomValues;
}

export interface WantedHold extends HoldFacts {
  /** All places that the hold will have. */
  readonly tickets: readonly Place[];
  /** Number of places that these replace, in a change or an exchange. */
  readonly previousCount: number;
  /** Show of the tickets that are exchanged. */
  readonly previousShowId?: number | undefined;
}

export interface CurrentHold extends ShowFacts {
  readonly holdId: number;
  readonly accountId: number;
  readonly status: "pending" | "bought" | "released" | "expired";
  /** All places that it has now; none unless it is pending. */
  readonly tickets: readonly Place[];
  readonly customFields: CustomValues;
}

export interface PricedTicket extends HoldFacts, Place {
  /** Index among the tickets of the hold, from 0. */
  readonly index: number;
  readonly ticketCount: number;
}

export interface Checkout {
  readonly accountId: number;
  readonly assetId: number;
  /** Price of all its holds. */
  readonly amount: number;
  readonly showIds: readonly number[];
  /** Answers of its first hold. */
  readonly customFields: CustomValues;
  /** True if the order has prepaid money already. */
  readonly isPartlyPrepaid: boolean;
  /** Result of an earlier extension; 0 for none. */
  readonly prepaidAccountId: number;
}

export interface SoldTicket extends Place {
  readonly ticketId: number;
  /** Booking fee that was paid beside the price. */
  readonly fee: number;
  /** Hold by which it was first bought. */
  readonly holdId: number;
  /** Answers of the purchase; none if they were erased, or the ticket has another holder. */
  readonly customFields: CustomValues;
}

export interface Sale extends ShowFacts {
  readonly reason: "purchase" | "exchange" | "resale";
  readonly orderId: number;
  readonly accountId: number;
  /** Amount paid, with fees. For an exchange it is the difference, below 0 if money went back. */
  readonly amount: number;
  readonly tickets: readonly SoldTicket[];
  /** Answers of the first ticket. All tickets of a purchase have the same. */
  readonly customFields: CustomValues;
}

export interface Refund extends ShowFacts {
  readonly reason: "return" | "cancelledShow";
  /** Holder of the tickets. */
  readonly accountId: number;
  /** Amount that goes back, after the fees that the venue keeps. */
  readonly amount: number;
  readonly tickets: readonly SoldTicket[];
}
