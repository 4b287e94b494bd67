import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { ConfirmButton } from "@lockstep/web/page/controls/confirm-button.tsx";
import type { ShowFeed } from "../box-office/show-feed.ts";
import { type RefundedTicket, type RefundQuote, useRefundQuote } from "../orders/refund-quote.ts";
import { act, refund, voidSale } from "./office.ts";

/** Refunds one ticket with its add-ons. The first press shows the amount. */
export function RefundButton({
  feed,
  ticketId,
  addOnIds,
}: {
  readonly feed: ShowFeed;
  readonly ticketId: string;
  readonly addOnIds: readonly string[];
}): JSX.Element {
  const { showId, assetId } = feed.show;
  const isAsked = useSignal(false);
  const quote = useRefundQuote(
    isAsked.value ? [ticketId, ...addOnIds].map((each) => ({ ticketId: each, showId })) : [],
    {},
    assetId,
  );
  return (
    <div class="quoted" onClick={() => (isAsked.value = true)} onFocusOut={() => (isAsked.value = false)}>
      <ConfirmButton
        text={addOnIds.length === 0 ? "Refund" : "Refund with add-ons"}
        question="Refund it?"
        onConfirm={() => quote.isReady && void act(() => refund(feed, ticketId, addOnIds))}
      />
      {isAsked.value && <Quote quote={quote} />}
    </div>
  );
}

interface UndoButtonProps {
  readonly tickets: readonly RefundedTicket[];
  readonly assetId: number;
}

/** Undoes the sale that the counter has just made. The first press shows the amount. */
export function UndoButton({ tickets, assetId }: UndoButtonProps): JSX.Element {
  const isAsked = useSignal(false);
  const quote = useRefundQuote(isAsked.value ? tickets : [], { isVoided: true }, assetId);
  return (
    <div class="form-column" onClick={() => (isAsked.value = true)}>
      <ConfirmButton
        look={ActionButton}
        class="quiet"
        text="Undo the sale"
        question="Undo it, and put back on sale?"
        onConfirm={() => quote.isReady && void act(() => voidSale(tickets, assetId))}
      />
      {isAsked.value && <Quote quote={quote} />}
    </div>
  );
}

function Quote({ quote }: { readonly quote: RefundQuote }): JSX.Element {
  return (
    <p role="status" class={quote.isWarning ? "warning" : ""}>
      {quote.text}
    </p>
  );
}
