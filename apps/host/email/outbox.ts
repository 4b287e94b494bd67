import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { addressProblem, type Attachment, type Email, type Mailer, EmailRefusedError } from "./mailer.ts";

/** An email in the outbox. */
export interface StoredEmail extends Email {
  readonly sentMs: number;
  readonly attachments: readonly (Omit<Attachment, "content"> & {
    /** Bytes in Base64. */
    readonly content: string;
  })[];
}

const EMAILS_MAX = 500;
const NAME = /^[\w.-]+\.json$/;

/** Directory that keeps emails in place of a mail server, for trying the site out. All nodes on this machine share it. */
export class Outbox implements Mailer {
  readonly from: string = "tickets@theatre.example";
  readonly #directory: string;

  constructor(directory: string) {
    this.#directory = directory;
  }

  send(mail: Email): Promise<void> {
    const problem = addressProblem(typeof mail.to === "string" ? mail.to : mail.to.address);
    if (problem !== undefined) return Promise.reject(new EmailRefusedError(problem));
    const stored: StoredEmail = {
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
    for (const old of this.names().slice(EMAILS_MAX)) rmSync(join(this.#directory, old), { force: true });
    return Promise.resolve();
  }

  /** Names of the emails, the newest first. */
  names(): string[] {
    if (!existsSync(this.#directory)) return [];
    return readdirSync(this.#directory)
      .filter((name) => NAME.test(name))
      .toSorted()
      .toReversed();
  }

  read(name: string): StoredEmail | undefined {
    const path = join(this.#directory, name);
    if (!NAME.test(name) || !existsSync(path)) return undefined;
    return JSON.parse(readFileSync(path, "utf8")) as StoredEmail;
  }

  close(): void {}
}
