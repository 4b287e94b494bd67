import type { Context } from "../../contract/context.ts";
import type { DueEmail } from "./email-book.ts";
import { takenMax } from "./emails-part.ts";
import type { Office } from "../office/office.ts";
import { type Decoder, encoders } from "../ticketing-messages.ts";

const minute = 60_000_000;
/** Time for which a sender that took an email has it alone. The gateway gives up an attempt earlier. */
const takenUs = minute;
const firstPauseUs = minute / 4;
const longestPauseUs = 60 * minute;
/** Time after which an email that no server took counts as undelivered. */
const triedUs = 3 * 24 * 60 * minute;

/** Lets a sender outside of the cluster claim emails and report the outcomes. In version 3 there is no other way. */
export class EmailClaims {
  constructor(private readonly office: Pick<Office, "emails" | "emailHandlers">) {}

  onTakeMails(_command: Decoder<"TakeMails">, context: Context): void {
    const { emails, emailHandlers } = this.office;
    const mails = this.take(context).flatMap((email) => {
      const addressed = emailHandlers.addressed(email);
      if (addressed.length === 0) emails.remove(email, context);
      return addressed;
    });
    new encoders.TakenMails().reply(context).set({ mails });
  }

  onReportMail(command: Decoder<"ReportMail">, context: Context): void {
    const { mailId, isSent, isRefused, reason } = command.toObject();
    const { emails, emailHandlers } = this.office;
    const email = emails.due.get(mailId); // Absent if it was reported before.
    if (email !== undefined) {
      if (isSent || isRefused) emailHandlers.end(email, isSent ? undefined : reason, context);
      else this.delay(email, reason, context);
    }
    new encoders.MailNoted().reply(context).mailId = mailId;
  }

  /** Gives the next emails to a sender. */
  private take(context: Context): DueEmail[] {
    const { emails } = this.office;
    const { now } = context;
    if (emails.findDue(now, takenMax).length < takenMax) emails.makeEmails(takenMax, context);
    return emails.findDue(now, takenMax).map((email) => {
      const taken = { ...email, dueAt: now + takenUs, takenCount: email.takenCount + 1 };
      emails.due.set(email.mailId, taken);
      return taken;
    });
  }

  /** Tries an email again after a pause, which grows with the number of attempts. */
  private delay(email: DueEmail, reason: string, context: Context): void {
    const { emails } = this.office;
    const { now } = context;
    if (now - email.notedAt > triedUs) return emails.fail(email, reason, context);
    const pauseUs = Math.min(firstPauseUs * (1 << Math.min(email.takenCount - 1, 8)), longestPauseUs);
    emails.due.set(email.mailId, { ...email, dueAt: now + pauseUs });
  }
}
