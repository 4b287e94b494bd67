import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { LockstepClient } from "../client/index.ts";
import { type ApplicationNode } from "@lockstep/host/application-node";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { application } from "../application.ts";
import { EmailOutbox, type StoredEmail } from "@lockstep/host/features/email/outbox";
import { DEVELOPMENT_KEY, startNodeInProcess } from "../../framework/host/test/node-in-process.ts";

/** Time for a node to start, with its demo, on a busy machine. */
const START_MS_MAX = 300_000;
const MAIL = { timeout: 60_000, interval: 50 };

let node: ApplicationNode;
let client: LockstepClient;
let outbox: EmailOutbox;
beforeAll(async () => {
  const [folder, data] = [makeDirectory(), makeDirectory()];
  const settings = {
    name: "Old Town Theatre",
    address: "Market 3, Berlin",
    timeZone: "Europe/Berlin",
    url: "https://tickets.theatre.example",
    terms: { en: "No entry after the gong.", de: "Kein Einlass nach dem Gong." },
  };
  writeFileSync(join(folder, "site.json"), JSON.stringify(settings));
  node = await startNodeInProcess(application, { site: folder, data });
  client = new LockstepClient({ urls: node.url, key: DEVELOPMENT_KEY });
  outbox = new EmailOutbox(join(data, "outbox"));
  await client.command("ticketing.set-time-zone", { chartId: 1, timeZone: "Asia/Tokyo" });
}, START_MS_MAX);
afterAll(async () => {
  client.close();
  await node.stop();
});

/** Opens an account with money and an email address. */
async function welcome(name: string, mail: string, language: string): Promise<number> {
  const { accountId } = await client.command("accounts.open-account", { ownerPrincipalId: 1 });
  await client.command("accounts.deposit", { accountId, assetId: 1, amount: 100_000 });
  await client.command("ticketing.store-contact", { accountId, name, mail });
  await client.command("ticketing.choose-language", { accountId, language });
  return accountId;
}

async function buy(accountId: number, showId: number, seats: readonly number[]): Promise<void> {
  const wish = { showId, accountId, seats: seats.map((seat) => ({ seat })) };
  const { holdId } = await client.command("ticketing.hold-seats", wish);
  await client.command("ticketing.buy-hold", { holdId });
}

const mailsTo = (address: string): StoredEmail[] =>
  outbox
    .names()
    .map((name) => outbox.read(name)!)
    .filter(({ to }) => typeof to === "object" && to.address === address)
    .toReversed();
const contentOf = ({ attachments }: StoredEmail, filename: string): string =>
  Buffer.from(attachments.find((each) => each.filename === filename)!.content, "base64").toString("latin1");

test("a guest gets tickets by mail once, in the guest's language and with the theatre's clock", async () => {
  const accountId = await welcome("Jürgen Müller, Dr.", "jürgen@example.org", "de");
  await buy(accountId, 1, [20, 21]);
  await vi.waitFor(() => expect(mailsTo("jürgen@example.org")).toHaveLength(1), MAIL);
  const [mail] = mailsTo("jürgen@example.org") as [StoredEmail];
  const { startsAt } = await client.query("ticketing.show", { showId: 1 });
  const time = new Intl.DateTimeFormat("de", { timeStyle: "short", timeZone: "Asia/Tokyo" });
  expect(mail.subject).toBe("Ihre Karten für A Midsummer Night's Dream");
  expect(mail.text).toContain("Guten Tag Jürgen Müller, Dr.,");
  expect(mail.text).toContain(`um ${time.format(startsAt! / 1_000)}`);
  const [, path] = /https:\/\/tickets\.theatre\.example(\/guests\/\S+)/.exec(mail.text)!;
  const opened = await node.gateway.app.inject({ url: path! });
  expect([opened.statusCode, opened.headers.location]).toEqual([303, "/tickets"]);
  const cookie = String(opened.headers["set-cookie"]).split(";")[0]!;
  const other = { headers: { cookie, "accept-language": "de" } }; // Another device than that of the purchase.
  expect((await node.gateway.app.inject({ url: "/tickets", ...other })).body).toContain(
    "Stalls, Reihe B, Platz 7",
  );
  const file = await node.gateway.app.inject({ url: "/tickets.pdf", ...other });
  expect(file.headers["content-type"]).toBe("application/pdf");
  expect(mail.html).toContain("Old Town Theatre");
  expect(contentOf(mail, "tickets.pdf")).toMatch(/^%PDF-/);
  const utc = new Date(startsAt! / 1_000).toISOString().replaceAll(/[-:]|\.000Z/g, "");
  expect(contentOf(mail, "show.ics")).toContain(`DTSTART:${utc}Z`);
  const { waitingCount } = await client.query("ticketing.mails", {});
  expect(waitingCount).toBe(0);
});

