import { readFileSync } from "node:fs";
import type { ticketing } from "../client/index.ts";
import { type GuestTicket, ticketsOf } from "../site/guest-tickets.ts";
import type { Language } from "../site/language.ts";
import type { Evening } from "../site/repertoire.ts";
import type { Site } from "../site/site.ts";
import { calendarOf, printTickets } from "../documents/printed-tickets.ts";
import { type MailContent, mailHtml, mailText } from "./mail-page.ts";
import type { Attachment, Mail } from "@lockstep/host/email/mailer";

/** A mail that the ticket office has noted. */
export type NotedMail = ticketing.TakenMails["mails"][number];

interface Written extends Pick<MailContent, "title" | "paragraphs"> {
  readonly evenings: readonly Evening[];
  readonly button?: { readonly text: string; readonly page: "tickets" | "cart" };
  readonly attachments?: readonly Attachment[];
}

/** Texts of mails about refunds, by the reason of the mail. */
const ABOUT_REFUNDS: Readonly<Record<string, "mailMoneyBack" | "mailCashBack" | "mailRefundFailed">> = {
  "money-back": "mailMoneyBack",
  "cash-back": "mailCashBack",
  "refund-failed": "mailRefundFailed",
};

/** Writes mails to guests, in their language and with the look of the house. */
export class MailWriter {
  readonly #site: Site;

  constructor(site: Site) {
    this.#site = site;
  }

  /** @returns undefined if the reason of the mail has gone, such as for tickets that were given back */
  async write(noted: NotedMail): Promise<Mail | undefined> {
    const { house, origin } = this.#site;
    const { mailId, notedAt, accountId, name, mail } = noted;
    const language = house.languages.get(noted.language) ?? house.languages.get(house.language)!;
    this.#site.repertoire.forget(noted.showId); // The show may have moved just now.
    const written = await this.#contentOf(noted, language);
    if (written === undefined) return undefined;
    const { title, paragraphs, evenings, button, attachments = [] } = written;
    const logo = house.printedLogo;
    const address = `${origin}/guests/${await this.#site.guests.keyFor(accountId)}`;
    const content = {
      title,
      paragraphs,
      hello: language.say("mailHello", { name }),
      facts: evenings.flatMap(({ show, hall, timeZone }) => [
        show.name,
        show.startsAt === undefined ? language.say("withoutDate") : language.moment(show.startsAt, timeZone),
        hall.name,
      ]),
      button: button && { text: button.text, url: `${address}/${button.page}` },
      why: language.say("mailWhy", { house: house.name }),
    };
    return {
      // The same for a mail that is sent again, so that mail servers recognise it; another one in a restored cluster.
      id: `${mailId}.${notedAt}`,
      to: { name, address: mail },
      sender: house.name,
      subject: title,
      text: mailText(content, house),
      html: mailHtml(content, house, language.code, logo !== undefined),
      attachments: [
        ...attachments,
        ...(logo === undefined
          ? []
          : [{ filename: "logo", content: readFileSync(logo.path), contentType: logo.type, cid: "logo" }]),
      ],
    };
  }

  async #contentOf(noted: NotedMail, language: Language): Promise<Written | undefined> {
    const { repertoire, staff } = this.#site;
    const { kind, showId, amount, deadline = 0, letterId } = noted;
    if (kind === "tickets") return this.#tickets(noted, language, "mailTickets");
    if (kind === "tickets-again") return this.#tickets(noted, language, "mailAgain");
    if (kind === "show-moved") return this.#tickets(noted, language, "mailMoved");
    const evening = await repertoire.evening(showId);
    const evenings = [evening];
    const show = evening.show.name;
    if (kind === "seats-held") {
      const time = language.moment(deadline, evening.timeZone);
      return {
        title: language.say("mailHeldTitle", { show, time }),
        paragraphs: [language.say("mailHeld", { time })],
        evenings,
        button: { text: language.say("mailOpenCart"), page: "cart" },
      };
    }
    if (kind === "show-cancelled") {
      return {
        title: language.say("mailCancelledTitle", { show }),
        paragraphs: [language.say("mailCancelled", { show })],
        evenings,
        attachments: this.#calendar(evenings),
      };
    }
    const aboutRefund = ABOUT_REFUNDS[kind];
    if (aboutRefund !== undefined) {
      const values = { show, amount: language.money(amount, evening.asset) };
      return {
        title: language.say(`${aboutRefund}Title`, values),
        paragraphs: [language.say(aboutRefund, values)],
        evenings,
      };
    }
    const { subject, text } = await staff.query("ticketing.letter", { letterId: letterId! });
    return text === "" ? undefined : { title: subject, paragraphs: text.split(/\r?\n\s*\r?\n/), evenings };
  }

  /** Writes a mail with tickets: those of a purchase, all for a show that has moved, or all of the guest. */
  async #tickets(
    { accountId, showId, firstTicketId, ticketCount }: NotedMail,
    language: Language,
    key: "mailTickets" | "mailMoved" | "mailAgain",
  ): Promise<Written | undefined> {
    const first = Number(firstTicketId ?? 0);
    const isMeant = ({ ticketId }: GuestTicket): boolean =>
      Number(ticketId) >= first && Number(ticketId) < first + ticketCount;
    const all = await ticketsOf(this.#site, { accountId, office: this.#site.staff });
    const meant = all
      .map(({ evening, tickets }) => ({ evening, tickets: first === 0 ? tickets : tickets.filter(isMeant) }))
      .filter(({ evening, tickets }) => {
        const isMeantShow = first > 0 || showId === 0 || evening.show.showId === showId;
        return isMeantShow && tickets.length > 0;
      });
    if (meant.length === 0) return undefined;
    const evenings = meant.map(({ evening }) => evening);
    const show = evenings.map((evening) => evening.show.name).join(", ");
    const { startsAt } = evenings[0]!.show;
    const time =
      startsAt === undefined ? language.say("withoutDate") : language.moment(startsAt, evenings[0]!.timeZone);
    const content = await printTickets(this.#site, language, meant);
    return {
      title: language.say(`${key}Title`, { show }),
      paragraphs: [language.say(key, { show, time })],
      evenings,
      button: { text: language.say("mailOpenTickets"), page: "tickets" },
      attachments: [
        { filename: "tickets.pdf", content, contentType: "application/pdf" },
        ...this.#calendar(evenings),
      ],
    };
  }

  #calendar(evenings: readonly Evening[]): readonly Attachment[] {
    const site = this.#site;
    const shows = evenings.map((evening) => ({ evening }));
    const content = calendarOf(site, shows, `${site.origin}/tickets`);
    if (content === undefined) return [];
    const method = /^METHOD:(\w+)/m.exec(content)![1];
    const contentType = `text/calendar; charset=utf-8; method=${method}`;
    return [{ filename: "show.ics", content, contentType }];
  }
}
