import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { Role } from "@lockstep/domain/contract/context";
import { Problem } from "@lockstep/gateway/problem";
import type { ApplicationNode } from "@lockstep/host/application-node";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from "vitest";
import { startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { sourceOf, found } from "../../framework/web/test/page-commands.ts";
import { application } from "../application.ts";
import { type Office, officeFor } from "../site/office.ts";
import { announceSeason, openVenue, type SeasonVenue } from "../testing/season.ts";
import { PNG } from "./sample-pictures.ts";
import { SiteVisitor } from "./site-visitor.ts";

const BROWSER = { accept: "text/html" };
const FORM = { "content-type": "application/x-www-form-urlencoded" };
const PETER_PAN = 5_000;

const [site, data] = [makeDirectory(), makeDirectory()];
let node: ApplicationNode;
let office: Office;
let venue: SeasonVenue;
let visitorCount = 0;

async function start(): Promise<void> {
  node = await startNodeInProcess(application, { site, data, demo: false });
  office = officeFor(node.gateway.app.cluster, { principalId: 1, roles: Role.Operator });
}

beforeAll(async () => {
  const settings = {
    name: "Old Town Theatre",
    terms: "Latecomers wait.",
    returns: { untilHours: 48, fee: 2 },
  };
  writeFileSync(join(site, "site.json"), JSON.stringify(settings));
  writeFileSync(join(site, "logo.png"), PNG);
  await start();
  venue = await openVenue(office);
  // Five shows a day fill each page.
  await announceSeason(office, venue, { showCount: 350, dayCount: 70 });
  await office.command("ticketing.create-show", {
    ...venue,
    showId: PETER_PAN,
    name: "Peter Pan",
    feeAmount: 150,
    prices: [
      { category: 1, price: 3_000 },
      { category: 1, price: 0, priceName: "carer" },
    ],
  });
});
afterEach(() => void vi.restoreAllMocks());
afterAll(() => node.stop());

const newVisitor = (): SiteVisitor => new SiteVisitor(node, `192.0.2.${++visitorCount}`);
const wordsOf = ({ body }: { readonly body: string }): string =>
  body
    .slice(body.indexOf("<body"))
    .replaceAll(/<[^>]*>/g, " ")
    .replaceAll(/\s+/g, " ");
const read = async (url: string, visitor = newVisitor()): Promise<string> =>
  wordsOf(await visitor.open(url, BROWSER));
const fieldOf = (body: string, name: string): string =>
  new RegExp(`name="${name}"\\s+value="([^"]*)"`).exec(body)![1]!;

describe("the programme", () => {
  test("has a card for each production with its next dates, and further pages", async () => {
    const { body } = await newVisitor().open("/");
    expect(found(body, /<h2><a href="[^"]+">([^<]+)/g)).toEqual(
      Array.from({ length: 12 }, (_, at) => `Play ${at + 1}`),
    );
    expect(body.match(/All 10 dates/g)).toHaveLength(12);
    expect(await read("/?page=3")).toMatch(
      /Play 25 .* Peter Pan Main stage Date to be announced from €31\.50 Previous/,
    );
    expect((await read("/shows/14/dates")).match(/from €30\.00/g)).toHaveLength(10);
  });

  test("shows a new show, a new name and a cancellation at once", async () => {
    const { showId } = await office.command("ticketing.create-show", {
      ...venue,
      showId: 5_001,
      name: "Medea",
      prices: [{ category: 1, price: 0 }],
    });
    expect(await read("/?q=med")).toContain("Medea Main stage Date to be announced Free admission");
    await office.command("ticketing.change-show", { showId, name: "<Medusa>" });
    await office.command("ticketing.cancel-show", { showId });
    expect(await read("/?q=med")).toContain("&#60;Medusa&#62; Main stage Date to be announced Cancelled");
  });

  test("leads from a crowded day of the month view to all its shows", async () => {
    const { body } = await newVisitor().open("/calendar");
    const [day] = found(body, /href="([^"]+)">1 more/g);
    expect((await read(day!)).match(/Play \d+/g)).toHaveLength(5);
  });

  test("works while the leader runs an earlier build, which does not know its queries", async () => {
    const expected = await read("/");
    const { cluster } = node.gateway.app;
    const query = cluster.query.bind(cluster);
    vi.spyOn(cluster, "query").mockImplementation((caller, name, ...rest) =>
      /site-|availability/.test(name)
        ? Promise.reject(new Problem("INVALID_MESSAGE", name))
        : query(caller, name, ...rest),
    );
    expect(await read("/")).toBe(expected);
  });
});

