import { type JSX, render } from "preact";
import type { ticketing } from "../../client/index.ts";
import { productIn } from "../box-office/products/catalogue.ts";
import { hallOf } from "../box-office/hall/hall.ts";
import { moneyText } from "../box-office/purchase/money.ts";
import { beginningOf, showFeed, type ShowFeed, shows } from "../box-office/show-feed.ts";
import { http } from "@lockstep/web/page/session/http.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { brand } from "@lockstep/web/page/shell/features.ts";
import { isUnanswered } from "@lockstep/web/page/session/unanswered.ts";
import { showingFailure } from "@lockstep/web/page/session/failed-loads.ts";

/** A ticket with the details for its holder. */
export interface PrintableTicket {
  readonly ticketId: string;
  readonly showId: number;
  /** `Stalls A 12`, or a product. */
  readonly place: string;
  /** Name of the guest; empty without one. */
  readonly guest: string;
}

/** Code for the door, or that of a gift card. */
export interface Code {
  readonly code: string;
  /** QR picture in SVG. */
  readonly svg: string;
  readonly isGiftCard?: boolean;
}

const codes = new Map<string, Code>();

/** Loads the code of a ticket. Without network, it is the one that the page loaded last. */
export async function codeOf(ticketId: string): Promise<Code> {
  const known = codes.get(ticketId);
  if (known !== undefined && !navigator.onLine) return known;
  try {
    const code = (await http.peek()!.query("ticketing.ticket-code", { ticketId })) as unknown as Code;
    codes.set(ticketId, code);
    return code;
  } catch (error) {
    if (known === undefined || !isUnanswered(error)) throw error;
    return known;
  }
}

export function pictureOf({ svg }: Code): string {
  return `data:image/svg+xml,${encodeURIComponent(svg)}`;
}

/** Prints tickets, several per page, without the rest of the screen. */
export async function printTickets(tickets: readonly PrintableTicket[]): Promise<void> {
  const printed = await Promise.all(
    tickets.map(async (ticket) => {
      const show = shows.peek().find(({ showId }) => showId === ticket.showId);
      const hall = show && (await hallOf(client.peek()!, show.chartId));
      const when = show === undefined ? "" : beginningOf(show);
      return {
        ...ticket,
        show: show?.name ?? "",
        hall: hall?.name ?? "",
        when,
        ...(await detailsOf(ticket)),
        code: await codeOf(ticket.ticketId),
      };
    }),
  );
  await printSheet(printed.map(Ticket));
}

/** Prints sections in place of the screen. */
export async function printSheet(sections: JSX.Element[]): Promise<void> {
  const sheet = document.createElement("div");
  sheet.className = "ticket-sheet";
  render(sections, sheet);
  document.body.append(sheet);
  // Some browsers print in the background, so the sheet must stay until they have finished.
  addEventListener("afterprint", () => sheet.remove(), { once: true });
  await Promise.all([...sheet.querySelectorAll("img")].map((picture) => picture.decode()));
  print();
}

/** Loads what only the ticket office knows of a ticket. Nothing without network, or if the caller may not see it. */
async function detailsOf({
  ticketId,
  showId,
  guest,
}: PrintableTicket): Promise<Pick<PrintedTicket, "guest" | "price" | "note">> {
  const asked = isOnline.peek() ? client.peek()!.query("ticketing.ticket", { ticketId }) : undefined;
  const ticket = asked && (await showingFailure("the ticket’s price", asked));
  const feed = showFeed.peek();
  return {
    guest: ticket?.attendeeName || guest,
    price: ticket !== undefined && feed?.show.showId === showId ? priceText(feed, ticket) : "",
    note: ticket?.parentTicketId === undefined ? "" : `, an add-on to ticket ${ticket.parentTicketId}`,
  };
}

/** Writes the price of a ticket with its price type, fee and tax. */
function priceText(
  feed: ShowFeed,
  { price, priceType, feeAmount = 0, taxAmount = 0 }: ticketing.TicketDetails,
): string {
  if (priceType === undefined) return "";
  const taxPpm = productIn(feed.catalogue.peek(), priceType)?.taxPpm ?? feed.show.taxPpm ?? 0;
  const listed = feed.show.prices.find((each) => (each.priceType ?? 1) === priceType);
  const parts = [
    moneyText(feed, price),
    listed?.name || listed?.priceName,
    feeAmount > 0 && `fee ${moneyText(feed, feeAmount)} included`,
    taxAmount > 0 && `tax ${moneyText(feed, taxAmount)} (${taxPpm / 10_000} %) included`,
  ];
  return parts.filter(Boolean).join(" · ");
}

interface PrintedTicket extends PrintableTicket {
  readonly show: string;
  readonly hall: string;
  readonly when: string;
  readonly price: string;
  /** Follows the ticket's number. */
  readonly note: string;
  readonly code: Code;
}

export function printedGiftCard(code: Code, value: string): JSX.Element {
  return (
    <section key={code.code}>
      <img alt="" src={pictureOf(code)} />
      <div>
        <h2>{["Gift card", value].filter(Boolean).join(", ")}</h2>
        <p>{brand.peek()?.name}</p>
        <h3>{code.code}</h3>
        <p>Enter this code at the checkout, or show it at the box office.</p>
      </div>
    </section>
  );
}

function Ticket({ ticketId, show, hall, when, place, price, note, guest, code }: PrintedTicket): JSX.Element {
  if (code.isGiftCard === true) return printedGiftCard(code, price);
  return (
    <section key={ticketId}>
      <img alt="" src={pictureOf(code)} />
      <div>
        <h2>{show}</h2>
        <p>{when}</p>
        <p>{hall}</p>
        <h3>{place}</h3>
        <p>{price}</p>
        <p>{guest}</p>
        <p>
          Ticket {ticketId}
          {note}
        </p>
        <code>{code.code}</code>
      </div>
    </section>
  );
}
