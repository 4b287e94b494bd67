import type { Context } from "../../contract/context.ts";
import type { Show } from "../halls/show.ts";
import type { DueEmail } from "./email-book.ts";
import type { EmailKind } from "./emails-part.ts";
import {
  type Decoder,
  encoders,
  type Message,
  OrderStep,
  type Outcome,
  RejectionCode,
} from "../ticketing-messages.ts";
import { isOffice } from "../ticketing-roles.ts";
import {
  EMAIL_EFFECTS,
  FORGOTTEN_LANGUAGES,
  ORDERS,
  SHARES,
  UNPAID_ORDER_EMAILS,
} from "../ticketing-versions.ts";
import { addressKey, type Buyer } from "../orders/order-book.ts";
import { cutToBytes } from "../../contract/values/text.ts";
import type { Office } from "../office/office.ts";
import type { Hold } from "../holds/hold.ts";

const listMax = 100;

/** Emails to all guests start in portions, so that no command takes long, and leave room for the emails to buyers. */
const portionMax = 250;
const portionPauseUs = 250_000;
const bulkWaitingMax = 50_000;
const fullPauseUs = 60_000_000;

const again: EmailKind = "tickets-again";

const failureBytesMax = 300;

type Receiver = Pick<DueEmail, "accountId" | "orderId">;

/** Notes the emails that follow from changes, and the outcomes of sending them. Cold path. */
export class EmailHandlers {
  constructor(
    protected readonly office: Pick<
      Office,
      | "catalogue"
      | "limits"
      | "shows"
      | "holds"
      | "tickets"
      | "contacts"
      | "emails"
      | "permissions"
      | "orders"
      | "timeline"
      | "emailHandlers"
      | "payments"
      | "reservationNotices"
      | "legacy"
    >,
  ) {}

  onWriteToGuests(command: Decoder<"WriteToGuests">, context: Context): void {
    const { showId, subject, text } = command.toObject();
    const show = this.office.permissions.findOwn(showId, context);
    if (show === undefined) return;
    if (subject.trim() === "" || text.trim() === "") return context.reject(RejectionCode.NameEmpty);
    const guestCount = this.writeToAll("letter", show, context, { subject, text });
    new encoders.GuestsWritten().reply(context).set({ showId, guestCount });
  }

  onSendTicketsAgain({ mail: address }: Decoder<"SendTicketsAgain">, context: Context): void {
    const { emails, orders } = this.office;
    new encoders.TicketsRequested().reply(context).mail = address;
    if (context.version < ORDERS) {
      return this.office.legacy.sendTicketsToContacts(this.office, address, context);
    }
    // One email, in the name of the newest order, has the tickets of all of them.
    const order = orders.get(orders.withAddress(address)[0] ?? 0);
    if (order === undefined) return;
    const { orderId, accountId } = order;
    const isWaiting = [...emails.due.values()].some((due) => due.kind === again && due.orderId === orderId);
    if (!isWaiting) this.note(again, accountId, 0, context, { orderId });
  }

  /** Notes an email to each customer with valid tickets or an unpaid order, or else to the waiting list. @returns their number */
  writeToAll(
    kind: EmailKind,
    show: Show,
    context: Context,
    letter: { readonly subject: string; readonly text: string } = { subject: "", text: "" },
  ): number {
    const { catalogue, emails } = this.office;
    const { now, version } = context;
    const showId = show.terms.id;
    const receivers = new Map<number | string, Receiver>();
    const guests =
      kind === "waiting-ended"
        ? show.waiting.parties.map(({ accountId }) => ({ accountId, orderId: 0 }))
        : this.guestsOf(showId, kind, context);
    for (const receiver of guests) {
      const mail = this.buyerOf(receiver)?.mail ?? "";
      if (mail === "") continue;
      // A letter is the same for all orders of a buyer; the other emails describe one order.
      const isOnce = kind === "letter" && receiver.orderId !== 0;
      receivers.set(isOnce ? addressKey(mail) : receiver.orderId || receiver.accountId, receiver);
    }
    const accountIds = Array.from(receivers.values(), ({ accountId }) => accountId);
    const orderIds = version < ORDERS ? [] : Array.from(receivers.values(), ({ orderId }) => orderId);
    const senderOf = (id: number): number => {
      const terms = catalogue.shows.get(id)?.terms;
      return version < SHARES || terms === undefined ? 0 : catalogue.organiserOf(terms);
    };
    if (accountIds.length > 0) {
      emails.addRound({ kind, showId, accountIds, orderIds, ...letter }, now, senderOf);
      if (version >= EMAIL_EFFECTS) this.goOn(context);
    }
    return accountIds.length;
  }

