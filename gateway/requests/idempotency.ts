import { hash } from "node:crypto";
import { Problem } from "../problem.ts";
import type { ChainedSequence } from "./command-chain.ts";

/** Identity by which a command is applied once: a client's idempotency key, a signature, or a place in a session. */
export type CommandIdentity = string | SignatureKey | ChainedSequence;

/** Notes a command that the gateway turns away for now, so that those after it wait for its retry. */
export function holdPlace(identity: CommandIdentity | undefined): void {
  if (typeof identity === "object" && "sessionHash" in identity) identity.chain?.add(identity.number);
}

/** Signature of a request as its idempotency key. */
export interface SignatureKey {
  readonly key: string;
  /** Time for which gateways still accept the signature. */
  readonly validMs: number;
}

/** Hashes by which the cluster answers a command once: 16 bytes each. */
export interface IdempotencyHashes {
  readonly keyHash: Uint8Array;
  readonly contentHash: Uint8Array;
}

/**
 * Hashes key and content to the first 128 bits of a SHA-256 each. The principal is part of the key, so that callers
 * cannot collide, and the content is the encoded command, so that JSON with its members in another order is the same
 * content.
 */
export function idempotencyHashes(principalId: number, key: string, message: Uint8Array): IdempotencyHashes {
  return {
    keyHash: hash128(`${principalId}\n${unquoted(key)}`),
    contentHash: hash128(message),
  };
}

/** @throws Problem unless the key is 1 to 255 visible ASCII characters; in quotes it may have spaces */
export function checkIdempotencyKey(key: string): void {
  const text = unquoted(key);
  if (/^[\x21-\x7e]{1,255}$/.test(text) || (text !== key && /^[\x20-\x7e]{1,255}$/.test(text))) return;
  throw new Problem(
    "INVALID_IDEMPOTENCY_KEY",
    `Idempotency-Key has ${key.length} characters; it takes 1 to 255 visible ASCII characters without a space.`,
    { field: "Idempotency-Key", expected: "1 to 255 visible ASCII characters without a space" },
  );
}

/**
 * Removes the quotes of a key. The header's draft standard writes a key in quotes, with `\` before a quote or another
 * `\`: it is the same key.
 */
function unquoted(key: string): string {
  const quoted = /^"((?:[^"\\]|\\["\\])*)"$/.exec(key);
  return quoted === null ? key : quoted[1].replaceAll(/\\(["\\])/g, "$1");
}

export function hash128(content: string | Uint8Array): Uint8Array {
  return hash("sha256", content, "buffer").subarray(0, 16);
}