test("a guest with another device gets the tickets by mail, and nobody learns which addresses are known", async () => {
  await buy(await welcome("Eva Roth", "eva@example.org", "en"), 1, [0]);
  await vi.waitFor(() => expect(mailsTo("eva@example.org")).toHaveLength(1), MAIL);
  const ask = async (mail: string): Promise<unknown> => {
    const { statusCode, headers } = await node.gateway.app.inject({
      method: "POST",
      url: "/tickets/send",
      headers: { "content-type": "application/x-www-form-urlencoded" },
      payload: new URLSearchParams({ mail }).toString(),
    });
    return [statusCode, headers.location];
  };
  expect(await ask("EVA@example.org")).toEqual([303, "/tickets?said=ticketsSent"]);
  expect(await ask("unknown@example.org")).toEqual([303, "/tickets?said=ticketsSent"]);
  await vi.waitFor(() => expect(mailsTo("eva@example.org")).toHaveLength(2), MAIL);
  expect(mailsTo("eva@example.org")[1]!.text).toContain("Here are the tickets booked with");
});

test("a show that moves changes the entry in the guests' calendars, and its end cancels it", async () => {
  const accountId = await welcome("Ann Lee", "ann@example.org", "en");
  const arrived = (title: string): Promise<StoredEmail> =>
    vi.waitFor(() => {
      const mail = mailsTo("ann@example.org").find(({ subject }) => subject.startsWith(title));
      expect(mail, title).toBeDefined();
      return mail!;
    }, MAIL);
  const entryIn = (mail: StoredEmail): Record<string, string> =>
    Object.fromEntries(
      contentOf(mail, "show.ics")
        .split("\r\n")
        .map((line) => line.split(/[:;]/, 2)),
    ) as Record<string, string>;
  await buy(accountId, 2, [20]);
  const first = entryIn(await arrived("Your tickets for"));
  const { startsAt } = await client.query("ticketing.show", { showId: 2 });
  await client.command("ticketing.change-show", { showId: 2, startsAt: startsAt! + 3_600_000_000 });
  const moved = await arrived("Rescheduled: ");
  const time = new Intl.DateTimeFormat("en-GB", { timeStyle: "short", timeZone: "Asia/Tokyo" });
  expect(moved.text).toContain(time.format(startsAt! / 1_000 + 3_600_000));
  expect(entryIn(moved)["UID"]).toBe(first["UID"]);
  expect(Number(entryIn(moved)["SEQUENCE"])).toBeGreaterThanOrEqual(Number(first["SEQUENCE"]));
  await client.command("ticketing.write-to-guests", {
    showId: 2,
    subject: "News",
    text: "One.\n\n<b>Two</b>.",
  });
  expect((await arrived("News")).html).toContain("&#60;b&#62;Two&#60;/b&#62;.");
  await client.command("ticketing.cancel-show", { showId: 2 });
  expect(entryIn(await arrived("Cancelled: "))).toMatchObject({
    UID: first["UID"],
    METHOD: "CANCEL",
    STATUS: "CANCELLED",
  });
});

test("an address that does not exist is listed with the reason", async () => {
  const accountId = await welcome("Eve", "eve@example.org, ann@example.org", "fr");
  await buy(accountId, 1, [22]);
  await vi.waitFor(async () => {
    const { undelivered } = await client.query("ticketing.mails", { showId: 1 });
    expect(undelivered).toMatchObject([{ accountId, name: "Eve", reason: /is not an email address/ }]);
  }, MAIL);
});
