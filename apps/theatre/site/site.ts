import { promisify } from "node:util";
import { gzip } from "node:zlib";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { Role } from "@lockstep/domain/contract/context";
import { cookieOf, secureAttribute } from "@lockstep/gateway/access/session-cookie";
import { connectionOf } from "@lockstep/gateway/http/connection-of";
import type { ticketing } from "../client/index.ts";
import { ANONYMOUS } from "@lockstep/gateway/gateway-plugin";
import type {} from "@lockstep/host/node/node-plugin"; // app.secretFor
import type { WorkerPool } from "@lockstep/host/node/workers/worker-pool";
import { assetTags } from "@lockstep/web/page-assets";
import type { Mailer } from "@lockstep/host/ports/mailer";
import type { HostedPayments } from "../payments/payment-provider.ts";
import type {} from "../payments/payments-plugin.ts"; // app.payments
import { ProofOfWork } from "../documents/proof-of-work.ts";
import { TicketCodes } from "../documents/ticket-codes.ts";
import { GiftCards } from "./gift-cards.ts";
import { type Guest, Guests } from "./guests.ts";
import type { Contact } from "./pages/contact.ts";
import { VisitorLimits } from "./visitor-limits.ts";
import type { Venue } from "./venue.ts";
import { chooseLanguage } from "./language.ts";
import { layout, type Page, type Visit } from "./layout.ts";
import type { LiveVenue } from "./live-venue.ts";
import { type Office, officeFor, unlessUnknown } from "./office.ts";
import { ticketCountOf } from "./products/held-lines.ts";
import { type Performance, Programme } from "./programme.ts";
import { SeatsByAddress } from "./seats-by-address.ts";
import { Questions } from "./questions.ts";
import { OrderLinks } from "./order-links.ts";

/** Most seats that the guests of one connection may hold at a time without paying. */
const HELD_PER_CONNECTION_MAX = 60;
const ASSETS_FRESH_MS = 5_000;
const LANGUAGE_KEPT_S = 365 * 86_400;

/** Parts that all pages of a theatre's site use. */
export class Site {
  readonly liveVenue: LiveVenue;
  readonly programme: Programme;
  readonly guests: Guests;
  readonly limits: VisitorLimits;
  readonly orderLinks: OrderLinks;
  readonly questions: Questions;
  readonly codes: TicketCodes;
  readonly giftCards: GiftCards;
  readonly heldSeats: SeatsByAddress = new SeatsByAddress(HELD_PER_CONNECTION_MAX);
  readonly proofs: ProofOfWork;
  readonly mailer: Mailer;
  /** Payment service with pages of its own; undefined for the demo's, which has none. */
  readonly payments: HostedPayments | undefined;
  /** The cluster's services in the site's own name. */
  readonly staff: Office;
  /** Threads for documents. */
  readonly workers: WorkerPool;
  readonly #app: FastifyInstance;
  /** A page that several visitors get is laid out and compressed once. */
  readonly #written = new WeakMap<Page, { readonly bytes: Buffer; packed?: Promise<Buffer> }>();
  #assets = { tags: "", untilMs: 0 };

  constructor(app: FastifyInstance, venue: LiveVenue) {
    this.#app = app;
    this.liveVenue = venue;
    this.mailer = app.mailer as Mailer; // As `application.mailer` makes it.
    this.workers = app.workers;
    this.payments = app.payments;
    this.staff = officeFor(app.cluster, { principalId: 0, roles: Role.Operator });
    this.giftCards = new GiftCards(app.cluster);
    this.programme = new Programme(
      officeFor(app.cluster, ANONYMOUS),
      () => this.nowUs,
      venue.folder.timeZone,
      this.giftCards,
    );
    this.guests = new Guests(app.cluster, app.secretFor("sessions of guests"));
    this.limits = new VisitorLimits(app, this.guests);
    this.orderLinks = new OrderLinks(this.staff, app.secretFor("links to orders"));
    this.questions = new Questions(app.cluster);
    this.codes = new TicketCodes(app.secretFor("ticket codes"));
    this.proofs = new ProofOfWork(app.secretFor("proofs of customers"));
  }

  /** True if a service takes the money of guests: that of the venue, or the demo's. */
  get takesMoney(): boolean {
    return this.payments !== undefined || this.#app.simulators.mayRun;
  }

  /** Stores the contact that a guest has entered in a form. @throws Problem RATE_LIMITED after too many addresses */
  async introduce(request: FastifyRequest, guest: Guest, contact: Contact): Promise<void> {
    const { mail } = await guest.office.query("ticketing.contact", { accountId: guest.accountId });
    if (mail !== contact.mail) await this.limits.countAddress(request);
    await this.guests.introduce(guest, contact, this.visit(request).language);
  }

