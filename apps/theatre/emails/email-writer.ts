import type { Attachment, Email } from "@lockstep/host/ports/mailer";
import type { ticketing } from "../client/index.ts";
import { calendarOf, printTickets } from "../documents/printed-tickets.ts";
import { type Order, ordersOfBuyer, readOrder } from "../site/guest-orders.ts";
import {
  areGiftCards,
  hasQuestions,
  ticketsOfAccount,
  ticketsOfOrders,
  type TicketsOfPerformance,
} from "../site/guest-tickets.ts";
import type { Language, Texts } from "../site/language.ts";
import { unlessUnknown } from "../site/office.ts";
import { type Performance, whenOf } from "../site/programme.ts";
import { reservationsIn, reservedHolds } from "../site/reservations.ts";
import type { Site } from "../site/site.ts";
import { emailHtml, emailText, type Written } from "./email-page.ts";
import { reservedSections, showSection, ticketSections, totalOf } from "./email-sections.ts";
import { withBalance } from "./order-emails.ts";

/** An email that the ticket office has noted. */
export type NotedMail = ticketing.TakenMails["mails"][number];

/** The reason of an email. One that was noted before version 4, or offers seats to the waiting list, has no order. */
interface Occasion {
  readonly noted: NotedMail;
  readonly order: Order | undefined;
  readonly language: Language;
}

/** Texts of emails about refunds, by the reason of the email. */
const ABOUT_REFUNDS: Readonly<
  Record<string, "mailMoneyBack" | "mailCashBack" | "mailPrepaidBack" | "mailRefundFailed">
> = {
  "money-back": "mailMoneyBack",
  "cash-back": "mailCashBack",
  "prepaid-back": "mailPrepaidBack",
  "refund-failed": "mailRefundFailed",
};
/** Texts of emails about the balance of an order, by their reason. */
const ABOUT_BALANCE = {
  "part-paid": "mailPartPaid",
  "payment-reminder": "mailReminder",
  "order-expired": "mailExpired",
  "order-cancelled": "mailReleased",
  "invoice-voided": "mailVoided",
  "refund-due": "mailRefundDue",
} as const;
const SHOWS_IN_A_SUBJECT = 3;

/** Writes emails to guests, in their language and with the look of the venue. */
export class EmailWriter {
  readonly #site: Site;

  constructor(site: Site) {
    this.#site = site;
  }

