import type { LockstepClient } from "../../client/index.ts";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { chosenInto } from "@lockstep/web/page/controls/bound.ts";
import { Choice } from "@lockstep/web/page/controls/choice.tsx";
import { ConfirmButton } from "@lockstep/web/page/controls/confirm-button.tsx";
import { client } from "@lockstep/web/page/session/session.ts";
import { ANYWHERE, SeatMap } from "../box-office/hall/seat-map.tsx";
import { toggled } from "../box-office/hall/seat-status.ts";
import { useShowFeed } from "../box-office/show-choice.tsx";
import { comingShows, type ShowFeed } from "../box-office/show-feed.ts";
import { act, isBusy, type LiveTicket } from "./open-order.ts";
import { money, ticketsText } from "./order-texts.ts";
import { showTitle } from "./show-titles.ts";
import { refundText } from "./refund-text.ts";

interface ExchangeFormProps {
  readonly tickets: readonly LiveTicket[];
  readonly assetId: number | undefined;
  readonly onEnd: (isDone: boolean) => void;
}

/** Form that exchanges tickets: the clerk selects the new seats on the seat map, and confirms the difference in price. */
export function ExchangeForm(props: ExchangeFormProps): JSX.Element {
  const [{ showId: fromId }] = props.tickets as [LiveTicket];
  const showId = useSignal(fromId);
  const feed = useShowFeed(showId.value);
  if (props.tickets.some((ticket) => ticket.showId !== fromId)) {
    return <p class="warning">Exchange the tickets of one show at a time.</p>;
  }
  const offered = comingShows().filter(({ phase }) => phase !== "cancelled");
  const showIds = new Set([fromId, ...offered.map((show) => show.showId)]);
  return (
    <div class="ticket-form" role="group" aria-label="Exchange">
      <Choice
        label="Show"
        options={[...showIds].map((id) => [id, showTitle(id)] as const)}
        {...chosenInto(showId)}
      />
      {feed !== undefined && <NewPlaces key={showId.value} feed={feed} {...props} />}
    </div>
  );
}

function NewPlaces({
  feed,
  tickets,
  assetId,
  onEnd,
}: ExchangeFormProps & { readonly feed: ShowFeed }): JSX.Element {
  const { showId } = feed.show;
  const [picked, section] = [useSignal<ReadonlySet<number>>(new Set()), useSignal(ANYWHERE)];
  const { sections, seatCount } = feed.hall;
  const area = sections.find(
    ({ number, capacity }) =>
      capacity > 0 && (number === section.value || (seatCount === 0 && section.value === ANYWHERE)),
  );
  const missingCount = area === undefined ? tickets.length - picked.value.size : 0;
  const request = {
    showId,
    tickets: tickets.map(({ ticketId }) => ({ ticketId })),
    ...(area === undefined
      ? { seats: [...picked.value].map((seat) => ({ seat })) }
      : { sectionNumber: area.number }),
  };
  const wanted = JSON.stringify(request);
  /** `difference` is what the guest pays in addition; negative for a refund. */
  const quote = useSignal<{
    readonly of?: string;
    readonly difference?: number;
    readonly complaint?: string;
  }>({});
  useEffect(() => {
    if (missingCount > 0) return;
    client
      .peek()!
      .query("ticketing.exchange-price", request)
      .then(
        ({ paidAmount, refundedAmount }) =>
          (quote.value = { of: wanted, difference: paidAmount - refundedAmount }),
        ({ message }: Error) => (quote.value = { of: wanted, complaint: message }),
      );
  }, [wanted]);
  const { difference: due, complaint } = quote.value.of === wanted ? quote.value : {};
  /** A seat too many replaces the one that was selected first. */
  const pick = (seat: number): void => {
    picked.value = new Set([...toggled(picked.peek(), seat)].slice(-tickets.length));
  };
  const onOpen = (seat: number): void => {
    if (tickets.some((ticket) => ticket.showId === showId && ticket.seat === seat)) pick(seat);
  };
  const buttons = useRef<HTMLDivElement>(null);
  const onDone = (): void => buttons.current?.querySelector("button")?.focus();
  const amount = money(Math.abs(due ?? 0), assetId);
  const button = (text: string, isByCard: boolean): JSX.Element => {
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
        text={text}
        question="Exchange now?"
        disabled={isBusy.value}
        onConfirm={() => void act(exchange).then(onEnd)}
      />
    );
  };
  return (
    <>
      <SeatMap
        feed={feed}
        picking={{ picked: picked.value, onPick: pick, onOpen, onDone }}
        section={section}
      />
      <p role="status" class={complaint === undefined ? "" : "complaint"}>
        {missingCount > 0
          ? `Select ${missingCount === 1 ? "1 seat" : `${missingCount} seats`} on the map.`
          : `${area?.name ?? [...picked.value].map((seat) => feed.nameOf(seat)).join(", ")}. `}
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
