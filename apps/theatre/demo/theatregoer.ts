import type { LockstepClient } from "../client/index.ts";
import { demoGuest } from "../client/demo-guests.ts";
import type { Chance } from "@lockstep/host/features/demo/chance";

/** Share of sold seats from which on tickets are returned, so that the show is never sold out for a visitor. */
const SOLD_SHARE_MAX = 0.6;
const SECTIONS = { seated: [1, 1, 2, 2, 3, 4], standing: 5 };

/** Holds seats for a party, waits, and buys most of them; returns old tickets when the house gets full. */
export class Theatregoer {
  readonly #client: LockstepClient;
  readonly #chance: Chance;
  readonly #accountId: number;
  readonly #showId: number;
  readonly #hasAddresses: boolean;
  /** Tickets up to this one were returned. */
  #afterTicketId: string | undefined;

  /** @param hasAddresses false for guests without email addresses, to whom no mail server must write */
  constructor(
    client: LockstepClient,
    chance: Chance,
    accountId: number,
    showId: number,
    hasAddresses = true,
  ) {
    this.#hasAddresses = hasAddresses;
    this.#client = client;
    this.#chance = chance;
    this.#accountId = accountId;
    this.#showId = showId;
  }

  async act(): Promise<void> {
    const show = await this.#client.query("ticketing.show", { showId: this.#showId });
    const { freeCount, heldCount, soldCount } = show;
    if (soldCount > SOLD_SHARE_MAX * (freeCount + heldCount + soldCount)) await this.#giveBack();
    else await this.#buy();
  }

  /** Holds seats for a party and buys them at once. */
  async buyAtOnce(): Promise<void> {
    await this.#pay(await this.#hold());
  }

  async #buy(): Promise<void> {
    const holdId = await this.#hold();
    await new Promise((resolve) => setTimeout(resolve, this.#chance.between(2_000, 8_000)));
    if (this.#chance.next() < 0.75) await this.#pay(holdId);
    else await this.#client.command("ticketing.release-hold", { holdId });
  }

  /** Names the guest after the purchase, which spares the nodes an email with a PDF for each. */
  async #pay(holdId: string): Promise<void> {
    const { orderId } = await this.#client.command("ticketing.buy-hold", { holdId });
    if (orderId === undefined) return; // The log's version has no orders yet.
    const { name, mail } = demoGuest(this.#chance.between(0, 999));
    await this.#client.command("ticketing.change-order", {
      orderId,
      name,
      mail: this.#hasAddresses ? mail : "",
    });
  }

  async #hold(): Promise<string> {
    const party = { showId: this.#showId, accountId: this.#accountId, seatCount: this.#chance.between(1, 4) };
    const { holdId } =
      this.#chance.next() < 0.2
        ? await this.#client.command("ticketing.hold-places", { ...party, sectionNumber: SECTIONS.standing })
        : await this.#client.command("ticketing.hold-best-available", {
            ...party,
            sectionNumber: this.#chance.pick(SECTIONS.seated),
            together: "row",
          });
    return holdId;
  }

  /** Returns the oldest valid ticket of this account. */
  async #giveBack(): Promise<void> {
    for (let isLast = false; !isLast;) {
      const after = this.#afterTicketId === undefined ? {} : { afterTicketId: this.#afterTicketId };
      const list = await this.#client.query("ticketing.tickets", { accountId: this.#accountId, ...after });
      const valid = list.tickets.find(({ status }) => status === "valid");
      this.#afterTicketId = (valid ?? list.tickets.at(-1))?.ticketId ?? this.#afterTicketId;
      if (valid !== undefined) {
        await this.#client.command("ticketing.refund-tickets", { ticketId: valid.ticketId, ticketCount: 1 });
        return;
      }
      isLast = list.isLast;
    }
  }
}
