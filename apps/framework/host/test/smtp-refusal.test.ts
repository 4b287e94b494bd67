import { expect, test } from "vitest";
import { scopeOf, without } from "../features/email/smtp-refusal.ts";

const from = "office@theatre.example";
/** Addresses that contain the words by which servers speak of limits and relays. */
const ADDRESSES = [
  "ann@example.org",
  "user@example.org",
  "office@accuratelimited.example",
  "ratelimit@example.org",
  "Daily.SendingQuota@Example.org",
  "5.4.5@example.org",
  "ann@5.4.5.relaylimit.example",
];

test.each([
  ["RCPT TO", "550 5.1.1 <TO>: Recipient address rejected: User unknown", "email"],
  ["RCPT TO", "550 <to>: no such user", "email"],
  ["RCPT TO", "550 MAILBOX... User unknown", "email"],
  ["RCPT TO", "550 Unrouteable domain DOMAIN", "email"],
  ["RCPT TO", "550-5.2.1 The user has reached a rate limit\n550 5.2.1 Try later", "email"],
  ["DATA", "554 5.7.1 Message to TO looks like spam", "unclear"],
  ["RCPT TO", "550 5.1.1 <TO>: User unknown in relay recipient table", "email"],
  ["RCPT TO", "550 5.1.0 Sender rejected: User unknown", "unclear"],
  ["RCPT TO", `550 5.1.1 <${from}>: no such user`, "unclear"],
  ["RCPT TO", "550 5.1.2 Relaying is not allowed", "unclear"],
  ["RCPT TO", "554 5.7.1 <TO>: Recipient address rejected: Access denied", "unclear"],
  ["RCPT TO", "550 Konto gesperrt", "unclear"],
  ["DATA", "550 5.7.26 The domain fails DMARC", "unclear"],
  ["DATA", "554 5.2.2 Submission failed: mailbox full", "unclear"],
  ["RCPT TO", "554 5.7.1 <TO>: Recipient address rejected: rate limit exceeded", "unclear"],
  ["RCPT TO", "554 5.7.1 <TO>: Relay access denied", "unclear"],
  ["RCPT TO", `553 5.7.1 <${from}>: Sender address rejected: not owned by user`, "unclear"],
  ["RCPT TO", "530 Sign in first", "unclear"],
  ["AUTH PLAIN", "535 5.7.8 Wrong password", "unclear"],
  ["MAIL FROM", "550 Hourly limit reached", "limit"],
  ["DATA", "550 5.4.5 Try again tomorrow", "limit"],
  ["DATA", "454 Throttling failure: Daily message quota exceeded", "limit"],
  ["DATA", "454 Throttling failure: Maximum sending rate exceeded", "rate"],
  ["RCPT TO", "451 4.7.1 Sender quota exceeded", "limit"],
  ["RCPT TO", "450 4.7.1 No more than 200 messages per hour", "limit"],
  ["MAIL FROM", "450 4.7.1 Error: too much mail from 192.0.2.1", "rate"],
  ["AUTH PLAIN", "451 Authentication failed: Maximum credits exceeded", "limit"],
  ["CONN", "421 4.7.0 Daily sending limit reached, closing", "limit"],
  ["CONN", "421 4.7.0 Closing after an error with TO", "unclear"],
  ["CONN", "421 4.4.5 Server busy", "unclear"],
  ["RCPT TO", "450 4.2.1 The user has reached a rate limit", "unclear"],
  ["RCPT TO", "452 4.2.2 Over quota", "unclear"],
  ["RCPT TO", "450 4.1.1 <TO>: Recipient address rejected: User unknown", "unclear"],
  ["RCPT TO", "451 Daily limit for TO reached", "unclear"],
])("after %s, the reply %j has the scope %s for every address", (command, template, scope) => {
  for (const to of ADDRESSES) {
    const [MAILBOX, DOMAIN] = to.split("@");
    const parts: Record<string, string | undefined> = { TO: to, to: to.toLowerCase(), MAILBOX, DOMAIN };
    const reply = template.replaceAll(/\bTO\b|(?<=<)to|MAILBOX|DOMAIN/g, (name) => parts[name]!);
    expect([to, scopeOf({ command, reply, from, to })]).toEqual([to, scope]);
  }
});

test("an address is found in the spelling that servers use", () => {
  expect(without("Ann+x@müller.example", "<ann+x@xn--mller-kva.example>: planned", "her")).toBe(
    "<her>: planned",
  );
});
