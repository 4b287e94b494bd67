import type { Context } from "../../contract/context.ts";
import type { Show } from "../halls/show.ts";
import type { DueMail, MailBook } from "./mail-book.ts";
import type { MailKind } from "./mails-part.ts";
import { type Decoder, encoders, RejectionCode, TicketStatus } from "../ticketing-messages.ts";
import { isOffice } from "../ticketing-roles.ts";
import { SHARES } from "../ticketing-versions.ts";
import type { HoldTable } from "../holds/hold-table.ts";
import type { TicketTable } from "../tickets/ticket-table.ts";
import type { Permissions } from "../office/permissions.ts";
import type { Catalogue } from "../halls/catalogue.ts";
import type { Contacts } from "../customers/contacts.ts";

const listMax = 100;
const languagesMax = 1_000_000;
/** Accounts of one address whose tickets are sent again, the newest first: each browser of a guest has one. */
const accountsOfMailMax = 5;

const again: MailKind = "tickets-again";

interface Parts {
  readonly catalogue: Catalogue;
  readonly shows: ReadonlyMap<number, Show>;
  readonly holds: HoldTable;
  readonly tickets: TicketTable;
  readonly contacts: Contacts;
  readonly mails: MailBook;
  readonly permissions: Permissions;
}

/** Notes the mails that follow from changes, and gives them to the gateway that sends them. Cold path. */
export class MailDesk {
  constructor(private readonly parts: Parts) {}

  onWriteToGuests(command: Decoder<"WriteToGuests">, context: Context): void {
    const { showId, subject, text } = command.toObject();
    const show = this.parts.permissions.findOwn(showId, context);
    if (show === undefined) return;
    if (subject.trim() === "" || text.trim() === "") return context.reject(RejectionCode.NameEmpty);
    const guestCount = this.writeToAll("letter", show, context, { subject, text });
    new encoders.GuestsWritten().reply(context).set({ showId, guestCount });
  }

  onSendTicketsAgain({ mail }: Decoder<"SendTicketsAgain">, context: Context): void {
    const { contacts, mails } = this.parts;
    const waiting = new Set(
      [...mails.due.values()].filter(({ kind }) => kind === again).map(({ accountId }) => accountId),
    );
    for (const accountId of contacts.accountsOf(mail).slice(-accountsOfMailMax)) {
      if (!waiting.has(accountId)) this.note(again, accountId, 0, context, {});
    }
    new encoders.TicketsRequested().reply(context).mail = mail;
  }

  /** Notes a mail to each customer with valid tickets. @returns their number */
  writeToAll(
    kind: MailKind,
    show: Show,
    { now, version }: Context,
    letter: { readonly subject: string; readonly text: string } = { subject: "", text: "" },
  ): number {
    const { catalogue, contacts, mails, tickets } = this.parts;
    const showId = show.terms.id;
    const accountIds = new Set<number>();
    if (contacts.byAccount.size === 0) return 0;
    for (let id = tickets.nextOf("showId", showId, 0); id !== 0; id = tickets.nextOf("showId", showId, id)) {
      const accountId = tickets.accountOf(id);
      if (tickets.statusOf(id) === TicketStatus.Valid && this.hasMail(accountId)) accountIds.add(accountId);
    }
    const senderOf = (id: number): number => {
      const terms = catalogue.shows.get(id)?.terms;
      return version < SHARES || terms === undefined ? 0 : catalogue.organiserOf(terms);
    };
    if (accountIds.size > 0) {
      mails.addRound({ kind, showId, accountIds: [...accountIds], ...letter }, now, senderOf);
    }
    return accountIds.size;
  }

  /** Notes a mail to a customer, provided that the customer has given an address. */
  note(kind: MailKind, accountId: number, showId: number, { now }: Context, facts: Partial<DueMail>): void {
    if (this.hasMail(accountId)) this.parts.mails.add({ kind, accountId, showId, ...facts }, now);
  }

