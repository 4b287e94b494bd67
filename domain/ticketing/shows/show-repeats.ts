import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import type { Catalogue } from "../halls/catalogue.ts";
import type { PriceList } from "../prices/tariff.ts";
import type { Show } from "../halls/show.ts";
import { repeatedSeatsMax } from "../ticketing-limits.ts";
import { type Message, RejectionCode } from "../ticketing-messages.ts";
import { MOVED_SHOWS, REPEATED_SEATS } from "../ticketing-versions.ts";
import { applyChanges, changesOf } from "./show-state.ts";

type PartyRequest = Pick<Message<"RepeatShow">, "dates" | "onSaleAt" | "name">;

/** Announces a show on more dates, all or none. @returns the new shows, or the rejection */
export function repeatShow(
  catalogue: Catalogue,
  show: Show,
  request: PartyRequest,
  context: Context,
): Show[] | Rejection {
  if (request.dates.length === 0) return new Rejection(RejectionCode.CountOutOfRange, 0);
  const { terms, plan } = show;
  const datesMax = Math.floor(repeatedSeatsMax / Math.max(1, plan.seatCount));
  if (context.version >= REPEATED_SEATS && request.dates.length > datesMax) {
    return new Rejection(RejectionCode.LimitReached, datesMax);
  }
  const [current, ...later] = pricesFrom(show, context.now);
  const changes = changesOf(show);
  const repeated: Show[] = [];
  for (const { showId, startsAt } of request.dates) {
    const hasEnd = terms.saleEndsAt !== 0 && terms.startsAt !== 0;
    const saleEndsAt = hasEnd ? Math.max(0, startsAt - (terms.startsAt - terms.saleEndsAt)) : 0;
    const onSaleAt = request.onSaleAt ?? Math.max(terms.onSaleAt, context.now);
    const name = request.name === "" ? terms.name : request.name;
    const again = { ...terms, id: showId, name, startsAt, saleEndsAt, onSaleAt };
    const rejection = catalogue.createShow(again, plan.chart.id, current.listed, current.fee, context);
    if (rejection !== undefined) {
      for (const one of repeated) catalogue.shows.delete(one.terms.id);
      return rejection;
    }
    const created = catalogue.shows.get(showId)!;
    created.tariff.lists.push(...later);
    for (const [nth, quota] of show.quotas.entries()) created.setQuota(plan.sectionCount + nth, quota);
    created.products = show.products;
    if (context.version >= MOVED_SHOWS && terms.startsAt !== 0) {
      created.tariff.move(startsAt - terms.startsAt, context.now);
      created.moveProducts(startsAt - terms.startsAt);
    }
    applyChanges(created, changes);
    repeated.push(created);
  }
  return repeated;
}

/** Lists the current prices and the planned ones. */
function pricesFrom({ tariff }: Show, now: number): PriceList[] {
  return [tariff.lists[tariff.at(now)], ...tariff.lists.filter(({ fromUs }) => fromUs > now)];
}
