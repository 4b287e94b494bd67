import type { LockstepApi } from "@lockstep/gateway/client";
import { type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { hallOf, seatsOf } from "../box-office/hall/hall.ts";
import { SeatMap } from "../box-office/hall/seat-map.tsx";
import { ShowFeed, type ShowSummary } from "../box-office/show-feed.ts";
import "../box-office/box-office.css";
import { type Market, markets } from "../session/reference-data.ts";
import type { Reply } from "../session/reply.ts";
import { client } from "../session/session.ts";
import { bookRows } from "../trade/market/book-rows.ts";
import { BookNames, BookSide } from "../trade/market/book-side.tsx";
import "../trade/book.css";
import { askPast } from "./ask-past.ts";
import { moment } from "./moment.ts";
import { chosenSubject, commandSubject, shownSubject, type Subject } from "./subject.ts";
import { PlainChoice } from "../controls/choice.tsx";

const ROWS_MAX = 24;

const shows: Signal<readonly ShowSummary[]> = signal([]);
/** Undefined before the market was opened. */
const book: Signal<Reply<"exchange.book"> | "loading" | undefined> = signal("loading");
const hall: Signal<ShowFeed | undefined> = signal();

/** Sends any query to the state right after a command. */
function queryPast<Path extends keyof LockstepApi["queries"]>(
  position: number,
  path: Path,
  fields: Readonly<Record<string, number>>,
): Promise<Reply<Path>> {
  return askPast(`past.${position}/${path.replace(".", "/")}`, fields);
}

/** A book or a hall as it was at the selected position. */
export function PastState(): JSX.Element {
  const current = moment.value;
  const at = current?.position;
  useEffect(() => {
    void client
      .peek()
      ?.query("ticketing.shows", {})
      .then((list) => (shows.value = list.shows));
  }, []);
  const ofCommand = current?.command.fields["marketId"];
  useEffect(() => {
    if (typeof ofCommand === "number") commandSubject.value = { kind: "market", id: ofCommand };
  }, [ofCommand]);
  const { kind, id } = shownSubject.value;
  const choose = (value: string): void => {
    const [chosen, number] = value.split(" ") as [Subject["kind"], string];
    chosenSubject.value = { kind: chosen, id: Number(number) };
  };
  useEffect(() => {
    if (at !== undefined) void (kind === "market" ? loadBook(at, id) : loadHall(at, id));
  }, [at, kind, id]);
  const market = markets.value.find(({ marketId }) => marketId === id);
  return (
    <section class="panel past-state" aria-label="State at this position">
      <div class="panel-head">
        <PlainChoice
          class="plain-select strong"
          label="What to look at"
          options={[
            ...markets.value.map(
              (each) => [`market ${each.marketId}`, `Order book of ${each.symbol}`] as const,
            ),
            ...shows.value.map((show) => [`show ${show.showId}`, `Hall of ${show.name}`] as const),
          ]}
          value={`${kind} ${id}`}
          onChange={choose}
        />
        <span class="wide-only">as it was after this command</span>
      </div>
      {current === undefined ? (
        <p class="empty">The state is being rebuilt from snapshot and log…</p>
      ) : kind === "market" ? (
        market !== undefined && <PastBook market={market} />
      ) : (
        hall.value && <SeatMap feed={hall.value} />
      )}
    </section>
  );
}

function PastBook({ market: { marketId, units } }: { readonly market: Market }): JSX.Element {
  if (book.value === "loading") return <p class="empty" />;
  // The answer is on its way.
  if (book.value !== undefined && book.value.marketId !== marketId) return <p class="empty" />;
  const { bids = [], offers = [] } = book.value ?? {};
  if (bids.length + offers.length === 0) return <p class="empty">The book was empty.</p>;
  const [buying, selling] = [bookRows(bids, "buy", 1, ROWS_MAX), bookRows(offers, "sell", 1, ROWS_MAX)];
  const deepest = Math.max(buying.at(-1)?.totalLots ?? 0, selling.at(-1)?.totalLots ?? 0, 1);
  return (
    <>
      <BookNames units={units} />
      <BookSide units={units} side="sell" rows={selling} deepest={deepest} />
      <div class="ladder-middle">
        <span class="dim spread">
          {bids[0] && offers[0]
            ? `spread ${units.priceText(offers[0].priceTicks - bids[0].priceTicks)}`
            : "one side was empty"}
        </span>
      </div>
      <BookSide units={units} side="buy" rows={buying} deepest={deepest} />
    </>
  );
}

async function loadBook(position: number, marketId: number): Promise<void> {
  const found = await queryPast(position, "exchange.book", { marketId }).catch(() => undefined);
  if (moment.peek()?.position === position && shownSubject.peek().id === marketId) book.value = found;
}

async function loadHall(position: number, showId: number): Promise<void> {
  const from = client.peek()!;
  try {
    const show = await queryPast(position, "ticketing.show", { showId });
    const built = new ShowFeed(show, await hallOf(from, show.chartId));
    await Promise.all(
      built.sections.map(async (section) => {
        const { number, seatCount } = section.section;
        if (seatCount > 0) section.seats.value = await seatsOf(from, built.hall, section.section);
        section.take(
          await queryPast(position, "ticketing.seat-map", { showSectionId: 1_000 * showId + number }),
        );
      }),
    );
    if (moment.peek()?.position === position) hall.value = built;
  } catch {
    hall.value = undefined; // The show was not announced yet.
  }
}