  /** Notes a mail with tickets of one account whose former codes are void: exchanged ones, or a resold one. */
  newCodes(ticketIds: readonly number[], context: Context): void {
    const { tickets } = this.parts;
    for (const firstTicketId of [...ticketIds].sort((a, b) => a - b)) {
      const ticket = { firstTicketId, ticketCount: 1 }; // The book joins consecutive ones.
      this.note("tickets", tickets.accountOf(firstTicketId), tickets.showOf(firstTicketId), context, ticket);
    }
  }

  /** Notes a mail about seats that are held after the customer has left the page. */
  seatsHeld(slot: number, context: Context): void {
    const { accountId, showId, deadline } = this.parts.holds;
    this.note("seats-held", accountId[slot], showId[slot], context, { deadline: deadline[slot] });
  }

  onChooseLanguage({ accountId, language }: Decoder<"ChooseLanguage">, context: Context): void {
    const { permissions, mails } = this.parts;
    const code = permissions.mayRead(accountId, context);
    if (code !== 0) return context.reject(code, accountId);
    const { languages } = mails;
    if (languages.size >= languagesMax && !languages.has(accountId)) {
      return context.reject(RejectionCode.LimitReached, languagesMax);
    }
    if (language === "") languages.delete(accountId);
    else languages.set(accountId, language);
    new encoders.LanguageChosen().reply(context).accountId = accountId;
  }

  onTakeMails(_command: Decoder<"TakeMails">, context: Context): void {
    const { mails, contacts } = this.parts;
    const taken = mails.take(context.now).flatMap((mail) => {
      const contact = contacts.byAccount.get(mail.accountId);
      const { mailId, kind, accountId, showId, notedAt, ticketCount, amount } = mail;
      const { firstTicketId, deadline, letterId } = mail;
      if (contact === undefined) {
        mails.due.delete(mailId); // The office has deleted the customer's data.
        return [];
      }
      return {
        mailId,
        kind,
        accountId,
        showId,
        notedAt,
        ticketCount,
        amount,
        ...(firstTicketId > 0 && { firstTicketId }),
        ...(deadline > 0 && { deadline }),
        ...(letterId > 0 && { letterId }),
        name: contact.name,
        mail: contact.mail,
        language: mails.languages.get(accountId) ?? "",
      };
    });
    new encoders.TakenMails().reply(context).set({ mails: taken });
  }

  onReportMail(command: Decoder<"ReportMail">, context: Context): void {
    const { mailId, isSent, isRefused, reason } = command.toObject();
    const { mails } = this.parts;
    const mail = mails.due.get(mailId); // Absent if it was reported before.
    if (mail !== undefined) {
      if (isSent) mails.due.delete(mailId);
      else if (isRefused) mails.fail(mail, reason, context.now);
      else mails.delay(mail, reason, context.now);
    }
    new encoders.MailNoted().reply(context).mailId = mailId;
  }

  onMails(query: Decoder<"Mails">, context: Context): void {
    const { showId } = query.toObject();
    const { contacts, mails, shows, permissions } = this.parts;
    const mayRead =
      isOffice(context) || (showId !== undefined && permissions.mayRun(shows.get(showId), context));
    if (!mayRead) return context.reject(RejectionCode.Forbidden);
    const undelivered = [...mails.undelivered.values()]
      .filter((mail) => showId === undefined || mail.showId === showId)
      .toSorted((one, other) => other.failedAt - one.failedAt || other.mailId - one.mailId)
      .slice(0, listMax)
      .map((mail) => {
        const { name = "", mail: address = "" } = contacts.byAccount.get(mail.accountId) ?? {};
        return { ...mail, name, mail: address };
      });
    const { waitingCount } = mails;
    new encoders.MailList()
      .reply(context)
      .set({ isDue: mails.isDue(context.now), waitingCount, undelivered });
  }

  onLetter({ letterId }: Decoder<"Letter">, context: Context): void {
    const round = this.parts.mails.rounds.get(letterId);
    const { showId, subject, text } = round ?? { showId: 0, subject: "", text: "" };
    new encoders.LetterDetails().reply(context).set({ showId, subject, text });
  }

  private hasMail(accountId: number): boolean {
    const contact = this.parts.contacts.byAccount.get(accountId);
    return contact !== undefined && contact.mail !== "";
  }
}
