import { parseJson } from "@lockstep/domain/contract/wire/json/parse-json";
import {
  type Authenticator,
  DEVELOPMENT_KEY_ID,
  type Principal,
} from "@lockstep/gateway/access/authenticator";
import type { KeyWatch } from "@lockstep/gateway/access/key-watches";
import type { FastifyRequest } from "fastify";
import { BinanceError } from "../requests/binance-error.ts";
import { BinanceRequest, type Endpoint } from "../requests/binance-request.ts";
import { spotEndpoints } from "../endpoints.ts";
import type { Exchange } from "../exchange.ts";
import { Parameters } from "../requests/parameters.ts";
import { toBinanceError } from "../requests/to-binance-error.ts";
import { type RateLimit, weightLimitOf } from "../requests/usage.ts";
import { SignedParameters } from "./signed-parameters.ts";
import { UserStream } from "./user-stream.ts";

export interface ApiSessionOptions {
  readonly exchange: Exchange;
  readonly authenticator: Authenticator;
  readonly send: (message: object) => void;
  readonly logger: { warn(details: object, message: string): void };
  /** Client of the WebSocket, from which a key may not be accepted. */
  readonly client: Pick<FastifyRequest, "ip" | "raw">;
  /** Default of the request's parameter: answers include the used part of the limits. */
  readonly returnRateLimits: boolean;
  /** Called for each request that has proven its key. */
  readonly onAuthenticated?: (principalId: number) => void;
}

interface OpenUserStream {
  /** True if the stream ends with `session.logout`. */
  readonly isOfSession: boolean;
  readonly stream: UserStream;
}

/** A connection to the WebSocket API: the same requests as by HTTP, and streams of an account's events. */
export class ApiSession {
  readonly #options: ApiSessionOptions;
  readonly #userStreams = new Map<number, OpenUserStream>();
  /** Set after `session.logon`: requests then need no signature. */
  #principal: Principal | undefined;
  #watch: KeyWatch | undefined;
  #authorizedSince: number | null = null;
  readonly #connectedSince: number;
  #lastSubscriptionId = -1;
  #inFlight = 0;
  #isClosed = false;

  constructor(options: ApiSessionOptions) {
    this.#options = options;
    this.#connectedSince = Math.floor(options.exchange.nowMs());
  }

  onMessage(text: string): void {
    void this.#answer(text);
  }

