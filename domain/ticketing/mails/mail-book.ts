import {
  key,
  number,
  numbers,
  StoredEntity,
  type StoredField,
  type StoredIn,
  text,
  type Unchanged,
} from "../../contract/state/stored-entity.ts";
import { partOf, type StatePart } from "../../contract/state/stored-state.ts";
import { Holdings } from "../../contract/values/shares.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { MAILS } from "../ticketing-versions.ts";
import { type MailKind, takenMax } from "./mails-part.ts";

const storedMails = new StoredEntity("mail", {
  mailId: key,
  kind: text as StoredField<MailKind>,
  accountId: number,
  showId: number,
  notedAt: number,
  /** Time from which a sender may take the mail. */
  dueAt: number,
  /** Number of times that a sender took it. */
  takenCount: number,
  /** First of the new tickets; 0 for mails about something else. */
  firstTicketId: number,
  ticketCount: number,
  amount: number,
  /** Time until which seats are held, or 0. */
  deadline: number,
  /** Round of a mail to all guests, whose letter it is; 0 for other mails. */
  letterId: number,
});
export type DueMail = Unchanged<StoredIn<typeof storedMails>>;
type Reason = Pick<DueMail, "kind" | "accountId" | "showId"> & Partial<DueMail>;

/** Mail to all guests of a show. Its mails are made when a sender takes them. */
const storedRounds = new StoredEntity("mailRound", {
  letterId: key,
  kind: text as StoredField<MailKind>,
  showId: number,
  notedAt: number,
  /** Number of accounts whose mails were made. */
  madeCount: number,
  accountIds: numbers("guest"),
  /** Both are empty for mails whose text follows from the show. */
  subject: text,
  text,
});
type Round = Unchanged<StoredIn<typeof storedRounds>>;

const storedFailures = new StoredEntity("undeliveredMail", {
  mailId: key,
  kind: text as StoredField<MailKind>,
  accountId: number,
  showId: number,
  failedAt: number,
  reason: text,
});
type Undelivered = Unchanged<StoredIn<typeof storedFailures>>;

const minute = 60_000_000;
/** Time for which a sender that took a mail has it alone. The gateway gives up an attempt earlier. */
const takenUs = minute;
const firstPauseUs = minute / 4;
const longestPauseUs = 60 * minute;
/** Time after which a mail that no server took counts as undelivered. */
const triedUs = 3 * 24 * 60 * minute;
const undeliveredMax = 1_000;
/** Most rounds in memory. A letter is forgotten with its round. */
const roundsMax = 200;

/**
 * Mails to customers. A mail is noted with the change that it is about, and forgotten when a sender has reported that it
 * is sent. So no mail is lost or sent twice when a sender or its node is killed between two mails.
 */
export class MailBook {
  lastId = 0;
  /** Mails that were not sent yet, in the order of their ids. */
  readonly due: Map<number, DueMail> = new Map();
  readonly rounds: Map<number, Round> = new Map();
  readonly undelivered: Map<number, Undelivered> = new Map();
  /** Languages of customers that have chosen one, by account. */
  readonly languages: Map<number, string> = new Map();

  /** @param waitingMax most mails that wait while no sender runs */
  constructor(private readonly waitingMax: number = 100_000) {}

  add(reason: Reason, now: number): void {
    if (this.join(reason)) return;
    const mailId = ++this.lastId;
    const rest = { firstTicketId: 0, ticketCount: 0, amount: 0, deadline: 0, letterId: 0 };
    this.due.set(mailId, { ...rest, notedAt: now, dueAt: now, takenCount: 0, ...reason, mailId });
    if (this.due.size <= this.waitingMax) return;
    const [oldest] = this.due.values();
    this.fail(oldest, "too many mails were waiting", now);
  }

  /** @param senderOf returns the organiser of a show. Without room, the one with the most rounds loses its oldest */
  addRound(
    round: Pick<Round, "kind" | "showId" | "accountIds" | "subject" | "text">,
    now: number,
    senderOf: (showId: number) => number = () => 0,
  ): void {
    const letterId = ++this.lastId;
    this.rounds.set(letterId, { ...round, letterId, notedAt: now, madeCount: 0 });
    if (this.rounds.size <= roundsMax) return;
    const rounds = [...this.rounds.values()];
    const holdings = new Holdings();
    for (const { showId } of rounds) holdings.add(senderOf(showId), 1);
    const largest = holdings.largest();
    this.rounds.delete(rounds.find(({ showId }) => senderOf(showId) === largest)!.letterId);
  }

