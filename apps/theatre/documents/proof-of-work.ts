import { createHash, createHmac, timingSafeEqual } from "node:crypto";

/**
 * A check that distinguishes customers from programs: a puzzle, a captcha of another service, a text message to a
 * phone.
 */
export interface ProofChecker {
  /** Creates the customer's task; absent if another service provides it. */
  challenge?(accountId: number): Readonly<Record<string, unknown>>;
  /** @returns true if the proof is valid for this account */
  check(accountId: number, proof: string): boolean | Promise<boolean>;
}

/** Takes a phone about half a second, for each customer. */
const BITS = 18;
const LIFETIME_MS = 600_000;

/**
 * A puzzle that costs a program with thousands of accounts its time for each of them. `proof` is the challenge, a dot
 * and any text, so that the SHA-256 hash of the whole begins with `bits` zero bits.
 */
export class ProofOfWork implements ProofChecker {
  readonly #secret: Uint8Array;
  readonly #bits: number;

  constructor(secret: Uint8Array, bits: number = BITS) {
    this.#secret = secret;
    this.#bits = bits;
  }

  challenge(accountId: number): { challenge: string; bits: number } {
    const terms = `${accountId}.${Date.now() + LIFETIME_MS}`;
    return { challenge: `${terms}.${this.#sign(terms)}`, bits: this.#bits };
  }

  check(accountId: number, proof: string): boolean {
    const [account, expiresMs, signature = ""] = proof.split(".");
    const expected = Buffer.from(this.#sign(`${account}.${expiresMs}`));
    const given = Buffer.from(signature);
    const isOurs = given.length === expected.length && timingSafeEqual(given, expected);
    return isOurs && account === `${accountId}` && Number(expiresMs) > Date.now() && this.#isSolved(proof);
  }

  #sign(terms: string): string {
    return createHmac("sha256", this.#secret).update(terms).digest("base64url");
  }

  #isSolved(proof: string): boolean {
    const hash = createHash("sha256").update(proof).digest();
    return hash.readUInt32BE(0) >>> (32 - this.#bits) === 0;
  }
}
