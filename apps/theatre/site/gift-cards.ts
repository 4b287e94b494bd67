import { setTimeout as sleep } from "node:timers/promises";
import { Role } from "@lockstep/domain/contract/context";
import type { GatewayCluster } from "@lockstep/gateway/gateway-plugin";
import { LOCAL, officeFor, unlessRejected } from "./office.ts";

const ABSENT = ["UNKNOWN_TYPE", "UNSUPPORTED", "INVALID_MESSAGE", "NOT_FOUND"];
/** An effect makes the code just after the sale, and the buyer's page and email would otherwise come first. */
const [CODE_TRIES_MAX, CODE_AGAIN_MS] = [20, 100];

type Query = (path: string, fields: object, options?: typeof LOCAL) => Promise<unknown>;

/** Tells which shows and tickets are gift cards. An application may lack their extension, so the site cannot import it. */
export class GiftCards {
  readonly #query: Query;

  constructor(cluster: GatewayCluster) {
    this.#query = officeFor(cluster, { principalId: 0, roles: Role.Operator }).query as Query;
  }

  async showIds(): Promise<ReadonlySet<number>> {
    const list = await unlessRejected(this.#query("gift-cards.card-shows", {}, LOCAL), ...ABSENT);
    const { shows = [] } = (list ?? {}) as { shows?: { showId: number }[] };
    return new Set(shows.map(({ showId }) => showId));
  }

  /**
   * Returns the code that pays, in groups of four. The caller has checked that its reader holds the ticket.
   *
   * @returns undefined for a ticket that is no gift card; empty if the code is not made yet
   */
  async codeOf(ticketId: string): Promise<string | undefined> {
    for (let tries = 1; ; tries++) {
      const asked = this.#query("gift-cards.sold-card", { ticketId });
      const card = (await unlessRejected(asked, "UNKNOWN_GIFT_CARD", ...ABSENT)) as
        | { code: string }
        | undefined;
      if (card?.code !== "" || tries === CODE_TRIES_MAX) return card?.code.replaceAll(/.{4}(?=.)/g, "$&-");
      await sleep(CODE_AGAIN_MS);
    }
  }
}
