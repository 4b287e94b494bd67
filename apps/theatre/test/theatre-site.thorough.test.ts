import { createHash } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { LockstepClient } from "../client/index.ts";
import { type ApplicationNode } from "@lockstep/host/application-node";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { afterAll, beforeAll, expect, test } from "vitest";
import { buildPage } from "@lockstep/web/page-build";
import { application } from "../application.ts";
import { DEVELOPMENT_KEY, startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { SiteVisitor } from "./site-visitor.ts";

const SHOW = "/shows/1";
const [ANN, BEN] = ["192.0.2.1", "192.0.2.2"];
/** Time for a node to start, with its demo, on a busy machine. */
const START_MS_MAX = 300_000;
const form = { "content-type": "application/x-www-form-urlencoded" };

let node: ApplicationNode;
let client: LockstepClient;
beforeAll(async () => {
  await buildPage();
  const folder = makeDirectory();
  const settings = {
    name: "Old Town Theatre",
    timeZone: "Europe/Berlin",
    frames: ["https://www.theatre.test"],
  };
  writeFileSync(join(folder, "site.json"), JSON.stringify(settings));
  mkdirSync(join(folder, "shows"));
  writeFileSync(join(folder, "shows/a-midsummer-night-s-dream.txt"), "Four lovers & a <wood>.");
  node = await startNodeInProcess(application, { site: folder });
  client = new LockstepClient({ urls: node.url, key: DEVELOPMENT_KEY });
  await client.command("ticketing.set-time-zone", { chartId: 1, timeZone: "Asia/Tokyo" });
}, START_MS_MAX);
afterAll(async () => {
  client.close();
  await node.stop();
});

const visitorAt = (address: string): SiteVisitor => new SiteVisitor(node, address);

test("the programme is at the theatre's address, and the web UI is the staff's", async () => {
  const visitor = visitorAt(ANN!);
  const { body, headers } = await visitor.open("/");
  expect(body).toContain("<title>Old Town Theatre</title>");
  for (const name of ["A Midsummer Night&#39;s Dream", "Twelfth Night", "The Tempest"]) {
    expect(body).toContain(name);
  }
  expect(body).not.toMatch(/Trade|Cluster|Time machine/);
  expect(headers["content-security-policy"]).toMatch(/frame-ancestors https:\/\/www\.theatre\.test$/);
  for (const url of ["/staff", "/staff/"]) {
    expect((await visitor.open(url)).body).toContain('data-first-feature="theatre"');
  }
});

test("a show's page with its scripts and styles has at most 60 KB", async () => {
  const visitor = visitorAt(ANN!);
  const compressed = { "accept-encoding": "gzip" };
  const page = await visitor.open(SHOW, compressed);
  const html = gunzipSync(page.rawPayload).toString();
  const urls = [...html.matchAll(/(?:src|href)="(\/assets\/[^"]+)"/g)].map(([, url]) => url!);
  expect([...new Set(urls.map((url) => url.replace(/.*\./, "")))].toSorted()).toEqual(["css", "js"]);
  const files = await Promise.all(urls.map((url) => visitor.open(url, compressed)));
  expect(files.map(({ statusCode }) => statusCode)).toEqual(urls.map(() => 200));
  const bytes = [page, ...files].reduce((sum, { rawPayload }) => sum + rawPayload.length, 0);
  expect(bytes).toBeLessThan(60_000);
});

test("the plan of a hall has the names of its sections, rows and seats", async () => {
  const { body } = await visitorAt(ANN!).open(SHOW);
  expect(body).toMatch(/<legend [^>]*>Stalls<\/legend>/);
  const [, row] = /<span data-row="B">(.*?)<\/span>/s.exec(body)!;
  expect(row).toMatch(/^\s*<i [^>]*>B<\/i>/);
  expect([...row!.matchAll(/data-seat="(\d+)"/g)].slice(0, 3).map(([, seat]) => seat)).toEqual([
    "1",
    "2",
    "3",
  ]);
});

test("a hall's time zone that does not exist is refused with the names near it", async () => {
  const set = (timeZone: string): Promise<unknown> =>
    client.command("ticketing.set-time-zone", { chartId: 1, timeZone });
  await expect(set("Europe/Berln")).rejects.toMatchObject({
    status: 400,
    code: "OUT_OF_RANGE",
    message: expect.stringMatching(/"Europe\/Berln"; it takes .*closest matches: Europe\/Berlin\b/) as string,
  });
  expect(await client.query("ticketing.chart", { chartId: 1 })).toMatchObject({ timeZone: "Asia/Tokyo" });
});

test("a show's page has its time in the clock of its hall, for people and for search engines", async () => {
  const { startsAt } = await client.query("ticketing.show", { showId: 1 });
  const { body } = await visitorAt(ANN!).open(SHOW);
  const time = new Intl.DateTimeFormat("en-GB", { timeStyle: "short", timeZone: "Asia/Tokyo" }).format(
    startsAt! / 1_000,
  );
  expect(body).toContain(`at ${time}</time>`);
  const [, facts] = /<script type="application\/ld\+json">([^<]*)</.exec(body)!;
  const event = JSON.parse(facts!) as Record<string, string>;
  expect(event).toMatchObject({ "@type": "TheaterEvent", offers: { lowPrice: 20, priceCurrency: "USD" } });
  expect(event["startDate"]).toMatch(new RegExp(`T${time}:00\\+09:00$`));
  expect(Date.parse(event["startDate"]!)).toBe(startsAt! / 1_000);
  expect(body).toContain('property="og:title" content="A Midsummer Night&#39;s Dream"');
  expect(body).toContain("Four lovers &#38; a &#60;wood&#62;.");
});

test("the browser's language counts, until the visitor chooses another", async () => {
  const visitor = visitorAt(ANN!);
  const isIn = async (url: string, text: string): Promise<boolean> =>
    (await visitor.open(url, { "accept-language": "xx, fr-CA;q=0.8, de;q=0.5" })).body.includes(text);
  expect(await isIn(SHOW, "Meilleures places disponibles")).toBe(true);
  expect(await isIn(`${SHOW}?language=es`, "Mejores localidades disponibles")).toBe(true);
  expect(await isIn("/cart", "Su cesta está vacía")).toBe(true);
});

test("a guest without an account holds seats, pays, and has tickets that nobody else sees", async () => {
  const [ann, ben] = [visitorAt(ANN!), visitorAt(BEN!)];
  expect(await ann.submit(`${SHOW}/hold`, { seat: ["20", "21"] })).toBe("/cart");
  expect(await ben.submit(`${SHOW}/hold`, { seat: ["21", "22"] })).toBe(
    `${SHOW}?refused=SEAT_TAKEN&value=21&seat=21&seat=22`,
  );
  expect((await ben.open(`${SHOW}?refused=SEAT_TAKEN&value=21`)).body).toContain(
    "Stalls, Row B, Seat 8 has just been taken.",
  );
  const cart = (await ann.open("/cart")).body;
  expect(cart).toContain("Stalls, Row B, Seat 7");
  const contact = { name: "Ann Lee", mail: "ann@example.org" };
  const total = /name="total" value="(\d+)"/.exec(cart)![1]!;
  const slip = new URLSearchParams({ ...contact, mail: "ann@example", total }).toString();
  const refused = await ann.send({ url: "/cart/pay", method: "POST", headers: form, payload: slip });
  expect(refused.body).toContain("“ann@example” is not a valid email address.");
  expect(refused.body).not.toContain("Signed in");
  const paying = await ann.submit("/cart/pay", { ...contact, total });
  const paymentId = /^\/payments\/(\d+)$/.exec(paying)![1]!;
  expect((await ann.open(paying)).body).toContain("We are waiting for your payment of $130.00.");
  expect((await ann.open("/cart")).headers.location).toBe(`${paying}?back`); // Found again after a reload.
  expect((await ben.open(paying)).statusCode).toBe(404);
  await client.command("ticketing.report-payment", { paymentId, outcome: "captured", reference: "1" });
  expect((await ann.open(paying)).headers.location).toBe("/tickets?said=thanks");
  expect((await ann.open("/tickets")).body.match(/<svg/g)).toHaveLength(2);
  expect((await ben.open("/tickets")).body).not.toContain("<svg");
  const { tickets } = await client.query("ticketing.tickets-of-show", { showId: 1 });
  expect(tickets.map(({ guestName }) => guestName)).toEqual(["Ann Lee", "Ann Lee"]);
});

test("each guest has the limit of a customer, and a connection one for all of its guests", async () => {
  const address = "2001:db8:1:2::";
  const hold = (visitor: SiteVisitor, count: number): Promise<string> =>
    visitor.submit(`${SHOW}/hold`, { count: String(count), section: "5" });
  const first = visitorAt(`${address}1`);
  expect(await hold(first, 8)).toBe("/cart");
  expect(await hold(first, 1)).toBe(`${SHOW}?refused=ACCOUNT_LIMIT&value=0`);
  for (let guest = 2; guest <= 7; guest++) {
    expect(await hold(visitorAt(`${address}${guest}`), 8)).toBe("/cart");
  }
  expect(await hold(visitorAt(`${address}8`), 8)).toBe(`${SHOW}?refused=RATE_LIMITED`);
  expect(await hold(visitorAt("2001:db8:1:3::1"), 8)).toBe("/cart");
});

test("a form of another site changes nothing", async () => {
  const headers = { ...form, "sec-fetch-site": "cross-site" };
  const answer = await node.gateway.app.inject({
    method: "POST",
    url: `${SHOW}/hold`,
    headers,
    payload: "count=2",
  });
  expect([answer.statusCode, answer.headers["set-cookie"]]).toEqual([403, undefined]);
});

/** Announces another show in the demo's hall, or in one with this plan. @returns the address of its page */
async function announce(showId: number, terms: object, plan?: string): Promise<string> {
  if (plan !== undefined) {
    await client.command("ticketing.build-chart", { chartId: showId, name: "Arena", plan });
  }
  const hall = { showId, chartId: plan === undefined ? 1 : showId, assetId: 1, payeeAccountId: 3 };
  const prices = [1, 2, 3, 4].map((category) => ({ category, price: 1_000 }));
  await client.command("ticketing.create-show", { ...hall, name: `Show ${showId}`, prices, ...terms });
  return `/shows/${showId}`;
}

test("visitors of an arena see what is free in each part, and the plan of the one that they choose", async () => {
  const blocks = Array.from({ length: 6 }, (_, at) => `Block ${at + 101}\n1-12: 1-25`);
  const prices = [{ category: 1, price: 1_000 }];
  const show = await announce(30, { prices }, ["Floor, 5000 places", ...blocks].join("\n"));
  const visitor = visitorAt(ANN!);
  const { body } = await visitor.open(show);
  expect(body.match(/300 available<\/small>/g)).toHaveLength(6);
  expect(body).toContain("Floor: 5000 available");
  expect(body).not.toContain('type="checkbox"');
  expect((await visitor.open(`${show}?part=3`)).body.match(/type="checkbox"/g)).toHaveLength(300);
});

test("a code opens a presale for the guest who has it", async () => {
  const onSaleAt = (Date.now() + 86_400_000) * 1_000;
  const show = await announce(31, { onSaleAt });
  await client.command("ticketing.create-voucher", { showId: 31, code: "FRIENDS", isPresale: true });
  const visitor = visitorAt(BEN!);
  expect(await visitor.submit(`${show}/hold`, { count: "2" })).toBe(
    `${show}?refused=NOT_ON_SALE&value=${onSaleAt}`,
  );
  expect(await visitor.submit(`${show}/code`, { code: "FOES" })).toContain("refused=UNKNOWN_VOUCHER");
  expect(await visitor.submit(`${show}/code`, { code: " friends " })).toBe(`${show}?accepted=code`);
  expect(await visitor.submit(`${show}/hold`, { count: "2" })).toBe("/cart");
});

/** Time for a million attempts on a busy machine; a solution takes a quarter of that on average. */
const SOLVING_MS_MAX = 300_000;

/** Solves the task of a page. The page's own function is slower; it has a test of its own. */
function solutionOf(challenge: string, bits: number): string {
  for (let attempt = 0; ; attempt++) {
    const text = `${challenge}.${attempt}`;
    if (createHash("sha256").update(text).digest().readUInt32BE(0) >>> (32 - bits) === 0) return text;
  }
}

test(
  "the page solves the task of a show that keeps programs out, and then holds the seats",
  async () => {
    const show = await announce(32, { proofUs: 3_600_000_000 });
    const visitor = visitorAt(ANN!);
    const { body } = await visitor.send({
      url: `${show}/hold`,
      method: "POST",
      headers: form,
      payload: "count=2",
    });
    const [, challenge, bits] = /data-challenge="([^"]+)" data-bits="(\d+)"/.exec(body)!;
    const proof = solutionOf(challenge!, Number(bits));
    expect(await visitor.submit(`${show}/hold`, { count: "2", proof: `${proof}0` })).toBe("200"); // Another task.
    expect(await visitor.submit(`${show}/hold`, { count: "2", proof })).toBe("/cart");
  },
  SOLVING_MS_MAX,
);

