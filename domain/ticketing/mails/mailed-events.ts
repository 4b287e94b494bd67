import type { Context } from "../../contract/context.ts";
import { OfficeEvents, type EventParts } from "../office/office-events.ts";
import type { MailDesk } from "./mail-desk.ts";

interface Parts extends EventParts {
  readonly mailDesk: MailDesk;
}

/** Publishes the changes of a command, and notes the mails that follow from them. */
export class MailedEvents extends OfficeEvents {
  constructor(protected override readonly parts: Parts) {
    super(parts);
  }

  override purchase(context: Context): void {
    super.purchase(context);
    const { change, holds, mailDesk } = this.parts;
    const { slot } = change;
    const tickets = { firstTicketId: holds.firstTicketId[slot], ticketCount: holds.count[slot] };
    mailDesk.note("tickets", holds.accountId[slot], holds.showId[slot], context, tickets);
  }

  override refund(context: Context): void {
    super.refund(context);
    const { change, tickets, mailDesk } = this.parts;
    if (change.isPaidOutside || change.paidAmount === 0) return; // A payment service reports when it has paid.
    const accountId = tickets.accountOf(change.refunded[0].ticketId);
    mailDesk.note("money-back", accountId, change.show.terms.id, context, { amount: change.paidAmount });
  }
}
