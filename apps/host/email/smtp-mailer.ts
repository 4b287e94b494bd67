import { type MailServer } from "../options/mail-server.ts";
import { createTransport } from "nodemailer";
import { addressProblem, type Email, type EmailAddress, type Mailer, EmailRefusedError } from "./mailer.ts";

/** Longest silence of a mail server. */
const SILENCE_MS = 20_000;
const CONNECTIONS_MAX = 3;

/** Error of nodemailer. */
interface SmtpError extends Error {
  /** SMTP command that the server refused. */
  readonly command?: string;
  readonly response?: string;
  /** True if the server refuses the same email again. */
  readonly permanent?: boolean;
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
      const { permanent, command = "", response, message } = error as SmtpError;
      // Other commands fail for every email, such as a login with a wrong password: the operator can mend that.
      const isForGood = permanent === true && /^(RCPT TO|DATA)/.test(command);
      throw isForGood ? new EmailRefusedError(response ?? message, { cause: error }) : error;
    }
  }

  close(): void {
    this.#transport.close();
  }
}

function connect({ host, port, isTls, user, password }: MailServer) {
  const isLocal = /^(localhost|127\..*|::1)$/.test(host);
  return createTransport({
    pool: true,
    maxConnections: CONNECTIONS_MAX,
    host,
    port,
    secure: isTls,
    requireTLS: user !== undefined && !isLocal, // A password never crosses a network in clear text.
    ...(user === undefined ? {} : { auth: { user, pass: password ?? "" } }),
    connectionTimeout: SILENCE_MS,
    greetingTimeout: SILENCE_MS,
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
