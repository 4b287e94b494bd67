import { EffectFailed, EffectPostponed } from "../../ports/effect-functions.ts";
import {
  type Email,
  EmailRefusedError,
  type Mailer,
  NoMailServerError,
  SendingLimitError,
} from "../../ports/mailer.ts";
import { without } from "./smtp-refusal.ts";

const LIMIT_PAUSE_MS = 15 * 60_000;
const RATE_PAUSE_MS = 10_000;
const NO_SERVER_PAUSE_MS = 10_000;

export async function sendAsEffect(mailer: Mailer | undefined, email: Email): Promise<void> {
  if (mailer === undefined) throw new Error("the application sends no emails: list the feature email");
  try {
    await mailer.send(email);
  } catch (error) {
    throw effectErrorOf(error, typeof email.to === "string" ? email.to : email.to.address);
  }
}

/** Decides whether an effect fails, waits or is retried. Its reason is logged, where no erasure could reach the address. */
export function effectErrorOf(error: unknown, address: string): Error {
  const { message } = error as Error;
  const reason = address === "" ? message : without(address, message, "the address");
  if (error instanceof EmailRefusedError) return new EffectFailed(reason);
  if (error instanceof NoMailServerError) {
    return new EffectPostponed(reason, { delayMs: NO_SERVER_PAUSE_MS, holdsAll: true });
  }
  return error instanceof SendingLimitError
    ? new EffectPostponed(reason, { delayMs: error.isBrief ? RATE_PAUSE_MS : LIMIT_PAUSE_MS, holdsAll: true })
    : new Error(reason);
}
