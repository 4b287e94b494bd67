import { createHmac } from "node:crypto";
import { SessionCookie } from "@lockstep/gateway/access/session-cookie";
import { SignedText } from "@lockstep/gateway/access/signed-text";
import type { FastifyReply, FastifyRequest } from "fastify";
import { type Order, ordersOfBuyer, readOrder } from "./guest-orders.ts";
import { SESSION_S } from "./guests.ts";
import type { Office } from "./office.ts";

/** Links that one browser remembers; a cookie has 4,096 bytes. */
const GRANTS_MAX = 50;
const GRANT = /^(\d+)-(one|all)-(\d+)$/;

/**
 * Links in emails that open one order, or all orders of its email address, on any device.
 *
 * A link has a digest of the address that it was sent to. It stops working when the office corrects or erases that
 * address, so the stranger behind a typo loses access.
 */
export class OrderLinks {
  readonly #staff: Office;
  readonly #secret: Uint8Array;
  readonly #links: SignedText;
  readonly #cookie: SessionCookie;

  /** @param secret the same on all nodes */
  constructor(staff: Office, secret: Uint8Array) {
    this.#staff = staff;
    this.#secret = secret;
    this.#links = new SignedText({ name: "link for an order", secret, lifetimeS: SESSION_S });
    this.#cookie = new SessionCookie({ name: "orders", secret, lifetimeS: SESSION_S });
  }

  keyFor({ orderId, mail }: Pick<Order, "orderId" | "mail">, scope: "one" | "all"): string {
    return this.#links.sign(`${orderId}-${scope}-${this.digestOf(mail)}`);
  }

  /** Lets the browser remember a link. @returns false if the key is no such link, or no longer opens anything */
  async open(request: FastifyRequest, reply: FastifyReply, key: string): Promise<boolean> {
    const grant = this.#links.read(key);
    if (grant === undefined || (await this.#ordersOf(grant)).length === 0) return false;
    const grants = [...new Set([grant, ...this.#grantsOf(request)])].slice(0, GRANTS_MAX);
    this.#cookie.write(request, reply, grants.join("."));
    return true;
  }

  /** Lists the orders whose links the browser has opened, those of the latest link first. */
  async find(request: FastifyRequest): Promise<Order[]> {
    return (await Promise.all(this.#grantsOf(request).map((grant) => this.#ordersOf(grant)))).flat();
  }

  leave(request: FastifyRequest, reply: FastifyReply): void {
    if (this.#grantsOf(request).length > 0) this.#cookie.remove(request, reply);
  }

  #grantsOf(request: FastifyRequest): string[] {
    return this.#cookie.read(request)?.split(".") ?? [];
  }

  async #ordersOf(grant: string): Promise<Order[]> {
    const [, orderId = "", scope, digest] = GRANT.exec(grant)!;
    const order = await readOrder(this.#staff, orderId);
    if (order === undefined || order.mail === "" || this.digestOf(order.mail) !== digest) return [];
    return scope === "all" ? ordersOfBuyer(this.#staff, orderId) : [order];
  }

  /** Returns digits that stand for an email address in a link. */
  digestOf(mail: string): string {
    const digest = createHmac("sha256", this.#secret).update(mail.trim().toLowerCase()).digest();
    return String(digest.readUIntBE(0, 6));
  }
}
