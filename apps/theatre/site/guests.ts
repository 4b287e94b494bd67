import { randomInt } from "node:crypto";
import { Role } from "@lockstep/domain/contract/context";
import { SessionCookie } from "@lockstep/gateway/access/session-cookie";
import { SignedText } from "@lockstep/gateway/access/signed-text";
import type { GatewayCluster } from "@lockstep/gateway/gateway-plugin";
import { RejectedError } from "@lockstep/gateway/problem";
import type { FastifyReply, FastifyRequest } from "fastify";
import type { Language } from "./language.ts";
import { type Office, officeFor } from "./office.ts";
import type { Contact } from "./pages/contact.ts";

/** A customer without an API key. The cluster knows the account, and its owner's number. */
export interface Guest {
  readonly principalId: number;
  readonly accountId: number;
  readonly office: Office;
  /** True if a link in an email began the session, and not a first hold in this browser. */
  readonly isFromLink: boolean;
}

/** Longest lifetime that browsers allow a cookie. */
export const SESSION_S: number = 400 * 86_400;
/** Numbers of guests' principals. Operators give their own people lower ones. */
const FIRST_PRINCIPAL = 2 ** 30;
const LAST_PRINCIPAL = 2 ** 31 - 1;
const CONFIRMED_MAX = 100_000;
const NO_SUCH_ACCOUNT: readonly string[] = ["UNKNOWN_ACCOUNT", "NOT_OWNER"];
/** Opens and confirms accounts in the gateway's own name. */
const GATEWAY = { principalId: 0, roles: Role.Operator };

/**
 * Guests of the site. Each has an account, so the limits, rights and refunds of all customers apply.
 * The session names the account; the log has everything else.
 */
export class Guests {
  readonly #cluster: GatewayCluster;
  readonly #sessions: SessionCookie;
  readonly #links: SignedText;
  /** Sessions whose account the cluster knows. An account never changes its owner. */
  readonly #confirmed = new Set<string>();

  /** @param secret the same on all nodes */
  constructor(cluster: GatewayCluster, secret: Uint8Array) {
    this.#cluster = cluster;
    this.#sessions = new SessionCookie({ name: "guest", secret, lifetimeS: SESSION_S });
    this.#links = new SignedText({ name: "link for a guest", secret, lifetimeS: SESSION_S });
  }

  /** Returns the guest of a session; undefined before the first hold, and if a restore has lost the account. */
  find(request: FastifyRequest): Promise<Guest | undefined> {
    return this.#guestOf(this.sessionOf(request));
  }

  sessionOf(request: FastifyRequest): string | undefined {
    return this.#sessions.read(request);
  }

  /** Returns the guest of a session. For a visitor without a session, it begins one with a new account. */
  async welcome(request: FastifyRequest, reply: FastifyReply): Promise<Guest> {
    const known = await this.find(request);
    if (known !== undefined) return known;
    for (;;) {
      const ownerPrincipalId = randomInt(FIRST_PRINCIPAL, LAST_PRINCIPAL);
      const { accountId } = await officeFor(this.#cluster, GATEWAY).command("accounts.open-account", {
        ownerPrincipalId,
      });
      const guest = this.#guest(ownerPrincipalId, accountId);
      const { accounts } = await guest.office.query("accounts.my-accounts", {});
      if (accounts[0]?.accountId !== accountId) continue; // Another guest has the number.
      this.#sessions.write(request, reply, `${ownerPrincipalId}-${accountId}`);
      return guest;
    }
  }

  /** Returns the guest that owns an account. Call it only for orders that the visitor may open. */
  async ownerOf(accountId: number): Promise<Guest> {
    const { ownerPrincipalId } = await officeFor(this.#cluster, GATEWAY).query("accounts.account", {
      accountId,
    });
    return this.#guest(ownerPrincipalId, accountId);
  }

  /** Returns a text for a link in an email, which opens the guest's cart on any device. */
  async keyFor(accountId: number): Promise<string> {
    const { principalId } = await this.ownerOf(accountId);
    return this.#links.sign(`${principalId}-${accountId}-link`);
  }

  /** Begins the session that the key from an email opens. @returns false for a wrong key, or a lost account */
  async open(request: FastifyRequest, reply: FastifyReply, key: string): Promise<boolean> {
    const session = this.#links.read(key);
    const guest = await this.#guestOf(session);
    if (guest === undefined) return false;
    if ((await this.find(request))?.accountId !== guest.accountId) {
      this.#sessions.write(request, reply, session!);
    }
    return true;
  }

  /** Stores the name, address and language of a guest, for the emails of the office. */
  async introduce({ accountId, office }: Guest, contact: Contact, { code }: Language): Promise<void> {
    await office.command("ticketing.store-contact", { accountId, ...contact });
    await office.command("ticketing.choose-language", { accountId, language: code });
  }

  /** Ends the session of a browser. */
  leave(request: FastifyRequest, reply: FastifyReply): void {
    this.#sessions.remove(request, reply);
  }

  /** Returns the cluster's services in the name of a guest. */
  officeOf(principalId: number): Office {
    return officeFor(this.#cluster, { principalId, roles: Role.Trader });
  }

  /**
   * Returns them with the role that writes invoices. A clerk who acts for an account of their own is a customer, so the
   * office checks all rules for customers: required answers, and a single reservation within the show's `payLaterUs`.
   */
  asOwnClerk({ principalId }: Guest): Office {
    return officeFor(this.#cluster, { principalId, roles: Role.Clerk });
  }

  /** Records that the guest is a person, for shows that ask for a proof. */
  async confirm({ accountId }: Guest): Promise<void> {
    await officeFor(this.#cluster, GATEWAY).command("ticketing.confirm-customer", { accountId });
  }

  async #guestOf(session = ""): Promise<Guest | undefined> {
    const [, principalId, accountId, link] = /^(\d+)-(\d+)(-link)?$/.exec(session) ?? [];
    if (accountId === undefined) return undefined;
    const guest = { ...this.#guest(Number(principalId), Number(accountId)), isFromLink: link !== undefined };
    if (this.#confirmed.has(session)) return guest;
    try {
      await guest.office.query("accounts.account", { accountId: guest.accountId });
    } catch (error) {
      if (error instanceof RejectedError && NO_SUCH_ACCOUNT.includes(error.code)) return undefined;
      throw error;
    }
    if (this.#confirmed.size === CONFIRMED_MAX) this.#confirmed.clear();
    this.#confirmed.add(session);
    return guest;
  }

  #guest(principalId: number, accountId: number): Guest {
    return { principalId, accountId, office: this.officeOf(principalId), isFromLink: false };
  }
}
