import type { Context } from "../../contract/context.ts";
import { Rejection, RejectionCatcher } from "../../contract/rejection.ts";
import type { CustomFields } from "../../contract/services/extensions/custom-fields.ts";
import type { Hook } from "../../contract/services/extensions/hook.ts";
import { customValuesOf } from "../../contract/values/custom-values.ts";
import type { Show } from "../halls/show.ts";
import { isPrepaid } from "../payments/ticket-charges.ts";
import { priceMax } from "../ticketing-limits.ts";
import { HoldStatus, RejectionCode, SalePhase } from "../ticketing-messages.ts";
import type { HoldExtras } from "./extension-records.ts";
import { factsOf, placeOf, placesOf, withPrices } from "./hook-subjects.ts";
import { ORDER_LEDGER } from "../ticketing-versions.ts";
import type {
  Checkout,
  CurrentHold,
  HoldReason,
  Place,
  PricedTicket,
  Refund,
  Sale,
  ShowFacts,
  SoldTicket,
  WantedHold,
} from "./theatre-hooks.ts";
import type { Office } from "../office/office.ts";
import type { Hold } from "../holds/hold.ts";

/** A hold as it would be after a command. Extensions see it before anything changes. */
export interface HoldDraft {
  readonly reason: HoldReason;
  readonly show: Show;
  readonly accountId: number;
  readonly holdId?: number;
  readonly isByOffice: boolean;
  readonly places: readonly Place[];
  readonly previousCount: number;
  readonly previousShowId?: number;
  readonly customFields: string;
}

/**
 * Calls the hooks of extensions. After consent, the caller ends with `keep`, or with `drop` if the office rejects the
 * command itself.
 */
export class OfficeHooks {
  readonly fields: CustomFields;
  private readonly beforeHold: Hook<WantedHold>;
  private readonly afterHold: Hook<CurrentHold>;
  private readonly ticketPrice: Hook<PricedTicket>;
  private readonly prepaidAccount: Hook<Checkout>;
  private readonly afterSale: Hook<Sale>;
  private readonly beforeRefund: Hook<Refund>;
  private readonly afterRefund: Hook<Refund>;
  private readonly beforeShowCancellation: Hook<ShowFacts>;

  constructor(private readonly office: Pick<Office, "extensions" | "deposits" | "tickets" | "records">) {
    const { extensions } = office;
    this.fields = extensions.customFieldsOf("theatre");
    this.beforeHold = extensions.hook("beforeHold");
    this.afterHold = extensions.hook("afterHold");
    this.ticketPrice = extensions.hook<PricedTicket>("ticketPrice", {
      member: "price",
      min: 0,
      max: priceMax,
    });
    this.prepaidAccount = extensions.hook<Checkout>("prepaidAccount", { member: "prepaidAccountId", min: 0 });
    this.afterSale = extensions.hook("afterSale");
    this.beforeRefund = extensions.hook("beforeRefund");
    this.afterRefund = extensions.hook("afterRefund");
    this.beforeShowCancellation = extensions.hook("beforeShowCancellation");
  }

  /** True if an extension has a say in holds. Without one, callers make no draft. */
  get reviewsHolds(): boolean {
    return this.beforeHold.isUsed || this.ticketPrice.isUsed || this.fields.isUsed;
  }

  get prepays(): boolean {
    return this.prepaidAccount.isUsed;
  }

  get setsPrices(): boolean {
    return this.ticketPrice.isUsed;
  }

  /** Checks the answers of a request; required ones may follow later. @param stored the answers that they replace @returns the text to store */
  admit(given: string, stored: string = ""): string | Rejection {
    const catcher = new RejectionCatcher();
    const customFields = this.fields.unmasked(given, stored);
    return (
      this.fields.admit(customFields, RejectionCode.UndeclaredCustomField, catcher, false) ??
      catcher.rejection!
    );
  }

  /** Asks for the prices of a hold, and then for consent. */
  review(draft: HoldDraft, context: Context): HoldExtras | Rejection {
    const prices = this.prices(draft, context);
    if (prices instanceof Rejection) return prices;
    const rejection = this.approve({ ...draft, places: withPrices(draft.places, prices) }, context);
    return rejection ?? { prices, customFields: draft.customFields };
  }

  /** @returns a price for each place, or none without the hook */
  prices(draft: HoldDraft, context: Context): number[] | Rejection {
    if (!this.ticketPrice.isUsed) return [];
    const prices: number[] = [];
    for (const [index, place] of draft.places.entries()) {
      const ticket = { ...holdFactsOf(draft), ...place, index, ticketCount: draft.places.length };
      const rejection = ask(this.ticketPrice, ticket, context);
      if (rejection) return rejection;
      prices.push(ticket.price);
    }
    return prices;
  }

  /** Asks for consent to places whose prices are final. */
  approve(draft: HoldDraft, context: Context): Rejection | undefined {
    if (!this.beforeHold.isUsed) return undefined;
    const { places: tickets, previousCount, previousShowId } = draft;
    const hold = { ...holdFactsOf(draft), tickets, previousCount, previousShowId };
    return ask(this.beforeHold, hold, context);
  }

