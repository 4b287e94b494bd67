import { setTimeout as delay } from "node:timers/promises";
import type { FastifyBaseLogger } from "fastify";
import type { Site } from "../site/site.ts";
import { EmailRefusedError } from "@lockstep/host/email/mailer";
import { EmailWriter, type NotedMail } from "./email-writer.ts";

const INTERVAL_MS = 1_000;
const REASON_CHARACTERS_MAX = 300;

/**
 * Sends the emails that the ticket office has noted, while this node leads. The log knows which emails were sent, so the
 * next leader continues.
 *
 * @param isLeader true while this node leads the cluster
 * @returns a function that ends the sender, after the emails that it is sending
 */
export function sendEmails(
  site: Site,
  isLeader: () => boolean,
  logger: FastifyBaseLogger,
): () => Promise<void> {
  const ending = new AbortController();
  const { signal } = ending;
  const writer = new EmailWriter(site);
  let isFailing = false;

  async function sendNext(): Promise<boolean> {
    const { isDue } = await site.staff.query("ticketing.mails", {}, { consistency: "local" });
    if (!isDue) return false;
    const { mails } = await site.staff.command("ticketing.take-mails", {});
    await Promise.all(mails.map(send));
    return mails.length > 0;
  }

  async function send(noted: NotedMail): Promise<void> {
    const { mailId, mail: address } = noted;
    let outcome = { isSent: true, isRefused: false, reason: "" };
    try {
      const mail = await writer.write(noted);
      if (mail !== undefined) await site.mailer.send(mail);
      isFailing = false;
    } catch (error) {
      const isRefused = error instanceof EmailRefusedError;
      const { message } = error as Error;
      // The log keeps addresses only with the customer's data, which the office can delete.
      const reason = message.replaceAll(address, "the address").slice(0, REASON_CHARACTERS_MAX);
      outcome = { isSent: false, isRefused, reason };
      if (!isRefused && !isFailing) {
        logger.warn(`a mail cannot be sent now, and is tried again later: ${reason}`);
      }
      isFailing ||= !isRefused;
    }
    await site.staff.command("ticketing.report-mail", { mailId, ...outcome });
  }

  async function run(): Promise<void> {
    while (!signal.aborted) {
      // Without a majority nothing is taken. Emails whose report is lost are due again after a minute.
      const hasMore = isLeader() && (await sendNext().catch(() => false));
      if (!hasMore) await delay(INTERVAL_MS, undefined, { signal }).catch(() => undefined);
    }
  }
  const running = run();
  return () => {
    ending.abort();
    return running;
  };
}