  /** Notes an email to a customer, provided that the customer has given an address. */
  note(kind: EmailKind, accountId: number, showId: number, context: Context, facts: Partial<DueEmail>): void {
    const { mail = "" } = this.buyerOf({ accountId, orderId: facts.orderId ?? 0 }) ?? {};
    if (mail !== "") this.office.emails.add({ kind, accountId, showId, ...facts }, context);
  }

  /** Notes an email with tickets of one account whose former codes are void: exchanged ones, or a resold one. */
  newCodes(ticketIds: readonly number[], context: Context): void {
    const { tickets } = this.office;
    for (const firstTicketId of [...ticketIds].sort((a, b) => a - b)) {
      const { accountId, showId, orderId } = tickets.known(firstTicketId);
      // The book joins consecutive ones.
      this.note("tickets", accountId, showId, context, { firstTicketId, ticketCount: 1, orderId });
    }
  }

  /** Notes an email about seats that are held after the customer has left the page. */
  seatsHeld({ accountId, showId, deadline, note }: Hold, context: Context): void {
    this.note("seats-held", accountId, showId, context, { deadline, orderId: note.orderId });
  }

  onChooseLanguage({ accountId, language }: Decoder<"ChooseLanguage">, context: Context): void {
    const { permissions, emails } = this.office;
    const code = permissions.mayRead(accountId, context);
    if (code !== 0) return context.reject(code, accountId);
    const { languages } = emails;
    const { languagesMax } = this.office.limits;
    if (languages.size >= languagesMax && !languages.has(accountId)) {
      if (context.version < FORGOTTEN_LANGUAGES) {
        return context.reject(RejectionCode.LimitReached, languagesMax);
      }
      if (language !== "") forgetOldest(languages, Math.ceil(languagesMax / 256));
    }
    if (language === "") languages.delete(accountId);
    else languages.set(accountId, language);
    new encoders.LanguageChosen().reply(context).accountId = accountId;
  }

  onMailsGoOn(_timer: Decoder<"MailsGoOn">, context: Context): void {
    this.goOn(context);
  }

  onSendMailOutcome(outcome: Outcome<"SendMail">, context: Context): void {
    const { emails } = this.office;
    const email = emails.due.get(outcome.fields.mailId);
    if (email === undefined) return;
    this.end(email, outcome.status === "succeeded" ? undefined : outcome.reason, context);
  }

  onSendBulkMailOutcome(outcome: Outcome<"SendBulkMail">, context: Context): void {
    this.onSendMailOutcome(outcome, context);
  }

  onWaitingMail({ mailId }: Decoder<"WaitingMail">, context: Context): void {
    const email = this.office.emails.due.get(mailId);
    new encoders.WaitingMailDetails().reply(context).set({
      takenUntil: email !== undefined && email.takenCount > 0 ? email.dueAt : 0,
      mails: email === undefined ? [] : this.addressed(email),
    });
  }

  onMails(query: Decoder<"Mails">, context: Context): void {
    const { showId } = query.toObject();
    const { emails, shows, permissions } = this.office;
    const mayRead =
      isOffice(context) || (showId !== undefined && permissions.mayRun(shows.get(showId), context));
    if (!mayRead) return context.reject(RejectionCode.Forbidden);
    const all = [...emails.undelivered.values()].filter(
      (email) => showId === undefined || email.showId === showId,
    );
    const undelivered = all
      .toSorted((one, other) => other.failedAt - one.failedAt || other.mailId - one.mailId)
      .slice(0, listMax)
      .map((email) => {
        const { name = "", mail: address = "" } = this.buyerOf(email) ?? {};
        return { ...email, orderId: email.orderId || undefined, name, mail: address };
      });
    const { waitingCount } = emails;
    new encoders.MailList().reply(context).set({
      isDue: emails.isDue(context.now),
      waitingCount,
      usesEffects: true,
      undeliveredCount: all.length,
      undelivered,
    });
  }

