import { join } from "node:path";
import { LockstepClient } from "@lockstep/client";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test, vi } from "vitest";
import { paymentsIn, referenceOf } from "@lockstep/host/features/bank/transfer-reference";
import { application } from "../application.ts";

afterEach(stopProcesses);

/** Fields of replies and events that a counter fills, with the fields that carry the same ids under other names. */
const COUNTED = {
  accountId: ["feeAccountId", "payeeAccountId", "organiserAccountId", "toAccountId"],
  orderId: ["bidOrderId", "offerOrderId", "takeProfitOrderId", "stopOrderId", "restingOrderId"],
  /** Orders of the theatre, which are also called `orderId`. */
  otherOrderId: ["unsettledOrderId"],
  tradeId: [],
  workedOrderId: [],
  /** All of these come from `nextId`. */
  withdrawalId: ["depositId", "destinationId", "batchId", "differenceId", "debtId"],
  holdId: [],
  ticketId: ["firstTicketId", "parentTicketId"],
  issue: [],
  paymentId: ["invoicePaymentId"],
  refundId: ["fileId", "payoutId"],
  ledgerId: [],
  invoiceNumber: [],
  noteNumber: [],
  receiptNumber: [],
  mailId: ["letterId"],
} as const;
/** Ids that callers choose, at random, by hand or as a fingerprint, and those of the few things that operators set up again. */
const NOT_COUNTED =
  "clientId clientOrderId  connectionId groupId keyId sessionId principalId ownerPrincipalId clerkPrincipalId chartId " +
  "letterheadId entryId twinId sumId contentId bankId " +
  "keyNumber " + // It names a personal key only within one erasure.
  "productNumber afterProductNumber questionNumber entranceNumber lineNumber parentLineNumber " + // Within a show or a hold.
  "targetId bookingId nextNumber nextBeforeId " + // Any of the counted ids, and cursors.
  "sectionNumber showId showSectionId seriesId marketId assetId baseAssetId quoteAssetId transferId layoutId";

type Ids = Record<keyof typeof COUNTED, readonly unknown[]>;

test("every id in a reply or event is covered by the test of restores, or needs no jump", () => {
  const names = new Set<string>();
  const collect = (fields: object = {}): void => {
    for (const [name, field] of Object.entries(fields)) {
      if (/(Id|Number)$|^issue$/.test(name)) names.add(name);
      collect((field as { fields?: object }).fields);
    }
  };
  for (const { contract } of application.protocols) {
    for (const { fields } of Object.values({ ...contract.replies, ...contract.events })) collect(fields);
  }
  const known = [...Object.entries(COUNTED).flat(2), ...NOT_COUNTED.split(" ")];
  expect([...names].filter((name) => !known.includes(name))).toEqual([]);
});

/** Entities of the backup, which each later cluster changes in the same way. */
interface Before {
  readonly ticketId: string;
  readonly orderId: string;
  readonly paymentId: string;
}

const clientOf = ({ url }: NodeProcess): LockstepClient => new LockstepClient({ urls: [url], key: "dev" });
const HISTORY_OPENS = { timeout: 120_000, interval: 200 };
const SHOW_ID = 50;
const BID = { accountId: 1, marketId: 2, side: "buy", priceTicks: 64_000, quantityLots: 3 } as const;

async function prepare(client: LockstepClient): Promise<Before> {
  const { chartId, assetId, payeeAccountId } = await client.query("ticketing.show", { showId: 1 });
  const prices = [1, 2, 3, 4].map((category) => ({ category, price: 2_000 }));
  const startsAt = (Date.now() + 86_400_000) * 1_000;
  await client.command("ticketing.create-show", {
    showId: SHOW_ID,
    name: "Othello",
    chartId,
    assetId,
    payeeAccountId,
    startsAt,
    prices,
    payLaterUs: 3_600_000_000,
  });
  const { holdId } = await client.command("ticketing.hold-seats", {
    showId: SHOW_ID,
    accountId: 1,
    seats: [{ seat: 40 }],
  });
  const { firstTicketId } = await client.command("ticketing.buy-hold", { holdId });
  const { orderId } = await client.command("exchange.place-order", BID);
  const { paymentId } = await writeInvoice(client, 1, 39);
  return { ticketId: firstTicketId, orderId, paymentId };
}

async function writeInvoice(client: LockstepClient, accountId: number, seat: number) {
  const { holdId } = await client.command("ticketing.hold-seats", {
    showId: SHOW_ID,
    accountId,
    seats: [{ seat }],
  });
  const payBy = (Date.now() + 600_000) * 1_000;
  const invoice = await client.command("ticketing.write-invoice", { holdId, payBy, recipient: "A school" });
  return { ...invoice, holdId };
}