  onShutdown(): void {
    const event = { e: "serverShutdown", E: Math.floor(this.#options.exchange.nowMs()) };
    this.#options.send({ event });
  }

  onClose(): void {
    this.#isClosed = true;
    for (const { stream } of this.#userStreams.values()) stream.close();
    this.#userStreams.clear();
    this.#watch?.close();
  }

  async #answer(text: string): Promise<void> {
    const { exchange, send, logger } = this.#options;
    let id: unknown = null;
    let limits: object = {};
    this.#inFlight++;
    try {
      const request = readRequest(text);
      id = request.id ?? null;
      const parameters = new SignedParameters(request.params);
      limits = this.#limitsOf(parameters);
      if (this.#inFlight > exchange.cluster.limits.clientRequestsInFlightMax) {
        throw new BinanceError(-1003, "This connection has too many requests in flight.", 429);
      }
      const result = await this.#perform(request.method, parameters);
      if (!this.#isClosed) send({ id, status: 200, result, ...limits });
    } catch (error) {
      const refusal = toBinanceError(error, logger);
      const { status } = refusal;
      if (!this.#isClosed) send({ id, status, error: this.#refusalBody(refusal), ...limits });
    } finally {
      this.#inFlight--;
    }
  }

  /** Counts a request. @returns the answer's member with the limits, if it is wanted */
  #limitsOf(parameters: SignedParameters): { readonly rateLimits?: readonly RateLimit[] } {
    const { exchange, client, returnRateLimits } = this.#options;
    const count = exchange.usage.addRequest(this.#principal?.keyId ?? client.ip);
    if (!(parameters.returnRateLimits ?? returnRateLimits)) return {};
    return { rateLimits: [{ ...weightLimitOf(exchange), count }] };
  }

  /** Formats a refusal. One that came too soon gets the time at which a retry may succeed. */
  #refusalBody(refusal: BinanceError): object {
    if (refusal.status !== 429) return refusal.body();
    const serverTime = Math.floor(this.#options.exchange.nowMs());
    const retryAfter = refusal.retryAtMs ?? serverTime + 1_000;
    return { ...refusal.body(), data: { serverTime, retryAfter } };
  }

  async #perform(versionedMethod: unknown, parameters: SignedParameters): Promise<unknown> {
    const method = typeof versionedMethod === "string" ? versionedMethod.replace(/^v3\//, "") : "";
    switch (method) {
      case "session.logon":
        this.#logOn(await this.#check(parameters, true));
        return this.#status();
      case "session.status":
        return this.#status();
      case "session.logout":
        this.#logOut();
        return this.#status();
      case "userDataStream.subscribe":
      case "userDataStream.subscribe.signature":
        return this.#subscribe(await this.#principalOf(parameters, true), !parameters.hasKey);
      case "userDataStream.unsubscribe":
        return this.#unsubscribe(new Parameters(parameters.values).whole("subscriptionId"));
      case "session.subscriptions":
        return [...this.#userStreams.keys()].map((subscriptionId) => ({ subscriptionId }));
    }
    const endpoint = ENDPOINTS.get(method);
    if (endpoint === undefined) throw new BinanceError(-1020, "This operation is not supported.", 404);
    return this.#ask(endpoint, parameters);
  }

  async #ask({ method, access, answer }: Endpoint, parameters: SignedParameters): Promise<unknown> {
    const isWrite = access === "write";
    const principal = access === "public" ? undefined : await this.#principalOf(parameters, isWrite);
    const isSigned = isWrite && parameters.hasKey && principal?.keyId !== DEVELOPMENT_KEY_ID;
    const signature = isSigned ? parameters.writeSignature : undefined;
    const { exchange } = this.#options;
    const request = new BinanceRequest(exchange, new Parameters(parameters.values), principal, signature);
    const body = await answer(request);
    if (isWrite && method === "POST") exchange.usage.addOrder(principal?.keyId ?? "");
    return body;
  }

  /** Returns the principal of the request's key, or of the session. */
  async #principalOf(parameters: SignedParameters, isWrite: boolean): Promise<Principal> {
    if (this.#watch?.isInDoubt === true) await this.#watch.settled();
    if (this.#principal === undefined || parameters.hasKey) return this.#check(parameters, isWrite);
    if (isWrite && this.#principal.keyId !== DEVELOPMENT_KEY_ID) {
      parameters.checkWindow(this.#options.exchange.nowMs());
    }
    return this.#principal;
  }

  async #check(parameters: SignedParameters, isWrite: boolean): Promise<Principal> {
    const principal = await this.#options.authenticator.checkText(parameters.proof(), isWrite);
    this.#options.authenticator.checkClient(principal, this.#options.client);
    this.#options.onAuthenticated?.(principal.principalId);
    return principal;
  }

  #status(): object {
    return {
      apiKey: this.#principal?.keyId ?? null,
      authorizedSince: this.#authorizedSince,
      connectedSince: this.#connectedSince,
      returnRateLimits: this.#options.returnRateLimits,
      serverTime: Math.floor(this.#options.exchange.nowMs()),
      userDataStream: this.#userStreams.size > 0,
    };
  }

  #logOn(principal: Principal): void {
    if (this.#isClosed) return;
    const { authenticator, exchange } = this.#options;
    this.#watch?.close();
    this.#watch = authenticator.watch(principal, () => this.#logOut());
    this.#principal = principal;
    this.#authorizedSince = Math.floor(exchange.nowMs());
  }

  #logOut(): void {
    this.#watch?.close();
    this.#principal = undefined;
    this.#authorizedSince = null;
    for (const [subscriptionId, { isOfSession }] of this.#userStreams) {
      if (isOfSession) this.#terminate(subscriptionId);
    }
  }

  async #subscribe(principal: Principal, isOfSession: boolean): Promise<object> {
    const { exchange, authenticator, send, logger } = this.#options;
    const accountId = await exchange.accountOf(principal);
    const { cluster } = exchange;
    const orders = cluster.catalog.channel("exchange.orders")!;
    if (cluster.logsOf(orders, String(accountId)).length > 1) {
      throw new BinanceError(-1020, "This operation is not supported where the exchange is partitioned.");
    }
    const subscriptionId = ++this.#lastSubscriptionId;
    const stream = new UserStream({
      exchange,
      authenticator,
      principal,
      accountId,
      logger,
      send: (event) => send({ subscriptionId, event }),
      onEnd: () => this.#terminate(subscriptionId),
    });
    this.#userStreams.set(subscriptionId, { isOfSession, stream });
    try {
      await stream.ready;
    } catch (error) {
      this.#userStreams.delete(subscriptionId);
      stream.close();
      throw error;
    }
    if (this.#isClosed) stream.close();
    return { subscriptionId };
  }

  /** @param subscriptionId undefined for all */
  #unsubscribe(subscriptionId: number | undefined): object {
    for (const id of subscriptionId === undefined ? [...this.#userStreams.keys()] : [subscriptionId]) {
      this.#terminate(id);
    }
    return {};
  }

  #terminate(subscriptionId: number): void {
    const open = this.#userStreams.get(subscriptionId);
    if (open === undefined) return;
    open.stream.close();
    this.#userStreams.delete(subscriptionId);
    const event = { e: "eventStreamTerminated", E: Math.floor(this.#options.exchange.nowMs()) };
    this.#options.send({ subscriptionId, event });
  }
}

const ENDPOINTS: ReadonlyMap<string, Endpoint> = new Map(
  spotEndpoints.flatMap((endpoint) =>
    endpoint.webSocketMethod === undefined ? [] : [[endpoint.webSocketMethod, endpoint] as const],
  ),
);

interface ApiRequest {
  readonly id: unknown;
  readonly method: unknown;
  readonly params: unknown;
}

function readRequest(text: string): ApiRequest {
  try {
    const request = parseJson(text);
    if (typeof request === "object" && request !== null) return request as ApiRequest;
  } catch {
    // The error below refuses it.
  }
  throw new BinanceError(-1135, "Invalid JSON: a request is an object with id, method and params.");
}
