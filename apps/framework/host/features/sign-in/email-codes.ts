import { createHmac, randomInt } from "node:crypto";
import { newSessionId } from "@lockstep/gateway/access/browser-sessions";
import { equalInConstantTime } from "@lockstep/gateway/access/request-signature";
import { SignedText } from "@lockstep/gateway/access/signed-text";

/** Time for which a code and its link are valid. */
export const CODE_S = 600;
/** Digits and letters without those that look alike. 8 of them cannot be guessed in the lifetime of a code. */
const LETTERS = "ABCDEFGHJKLMNPQRSTUVWXYZ23456789";
const CODE_LENGTH = 8;

/** Proof that a person reads the emails of an address. It begins one session. */
export interface EmailProof {
  readonly sessionId: string;
  readonly kind: "mail";
  readonly identity: string;
  /** Name of a visitor who signs up. */
  readonly name?: string;
}

export interface EmailCode {
  /** Code in the email, `K7QM-2XRP`. It is valid in the browser that has the request. */
  readonly code: string;
  /** Text for a link in the email, which is valid in any browser. */
  readonly link: string;
  /** Text that the browser keeps. */
  readonly request: string;
}

/**
 * Codes and links that prove an email address. Nodes keep nothing of them: the browser has the signed request, and the log
 * lets a proof begin one session.
 */
export class EmailCodes {
  readonly #secret: Uint8Array;
  readonly #requests: SignedText;
  readonly #links: SignedText;

  /** @param secret the same on all nodes */
  constructor(secret: Uint8Array, now?: () => number) {
    this.#secret = secret;
    this.#requests = new SignedText({ name: "code by mail", secret, lifetimeS: CODE_S, now });
    this.#links = new SignedText({ name: "link by mail", secret, lifetimeS: CODE_S, now });
  }

  make(mail: string, name?: string): EmailCode {
    const sessionId = newSessionId();
    const letters = Array.from({ length: CODE_LENGTH }, () => LETTERS[randomInt(LETTERS.length)]).join("");
    const proof = `${sessionId}.${Buffer.from(name === undefined ? mail : `${mail} ${name}`).toString("base64url")}`;
    return {
      code: `${letters.slice(0, CODE_LENGTH / 2)}-${letters.slice(CODE_LENGTH / 2)}`,
      link: this.#links.sign(proof),
      request: this.#requests.sign(`${proof}.${this.#digestOf(sessionId, letters)}`),
    };
  }

  /**
   * @param code as a person types it: in small letters, with or without the hyphen
   * @param request text that the browser kept
   */
  check(code: string, request: string): EmailProof | undefined {
    const [sessionId = "", mail = "", digest = ""] = this.#requests.read(request)?.split(".") ?? [];
    const letters = code.toUpperCase().replaceAll(/[^A-Z0-9]/g, "");
    return equalInConstantTime(this.#digestOf(sessionId, letters), digest)
      ? proofOf(sessionId, mail)
      : undefined;
  }

  open(link: string): EmailProof | undefined {
    const [sessionId, mail] = this.#links.read(link)?.split(".") ?? [];
    return sessionId === undefined || mail === undefined ? undefined : proofOf(sessionId, mail);
  }

  #digestOf(sessionId: string, letters: string): string {
    return createHmac("sha256", this.#secret).update(`${sessionId} ${letters}`).digest("base64url");
  }
}

function proofOf(sessionId: string, encoded: string): EmailProof {
  const [identity, ...words] = Buffer.from(encoded, "base64url").toString().split(" "); // No address has a space.
  return { sessionId, kind: "mail", identity, ...(words.length > 0 && { name: words.join(" ") }) };
}