  /** @returns undefined if the reason of the email has gone, such as for tickets that were given back */
  async write(noted: NotedMail): Promise<Email | undefined> {
    const { venue, staff } = this.#site;
    const { mailId, notedAt, orderId, name, mail } = noted;
    this.#site.programme.forget(noted.showId); // The show may have moved just now.
    const performance =
      noted.showId === 0 ? undefined : await unlessUnknown(this.#site.programme.performance(noted.showId));
    const language = (venue.languages.get(noted.language) ?? venue.languages.get(venue.language)!).about(
      performance === undefined ? [] : [performance],
    );
    // A letter is the same for all guests, and goes to thousands.
    const isAboutOrder = orderId !== undefined && noted.kind !== "letter";
    const order = isAboutOrder ? await readOrder(staff, orderId) : undefined;
    if (isAboutOrder && order === undefined) return undefined;
    const written = await this.#contentOf({ noted, order, language });
    if (written === undefined) return undefined;
    const { title, attachments = [] } = written;
    const logo = venue.printedLogo;
    const content = {
      reference: order && language.say("order", { number: order.orderId }),
      ...written,
      hello: language.say(name === "" ? "mailHelloPlain" : "mailHello", { name }),
      why: language.say("mailWhy", { venue: venue.name, house: venue.name }), // Venues' own texts may say `house`.
    };
    return {
      // The same for an email that is sent again, so that mail servers recognise it; another one in a restored cluster.
      id: `${mailId}.${notedAt}`,
      to: { name, address: mail },
      sender: venue.name,
      subject: title,
      text: emailText(content, venue),
      html: emailHtml(content, venue, language.code, logo !== undefined),
      attachments: [
        ...attachments,
        ...(logo === undefined
          ? []
          : [{ filename: "logo", content: logo.content, contentType: logo.type, cid: "logo" }]),
      ],
    };
  }

  async #contentOf(occasion: Occasion): Promise<Written | undefined> {
    const { kind, showId, letterId } = occasion.noted;
    if (kind === "tickets") return this.#tickets(occasion, "mailTickets");
    if (kind === "show-moved") {
      return (await this.#tickets(occasion, "mailMoved")) ?? this.#movedReservation(occasion);
    }
    if (kind in ABOUT_BALANCE) return this.#balance(occasion, kind as keyof typeof ABOUT_BALANCE);
    if (kind === "tickets-again") return this.#allOrders(occasion);
    if (kind === "seats-held") return this.#seatsHeld(occasion);
    if (kind === "order-changed") return this.#changedReservation(occasion);
    if (kind === "tickets-given") return this.#notice(occasion, "mailGivenTitle", ["mailGiven"]);
    if (kind === "waiting-ended") {
      return this.#notice(occasion, "mailCancelledTitle", ["mailShowCancelled", "mailWaitingEnded"]);
    }
    if (kind === "show-cancelled") return this.#cancellation(occasion);
    if (kind in ABOUT_REFUNDS) return this.#refund(occasion, ABOUT_REFUNDS[kind]!);
    const { subject, text } = await this.#site.staff.query("ticketing.letter", { letterId: letterId! });
    if (text === "") return undefined;
    const sections = [showSection(occasion.language, await this.#site.programme.performance(showId))];
    return { title: subject, paragraphs: text.split(/\r?\n\s*\r?\n/), sections };
  }

  /** Writes an email with the valid tickets of an order: all of them, or those for a show that has moved. */
  async #tickets(
    occasion: Occasion,
    key: "mailTickets" | "mailMoved" | "mailAgain",
  ): Promise<Written | undefined> {
    const { noted, order, language } = occasion;
    const all =
      order === undefined ? await this.#ofAccount(noted) : await ticketsOfOrders(this.#site, [order]);
    const meant = all.filter(({ performance, tickets }) => {
      return tickets.length > 0 && (key !== "mailMoved" || performance.show.showId === noted.showId);
    });
    if (meant.length === 0) return undefined;
    const time = whenOf(language, meant[0]!.performance);
    const text = areGiftCards(meant) ? "mailGiftCard" : key;
    const show = titleOf(meant);
    const first = order?.tickets.find(({ ticketId }) => ticketId === noted.firstTicketId);
    const isReplaced = first !== undefined && first.issue > 0;
    return {
      title: language.say(`${text}Title`, { show }),
      paragraphs: [
        language.say(text, { show, time }),
        ...(isReplaced ? [language.say("mailOldCodes")] : []),
        ...(key === "mailTickets" && meant.some(({ tickets }) => tickets.some(hasQuestions))
          ? [language.say("mailAttendees")]
          : []),
      ],
      sections: ticketSections(language, meant),
      total: key === "mailTickets" ? totalOf(language, meant) : undefined,
      button: await this.#ticketsButton(
        occasion,
        text === "mailGiftCard" ? "mailOpenOrder" : "mailOpenTickets",
      ),
      attachments: await this.#files(language, meant),
    };
  }

  /** Writes the email for a guest's request, with every order of the address and a link that opens them all. */
  async #allOrders(occasion: Occasion): Promise<Written | undefined> {
    const { order, language } = occasion;
    if (order === undefined) return this.#tickets(occasion, "mailAgain");
    const site = this.#site;
    const orders = await ordersOfBuyer(site.staff, order.orderId);
    const meant = (await ticketsOfOrders(site, orders)).filter(({ tickets }) => tickets.length > 0);
    const reservations = await reservationsIn(site, language, orders);
    const shows = [...meant, ...reservations.flatMap(({ holds }) => holds)];
    if (shows.length === 0) return undefined;
    // The link works while its order is in memory, so it names the order with the last show.
    const orderId = meant.at(-1)?.tickets[0]!.orderId ?? reservations[0]!.order.orderId;
    return {
      title: language.say("mailAgainTitle", { show: titleOf(shows) }),
      paragraphs: [language.say("mailAgain")],
      reference: undefined,
      sections: [
        ...ticketSections(language, meant, true),
        ...reservations.flatMap((one) => reservedSections(language, one, true)),
      ],
      button: this.#button(
        language.say("mailOpenTickets"),
        site.orderLinks.keyFor({ ...order, orderId }, "all"),
      ),
      attachments: meant.length === 0 ? [] : await this.#files(language, meant),
    };
  }

  async #seatsHeld(occasion: Occasion): Promise<Written | undefined> {
    const { noted, order, language } = occasion;
    const site = this.#site;
    if (order?.holds.length === 0) return undefined;
    const performance = await site.programme.performance(noted.showId);
    const time = language.moment(noted.deadline ?? 0, performance.timeZone);
    const title = language.say("mailHeldTitle", { show: performance.show.name, time });
    const [reservation] = await reservationsIn(site, language, order === undefined ? [] : [order]);
    if (reservation === undefined) {
      const button = this.#button(
        language.say("mailOpenCart"),
        await site.guests.keyFor(noted.accountId),
        "cart",
      );
      return {
        title,
        paragraphs: [language.say("mailHeld", { time })],
        sections: [showSection(language, performance)],
        button,
      };
    }
    return withBalance(site, language, order!, {
      title,
      paragraphs: [language.say("mailReserved")],
      sections: [],
    });
  }

  async #changedReservation(occasion: Occasion): Promise<Written | undefined> {
    const { order, language } = occasion;
    if (order === undefined || order.holds.length === 0) return undefined;
    const holds = await reservedHolds(this.#site, language, order);
    return withBalance(this.#site, language, order, {
      ...(await this.#notice(occasion, "mailChangedTitle", ["mailChanged"])),
      sections: reservedSections(language, { order, holds, request: "", transfer: undefined }),
    });
  }

  /** Writes an email of fixed sentences about a show. */
  async #notice(
    { noted, language }: Occasion,
    title: keyof Texts,
    keys: readonly (keyof Texts)[],
  ): Promise<Written> {
    const performance = await this.#site.programme.performance(noted.showId);
    const values = { show: performance.show.name, count: noted.ticketCount };
    return {
      title: language.say(title, values),
      paragraphs: keys.map((key) => language.say(key, values)),
      sections: [showSection(language, performance)],
    };
  }

  async #balance(
    { noted, order, language }: Occasion,
    kind: keyof typeof ABOUT_BALANCE,
  ): Promise<Written | undefined> {
    const isAboutDebt = kind === "part-paid" || kind === "payment-reminder";
    // The order may have been paid, or paid back, since the email was noted.
    if (
      order === undefined ||
      (isAboutDebt && order.holds.length === 0) ||
      (kind === "refund-due" && !order.owedAmount)
    ) {
      return undefined;
    }
    const performance = await this.#site.programme.performance(noted.showId);
    const {
      show: { name: show },
      asset,
      timeZone,
    } = performance;
    const values = {
      show,
      amount: language.money(noted.amount, asset),
      time: language.moment(noted.deadline ?? 0, timeZone),
    };
    const key = ABOUT_BALANCE[kind];
    return withBalance(this.#site, language, order, {
      title: language.say(`${key}Title`, values),
      paragraphs: [language.say(key, values)],
      sections: [showSection(language, performance)],
    });
  }

  async #movedReservation({ noted: { showId }, order, language }: Occasion): Promise<Written | undefined> {
    if (order?.holds.some((hold) => hold.showId === showId) !== true) return undefined;
    const section = showSection(language, await this.#site.programme.performance(showId));
    const values = { show: section.title, time: section.facts[0]! };
    return withBalance(this.#site, language, order, {
      title: language.say("mailMovedTitle", values),
      paragraphs: [language.say("mailMovedUnpaid", values)],
      sections: [section],
    });
  }

  async #cancellation({ noted: { showId }, order, language }: Occasion): Promise<Written> {
    const performance = await this.#site.programme.performance(showId);
    const show = performance.show.name;
    const email = {
      title: language.say("mailCancelledTitle", { show }),
      paragraphs: cancellationTexts(order, showId).map((key) => language.say(key, { show })),
      sections: [showSection(language, performance)],
      attachments: this.#calendar(language, [{ performance, tickets: [] }]),
    };
    if (order === undefined || (!isRefundedByTransfer(order) && !order.depositAmount)) return email;
    // A large show ends its holds in steps, and this email must not ask for their payment.
    const holds = order.holds.filter((hold) => hold.showId !== showId);
    return withBalance(this.#site, language, { ...order, holds }, email);
  }

  /** Names the show of a refund. One for a whole payment of several shows names the order in its place. */
  async #refund({ noted, order, language }: Occasion, key: (typeof ABOUT_REFUNDS)[string]): Promise<Written> {
    const { programme } = this.#site;
    const performance = noted.showId === 0 ? undefined : await programme.performance(noted.showId);
    const asset = performance?.asset ?? (await programme.asset(noted.assetId));
    const show = performance?.show.name ?? language.say("yourOrder", { number: order?.orderId ?? "" });
    const values = { show, amount: language.money(noted.amount, asset) };
    return {
      title: language.say(`${key}Title`, values),
      paragraphs: [language.say(key, values)],
      sections: performance === undefined ? [] : [showSection(language, performance)],
    };
  }

  /** Lists the tickets of an email without an order: those of one purchase, or all of the account. */
  async #ofAccount({ accountId, firstTicketId, ticketCount }: NotedMail): Promise<TicketsOfPerformance[]> {
    const first = Number(firstTicketId ?? 0);
    const isMeant = (ticketId: number): boolean =>
      first === 0 || (ticketId >= first && ticketId < first + ticketCount);
    return (await ticketsOfAccount(this.#site, { accountId, office: this.#site.staff })).map(
      ({ performance, tickets }) => ({
        performance,
        tickets: tickets.filter(({ ticketId }) => isMeant(Number(ticketId))),
      }),
    );
  }

  async #ticketsButton({ noted, order, language }: Occasion, label: keyof Texts): Promise<Written["button"]> {
    const { guests, orderLinks } = this.#site;
    const key =
      order === undefined
        ? await guests.keyFor(noted.accountId)
        : orderLinks.keyFor({ ...order, mail: noted.mail }, "one");
    return this.#button(language.say(label), key);
  }

  #button(text: string, key: string, page: "tickets" | "cart" = "tickets"): Written["button"] {
    return { text, url: `${this.#site.origin}/guests/${key}/${page}` };
  }

  async #files(language: Language, meant: readonly TicketsOfPerformance[]): Promise<Attachment[]> {
    const content = await printTickets(this.#site, language, meant);
    const calendar = this.#calendar(language, meant);
    return [
      {
        filename: areGiftCards(meant) ? "gift-card.pdf" : "tickets.pdf",
        content,
        contentType: "application/pdf",
      },
      ...calendar,
    ];
  }

  #calendar(language: Language, shows: readonly TicketsOfPerformance[]): readonly Attachment[] {
    const site = this.#site;
    const content = calendarOf(site, language, shows, `${site.origin}/tickets`);
    if (content === undefined) return [];
    const method = /^METHOD:(\w+)/m.exec(content)![1];
    const contentType = `text/calendar; charset=utf-8; method=${method}`;
    return [{ filename: "show.ics", content, contentType }];
  }
}

