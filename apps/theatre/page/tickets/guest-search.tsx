import type { ticketingHistory } from "../../client/index.ts";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton, SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { searchable } from "@lockstep/domain/ticketing/orders/searchable";
import { catalogueOf } from "../box-office/products/catalogue.ts";
import { ticketsOf } from "./show-tickets.ts";
import { placeText } from "../orders/show-titles.ts";
import { claimsOf, CODE_LENGTH } from "./door-list.ts";
import { direction, passByHand, scan, showsAtDoor } from "./scans.ts";

type GuestTicket = ticketingHistory.GuestTicketList["tickets"][number] & {
  readonly showId: number;
  readonly isInside: boolean;
  readonly isAddOn: boolean;
};

type FoundTicket = Omit<GuestTicket, "isInside" | "isAddOn">;

const ATTENDEES_MAX = 20;

/** Finds the tickets of a guest without a code, and checks them in. */
export function GuestSearch(): JSX.Element {
  const [name, said] = [useSignal(""), useSignal("")];
  const found = useSignal<readonly GuestTicket[]>([]);
  const search = async (): Promise<void> => {
    [found.value, said.value] = [[], ""];
    // A hand scanner types here if the usher has just looked for a guest. The field may still have that name.
    const code = name.peek().slice(-CODE_LENGTH);
    if (claimsOf(code).length > 0) {
      name.value = "";
      return scan(code);
    }
    if (!isOnline.peek()) {
      return void (said.value = "Finding a guest needs the network. Codes work without it.");
    }
    const showIds = showsAtDoor();
    if (showIds.length === 0) return void (said.value = "Choose the show first.");
    try {
      const lists = await Promise.all(
        showIds.map((showId) => client.peek()!.query("ticketing.find-guests", { showId, text: name.peek() })),
      );
      const buyers = lists.flatMap(({ showId, tickets }) => tickets.map((ticket) => ({ ...ticket, showId })));
      const attendees = await Promise.all(showIds.map((showId) => findAttendees(showId, name.peek())));
      const listed = attendees.flatMap((all) => all.slice(0, ATTENDEES_MAX));
      const byId = new Map([...buyers, ...listed].map((ticket) => [ticket.ticketId, ticket]));
      // A ticket stands for its add-ons, as its code does.
      const checked = await Promise.all(Array.from(byId.values(), withPresence));
      found.value = checked.filter(({ isAddOn }) => !isAddOn);
      if (found.peek().length === 0) {
        said.value =
          "No valid ticket for this show matches. An unpaid reservation has none yet: ask the box office.";
      }
      const isCut =
        lists.some(({ isLast }) => !isLast) || attendees.some((all) => all.length > ATTENDEES_MAX);
      if (isCut) said.value = "There are more. Type more of the name.";
    } catch (error) {
      said.value = (error as Error).message;
    }
  };
  /** Tickets that wait for their verdict. A second press would put a refusal above the welcome. */
  const passing = useSignal<readonly GuestTicket[]>([]);
  const pass = async (ticket: GuestTicket): Promise<void> => {
    passing.value = [...passing.peek(), ticket];
    try {
      await passByHand(ticket);
      const now = await withPresence(ticket);
      found.value = found.peek().map((each) => (each.ticketId === now.ticketId ? now : each));
    } finally {
      passing.value = passing.peek().filter((each) => each !== ticket);
    }
  };
  const action = direction.value === "in" ? "Admit" : "Check out";
  return (
    <form class="form-column" aria-label="Guest list" onSubmit={submitted(() => void search())}>
      <TextField label="Guest" placeholder="name, email or order number" {...typedInto(name)} />
      <ActionButton type="submit" class="quiet" disabled={name.value.trim() === ""}>
        Find guest
      </ActionButton>
      {said.value !== "" && <p class="dim">{said.value}</p>}
      {found.value.length > 0 && (
        <ul class="found-guests">
          {found.value.map((ticket) => (
            <li key={ticket.ticketId}>
              <span>
                <b>{ticket.name}</b> {placeText(ticket)} <span class="dim">order {ticket.orderId}</span>
                {ticket.isInside && <b class="buy"> ✓ inside</b>}
              </span>
              <SmallButton
                // Only the ticket office knows whether a product opens another day or door.
                disabled={
                  (ticket.productName === "" && ticket.isInside === (direction.value === "in")) ||
                  passing.value.includes(ticket)
                }
                aria-label={`${action} ${ticket.name}, ${placeText(ticket)}`}
                onClick={() => void pass(ticket).catch((error: Error) => (said.value = error.message))}
              >
                {action}
              </SmallButton>
            </li>
          ))}
        </ul>
      )}
    </form>
  );
}

/** The history knows only buyers, so the names of attendees are looked up in the show's list of tickets. */
async function findAttendees(showId: number, text: string): Promise<FoundTicket[]> {
  const { products } = await catalogueOf(client.peek()!, showId);
  if (!products.some(({ questions }) => questions.some(({ kind }) => kind === "name"))) return [];
  const words = searchable(text).split(" ");
  return (await ticketsOf(client.peek()!, showId))
    .filter(
      ({ status, guestName }) =>
        status === "valid" && words.every((word) => searchable(guestName).includes(word)),
    )
    .map((ticket) => ({ ...ticket, showId, name: ticket.guestName, orderId: ticket.orderId ?? "" }));
}

/** The history finds the tickets, and the ticket office knows who is in. */
async function withPresence(ticket: FoundTicket): Promise<GuestTicket> {
  const {
    isInside = false,
    parentTicketId,
    attendeeName,
  } = await client.peek()!.query("ticketing.ticket", { ticketId: ticket.ticketId });
  return { ...ticket, name: attendeeName || ticket.name, isInside, isAddOn: parentTicketId !== undefined };
}
