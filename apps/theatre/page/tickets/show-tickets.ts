import { type LockstepClient, LockstepError, type ticketing } from "../../client/index.ts";

export type OfficeTicket = ticketing.ShowTicketList["tickets"][number] & {
  /** Custom fields of its purchase, such as `Membership number: 7`; empty for none. */
  readonly answers: string;
};

/** Loads the tickets of a show, newest first. */
export async function ticketsOf(from: LockstepClient, showId: number): Promise<OfficeTicket[]> {
  const answers = await answersOf(from, showId);
  const list: OfficeTicket[] = [];
  for (let isLast = false; !isLast;) {
    const after = list.at(-1)?.ticketId;
    const page = await from.query("ticketing.tickets-of-show", {
      showId,
      ...(after === undefined ? {} : { afterTicketId: after }),
    });
    list.push(...page.tickets.map((ticket) => ({ ...ticket, answers: answers.get(ticket.ticketId) ?? "" })));
    ({ isLast } = page);
  }
  return list.toReversed();
}

/** Loads the custom fields of a show's tickets as text, by ticket. Those of a removed extension have no label any more. */
async function answersOf(from: LockstepClient, showId: number): Promise<ReadonlyMap<string, string>> {
  const answers = new Map<string, string>();
  try {
    const { fields } = await from.query("ticketing.custom-fields", {});
    const labels = new Map(fields.map(({ name, label }) => [name, label]));
    for (let afterTicketId: string | undefined, isLast = false; !isLast;) {
      const page = await from.query("ticketing.ticket-fields", {
        showId,
        ...(afterTicketId !== undefined && { afterTicketId }),
      });
      for (const { ticketId, customFields = {} } of page.tickets) {
        const lines = Object.entries(customFields).map(
          ([name, value]) => `${labels.get(name) ?? name}: ${inWords(value)}`,
        );
        answers.set(ticketId, lines.join(" · "));
      }
      afterTicketId = page.tickets.at(-1)?.ticketId;
      ({ isLast } = page);
    }
  } catch (error) {
    // An usher may not read them, and the active version may have none. The list of tickets reports any other trouble.
    if (!(error instanceof LockstepError)) throw error;
  }
  return answers;
}

const inWords = (value: unknown): string =>
  typeof value === "boolean" ? (value ? "yes" : "no") : String(value);
