import { useSignal } from "@preact/signals";
import type { JSX, Ref } from "preact";
import { useEffect } from "preact/hooks";
import { ConfirmButton } from "@lockstep/web/page/controls/confirm-button.tsx";
import { client } from "@lockstep/web/page/session/session.ts";
import type { LockstepClient, ticketing } from "../../client/index.ts";
import { namedRefusal } from "../box-office/products/catalogue.ts";
import type { ShowFeed } from "../box-office/show-feed.ts";
import { act, isBusy, type LiveTicket } from "./open-order.ts";
import { money, ticketsText } from "./order-texts.ts";
import { refundText } from "./refund-text.ts";

export interface ExchangeProps {
  readonly tickets: readonly LiveTicket[];
  readonly assetId: number | undefined;
  readonly onEnd: (isDone: boolean) => void;
}

interface ExchangeQuoteProps extends ExchangeProps {
  /** The show of the new tickets. */
  readonly feed: ShowFeed;
  /** Undefined while the clerk is still choosing. */
  readonly target: Pick<ticketing.ExchangeTickets, "seats" | "sectionNumber" | "productNumber"> | undefined;
  /** Names the target, or says what is left to choose. */
  readonly text: string;
  readonly buttons?: Ref<HTMLDivElement>;
}

/** Last step of an exchange: the difference in price, and the buttons that confirm it. */
export function ExchangeQuote(props: ExchangeQuoteProps): JSX.Element {
  const { feed, tickets, assetId, onEnd, target, text, buttons = null } = props;
  const request = {
    showId: feed.show.showId,
    tickets: tickets.map(({ ticketId }) => ({ ticketId })),
    ...target,
  };
  const wanted = JSON.stringify(request);
  /** `difference` is what the guest pays in addition; negative for a refund. */
  const quote = useSignal<{
    readonly of?: string;
    readonly difference?: number;
    readonly complaint?: string;
  }>({});
  useEffect(() => {
    if (target === undefined) return;
    client
      .peek()!
      .query("ticketing.exchange-price", request)
      .then(
        ({ paidAmount, refundedAmount }) =>
          (quote.value = { of: wanted, difference: paidAmount - refundedAmount }),
        (error: unknown) =>
          (quote.value = { of: wanted, complaint: namedRefusal(error, feed.catalogue.peek()).message }),
      );
  }, [wanted]);
  const { difference: due, complaint } = quote.value.of === wanted ? quote.value : {};
  const amount = money(Math.abs(due ?? 0), assetId);
  const button = (label: string, isByCard: boolean): JSX.Element => {
    const exchange = async (from: LockstepClient): Promise<string> => {
      const { parts } = await from.command("ticketing.exchange-tickets", {
        ...request,
        difference: due!,
        isByCard,
      });
      return `${ticketsText(tickets.length)} exchanged. The old tickets are no longer valid. ${refundText(parts, assetId)}`.trim();
    };
    return (
      <ConfirmButton
        text={label}
        question="Exchange now?"
        disabled={isBusy.value}
        onConfirm={() => void act(exchange).then(onEnd)}
      />
    );
  };
  return (
    <>
      <p role="status" class={complaint === undefined ? "" : "complaint"}>
        {text}
        {complaint}
        {due === 0 && "The price is the same."}
        {due !== undefined && due > 0 && `The guest pays ${amount} more.`}
        {due !== undefined && due < 0 && `${amount} is refunded by the original payment method.`}
      </p>
      <div ref={buttons} class="button-row">
        {due !== undefined && button(due > 0 ? "Exchange, paid in cash" : "Exchange", false)}
        {due !== undefined && due > 0 && button("Exchange, paid by card", true)}
      </div>
    </>
  );
}
