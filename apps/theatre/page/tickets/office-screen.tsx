import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { ShowChoice, useSelectedShow } from "../box-office/show-choice.tsx";
import { selectedShowId } from "../box-office/show-feed.ts";
import { roles } from "@lockstep/web/page/session/reference-data.ts";
import { isOnline } from "@lockstep/web/page/session/session.ts";
import { CounterCards } from "../gift-cards/counter-cards.tsx";
import { useHasGiftCards } from "../gift-cards/gift-cards.ts";
import { SoldCards } from "../gift-cards/sold-cards.tsx";
import { answer, lastOrderId, loadTickets, restoreOffer, soldTickets, tickets } from "./office.ts";
import { OfficeTickets, printable } from "./office-tickets.tsx";
import { SaleForm } from "./sale-form.tsx";
import { Takings } from "./takings.tsx";
import { printTickets } from "./ticket-sheet.tsx";
import "../box-office/box-office.css";
import "./tickets.css";
import { Today } from "../today/today.tsx";

/** Screen of the ticket office: sales to guests without an account, and a show's tickets and takings. */
export function OfficeScreen(): JSX.Element {
  const feed = useSelectedShow();
  useEffect(restoreOffer, []);
  const showId = selectedShowId.value;
  useEffect(() => void loadTickets(showId), [showId, isOnline.value]);
  const canSell = roles.value?.some((role) => role === "operator" || role === "clerk") ?? true;
  const hasGiftCards = useHasGiftCards();
  const orderId = lastOrderId.value;
  const result = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    // The payment form may be longer than the screen.
    if (answer.value?.isRefusal === true) result.current?.scrollIntoView({ block: "nearest" });
  }, [answer.value]);
  return (
    <main class="tickets-screen">
      <Today />
      <section class="panel form-column scroll" aria-label="Counter">
        <h1>Office</h1>
        <ShowChoice />
        {feed !== undefined && canSell && <SaleForm feed={feed} />}
        <p
          ref={result}
          role="status"
          class={`result ${answer.value?.isRefusal === true ? "complaint" : "buy"}`}
        >
          {answer.value?.text}
        </p>
        {orderId !== undefined && <SoldCards key={orderId} orderId={orderId} />}
        {soldTickets.value.length > 0 && (
          <button
            type="button"
            class="action quiet"
            onClick={() => void printTickets(soldTickets.peek().map(printable))}
          >
            Print {soldTickets.value.length === 1 ? "the ticket" : `the ${soldTickets.value.length} tickets`}
          </button>
        )}
        {orderId !== undefined && <a href={`#orders/${orderId}`}>Open order {orderId}</a>}
        {canSell && hasGiftCards && <CounterCards />}
        {feed !== undefined && <Takings feed={feed} />}
        {canSell && <a href="#money">Invoices, refunds and cash</a>}
      </section>
      <OfficeTickets tickets={tickets.value} feed={feed} />
    </main>
  );
}
