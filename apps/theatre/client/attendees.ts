import type { LockstepApi, Requester, ticketing } from "./index.ts";

export type Attendee = ticketing.AttendeeList["tickets"][number];

/** Lists all valid tickets of a show with their answers, page by page. */
export async function allAttendees(
  from: Pick<Requester<LockstepApi>, "query">,
  showId: number,
): Promise<Attendee[]> {
  const attendees: Attendee[] = [];
  for (let isLast = false; !isLast;) {
    const afterTicketId = attendees.at(-1)?.ticketId;
    const page = await from.query("ticketing.attendees", {
      showId,
      ...(afterTicketId !== undefined && { afterTicketId }),
    });
    attendees.push(...page.tickets);
    ({ isLast } = page);
  }
  return attendees;
}
