import type { ticketing } from "../client/index.ts";
import type { Office } from "./office.ts";
import type { Performance } from "./programme.ts";
import type { Site } from "./site.ts";

/** A valid ticket of a guest. */
export interface GuestTicket {
  readonly ticketId: string;
  /** Such as `Stalls A 12`. */
  readonly place: string;
  /** Minor units. */
  readonly price: number;
  /** Service fee in the price. */
  readonly feeAmount: number;
  /** Tax in the price. */
  readonly taxAmount: number;
  /** Name of the price type, such as `child`; empty if the price has none. */
  readonly kind: string;
  /** Signed text of the ticket's QR code. */
  readonly code: string;
}

/** Tickets of a guest for one show. */
export interface TicketsOfPerformance {
  readonly performance: Performance;
  readonly tickets: readonly GuestTicket[];
}

/** Tickets stay on the page this long after a show has begun. */
const KEPT_US = 86_400_000_000;

/** Lists the tickets of an account, by show and in the order of the shows' dates. */
export async function ticketsOf(
  site: Site,
  { accountId, office }: { readonly accountId: number; readonly office: Office },
): Promise<TicketsOfPerformance[]> {
  const byShow = new Map<number, ticketing.TicketList["tickets"][number][]>();
  for (let after: string | undefined, isLast = false; !isLast;) {
    const page = await office.query("ticketing.tickets", {
      accountId,
      ...(after !== undefined && { afterTicketId: after }),
    });
    for (const ticket of page.tickets) {
      byShow.set(ticket.showId, [...(byShow.get(ticket.showId) ?? []), ticket]);
    }
    after = page.tickets.at(-1)?.ticketId;
    ({ isLast } = page);
  }
  const all = await Promise.all(
    [...byShow].map(async ([showId, tickets]) => {
      const performance = await site.programme.performance(showId);
      const valid = tickets.filter(({ status }) => status === "valid");
      const coded = valid.map(async ({ ticketId, seat, sectionNumber, price }) => {
        const details = await office.query("ticketing.ticket", { ticketId });
        const { issue = 0, priceType = 1, feeAmount = 0, taxAmount = 0 } = details;
        const kind =
          performance.show.prices.find((listed) => (listed.priceType ?? 1) === priceType)?.priceName ?? "";
        const place =
          seat === undefined
            ? performance.sections[sectionNumber - 1]!.name
            : (await site.programme.placeOf(performance, seat)).name;
        const code = site.codes.codeOf({ showId, ticketId, issue });
        return { ticketId, place, price, feeAmount, taxAmount, kind, code };
      });
      return { performance, tickets: await Promise.all(coded) };
    }),
  );
  const isShown = ({ performance: { show }, tickets }: TicketsOfPerformance): boolean =>
    (show.startsAt ?? Infinity) + KEPT_US > site.nowUs && (tickets.length > 0 || show.phase === "cancelled");
  return all
    .filter(isShown)
    .toSorted((one, other) => (one.performance.show.startsAt ?? 0) - (other.performance.show.startsAt ?? 0));
}