  /** Number of mails that were not sent yet. */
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

  /** Gives the next mails to a sender. */
  take(now: number): DueMail[] {
    if (this.findDue(now, takenMax).length < takenMax) this.makeMails(now);
    return this.findDue(now, takenMax).map((mail) => {
      const taken = { ...mail, dueAt: now + takenUs, takenCount: mail.takenCount + 1 };
      this.due.set(mail.mailId, taken);
      return taken;
    });
  }

  /** Tries a mail again after a pause, which grows with the number of attempts. */
  delay(mail: DueMail, reason: string, now: number): void {
    if (now - mail.notedAt > triedUs) return this.fail(mail, reason, now);
    const pauseUs = Math.min(firstPauseUs * (1 << Math.min(mail.takenCount - 1, 8)), longestPauseUs);
    this.due.set(mail.mailId, { ...mail, dueAt: now + pauseUs });
  }

  fail({ mailId, kind, accountId, showId }: DueMail, reason: string, now: number): void {
    this.due.delete(mailId);
    this.undelivered.set(mailId, { mailId, kind, accountId, showId, failedAt: now, reason });
    if (this.undelivered.size > undeliveredMax) this.undelivered.delete(Math.min(...this.undelivered.keys()));
  }

  /** Adds tickets of the same purchase, or money for the same show, to the newest mail. */
  private join({ kind, accountId, showId, firstTicketId = 0, ticketCount = 0, amount = 0 }: Reason): boolean {
    const newest = this.due.get(this.lastId);
    if (newest?.kind !== kind || newest.accountId !== accountId || newest.takenCount > 0) return false;
    const isNext = firstTicketId > 0 && newest.firstTicketId + newest.ticketCount === firstTicketId;
    if (!isNext && !(amount > 0 && newest.showId === showId)) return false;
    const joined = { ticketCount: newest.ticketCount + ticketCount, amount: newest.amount + amount };
    this.due.set(newest.mailId, { ...newest, ...joined });
    return true;
  }

  private findDue(now: number, countMax: number): DueMail[] {
    const found: DueMail[] = [];
    for (const mail of this.due.values()) {
      if (found.length === countMax) break;
      if (mail.dueAt <= now) found.push(mail);
    }
    return found;
  }

  /** Makes the next mails of a round. */
  private makeMails(now: number): void {
    for (const round of this.rounds.values()) {
      const { letterId, kind, showId, notedAt, accountIds, madeCount } = round;
      const next = accountIds.slice(madeCount, madeCount + takenMax);
      if (next.length === 0) continue;
      const isLast = madeCount + next.length === accountIds.length;
      // The letter is needed until its last mail is sent; the list of its receivers is not.
      const rest = isLast ? { accountIds: [], madeCount: 0 } : { madeCount: madeCount + next.length };
      this.rounds.set(letterId, { ...round, ...rest });
      for (const accountId of next) this.add({ kind, accountId, showId, letterId, notedAt }, now);
      return;
    }
  }
}

export const mailParts: readonly StatePart<TicketingState>[] = [
  partOf(
    new StoredEntity("mailBook", { lastId: number }),
    ({ office: { mails } }) => (mails.lastId === 0 ? [] : [{ lastId: mails.lastId }]),
    ({ office }, { lastId }) => {
      office.mails.lastId = lastId;
    },
    { since: MAILS },
  ),
  partOf(
    storedMails,
    ({ office }) => office.mails.due.values(),
    ({ office }, mail) => office.mails.due.set(mail.mailId, mail),
    { since: MAILS },
  ),
  partOf(
    storedRounds,
    ({ office }) => office.mails.rounds.values(),
    ({ office }, round) => office.mails.rounds.set(round.letterId, round),
    { since: MAILS },
  ),
  partOf(
    storedFailures,
    ({ office }) => office.mails.undelivered.values(),
    ({ office }, mail) => office.mails.undelivered.set(mail.mailId, mail),
    { since: MAILS },
  ),
  partOf(
    new StoredEntity("mailLanguage", { accountId: key, language: text }),
    ({ office }) => Array.from(office.mails.languages, ([accountId, language]) => ({ accountId, language })),
    ({ office }, { accountId, language }) => office.mails.languages.set(accountId, language),
    { since: MAILS },
  ),
];
