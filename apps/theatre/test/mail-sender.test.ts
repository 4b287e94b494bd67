import type { FastifyBaseLogger } from "fastify";
import { expect, onTestFinished, test, vi } from "vitest";
import { EmailWriter } from "../emails/email-writer.ts";
import { sendMails } from "../legacy/mail-sender.ts";
import type { Site } from "../site/site.ts";

test("sendMails sends and reports an email of a version with effects, and then stops", async () => {
  const write = vi
    .spyOn(EmailWriter.prototype, "write")
    .mockResolvedValue({ to: "ann@example.org" } as never);
  onTestFinished(() => write.mockRestore());
  const waiting = [{ mailId: "1", mail: "ann@example.org" }];
  const query = async (): Promise<object> => ({
    usesEffects: true,
    isDue: waiting.length > 0,
    waitingCount: 0,
  });
  const command = vi.fn<(path: string) => Promise<object>>(async () => ({ mails: waiting.splice(0) }));
  const send = vi.fn<() => Promise<void>>();
  const site = { staff: { query, command }, mailer: { send }, liveVenue: { refresh: async () => {} } };
  const stop = sendMails(site as unknown as Site, () => true, console as unknown as FastifyBaseLogger);
  await vi.waitFor(() => expect(send).toHaveBeenCalledExactlyOnceWith({ to: "ann@example.org" }), 10_000);
  await stop();
  const report = { mailId: "1", isSent: true, isRefused: false, reason: "" };
  expect(command).toHaveBeenLastCalledWith("ticketing.report-mail", report);
});
