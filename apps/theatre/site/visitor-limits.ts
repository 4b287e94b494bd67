import { type Allowance, allowance } from "@lockstep/gateway/http/allowance";
import { connectionOf } from "@lockstep/gateway/http/connection-of";
import type { FastifyInstance, FastifyRequest } from "fastify";
import type { Guests } from "./guests.ts";

/** A contact takes two personal keys, so at this rate one network needs over ten years for all 8,000,000. */
const ENTRIES_A_DAY = 1_000;
const ADDRESSES_IN_TEN_MINUTES = 60;
/** A box office may sell to a queue of people from one browser. */
const ADDRESSES_OF_GUEST_A_DAY = 50;

/** Limits what visitors, who need not pay, add for good: accounts, and the keys of email addresses and of a hold's answers. */
export class VisitorLimits {
  /** Counts a form that may open an account or hold seats. */
  readonly countEntry: Allowance;
  readonly #guests: Guests;
  readonly #ofConnection: Allowance;
  readonly #ofGuest: Allowance;

  constructor(app: FastifyInstance, guests: Guests) {
    this.countEntry = allowance(app, ENTRIES_A_DAY);
    this.#ofConnection = allowance(app, ADDRESSES_IN_TEN_MINUTES, {
      windowMs: 600_000,
      senderOf: connectionOf,
    });
    this.#ofGuest = allowance(app, ADDRESSES_OF_GUEST_A_DAY, {
      senderOf: (request) => guests.sessionOf(request)!,
    });
    this.#guests = guests;
  }

  /** Counts an email address that the cluster may not know yet. @throws Problem RATE_LIMITED */
  async countAddress(request: FastifyRequest): Promise<void> {
    // First, so that one browser does not use up what its neighbours need.
    if (this.#guests.sessionOf(request) !== undefined) await this.#ofGuest(request);
    await this.#ofConnection(request);
    await this.countEntry(request);
  }
}