  onLetter({ letterId }: Decoder<"Letter">, context: Context): void {
    const round = this.office.emails.rounds.get(letterId);
    const { showId, subject, text } = round ?? { showId: 0, subject: "", text: "" };
    new encoders.LetterDetails().reply(context).set({ showId, subject, text });
  }

  /** Makes the next emails of the rounds, and sets the timer for those after them. */
  goOn(context: Context): void {
    const { emails } = this.office;
    const hasRoom = emails.due.size < bulkWaitingMax;
    if (hasRoom) emails.makeEmails(portionMax, context);
    if (emails.waitingCount === emails.due.size) return;
    new encoders.MailsGoOn().schedule(context, context.now + (hasRoom ? portionPauseUs : fullPauseUs), 0);
  }

  /** @param failure undefined if the mail server has accepted the email */
  end(email: DueEmail, failure: string | undefined, context: Context): void {
    const { emails, timeline } = this.office;
    if (failure === undefined) emails.remove(email, context);
    else emails.fail(email, failure, context);
    if (this.addressed(email).length === 0) return;
    const step = failure === undefined ? OrderStep.EmailSent : OrderStep.EmailFailed;
    const details = {
      mailKind: email.kind,
      failure: cutToBytes(failure ?? "", failureBytesMax),
      clerkPrincipalId: undefined,
    };
    timeline.note(email, step, details, context);
  }

  /** @returns no email if the office has deleted the customer's data */
  addressed(email: DueEmail): Message<"TakenMails">["mails"] {
    const { emails, orders } = this.office;
    const { firstTicketId, deadline, letterId, orderId, ...facts } = email;
    const buyer = this.buyerOf(email);
    if (buyer === undefined || (orderId !== 0 && buyer.mail === "")) return [];
    return [
      {
        ...facts,
        ...(firstTicketId > 0 && { firstTicketId }),
        ...(deadline > 0 && { deadline }),
        ...(letterId > 0 && { letterId }),
        ...(orderId > 0 && { orderId }),
        name: buyer.name,
        mail: buyer.mail,
        language: orders.get(orderId)?.language || (emails.languages.get(email.accountId) ?? ""),
      },
    ];
  }

  private *guestsOf(showId: number, kind: EmailKind, context: Context): Generator<Receiver> {
    const { tickets, holds, payments, reservationNotices } = this.office;
    for (const { isValid, accountId, orderId } of tickets.of("showId", showId)) {
      if (isValid) yield { accountId, orderId };
    }
    if (context.version < UNPAID_ORDER_EMAILS) return;
    for (const hold of holds.listPending("showId", showId)) {
      const orderId = reservationNotices.orderOf(hold, context);
      if (orderId !== 0) yield { accountId: hold.accountId, orderId };
    }
    if (kind !== "show-cancelled") return;
    // The recipient of an overdue invoice has no seats, but may be about to transfer the money.
    for (const payment of payments.open.values()) {
      if (payment.invoiceNumber > 0 && payment.places.some((place) => place.showId === showId)) yield payment;
    }
  }

  private buyerOf({ accountId, orderId }: Receiver): Buyer | undefined {
    const { contacts, orders } = this.office;
    return orderId === 0 ? contacts.byAccount.get(accountId) : orders.get(orderId);
  }
}

/** Forgets the languages of a range of the lowest account ids. A range, because finding the lowest reads all. */
function forgetOldest(languages: Map<number, string>, idCount: number): void {
  let lowestId = Infinity;
  for (const accountId of languages.keys()) lowestId = Math.min(lowestId, accountId);
  for (let accountId = lowestId; accountId < lowestId + idCount; accountId++) languages.delete(accountId);
}
