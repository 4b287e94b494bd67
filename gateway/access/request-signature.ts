import { createHmac, timingSafeEqual } from "node:crypto";
import type { IncomingHttpHeaders } from "node:http";

/** Headers of a signed request. They have names of their own, because `fetch` drops `Authorization` on a redirect. */
export const KEY_HEADER = "x-lockstep-key";
export const TIMESTAMP_HEADER = "x-lockstep-timestamp";
export const SIGNATURE_HEADER = "x-lockstep-signature";

/** Parts of a request that the signature covers, byte for byte as received. */
export interface SignedParts {
  readonly method: string;
  /** Path with its query string, such as `/v1/exchange/book?marketId=1`. */
  readonly path: string;
  /** Idempotency key. It is signed, because with another one a copy of the request would be another command. */
  readonly idempotencyKey?: string;
  readonly body?: Uint8Array | string | undefined;
}

/**
 * Signs a request: HMAC-SHA256 in hexadecimal over `timestamp LF method LF path-with-query LF idempotency-key LF body`,
 * byte for byte as sent.
 *
 * @param timestamp milliseconds since 1970, in decimal
 */
export function signRequest(
  secret: Uint8Array,
  timestamp: string,
  { method, path, idempotencyKey = "", body = "" }: SignedParts,
): string {
  const head = `${timestamp}\n${method}\n${path}\n${idempotencyKey}\n`;
  return createHmac("sha256", secret).update(head).update(body).digest("hex");
}

/** Returns the text that the signature of a request covers. */
export function signedText(
  timestamp: string,
  { method, path, idempotencyKey = "", body = "" }: SignedParts,
): Uint8Array {
  const head = Buffer.from(`${timestamp}\n${method}\n${path}\n${idempotencyKey}\n`);
  return Buffer.concat([head, typeof body === "string" ? Buffer.from(body) : body]);
}

/** Compares two texts in the same time, wherever they differ. */
export function equalInConstantTime(given: string, expected: string): boolean {
  const a = Buffer.from(given);
  const b = Buffer.from(expected);
  // The lengths are no secret: an expected signature is always 64 digits.
  return a.byteLength === b.byteLength && timingSafeEqual(a, b);
}

/** Returns true if a request names a key, as opposed to a cookie or nothing. */
export function hasKeyHeader(headers: IncomingHttpHeaders): boolean {
  return headers[KEY_HEADER] !== undefined || headers.authorization !== undefined;
}
