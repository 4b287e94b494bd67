import { afterAll, expect, test } from "vitest";
import { SmtpMailer } from "../features/email/smtp-mailer.ts";
import { parseMailServer } from "../features/email/mail-server.ts";
import { TestMailServer } from "@lockstep/test-kit/providers/mail-server";

const server = await TestMailServer.start();
const mailer = new SmtpMailer(parseMailServer(`smtp://127.0.0.1:${server.port}`), {
  address: "office@example.org",
});
afterAll(async () => {
  mailer.close();
  await server.stop();
});

test.each([
  ["5.4.5 Daily user sending limit exceeded.", "MAIL_LIMIT"],
  ["Sending quota exceeded", "MAIL_LIMIT"],
  ["Too many messages from this sender", "MAIL_LIMIT"],
  ["5.7.1 Relay access denied", "EENVELOPE"],
  ["5.2.2 Mailbox is over quota", "MAIL_REFUSED"],
  ["5.3.4 Message size exceeds fixed limit", "MAIL_REFUSED"],
  ["5.1.1 No such user", "MAIL_REFUSED"],
])("the reply 550 %s is the error %s", async (refusal, code) => {
  server.refusal = refusal;
  await expect(mailer.send({ to: "ann@example.org", subject: "Hello", text: "Hello" })).rejects.toMatchObject(
    { code },
  );
});