  /** True if the guests of a connection may hold so many more tickets without paying. */
  async mayHold(request: FastifyRequest, count: number): Promise<boolean> {
    const address = connectionOf(request);
    if (this.heldSeats.mayHold(address, count, this.nowUs)) return true;
    // An invoice is paid without a visit to this node.
    for (const holdId of this.heldSeats.holdsOf(address)) {
      const hold = await unlessUnknown(this.staff.query("ticketing.hold", { holdId }));
      if (hold?.status !== "pending") this.heldSeats.remove(holdId);
    }
    return this.heldSeats.mayHold(address, count, this.nowUs);
  }

  /** Counts a new or changed hold for `mayHold`, until its deadline. */
  countHeld(
    request: FastifyRequest,
    hold: Pick<ticketing.HoldPlaced, "holdId" | "seatCount" | "lines" | "deadline">,
  ): void {
    const held = { address: connectionOf(request), seatCount: ticketCountOf(hold), untilUs: hold.deadline };
    this.heldSeats.add(hold.holdId, held);
  }

  /** The venue with the latest edits of its staff. Each request refreshes it. */
  get venue(): Venue {
    return this.liveVenue.current;
  }

  /** Time of the cluster in microseconds since 1970, which deadlines follow. */
  get nowUs(): number {
    return (Date.now() - (this.#app.cluster.port.status().clockOffsetMs ?? 0)) * 1_000;
  }

  /** Public address of the site, for emails. */
  get origin(): string {
    return this.venue.url ?? this.#app.cluster.port.status().leaderGatewayUrl ?? "http://127.0.0.1:8080";
  }

  /** @param about the shows of the page, which choose its wording */
  visit(request: FastifyRequest, about: readonly Performance[] = []): Visit {
    const { headers, url, protocol, host } = request;
    const { venue } = this;
    const { languages } = venue;
    const asked = languageIn(request);
    const language =
      languages.get(asked) ??
      languages.get(cookieOf(request, "language")) ??
      chooseLanguage(languages, headers["accept-language"] ?? "") ??
      languages.get(venue.language)!;
    const origin = venue.url ?? `${protocol}://${host}`;
    return { venue, language: language.about(about), origin, path: url.split("?", 1)[0]!, nowUs: this.nowUs };
  }

  async send(request: FastifyRequest, reply: FastifyReply, page: Page): Promise<FastifyReply> {
    const visit = this.visit(request);
    const language = languageIn(request);
    if (language === visit.language.code) {
      const attributes = `Max-Age=${LANGUAGE_KEPT_S}; Path=/; SameSite=Lax${secureAttribute(request, reply)}`;
      reply.header("set-cookie", `language=${language}; ${attributes}`);
    }
    reply
      .type("text/html; charset=utf-8")
      .header("cache-control", page.isVolatile === true ? "no-store" : "private, no-cache")
      .header("vary", "Accept-Encoding, Accept-Language, Cookie")
      .header("referrer-policy", "same-origin")
      .header("content-security-policy", this.#policy());
    const assets = await this.#assetTags();
    const written = this.#written.getOrInsertComputed(page, () => ({
      bytes: Buffer.from(layout(visit, page, assets)),
    }));
    if (!/\bgzip\b/.test(request.headers["accept-encoding"] ?? "")) return reply.send(written.bytes);
    return reply
      .header("content-encoding", "gzip")
      .send(await (written.packed ??= promisify(gzip)(written.bytes)));
  }

  /** Reads the names of script and styles again now and then, because `npm start` may build them while the node runs. */
  async #assetTags(): Promise<string> {
    if (this.#assets.tags === "" || this.#assets.untilMs < performance.now()) {
      this.#assets = { tags: await assetTags("site"), untilMs: performance.now() + ASSETS_FRESH_MS };
    }
    return this.#assets.tags;
  }

  #policy(): string {
    const { frames } = this.venue;
    return [
      "default-src 'none'",
      "script-src 'self'",
      "style-src 'self' 'unsafe-inline'", // Seats have their places on the plan as styles.
      "img-src 'self' data:",
      "connect-src 'self'",
      "base-uri 'none'",
      "form-action 'self'",
      `frame-ancestors ${frames.length === 0 ? "'none'" : frames.join(" ")}`,
    ].join("; ");
  }
}

/** A request whose address cannot be decoded has no query. */
const languageIn = ({ query }: FastifyRequest): string =>
  (query as Partial<Record<string, string>> | null | undefined)?.["language"] ?? "";
