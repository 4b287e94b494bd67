import { domainToASCII } from "node:url";

/** A refusal (4yz or 5yz) of a mail server. */
export interface SmtpRefusal {
  /** SMTP command that the server has refused, such as `RCPT TO`. */
  readonly command: string;
  /** The reply with its code. */
  readonly reply: string;
  readonly from: string;
  readonly to: string;
}

/**
 * - `email`: this email can never be delivered
 * - `limit`: the server takes no emails from the sender for some time, so all wait
 * - `rate`: the sender is too fast, so all wait for a moment
 * - `unclear`: an operator may mend it, as with a wrong password, so this email is retried and the others go on
 */
export type RefusalScope = "email" | "limit" | "rate" | "unclear";

/** Enhanced status codes (RFC 3463) of the recipient's address or mailbox, and of the message's size. */
const OF_RECIPIENT = /^[45]\.(1\.([1-46]|10)|2\.[1-4]|3\.4)$/;
/** Those that say nothing about the cause. */
const GENERIC = /^(5\.[015]\.0)?$/;
const DAILY_LIMIT = "5.4.5";
/** No standard code covers quotas or tells a closed relay from a blocked recipient, so there the server's words decide. */
const LIMIT_WORDS = new RegExp(
  [
    /(daily|hourly|monthly|sending|send|sender|relay|submission|rate) ?(message |e?mail )?(limit|quota)/,
    /too (many (messages|e?mails)|much mail)|(messages|e?mails) per (second|minute|hour|day|month)/,
    /(sending|submission) rate|credits exceeded|not allowed to send\b.{0,60} limit/,
  ]
    .map(({ source }) => source)
    .join("|"),
  "i",
);
/** Limits that end within seconds, unless the reply also names a longer period. */
const RATE_WORDS = /\brate|too (many|much)|per (second|minute)/i;
const PERIOD_WORDS = /hour|daily|\bday\b|month|quota/i;
const SENDER_WORDS =
  /\b(sender|submission|client host|from address|mail from|authenticat\w+|relay(ing)?(?! recipient table))\b/i;
const RECIPIENT_WORDS =
  /(no such|unknown|invalid|bad|unroute?able) (user|mailbox|recipient|domain)|unroute?able address|(user|mailbox|recipient) (is )?(unknown|not found|does not exist|unavailable|disabled|full)/i;

/**
 * Decides whom a refusal concerns. Each server refuses a sender in its own words, so an email is given up only on evidence
 * against its recipient: a needless retry costs little, and a lost ticket much.
 *
 * Servers repeat the recipient's address, and guests choose that: so no part of it counts as evidence, and a reply that names
 * it never stops other emails.
 */
export function scopeOf({ command, reply, from, to }: SmtpRefusal): RefusalScope {
  const [codes = "", status = ""] = /^\d{3}(?:[ -]#?(\d\.\d+\.\d+)(?![^\s:]))?/.exec(reply) ?? [];
  const text = reply.slice(codes.length);
  const isTemporary = codes.startsWith("4");
  const limitIn = (words: string): RefusalScope =>
    isTemporary && RATE_WORDS.test(words) && !PERIOD_WORDS.test(words) ? "rate" : "limit";
  // A server that hangs up with its reply does so under the name CONN, at any step.
  if (!/^(RCPT TO|DATA)/.test(command) && !text.toLowerCase().includes(to.toLowerCase())) {
    // The server has not seen the recipient yet.
    const words = without(from, text);
    return status === DAILY_LIMIT || LIMIT_WORDS.test(words) ? limitIn(words) : "unclear";
  }
  const rest = without(to, text);
  const namesRecipient = rest !== text;
  const words = without(from, rest);
  if (!OF_RECIPIENT.test(status) && (status === DAILY_LIMIT || LIMIT_WORDS.test(words))) {
    return namesRecipient || /recipient|mailbox/i.test(words) ? "unclear" : limitIn(words);
  }
  if (isTemporary || !/^(RCPT TO|DATA)/.test(command)) {
    return "unclear";
  }
  // Some servers give a closed relay or an unknown sender the code of an unknown recipient.
  const masked = text.toLowerCase().replaceAll(to.toLowerCase(), "…");
  if (SENDER_WORDS.test(masked) || masked.includes(from.toLowerCase())) return "unclear";
  const textBlamesRecipient =
    command.startsWith("RCPT") && GENERIC.test(status) && RECIPIENT_WORDS.test(masked);
  return OF_RECIPIENT.test(status) || textBlamesRecipient ? "email" : "unclear";
}

/** Replaces an address in a text, and its mailbox or domain where they stand alone, in any case. */
export function without(address: string, text: string, standIn = "…"): string {
  const [mailbox = "", domain = ""] = address.split("@");
  const domains = `(?:${escaped(domain)}|${escaped(domainToASCII(domain) || domain)})`;
  const forms = `${escaped(mailbox)}@${domains}|${domains}|${escaped(mailbox)}`;
  return text.replaceAll(new RegExp(`(?<![\\p{L}\\p{N}])(?:${forms})(?![\\p{L}\\p{N}])`, "giu"), standIn);
}

const escaped = (text: string): string => text.replaceAll(/[$()*+.?[\\\]^{|}]/g, "\\$&");
