import type { ApplicationNode } from "@lockstep/host/application-node";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { buildPage } from "@lockstep/web/page-build";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { DEVELOPMENT_KEY, startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { LockstepClient } from "../client/index.ts";
import { application } from "../testing/extended-application.ts";
import { SiteVisitor } from "./site-visitor.ts";

const SHOW = "/shows/1";
const contact = { name: "Ann Lee", mail: "ann@example.org" };

let node: ApplicationNode;
let client: LockstepClient;

function api(path: string, body?: object): Promise<Response> {
  const headers = { "x-lockstep-key": DEVELOPMENT_KEY, "content-type": "application/json" };
  return fetch(node.url + path, { headers, ...(body && { method: "POST", body: JSON.stringify(body) }) });
}

beforeAll(async () => {
  await buildPage();
  node = await startNodeInProcess(application, { site: makeDirectory() });
  client = new LockstepClient({ urls: node.url, key: DEVELOPMENT_KEY });
  await api("/v1/members-discount/store-member", {
    memberNumber: 1_234,
    validUntilUs: 2 * Date.now() * 1_000,
  });
});
afterAll(async () => {
  client.close();
  await node.stop();
});

/** Sends a form of the cart. @returns the page, or the address of the next one */
async function post(
  visitor: SiteVisitor,
  url: string,
  fields: Readonly<Record<string, string>>,
): Promise<string> {
  const headers = { "content-type": "application/x-www-form-urlencoded" };
  const answer = await visitor.send({
    url,
    method: "POST",
    headers,
    payload: new URLSearchParams(fields).toString(),
  });
  return answer.headers.location ?? answer.body;
}
const fieldOf = (page: string, name: string): string =>
  new RegExp(`name="${name}"\\s+value="([^"]*)"`).exec(page)![1]!;

test("a guest answers at checkout, sees the new price before paying it, and staff see the answers as text", async () => {
  const ann = new SiteVisitor(node);
  await ann.submit(`${SHOW}/hold`, { seat: ["20", "21"] });
  const cart = (await ann.open("/cart")).body;
  for (const label of ["Membership number", "Diet &#60;b&#62;", "Wine", "by train"]) {
    expect(cart).toContain(label);
  }
  const form = {
    ...contact,
    hold: fieldOf(cart, "hold"),
    total: "13000",
    "answer-diet": "=1+1",
    "answer-arrival": "byTrain",
  };

  const unknown = await post(ann, "/cart/pay", { ...form, "answer-memberNumber": "99" });
  expect(unknown).toContain("This membership number is unknown or has expired.");
  expect([fieldOf(unknown, "answer-diet"), fieldOf(unknown, "name")]).toEqual(["=1+1", "Ann Lee"]);
  expect(await post(ann, "/cart/answers", { ...form, "answer-memberNumber": "x" })).toContain(
    "your answer to “Membership number”",
  );
  expect(await post(ann, "/cart/pay", { ...form, "answer-diet": "" })).toContain("your answer to “Diet");

  const member = { ...form, "answer-memberNumber": "1234", "answer-wine": "on" };
  expect(await post(ann, "/cart/pay", member)).toContain("The total is now $104.00.");
  expect(fieldOf((await ann.open("/cart")).body, "answer-memberNumber")).toBe("1234");
  const paymentId = (await post(ann, "/cart/pay", { ...member, total: "10400" })).replace("/payments/", "");
  await client.command("ticketing.report-payment", { paymentId, outcome: "captured", reference: "1" });

  const customFields = { memberNumber: 1_234, diet: "=1+1", wine: true, arrival: "byTrain" };
  const { tickets } = await client.query("ticketing.ticket-fields", { showId: 1 });
  expect(tickets.map((ticket) => ticket.customFields)).toEqual([customFields, customFields]);
  const csv = async (): Promise<string> =>
    (await api("/v1/ticketing/sold-tickets?showId=1&format=csv")).text();
  await expect.poll(csv).toContain(",Ann Lee,1234,'=1+1,true,byTrain,,\r\n");
  expect(await csv()).toContain(",customFields.memberNumber,customFields.diet,");

  const ticket = tickets[0]!.ticketId;
  const [, amount] = /name="amount" value="(\d+)"/.exec(
    (await ann.open(`/tickets/1/return?ticket=${ticket}`)).body,
  )!;
  const refused = await ann.submit("/tickets/1/return", { ticket, amount: amount! });
  expect((await ann.open(refused)).body).toContain("Tickets with wine are final.");
});

test("the rejection of a hold has its own name in the API, and its text on the show's page", async () => {
  const ben = new SiteVisitor(node, "192.0.2.2");
  expect((await ben.open(await ben.submit(`${SHOW}/hold`, { count: "7" }))).body).toContain(
    "A table seats at most six.",
  );
  const party = { showId: 1, accountId: 1, seatCount: 7, attributesAllowed: [] };
  await expect(client.command("ticketing.hold-best-available", party)).rejects.toMatchObject({
    code: "TABLE_TOO_SMALL",
    message: "A table seats at most six.",
  });
});

test("OpenAPI describes the custom fields", async () => {
  const text = await (await api("/docs/openapi.json")).text();
  expect(text).toMatch(/"memberNumber":\s*\{[^}]*"Membership number"/);
});

test("a guest sees what a gift card pays before confirming, and is thanked when it pays everything", async () => {
  const { chartId, assetId, payeeAccountId } = await client.query("ticketing.show", { showId: 1 });
  await client.command("ticketing.build-chart", {
    chartId: chartId + 90,
    name: "Shop",
    plan: "Cards, 9 places",
  });
  const prices = [{ category: 1, price: 100_000 }];
  await client.command("ticketing.create-show", {
    showId: 90,
    chartId: chartId + 90,
    assetId,
    payeeAccountId,
    name: "Gift card",
    prices,
  });
  await api("/v1/gift-cards/sell-cards-as", { showId: 90 });
  const { holdId } = await client.command("ticketing.hold-places", {
    showId: 90,
    accountId: payeeAccountId,
    sectionNumber: 1,
    seatCount: 1,
    customFields: { diet: "any" },
  });
  const { firstTicketId } = await client.command("ticketing.sell-hold", { holdId });
  const codeOfCard = async (): Promise<string> =>
    ((await (await api(`/v1/gift-cards/sold-card?ticketId=${firstTicketId}`)).json()) as { code: string })
      .code;
  await expect.poll(codeOfCard, { timeout: 30_000 }).toHaveLength(16);

  const ben = new SiteVisitor(node);
  await ben.submit(`${SHOW}/hold`, { count: "2" });
  const cart = (await ben.open("/cart")).body;
  const form = {
    ...contact,
    hold: fieldOf(cart, "hold"),
    total: fieldOf(cart, "total"),
    "answer-diet": "any",
  };
  expect(await post(ben, "/cart/answers", { ...form, "answer-giftCardCode": "nope" })).toContain("not valid");
  const withCode = { ...form, "answer-giftCardCode": await codeOfCard() };
  const asked = await post(ben, "/cart/pay", withCode);
  expect(asked).toMatch(/Gift card \(balance .1,000\.00\)[^]*Confirm booking/);
  const payment = await post(ben, "/cart/pay", { ...withCode, prepaid: fieldOf(asked, "prepaid") });
  expect((await ben.send({ url: payment })).headers.location).toBe("/tickets?said=thanks");
});

test("the shop sells a gift card as one, and every code that its buyer can print pays", async () => {
  const cleo = new SiteVisitor(node);
  const shop = (await cleo.open("/shows/90")).body;
  expect(shop).toContain("Choose your gift card");
  expect(shop).not.toMatch(/Find seats|to be announced/);
  await cleo.submit("/shows/90/hold", { count: "1", section: "1" });
  const cart = (await cleo.open("/cart")).body;
  const holdId = fieldOf(cart, "hold");
  await post(cleo, "/cart/answers", {
    ...contact,
    hold: holdId,
    total: fieldOf(cart, "total"),
    "answer-diet": "any",
  });
  const { firstTicketId } = await client.command("ticketing.sell-hold", { holdId });

  const printed = async (): Promise<string | undefined> =>
    /<code>([\w-]+)</.exec((await cleo.open("/tickets")).body)?.[1];
  const code = await vi.waitUntil(printed, { timeout: 30_000 });
  expect(await (await api(`/v1/gift-cards/card-balance?code=${code}`)).json()).toMatchObject({
    balance: 100_000,
  });
  expect(await (await api(`/v1/ticketing/ticket-code?ticketId=${firstTicketId}`)).json()).toMatchObject({
    code,
  });
  expect((await cleo.open("/tickets")).body).not.toMatch(/at the door|Return, exchange/);
  expect((await cleo.open("/tickets.pdf")).body).toMatch(/^%PDF/);
});