  /** @returns the account that prepays a checkout, or 0 */
  prepaidAccountOf(
    { accountId, assetId, amount }: Pick<Checkout, "accountId" | "assetId" | "amount">,
    holds: readonly Hold[],
    context: Context,
  ): number | Rejection {
    if (!this.prepaidAccount.isUsed || context.version < ORDER_LEDGER) return 0;
    const { deposits } = this.office;
    const isPartlyPrepaid = deposits.of(holds[0].note.orderId).some(isPrepaid);
    const showIds = holds.map((hold) => hold.showId);
    const customFields = customValuesOf(holds[0].extras.customFields);
    const checkout = {
      accountId,
      assetId,
      amount,
      showIds,
      customFields,
      isPartlyPrepaid,
      prepaidAccountId: 0,
    };
    return ask(this.prepaidAccount, checkout, context) ?? checkout.prepaidAccountId;
  }

  /** Asks for consent to a refund, unless the show is cancelled. */
  approveRefund(
    show: Show,
    ticketIds: readonly number[],
    amountOf: () => number,
    context: Context,
  ): Rejection | undefined {
    if (!this.beforeRefund.isUsed || show.phase === SalePhase.Cancelled) return undefined;
    const refund = this.refundOf(show, ticketIds, amountOf());
    return ask(this.beforeRefund, refund, context);
  }

  approveCancellation(show: Show, context: Context): Rejection | undefined {
    const hook = this.beforeShowCancellation;
    return hook.isUsed ? ask(hook, factsOf(show), context) : undefined;
  }

  keep(context: Context): void {
    this.office.extensions.keep(context);
  }

  drop(): void {
    this.office.extensions.drop();
  }

  /** Reports the present state of a hold. Hot path. */
  held(hold: Hold, context: Context): void {
    if (!this.afterHold.isUsed) return;
    const { id: holdId, show, accountId, note, extras } = hold;
    const tickets = hold.isPending
      ? withPrices(placesOf(show, hold.places, hold.priceList, note), extras.prices)
      : [];
    const customFields = customValuesOf(extras.customFields);
    this.afterHold.tell(
      { ...factsOf(show), holdId, accountId, status: holdStatuses[hold.status], tickets, customFields },
      context,
    );
  }

  /** Reports the purchase of a hold. Hot path. */
  purchased(show: Show, firstTicketId: number, count: number, amount: number, context: Context): void {
    if (!this.afterSale.isUsed) return;
    const ticketIds = Array.from({ length: count }, (_, nth) => firstTicketId + nth);
    this.sold("purchase", show, ticketIds, amount, context);
  }

  sold(
    reason: Sale["reason"],
    show: Show,
    ticketIds: readonly number[],
    amount: number,
    context: Context,
  ): void {
    if (!this.afterSale.isUsed) return;
    const tickets = ticketIds.map((ticketId) => this.ticketOf(show, ticketId));
    const { accountId, orderId } = this.office.tickets.known(ticketIds[0]);
    const { customFields } = tickets[0];
    this.afterSale.tell(
      { reason, ...factsOf(show), orderId, accountId, amount, tickets, customFields },
      context,
    );
  }

  refunded(show: Show, ticketIds: readonly number[], amount: number, context: Context): void {
    if (this.afterRefund.isUsed) this.afterRefund.tell(this.refundOf(show, ticketIds, amount), context);
  }

  private refundOf(show: Show, ticketIds: readonly number[], amount: number): Refund {
    return {
      reason: show.phase === SalePhase.Cancelled ? "cancelledShow" : "return",
      ...factsOf(show),
      accountId: this.office.tickets.known(ticketIds[0]).accountId,
      amount,
      tickets: ticketIds.map((ticketId) => this.ticketOf(show, ticketId)),
    };
  }

  private ticketOf(show: Show, ticketId: number): SoldTicket {
    const { tickets, records } = this.office;
    const { seat, section, priceType, priceWithoutFee, fee, holdId, accountId } = tickets.known(ticketId);
    return {
      ticketId,
      ...placeOf(show, seat, section, priceType, priceWithoutFee),
      fee,
      holdId,
      customFields: customValuesOf(records.customFieldsOf(holdId, accountId)),
    };
  }
}

const holdStatuses: Readonly<Record<HoldStatus, CurrentHold["status"]>> = {
  [HoldStatus.Pending]: "pending",
  [HoldStatus.Posted]: "bought",
  [HoldStatus.Voided]: "released",
  [HoldStatus.TimedOut]: "expired",
};

function ask<Subject extends object>(
  hook: Hook<Subject>,
  subject: Subject,
  context: Context,
): Rejection | undefined {
  const catcher = new RejectionCatcher();
  return hook.ask(subject, context, catcher) ? undefined : catcher.rejection;
}

function holdFactsOf({ reason, show, accountId, holdId, isByOffice, customFields }: HoldDraft) {
  return {
    reason,
    ...factsOf(show),
    accountId,
    holdId,
    isByOffice,
    customFields: customValuesOf(customFields),
  };
}
