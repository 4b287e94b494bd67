import { Role } from "@lockstep/domain/contract/context";
import { newFileRefundsMax } from "@lockstep/domain/ticketing/ledger/ledger-part";
import type { ApplicationNode } from "@lockstep/host/application-node";
import { afterAll, beforeAll, expect, test } from "vitest";
import { DEVELOPMENT_KEY, startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { application } from "../application.ts";
import { type Office, officeFor } from "../site/office.ts";
import { announceSeason, openVenue } from "../testing/season.ts";

const VENUE = { iban: "DE89370400440532013000", holder: "Old Town" };
const [SWISS, MALTESE] = ["CH9300762011623852957", "MT84MALT011000012345MTLCAST001S"];

let node: ApplicationNode;
let office: Office;
let orderId: string;
/** One order is owed more declined card refunds than a file takes. */
beforeAll(async () => {
  node = await startNodeInProcess(application, { demo: false, history: false });
  office = officeFor(node.gateway.app.cluster, { principalId: 1, roles: Role.Operator });
  const venue = await openVenue(office);
  await announceSeason(office, venue, { showCount: 1 });
  await office.command("ticketing.set-bank-account", VENUE);
  const party = {
    showId: 1,
    accountId: venue.payeeAccountId,
    seatCount: newFileRefundsMax + 1,
    together: "section",
  } as const;
  const { holdId } = await office.command("ticketing.hold-best-available", party);
  const payment = await office.command("ticketing.request-payment", { holdId });
  orderId = payment.orderId!;
  await office.command("ticketing.report-payment", {
    paymentId: payment.paymentId,
    outcome: "captured",
    reference: "card",
  });
  const { tickets } = await office.query("ticketing.order", { orderId });
  await Promise.all(
    tickets.map(({ ticketId }) => office.command("ticketing.return-tickets", { tickets: [{ ticketId }] })),
  );
  const { refunds } = await office.query("ticketing.owed-money", {});
  await Promise.all(
    refunds.map(({ refundId }) => office.command("ticketing.report-refund", { refundId, isPaid: false })),
  );
});
afterAll(() => node.stop());

async function staff(path: string, fields?: Record<string, string>): Promise<string> {
  const headers = { "x-lockstep-key": DEVELOPMENT_KEY, accept: "text/html" };
  const form = fields && { method: "POST", body: new URLSearchParams(fields) };
  return (await fetch(`${node.url}/staff/money${path}`, { headers, ...form })).text();
}

const createFile = async (): Promise<string | undefined> =>
  /sepa-files\/(\d+)/.exec(await staff("/sepa-files", {}))?.[1];

test.each([
  ["TR330006100519786457841326", "Guest", "do not reach"],
  [SWISS, "Guest", "postal address"],
  [MALTESE, "...", "Latin letters"],
])(
  "the form refuses the payee %s %s, and one from the API stays out of files",
  async (iban, holder, problem) => {
    expect(await staff(`/refund-accounts/${orderId}`, { iban, holder })).toContain(problem);
    expect((await office.query("ticketing.order", { orderId })).iban).not.toBe(iban);
    await office.command("ticketing.set-refund-account", { orderId, iban, holder });
    expect(await staff("")).toContain(problem);
    expect(await createFile()).toBeUndefined();
  },
);

test("a full file with the longest names stays as it is, and only its successor has the new accounts", async () => {
  await staff(`/refund-accounts/${orderId}`, { iban: MALTESE, holder: "x".repeat(70) });
  const firstId = (await createFile())!;
  const first = await staff(`/sepa-files/${firstId}`);
  expect(first).toContain(`<NbOfTxs>${newFileRefundsMax}<`);
  await office.command("ticketing.set-bank-account", {
    ...VENUE,
    street: "Markt 3",
    postcode: "23552",
    town: "Kiel",
    country: "DE",
  });
  await staff(`/refund-accounts/${orderId}`, { iban: SWISS, holder: "Guest" });
  await staff("/refunds/1", { way: "transfer" });
  expect(await staff(`/sepa-files/${firstId}`)).toBe(first);

  await staff(`/discarded-files/${firstId}`, {});
  const second = await staff(`/sepa-files/${(await createFile())!}`);
  expect(second).toMatch(new RegExp(`Kiel[^]*${SWISS}`));
  expect(second.match(/<(MsgId|EndToEndId)>[^<]+</g)!.filter((id) => first.includes(id))).toEqual([]);
});
