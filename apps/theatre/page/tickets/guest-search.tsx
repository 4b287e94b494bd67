import type { ticketingHistory } from "../../client/index.ts";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton, SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { placeText } from "../orders/show-titles.ts";
import { direction, passByHand, showsAtDoor } from "./scans.ts";

type GuestTicket = ticketingHistory.GuestTicketList["tickets"][number] & { readonly showId: number };

/** Finds the tickets of a guest without a code, and checks them in. */
export function GuestSearch(): JSX.Element {
  const [name, said] = [useSignal(""), useSignal("")];
  const found = useSignal<readonly GuestTicket[]>([]);
  const search = async (): Promise<void> => {
    [found.value, said.value] = [[], ""];
    const showIds = showsAtDoor();
    if (showIds.length === 0) return void (said.value = "Choose the show first.");
    try {
      const lists = await Promise.all(
        showIds.map((showId) => client.peek()!.query("ticketing.find-guests", { showId, text: name.peek() })),
      );
      found.value = lists.flatMap(({ showId, tickets }) => tickets.map((ticket) => ({ ...ticket, showId })));
      if (found.peek().length === 0) said.value = "No valid ticket for this show has that name.";
      if (lists.some(({ isLast }) => !isLast)) said.value = "There are more. Type more of the name.";
    } catch (error) {
      said.value = (error as Error).message;
    }
  };
  const action = direction.value === "in" ? "Admit" : "Check out";
  return (
    <form class="form-column" aria-label="Guest list" onSubmit={submitted(() => void search())}>
      <TextField label="Guest" placeholder="part of the name" {...typedInto(name)} />
      <ActionButton type="submit" class="quiet" disabled={name.value.trim() === "" || !isOnline.value}>
        Find guest
      </ActionButton>
      {said.value !== "" && <p class="dim">{said.value}</p>}
      {found.value.length > 0 && (
        <ul class="found-guests">
          {found.value.map((ticket) => (
            <li key={ticket.ticketId}>
              <span>
                <b>{ticket.name}</b> {placeText(ticket)} <span class="dim">order {ticket.orderId}</span>
              </span>
              <SmallButton
                aria-label={`${action} ${ticket.name}, ${placeText(ticket)}`}
                onClick={() => void passByHand(ticket)}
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
