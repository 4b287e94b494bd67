import { type Signal, useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { type Code, codeOf, pictureOf, type PrintableTicket, printTickets } from "./ticket-sheet.tsx";
import "./tickets.css";

interface TicketCodeProps {
  readonly ticket: PrintableTicket;
  /** Shows the code at once, together with others; by default, a click shows it. */
  readonly isOpen?: boolean;
}

/** The ticket's code for the door: as a picture for the camera, and as text to type. */
export function TicketCode({ ticket, isOpen = false }: TicketCodeProps): JSX.Element {
  const { ticketId } = ticket;
  const shown: Signal<Code | undefined> = useSignal(undefined);
  const complaint: Signal<string | undefined> = useSignal(undefined);
  const show = async (): Promise<void> => {
    complaint.value = undefined;
    try {
      shown.value = await codeOf(ticketId);
    } catch (error) {
      complaint.value = (error as Error).message;
    }
  };
  useEffect(() => {
    if (isOpen) void show();
    else shown.value = undefined;
  }, [isOpen]);
  if (shown.value === undefined) {
    return (
      <>
        <button type="button" class="small-button" onClick={() => void show()}>
          Show code
        </button>
        {complaint.value !== undefined && <p class="complaint">{complaint.value}</p>}
      </>
    );
  }
  return (
    <div class="ticket-code">
      <img alt={`Code of ticket ${ticketId}`} src={pictureOf(shown.value)} />
      <code>{shown.value.code}</code>
      <span>
        <button type="button" class="small-button" onClick={() => void printTickets([ticket])}>
          Print
        </button>{" "}
        <button type="button" class="small-button" onClick={() => (shown.value = undefined)}>
          Hide
        </button>
      </span>
    </div>
  );
}
