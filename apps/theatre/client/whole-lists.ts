// Lists that the office answers in pages. Whoever sums or searches one must read all of it.
import { moneyRowsMax } from "@lockstep/domain/ticketing/ticketing-limits";
import type { LockstepApi, QueryOptions, Requester, ticketing } from "./index.ts";

type Office = Pick<Requester<LockstepApi>, "query">;
type Rows<List, Name extends keyof List> = List[Name] extends readonly (infer Row)[] ? Row[] : never;

export function allShows(from: Office, options?: QueryOptions): Promise<Rows<ticketing.ShowList, "shows">> {
  return allAfter("shows", (last) =>
    from.query("ticketing.shows", last ? { afterShowId: last.showId } : {}, options),
  );
}

export function allSeries(
  from: Office,
  options?: QueryOptions,
): Promise<Rows<ticketing.SeriesPage, "series">> {
  return allAfter("series", async (last) => {
    const { series } = await from.query(
      "ticketing.series-list",
      last ? { afterSeriesId: last.seriesId } : {},
      options,
    );
    return { series, isLast: series.length === 0 };
  });
}

export function allHolds(
  from: Office,
  accountId: number,
  options?: QueryOptions,
): Promise<Rows<ticketing.HoldList, "holds">> {
  return allAfter("holds", (last) =>
    from.query("ticketing.holds", { accountId, ...(last && { afterHoldId: last.holdId }) }, options),
  );
}

export function allVouchers(from: Office, showId: number): Promise<Rows<ticketing.VoucherList, "vouchers">> {
  return allAfter("vouchers", (last) =>
    from.query("ticketing.vouchers", { showId, ...(last && { afterCode: last.code }) }),
  );
}

export function allOffers(from: Office, showId: number): Promise<Rows<ticketing.OfferList, "offers">> {
  return allAfter("offers", (last) =>
    from.query("ticketing.offers", { showId, ...(last && { afterTicketId: last.ticketId }) }),
  );
}

/** Returns an order with all its tickets. */
export async function wholeOrder(from: Office, orderId: string): Promise<ticketing.OrderDetails> {
  let order = await from.query("ticketing.order", { orderId });
  while (!order.isLast) {
    const afterTicketId = order.tickets.at(-1)!.ticketId;
    const page = await from.query("ticketing.order", { orderId, afterTicketId });
    order = { ...page, tickets: [...order.tickets, ...page.tickets] };
  }
  return order;
}

export async function allOpenInvoices(from: Office): Promise<ticketing.InvoiceList> {
  const first = await from.query("ticketing.open-invoices", {});
  const pages = await withLaterPages(first, (skipCount) =>
    from.query("ticketing.open-invoices", { skipCount }),
  );
  return {
    invoices: joined(pages, "invoices", ({ paymentId }) => paymentId),
    reservations: joined(pages, "reservations", ({ orderId }) => orderId),
  };
}

/**
 * Lists all that is owed, but only the first of the card refunds that need no staff. A cancelled show may have tens of thousands
 * of those, which `totals` includes.
 */
export async function allOwedMoney(from: Office): Promise<ticketing.OwedMoneyList> {
  const first = await from.query("ticketing.owed-money", {});
  if (!first.remainingCount) return first;
  const ask = (skipCount: number): Promise<ticketing.OwedMoneyList> =>
    from.query("ticketing.owed-money", { skipCount, isForStaff: true });
  const pages = await withLaterPages(await ask(0), ask);
  return {
    totals: first.totals,
    refunds: joined([...pages, first], "refunds", ({ refundId }) => refundId),
    accounts: joined(pages, "accounts", ({ accountId, assetId }) => `${accountId} ${assetId}`),
    shows: joined(pages, "shows", ({ showId }) => showId),
    reversals: pages.flatMap(({ reversals }) => reversals),
  };
}

/** @param ask gets the last row so far. A reply without `isLast` is of a version without pages */
async function allAfter<Name extends string, Row>(
  list: Name,
  ask: (
    last: NoInfer<Row> | undefined,
  ) => Promise<Record<Name, readonly Row[]> & { readonly isLast?: boolean }>,
): Promise<Row[]> {
  const rows: Row[] = [];
  for (;;) {
    const page = await ask(rows.at(-1));
    rows.push(...page[list]);
    if (page.isLast !== false) return rows;
  }
}

async function withLaterPages<Page extends { readonly remainingCount?: number }>(
  first: Page,
  ask: (skipCount: number) => Promise<Page>,
): Promise<Page[]> {
  const pages = [first];
  while (pages.at(-1)!.remainingCount) pages.push(await ask(pages.length * moneyRowsMax));
  return pages;
}

/** Joins the rows of pages. A row that has moved to the next page meanwhile counts once. */
function joined<Page, Name extends keyof Page>(
  pages: readonly Page[],
  list: Name,
  idOf: (row: Rows<Page, Name>[number]) => unknown,
): Rows<Page, Name> {
  const rows = pages.flatMap((page) => page[list] as Rows<Page, Name>);
  return [...new Map(rows.map((row) => [idOf(row), row])).values()] as Rows<Page, Name>;
}
