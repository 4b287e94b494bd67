import { parseJson } from "@lockstep/domain/contract/wire/json/parse-json";
import { defaultLimits } from "@lockstep/gateway/limits";
import { BinanceError } from "../requests/binance-error.ts";
import { toBinanceError } from "../requests/to-binance-error.ts";
import type { MarketStreams, StreamReader } from "./market-streams.ts";

export interface StreamSessionOptions {
  readonly streams: MarketStreams;
  readonly send: (text: string) => void;
  /** Ends the connection, so that the client connects again. */
  readonly restart?: (reason: string) => void;
  readonly logger: { warn(details: object, message: string): void };
  /** True if each message names its stream: `{"stream": …, "data": …}`. */
  readonly isCombined: boolean;
  readonly streamsMax?: number;
}

/** A client needs no key, and can send faster than symbols are looked up. */
const WAITING_LENGTH_MAX = 262_144;
/** What a short request counts for. There is room for one for each stream. */
const REQUEST_LENGTH_MIN = 128;

/** A connection for market data: it reads streams by name, and accepts requests to add and remove some. */
export class StreamSession implements StreamReader {
  readonly #options: StreamSessionOptions;
  readonly #names = new Set<string>();
  #isCombined: boolean;
  #isClosed = false;
  /** Requests are answered in order, and a stream sends nothing before the answer to its request. */
  #turn: Promise<void> = Promise.resolve();
  /** Characters of the requests that wait for their turn. */
  #waitingLength = 0;
  readonly #unanswered = new Map<string, string[]>();

  constructor(options: StreamSessionOptions) {
    this.#options = options;
    this.#isCombined = options.isCombined;
  }

  /** @param names from the address of the connection */
  open(names: readonly string[]): void {
    if (names.length > 0) this.#enqueue(() => this.#subscribe(names));
  }

  onMessage(text: string): void {
    if (this.#waitingLength > WAITING_LENGTH_MAX) {
      const error = { code: -1003, msg: "This connection has too many requests in flight." };
      return this.#options.send(JSON.stringify({ error, id: null }));
    }
    const length = Math.max(text.length, REQUEST_LENGTH_MIN);
    this.#waitingLength += length;
    this.#enqueue(async () => {
      this.#waitingLength -= length;
      let id: unknown = null;
      try {
        const request = readRequest(text);
        id = request.id ?? null;
        const result = await this.#answer(request);
        this.#options.send(JSON.stringify({ result, id }));
      } catch (error) {
        const { code, message: msg } = toBinanceError(error, this.#options.logger);
        this.#options.send(JSON.stringify({ error: { code, msg }, id }));
      }
    });
  }

  onData(stream: string, data: string): void {
    const waiting = this.#unanswered.get(stream);
    if (waiting !== undefined) waiting.push(data);
    else this.#options.send(this.#isCombined ? `{"stream":"${stream}","data":${data}}` : data);
  }

  /** By Binance's rules, a client would drop the new market's updates as old, and keep an empty book for good. */
  onRelisted(stream: string): void {
    this.#options.restart?.(`${stream}: the symbol was listed again`);
  }

  onShutdown(): void {
    const event = JSON.stringify({ e: "serverShutdown", E: Date.now() });
    this.onData("!serverShutdown", event);
  }

  onClose(): void {
    this.#isClosed = true;
    for (const name of this.#names) this.#options.streams.unsubscribe(name, this);
    this.#names.clear();
  }

  #enqueue(step: () => Promise<unknown>): void {
    this.#turn = this.#turn.then(step).then(
      () => undefined,
      (error: unknown) => {
        const { code, message: msg } = toBinanceError(error, this.#options.logger);
        this.#options.send(JSON.stringify({ error: { code, msg }, id: null }));
      },
    );
    this.#turn = this.#turn.then(() => this.#sendWaiting());
  }

  #sendWaiting(): void {
    for (const [name, waiting] of this.#unanswered) {
      this.#unanswered.delete(name);
      for (const data of waiting) this.onData(name, data);
    }
  }

  async #answer({ method, params }: StreamRequest): Promise<unknown> {
    switch (method) {
      case "SUBSCRIBE":
        await this.#subscribe(namesIn(params));
        return null;
      case "UNSUBSCRIBE":
        for (const name of namesIn(params)) {
          this.#options.streams.unsubscribe(name, this);
          this.#names.delete(name);
        }
        return null;
      case "LIST_SUBSCRIPTIONS":
        return [...this.#names];
      case "SET_PROPERTY":
        return this.#setProperty(params);
      case "GET_PROPERTY":
        return this.#isCombined;
      default:
        throw new BinanceError(2, "Invalid request: unknown method");
    }
  }

  async #subscribe(names: readonly string[]): Promise<void> {
    const { streamsMax = defaultLimits.clientStreamsMax } = this.#options;
    if (this.#names.size + names.length > streamsMax) {
      throw new BinanceError(2, `Invalid request: a connection has at most ${streamsMax} streams`);
    }
    let refusal: unknown;
    for (const name of names) {
      if (this.#names.has(name)) continue;
      this.#unanswered.set(name, []);
      try {
        await this.#options.streams.subscribe(name, this);
        this.#names.add(name);
      } catch (error) {
        this.#unanswered.delete(name);
        refusal ??= error; // The other streams are opened all the same.
      }
    }
    if (this.#isClosed) this.onClose(); // The connection was closed during the look-up of a name.
    if (refusal !== undefined) throw refusal;
  }

  #setProperty(params: unknown): null {
    const [name, value] = Array.isArray(params) ? (params as unknown[]) : [];
    if (name !== "combined") throw new BinanceError(0, "Unknown property");
    if (typeof value !== "boolean") throw new BinanceError(1, "Invalid value type: expected Boolean");
    this.#isCombined = value;
    return null;
  }
}

interface StreamRequest {
  readonly method: unknown;
  readonly params: unknown;
  readonly id: unknown;
}

function readRequest(text: string): StreamRequest {
  try {
    const request = parseJson(text);
    if (typeof request === "object" && request !== null) return request as StreamRequest;
  } catch (error) {
    throw new BinanceError(3, `Invalid JSON: ${(error as Error).message}`);
  }
  throw new BinanceError(2, "Invalid request: an object is expected");
}

function namesIn(params: unknown): readonly string[] {
  if (Array.isArray(params) && params.every((name) => typeof name === "string")) return params;
  throw new BinanceError(2, "Invalid request: params must be a list of stream names");
}
