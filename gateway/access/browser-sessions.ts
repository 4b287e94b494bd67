import { randomBytes, randomUUID } from "node:crypto";
import { Role } from "@lockstep/domain/contract/context";
import type { FastifyReply, FastifyRequest } from "fastify";
import type { Caller } from "../cluster-port.ts";
import { Problem, RejectedError } from "../problem.ts";
import type { GatewayCluster } from "../requests/gateway-cluster.ts";
import { retryDuringElection } from "../requests/election-retry.ts";
import type { SecretBox } from "./secret-box.ts";
import { SessionCookie } from "./session-cookie.ts";

/** Property that a user has proven, in the words of the access contract. */
export interface Identity {
  readonly kind: "mail" | "passkey" | "provider";
  readonly identity: string;
}

/** Session of a browser, with the present roles of its user. */
export interface BrowserSession extends Identity {
  /** 0 for an identity without a principal, such as a guest's mail address. */
  readonly principalId: number;
  readonly roles: readonly string[];
  readonly name: string;
  /** Microseconds since 1970. */
  readonly endsAt: number;
  /** Absent for a session that began before version 5. */
  readonly beganAtUs?: number;
}

export type SignInListener = (session: BrowserSession, request: FastifyRequest) => Promise<void>;

/** Time for which a sign-in confirms what a stolen session must not do. */
const FRESH_MS = 300_000;

/** More random bytes than the name of an API key has room for, so that no key can have a session's name. */
const NAME_BYTES = 32;
/** Longest lifetime that browsers allow a cookie. */
const COOKIE_S = 400 * 86_400;
/** Caller for requests in the gateway's own name: no user has principal 0. */
export const GATEWAY: Caller = { principalId: 0, roles: Role.Gateway };

/** Makes the name of a session. A proof of a sign-in has it from the start, and so begins one session. */
export function newSessionId(): string {
  return `session-${randomBytes(NAME_BYTES).toString("base64url")}`;
}

export function isSessionId(keyId: string): boolean {
  return /^session-[\w-]{43}$/.test(keyId);
}

/**
 * Secret with which a page signs requests of its session, as with an API key. So it can continue at another node, whose
 * address gets no cookie from the browser.
 */
export function sessionSecret(secretBox: SecretBox, sessionId: string): string {
  return Buffer.from(secretBox.derive(`secret of ${sessionId}`)).toString("hex");
}

/**
 * Sessions of signed-in users. The log has them, so that every node knows them, and a session that was ended
 * is over everywhere. The browser keeps the name in a signed cookie.
 */
export class BrowserSessions {
  readonly #cluster: GatewayCluster;
  readonly #secretBox: SecretBox;
  readonly #cookie: SessionCookie;
  readonly #listeners: SignInListener[] = [];

  constructor(cluster: GatewayCluster, secretBox: SecretBox) {
    this.#cluster = cluster;
    this.#secretBox = secretBox;
    const secret = secretBox.derive("browser sessions");
    this.#cookie = new SessionCookie({ name: "session", secret, lifetimeS: COOKIE_S });
  }

  /** Returns the name of a browser's session, which may have ended. */
  idOf(request: Pick<FastifyRequest, "headers">): string | undefined {
    return this.#cookie.read(request);
  }

  secretOf(sessionId: string): string {
    return sessionSecret(this.#secretBox, sessionId);
  }

  /** Returns the session of a browser; undefined if its user is not signed in. */
  async find(request: Pick<FastifyRequest, "headers">): Promise<BrowserSession | undefined> {
    const sessionId = this.idOf(request);
    if (sessionId === undefined) return undefined;
    return known(async () => {
      const { body } = await retryDuringElection(() =>
        this.#cluster.query(GATEWAY, "access.browser-session", { sessionId }),
      );
      return body as unknown as BrowserSession;
    });
  }

  /** @throws Problem SIGN_IN_AGAIN unless the sign-in of this session is recent */
  async checkFresh(sessionId: string, nowMs: number): Promise<void> {
    const found = await known(() =>
      retryDuringElection(() => this.#cluster.query(GATEWAY, "access.browser-session", { sessionId })),
    );
    const { beganAtUs = 0 } = (found?.body ?? {}) as Partial<BrowserSession>;
    if (nowMs - beganAtUs / 1_000 > FRESH_MS) {
      throw new Problem("SIGN_IN_AGAIN", "Sign in again to confirm this.");
    }
  }

  /** Adds a step to each sign-in. If it throws, the browser gets no session. */
  onSignIn(listener: SignInListener): void {
    this.#listeners.push(listener);
  }

  /**
   * Begins a session after a proof, and ends the browser's former one.
   *
   * @param sessionId name that `newSessionId` gave to the proof
   * @throws RejectedError PROOF_USED
   */
  async begin(
    request: FastifyRequest,
    reply: FastifyReply,
    { sessionId, kind, identity }: Identity & { readonly sessionId: string },
    lifetimeS: number,
  ): Promise<BrowserSession> {
    const fields = { sessionId, kind, identity, lifetimeS };
    const session = (await this.#send("access.begin-browser-session", fields)) as BrowserSession;
    for (const listener of this.#listeners) await listener(session, request);
    await this.#end(this.idOf(request), false);
    this.#cookie.write(request, reply, sessionId, lifetimeS);
    return session;
  }

  /** Signs the user out: in this browser, or everywhere. */
  async end(request: FastifyRequest, reply: FastifyReply, isEverywhere: boolean): Promise<void> {
    await this.#end(this.idOf(request), isEverywhere);
    this.#cookie.remove(request, reply);
  }

  async #end(sessionId: string | undefined, isEverywhere: boolean): Promise<void> {
    if (sessionId === undefined) return;
    await known(() => this.#send("access.end-browser-session", { sessionId, isEverywhere }));
  }

  async #send(command: string, fields: object): Promise<object> {
    const idempotencyKey = randomUUID();
    const { body } = await retryDuringElection(() =>
      this.#cluster.send(GATEWAY, command, fields, idempotencyKey),
    );
    return body;
  }
}

async function known<Answer>(ask: () => Promise<Answer>): Promise<Answer | undefined> {
  try {
    return await ask();
  } catch (error) {
    if (error instanceof RejectedError && error.code === "UNKNOWN_BROWSER_SESSION") return undefined;
    throw error;
  }
}
