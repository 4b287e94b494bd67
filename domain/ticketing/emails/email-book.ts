import type { Context } from "../../contract/context.ts";
import {
  key,
  number,
  numbers,
  since,
  StoredEntity,
  type StoredField,
  type StoredIn,
  text,
  type Unchanged,
} from "../../contract/services/state/stored-entity.ts";
import { mapPartOf, partOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import { Holdings } from "../../contract/values/shares.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { type TicketingLimits, ticketingLimits } from "../ticketing-limits.ts";
import { effects } from "../ticketing-messages.ts";
import { EMAIL_EFFECTS, EMAILS, ORDERS } from "../ticketing-versions.ts";
import type { EmailKind } from "./emails-part.ts";

const storedEmails = new StoredEntity("mail", {
  mailId: key,
  kind: text as StoredField<EmailKind>,
  accountId: number,
  showId: number,
  notedAt: number,
  /** Time from which a sender may take the email. */
  dueAt: number,
  /** Number of times that a sender took it. */
  takenCount: number,
  /** First of the new tickets; 0 for emails about something else. */
  firstTicketId: number,
  ticketCount: number,
  amount: number,
  /** Time until which seats are held, or 0. */
  deadline: number,
  /** Round of an email to all guests, whose letter it is; 0 for other emails. */
  letterId: number,
  /** Effect that sends the email. */
  effectId: since(EMAIL_EFFECTS, number, 0),
  /** Position of the command that noted the email. */
  position: since(EMAIL_EFFECTS, number, 0),
  /** Order whose buyer gets the email; 0 for the contact of the account. */
  orderId: since(ORDERS, number, 0),
  /** Asset of the amount in an email without a show; otherwise 0. */
  assetId: since(ORDERS, number, 0),
});
export type DueEmail = Unchanged<StoredIn<typeof storedEmails>>;
type Reason = Pick<DueEmail, "kind" | "accountId" | "showId"> & Partial<DueEmail>;

/** Email to all guests of a show. Its emails are made in portions. */
const storedRounds = new StoredEntity("mailRound", {
  letterId: key,
  kind: text as StoredField<EmailKind>,
  showId: number,
  notedAt: number,
  /** Number of accounts whose emails were made. */
  madeCount: number,
  accountIds: numbers("guest"),
  /** Both are empty for emails whose text follows from the show. */
  subject: text,
  text,
  /** Order of each entry of `accountIds`; empty before version 4. */
  orderIds: since(ORDERS, numbers("order"), []),
});
type Round = Unchanged<StoredIn<typeof storedRounds>>;

const storedFailures = new StoredEntity("undeliveredMail", {
  mailId: key,
  kind: text as StoredField<EmailKind>,
  accountId: number,
  showId: number,
  failedAt: number,
  reason: text,
  orderId: since(ORDERS, number, 0),
});
type Undelivered = Unchanged<StoredIn<typeof storedFailures>>;

/**
 * Emails to customers. An email is noted with the change that it is about, and forgotten when it is sent. Each
 * one has an effect; before version 4 it has none. Outside of the cluster, a sender takes emails and reports the outcomes.
 */
export class EmailBook {
  lastId = 0;
  /** Emails that were not sent yet, in the order of their ids. */
  readonly due: Map<number, DueEmail> = new Map();
  readonly rounds: Map<number, Round> = new Map();
  readonly undelivered: Map<number, Undelivered> = new Map();
  /** Languages of customers that have chosen one, by account. */
  readonly languages: Map<number, string> = new Map();

  constructor(
    private readonly waitingMax: number = ticketingLimits.waitingEmailsMax,
    private readonly limits: Pick<
      TicketingLimits,
      "undeliveredEmailsMax" | "announcementsMax"
    > = ticketingLimits,
  ) {}

  add(reason: Reason, context: Context): void {
    if (this.join(reason, context)) return;
    const { now } = context;
    const mailId = ++this.lastId;
    const rest = {
      firstTicketId: 0,
      ticketCount: 0,
      amount: 0,
      deadline: 0,
      letterId: 0,
      effectId: 0,
      position: 0,
      orderId: 0,
      assetId: 0,
    };
    this.start({ ...rest, notedAt: now, dueAt: now, takenCount: 0, ...reason, mailId }, context);
    if (this.due.size <= this.waitingMax) return;
    const [oldest] = this.due.values();
    this.fail(oldest, "too many mails were waiting", context);
  }

  /** Stores an email, and starts its effect. */
  start(email: DueEmail, context: Context): void {
    const { mailId } = email;
    if (context.version < EMAIL_EFFECTS) return void this.due.set(mailId, email);
    const effectId = effectOf(email).start(context, { mailId });
    this.due.set(mailId, { ...email, effectId, position: context.position });
  }

  remove(email: DueEmail, context: Context): void {
    this.due.delete(email.mailId);
    effectOf(email).cancel(context, email.effectId);
  }

  /** @param senderOf returns the organiser of a show. Without room, the one with the most rounds loses its oldest */
  addRound(
    round: Pick<Round, "kind" | "showId" | "accountIds" | "subject" | "text"> &
      Partial<Pick<Round, "orderIds">>,
    now: number,
    senderOf: (showId: number) => number = () => 0,
  ): void {
    const letterId = ++this.lastId;
    this.rounds.set(letterId, { orderIds: [], ...round, letterId, notedAt: now, madeCount: 0 });
    if (this.rounds.size <= this.limits.announcementsMax) return;
    const rounds = [...this.rounds.values()];
    const holdings = new Holdings();
    for (const { showId } of rounds) holdings.add(senderOf(showId), 1);
    const largest = holdings.largest();
    this.rounds.delete(rounds.find(({ showId }) => senderOf(showId) === largest)!.letterId);
  }

  /** Number of emails that were not sent yet. */
  get waitingCount(): number {
    return [...this.rounds.values()].reduce(
      (sum, { accountIds, madeCount }) => sum + accountIds.length - madeCount,
      this.due.size,
    );
  }

  isDue(now: number): boolean {
    for (const { accountIds, madeCount } of this.rounds.values()) {
      if (madeCount < accountIds.length) return true;
    }
    return this.findDue(now, 1).length > 0;
  }

  fail(email: DueEmail, reason: string, context: Context): void {
    const { mailId, kind, accountId, showId, orderId } = email;
    this.remove(email, context);
    this.undelivered.set(mailId, { mailId, kind, accountId, showId, failedAt: context.now, reason, orderId });
    if (this.undelivered.size > this.limits.undeliveredEmailsMax) {
      this.undelivered.delete(Math.min(...this.undelivered.keys()));
    }
  }

  /** Adds tickets of the same purchase, or money for the same show, to the newest email. */
  private join(reason: Reason, { now, position, version }: Context): boolean {
    const { kind, accountId, showId, firstTicketId = 0, ticketCount = 0, amount = 0 } = reason;
    const newest = this.due.get(this.lastId);
    if (newest?.kind !== kind || newest.accountId !== accountId || newest.takenCount > 0) return false;
    if (newest.orderId !== (reason.orderId ?? 0)) return false;
    // The effect of an earlier command may have read its email already.
    if (version >= EMAIL_EFFECTS && (newest.position !== position || newest.notedAt !== now)) return false;
    const isNext = firstTicketId > 0 && newest.firstTicketId + newest.ticketCount === firstTicketId;
    if (!isNext && !(amount > 0 && newest.showId === showId)) return false;
    const joined = { ticketCount: newest.ticketCount + ticketCount, amount: newest.amount + amount };
    this.due.set(newest.mailId, { ...newest, ...joined });
    return true;
  }

  findDue(now: number, countMax: number): DueEmail[] {
    const found: DueEmail[] = [];
    for (const email of this.due.values()) {
      if (found.length === countMax) break;
      if (email.dueAt <= now) found.push(email);
    }
    return found;
  }

  /** Makes the next emails of a round. */
  makeEmails(countMax: number, context: Context): void {
    for (const round of this.rounds.values()) {
      const { letterId, kind, showId, notedAt, accountIds, orderIds, madeCount } = round;
      const next = accountIds.slice(madeCount, madeCount + countMax);
      if (next.length === 0) continue;
      const isLast = madeCount + next.length === accountIds.length;
      // The letter is needed until its last email is sent; the list of its receivers is not.
      const rest = isLast
        ? { accountIds: [], orderIds: [], madeCount: 0 }
        : { madeCount: madeCount + next.length };
      this.rounds.set(letterId, { ...round, ...rest });
      for (const [nth, accountId] of next.entries()) {
        const orderId = orderIds[madeCount + nth] ?? 0;
        this.add({ kind, accountId, showId, letterId, notedAt, orderId }, context);
      }
      return;
    }
  }
}

const effectOf = ({ letterId }: DueEmail) => (letterId > 0 ? effects.SendBulkMail : effects.SendMail);

export const emailParts: readonly StatePart<TicketingState>[] = [
  partOf(
    new StoredEntity("mailBook", { lastId: number }),
    ({ office: { emails } }) => (emails.lastId === 0 ? [] : [{ lastId: emails.lastId }]),
    ({ office }, { lastId }) => {
      office.emails.lastId = lastId;
    },
    { since: EMAILS },
  ),
  partOf(
    storedEmails,
    ({ office }) => office.emails.due.values(),
    ({ office }, email) => office.emails.due.set(email.mailId, email),
    { since: EMAILS },
  ),
  partOf(
    storedRounds,
    ({ office }) => office.emails.rounds.values(),
    ({ office }, round) => office.emails.rounds.set(round.letterId, round),
    { since: EMAILS },
  ),
  partOf(
    storedFailures,
    ({ office }) => office.emails.undelivered.values(),
    ({ office }, email) => office.emails.undelivered.set(email.mailId, email),
    { since: EMAILS },
  ),
  mapPartOf(
    new StoredEntity("mailLanguage", { accountId: key, language: text }),
    ({ office }) => office.emails.languages,
    (accountId, language) => ({ accountId, language }),
    ({ office }, { accountId, language }) => office.emails.languages.set(accountId, language),
    { since: EMAILS },
  ),
];