describe("the cart", () => {
  async function filled(): Promise<{ visitor: SiteVisitor; hold: string }> {
    const visitor = newVisitor();
    await visitor.submit(`/shows/${PETER_PAN}/hold`, { count: "2" });
    return { visitor, hold: fieldOf((await visitor.open("/cart")).body, "hold") };
  }

  test("names the fees and the terms before the payment", async () => {
    expect(await read(`/shows/${PETER_PAN}`)).toContain("Prices include a booking fee of €1.50 per ticket.");
    expect(await read("/cart", (await filled()).visitor)).toContain(
      "Tickets €60.00 Booking fees €3.00 Total €63.00 You can return tickets up to 48 hours before the performance. " +
        "A return costs €2.00 per ticket. Booking fees are non-refundable. By booking, you accept our terms: Latecomers wait.",
    );
  });

  test.each(["guests", "answers", "extend/:hold", "release/0", "pay"])(
    "keeps what was typed after the form %s, also on the way back",
    async (path) => {
      const { visitor, hold } = await filled();
      await visitor.submit(`/cart/${path.replace(":hold", hold)}`, {
        hold,
        name: "Zoë; Lee",
        mail: "zoe+1@",
      });
      const { body, headers } = await visitor.open("/cart");
      expect([fieldOf(body, "name"), fieldOf(body, "mail")]).toEqual(["Zoë; Lee", "zoe+1@"]);
      expect(headers["cache-control"]).toBe("no-store");
    },
  );

  test("drops the typed name from the browser when the guest has ordered", async () => {
    const { visitor, hold } = await filled();
    const payload = `hold=${hold}&name=Zoe&mail=zoe@example.org&total=6300`;
    const { cookies } = await visitor.send({ url: "/cart/pay", method: "POST", headers: FORM, payload });
    expect(cookies.find(({ name }) => name === "cart")).toMatchObject({ value: "", maxAge: 0 });
  });
});

test.each(
  `/programme /shows /shows/abc /shows/99999 /shows/1/hold /shows/1). /gifts/18.9 /gifts/${"x".repeat(300)} /%E0%A4
  /series/7 /series/x /calendar/2027-13 /calendar/2027-02-30 /sign-out /assets/gone.js /shows/1/picture`.split(
    /\s+/,
  ),
)("a browser gets a page of the venue for the wrong address %s", async (url) => {
  const answer = await newVisitor().open(url, BROWSER);
  expect(Math.floor(answer.statusCode / 100)).toBe(4);
  expect(wordsOf(answer)).toMatch(/^ Old Town Theatre .* Page not found .* See what’s on/);
});

test("programs still get a problem for a wrong address", async () => {
  const answers = [await newVisitor().open("/programme"), await newVisitor().open("/v1/nothing", BROWSER)];
  expect(answers.map((answer) => answer.json<{ code: string }>().code)).toEqual(["NOT_FOUND", "NOT_FOUND"]);
});

