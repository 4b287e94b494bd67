import type { TextProof } from "@lockstep/gateway/access/authenticator";
import { BinanceError } from "./binance-error.ts";
import type { WriteSignature } from "./binance-request.ts";
import { readForm } from "./parameters.ts";

const RECV_WINDOW_MS = 5_000;
const RECV_WINDOW_MS_MAX = 60_000;

/** Parameters of an HTTP request, from its query string and its body, with the proof of its key. */
export class SignedForm {
  /** Parameters without those of the proof. */
  readonly values: ReadonlyMap<string, string>;
  readonly signature: string | undefined;
  /** Texts as the client sent them. */
  readonly #texts: readonly [query: string, body: string];
  readonly #timestamp: string | undefined;
  readonly #recvWindow: string | undefined;

  /** @param query as the client sent it, without the question mark */
  constructor(query: string, body: string) {
    const values = readForm(body);
    if (query !== "") for (const [name, value] of readForm(query)) values.set(name, value);
    this.#texts = [query, body];
    this.signature = take(values, "signature")?.replaceAll(" ", "+"); // Base64 that the client did not encode for the URL.
    this.#timestamp = take(values, "timestamp");
    this.#recvWindow = take(values, "recvWindow");
    this.values = values;
  }

  get writeSignature(): WriteSignature | undefined {
    return writeSignatureOf(this.signature, this.#timestamp, this.#recvWindow);
  }

  /** @param keyId value of the header `X-MBX-APIKEY` */
  proof(keyId: unknown): TextProof {
    if (typeof keyId !== "string" || keyId === "") {
      throw new BinanceError(-2014, "API-key format invalid.", 401);
    }
    const { signature } = this;
    const windowMs = readWindow(this.#recvWindow);
    // The signature covers both texts, joined, without the signature itself.
    const texts = [this.#texts.map(withoutSignature).join("")];
    return { keyId, signature, timestamp: inMilliseconds(this.#timestamp), texts, windowMs };
  }
}

/** Joins the parameters of a signature that was verified. */
export function writeSignatureOf(
  text: string | undefined,
  timestamp: string | undefined,
  recvWindow: string | undefined,
): WriteSignature | undefined {
  if (text === undefined) return undefined;
  return { text, validUntilMs: Number(inMilliseconds(timestamp)) + readWindow(recvWindow) };
}

/** Converts a timestamp that may be in microseconds. */
export function inMilliseconds(timestamp: string | undefined): string | undefined {
  return timestamp?.replace(/^(\d{13})\d{3}$/, "$1");
}

/** Reads the greatest age of a request in milliseconds; Binance accepts fractions. */
export function readWindow(text: string | undefined): number {
  const windowMs = text === undefined ? RECV_WINDOW_MS : Number(text);
  if (windowMs > 0 && windowMs <= RECV_WINDOW_MS_MAX) return windowMs;
  throw new BinanceError(-1131, "recvWindow must be less than 60000.");
}

function withoutSignature(text: string): string {
  if (!text.includes("signature=")) return text;
  return text.replace(/(^|&)signature=[^&]*(&|$)/, (_all, before: string, after: string) =>
    before === "" ? "" : after,
  );
}

function take(values: Map<string, string>, name: string): string | undefined {
  const value = values.get(name);
  values.delete(name);
  return value;
}
