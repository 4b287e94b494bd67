import type { Principal } from "@lockstep/gateway/access/authenticator";
import { signatureId } from "@lockstep/gateway/access/public-keys";
import type { SignatureKey } from "@lockstep/gateway/requests/idempotency";
import { BinanceError } from "./binance-error.ts";
import type { Exchange } from "../exchange.ts";
import type { Parameters } from "./parameters.ts";

/** Signature of a write, with the end of its window in milliseconds since 1970. */
export interface WriteSignature {
  readonly text: string;
  readonly validUntilMs: number;
}

/** A request by HTTP or WebSocket whose signature was verified. */
export class BinanceRequest {
  readonly exchange: Exchange;
  readonly parameters: Parameters;
  readonly #principal: Principal | undefined;
  readonly #signature: WriteSignature | undefined;

  /** @param signature undefined for an unsigned request: with a development key, or for market data */
  constructor(exchange: Exchange, parameters: Parameters, principal?: Principal, signature?: WriteSignature) {
    this.exchange = exchange;
    this.parameters = parameters;
    this.#principal = principal;
    this.#signature = signature;
  }

  get caller(): Principal {
    if (this.#principal === undefined) throw new BinanceError(-2014, "API-key format invalid.", 401);
    return this.#principal;
  }

  accountId(): Promise<number> {
    return this.exchange.accountOf(this.caller);
  }

  /**
   * Derives an idempotency key from the signature, so that no node applies a copy of the request.
   * @param step distinguishes the commands of a request that sends several
   */
  idempotencyKey(step = ""): SignatureKey | undefined {
    if (this.#signature === undefined) return undefined;
    const { text, validUntilMs } = this.#signature;
    return { key: `signature:${signatureId(text)}${step}`, validMs: validUntilMs - this.exchange.nowMs() };
  }
}

/** An operation of the API, available by HTTP and by WebSocket. */
export interface Endpoint {
  readonly method: "GET" | "POST" | "PUT" | "DELETE";
  /** Path below `/api/v3/`: `order/test`. */
  readonly path: string;
  /** Name in the WebSocket API: `order.test`. */
  readonly webSocketMethod?: string;
  /** Market data is public; `read` and `write` need a signature, and the signature of a write is accepted once. */
  readonly access: "public" | "read" | "write";
  readonly answer: (request: BinanceRequest) => Promise<unknown>;
}