const isRefundedByTransfer = ({ invoicePaymentId, owedTransferAmount }: Order): boolean =>
  invoicePaymentId !== undefined || owedTransferAmount > 0;

/** Chooses the sentences about a cancelled show by the way in which the order has paid. */
function cancellationTexts(order: Order | undefined, showId: number): (keyof Texts)[] {
  if (order === undefined) return ["mailCancelled"];
  const tickets = order.tickets.filter((ticket) => ticket.showId === showId);
  if (tickets.length === 0) return ["mailShowCancelled", "mailReleased"];
  if (tickets.some(({ isPaidAtWindow, status }) => isPaidAtWindow && status === "valid")) {
    return ["mailCancelledCash"];
  }
  if (!isRefundedByTransfer(order)) return ["mailCancelled"];
  // A large show refunds in steps, so the amount may not be known yet.
  return order.owedTransferAmount ? ["mailShowCancelled"] : ["mailShowCancelled", "mailCancelledTransfer"];
}

function titleOf(shows: readonly { readonly performance: Performance }[]): string {
  const names = [...new Set(shows.map(({ performance }) => performance.show.name))];
  return `${names.slice(0, SHOWS_IN_A_SUBJECT).join(", ")}${names.length > SHOWS_IN_A_SUBJECT ? " …" : ""}`;
}
