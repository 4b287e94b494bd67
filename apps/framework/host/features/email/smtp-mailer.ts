import { type MailServer } from "./mail-server.ts";
import { createTransport } from "nodemailer";
import {
  addressProblem,
  type Email,
  type EmailAddress,
  type Mailer,
  EmailRefusedError,
  SendingLimitError,
} from "../../ports/mailer.ts";
import { scopeOf } from "./smtp-refusal.ts";

const CONNECT_MS = 20_000;
/** Longest silence after the greeting. A client that gives up earlier sends emails twice (RFC 5321, 4.5.3.2.6). */
const SILENCE_MS = 600_000;
const CONNECTIONS_MAX = 3;
/** An email that meets a connection which has died while idle would wait for all of `SILENCE_MS`. */
const IDLE_MS = 1_000;

/** Error of nodemailer. */
interface SmtpError extends Error {
  /** SMTP command that the server refused. */
  readonly command?: string;
  readonly response?: string;
  /** Code of the reply; absent if the server has not answered. */
  readonly responseCode?: number;
}

/** Sends emails by a mail server. */
export class SmtpMailer implements Mailer {
  readonly from: string;
  readonly #from: EmailAddress;
  readonly #transport: ReturnType<typeof connect>;

  constructor(server: MailServer, from: EmailAddress) {
    this.from = from.address;
    this.#from = from;
    this.#transport = connect(server);
  }

  async send(mail: Email): Promise<void> {
    const to = typeof mail.to === "string" ? { address: mail.to } : mail.to;
    const problem = addressProblem(to.address);
    if (problem !== undefined) throw new EmailRefusedError(problem);
    const { sender = this.#from.name, subject, text, html, attachments = [], id } = mail;
    const [, domain] = this.from.split("@");
    try {
      await this.#transport.sendMail({
        from: named({ name: sender, address: this.from }),
        to: named(to),
        subject: onOneLine(subject),
        text,
        ...(html === undefined ? {} : { html }),
        attachments: attachments.map(({ content, cid, ...attachment }) => ({
          ...attachment,
          content: typeof content === "string" ? content : Buffer.from(content),
          ...(cid === undefined ? {} : { cid, contentDisposition: "inline" as const }),
        })),
        ...(id === undefined ? {} : { messageId: `<${id}@${domain}>` }),
        headers: { "Auto-Submitted": "auto-generated" }, // Holiday replies are not sent to the venue.
      });
    } catch (error) {
      const { responseCode = 0, command = "", response, message } = error as SmtpError;
      const reply = response ?? message;
      if (responseCode < 400) {
        throw error;
      }
      const scope = scopeOf({ command, reply, from: this.from, to: to.address });
      if (scope === "limit" || scope === "rate") {
        throw new SendingLimitError(reply, { cause: error, isBrief: scope === "rate" });
      }
      throw scope === "email" ? new EmailRefusedError(reply, { cause: error }) : error;
    }
  }

  close(): void {
    this.#transport.close();
  }
}

function connect({ host, port, isTls, user, password }: MailServer) {
  const isLocal = /^(localhost|127(\.\d{1,3}){3}|::1)$/.test(host);
  return createTransport({
    pool: true,
    maxConnections: CONNECTIONS_MAX,
    idleTimeout: IDLE_MS,
    host,
    port,
    secure: isTls,
    requireTLS: user !== undefined && !isLocal, // A password never crosses a network in clear text.
    tls: { rejectUnauthorized: !isLocal }, // A server on this machine usually signs its own certificate.
    ...(user === undefined ? {} : { auth: { user, pass: password ?? "" } }),
    connectionTimeout: CONNECT_MS,
    greetingTimeout: CONNECT_MS,
    socketTimeout: SILENCE_MS,
    disableFileAccess: true,
    disableUrlAccess: true,
  });
}

const named = ({ name = "", address }: EmailAddress): { name: string; address: string } => ({
  name: onOneLine(name),
  address,
});
const onOneLine = (text: string): string => text.replaceAll(/[\p{Cc}\u2028\u2029]+/gu, " ").trim();
