import { seatKey, spellingsOf } from "@lockstep/domain/ticketing/seating/seat-keys";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { showFeed, type ShowFeed } from "../box-office/show-feed.ts";
import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { ColumnHeads } from "@lockstep/web/page/controls/column-heads.tsx";
import { PanelHead } from "@lockstep/web/page/controls/panel-head.tsx";
import { showingFailure, unlessRefused } from "@lockstep/web/page/session/failed-loads.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { ticketsText } from "../orders/order-texts.ts";
import { answer } from "./office.ts";
import { RefundButton } from "./refund-buttons.tsx";
import { type OfficeTicket, ticketsOf } from "./show-tickets.ts";
import { TicketCode } from "./ticket-code.tsx";
import { type PrintableTicket, printTickets } from "./ticket-sheet.tsx";
import { searchable } from "@lockstep/domain/ticketing/orders/searchable";
import { roles } from "@lockstep/web/page/session/reference-data.ts";

/** Greatest number of rows; a search finds the others. */
const ROWS_MAX = 200;

interface OfficeTicketsProps {
  readonly feed: ShowFeed;
  /** A seat, a guest or a ticket's number; empty for all. */
  readonly search: string;
}

/** Tickets of a show. Give it the show's id as its key. */
export function OfficeTickets({ feed, search }: OfficeTicketsProps): JSX.Element {
  const loaded = useSignal<readonly OfficeTicket[] | "refused" | undefined>(undefined);
  useEffect(() => {
    if (!isOnline.value) return undefined;
    let isCurrent = true;
    const asked = ticketsOf(client.peek()!, feed.show.showId).catch(
      (error: unknown) => unlessRefused(error) ?? ("refused" as const),
    );
    void showingFailure("the tickets", asked).then((all) => isCurrent && (loaded.value = all));
    return () => void (isCurrent = false);
  }, [isOnline.value, answer.value]);
  const tickets = loaded.value;
  if (tickets === undefined) return <p class="empty">Loading the tickets…</p>;
  if (tickets === "refused") {
    return <p class="empty">Only this {feed.noun}’s organiser can see its tickets.</p>;
  }
  const [words, seat] = [searchable(search).split(" "), seatKey(search)];
  const found = tickets.filter((ticket) => {
    const text = searchable(textOf(ticket));
    return words.every((word) => text.includes(word)) || namesOf(ticket).has(seat);
  });
  const valid = found.filter(({ status }) => status === "valid");
  const addOns = Map.groupBy(
    tickets.filter(({ status }) => status === "valid"),
    ({ parentTicketId }) => parentTicketId,
  );
  return (
    <div class="office-tickets">
      <PanelHead title={ticketsText(found.length)}>
        {search.trim() !== "" && valid.length > 0 && valid.length <= ROWS_MAX && (
          <SmallButton onClick={() => void printTickets(valid.map(printable))}>
            Print {valid.length}
          </SmallButton>
        )}
      </PanelHead>
      <div class="scroll" tabIndex={0} role="group" aria-label="List of tickets">
        {found.length === 0 && (
          <p class="empty">{tickets.length === 0 ? "No tickets sold yet." : "No ticket matches."}</p>
        )}
        <table class="door-list">
          <ColumnHeads
            names={[feed.hasHall ? "Seat" : "Product", "Guest", "Ticket"]}
            spoken={["Code", "Refund"]}
            isEmpty={found.length === 0}
          />
          <tbody>
            {found.slice(0, ROWS_MAX).map((ticket) => (
              <TicketRow
                key={ticket.ticketId}
                ticket={ticket}
                addOns={addOns.get(ticket.ticketId) ?? []}
                feed={feed}
              />
            ))}
          </tbody>
        </table>
        {found.length > ROWS_MAX && (
          <p class="empty">{(found.length - ROWS_MAX).toLocaleString("en")} more: type to search.</p>
        )}
      </div>
    </div>
  );
}

/** Names a ticket's place: `Stalls A 12`, a standing area or a product. */
function placeOf({ sectionNumber, rowName, label, productName }: OfficeTicket): string {
  if (productName !== "") return productName;
  const section = showFeed.value?.hall.sections.find(({ number }) => number === sectionNumber);
  return `${section?.name ?? ""} ${rowName} ${label}`.trim();
}

/** Returns the spellings of a seat's name that the box office accepts. */
function namesOf({ sectionNumber, rowName, label }: OfficeTicket): ReadonlySet<string> {
  const section = showFeed.value?.hall.sections.find(({ number }) => number === sectionNumber);
  return spellingsOf(section?.name ?? "", rowName, label);
}

/** Converts a ticket of the selected show for printing. */
function printable(ticket: OfficeTicket): PrintableTicket {
  const { ticketId, guestName } = ticket;
  return { ticketId, showId: showFeed.peek()?.show.showId ?? 0, place: placeOf(ticket), guest: guestName };
}

const guestOf = ({ guestName, accountId, orderId }: OfficeTicket): string =>
  guestName || (orderId === undefined ? `account ${accountId}` : `order ${orderId}`);

const canOpenOrders = (): boolean =>
  roles.value?.some((role) => role === "operator" || role === "clerk") ?? true;
const textOf = (ticket: OfficeTicket): string =>
  `${placeOf(ticket)} ${guestOf(ticket)} ticket ${ticket.ticketId} ${ticket.answers}`;

interface TicketRowProps {
  readonly ticket: OfficeTicket;
  readonly addOns: readonly OfficeTicket[];
  readonly feed: ShowFeed;
}

function TicketRow({ ticket, addOns, feed }: TicketRowProps): JSX.Element {
  const { ticketId, isInside, status } = ticket;
  return (
    <tr data-status={status}>
      <td class={ticket.productName && "product-name"}>
        {placeOf(ticket)}
        {ticket.parentTicketId !== undefined && (
          <div class="dim">add-on to ticket {ticket.parentTicketId}</div>
        )}
      </td>
      <td>
        {ticket.orderId !== undefined && canOpenOrders() ? (
          <a href={`#orders/${ticket.orderId}`}>{guestOf(ticket)}</a>
        ) : (
          guestOf(ticket)
        )}
        {ticket.answers !== "" && <div class="dim">{ticket.answers}</div>}
      </td>
      <td>
        {ticketId}
        {isInside && " · checked in"}
      </td>
      <td>{status === "valid" && <TicketCode ticket={printable(ticket)} />}</td>
      <td>
        {status === "valid" ? (
          <RefundButton feed={feed} ticketId={ticketId} addOnIds={addOns.map((addOn) => addOn.ticketId)} />
        ) : (
          <span class="dim">refunded</span>
        )}
      </td>
    </tr>
  );
}
