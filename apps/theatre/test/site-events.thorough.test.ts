import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Role } from "@lockstep/domain/contract/context";
import { DAY_US, HOUR_US } from "@lockstep/domain/contract/values/wall-clock";
import type { ApplicationNode } from "@lockstep/host/application-node";
import { referenceOf } from "@lockstep/host/features/bank/transfer-reference";
import { EmailOutbox, type StoredEmail } from "@lockstep/host/features/email/outbox";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import {
  DEVELOPMENT_KEY,
  startNodeInProcess,
  withOutbox,
} from "../../framework/host/test/node-in-process.ts";
import { application } from "../application.ts";
import type { ticketing } from "../client/index.ts";
import { type Office, officeFor } from "../site/office.ts";
import { STRIPE_KEY, TestStripeServer } from "../testing/providers/stripe-server.ts";
import { openVenue, type SeasonVenue } from "../testing/season.ts";
import {
  announceConference,
  announceMuseum,
  EARLY,
  GO,
  LARGE,
  LUNCHES,
  PASS,
  RUST,
  SHIRT,
  SMALL,
  SPEAKER,
  TEAM,
  WORKSHOP,
} from "./site-conference.ts";
import { type Fields, fieldsOf, wordsOf } from "./site-forms.ts";
import { SiteVisitor } from "./site-visitor.ts";

const POLLING = { timeout: 30_000, interval: 50 };
const ACCOUNT = { iban: "DE89370400440532013000", holder: "Events Ltd" };
const nowUs = (): number => Date.now() * 1_000;

let node: ApplicationNode;
let stripe: TestStripeServer;
let office: Office;
let outbox: EmailOutbox;
let venue: SeasonVenue;
let withoutAccount: string;
let lastId = 0;

beforeAll(async () => {
  stripe = await TestStripeServer.start();
  const [data, paymentsKeyFile] = [makeDirectory(), join(makeDirectory(), "key")];
  writeFileSync(paymentsKeyFile, STRIPE_KEY);
  const payments = { payments: `stripe@${stripe.url}`, paymentsKeyFile };
  node = await startNodeInProcess(withOutbox(application), {
    data,
    demo: false,
    site: makeDirectory(),
    ...payments,
  });
  office = officeFor(node.gateway.app.cluster, { principalId: 1, roles: Role.Operator });
  outbox = new EmailOutbox(join(data, "outbox"));
  venue = await openVenue(office);
  // The account cannot be removed again, so the cart without one is read first.
  const early = new Buyer();
  await early.submit(`/shows/${await play({ payLaterUs: DAY_US })}/hold`, { count: "1" });
  withoutAccount = wordsOf(await early.cart("/cart/pay", { way: "transfer" }));
  await office.command("ticketing.set-bank-account", ACCOUNT);
});
afterAll(async () => {
  await node.stop();
  stripe.close();
});

/** A visitor who fills in the forms that the pages have. */
class Buyer extends SiteVisitor {
  readonly contact = { name: "Ann Lee", mail: `ann${lastId}@example.org` };

  constructor(address = `192.0.2.${++lastId}`) {
    super(node, address);
  }

  async read(url: string): Promise<string> {
    return wordsOf((await this.open(url)).body);
  }

  async fields(url: string, action = url): Promise<Record<string, string[]>> {
    return fieldsOf((await this.open(url)).body, action);
  }

  /** Sends fields, and follows the answer unless it leads to a payment. @returns the page, or the address of the payment */
  async post(url: string, fields: Fields): Promise<string> {
    const pairs = Object.entries(fields).flatMap(([name, values]) =>
      [values].flat().map((value): [string, string] => [name, value]),
    );
    const headers = { "content-type": "application/x-www-form-urlencoded" };
    const answer = await this.send({
      url,
      method: "POST",
      headers,
      payload: new URLSearchParams(pairs).toString(),
    });
    const { location } = answer.headers;
    if (location === undefined) return answer.body;
    return location.startsWith("/payments/") ? location : (await this.open(location)).body;
  }

  async choose(showId: number, fields: Fields): Promise<string> {
    const action = `/shows/${showId}/products`;
    return this.post(action, { ...(await this.fields(`/shows/${showId}`, action)), ...fields });
  }

  /** Sends the cart. `#` in names and values stands for its first hold. */
  async cart(action: string, fields: Readonly<Record<string, string | string[]>> = {}): Promise<string> {
    const form = await this.fields("/cart", "/cart/pay");
    const named = (text: string): string => text.replace("#", form["hold"]![0]!);
    const typed = Object.entries(fields).map(([name, value]) => [named(name), [value].flat().map(named)]);
    return this.post(named(action), { ...form, ...this.contact, ...Object.fromEntries(typed) });
  }

  async hold(): Promise<ticketing.HoldDetails> {
    return office.query("ticketing.hold", { holdId: (await this.fields("/cart", "/cart/pay"))["hold"]![0]! });
  }

