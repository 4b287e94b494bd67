import type { Authenticator, Principal } from "../access/authenticator.ts";
import type { KeyWatch } from "../access/key-watches.ts";
import type { FastifyRequest } from "fastify";
import type { Catalog } from "../catalog.ts";
import type { Feed } from "../feed/feed.ts";
import type { FieldForms } from "../http/field-forms.ts";
import type { GatewayCluster } from "../requests/gateway-cluster.ts";
import type { GatewayLimits } from "../limits.ts";
import { Problem } from "../problem.ts";
import type { Requests } from "../requests/requests.ts";
import { type SessionSocket, CloseCode } from "./client-socket.ts";
import { CommandSequences } from "./command-sequences.ts";
import { InFlightCount } from "./in-flight-count.ts";
import { checkMembers } from "./json-message.ts";
import { LastCommands } from "./last-commands.ts";

/** Objects that all WebSockets of a gateway share. */
export interface WebSocketServices {
  readonly authenticator: Authenticator;
  readonly catalog: Catalog;
  readonly forms?: FieldForms | undefined;
  readonly feed?: Feed | undefined;
  readonly cluster: Pick<GatewayCluster, "logsOf" | "port" | "rejectionTexts">;
  readonly limits: GatewayLimits;
  readonly requests: Requests;
  readonly monotonicNow: () => number;
  readonly logger: { warn(details: object, message: string): void };
}

/** WebSocket in one of the two protocols, as the server drives it. */
export interface WebSocketSession {
  onMessage(data: Buffer, isBinary: boolean): void;
  /** Sends a heartbeat. Called once a second. */
  heartbeat(position: number, timeUs: number, leaderId: number): void;
  /** Sends the messages that waited for a slow reader. Called several times a second. */
  flush(nowMs: number): void;
  /** Announces that the gateway shuts down. */
  shutDown(): void;
  onClose(): void;
  /** Number of requests without an answer. */
  readonly inFlight: number;
}

/** Parts of a session that both protocols have. */
export abstract class ClientSession {
  protected readonly inFlightCount: InFlightCount;
  protected readonly lastCommands: LastCommands;
  readonly sequences: CommandSequences;

  constructor(
    protected readonly services: WebSocketServices,
    protected readonly socket: SessionSocket,
    protected readonly login: WebSocketPrincipal,
  ) {
    this.inFlightCount = new InFlightCount(services.limits);
    this.lastCommands = new LastCommands(services);
    this.sequences = new CommandSequences(services.cluster.port);
  }

  get inFlight(): number {
    return this.inFlightCount.count;
  }

  onClose(): void {
    this.socket.closed();
    this.login.close();
    this.lastCommands.send();
  }

  /** @throws Problem if a message is too large to be read */
  protected checkSize({ byteLength }: Buffer): void {
    const { frameBytesMax, anonymousFrameBytesMax } = this.services.limits;
    if (byteLength > frameBytesMax) throw tooLarge(byteLength, frameBytesMax);
    if (byteLength > anonymousFrameBytesMax && !this.login.isLoggedIn) {
      throw tooLarge(byteLength, anonymousFrameBytesMax, " before the login");
    }
  }
}

/** Login of a WebSocket: the same values as in the headers of a signed `GET` of its path, with an empty body. */
export interface Login {
  readonly key: string;
  readonly timestamp?: string;
  readonly signature?: string;
}

/**
 * Principal of a WebSocket, as long as its key is valid: known at the upgrade by its headers, or after a login message.
 */
export class WebSocketPrincipal {
  readonly #authenticator: Authenticator;
  readonly #path: string;
  readonly #request: Pick<FastifyRequest, "ip" | "raw">;
  readonly #admit: (principalId: number) => void;
  readonly #socket: SessionSocket;
  readonly #timeout: NodeJS.Timeout | undefined;
  #principal: Principal | undefined;
  #watch: KeyWatch | undefined;

