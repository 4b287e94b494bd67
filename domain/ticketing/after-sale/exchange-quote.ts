import type { Context } from "../../contract/context.ts";
import { noSection } from "../office/office-change.ts";
import { type Decoder, encoders, RejectionCode } from "../ticketing-messages.ts";
import { exchangedDifferences, readPlaces, type WantedPlaces } from "./exchanged-price.ts";
import { type SelectedTickets, selectTickets } from "./ticket-selection.ts";
import { exchangeDraft } from "../extensions/exchange-review.ts";
import type { Office } from "../office/office.ts";

/** Answers what an exchange would cost now, so that a customer knows the difference before it is paid. */
export function quoteExchange(
  office: Pick<Office, "tickets" | "records" | "change" | "checks" | "hooks" | "shows" | "permissions">,
  query: Decoder<"ExchangePrice">,
  context: Context,
): void {
  const { showId, tickets, ...places } = query.toObject();
  const { change, shows } = office;
  const selected = selectTickets(office, tickets, true, context);
  if (selected === undefined) return;
  const show = shows.get(showId);
  if (show === undefined) return context.reject(RejectionCode.UnknownShow, showId);
  const wanted = readPlaces(show, places, change, context);
  if (wanted === undefined) return context.reject(change.refusedCode, change.refusedValue);
  const { area, seats } = wanted;
  if (area === noSection) {
    const isForAll = seats.length === selected.ticketIds.length;
    if (!isForAll) return context.reject(RejectionCode.CountOutOfRange, seats.length);
    const unknown = seats.find((seat) => seat < 0 || seat >= show.plan.seatCount);
    if (unknown !== undefined) return context.reject(RejectionCode.UnknownSeat, unknown >>> 0);
  } else if (!(show.plan.sectionCapacity[area] > 0)) {
    return context.reject(RejectionCode.UnknownSection, area + 1);
  }
  const prices = quotedPrices(office, selected, wanted, context);
  const differences = prices && exchangedDifferences(office, selected, { ...wanted, prices }, context);
  if (differences === undefined) return context.reject(change.refusedCode, change.refusedValue);
  const difference = differences.reduce((sum, one) => sum + one, 0);
  const amounts = { paidAmount: Math.max(0, difference), refundedAmount: Math.max(0, -difference) };
  new encoders.ExchangePriceDetails().reply(context).set(amounts);
}

/** Asks extensions for the prices, and changes nothing. @returns undefined after a rejection: `change` has the reason */
function quotedPrices(
  office: Pick<Office, "tickets" | "records" | "change" | "checks" | "hooks" | "shows" | "permissions">,
  selected: SelectedTickets,
  wanted: WantedPlaces,
  context: Context,
): number[] | undefined {
  const { hooks, checks } = office;
  if (!hooks.setsPrices) return [];
  if (checks.owner(selected.accountId, context) !== 0) return undefined;
  checks.notePayee(wanted.show, selected.accountId, context);
  const draft = exchangeDraft(office, selected, wanted, context);
  const prices = draft && hooks.prices(draft, context);
  hooks.drop();
  return prices;
}
