import type { Context } from "../../contract/context.ts";
import { exchangedPrice, type WantedPlaces } from "../after-sale/exchanged-price.ts";
import type { SelectedTickets } from "../after-sale/ticket-selection.ts";
import { noSeat } from "../halls/show.ts";
import { noSection } from "../office/office-change.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import { placeOf } from "./hook-subjects.ts";
import type { HoldDraft } from "./office-hooks.ts";
import type { Office } from "../office/office.ts";

/**
 * Drafts the new places of exchanged tickets for extensions, with the answers of the first ticket.
 *
 * @returns undefined if a ticket's price type has no price there: `change` has the reason
 */
export function exchangeDraft(
  office: Pick<Office, "tickets" | "records" | "change" | "checks" | "hooks">,
  selected: SelectedTickets,
  wanted: WantedPlaces,
  context: Context,
): HoldDraft | undefined {
  const { tickets, records, change, checks, hooks } = office;
  const { ticketIds, accountId } = selected;
  const { show, area, seats } = wanted;
  const places = ticketIds.map((ticketId, nth) => {
    const [page, at] = [tickets.pageOf(ticketId), tickets.rowOf(ticketId)];
    // Without a hook that sets prices, the discount of a former one stays, like that of a voucher.
    const paid = hooks.setsPrices ? records.officePrices.get(ticketId) : undefined;
    const { price } = exchangedPrice(selected.show, page, at, wanted, nth, context, paid);
    return placeOf(show, area === noSection ? seats[nth] : noSeat, area, page.priceType[at], price);
  });
  const unpriced = places.find(({ price }) => price < 0);
  if (unpriced !== undefined) return void change.refuse(RejectionCode.UnknownPriceType, unpriced.priceType);
  const customFields = records.customFieldsOf(tickets.holdOf(ticketIds[0]), accountId);
  const isByOffice = checks.isForVenue;
  return {
    reason: "exchange",
    show,
    accountId,
    isByOffice,
    places,
    previousCount: places.length,
    previousShowId: selected.show.terms.id,
    customFields,
  };
}
