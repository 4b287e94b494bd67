import {
  ascii,
  bool,
  group,
  id,
  optional,
  since,
  u16,
  u32,
  u53,
  utf8,
  whenAbsent,
} from "../../contract/fields.ts";
import { Role } from "../../contract/context.ts";
import { addedIn } from "../messages/contract-part.ts";
import { accountId, ofOrder, showId } from "../messages/ticketing-fields.ts";
import { buyers, organisers } from "../ticketing-roles.ts";
import { emailAddress, guestName } from "../messages/personal-fields.ts";
import { EMAIL_EFFECTS, EMAILS, ORDERS, WHOLE_LISTS } from "../ticketing-versions.ts";

const mailId = id("the email");
const kind = ascii(
  16,
  "kind of email: tickets, tickets-again, tickets-given, seats-held, order-changed, part-paid, payment-reminder, order-expired, order-cancelled, invoice-voided, refund-due, show-moved, show-cancelled, waiting-ended, money-back, prepaid-back, cash-back for a refund in cash, refund-failed, or letter for one that the organiser wrote",
);
const subject = utf8(200, "subject of the email");
const text = utf8(8_000, "text of the email; an empty line begins a paragraph");
const reason = utf8(300, "reason why the email was not delivered, as the mail server gives it");
const language = ascii(20, "language of the customer, such as de; empty if unknown");
const name = guestName("name of the customer");
const mail = emailAddress("email address of the customer");

const notedMail = {
  mailId,
  kind,
  accountId,
  showId,
  notedAt: u53("cluster time of the event that caused the email", "microseconds since 1970"),
  firstTicketId: optional(id("the first of the new tickets")),
  ticketCount: u16("new tickets; their ids are consecutive"),
  amount: u53("money of a refund or a part payment; 0 for other emails", "minor units"),
  deadline: optional(u53("time until which the seats are held", "microseconds since 1970")),
  letterId: optional(id("the organiser's letter")),
  name,
  mail,
  language,
  orderId: ofOrder,
  assetId: since(ORDERS, u32("asset of the amount, if the email names no show; otherwise 0"), 0),
};

/** Reason of an email. */
export type EmailKind =
  | "tickets"
  | "tickets-again"
  | "tickets-given"
  | "seats-held"
  | "order-changed"
  | "part-paid"
  | "payment-reminder"
  | "order-expired"
  | "order-cancelled"
  | "invoice-voided"
  | "refund-due"
  | "show-moved"
  | "show-cancelled"
  | "waiting-ended"
  | "money-back"
  | "cash-back"
  | "prepaid-back"
  | "refund-failed"
  | "letter";

/** Most emails that a sender takes at a time. */
export const takenMax = 20;

/** Emails part of the contract: emails to customers that left an address, and their delivery. */
export const emailsPart = addedIn(EMAILS, {
  commands: {
    WriteToGuests: {
      id: 270,
      doc: "Sends an email to all customers with valid tickets or a reservation for a show and an email address.",
      example: { showId: 21, subject: "Use the side entrance", text: "The front doors are being repaired." },
      roles: organisers,
      reply: "GuestsWritten",
      fields: { showId, subject, text },
    },
    SendTicketsAgain: {
      id: 280,
      doc: "Sends a customer all valid tickets that were bought with an email address, to that address. The reply is the same for an unknown address.",
      example: { mail: "ann@example.org" },
      roles: Role.Operator,
      reply: "TicketsRequested",
      fields: { mail },
    },
    TakeMails: {
      id: 271,
      doc: "Claims the next emails to send, so that no other sender gets them for a minute. For senders outside the cluster; a public site needs it only before version 4.",
      roles: Role.Operator,
      reply: "TakenMails",
      fields: {},
    },
    ChooseLanguage: {
      id: 269,
      doc: "Chooses the language of the emails to a customer.",
      example: { accountId: 1, language: "de" },
      roles: buyers,
      reply: "LanguageChosen",
      fields: { accountId, language },
    },
    ReportMail: {
      id: 272,
      doc: "Reports the outcome of an email. A delayed email is retried with increasing backoff for three days.",
      roles: Role.Operator,
      reply: "MailNoted",
      fields: {
        mailId,
        isSent: bool("true if the mail server has accepted the email"),
        isRefused: whenAbsent(false, bool("true if the email can never be delivered")),
        reason: whenAbsent("", reason),
      },
    },
  },
  queries: {
    Mails: {
      id: 273,
      doc: "Lists emails that were not delivered, newest first: of a show, or of all shows.",
      roles: organisers,
      reply: "MailList",
      fields: { showId: optional(u32("the show; absent for all, which only the box office may see")) },
    },
    WaitingMail: {
      id: 360,
      since: EMAIL_EFFECTS,
      doc: "Returns an email that was not sent yet, with the current name and address of its customer.",
      roles: Role.Operator,
      reply: "WaitingMailDetails",
      fields: { mailId },
    },
    Letter: {
      id: 274,
      doc: "Returns an organiser's email to the ticket holders of a show.",
      roles: Role.Operator,
      reply: "LetterDetails",
      fields: { letterId: id("the letter") },
    },
  },
  effects: {
    SendMail: { id: 362, since: EMAIL_EFFECTS, doc: "Sends an email to one customer.", fields: { mailId } },
    SendBulkMail: {
      id: 363,
      since: EMAIL_EFFECTS,
      doc: "Sends one of the emails to all guests of a show. They have their own queue, so that buyers do not wait for them.",
      fields: { mailId },
    },
  },
  timers: {
    MailsGoOn: {
      id: 364,
      since: EMAIL_EFFECTS,
      doc: "Starts more of the emails to all guests of a show.",
      key: "always 0",
      fields: {},
    },
  },
  replies: {
    WaitingMailDetails: {
      id: 361,
      since: EMAIL_EFFECTS,
      doc: "An email that was not sent yet.",
      fields: {
        takenUntil: u53(
          "time until which a sender has claimed or delayed the email, or 0",
          "microseconds since 1970",
        ),
        mails: group(1, "the email; none if it was sent, or the customer's data was erased", notedMail),
      },
    },
    LanguageChosen: { id: 268, doc: "The language is stored.", fields: { accountId } },
    TicketsRequested: {
      id: 281,
      doc: "Emails are due if customers have this address.",
      fields: { mail },
    },
    GuestsWritten: {
      id: 275,
      doc: "The emails to the guests are due.",
      fields: { showId, guestCount: u32("customers that get the email") },
    },
    TakenMails: {
      id: 276,
      doc: "Emails to send now.",
      fields: {
        mails: group(takenMax, "the emails", notedMail),
      },
    },
    MailNoted: { id: 277, doc: "The outcome is recorded.", fields: { mailId } },
    MailList: {
      id: 278,
      doc: "Emails that were not delivered, and those that wait.",
      fields: {
        isDue: bool("true if an email can be sent now"),
        waitingCount: u32("emails that were not sent yet"),
        usesEffects: since(EMAIL_EFFECTS, bool("true if an effect is started for each email"), false),
        undeliveredCount: since(WHOLE_LISTS, optional(u32("emails that were not delivered, listed or not"))),
        undelivered: group(100, "the emails", {
          mailId,
          kind,
          accountId,
          showId,
          failedAt: u53("time of the last attempt", "microseconds since 1970"),
          orderId: ofOrder,
          name,
          mail,
          reason,
        }),
      },
    },
    LetterDetails: {
      id: 279,
      doc: "An organiser's email to ticket holders.",
      fields: { showId, subject, text },
    },
  },
});
