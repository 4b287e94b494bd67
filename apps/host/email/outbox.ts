import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { addressProblem, type Attachment, type Mail, type Mailer, MailRefusedError } from "./mailer.ts";

/** A mail in the outbox. */
export interface StoredMail extends Mail {
  readonly sentMs: number;
  readonly attachments: readonly (Omit<Attachment, "content"> & {
    /** Bytes in Base64. */
    readonly content: string;
  })[];
}

const MAILS_MAX = 500;
const NAME = /^[\w.-]+\.json$/;

/** Directory that keeps mails in place of a mail server, for trying the site out. All nodes on this machine share it. */
export class Outbox implements Mailer {
  readonly from: string = "tickets@theatre.example";
  readonly #directory: string;

  constructor(directory: string) {
    this.#directory = directory;
  }

  send(mail: Mail): Promise<void> {
    const problem = addressProblem(typeof mail.to === "string" ? mail.to : mail.to.address);
    if (problem !== undefined) return Promise.reject(new MailRefusedError(problem));
    const stored: StoredMail = {
      ...mail,
      sentMs: Date.now(),
      attachments: (mail.attachments ?? []).map((attachment) => ({
        ...attachment,
        content: Buffer.from(attachment.content).toString("base64"),
      })),
    };
    mkdirSync(this.#directory, { recursive: true });
    const name = `${stored.sentMs}-${mail.id ?? randomBytes(6).toString("hex")}`;
    const path = join(this.#directory, name);
    writeFileSync(`${path}.tmp`, JSON.stringify(stored));
    renameSync(`${path}.tmp`, `${path}.json`);
    for (const old of this.names().slice(MAILS_MAX)) rmSync(join(this.#directory, old), { force: true });
    return Promise.resolve();
  }

  /** Names of the mails, the newest first. */
  names(): string[] {
    if (!existsSync(this.#directory)) return [];
    return readdirSync(this.#directory)
      .filter((name) => NAME.test(name))
      .toSorted()
      .toReversed();
  }

  read(name: string): StoredMail | undefined {
    const path = join(this.#directory, name);
    if (!NAME.test(name) || !existsSync(path)) return undefined;
    return JSON.parse(readFileSync(path, "utf8")) as StoredMail;
  }

  close(): void {}
}
