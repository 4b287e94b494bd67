import { SignedText } from "@lockstep/gateway/access/signed-text";
import { type Order, readOrder } from "../guest-orders.ts";
import { ticketsOfOrders, type TicketsOfPerformance } from "../guest-tickets.ts";
import { SESSION_S } from "../guests.ts";
import type { Site } from "../site.ts";

/**
 * Links that open one ticket to its attendee.
 *
 * A link names the ticket's order, and a ticket that changes hands gets another one, so the link ends then. Like the link
 * to the order, it also ends when the office corrects or erases the buyer's address.
 */
export class AttendeeLinks {
  readonly #site: Site;
  readonly #texts: SignedText;

  /** @param secret the same on all nodes */
  constructor(site: Site, secret: Uint8Array) {
    this.#site = site;
    this.#texts = new SignedText({ name: "link for an attendee", secret, lifetimeS: SESSION_S });
  }

  keyFor({ orderId, mail }: Pick<Order, "orderId" | "mail">, ticketId: string): string {
    return this.#texts.sign(`${orderId}-${ticketId}-${this.#site.orderLinks.digestOf(mail)}`);
  }

  /** Finds the one ticket of a link. @returns undefined if the key is wrong, or the link has ended */
  async find(key: string): Promise<TicketsOfPerformance | undefined> {
    const [orderId, ticketId, digest] = this.#texts.read(key)?.split("-") ?? [];
    const order = orderId === undefined ? undefined : await readOrder(this.#site.staff, orderId);
    if (order === undefined || this.#site.orderLinks.digestOf(order.mail) !== digest) return undefined;
    const own = order.tickets.filter((each) => (each.parentTicketId ?? each.ticketId) === ticketId);
    const [found] = await ticketsOfOrders(this.#site, [{ ...order, tickets: own }]);
    return found?.tickets.length === 1 && found.performance.show.phase !== "cancelled" ? found : undefined;
  }
}
