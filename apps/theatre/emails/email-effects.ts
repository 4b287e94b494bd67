import { setTimeout as delay } from "node:timers/promises";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import {
  defineEffects,
  type EffectCall,
  EffectFailed,
  EffectPostponed,
} from "@lockstep/host/ports/effect-functions";
import { effectErrorOf } from "@lockstep/host/features/email/effect-email";
import type { FastifyBaseLogger, FastifyInstance } from "fastify";
import { LOCAL } from "../site/office.ts";
import type { Site } from "../site/site.ts";
import { EmailWriter, type NotedMail } from "./email-writer.ts";

const POLICY = {
  backoffMs: 15_000,
  attemptsMax: 90, // About three days.
  concurrency: 3,
  // An email may wait for a connection, and then ten minutes for the server's answer. An earlier retry would double it.
  timeoutMs: 30 * 60_000,
};

/** Longest wait for an earlier email to the same address, and the pause after it. */
const TURN_MS = 5_000;
const TURN_PAUSE_MS = 60_000;

/** @throws EffectFailed if the server refuses the email for good */
export type SendEmail = (noted: NotedMail, signal?: AbortSignal) => Promise<void>;

export function emailSender(site: Site, log: FastifyBaseLogger): SendEmail {
  const writer = new EmailWriter(site);
  let isFailing = false;

  return async (noted, signal) => {
    try {
      await site.liveVenue.refresh();
      const email = await writer.write(noted);
      signal?.throwIfAborted();
      if (email !== undefined) await site.mailer.send(email);
      isFailing = false;
    } catch (error) {
      const failure = effectErrorOf(error, noted.mail);
      if (failure instanceof EffectFailed) throw failure;
      if (!isFailing) log.warn(`an email could not be sent, and will be retried: ${failure.message}`);
      isFailing = true;
      throw failure;
    }
  };
}

/** Provides the effects that send the emails to guests. */
export function provideEmailEffects(
  app: FastifyInstance,
  site: Site,
  // Ends when no sender of version 3 runs any more.
  // @before ticketing 4
  formerSender: Promise<void>,
): void {
  const send = emailSender(site, app.log);

  /** Sends one email per address at a time: a server that is slow to answer for one must not get all connections. */
  const sending = new Map<string, Promise<void>>();
  async function inTurn(address: string, begin: () => Promise<void>): Promise<void> {
    for (let earlier = sending.get(address); earlier !== undefined; earlier = sending.get(address)) {
      const isLate = delay(TURN_MS, true, { ref: false });
      // The earlier attempt reports its own failure.
      if ((await Promise.race([Promise.allSettled([earlier]), isLate])) === true) {
        throw new EffectPostponed("an earlier email to the address is under way", { delayMs: TURN_PAUSE_MS });
      }
    }
    const sent = begin().finally(() => sending.delete(address));
    sending.set(address, sent);
    await sent;
  }

  async function run({ mailId }: { readonly mailId: number }, { signal }: EffectCall): Promise<void> {
    // @before ticketing 4
    await formerSender; // It may be sending this email while version 4 is activated.
    const request = { mailId: String(mailId) };
    const { takenUntil, mails } = await site.staff.query("ticketing.waiting-mail", request, LOCAL);
    const delayMs = (takenUntil - site.nowUs) / 1_000;
    if (delayMs > 0) throw new EffectPostponed("another sender has claimed the email", { delayMs });
    for (const noted of mails) await inTurn(noted.mail, () => send(noted, signal));
  }
  const effect = { ...POLICY, run };
  app.effects.provide(defineEffects(ticketingContract, { SendMail: effect, SendBulkMail: effect }));
}
