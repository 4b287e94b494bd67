import { type Signal, signal, useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { moneyText, priceColour } from "../box-office/purchase/money.ts";
import { ownProducts } from "../box-office/products/catalogue.ts";
import type { ShowFeed } from "../box-office/show-feed.ts";
import type { Reply } from "@lockstep/web/page/session/reply.ts";
import { client } from "@lockstep/web/page/session/session.ts";
import { answer } from "./office.ts";
import { ColumnHeads } from "@lockstep/web/page/controls/column-heads.tsx";
import { showingFailure } from "@lockstep/web/page/session/failed-loads.ts";

type Report = Reply<"ticketing.show-report">;

const LOOK_MS = 5_000;
/** Category under which the report lists products that take from quotas. */
const NO_CATEGORY = 0;

const report: Signal<Report | undefined> = signal();

/** Sold tickets and takings of a show by price; only its organizer sees them. */
export function Takings({ feed }: { readonly feed: ShowFeed }): JSX.Element | null {
  const { showId, prices } = feed.show;
  useEffect(() => {
    const load = (): void => void loadReport(showId);
    load();
    const timer = setInterval(() => !document.hidden && load(), LOOK_MS);
    return () => clearInterval(timer);
  }, [showId, answer.value?.text]);
  const bands = useSignal<Reply<"ticketing.price-bands">["bands"]>([]);
  useEffect(() => {
    client
      .peek()
      ?.query("ticketing.price-bands", { showId })
      .then(
        (reply) => (bands.value = reply.bands),
        () => (bands.value = []), // Bands then go by their numbers; they always do before version 5.
      );
  }, [showId]);
  const now = report.value;
  if (now?.showId !== showId) return null;
  const soldCount = now.sales.reduce((sum, { ticketCount }) => sum + ticketCount, 0);
  // The free places of quotas have no sum, because one ticket may take from several.
  const freeCount = feed.sections.reduce(
    (sum, section) => sum + (section.freeCount.value ?? NaN),
    feed.hasHall ? 0 : NaN,
  );
  const products = ownProducts(feed.catalogue.value).map(({ productNumber, price = 0, name }) => ({
    category: NO_CATEGORY,
    priceType: productNumber,
    price,
    name,
    priceName: "",
  }));
  const offered = [...prices, ...products];
  // A price that is no longer offered keeps its row, so that the rows give the total.
  const rows = [...offered, ...now.sales.filter((sale) => !offered.some((each) => isSamePrice(each, sale)))];
  const count = (value: number): string => value.toLocaleString("en");
  return (
    <section class="takings" aria-label="Takings">
      <table>
        <ColumnHeads names={["Price", "Sold", "Takings"]} />
        <tbody>
          {rows.map((row) => {
            const { category, priceType = 1, priceName = "", name } = row;
            const sale = now.sales.find((each) => isSamePrice(each, row));
            return (
              <tr key={`${category} ${priceType}`}>
                <td>
                  {category !== NO_CATEGORY && (
                    <i class="price-mark" data-status="free" data-price={priceColour(category)} />
                  )}
                  {"price" in row ? moneyText(feed, row.price) : "Earlier price"}{" "}
                  {bands.value.find((band) => band.category === category)?.name} {name || priceName}
                </td>
                <td>{count(sale?.ticketCount ?? 0)}</td>
                <td>{moneyText(feed, sale?.paidAmount ?? 0)}</td>
              </tr>
            );
          })}
        </tbody>
        <tfoot>
          <tr>
            <th scope="row">{Number.isNaN(freeCount) ? "Total" : `${count(freeCount)} free`}</th>
            <td>{count(soldCount)}</td>
            <td>{moneyText(feed, now.paidAmount)}</td>
          </tr>
        </tfoot>
      </table>
      <p class="dim">
        With fees and deposits: {moneyText(feed, now.cashAmount - (now.cashDeficitAmount ?? 0))} in cash ·{" "}
        {moneyText(feed, now.cardAmount - (now.cardDeficitAmount ?? 0))} by card or transfer
        {now.unpaidAmount !== undefined && ` · ${moneyText(feed, now.unpaidAmount)} unpaid after a reversal`}
        {now.feeAmount > 0 && ` · ${moneyText(feed, now.feeAmount)} of booking fees`}
        <br />
        {count(now.enteredCount)} checked in · {count(now.refundedCount)} refunded
        {now.owedCount !== undefined && (
          <>
            <br />
            {count(now.owedCount)} to refund at the box office: {moneyText(feed, now.owedAmount ?? 0)}
          </>
        )}
      </p>
    </section>
  );
}

type PriceKey = Readonly<{ category: number; priceType?: number }>;

function isSamePrice(one: PriceKey, other: PriceKey): boolean {
  return one.category === other.category && (one.priceType ?? 1) === (other.priceType ?? 1);
}

async function loadReport(showId: number): Promise<void> {
  const from = client.peek();
  report.value =
    from && (await showingFailure("the takings", from.query("ticketing.show-report", { showId })));
}
