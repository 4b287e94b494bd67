import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

export interface EmailAddress {
  /** Name of the person or house; may have any letters, commas and quotes. */
  readonly name?: string | undefined;
  /** `ann@example.org`. */
  readonly address: string;
}

export interface Attachment {
  readonly filename: string;
  readonly content: Uint8Array | string;
  /** `application/pdf`. */
  readonly contentType: string;
  /** Identifies a picture that the HTML shows as `<img src="cid:logo">`. */
  readonly cid?: string | undefined;
}

export interface Email {
  readonly to: string | EmailAddress;
  /** Name of the sender; absent for that of the mailer. */
  readonly sender?: string | undefined;
  readonly subject: string;
  readonly text: string;
  /** Absent for an email that is only text. */
  readonly html?: string | undefined;
  readonly attachments?: readonly Attachment[] | undefined;
  /**
   * Identifies the mail: letters, digits, `.` and `-`. Email clients recognise a repeated email by it. Absent for a random
   * one.
   */
  readonly id?: string | undefined;
  /** True for a sign-in code, which is useless later. Without a mail server, an operator reads it in the outbox. */
  readonly isSignInCode?: boolean | undefined;
}

/** Sends emails of the venue to one person each. */
export interface Mailer {
  /** Email address of the sender. */
  readonly from: string;
  /**
   * Settled when the mail server has accepted the email.
   *
   * @throws EmailRefusedError if this email can never be delivered; after SendingLimitError and other errors, a later
   * attempt may succeed
   */
  send(mail: Email): Promise<void>;
  close(): void;
}

/** As much of a mailer as sign-in needs for its codes, and as a feature's `mailer` must have. */
export interface TextMailer {
  send(mail: {
    readonly to: string;
    readonly sender?: string;
    readonly subject: string;
    readonly text: string;
    readonly isSignInCode?: boolean;
  }): Promise<void>;
  close(): void;
}

declare module "fastify" {
  interface FastifyInstance {
    /** Sends emails; undefined for an application without a mailer. */
    mailer: TextMailer | undefined;
  }
}

/** An email with a wrong address, or one that the server refuses for good. */
export class EmailRefusedError extends CodedError {
  constructor(reason: string, options?: ErrorOptions) {
    super("MAIL_REFUSED", reason, options);
  }
}

/** The mail server takes no more emails from this sender for some time, such as after its daily limit. */
export class SendingLimitError extends CodedError {
  /** True for a limit on the rate, which ends within seconds. */
  readonly isBrief: boolean;

  constructor(reason: string, options?: ErrorOptions & { readonly isBrief?: boolean }) {
    super("MAIL_LIMIT", reason, options);
    this.isBrief = options?.isBrief === true;
  }
}

/** A production node has no mail server. The email is not sent, so its effect waits for one. */
export class NoMailServerError extends CodedError {
  constructor() {
    super("NO_MAIL_SERVER", "emails wait for a mail server: start the nodes with --mail");
  }
}

const ADDRESS_CHARACTERS_MAX = 254;
const MAILBOX_CHARACTERS_MAX = 64;

/**
 * Returns the reason why a text is not the email address of one person; undefined if it is one. Letters of all languages
 * are allowed. Characters by which a server would read several addresses, or another header, are not.
 */
export function addressProblem(address: string): string | undefined {
  if (address.length > ADDRESS_CHARACTERS_MAX) {
    return `an email address has at most ${ADDRESS_CHARACTERS_MAX} characters`;
  }
  const [, mailbox = "", domain = ""] = /^([^@]*)@([^@]*)$/.exec(address) ?? [];
  const isMailbox = /^[\p{L}\p{M}\p{N}!#$%&'*+/=?^_`{|}~-]+(\.[\p{L}\p{M}\p{N}!#$%&'*+/=?^_`{|}~-]+)*$/u;
  const isDomain = /^([\p{L}\p{N}]([\p{L}\p{M}\p{N}-]*[\p{L}\p{M}\p{N}])?\.)+[\p{L}\p{M}\p{N}-]{2,}$/u;
  return isMailbox.test(mailbox) && mailbox.length <= MAILBOX_CHARACTERS_MAX && isDomain.test(domain)
    ? undefined
    : `${JSON.stringify(address)} is not an email address such as ann@example.org`;
}
