interface Ticket {
  readonly ticketId: string;
  readonly parentTicketId?: string | undefined;
}

/** Lists tickets, each followed by its add-ons. An add-on whose ticket is not among them stands alone. */
export function familiesOf<Each extends Ticket>(tickets: readonly Each[]): Each[][] {
  const ids = new Set(tickets.map(({ ticketId }) => ticketId));
  const addOns = Map.groupBy(tickets, ({ parentTicketId }) => parentTicketId);
  return tickets
    .filter(({ parentTicketId }) => parentTicketId === undefined || !ids.has(parentTicketId))
    .map((ticket) => [ticket, ...(addOns.get(ticket.ticketId) ?? [])]);
}

/** Adds the add-ons of the chosen tickets, because a ticket is not refunded without them. */
export function withAddOns<Each extends Ticket>(chosen: readonly Each[], valid: readonly Each[]): Each[] {
  const ids = new Set<string | undefined>(chosen.map(({ ticketId }) => ticketId));
  return valid.filter(({ ticketId, parentTicketId }) => ids.has(ticketId) || ids.has(parentTicketId));
}