  /** @param admit throws a Problem if the principal that logs in may not have another WebSocket */
  constructor(
    services: WebSocketServices,
    socket: SessionSocket,
    { url, ip, raw, principal }: Pick<FastifyRequest, "url" | "ip" | "raw" | "principal">,
    admit: (principalId: number) => void = () => {},
  ) {
    this.#authenticator = services.authenticator;
    this.#path = url.split("?", 1)[0];
    this.#request = { ip, raw };
    this.#admit = admit;
    this.#socket = socket;
    if (principal !== undefined) {
      this.#become(principal);
      return;
    }
    this.#timeout = setTimeout(
      () => socket.close(CloseCode.Unauthenticated, "UNAUTHENTICATED"),
      services.limits.loginTimeoutMs,
    );
    this.#timeout.unref();
  }

  get isLoggedIn(): boolean {
    return this.#principal !== undefined;
  }

  /** @throws Problem before the login */
  get principal(): Principal {
    if (this.#principal === undefined) {
      throw new Problem(
        "UNAUTHENTICATED",
        "Send a login message first, or the key in the upgrade's headers.",
      );
    }
    return this.#principal;
  }

  /**
   * @throws Problem also for another key than before: subscriptions of the first one would continue when that is
   *   revoked
   */
  async logIn(login: unknown): Promise<Principal> {
    const { key, timestamp, signature } = checkLogin(login);
    const parts = { method: "GET", path: this.#path };
    // Accepted once, like a write: a copy would open a session that lasts.
    const checked = this.#authenticator.check({ keyId: key, timestamp, signature }, parts, true);
    // A large message behind the login must not meet the limit of an anonymous client.
    const resume = this.#principal === undefined ? this.#socket.holdInput?.() : undefined;
    let principal: Principal;
    try {
      principal = await checked;
    } finally {
      resume?.(); // Bytes arrive in a later tick.
    }
    this.#authenticator.checkClient(principal, this.#request);
    const { keyId, principalId } = this.#principal ?? principal;
    if (keyId !== principal.keyId || principalId !== principal.principalId) {
      throw new Problem("FORBIDDEN", "This connection belongs to another key; open a new one for this key.");
    }
    this.#admit(principal.principalId);
    // A second login changes nothing: subscriptions keep the rights of the first one, so its watch must go on.
    if (this.#principal === undefined) this.#become(principal);
    clearTimeout(this.#timeout);
    return principal;
  }

  /** Lets the connection stay without a key, because it reads a public channel. */
  waiveLogin(): void {
    clearTimeout(this.#timeout);
  }

  /** True while the key may have lost rights. */
  get isInDoubt(): boolean {
    return this.#watch?.isInDoubt === true;
  }

  close(): void {
    clearTimeout(this.#timeout);
    this.#watch?.close();
  }

  /** A client whose key is gone, or has other rights now, has to connect again. */
  #become(principal: Principal): void {
    this.#principal = principal;
    if (this.#socket.isClosed) return;
    this.#watch = this.#authenticator.watch(principal, () =>
      this.#socket.close(CloseCode.Unauthenticated, "KEY_CHANGED"),
    );
  }
}

/** Converts the address of a gateway, `http://host:port`, to that of its WebSocket. */
export function webSocketUrl(gatewayUrl: string): string {
  return `${gatewayUrl.replace(/^http/, "ws").replace(/\/$/, "")}/v1/ws`;
}

export function tooLarge(bytes: number, bytesMax: number, when = ""): Problem {
  return new Problem(
    "BODY_TOO_LARGE",
    `The frame has ${bytes} bytes; it takes at most ${bytesMax}${when}. Nothing was applied.`,
  );
}

function checkLogin(login: unknown): Login {
  if (typeof login === "object" && login !== null && "key" in login && typeof login.key === "string") {
    checkMembers(login, ["key", "timestamp", "signature"]);
    return login as Login;
  }
  throw new Problem("UNAUTHENTICATED", "A login takes {key, timestamp, signature}, all of them strings.");
}
