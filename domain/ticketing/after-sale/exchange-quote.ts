import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import { type Decoder, encoders, RejectionCode } from "../ticketing-messages.ts";
import { parsePlaces, priceExchange, type WantedPlaces } from "./exchanged-price.ts";
import { type SelectedTickets, selectTickets } from "./ticket-selection.ts";
import { exchangeDraft } from "../extensions/exchange-review.ts";
import type { Office } from "../office/office.ts";
import { checkExchangedPrices } from "../prices/staff-prices.ts";
import { noSection } from "../holds/places.ts";

/** Answers what an exchange would cost now, so that a customer knows the difference before it is paid. */
export function quoteExchange(
  office: Pick<Office, "tickets" | "records" | "hooks" | "shows" | "permissions">,
  query: Decoder<"ExchangePrice">,
  context: Context,
): void {
  const { showId, tickets, ...places } = query.toObject();
  const { shows } = office;
  const selected = selectTickets(office, tickets, true, context);
  if (selected === undefined) return;
  const show = shows.get(showId);
  if (show === undefined) return context.reject(RejectionCode.UnknownShow, showId);
  const wanted = parsePlaces(
    show,
    places,
    selected.ticketIds.map((id) => office.tickets.known(id)),
    context,
  );
  if (wanted instanceof Rejection) return reject(wanted, context);
  const { area, seats } = wanted;
  if (area === noSection) {
    const isForAll = seats.length === selected.ticketIds.length;
    if (!isForAll) return context.reject(RejectionCode.CountOutOfRange, seats.length);
    const unknown = seats.find((seat) => seat < 0 || seat >= show.plan.seatCount);
    if (unknown !== undefined) return context.reject(RejectionCode.UnknownSeat, unknown >>> 0);
  } else if (wanted.line === undefined && !(show.plan.sectionCapacity[area] > 0)) {
    return context.reject(RejectionCode.UnknownSection, area + 1);
  }
  const prices = quotedPrices(office, selected, wanted, context);
  if (prices instanceof Rejection) return reject(prices, context);
  const priced = priceExchange(office, selected, { ...wanted, prices }, context);
  if (priced instanceof Rejection) return reject(priced, context);
  const { difference } = priced;
  const amounts = { paidAmount: Math.max(0, difference), refundedAmount: Math.max(0, -difference) };
  new encoders.ExchangePriceDetails().reply(context).set(amounts);
}

/** Asks extensions for the prices, and changes nothing. */
function quotedPrices(
  office: Pick<Office, "tickets" | "records" | "hooks" | "shows" | "permissions">,
  selected: SelectedTickets,
  wanted: WantedPlaces,
  context: Context,
): number[] | Rejection {
  const { hooks, permissions } = office;
  const buyer = permissions.authorize(selected.accountId, wanted.show, context);
  if (buyer instanceof Rejection) return buyer;
  const tickets = selected.ticketIds.map((ticketId) => office.tickets.known(ticketId));
  const rejection = checkExchangedPrices(tickets, wanted, buyer, context);
  if (rejection || !hooks.setsPrices) return rejection ?? [];
  const draft = exchangeDraft(office, selected, wanted, buyer, context);
  if (draft instanceof Rejection) return draft;
  const prices = hooks.prices(draft, context);
  hooks.drop();
  return prices;
}
