import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { exchangedPrice, type WantedPlaces } from "../after-sale/exchanged-price.ts";
import type { SelectedTickets } from "../after-sale/ticket-selection.ts";
import { noSeat } from "../halls/show.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import { placeOf } from "./hook-subjects.ts";
import type { HoldDraft } from "./office-hooks.ts";
import type { Office } from "../office/office.ts";
import { noSection } from "../holds/places.ts";
import type { Buyer } from "../office/permissions.ts";

/** Drafts the new places of exchanged tickets for extensions, with the answers of the first ticket. */
export function exchangeDraft(
  office: Pick<Office, "tickets" | "records" | "hooks">,
  selected: SelectedTickets,
  wanted: WantedPlaces,
  buyer: Buyer,
  context: Context,
): HoldDraft | Rejection {
  const { tickets, records, hooks } = office;
  const { ticketIds, accountId } = selected;
  const { show, area, seats } = wanted;
  const places = ticketIds.map((ticketId, nth) => {
    const ticket = tickets.known(ticketId);
    // Without a hook that sets prices, the discount of a former one stays, like that of a voucher.
    const paid = hooks.setsPrices ? records.officePrices.get(ticketId) : undefined;
    const { price } = exchangedPrice(selected.show, ticket, wanted, nth, context, paid);
    return placeOf(
      show,
      area === noSection ? seats[nth] : noSeat,
      area,
      wanted.line?.productNumber ?? ticket.priceType,
      price,
    );
  });
  const unpriced = places.find(({ price }) => price < 0);
  if (unpriced !== undefined) return new Rejection(RejectionCode.UnknownPriceType, unpriced.priceType);
  const customFields = records.customFieldsOf(tickets.known(ticketIds[0]).holdId, accountId);
  return {
    reason: "exchange",
    show,
    accountId,
    isByOffice: buyer.isForVenue,
    places,
    previousCount: places.length,
    previousShowId: selected.show.terms.id,
    customFields,
  };
}