  /** Pays the cart by card. */
  async pay(fields: Readonly<Record<string, string>> = {}): Promise<ticketing.OrderDetails> {
    const page = await this.cart("/cart/pay", fields);
    expect(page).toMatch(/^\/payments\//);
    const paymentId = page.replace("/payments/", "");
    await office.command("ticketing.report-payment", {
      paymentId,
      outcome: "captured",
      reference: paymentId,
    });
    const { orderId } = await office.query("ticketing.payment", { paymentId });
    return office.query("ticketing.order", { orderId: orderId! });
  }

  email(subject: RegExp): Promise<StoredEmail> {
    return vi.waitUntil(() => this.emails().find((each) => subject.test(each.subject)), POLLING);
  }

  emails(): StoredEmail[] {
    return outbox
      .names()
      .map((name) => outbox.read(name)!)
      .filter(({ to }) => JSON.stringify(to).includes(`"${this.contact.mail}"`));
  }
}

async function conference(terms: Partial<ticketing.CreateShow> = {}): Promise<number> {
  const showId = ++lastId;
  await announceConference(office, venue, showId, terms);
  return showId;
}

async function play(terms: Partial<ticketing.CreateShow> = {}): Promise<number> {
  const showId = ++lastId;
  const prices = [
    { category: 1, price: 30_00 },
    { category: 1, price: 10_00, name: "Early bird student ticket" },
  ];
  await office.command("ticketing.create-show", {
    ...venue,
    showId,
    name: `Play ${showId}`,
    startsAt: nowUs() + 20 * DAY_US,
    prices,
    ...terms,
  });
  return showId;
}

const DIETS = { "q-#-1-2": "Vegan", "q-#-2-2": "Anything" };

/** Buys two passes. Ann's has a shirt and a workshop; the other has no name yet. */
async function twoPasses(): Promise<{
  showId: number;
  buyer: Buyer;
  order: ticketing.OrderDetails;
  ids: Record<"ann" | "other" | "shirt", string>;
}> {
  const [showId, buyer] = [await conference(), new Buyer()];
  await buyer.choose(showId, { [`count-${PASS}`]: "2" });
  await buyer.cart("/cart/guests", {
    [`addon-#-1-${SHIRT}`]: `${LARGE}`,
    [`addon-#-1-${WORKSHOP}`]: `${RUST}`,
  });
  const order = await buyer.pay({ ...DIETS, "q-#-1-1": "Ann <Lee>" });
  const [ann, other] = order.tickets.map(({ ticketId }) => ticketId) as [string, string];
  const shirt = order.tickets.find(({ priceType }) => priceType === SHIRT)!.ticketId;
  return { showId, buyer, order, ids: { ann, other, shirt } };
}

const answersOf = ({ lineAnswers }: ticketing.HoldDetails): object =>
  Object.fromEntries(
    lineAnswers.map(({ lineNumber, answers }) => [lineNumber, answers.map(({ text }) => text)]),
  );
const validNames = async ({ orderId }: ticketing.OrderDetails): Promise<string[]> =>
  (await office.query("ticketing.order", { orderId })).tickets
    .filter(({ status }) => status === "valid")
    .map(({ productName }) => productName);

describe("the page of an event", () => {
  test("lists products with their full prices, availability and limits, and hides those that need a code", async () => {
    const { body } = await new Buyer().open(`/shows/${await conference()}`);
    const words = wordsOf(body);
    expect(words).toMatch(/Early bird Includes Lunch .* €120.00 2 available/);
    expect(words).toMatch(/Pass Both days, <all> talks. Includes Lunch .* €220.00 100 available/);
    expect(words).toContain("At least 3 per order. At most 5 per order.");
    expect(words).toContain("Some tickets need a code.");
    expect(words).not.toMatch(/Speaker|performance|seat|Free admission/i);
    expect(body).not.toMatch(/<all>|<tall>/);
  });

  test("the programme names the same lowest price as the page, with the fee of an included add-on", async () => {
    const [showId, buyer] = [await conference({ feeAmount: 1_00 }), new Buyer()];
    expect(await buyer.read(`/shows/${showId}`)).toMatch(/Early bird .* €122.00/);
    expect(await buyer.read(`/shows/${showId}/dates`)).toMatch(/ – .* from €122.00/);
  });

  test("speaks of an event in the visitor's language, also in the invoice's email", async () => {
    const [showId, buyer] = [await conference(), new Buyer()];
    await buyer.open(`/shows/${showId}?language=de`);
    expect(wordsOf(await buyer.choose(showId, { [`count-${TEAM}`]: "3" }))).toContain(
      "vor der Veranstaltung",
    );
    await buyer.cart("/cart/pay", { way: "transfer" });
    expect((await buyer.email(/^Ihre Karten .* reserviert/)).text).toContain("3 × Team ticket");
  });

  test("a code unlocks a product for its guest alone", async () => {
    const [showId, speaker, other] = [await conference(), new Buyer(), new Buyer()];
    await office.command("ticketing.create-voucher", { showId, code: "TALK", allocation: 1 });
    expect(wordsOf(await speaker.post(`/shows/${showId}/code`, { code: "talk" }))).toMatch(/Speaker .* Free/);
    const refused = wordsOf(await other.choose(showId, { [`count-${SPEAKER}`]: "1" }));
    expect(refused).toContain("You need a code to book this.");
    expect(refused).not.toContain("Speaker");
    await speaker.choose(showId, { [`count-${SPEAKER}`]: "1" });
    expect(wordsOf(await speaker.cart("/cart/pay"))).toMatch(/Your booking is confirmed.* Speaker/);
  });

  test.each([
    [{ [`count-${EARLY}`]: "3" }, "Early bird: Not enough places are left."],
    [{ [`count-${TEAM}`]: "2" }, "Team ticket: Please take more of these. At least 3 per order."],
    [
      { [`count-${PASS}`]: "2", [`addon-${PASS}-${SHIRT}`]: `${SMALL}` },
      "T-shirt: Not enough places are left.",
    ],
    [{ [`count-${PASS}`]: "1.5" }, "This number of tickets is not possible."],
    [{ [`count-${PASS}`]: "0" }, "Please choose at least one ticket."],
  ])("%j is refused with its reason, and stays in the form", async (fields, reason) => {
    const showId = await conference();
    const page = await new Buyer().choose(showId, fields);
    expect(wordsOf(page)).toContain(reason);
    const kept = fieldsOf(page, `/shows/${showId}/products`);
    expect(Object.keys(fields).map((name) => kept[name]![0])).toEqual(Object.values(fields));
  });

  test("says when a product's sale begins, and sells a successor with the last of the early birds", async () => {
    const [showId, buyer] = [await conference(), new Buyer()];
    const quotas = [{ sectionNumber: 1 }];
    await office.command("ticketing.set-product", {
      showId,
      name: "Late",
      price: 1_00,
      quotas,
      onSaleAt: nowUs() + DAY_US,
    });
    const { productNumber } = await office.command("ticketing.set-product", {
      showId,
      name: "Regular",
      price: 2_00,
      quotas,
      afterProductNumber: EARLY,
    });
    expect(await buyer.read(`/shows/${showId}`)).toMatch(
      /Late .* Booking opens on .* Regular .* On sale after “Early bird”/,
    );
    expect(wordsOf(await buyer.choose(showId, { [`count-${productNumber}`]: "1" }))).toContain(
      "Regular: This is not on sale",
    );
    await buyer.choose(showId, { [`count-${EARLY}`]: "2", [`count-${productNumber}`]: "1" });
    expect((await buyer.hold()).amount).toBe(242_00);
  });

  test("a museum that has opened stays in the programme, and sells its remaining slots from one list", async () => {
    const [showId, buyer] = [++lastId, new Buyer()];
    await announceMuseum(office, venue, showId, nowUs() - 1.5 * HOUR_US);
    expect(await buyer.read("/?q=museum")).toMatch(/Museum .* from €6.00/);
    const page = await buyer.read(`/shows/${showId}`);
    expect(page.match(/Slot \d/g)).toEqual(["Slot 2", "Slot 3", "Slot 4"]);
    const family = { "count-9": "1", "count-10": "1" };
    expect(wordsOf(await buyer.choose(showId, family))).toContain("Adult: Please choose one of the options.");
    await buyer.choose(showId, { ...family, "option-9": "3" });
    await buyer.pay();
    expect(await buyer.read("/tickets")).toMatch(/Adult, Slot 3 .* Child, Slot 3/);
  });

  test("a guest waits for a sold-out product, and finds it in the cart when it is free", async () => {
    const [showId, first, second] = [await conference(), new Buyer(), new Buyer()];
    await first.choose(showId, { [`count-${EARLY}`]: "2" });
    const action = `/shows/${showId}/join-list`;
    const form = await vi.waitFor(() => second.fields(`/shows/${showId}`, action), POLLING);
    expect(wordsOf(await second.post(action, { ...form, ...second.contact }))).toContain("You are number 1");
    await first.cart("/cart/release/#");
    expect(await second.read("/cart")).toMatch(/Early bird .* Lunch/);
    expect((await second.email(/are held/)).subject).toMatch(/^Your tickets for DevConf/);
  });

  test("a show sells seats and products side by side", async () => {
    const [showId, buyer] = [await play(), new Buyer()];
    const { sectionNumber } = await office.command("ticketing.set-quota", {
      showId,
      name: "Car park",
      capacity: 5,
    });
    await office.command("ticketing.set-product", {
      showId,
      name: "Parking",
      price: 4_00,
      quotas: [{ sectionNumber }],
    });
    expect(await buyer.read(`/shows/${showId}`)).toMatch(
      /Early bird student ticket €10.00 Best available seats .* Parking €4.00/,
    );
    await buyer.submit(`/shows/${showId}/hold`, { count: "1" });
    await buyer.choose(showId, { "count-9": "1" });
    await buyer.pay();
    expect(await buyer.read("/tickets")).toMatch(/Stalls, Row .* €30.00 .* Parking €4.00/);
    expect((await buyer.email(/^Your tickets/)).text).toContain("Total: €34.00");
  });
});

describe("the cart", () => {
  test("answers stay with their tickets and add-ons when lines come and go", async () => {
    const [showId, buyer] = [await conference(), new Buyer()];
    await buyer.choose(showId, { [`count-${PASS}`]: "2", [`addon-${PASS}-${WORKSHOP}`]: `${GO}` });
    await buyer.cart("/cart/guests", {
      "q-#-1-1": "Ann",
      "q-#-2-1": "Bob",
      "q-#-3-1": "none",
      "q-#-5-1": "ten years",
      remove: "#-1",
    });
    expect(answersOf(await buyer.hold())).toEqual({ 1: ["Bob"], 2: ["ten years"] });
    await buyer.cart("/cart/guests", { another: "#-1" });
    const hold = await buyer.hold();
    expect(hold.lines.map(({ productName }) => productName)).toEqual([
      "Pass",
      "Pass",
      "Workshop, Go",
      "Lunch",
      "Lunch",
    ]);
    expect(answersOf(hold)).toEqual({ 1: ["Bob"], 3: ["ten years"] });
  });

  test("a form that is sent twice removes one ticket", async () => {
    const [showId, buyer] = [await conference(), new Buyer()];
    await buyer.choose(showId, { [`count-${PASS}`]: "3" });
    const form = await buyer.fields("/cart", "/cart/pay");
    for (const _ of [1, 2]) await buyer.post("/cart/guests", { ...form, remove: `${form["hold"]![0]}-1` });
    expect((await buyer.hold()).amount).toBe(440_00);
  });

  test.each([
    [{ "q-#-2-2": "" }, "2. Pass: Please answer “Diet”."],
    [{ "q-#-2-3": "2027-02-30" }, "“Arrival” needs a date"],
    [{ "q-#-2-2": "Stones" }, "Please choose one of the listed answers to “Diet”."],
    [{ "q-#-2-1": "ü".repeat(251) }, "Your answer to “Attendee” is too long."],
    [
      { [`addon-#-1-${SHIRT}`]: `${SMALL}`, [`addon-#-2-${SHIRT}`]: `${SMALL}` },
      "T-shirt: Not enough places are left.",
    ],
    [{ [`addon-#-1-${SHIRT}`]: `${LARGE}` }, "The total is now €455.00."],
    [{ way: "transfer", company: "ACME" }, "Please enter the billing address of your company."],
    [{ way: "transfer", company: "ACME", address: "ü".repeat(250) }, "too long for our invoices"],
  ])("a checkout that is refused keeps what was typed, and names the cause (%$)", async (fields, reason) => {
    const [showId, buyer] = [await conference(), new Buyer()];
    await buyer.choose(showId, { [`count-${PASS}`]: "2" });
    const { holdId } = await buyer.hold();
    const typed = { ...DIETS, "q-#-1-1": 'Ann "<b>"', ...fields };
    const page = await buyer.cart("/cart/pay", typed);
    expect(wordsOf(page)).toContain(reason);
    const kept = fieldsOf(page, "/cart/pay");
    for (const [name, value] of Object.entries({ ...typed, ...buyer.contact })) {
      expect(kept[name.replace("#", holdId)]![0], name).toBe(value === "Stones" ? "" : value);
    }
    expect((await buyer.hold()).paymentId).toBeUndefined();
  });

  test("the bounds of a product count over all holds", async () => {
    const [showId, buyer] = [await conference(), new Buyer()];
    for (const _ of [1, 2]) await buyer.choose(showId, { [`count-${TEAM}`]: "3" });
    expect(wordsOf(await buyer.cart("/cart/pay"))).toContain("Team ticket: Please take fewer of these.");
  });

  test("a price type asks its questions for each seat, and an answer stays with its seat", async () => {
    const [showId, buyer] = [await play(), new Buyer()];
    const questions = [{ kind: "text", label: "Student number", isRequired: true }] as const;
    await office.command("ticketing.set-product", {
      showId,
      productNumber: 2,
      description: "Bring your card.",
      questions,
    });
    expect(await buyer.read(`/shows/${showId}`)).toContain("Bring your card.");
    await buyer.submit(`/shows/${showId}/hold`, { count: "2" });
    await buyer.cart("/cart/guests", { "guest-#": ["2", "2"] });
    expect(wordsOf(await buyer.cart("/cart/pay"))).toMatch(/Seat \d+: Please answer “Student number”/);
    const { seats } = await buyer.hold();
    await buyer.cart("/cart/drop/#", { "q-#-1-1": "111", "q-#-2-1": "222", drop: `${seats[0]!.seat}` });
    expect((await buyer.pay()).tickets).toMatchObject([{ seat: seats[1]!.seat, answers: [{ text: "222" }] }]);
  });
});

describe("a bank transfer", () => {
  const COMPANY = { way: "transfer", company: "ACME <Ltd>", address: "Mill Lane 4\r\n\r\nLeeds" };

  test("a company gets its invoice at the checkout, and its tickets when the statement is uploaded", async () => {
    const [showId, buyer] = [await conference(), new Buyer()];
    await buyer.choose(showId, { [`count-${PASS}`]: "2", [`addon-${PASS}-${SHIRT}`]: `${LARGE}` });
    const { holdId } = await buyer.hold();
    const page = wordsOf(await buyer.cart("/cart/pay", { ...DIETS, ...COMPANY }));
    expect(page).toMatch(
      /2 tickets for DevConf .* 2 × Pass .* 2 × T-shirt, XL <tall> .*Please transfer €470.00 .* DE89/,
    );
    const { paymentId, orderId, deadline } = await office.query("ticketing.hold", { holdId });
    expect(Math.round((deadline - nowUs()) / DAY_US)).toBe(14);
    expect((await office.query("ticketing.invoice", { paymentId: paymentId! })).recipient).toBe(
      "ACME <Ltd>\nMill Lane 4\nLeeds",
    );
    expect((await buyer.open(`/invoices/${orderId}`)).headers["content-type"]).toBe("application/pdf");
    expect((await buyer.email(/are held/)).attachments.map(({ filename }) => filename)).toContain(
      "invoice.pdf",
    );
    const headers = { "x-lockstep-key": DEVELOPMENT_KEY, accept: "text/html" };
    const invoice = wordsOf(
      await (await fetch(`${node.url}/staff/money/invoices/${paymentId}`, { headers })).text(),
    );
    expect(invoice).toMatch(/2 × Pass · DevConf .* €400.00/);
    expect(invoice).toMatch(/Tax, 19% €68.6\d .* Tax, 7% €2.62/);

    const body = new FormData();
    body.set(
      "file",
      new Blob([`Date,Payer,Purpose,Amount\n2027-01-04,ACME,${referenceOf(paymentId!)},470.00`]),
    );
    await fetch(`${node.url}/staff/money/bank`, { method: "POST", headers, body });
    expect((await buyer.email(/^Your tickets for DevConf \d+$/)).text).toContain("Total: €470.00");
    expect(buyer.emails()).toHaveLength(2);
    expect(await buyer.read("/tickets")).toMatch(/Pass .* Pass .* Invoice for order/);
  });

  test("an invoiced hold has left the cart, and no form of the cart or the card payment changes it", async () => {
    const [showId, buyer] = [await play({ payLaterUs: 3 * DAY_US }), new Buyer()];
    await buyer.submit(`/shows/${showId}/hold`, { count: "2" });
    const form = { ...(await buyer.fields("/cart", "/cart/pay")), ...buyer.contact, way: "transfer" };
    const { holdId } = await buyer.hold();
    expect(await buyer.submit("/cart/pay", form)).toBe("/tickets?said=invoiced");
    const invoiced = await office.query("ticketing.hold", { holdId });
    expect((await buyer.open(await buyer.submit("/cart/pay", form))).headers.location).toBe("/tickets");
    await buyer.submit(`/payments/${invoiced.paymentId}/give-up`);
    await buyer.submit(`/cart/release/${holdId}`);
    expect(await office.query("ticketing.hold", { holdId })).toEqual(invoiced);
    expect(await buyer.read("/cart")).toContain("Your cart is empty.");
    expect(await buyer.read(`/shows/${showId}`)).toContain("You have a reservation for this performance");
  });

  test("after a failed card payment, the invoice goes to the address that the guest has corrected", async () => {
    const [showId, buyer] = [await play({ payLaterUs: 3 * DAY_US }), new Buyer()];
    await buyer.submit(`/shows/${showId}/hold`, { count: "2" });
    const paymentId = (await buyer.cart("/cart/pay", { mail: "typo@example.org" })).replace("/payments/", "");
    await office.command("ticketing.report-payment", { paymentId, outcome: "failed", reference: "" });
    await buyer.cart("/cart/pay", { way: "transfer" });
    expect((await buyer.email(/^Your seats .* are held/)).text).toContain("Please transfer €60.00");
  });

  test("a guest cannot prolong a reservation with a second invoice", async () => {
    const [showId, buyer] = [await play({ payLaterUs: 3 * DAY_US }), new Buyer()];
    await buyer.submit(`/shows/${showId}/hold`, { count: "2" });
    const { holdId } = await buyer.hold();
    await buyer.cart("/cart/pay", { way: "transfer" });
    const { paymentId, deadline } = await office.query("ticketing.hold", { holdId });
    await office.command("ticketing.cancel-invoice", { paymentId: paymentId! });
    expect(wordsOf(await buyer.cart("/cart/pay", { way: "transfer" }))).toContain(
      "We cannot hold these seats any longer.",
    );
    expect((await buyer.hold()).deadline).toBe(deadline);
  });

  test("an unpaid invoice expires, and its places are free again", async () => {
    const [showId, buyer] = [await conference({ payLaterUs: 1_000_000 }), new Buyer()];
    await buyer.choose(showId, { [`count-${EARLY}`]: "2" });
    await buyer.cart("/cart/pay", { ...DIETS, way: "transfer" });
    expect((await buyer.email(/^Reservation expired/)).text).toContain("the tickets are back on sale");
    expect((await office.query("ticketing.products", { showId })).products[0]!.freeCount).toBe(2);
  });

  test("invoiced tickets count against the limit of their connection until they are paid", async () => {
    const [showId, buyer, colleague] = [
      await conference(),
      new Buyer("198.51.100.1"),
      new Buyer("198.51.100.1"),
    ];
    await office.command("ticketing.set-product", {
      showId,
      productNumber: TEAM,
      name: "Team",
      price: 1_00,
      quotas: [{ sectionNumber: 1 }],
    });
    await buyer.choose(showId, { [`count-${TEAM}`]: "60" });
    const { holdId } = await buyer.hold();
    await buyer.cart("/cart/pay", { way: "transfer" });
    expect(wordsOf(await colleague.choose(showId, { [`count-${TEAM}`]: "1" }))).toContain(
      "too many requests",
    );
    const { orderId } = await office.query("ticketing.hold", { holdId });
    await office.command("ticketing.pay-order", { orderId: orderId!, way: "transfer", amount: 60_00 });
    await colleague.choose(showId, { [`count-${TEAM}`]: "1" });
    expect((await colleague.hold()).amount).toBe(1_00);
  });

  test.each([
    ["the show does not allow paying later", {}],
    ["the show begins within a day", { payLaterUs: DAY_US, startsAt: nowUs() + 20 * HOUR_US }],
  ])("is neither offered nor accepted if %s", async (_, terms) => {
    const buyer = new Buyer();
    await buyer.submit(`/shows/${await play(terms)}/hold`, { count: "1" });
    const page = wordsOf(await buyer.cart("/cart/pay", { way: "transfer" }));
    expect(page).toContain("cannot be paid by bank transfer");
    expect(page).not.toContain("Payment method");
  });

  test("is neither offered nor accepted if the venue has no bank account", () => {
    expect(withoutAccount).toContain("cannot be paid by bank transfer");
    expect(withoutAccount).not.toContain("Payment method");
  });
});

describe("after the sale", () => {
  const linksIn = (page: string): string[] => page.match(/\/attendees\/[^"]+/g) ?? [];

  test("each attendee has one code, and the page, the email and the calendar list add-ons with their times", async () => {
    const { buyer } = await twoPasses();
    const { body } = await buyer.open("/tickets");
    expect(body.match(/<svg/g)).toHaveLength(2);
    expect(wordsOf(body)).toMatch(
      /Pass Ann <Lee> .* \+ T-shirt, XL <tall> · €15.00 \+ Workshop, Rust · €50.00 \w+, \d/,
    );
    const { text, attachments } = await buyer.email(/^Your tickets/);
    expect(text).toMatch(/^Pass · Ann <Lee> · .*: €200.00$/m);
    expect(text).toMatch(/^\+ Workshop, Rust · .*: €50.00$/m);
    expect(text).toContain("Total: €505.00");
    const [pdf, calendar] = attachments.map(({ content }) =>
      Buffer.from(content, "base64").toString("latin1"),
    );
    expect(pdf!.match(/\/Type \/Page\b/g)).toHaveLength(2);
    expect(calendar).toMatch(/DTSTART:\d+T090000Z\s+DTEND:\d+T170000Z.*DESCRIPTION:Pass/s);
  });

  test("a printed ticket with a dozen add-ons still has one page", async () => {
    const [showId, buyer] = [await conference({ feeAmount: 1_00 }), new Buyer()];
    const fields: Record<string, string> = { [`count-${PASS}`]: "1" };
    for (let nth = 1; nth <= 12; nth++) {
      const name = `Guided tour ${nth} through the machine rooms of the old power station`;
      const terms = {
        name,
        price: 1_00,
        quotas: [{ sectionNumber: LUNCHES }],
        needs: [{ productNumber: PASS }],
      };
      const { productNumber } = await office.command("ticketing.set-product", { showId, ...terms });
      fields[`addon-${PASS}-${productNumber}`] = "1";
    }
    await buyer.choose(showId, fields);
    expect(
      (await buyer.pay({ "q-#-1-1": "Maximiliane ".repeat(8), "q-#-1-2": "Vegan" })).tickets,
    ).toHaveLength(14);
    expect((await buyer.open("/tickets.pdf")).body.match(/\/Type \/Page\b/g)).toHaveLength(1);
  });

  test("a cancelled event is called one, and its attendees' links end", async () => {
    const { showId, buyer } = await twoPasses();
    const [link] = linksIn((await buyer.open(`/tickets/${showId}/answers`)).body);
    await office.command("ticketing.cancel-show", { showId });
    await buyer.email(/^Cancelled: DevConf/);
    expect(await buyer.read("/tickets")).toContain("This event has been cancelled.");
    expect((await buyer.open(link!)).headers.location).toContain("attendeeLinkEnded");
  });

  test("an attendee's link shows and answers one ticket, and the buyer's older page does not undo that", async () => {
    const { showId, buyer, ids } = await twoPasses();
    const path = `/tickets/${showId}/answers`;
    const { body } = await buyer.open(path);
    const [attendee, link] = [new Buyer(), linksIn(body)[1]!];
    expect(await attendee.read(link)).not.toMatch(/Ann|€|Order|T-shirt/);
    const typed = { [`q-${ids.other}-1`]: " Bob  Stone ", [`q-${ids.ann}-1`]: "Mallory" };
    expect(wordsOf(await attendee.post(link, { ...(await attendee.fields(link)), ...typed }))).toMatch(
      /have been saved.* Bob Stone/,
    );
    expect(await attendee.read("/tickets")).toContain("You have no tickets");
    await buyer.post(path, { ...fieldsOf(body, path), [`q-${ids.ann}-3`]: "2028-02-29" });
    const { tickets } = await office.query("ticketing.attendees", { showId });
    expect(tickets.slice(0, 2).map(({ answers }) => answers.map(({ text }) => text))).toEqual([
      ["Ann <Lee>", "Vegan", "2028-02-29"],
      ["Bob Stone", "Anything"],
    ]);
    expect((await attendee.open(path)).headers.location).toBe("/tickets");
    expect((await attendee.open(link.replace(`-${ids.other}-`, `-${ids.ann}-`))).headers.location).toContain(
      "attendeeLinkEnded",
    );
  });

  test("a required answer cannot be removed, and the page keeps the other fields", async () => {
    const { showId, buyer, ids } = await twoPasses();
    const path = `/tickets/${showId}/answers`;
    const page = await buyer.post(path, {
      ...(await buyer.fields(path)),
      [`q-${ids.other}-1`]: "Bob",
      [`q-${ids.other}-2`]: "",
    });
    expect(wordsOf(page)).toContain(`Ticket ${ids.other}: Please answer “Diet”.`);
    expect(fieldsOf(page, path)[`q-${ids.other}-1`]).toEqual(["Bob"]);
  });

  test("a transfer takes the add-ons along, and ends the attendee's link", async () => {
    const { showId, buyer, order, ids } = await twoPasses();
    const [link] = linksIn((await buyer.open(`/tickets/${showId}/answers`)).body);
    const { headers } = await buyer.open(`/tickets/${showId}/gift?ticket=${ids.shirt}`);
    expect(await buyer.read(headers.location!)).toContain("Extras stay with their ticket");
    const [gift] = /\/gifts\/[^"]+/.exec(await buyer.post(`/tickets/${showId}/gift`, { ticket: ids.ann }))!;
    const friend = new Buyer();
    expect(await friend.read(gift)).toContain("A friend has 1 ticket for you.");
    expect(wordsOf(await friend.post(gift, { ...friend.contact, name: "Cy" }))).toMatch(
      /Pass (?!Ann).* T-shirt.* Workshop/,
    );
    expect(await validNames(order)).toEqual(["Pass", "Lunch"]);
    expect((await friend.open(link!)).headers.location).toContain("attendeeLinkEnded");
  });

  test("an add-on is returned alone or with its ticket, whose link then ends", async () => {
    const { showId, buyer, order, ids } = await twoPasses();
    const [link] = linksIn((await buyer.open(`/tickets/${showId}/answers`)).body);
    const path = `/tickets/${showId}/return`;
    for (const [ticket, amount] of [
      [ids.shirt, 15_00],
      [ids.ann, 270_00],
    ] as const) {
      const question = await buyer.post(path, { ticket });
      expect(wordsOf(question)).toContain(`€${amount / 100}.00 will be refunded`);
      await buyer.post(path, { ...fieldsOf(question, path), amount: `${amount}` });
    }
    expect(await validNames(order)).toEqual(["Pass", "Lunch"]);
    expect((await office.query("ticketing.ticket", { ticketId: ids.other })).answers).toMatchObject([
      { text: "Anything" },
    ]);
    expect((await buyer.open(link!)).headers.location).toContain("attendeeLinkEnded");
  });

  test("no return or exchange leaves a group below its minimum, but all of it may go", async () => {
    const [showId, buyer] = [await conference(), new Buyer()];
    const terms = { showId, price: 5_00, options: [{ sectionNumber: RUST }, { sectionNumber: GO }] };
    const { productNumber: group } = await office.command("ticketing.set-product", {
      ...terms,
      name: "Group",
      countMin: 3,
    });
    const { productNumber: single } = await office.command("ticketing.set-product", {
      ...terms,
      name: "Single",
    });
    await buyer.choose(showId, { [`count-${group}`]: "4", [`option-${group}`]: `${RUST}` });
    const order = await buyer.pay();
    const ids = order.tickets.map(({ ticketId }) => ticketId);
    const giveBack = (ticket: string[]): Promise<string> =>
      buyer.post(`/tickets/${showId}/return`, { ticket, amount: `${ticket.length * 5_00}` });
    const exchange = (product: number): Promise<string> =>
      buyer.post(`/shows/${showId}/exchange`, {
        ticket: ids[1]!,
        product: `${product}`,
        section: `${GO}`,
        difference: "0",
      });
    expect(await giveBack(ids.slice(0, 2))).toContain("only in a minimum number");
    await giveBack(ids.slice(0, 1));
    expect(await exchange(single)).toContain("only in a minimum number");
    await exchange(group);
    expect(await validNames(order)).toEqual(["Group, Go", "Group, Rust", "Group, Rust"]);
    await giveBack(ids.slice(1));
    expect(await validNames(order)).toEqual([]);
  });

  test("a shirt is exchanged for another size", async () => {
    const { showId, buyer, order, ids } = await twoPasses();
    const list = `/shows/${showId}?ticket=${ids.shirt}`;
    expect((await buyer.open(`/tickets/${showId}`)).body).toContain(list);
    expect(await buyer.read(list)).toMatch(/in exchange for T-shirt, XL <tall>.* S · 1 available/);
    const path = `/shows/${showId}/exchange`;
    const { body } = await buyer.open(`${path}?ticket=${ids.shirt}&product=${SHIRT}&section=${SMALL}`);
    expect(wordsOf(body)).toMatch(/You get: T-shirt, S .* The price is the same./);
    await buyer.post(path, { ...fieldsOf(body, path), difference: "0" });
    expect(await validNames(order)).toContain("T-shirt, S");
  });

  test("a museum ticket is exchanged for a slot on another day", async () => {
    const [first, second, buyer] = [++lastId, ++lastId, new Buyer()];
    await announceMuseum(office, venue, first, nowUs() + 3 * DAY_US);
    await announceMuseum(office, venue, second, nowUs() + 4 * DAY_US);
    await buyer.choose(first, { "count-9": "1", "option-9": "1" });
    const { ticketId: ticket } = (await buyer.pay()).tickets[0]!;
    expect(await buyer.post(`/tickets/${first}/exchange`, { ticket })).toContain(
      `/shows/${second}?ticket=${ticket}`,
    );
    await buyer.post(`/shows/${second}/exchange`, { ticket, product: "9", section: "2", difference: "0" });
    expect(await office.query("ticketing.ticket", { ticketId: ticket })).toMatchObject({
      showId: second,
      productName: "Adult, Slot 2",
    });
  });

  test("a dearer ticket is paid by card, and keeps its add-ons and answers", async () => {
    const [showId, buyer] = [await conference(), new Buyer()];
    await buyer.choose(showId, { [`count-${EARLY}`]: "1" });
    const order = await buyer.pay({ "q-#-1-1": "Ann", "q-#-1-2": "Vegan" });
    const { ticketId: ticket } = order.tickets[0]!;
    const exchange = { ticket, product: `${PASS}`, difference: `${100_00}` };
    const paymentId = (await buyer.post(`/shows/${showId}/exchange`, exchange)).replace("/payments/", "");
    expect((await buyer.open("/cart")).statusCode).toBeLessThan(400);
    await office.command("ticketing.report-payment", {
      paymentId,
      outcome: "captured",
      reference: paymentId,
    });
    expect(await buyer.read("/tickets")).toMatch(/Pass Ann .* €200.00 \+ Lunch/);
  });

  test("a ticket that is offered for resale is named by its product", async () => {
    const [showId, seller] = [await conference(), new Buyer()];
    await seller.choose(showId, { [`count-${TEAM}`]: "3" });
    await seller.post(`/tickets/${showId}/offer`, { ticket: (await seller.pay()).tickets[0]!.ticketId });
    await vi.waitFor(
      async () => expect(await seller.read(`/shows/${showId}`)).toContain("Buy Team ticket for €150.00"),
      POLLING,
    );
  });

  test("a pass is sold after the event has begun, and takes no new name once it is used", async () => {
    const [showId, buyer] = [await conference({ startsAt: nowUs() - 3 * HOUR_US }), new Buyer()];
    await buyer.choose(showId, { [`count-${PASS}`]: "1" });
    const { ticketId } = (await buyer.pay({ "q-#-1-2": "Vegan" })).tickets[0]!;
    await office.command("ticketing.check-in", { ticketId });
    const path = `/tickets/${showId}/answers`;
    const page = await buyer.post(path, { ...(await buyer.fields(path)), [`q-${ticketId}-1`]: "Bob" });
    expect(wordsOf(page)).toContain("has been used at the door");
  });
});

describe("a ticket for a later match", () => {
  const matchAt = (Math.floor(nowUs() / DAY_US) + 100) * DAY_US + 12 * HOUR_US;
  const matchDay = new RegExp(
    `${new Date(matchAt / 1_000).getUTCDate()} ${new Date(matchAt / 1_000).toLocaleString("en", { month: "short", timeZone: "UTC" })}`,
  );

  /** Announces a season whose first match (option 1) begins with it. Each ticket (9) comes with a scarf. */
  async function season(startsAt: number): Promise<number> {
    const [showId, { assetId, payeeAccountId }] = [++lastId, venue];
    await office.command("ticketing.create-show", {
      showId,
      assetId,
      payeeAccountId,
      startsAt,
      name: "Season",
      payLaterUs: 14 * DAY_US,
    });
    for (const [name, opensAt] of [
      ["First", startsAt],
      ["Later", matchAt],
      ["Last", matchAt + 7 * DAY_US],
    ] as const) {
      await office.command("ticketing.set-quota", {
        showId,
        name,
        capacity: 9,
        opensAt,
        closesAt: opensAt + 5 * HOUR_US,
      });
    }
    await office.command("ticketing.set-quota", { showId, name: "Scarves", capacity: 9 });
    const options = [1, 2, 3].map((sectionNumber) => ({ sectionNumber }));
    await office.command("ticketing.set-product", { showId, name: "Match", price: 20_00, options });
    const scarf = {
      name: "Scarf",
      price: 5_00,
      quotas: [{ sectionNumber: 4 }],
      needs: [{ productNumber: 9 }],
    };
    await office.command("ticketing.set-product", { showId, ...scarf, isRequired: true });
    return showId;
  }

  test("has its own date and deadlines in a season that has begun", async () => {
    const [showId, buyer] = [await season(nowUs() - HOUR_US), new Buyer()];
    const buy = async (option: string): Promise<[cart: string, ticket: string]> => [
      wordsOf(await buyer.choose(showId, { "count-9": "1", "option-9": option })),
      (await buyer.pay()).tickets[0]!.ticketId,
    ];
    const [[firstCart, first], [laterCart, later]] = [await buy("1"), await buy("2")];
    expect(firstCart).toContain("cannot be returned");
    expect(firstCart).not.toContain("Bank transfer");
    expect(laterCart).toMatch(
      /Bank transfer.* You can return tickets|You can return tickets.* Bank transfer/,
    );
    expect(laterCart).toMatch(matchDay);
    const exchange = (ticket: string, section: number): ReturnType<Buyer["open"]> =>
      buyer.open(`/shows/${showId}/exchange?ticket=${ticket}&product=9&section=${section}`);
    expect((await exchange(first, 2)).headers.location).toContain("showBegun");
    expect((await exchange(later, 3)).body).toContain("The price is the same.");
    const giveBack = (ticket: string): Promise<string> =>
      buyer.post(`/tickets/${showId}/return`, { ticket, amount: `${25_00}` });
    expect(await giveBack(first)).toContain("Returns have closed");
    await giveBack(later);
    expect((await office.query("ticketing.ticket", { ticketId: later })).status).toBe("refunded");
  });

  test("is reserved under its own date", async () => {
    const [showId, buyer] = [await season(nowUs() + 20 * DAY_US), new Buyer()];
    await buyer.choose(showId, { "count-9": "1", "option-9": "2" });
    expect(wordsOf(await buyer.cart("/cart/pay", { way: "transfer" }))).toMatch(matchDay);
    expect((await buyer.email(/are held/)).text).toMatch(matchDay);
  });
});
