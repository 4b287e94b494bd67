import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { chosenInto } from "@lockstep/web/page/controls/bound.ts";
import { Choice } from "@lockstep/web/page/controls/choice.tsx";
import { NO_HALL } from "../box-office/hall/hall.ts";
import { ANYWHERE, SeatMap } from "../box-office/hall/seat-map.tsx";
import { toggled } from "../box-office/hall/seat-status.ts";
import { useShowFeed } from "../box-office/show-choice.tsx";
import { comingShows, type ShowFeed } from "../box-office/show-feed.ts";
import { type ExchangeProps, ExchangeQuote } from "./exchange-quote.tsx";
import { NewProduct } from "./new-product.tsx";
import type { LiveTicket } from "./open-order.ts";
import { showTitle } from "./show-titles.ts";

/** Form that exchanges tickets: the clerk selects the new seats or product, and confirms the difference in price. */
export function ExchangeForm(props: ExchangeProps): JSX.Element {
  const [{ showId: fromId, productName, priceType }] = props.tickets as [LiveTicket];
  const showId = useSignal(fromId);
  const feed = useShowFeed(showId.value);
  if (props.tickets.some((ticket) => ticket.showId !== fromId)) {
    return <p class="warning">Exchange the tickets of one show at a time.</p>;
  }
  const isProduct = productName !== "";
  if (
    props.tickets.some((ticket) => (isProduct ? ticket.priceType !== priceType : ticket.productName !== ""))
  ) {
    return <p class="warning">Exchange the tickets of one product at a time.</p>;
  }
  const Target = isProduct ? NewProduct : NewPlaces;
  const offered = comingShows().filter(
    ({ phase, chartId }) => phase !== "cancelled" && (isProduct || chartId !== NO_HALL),
  );
  const showIds = new Set([fromId, ...offered.map((show) => show.showId)]);
  return (
    <div class="ticket-form" role="group" aria-label="Exchange">
      <Choice
        label={feed?.hasHall === false ? "Event" : "Show"}
        options={[...showIds].map((id) => [id, showTitle(id)] as const)}
        {...chosenInto(showId)}
      />
      {feed !== undefined && <Target key={showId.value} feed={feed} {...props} />}
    </div>
  );
}

function NewPlaces(props: ExchangeProps & { readonly feed: ShowFeed }): JSX.Element {
  const { feed, tickets } = props;
  const { showId } = feed.show;
  const [picked, section] = [useSignal<ReadonlySet<number>>(new Set()), useSignal(ANYWHERE)];
  const { sections, seatCount } = feed.hall;
  const area = sections.find(
    ({ number, capacity }) =>
      capacity > 0 && (number === section.value || (seatCount === 0 && section.value === ANYWHERE)),
  );
  const missingCount = area === undefined ? tickets.length - picked.value.size : 0;
  const target =
    area === undefined
      ? { seats: [...picked.value].map((seat) => ({ seat })) }
      : { sectionNumber: area.number };
  /** A seat too many replaces the one that was selected first. */
  const pick = (seat: number): void => {
    picked.value = new Set([...toggled(picked.peek(), seat)].slice(-tickets.length));
  };
  const onOpen = (seat: number): void => {
    if (tickets.some((ticket) => ticket.showId === showId && ticket.seat === seat)) pick(seat);
  };
  const buttons = useRef<HTMLDivElement>(null);
  const onDone = (): void => buttons.current?.querySelector("button")?.focus();
  return (
    <>
      <SeatMap
        feed={feed}
        picking={{ picked: picked.value, onPick: pick, onOpen, onDone }}
        section={section}
      />
      <ExchangeQuote
        {...props}
        target={missingCount > 0 ? undefined : target}
        text={
          missingCount > 0
            ? `Select ${missingCount === 1 ? "1 seat" : `${missingCount} seats`} on the map.`
            : `${area?.name ?? [...picked.value].map((seat) => feed.nameOf(seat)).join(", ")}. `
        }
        buttons={buttons}
      />
    </>
  );
}
