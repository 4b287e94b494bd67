import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { typedInto } from "@lockstep/web/page/controls/bound.ts";
import { optionsOf, Segments } from "@lockstep/web/page/controls/segments.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { roles } from "@lockstep/web/page/session/reference-data.ts";
import { SeatMap } from "../box-office/hall/seat-map.tsx";
import { ProductPicker } from "../box-office/products/product-picker.tsx";
import { LiveQuotaTable } from "../box-office/products/quota-table.tsx";
import { mainProducts, type WantedLine } from "../box-office/products/wanted-lines.ts";
import { ShowChoice, useSelectedShow } from "../box-office/show-choice.tsx";
import type { ShowFeed } from "../box-office/show-feed.ts";
import { CounterCards } from "../gift-cards/counter-cards.tsx";
import { useHasGiftCards } from "../gift-cards/gift-cards.ts";
import { SoldCards } from "../gift-cards/sold-cards.tsx";
import { moneyLink } from "../money/money-link.ts";
import { Today } from "../today/today.tsx";
import { BestSeats, sectionNumber } from "./best-seats.tsx";
import {
  act,
  answer,
  clicks,
  holdProducts,
  lastOrderId,
  offer,
  openSeat,
  restoreOffer,
  soldTickets,
} from "./office.ts";
import { OfficeTickets } from "./office-tickets.tsx";
import { focusPayment, PaymentForm } from "./payment-form.tsx";
import { UndoButton } from "./refund-buttons.tsx";
import { Takings } from "./takings.tsx";
import { printTickets } from "./ticket-sheet.tsx";
import "../box-office/box-office.css";
import "./tickets.css";

const VIEWS = { map: "Seat map", list: "Tickets" };
const view = signal<keyof typeof VIEWS>("map");
const search = signal("");

/** The counter: sales on the live seat map to guests without an account, and a show's tickets and takings. */
export function OfficeScreen(): JSX.Element {
  const feed = useSelectedShow();
  useEffect(restoreOffer, []);
  const canSell = roles.value?.some((role) => role === "operator" || role === "clerk") ?? true;
  const hasGiftCards = useHasGiftCards();
  const hold = offer.value;
  return (
    <main class="tickets-screen counter">
      <Today />
      <section class="panel form-column scroll" aria-label="Counter">
        <h1>Box office</h1>
        <ShowChoice />
        {feed !== undefined &&
          canSell &&
          (feed.show.phase === "cancelled" ? (
            <p>This {feed.noun} is cancelled. Refund its remaining tickets under “Tickets”.</p>
          ) : hold?.showId === feed.show.showId ? (
            <PaymentForm key={hold.holdId} feed={feed} hold={hold} />
          ) : (
            <NewSale key={feed.show.showId} feed={feed} />
          ))}
        <Result feed={feed} />
        {canSell && hasGiftCards && <CounterCards />}
        {feed !== undefined && <Takings feed={feed} />}
        {canSell && <a href={moneyLink("/closing")}>Close the day</a>}
      </section>
      <section class="panel hall" aria-label="Seats and tickets of the show">
        {feed !== undefined && <Hall feed={feed} canSell={canSell} />}
      </section>
    </main>
  );
}

function NewSale({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  const hasProducts = mainProducts(feed.catalogue.value).length > 0;
  const hold = (lines: readonly WantedLine[]): Promise<void> =>
    act(async () => {
      await holdProducts(feed, lines);
      focusPayment();
      return "";
    });
  return (
    <>
      {feed.hasHall && <BestSeats feed={feed} onHeld={focusPayment} />}
      {hasProducts && <ProductPicker feed={feed} onSubmit={hold} />}
      {!feed.hasHall && !hasProducts && (
        <p>This event sells nothing yet. Add products on the Theatre screen.</p>
      )}
    </>
  );
}

function Hall({ feed, canSell }: { readonly feed: ShowFeed; readonly canSell: boolean }): JSX.Element {
  const isList = view.value === "list" || search.value.trim() !== "";
  const picking = {
    picked: clicks.picked,
    onPick: (seat: number) => void act(() => clicks.toggle(seat).then(() => "")),
    onOpen: (seat: number) => void act(() => openSeat(feed, seat)),
    onDone: focusPayment,
  };
  return (
    <>
      <div class="hall-head">
        <Segments
          label="View"
          options={optionsOf({ ...VIEWS, ...(!feed.hasHall && { map: "Quotas" }) })}
          value={isList ? "list" : "map"}
          onChange={(chosen) => ([view.value, search.value] = [chosen, ""])}
        />
        <TextField
          label="Find"
          placeholder={`guest, ${feed.hasHall ? "seat" : "product"} or ticket`}
          {...typedInto(search)}
        />
      </div>
      {isList ? (
        <OfficeTickets key={feed.show.showId} feed={feed} search={search.value} />
      ) : !feed.hasHall ? (
        <LiveQuotaTable feed={feed} revision={answer.value} />
      ) : (
        <SeatMap feed={feed} picking={canSell ? picking : undefined} section={sectionNumber} />
      )}
    </>
  );
}

/** What the last action has done, and what the guest gets. */
function Result({ feed }: { readonly feed: ShowFeed | undefined }): JSX.Element {
  const [orderId, sold] = [lastOrderId.value, soldTickets.value];
  const isRefusal = answer.value?.isRefusal === true;
  const result = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    // The payment form may be longer than the screen.
    if (isRefusal) result.current?.scrollIntoView({ block: "nearest" });
    // The button that had the focus is gone with the form.
    if (orderId !== undefined && document.activeElement === document.body) result.current?.focus();
  }, [answer.value]);
  return (
    <>
      <p ref={result} role="status" tabIndex={-1} class={`result ${isRefusal ? "complaint" : "buy"}`}>
        {answer.value?.text}
      </p>
      {orderId !== undefined && <SoldCards key={orderId} orderId={orderId} />}
      {sold.length > 0 && (
        <button type="button" class="action quiet" onClick={() => void printTickets(sold)}>
          Print {sold.length === 1 ? "the ticket" : `the ${sold.length} tickets`}
        </button>
      )}
      {sold.length > 0 && sold[0]!.showId === feed?.show.showId && (
        <UndoButton key={sold[0]!.ticketId} tickets={sold} assetId={feed.show.assetId} />
      )}
      {orderId !== undefined && <a href={`#orders/${orderId}`}>Open order {orderId}</a>}
    </>
  );
}
