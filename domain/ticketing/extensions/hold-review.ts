import type { Context } from "../../contract/context.ts";
import type { Rejection } from "../../contract/rejection.ts";
import { discountOf } from "../fairness/voucher-seats.ts";
import type { Show } from "../halls/show.ts";
import { emptyNote } from "../holds/hold-table.ts";
import type { PaidPlaces } from "../payments/payment-book.ts";
import { holdAmount, type PriceTerms } from "../prices/seat-price.ts";
import { type HoldExtras, isEmpty } from "./extension-records.ts";
import { type HeldPlaces, placesOf, withPrices } from "./hook-subjects.ts";
import type { HoldDraft } from "./office-hooks.ts";
import type { Office } from "../office/office.ts";
import type { Places } from "../holds/places.ts";
import type { HoldRequest } from "../holds/hold-lifecycle.ts";
import type { Hold } from "../holds/hold.ts";

/** Parts of a pending hold that a command changes. */
export interface HoldChange extends Partial<PriceTerms>, Partial<HeldPlaces> {
  readonly previousCount?: number;
  readonly customFields?: string;
}

/** Shows extensions a hold before it is placed or changed, and stores their prices with it afterwards. */
export class HoldReview {
  constructor(private readonly office: Pick<Office, "holds" | "tickets" | "hooks">) {}

  /** True if a change of the hold needs a review. The prices of a removed extension end with the next change. */
  isNeededFor(hold: Hold): boolean {
    const { hooks } = this.office;
    return hooks.reviewsHolds || !isEmpty(hold.extras);
  }

  /** @param terms those that replace the voucher's */
  ofNew(
    { reason, show, buyer, customFields }: HoldRequest,
    held: Places,
    context: Context,
    terms: Partial<PriceTerms> = {},
  ): HoldExtras | Rejection {
    const { accountId, isForVenue: isByOffice } = buyer;
    const discount = discountOf(this.office, show, accountId, held, context.version);
    const places = placesOf(show, held, show.tariff.at(context.now), { ...emptyNote, ...discount, ...terms });
    const draft = { reason, show, accountId, isByOffice, places, previousCount: 0, customFields };
    return this.office.hooks.review(draft, context);
  }

  ofChange(hold: Hold, changed: HoldChange, context: Context): HoldExtras | Rejection {
    const { hooks } = this.office;
    const { show } = hold;
    const next = { ...hold.places, ...hold.note, ...hold.extras, ...changed };
    const draft: HoldDraft = {
      reason: "change",
      show,
      accountId: hold.accountId,
      holdId: hold.id,
      isByOffice: hold.isByOffice,
      places: placesOf(show, next, hold.priceList, next),
      previousCount: changed.previousCount ?? hold.seatCount,
      customFields: next.customFields,
    };
    return hooks.review(draft, context);
  }

  /** Asks whether a late payment may have its places again, at the prices that it has paid. */
  allowsAgain(
    show: Show,
    accountId: number,
    paid: PaidPlaces,
    { prices, customFields }: HoldExtras,
    context: Context,
  ): boolean {
    const { hooks } = this.office;
    if (!hooks.reviewsHolds) return true;
    const places = withPrices(
      placesOf(show, { ...paid, count: paid.placeCount }, paid.priceList, paid),
      prices,
    );
    const hold = { show, accountId, isByOffice: false, places, previousCount: 0, customFields };
    return hooks.approve({ reason: "latePayment", ...hold }, context) === undefined;
  }

  /** Gives a hold the result of its review, and keeps the changes of the extensions. */
  apply(hold: Hold, extras: HoldExtras, context: Context): void {
    const { hooks } = this.office;
    hold.extras = extras;
    hold.amount = holdAmount(hold);
    hooks.keep(context);
  }
}
