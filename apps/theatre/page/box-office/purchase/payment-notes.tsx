import type { JSX } from "preact";
import type { ShowFeed } from "../show-feed.ts";
import { type CardPayment, cardPayments, holds, isPending } from "./customer.ts";
import { moneyText } from "./money.ts";

/**
 * Notes on card payments whose hold has expired: money that still arrives buys the seats if they are free, or is
 * refunded.
 */
export function PaymentNotes({ feed }: { readonly feed: ShowFeed }): JSX.Element | null {
  const isHeld = ({ holds: paid }: CardPayment): boolean =>
    paid.some(({ holdId }) => holds.value.some((hold) => hold.holdId === holdId));
  const late = cardPayments.value.filter((payment) => isPending(payment) && !isHeld(payment));
  const last = cardPayments.value.findLast((payment) => !isPending(payment) && payment.status !== "failed");
  if (late.length === 0 && last === undefined) return null;
  return (
    <div role="status" class="payment-notes">
      {late.map(({ paymentId, amount }) => (
        <p key={paymentId} class="warning">
          Your time ran out before the bank answered. If it still takes {moneyText(feed, amount)}, you get the
          same seats as long as they are free, or all of the money back.
        </p>
      ))}
      {last?.status === "bought" && <p class="buy">Paid by card: your tickets are below.</p>}
      {last?.status === "refunded" && (
        <p class="warning">
          The money came too late, and your seats were gone: {moneyText(feed, last.amount)} goes back to your
          card.
        </p>
      )}
    </div>
  );
}
