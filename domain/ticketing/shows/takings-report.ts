import type { Context } from "../../contract/context.ts";
import type { Show } from "../halls/show.ts";
import { type Decoder, encoders } from "../ticketing-messages.ts";
import { Takings } from "./takings.ts";
import type { Office } from "../office/office.ts";

/** Revenue of one organiser's shows. */
interface Account {
  readonly organiserAccountId: number;
  readonly takings: Takings;
  showCount: number;
  settledAmount: number;
}

/**
 * Reports the revenue of all shows of a period by organiser, as far as the caller may run the shows. Cold
 * path.
 */
export class TakingsReport {
  constructor(private readonly office: Pick<Office, "shows" | "tickets" | "charges" | "permissions">) {}

  onTakings({ assetId, fromUs, toUs }: Decoder<"Takings">, context: Context): void {
    const { shows, permissions } = this.office;
    const accounts = new Map<number, Account>();
    const accountOf = new Map<number, Account>();
    for (const show of shows.values()) {
      const { id, startsAt, organiserAccountId } = show.terms;
      const isAsked = show.terms.assetId === assetId && startsAt >= fromUs && startsAt < toUs;
      if (!isAsked || !permissions.maySell(show, context)) continue;
      const account = accounts.getOrInsertComputed(organiserAccountId, () =>
        newAccount(organiserAccountId, context),
      );
      accountOf.set(id, account);
      addShow(account, show);
    }
    this.addTickets(accountOf);
    const inOrder = [...accounts.values()].sort((a, b) => a.organiserAccountId - b.organiserAccountId);
    new encoders.TakingsDetails().reply(context).set({
      assetId,
      showCount: accountOf.size,
      organisers: inOrder.map(({ takings, ...account }) => ({ ...account, ...takings.toReply() })),
    });
  }

  /** Adds the revenue of many shows in one pass over the tickets. */
  private addTickets(accountOf: ReadonlyMap<number, Account>): void {
    const { shows, tickets, charges } = this.office;
    if (accountOf.size === 0) return;
    for (const ticket of tickets.all()) {
      const { showId } = ticket;
      accountOf.get(showId)?.takings.add(shows.get(showId)!, ticket, charges.enteredOf(ticket.id));
    }
  }
}

function newAccount(organiserAccountId: number, { version }: Context): Account {
  return { organiserAccountId, takings: new Takings(version), showCount: 0, settledAmount: 0 };
}

function addShow(account: Account, show: Show): void {
  account.showCount++;
  account.takings.addReceipts(show);
  account.settledAmount += show.settledAmount;
}