test("no public page asks for more, or sends more, when the season is five times as large", async () => {
  const visitor = newVisitor();
  await office.command("ticketing.store-series", {
    seriesId: 1,
    name: "Two",
    shows: [{ showId: 1 }, { showId: 2 }],
  });
  await visitor.submit("/shows/1/hold", { count: "2" });
  const holdId = fieldOf((await visitor.open("/cart")).body, "hold");
  await office.command("ticketing.sell-hold", { holdId, isByCard: false });
  await visitor.submit("/shows/2/hold", { count: "2" });
  await announceSeason(office, venue, { showCount: 40, firstShowId: 4_001, dayCount: 1 }); // Fills the page of a day.
  const day = new Date(Date.now() + 2 * 86_400_000).toISOString().slice(0, 10);
  const month = new Date(Date.now() + 35 * 86_400_000).toISOString().slice(0, 7);
  const routes = found(
    sourceOf(new URL("../site/", import.meta.url)),
    /\bapp\.get(?:<[^(]*>)?\(\s*"([^"]+)"/g,
  );
  const urls = [
    ...routes
      .filter((route) => !route.startsWith("/staff"))
      .map((route) => route.replace(":date", month).replaceAll(/:\w+/g, "1")),
    ...`/ /?q=play /?q=nothing /?page=2 /calendar/${day} /tickets/1/exchange /tickets/1/gift /tickets.ics /missing`.split(
      " ",
    ),
  ];
  expect(urls).toEqual(expect.arrayContaining(["/", "/shows/1", "/cart", "/tickets", `/calendar/${month}`]));

  /** Opens all pages at once, after the answers that the site keeps for a second have expired. */
  async function measure(): Promise<Readonly<Record<string, number>>> {
    await Promise.all(urls.map((url) => visitor.open(url, BROWSER)));
    await setTimeout(1_050);
    const queries = vi.spyOn(node.gateway.app.cluster, "query");
    const sizes = await Promise.all(
      urls.map(async (url) => [url, (await visitor.open(url, BROWSER)).rawPayload.length] as const),
    );
    const replies = await Promise.allSettled(
      queries.mock.results.map(({ value }) => value as Promise<unknown>),
    );
    queries.mockRestore();
    return {
      ...Object.fromEntries(sizes),
      queries: replies.length,
      replyBytes: JSON.stringify(replies).length,
    };
  }
  const before = await measure();
  await announceSeason(office, venue, { showCount: 1_600, firstShowId: 351, dayCount: 160 });
  const after = await measure();
  expect(Object.entries(after).filter(([name, count]) => count > 1.25 * before[name]!)).toEqual([]);
});

test("edits in the back office reach pages and sign-in emails, and outlast a restart", async () => {
  const edits = { name: "New Globe", colour: "#003366", terms: "No photos." } as const;
  for (const [topic, text] of Object.entries(edits)) {
    await office.command("ticketing.set-site-text", { topic: topic as keyof typeof edits, text });
  }
  const production = "Peter Pan";
  await office.command("ticketing.set-site-text", {
    topic: "description",
    production,
    text: "By Barrie & <co>",
  });
  const poster = Buffer.concat([PNG, Buffer.alloc(50_000, 1)]);
  for (const offsetBytes of [0, 40_000]) {
    const part = poster.subarray(offsetBytes, offsetBytes + 40_000).toString("base64");
    const picture = { topic: "poster", production, totalBytes: poster.length } as const;
    await office.command("ticketing.upload-site-picture", { ...picture, offsetBytes, part });
  }
  await office.command("ticketing.upload-site-picture", { topic: "logo", totalBytes: 0, part: "" });
  await node.stop();
  await start();

  const { body } = await newVisitor().open(`/shows/${PETER_PAN}`);
  for (const text of ["Peter Pan · New Globe</title>", "--house: #003366", "By Barrie &#38; &#60;co&#62;"]) {
    expect(body).toContain(text);
  }
  expect(body).not.toContain("/logo");
  expect((await newVisitor().open(`/shows/${PETER_PAN}/picture`)).rawPayload.equals(poster)).toBe(true);
  expect(await read("/?q=barrie")).toContain("Peter Pan");

  await office.command("access.create-principal", { principalId: 7, name: "Ute", roles: ["usher"] });
  await office.command("access.link-identity", { principalId: 7, kind: "mail", identity: "ute@example.org" });
  await node.gateway.app.inject({
    method: "POST",
    url: "/v1/session/code",
    payload: { mail: "ute@example.org" },
  });
  const outbox = (): string[] =>
    readdirSync(data, { recursive: true, encoding: "utf8" })
      .filter((path) => /outbox.*\.json$/.test(path))
      .map((path) => readFileSync(join(data, path), "utf8"));
  await expect.poll(() => outbox().join()).toContain("New Globe: your sign-in code");

  await office.command("ticketing.reset-site-item", { topic: "name" });
  expect(await read("/")).toMatch(/^ Old Town Theatre/);
});
