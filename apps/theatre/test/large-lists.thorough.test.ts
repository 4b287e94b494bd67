import { Role } from "@lockstep/domain/contract/context";
import type { ApplicationNode } from "@lockstep/host/application-node";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { afterAll, beforeAll, expect, test } from "vitest";
import { DEVELOPMENT_KEY, startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { application } from "../application.ts";
import {
  allHolds,
  allOffers,
  allOpenInvoices,
  allOwedMoney,
  allSeries,
  allVouchers,
} from "../client/whole-lists.ts";
import { type Office, officeFor } from "../site/office.ts";
import { announceSeason, openVenue, type SeasonVenue } from "../testing/season.ts";
import { SiteVisitor } from "./site-visitor.ts";

const PRICE = 3_000;

let node: ApplicationNode;
let office: Office;
let venue: SeasonVenue;
beforeAll(async () => {
  node = await startNodeInProcess(application, { demo: false, site: makeDirectory(), data: makeDirectory() });
  office = officeFor(node.gateway.app.cluster, { principalId: 1, roles: Role.Operator });
  venue = await openVenue(office);
  await announceSeason(office, venue, { showCount: 8 });
});
afterAll(() => node.stop());

async function times<Result>(count: number, act: (nth: number) => Promise<Result>): Promise<Result[]> {
  const results: Result[] = [];
  while (results.length < count) {
    const length = Math.min(100, count - results.length);
    results.push(...(await Promise.all(Array.from({ length }, (_, at) => act(results.length + at)))));
  }
  return results;
}

async function hold(showId: number, seatCount: number, accountId = venue.payeeAccountId): Promise<string> {
  const party = { showId, accountId, seatCount, together: "section" } as const;
  return (await office.command("ticketing.hold-best-available", party)).holdId;
}

async function staff(path: string, fields?: Record<string, string>): Promise<string> {
  const headers = { "x-lockstep-key": DEVELOPMENT_KEY, accept: "text/html" };
  const form = fields && { method: "POST", body: new URLSearchParams(fields) };
  return (await fetch(`${node.url}/staff/money${path}`, { headers, ...form })).text();
}

/** Buys tickets by card, and returns each on its own. @returns the order */
async function returned(showId: number, count: number): Promise<string> {
  const { paymentId, orderId } = await office.command("ticketing.request-payment", {
    holdId: await hold(showId, count),
  });
  await office.command("ticketing.report-payment", { paymentId, outcome: "captured", reference: paymentId });
  const { tickets } = await office.query("ticketing.order", { orderId: orderId! });
  await times(count, (nth) =>
    office.command("ticketing.return-tickets", { tickets: [{ ticketId: tickets[nth]!.ticketId }] }),
  );
  return orderId!;
}

test("a refund behind 600 others is in the total, on the Accounting screen, and in a SEPA file", async () => {
  for (const showId of [1, 1, 2]) await returned(showId, 200);
  const orderId = await returned(2, 1);
  const last = await office.query("ticketing.owed-money", { skipCount: 600 });
  await office.command("ticketing.report-refund", { refundId: last.refunds[0]!.refundId, isPaid: false });
  expect(await office.query("ticketing.owed-money", {})).toMatchObject({ remainingCount: 101 });
  const { totals, refunds } = await allOwedMoney(office);
  expect(totals).toEqual([{ assetId: venue.assetId, amount: 601 * PRICE, refundCount: 601 }]);
  expect(refunds.filter(({ isRefused }) => isRefused)).toMatchObject([{ orderId }]);

  await office.command("ticketing.set-bank-account", { iban: "DE89370400440532013000", holder: "Old Town" });
  const page = await staff(`/refund-accounts/${orderId}`, {
    iban: "DE02120300000000202051",
    holder: "Ann Lee",
  });
  expect(page).toContain("which the payment service pays: 100");
  const [path] = /\/sepa-files\/\d+/.exec(await staff("/sepa-files", {}))!;
  expect(await staff(path)).toContain("Ann Lee");
  expect(await staff(path, {})).not.toContain("SEPA file");
});

test("the last of 501 unpaid invoices is on the Accounting screen", async () => {
  const payBy = Date.now() * 1_000 + 3_600_000_000;
  const write = async (nth: number): Promise<unknown> =>
    office.command("ticketing.write-invoice", {
      holdId: await hold(3 + (nth % 2), 1),
      payBy,
      recipient: `School ${nth}`,
    });
  await times(500, write);
  await write(500);
  expect((await allOpenInvoices(office)).invoices).toHaveLength(501);
  expect(await staff("")).toContain("School 500");
  expect(await allHolds(office, venue.payeeAccountId)).toHaveLength(501);
});

test("offers, vouchers and series are read beyond their first page", async () => {
  const { accountId } = await office.command("accounts.open-account", { ownerPrincipalId: 7 });
  await office.command("accounts.deposit", { accountId, assetId: venue.assetId, amount: 101 * PRICE });
  const { firstTicketId } = await office.command("ticketing.buy-hold", {
    holdId: await hold(5, 101, accountId),
  });
  await times(101, (nth) =>
    office.command("ticketing.offer-ticket", { ticketId: String(Number(firstTicketId) + nth), price: PRICE }),
  );
  expect(await allOffers(office, 5)).toHaveLength(101);
  await times(501, (nth) =>
    office.command("ticketing.create-voucher", {
      showId: 5,
      code: `CODE${nth}`,
      usesMax: 1,
      discountPpm: 1_000,
    }),
  );
  expect(await allVouchers(office, 5)).toHaveLength(501);
  await times(101, (nth) =>
    office.command("ticketing.store-series", {
      seriesId: 0,
      name: `Series ${nth}`,
      shows: [{ showId: 6 }, { showId: 7 }],
    }),
  );
  expect(await allSeries(office)).toHaveLength(101);
});

test("the door finds a guest among the 1,200 tickets of a show, and none of another show", async () => {
  await office.command("ticketing.build-chart", { chartId: 2, name: "Arena", plan: "Floor\nA-X: 1-50" });
  const prices = [{ category: 1, price: PRICE }];
  await office.command("ticketing.create-show", {
    ...venue,
    chartId: 2,
    showId: 20,
    name: "Final",
    accountSeatsMax: 2_000,
    prices,
  });
  const sell = async (showId: number, count: number, guestName: string): Promise<unknown> =>
    office.command("ticketing.sell-hold", { holdId: await hold(showId, count), isByCard: false, guestName });
  await times(6, (nth) => sell(20, 199, `Club ${nth}`));
  for (const [showId, name] of [
    [20, "Greta Müller"],
    [6, "Greta Müller"],
    [20, "Jan Mueller"],
  ] as const) {
    await sell(showId, 3, name);
  }
  const { tickets } = await office.query("ticketing.find-guests", { showId: 20, text: "mueller" });
  const sold = await office.query("ticketing.sold-tickets", { showId: 20, pageSize: 1_000 });
  const later = await office.query("ticketing.sold-tickets", {
    showId: 20,
    pageSize: 1_000,
    cursor: sold.cursor!,
  });
  const expected = [...sold.tickets, ...later.tickets].filter(({ guestName }) => guestName.endsWith("ller"));
  expect(expected).toHaveLength(6);
  expect(tickets.map(({ ticketId }) => ticketId)).toEqual(expected.map(({ ticketId }) => ticketId));
});

test("a seat plan has its own show's prices and seats, and the choice and language of its own visitor", async () => {
  const prices = [{ category: 1, price: 1_250 }];
  await office.command("ticketing.create-show", { ...venue, showId: 21, name: "Matinee", prices });
  await office.command("ticketing.hold-seats", {
    showId: 21,
    accountId: venue.payeeAccountId,
    seats: [{ seat: 0 }],
  });
  const seatsOn = async (url: string, language = "en"): Promise<string[]> => {
    const { body } = await new SiteVisitor(node).open(url, { "accept-language": language });
    return Array.from(
      body.matchAll(/aria-label="([^"]+, [^"]+)"( \w+)? \/>/g),
      ([, name, state = ""]) => name + state,
    ).slice(0, 2);
  };
  expect(await seatsOn("/shows/8?seat=1")).toEqual([
    "Row A, Seat 1, €30.00",
    "Row A, Seat 2, €30.00 checked",
  ]);
  expect(await seatsOn("/shows/8")).toEqual(["Row A, Seat 1, €30.00", "Row A, Seat 2, €30.00"]);
  expect(await seatsOn("/shows/21?seat=0")).toEqual([
    "Row A, Seat 1, €12.50 disabled",
    "Row A, Seat 2, €12.50",
  ]);
  expect(await seatsOn("/shows/8", "de")).toEqual([
    "Reihe A, Platz 1, 30,00\u00A0€",
    "Reihe A, Platz 2, 30,00\u00A0€",
  ]);
});

test("visitors without a session share a show's page, which has nothing of a guest's", async () => {
  const [guest, stranger] = [new SiteVisitor(node, "192.0.2.1"), new SiteVisitor(node, "192.0.2.2")];
  expect(await guest.submit("/shows/7/hold", { count: "2" })).toBe("/cart");
  const hasCart = async (visitor: SiteVisitor): Promise<boolean> =>
    (await visitor.open("/shows/7")).body.includes('<p class="notice good"><a href="/cart"');
  const seen: boolean[] = [];
  for (const visitor of [guest, stranger, guest, stranger]) seen.push(await hasCart(visitor));
  expect(seen).toEqual([true, false, true, false]);
});
