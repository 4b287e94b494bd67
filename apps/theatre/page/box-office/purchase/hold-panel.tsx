import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { ActionButton, LinkButton } from "@lockstep/web/page/controls/buttons.tsx";
import { PanelHead } from "@lockstep/web/page/controls/panel-head.tsx";
import { useClusterNow } from "@lockstep/web/page/session/cluster-clock.ts";
import { isOnline } from "@lockstep/web/page/session/session.ts";
import { countdownText } from "@lockstep/web/page/units/time.ts";
import {
  act,
  answer,
  chooseGuests,
  extend,
  giveBack,
  holdPicked,
  isBusy,
  picked,
  reserve,
  togglePicked,
} from "../hall/choice.ts";
import type { ShowFeed } from "../show-feed.ts";
import { mustWait } from "../waiting/queue.ts";
import {
  type CardPayment,
  cardPayments,
  type Hold,
  holds,
  isPending,
  paymentOf,
  timedOut,
} from "./customer.ts";
import { HeldPlaces } from "./held-places.tsx";
import { moneyText } from "./money.ts";
import { PayButtons } from "./pay-buttons.tsx";
import { QuestionInputs, useHoldQuestions } from "./hold-questions.tsx";

/** Panel with the picked seats, the holds with their remaining time, and the payment methods. */
export function HoldPanel({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  const held = holds.value.filter(({ showId }) => showId === feed.show.showId);
  const isEmpty = held.length === 0 && picked.value.size === 0;
  const panel = useRef<HTMLElement>(null);
  // On a phone, the button that found the seats is below this panel.
  useEffect(() => {
    if (held.length > 0) panel.current?.scrollIntoView({ block: "nearest" });
  }, [held.length]);
  return (
    <section class="hold-panel" aria-label="Your seats" ref={panel}>
      <PanelHead title="Your seats" />
      {held.map((hold) => (
        <HeldSeats key={hold.holdId} feed={feed} hold={hold} />
      ))}
      {picked.value.size > 0 && <PickedSeats feed={feed} />}
      {isEmpty && answer.value === undefined && <p class="none-yet">{emptyText()}</p>}
      <PaymentNotes feed={feed} />
      <p role="status" class={`result ${answer.value?.isRefusal === true ? "complaint" : "buy"}`}>
        {answer.value?.text}
      </p>
    </section>
  );
}

function emptyText(): string {
  if (timedOut.value) return "Your hold has expired, and the seats were released.";
  return mustWait.value
    ? "None yet."
    : "None yet. Select seats on the map, or find the best available below.";
}

function HeldSeats({ feed, hold }: { readonly feed: ShowFeed; readonly hold: Hold }): JSX.Element {
  const { holdId, deadline, isExtended } = hold;
  const leftUs = deadline - useClusterNow();
  const payment = paymentOf(holdId);
  const { payLaterUs = 0, holdDurationUs, extensionUs } = feed.show;
  // A hold that lasts longer is reserved already.
  const isReservable = payLaterUs > 0 && leftUs <= holdDurationUs + extensionUs;
  const questions = useHoldQuestions(holdId);
  const isPaying = payment !== undefined && isPending(payment);
  return (
    <div class="held">
      <HeldPlaces
        feed={feed}
        hold={hold}
        onChoose={isPaying ? undefined : (guests) => chooseGuests(holdId, guests)}
      />
      <p class="field">
        <span>Held for you</span>
        <b class="warning countdown">{countdownText(leftUs)}</b>
      </p>
      {!isPaying && (
        <QuestionInputs
          questions={questions}
          onStore={() => void act(() => questions.store().then(() => undefined))}
        />
      )}
      <PayButtons feed={feed} hold={hold} isBlocked={leftUs <= 0 || questions.isChanged} />
      <p class="hold-more">
        {!isPaying && <LinkButton onClick={() => void giveBack(holdId)}>Release</LinkButton>}
        {isReservable && <LinkButton onClick={() => void reserve(holdId)}>Pay later</LinkButton>}
        {!isExtended && feed.show.extensionUs > 0 && (
          <LinkButton onClick={() => void extend(holdId)}>
            Extend by {countdownText(feed.show.extensionUs)}
          </LinkButton>
        )}
      </p>
    </div>
  );
}

function PickedSeats({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  const seats = [...picked.value];
  const count = seats.length === 1 ? "this seat" : `these ${seats.length} seats`;
  return (
    <div class="held">
      <table>
        <tbody>
          {seats.map((index) => (
            <tr key={index}>
              <td>
                {feed.nameOf(index)}{" "}
                <LinkButton aria-label={`Remove ${feed.nameOf(index)}`} onClick={() => togglePicked(index)}>
                  ×
                </LinkButton>
              </td>
              <td>{moneyText(feed, feed.priceOf(feed.seatAt(index)?.seat?.category ?? 0))}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <ActionButton
        disabled={isBusy.value || !isOnline.value || mustWait.value}
        onClick={() => void holdPicked()}
      >
        Hold {count}
      </ActionButton>
    </div>
  );
}

/**
 * Notes on card payments whose hold has expired: money that still arrives buys the seats if they are free, or is
 * refunded.
 */
function PaymentNotes({ feed }: { readonly feed: ShowFeed }): JSX.Element | null {
  const isHeld = ({ holds: paid }: CardPayment): boolean =>
    paid.some(({ holdId }) => holds.value.some((hold) => hold.holdId === holdId));
  const late = cardPayments.value.filter((payment) => isPending(payment) && !isHeld(payment));
  const last = cardPayments.value.findLast((payment) => !isPending(payment) && payment.status !== "failed");
  if (late.length === 0 && last === undefined) return null;
  return (
    <div role="status" class="payment-notes">
      {late.map(({ paymentId, amount }) => (
        <p key={paymentId} class="warning">
          Your hold expired before the bank answered. If you are still charged {moneyText(feed, amount)}, you
          get the same seats if they are available, or a full refund.
        </p>
      ))}
      {last?.status === "bought" && <p class="buy">Paid by card: your tickets are below.</p>}
      {last?.status === "refunded" && (
        <p class="warning">
          Your payment arrived after your seats were sold: {moneyText(feed, last.amount)} will be refunded to
          your card.
        </p>
      )}
    </div>
  );
}
