import { createPrivateKey, createPublicKey, type KeyObject, sign, verify } from "node:crypto";
import { scannedTexts } from "@lockstep/domain/ticketing/door/scanned-texts";

/** Content of a ticket's code. */
export interface CodedTicket {
  readonly showId: number;
  readonly ticketId: string;
  /** The ticket's issue when the code was made; it increases when the ticket changes hands. */
  readonly issue: number;
}

const FORMAT = 1;
const SIGNED_BYTES = 17;
const SIGNATURE_BYTES = 64;
/** Prefix in PKCS #8 of an Ed25519 private key, which is a seed of 32 bytes. */
const PKCS8 = Buffer.from("302e020100300506032b657004220420", "hex");

/**
 * Codes of tickets, signed with Ed25519, so that a scanner without a connection can recognize the venue's tickets:
 *
 *      0 u8 format 1
 *      1 u32 show, little-endian like the others
 *      5 u64 ticket
 *     13 u32 issue
 *     17 64 bytes of signature over the bytes before it
 *
 * In base64url: 108 characters.
 */
export class TicketCodes {
  /** 32 bytes with which a device checks codes. */
  readonly publicKey: Uint8Array;
  readonly #private: KeyObject;
  readonly #public: KeyObject;

  /** @param seed 32 bytes, the same on all nodes */
  constructor(seed: Uint8Array) {
    this.#private = createPrivateKey({ key: Buffer.concat([PKCS8, seed]), format: "der", type: "pkcs8" });
    this.#public = createPublicKey(this.#private);
    this.publicKey = this.#public.export({ format: "der", type: "spki" }).subarray(-32);
  }

  codeOf({ showId, ticketId, issue }: CodedTicket): string {
    const bytes = Buffer.alloc(SIGNED_BYTES);
    bytes.writeUInt8(FORMAT, 0);
    bytes.writeUInt32LE(showId, 1);
    bytes.writeBigUInt64LE(BigInt(ticketId), 5);
    bytes.writeUInt32LE(issue, 13);
    return Buffer.concat([bytes, sign(null, bytes, this.#private)]).toString("base64url");
  }

  /**
   * @param typed by a camera, a person, or a hand scanner with another keyboard layout than the computer
   * @returns undefined if this venue has not signed the text
   */
  read(typed: string): CodedTicket | undefined {
    for (const code of scannedTexts(typed)) {
      const ticket = /^[\w-]+$/.test(code) ? this.#readCode(code) : undefined;
      if (ticket !== undefined) return ticket;
    }
    return undefined;
  }

  #readCode(code: string): CodedTicket | undefined {
    const bytes = Buffer.from(code, "base64url");
    if (bytes.length !== SIGNED_BYTES + SIGNATURE_BYTES || bytes.readUInt8(0) !== FORMAT) return undefined;
    const signed = bytes.subarray(0, SIGNED_BYTES);
    if (!verify(null, signed, this.#public, bytes.subarray(SIGNED_BYTES))) return undefined;
    return {
      showId: signed.readUInt32LE(1),
      ticketId: String(signed.readBigUInt64LE(5)),
      issue: signed.readUInt32LE(13),
    };
  }
}