/** Draws a number from every counter. */
async function giveOutIds(client: LockstepClient, before: Before): Promise<Ids> {
  const { accountId } = await client.command("accounts.open-account", { ownerPrincipalId: 1 });
  await client.command("ticketing.store-contact", { accountId, name: "Ann Lee", mail: "ann@example.org" });

  await client.command("exchange.cancel-order", { accountId: 1, orderId: before.orderId });
  const orders = [];
  for (const priceTicks of [64_000, 64_000, 65_010]) {
    orders.push(await client.command("exchange.place-order", { ...BID, priceTicks }));
  }
  const twap = { ...BID, quantityLots: 30, partCount: 2, durationUs: 3_600_000_000 };
  const { workedOrderId } = await client.command("exchange.place-twap", twap);
  const withdrawal = { accountId: 1, assetId: 1, amount: 1, destination: "DE89" };
  const { withdrawalId } = await client.command("accounts.request-withdrawal", withdrawal);

  await client.command("ticketing.transfer-tickets", {
    toAccountId: accountId,
    tickets: [{ ticketId: before.ticketId }],
  });
  const { issue } = await client.query("ticketing.ticket", { ticketId: before.ticketId });

  await client.command("ticketing.cancel-invoice", { paymentId: before.paymentId });
  const { lines } = await client.query("ticketing.credit-notes", { paymentId: before.paymentId });
  const { holdId, paymentId, amount, invoiceNumber } = await writeInvoice(client, accountId, 20);
  expect(paymentsIn(`Tickets ${referenceOf(paymentId)} 2 seats`)).toEqual([paymentId]);
  await client.command("ticketing.report-payment", {
    paymentId,
    outcome: "captured",
    reference: "bank",
    amount,
  });
  const { tickets } = await client.query("ticketing.tickets", { accountId });
  const ticketId = tickets.at(-1)!.ticketId;
  const { mails } = await client.command("ticketing.take-mails", {});
  await client.command("ticketing.return-tickets", { tickets: [{ ticketId }] });
  const { refunds } = await client.query("ticketing.owed-money", {});
  const { payeeAccountId } = await client.query("ticketing.show", { showId: 1 });
  const { receipts } = await vi.waitFor(
    () => client.query("ticketing.receipts", { accountId: payeeAccountId }),
    HISTORY_OPENS,
  );
  const { payments } = await client.query("ticketing.order-payments", { orderId: tickets.at(-1)!.orderId! });
  const { trades } = await client.query("exchange.trades", { marketId: 2 });
  expect(trades.map(({ tradeId }) => tradeId)).toContain(orders[2]!.fills[0]!.tradeId);
  expect((await client.query("exchange.market", { marketId: 2 })).tradeCount).toBe(trades.length);
  return {
    accountId: [accountId],
    orderId: orders.map(({ orderId }) => orderId),
    otherOrderId: [tickets.at(-1)!.orderId!],
    tradeId: orders[2]!.fills.map(({ tradeId }) => tradeId),
    workedOrderId: [workedOrderId],
    withdrawalId: [withdrawalId],
    holdId: [holdId],
    ticketId: [ticketId],
    issue: [issue],
    paymentId: [paymentId],
    refundId: refunds.map(({ refundId }) => refundId),
    ledgerId: payments.map(({ ledgerId }) => ledgerId),
    invoiceNumber: [invoiceNumber],
    noteNumber: lines.map(({ noteNumber }) => noteNumber),
    receiptNumber: [Math.max(...receipts.map(({ receiptNumber }) => receiptNumber))],
    mailId: mails.map(({ mailId }) => mailId),
  };
}

/** Runs a command of the CLI that makes a cluster, and starts that. */
async function startFrom(...args: readonly string[]): Promise<NodeProcess> {
  const data = join(makeDirectory(), "made");
  const { stdout, stderr } = await lockstep(...args, "--into", data);
  expect(stdout, stderr).toContain("--cluster");
  return NodeProcess.startInProcess({
    application,
    data,
    args: ["--cluster", /--cluster (\d+)/.exec(stdout)![1]!],
  });
}

test("two restores of one backup and a forced recovery give out no id of the lost cluster or of each other", async () => {
  const lost = await NodeProcess.start({ application });
  const before = await prepare(clientOf(lost));
  const backup = makeDirectory();
  const { stdout } = await lockstep("backup", "--data", lost.directory, "--into", backup);
  expect(stdout).toContain("not included   the venue's folder");
  const all = [await giveOutIds(clientOf(lost), before)];
  await lost.kill();

  for (const args of [
    ["restore", backup],
    ["restore", backup],
    ["recover", "--force-single", "--accept-loss", "--data", join(backup, "node-1")],
  ]) {
    let node = await startFrom(...args);
    // The jump is part of snapshots, and happens once.
    await lockstep("snapshot", ...node.native);
    const { clusterId } = JSON.parse((await lockstep("status", "--json", ...node.native)).stdout)[0] as {
      clusterId: number;
    };
    await node.terminate();
    node = await node.startAgainInProcess(["--cluster", String(clusterId)]);
    const client = clientOf(node);
    const deposit = { accountId: all[0]!.accountId[0] as number, assetId: 1, amount: 1 };
    await expect(client.command("accounts.deposit", deposit)).rejects.toMatchObject({
      code: "UNKNOWN_ACCOUNT",
    });
    all.push(await giveOutIds(client, before));
    const { position, stateHash } = await node.status();
    await node.terminate();
    const log = await lockstep("log", "decode", "--data", node.directory);
    expect(log.stdout.match(/Restored/g)).toHaveLength(1);
    expect((await lockstep("replay", "--data", node.directory, "--to", String(position))).stdout).toContain(
      stateHash,
    );
  }

  for (const name of Object.keys(COUNTED) as (keyof Ids)[]) {
    for (const ids of all) expect(ids[name], name).not.toHaveLength(0);
    const given = all.flatMap((ids) => ids[name]);
    expect(given, name).toEqual([...new Set(given)]);
  }
});
