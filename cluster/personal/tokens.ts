import { createCipheriv, createHmac, hash } from "node:crypto";
import { TOKEN_PREFIX } from "@lockstep/domain/contract/values/personal";

const IV_BYTES = 12;
/** Texts are padded to whole blocks, so that a token does not give away the length of a name. */
const BLOCK_BYTES = 16;
const END_MARK = 0x80;

/**
 * Encrypts a text deterministically, by the SIV construction with HMAC-SHA-256 and AES-256-CTR: equal texts of one person
 * give equal tokens, so services can look them up, and a repeated command has the same bytes.
 */
export function encryptText(text: string, number: number, key: Uint8Array): string {
  const bytes = Buffer.from(text);
  const padded = Buffer.alloc((Math.floor(bytes.length / BLOCK_BYTES) + 1) * BLOCK_BYTES);
  padded.set(bytes);
  padded[bytes.length] = END_MARK;
  const keys = hash("sha512", key, "buffer");
  const iv = ivOf(keys, padded);
  return `${TOKEN_PREFIX}${number}:${Buffer.concat([iv, crypt(keys, iv, padded)]).toString("base64url")}`;
}

/** @returns undefined unless the token was made with this key */
export function decryptText(token: string, key: Uint8Array): string | undefined {
  const bytes = Buffer.from(token.slice(token.lastIndexOf(":") + 1).split("@", 1)[0], "base64url");
  const keys = hash("sha512", key, "buffer");
  const iv = bytes.subarray(0, IV_BYTES);
  const padded = crypt(keys, iv, bytes.subarray(IV_BYTES));
  return ivOf(keys, padded).equals(iv) ? padded.toString("utf8", 0, padded.lastIndexOf(END_MARK)) : undefined;
}

/**
 * Decrypts the owner of a key in less than half the time, because it checks only the padding, and reuses its buffers. A wrong key
 * may thus give random bytes, which equal no text that anybody looks up. Never show the result.
 */
export function decryptOwner(token: string, key: Uint8Array): string | undefined {
  if (scratch.bytes.length < token.length) scratch.bytes = Buffer.alloc(token.length);
  const { bytes, cipherKey, counter } = scratch;
  const length = bytes.write(token.slice(token.indexOf(":", TOKEN_PREFIX.length) + 1), "base64url");
  bytes.copy(counter, 0, 0, IV_BYTES);
  cipherKey.write(hash("sha512", key, "binary"), "binary");
  const padded = createCipheriv("aes-256-ctr", cipherKey, counter).update(bytes.subarray(IV_BYTES, length));
  cipherKey.fill(0); // The key may be destroyed later.
  const end = padded.findLastIndex((byte) => byte !== 0);
  return padded[end] === END_MARK ? padded.toString("utf8", 0, end) : undefined;
}

const scratch = { bytes: Buffer.alloc(0), cipherKey: Buffer.alloc(32), counter: Buffer.alloc(BLOCK_BYTES) };

function ivOf(keys: Buffer, padded: Buffer): Buffer {
  return createHmac("sha256", keys.subarray(32)).update(padded).digest().subarray(0, IV_BYTES);
}

function crypt(keys: Buffer, iv: Buffer, bytes: Buffer): Buffer {
  const counter = Buffer.concat([iv], BLOCK_BYTES);
  return createCipheriv("aes-256-ctr", keys.subarray(0, 32), counter).update(bytes);
}
