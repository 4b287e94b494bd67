import { join } from "node:path";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { parseMailServer } from "../../node/options/mail-server.ts";
import type { NodeOptions } from "../../node/options/options.ts";
import { secretOf } from "../../node/options/secret.ts";
import { addressProblem, type Mailer } from "./mailer.ts";
import { EmailOutbox } from "./outbox.ts";

type MailOptions = Pick<NodeOptions, "data" | "mail" | "mailFrom" | "mailPasswordFile">;

/**
 * Opens the mail server that the options name, or else the outbox.
 *
 * @param house name of the sender
 * @throws CodedError MAIL_OPTIONS, SECRET_FILE
 */
export async function openMailer(
  { data, mail, mailFrom, mailPasswordFile }: MailOptions,
  house: string,
): Promise<Mailer> {
  if (mail === undefined) return new EmailOutbox(join(data, "outbox"));
  const server = parseMailServer(mail);
  const password =
    server.password ??
    secretOf({
      option: "--mail-password-file",
      path: mailPasswordFile,
      variable: "LOCKSTEP_MAIL_PASSWORD",
    });
  if (server.user !== undefined && password === undefined) {
    throw wrong(`${server.user} needs a password: --mail-password-file FILE, or LOCKSTEP_MAIL_PASSWORD`);
  }
  // `tickets@theatre.example`, or with a name of its own: `Tickets <tickets@theatre.example>`.
  const [, name = "", address = mailFrom ?? server.user ?? ""] =
    /^(.*)<([^<>]*)>$/.exec(mailFrom ?? "") ?? [];
  const problem = addressProblem(address);
  if (problem !== undefined) throw wrong(`--mail-from takes the address of the sender: ${problem}`);
  const { SmtpMailer } = await import("./smtp-mailer.ts"); // Its library has 45 modules, which most nodes do without.
  return new SmtpMailer(
    { ...server, ...(password === undefined ? {} : { password }) },
    { name: name.trim() || house, address },
  );
}

const wrong = (problem: string): CodedError => new CodedError("MAIL_OPTIONS", problem);