test("children pay their own price, and the guest pays the total that the page has shown", async () => {
  const prices = [1, 2, 3, 4].flatMap((category) => [
    { category, price: 1_000 },
    { category, price: 400, priceName: "child" },
  ]);
  const show = await announce(33, { prices });
  const visitor = visitorAt(BEN!);
  await visitor.submit("/cart/release/0");
  expect(await visitor.submit(`${show}/hold`, { seat: ["40", "41"] })).toBe("/cart");
  const cart = (await visitor.open("/cart")).body;
  const holdId = /name="hold" value="(\d+)"/.exec(cart)![1]!;
  const family = { hold: holdId, [`guest-${holdId}`]: ["1", "2"], name: "Ben Ode", mail: "ben@example.org" };
  expect(await visitor.submit("/cart/pay", { ...family, total: "2000" })).toBe("200");
  expect((await visitor.open("/cart")).body).toContain("$14.00");
  expect(await visitor.submit("/cart/pay", { ...family, total: "1400" })).toMatch(/^\/payments\//);
});

test("a waiting room admits guests in the order of the draw", async () => {
  const show = await announce(34, {});
  const drawAt = (Date.now() + 3_600_000) * 1_000;
  const terms = { drawAt, admissionsPerSecond: 10, admissionUs: 600_000_000 };
  await client.command("ticketing.open-queue", { showId: 34, ...terms });
  const visitor = visitorAt(ANN!);
  expect((await visitor.open(show)).body).toContain("Join the queue");
  expect(await visitor.submit(`${show}/queue`)).toBe(show);
  const { body } = await visitor.open(show);
  expect(body).toMatch(/drawn at random on .* at \d\d:\d\d\./);
  expect(body).not.toContain("Find seats");
});
